//! The fixes on offer. Each incident has all of them, so that they give nothing away.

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
            purpose: "healthy consumers whose traffic has grown on all partitions",
            trade_off: "each consumer is another process to pay for",
        },
        /// Adds two partitions.
        AddPartitions = FixFacts {
            title: "Add partitions",
            purpose: "a group that needs more consumers than it has partitions",
            trade_off: "most keys move, which breaks their ordering, and it cannot be undone",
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

    /// Returns the fix's actions, as a scenario writes them. They use only what can be inspected in `run`.
    pub(super) fn actions(self, run: &IncidentRun) -> Vec<String> {
        let readings = run.readings();
        let redeploy = |settings: &str| vec![format!("redeploy-consumers:{settings}")];
        match self {
            Self::AddConsumers => vec![format!("consumers:{}", 2 * readings.consumers.len())],
            Self::AddPartitions => vec![format!("add-partitions:{}", readings.partitions.len() + 2)],
            Self::Salt => Vec::from_iter(
                readings
                    .keys
                    .first()
                    .map(|key| format!("key:salt:{SALTS}:{}", key.name)),
            ),
            Self::ReplaceConsumer => {
                let slowest = readings.consumers.iter().max_by_key(|one| one.record_us.now);
                let restart = |number| {
                    [
                        format!("stop:c{number}"),
                        format!("slow:c{number}:off"),
                        format!("start:c{number}"),
                    ]
                };
                slowest.into_iter().flat_map(|one| restart(one.number)).collect()
            }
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
            Self::Wait => Vec::new(),
        }
    }
}
