//! `finish-site`: Trunk's hook. It adds to a build what Trunk does not make: the offline copy, the articles and the single file.

mod articles;
mod check;
mod development;
mod folder;
mod policy;
mod release;
mod single_file;

pub(crate) use check::check;

use crate::Outcome;
use folder::SiteFolder;
use std::env;

const PAGE: &str = "index.html";
/// These two have no hash in their names: browsers look for a new release at the first, and people link to the second.
const SERVICE_WORKER: &str = "service-worker.js";
const SINGLE_FILE: &str = "partitura.html";

/// Finishes the site in Trunk's staging folder.
pub(crate) fn finish() -> Outcome {
    let staging = env::var_os("TRUNK_STAGING_DIR").ok_or("Only Trunk calls this: use `cargo xtask build`.")?;
    let site = SiteFolder::new(staging);
    policy::allow_inline_styles(&site)?;
    add_app_size(&site)?;
    if development::is_served(&site.text(PAGE)?) {
        return development::prepare(&site);
    }
    single_file::fill_shell(&site)?;
    release::hash_folders(&site)?;
    release::add_list(&site)?;
    articles::write(&site)?;
    single_file::write(&site)
}

/// Tells the bar that shows the download of the app how many bytes will come.
fn add_app_size(site: &SiteFolder) -> Outcome {
    let app = site
        .names()?
        .into_iter()
        .find(|name| name.ends_with(".wasm") && !name.contains('/'));
    let bytes = site.bytes(&app.ok_or("The site lacks the app.")?)?.len();
    site.fill(PAGE, "<progress ", &format!("<progress max=\"{bytes}\" "))
}
