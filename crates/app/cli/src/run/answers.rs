//! The main results of a run, as lines of text.

use super::fatal_errors::EndedProcess;
use super::ordering::{COMPOUND_KEY, Reordered};
use super::outcome::{FailedCommits, Group, Outcome, Refused, Regions};
use super::summary::Partition;
use super::waits::Waits;
use anstyle::{AnsiColor, Style};
use partitura_engine::base::Micros;
use partitura_engine::server::coordinator::OFFSETS_TOPIC;
use partitura_engine::setup::Setting;
use partitura_engine::setup::decimal::format_seconds;
use partitura_engine::trace::DeliveryOutcome;
use partitura_format::{joined, time_exact};

/// The largest number of partitions named in one result. `--json` has all of them.
const NAMED: usize = 3;
const LISTED: usize = 20;
/// The shortest outage that is highlighted. Every leader change takes some milliseconds, and producers simply retry.
const LONG_OUTAGE_US: Micros = 100_000;
/// The shortest wait of a record or of `send()` that is highlighted. A cluster and a group need some seconds to start.
const LONG_WAIT_US: Micros = 10_000_000;

/// A line of the main results: a name, a number or a time, and details.
pub(super) struct SummaryLine {
    name: String,
    value: String,
    /// Whether the result is normal, so that its line is dimmed instead of highlighted.
    is_dimmed: bool,
    about: String,
    /// Detail lines that are printed below the result, one for each item.
    each: Vec<String>,
}

impl SummaryLine {
    fn count(name: &str, count: u64, what: &str, about: String) -> Self {
        let plural = if count == 1 { "" } else { "s" };
        Self {
            name: name.to_owned(),
            value: format!("{count} {what}{plural}"),
            is_dimmed: count == 0,
            about,
            each: Vec::new(),
        }
    }

    /// Creates a line for a duration, which is highlighted if it is at least `noticed_us`.
    fn time(name: &str, (time_us, noticed_us): (Micros, Micros), about: String) -> Self {
        Self {
            name: name.to_owned(),
            value: if time_us == 0 {
                "0 s".to_owned()
            } else {
                time_exact(time_us)
            },
            is_dimmed: time_us < noticed_us,
            about,
            each: Vec::new(),
        }
    }

    /// Creates a line only if the count is not 0.
    fn if_any(name: &str, count: u64, what: &str, about: &str) -> Option<Self> {
        (count > 0).then(|| Self::count(name, count, what, about.to_owned()))
    }
}

/// Returns the result lines of one topic, in the order in which they are printed.
pub(super) fn answers(outcome: &Outcome, partitions: &[Partition]) -> Vec<SummaryLine> {
    let by_partition = |of: fn(&Partition) -> u64| in_partitions(partitions.iter().map(|p| (p.partition, of(p))));
    let count_of = |delivery: DeliveryOutcome, about| {
        SummaryLine::count(delivery.label(), outcome.outcomes[delivery], "record", about)
    };
    // What happened to the writes.
    let mut answers = vec![
        count_of(
            DeliveryOutcome::Lost,
            lost(by_partition(|p| p.lost), outcome.lost_in_retry),
        ),
        count_of(DeliveryOutcome::StoredTwice, by_partition(|p| p.stored_twice)),
        count_of(DeliveryOutcome::Refused, about_refused(outcome)),
    ];

    // What each group has read. A group without any records is shown only if there is no other group.
    let is_idle = |group: &&Group| {
        group.processed == 0 && group.never_read == 0 && group.waits.as_ref().is_none_or(|waits| waits.longest_us == 0)
    };
    let busy: Vec<&Group> = outcome.groups.iter().filter(|group| !is_idle(group)).collect();
    let groups = if busy.is_empty() {
        outcome.groups.iter().take(1).collect()
    } else {
        busy
    };
    // A line names its group only if there are several.
    let named = |what: &str, group: &Group| match groups.len() {
        1 => what.to_owned(),
        _ => format!("{what} by {}", group.group),
    };
    for group in &groups {
        answers.push(SummaryLine::count(
            &named("never read", group),
            group.never_read,
            "record",
            never_read(group),
        ));
    }
    for group in &groups {
        let name = named(DeliveryOutcome::ProcessedTwice.label(), group);
        answers.push(SummaryLine::count(&name, group.processed_again, "time", String::new()));
        answers.extend(SummaryLine::if_any(
            &named("aborted, but processed", group),
            group.aborted_processed,
            "record",
            "isolation.level=read_committed prevents this",
        ));
    }
    for group in &groups {
        let of_group = if groups.len() == 1 {
            String::new()
        } else {
            format!(" in {}", group.group)
        };
        answers.extend(out_of_order(group, &of_group));
        if let Some(own) = &group.waits {
            let [longest, unowned, rebalances, growing] = waits(own, &of_group);
            match group.kind {
                // A share group has neither owners nor rebalances that stop it.
                "share" => answers.extend([longest, growing]),
                _ => answers.extend([longest, unowned, rebalances, growing]),
            }
        }
        answers.extend(SummaryLine::if_any(
            &format!("poll timeouts{of_group}"),
            group.poll_timeouts,
            "time",
            "a consumer did not poll within max.poll.interval.ms",
        ));
        answers.extend(group.failed_commits.iter().map(|own| failed_commits(own, &of_group)));
    }

    // The remaining lines are about the topic or the whole run.
    answers.extend(outcome.regions.iter().flat_map(regions));
    answers.push(unwritable(outcome));
    answers.push(count_of(DeliveryOutcome::InDeadLetters, about_dead_letters(outcome)));
    answers.extend(retry_problems(outcome));
    answers.push(SummaryLine {
        // Only the first few requests get a line of their own.
        each: first(&outcome.refused_requests, |request| {
            let at = format_seconds(request.at_us);
            let asked = &request.asked;
            format!(
                "at {at} s  {asked}  {} ({}): {}",
                request.error, request.error_code, request.reason
            )
        }),
        ..SummaryLine::count(
            "refused requests",
            outcome.all_refused_requests,
            "request",
            String::new(),
        )
    });
    answers.extend(ended_and_dropped(outcome));
    answers.extend(rare(outcome));
    answers
}

/// Says where records were lost.
fn lost(in_partitions: String, in_retry: u64) -> String {
    let after_failure = format!("{in_retry} in or on the way to a retry topic or the DLQ");
    match (in_partitions.is_empty(), in_retry) {
        (_, 0) => in_partitions,
        (true, _) => after_failure,
        (false, _) => format!("{in_partitions}, {after_failure}"),
    }
}

/// Says why dead letters are left in spite of a redrive, and how many of them are duplicates or were processed anyway.
fn about_dead_letters(outcome: &Outcome) -> String {
    let redrive = match (outcome.left_by_redrive, outcome.failed_redrives) {
        (0, _) => None,
        (_, 0) if outcome.is_redriving => Some("a redrive has not finished".to_owned()),
        (left, 0) => Some(format!("the last redrive has left {left} uncommitted")),
        (_, failed) => Some(format!("a redrive could not write {failed}")),
    };

    // A group's balance counts each record once, by its final state. Any further dead letters are therefore duplicates,
    // or records that were processed anyway.
    let balances = outcome.groups.iter().filter_map(|group| group.balance);
    let surplus = outcome
        .outcomes
        .dead_letters
        .saturating_sub(balances.map(|balance| balance.in_dlq).sum());
    let duplicates = (surplus > 0).then(|| format!("{surplus} of them duplicates, or processed anyway"));
    Vec::from_iter(redrive.into_iter().chain(duplicates)).join("; ")
}

/// Returns lines for retries that are overdue, and for failed writes of retry records.
fn retry_problems(outcome: &Outcome) -> impl Iterator<Item = SummaryLine> {
    let overdue = outcome.overdue_retries.iter().map(|overdue| {
        let cause = if overdue.has_consumers {
            ""
        } else {
            ", which lacks a consumer"
        };
        let about = format!("they wait in {}{cause}", overdue.topic);
        SummaryLine::count("retries overdue", overdue.records, "record", about)
    });
    let about = "to a retry topic or the DLQ, or of a redrive";
    overdue.chain(SummaryLine::if_any(
        "failed writes",
        outcome.failed_retry_writes,
        "time",
        about,
    ))
}

/// Returns two lines at most: for records that came after a later one of the same key, and for those that are out of
/// order only across the salted or compound keys of one subject. `of_group` is appended to their names.
fn out_of_order(group: &Group, of_group: &str) -> impl Iterator<Item = SummaryLine> {
    let line = |name: &str, parts: &[Reordered]| {
        let records = parts.iter().map(|part| part.records).sum();
        let causes = parts.iter().map(|it| format!("{} because of {}", it.records, it.cause));
        SummaryLine::if_any(&format!("{name}{of_group}"), records, "record", &joined(causes, ", "))
    };
    let across = group.reordered_across_keys.as_slice();
    let across_keys = line("out of order across keys", across).map(|line| SummaryLine {
        // A compound key gives up this order on purpose, so that is not highlighted. With a salt, it is a side effect.
        is_dimmed: across.iter().all(|part| part.cause == COMPOUND_KEY),
        about: format!("{}; each came in order for its own key", line.about),
        ..line
    });
    line("out of order", &group.reordered).into_iter().chain(across_keys)
}

/// Returns the line for a group's failed commits, with their causes. `of_group` is appended to its name.
fn failed_commits(failed: &FailedCommits, of_group: &str) -> SummaryLine {
    let refused = failed
        .last_error
        .map(|error| format!("{} refused, the last with {error}", failed.refused));
    let timed_out = (failed.timed_out > 0).then(|| format!("{} timed out in commitSync()", failed.timed_out));
    let threw = (failed.without_membership > 0).then(|| {
        format!(
            "{} threw CommitFailedException: the consumer was no member",
            failed.without_membership
        )
    });
    let cause = failed.offsets_topic_min_isr.map(|minimum| {
        format!("{OFFSETS_TOPIC} has fewer in-sync replicas than its own min.insync.replicas={minimum}")
    });
    let about: Vec<String> = refused.into_iter().chain(timed_out).chain(threw).chain(cause).collect();
    let name = format!("failed commits{of_group}");
    let count = failed.refused + failed.timed_out + failed.without_membership;
    SummaryLine::count(&name, count, "time", about.join("; "))
}

/// Returns the lines for a group's longest wait, time with an unowned partition, rebalances and growing lag. `of_group`
/// is appended to the name of each line. Each duration comes with the threshold from which it is highlighted.
fn waits(waits: &Waits, of_group: &str) -> [SummaryLine; 4] {
    let name = |what: &str| format!("{what}{of_group}");
    let still_waits = waits.still_waits_in.map(|partition| match &waits.retry_topic {
        Some(topic) => format!("the record still waits in partition {partition} of {topic}"),
        None if waits.in_producer => format!("the record for partition {partition} still waits in its producer"),
        None if waits.above_high_watermark => {
            format!("the record still waits in partition {partition}, above the high watermark")
        }
        None => format!("the record still waits in partition {partition}"),
    });
    let unowned = waits
        .unowned_partition
        .map(|partition| format!("partition {partition}"));
    let growing = waits.growing.first().map(|lag| {
        let partition = lag.partition;
        let arriving = &lag.in_per_s;
        let done = &lag.out_per_s;
        format!("partition {partition} gets {arriving} a second, and {done} are processed")
    });
    [
        SummaryLine::time(
            &name("longest wait"),
            (waits.longest_us, LONG_WAIT_US),
            still_waits.unwrap_or_default(),
        ),
        SummaryLine::time(
            &name("without an owner"),
            (waits.unowned_us, LONG_OUTAGE_US),
            unowned.unwrap_or_default(),
        ),
        SummaryLine::count(&name("rebalances"), waits.rebalances, "time", String::new()),
        SummaryLine::count(
            &name("lag grows"),
            waits.growing.len() as u64,
            "partition",
            growing.unwrap_or_default(),
        ),
    ]
}

/// Returns the lines for a mirrored topic: records that both regions processed, or that were not mirrored exactly once.
fn regions(regions: &Regions) -> impl Iterator<Item = SummaryLine> {
    let count = |name: &str, records| Some(SummaryLine::count(name, records, "record", String::new()));
    let aborted = "they are plain records in the other region";
    let twice = "MirrorMaker has sent them again";
    [
        count("processed in both regions", regions.processed_in_both),
        count(&format!("only in {}", regions.written_in), regions.not_mirrored),
        SummaryLine::if_any(
            "never mirrored",
            regions.never_mirrored,
            "record",
            "they were deleted before MirrorMaker mirrored them",
        ),
        SummaryLine::if_any(
            "lost in the remote topic",
            regions.mirrored_lost,
            "record",
            "they were acknowledged to MirrorMaker",
        ),
        SummaryLine::if_any("aborted, but mirrored", regions.aborted_mirrored, "record", aborted),
        SummaryLine::if_any("mirrored twice", regions.mirrored_twice, "record", twice),
    ]
    .into_iter()
    .flatten()
}

/// Returns lines for processes that a fatal error has stopped, and for records that were dropped or deleted. Results
/// with a count of 0 get no line.
fn ended_and_dropped(outcome: &Outcome) -> impl Iterator<Item = SummaryLine> {
    let errors = &outcome.fatal_errors;
    let times = errors.iter().map(|ended| ended.times).sum();
    let ended = SummaryLine::if_any("ended by an error", times, "time", "").map(|answer| SummaryLine {
        each: first(errors, ended_process),
        ..answer
    });
    let deleted = outcome.topic_deleted.then(|| SummaryLine {
        name: "deleted".to_owned(),
        value: "the topic".to_owned(),
        is_dimmed: false,
        about: "its records are gone, and do not count as lost".to_owned(),
        each: Vec::new(),
    });
    let counts = [
        (
            "deleted unread",
            outcome.deleted_unread,
            "record",
            "they count as never read when the group passes them",
        ),
        (
            "dropped as late",
            outcome.late_records,
            "record",
            "their windows had closed",
        ),
        (
            "dropped as incomplete",
            outcome.incomplete_records,
            "record",
            "they have no key or no value",
        ),
        (
            "not joined",
            outcome.unjoined,
            "record",
            "the table had no row for them",
        ),
        (
            "only in the database",
            outcome.missing_events,
            "row",
            "the topic has no event for them",
        ),
    ];
    let counts = counts.map(|(name, count, what, about)| SummaryLine::if_any(name, count, what, about));
    [ended, deleted].into_iter().chain(counts).flatten()
}

/// Describes a process that a fatal error has stopped: when, why, and whether it runs again.
fn ended_process(ended: &EndedProcess) -> String {
    let region = ended.region.map_or(String::new(), |region| format!(" in {region}"));
    let times = if ended.times > 1 {
        format!(" ({} times)", ended.times)
    } else {
        String::new()
    };
    let now = if ended.is_running {
        "it runs again"
    } else {
        "it is still down"
    };
    format!(
        "at {}  {}{region}  {}{times}; {now}",
        time_exact(ended.at_us),
        ended.process,
        ended.reason
    )
}

/// Returns lines for rare results, such as blocked partitions or actions without effect. Results that did not occur get
/// no line.
fn rare(outcome: &Outcome) -> impl Iterator<Item = SummaryLine> {
    let actions = &outcome.actions_without_effect;
    let without_effect =
        SummaryLine::if_any("without effect", actions.len() as u64, "action", "").map(|answer| SummaryLine {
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

    // Each of these records blocks one partition.
    let blocked_records = &outcome.blocked_by_copy;
    let about = "a retry record or dead letter cannot be written, so its offset is not committed";
    let blocked =
        SummaryLine::if_any("blocked", blocked_records.len() as u64, "partition", about).map(|answer| SummaryLine {
            each: first(blocked_records, |record| {
                format!(
                    "{}@{} to {}  {}",
                    record.partition, record.offset, record.to, record.error
                )
            }),
            ..answer
        });

    let thrown = &outcome.calls_that_threw;
    let exceptions: Vec<String> = thrown
        .iter()
        .map(|one| format!("{} {}(): {}", one.times, one.call, one.exception))
        .collect();
    let dropped = outcome.dropped_before_send;
    let stopped = outcome.record_limit_reached.then(|| SummaryLine {
        name: "stopped early".to_owned(),
        value: Setting::RECORDS_MAX.name.to_owned(),
        is_dimmed: false,
        about: "the producers stopped there".to_owned(),
        each: Vec::new(),
    });

    let about_skipped = match outcome.skipped_but_processed {
        0 => "an application could not process them".to_owned(),
        processed => format!("an application could not process them; {processed} of them processed at another time"),
    };
    let about = "the producers waited for an answer, for memory or for metadata".to_owned();
    let waited = SummaryLine::time("send() blocked", (outcome.send_blocked_us, LONG_WAIT_US), about);
    [
        without_effect,
        // A wait shorter than `LONG_WAIT_US` is dimmed, and gets no line here.
        (!waited.is_dimmed).then_some(waited),
        blocked,
        SummaryLine::if_any(
            "calls that threw",
            thrown.iter().map(|one| one.times).sum(),
            "call",
            &exceptions.join(", "),
        ),
        SummaryLine::if_any("skipped", outcome.skipped, "record", &about_skipped),
        SummaryLine::if_any(
            "died with their producer",
            outcome.abandoned,
            "record",
            "no result, and no error; those in flight may be stored",
        ),
        SummaryLine::if_any(
            "without a producer id",
            outcome.without_producer_id,
            "producer",
            "its records wait, and never time out; brokers get their ids from the active controller",
        ),
        SummaryLine::if_any(
            "dropped before send()",
            dropped,
            "record",
            "the queue at the source was full",
        ),
        SummaryLine::if_any(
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

/// Returns the line for the longest time during which a partition could not be written.
fn unwritable(outcome: &Outcome) -> SummaryLine {
    let about = outcome.longest_unwritable.map(|longest| {
        let partition = longest.partition;
        let from = time_exact(longest.from_us);
        match longest.until_us {
            Some(until) => format!("partition {partition}, from {from} to {}", time_exact(until)),
            None => format!("partition {partition}, since {from}"),
        }
    });
    let lasted_us = outcome.longest_unwritable.map_or(0, |longest| longest.lasted_us);
    // The line is highlighted from `LONG_OUTAGE_US` on.
    SummaryLine::time(
        "could not be written",
        (lasted_us, LONG_OUTAGE_US),
        about.unwrap_or_default(),
    )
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

/// Lists the refused records by reason. A reason is a Kafka error, or the setting that made the producer fail.
fn about_refused(outcome: &Outcome) -> String {
    let reason = |refused: &Refused| {
        let label = match refused.reason {
            "REQUEST_TIMED_OUT" => "not acknowledged in time (REQUEST_TIMED_OUT)",
            "TRANSACTION_ABORTABLE" => "dropped with their transaction",
            name if name == Setting::MAX_BLOCK_MS.name => "send() blocked for max.block.ms",
            name if name == Setting::MAX_REQUEST_SIZE.name => "larger than max.request.size",
            name if name == Setting::PARTITIONER_CLASS.name => "without a key, which the partitioner needs",
            name if name == Setting::CREDENTIALS.name => "whose producer could not authenticate",
            error => error,
        };
        format!("{} {label}", refused.records)
    };
    let reasons = joined(outcome.refused_because.iter().map(reason), ", ");
    match outcome.refused_but_stored {
        0 => reasons,
        stored => format!("{reasons}; {stored} of them stored all the same"),
    }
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

/// Formats the first [`LISTED`] items, and says how many more there are.
fn first<T>(all: &[T], line: impl Fn(&T) -> String) -> Vec<String> {
    let mut lines: Vec<String> = all.iter().take(LISTED).map(line).collect();
    if all.len() > LISTED {
        lines.push(format!("and {} more", all.len() - LISTED));
    }
    lines
}

/// Writes the results as aligned lines. Problems have a mark and are bold; the other lines are dim.
pub(super) fn listed(answers: &[SummaryLine]) -> String {
    let width = |of: fn(&SummaryLine) -> &String| answers.iter().map(|a| of(a).chars().count()).max().unwrap_or(0);
    let name_width = width(|a| &a.name);
    let value_width = width(|a| &a.value);
    let mut text = String::new();
    for answer in answers {
        let (mark, style) = if answer.is_dimmed {
            (' ', Style::new().dimmed())
        } else {
            ('!', Style::new().bold().fg_color(Some(AnsiColor::Yellow.into())))
        };
        let line = format!("{mark} {:<name_width$}  {:>value_width$}", answer.name, answer.value);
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
