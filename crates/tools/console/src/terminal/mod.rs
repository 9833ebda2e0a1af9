//! The terminal: takes lines, runs their pipelines one after the other, and collects what they print.

mod process;
mod script;

use crate::complete::{self, Completion};
use crate::hosts::TAKEN_FOR;
use crate::prompt::Prompt;
use crate::run::Run;
use crate::screen::{Screen, Stream};
use crate::shell::{Ending, MAX_FILES, Session, ShellParseError, check, joined_lines, without_prompt};
use partitura_engine::sim::World;
use process::Process;
use script::Script;
use std::collections::{BTreeSet, VecDeque};

/// The maximum number of pipelines that one poll starts.
const PIPELINES_PER_POLL: u32 = 2_000;

/// A shell with Kafka's tools. The terminal never blocks: while it [is busy](Terminal::is_busy), the caller advances
/// the simulated time and calls [`Terminal::poll`].
#[derive(Default)]
pub struct Terminal {
    screen: Screen,
    session: Session,
    /// Lines that were typed ahead; `None` is Ctrl-D.
    typed: VecDeque<Option<String>>,
    /// The lines so far of an incomplete multi-line command.
    incomplete_command: Option<String>,
    /// The commands of the line that is being executed.
    script: Option<Script>,
    /// The hints already shown on which broker an address stands for, so that they are not repeated.
    shown_hints: BTreeSet<String>,
    status: i32,
}

impl Terminal {
    /// Queues a typed line. While a command is running that does not read input, the line stays queued.
    pub fn enter(&mut self, line: &str) {
        self.typed.push_back(Some(line.trim_end_matches('\r').to_owned()));
    }

    /// Ctrl-D: ends the input of a console producer.
    pub fn end_input(&mut self) {
        self.typed.push_back(None);
    }

    /// Ctrl-C: ends the running command, and drops what was typed ahead.
    pub fn interrupt(&mut self, run: &mut dyn Run) {
        self.screen.line(Stream::Echo, "^C");
        self.typed.clear();
        self.incomplete_command = None;
        if let Some(script) = &mut self.script {
            script.interrupt(run, &self.session);
        }
    }

    /// Drops the running command, because the simulation was rewound or replaced.
    pub fn abandon(&mut self) {
        if self.script.take().is_some() {
            self.screen
                .line(Stream::Note, "The run has changed, so this command has ended.");
            self.typed.clear();
            self.status = 1;
        }
    }

    /// Whether a command runs.
    #[must_use]
    pub fn is_running(&self) -> bool {
        self.script.is_some()
    }

    /// Whether the terminal has work to do without further input.
    #[must_use]
    pub fn is_busy(&self) -> bool {
        !self.typed.is_empty() || self.is_running() && !self.process().is_some_and(Process::is_idle)
    }

    /// Whether only Ctrl-C ends the running command.
    #[must_use]
    pub fn is_endless(&self) -> bool {
        self.script.as_ref().is_some_and(Script::is_endless)
    }

    /// Whether a tool that only Ctrl-C ends is running, such as a consumer. `watch` and loops do not count.
    #[must_use]
    pub fn is_tool_endless(&self) -> bool {
        self.process().is_some_and(Process::is_endless)
    }

    /// Returns the kind of input that the terminal expects next.
    #[must_use]
    pub fn prompt(&self) -> Prompt {
        match &self.script {
            Some(_) if self.process().is_some_and(Process::reads_input) => Prompt::Record,
            Some(_) => Prompt::Running,
            None if self.incomplete_command.is_some() => Prompt::Continuation,
            None => Prompt::Command,
        }
    }

    /// The exit status of the last command.
    #[must_use]
    pub fn status(&self) -> i32 {
        self.status
    }

    /// Whether the last line has ended with `exit`, so that the rest of a script must not run.
    #[must_use]
    pub fn has_exited(&self) -> bool {
        self.session.ending == Some(Ending::Exit)
    }

    /// Returns the output printed since the last call.
    pub fn take_output(&mut self) -> Vec<(Stream, String)> {
        self.screen.take()
    }

    /// Creates a file that commands can read. Prints a hint instead if the file is too large or there are too many
    /// files.
    pub fn write_file(&mut self, name: &str, text: String) {
        self.session.write_file(name, text, &self.screen);
    }

    /// Whether there is a file with that name.
    #[must_use]
    pub fn has_file(&self, name: &str) -> bool {
        self.session.files.contains_key(name)
    }

    /// Returns the tab completion for `line`, the text before the cursor.
    #[must_use]
    pub fn complete(&self, line: &str, world: &World) -> Completion {
        complete::complete(line, world, &self.session.files)
    }

    /// Whether `exit` only ends the shell of a `docker exec`.
    pub(crate) fn is_in_container(&self) -> bool {
        self.session.container.is_some()
    }

    /// Runs queued lines and commands as far as they can get at the current simulated time.
    pub fn poll(&mut self, run: &mut dyn Run) {
        // The budget makes the poll return even if a script loops for ever.
        let mut budget = PIPELINES_PER_POLL;
        loop {
            let prompt = self.prompt();
            if let Some(script) = &mut self.script {
                // A running tool that asks for a record gets the next typed line, or `None` for Ctrl-D.
                if prompt == Prompt::Record
                    && let Some(line) = self.typed.pop_front()
                {
                    let echo = format!("{}{}", prompt.text(), line.as_deref().unwrap_or_default());
                    self.screen.line(Stream::Echo, &echo);
                    script.input(line);
                    continue;
                }
                let ended = script.poll(run, &mut self.session, &mut budget);
                let output = script.screen.take();
                output.iter().for_each(|(stream, text)| self.show(*stream, text));
                let Some(status) = ended else { return };
                self.script = None;
                self.status = status;
                if self.has_exited() {
                    self.typed.clear();
                }
            } else if let Some(line) = self.typed.pop_front() {
                // Ctrl-D does nothing at the shell's prompt.
                if let Some(line) = line {
                    self.take_line(prompt.text(), &line);
                }
            } else {
                return;
            }
        }
    }

    fn process(&self) -> Option<&Process> {
        self.script.as_ref()?.process()
    }

    fn show(&mut self, stream: Stream, text: &str) {
        if stream != Stream::Note {
            return self.screen.write(stream, text);
        }
        for line in text.lines() {
            if self.shown_hints.len() > MAX_FILES {
                self.shown_hints.clear();
            }
            if !line.contains(TAKEN_FOR) || self.shown_hints.insert(line.to_owned()) {
                self.screen.line(stream, line);
            }
        }
    }

    /// Echoes a typed line and starts its commands, or keeps it if the command continues on the next line.
    fn take_line(&mut self, prompt: &str, line: &str) {
        self.screen.line(Stream::Echo, &format!("{prompt}{line}"));
        let text = match self.incomplete_command.take() {
            Some(before) => joined_lines(&before, line),
            None => without_prompt(line),
        };
        self.session.ending = None;
        match check(&text, &self.session) {
            Ok(()) => {}
            Err(ShellParseError::Incomplete) => {
                self.incomplete_command = Some(text);
                return;
            }
            Err(error) => {
                self.screen.line(Stream::Note, &error.reason());
                self.status = 1;
                return;
            }
        }
        // A pasted Kafka command may still have the `#` of a root prompt, which makes it a comment.
        if text.starts_with("# ") && text.contains("kafka-") && text.contains(" --") {
            let line = "A line that begins with # is a comment. If the # is a prompt, leave it out.";
            self.screen.line(Stream::Note, line);
        }
        self.session.rounds = 0;
        self.script = Some(Script::new(&text, self.status));
    }
}
