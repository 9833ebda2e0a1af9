//! The terminal: takes lines, runs their pipelines one after the other, and collects what they print.

mod process;

use crate::complete::{self, Completion};
use crate::prompt::Prompt;
use crate::run::Run;
use crate::screen::{Screen, Stream};
use crate::shell::{Files, MOST_BYTES, MOST_FILES, Stage, Then, Unparsed, first_pipeline};
use partitura_engine::base::BrokerId;
use partitura_engine::sim::World;
use process::Process;
pub(crate) use process::bare;
use std::collections::VecDeque;

/// A shell with Kafka's tools. It never blocks: while it [is busy](Terminal::is_busy), the caller lets the run's time
/// pass, and calls [`Terminal::poll`].
#[derive(Default)]
pub struct Terminal {
    screen: Screen,
    files: Files,
    variables: Files,
    /// Lines that were typed ahead; `None` is Ctrl-D.
    typed: VecDeque<Option<String>>,
    /// The lines of a command that continues on the next one.
    begun: Option<String>,
    /// The pipelines after the one that runs, and when the first of them runs.
    script: Option<(Then, String)>,
    process: Option<Process>,
    /// The commands after the process in its pipeline.
    stages: VecDeque<Stage>,
    /// The standard output of the process, if that goes to a pipe or a file.
    piped: String,
    status: i32,
}

impl Terminal {
    /// Takes a typed line. It waits while a command runs that does not read it.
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
        (self.begun, self.script) = (None, None);
        if let Some(process) = &mut self.process {
            process.interrupt(run, &self.files);
        }
    }

    /// Forgets the running command, because its run has gone back in time or is another one.
    pub fn abandon(&mut self) {
        if self.process.take().is_some() {
            self.screen
                .line(Stream::Note, "The run has changed, so this command has ended.");
            self.typed.clear();
            (self.script, self.stages, self.status) = (None, VecDeque::new(), 1);
        }
    }

    /// Whether a command runs.
    #[must_use]
    pub fn is_running(&self) -> bool {
        self.process.is_some()
    }

    /// Whether something happens without a further line.
    #[must_use]
    pub fn is_busy(&self) -> bool {
        !self.typed.is_empty() || self.process.as_ref().is_some_and(|process| !process.is_idle())
    }

    /// Whether only Ctrl-C ends the running command.
    #[must_use]
    pub fn is_endless(&self) -> bool {
        self.process.as_ref().is_some_and(Process::is_endless)
    }

    /// What the next line is for.
    #[must_use]
    pub fn prompt(&self) -> Prompt {
        match &self.process {
            Some(process) if process.reads_input() => Prompt::Record,
            Some(_) => Prompt::Running,
            None if self.begun.is_some() => Prompt::Continuation,
            None => Prompt::Command,
        }
    }

    /// The exit status of the last command.
    #[must_use]
    pub fn status(&self) -> i32 {
        self.status
    }

    /// What was printed since the last call.
    pub fn take_output(&mut self) -> Vec<(Stream, String)> {
        self.screen.take()
    }

    /// Makes a file that commands can read. Says so if there is no room for it.
    pub fn write_file(&mut self, name: &str, text: String) {
        if text.len() > MOST_BYTES || self.files.len() >= MOST_FILES && !self.files.contains_key(name) {
            let line = format!("{name} was not written: this terminal keeps 100 files of up to 2 MB.");
            return self.screen.line(Stream::Note, &line);
        }
        self.files.insert(name.to_owned(), text);
    }

    /// Whether there is a file with that name.
    #[must_use]
    pub fn has_file(&self, name: &str) -> bool {
        self.files.contains_key(name)
    }

    /// What Tab makes of the text before the cursor.
    #[must_use]
    pub fn complete(&self, line: &str, world: &World) -> Completion {
        complete::complete(line, world, &self.files)
    }

    /// Does all that is possible at this moment of the run.
    pub fn poll(&mut self, run: &mut dyn Run) {
        loop {
            let prompt = self.prompt().text();
            if let Some(process) = &mut self.process {
                if process.reads_input()
                    && let Some(line) = self.typed.pop_front()
                {
                    self.screen.line(
                        Stream::Echo,
                        &format!("{prompt}{}", line.as_deref().unwrap_or_default()),
                    );
                    process.input(line);
                    continue;
                }
                let ended = process.poll(run, &self.files);
                self.pass_on(run, ended.is_some());
                let Some(status) = ended else { return };
                self.end_stage(status);
            } else if let Some((then, script)) = self.script.take() {
                self.start_pipeline(then, &script, run.world());
            } else if let Some(line) = self.typed.pop_front() {
                line.into_iter().for_each(|line| self.take_line(prompt, &line));
            } else {
                return;
            }
        }
    }

    fn take_line(&mut self, prompt: &str, line: &str) {
        self.screen.line(Stream::Echo, &format!("{prompt}{line}"));
        // A command that was copied from a page often has its prompt.
        let text = match self.begun.take() {
            Some(before) => format!("{before}\n{line}"),
            None => line.trim_start().trim_start_matches("$ ").to_owned(),
        };
        let mut rest = text.clone();
        while !rest.is_empty() {
            match first_pipeline(&rest, &self.variables) {
                Ok((_, _, after)) => rest = after,
                Err(Unparsed::Incomplete) => return self.begun = Some(text),
                Err(Unparsed::Wrong(_)) => break,
            }
        }
        self.script = Some((Then::Always, text));
    }

    fn start_pipeline(&mut self, then: Then, script: &str, world: &World) {
        let brokers = (1..=world.setup().brokers).map(|broker| crate::call::Call::address(BrokerId(broker)));
        self.variables
            .entry("BOOTSTRAP".to_owned())
            .or_insert_with(|| crate::hash_order::joined(brokers, ","));
        self.variables.insert("?".to_owned(), self.status.to_string());
        match first_pipeline(script, &self.variables) {
            Ok((stages, next, rest)) => {
                self.script = Some((next, rest)).filter(|(_, rest)| !rest.trim().is_empty());
                if then == Then::Always || (then == Then::IfSuccess) == (self.status == 0) {
                    self.stages = stages.into();
                    self.start_stage(None);
                }
            }
            Err(Unparsed::Wrong(why)) => self.fail(Stream::Note, why),
            Err(Unparsed::Incomplete) => self.fail(Stream::Note, "The command is not complete."),
        }
    }

    fn fail(&mut self, stream: Stream, line: &str) {
        self.screen.line(stream, line);
        (self.status, self.stages) = (1, VecDeque::new());
    }

    fn start_stage(&mut self, piped: Option<String>) {
        let Some(mut stage) = self.stages.pop_front() else {
            return;
        };
        if stage.words.first().is_some_and(|name| name == "export") {
            stage.words.remove(0);
        }
        while let Some((name, value)) = stage.words.first().and_then(|word| word.split_once('=')) {
            if self.variables.len() < MOST_FILES {
                self.variables.insert(name.to_owned(), value.to_owned());
            }
            stage.words.remove(0);
            self.status = 0;
        }
        let input = match stage.from.take() {
            Some(name) if !self.files.contains_key(&name) => {
                return self.fail(Stream::Err, &format!("{name}: No such file or directory"));
            }
            from => from.and_then(|name| self.files.get(&name).cloned()),
        };
        if !stage.words.is_empty() {
            let input = input.or(stage.here.take()).or(piped);
            self.process = Some(Process::new(stage, input));
        }
    }

    /// Sends the output of the process where it belongs.
    fn pass_on(&mut self, run: &mut dyn Run, has_ended: bool) {
        let Some(process) = &self.process else { return };
        let (stage, output) = (process.stage().clone(), process.take_output());
        for (stream, text) in output {
            let is_error = matches!(stream, Stream::Err | Stream::Usage);
            match stage.errors_to.as_deref().filter(|_| is_error) {
                Some(file) if file != "&1" => self.append(file, &text),
                merged
                    if (stream == Stream::Out || merged.is_some())
                        && (stage.to.is_some() || !self.stages.is_empty()) =>
                {
                    self.piped += if self.piped.len() <= MOST_BYTES { &text } else { "" };
                }
                _ => self.screen.write(stream, &text),
            }
        }
        // A consumer does not end by itself, so its lines go through `grep` as they come.
        if let [grep] = self.stages.make_contiguous()
            && !has_ended
            && stage.to.is_none()
            && grep.to.is_none()
            && grep.words.first().is_some_and(|name| name == "grep")
            && !grep.words.contains(&"-c".to_owned())
            && !self.piped.is_empty()
        {
            let mut grep = Process::new(grep.clone(), Some(std::mem::take(&mut self.piped)));
            grep.poll(run, &self.files);
            grep.take_output()
                .iter()
                .for_each(|(stream, text)| self.screen.write(*stream, text));
        }
    }

    fn append(&mut self, file: &str, text: &str) {
        if file != "/dev/null" {
            self.write_file(file, self.files.get(file).cloned().unwrap_or_default() + text);
        }
    }

    fn end_stage(&mut self, status: i32) {
        self.status = status;
        let mut piped = std::mem::take(&mut self.piped);
        if let Some((file, appends)) = self.process.take().and_then(|process| process.stage().to.clone()) {
            if !appends {
                self.files.remove(&file);
            }
            self.append(&file, &std::mem::take(&mut piped));
        } else if piped.len() > MOST_BYTES {
            self.screen
                .line(Stream::Note, "A pipe holds 2 MB. The rest is left out.");
        }
        self.start_stage(Some(piped));
    }
}
