//! Claims about a poison pill, and about its remedies: retry topics, a fix and a redrive.

use super::{Aftermath, Claim};
use partitura_engine::apps::application::FailurePolicy;
use partitura_engine::command::Fields;
use partitura_engine::log::FailureWhy;
use partitura_engine::setup::Setting;
use partitura_engine::sim::Command;
use partitura_format::grouped;
use partitura_run::derived::headline::HeadlineTone::{self, Bad, Good, Plain, Warn};
use partitura_run::derived::symptom::{Symptom, SymptomKind};

pub(super) enum FailureClaim {
    /// A poison pill was sent, and no consumer has got to it yet.
    PillSent,
    PillFailed,
    PillBlocks {
        partition: u16,
    },
    PillRetried,
    PillDead,
    PillSkipped,
    Redeployed {
        has_dlq: bool,
    },
    /// The pill that blocked this partition has left it for a retry topic, and may have gone on to the DLQ.
    PillMoved {
        partition: u16,
        is_dead: bool,
    },
    Fixed,
    /// The former pill still blocks this partition, because its consumer waits before the next attempt.
    FixAwaitsAttempt {
        partition: u16,
    },
    FixUnblocks {
        partition: u16,
    },
    FixLeavesDeadLetters {
        count: u64,
    },
    Redriven {
        count: u64,
    },
    FailsAgain,
}

impl FailureClaim {
    /// Describes what has become of a poison pill since the action. Returns `None` until a record fails, unless the
    /// action has sent one that will.
    pub(super) fn poison_pill(after: &Aftermath) -> Option<Self> {
        let since = &after.action.since;
        if since.pill.is_none() {
            // `split` separates a command from the name of its topic.
            let mut commands = after.action.commands.iter();
            let has_sent = commands.any(|command| matches!(command.split(), (_, Command::Send { .. })));
            return has_sent.then_some(Self::PillSent);
        }

        Some(if let Some(partition) = blocked_by_pill(after) {
            Self::PillBlocks { partition }
        } else if since.has_dead_pill {
            Self::PillDead
        } else if since.has_retried_pill {
            Self::PillRetried
        } else if since.has_skipped_pill {
            Self::PillSkipped
        } else {
            Self::PillFailed
        })
    }

    /// Describes a redeployment of the consumers with retry topics, and whether these have moved a poison pill out of
    /// the way. `fields` are the changed settings, as names and values. Returns `None` unless they choose retry topics.
    pub(super) fn retry_topics(after: &Aftermath, fields: &Fields) -> Option<Self> {
        let focus = after.focus;
        let application = &focus.desired_setup(focus.group).groups[focus.group].application;
        let sets_policy = fields.0.iter().any(|(name, _)| name == Setting::FAILURE_POLICY.name);
        if !sets_policy || application.policy != FailurePolicy::RetryTopics {
            return None;
        }
        let since = &after.action.since;
        Some(match unblocked(after) {
            Some(partition) if since.has_retried_pill => Self::PillMoved {
                partition,
                is_dead: since.has_dead_pill,
            },
            _ => Self::Redeployed {
                has_dlq: application.has_dead_letters(),
            },
        })
    }

    pub(super) fn fix(after: &Aftermath) -> Self {
        if let Some(partition) = blocked_by_pill(after) {
            return Self::FixAwaitsAttempt { partition };
        }
        match (after.focus.retries().dead, unblocked(after)) {
            (0, None) => Self::Fixed,
            (0, Some(partition)) => Self::FixUnblocks { partition },
            (count, _) => Self::FixLeavesDeadLetters { count },
        }
    }

    pub(super) fn redrive(after: &Aftermath) -> Self {
        let since = &after.action.since;
        if since.fails_again {
            Self::FailsAgain
        } else {
            Self::Redriven { count: since.redriven }
        }
    }
}

/// The first partition that a poison pill has been blocking for long enough to be a symptom.
fn blocked_by_pill(after: &Aftermath) -> Option<u16> {
    let blockages = after.run.blockages(&after.focus.view());
    let pills = blockages
        .iter()
        .map(|blockage| blockage.record)
        .filter(|record| record.why == FailureWhy::Poison);
    let in_topic = pills.filter(|record| Some(record.partition.topic) == after.focus.topic_id());
    in_topic
        .map(|record| record.partition.index)
        .find(|index| after.has(*index, SymptomKind::PartitionBlocked))
}

/// The partition that was blocked before the action, if it is read again, and no other record has blocked it since.
fn unblocked(after: &Aftermath) -> Option<u16> {
    let index = after.action.since.unblocked?;
    if after.is_blocked(index) { None } else { Some(index) }
}

// A record that moves is in the present tense, because its tile is still on its way when the log has it.
impl Claim for FailureClaim {
    /// Returns the tone and the headline for a poison pill, or for the fix or the redrive that follows it.
    fn words(&self) -> (HeadlineTone, String) {
        let (tone, text): (HeadlineTone, &str) = match *self {
            Self::PillSent => (Warn, "A poison pill was sent: a record that always fails"),
            Self::PillFailed => (Warn, "A poison pill has failed"),
            Self::PillBlocks { partition } => (
                Bad,
                &format!("A poison pill blocks P{partition}, because it fails again and again"),
            ),
            Self::PillRetried => (Warn, "A poison pill has failed, so it goes to a retry topic"),
            Self::PillDead => (Warn, "A poison pill has failed each attempt, so it goes to the DLQ"),
            Self::PillSkipped => (Warn, "A poison pill has failed, so its consumer has skipped it"),
            Self::Redeployed { has_dlq: true } => (Plain, "The consumers are redeployed with retry topics and a DLQ"),
            Self::Redeployed { has_dlq: false } => {
                (Plain, "The consumers are redeployed with retry topics, but no DLQ")
            }
            Self::PillMoved { partition, is_dead } => {
                let cause = match is_dead {
                    true => "The retry topics lead the pill to the DLQ",
                    false => "A retry topic takes the pill",
                };
                (Plain, &format!("{cause}, so P{partition} continues"))
            }
            Self::Fixed => (Good, "The bug that made poison pills fail is fixed"),
            Self::FixAwaitsAttempt { partition } => (
                Plain,
                &format!("The bug is fixed, but P{partition} waits for the next attempt"),
            ),
            Self::FixUnblocks { partition } => (Good, &format!("The bug is fixed, so P{partition} continues")),
            Self::FixLeavesDeadLetters { count: 1 } => {
                (Warn, "The bug is fixed, but the dead letter still waits in the DLQ")
            }
            Self::FixLeavesDeadLetters { count } => {
                let count = grouped(count);
                (
                    Warn,
                    &format!("The bug is fixed, but {count} dead letters still wait in the DLQ"),
                )
            }
            Self::Redriven { count: 0 } => (Plain, "The redrive has started, and has copied nothing yet"),
            Self::Redriven { count: 1 } => (Good, "The redrive copies the dead letter back for another attempt"),
            Self::Redriven { count } => {
                let count = grouped(count);
                (
                    Good,
                    &format!("The redrive copies {count} dead letters back for another attempt"),
                )
            }
            Self::FailsAgain => (Warn, "The redriven record fails again, because the bug is not fixed"),
        };
        (tone, text.to_owned())
    }

    fn covers(&self, symptom: &Symptom) -> bool {
        let is_blockage = matches!(symptom.kind, SymptomKind::PartitionBlocked | SymptomKind::LagGrows);
        match *self {
            Self::PillBlocks { partition } | Self::FixAwaitsAttempt { partition } => {
                is_blockage && symptom.partitions == [partition]
            }
            // A trend is held for a while, so it outlasts the remedy's effect.
            Self::PillMoved { partition, .. } | Self::FixUnblocks { partition } => {
                symptom.kind == SymptomKind::LagGrows && symptom.partitions == [partition]
            }
            _ => false,
        }
    }
}
