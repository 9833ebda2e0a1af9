//! Failed records on their way through the retry topics, to the dead-letter topic, and back.

use super::RecordId;
use partitura_engine::apps::application::Destination;
use partitura_engine::base::Micros;
use partitura_engine::log::FailureWhy;
use partitura_engine::trace::{Event, Fact};
use std::collections::BTreeMap;

/// The topic that a failed record is in: the main topic, a retry topic or the dead-letter topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RetryStage {
    /// The main topic, before the first failure or after a redrive.
    Main,
    /// The retry topic with that number, from 1.
    Tier(u8),
    /// The dead-letter topic.
    Dead,
}

/// The current location of a failed record on its way through the retry topics and the dead-letter topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Detour {
    /// The topic that the record is in now.
    pub stage: RetryStage,
    /// The topic that the record was in before.
    pub from: RetryStage,
    /// When the record was sent to its current topic.
    pub since_us: Micros,
    /// The earliest time of the next attempt to process the record.
    pub due_us: Micros,
    /// The record's partition in the main topic.
    pub partition: u16,
    /// Whether the record was diverted only to stay behind an earlier failed record with the same key
    /// (`retry.keep.order`).
    pub follows: bool,
}

/// The failed records that have not been processed or skipped yet.
#[derive(Debug, Clone, Default)]
pub struct Detours {
    records: BTreeMap<RecordId, Detour>,
    dead: usize,
}

impl Detours {
    /// The maximum number of failed records tracked at a time. Further records are ignored.
    pub const MAX: usize = 3_000;
    /// The maximum number of dead letters among the tracked records. Dead letters stay, so they must not crowd out the
    /// others.
    const MAX_DEAD: usize = 500;

    /// Returns all tracked records, ordered by subject and sequence number.
    pub fn all(&self) -> impl Iterator<Item = (RecordId, &Detour)> {
        self.records.iter().map(|(id, detour)| (*id, detour))
    }

    /// Returns where a failed record is, or `None` if the record has not failed, is finished, or is not tracked.
    pub fn get(&self, id: RecordId) -> Option<&Detour> {
        self.records.get(&id)
    }

    /// Tracks the record of a `RecordSentOn` event. `is_of_main` is set if the record was read from the main topic.
    pub(super) fn add(&mut self, event: &Event, is_of_main: bool) {
        let Fact::RecordSentOn {
            partition,
            subject,
            sequence,
            to,
            due_us,
            why,
            ..
        } = event.fact
        else {
            return;
        };
        let stage = match to {
            Destination::Main => RetryStage::Main,
            Destination::Tier(tier) => RetryStage::Tier(tier),
            Destination::DeadLetters => RetryStage::Dead,
            Destination::Output(_) => return,
        };
        let before = self.remove((subject, sequence));
        let is_dead = stage == RetryStage::Dead;
        if self.records.len() >= Self::MAX || is_dead && self.dead >= Self::MAX_DEAD {
            return;
        }
        let before = before.filter(|_| !is_of_main);
        let detour = Detour {
            stage,
            from: before.map_or(RetryStage::Main, |before| before.stage),
            since_us: event.at,
            due_us,
            partition: before.map_or(partition.index, |before| before.partition),
            follows: why == FailureWhy::Follows,
        };
        self.dead += usize::from(is_dead);
        self.records.insert((subject, sequence), detour);
    }

    /// Records that a redriven dead letter has arrived in the first retry topic instead of the main topic
    /// (`redrive.to`).
    pub(super) fn arrive_in_retry_topic(&mut self, id: RecordId) {
        if let Some(detour) = self
            .records
            .get_mut(&id)
            .filter(|detour| detour.stage == RetryStage::Main)
        {
            detour.stage = RetryStage::Tier(1);
        }
    }

    /// Moves a record back to its previous topic, because the application gave up writing it to the next one.
    pub(super) fn turn_back(&mut self, id: RecordId) {
        if let Some(mut detour) = self.remove(id).filter(|detour| detour.from != RetryStage::Main) {
            detour.stage = detour.from;
            self.dead += usize::from(detour.stage == RetryStage::Dead);
            self.records.insert(id, detour);
        }
    }

    /// Stops tracking a finished record. Returns the number of the retry topic that it was in, if any.
    #[inline]
    pub(super) fn end(&mut self, id: RecordId) -> Option<u8> {
        if self.records.is_empty() {
            return None;
        }
        match self.remove(id)?.stage {
            RetryStage::Tier(tier) => Some(tier),
            _ => None,
        }
    }

    fn remove(&mut self, id: RecordId) -> Option<Detour> {
        let detour = self.records.remove(&id)?;
        self.dead -= usize::from(detour.stage == RetryStage::Dead);
        Some(detour)
    }
}
