//! Runs another command of xtask in the background, and shows its output later.

use crate::Outcome;
use crate::tally::Tally;
use std::io::{self, BufRead, BufReader};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{Receiver, channel};
use std::{env, thread};

/// A command that runs in the background.
pub(crate) struct Beside {
    child: Child,
    lines: Receiver<String>,
}

impl Beside {
    pub(crate) fn start(arguments: &[&str]) -> Outcome<Self> {
        let start = || -> io::Result<Self> {
            let (output, input) = io::pipe()?;
            let mut command = Command::new(env::current_exe()?);
            command.args(arguments).stdin(Stdio::null());
            let child = command.stdout(input.try_clone()?).stderr(input).spawn()?;
            let (sender, lines) = channel();
            // A full pipe would stop the command.
            thread::spawn(move || {
                for line in BufReader::new(output).split(b'\n').map_while(Result::ok) {
                    let _ = sender.send(String::from_utf8_lossy(&line).into_owned());
                }
            });
            Ok(Self { child, lines })
        };
        start().map_err(|e| format!("`xtask {}` does not start: {e}.", arguments.join(" ")))
    }

    /// Prints the output so far, and the rest as it comes. Returns the count of its last line.
    pub(crate) fn finish(mut self) -> Outcome<Tally> {
        let mut tally = Tally::default();
        for line in self.lines {
            match Tally::read(&line) {
                Some(total) => tally = total,
                None => println!("{line}"),
            }
        }
        let status = self.child.wait().map_err(|e| format!("xtask was lost: {e}."))?;
        Ok(tally.closed(status.success()))
    }
}
