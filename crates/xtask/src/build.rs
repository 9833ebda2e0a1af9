//! `build` makes the production build in `dist/` and checks it. `install` puts that into the program.

use crate::part::Parts;
use crate::run::{cargo, run};
use crate::tally::Tally;
use crate::trunk::trunk;
use crate::{Outcome, site};

/// Builds the site, and checks it. Returns whether all parts passed.
pub(crate) fn build() -> Outcome<bool> {
    let mut parts = Parts::default();
    run_parts(&mut parts);
    Ok(parts.close())
}

/// Builds the site, and then installs the program. Only this command uses the profile `program`, so Cargo never has a
/// build of it from a time without the site.
pub(crate) fn install(options: &[&str]) -> Outcome<bool> {
    if !build()? {
        return Ok(false);
    }
    let mut install = cargo("install --locked --path crates/cli --profile program".split(' '));
    run(install.args(options), "The program is not installed: see above.").map(|()| true)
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
