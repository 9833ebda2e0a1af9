//! Finds why records never reach a database. The metrics at the end of the run show where they were lost, and the
//! settings of that component give the explanation.

use super::arrivals::Arrivals;
use super::delivery_path::{DeliveryPath, has_broken_record, read, the_group, the_topic};
use super::hint::{Cause, Hint};
use super::playing::RunningTest;
use super::retry_backoff::retry_waits;
use partitura_design_board::{PartId, PartKind};
use partitura_engine::apps::application::{Emit, FailurePolicy, Restore, StreamOperation};
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::observe::Metric;
use partitura_engine::setup::Commit;
use partitura_engine::sim::Focus;
use partitura_engine::wire::Acks;
use partitura_format::{counted, time_exact};
use partitura_lesson::challenge::DatabaseNeed;

/// Returns why records did not reach the database, or `None` if they are only delayed.
pub(super) fn cause(path: &DeliveryPath, end: &RunningTest, arrivals: &Arrivals) -> Option<Cause> {
    (of_shape(path, arrivals))
        .or_else(|| of_service(*path.topics.first()?))
        .or_else(|| path.topics.iter().find_map(|topic| of_replication(path, *topic)))
        .or_else(|| path.topics.iter().find_map(|topic| of_refusals(*topic)))
        .or_else(|| path.groups.iter().find_map(|group| of_failures(*group)))
        .or_else(|| path.groups.iter().find_map(|group| of_reading(path, *group, end)))
        .or_else(|| path.groups.iter().find_map(|group| of_counts(path, *group)))
}

/// Returns the cause of the loss if the design's topology cannot give the database what it needs.
fn of_shape(path: &DeliveryPath, arrivals: &Arrivals) -> Option<Cause> {
    let design = path.design;
    let database = path.database;
    let name = &database.name;
    let needs = database.needs.description(&design.challenge);
    let record = &design.challenge.record;
    let subject = &design.challenge.subject;
    let operation = |group: &Focus| group.group().application.stream.operation;
    let counting_steps = || {
        path.groups
            .iter()
            .filter(|group| operation(group) == StreamOperation::Count)
    };
    // A merge step adds up partial counts. That does not help if it writes the database itself, which then gets the
    // counts as the step reads them.
    let merges =
        |group: &Focus| operation(group) == StreamOperation::Merge && Some(group.group) != design.writer_of(database);
    let is_merged = path.groups.iter().any(merges);
    let is_salted = design.setup.topics[design.source()].workload.key.spreads();

    // The path may be interrupted, or deliver the wrong kind of records.
    if design.writer_of(database).is_none() {
        let id = PartId::new(PartKind::Database, name);
        return Some(Hint::Connect.because(match design.board.inputs(&id).next() {
            Some(group) => format!("the group “{}” writes “{name}”, but reads no topic", group.name),
            None => format!("no consumers write “{name}”"),
        }));
    }
    if path.groups.is_empty() {
        return Some(Hint::Connect.because(format!("no {record} reaches the topic that “{name}” is written from")));
    }
    if let Some(group) = path.groups.iter().find(|group| group.group().consumers == 0) {
        return Some(Hint::Connect.because(format!("{} has no consumers", the_group(*group))));
    }
    match (database.needs, design.gets_counts(database)) {
        (DatabaseNeed::Records, true) => {
            return Some(Hint::ReadRecords.because(format!("“{name}” gets counts, and it needs {needs}")));
        }
        (DatabaseNeed::FinalCounts(_), false) => {
            return Some(Hint::AddCount.because(format!("“{name}” gets {record}s, and it needs {needs}")));
        }
        _ => {}
    }

    // Otherwise a stream step may count wrongly. An incomplete record is one without a key or a value.
    if let Some(step) = path.groups.iter().find(|group| group.stream().incomplete > 0) {
        let step = the_group(*step);
        Some(Hint::CountByKey.because(format!(
            "they have no key, and Kafka Streams drops such records in {step}"
        )))
    } else if let Some(step) = counting_steps().find(|step| design.has_counts(step.topic)) {
        Some(Hint::Merge.because(format!("{} counts counts, and no {record}s", the_group(*step))))
    } else if is_merged {
        // The causes below are partial counts, and a merge step adds these up.
        None
    } else if arrivals.has_other_rows && is_salted {
        // The database has got rows for the salted keys, instead of one for each subject.
        Some(Hint::Merge.because(format!(
            "each {subject} has several keys, and no step merges their counts"
        )))
    } else {
        let step = the_group(*counting_steps().find(|step| read(**step, Metric::KEYS_SPREAD) > 0)?);
        Some(Hint::Merge.because(format!(
            "{step} counts one {subject} in several partitions, and no step merges these counts"
        )))
    }
}

/// Returns the cause of the loss if a service without an outbox has stored rows whose events never reached Kafka.
fn of_service(source: Focus) -> Option<Cause> {
    let is_direct = source.service().is_some() && source.connect().is_none();
    let is_available = read(source, Metric::OFFLINE) + read(source, Metric::UNDER_MIN_ISR) == 0;
    (is_direct && is_available && read(source, Metric::ONLY_IN_DATABASE) > read(source, Metric::LOST))
        .then(|| Hint::Outbox.because("the service has written the row, and the event has never followed"))
}

/// Returns the cause if a broker failure has made the topic lose records or stop accepting writes.
fn of_replication(path: &DeliveryPath, focus: Focus) -> Option<Cause> {
    let topic = the_topic(focus);
    let setup = focus.topic();
    let view = focus.view();
    let offline = view.partitions.iter().find(|row| row.offline);
    let min_insync = path.design.min_replicas(focus.topic);
    let acks = path.design.acks(focus.topic);
    let has_lost = read(focus, Metric::LOST) > 0;
    if setup.replication_factor == 1 && (has_lost || offline.is_some()) {
        Some(Hint::MoreReplicas.because(format!("{topic} has one replica, and its broker is gone")))
    } else if let Some(row) = offline.filter(|row| !row.replicas.iter().any(|id| focus.is_running((*id).into()))) {
        Some(Hint::MoreReplicas.because(format!(
            "each broker with a replica of P{} of {topic} is gone",
            row.index
        )))
    } else if offline.is_some() || (has_lost && acks == Acks::All) {
        // Writes were acknowledged while the ISR was too small, so the surviving replicas do not have them.
        Some(Hint::HigherMinimum.because(format!(
            "with min.insync.replicas={min_insync}, {topic} took writes that are on none of the brokers that are left"
        )))
    } else if has_lost && acks == Acks::Leader {
        Some(Hint::AcksAll.because("with acks=1, the leader had acknowledged what its followers did not have"))
    } else if has_lost {
        Some(Hint::AcksAll.because("with acks=0, the producers do not learn that a write has failed"))
    } else {
        // Nothing is lost or offline, but the topic may refuse writes.
        let left = view.partitions.iter().find(|row| row.under_min_isr)?.isr.len();
        Some(Hint::SpareReplica.because(format!(
            "{topic} takes no writes, because they need {min_insync} replicas (min.insync.replicas), and it has {left} left"
        )))
    }
}

/// Returns the cause of the loss if writes to the topic were refused.
fn of_refusals(focus: Focus) -> Option<Cause> {
    let refused = read(focus, Metric::REFUSED);
    if refused == 0 {
        return None;
    }
    let setup = focus.topic();
    Some(if setup.log.cleanup.compact && setup.workload.key == KeyRule::None {
        Hint::NoCompaction.because(format!(
            "{} is compacted, and refuses records without a key",
            the_topic(focus)
        ))
    } else {
        Hint::PatientProducers.because(format!("the producers have given up on {}", counted(refused, "write")))
    })
}

/// Returns the cause of the loss if the group has given up on records that failed.
fn of_failures(focus: Focus) -> Option<Cause> {
    let group = the_group(focus);
    // Giving up on the poison pill is no loss.
    let poison_pills = u64::from(has_broken_record(focus.world()));
    let application = &focus.group().application;
    let waits_us: u64 = retry_waits(application).iter().sum();
    let gives_up = format!("{group} gives up after {} of retries", time_exact(waits_us));
    // Kafka Streams does not wait for the end of an outage, so the advice is to write with a plain consumer.
    let hint = if application.stream.is_kafka_streams() {
        Hint::PlainWriter
    } else {
        Hint::WaitOut
    };

    let mut ended_nodes = focus.fatal_errors().iter().map(|errors| errors.node);
    if ended_nodes.any(|node| focus.application_of(node) == Some(focus.group)) {
        let attempts = read(focus, Metric::PROCESSED) + read(focus, Metric::FAILED_ATTEMPTS);
        Some(if attempts == 0 {
            // A new group has no committed offset, which is an error with `auto.offset.reset=none`.
            Hint::FromEarliest.because(format!("{group} ends with an error before it has read anything"))
        } else if poison_pills > 0 {
            Hint::StepDeadLetters.because(format!("{group} ends at a record that it cannot process"))
        } else {
            Hint::PlainWriter.because(format!("{group} ends with an error"))
        })
    } else if read(focus, Metric::DEAD_LETTERS) > poison_pills {
        Some(hint.because(format!("{gives_up}, and they end in the DLQ")))
    } else if read(focus, Metric::SKIPPED) <= poison_pills {
        None
    } else if waits_us > 0 {
        Some(hint.because(format!("{gives_up}, and skips them")))
    } else {
        Some(hint.because(format!("{group} skips each record that fails")))
    }
}

/// Returns the cause of the loss if the group never received the records, or never finished processing them.
fn of_reading(path: &DeliveryPath, focus: Focus, end: &RunningTest) -> Option<Cause> {
    let group = the_group(focus);
    let topic = the_topic(focus);
    let setup = focus.group();
    // Compaction does not harm a topic of counts, because only the last count of a key matters.
    let is_compacted = focus.topic().log.cleanup.compact && !path.design.has_counts(focus.topic);
    // Offsets were passed over: because retention has deleted them or, if no log start has moved, by a reset.
    if read(focus, Metric::DELETED_UNREAD) + read(focus, Metric::SKIPPED_BY_RESET) > 0 {
        let has_log_start_moved = (0..focus.topic().partitions).any(|index| {
            let leader = focus.leader_of(index);
            leader.is_some_and(|leader| leader.log().start() > 0)
        });
        let never_gives_up = setup.application.policy == FailurePolicy::Stop && setup.application.retries_poison;
        Some(match has_log_start_moved {
            true if never_gives_up && has_broken_record(focus.world()) => Hint::TellPoison.because(format!(
                "{group} tries the broken {} again until the retention of {topic} deletes it, and them",
                path.design.challenge.record
            )),
            true => Hint::LongerRetention.because(format!(
                "the retention of {topic} has deleted them before {group} read them"
            )),
            false => Hint::FromEarliest.because(format!(
                "{group} had no committed offset, and has started behind them (auto.offset.reset)"
            )),
        })
    } else if is_compacted
        && read(focus, Metric::STORED) < read(focus, Metric::SENT) + read(focus, Metric::WRITTEN_BY_APPLICATIONS)
    {
        // The topic holds fewer records than producers and applications have written, so compaction has removed some.
        let challenge = &path.design.challenge;
        let record = &challenge.record;
        let subject = &challenge.subject;
        Some(Hint::NoCompaction.because(format!(
            "{topic} is compacted, and keeps only the last {record} of each {subject}"
        )))
    } else if setup.commits_before_processing() && end.has_restarted(focus.group) {
        Some(Hint::CommitAfter.because(format!("{group} commits before the work, and has crashed in it")))
    } else if setup.application.workers > 1 && setup.commit() == Commit::Auto && end.has_restarted(focus.group) {
        Some(Hint::CommitFinished.because(format!(
            "with enable.auto.commit, {group} has committed what its workers had not finished, and has crashed"
        )))
    } else {
        (read(focus, Metric::LOST_BY_GROUP) > 0)
            .then(|| Hint::CommitAfter.because(format!("{group} has committed past records that it had not processed")))
    }
}

/// Returns the cause of the loss if a stream step received the records but left them out of its counts.
fn of_counts(path: &DeliveryPath, focus: Focus) -> Option<Cause> {
    let group = the_group(focus);
    let stream = &focus.group().application.stream;
    let workload = &path.design.setup.topics[path.design.source()].workload;
    let late = time_exact(workload.late_us);
    let grace = time_exact(stream.grace_us);
    // Late records are those that the step has dropped, because their window had closed.
    let has_no_late_records = read(focus, Metric::LATE_RECORDS) == 0;
    if has_no_late_records && stream.emit == Emit::OnWindowClose && stream.cache_bytes == 0 {
        // This strategy reads the final counts from the store, where a window can expire before it is read.
        Some(Hint::Suppress.because(format!(
            "without a cache, {group} forgets some windows before it sees them closed"
        )))
    } else if has_no_late_records {
        // If a step restores its state, its counts are only late, not wrong.
        let is_wrong = stream.has_counts() && stream.restore == Restore::None && read(focus, Metric::MISCOUNTED) > 0;
        is_wrong.then(|| Hint::Restore.because(format!("{group} has not got its counts back after a rebalance")))
    } else if workload.late_percent > 0 && workload.late_us > stream.grace_us {
        Some(Hint::LongerGrace.because(format!(
            "some come {late} late, and the windows of {group} wait only {grace}"
        )))
    } else {
        Some(Hint::LongerGrace.because(format!(
            "newer {} have overtaken them on the way, and the windows of {group} wait only {grace}",
            path.records()
        )))
    }
}
