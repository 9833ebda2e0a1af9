//! Takes the output of a command to the screen, a file or the next command.

use super::{Running, Script};
use crate::run::Run;
use crate::screen::Stream;
use crate::shell::{Ending, Flags, Input, MAX_BYTES, Session, Target};
use crate::terminal::process::Process;
use partitura_engine::sim::World;

impl Script {
    /// Routes the output of the running command to the screen, a pipe or a file.
    pub(super) fn pass_on(&mut self, output: Vec<(Stream, String)>, session: &mut Session) {
        let is_captured = matches!(self.running, Some(Running::Substitution(_)));
        // `self.piped` collects standard output for a `$(…)`, for a `> FILE`, or for the next command of the pipeline.
        let is_piped = is_captured || self.stage.to.is_some() || !self.stages.is_empty();
        for (stream, text) in output {
            let is_error = matches!(stream, Stream::Err | Stream::Usage);
            let redirection = if is_error {
                &self.stage.errors_to
            } else {
                &self.stage.to
            };
            match redirection.as_ref().map(|(target, _)| target) {
                Some(Target::File(name)) if is_error => session.append(name, &text, &self.screen),
                Some(Target::OtherStream) if stream == Stream::Out => self.screen.write(Stream::Err, &text),
                target if (stream == Stream::Out || is_error && target.is_some()) && is_piped => {
                    // A full pipe drops the rest.
                    if self.piped.len() <= MAX_BYTES {
                        self.piped.push_str(&text);
                    }
                }
                Some(Target::OtherStream) if stream == Stream::Err => self.screen.write(Stream::Out, &text),
                _ => self.screen.write(stream, &text),
            }
        }
    }

    /// Passes on the output of a command that never ends, such as a consumer, while it runs. Lines are streamed through
    /// `grep` or `jq`, and `head` interrupts the command once it has enough. Any other command has to wait for the end.
    pub(super) fn serve_pipe(&mut self, run: &mut dyn Run, session: &Session) {
        let Some(next) = self.stages.front() else { return };
        if self.piped.is_empty() || !self.is_command_endless() {
            return;
        }

        // Only the last command can be streamed, and only if neither command redirects its output `to` a file.
        let is_last_and_on_screen = self.stages.len() == 1 && next.to.is_none() && self.stage.to.is_none();
        match next.words.first().map_or("", String::as_str) {
            "head" => {
                // As in getopt, `n:` is an option with a value. Without it, `head` takes 10 lines.
                let count = Flags::parse(&next.words, "n:").and_then(|flags| flags.number('n'));
                if self.piped.lines().count() >= count.ok().flatten().unwrap_or(10) {
                    self.interrupt_command(run, session);
                }
            }
            // The filter runs again on each piece of output, which would not work for the total of `grep -c`.
            "grep" | "jq" if is_last_and_on_screen && !next.words.contains(&"-c".to_owned()) => {
                let input = Some(Input::new(std::mem::take(&mut self.piped)));
                let mut filter = Process::new(next.words.clone(), input, session.location(None));
                filter.poll(run, session);
                for (stream, text) in filter.take_output() {
                    // A note is shown only once for each command.
                    if stream != Stream::Note || !std::mem::replace(&mut self.has_explained_pipe, true) {
                        self.screen.write(stream, &text);
                    }
                }
            }
            // Otherwise explain the wait, once.
            _ if std::mem::replace(&mut self.has_explained_pipe, true) => {}
            _ => self.screen.line(
                Stream::Note,
                "This pipe passes its text on when the command has ended. Ctrl-C ends it.",
            ),
        }
    }

    /// Delivers the output of the command that has ended with `status`, and starts the next one of the pipeline.
    pub(super) fn end_stage(&mut self, status: i32, session: &mut Session, world: &World) {
        let mut piped = std::mem::take(&mut self.piped);
        if let Some(variables) = self.outer_variables.take() {
            session.variables = variables;
            session.ending.take_if(|ending| *ending == Ending::Exit);
        }
        let ended = self.running.take();
        if session.ending == Some(Ending::Refusal) {
            self.status = status;
            return;
        }
        if let Some(Running::Substitution(_)) = ended {
            // `rest` has the pipeline that waits for this `$(…)`. If Ctrl-C has dropped it, this status is the last.
            if self.rest.is_none() {
                self.status = status;
            }
            self.output_status = status;
            // As in Bash, the result of a substitution has no trailing newlines.
            return self.outputs.push(piped.trim_end_matches('\n').to_owned());
        }
        self.status = status;
        // A variable without a value may be the reason for the failure.
        if status != 0 && !self.stage.unset.is_empty() {
            let line = format!("These variables have no value: {}.", self.stage.unset.join(", "));
            self.screen.line(Stream::Note, &line);
        }
        if let Some((Target::File(file), appends)) = &self.stage.to {
            let text = std::mem::take(&mut piped);
            if *appends {
                session.append(file, &text, &self.screen);
            } else {
                session.write_file(file, text, &self.screen);
            }
        } else if piped.len() > MAX_BYTES {
            self.screen
                .line(Stream::Note, "A pipe holds 2 MB. The rest is left out.");
        }
        self.start_stage(Some(Input::new(piped)), session, world);
    }
}
