//! The summary of a run, as text: sums, partitions, and the main results.

use super::outcome::{Group, Outcome, Refused, Regions};
use super::summary::{Partition, Summary, Topic};
use crate::table;
use anstyle::{AnsiColor, Style};
use partitura_engine::base::Micros;
use partitura_engine::setup::decimal::format_seconds;

/// The largest number of partitions named in one result. `--json` has all of them.
const NAMED: usize = 3;
const LISTED: usize = 20;
/// A shorter outage is not marked. Each change of a leader takes some milliseconds, and producers simply retry.
const NOTICED_US: Micros = 100_000;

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
    text += &figures(summary);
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
    if let Some(right) = &summary.right {
        text += &format!("\n==== the run on the right ====\n\n{}", of(right));
    }
    text
}

/// Anybody can write a link, and a terminal obeys control characters.
fn printable(text: &str) -> String {
    text.replace(char::is_control, " ")
}

fn figures(summary: &Summary) -> String {
    let seconds = format_seconds(summary.until_us);
    let mut text = format!(
        "{}, seed {}, {seconds} s of virtual time\n",
        summary.scenario, summary.seed
    );
    for note in &summary.notes {
        text.push_str(&format!("note: {note}\n"));
    }
    let ended = ["transactions_committed", "transactions_aborted"]
        .map(|name| summary.first.observables.get(name).copied().unwrap_or(0));
    let transactions = [
        ("transactions", (ended[0] + ended[1]).to_string()),
        ("of them aborted", ended[1].to_string()),
    ];
    let of_run = aligned(if ended == [0, 0] { &[] } else { &transactions })
        + &aligned(&[
            ("events", summary.events.to_string()),
            ("trace digest", summary.digest.clone()),
        ]);
    let section = |topic: &Topic, more: &str| {
        let answers = listed(&answers(&topic.outcome, &topic.partitions));
        format!("\n{}{more}\n{}\n{answers}", sums(topic), partitions(topic))
    };
    if summary.more_topics.is_empty() {
        return text + &section(&summary.first, &of_run);
    }
    text += &format!("\n{of_run}");
    for topic in [&summary.first].into_iter().chain(&summary.more_topics) {
        text += &format!("\n== topic {} ==\n{}", topic.topic, section(topic, ""));
    }
    text
}

fn sums(summary: &Topic) -> String {
    let slowest = summary.outcome.slowest_acknowledgement.as_ref();
    let sums = [
        ("records produced", summary.produced.to_string()),
        ("acknowledged", summary.acknowledged.to_string()),
        ("failed", summary.failed.to_string()),
        ("batches sent again", summary.retried.to_string()),
        ("consumed", summary.consumed.to_string()),
        ("out of order", summary.out_of_order.to_string()),
        ("lag", summary.lag.to_string()),
        (
            "slowest ack",
            slowest.map_or_else(|| "none".to_owned(), |ack| millis(ack.waited_us)),
        ),
    ];
    let observed = |name: &str| summary.observables.get(name).copied().unwrap_or(0);
    let written = observed("written_by_applications");
    let is_shortened = summary.partitions.iter().map(|p| p.log_end).sum::<u64>() != observed("stored");
    // These explain why fewer or more records are consumed than acknowledged.
    let rare = [
        ("from applications", written, written > 0),
        ("records in the log", observed("stored"), is_shortened),
    ];
    let rare = rare.into_iter().filter(|(.., is_shown)| *is_shown);
    aligned(&sums)
        + &aligned(
            &rare
                .map(|(name, count, _)| (name, count.to_string()))
                .collect::<Vec<_>>(),
        )
}

fn aligned(sums: &[(&str, String)]) -> String {
    sums.iter()
        .map(|(name, value)| format!("{name:<18}  {value:>16}\n"))
        .collect()
}

fn partitions(summary: &Topic) -> String {
    let head = [
        "partition",
        "leader",
        "records",
        "share",
        "log end",
        "high watermark",
        "consumed",
        "lag",
    ];
    let rows = summary.partitions.iter().map(|p| {
        let leader = p.leader.map_or("none".to_owned(), |broker| format!("b{broker}"));
        let share = format!("{}.{} %", p.share_permille / 10, p.share_permille % 10);
        let counts = [p.log_end, p.high_watermark, p.consumed, p.lag].map(|n| n.to_string());
        let mut row = vec![p.partition.to_string(), leader, p.records.to_string(), share];
        row.extend(counts);
        row
    });
    table::render(&head, &rows.collect::<Vec<_>>())
}

/// A line of the main results: a name, a number or a time, and details.
struct Answer {
    name: String,
    value: String,
    /// Whether the result is normal, so that its line is dim.
    is_quiet: bool,
    about: String,
    /// Further lines, one for each item.
    each: Vec<String>,
}

impl Answer {
    fn count(name: &str, count: u64, what: &str, about: String) -> Self {
        let plural = if count == 1 { "" } else { "s" };
        Self {
            name: name.to_owned(),
            value: format!("{count} {what}{plural}"),
            is_quiet: count == 0,
            about,
            each: Vec::new(),
        }
    }

    /// Creates a line only if the count is not 0.
    fn if_any(name: &str, count: u64, what: &str, about: &str) -> Option<Self> {
        (count > 0).then(|| Self::count(name, count, what, about.to_owned()))
    }
}

fn answers(outcome: &Outcome, partitions: &[Partition]) -> Vec<Answer> {
    let by_partition = |of: fn(&Partition) -> u64| in_partitions(partitions.iter().map(|p| (p.partition, of(p))));
    let mut answers = vec![
        Answer::count(
            "lost after acknowledgement",
            outcome.lost,
            "record",
            by_partition(|p| p.lost),
        ),
        Answer::count(
            "stored twice",
            outcome.stored_twice,
            "record",
            by_partition(|p| p.stored_twice),
        ),
        Answer::count("refused", outcome.refused, "record", reasons(&outcome.refused_because)),
    ];
    // A group without any records is shown only if there is no other group.
    let is_idle = |group: &&Group| group.processed == 0 && group.never_read == 0;
    let busy: Vec<&Group> = outcome.groups.iter().filter(|group| !is_idle(group)).collect();
    let groups = if busy.is_empty() {
        outcome.groups.iter().take(1).collect()
    } else {
        busy
    };
    let named = |what: &str, group: &Group| match groups.len() {
        1 => what.to_owned(),
        _ => format!("{what} by {}", group.group),
    };
    for group in &groups {
        answers.push(Answer::count(
            &named("never read", group),
            group.never_read,
            "record",
            never_read(group),
        ));
    }
    for group in &groups {
        let name = named("processed again", group);
        answers.push(Answer::count(&name, group.processed_again, "time", String::new()));
    }
    answers.extend(outcome.regions.iter().flat_map(regions));
    answers.push(unwritable(outcome));
    answers.push(Answer::count(
        "dead letters",
        outcome.dead_letters,
        "record",
        String::new(),
    ));
    answers.push(Answer {
        each: first(&outcome.refused_requests, |request| {
            let (at, asked) = (format_seconds(request.at_us), &request.asked);
            format!(
                "at {at} s  {asked}  {} ({}): {}",
                request.error, request.error_code, request.reason
            )
        }),
        ..Answer::count(
            "refused requests",
            outcome.all_refused_requests,
            "request",
            String::new(),
        )
    });
    answers.extend(rare(outcome));
    answers
}

fn regions(regions: &Regions) -> impl Iterator<Item = Answer> {
    let count = |name: &str, records| Some(Answer::count(name, records, "record", String::new()));
    let (aborted, twice) = (
        "they are plain records in the other region",
        "MirrorMaker has sent them again",
    );
    [
        count("processed in both regions", regions.processed_in_both),
        count(&format!("only in {}", regions.written_in), regions.not_mirrored),
        Answer::if_any("aborted, but copied", regions.aborted_mirrored, "record", aborted),
        Answer::if_any("copied twice", regions.mirrored_twice, "record", twice),
    ]
    .into_iter()
    .flatten()
}

/// The results that get a line only if they have occurred.
fn rare(outcome: &Outcome) -> impl Iterator<Item = Answer> {
    let actions = &outcome.actions_without_effect;
    let without_effect = Answer::if_any("without effect", actions.len() as u64, "action", "").map(|answer| Answer {
        each: first(actions, |action| {
            format!(
                "at {} s  {}  {}",
                format_seconds(action.at_us),
                action.action,
                action.reason
            )
        }),
        ..answer
    });
    let copies = &outcome.blocked_by_copy;
    let about = "the copy of a failed record cannot be written, so its offset is not committed";
    let blocked = Answer::if_any("blocked", copies.len() as u64, "partition", about).map(|answer| Answer {
        each: first(copies, |copy| {
            format!("{}@{} to {}  {}", copy.partition, copy.offset, copy.to, copy.error)
        }),
        ..answer
    });
    let thrown = &outcome.calls_that_threw;
    let exceptions: Vec<String> = thrown
        .iter()
        .map(|one| format!("{} {}(): {}", one.times, one.call, one.exception))
        .collect();
    let dropped = outcome.dropped_before_send;
    let stopped = outcome.record_limit_reached.then(|| Answer {
        name: "stopped early".to_owned(),
        value: "records.max".to_owned(),
        is_quiet: false,
        about: "the producers stopped there".to_owned(),
        each: Vec::new(),
    });
    [
        without_effect,
        blocked,
        Answer::if_any(
            "calls that threw",
            thrown.iter().map(|one| one.times).sum(),
            "call",
            &exceptions.join(", "),
        ),
        Answer::if_any(
            "skipped",
            outcome.skipped,
            "record",
            "an application could not process them",
        ),
        Answer::if_any(
            "dropped before send()",
            dropped,
            "record",
            "the queue at the source was full",
        ),
        Answer::if_any(
            "given up by share groups",
            outcome.given_up_by_share_groups,
            "record",
            "rejected, or delivered too often",
        ),
        stopped,
    ]
    .into_iter()
    .flatten()
}

fn unwritable(outcome: &Outcome) -> Answer {
    let (value, about) = match outcome.longest_unwritable {
        None => ("0 s".to_owned(), String::new()),
        Some(longest) => {
            let (partition, from) = (longest.partition, millis(longest.from_us));
            let about = match longest.until_us {
                Some(until) => format!("partition {partition}, from {from} to {}", millis(until)),
                None => format!("partition {partition}, since {from}"),
            };
            (millis(longest.lasted_us), about)
        }
    };
    Answer {
        name: "could not be written".to_owned(),
        value,
        is_quiet: outcome
            .longest_unwritable
            .is_none_or(|longest| longest.lasted_us < NOTICED_US),
        about,
        each: Vec::new(),
    }
}

fn never_read(group: &Group) -> String {
    let skipped = match group.skipped_by_reset {
        0 => String::new(),
        all if all == group.never_read => "skipped by auto.offset.reset: ".to_owned(),
        some => format!("{some} skipped by auto.offset.reset: "),
    };
    let partitions = in_partitions(group.partitions.iter().map(|p| (p.partition, p.never_read)));
    format!("{skipped}{partitions}").trim_end_matches([':', ' ']).to_owned()
}

fn reasons(refused: &[Refused]) -> String {
    let reason = |refused: &Refused| {
        let words = match refused.reason {
            "REQUEST_TIMED_OUT" => "not acknowledged in time (REQUEST_TIMED_OUT)",
            "TRANSACTION_ABORTABLE" => "dropped with their transaction",
            "max.block.ms" => "send() blocked for max.block.ms",
            "max.request.size" => "larger than max.request.size",
            "partitioner.class" => "without a key, which the partitioner needs",
            "credentials" => "whose credentials the broker has refused",
            error => error,
        };
        format!("{} {words}", refused.records)
    };
    refused.iter().map(reason).collect::<Vec<_>>().join(", ")
}

/// Lists partitions with their counts, the largest first: `12 in partition 3, 2 in partition 5 and more in 4 others`.
fn in_partitions(counts: impl Iterator<Item = (u16, u64)>) -> String {
    let mut counts: Vec<(u16, u64)> = counts.filter(|(_, count)| *count > 0).collect();
    counts.sort_by_key(|(partition, count)| (std::cmp::Reverse(*count), *partition));
    let named = counts
        .iter()
        .take(NAMED)
        .map(|(partition, count)| format!("{count} in partition {partition}"));
    let mut text = named.collect::<Vec<_>>().join(", ");
    match counts.len().saturating_sub(NAMED) {
        0 => {}
        1 => text.push_str(" and more in 1 other"),
        others => text.push_str(&format!(" and more in {others} others")),
    }
    text
}

fn first<T>(all: &[T], line: impl Fn(&T) -> String) -> Vec<String> {
    let mut lines: Vec<String> = all.iter().take(LISTED).map(line).collect();
    if all.len() > LISTED {
        lines.push(format!("and {} more", all.len() - LISTED));
    }
    lines
}

/// Writes a time in seconds, to the millisecond.
fn millis(us: Micros) -> String {
    format!("{} s", format_seconds(us / 1_000 * 1_000))
}

/// Writes the results as aligned lines. Problems have a mark and are bold; the other lines are dim.
fn listed(answers: &[Answer]) -> String {
    let width = |of: fn(&Answer) -> &String| answers.iter().map(|a| of(a).chars().count()).max().unwrap_or(0);
    let (names, values) = (width(|a| &a.name), width(|a| &a.value));
    let mut text = String::new();
    for answer in answers {
        let (mark, style) = if answer.is_quiet {
            (' ', Style::new().dimmed())
        } else {
            ('!', Style::new().bold().fg_color(Some(AnsiColor::Yellow.into())))
        };
        let line = format!("{mark} {:<names$}  {:>values$}", answer.name, answer.value);
        let about = if answer.about.is_empty() {
            String::new()
        } else {
            format!("  {}", answer.about)
        };
        text.push_str(&format!("{style}{line}{style:#}{about}\n"));
        for line in &answer.each {
            text.push_str(&format!("    {line}\n"));
        }
    }
    text
}
