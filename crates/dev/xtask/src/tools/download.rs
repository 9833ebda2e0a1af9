//! Downloads the build of a tool that its makers publish. It needs `curl` and `tar`, which Linux, macOS and Windows have.

use super::archives::ToolArchive;
use crate::Outcome;
use crate::files::sha256;
use crate::run::read;
use std::fs;
use std::path::Path;
use std::process::Command;
use walkdir::WalkDir;

/// A download is given up after this many seconds without a connection, or without data. An error ends it at once.
const PATIENCE_SECONDS: &str = "5";

/// Downloads the archive, and moves the executable called `name` from it to `root/bin`. Leaves nothing else
/// behind.
pub(super) fn install(archive: &ToolArchive, name: &str, root: &Path) -> Outcome {
    let scratch = root.with_file_name(format!("{name}.download"));
    fs::create_dir_all(&scratch).map_err(|e| format!("{} cannot be created: {e}.", scratch.display()))?;
    let installed = fetch(archive, &scratch).and_then(|()| {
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

/// Downloads an archive, and unpacks it into `folder` if it has the pinned checksum.
fn fetch(archive: &ToolArchive, folder: &Path) -> Outcome {
    let url = archive.url;
    let mut curl = Command::new("curl");
    curl.args(["--fail", "--location", "--proto-redir", "=https", "--output", "archive"]);
    curl.args(["--connect-timeout", PATIENCE_SECONDS, "--speed-time", PATIENCE_SECONDS]);
    read(curl.arg(url).current_dir(folder)).ok_or_else(|| format!("curl cannot download {url}."))?;

    let bytes = fs::read(folder.join("archive")).map_err(|e| format!("The download cannot be read: {e}."))?;
    let actual = sha256(&bytes);
    let pinned = archive.sha256;
    if actual != pinned {
        return Err(format!(
            "{url} has the wrong checksum, so it is not used. Its SHA-256 is {actual}, but {pinned} is pinned."
        ));
    }

    let mut tar = Command::new("tar");
    read(tar.args(["-xf", "archive"]).current_dir(folder)).ok_or("tar cannot unpack the download.")?;
    Ok(())
}

#[cfg(all(test, unix))]
mod tests {
    use super::super::TRUNK;
    use super::*;
    use std::env::consts::{ARCH, OS};
    use std::io::{BufRead, BufReader, Write};
    use std::net::TcpListener;
    use std::os::unix::fs::PermissionsExt;
    use std::path::PathBuf;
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

    /// Installs Trunk from `url` into `tools`, with the checksum of `pinned`.
    fn download(url: &str, pinned: &[u8], tools: &Path) -> Outcome<PathBuf> {
        let archive = ToolArchive {
            platform: (OS, ARCH),
            url,
            sha256: &sha256(pinned),
        };
        TRUNK.download(&archive, &tools.join("trunk"))
    }

    /// Returns an archive with a script at `path` that runs `command`.
    fn archive(path: &str, command: &str) -> Vec<u8> {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join(path);
        fs::create_dir_all(file.parent().unwrap()).unwrap();
        fs::write(&file, format!("#!/bin/sh\n{command}\n")).unwrap();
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
            let body = archive(path, &format!("echo trunk {}", TRUNK.version));
            let installed = download(&serve("200 OK", body.clone()), &body, tools.path());
            assert_eq!(installed, Ok(tools.path().join("trunk/bin/trunk")));
            assert_eq!(fs::read_dir(&tools).unwrap().count(), 1);
        }
    }

    #[test]
    fn an_archive_with_another_checksum_is_never_run() {
        let folder = tempfile::tempdir().unwrap();
        let has_run = folder.path().join("has-run");
        let prints_version = format!("echo trunk {}", TRUNK.version);
        let pinned = archive("trunk", &prints_version);
        let altered = archive("trunk", &format!("touch '{}'; {prints_version}", has_run.display()));

        let tools = tempfile::tempdir().unwrap();
        let problem = download(&serve("200 OK", altered.clone()), &pinned, tools.path()).unwrap_err();
        assert!(
            problem.contains(&sha256(&altered)) && problem.contains(&sha256(&pinned)),
            "{problem}"
        );
        assert!(!has_run.exists());
        assert_eq!(fs::read_dir(&tools).unwrap().count(), 0);

        // With its own checksum, the same archive does run.
        download(&serve("200 OK", altered.clone()), &altered, tools.path()).unwrap();
        assert!(has_run.exists());
    }

    #[test]
    fn an_archive_with_another_checksum_is_never_unpacked() {
        let folder = tempfile::tempdir().unwrap();
        let pinned = ToolArchive {
            platform: (OS, ARCH),
            url: &serve("200 OK", archive("trunk", "")),
            sha256: &sha256(b"another archive"),
        };
        assert!(fetch(&pinned, folder.path()).unwrap_err().contains("wrong checksum"));
        assert!(!folder.path().join("trunk").exists());
    }

    #[test]
    fn a_failed_download_says_why_and_leaves_nothing_behind() {
        let old = archive("trunk", "echo trunk 0.1.0");
        let other = archive("other", "");
        let html = b"<html>Sign in to use this network</html>".repeat(99);
        for (url, pinned, reason) in [
            (serve("404 Not Found", Vec::new()), &old, "cannot download"),
            (serve("200 OK", html.clone()), &old, "wrong checksum"),
            (serve("200 OK", old[..old.len() / 2].to_vec()), &old, "wrong checksum"),
            // These have the pinned checksum, but the wrong content.
            (serve("200 OK", html.clone()), &html, "cannot unpack"),
            (serve("200 OK", other.clone()), &other, "has no trunk"),
            (serve("200 OK", old.clone()), &old, "does not start"),
        ] {
            let tools = tempfile::tempdir().unwrap();
            let problem = download(&url, pinned, tools.path()).unwrap_err();
            assert!(problem.contains(reason), "{problem}");
            assert_eq!(fs::read_dir(&tools).unwrap().count(), 0, "{problem}");
        }
    }
}
