//! Writes the static site: the page, its styles and scripts, the wasm and its JavaScript. Each file but the page and
//! the service worker has a hash in its name.

use crate::page::{self, App};
use crate::{Outcome, release, script, shrink, style};
use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher as _};
use std::path::Path;
use wasm_bindgen_cli_support::Bindgen;

/// The name of the app's page, in the project and in the site.
pub(crate) const PAGE: &str = "index.html";
/// The name of the app's files, without their hashes.
const APP: &str = "partitura-app";

/// What matters most for a site.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Aim {
    FastBuild,
    SmallDownload,
}

/// Writes the site of the app, which was compiled to `wasm`, into `dist`. The file `page` names the other files of the
/// site.
///
/// All other files in `dist` are removed first. An open page keeps the files that it has loaded.
pub(crate) fn bundle(page: &str, wasm: &Path, dist: &Path, aim: Aim) -> Outcome {
    let (glue, wasm) = bind(wasm, aim)?;
    let source = fs::read_to_string(page).map_err(|e| format!("{page} cannot be read: {e}."))?;
    let mut files = Vec::new();
    let app = App {
        glue: add(&format!("{APP}.js"), glue, &mut files),
        wasm: add(&format!("{APP}.wasm"), wasm, &mut files),
    };
    let mut assembled = page::assemble(&source, &app, |paths| {
        let mut all = Vec::new();
        for path in paths {
            if Path::new(path).is_dir() {
                return add_folder(path, &mut files);
            }
            let mut bytes = fs::read(path).map_err(|e| format!("{page} names {path}, which cannot be read: {e}."))?;
            if path.ends_with(".css") {
                let style = String::from_utf8(bytes).map_err(|_| format!("{path} is not UTF-8 text."))?;
                bytes = style::without_comments(&style).into_bytes();
            }
            all.extend(bytes);
        }
        let name = paths
            .first()
            .and_then(|path| Path::new(path).file_name())
            .unwrap_or_default();
        Ok(add(&name.to_string_lossy(), all, &mut files))
    })?;
    if page == PAGE {
        let path = release::WORKER_SOURCE;
        let worker = fs::read_to_string(path).map_err(|e| format!("{path} cannot be read: {e}."))?;
        assembled = release::add(&assembled, &worker, &mut files);
    }

    let cannot = |e| format!("{} cannot be written: {e}.", dist.display());
    if dist.exists() {
        fs::remove_dir_all(dist).map_err(cannot)?;
    }
    fs::create_dir_all(dist).map_err(cannot)?;
    for (name, bytes) in files {
        let file = dist.join(name);
        fs::create_dir_all(file.parent().unwrap_or(dist)).map_err(cannot)?;
        fs::write(file, bytes).map_err(cannot)?;
    }
    fs::write(dist.join(PAGE), assembled).map_err(cannot)
}

/// The files of the site: their names and contents.
pub(crate) type Files = Vec<(String, Vec<u8>)>;

/// Adds a file, and returns its name with the hash.
fn add(name: &str, bytes: Vec<u8>, files: &mut Files) -> String {
    let hashed = hashed_name(name, &bytes);
    files.push((hashed.clone(), bytes));
    hashed
}

/// Adds the files of a folder under their own names, without its README, hidden files and subfolders. The name of the
/// folder gets a hash of all of them.
fn add_folder(folder: &str, files: &mut Files) -> Outcome<String> {
    let cannot = |e| format!("{folder} cannot be read: {e}.");
    let mut inside = Files::new();
    for entry in fs::read_dir(folder).map_err(cannot)? {
        let file = entry.map_err(cannot)?.path();
        let name = file.file_name().unwrap_or_default().to_string_lossy().into_owned();
        if file.is_file() && name != "README.md" && !name.starts_with('.') {
            inside.push((name, fs::read(&file).map_err(cannot)?));
        }
    }
    inside.sort();
    let hashed = hashed_name(page::last_part(folder), &inside);
    for (name, bytes) in inside {
        files.push((format!("{hashed}/{name}"), bytes));
    }
    Ok(hashed)
}

/// Returns the JavaScript that loads the app, and the wasm for the browser.
fn bind(wasm: &Path, aim: Aim) -> Outcome<(Vec<u8>, Vec<u8>)> {
    let name = wasm.display();
    let bind = || {
        let mut bindgen = Bindgen::new();
        bindgen.input_path(wasm).out_name(APP).typescript(false);
        bindgen.web(true)?.generate_output()
    };
    let mut output = bind().map_err(|e| format!("wasm-bindgen cannot read {name}: {e:#}."))?;
    let has_snippets = output.snippets().values().any(|snippets| !snippets.is_empty());
    if has_snippets || !output.local_modules().is_empty() {
        return Err("The app brings JavaScript of its own (snippets), which the site has no place for yet.".into());
    }
    let mut glue = script::without_comments(output.js());
    if aim == Aim::FastBuild {
        return Ok((glue.into_bytes(), output.wasm_mut().emit_wasm()));
    }
    shrink::number_imports(&mut output, &mut glue);
    let wasm = shrink::sort_functions(&output.wasm_mut().emit_wasm());
    let wasm = wasm.map_err(|e| format!("The functions of {name} cannot be sorted: {e}."))?;
    Ok((glue.into_bytes(), wasm))
}

/// Adds a hash to a name: `start.js` becomes `start-3f0c5e9b2a7d4c11.js`. A changed file gets another name, so caches
/// can keep each file forever.
pub(crate) fn hashed_name(name: &str, content: &impl Hash) -> String {
    let mut hasher = DefaultHasher::new();
    content.hash(&mut hasher);
    let hash = hasher.finish();
    match name.rsplit_once('.') {
        Some((stem, extension)) => format!("{stem}-{hash:016x}.{extension}"),
        None => format!("{name}-{hash:016x}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_hash_in_a_name_depends_on_the_content() {
        let name = hashed_name("start.js", b"a");
        assert!(
            name.starts_with("start-") && name.ends_with(".js") && name.len() == 25,
            "{name}"
        );
        assert_eq!(name, hashed_name("start.js", b"a"));
        assert_ne!(name, hashed_name("start.js", b"b"));
    }

    #[test]
    fn the_app_and_the_site_use_the_same_wasm_bindgen() {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR"));
        let version = |file: &Path, start: &str| {
            let text = fs::read_to_string(file).expect("a manifest");
            let line = text.lines().find(|line| line.starts_with(start)).expect(start);
            line.split('"')
                .nth(1)
                .expect("a version")
                .trim_start_matches('=')
                .to_owned()
        };
        let of_the_app = version(&folder.join("../Cargo.toml"), "wasm-bindgen = ");
        assert_eq!(
            version(&folder.join("Cargo.toml"), "wasm-bindgen-cli-support = "),
            of_the_app
        );
        assert_eq!(version(&folder.join("../Trunk.toml"), "wasm_bindgen = "), of_the_app);
    }
}
