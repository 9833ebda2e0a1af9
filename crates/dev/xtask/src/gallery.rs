//! `gallery`: draws the pictures of all lesson steps on one page.

use crate::Outcome;
use crate::run::{cargo, run, say};

const FOLDER: &str = "target/gallery";

/// Draws the gallery for `lessons`, or for all lessons if the list is empty.
pub(crate) fn gallery(lessons: &[&str]) -> Outcome {
    say("Drawing the steps");
    // In the test profile, everything except the example is already compiled.
    let mut example = cargo("run --profile=test --package=partitura-scene --example=gallery".split(' '));
    example.args(["--", FOLDER]);
    run(example.args(lessons), "The gallery was not made: see above.")?;
    say(&format!("Open {FOLDER}/index.html"));
    Ok(())
}
