//! The project's own commands. `cargo xtask --help` lists them.

mod app;
mod bench;
mod beside;
mod browser;
mod build;
mod cargo_build;
mod chromium;
mod ci;
mod dist;
mod inlining;
mod measure;
mod modules;
mod node;
mod part;
mod run;
mod rust;
mod serve;
mod size;
mod source;
mod speed;
mod tally;
mod test;

use std::process::ExitCode;

const HELP: &str = "\
The commands of this project. Each installs what it needs, and says what it does.

cargo xtask serve [--port N] [--release] [--open]
                     build the app, serve it, and reload the page on every change
cargo xtask build [--single-file]
                     the production build, in dist/: checked, and weighed;
                     --single-file adds dist/partitura.html, which opens without a server
cargo xtask test [engine | page]
                     all tests: native ones, and the whole page in Chromium; or only those of the engine or the page
cargo xtask bench    all benchmarks: native, and wasm in Chromium
cargo xtask ci       format and lints, then all tests
cargo xtask measure [--quick | --against COMMIT]
                     the structure of the code, the download, and the speed against an earlier commit;
                     --quick builds nothing, and leaves out download and speed

Environment:
  CHROMIUM    a browser to use instead of the one on the PATH
  UPDATE=1    makes tests with expected output on file rewrite it";

/// The result of a step. `Err` has one sentence that tells what to do.
type Outcome<T = ()> = Result<T, String>;

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let rest: Vec<&str> = arguments.iter().map(String::as_str).collect();
    if let Some(code) = inlining::compile(&rest) {
        return code;
    }
    if let Err(reason) = run::enter_project() {
        return sorry(&reason);
    }
    let outcome = match rest.as_slice() {
        [] | ["help"] => {
            println!("{HELP}");
            Ok(true)
        }
        all if all.iter().any(|argument| ["-h", "--help"].contains(argument)) => {
            println!("{HELP}");
            Ok(true)
        }
        ["serve", options @ ..] => serve::serve(options).map(|()| true),
        ["build"] => build::build(),
        ["build", "--single-file"] => build::with_single_file(),
        ["test"] => test::all(),
        ["test", "engine"] => test::only_engine(),
        ["test", "page"] => test::only_page(),
        ["bench"] => bench::bench().map(|()| true),
        ["ci"] => ci::ci(),
        ["measure"] => measure::all(measure::BASELINE).map(|()| true),
        ["measure", "--against", commit] => measure::all(commit).map(|()| true),
        ["measure", "--quick"] => measure::structure().map(|()| true),
        other => {
            let command = other.join(" ");
            Err(format!(
                "There is no command `{command}`: `cargo xtask --help` lists those that there are."
            ))
        }
    };
    match outcome {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(reason) => sorry(&reason),
    }
}

fn sorry(reason: &str) -> ExitCode {
    eprintln!("\nxtask: {reason}");
    ExitCode::FAILURE
}
