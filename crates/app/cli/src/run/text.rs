//! The summary of a run, as text: totals, partitions, and the main results.

use super::answers::{answers, listed};
use super::summary::{Summary, Topic};
use crate::table;
use partitura_engine::observe::Metric;
use partitura_engine::setup::decimal::format_seconds;
use partitura_format::{percent_exact, time_exact};

/// Writes the whole summary, with colours.
pub(super) fn of(summary: &Summary) -> String {
    let mut text = String::new();
    for line in summary
        .title
        .iter()
        .chain(&summary.task)
        .flat_map(|words| words.lines())
    {
        text += &format!("{}\n", printable(line));
    }
    if !text.is_empty() {
        text.push('\n');
    }
    text += &metrics(summary);
    for asked in summary.questions.iter().flatten() {
        let choice = asked
            .choice
            .map_or("answer".to_owned(), |choice| format!("choice {choice}"));
        let answer = printable(asked.answer.as_deref().unwrap_or("no choice is right in this run"));
        text += &format!(
            "\nstep {}: {}\n  {choice}: {answer}\n",
            asked.step,
            printable(&asked.question)
        );
    }
    // A link that compares two runs has a second summary.
    if let Some(right) = &summary.right {
        text += &format!("\n==== the run on the right ====\n\n{}", of(right));
    }
    text
}

/// Replaces control characters with spaces. The text may come from an untrusted link, and a terminal would interpret
/// them.
fn printable(text: &str) -> String {
    text.replace(char::is_control, " ")
}

/// Writes the totals of the run, and a section for each topic.
fn metrics(summary: &Summary) -> String {
    let seconds = format_seconds(summary.until_us);
    let mut text = format!(
        "{}, seed {}, {seconds} s of virtual time\n",
        summary.scenario, summary.seed
    );
    for note in &summary.notes {
        text.push_str(&format!("note: {note}\n"));
    }

    let [committed, aborted] = [Metric::TRANSACTIONS_COMMITTED, Metric::TRANSACTIONS_ABORTED]
        .map(|metric| summary.first.observables.get(metric.name).copied().unwrap_or(0));
    let transactions = [
        ("transactions", (committed + aborted).to_string()),
        ("of them aborted", aborted.to_string()),
    ];
    let run_totals = aligned(if committed + aborted == 0 { &[] } else { &transactions })
        + &aligned(&[
            ("events", summary.events.to_string()),
            ("trace digest", summary.digest.clone()),
        ]);

    let section = |topic: &Topic, more_totals: &str| {
        let answers = listed(&answers(&topic.outcome, &topic.partitions));
        format!(
            "\n{}{more_totals}\n{}{}\n{}{answers}",
            sums(topic),
            partitions(topic),
            first_group_note(topic),
            balances(topic)
        )
    };
    // With one topic, the run's totals join that topic's. With several, they come first, and each topic gets a heading.
    if summary.more_topics.is_empty() {
        return text + &section(&summary.first, &run_totals);
    }
    text += &format!("\n{run_totals}");
    for topic in [&summary.first].into_iter().chain(&summary.more_topics) {
        text += &format!("\n== topic {} ==\n{}", topic.topic, section(topic, ""));
    }
    text
}

/// Formats the totals of a topic, one per line. Those about reading are left out if its first group has never had a
/// consumer and other groups exist.
fn sums(summary: &Topic) -> String {
    let slowest = summary.outcome.slowest_acknowledgement.as_ref();
    let mut sums = vec![
        ("records produced", summary.produced.to_string()),
        ("acknowledged", summary.acknowledged.to_string()),
        ("failed", summary.failed.to_string()),
        ("batches sent again", summary.retried.to_string()),
    ];
    if !summary.is_first_group_unused {
        sums.extend([
            ("consumed", summary.consumed.to_string()),
            ("out of order", summary.out_of_order.to_string()),
            ("lag", summary.lag.to_string()),
        ]);
    }
    let slowest = slowest.map_or_else(|| "none".to_owned(), |ack| time_exact(ack.waited_us));
    sums.push(("slowest ack", slowest));

    let written = summary.written_by_applications;
    // `stored` counts the log of a crashed leader until it is replaced, but that leader reports no log end.
    let are_ends_known = summary
        .partitions
        .iter()
        .all(|p| p.log_end.is_some() || p.leader.is_none());
    let offsets: u64 = summary.partitions.iter().filter_map(|p| p.log_end).sum();
    // Some offsets hold no record, as after retention or compaction.
    let is_shortened = are_ends_known && offsets != summary.stored;
    // These explain why fewer or more records are consumed than acknowledged.
    if written > 0 {
        sums.push(("from applications", written.to_string()));
    }
    if is_shortened {
        sums.push(("records in the log", summary.stored.to_string()));
    }
    aligned(&sums)
}

/// Says which group the totals and the table are about, if the topic has several.
fn first_group_note(summary: &Topic) -> String {
    match &summary.outcome.groups[..] {
        [first, _, ..] if !summary.is_first_group_unused => {
            format!(
                "consumed, out of order and lag above are those of group {}\n",
                first.group
            )
        }
        _ => String::new(),
    }
}

/// Returns a line for each group that counts its records by state: processed, waiting, lost and so on. States without
/// records are left out.
fn balances(summary: &Topic) -> String {
    let mut text = String::new();
    // Skip a group that has never had a consumer, which has no `waits`.
    for group in summary.outcome.groups.iter().filter(|group| group.waits.is_some()) {
        let Some(balance) = group.balance else { continue };
        let classes = [
            (balance.processed, "processed"),
            (balance.waiting, "waiting"),
            (balance.skipped, "skipped"),
            (balance.aborted, "aborted"),
            (balance.in_dlq, "in the DLQ"),
            (balance.never_read, "never read"),
            (balance.lost, "lost"),
            (balance.removed, "removed from the log"),
        ];
        let classes = classes.into_iter().filter(|(records, _)| *records > 0);
        let classes: Vec<String> = classes.map(|(records, class)| format!("{records} {class}")).collect();
        if !classes.is_empty() {
            text += &format!("records of group {}: {}\n", group.group, classes.join(", "));
        }
    }
    if text.is_empty() { text } else { text + "\n" }
}

fn aligned(sums: &[(&str, String)]) -> String {
    sums.iter()
        .map(|(name, value)| format!("{name:<18}  {value:>16}\n"))
        .collect()
}

/// Formats a table of the topic's partitions. A partition without a running leader has dashes for its offsets.
fn partitions(summary: &Topic) -> String {
    let mut head = vec!["partition", "leader", "records", "share", "log end", "high watermark"];
    if !summary.is_first_group_unused {
        head.extend(["consumed", "lag"]);
    }
    let rows = summary.partitions.iter().map(|p| {
        let leader = p.leader.map_or("none".to_owned(), |broker| format!("b{broker}"));
        let share = percent_exact(p.share_permille);
        let counts = [p.log_end, p.high_watermark, Some(p.consumed), p.lag]
            .map(|n| n.map_or("–".to_owned(), |n| n.to_string()));
        let mut row = vec![p.partition.to_string(), leader, p.records.to_string(), share];
        row.extend(counts);
        // Drops `consumed` and `lag` if the head lacks them.
        row.truncate(head.len());
        row
    });
    table::render(&head, &rows.collect::<Vec<_>>())
}
