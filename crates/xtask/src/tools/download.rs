//! Downloads the build of a tool that its makers publish. It needs `curl` and `tar`, which Linux, macOS and Windows have.

use crate::Outcome;
use crate::run::read;
use std::env::consts::{ARCH, OS};
use std::fs;
use std::path::Path;
use std::process::Command;
use walkdir::WalkDir;

/// A download is given up after this many seconds without a connection, or without data. An error ends it at once.
const PATIENCE_SECONDS: &str = "5";

/// Returns the URL of Trunk's release for this computer, if there is one.
pub(super) fn trunk_url(version: &str) -> Option<String> {
    let file = match (OS, ARCH) {
        ("linux", "x86_64" | "aarch64") => "unknown-linux-gnu.tar.gz",
        ("macos", "x86_64" | "aarch64") => "apple-darwin.tar.gz",
        ("windows", "x86_64") => "pc-windows-msvc.zip",
        _ => return None,
    };
    Some(format!(
        "https://github.com/trunk-rs/trunk/releases/download/v{version}/trunk-{ARCH}-{file}"
    ))
}

/// Returns the URL of wasm-bindgen's release for this computer, if there is one.
pub(super) fn wasm_bindgen_url(version: &str) -> Option<String> {
    let system = match (OS, ARCH) {
        ("linux", "x86_64") => "unknown-linux-musl",
        ("linux", "aarch64") => "unknown-linux-gnu",
        ("macos", "x86_64" | "aarch64") => "apple-darwin",
        ("windows", "x86_64") => "pc-windows-msvc",
        _ => return None,
    };
    let releases = "https://github.com/wasm-bindgen/wasm-bindgen/releases/download";
    Some(format!(
        "{releases}/{version}/wasm-bindgen-{version}-{ARCH}-{system}.tar.gz"
    ))
}

/// Downloads the archive at `url`, and moves the executable called `name` from it to `root/bin`. Leaves nothing else
/// behind.
pub(super) fn install(url: &str, name: &str, root: &Path) -> Outcome {
    let scratch = root.with_file_name(format!("{name}.download"));
    fs::create_dir_all(&scratch).map_err(|e| format!("{} cannot be created: {e}.", scratch.display()))?;
    let installed = fetch(url, &scratch).and_then(|()| {
        let mut files = WalkDir::new(&scratch).into_iter().flatten();
        let file = files.find(|file| file.file_name() == name && file.file_type().is_file());
        let file = file.ok_or_else(|| format!("The archive has no {name}."))?;
        let bin = root.join("bin");
        let moved = fs::create_dir_all(&bin).and_then(|()| fs::rename(file.path(), bin.join(name)));
        moved.map_err(|e| format!("{} cannot be written: {e}.", bin.display()))
    });
    let _ = fs::remove_dir_all(scratch);
    installed
}

/// Downloads an archive, and unpacks it into `folder`.
fn fetch(url: &str, folder: &Path) -> Outcome {
    let mut curl = Command::new("curl");
    curl.args(["--fail", "--location", "--proto-redir", "=https", "--output", "archive"]);
    curl.args(["--connect-timeout", PATIENCE_SECONDS, "--speed-time", PATIENCE_SECONDS]);
    read(curl.arg(url).current_dir(folder)).ok_or_else(|| format!("curl cannot download {url}."))?;

    let mut tar = Command::new("tar");
    read(tar.args(["-xf", "archive"]).current_dir(folder)).ok_or("tar cannot unpack the download.")?;
    Ok(())
}

#[cfg(all(test, unix))]
mod tests {
    use super::super::TRUNK;
    use super::*;
    use std::io::{BufRead, BufReader, Write};
    use std::net::TcpListener;
    use std::os::unix::fs::PermissionsExt;
    use std::thread;

    /// Answers one request on a local port, and returns the URL.
    fn serve(status: &'static str, body: Vec<u8>) -> String {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let url = format!("http://{}/tool.tar.gz", listener.local_addr().unwrap());
        thread::spawn(move || {
            let (mut stream, _) = listener.accept().unwrap();
            BufReader::new(&stream)
                .lines()
                .find(|line| line.as_ref().unwrap().is_empty());
            let head = format!("HTTP/1.1 {status}\r\nContent-Length: {}\r\n\r\n", body.len());
            stream.write_all(&[head.as_bytes(), &body].concat()).unwrap();
        });
        url
    }

    /// Returns an archive with a script at `path` that prints `version`.
    fn archive(path: &str, version: &str) -> Vec<u8> {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join(path);
        fs::create_dir_all(file.parent().unwrap()).unwrap();
        fs::write(&file, format!("#!/bin/sh\necho {version}\n")).unwrap();
        fs::set_permissions(&file, fs::Permissions::from_mode(0o755)).unwrap();
        let mut tar = Command::new("tar");
        tar.args(["-czf", "-", path])
            .current_dir(&folder)
            .output()
            .unwrap()
            .stdout
    }

    #[test]
    fn the_executable_is_taken_from_any_folder_of_the_archive() {
        for path in ["trunk", "trunk-x86_64/trunk"] {
            let tools = tempfile::tempdir().unwrap();
            let root = tools.path().join("trunk");
            let url = serve("200 OK", archive(path, &format!("trunk {}", TRUNK.version)));
            assert_eq!(TRUNK.download(&url, &root), Ok(root.join("bin/trunk")));
            assert_eq!(fs::read_dir(&tools).unwrap().count(), 1);
        }
    }

    #[test]
    fn a_failed_download_says_why_and_leaves_nothing_behind() {
        let whole = archive("trunk", "trunk 0.1.0");
        for (url, reason) in [
            ("http://127.0.0.1:1/tool.tar.gz".to_owned(), "cannot download"),
            (serve("404 Not Found", Vec::new()), "cannot download"),
            (
                serve("200 OK", b"<html>Sign in to use this network</html>".repeat(99)),
                "cannot unpack",
            ),
            (serve("200 OK", whole[..whole.len() / 2].to_vec()), "cannot unpack"),
            (serve("200 OK", archive("other", "")), "has no trunk"),
            // The archive is intact, but has the wrong version.
            (serve("200 OK", whole), "does not start"),
        ] {
            let tools = tempfile::tempdir().unwrap();
            let problem = TRUNK.download(&url, &tools.path().join("trunk")).unwrap_err();
            assert!(problem.contains(reason), "{problem}");
            assert_eq!(fs::read_dir(&tools).unwrap().count(), 0, "{problem}");
        }
    }
}
