//! The fixes on offer. Each incident has all of them, so that they give nothing away.

use super::IncidentRun;
use partitura_format::table;

/// Enough salts to spread a key evenly over the partitions of any incident.
const SALTS: u32 = 100;

table! {
    /// What the engineer on call can do: the label of its button, and what it costs.
    pub enum Fix: [&'static str; 2] {
        /// Doubles the consumers.
        AddConsumers = ["Add consumers", "Each consumer is another process to pay for."],
        /// Adds two partitions.
        AddPartitions = ["Add partitions", "Most keys move, which breaks their ordering. It cannot be undone."],
        /// Salts the most frequent key.
        Salt = ["Salt the busiest key", "That key loses its ordering."],
        /// Restarts the slowest consumer on a healthy host.
        ReplaceConsumer = ["Replace the slowest consumer", "The group rebalances."],
        /// Gives up on a record after one retry.
        AddDeadLetters = ["Send failed records to a DLQ", "Dead letters wait until a person looks at them."],
        /// Lowers `max.poll.records`.
        PollFewer = ["Lower max.poll.records", "The consumers commit more often."],
        /// Turns `enable.auto.commit` off, so that the application commits after each poll.
        Commit = ["Commit after each poll", "The consumers wait for each commit."],
        /// Starts the brokers that are down.
        StartBrokers = ["Restart brokers that are down", "The partition was unavailable until then."],
        /// Writes several records in one call.
        Batch = ["Batch the database writes", "If one record of a batch fails, all of them fail."],
        /// Sets `group.remote.assignor=range`.
        AssignByRange = ["Use the range assignor", "This assignor moves more partitions in a rebalance."],
        /// Changes nothing.
        Wait = ["Wait", "Records are late until the lag is gone."],
    }
}

impl Fix {
    /// The label of the fix's button.
    #[must_use]
    pub fn title(self) -> &'static str {
        self.row()[0]
    }

    /// What the fix costs, as a sentence.
    #[must_use]
    pub fn price(self) -> &'static str {
        self.row()[1]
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
