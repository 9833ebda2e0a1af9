//! Commands that run one after the other: a typed line, or a [`Program`] inside one.

use super::process::Process;
use crate::call::Call;
use crate::run::Run;
use crate::screen::{Screen, Stream};
use crate::shell::{
    Branch, Ending, Flags, Launch, ListOperator, MAX_BYTES, MAX_DEPTH, Program, Session, ShellParseError, Stage,
    StringMap, Target, assignment, check, find_file, first_pipeline, launch,
};
use partitura_engine::base::{BrokerId, Micros, Random};
use partitura_engine::sim::World;
use partitura_format::joined;
use std::collections::VecDeque;

/// The maximum number of iterations of `while` and `until`. A script must end even if its condition never changes.
const MAX_ITERATIONS: u32 = 1_000;
/// The maximum number of rounds of all loops in one command line, because nested loops multiply.
const MAX_ROUNDS: u32 = 100_000;
/// This much output counts as one pipeline in the budget of a poll.
const BYTES_PER_PIPELINE: usize = 1_000;
/// The exit status of `timeout` when the time is up.
const TIMED_OUT_STATUS: i32 = 124;

#[derive(Default)]
pub(super) struct Script {
    program: Program,
    /// The condition for running the next pipeline, and the text of all remaining pipelines.
    rest: Option<(ListOperator, String)>,
    /// The outputs collected so far for the `$(…)` substitutions of the next pipeline.
    outputs: Vec<String>,
    /// The exit status of the last `$(…)` substitution. An assignment exits with this status.
    output_status: i32,
    /// Whether the running pipeline is negated with `!`.
    is_negated: bool,
    /// How many times the condition of an `if` or a loop has been evaluated.
    choices: u32,
    running: Option<Running>,
    /// The running command. The later commands of its pipeline are in `stages`.
    stage: Stage,
    stages: VecDeque<Stage>,
    /// The variables that hold again after the running command, if that is a subshell.
    outer_variables: Option<StringMap>,
    /// The standard output of the command, if that goes to a pipe or a file.
    piped: String,
    has_explained_pipe: bool,
    input: Option<String>,
    container: Option<String>,
    /// The time at which `timeout` interrupts the script.
    deadline_us: Option<Micros>,
    has_timed_out: bool,
    depth: usize,
    status: i32,
    /// The value of `$?` in the running pipeline: the exit status of the one before it.
    previous_status: i32,
    pub(super) screen: Screen,
}

enum Running {
    Process(Box<Process>),
    Script(Box<Script>),
    /// The commands of a `$(…)`.
    Substitution(Box<Script>),
    /// A command that has ended at once, with its output and its status.
    Ended(Screen, i32),
}

impl Script {
    /// Creates a script for a command line. `status` is the exit status of the previous command.
    pub(super) fn new(text: &str, status: i32) -> Self {
        Self {
            program: Program::once(text),
            status,
            ..Self::default()
        }
    }

    /// Returns the running process, at any depth of nested scripts.
    pub(super) fn process(&self) -> Option<&Process> {
        match self.running.as_ref()? {
            Running::Process(process) => Some(process),
            Running::Script(inner) | Running::Substitution(inner) => inner.process(),
            Running::Ended(..) => None,
        }
    }

    /// Passes a typed line to the running process. `None` is Ctrl-D.
    pub(super) fn input(&mut self, line: Option<String>) {
        match &mut self.running {
            Some(Running::Process(process)) => process.input(line),
            Some(Running::Script(inner) | Running::Substitution(inner)) => inner.input(line),
            _ => {}
        }
    }

    pub(super) fn is_endless(&self) -> bool {
        self.deadline_us.is_none() && (self.is_command_endless() || self.program.repeats)
    }

    fn is_command_endless(&self) -> bool {
        match &self.running {
            Some(Running::Process(process)) => process.is_endless(),
            Some(Running::Script(inner) | Running::Substitution(inner)) => inner.is_endless(),
            _ => false,
        }
    }

    /// Handles Ctrl-C. The rest of the pipeline still receives what the interrupted command has printed.
    pub(super) fn interrupt(&mut self, run: &mut dyn Run, session: &Session) {
        self.program = Program::default();
        self.rest = None;
        self.is_negated = false;
        self.interrupt_command(run, session);
    }

    fn interrupt_command(&mut self, run: &mut dyn Run, session: &Session) {
        match &mut self.running {
            Some(Running::Process(process)) => process.interrupt(run, session),
            Some(Running::Script(inner) | Running::Substitution(inner)) => inner.interrupt(run, session),
            _ => self.status = 130,
        }
    }

    /// Advances the script, and returns the exit status once all commands have ended. Starts at most `budget`
    /// pipelines, so that a long loop does not freeze the page.
    pub(super) fn poll(&mut self, run: &mut dyn Run, session: &mut Session, budget: &mut u32) -> Option<i32> {
        if self.deadline_us.take_if(|at| *at <= run.world().now()).is_some() {
            self.has_timed_out = true;
            self.interrupt(run, session);
        }
        // Each turn does the innermost work that is left: the running command, the next pipeline of the text in `rest`,
        // the next iteration of the program, or its branch.
        let mut has_repeated = false;
        loop {
            if let Some(running) = &mut self.running {
                let (exit_status, output) = match running {
                    Running::Process(process) => {
                        let status = process.poll(run, session);
                        if process.is_refused {
                            session.ending = Some(Ending::Refusal);
                        }
                        (status, process.take_output())
                    }
                    Running::Script(inner) | Running::Substitution(inner) => {
                        (inner.poll(run, session, budget), inner.screen.take())
                    }
                    Running::Ended(screen, status) => (Some(*status), screen.take()),
                };
                // Much output uses up the budget, too.
                let bytes: usize = output.iter().map(|(_, text)| text.len()).sum();
                *budget = budget.saturating_sub((bytes / BYTES_PER_PIPELINE) as u32);
                self.pass_on(output, session);
                let Some(status) = exit_status else {
                    self.serve_pipe(run, session);
                    return None;
                };
                self.end_stage(status, session, run.world());
            } else if session.ending.is_some() {
                return Some(self.status);
            } else if std::mem::take(&mut self.is_negated) {
                // A pipeline with `!` in front has ended.
                self.status = i32::from(self.status == 0);
            } else if self.rest.is_some() {
                *budget = budget.checked_sub(1)?;
                self.start_pipeline(session, run.world());
            } else if let Some(iteration) = self.program.iterations.pop_front() {
                if !iteration.variables.is_empty() || self.program.takes_input {
                    self.count_round(session);
                }
                self.rest = Some((ListOperator::Always, iteration.text.to_string()));
                iteration
                    .variables
                    .iter()
                    .for_each(|(name, value)| session.set_variable(name, value));
                if self.program.repeats {
                    session.rounds = 0;
                    self.program.iterations.push_back(iteration);
                    // Yield at the second iteration of a poll, so that simulated time advances in an endless loop.
                    if std::mem::replace(&mut has_repeated, true) {
                        return None;
                    }
                }
            } else if let Some(branch) = self.program.branch.take() {
                // The condition of an `if` or a loop has run, and its status decides what follows.
                self.follow(branch, session);
            } else {
                return Some(if self.has_timed_out {
                    TIMED_OUT_STATUS
                } else {
                    self.status
                });
            }
        }
    }

    /// Counts a round of a loop, and ends the line past [`MAX_ROUNDS`].
    fn count_round(&mut self, session: &mut Session) {
        session.rounds += 1;
        if session.rounds > MAX_ROUNDS {
            self.refuse("These loops have had 100,000 rounds, so they end here.", session);
        }
    }

    /// Continues after the condition of an `if` or a loop.
    fn follow(&mut self, branch: Branch, session: &mut Session) {
        self.choices += 1;
        if !self.program.choose(branch, self.status) {
            self.status = 0;
        } else if self.choices > MAX_ITERATIONS {
            self.refuse("This loop has had 1,000 rounds, so it ends here.", session);
        } else if self.program.branch.is_some() {
            self.count_round(session);
        }
    }

    /// Parses the next pipeline of `rest`, and starts it if the `&&` or `||` in front of it allows.
    fn start_pipeline(&mut self, session: &mut Session, world: &World) {
        let Some((operator, text)) = self.rest.take() else {
            return;
        };

        // Set the variables that the shell itself provides.
        let brokers = (1..=world.setup().brokers).map(|broker| Call::address(BrokerId(broker)));
        self.previous_status = self.status;
        session.pipelines += 1;
        // `$RANDOM` has the range that it has in Bash, but is the same in each session.
        let random = Random::named(session.pipelines, "shell").below(32_768);
        let variables = &mut session.variables;
        variables
            .entry("BOOTSTRAP".to_owned())
            .or_insert_with(|| joined(brokers, ","));
        variables.insert("?".to_owned(), self.status.to_string());
        variables.insert("RANDOM".to_owned(), random.to_string());

        let should_run = match operator {
            ListOperator::Always => true,
            ListOperator::IfSuccess => self.status == 0,
            ListOperator::IfFailure => self.status != 0,
        };
        // A skipped pipeline is still parsed to find its end, but its substitutions do not run. `self.outputs` has the
        // results of those `$(…)` that have run so far.
        match first_pipeline(&text, session, should_run.then_some(&self.outputs)) {
            Ok((stages, next_operator, rest)) => {
                // An assignment exits with the status of its last `$(…)`, or with 0 if it has none.
                if std::mem::take(&mut self.outputs).is_empty() {
                    self.output_status = 0;
                }
                self.rest = if rest.trim().is_empty() {
                    None
                } else {
                    Some((next_operator, rest))
                };
                if should_run {
                    self.is_negated = stages[0].is_negated;
                    self.stages = stages.into();
                    self.start_stage(self.input.clone(), session, world);
                }
            }
            Err(ShellParseError::NeedsSubstitution(commands)) => {
                // Run the substitution first, without input or redirections. The pipeline is then parsed again.
                self.rest = Some((operator, text));
                self.stage = Stage::default();
                self.enter_subshell(session);
                self.running = self
                    .inner(Program::once(&commands), None, self.previous_status, session, world)
                    .map(Running::Substitution);
            }
            Err(error) => self.refuse(&error.reason(), session),
        }
    }

    /// Ends the whole line, and says why.
    fn refuse(&mut self, why: &str, session: &mut Session) {
        self.screen.line(Stream::Note, why);
        self.status = 1;
        session.ending = Some(Ending::Refusal);
    }

    /// Keeps the variables as they are now, for when the next command has ended.
    fn enter_subshell(&mut self, session: &Session) {
        self.outer_variables.get_or_insert_with(|| session.variables.clone());
    }

    /// Creates the nested script that runs `program`, with `status` as its first `$?`. Refuses the line and returns
    /// `None` if the nesting is too deep.
    fn inner(
        &mut self,
        program: Program,
        input: Option<String>,
        status: i32,
        session: &mut Session,
        world: &World,
    ) -> Option<Box<Self>> {
        if self.depth == MAX_DEPTH {
            self.refuse("Too many commands are inside each other.", session);
            return None;
        }
        let text = input.as_deref().unwrap_or_default();
        if program.reads.as_ref().is_some_and(|read| !read.is_raw) && text.contains('\\') {
            self.refuse("This read takes a backslash only with -r.", session);
            return None;
        }
        // A `while read` loop turns each line of the input into an iteration, so its body gets no input.
        let is_read_loop = program.reads.is_some();
        Some(Box::new(Self {
            deadline_us: program.timeout_us.map(|time_us| world.now().saturating_add(time_us)),
            program: program.reading(text),
            input: if is_read_loop { None } else { input },
            container: self.container.clone(),
            depth: self.depth + 1,
            status,
            ..Self::default()
        }))
    }

    /// Starts the next command of the pipeline, if there is one. `piped` is its input unless that is redirected.
    fn start_stage(&mut self, piped: Option<String>, session: &mut Session, world: &World) {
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
        let input = input.or(stage.here.take()).or(piped);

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
        input: Option<String>,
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
            match launch(words, input.as_deref(), session, world) {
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
                // The session itself runs built-in commands such as `cd`, and returns `false` for all others.
                Launch::Command(words) if session.run(&words, input.as_deref().unwrap_or_default(), &screen) => {
                    return Some(Running::Ended(screen, 0));
                }
                Launch::Command(words) => {
                    let location = session.location(container);
                    return Some(Running::Process(Box::new(Process::new(words, input, location))));
                }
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

    /// Routes the output of the running command to the screen, a pipe or a file.
    fn pass_on(&mut self, output: Vec<(Stream, String)>, session: &mut Session) {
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
    fn serve_pipe(&mut self, run: &mut dyn Run, session: &Session) {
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
                let input = Some(std::mem::take(&mut self.piped));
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
    fn end_stage(&mut self, status: i32, session: &mut Session, world: &World) {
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
        self.start_stage(Some(piped), session, world);
    }
}
