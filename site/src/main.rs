//! `site`: turns the compiled app into a folder of static files, and serves the folder while the sources change.
//!
//! `cargo xtask` builds and runs this tool only if a page is needed, because it takes long to compile.

mod bundle;
mod page;
mod release;
mod script;
mod serve;
mod shrink;
mod style;
mod watch;

use std::path::Path;
use std::process::ExitCode;

const USAGE: &str = "\
site bundle PAGE WASM DIST  write the static site of a compiled app
site serve PORT WASM DIST [--open] COMMAND…
                            serve it; after each change run COMMAND, which builds the app, and bundle it again";

/// The result of a step. `Err` has one sentence that tells what to do.
type Outcome<T = ()> = Result<T, String>;

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let words: Vec<&str> = arguments.iter().map(String::as_str).collect();
    let outcome = match words.as_slice() {
        ["bundle", page, wasm, dist] => {
            bundle::bundle(page, Path::new(wasm), Path::new(dist), bundle::Aim::SmallDownload)
        }
        ["serve", port, wasm, dist, "--open", command @ ..] => {
            serve::serve(port, Path::new(wasm), Path::new(dist), true, command)
        }
        ["serve", port, wasm, dist, command @ ..] => {
            serve::serve(port, Path::new(wasm), Path::new(dist), false, command)
        }
        _ => Err(format!("`site` is called in one of these ways:\n{USAGE}")),
    };
    match outcome {
        Ok(()) => ExitCode::SUCCESS,
        Err(reason) => {
            eprintln!("✗ {reason}");
            ExitCode::FAILURE
        }
    }
}
