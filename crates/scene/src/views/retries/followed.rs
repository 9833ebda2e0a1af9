//! Follows one record through the main topic, the retry topics and the dead-letter topic.

use super::blocked::failure_text;
use crate::palette::{Palette, RecordMark};
use partitura_engine::apps::application::{ConsumerRole, Destination};
use partitura_engine::base::{EventId, KeyId, Micros, NodeId, Offset, PartitionId};
use partitura_engine::log::RetryHeaders;
use partitura_engine::trace::{JourneyStep, JourneyStepKind, MarkKind};
use partitura_format::{clock_ms, seconds_down, time_exact};
use partitura_run::history::Mark;
use partitura_run::{RecordName, Run};

/// The history of the record that the user follows.
#[derive(Debug, Clone, PartialEq)]
pub struct FollowedRecord {
    /// The record's letter, colour and name.
    pub tile: RecordMark,
    /// The record's current state or final outcome: `on its way`.
    pub state: String,
    /// Each partition and offset at which the record was stored, the oldest first.
    pub locations: Vec<RecordLocation>,
    /// The record's current retry headers, as name and value.
    pub headers: Vec<(&'static str, String)>,
    /// The record's partition and offset in the dead-letter topic; `None` if it is not there or is being redriven.
    pub dead_letter: Option<(u16, Offset)>,
}

/// A topic, partition and offset at which the followed record was stored.
#[derive(Debug, Clone, PartialEq)]
pub struct RecordLocation {
    /// The name of the topic: `orders-retry-1`.
    pub topic: String,
    /// The partition and offset as text: `P1 @ 7`.
    pub spot: String,
    /// The events of the record at this offset, beginning with its arrival.
    pub lines: Vec<RecordEvent>,
}

/// An event in the history of the followed record.
#[derive(Debug, Clone, PartialEq)]
pub struct RecordEvent {
    /// The virtual time of the event.
    pub at_us: Micros,
    /// The event in a few words, with the consumer in front.
    pub what: String,
    /// An explanation of the event, or an empty string.
    pub about: &'static str,
    /// The name of the error, for a failed attempt or a failed write to the next topic.
    pub error: Option<&'static str>,
    /// The CSS class that colours the event: `ok`, `warn`, `bad` or empty.
    pub tone: &'static str,
    /// The event whose causes *Why* shows.
    pub event: EventId,
}

/// Returns the key and the events of the named record, or `None` if the run has no events for it.
pub fn journey(run: &Run, name: &RecordName) -> Option<(KeyId, Vec<JourneyStep>)> {
    let world = run.focus();
    let subject = world.dictionary().find_key(&name.subject)?;
    let steps = world.reads().journey(subject, name.sequence);
    (!steps.is_empty()).then(|| (subject, steps.to_vec()))
}

/// Returns the history of the named record. `None` before its first failure, or if the run no longer tracks it.
pub fn followed(run: &Run, palette: &Palette, name: &RecordName) -> Option<FollowedRecord> {
    let (subject, steps) = journey(run, name)?;
    let logs = run.focus().retry_logs();
    let found = logs.find((subject, name.sequence));
    let dead = found
        .filter(|(role, _)| *role == ConsumerRole::DeadLetter)
        .map(|(_, letter)| letter);
    let headers = found.as_ref().map(|(_, failed)| &failed.headers);

    // The steps end where the application let go of the record. Only the logs know what has happened since.
    let state = match dead {
        Some(letter) if letter.is_leaving => "on its way".to_owned(),
        Some(_) => "in the DLQ: waits for a person".to_owned(),
        None if logs.is_gone((subject, name.sequence)) => "lost: the group will never get it".to_owned(),
        None => state(run, &steps),
    };
    let names = run.world().names();
    Some(FollowedRecord {
        tile: RecordMark::new(palette, subject, name.sequence),
        state,
        locations: locations(run, &steps),
        headers: headers.map_or_else(Vec::new, |headers| {
            table(headers, names.topic(headers.original_partition.topic))
        }),
        dead_letter: dead
            .filter(|dead| !dead.is_leaving)
            .map(|dead| (dead.partition, dead.offset)),
    })
}

fn state(run: &Run, steps: &[JourneyStep]) -> String {
    let names = run.world().names();
    let Some(last) = steps.last() else {
        return String::new();
    };
    let due = steps.iter().rev().find_map(|step| match step.what {
        JourneyStepKind::SentOn { due_us, .. } => Some(due_us),
        _ => None,
    });
    match last.what {
        JourneyStepKind::Processed => format!("processed at {}", clock_ms(last.at_us)),
        JourneyStepKind::Skipped => format!("skipped at {}", clock_ms(last.at_us)),
        JourneyStepKind::Crashed => "killed its consumer".to_owned(),
        JourneyStepKind::Failed { .. } => "is tried again in place".to_owned(),
        JourneyStepKind::SentOn { .. } => "on its way".to_owned(),
        JourneyStepKind::RetryWriteFailed(_) => "cannot be written to the next topic".to_owned(),
        JourneyStepKind::Stored => {
            let topic = names.topic(last.partition.topic);
            match due.map(|due| due.saturating_sub(run.now())).filter(|left| *left > 0) {
                Some(left) => format!("waits in {topic}, due in {}", seconds_down(left)),
                None => format!("in {topic}"),
            }
        }
    }
}

/// Groups the steps by partition and offset.
fn locations(run: &Run, steps: &[JourneyStep]) -> Vec<RecordLocation> {
    let names = run.world().names();
    let mut locations: Vec<((PartitionId, Offset), RecordLocation)> = Vec::new();
    for step in steps {
        let spot = (step.partition, step.offset);
        let known = locations.iter().position(|(known, _)| *known == spot);
        let index = known.unwrap_or_else(|| {
            let index = RecordLocation {
                topic: names.topic(step.partition.topic).to_owned(),
                spot: format!("P{} @ {}", step.partition.index, step.offset),
                lines: Vec::new(),
            };
            locations.push((spot, index));
            locations.len() - 1
        });
        let lines = &mut locations[index].1.lines;
        // The next consumer may see the record before its producer gets the acknowledgement.
        let at = if step.what == JourneyStepKind::Stored {
            0
        } else {
            lines.len()
        };
        lines.insert(at, line(step));
    }
    locations.into_iter().map(|(_, index)| index).collect()
}

fn line(step: &JourneyStep) -> RecordEvent {
    let mut about = "";
    let (mut what, error, tone) = match step.what {
        JourneyStepKind::Failed { attempt, why } => {
            about = failure_text(why);
            (format!("attempt {attempt} failed:"), Some(why.name()), "bad")
        }
        JourneyStepKind::Crashed => ("was killed by this record".to_owned(), None, "bad"),
        JourneyStepKind::SentOn { to, due_us, .. } => {
            let wait = delay_text(due_us.saturating_sub(step.at_us));
            let what = match to {
                Destination::Main | Destination::Output(_) => "sent back by hand".to_owned(),
                Destination::Tier(tier) => format!("sent to retry topic {tier}{wait}"),
                Destination::DeadLetters => "given up: sent to the DLQ".to_owned(),
            };
            (what, None, "warn")
        }
        JourneyStepKind::Stored => {
            about = "now its consumer can commit past it";
            ("stored here and acknowledged".to_owned(), None, "")
        }
        JourneyStepKind::RetryWriteFailed(error) => ("the write failed:".to_owned(), Some(error.name()), "bad"),
        JourneyStepKind::Skipped => ("skipped: never processed".to_owned(), None, "bad"),
        JourneyStepKind::Processed => ("processed".to_owned(), None, "ok"),
    };

    if matches!(step.node, NodeId::Consumer(_)) {
        what = format!("{}: {what}", step.node);
    }
    RecordEvent {
        at_us: step.at_us,
        what,
        about,
        error,
        tone,
        event: step.event,
    }
}

fn delay_text(us: Micros) -> String {
    if us == 0 {
        String::new()
    } else {
        format!(", due after {}", time_exact(us))
    }
}

/// Returns the retry headers as name and value, with the names that the application writes.
fn table(headers: &RetryHeaders, topic: &str) -> Vec<(&'static str, String)> {
    vec![
        ("retry-attempt", headers.attempt.to_string()),
        ("retry-original-topic", topic.to_owned()),
        ("retry-original-partition", headers.original_partition.index.to_string()),
        ("retry-original-offset", headers.original_offset.to_string()),
        ("retry-original-timestamp", clock_ms(headers.sent_us)),
        ("retry-error", headers.error.name().to_owned()),
        ("retry-first-failed", clock_ms(headers.first_failed_us)),
        ("retry-due", clock_ms(headers.due_us)),
        ("retry-redrives", headers.redrives.to_string()),
    ]
}

/// Returns a timeline mark for each turning point of the named record, in time order.
pub fn marks(run: &Run, name: &RecordName) -> Vec<Mark> {
    let Some((_, steps)) = journey(run, name) else {
        return Vec::new();
    };
    let mark = |step: &JourneyStep| {
        let (kind, what) = match step.what {
            JourneyStepKind::Failed { .. } | JourneyStepKind::Stored => return None,
            JourneyStepKind::SentOn { to, .. } => match to {
                Destination::Main | Destination::Output(_) => (MarkKind::You, "sent back".to_owned()),
                Destination::Tier(tier) => (MarkKind::Retry, format!("to retry {tier}")),
                Destination::DeadLetters => (MarkKind::Symptom, "a dead letter".to_owned()),
            },
            JourneyStepKind::RetryWriteFailed(_) => (MarkKind::Symptom, "its write fails".to_owned()),
            JourneyStepKind::Crashed => (MarkKind::Symptom, "kills its consumer".to_owned()),
            JourneyStepKind::Skipped => (MarkKind::Symptom, "skipped".to_owned()),
            JourneyStepKind::Processed => (MarkKind::Stable, "processed".to_owned()),
        };
        Some(Mark {
            at_us: step.at_us,
            kind,
            label: format!("{}: {what}", name.label()),
            event: run.world().trace().get(step.event).copied(),
        })
    };
    steps.iter().filter_map(mark).collect()
}
