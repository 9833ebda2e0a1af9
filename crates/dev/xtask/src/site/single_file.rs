//! Packs a site into one HTML file. `static/export/single-file.js` describes the archive, and unpacks it.

use super::folder::SiteFolder;
use super::policy::hash_source;
use super::{SERVICE_WORKER, SINGLE_FILE, articles};
use crate::Outcome;
use base64::prelude::{BASE64_STANDARD, Engine};
use miniz_oxide::deflate::compress_to_vec_zlib;

/// The name of the HTML template for the single-file version, into which the archive is inserted.
const SHELL: &str = "shell.html";
const COMPRESSION_LEVEL: u8 = 6;

/// Inlines the unpacking script into the HTML template. The template's Content-Security-Policy allows no other inline
/// script.
pub(super) fn fill_shell(site: &SiteFolder) -> Outcome {
    let script = site.text("export/single-file.js")?;
    let shell = format!("export/{SHELL}");
    site.fill(&shell, "{{script-hash}}", &hash_source(&script))?;
    site.fill(&shell, "{{script}}", &script)
}

/// Packs a finished site into one HTML file.
pub(super) fn write(site: &SiteFolder) -> Outcome {
    let mut names = site.names()?;
    names.retain(|name| name != SERVICE_WORKER && !articles::has(name));
    let files = names.iter().map(|name| site.bytes(name)).collect::<Outcome<Vec<_>>>()?;
    let sizes: Vec<_> = names.iter().zip(files.iter().map(Vec::len)).collect();
    let mut archive = serde_json::json!(sizes).to_string().into_bytes();
    archive.push(b'\n');
    archive.extend(files.concat());
    let archive = BASE64_STANDARD.encode(compress_to_vec_zlib(&archive, COMPRESSION_LEVEL));

    let shell = names.iter().find(|name| name.ends_with(SHELL));
    site.write(SINGLE_FILE, site.bytes(shell.ok_or("The site lacks shell.html.")?)?)?;
    site.fill(SINGLE_FILE, "{{archive}}", &archive)
}
