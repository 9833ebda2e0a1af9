//! The attempts to process one record: when, in which topic, and with which error. A click on a record lists them.

use partitura_engine::apps::application::ConsumerRole;
use partitura_engine::base::{ErrorCode, Micros, Offset, RecordId};
use partitura_engine::log::FailureWhy;
use partitura_engine::observe::ClusterView;
use partitura_engine::sim::Command;
use partitura_engine::trace::{JourneyStep, JourneyStepKind};
use partitura_format::{counted, seconds_down};
use partitura_run::derived::symptom::Blockage;
use partitura_run::{RecordName, Run};
use std::fmt;

/// What the shown group has done with one record.
#[derive(Debug, Clone, PartialEq)]
pub struct RecordAttempts {
    /// Where the record is now, or how it has ended.
    pub state: RecordState,
    /// The attempts, the oldest first. Empty if the record has never failed, or if the trace has dropped its history.
    pub attempts: Vec<Attempt>,
    /// Whether the trace has stopped adding to the record's history, because it is too long.
    pub is_cut_off: bool,
}

/// One attempt to process a record.
#[derive(Debug, Clone, PartialEq)]
pub struct Attempt {
    /// The virtual time at which the attempt ended.
    pub at_us: Micros,
    /// The name of the topic from which the record was read.
    pub topic: String,
    /// How the attempt ended.
    pub result: AttemptResult,
}

/// How an attempt has ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AttemptResult {
    /// The application has processed the record.
    Processed,
    /// The application has thrown an error.
    Failed(FailureWhy),
    /// The record has crashed the consumer's process.
    Crashed,
}

impl AttemptResult {
    /// The result in a word, or the name of the error.
    pub fn text(self) -> &'static str {
        match self {
            Self::Processed => "processed",
            Self::Failed(why) => why.name(),
            Self::Crashed => "consumer crashed",
        }
    }
}

/// Where a record is now, or how it has ended.
#[derive(Debug, Clone, PartialEq)]
#[allow(missing_docs)] // The sentences of `Display` explain the variants.
pub enum RecordState {
    Blocking(Blockage),
    InRetryTopic {
        topic: String,
        due_in_us: Micros,
    },
    /// `partition` and `offset` are those in the DLQ.
    DeadLetter {
        partition: u16,
        offset: Offset,
    },
    BeingRedriven,
    Lost,
    Processed,
    Skipped,
    NotWritten(ErrorCode),
    Unfinished,
    Unknown,
}

impl RecordAttempts {
    /// Collects the attempts of the named record up to now. `view` is the snapshot of the shown group.
    pub fn from_run(run: &Run, view: &ClusterView, name: &RecordName) -> Self {
        let focus = run.focus();
        let Some(subject) = focus.dictionary().find_key(&name.subject) else {
            return Self {
                state: RecordState::Unknown,
                attempts: Vec::new(),
                is_cut_off: false,
            };
        };

        // The history of a record is bounded. If it is full, later steps may be missing.
        let steps = focus.reads().journey(subject, name.sequence);
        let is_cut_off = steps.len() == JourneyStep::MAX_PER_RECORD;
        let names = run.world().names();
        let attempt = |step: &JourneyStep| {
            let result = match step.what {
                JourneyStepKind::Processed => AttemptResult::Processed,
                JourneyStepKind::Failed { why, .. } => AttemptResult::Failed(why),
                JourneyStepKind::Crashed => AttemptResult::Crashed,
                _ => return None,
            };
            Some(Attempt {
                at_us: step.at_us,
                topic: names.topic(step.partition.topic).to_owned(),
                result,
            })
        };

        // The history ends with the last step of a consumer. Only the logs know what has happened since, so they come
        // first.
        let state = match RecordState::from_logs(run, view, (subject, name.sequence)) {
            Some(state) => state,
            None if is_cut_off => RecordState::Unknown,
            None => RecordState::from_history(steps),
        };
        Self {
            state,
            attempts: steps.iter().filter_map(attempt).collect(),
            is_cut_off,
        }
    }
}

impl RecordState {
    /// Returns the state of a record that blocks others, waits in a retry topic or the DLQ, or has vanished from there.
    /// `None` for any other record.
    fn from_logs(run: &Run, view: &ClusterView, id: RecordId) -> Option<Self> {
        let logs = run.focus().retry_logs();
        let is_of_record = |blockage: &Blockage| (blockage.record.subject, blockage.record.sequence) == id;
        let blockage = run.blockages(view).into_iter().find(is_of_record);
        match (logs.find(id), blockage) {
            // `is_leaving` says that a redrive in progress includes the dead letter.
            (Some((ConsumerRole::DeadLetter, letter)), _) if letter.is_leaving => Some(Self::BeingRedriven),
            (Some((ConsumerRole::DeadLetter, letter)), _) => Some(Self::DeadLetter {
                partition: letter.partition,
                offset: letter.offset,
            }),
            (_, Some(blockage)) => Some(Self::Blocking(blockage)),
            (Some((role, waiting)), None) => Some(Self::InRetryTopic {
                topic: run.focus().topic_for(role),
                due_in_us: waiting.headers.due_us.saturating_sub(run.now()),
            }),
            (None, None) if logs.is_gone(id) => Some(Self::Lost),
            (None, None) => None,
        }
    }

    /// Returns the state that the last step of a record's history has left it in.
    fn from_history(steps: &[JourneyStep]) -> Self {
        // The next consumer can process the record before the acknowledgement of its write arrives.
        let last = steps.iter().rfind(|step| step.what != JourneyStepKind::Stored);
        match last.map(|step| step.what) {
            Some(JourneyStepKind::Processed) => Self::Processed,
            Some(JourneyStepKind::Skipped) => Self::Skipped,
            Some(JourneyStepKind::RetryWriteFailed(error)) => Self::NotWritten(error),
            Some(_) => Self::Unfinished,
            None => Self::Unknown,
        }
    }

    /// Returns the command that redrives the record, if it is a dead letter.
    pub fn redrive(&self) -> Option<Command> {
        match *self {
            Self::DeadLetter { partition, offset } => Some(Command::Redrive(Some((partition, offset)))),
            _ => None,
        }
    }
}

impl fmt::Display for RecordState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Blocking(blockage) => write!(
                f,
                "It keeps failing at offset {} of {}, and holds up {}.",
                blockage.record.offset,
                blockage.partition_name,
                counted(blockage.behind, "record")
            ),
            Self::InRetryTopic { topic, due_in_us: 0 } => write!(f, "It waits in {topic}, and is due."),
            Self::InRetryTopic { topic, due_in_us } => {
                write!(f, "It waits in {topic}, and is due in {}.", seconds_down(*due_in_us))
            }
            Self::DeadLetter { .. } => f.write_str("It is in the DLQ."),
            Self::BeingRedriven => f.write_str("It is being redriven."),
            Self::Lost => f.write_str("It is lost: the group will never get it again."),
            Self::Processed => f.write_str("It was processed."),
            Self::Skipped => f.write_str("It was skipped."),
            Self::NotWritten(error) => write!(f, "It could not be written to the next topic: {}.", error.name()),
            Self::Unfinished => f.write_str("It has not been processed."),
            Self::Unknown => f.write_str("No recent failure of this record is known."),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::destination::Destination;
    use crate::menu::{MenuAction, menu_of};
    use crate::playing::open;
    use crate::target::Target;
    use partitura_engine::base::SECOND;
    use partitura_engine::setup::Setting;
    use partitura_engine::trace::Fact;
    use partitura_run::playback::Playback;

    const RETRY_TOPICS: &str = "failure.policy=retry-topics;retry.delays.ms=500,1000";

    /// Plays a run in which the record at offset 20 of P1 always fails.
    fn play(more: &str, seconds: u64) -> Playback {
        let link = format!("world-cup;partitions=2;rate=60;processing.ms=1;poison=offset:1:20;{more}");
        open(&link, seconds * SECOND)
    }

    /// Returns the name of that record.
    fn poison_pill(playback: &Playback) -> RecordName {
        let focus = playback.run().focus();
        let name = focus.trace().since(0).find_map(|event| match event.fact {
            Fact::AttemptFailed { subject, sequence, .. } => {
                let subject = focus.dictionary().key_text(subject).to_string();
                Some(RecordName { subject, sequence })
            }
            _ => None,
        });
        name.expect("a failure")
    }

    fn list(playback: &Playback, name: &RecordName) -> RecordAttempts {
        let run = playback.run();
        RecordAttempts::from_run(run, &run.focus().view(), name)
    }

    #[test]
    fn a_dead_letter_has_an_attempt_in_each_topic_and_can_be_redriven() {
        let playback = play(RETRY_TOPICS, 10);
        let name = poison_pill(&playback);
        let focus = playback.run().focus();
        let menu = menu_of(Target::DeadLetterQueue, &focus.view(), focus).unwrap();
        let opens_list = MenuAction::OpenView(Destination::Record(name.clone()));
        assert!(menu.entries.iter().any(|entry| entry.does == opens_list));

        let record = list(&playback, &name);
        let topic = &focus.topic().name;
        let rows = Vec::from_iter(record.attempts.iter().map(|one| (one.topic.clone(), one.result.text())));
        assert_eq!(
            rows,
            ["", "-retry-1", "-retry-2"].map(|suffix| (format!("{topic}{suffix}"), "PoisonRecord"))
        );
        assert!(record.attempts[1].at_us >= record.attempts[0].at_us + SECOND / 2);
        assert_eq!(record.state.to_string(), "It is in the DLQ.");

        let mut run = Run::open(playback.run().plan().clone()).unwrap();
        run.advance_to(10 * SECOND, || true);
        run.set(Setting::POISON, "none").unwrap();
        run.act(record.state.redrive().unwrap()).unwrap();
        run.advance_to(13 * SECOND, || true);
        let record = RecordAttempts::from_run(&run, &run.focus().view(), &name);
        assert_eq!(record.attempts[3].result, AttemptResult::Processed);
        assert_eq!((record.state.redrive(), record.state), (None, RecordState::Processed));
    }

    #[test]
    fn the_state_follows_the_failure_policy() {
        let state = |settings| {
            let playback = play(settings, 10);
            list(&playback, &poison_pill(&playback)).state.to_string()
        };
        assert_eq!(state("failure.policy=skip"), "It was skipped.");
        let blocking = state("failure.policy=stop");
        assert!(
            blocking.starts_with("It keeps failing at offset 20 of P1"),
            "{blocking}"
        );
        let waiting = state("failure.policy=retry-topics;retry.delays.ms=60000");
        assert!(waiting.contains("-retry-1, and is due in"), "{waiting}");
    }

    #[test]
    fn a_record_that_the_run_does_not_have_has_no_attempts() {
        let record = list(&play(RETRY_TOPICS, 1), &RecordName::parse("nobody:1").unwrap());
        assert_eq!((record.state, record.attempts), (RecordState::Unknown, Vec::new()));
    }
}
