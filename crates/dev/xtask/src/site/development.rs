//! Adapts the site for `trunk serve`. It has no offline cache, so that the page is never stale.

use super::PAGE;
use super::folder::SiteFolder;
use crate::Outcome;
use std::fs;
#[cfg(unix)]
use std::os::unix::fs::symlink as link_folder;
#[cfg(windows)]
use std::os::windows::fs::symlink_dir as link_folder;

const LESSONS: &str = "scenarios";

/// Whether Trunk has added the script that reloads the page after a change.
pub(super) fn is_served(page: &str) -> bool {
    page.contains("__TRUNK_ADDRESS__")
}

/// Lets Trunk's inline script run, and serves the lessons from the project, so that a change to one needs no build.
pub(super) fn prepare(site: &SiteFolder) -> Outcome {
    site.fill(PAGE, "script-src 'self'", "script-src 'self' 'unsafe-inline'")?;
    let lessons = fs::canonicalize(LESSONS).map_err(|e| format!("{LESSONS} cannot be found: {e}."))?;
    if let Err(error) = link_folder(lessons, site.path("link")) {
        // Windows allows links only in its developer mode.
        println!("The site has a copy of the lessons, and no link ({error}). A changed lesson needs another build.");
        return Ok(());
    }
    fs::remove_dir_all(site.path(LESSONS)).map_err(|e| format!("The copy of {LESSONS} cannot be removed: {e}."))?;
    site.rename("link", LESSONS)
}
