//! One invocation of a tool: its options, its files, its output, and its connection to the cluster.

use crate::access::Passwords;
use crate::clock;
use crate::data_folder::Location;
use crate::hash_order::{TopicPartition, sorted};
use crate::hosts::{BROKER_PORT, CONTROLLER_PORT, Resolved, TAKEN_FOR, resolve};
use crate::options::Options;
use crate::run::Run;
use crate::screen::{Screen, Stream};
use crate::shell::{Input, StringMap, find_file};
use crate::thrown::{JavaException, Outcome, Stop};
use partitura_engine::base::{BrokerId, ErrorCode, Offset, PartitionId};
use partitura_engine::command::{AdminCall, Fields, Resource};
use partitura_engine::server::broker::Replica;
use partitura_engine::sim::{Command, World};
use partitura_engine::wire::{AdminApi, IsolationLevel, MetadataImage, OffsetSpec, PartitionState, UNKNOWN_OFFSET};
use partitura_format::joined;

/// The name of an admin client in the log.
const ADMIN: &str = "AdminClient clientId=adminclient-1";

pub(crate) struct Call<'c> {
    pub(crate) run: &'c mut dyn Run,
    pub(crate) screen: &'c Screen,
    pub(crate) files: &'c StringMap,
    pub(crate) passwords: &'c Passwords,
    /// The tool's name, followed by its arguments.
    pub(crate) words: &'c [String],
    /// Standard input; `None` if it is the terminal.
    pub(crate) input: Option<&'c Input>,
    pub(crate) location: &'c Location,
    pub(crate) options: Options,
    /// The broker that the tool is connected to, set by [`Call::connect`].
    pub(crate) broker: BrokerId,
    /// The user, after [`Call::authenticate`]; `None` for the operator.
    pub(crate) user: Option<String>,
    /// Whether the call has changed anything.
    pub(crate) has_acted: bool,
}

impl Call<'_> {
    pub(crate) fn world(&self) -> &World {
        self.run.world()
    }

    /// Returns standard input, which is empty if it is the terminal.
    pub(crate) fn read_input(&self) -> Outcome<&str> {
        Input::read(self.input).map_err(|why| Stop::Unsupported(why.to_owned()))
    }

    /// Returns the metadata image of the connected broker. Without an active controller, that is the last known state.
    pub(crate) fn image(&self) -> &MetadataImage {
        let broker = self.world().running_broker(self.broker);
        broker.map_or(self.world().metadata(), |broker| broker.image())
    }

    pub(crate) fn out(&self, line: &str) {
        self.screen.line(Stream::Out, line);
    }

    pub(crate) fn print(&self, text: &str) {
        self.screen.write(Stream::Out, text);
    }

    pub(crate) fn err(&self, line: &str) {
        self.screen.line(Stream::Err, line);
    }

    pub(crate) fn note(&self, line: &str) {
        self.screen.line(Stream::Note, line);
    }

    /// Writes a log line to standard error. `logger` is a class name relative to `org.apache.kafka`.
    pub(crate) fn log(&self, level: &str, message: &str, logger: &str) {
        let date = clock::date(self.world().now());
        self.err(&format!("[{date}] {level} {message} (org.apache.kafka.{logger})"));
    }

    /// Logs an error of the admin client. `class` is a class in `clients.admin.internals`.
    pub(crate) fn log_of_admin(&self, message: &str, class: &str) {
        self.log(
            "ERROR",
            &format!("[{ADMIN}] {message}"),
            &format!("clients.admin.internals.{class}"),
        );
    }

    pub(crate) fn read(&self, name: &str) -> Result<String, JavaException> {
        let missing = || JavaException::new("java.nio.file.NoSuchFileException", name);
        let own = find_file(self.files, name).map(str::to_owned);
        own.or_else(|| self.file_of_user(name)).ok_or_else(missing)
    }

    /// Reads a file, and fails with the same exception as Kafka's `Utils.readFileAsString`.
    pub(crate) fn read_text(&self, name: &str) -> Result<String, JavaException> {
        let message = format!("Unable to read file {name}");
        self.read(name)
            .map_err(|cause| cause.wrapped_in("java.io.IOException", Some(&message)))
    }

    /// The properties in the file that an option names, one `name=value` on each line.
    pub(crate) fn properties_in(&self, option: &str) -> Outcome<Fields> {
        let mut properties = Fields::default();
        let text = self.options.value(option)?.map(|name| self.read(&name)).transpose()?;
        // A backslash continues a line, as it does in most examples of `sasl.jaas.config`.
        for line in text.unwrap_or_default().replace("\\\n", "").lines().map(str::trim) {
            if !line.is_empty() && !line.starts_with(['#', '!']) {
                let (name, value) = line.split_once(['=', ':']).unwrap_or((line, ""));
                properties.set(name.trim_end(), &value.trim_start());
            }
        }
        Ok(properties)
    }

    /// The `node.id` of a broker.
    pub(crate) fn id(&self, broker: BrokerId) -> u32 {
        self.world().setup().broker_ids.of(broker)
    }

    /// Formats the `node.id` of each broker as a list such as `1,2,3`.
    pub(crate) fn ids(&self, brokers: &[BrokerId]) -> String {
        joined(brokers.iter().map(|broker| self.id(*broker)), ",")
    }

    /// The registered broker with that `node.id`.
    pub(crate) fn registered(&self, id: i64) -> Option<BrokerId> {
        self.image()
            .brokers
            .keys()
            .copied()
            .find(|broker| i64::from(self.id(*broker)) == id)
    }

    /// Returns the unfenced brokers, which are the ones advertised to clients.
    pub(crate) fn unfenced(&self) -> Vec<BrokerId> {
        let brokers = self.image().brokers.iter().filter(|(_, state)| !state.fenced);
        brokers.map(|(broker, _)| *broker).collect()
    }

    /// Connects an admin client and authenticates it.
    pub(crate) fn connect(&mut self) -> Outcome {
        let option = self.options.among("command-config admin.config").pop();
        let properties = self.properties_in(option.unwrap_or_default())?;
        self.connect_as(ADMIN, "Failed to create new KafkaAdminClient")?;
        Ok(self
            .authenticate(&properties, ADMIN)
            .map_err(JavaException::in_future)?)
    }

    /// Connects to the first running server of `--bootstrap-server`, or else of `--bootstrap-controller`. `client` is
    /// the client's name in the log, and `failure` the message that its constructor throws.
    pub(crate) fn connect_as(&mut self, client: &str, failure: &str) -> Outcome {
        match self.options.value("bootstrap-server")? {
            Some(servers) => self.connect_to(&servers, BROKER_PORT, client, failure),
            None => self.connect_to(
                &self.options.text("bootstrap-controller")?,
                CONTROLLER_PORT,
                client,
                failure,
            ),
        }
    }

    /// Connects to the first running server in the comma-separated `servers`. `first_port` is the port of the first
    /// broker, or of the first controller. `client` names the client in the log, and `failure` is the message of the
    /// exception that wraps a bad address.
    pub(crate) fn connect_to(&mut self, servers: &str, first_port: u32, client: &str, failure: &str) -> Outcome {
        let fail =
            |message: &str| JavaException::config(message).wrapped_in(&JavaException::kafka("").class, Some(failure));
        // Resolve each server to a broker, paired with its address if that is a foreign one.
        let mut brokers = Vec::new();
        for server in servers.split(',').map(str::trim) {
            match resolve(server, first_port, self.location, self.world()) {
                Resolved::Own(broker) => brokers.push((broker, None)),
                // A foreign address, such as one from a tutorial, stands for one of our brokers.
                Resolved::Mapped(broker) => brokers.push((broker, Some(server))),
                Resolved::Unknown(host) => {
                    let message = format!(
                        "Couldn't resolve server {server} from bootstrap.servers as DNS resolution failed for {host}"
                    );
                    self.log("WARN", &message, "clients.ClientUtils");
                }
                Resolved::Invalid => {
                    self.note("An address is a host and a port, such as localhost:9092.");
                    return Err(fail(&format!("Invalid url in bootstrap.servers: {server}")).into());
                }
            }
        }

        let last_port = first_port + u32::from(self.world().setup().brokers) - 1;
        let address_hint = format!("The brokers of this run are at localhost:{first_port} to localhost:{last_port}.");
        if brokers.is_empty() {
            self.note(&address_hint);
            return Err(fail("No resolvable bootstrap urls given in bootstrap.servers").into());
        }

        // The log numbers the bootstrap servers -1, -2 and so on, because their node ids are not known yet.
        for ((broker, mapped_address), node) in brokers.into_iter().zip(1..) {
            let port = first_port + u32::from(broker.0) - 1;
            // A broker answers only if it runs and has received the cluster's metadata.
            let has_metadata = self
                .world()
                .running_broker(broker)
                .is_some_and(|broker| !broker.image().brokers.is_empty());
            if has_metadata {
                self.broker = broker;
                if let Some(server) = mapped_address {
                    let id = self.id(broker);
                    self.note(&format!("{server}{TAKEN_FOR}{id}, which is localhost:{port} here."));
                }
                return Ok(());
            }
            let message = format!(
                "[{client}] Connection to node -{node} (localhost/127.0.0.1:{port}) could not be established. Node \
                 may not be available."
            );
            self.log("WARN", &message, "clients.NetworkClient");
        }
        Err(Stop::Wait {
            why: format!("No broker answers there. {address_hint}"),
            call: "fetchMetadata",
        })
    }

    pub(crate) fn address(broker: BrokerId) -> String {
        format!("localhost:{}", BROKER_PORT + u32::from(broker.0) - 1)
    }

    /// Returns `Stop::Wait` unless a controller is active. `call` names the admin call that has to wait.
    pub(crate) fn need_controller(&self, call: &'static str) -> Outcome {
        let why = "No controller is active, so nothing can be changed.".to_owned();
        self.world()
            .active_controller()
            .map(|_| ())
            .ok_or(Stop::Wait { why, call })
    }

    /// The names of all topics that the user may describe, sorted.
    pub(crate) fn topics(&self) -> Vec<String> {
        sorted(
            self.image()
                .topics
                .values()
                .filter(|topic| self.may(AdminApi::DescribeTopics, &topic.name))
                .map(|topic| topic.name.to_string())
                .collect(),
        )
    }

    /// The partitions of a topic, ascending; none if it does not exist.
    pub(crate) fn partitions(&self, topic: &str) -> Vec<TopicPartition> {
        let count = self.image().topic(topic).map_or(0, |(_, state)| state.partitions);
        (0..count)
            .map(|index| TopicPartition::new(topic, index.into()))
            .collect()
    }

    pub(crate) fn state(&self, partition: &TopicPartition) -> Option<(PartitionId, &PartitionState)> {
        let id = self
            .image()
            .topic(&partition.topic)?
            .0
            .partition_at(partition.index.try_into().ok()?);
        Some((id, self.image().partitions.get(&id)?))
    }

    /// Returns the topic name and number of a partition, or `None` if its topic was deleted.
    pub(crate) fn name_of(&self, id: PartitionId) -> Option<TopicPartition> {
        Some(TopicPartition::new(
            &self.image().topics.get(&id.topic)?.name,
            id.index.into(),
        ))
    }

    /// Returns the leader replica of `partition`, or `Stop::Wait` while it has no running leader.
    pub(crate) fn leader(&self, partition: &TopicPartition) -> Outcome<&Replica> {
        let found = self
            .state(partition)
            .and_then(|(id, state)| self.world().running_broker(state.leader?)?.replica(id));
        found.filter(|replica| replica.is_leader()).ok_or_else(|| Stop::Wait {
            why: format!("{partition} has no leader that runs."),
            call: "listOffsets",
        })
    }

    /// Returns the leader's response to ListOffsets, or `None` if no record matches `spec`.
    pub(crate) fn list_offset(&self, partition: &TopicPartition, spec: OffsetSpec) -> Outcome<Option<Offset>> {
        match self
            .leader(partition)?
            .list_offset(spec, IsolationLevel::ReadUncommitted, self.world().now())
        {
            Ok(offset) => Ok(Some(offset).filter(|offset| *offset != UNKNOWN_OFFSET)),
            Err(_) => Err(Stop::Wait {
                why: format!("The new leader of {partition} does not know its high watermark yet."),
                call: "listOffsets",
            }),
        }
    }

    /// Makes a call of Kafka's admin client. The inner `Result` has Kafka's error code, and the outer one a failure of
    /// the simulator.
    pub(crate) fn try_admin(
        &mut self,
        call: AdminCall,
        resource: &str,
        value: Fields,
    ) -> Outcome<Result<(), ErrorCode>> {
        let resource = Resource(resource.to_owned());
        self.try_act(&Command::Admin { call, resource, value })
    }

    /// Makes a call of Kafka's admin client, and throws Kafka's error.
    pub(crate) fn admin(&mut self, call: AdminCall, resource: &str, value: Fields) -> Outcome {
        self.try_admin(call, resource, value)?
            .map_err(|error| JavaException::from_error(error).in_future().into())
    }

    /// Carries out an action on the run. The inner `Result` has Kafka's error code, and the outer one a failure of the
    /// simulator.
    pub(crate) fn try_act(&mut self, command: &Command) -> Outcome<Result<(), ErrorCode>> {
        // A command is "not done" if Kafka has refused it, or if it had no effect.
        let not_done_count = |world: &World| world.refused_requests() + world.actions_without_effect();
        let not_done_before = not_done_count(self.world());
        self.run.act(command.clone()).map_err(Stop::Unsupported)?;
        self.has_acted = true;

        // `last_not_done` may be left over from an earlier action, so it counts only if the number has grown.
        let world = self.world();
        let Some(last) = world
            .last_not_done()
            .filter(|last| not_done_count(world) > not_done_before && last.command == *command)
        else {
            return Ok(Ok(()));
        };
        match last.error {
            // `PolicyViolation` usually stands for a limit of the simulator, so it is reported as unsupported.
            Some(error) if error != ErrorCode::PolicyViolation => Ok(Err(error)),
            // A quota for a `client.id` that no client has is not an error: Kafka stores it for clients that come
            // later.
            None if last.why == World::NO_CLIENT_WITH_ID => {
                self.note("No client that this quota limits has this client.id now.");
                Ok(Ok(()))
            }
            // The tool itself reports which configs are not simulated.
            None if last.why == World::NOT_SIMULATED => Ok(Ok(())),
            None if last.is_stored => {
                self.note(&format!("The cluster stores this, but {}.", last.why));
                Ok(Ok(()))
            }
            _ => Err(Stop::Unsupported(format!("Nothing was done: {}.", last.why))),
        }
    }
}
