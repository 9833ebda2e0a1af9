//! Development tasks. `cargo xtask --help` lists them.

mod apt;
mod bench;
mod browser;
mod build;
mod chromium;
#[cfg(test)]
mod command_buttons;
#[cfg(test)]
mod docs;
#[cfg(test)]
mod features;
mod files;
mod format;
mod gallery;
mod large_files;
#[cfg(test)]
mod layers;
mod lint;
#[cfg(test)]
mod modules;
mod mutants;
mod node;
mod part;
mod picture;
mod release;
mod run;
mod rust;
mod scripts;
mod serve;
#[cfg(test)]
mod setting_names;
mod site;
#[cfg(test)]
mod source;
mod tally;
mod test;
mod tools;
mod trunk;
mod workspace;

use std::process::ExitCode;

const HELP: &str = "\
Development tasks. Each one installs the tools it needs.

cargo xtask serve [--port N] [--release] [--open]
                     build the app, serve it, and reload the page on every change; options go to `trunk serve`
cargo xtask build [--split]
                     the production build in dist/, with the offline copy and the single HTML file; prints its size.
                     With --split, a first visit starts on half of the app
cargo xtask install [OPTION…]
                     build the `partitura` binary with the page embedded; options go to `cargo install`
cargo xtask release [page | program | checksums]
                     build the release files in target/release-files
cargo xtask test     the native tests and the smoke tests in Chromium, with a sample of each long sweep
cargo xtask test changed [COMMIT]
                     the tests affected by your unpushed changes, or by changes since COMMIT
cargo xtask test FILTER
                     the native tests and the browser tests whose names contain FILTER
cargo xtask test all | rest
                     everything, with the browser tests on the production build; or only what `test` leaves out
cargo xtask test native | page
                     all native tests; or all browser tests, on the production build
cargo xtask test browsers
                     the smoke test in Firefox and WebKit, which `all` includes and `rest` does not
cargo xtask test clients [NAME…]
                     `partitura serve` with Java, Kafka's tools, librdkafka, Go and Spring
cargo xtask test suites [--all] [NAME…]
                     the test suites of franz-go, sarama and kafka-go, against `partitura serve` and real Kafka
cargo xtask test kafka [--record] [--reuse] [LESSON | FILE | LINK]…
                     play scenarios on real Kafka and in the engine, and compare them; --record saves the results for
                     the tests, and --reuse re-evaluates the last real run
cargo xtask monkey [SEED [ACTIONS | MINUTESm | steps] [work | stage]]
                     click and type at random on the built page, or open every step of every lesson; `work` only
                     saves work, and checks that it stays; `stage` only uses the stage
cargo xtask bench    all benchmarks: native, and wasm in Chromium; `bench DIST` compares with another build
cargo xtask bench waits [DIST]
                     only the table of how long each feature takes, on the page and in the command line
cargo xtask bench program [PROGRAM]
                     only the instruction count and CPU time of `partitura`, compared with another binary
cargo xtask mutants [COUNT [SAMPLE]]
                     mutate the simulated Kafka in 60 places, one at a time, and see which mutants the storms catch
cargo xtask gallery [LESSON…]
                     render every step on one page, without a browser
cargo xtask picture  regenerate the README's diagrams and animation
cargo xtask format   format the Rust code with rustfmt, and the JavaScript with Biome
cargo xtask lint     check formatting, lints and dependency licences
cargo xtask find     show the npm and the browser that the tests use

Environment:
  CHROMIUM       a browser to use instead of the one on the PATH
  PARTITURA_BUILD=production
                 makes `test` run its smoke tests on the production build, and `test rest` leave them out
  PARTITURA_URL  where the built site will be hosted, for the sitemap and link previews
  UPDATE=1       rewrites the expected output of snapshot tests";

/// The result of a step of an xtask command. `Err` holds one sentence that tells the developer what to do.
type Outcome<T = ()> = Result<T, String>;

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let rest: Vec<&str> = arguments.iter().map(String::as_str).collect();
    let outcome = match rest.as_slice() {
        // Cargo starts each test program through `timed`, and it must stay in the folder of its package. All other
        // tasks run in the project's root.
        ["timed", program, arguments @ ..] => test::timing::run_timed(program, arguments),
        task => run::enter_project().and_then(|()| run_task(task)),
    };
    match outcome {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(reason) => {
            eprintln!("\nxtask: {reason}");
            ExitCode::FAILURE
        }
    }
}

/// Runs the task that the arguments name. Returns whether all its checks passed.
fn run_task(arguments: &[&str]) -> Outcome<bool> {
    match arguments {
        [] | ["help"] => {
            println!("{HELP}");
            Ok(true)
        }
        all if all.iter().any(|argument| ["-h", "--help"].contains(argument)) => {
            println!("{HELP}");
            Ok(true)
        }
        ["serve", options @ ..] => serve::serve(options).map(|()| true),
        ["build"] => Ok(build::build(build::Modules::One)),
        ["build", "--split"] => Ok(build::build(build::Modules::Two)),
        ["install", options @ ..] => build::install(options),
        ["release", arguments @ ..] => release::release(arguments).map(|()| true),
        ["test", arguments @ ..] => test::test(arguments),
        ["monkey", arguments @ ..] => test::monkey(arguments),
        ["bench"] => bench::bench(None).map(|()| true),
        ["bench", "program"] => bench::program::bench(None).map(|()| true),
        ["bench", "program", other] => bench::program::bench(Some(other.as_ref())).map(|()| true),
        ["bench", "waits"] => bench::waits(None).map(|()| true),
        ["bench", "waits", other] => bench::waits(Some(other)).map(|()| true),
        ["bench", other] => bench::bench(Some(other)).map(|()| true),
        ["mutants", arguments @ ..] => mutants::mutants(arguments).map(|()| true),
        ["gallery", lessons @ ..] => gallery::gallery(lessons).map(|()| true),
        ["picture"] => picture::picture(),
        ["format"] => format::write().map(|()| true),
        ["lint"] => Ok(lint::lint()),
        ["find"] => {
            println!("{}\n{}", node::npm()?.display(), chromium::ensure()?.browser.display());
            Ok(true)
        }
        ["finish-site"] => site::finish().map(|()| true),
        other => {
            let command = other.join(" ");
            Err(format!("Unknown command `{command}`. See `cargo xtask --help`."))
        }
    }
}
