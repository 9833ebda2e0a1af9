//! Runs `cargo build` with an estimate of the remaining time, because the first build takes minutes.

use crate::run::{cargo, say};
use crate::{Outcome, inlining};
use serde_json::Value;
use std::io::{BufRead, BufReader, IsTerminal, Read, Write};
use std::path::PathBuf;
use std::process::Stdio;
use std::sync::mpsc::{RecvTimeoutError, Sender, channel};
use std::thread;
use std::time::{Duration, Instant};

/// A program that cargo builds.
pub(crate) struct Build<'a> {
    /// The description in the message *Building the app*.
    pub(crate) what: &'a str,
    /// The arguments of `cargo build`.
    pub(crate) arguments: &'a [&'a str],
    /// The name of the executable to return.
    pub(crate) program: &'a str,
    /// The slowest packages with their build times, as `cargo build --timings` shows them. An average package has the
    /// time 1.
    pub(crate) slow: &'a [(&'a str, f64)],
}

impl Build<'_> {
    /// Builds the program, and returns its executable.
    pub(crate) fn run(&self) -> Outcome<PathBuf> {
        self.run_with("build")
    }

    /// The same with another command of cargo, such as `rustc`.
    pub(crate) fn run_with(&self, subcommand: &str) -> Outcome<PathBuf> {
        say(&format!("Building {}", self.what));
        let mut command = cargo([subcommand, "--message-format=json-render-diagnostics"]);
        command
            .args(self.arguments)
            .env("CARGO_TERM_PROGRESS_WHEN", "always")
            .env("CARGO_TERM_PROGRESS_WIDTH", "80")
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped());
        inlining::limit(&mut command, self.arguments);
        if std::io::stderr().is_terminal() {
            command.env("CARGO_TERM_COLOR", "always");
        }
        let mut child = command.spawn().map_err(|e| format!("cargo does not start: {e}."))?;
        let (sender, news) = channel();
        if let (Some(artifacts), Some(progress)) = (child.stdout.take(), child.stderr.take()) {
            let of_artifacts = sender.clone();
            thread::spawn(move || read_artifacts(artifacts, &of_artifacts));
            thread::spawn(move || read_progress(progress, &sender));
        }
        let mut progress = Progress::new(self.slow);
        let mut file = None;
        loop {
            match news.recv_timeout(Duration::from_secs(1)) {
                Ok(News::Count { done, all }) => progress.count(done, all),
                Ok(News::Built {
                    name,
                    fresh,
                    executable,
                }) => {
                    progress.built(&name, fresh);
                    if name == self.program {
                        file = executable.or(file);
                    }
                }
                Ok(News::Text(line)) => {
                    progress.clear();
                    eprintln!("{line}");
                }
                Err(RecvTimeoutError::Timeout) => {}
                Err(RecvTimeoutError::Disconnected) => break,
            }
            progress.show();
        }
        progress.clear();
        let status = child.wait().map_err(|e| format!("cargo was lost: {e}."))?;
        if !status.success() {
            return Err(format!(
                "{} cannot be built: cargo's message above says why.",
                self.program
            ));
        }
        println!("  Done after {}.", in_words(progress.start.elapsed()));
        file.ok_or_else(|| format!("Cargo has built no program called {}.", self.program))
    }
}

enum News {
    /// The number of finished steps, and of all steps.
    Count { done: u32, all: u32 },
    /// A package was built; `fresh` if it was already up to date.
    Built {
        name: String,
        fresh: bool,
        executable: Option<PathBuf>,
    },
    /// Any other line of cargo's output, such as a warning or an error.
    Text(String),
}

fn read_artifacts(output: impl Read, news: &Sender<News>) {
    for line in BufReader::new(output).lines().map_while(Result::ok) {
        let Ok(message) = serde_json::from_str::<Value>(&line) else {
            continue;
        };
        if message["reason"] == "compiler-artifact" {
            let _ = news.send(News::Built {
                name: message["target"]["name"].as_str().unwrap_or_default().to_owned(),
                fresh: message["fresh"] == true,
                executable: message["executable"].as_str().map(PathBuf::from),
            });
        }
    }
}

/// Reads cargo's output. Cargo redraws its progress bar in the same line, with a carriage return in front.
fn read_progress(output: impl Read, news: &Sender<News>) {
    let mut line = Vec::new();
    for byte in BufReader::new(output).bytes().map_while(Result::ok) {
        if byte != b'\n' && byte != b'\r' {
            line.push(byte);
            continue;
        }
        let text = String::from_utf8_lossy(&line).into_owned();
        line.clear();
        match counts(&text) {
            Some((done, all)) => {
                let _ = news.send(News::Count { done, all });
            }
            None if is_worth_reading(&text) => {
                let _ = news.send(News::Text(text));
            }
            None => {}
        }
    }
}

/// Returns the numbers of a progress bar: 33 and 120 for `Building [=====>   ] 33/120: syn, quote`.
fn counts(line: &str) -> Option<(u32, u32)> {
    let (_, rest) = line.split_once("Building")?.1.split_once("] ")?;
    let (done, rest) = rest.split_once('/')?;
    let all: String = rest.chars().take_while(char::is_ascii_digit).collect();
    Some((done.parse().ok()?, all.parse().ok()?))
}

/// Returns whether a line has information that the progress bar does not show.
fn is_worth_reading(line: &str) -> bool {
    const ROUTINE: &[&str] = &[
        "Compiling",
        "Checking",
        "Downloading",
        "Downloaded",
        "Finished",
        "Updating",
        "Locking",
        "Blocking",
        "Fresh",
        "Building",
        "Adding",
    ];
    let words = without_colours(line);
    words.trim().is_empty() || !ROUTINE.iter().any(|word| words.trim_start().starts_with(word))
}

fn without_colours(line: &str) -> String {
    let mut plain = String::new();
    let mut parts = line.split('\x1b');
    plain.push_str(parts.next().unwrap_or_default());
    for part in parts {
        plain.push_str(part.split_once(['m', 'K']).map_or("", |(_, text)| text));
    }
    plain
}

/// The progress of a build. The unit is an average package.
struct Progress<'a> {
    start: Instant,
    slow: &'a [(&'a str, f64)],
    /// The finished steps, as cargo counts them.
    done: u32,
    all: u32,
    /// The extra weight of the finished slow packages, beyond one step each.
    slow_done: f64,
    /// The weight of packages that were already built. They show nothing about the speed of this computer.
    fresh: f64,
    /// The time at which the last package was finished.
    last: Instant,
    shown: String,
    is_terminal: bool,
}

impl<'a> Progress<'a> {
    fn new(slow: &'a [(&'a str, f64)]) -> Self {
        let start = Instant::now();
        Self {
            start,
            slow,
            done: 0,
            all: 0,
            slow_done: 0.0,
            fresh: 0.0,
            last: start,
            shown: String::new(),
            is_terminal: std::io::stdout().is_terminal(),
        }
    }

    fn count(&mut self, done: u32, all: u32) {
        if done > self.done {
            self.last = Instant::now();
        }
        (self.done, self.all) = (done, all);
    }

    fn built(&mut self, name: &str, fresh: bool) {
        let slow = self.slow.iter().find(|(slow, _)| *slow == name);
        let more = slow.map_or(0.0, |(_, weight)| weight - 1.0);
        self.slow_done += more;
        if fresh {
            self.fresh += more + 1.0;
        }
    }

    /// Estimates the finished part, from 0 to 1, and the remaining time. `None` until there is enough data.
    fn estimate(&self, now: Instant) -> Option<(f64, Duration)> {
        let slow: f64 = self.slow.iter().map(|(_, weight)| weight - 1.0).sum();
        let all = f64::from(self.all) + slow - self.fresh;
        let done = f64::from(self.done) + self.slow_done - self.fresh;
        let took = self.last - self.start;
        if took < Duration::from_secs(3) || done < 5.0 || done > all {
            return None;
        }
        let left = took.mul_f64((all - done) / done);
        // While a slow package is built, the count stands still but time passes. The package may take longer than
        // expected.
        Some((done / all, left.saturating_sub(now - self.last).max(left / 2)))
    }

    /// Shows the progress: in a single updated line on a terminal, otherwise in a new line for each 10 %.
    fn show(&mut self) {
        let Some((part, left)) = self.estimate(Instant::now()) else {
            return;
        };
        let percent = (part * 100.0) as u32;
        let key = if self.is_terminal {
            format!("{percent} %, about {} left", in_words(left))
        } else {
            format!("{} %", percent / 10 * 10)
        };
        if key == self.shown {
            return;
        }
        if self.is_terminal {
            print!("\r  {key}\x1b[K");
            let _ = std::io::stdout().flush();
        } else {
            println!("  {percent} %, about {} left", in_words(left));
        }
        self.shown = key;
    }

    /// Clears the progress line, so that other lines can be printed.
    fn clear(&mut self) {
        if self.is_terminal && !self.shown.is_empty() {
            print!("\r\x1b[K");
            let _ = std::io::stdout().flush();
            self.shown.clear();
        }
    }
}

/// Writes a time, such as `1 min 20 s`. Above a minute it is rounded down to ten seconds, because it is an estimate.
fn in_words(time: Duration) -> String {
    match time.as_secs() {
        seconds @ 0..60 => format!("{seconds} s"),
        seconds => format!("{} min {} s", seconds / 60, seconds % 60 / 10 * 10),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_numbers_in_cargos_progress_bar_are_read() {
        assert_eq!(
            counts("    Building [=====>      ] 33/120: syn, quote"),
            Some((33, 120))
        );
        assert_eq!(
            counts("\x1b[1m\x1b[96m    Building\x1b[0m [=> ] 3/12: syn(build)"),
            Some((3, 12))
        );
        assert_eq!(counts("   Compiling syn v2.0.0"), None);
    }

    #[test]
    fn routine_messages_of_cargo_are_not_printed() {
        assert!(!is_worth_reading("   Compiling syn v2.0.0"));
        assert!(!is_worth_reading("\x1b[1m\x1b[92m   Compiling\x1b[0m syn v2.0.0"));
        assert!(is_worth_reading("error[E0308]: mismatched types"));
        assert!(is_worth_reading("\x1b[1m\x1b[33mwarning\x1b[0m: unused variable"));
    }

    #[test]
    fn slow_packages_count_more_in_the_estimate() {
        let mut progress = Progress::new(&[("engine", 41.0)]);
        let later = |seconds| progress.start + Duration::from_secs(seconds);
        let (at_10, at_20) = (later(10), later(20));
        (progress.done, progress.all, progress.last) = (20, 60, at_10);
        // 20 of 100 took 10 s.
        let (part, left) = progress.estimate(at_10).unwrap();
        assert_eq!(((part * 100.0) as u32, left.as_secs()), (20, 40));
        assert_eq!(progress.estimate(at_20).unwrap().1.as_secs(), 30);
        progress.built("engine", false);
        assert_eq!(progress.estimate(at_10).unwrap().0 as f32, 0.6);
    }

    #[test]
    fn times_are_rounded() {
        assert_eq!(in_words(Duration::from_secs(59)), "59 s");
        assert_eq!(in_words(Duration::from_secs(87)), "1 min 20 s");
    }
}
