//! Finds the cause of a violation in a run. Lost records are explained in [`losses`], and late ones in
//! [`waits`](super::waits).

use super::arrivals::Arrivals;
use super::delivery_path::{DeliveryPath, read, the_group, the_topic};
use super::hint::{Cause, Hint};
use super::losses;
use super::playing::RunningTest;
use partitura_engine::apps::application::{Emit, FailurePolicy, Restore, StreamOperation, WorkerOrder};
use partitura_engine::apps::systems::ServiceWrites;
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::observe::Metric;
use partitura_engine::sim::Focus;
use partitura_lesson::challenge::{DatabaseNeed, ViolationKind};

/// Determines the cause of a violation from the state at the end of the run. Returns `None` if the records are only
/// delayed.
pub(super) fn of(flaw: ViolationKind, path: &DeliveryPath, end: &RunningTest, arrivals: &Arrivals) -> Option<Cause> {
    let setup = &path.design.setup;
    match flaw {
        ViolationKind::Lost => losses::cause(path, end, arrivals),
        ViolationKind::Invented => Some(match setup.systems.service_writes {
            ServiceWrites::KafkaOnly => Hint::Outbox.because("the service writes only events, and stores nothing"),
            _ => Hint::Outbox.because("the service has written the event, and has died before it wrote the row"),
        }),
        ViolationKind::Twice => Some(of_updates(path).unwrap_or_else(|| of_repeats(path))),
        ViolationKind::OutOfOrder => Some(of_disorder(path)),
        ViolationKind::Discarded => {
            let has_discarded =
                |focus: &&Focus| end.deliveries.discarded.iter().any(|(_, group)| *group == focus.group);
            let own = path.groups.iter().find(has_discarded)?.group();
            let group = own.name();
            let is_kafka_streams = own.application.stream.is_kafka_streams();
            let hint = if is_kafka_streams {
                Hint::StepDeadLetters
            } else {
                Hint::DeadLetters
            };
            Some(hint.because(format!("the group “{group}” skips a record that fails, and has no DLQ")))
        }
        ViolationKind::Late => None,
    }
}

/// Returns the cause of duplicates if a stream step emits window counts before they are final.
fn of_updates(path: &DeliveryPath) -> Option<Cause> {
    if !matches!(path.database.needs, DatabaseNeed::FinalCounts(_)) {
        return None;
    }
    // The last step with counts decides what reaches the database.
    let step = path
        .groups
        .iter()
        .rfind(|step| step.group().application.stream.has_counts())?;
    let stream = path.design.setup.stream_of(step.group);
    // Only Kafka Streams can hold a count back until its window closes. Hand-written code emits every update.
    if stream.emit != Emit::Updates && stream.is_kafka_streams() {
        return None;
    }
    Some(Hint::FinalCounts.because(format!(
        "{} writes the count of a window whenever it changes",
        the_group(*step)
    )))
}

/// Returns the cause of duplicates: what has repeated the records, and why that does harm.
fn of_repeats(path: &DeliveryPath) -> Cause {
    let setup = &path.design.setup;
    let is_count = |step: &Focus| step.group().application.stream.operation == StreamOperation::Count;
    let counting_step = path.groups.iter().position(is_count);
    if let Some(step) = counting_step.map(|index| path.groups[index]).filter(counts_again) {
        return Hint::ExactCount.because(format!(
            "{} has crashed between its changelog and its commit, and counts the same {} again",
            the_group(step),
            path.records()
        ));
    }

    // `suspects` are the groups that can have repeated a record, and `hint` is the remedy. A repeated total only
    // overwrites its row. So a total that is too high comes from a duplicate before the counting step.
    let (suspects, mut hint, harm) = match counting_step {
        Some(index) if path.database.needs == DatabaseNeed::Counts => (
            &path.groups[..index],
            Hint::Transactions,
            "the count cannot tell".to_owned(),
        ),
        _ => (
            &path.groups[..],
            Hint::Dedup,
            format!("{} does not recognise a duplicate", path.database.name),
        ),
    };
    let reads_aborted = |group: &&Focus| {
        let reads_uncommitted = !group.group().reads_committed();
        let mut writers = setup.writers_of(group.topic);
        let has_transactions = writers.any(|writer| setup.groups[writer].application.has_transactions());
        reads_uncommitted && has_transactions && read(**group, Metric::TRANSACTIONS_ABORTED) > 0
    };
    // Work that a stream step repeats after an abort is visible only to readers of aborted records. But no transaction
    // covers a database.
    let repeats_work = |focus: &&Focus| {
        let is_undone =
            focus.group().application.has_transactions() && focus.group().downstream.name != path.database.name;
        !is_undone && read(**focus, Metric::REDELIVERED) > 0
    };
    let at_source = |metric| path.topics.first().map_or(0, |source| read(*source, metric));
    // A group is listed once for each topic that it reads on the path.
    let has_two_routes = path.groups.windows(2).any(|pair| pair[0].group == pair[1].group);
    // Take the first explanation that fits. Among the groups, prefer the one nearest to the database.
    let repeated_by = if has_two_routes {
        hint = Hint::OneWay;
        "they come on several ways".to_owned()
    } else if setup.systems.service_writes == ServiceWrites::Outbox && at_source(Metric::EVENTS_REPEATED) > 0 {
        "Connect publishes events again after a crash".to_owned()
    } else if at_source(Metric::DUPLICATED) > 0 {
        hint = Hint::Idempotence;
        "producers without idempotence have sent them again".to_owned()
    } else if let Some(group) = suspects.iter().rfind(repeats_work) {
        format!("{} reads again what it had not committed", the_group(*group))
    } else if let Some(group) = path.groups.iter().rfind(reads_aborted) {
        format!("{} reads the records of an aborted transaction", the_group(*group))
    } else {
        "they come again".to_owned()
    };

    let writer = path.design.writer_of(path.database);
    let has_transactions = writer.is_some_and(|writer| setup.groups[writer].application.has_transactions());
    let remark = match has_transactions && hint == Hint::Dedup {
        true => "; a Kafka transaction does not cover a database",
        false => "",
    };
    hint.because(format!("{repeated_by}, and {harm}{remark}"))
}

/// Whether a stream step has restored counts that were ahead of its committed offsets, and so counts records twice.
fn counts_again(step: &Focus) -> bool {
    let application = &step.group().application;
    let has_changelog = matches!(application.stream.restore, Restore::Changelog | Restore::Internal);
    has_changelog && !application.has_transactions() && read(*step, Metric::MISCOUNTED) > 0
}

/// Returns the cause of records that arrive out of order.
fn of_disorder(path: &DeliveryPath) -> Cause {
    let subject = &path.design.challenge.subject;
    let records = path.records();
    let overtakes = |group: &&Focus| {
        let application = &group.group().application;
        let retries_out_of_order = application.policy == FailurePolicy::RetryTopics && !application.keep_order;
        retries_out_of_order && read(**group, Metric::FAILED_ATTEMPTS) > 0
    };
    let has_unordered_workers = |group: &&Focus| {
        let application = &group.group().application;
        application.workers > 1 && application.worker_order == WorkerOrder::None
    };
    let resends = |topic: &Focus| !topic.topic().producer.is_idempotent() && read(*topic, Metric::RETRIED) > 0;
    // Take the first explanation that fits. `KEYS_SPREAD` counts the subjects whose records are in several partitions.
    if let Some(topic) = path.topics.iter().find(|topic| read(**topic, Metric::KEYS_SPREAD) > 0) {
        let why = match path.design.setup.topics[path.design.source()].workload.key {
            KeyRule::None => "without a key".to_owned(),
            KeyRule::Salt { .. } | KeyRule::TimeSalt { .. } => "with a salt".to_owned(),
            KeyRule::Compound { .. } | KeyRule::PerSubject(_) => format!("with more than the {subject} in the key"),
            KeyRule::Subject => "with this partitioner".to_owned(),
        };
        let topic = the_topic(*topic);
        Hint::OneKey.because(format!(
            "{why}, the {records} of one {subject} are in several partitions of {topic}"
        ))
    } else if let Some(group) = path.groups.iter().find(overtakes) {
        let group = the_group(*group);
        Hint::KeepOrder.because(format!(
            "later {records} overtake one that waits in a retry topic of {group}"
        ))
    } else if let Some(group) = path.groups.iter().find(has_unordered_workers) {
        let group = the_group(*group);
        Hint::OrderedWorkers.because(format!(
            "the workers of {group} keep no order, so the {records} of one {subject} overtake each other"
        ))
    } else if path.topics.first().is_some_and(resends) {
        Hint::Idempotence.because("without idempotence, a batch that is sent again comes after the next one")
    } else {
        Hint::OneWay.because(format!("the {records} of one {subject} take different ways"))
    }
}
