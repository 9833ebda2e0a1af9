//! The folder of a built site. Each error names the file.

use crate::Outcome;
use std::fs;
use std::path::PathBuf;
use walkdir::WalkDir;

/// The folder of a built site. Files are named by their relative paths, with slashes.
pub(super) struct SiteFolder(PathBuf);

impl SiteFolder {
    pub(super) fn new(path: impl Into<PathBuf>) -> Self {
        Self(path.into())
    }

    pub(super) fn path(&self, name: &str) -> PathBuf {
        self.0.join(name)
    }

    /// The names of all files, sorted.
    pub(super) fn names(&self) -> Outcome<Vec<String>> {
        let mut names = Vec::new();
        for entry in WalkDir::new(&self.0).sort_by_file_name() {
            let entry = entry.map_err(|e| format!("The site cannot be listed: {e}."))?;
            if entry.file_type().is_file()
                && let Ok(name) = entry.path().strip_prefix(&self.0)
            {
                names.push(name.to_string_lossy().replace('\\', "/"));
            }
        }
        Ok(names)
    }

    pub(super) fn bytes(&self, name: &str) -> Outcome<Vec<u8>> {
        fs::read(self.path(name)).map_err(|e| format!("{name} cannot be read: {e}."))
    }

    pub(super) fn text(&self, name: &str) -> Outcome<String> {
        String::from_utf8(self.bytes(name)?).map_err(|_| format!("{name} is not UTF-8 text."))
    }

    pub(super) fn write(&self, name: &str, content: impl AsRef<[u8]>) -> Outcome {
        fs::write(self.path(name), content).map_err(|e| format!("{name} cannot be written: {e}."))
    }

    /// Replaces the first occurrence of `mark` in the file `name` with `text`. Fails if there is none.
    pub(super) fn fill(&self, name: &str, mark: &str, text: &str) -> Outcome {
        let template = self.text(name)?;
        if !template.contains(mark) {
            return Err(format!("{name} lacks `{mark}`."));
        }
        self.write(name, template.replacen(mark, text, 1))
    }

    pub(super) fn rename(&self, name: &str, new_name: &str) -> Outcome {
        fs::rename(self.path(name), self.path(new_name)).map_err(|e| format!("{name} cannot be renamed: {e}."))
    }
}

/// Creates a test site in a temporary folder, which is deleted when the returned `TempDir` is dropped.
#[cfg(test)]
pub(super) fn sample(files: &[(&str, &str)]) -> (tempfile::TempDir, SiteFolder) {
    let folder = tempfile::tempdir().unwrap();
    let site = SiteFolder::new(folder.path());
    for (name, text) in files {
        fs::create_dir_all(site.path(name).parent().unwrap()).unwrap();
        site.write(name, text).unwrap();
    }
    (folder, site)
}
