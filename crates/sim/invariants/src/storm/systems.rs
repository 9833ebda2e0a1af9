//! The systems around Kafka in a storm: a service with its database, a stream application, other brokers, a second
//! region, or an operator. Drawn from a random stream of its own, so that the rest of the storm does not change.

use super::applications::consumers;
use super::draw::StormRng;
use super::logs::add_topic;
use super::topics::set;
use partitura_engine::base::{Micros, NodeId, System};
use partitura_engine::command::ProcessFault;
use partitura_engine::setup::{Setting, Setup, parse_action};
use partitura_engine::sim::Command;

/// The percentage of storms (random fault runs) that include a system around Kafka, such as a stream application.
const PERCENT: u32 = 40;
/// The topic of the external system. `GROUP` reads it.
const TOPIC: &str = "bookings";
const GROUP: &str = "tickets";
const TABLE: &str = "venues";
const CHANGELOG: &str = "tickets-changelog";

/// A function that sets up one kind of external system and returns its possible faults. Each fault is an action,
/// followed by a space and the action that ends it, if any.
type Kind = fn(&mut Setup, &mut StormRng) -> Vec<String>;

/// Adds one of the systems around Kafka to some storms, and its faults before `calm_us`, when all faults end.
pub(super) fn add(setup: &mut Setup, calm_us: Micros, faults: &mut Vec<(Micros, Command)>) {
    let mut draw = StormRng::named(setup.seed, "storm systems");
    if !draw.percent(PERCENT) {
        return;
    }
    // Each of these adds a system, and returns its possible faults. A repeated one is twice as likely.
    let kinds: [Kind; 7] = [service, service, stream, stream, other_brokers, regions, operator];
    let possible_faults = draw.one_of(&kinds)(setup, &mut draw);
    for _ in 0..draw.small(1, 5) {
        let at = draw.between(3_000_000, calm_us - 3_000_000);
        let actions = draw.one_of(&possible_faults);
        // A fault is an action, optionally followed by the one that ends it: `crash:c1 start:c1`.
        for (action, at) in actions.split(' ').zip([at, at + draw.millis(100, 2_900)]) {
            faults.push((at, parse_action(action).expect("invariant storm-has-valid-actions")));
        }
    }
    faults.sort_by_key(|(at, _)| *at);
}

/// Returns the extra time that this storm gets to recover: Pulsar's clients need 51 s to find a new broker.
pub(super) fn extra_patience_us(setup: &Setup) -> Micros {
    if setup.systems.has(System::Pulsar) {
        51_000_000
    } else {
        0
    }
}

/// Returns the commands that start the external systems again, and stop the requests to the service.
pub(super) fn relief(setup: &Setup) -> impl Iterator<Item = Command> {
    let systems = [System::Service, System::Connect, System::Registry].into_iter();
    let starts = systems
        .filter(|system| setup.systems.has(*system))
        .map(|system| Command::Process {
            node: NodeId::System(system),
            fault: ProcessFault::Start,
        });
    starts.chain(setup.systems.has(System::Service).then_some(Command::ServiceRate(0)))
}

pub(super) fn set_for_run(setup: &mut Setup, setting: &str, value: &impl ToString) {
    let setting = Setting::named(setting).expect("invariant storm-knows-its-settings");
    let applied = setting.apply(&value.to_string(), setup);
    applied.expect("invariant storm-is-within-the-settings");
}

/// Adds the comma-separated `topics`, which keep all their records, and a group that reads them and skips none. Returns
/// the possible faults of one of the group's consumers, each as an action and the action that ends it.
fn topic_and_group(topics: &str, setup: &mut Setup, draw: &mut StormRng) -> Vec<String> {
    // Consumers are numbered across all groups, so those of the new group come after the existing ones.
    let first = consumers(setup) + 1;
    for topic in topics.split(',') {
        add_topic(topic, setup, draw);
        set(setup, topic, "transactional.id", &"");
        set(setup, topic, "cleanup.policy", &"delete");
        set(setup, topic, "retention.ms", &-1);
        set(setup, topic, "retention.bytes", &-1);
    }
    setup.groups.add(GROUP, draw.small(1, 2));
    set(setup, GROUP, "group.topics", &topics);
    set(setup, GROUP, "failure.policy", &"in-place");
    set(setup, GROUP, "dead.letters", &"off");
    set(setup, GROUP, "commit", &draw.one_of(&["each-poll", "each-record"]));
    set(setup, GROUP, "enable.auto.commit", &false);
    set(setup, GROUP, "order.repair", &"off");
    set(setup, GROUP, "auto.offset.reset", &"earliest");
    set(setup, GROUP, "max.poll.records", &draw.one_of(&[5, 10]));
    let consumer = draw.small(first, consumers(setup));
    vec![
        format!("crash:c{consumer} start:c{consumer}"),
        format!("pause:c{consumer} resume:c{consumer}"),
    ]
}

/// Adds a service that writes to its database and to a topic. Returns its possible faults.
fn service(setup: &mut Setup, draw: &mut StormRng) -> Vec<String> {
    let mut possible_faults = topic_and_group(TOPIC, setup, draw);
    set(setup, TOPIC, "rate", &0);
    set_for_run(setup, "service.topic", &TOPIC);
    set_for_run(setup, "service.rate", &draw.one_of(&[2, 10]));
    let writes = draw.one_of(&["database-first", "kafka-first", "outbox", "outbox", "kafka-only"]);
    set_for_run(setup, "service.writes", &writes);
    set_for_run(setup, "offset.flush.interval.ms", &draw.between(500, 5_000));
    if writes != "outbox" && draw.percent(50) {
        set_for_run(setup, "schema.registry", &"on");
        possible_faults.extend(["optional-field", "required-field"].map(|new| format!("service.schema:{new}")));
    }
    // Separate random streams, so that these choices do not shift those of `draw`.
    let mut workers = StormRng::named(setup.seed, "storm connect workers");
    // Kafka Connect publishes the rows of the outbox.
    if writes == "outbox" && workers.percent(50) {
        set_for_run(setup, "connect.workers", &"several");
        set_for_run(setup, "scheduled.rebalance.max.delay.ms", &workers.between(0, 3_000));
        possible_faults.push("stop:connect start:connect".to_owned());
    }
    if writes == "outbox" && StormRng::named(setup.seed, "storm outbox rows").percent(50) {
        set_for_run(setup, "outbox.rows", &"deleted");
    }
    // The service crashes after the first write of its next request.
    possible_faults.push("crash-between start:service".to_owned());
    let systems = [System::Service, System::Database, System::Connect, System::Registry];
    for name in systems
        .into_iter()
        .filter(|system| setup.systems.has(*system))
        .map(System::name)
    {
        possible_faults.extend([
            format!("crash:{name} start:{name}"),
            format!("pause:{name} resume:{name}"),
        ]);
    }
    possible_faults
}

/// Adds a stream application that counts or joins records. Returns its possible faults.
fn stream(setup: &mut Setup, draw: &mut StormRng) -> Vec<String> {
    // A separate random stream, so that these choices do not shift those of `draw`.
    let mut own_draw = StormRng::named(setup.seed, "storm stream operations");
    if own_draw.percent(20) {
        return join(setup, draw);
    }
    let first_consumer = consumers(setup) + 1;
    let mut possible_faults = topic_and_group(TOPIC, setup, draw);
    set(setup, GROUP, "stream.operation", &"count");
    set(setup, GROUP, "restore.ms", &draw.one_of(&[0, 5]));
    draw_kafka_streams(setup);
    if draw.percent(70) {
        super::logs::brokers(setup, draw);
        // The application keeps its counts in a compacted changelog.
        add_topic(CHANGELOG, setup, draw);
        same_partitions(CHANGELOG, setup);
        set(setup, CHANGELOG, "cleanup.policy", &"compact");
        set(setup, CHANGELOG, "segment.ms", &draw.between(300, 4_000));
        set(
            setup,
            GROUP,
            "state.restore",
            &own_draw.one_of(&["changelog", "internal"]),
        );
        set(setup, GROUP, "output.topic", &CHANGELOG);
        let guarantee = draw.one_of(&["exactly_once_v2", "exactly_once_v2", "at_least_once"]);
        set(setup, GROUP, "processing.guarantee", &guarantee);
        possible_faults.push(format!("crash-after:c{first_consumer}:send start:c{first_consumer}"));
    } else if own_draw.percent(50) {
        // No window closes, so each record must be counted.
        set(setup, GROUP, "window.size.ms", &own_draw.between(500, 5_000));
        set(setup, GROUP, "window.grace.ms", &3_600_000);
    }
    possible_faults
}

/// Adds a stream-table join, whose tasks wait for data in both input partitions and must still catch up. Returns its
/// possible faults.
fn join(setup: &mut Setup, draw: &mut StormRng) -> Vec<String> {
    let possible_faults = topic_and_group(&format!("{TOPIC},{TABLE}"), setup, draw);
    same_partitions(TABLE, setup);
    set(setup, TABLE, "rate", &draw.one_of(&[0, 2]));
    set(setup, GROUP, "stream.operation", &"join");
    set(setup, GROUP, "join.table", &TABLE);
    if draw_kafka_streams(setup) {
        set(setup, GROUP, "max.task.idle.ms", &draw.one_of(&[-1, 0, 0, 500]));
    }
    possible_faults
}

/// Decides whether the stream application uses Kafka Streams, as most do, and returns `true` if so. The application
/// then commits often, so that no lag is left when the storm is over.
fn draw_kafka_streams(setup: &mut Setup) -> bool {
    let mut draw = StormRng::named(setup.seed, "storm kafka streams");
    if draw.percent(25) {
        set(setup, GROUP, "kafka.streams", &false);
        return false;
    }
    set(setup, GROUP, "commit.interval.ms", &draw.one_of(&[0, 100, 500, 2_000]));
    set(
        setup,
        GROUP,
        "statestore.cache.max.bytes",
        &draw.one_of(&[0, 200, 10 * 1024 * 1024]),
    );
    set(setup, GROUP, "leave.group.on.close", &draw.percent(50));
    true
}

/// Gives `topic` as many partitions as [`TOPIC`], and no traffic of its own.
fn same_partitions(topic: &str, setup: &mut Setup) {
    let partitions = setup
        .find_topic(TOPIC)
        .map_or(1, |topic| setup.topics[topic].partitions);
    set(setup, topic, "partitions", &partitions);
    set(setup, topic, "rate", &0);
}

/// Adds RabbitMQ, SQS and Pulsar, which get the records of the storm's main topic and the faults of its consumers.
/// Returns their own possible faults.
fn other_brokers(setup: &mut Setup, draw: &mut StormRng) -> Vec<String> {
    set_for_run(setup, "rabbitmq.queue", &"on");
    set_for_run(setup, "rabbitmq.prefetch", &draw.one_of(&[0, 1, 10]));
    set_for_run(setup, "rabbitmq.priority.key", &draw.one_of(&["", "key-1"]));
    let (queue_type, argument, value) = draw.one_of(&[
        ("classic", "rabbitmq.max.priority", 0),
        ("classic", "rabbitmq.max.priority", 5),
        ("quorum", "rabbitmq.delivery.limit", 20),
        ("quorum", "rabbitmq.delivery.limit", -1),
    ]);
    set_for_run(setup, "rabbitmq.type", &queue_type);
    set_for_run(setup, argument, &value);
    set_for_run(setup, "sqs.queue", &draw.one_of(&["standard", "fifo"]));
    set_for_run(setup, "sqs.visibility.timeout.ms", &draw.between(1_000, 3_000));
    set_for_run(setup, "sqs.max.receive.count", &draw.one_of(&[0, 3]));
    let subscription = draw.one_of(&["exclusive", "failover", "shared", "key_shared"]);
    set_for_run(setup, "pulsar.subscription", &subscription);
    set_for_run(setup, "pulsar.negative.ack.delay.ms", &draw.between(500, 3_000));
    set_for_run(setup, "pulsar.receiver.queue.size", &draw.one_of(&[1, 10, 1_000]));
    set_for_run(setup, "delivery.delay.ms", &draw.one_of(&[0, 0, 1_000]));
    vec!["crash:pulsar".to_owned(), "heal".to_owned()]
}

/// Adds a second region, with mirroring in both directions. Returns its possible faults.
fn regions(setup: &mut Setup, draw: &mut StormRng) -> Vec<String> {
    let remote_topic = format!("west.{TOPIC}");
    let mut possible_faults = topic_and_group(&format!("{TOPIC},{remote_topic}"), setup, draw);
    same_partitions(&remote_topic, setup);
    set_for_run(setup, "mirror.topic", &TOPIC);
    set_for_run(setup, "mirror.direction", &"both-ways");
    set_for_run(setup, "offset.flush.interval.ms", &draw.between(500, 5_000));
    set_for_run(setup, "sync.group.offsets.enabled", &true);
    set_for_run(setup, "sync.group.offsets.interval.seconds", &draw.between(1, 3));
    set_for_run(setup, "offset.lag.max", &draw.one_of(&[0, 10, 100]));
    // A separate random stream, so that these choices do not shift those of `draw`.
    let mut timers = StormRng::named(setup.seed, "storm mirror timers");
    for interval in [
        "emit.checkpoints",
        "refresh.groups",
        "refresh.topics",
        "sync.topic.configs",
    ] {
        set_for_run(setup, &format!("{interval}.interval.seconds"), &timers.between(1, 5));
    }
    let faults = [
        "crash:mirror start:mirror",
        "region:west:down region:west:up",
        "failover:west failover:east",
    ];
    possible_faults.extend(faults.map(str::to_owned));
    possible_faults
}

fn operator(setup: &mut Setup, draw: &mut StormRng) -> Vec<String> {
    set_for_run(setup, "alerts", &"on");
    set_for_run(
        setup,
        "restart.order",
        &draw.one_of(&["wait-for-isr", "wait-for-isr", "no-wait", "all-at-once"]),
    );
    set_for_run(setup, "restart.down.ms", &draw.between(0, 2_000));
    vec!["rolling-restart".to_owned(), "upgrade".to_owned()]
}
