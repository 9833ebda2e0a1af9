//! `release`: builds the files that are attached to a release. The workflow runs each step on a different machine.

use crate::files::sha256;
use crate::run::{cargo, run, say};
use crate::tools::{self, CARGO_ABOUT};
use crate::{Outcome, build};
use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::path::Path;
use std::process::Command;
use std::{fs, io};

const FOLDER: &str = "target/release-files";
const LICENCES: &str = "THIRD-PARTY-LICENSES.txt";
const CHECKSUMS: &str = "SHA256SUMS";

/// Runs one step, or all three in an empty folder.
pub(crate) fn release(arguments: &[&str]) -> Outcome {
    let steps: &[fn() -> Outcome] = match arguments {
        [] => &[page, program, checksums],
        ["page"] => &[page],
        ["program"] => &[program],
        ["checksums"] => &[checksums],
        _ => return Err("Expected `page`, `program`, `checksums`, or no argument.".into()),
    };

    if arguments.is_empty() && Path::new(FOLDER).exists() {
        fs::remove_dir_all(FOLDER).map_err(|error| format!("Cannot clear {FOLDER}: {error}."))?;
    }
    fs::create_dir_all(FOLDER).map_err(|error| format!("Cannot create {FOLDER}: {error}."))?;
    steps.iter().try_for_each(|step| step())?;
    println!("The release files are in {FOLDER}.");
    Ok(())
}

/// Builds the files that are the same on all platforms.
fn page() -> Outcome {
    if !build::build(build::Modules::One) {
        return Err("The site failed to build: see above.".into());
    }
    copy("dist/partitura.html", "partitura.html")?;
    copy("LICENSE", "LICENSE")?;

    say("Collecting third-party licences");
    run(&mut cargo(["fetch", "--locked"]), "Cannot download the dependencies.")?;
    let mut about = Command::new(tools::ensure(&CARGO_ABOUT)?);
    about.args(["generate", "--workspace", "--all-features", "--frozen", "--fail"]);
    about.args(["--config", ".config/about.toml", ".config/about.hbs", "--output-file"]);
    run(
        about.arg(Path::new(FOLDER).join(LICENCES)),
        "cargo-about failed: see above.",
    )?;

    let mut tar = Command::new("tar");
    tar.current_dir(FOLDER);
    // The licences come from `FOLDER`. After `-C`, tar adds the whole built site.
    tar.args([
        "-czf",
        "partitura-site.tar.gz",
        "LICENSE",
        LICENCES,
        "-C",
        "../../dist",
        ".",
    ]);
    run(&mut tar, "Cannot pack the site: see above.")
}

/// Builds the program for this platform, with the site from `dist/` embedded.
fn program() -> Outcome {
    if !Path::new("dist/index.html").exists() {
        return Err("The site is missing. Run `cargo xtask release page` first.".into());
    }
    say("Building the program");
    let mut build = cargo(["build", "--locked", "--profile=program", "--target-dir=target"]);
    build.args(["--package=partitura-cli", "--features=compressed-page"]);
    run(&mut build, "The program failed to build: see above.")?;

    // The Dockerfile selects the program by Docker's name for the architecture.
    let architecture = match ARCH {
        "x86_64" => "amd64",
        "aarch64" => "arm64",
        other => other,
    };
    copy(
        &format!("target/program/partitura{EXE_SUFFIX}"),
        &format!("partitura-{OS}-{architecture}{EXE_SUFFIX}"),
    )
}

fn checksums() -> Outcome {
    write_checksums(Path::new(FOLDER)).map_err(|error| format!("Cannot write the checksums: {error}."))
}

/// Lists the files of a folder in the format of `sha256sum --check`.
fn write_checksums(folder: &Path) -> io::Result<()> {
    let mut list = String::new();
    for file in walkdir::WalkDir::new(folder).min_depth(1).sort_by_file_name() {
        let file = file?;
        if file.file_name() != CHECKSUMS {
            list += &sha256(&fs::read(file.path())?);
            list += &format!("  {}\n", file.file_name().display());
        }
    }
    fs::write(folder.join(CHECKSUMS), list)
}

fn copy(from: &str, name: &str) -> Outcome {
    fs::copy(from, Path::new(FOLDER).join(name)).map_err(|error| format!("Cannot copy {from}: {error}."))?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_checksums_do_not_list_themselves() {
        let folder = tempfile::tempdir().unwrap();
        fs::write(folder.path().join("file"), "abc").unwrap();
        write_checksums(folder.path()).unwrap();
        write_checksums(folder.path()).unwrap();
        assert_eq!(
            fs::read_to_string(folder.path().join(CHECKSUMS)).unwrap(),
            "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad  file\n"
        );
    }
}
