//! Computes the metrics from the history of a real run.

use crate::history::{Completion, Delivery, History, Outcome, Ownership, PartitionState, Sample};
use crate::metric::Quantity;
use crate::plan::Plan;
use partitura_engine::base::Micros;
use std::collections::{BTreeMap, BTreeSet};

/// The part of a history that concerns one topic, and perhaps one group, up to some time.
pub(crate) struct RealRun<'a> {
    pub(crate) plan: &'a Plan,
    pub(crate) history: &'a History,
    pub(crate) topic: &'a str,
    pub(crate) group: Option<usize>,
    pub(crate) at_us: Micros,
}

fn count<T>(items: impl IntoIterator<Item = T>) -> u64 {
    items.into_iter().count() as u64
}

impl RealRun<'_> {
    /// Returns the value of a quantity, or `None` if the cluster could not be asked for it.
    pub(crate) fn read(&self, quantity: Quantity) -> Option<u64> {
        let outcomes = |outcome| count(self.deliveries(outcome));
        Some(match quantity {
            Quantity::Acknowledged => count(self.acknowledged()),
            Quantity::FailedSends => count(self.completions().filter(|done| done.error.is_some())),
            Quantity::Lost => self.lost()?,
            Quantity::Duplicated => self.duplicated()?,
            Quantity::SlowestAck => self.longest_since_send(self.acknowledged().map(|done| (done.record, done.at_us))),
            Quantity::MaxShare => self.max_share(),
            // The records that the application has, but for which `send()` has not returned yet.
            Quantity::SourceBacklog => self.workload() - self.returned_sends(),
            // Tombstones do not count.
            Quantity::Stored => count(
                self.stored()?
                    .filter(|record| self.plan.sends[*record].value_bytes.is_some()),
            ),
            Quantity::InSyncReplicas => self.partitions()?.iter().map(|partition| partition.in_sync).sum(),
            Quantity::Leader(partition) => self.partitions()?.get(usize::from(partition))?.leader,
            Quantity::Processed => self.processed(),
            // All deliveries that were processed, less the distinct records among them.
            Quantity::Redelivered => outcomes(Outcome::Processed) - self.processed(),
            Quantity::OutOfOrder => self.out_of_order(),
            Quantity::LongestLatency => self.longest_since_send(
                self.deliveries(Outcome::Processed)
                    .map(|done| (done.record, done.at_us)),
            ),
            Quantity::Backlog => {
                // A record that `send()` itself refuses gets no partition.
                let refused = count(self.completions().filter(|done| done.partition < 0));
                self.returned_sends()
                    .saturating_sub(refused + self.processed() + outcomes(Outcome::Skipped))
            }
            Quantity::FailedAttempts => outcomes(Outcome::Failed),
            Quantity::Skipped => outcomes(Outcome::Skipped),
            // Only those that are still waiting in the dead-letter queue.
            Quantity::DeadLetters => outcomes(Outcome::DeadLettered).saturating_sub(outcomes(Outcome::Redriven)),
            Quantity::Redriven => outcomes(Outcome::Redriven),
            Quantity::OwnedPartitions => count(self.owners()?.map(|owner| owner.partition).collect::<BTreeSet<_>>()),
            Quantity::Owner(partition) => self.owner(partition)?,
            Quantity::RefusedRequests => count(&self.history.refused_requests),
        })
    }

    /// The number of records that the applications had to send.
    pub(crate) fn workload(&self) -> u64 {
        let sends = self.plan.sends.iter().enumerate();
        count(sends.filter(|(record, send)| self.includes(*record, send.at_us)))
    }

    fn includes(&self, record: usize, at_us: Micros) -> bool {
        at_us <= self.at_us && self.plan.topic_of(record) == self.topic
    }

    fn returned_sends(&self) -> u64 {
        count(
            self.history
                .sent
                .iter()
                .filter(|sent| self.includes(sent.record, sent.at_us)),
        )
    }

    fn completions(&self) -> impl Iterator<Item = &Completion> {
        self.history
            .completions
            .iter()
            .filter(|done| self.includes(done.record, done.at_us))
    }

    fn acknowledged(&self) -> impl Iterator<Item = &Completion> {
        self.completions().filter(|done| done.error.is_none())
    }

    fn deliveries(&self, outcome: Outcome) -> impl Iterator<Item = &Delivery> {
        self.history.deliveries.iter().filter(move |done| {
            done.outcome == outcome && Some(done.group) == self.group && self.includes(done.record, done.at_us)
        })
    }

    fn processed(&self) -> u64 {
        let mut is_seen = vec![false; self.plan.sends.len()];
        count(
            self.deliveries(Outcome::Processed)
                .filter(|done| !std::mem::replace(&mut is_seen[done.record], true)),
        )
    }

    /// The longest time from a record's `send()` to an event, given as the record and the time.
    fn longest_since_send(&self, events: impl Iterator<Item = (usize, Micros)>) -> Micros {
        let sent_us: BTreeMap<usize, Micros> = self.history.sent.iter().map(|sent| (sent.record, sent.at_us)).collect();
        let waits = events.filter_map(|(record, at_us)| at_us.checked_sub(*sent_us.get(&record)?));
        waits.max().unwrap_or(0)
    }

    fn max_share(&self) -> u64 {
        let mut counts = BTreeMap::<i32, u64>::new();
        for done in self.completions().filter(|done| done.partition >= 0) {
            *counts.entry(done.partition).or_default() += 1;
        }
        let total: u64 = counts.values().sum();
        counts
            .values()
            .max()
            .map_or(0, |most| (most * 1_000 + total / 2) / total)
    }

    fn out_of_order(&self) -> u64 {
        let mut highest = BTreeMap::<&str, u32>::new();
        let mut late = 0;
        for done in self.deliveries(Outcome::Processed) {
            let send = &self.plan.sends[done.record];
            let highest = highest.entry(&send.subject).or_default();
            if send.sequence < *highest {
                late += 1;
            }
            *highest = send.sequence.max(*highest);
        }
        late
    }

    fn stored(&self) -> Option<impl Iterator<Item = usize>> {
        Some(
            self.history
                .logs
                .get(self.topic)?
                .iter()
                .flat_map(|log| log.records.iter().copied()),
        )
    }

    fn lost(&self) -> Option<u64> {
        let logs = self.history.logs.get(self.topic)?;
        let stored: BTreeSet<usize> = self.stored()?.collect();
        let has_expired = |done: &Completion| (0..logs[done.partition as usize].start_offset).contains(&done.offset);
        Some(count(
            self.acknowledged()
                .filter(|done| !stored.contains(&done.record) && !has_expired(done)),
        ))
    }

    /// Counts the records that the topic's logs have more than once. `None` if the logs could not be read.
    fn duplicated(&self) -> Option<u64> {
        let mut times_stored = vec![0_i64; self.plan.sends.len()];
        for record in self.stored()? {
            times_stored[record] += 1;
        }
        // A redrive writes a record again on purpose.
        for redrive in self
            .history
            .deliveries
            .iter()
            .filter(|done| done.outcome == Outcome::Redriven)
        {
            times_stored[redrive.record] -= 1;
        }
        Some(count(times_stored.iter().filter(|times| **times > 1)))
    }

    fn sample(&self) -> Option<&Sample> {
        self.history.samples.iter().find(|sample| sample.at_us == self.at_us)
    }

    fn partitions(&self) -> Option<&Vec<PartitionState>> {
        self.sample()?.topics.get(self.topic)
    }

    fn owners(&self) -> Option<impl Iterator<Item = &Ownership>> {
        let owners = self.sample()?.owners.iter();
        Some(owners.filter(|owner| Some(owner.group) == self.group && owner.topic == self.topic))
    }

    fn owner(&self, partition: u16) -> Option<u64> {
        let mut owners = self.owners()?.filter(|owner| owner.partition == partition);
        match (owners.next(), owners.next()) {
            (None, _) => Some(0),
            (Some(owner), None) => Some(owner.consumer),
            // One of them was removed from the group, and finds out in its next poll.
            (Some(_), Some(_)) => None,
        }
    }
}
