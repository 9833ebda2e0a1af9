//! The fixes on offer. Each incident has all of them, so that they give nothing away. Only a beginner gets fewer.

use super::IncidentRun;
use partitura_format::table;

/// Enough salts to spread a key evenly over the partitions of any incident.
const SALTS: u32 = 100;

/// The texts about a [`Fix`].
#[derive(Debug, Clone, Copy)]
pub struct FixFacts {
    /// The label of its button.
    pub title: &'static str,
    /// The trouble that it cures, to follow "This fix is for".
    pub purpose: &'static str,
    /// What it costs, to follow "The trade-off:".
    pub trade_off: &'static str,
}

table! {
    /// What the engineer on call can do.
    pub enum Fix: FixFacts {
        /// Doubles the consumers.
        AddConsumers = FixFacts {
            title: "Add consumers",
            purpose: "a group with spare partitions, whose database can take more calls",
            trade_off: "each consumer is another process to pay for",
        },
        /// Doubles the partitions and the consumers.
        AddPartitions = FixFacts {
            title: "Add partitions and consumers",
            purpose: "a group that needs more consumers than it has partitions",
            trade_off: "half of the keys move, which breaks their ordering, and it cannot be undone",
        },
        /// Salts the most frequent key.
        Salt = FixFacts {
            title: "Salt the busiest key",
            purpose: "one key with more traffic than a consumer can process",
            trade_off: "that key loses its ordering",
        },
        /// Restarts the slowest consumer on a healthy host.
        ReplaceConsumer = FixFacts {
            title: "Replace the slowest consumer",
            purpose: "one instance that is slower than the others",
            trade_off: "the group rebalances",
        },
        /// Gives up on a record after one retry.
        AddDeadLetters = FixFacts {
            title: "Send failed records to a DLQ",
            purpose: "a record that fails on every attempt",
            trade_off: "dead letters wait until a person looks at them",
        },
        /// Lowers `max.poll.records`.
        PollFewer = FixFacts {
            title: "Lower max.poll.records",
            purpose: "consumers that take too long between two polls",
            trade_off: "more polls and more commits",
        },
        /// Turns `enable.auto.commit` off, so that the application commits after each poll.
        Commit = FixFacts {
            title: "Commit after processing",
            purpose: "consumers that keep up, but do not commit",
            trade_off: "the consumers wait for each commit",
        },
        /// Starts the brokers that are down.
        StartBrokers = FixFacts {
            title: "Restart brokers that are down",
            purpose: "a partition whose replicas are all down",
            trade_off: "a broker needs time to load its logs",
        },
        /// Writes several records in one call.
        Batch = FixFacts {
            title: "Batch the database writes",
            purpose: "consumers that mostly wait for their database",
            trade_off: "if one record of a batch fails, all of them fail",
        },
        /// Sets `group.remote.assignor=range`.
        AssignByRange = FixFacts {
            title: "Use the range assignor",
            purpose: "a group that reads several topics, and has divided them unevenly",
            trade_off: "more partitions move in a rebalance",
        },
        /// Deploys the release before the last one.
        RollBack = FixFacts {
            title: "Roll back the last release",
            purpose: "trouble that began with a release",
            trade_off: "the release's other changes are gone, too",
        },
        /// Changes nothing.
        Wait = FixFacts {
            title: "Wait",
            purpose: "a group that already commits more than comes in",
            trade_off: "records are late until the lag is gone",
        },
    }
}

impl Fix {
    /// The label of the fix's button.
    #[must_use]
    pub fn title(self) -> &'static str {
        self.row().title
    }

    /// Whether records of one key can end up in two partitions, and so overtake each other.
    pub(super) fn gives_up_ordering(self) -> bool {
        matches!(self, Self::Salt | Self::AddPartitions)
    }

    /// Returns the fix's actions, as a scenario writes them. They use only what can be inspected in `run`.
    pub(super) fn actions(self, run: &IncidentRun) -> Vec<String> {
        let readings = run.readings();
        let redeploy = |settings: &str| vec![format!("redeploy-consumers:{settings}")];
        let more_consumers = format!("consumers:{}", 2 * readings.consumers.len());
        match self {
            Self::AddConsumers => vec![more_consumers],
            Self::AddPartitions => vec![
                format!("add-partitions:{}", 2 * readings.partitions.len()),
                more_consumers,
            ],
            // Salt the busiest key, which is listed first.
            Self::Salt => Vec::from_iter(
                readings
                    .keys
                    .first()
                    .map(|key| format!("key:salt:{SALTS}:{}", key.name)),
            ),
            Self::ReplaceConsumer => restart(readings.slowest_consumer()),
            Self::AddDeadLetters => redeploy("failure.policy=in-place,retry.delays.ms=100,dead.letters=on"),
            Self::PollFewer => redeploy("max.poll.records=10"),
            Self::Commit => redeploy("enable.auto.commit=false"),
            Self::StartBrokers => {
                let focus = run.world().first();
                let down = focus
                    .view()
                    .brokers
                    .into_iter()
                    .filter(|one| !focus.is_alive(one.id.into()));
                down.map(|broker| format!("start:{}", broker.id)).collect()
            }
            Self::Batch => redeploy("processing.batch.size=20"),
            Self::AssignByRange => redeploy("group.remote.assignor=range"),
            Self::RollBack => match &run.incident.rollback {
                Some(actions) => actions.clone(),
                // No release has caused the trouble, so a rollback only restarts the consumers.
                None => restart(readings.consumers.iter().map(|one| one.number)),
            },
            Self::Wait => Vec::new(),
        }
    }
}

/// Returns the actions that restart these consumers.
pub(super) fn restart(numbers: impl IntoIterator<Item = u8>) -> Vec<String> {
    let actions = |number| [format!("stop:c{number}"), format!("start:c{number}")];
    numbers.into_iter().flat_map(actions).collect()
}
