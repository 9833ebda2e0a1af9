//! The gateway between Kafka's wire protocol and the simulation. It takes request frames, produces response frames, and
//! writes the journal.
//!
//! **Invariant:** everything that changes the world goes through [`Gateway::apply_and_journal`], so the journal has it.

mod condition;
mod connection;
pub(crate) mod guard;
mod injected_errors;
mod journal_file;
mod storage;

pub use condition::{Condition, ConditionNotMet};
pub use connection::Endpoint;
pub use injected_errors::ErrorInjection;
pub(crate) use injected_errors::InjectedErrors;
pub(crate) use storage::Storage;

use crate::api::{self, Context};
use crate::records::Payloads;
use crate::security::Scram;
use crate::{ServeError, ServeLimits, ServeVerdict, Users};
use bytes::Bytes;
use connection::{Connection, InFlightCall};
use journal_file::JournalFile;
use partitura_engine::base::Micros;
use partitura_engine::server::broker::Broker;
use partitura_engine::sim::World;
use partitura_engine::wire::{ExternalInput, ExternalOutput, ResponseBody, SocketId};
use partitura_lesson::journal::{JournalEntry, JournalHeader, JournalInput, read_action};
use std::collections::BTreeMap;
use std::fs::File;

/// The simulated time between two digests of the trace in the journal.
const DIGEST_INTERVAL_US: Micros = 1_000_000;
/// The maximum simulated time to wait for a cluster to become ready.
const LONGEST_START_US: Micros = 60_000_000;

/// What the caller of a [`Gateway`] has to do with a connection. Each request leads to one of these, in order.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Outgoing {
    /// Send these bytes: a response, with its size in front.
    Response(Bytes),
    /// The request has no response.
    Nothing,
    /// Close the connection after sending the earlier responses. Has a reason if an error caused the close.
    Close(Option<String>),
}

/// Why an action was not done.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ActionError {
    /// The action's text has a mistake, or it names a node that does not exist.
    #[error("{0}")]
    Invalid(String),
    /// The action is rejected or has no effect at the moment, such as starting a broker that is already running.
    #[error("{0}")]
    NotNow(String),
}

/// A simulated cluster behind Kafka's protocol. It has no socket and no clock: the caller supplies the frames and
/// advances the time.
#[derive(Debug)]
pub struct Gateway {
    world: World,
    pub(crate) storage: Storage,
    users: Users,
    errors: InjectedErrors,
    /// The journal header and the users at startup, kept for a reset.
    start: (JournalHeader, Users),
    connections: BTreeMap<SocketId, Connection>,
    outgoing: Vec<(SocketId, Outgoing)>,
    next_digest_us: Micros,
}

impl Gateway {
    /// Starts a cluster, and simulates it until it is ready. Its clock then shows the Unix time `now_ms`. Without a
    /// `journal` file, the journal goes to a temporary one.
    ///
    /// # Errors
    /// If the scenario or a setting is invalid, or a temporary file cannot be created.
    pub fn new(
        (scenario, settings): (String, Vec<(String, String)>),
        now_ms: i64,
        journal: Option<File>,
        limits: ServeLimits,
    ) -> Result<Self, ServeError> {
        // The start time is part of the setup, but depends on how long startup takes. A trial run measures that.
        let mut header = JournalHeader::new(scenario, settings, now_ms);
        let mut setup = header.to_scenario().map_err(ServeError::InvalidInput)?.setup;
        let ready_us = time_to_start(World::new(&setup));
        header.start_ms -= (ready_us / 1_000).cast_signed();
        setup.start_ms = header.start_ms;
        let no_file =
            |error| ServeError::io(format!("create a temporary file in {}", std::env::temp_dir().display()))(error);
        let journal = journal.map_or_else(tempfile::tempfile, Ok).map_err(no_file)?;
        let mut gateway = Self {
            world: World::new(&setup),
            storage: Storage {
                payloads: Payloads::new().map_err(no_file)?,
                journal: JournalFile::new(journal, &header),
                limits,
                memory_bytes: 0,
                refused_records: 0,
                refusal: None,
            },
            users: Users::default(),
            errors: InjectedErrors::default(),
            start: (header, Users::default()),
            connections: BTreeMap::new(),
            outgoing: Vec::new(),
            next_digest_us: 0,
        };
        // The world collects output for real clients only after `take_output` has been called once.
        gateway.world.take_output();
        gateway.advance_to(ready_us);
        Ok(gateway)
    }

    /// Sets the users that can authenticate. Their permissions and quotas need `security.protocol=SASL_SSL` in the
    /// scenario.
    #[must_use]
    pub fn with_users(mut self, users: Users) -> Self {
        self.start.1 = users.clone();
        self.users = users;
        self
    }

    /// Ends the run as [`Gateway::finish`] does, and starts the same scenario again, with a new journal in the same
    /// file. Returns the verdict of the old run.
    ///
    /// # Errors
    /// If a temporary file cannot be made. The old run carries on then.
    pub fn reset(&mut self, now_ms: i64) -> Result<ServeVerdict, ServeError> {
        // The journal header, which has the scenario, and the users as they were at startup.
        let (header, users) = self.start.clone();
        let storage = &self.storage;
        let journal = storage.journal.file().map_err(ServeError::io("reopen the journal"))?;
        // Topic ids derive from the start time, and must differ from those of the old run.
        let now_ms = now_ms.max(header.start_ms + (self.world.now() / 1_000).cast_signed() + 1);
        let new = Self::new(
            (header.scenario, header.settings),
            now_ms,
            Some(journal),
            storage.limits,
        )?;
        let verdict = self.finish();
        // The sockets of the old run have yet to get their last messages, so the new gateway sends them.
        let closed = self.take_outgoing();
        *self = new.with_users(users);
        self.outgoing = closed;
        self.storage.journal.flush();
        Ok(verdict)
    }

    /// Injects an error into the next matching requests.
    ///
    /// # Errors
    /// If a field is invalid (the message begins with its name), or too many injections are pending.
    pub fn inject_error(&mut self, injection: ErrorInjection) -> Result<(), ServeError> {
        self.errors.add(injection).map_err(ServeError::InvalidInput)
    }

    /// The simulated cluster.
    pub fn world(&self) -> &World {
        &self.world
    }

    /// Advances the simulation to the virtual time `moment_us`, and queues the responses that are ready.
    pub fn advance_to(&mut self, moment_us: Micros) {
        self.world.run_until(moment_us);
        if self.world.now() >= self.next_digest_us {
            self.next_digest_us = self.world.now() + DIGEST_INTERVAL_US;
            self.record_digest();
        }
        self.answer();
    }

    /// Processes the events up to `moment_us`. The virtual clock stops at the last event, not at `moment_us`.
    pub fn play_events_until(&mut self, moment_us: Micros) {
        while self.world.next_event_at().is_some_and(|at| at <= moment_us) {
            self.world.step();
        }
        self.advance_to(self.world.now());
    }

    /// Registers a new client connection.
    pub fn connect(&mut self, socket: SocketId, endpoint: Endpoint) {
        self.connections.insert(socket, Connection::new(endpoint));
    }

    /// Handles a request frame, given without its size prefix. A request that cannot be decoded closes its connection.
    pub fn receive(&mut self, socket: SocketId, frame: Bytes) {
        let Some(connection) = self.connections.get_mut(&socket) else {
            return;
        };
        let mut context = Context {
            world: &self.world,
            storage: &mut self.storage,
            users: &mut self.users,
            errors: &mut self.errors,
            state: &mut connection.state,
            version: 0, // `translate` reads the API version from the request header.
        };
        let translated = match api::translate(frame, &mut context) {
            Ok(translated) => translated,
            Err(why) => return self.close(socket, Some(why)),
        };

        let broker = connection.state.endpoint.broker;
        let client_id = connection.state.client_id.clone();
        // The simulation learns of a connection only with its first request, which carries the `client.id`.
        let is_first = !std::mem::replace(&mut connection.is_in_world, true);
        let authentication = &mut connection.state.authentication;
        // This is `Some` if a SASL exchange has just ended, with its user if there is one.
        let authenticated = authentication
            .take_unreported_result()
            .then(|| authentication.user().cloned());

        // Remember the call until the broker has sent all its responses.
        let awaited = translated
            .requests
            .iter()
            .filter(|request| request.gets_response())
            .count();
        match awaited {
            // A request without a response, such as an `acks=0` write, must still release its in-flight permit.
            0 => self.outgoing.push((socket, Outgoing::Nothing)),
            _ => connection
                .calls
                .push_back(InFlightCall::new(awaited, translated.answer)),
        }

        // Pass everything to the simulation.
        if is_first {
            self.inject(ExternalInput::Open {
                socket,
                broker,
                client_id,
            });
        }
        if let Some(user) = authenticated {
            self.inject(ExternalInput::Authenticated(socket, user));
        }
        // `injected` is an error with which a test wants this request to fail.
        match translated.injected {
            Some(error) => self.inject(ExternalInput::Failing(socket, translated.requests, error)),
            None => (translated.requests.into_iter())
                .for_each(|request| self.inject(ExternalInput::Request(socket, request))),
        }
        if let Some(why) = translated.then_close {
            self.close(socket, Some(why));
        }
    }

    /// Closes a connection. Also called when the client has closed it.
    pub fn close(&mut self, socket: SocketId, why: Option<String>) {
        let Some(connection) = self.connections.remove(&socket) else {
            return;
        };
        self.outgoing.push((socket, Outgoing::Close(why)));
        if connection.is_in_world {
            self.inject(ExternalInput::Close(socket));
        }
    }

    /// Closes the connections to a broker that have sent no request yet. The simulation closes the others when the
    /// broker dies.
    pub fn close_unused(&mut self, broker: partitura_engine::base::BrokerId) {
        let unused = self
            .connections
            .iter()
            .filter(|(_, own)| !own.is_in_world && own.state.endpoint.broker == broker);
        for socket in unused.map(|(socket, _)| *socket).collect::<Vec<_>>() {
            self.close(socket, None);
        }
    }

    /// Removes and returns the pending responses and closes of all connections, in order.
    pub fn take_outgoing(&mut self) -> Vec<(SocketId, Outgoing)> {
        std::mem::take(&mut self.outgoing)
    }

    /// Performs an action now, such as `crash:b2`.
    ///
    /// # Errors
    /// If the action is invalid, is rejected or changes nothing.
    pub fn act(&mut self, action: &str) -> Result<(), ActionError> {
        // An action that names a SCRAM mechanism may contain a password.
        if self.users.must_authenticate() && Scram::ALL.iter().any(|scram| action.contains(scram.name())) {
            let why = "the journal would keep this password: change a user with Kafka's admin client";
            return Err(ActionError::Invalid(why.to_owned()));
        }
        read_action(action, &self.world).map_err(ActionError::Invalid)?;

        // An action reports no result, so compare the number of those that failed before and after it. Handle what is
        // already due first, so that only this action can change the number.
        let not_done = |world: &World| world.refused_requests() + world.actions_without_effect();
        self.world.run_until(self.world.now());
        let before = not_done(&self.world);
        // This writes the action to the journal, and performs it.
        self.apply_and_journal(JournalInput::Action(action.to_owned()));
        // `last_not_done` may be left over from an earlier action, so it counts only if the number has grown. With
        // `is_stored` the action has still changed something, such as a config that is stored but not simulated.
        if not_done(&self.world) > before
            && let Some(last) = self.world.last_not_done()
            && !last.is_stored
        {
            return Err(ActionError::NotNow(last.why.to_string()));
        }
        Ok(())
    }

    /// Tells the gateway the resident memory of the process, which counts against the memory limit.
    pub fn set_memory(&mut self, bytes: u64) {
        self.storage.memory_bytes = bytes;
    }

    /// The reason why the last write was rejected at a resource limit, or `None` if it was stored.
    pub fn refusal(&self) -> Option<&str> {
        self.storage.refusal.as_deref()
    }

    /// Reads at most `max_bytes` of the journal, starting at the byte position `from`.
    ///
    /// # Errors
    /// If the journal file cannot be read.
    pub fn journal(&mut self, from: u64, max_bytes: u64) -> std::io::Result<Vec<u8>> {
        self.storage.journal.read(from, max_bytes)
    }

    /// The verdict at this moment.
    pub fn verdict(&self) -> ServeVerdict {
        ServeVerdict {
            refused_at_limit: self.storage.refused_records,
            not_injected: self.errors.waiting(),
            ..ServeVerdict::from_world(&self.world)
        }
    }

    /// Ends the run, and returns its final verdict. A record only counts as lost once another broker leads, so the
    /// simulation first runs on to let elections finish. That takes no wall-clock time.
    pub fn finish(&mut self) -> ServeVerdict {
        while let Some((&socket, _)) = self.connections.first_key_value() {
            self.close(socket, None);
        }
        self.apply_and_journal(JournalInput::End);
        let session_us = self.world.setup().controller.broker_session_timeout_us;
        self.world.run_until(self.world.now() + 2 * session_us + 10_000_000);
        self.record_digest();
        self.storage.journal.flush();
        self.verdict()
    }

    fn inject(&mut self, input: ExternalInput) {
        self.apply_and_journal(JournalInput::Client(input));
    }

    fn record_digest(&mut self) {
        self.apply_and_journal(JournalInput::Digest(self.world.trace().digest()));
    }

    /// Applies an input to the world in the same way as a replay does, and appends it to the journal.
    fn apply_and_journal(&mut self, input: JournalInput) {
        let at_us = self.world.now();
        let entry = JournalEntry { at_us, input };
        let journal = &mut self.storage.journal;
        let max_bytes = self.storage.limits.journal_bytes.saturating_mul(2);
        if entry.apply(&mut self.world).is_ok() {
            journal.append(&entry);
        }
        if journal.bytes() > max_bytes && journal.ended().is_none() {
            journal.end(format!("the journal has reached {} MB", max_bytes / 1_000_000));
        }
    }

    /// Turns the brokers' output into response frames and closed connections.
    fn answer(&mut self) {
        for output in self.world.take_output() {
            match output {
                ExternalOutput::Response(socket, body) => self.on_response(socket, body),
                ExternalOutput::Closed(socket) => self.close(socket, None),
            }
        }
    }

    /// Takes a response of the simulated broker. One request frame can become several simulated requests, so the
    /// response frame is built and queued only with the last of their responses.
    fn on_response(&mut self, socket: SocketId, body: ResponseBody) {
        let Some(connection) = self.connections.get_mut(&socket) else {
            return;
        };
        let Some((answer, responses)) = connection.take_response(body) else {
            return;
        };
        let mut context = Context {
            world: &self.world,
            storage: &mut self.storage,
            users: &mut self.users,
            errors: &mut self.errors,
            state: &mut connection.state,
            version: 0, // `answer` restores the API version of its request.
        };
        match answer(responses.into_iter(), &mut context) {
            Ok(frame) => self.outgoing.push((socket, Outgoing::Response(frame))),
            Err(why) => return self.close(socket, Some(format!("Partitura cannot answer: {why}"))),
        }
        // A client that failed to authenticate gets its last response before the connection closes.
        if connection.calls.is_empty()
            && let Some(why) = connection.state.authentication.failure()
        {
            let why = why.to_owned();
            self.close(socket, Some(why));
        }
    }
}

/// Returns the virtual time until all brokers know each other and the scenario's topics, rounded up to a whole ms.
fn time_to_start(mut world: World) -> Micros {
    let setup = world.setup().clone();
    let is_ready = |world: &World| {
        world.brokers().map(Broker::image).all(|image| {
            let mut topics = setup.topics.iter().filter(|topic| !topic.is_created_by_client);
            image.brokers.values().filter(|state| state.is_active()).count() == usize::from(setup.brokers)
                && topics.all(|topic| image.topic(&topic.name).is_some())
        })
    };
    // Stop before the script's first action, so that an early fault does not happen unseen during startup. A script
    // that waits for a real client's first write cannot begin that early.
    let first_action = setup.commands.iter().map(|(at_us, _)| *at_us).min();
    let latest_us = if setup.script_waits_for_write {
        Micros::MAX
    } else {
        first_action.unwrap_or(Micros::MAX)
    };
    while !is_ready(&world) && world.now() + 1_000 < latest_us.min(LONGEST_START_US) {
        world.run_until(world.now() + 1_000);
    }
    world.now()
}
