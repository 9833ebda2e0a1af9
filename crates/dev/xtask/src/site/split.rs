//! Splits the app into the functions that a first visit runs, and all others. `static/split/start.js` loads the two.

use super::folder::SiteFolder;
use super::{PAGE, SERVICE_WORKER, release};
use crate::run::{run, say};
use crate::{Outcome, browser, chromium};
use std::ffi::OsStr;
use std::path::{self, Path};
use std::process::Command;

/// The environment variable that names `wasm-split`, and so asks Trunk's hook for a split build.
pub(crate) const SPLITTER_VARIABLE: &str = "PARTITURA_WASM_SPLIT";
const FOLDER: &str = "target/split";
/// The features of WebAssembly that the app uses. Allowing all could bring in one that a supported browser lacks.
const FEATURES: &str = "bulk-memory multivalue mutable-globals nontrapping-float-to-int reference-types sign-ext simd";

/// Replaces the file `app` of a finished site by two modules.
pub(super) fn split(site: &SiteFolder, app: &str, splitter: &OsStr) -> Outcome {
    say("Splitting the app by a profile of first visits (about two minutes)");
    let folder = path::absolute(FOLDER).map_err(|e| format!("{FOLDER} has no path: {e}."))?;
    _ = std::fs::remove_dir_all(&folder);
    std::fs::create_dir_all(&folder).map_err(|e| format!("{FOLDER} cannot be made: {e}."))?;
    let wasm_split = |arguments: &[&str], input: &[&Path]| {
        let mut command = Command::new(splitter);
        command.args(FEATURES.split(' ').map(|feature| format!("--enable-{feature}")));
        command.args(input).args(arguments).current_dir(&folder);
        run(&mut command, "wasm-split has failed: see above.")
    };

    let whole = site.path(app);
    wasm_split(&["--instrument", "--output=instrumented.wasm"], &[&whole])?;
    browser::record_profiles(&chromium::ensure()?, &site.path(""), &folder)?;
    let work = SiteFolder::new(&folder);
    let mut profiles = work.names()?;
    profiles.retain(|name| name.ends_with(".profile"));
    let profiles = Vec::from_iter(profiles.iter().map(Path::new));
    wasm_split(&["--merge-profiles", "--output=merged"], &profiles)?;
    // Without placeholders, an early call traps. With them, the first module would import each missing function.
    let options = "--profile=merged --no-placeholders -o1 first.wasm -o2 rest.wasm";
    wasm_split(&Vec::from_iter(options.split(' ')), &[&whole])?;

    // The two fit only each other, so they share one hash.
    let hash = release::hash(&work, &["first.wasm", "rest.wasm"].map(str::to_owned))?;
    let [first, rest] = ["first", "rest"].map(|part| format!("partitura-app-{hash}_{part}.wasm"));
    site.write(&first, work.bytes("first.wasm")?)?;
    site.write(&rest, work.bytes("rest.wasm")?)?;
    let sizes = [
        site.bytes(app)?.len(),
        site.bytes(&first)?.len() + site.bytes(&rest)?.len(),
    ];
    let [old_bar, new_bar] = sizes.map(|bytes| format!("<progress max=\"{bytes}\""));
    std::fs::remove_file(whole).map_err(|e| format!("{app} cannot be removed: {e}."))?;

    // The articles were needed for the profile, so all pages have the old names by now.
    let mut names = site.names()?;
    let old_list = names.iter().find(|name| name.starts_with("release-")).cloned();
    let old_list = old_list.ok_or("The site lacks its list of files.")?;
    let new_list = format!(
        "release-{}.txt",
        release::hash(site, [&old_list, &first, &rest, &PAGE.to_owned()])?
    );
    site.fill(&old_list, app, &format!("{first}\n{rest}"))?;
    site.rename(&old_list, &new_list)?;
    names.retain(|name| name.ends_with(PAGE) || name == SERVICE_WORKER);
    for name in names {
        let text = site.text(&name)?.replace(app, &first).replace(&old_list, &new_list);
        site.write(&name, text.replace(&old_bar, &new_bar))?;
    }
    Ok(())
}
