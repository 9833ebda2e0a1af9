//! Lets the Content-Security-Policy allow the inline styles and scripts of the site, each by its hash.

use super::PAGE;
use super::folder::SiteFolder;
use crate::Outcome;
use base64::prelude::{BASE64_STANDARD, Engine};
use sha2::{Digest, Sha256};

/// Adds the hash of each inline style of the start page to the Content-Security-Policy. The styles are inline so that
/// the page is readable after one request.
pub(super) fn allow_inline_styles(site: &SiteFolder) -> Outcome {
    let page = site.text(PAGE)?;
    let styles = page
        .split("<style>")
        .skip(1)
        .filter_map(|rest| rest.split_once("</style>"));
    let sources: String = styles.map(|(style, _)| hash_source(style) + " ").collect();
    for file in [PAGE, "export/shell.html"] {
        site.fill(file, "style-src ", &format!("style-src {sources}"))?;
    }
    Ok(())
}

/// Returns the Content-Security-Policy source that allows an inline element with exactly this text: `'sha256-…'`.
pub(super) fn hash_source(text: &str) -> String {
    // A browser normalises line endings before it hashes the text.
    let hash = Sha256::digest(text.replace("\r\n", "\n"));
    format!("'sha256-{}'", BASE64_STANDARD.encode(hash))
}

#[cfg(test)]
mod tests {
    use super::super::folder::sample;
    use super::*;

    #[test]
    fn both_policies_get_the_hash_of_each_style() {
        let page = "style-src 'self'; <style>abc</style><style>a\r\nb</style>";
        let (_folder, site) = sample(&[(PAGE, page), ("export/shell.html", "style-src blob:")]);
        allow_inline_styles(&site).unwrap();
        let sources = format!(
            "'sha256-ungWv48Bz+pBQUDeXa4iI7ADYaOWF3qctBD/YfIAFa0=' {}",
            hash_source("a\nb")
        );
        assert!(
            site.text(PAGE)
                .unwrap()
                .starts_with(&format!("style-src {sources} 'self';"))
        );
        assert_eq!(site.text("export/shell.html"), Ok(format!("style-src {sources} blob:")));
    }
}
