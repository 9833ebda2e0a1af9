//! One running command. A tool that has to wait starts again from its beginning, until it succeeds or times out.

use crate::call::Call;
use crate::data_folder::Location;
use crate::job::Job;
use crate::options::Options;
use crate::run::Run;
use crate::screen::{Screen, Stream};
use crate::shell::{Input, Session, advice, builtin};
use crate::thrown::{JavaException, Outcome, Stop};
use crate::tools::Tool;
use crate::{obsolete, tools};
use partitura_engine::base::{BrokerId, ErrorCode, MetadataOffset, Micros};

/// `default.api.timeout.ms` of the admin client.
const TIMEOUT_US: Micros = 60_000_000;
/// `retry.backoff.ms`.
const RETRY_US: Micros = 100_000;
/// How long a tool waits before the terminal prints the reason. Most waits are shorter.
const SILENT_US: Micros = 1_500_000;
/// The status of a shell for an unknown command.
const NOT_FOUND_STATUS: i32 = 127;

pub(super) struct Process {
    words: Vec<String>,
    location: Location,
    input: Option<Input>,
    tool: Option<&'static Tool>,
    state: State,
    started_us: Option<Micros>,
    has_said_why: bool,
    /// Whether a command of the shell has met something that it does not implement.
    pub(super) is_refused: bool,
    /// The broker that the tool is connected to.
    broker: BrokerId,
    user: Option<String>,
    /// Output that is held back until the tool's attempt has succeeded or failed for good. Released output moves to
    /// `shown`.
    held: Screen,
    shown: Screen,
}

enum State {
    /// The process starts, or retries, at this time.
    Due(Micros),
    Runs(Box<dyn Job>),
    /// The process has requested its changes, and waits until its broker has replayed the metadata log up to `offset`.
    Awaits {
        status: i32,
        offset: MetadataOffset,
        refusals: u64,
    },
    Ended(i32),
}

impl Process {
    /// Creates a process for a command line. The first word is the command's name, without a directory.
    pub(super) fn new(words: Vec<String>, input: Option<Input>, location: Location) -> Self {
        Self {
            tool: tools::find(&words[0]),
            words,
            location,
            input,
            // The first poll starts the command.
            state: State::Due(0),
            started_us: None,
            has_said_why: false,
            is_refused: false,
            // A tool replaces this when it connects.
            broker: BrokerId(1),
            user: None,
            held: Screen::default(),
            shown: Screen::default(),
        }
    }

    pub(super) fn take_output(&self) -> Vec<(Stream, String)> {
        self.shown.take()
    }

    fn job(&self) -> Option<&dyn Job> {
        if let State::Runs(job) = &self.state {
            Some(&**job)
        } else {
            None
        }
    }

    pub(super) fn reads_input(&self) -> bool {
        self.job().is_some_and(Job::reads_input)
    }

    pub(super) fn is_idle(&self) -> bool {
        self.job().is_some_and(Job::is_idle)
    }

    pub(super) fn is_endless(&self) -> bool {
        self.job().is_some_and(Job::is_endless)
    }

    pub(super) fn input(&mut self, line: Option<String>) {
        if let State::Runs(job) = &mut self.state {
            job.input(line);
        }
    }

    pub(super) fn interrupt(&mut self, run: &mut dyn Run, session: &Session) {
        if self.job().is_some() {
            self.step(run, session, true);
        } else {
            self.held.take();
            self.state = State::Ended(130);
        }
    }

    /// Returns the exit status, once the command has ended.
    pub(super) fn poll(&mut self, run: &mut dyn Run, session: &Session) -> Option<i32> {
        if matches!(self.state, State::Due(at) if at <= run.world().now()) {
            self.step(run, session, false);
        }
        if matches!(self.state, State::Runs(_) | State::Awaits { .. }) {
            self.step(run, session, false);
        }
        if let State::Ended(status) = self.state {
            Some(status)
        } else {
            None
        }
    }

    /// Starts the command, polls its job or checks its changes, depending on the state, and moves to the next state.
    /// Output collects in `held`, and the user sees it only after `release`.
    fn step(&mut self, run: &mut dyn Run, session: &Session, is_interrupted: bool) {
        let now = run.world().now();
        let refusals_before = run.world().refused_requests();
        let waited_us = now.saturating_sub(*self.started_us.get_or_insert(now));
        let mut call = Call {
            run,
            screen: &self.held,
            files: &session.files,
            passwords: &session.passwords,
            words: &self.words,
            input: self.input.as_ref(),
            location: &self.location,
            options: Options::default(),
            broker: self.broker,
            user: self.user.take(),
            has_acted: false,
        };

        let is_start = matches!(self.state, State::Due(_));
        // `Ok` means that a job continues. So `and` turns the success of a start or of a commit into `Stop::Exit`.
        let outcome = match &mut self.state {
            State::Runs(job) if is_interrupted => job.interrupt(&mut call),
            State::Runs(job) => job.poll(&mut call),
            State::Awaits {
                status,
                offset,
                refusals,
            } => await_commit(&call, *offset, *refusals).and(Err(Stop::Exit(*status))),
            _ => start(self.tool, &mut call).and(Err(Stop::Exit(0))),
        };
        self.broker = call.broker;
        self.user.clone_from(&call.user);

        // Prints an exception as the tool would, and returns the exit status.
        let report = |call: &Call, thrown: &JavaException| self.tool.map_or(1, |tool| (tool.report)(call, thrown));
        let status = match outcome {
            Ok(()) => return self.release(),
            Err(Stop::Runs(job)) => {
                self.state = State::Runs(job);
                return self.release();
            }
            Err(Stop::Wait { why, .. }) if waited_us < TIMEOUT_US => {
                // Most waits are short, so the reason is printed only after `SILENT_US`, and only once.
                let says_why = waited_us >= SILENT_US && !std::mem::replace(&mut self.has_said_why, true);
                if is_start {
                    self.state = State::Due(now + RETRY_US);
                    // The next attempt prints everything again, so this one's output is dropped. Errors are shown once.
                    for (stream, text) in self.held.take() {
                        if says_why && stream == Stream::Err {
                            self.shown.write(stream, &text);
                        }
                    }
                }
                if says_why {
                    self.shown
                        .line(Stream::Note, &format!("{why} The tool tries for 60 s."));
                }
                return;
            }
            // The wait has timed out, so an exception replaces the held output.
            Err(Stop::Wait { call: name, .. }) => {
                self.held.take();
                let message = format!("Timed out waiting for a node assignment. Call: {name}");
                report(&call, &JavaException::api("Timeout", &message).in_future())
            }
            Err(Stop::Exit(status)) => {
                // A real shell may have the command, so the rest of the line must not run without its output.
                self.is_refused = status == NOT_FOUND_STATUS;
                status
            }
            Err(Stop::Threw(thrown)) => report(&call, &thrown),
            Err(Stop::Usage(line)) => {
                call.err(&line);
                self.held.write(Stream::Usage, &self.tool.map_or_default(Tool::help));
                1
            }
            Err(Stop::Unsupported(line)) => {
                call.note(&line);
                // A tool or an action can fail because of the cluster's state, which a script may expect.
                self.is_refused = self.tool.is_none() && !["act", "await-exit", "link"].contains(&&*self.words[0]);
                1
            }
        };

        // A tool that has requested changes ends only once they are confirmed. Its output is held until then.
        if call.has_acted && is_start {
            let offset = call.world().metadata().offset;
            // The tool has seen the refusals up to now, so only a later one fails it.
            let refusals = refusals_before.max(call.world().refused_requests());
            self.state = State::Awaits {
                status,
                offset,
                refusals,
            };
        } else {
            self.state = State::Ended(status);
            self.release();
        }
    }

    /// Releases the held output for display. Partitura's hints come last, where the user looks first.
    fn release(&mut self) {
        let (notes, output): (Vec<_>, Vec<_>) = self.held.take().into_iter().partition(|(to, _)| *to == Stream::Note);
        output
            .iter()
            .chain(&notes)
            .for_each(|(stream, text)| self.shown.write(*stream, text));
        let errors = output.iter().filter(|(stream, _)| *stream == Stream::Err);
        let errors: String = errors.map(|(_, text)| text.as_str()).collect();
        if let Some(line) = obsolete::replacement(&self.words, &errors) {
            self.shown.line(Stream::Note, line);
        }
    }
}

/// Runs a Kafka tool or a shell builtin. A well-known command that this terminal lacks gets advice instead.
fn start(tool: Option<&'static Tool>, call: &mut Call) -> Outcome {
    let name = &call.words[0];
    match (tool, builtin(name)) {
        (Some(tool), _) => tool.start(call),
        (_, Some(builtin)) => builtin(call),
        _ if let Some((line, status)) = advice(name) => {
            call.note(line);
            Err(Stop::Exit(status))
        }
        _ => {
            call.err(&format!("{name}: command not found"));
            // An obsolete command gets a better hint when the output is released.
            if obsolete::replacement(call.words, name).is_none() {
                call.note("Type help to see the commands of this terminal.");
            }
            Err(Stop::Exit(NOT_FOUND_STATUS))
        }
    }
}

/// Checks that a tool's changes are committed and known to its broker. Returns `Stop::Wait` until then, or the
/// exception if a request was rejected. `offset` is the metadata offset and `refusals` the number of refused requests,
/// both from just after the tool had acted.
fn await_commit(call: &Call, offset: MetadataOffset, refusals: u64) -> Outcome {
    let world = call.world();
    if world.refused_requests() > refusals
        && let Some(last) = world.last_not_done()
    {
        // Drop the output so far, because it reports a success that has not come about.
        call.screen.take();
        return Err(
            JavaException::from_error(last.error.unwrap_or(ErrorCode::UnknownServerError))
                .in_future()
                .into(),
        );
    }
    // `image` is the broker's copy of the metadata. It cannot get ahead of the controller's, so that caps the wait.
    let is_broker_behind = call.image().offset < offset.min(world.metadata().offset);
    if world.is_admin_busy() || is_broker_behind {
        let why = "The cluster has not confirmed the change yet.".to_owned();
        return Err(Stop::Wait { why, call: "metadata" });
    }
    Ok(())
}
