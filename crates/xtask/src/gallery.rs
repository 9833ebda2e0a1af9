//! `gallery`: the pictures of all steps on one page.

use crate::Outcome;
use crate::run::{cargo, run, say};

const FOLDER: &str = "target/gallery";

/// Draws these lessons, or all.
pub(crate) fn gallery(lessons: &[&str]) -> Outcome {
    say("Drawing the steps");
    // With the profile of the tests, all but the example is compiled already.
    let mut example = cargo("run --profile=test --package=partitura-scene --example=gallery".split(' '));
    example.args(["--", FOLDER]);
    run(example.args(lessons), "The gallery was not made: see above.")?;
    say(&format!("Open {FOLDER}/index.html"));
    Ok(())
}
