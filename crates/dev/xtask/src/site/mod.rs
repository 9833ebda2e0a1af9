//! `finish-site`: Trunk's build hook. It adds what Trunk does not produce: the offline cache, the articles and the
//! single-file version.

mod articles;
mod check;
mod development;
mod folder;
mod policy;
mod release;
mod single_file;
mod split;

pub(crate) use check::check;
pub(crate) use split::SPLITTER_VARIABLE;

use crate::Outcome;
use folder::SiteFolder;
use std::env;

const PAGE: &str = "index.html";
/// The file name of the service worker. It has no hash, because browsers check this URL for a new release. Nor has
/// `SINGLE_FILE`, because people link to it.
const SERVICE_WORKER: &str = "service-worker.js";
const SINGLE_FILE: &str = "partitura.html";

/// Finishes the site in Trunk's staging folder.
pub(crate) fn finish() -> Outcome {
    let staging = env::var_os("TRUNK_STAGING_DIR").ok_or("Only Trunk calls this: use `cargo xtask build`.")?;
    let site = SiteFolder::new(staging);
    drop_indents(&site)?;
    policy::allow_inline_styles(&site)?;
    let app = app_name(&site)?;
    add_app_size(&site, &app)?;
    preload_styles(&site)?;
    // The development server needs none of the remaining steps.
    if development::is_served(&site.text(PAGE)?) {
        return development::prepare(&site);
    }
    // The rest takes minutes, and only a release needs it.
    if env::var_os("TRUNK_PROFILE").is_some_and(|profile| profile == "debug") {
        return Ok(());
    }
    // The order matters: the list of files names the hashed folders, and the single file packs the finished site.
    single_file::fill_shell(&site)?;
    release::hash_folders(&site)?;
    release::add_list(&site)?;
    articles::write(&site)?;
    if let Some(splitter) = env::var_os(SPLITTER_VARIABLE) {
        split::split(&site, &app, &splitter)?;
    }
    single_file::write(&site)
}

fn app_name(site: &SiteFolder) -> Outcome<String> {
    let mut names = site.names()?.into_iter();
    let app = names.find(|name| name.ends_with(".wasm") && !name.contains('/'));
    Ok(app.ok_or("The site lacks the app.")?)
}

/// Sets the `max` of the page's download progress bar to the size of the app's wasm file, in bytes.
fn add_app_size(site: &SiteFolder, app: &str) -> Outcome {
    let bytes = site.bytes(app)?.len();
    site.fill(PAGE, "<progress ", &format!("<progress max=\"{bytes}\" "))
}

/// Adds a preload link for each style sheet. Otherwise Chromium fetches those in the page's body one after the other.
fn preload_styles(site: &SiteFolder) -> Outcome {
    const FIRST: &str = "<link rel=\"stylesheet\"";
    let styles = site.names()?.into_iter().filter(|name| name.ends_with(".css"));
    let links: String = styles
        .map(|name| format!("<link rel=preload as=style href=\"./{name}\">"))
        .collect();
    site.fill(PAGE, FIRST, &(links + FIRST))
}

/// Strips indentation and comments from the start page, because it is the first file to be downloaded.
fn drop_indents(site: &SiteFolder) -> Outcome {
    let page = site.text(PAGE)?;
    let is_comment = |line: &str| {
        [["<!--", "-->"], ["/*", "*/"]]
            .iter()
            .any(|[open, close]| line.starts_with(open) && line.ends_with(close))
    };
    let lines = page
        .lines()
        .map(str::trim_start)
        .filter(|line| !line.is_empty() && !is_comment(line));
    site.write(PAGE, lines.collect::<Vec<_>>().join("\n"))
}
