//! Finds or installs the programs that build and test the page. They are installed into `.tools`, which git ignores.

mod archives;
mod download;

use crate::Outcome;
use crate::run::{cargo, find, read, run, say};
use archives::ToolArchive;
use std::env::consts::EXE_SUFFIX;
use std::fs;
use std::path::{self, Path, PathBuf};
use std::process::Command;

const FOLDER: &str = ".tools";

/// A build tool, pinned to a version that is known to work.
pub(crate) struct Tool {
    program: &'static str,
    /// The name of its crate, and of its conda package.
    package: &'static str,
    version: &'static str,
    /// The release series, such as `0.22.`, of which any version on the PATH is used.
    series: Option<&'static str>,
    /// An earlier version that conda-forge has. Where the download fails, it saves the minutes of a build.
    ready_made: Option<&'static str>,
    /// The makers' own builds of this version. Nothing is downloaded directly on a platform without one.
    archives: &'static [ToolArchive<'static>],
    /// How long the tool takes to compile on two cores, as text for a message. `None` if it is no crate.
    build_time: Option<&'static str>,
    /// The crates in which the tool spends its time. Only these are optimised when the tool is built from source.
    hot_crates: &'static [&'static str],
    /// The Cargo features that the executable needs.
    features: &'static str,
}

pub(crate) const TRUNK: Tool = Tool {
    program: "trunk",
    package: "trunk",
    version: "0.22.3",
    series: Some("0.22."),
    ready_made: Some("0.21.14"),
    archives: archives::TRUNK,
    build_time: Some("about three minutes"),
    hot_crates: &[],
    features: "",
};

/// The wasm-bindgen CLI. Its version must match the app's `wasm-bindgen` crate exactly.
pub(crate) const WASM_BINDGEN: Tool = Tool {
    program: "wasm-bindgen",
    package: "wasm-bindgen-cli",
    version: "0.2.132",
    series: None,
    ready_made: None,
    archives: archives::WASM_BINDGEN,
    build_time: Some("about two minutes"),
    // wasm-bindgen runs after each change to the page, on binaries of many megabytes.
    hot_crates: &["walrus", "wasm-bindgen-cli-support", "wasm-encoder", "wasmparser"],
    features: "",
};

/// Binaryen's tool that divides a module.
pub(crate) const WASM_SPLIT: Tool = Tool {
    program: "wasm-split",
    package: "binaryen",
    version: "121",
    series: None,
    ready_made: None,
    archives: &[],
    build_time: None,
    hot_crates: &[],
    features: "",
};

/// The WebDriver of Firefox.
pub(crate) const GECKODRIVER: Tool = Tool {
    program: "geckodriver",
    package: "geckodriver",
    version: "0.37.1",
    series: None,
    ready_made: None,
    archives: &[],
    build_time: Some("a few minutes"),
    hot_crates: &[],
    features: "",
};

pub(crate) const CARGO_MUTANTS: Tool = Tool {
    program: "cargo-mutants",
    package: "cargo-mutants",
    version: "27.1.0",
    series: None,
    ready_made: None,
    archives: &[],
    build_time: Some("about two minutes"),
    hot_crates: &[],
    features: "",
};

pub(crate) const CARGO_DENY: Tool = Tool {
    program: "cargo-deny",
    package: "cargo-deny",
    version: "0.22.3",
    series: None,
    ready_made: Some("0.19.0"),
    archives: archives::CARGO_DENY,
    build_time: Some("a few minutes"),
    hot_crates: &[],
    features: "",
};

pub(crate) const CARGO_ABOUT: Tool = Tool {
    program: "cargo-about",
    package: "cargo-about",
    version: "0.9.3",
    series: None,
    ready_made: None,
    archives: &[],
    build_time: Some("a few minutes"),
    hot_crates: &["spdx"],
    features: "cli",
};

/// Returns the path of a tool's executable. If it is neither on the PATH nor in `.tools`, installs it: the build of its
/// makers, or else that of a package manager, or else from source.
pub(crate) fn ensure(tool: &Tool) -> Outcome<PathBuf> {
    let Tool { program, version, .. } = tool;
    // The program on the PATH counts only if its version works.
    if let Some(file) = find(program)
        .filter(|file| tool.is_in(file))
        .or_else(|| tool.installed())
    {
        println!("Using {}", file.display());
        return Ok(file);
    }
    if let Some(archive) = tool.archive() {
        say(&format!("Downloading {program} {version} from its makers"));
        match tool.download(archive, &tool.root()) {
            Ok(file) => return Ok(file),
            Err(problem) => println!("{problem}"),
        }
    }
    for (manager, mut command) in tool.package_managers() {
        say(&format!("Asking {manager} for a ready-made {program}"));
        match read(&mut command).and_then(|_| tool.installed()) {
            Some(file) => return Ok(file),
            None => println!("{manager} has none, or cannot be reached."),
        }
    }
    let Some(build_time) = tool.build_time else {
        return Err(format!(
            "{program} {version} is missing: put it on the PATH, or install micromamba."
        ));
    };
    say(&format!("Building {program} {version}, once ({build_time})"));
    run(&mut tool.build(), &format!("{program} cannot be built: see above."))?;
    tool.installed()
        .ok_or_else(|| format!("{program} is built, but does not start. Delete {FOLDER}, and try again."))
}

impl Tool {
    fn root(&self) -> PathBuf {
        let root = Path::new(FOLDER).join(format!("{}-{}", self.program, self.version));
        path::absolute(&root).unwrap_or(root)
    }

    /// Returns the makers' build for this computer, if one is pinned.
    fn archive(&self) -> Option<&ToolArchive<'static>> {
        self.archives.iter().find(|archive| archive.is_for_this_computer())
    }

    /// Whether the executable `file` is this tool, in a version that works.
    fn is_in(&self, file: &Path) -> bool {
        // A cargo subcommand expects its own name as the first argument.
        let name = self.program.strip_prefix("cargo-");
        read(Command::new(file).args(name).arg("--version")).is_some_and(|printed| self.is_named_by(&printed))
    }

    /// Whether `printed`, the output of `--version`, names this tool in a version that works.
    fn is_named_by(&self, printed: &str) -> bool {
        let mut words = printed.split_whitespace().filter(|word| *word != "version");
        let works = |version: &str| {
            let is_of_series = self.series.is_some_and(|series| version.starts_with(series));
            version == self.version || self.ready_made == Some(version) || is_of_series
        };
        words.next() == Some(self.program) && words.next().is_some_and(works)
    }

    fn installed(&self) -> Option<PathBuf> {
        // On Windows, conda has its programs in `Library`.
        let files = ["bin", "Library/bin"].map(|bin| self.root().join(bin).join(self.program.to_owned() + EXE_SUFFIX));
        files.into_iter().find(|file| self.is_in(file))
    }

    /// Installs the tool from `archive` into `root`, and returns the path of its executable.
    fn download(&self, archive: &ToolArchive, root: &Path) -> Outcome<PathBuf> {
        let name = self.program.to_owned() + EXE_SUFFIX;
        download::install(archive, &name, root)?;
        let file = root.join("bin").join(name);
        if !self.is_in(&file) {
            // conda installs only into a folder that does not exist.
            let _ = fs::remove_dir_all(root);
            return Err(format!(
                "That build of {} does not start here, or is another version.",
                self.program
            ));
        }
        Ok(file)
    }

    /// The package managers of this computer, each with the command that installs the tool without compiling it.
    fn package_managers(&self) -> Vec<(&'static str, Command)> {
        let Self { package, version, .. } = self;
        let mut downloads = Vec::new();
        // These all have the same packages, so the first one found is enough.
        let conda = ["micromamba", "mamba", "conda"]
            .into_iter()
            .find_map(|name| Some((name, find(name)?)));
        if let Some((name, file)) = conda {
            let mut create = Command::new(file);
            create.args([
                "create",
                "--yes",
                "--override-channels",
                "--channel",
                "conda-forge",
                "--prefix",
            ]);
            let version = self.ready_made.unwrap_or(version);
            create.arg(self.root()).arg(format!("{package}={version}"));
            downloads.push((name, create));
        }
        // cargo-binstall would download the makers' build again, and ignore its pinned checksum.
        if self.build_time.is_some() && self.archive().is_none() && find("cargo-binstall").is_some() {
            let mut binstall = cargo(["binstall", "--no-confirm", "--disable-strategies", "compile", "--root"]);
            binstall.arg(self.root()).arg(format!("{package}@{version}"));
            downloads.push(("cargo-binstall", binstall));
        }
        downloads
    }

    /// Returns the command that compiles the tool from source, and installs it.
    fn build(&self) -> Command {
        let mut install = cargo([
            "install",
            "--locked",
            "--force",
            "--no-default-features",
            "--bin",
            self.program,
        ]);
        install.arg(format!("{}@{}", self.package, self.version));
        install.args(["--features", self.features]);
        install.arg("--root").arg(self.root());
        // With its own settings, Trunk alone compiles for more than ten minutes.
        for (setting, value) in [
            ("LTO", "off"),
            ("CODEGEN_UNITS", "16"),
            ("OPT_LEVEL", "0"),
            ("STRIP", "symbols"),
        ] {
            install.env(format!("CARGO_PROFILE_RELEASE_{setting}"), value);
        }
        // Optimise only the crates in which the tool spends its time.
        for name in self.hot_crates {
            install.arg(format!("--config=profile.release.package.{name}.opt-level=1"));
        }
        install
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_known_versions_are_taken() {
        assert!(TRUNK.is_named_by("trunk 0.21.14"));
        assert!(WASM_BINDGEN.is_named_by("wasm-bindgen 0.2.132 (1a2b3c4d5)"));
        assert!(TRUNK.is_named_by("trunk 0.22.1"));
        assert!(!TRUNK.is_named_by("trunk 0.21.1"));
        assert!(!TRUNK.is_named_by("trunk 0.23.0"));
        assert!(!WASM_BINDGEN.is_named_by("wasm-bindgen 0.2.130"));
        // A linter has the same name.
        assert!(!TRUNK.is_named_by("1.25.0"));
    }

    #[test]
    fn each_archive_is_pinned_for_its_version_and_platform() {
        for tool in [TRUNK, WASM_BINDGEN, CARGO_DENY] {
            for ToolArchive { platform, url, sha256 } in tool.archives {
                let (os, arch) = *platform;
                let os = if os == "macos" { "darwin" } else { os };
                assert!(url.contains(&format!("{}/", tool.version)), "{url} is another version");
                assert!(url.contains(os) && url.contains(arch), "{url} is for another platform");
                let is_hex = sha256.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'));
                assert!(is_hex && sha256.len() == 64, "{url} has no SHA-256");
            }
        }
    }

    #[test]
    fn the_app_and_the_tool_use_the_same_wasm_bindgen() {
        let pinned = format!("wasm-bindgen = \"={}\"", WASM_BINDGEN.version);
        assert!(include_str!("../../../../../Cargo.toml").contains(&pinned));
    }

    #[test]
    fn trunk_toml_accepts_the_same_versions() {
        let range = format!("trunk-version = \">={}, <0.23\"", TRUNK.ready_made.unwrap());
        assert!(include_str!("../../../../../Trunk.toml").contains(&range));
    }
}
