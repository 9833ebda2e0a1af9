//! Commands that run one after the other: a typed line, or a [`Program`] inside one.

mod output;
mod start;

use super::process::Process;
use crate::call::Call;
use crate::run::Run;
use crate::screen::{Screen, Stream};
use crate::shell::{
    Branch, Ending, Input, ListOperator, Program, Session, ShellParseError, Stage, StringMap, first_pipeline,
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
    input: Option<Input>,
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
                    self.start_stage(self.input.as_ref().map(Input::share), session, world);
                }
            }
            Err(ShellParseError::NeedsSubstitution {
                commands,
                is_after_pipe,
            }) => {
                // Run the substitution first, without redirections. The pipeline is then parsed again.
                self.rest = Some((operator, text));
                self.stage = Stage::default();
                self.enter_subshell(session);
                // What comes through a pipe is not known yet, and is left to the command behind it.
                let input = if is_after_pipe {
                    Some(Input::taken())
                } else {
                    self.input.as_ref().map(Input::share)
                };
                self.running = self
                    .inner(Program::once(&commands), input, self.previous_status, session, world)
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
}
