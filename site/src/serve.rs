//! Serves the site on this computer.

use crate::Outcome;
use crate::bundle::{self, PAGE};
use crate::watch::{Builds, watch};
use std::fs::File;
use std::net::Ipv4Addr;
use std::path::{Component, Path, PathBuf};
use std::sync::Arc;
use std::thread;
use tiny_http::{Header, Method, Request, Response, Server};

/// The number of requests that are answered in parallel. A browser opens six connections.
const THREADS: usize = 6;

/// Serves the site until the program is stopped. `command` builds the app and runs after each change; `open` starts a
/// browser.
pub(crate) fn serve(port: &str, wasm: &Path, dist: &Path, open: bool, command: &[&str]) -> Outcome {
    let port: u16 = port.parse().map_err(|_| format!("{port} is no port."))?;
    bundle::bundle(PAGE, wasm, dist, bundle::Aim::FastBuild)?;
    let server = Server::http((Ipv4Addr::LOCALHOST, port))
        .map_err(|e| format!("Port {port} cannot be used ({e}): choose another one with --port N."))?;
    let address = format!("http://127.0.0.1:{port}/");
    println!("\nPartitura is at {address} and follows your changes. Ctrl+C stops it.");
    if open && open::that(&address).is_err() {
        println!("No browser could be started: open the address yourself.");
    }

    let (server, builds) = (Arc::new(server), Arc::new(Builds::default()));
    for _ in 0..THREADS {
        let (server, builds, dist) = (Arc::clone(&server), Arc::clone(&builds), dist.to_owned());
        thread::spawn(move || {
            while let Ok(request) = server.recv() {
                // The browser may have closed the page, so a failed response is ignored.
                let _ = answer(request, &dist, &builds);
            }
        });
    }
    watch(wasm, dist, command, &builds)
}

fn answer(request: Request, dist: &Path, builds: &Builds) -> std::io::Result<()> {
    let Some(path) = file_of(request.url()).map(|path| dist.join(path)) else {
        return request.respond(Response::from_string("Not found\n").with_status_code(404));
    };
    let is_page = path.extension().is_some_and(|extension| extension == "html");
    if !matches!(request.method(), Method::Get | Method::Head) {
        return request.respond(Response::from_string("Only GET\n").with_status_code(405));
    }
    let Ok(file) = File::open(&path) else {
        return request.respond(Response::from_string("Not found\n").with_status_code(404));
    };
    let mut response = Response::from_file(file);
    let caching = if is_page {
        "no-store"
    } else {
        "max-age=31536000, immutable"
    };
    let mut headers = vec![("Content-Type", content_type(&path)), ("Cache-Control", caching)];
    if is_page {
        headers.push(("Server-Timing", builds.server_timing()));
    }
    for (name, value) in headers {
        if let Ok(header) = Header::from_bytes(name, value) {
            response.add_header(header);
        }
    }
    request.respond(response)
}

/// Returns the path of the requested file inside the site's folder; `None` for a path outside it.
fn file_of(address: &str) -> Option<PathBuf> {
    let path = address.split(['?', '#']).next()?.trim_start_matches('/');
    let path = Path::new(if path.is_empty() { "index.html" } else { path });
    let inside = path.components().all(|part| matches!(part, Component::Normal(_)));
    inside.then(|| path.to_owned())
}

fn content_type(path: &Path) -> &'static str {
    match path.extension().and_then(|extension| extension.to_str()) {
        Some("html") => "text/html; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("js") => "text/javascript; charset=utf-8",
        Some("svg") => "image/svg+xml",
        Some("wasm") => "application/wasm",
        Some("png") => "image/png",
        Some("toml") => "text/plain; charset=utf-8",
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_leads_only_to_files_of_the_site() {
        let file = |address| file_of(address).map(|path| path.display().to_string());
        assert_eq!(file("/").as_deref(), Some("index.html"));
        assert_eq!(file("/?embed#v1;seed=2").as_deref(), Some("index.html"));
        assert_eq!(file("/start-1.js?x=../y").as_deref(), Some("start-1.js"));
        assert_eq!(file("/../Cargo.toml"), None);
        assert_eq!(file("/a/../../b"), None);
    }
}
