//! Turns a site into a release: each name gets a content hash, and a manifest lists all files for the service worker.

use super::folder::SiteFolder;
use super::{PAGE, SERVICE_WORKER};
use crate::Outcome;
use sha2::{Digest, Sha256};
use std::collections::BTreeSet;

/// Gives each folder a hash of its files, so that caches can keep them for ever. Trunk hashes only single files.
///
/// The page gets `<meta name="FOLDER" content="./FOLDER-HASH/">` for each.
pub(super) fn hash_folders(site: &SiteFolder) -> Outcome {
    let names = site.names()?;
    let folders: BTreeSet<&str> = names.iter().filter_map(|name| folder_of(name)).collect();
    for folder in folders {
        let inside = names.iter().filter(|name| folder_of(name) == Some(folder));
        let hashed = format!("{folder}-{}", hash(site, inside)?);
        site.rename(folder, &hashed)?;
        add_meta(site, folder, &format!("./{hashed}/"))?;
    }
    Ok(())
}

/// Adds `release-HASH.txt`, which lists the files with a hash, one a line. The page and the service worker get its
/// name, which changes whenever anything in the site does.
pub(super) fn add_list(site: &SiteFolder) -> Outcome {
    let mut names = site.names()?;
    let unhashed = [PAGE, SERVICE_WORKER].map(str::to_owned);
    // The page names all other files by their hashes.
    let release = format!("release-{}.txt", hash(site, &unhashed)?);
    names.retain(|name| !unhashed.contains(name));
    site.write(&release, names.join("\n"))?;
    site.fill(SERVICE_WORKER, "{{release}}", &release)?;
    add_meta(site, "release", &release)
}

fn folder_of(name: &str) -> Option<&str> {
    name.split_once('/').map(|(folder, _)| folder)
}

/// 16 hexadecimal digits that depend on the names and contents of the files.
pub(super) fn hash<'n>(site: &SiteFolder, names: impl IntoIterator<Item = &'n String>) -> Outcome<String> {
    let mut hasher = Sha256::new();
    for name in names {
        hasher.update(name);
        hasher.update(site.bytes(name)?);
    }
    Ok(hasher.finalize()[..8]
        .iter()
        .map(|byte| format!("{byte:02x}"))
        .collect())
}

fn add_meta(site: &SiteFolder, name: &str, content: &str) -> Outcome {
    let meta = format!("<meta name=\"{name}\" content=\"{content}\">\n</head>");
    site.fill(PAGE, "</head>", &meta)
}

#[cfg(test)]
mod tests {
    use super::super::folder::sample;
    use super::*;

    /// The names of the files, the page and the service worker of a release.
    fn release(page: &str, lesson: &str) -> (Vec<String>, String, String) {
        let page = format!("{page}</head>");
        let files = [
            (PAGE, &*page),
            (SERVICE_WORKER, "{{release}}"),
            ("scenarios/a.toml", lesson),
        ];
        let (_folder, site) = sample(&files);
        hash_folders(&site).unwrap();
        add_list(&site).unwrap();
        let worker = site.text(SERVICE_WORKER).unwrap();
        let listed = site.text(&worker).unwrap().lines().map(str::to_owned).collect();
        (listed, site.text(PAGE).unwrap(), worker)
    }

    #[test]
    fn the_worker_changes_with_the_page_and_with_each_file() {
        assert_eq!(release("a", "1"), release("a", "1"));
        assert_ne!(release("a", "1").2, release("b", "1").2);
        assert_ne!(release("a", "1").2, release("a", "2").2);
    }

    #[test]
    fn the_hash_in_a_name_depends_on_the_content() {
        assert_eq!(release("a", "1").0, release("b", "1").0);
        assert_ne!(release("a", "1").0, release("a", "2").0);
    }

    #[test]
    fn the_page_names_the_folders_and_the_list() {
        let (listed, page, list) = release("", "1");
        let [lesson] = &listed[..] else { panic!("{listed:?}") };
        let folder = lesson.strip_suffix("a.toml").unwrap();
        assert!(page.contains(&format!("<meta name=\"scenarios\" content=\"./{folder}\">")));
        assert!(page.contains(&format!("<meta name=\"release\" content=\"{list}\">")));
    }

    #[test]
    fn a_page_without_a_head_is_an_error() {
        let (_folder, site) = sample(&[(PAGE, "text"), ("scenarios/a.toml", "")]);
        assert_eq!(hash_folders(&site), Err("index.html lacks `</head>`.".to_owned()));
    }
}
