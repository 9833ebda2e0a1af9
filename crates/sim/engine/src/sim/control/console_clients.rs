//! The processes of `kafka-console-producer` and `kafka-console-consumer`.

use crate::apps::consumer_app::{ConsoleConsumerOptions, ConsumerApp, ConsumerAppConfig};
use crate::apps::systems::{ConsoleProducer, SystemClient, SystemNode};
use crate::assignor::Strategy;
use crate::base::{ErrorCode, EventId, GroupIndex, NodeId, Offset, Random, System, TopicIndex};
use crate::client::consumer::{Consumer, ConsumerConfig, Protocol};
use crate::client::producer::ProducerConfig;
use crate::client::producer::partitioner_class::{NamedPartitioner, PartitionerClass};
use crate::command::Fields;
use crate::log::{Codec, Record};
use crate::node::Ctx;
use crate::setup::Limits;
use crate::sim::event_loop::queue::QueuedEvent;
use crate::sim::start::bootstrap;
use crate::sim::{Node, World};
use crate::wire::{Acks, Credentials, IsolationLevel, Login, OffsetSpec, Proof, SeekTo};
use std::sync::Arc;

const CONSOLE: NodeId = NodeId::System(System::Console);
/// The longest timeout: one day. Longer ones are clamped, so that sums of times cannot overflow.
const LONGEST_MS: u64 = 86_400_000;

/// Sets `time_us` from the field `name`, which is in milliseconds. Does nothing if the field is no number.
pub(super) fn set_time(fields: &Fields, name: &str, time_us: &mut u64, min_ms: u64) {
    if let Some(ms) = fields.number(name) {
        *time_us = ms.clamp(min_ms, LONGEST_MS) * 1_000;
    }
}

fn set_count(fields: &Fields, name: &str, count: &mut u32, min: u64) {
    if let Some(number) = fields.number(name) {
        *count = number.clamp(min, i32::MAX as u64) as u32;
    }
}

/// Applies the producer properties in `fields` that the simulation supports to `config`.
pub(super) fn set_producer_properties(config: &mut ProducerConfig, fields: &Fields) {
    config.acks = match fields.get("acks") {
        Some("0") => Acks::None,
        Some("1") => Acks::Leader,
        _ => Acks::All,
    };
    let is_chosen = |codec: &Codec| fields.get("compression.type") == Some(codec.name());
    config.compression = Codec::ALL.into_iter().find(is_chosen).unwrap_or_default();
    config.enable_idempotence = fields.get("enable.idempotence") != Some("false");
    // Kafka 4.4 comes with no other partitioner.
    if fields.get("partitioner.class").is_some() {
        config.partitioners = vec![PartitionerClass::Named(NamedPartitioner::ROUND_ROBIN)];
    }
    if let Some(id) = fields.get("client.id") {
        config.client_id = id.into();
    }
    // The last argument is the lowest value allowed. Lower ones are raised to it.
    set_time(fields, "linger.ms", &mut config.linger_us, 0);
    set_time(fields, "request.timeout.ms", &mut config.request_timeout_us, 1);
    // This one stays `None` unless it is given. The 0 is a placeholder that `set_time` overwrites.
    if fields.number("delivery.timeout.ms").is_some() {
        set_time(fields, "delivery.timeout.ms", config.delivery_timeout_us.insert(0), 1);
    }
    set_time(fields, "retry.backoff.ms", &mut config.retry_backoff_us, 1);
    set_time(fields, "max.block.ms", &mut config.max_block_us, 0);
    set_count(fields, "retries", &mut config.retries, 0);
    set_count(fields, "batch.size", &mut config.batch_size, 0);
    set_count(fields, "max.request.size", &mut config.max_request_size, 1);
    set_count(
        fields,
        "max.in.flight.requests.per.connection",
        &mut config.max_in_flight,
        1,
    );
    config.buffer_memory = fields.number("buffer.memory").unwrap_or(config.buffer_memory);
}

impl World {
    /// The console producer, while it is open.
    #[must_use]
    pub fn console_producer(&self) -> Option<&ConsoleProducer> {
        match self.system(System::Console)? {
            SystemNode::Console(node) => Some(node),
            _ => None,
        }
    }

    /// The number of consumers that were ever started, which is also the number of the newest one.
    #[must_use]
    pub fn consumer_count(&self) -> usize {
        self.nodes.consumers.len()
    }

    /// Returns the login of a console client. `sasl.username` authenticates with the usual password. For
    /// `signed.in.as`, the tool has already checked the password, so that no link to the run contains it. Without
    /// either field, returns `None`: the client acts as the operator.
    pub(super) fn console_login(&self, fields: &Fields) -> Option<Arc<Login>> {
        let Some(user) = fields.get("signed.in.as") else {
            return self.setup.login(fields.get("sasl.username")?, Credentials::Valid);
        };
        let user = user.into();
        let proof = Proof::Checked;
        self.setup.broker.is_secured.then(|| Arc::new(Login { user, proof }))
    }

    /// Starts a producer with the tool's defaults (`ConsoleProducer.ConsoleProducerOptions`) and these properties.
    pub(crate) fn open_console_producer(
        &mut self,
        topic: &str,
        fields: &Fields,
        cause: EventId,
    ) -> Result<(), ErrorCode> {
        let mut config = ProducerConfig::new(topic);
        config.linger_us = 1_000_000;
        config.request_timeout_us = 1_500_000;
        config.retries = 3;
        config.client_id = "console-producer".into();
        set_producer_properties(&mut config, fields);
        config.login = self.console_login(fields);
        self.start_console(config, cause);
        Ok(())
    }

    /// `Admin.fenceProducers`: ends the open transaction of that id, and raises its epoch.
    pub(crate) fn fence_producer(&mut self, id: &str, cause: EventId) -> Result<(), ErrorCode> {
        let mut config = ProducerConfig::new(&self.setup.topics[0].name);
        config.transactional_id = id.into();
        config.transaction_timeout_us = 30_000_000;
        self.start_console(config, cause);
        self.visit_console(cause, &mut ConsoleProducer::fence);
        Ok(())
    }

    pub(super) fn start_console(&mut self, config: ProducerConfig, cause: EventId) {
        let client = SystemClient {
            config: Arc::new(config),
            bootstrap: bootstrap(&self.setup),
        };
        _ = self.close_console_producer();
        let random = Random::named(self.setup.seed, &format!("console {cause}"));
        let node = SystemNode::Console(Box::new(ConsoleProducer::new(&client)));
        self.nodes.systems.push((System::Console, node, random));
        self.tell(CONSOLE, crate::node::Input::Start, cause);
    }

    /// Removes the console producer at once. Fails if none is open.
    pub(crate) fn close_console_producer(&mut self) -> Result<(), ErrorCode> {
        let was_open = self.console_producer().is_some();
        self.nodes.systems.retain(|(system, ..)| *system != System::Console);
        // Drop the pending messages and timers of this producer, or they would reach the next one.
        self.queue.retain(|due| match due {
            QueuedEvent::Message(parcel) => parcel.to != CONSOLE,
            QueuedEvent::Timer { node: to, .. } | QueuedEvent::LocalCall { to, .. } => *to != CONSOLE,
            _ => true,
        });
        if was_open {
            Ok(())
        } else {
            Err(ErrorCode::InvalidRequest)
        }
    }

    pub(super) fn visit_console(&mut self, cause: EventId, act: &mut dyn FnMut(&mut ConsoleProducer, &mut Ctx)) {
        self.visit(CONSOLE, cause, |node, _, ctx| {
            if let Node::System(SystemNode::Console(console)) = node {
                act(console, ctx);
            }
        });
    }

    /// Sends the records in `fields`, which are separated by the field `next`. A lone field `flush` ends the wait for
    /// `linger.ms` instead.
    pub(crate) fn produce_lines(&mut self, topic: &str, fields: &Fields, cause: EventId) -> Result<(), ErrorCode> {
        if fields.iter().eq([("flush", None)]) {
            self.visit_console(cause, &mut ConsoleProducer::flush);
            return Ok(());
        }
        let mut records = fields.0.split(|(name, _)| name == "next");
        records.try_for_each(|record| self.produce_line(topic, &Fields(record.to_vec()), cause))
    }

    /// Sends one record with the console producer, which is opened if needed. Without the field `value`, the record is
    /// a tombstone.
    fn produce_line(&mut self, topic: &str, fields: &Fields, cause: EventId) -> Result<(), ErrorCode> {
        // The open producer may be for another topic, or be that of `kafka-producer-perf-test`.
        if self
            .console_producer()
            .is_none_or(|open| open.topic() != topic || open.test().is_some())
        {
            self.open_console_producer(topic, &Fields::default(), cause)?;
        }

        let key = fields.get("key");
        let value = fields.get("value");
        let headers = fields.get("headers");
        // Every record needs a subject, even without a key. This fails if the dictionary of texts is full.
        let subject = self
            .intern_key(key.unwrap_or("(no key)"))
            .ok_or(ErrorCode::PolicyViolation)?;
        let value_id = Arc::make_mut(&mut self.dictionary).value_with_headers(value, headers);
        let record = Record {
            key: key.map(|_| subject),
            subject,
            sequence: self.next_sequence(topic, subject, key.is_some()),
            value: value_id,
            value_bytes: (value.map_or(0, str::len) + headers.map_or(0, str::len)) as u32,
            timestamp_delta_us: 0,
        };
        let partition = fields.number("partition").map(|index| index as u16);
        self.visit_console(cause, &mut |console, ctx| console.send(record, partition, ctx));
        Ok(())
    }

    /// Starts a console consumer, which prints what it reads. It gets the next consumer number.
    pub(crate) fn open_console_consumer(
        &mut self,
        group: &str,
        fields: &Fields,
        cause: EventId,
    ) -> Result<(), ErrorCode> {
        // `PolicyViolation` stands for a limit of the simulator: too many consumers, or a full dictionary.
        let number = u8::try_from(self.consumer_count() + 1).map_err(|_| ErrorCode::PolicyViolation)?;
        let mut config = consumer_config(group, fields);
        config.login = self.console_login(fields);
        let first_topic = config.topics.first().and_then(|name| self.image().topic(name));
        let (first_topic, _) = first_topic.ok_or(ErrorCode::UnknownTopicOrPartition)?;
        // With `--partition`, the consumer reads that partition of its topic without joining the group.
        let assigned = fields.number("partition").map(|index| {
            let partition = index.min(u16::MAX.into()) as u16;
            let to = match (fields.number("offset"), fields.get("offset")) {
                (Some(offset), _) => SeekTo::Offset {
                    partition,
                    offset: Offset(offset),
                },
                (None, Some("earliest")) => SeekTo::Earliest,
                _ => SeekTo::Latest,
            };
            (first_topic.partition_at(partition), to)
        });
        // The group of the setup in which the picture shows the consumer, if there is one.
        let shown = if assigned.is_none() {
            self.group_to_show(&config)
        } else {
            None
        };
        let printing = Some(ConsoleConsumerOptions {
            max_messages: fields.number("max.messages").unwrap_or(u64::MAX),
            takes_whole_polls: fields.get("whole.polls") == Some("true"),
            assigned,
            is_counted: shown.is_some(),
        });

        let group_key = self.intern_key(group).ok_or(ErrorCode::PolicyViolation)?;
        self.trace.groups.add_consumer(group_key);
        // No group has the index `MAX_GROUPS`, so a consumer that is not shown counts for none.
        self.trace
            .statistics
            .add_consumer(shown.unwrap_or(GroupIndex(Limits::MAX_GROUPS)));

        let node = NodeId::Consumer(number);
        let consumer = Consumer::new(number, Arc::new(config), bootstrap(&self.setup));
        let app = ConsumerApp::new(
            Arc::new(ConsumerAppConfig {
                printing,
                ..ConsumerAppConfig::default()
            }),
            consumer,
        );
        self.nodes
            .consumers
            .push((app, Random::named(self.setup.seed, &node.to_string())));
        // A relay is the producer in a consumer's process. This process has none.
        self.nodes.relays.push(None);
        self.processes.add_consumer(vec![node]);
        // A console consumer is not one of its group's configured members, so the picture drops it when it has ended.
        self.retired.push(number);
        self.queue.push(self.now, QueuedEvent::Start { node, cause });
        Ok(())
    }

    /// Returns the index of the setup's group in which to show a console consumer. Creates a missing group only below
    /// two thirds of the limit of groups.
    fn group_to_show(&mut self, config: &ConsumerConfig) -> Option<GroupIndex> {
        let topics: Option<Vec<TopicIndex>> = config.topics.iter().map(|name| self.setup.find_topic(name)).collect();
        match (self.setup.find_group(&config.group), &topics?[..]) {
            (Some(group), topics) => (self.setup.topics_of(group) == topics).then_some(group),
            (None, [topic]) if self.setup.groups.len() < Limits::MAX_GROUPS * 2 / 3 => {
                self.find_or_create_group(&config.group, *topic).ok()
            }
            _ => None,
        }
    }
}

/// Builds the config of a console consumer in `group` from the properties in `fields` that the simulation supports.
fn consumer_config(group: &str, fields: &Fields) -> ConsumerConfig {
    let topics = fields
        .iter()
        .filter(|(name, _)| *name == "topic")
        .filter_map(|(_, value)| value);
    let mut config = ConsumerConfig {
        group: group.into(),
        client_id: fields.get("client.id").unwrap_or("console-consumer").into(),
        instance_id: fields.get("group.instance.id").unwrap_or_default().into(),
        numbers_instance_id: false, // The id is used as given, without the consumer's number.
        topics: topics.map(Into::into).collect(),
        auto_offset_reset: match fields.get("auto.offset.reset") {
            Some("earliest") => Some(OffsetSpec::Earliest),
            Some("none") => None,
            _ => Some(OffsetSpec::Latest),
        },
        ..ConsumerConfig::default()
    };
    if fields.get("group.protocol") == Some("consumer") {
        config.protocol = Protocol::Consumer;
    }
    if fields.get("isolation.level") == Some("read_committed") {
        config.isolation = IsolationLevel::ReadCommitted;
    }
    if let Some(names) = fields.get("partition.assignment.strategy") {
        config.strategies = names.split(',').filter_map(Strategy::named).collect();
    }
    // The console consumer never calls `commitSync()`, so it commits only with auto-commit.
    config.auto_commit = fields.get("enable.auto.commit") != Some("false");
    // The last argument is the lowest value allowed. Lower ones are raised to it.
    set_time(
        fields,
        "auto.commit.interval.ms",
        &mut config.auto_commit_interval_us,
        1,
    );
    set_time(fields, "session.timeout.ms", &mut config.session_timeout_us, 1);
    set_time(fields, "heartbeat.interval.ms", &mut config.heartbeat_interval_us, 1);
    set_time(fields, "fetch.max.wait.ms", &mut config.fetch_max_wait_us, 1);
    set_count(fields, "fetch.min.bytes", &mut config.fetch_min_bytes, 1);
    set_count(fields, "max.poll.records", &mut config.max_poll_records, 1);
    config
}
