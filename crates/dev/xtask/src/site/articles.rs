//! Adds a page for each lesson and chapter. `src/articles` writes them.

use super::folder::SiteFolder;
use crate::Outcome;
use crate::run::{cargo, run};

pub(super) fn write(site: &SiteFolder) -> Outcome {
    // The test profile lets this share its compiled crates with the tests.
    let mut articles = cargo([
        "run",
        "--profile=test",
        "--package=partitura",
        "--example=articles",
        "--",
    ]);
    run(articles.arg(site.path("")), "The articles were not written: see above.")
}

/// Whether the site's file `name` belongs to the articles. Such a file has no hash in its name, and is not cached for
/// offline use.
pub(super) fn has(name: &str) -> bool {
    ["lessons/", "handbook/", "sitemap.xml"]
        .iter()
        .any(|start| name.starts_with(start))
}
