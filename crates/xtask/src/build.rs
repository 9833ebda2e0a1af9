//! `build`: makes the production build in `dist/` and checks it.

use crate::part::Parts;
use crate::run::run;
use crate::tally::Tally;
use crate::trunk::trunk;
use crate::{Outcome, site};

/// Builds the site, and checks it. Returns whether all parts passed.
pub(crate) fn build() -> Outcome<bool> {
    let mut parts = Parts::default();
    run_parts(&mut parts);
    Ok(parts.close())
}

/// Runs the build and its check. Returns whether there is a build to test.
pub(crate) fn run_parts(parts: &mut Parts) -> bool {
    let built = parts.run("production build", || {
        run(&mut trunk(&["build", "--release"])?, "There is no site: see above.")?;
        Ok(Tally::one(true))
    });
    if built {
        parts.run("hashed names, relative paths, strict policy", || site::check("dist"));
    }
    built
}
