//! Compares the balance of each share group with an independent count from the logs and the trace.

use crate::Checker;
use partitura_engine::base::{Offset, PartitionId};
use partitura_engine::log::{DeadLetterHeaders, Record};
use partitura_engine::observe::{Balance, Metric, ShareGroupView};
use partitura_engine::server::share::AcknowledgementMode;
use partitura_engine::sim::{Focus, World};
use std::collections::BTreeSet;

/// Describes the first count of a share group that is wrong, once the cluster has recovered. `None` if all are correct.
pub(super) fn miscounted_share_group(focus: Focus, checker: &Checker) -> Option<String> {
    let groups = focus.share_groups();
    if let Err(wrong) = compare_never_read(focus, &groups) {
        return Some(format!("a share group {wrong}"));
    }
    groups.iter().enumerate().find_map(|(index, group)| {
        let balance = focus.share_outcome(index).balance;
        let wrong = compare(focus, group, balance, checker).err()?;
        Some(format!("the share group {} {wrong}: {balance:?}", group.id))
    })
}

/// Compares the page's incremental count with the report's, which reads the whole topic.
fn compare_never_read(focus: Focus, groups: &[ShareGroupView]) -> Result<(), String> {
    let outcomes: Vec<_> = (0..groups.len()).map(|index| focus.share_outcome(index)).collect();
    // The page also counts a record whose duplicate is still waiting.
    if outcomes.iter().any(|outcome| outcome.balance.waiting > 0) {
        return Ok(());
    }
    let partitions = outcomes.iter().flat_map(|outcome| &outcome.never_read);
    let in_report: u64 = partitions.map(|missed| missed.records).sum();
    let on_page = Metric::SHARE_NEVER_READ.read(focus, None, None);
    expect("never read, on the page", on_page, in_report as usize)
}

/// Checks the share group's balance as `shown` to the user against a count from the trace and the logs. The classes are
/// processed, in the DLQ, lost, skipped and unread. A record counts only in the first class that it fits.
fn compare(focus: Focus, group: &ShareGroupView, shown: Balance, checker: &Checker) -> Result<(), String> {
    let history = checker
        .history()
        .shares()
        .merged(group.members.iter().map(|member| member.node));
    let dlq = &focus.setup().broker.sharing.dead_letter_topic;
    let mut counted = history.processed.clone();
    // Counts the records of a class that no earlier class has counted.
    let mut count_new = |records: &[LoggedRecord], is_in_class: &dyn Fn(&LoggedRecord) -> bool| {
        let in_class = records.iter().filter(|own| is_in_class(own));
        in_class
            .filter(|own| counted.insert((own.record.subject, own.record.sequence)))
            .count()
    };

    expect("processed", shown.processed, history.processed.len())?;
    let is_own = |letter: &LoggedRecord| letter.headers.is_some_and(|headers| *headers.group == group.id);
    expect(
        "in the DLQ",
        shown.in_dlq,
        count_new(&read(focus.world(), dlq), &is_own),
    )?;

    // The trace names the other records by offset, which identifies them only while the log is complete. It also does
    // not say which records still wait in a group whose members have all ended.
    let topic = focus.topic();
    let is_complete =
        checker.history().topic_loss(&topic.name).is_none() && Metric::REMOVED.read(focus, None, None) == 0;
    if !is_complete || group.members.iter().all(|member| member.closed) {
        return Ok(());
    }

    let records = read(focus.world(), &topic.name);
    let is_in = |offsets: &BTreeSet<_>, own: &LoggedRecord| offsets.contains(&(own.partition, own.offset));
    // With a DLQ, a record that was given up and not counted above has lost its dead letter.
    let lost = count_new(&records, &|own| !dlq.is_empty() && is_in(&history.given_up, own));
    // The balance also includes the records that the topic's ledger counts as lost.
    expect("lost", shown.lost, lost + focus.ledger().outcomes.lost as usize)?;
    // The metric covers all share groups of the topic, so it can be compared only if there is one.
    if topic.share_groups.len() == 1 {
        expect(
            "lost, on the page",
            Metric::SHARE_DEAD_LETTERS_LOST.read(focus, None, None),
            lost,
        )?;
    }
    // In implicit mode a failed record is acknowledged like any other, so it counts as skipped.
    let is_implicit = topic.acknowledgement_mode == AcknowledgementMode::Implicit;
    let is_skipped = |own: &LoggedRecord| is_in(&history.given_up, own) || is_implicit && is_in(&history.failed, own);
    expect("skipped", shown.skipped, count_new(&records, &is_skipped))?;
    expect(
        "unread",
        shown.waiting + shown.never_read + shown.aborted,
        count_new(&records, &|_| true),
    )
}

fn expect(class: &str, shown: u64, counted: usize) -> Result<(), String> {
    if shown == counted as u64 {
        return Ok(());
    }
    Err(format!("shows {shown} records as {class}, but there are {counted}"))
}

struct LoggedRecord<'w> {
    partition: PartitionId,
    offset: Offset,
    record: &'w Record,
    headers: Option<&'w DeadLetterHeaders>,
}

/// Reads all records of a topic from its leaders.
fn read<'w>(world: &'w World, topic: &str) -> Vec<LoggedRecord<'w>> {
    let image = world.authoritative_image();
    let mut records = Vec::new();
    for (partition, state) in image
        .topic(topic)
        .into_iter()
        .flat_map(|(id, _)| image.partitions_of(id))
    {
        let Some(leader) = state.leader.and_then(|id| world.broker_of(id)?.replica(partition)) else {
            continue;
        };
        for entry in leader.log.entries_from(leader.log.start()) {
            for (index, (offset, record)) in entry.records().enumerate() {
                // `delete-records` can put the log start offset inside a batch.
                if offset >= leader.log.start() {
                    let headers = entry.batch.dead_letter_headers().get(index);
                    records.push(LoggedRecord {
                        partition,
                        offset,
                        record,
                        headers,
                    });
                }
            }
        }
    }
    records
}
