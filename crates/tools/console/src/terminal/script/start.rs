//! Starts one command of a pipeline, with its input, its variables and its wrappers.

use super::{Running, Script};
use crate::screen::{Screen, Stream};
use crate::shell::{Ending, Input, Launch, MAX_DEPTH, Program, Session, Target, assignment, check, find_file, launch};
use crate::terminal::process::Process;
use partitura_engine::sim::World;

impl Script {
    /// Creates the nested script that runs `program`, with `status` as its first `$?`. Refuses the line and returns
    /// `None` if the nesting is too deep.
    pub(super) fn inner(
        &mut self,
        program: Program,
        input: Option<Input>,
        status: i32,
        session: &mut Session,
        world: &World,
    ) -> Option<Box<Self>> {
        if self.depth == MAX_DEPTH {
            self.refuse("Too many commands are inside each other.", session);
            return None;
        }
        let program = match program.reading(input.as_ref()) {
            Ok(program) => program,
            Err(why) => {
                self.refuse(why, session);
                return None;
            }
        };
        Some(Box::new(Self {
            deadline_us: program.timeout_us.map(|time_us| world.now().saturating_add(time_us)),
            program,
            input,
            container: self.container.clone(),
            depth: self.depth + 1,
            status,
            ..Self::default()
        }))
    }

    /// Starts the next command of the pipeline, if there is one. `piped` is its input unless that is redirected.
    pub(super) fn start_stage(&mut self, piped: Option<Input>, session: &mut Session, world: &World) {
        let Some(mut stage) = self.stages.pop_front() else {
            return;
        };
        // The file of `> FILE` is emptied before the command can read it.
        for redirection in [&stage.to, &stage.errors_to] {
            if let Some((Target::File(name), false)) = redirection {
                session.write_file(name, String::new(), &self.screen);
            }
        }
        // Read the file of `< FILE`.
        let input = match stage.from.take() {
            Some(name) if name == "/dev/null" => Some(String::new()),
            Some(name) if find_file(&session.files, &name).is_none() => {
                self.screen
                    .line(Stream::Err, &format!("{name}: No such file or directory"));
                self.status = 1;
                return self.screen.line(Stream::Note, crate::obsolete::NO_FILE);
            }
            from => from.and_then(|name| find_file(&session.files, &name).map(str::to_owned)),
        };
        // A file takes precedence over a here-document, and that over the pipe.
        let input = input.or(stage.here.take()).map(Input::new).or(piped);

        // All variables are exported, so `export` is just its assignments. It always succeeds.
        if stage.words.first().is_some_and(|name| name == "export") {
            self.output_status = 0;
            stage.words.retain(|word| assignment(word).is_some());
        }
        // The leading `NAME=VALUE` words hold only for the command behind them, if there is one.
        let assignments = stage.words.iter().map_while(|word| assignment(word)).count();
        if stage.is_subshell || (1..stage.words.len()).contains(&assignments) {
            self.enter_subshell(session);
        }
        for (name, value) in stage.words.iter().map_while(|word| assignment(word)) {
            session.set_variable(name, value);
            // An assignment has the exit status of its last `$(…)`.
            self.status = self.output_status;
        }
        stage.words.drain(..assignments);

        // A stage is a compound command, such as a loop, or else a simple command.
        let block = stage.block.take();
        let words = std::mem::take(&mut stage.words);
        self.stage = stage;
        self.has_explained_pipe = false;
        self.running = match block {
            Some(program) => {
                // The first `$?` in the block. It is 0 in a loop such as `while true`, whose condition has succeeded.
                let status = if program.resets_status() {
                    0
                } else {
                    self.previous_status
                };
                self.inner(program, input, status, session, world).map(Running::Script)
            }
            None if words.is_empty() => Some(Running::Ended(Screen::default(), self.status)),
            None => self.start_command(words, input, session, world),
        };
        let is_running = self
            .running
            .as_ref()
            .is_some_and(|running| !matches!(running, Running::Ended(..)));
        if self.stage.is_background && is_running {
            let line = "This terminal runs one command at a time, so the & has no effect.";
            self.screen.line(Stream::Note, line);
        }
    }

    /// Starts a simple command, after expanding its alias and removing wrappers such as `docker exec`. Returns `None`
    /// if nothing is left to run.
    fn start_command(
        &mut self,
        mut words: Vec<String>,
        input: Option<Input>,
        session: &mut Session,
        world: &World,
    ) -> Option<Running> {
        if let Some(alias) = session.aliases.get(&words[0]) {
            if alias.contains(['|', ';', '&', '<', '>', '$', '"', '\'', '`']) {
                self.refuse(
                    "An alias has only plain words here: no quotes, variables or operators.",
                    session,
                );
                return None;
            }
            words.splice(..1, alias.split_whitespace().map(str::to_owned));
        }
        let is_sourced = words.first().is_some_and(|name| name == "source" || name == ".");
        let screen = Screen::default();
        let mut container = self.container.clone().or(session.container.clone());
        // `launch` removes one wrapper at a time. The loop breaks for a command that only prints a note.
        let (note, status) = loop {
            if words.is_empty() {
                return None;
            }
            match launch(words, input.as_ref(), session, world) {
                Launch::Inside(name, inner) => {
                    container = Some(name);
                    words = inner;
                }
                Launch::Command(words) if words[0] == "exit" => {
                    // In the shell of a container, it only leaves that.
                    if self.depth > 0 || session.container.take().is_none() {
                        session.ending = Some(Ending::Exit);
                    }
                    let status = words.get(1).and_then(|status| status.parse().ok());
                    return Some(Running::Ended(screen, status.unwrap_or(self.previous_status)));
                }
                // The session itself runs built-in commands such as `cd`.
                Launch::Command(words) => match session.run(&words, input.as_ref(), &screen) {
                    Ok(true) => return Some(Running::Ended(screen, 0)),
                    Ok(false) => {
                        let location = session.location(container);
                        return Some(Running::Process(Box::new(Process::new(words, input, location))));
                    }
                    Err(why) => {
                        self.refuse(why, session);
                        return None;
                    }
                },
                Launch::Program(program, note) => {
                    if let Some(error) = program.texts().find_map(|text| check(text, session).err()) {
                        self.refuse(&error.reason(), session);
                        return None;
                    }
                    if !is_sourced {
                        self.enter_subshell(session);
                    }
                    if let Some(line) = &note {
                        self.screen.line(Stream::Note, line);
                    }
                    // A program that was built from the input has used it up.
                    let input = if program.takes_input { None } else { input };
                    // Unlike a block, this is a new shell, in which no command has run yet. So `$?` is 0.
                    let mut running = self.inner(program, input, 0, session, world).map(Running::Script);
                    if let Some(Running::Script(inner)) = &mut running {
                        inner.container = container;
                    }
                    return running;
                }
                // An interactive shell only marks the session as being in a container, until `exit`.
                Launch::Shell => {
                    session.container = Some(container.unwrap_or_default());
                    break (
                        "You are in the container already. Type Kafka's commands here.".to_owned(),
                        0,
                    );
                }
                Launch::Note(line, status) => break (line, status),
                Launch::Refusal(why) => {
                    self.refuse(&why, session);
                    return None;
                }
            }
        };
        screen.line(Stream::Note, &note);
        Some(Running::Ended(screen, status))
    }
}
