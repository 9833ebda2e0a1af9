//! Lists the files of a site, for the service worker and for the single file (docs/offline.md).

use crate::bundle::{Files, hashed_name};

/// The source of the service worker.
pub(crate) const WORKER_SOURCE: &str = "static/service-worker.js";
/// Its name in the site. It has no hash, because browsers look for a new release at this address.
const WORKER: &str = "service-worker.js";

/// Adds the list of `files`, one name a line, and the service worker with the source `worker`. Returns `page` with the
/// name of the list. That name changes whenever anything in the site does.
pub(crate) fn add(page: &str, worker: &str, files: &mut Files) -> String {
    let names: Vec<&str> = files.iter().map(|(name, _)| name.as_str()).collect();
    let list = names.join("\n");
    let release = hashed_name("release.txt", &(page, worker, &list));
    let worker = format!("const RELEASE = \"{release}\";\n{worker}");
    let named = format!("  <meta name=\"release\" content=\"{release}\">\n</head>");
    files.push((WORKER.to_owned(), worker.into_bytes()));
    files.push((release, list.into_bytes()));
    page.replacen("</head>", &named, 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_worker_changes_with_the_page_and_with_each_file() {
        let worker = |page: &str, file: &str| {
            let mut files = vec![(file.to_owned(), Vec::new())];
            add(page, "", &mut files);
            files.into_iter().find(|(name, _)| name == WORKER).unwrap()
        };
        assert_eq!(worker("a", "app-1.js"), worker("a", "app-1.js"));
        assert_ne!(worker("a", "app-1.js"), worker("b", "app-1.js"));
        assert_ne!(worker("a", "app-1.js"), worker("a", "app-2.js"));
    }
}
