//! Checks the contents of the applications' output topics after a storm.

use super::balance::may_reset_after_abort;
use super::converge::catch_up_waiver;
use super::retried::refuses_redrives;
use super::settled::has_consumer;
use crate::history::History;
use crate::invariant::exactly_once::{RecordId, results_of, waiver};
use crate::{Checker, Waiver};
use partitura_engine::apps::application::{ConsumerRole, FailurePolicy, StreamOperation};
use partitura_engine::apps::consumer_app::Windows;
use partitura_engine::base::{KeyId, NodeId, Offset};
use partitura_engine::log::{LogEntry, Timestamp};
use partitura_engine::setup::GroupSetup;
use partitura_engine::sim::Focus;
use std::collections::{BTreeMap, BTreeSet};

/// Record counts by window start and subject.
type Totals = BTreeMap<(Timestamp, KeyId), u32>;

/// The batches of a topic that are committed and not aborted.
fn batches<'h>(topic: &'h str, history: &'h History) -> impl Iterator<Item = &'h LogEntry> {
    history.topic(topic).flat_map(|(_, own)| {
        let all = own.committed_between(Offset::ZERO, Offset::MAX);
        all.filter(|entry| !own.removal().is_aborted(entry))
    })
}

/// Checks that an application that skips no record has written a result for each input record to each output topic,
/// under any processing guarantee. That includes records that went through its retry topics, and redriven dead letters.
/// With transactions, all outputs must have the same results. Returns a description of the first violation.
pub(super) fn unwritten(focus: Focus, checker: &Checker) -> Option<String> {
    let application = &focus.group().application;
    let history = checker.history();
    let setup = focus.setup();
    // Redeployments change the settings. Without a DLQ, every policy but `Stop` skips a record that keeps failing.
    let mut deployed = focus.group_so_far().map(|group| &group.application);
    let has_ever_skipped = deployed.any(|it| it.policy != FailurePolicy::Stop && !it.has_dead_letters());
    let has_read_committed = focus.group_so_far().any(GroupSetup::reads_committed);
    // The results of a stateful application do not correspond to single input records.
    if !application.has_output() || application.stream.is_stateful() || has_ever_skipped || !has_all_consumers(focus) {
        return None;
    }

    let inputs = || history.topic(&focus.topic().name);
    let first_waiver = inputs().find_map(|(id, _)| waiver(id, history, focus));
    // A retry group that starts at `latest` skips the records that came before its first position.
    let has_skipped_retries = application.retries_start_at_latest && focus.effects().skipped_by_reset > 0;
    let first_waiver = first_waiver
        .or((has_skipped_retries || may_reset_after_abort(focus, checker)).then_some(Waiver::Settings))
        .or_else(|| catch_up_waiver(focus, checker))
        .or_else(|| removal(focus, history));
    if !checker.count_unless_waived("results-are-complete", first_waiver) {
        return None;
    }

    // A record needs no result if it was deleted from a retry topic or the DLQ, or if it is too large to be redriven.
    let mut exempt = deleted_after_failure(focus, history);
    if refuses_redrives(focus) {
        let dlq = focus.topic_for(ConsumerRole::DeadLetter);
        let letters = batches(&dlq, history).flat_map(|entry| entry.batch.records());
        exempt.extend(letters.map(|record| (record.subject, record.sequence)));
    }

    let mut first_results = None;
    for output in setup.outputs_of(focus.group) {
        let group = focus.group().name();
        let topic = &setup.topics[output].name;
        let mut results: Vec<RecordId> = batches(topic, history)
            .flat_map(|entry| results_of(entry, output, focus))
            .collect();
        results.sort_unstable();
        // The input records that the group must have received.
        let read = inputs().flat_map(|(_, own)| {
            let all = own.committed_between(Offset::ZERO, Offset::MAX);
            let read = all.filter(move |entry| !(has_read_committed && own.removal().is_aborted(entry)));
            // Compaction may remove a record before the group gets to it.
            read.flat_map(LogEntry::records)
                .filter(move |(offset, _)| !own.may_have_removed(*offset, focus.now()))
        });
        let mut records = read.map(|(_, record)| (record.subject, record.sequence));
        if let Some((subject, sequence)) = records.find(|id| results.binary_search(id).is_err() && !exempt.contains(id))
        {
            let subject = focus.dictionary().key_text(subject);
            return Some(format!(
                "{group} has written no result of {subject}#{sequence} to {topic}"
            ));
        }
        // A transaction writes to all outputs or to none, so each must equal the first.
        if application.has_transactions() && *first_results.get_or_insert_with(|| results.clone()) != results {
            return Some(format!(
                "{group} has committed other results to {topic} than to its first output"
            ));
        }
    }
    None
}

/// Returns the records that retention or `delete-records` has removed from the group's retry topics or its DLQ. Their
/// originals are committed, so they may never get a result.
fn deleted_after_failure(focus: Focus, history: &History) -> BTreeSet<RecordId> {
    let mut deleted = BTreeSet::new();
    // A redeployment can have given up a retry topic since.
    for role in BTreeSet::from_iter(focus.group_so_far().flat_map(GroupSetup::side_roles)) {
        for (_, partition) in history.topic(&focus.topic_for(role)) {
            let end = partition.deleted_before();
            let records = partition
                .committed_between(Offset::ZERO, end)
                .flat_map(LogEntry::records);
            let removed = records.filter(|(offset, _)| *offset < end);
            deleted.extend(removed.map(|(_, record)| (record.subject, record.sequence)));
        }
    }
    deleted
}

/// Whether the group has a consumer for its topic, for each retry topic, and for its dead letters.
fn has_all_consumers(focus: Focus) -> bool {
    let runs = |role| {
        let group = focus.group().name_for(role);
        let mut apps = focus.world().consumer_apps_of(&group);
        apps.any(|(number, _)| focus.is_alive(NodeId::Consumer(number)))
    };
    has_consumer(Some(focus)) && focus.group().side_roles().into_iter().all(runs)
}

/// Returns the waiver that applies if the group's input or output topic was deleted, or if input records were deleted,
/// possibly before the group read them.
fn removal(focus: Focus, history: &History) -> Option<Waiver> {
    let names = [focus.topic().name.as_str()].into_iter();
    let mut topics = names.chain(focus.group().application.output_topics());
    let mut inputs = history.topic(&focus.topic().name);
    (topics.any(|topic| history.script().topic(topic).is_deleted))
        .then_some(Waiver::DeletedTopic)
        .or_else(|| {
            inputs
                .any(|(_, own)| own.deleted_before() > 0)
                .then_some(Waiver::Removed)
        })
}

/// Checks that an application that merges partial counts has the exact total of each subject and window, if the counts
/// are written in transactions and it reads only committed ones. With `exactly_once_v2`, its last results must equal
/// these totals, too. At-least-once guarantees nothing: a consumer that has lost its partition can write an older count
/// after a newer one. Returns a description of the violation.
pub(super) fn wrong_total(merge: Focus, checker: &Checker) -> Option<String> {
    let application = &merge.group().application;
    let history = checker.history();
    let setup = merge.setup();
    // The groups that write the merge's input produce the partial counts.
    let counting_app = |group| merge.world().on(setup.topics_of(group)[0], group);
    let counting_apps = || setup.writers_of(merge.topic).map(counting_app);
    let is_merge = application.stream.operation == StreamOperation::Merge;
    if !is_merge || !counting_apps().chain([merge]).all(|step| has_consumer(Some(step))) {
        return None;
    }

    // The check is waived if the merge or a counting application may have lost records, commits or state, or may never
    // catch up.
    let waiver_of_step = |step: Focus| {
        let outputs = step.group().application.output_topics();
        let topics = outputs.chain([step.topic().name.as_str()]);
        (topics.flat_map(|topic| history.topic(topic)))
            .find_map(|(_, own)| own.transaction_waiver())
            .or_else(|| history.commit_waiver(step.group().name(), step.world()))
            .or_else(|| history.restore_waiver(step.group().name()))
            .or_else(|| catch_up_waiver(step, checker))
            .or_else(|| removal(step, history))
    };
    let is_promised =
        merge.group().reads_committed() && counting_apps().all(|own| own.group().application.has_transactions());
    let why = (!is_promised).then_some(Waiver::Settings);
    if !checker.count_unless_waived(
        "totals-are-exact",
        why.or_else(|| counting_apps().chain([merge]).find_map(waiver_of_step)),
    ) {
        return None;
    }

    // Compare the state stores of the live merge consumers with a count of the original records.
    let name = merge.group().name();
    let windows = Windows::new(&setup.stream_of(merge.group));
    let mut expected = Totals::new();
    counting_apps().for_each(|count| add_records(count, windows, history, &mut expected));
    let running = merge
        .own_apps()
        .filter(|(number, _)| merge.is_alive(NodeId::Consumer(*number)));
    let stores = running.flat_map(|(_, app)| app.stores());
    // The totals are keyed by window start and subject.
    let merged: Totals = stores.flat_map(|store| store.counts.clone()).collect();
    if let Some(key) = merged
        .keys()
        .chain(expected.keys())
        .find(|key| merged.get(key) != expected.get(key))
    {
        let (_, subject) = *key;
        let subject = merge.world().dictionary().key_text(subject);
        let [merged, expected] = [&merged, &expected].map(|totals| totals.get(key).copied().unwrap_or(0));
        return Some(format!(
            "{name} has other totals than its counts have records: {merged} and {expected} for {subject}"
        ));
    }

    if !application.has_transactions() {
        return None;
    }
    let mut outputs = application.output_topics();
    let wrong = outputs.find(|topic| last_totals(topic, windows, history) != expected)?;
    Some(format!(
        "the last totals that {name} has committed to {wrong} are wrong"
    ))
}

/// Adds the input records of the counting application `count` to the expected `totals`. Kafka Streams drops records
/// without a key (see the recording `count-without-key`).
fn add_records(count: Focus, windows: Windows, history: &History, totals: &mut Totals) {
    let needs_key = count.group().application.stream.is_kafka_streams();
    for entry in batches(&count.topic().name, history) {
        let records = entry.batch.records().iter().enumerate();
        for (index, record) in records.filter(|(_, record)| record.key.is_some() || !needs_key) {
            let window = windows.start_of(entry.batch.timestamp_at(index));
            *totals.entry((window, record.subject)).or_default() += 1;
        }
    }
}

fn last_totals(topic: &str, windows: Windows, history: &History) -> Totals {
    let mut totals = Totals::new();
    for entry in batches(topic, history) {
        for (index, total) in entry.batch.records().iter().enumerate() {
            let window = windows.start_of(entry.batch.timestamp_at(index));
            totals.insert((window, total.subject), total.sequence);
        }
    }
    totals
}

#[cfg(test)]
mod tests {
    use crate::storm::{Storm, Theme, play};
    use partitura_engine::setup::{ScopedSetting, Setup, parse_action};

    /// What is wrong after a run in which `app` (c1) writes `results`, and `next` (c2) reads that.
    fn finding(settings: &[(&str, &str)], action: Option<&str>) -> Option<String> {
        let mut calm_setup = Setup::new(1, "orders");
        let usual = [
            ("partitions", "1"),
            ("own.keys", "anna,ben"),
            ("rate", "10"),
            ("group.id", "app"),
            ("consumers", "1"),
            ("max.poll.records", "2"),
            ("processing.guarantee", "exactly_once_v2"),
            ("more.topics", "results"),
            ("more.groups", "next:1"),
            ("results/producers", "0"),
            ("app/output.topic", "results"),
            ("next/group.topics", "results"),
        ];
        for (name, value) in usual.iter().chain(settings) {
            let setting = ScopedSetting::named(name).unwrap();
            setting.apply(value, &mut calm_setup).unwrap();
        }
        let storm = Storm {
            theme: Theme::Mixed,
            calm_setup,
            faults: Vec::from_iter(action.map(|text| (9_000_000, parse_action(text).unwrap()))),
            calm_us: 8_000_000,
            until_us: 30_000_000,
        };
        play(&storm).violation.map(|violation| violation.to_string())
    }

    #[test]
    fn a_record_without_a_result_is_noticed() {
        let slow = [("app/processing.ms", "200")];
        assert_eq!(finding(&slow, None), None);
        let found = finding(&slow, Some("seek:c1:latest")).unwrap();
        assert!(found.contains("app has written no result of"), "{found}");
    }

    #[test]
    fn a_total_that_lacks_a_count_is_noticed() {
        let steps = [
            ("key", "salt:4"),
            ("app/stream.operation", "count"),
            ("next/stream.operation", "merge"),
            ("next/processing.ms", "250"),
        ];
        assert_eq!(finding(&steps, None), None);
        let found = finding(&steps, Some("seek:c2:latest")).unwrap();
        assert!(found.contains("next has other totals"), "{found}");
    }
}
