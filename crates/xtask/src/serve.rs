//! `serve`: serves the app on this computer, and rebuilds and reloads it after each change.

use crate::app::{self, For};
use crate::run::{cargo_program, run};
use crate::{Outcome, inlining, rust};
use std::net::{Ipv4Addr, TcpListener};
use std::process::Command;

const PORT: u16 = 8080;
/// A folder of its own, so that a test or a production build does not overwrite the served app.
const DIST: &str = "target/serve";

/// Serves the app until the program is stopped.
pub(crate) fn serve(arguments: &[&str]) -> Outcome {
    let options = Options::read(arguments)?;
    if TcpListener::bind((Ipv4Addr::LOCALHOST, options.port)).is_err() {
        return Err(format!(
            "Port {} is in use: choose another one with --port N.",
            options.port
        ));
    }
    rust::ensure_wasm_target()?;
    let site = app::site_tool()?;
    let wasm = app::build(options.audience)?;
    let mut serve = Command::new(site);
    serve
        .args(["serve", &options.port.to_string()])
        .arg(wasm)
        .arg(DIST)
        .args(options.open.then_some("--open"))
        .arg(cargo_program())
        .args(["build", "--quiet"])
        .args(options.audience.arguments());
    inlining::limit(&mut serve, options.audience.arguments());
    run(&mut serve, "The site is no longer served: see above.")
}

#[derive(Debug, PartialEq, Eq)]
struct Options {
    port: u16,
    audience: For,
    open: bool,
}

impl Options {
    fn read(arguments: &[&str]) -> Outcome<Self> {
        let mut options = Self {
            port: PORT,
            audience: For::Development,
            open: false,
        };
        let mut rest = arguments.iter();
        while let Some(&argument) = rest.next() {
            match argument {
                "--release" => options.audience = For::Visitors,
                "--open" => options.open = true,
                "--port" | "-p" => options.port = port(rest.next().copied())?,
                other => match other.strip_prefix("--port=") {
                    Some(number) => options.port = port(Some(number))?,
                    None => {
                        return Err(format!(
                            "`serve` has no option `{other}`: it has --port N, --release and --open."
                        ));
                    }
                },
            }
        }
        Ok(options)
    }
}

fn port(number: Option<&str>) -> Outcome<u16> {
    let sentence = || "--port wants a number from 1 to 65535, as in `--port 9000`.".to_owned();
    number
        .and_then(|n| n.parse().ok())
        .filter(|&n| n > 0)
        .ok_or_else(sentence)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn options_are_read() {
        let read = |line: &str| Options::read(&line.split_whitespace().collect::<Vec<_>>());
        let options = |port, audience, open| Ok(Options { port, audience, open });
        assert_eq!(read(""), options(8080, For::Development, false));
        assert_eq!(read("--port 9000"), options(9000, For::Development, false));
        assert_eq!(read("--release --open --port=9001"), options(9001, For::Visitors, true));
    }

    #[test]
    fn invalid_options_are_refused_with_a_sentence() {
        for line in ["--port", "--port x", "--port 0", "--port=70000", "--fast"] {
            let answer = Options::read(&line.split_whitespace().collect::<Vec<_>>());
            assert!(answer.is_err_and(|sentence| sentence.ends_with('.')), "{line}");
        }
    }
}
