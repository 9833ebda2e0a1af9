//! `serve`: installs the tools that Trunk needs, and runs `trunk serve`.

use crate::Outcome;
use crate::run::{run, say};
use crate::trunk::trunk;

/// The output folder of `serve`. It is separate, so that a test or a production build does not overwrite the served
/// app.
const DIST: &str = "target/serve";

/// Serves the app until the program is stopped. Trunk gets the options.
pub(crate) fn serve(options: &[&str]) -> Outcome {
    let mut serve = trunk(&["serve", "--dist", DIST])?;
    say("Building the app (the first time takes a few minutes). Trunk then prints the address to open.");
    run(serve.args(options), "The site is not served: see above.")
}
