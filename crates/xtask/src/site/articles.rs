//! Adds a page for each lesson and chapter. `src/articles` writes them.

use super::folder::SiteFolder;
use crate::Outcome;
use crate::run::{cargo, run};

pub(super) fn write(site: &SiteFolder) -> Outcome {
    // With the profile of the tests, the two compile each crate only once.
    let mut articles = cargo([
        "run",
        "--profile=test",
        "--package=partitura",
        "--example=articles",
        "--",
    ]);
    run(articles.arg(site.path("")), "The articles were not written: see above.")
}

/// Whether a file of the site belongs to them. Such a file has no hash, and is in no offline copy.
pub(super) fn has(name: &str) -> bool {
    ["lessons/", "handbook/", "sitemap.xml"]
        .iter()
        .any(|start| name.starts_with(start))
}
