//! `picture`: the animated picture of the README.

use crate::run::say;
use crate::{Outcome, browser, build, chromium};

/// Builds the page, and records the README's animation from it. Returns `false` if the build fails.
pub(crate) fn picture() -> Outcome<bool> {
    let built = build::build()?;
    if built {
        say("Taking the frames in Chromium");
        browser::make_picture(&chromium::ensure()?)?;
    }
    Ok(built)
}
