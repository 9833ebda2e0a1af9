//! Failed records on their way through the retry topics, to the dead-letter topic, and back.

use super::RecordId;
use partitura_engine::apps::application::Destination;
use partitura_engine::base::Micros;
use partitura_engine::log::FailureWhy;
use partitura_engine::trace::{Event, Fact};
use std::collections::BTreeMap;

/// A place on the detour.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DetourPlace {
    /// The topic itself, before the first failure or after a redrive.
    Main,
    /// The retry topic with that number, from 1.
    Tier(u8),
    /// The dead-letter topic.
    Dead,
}

/// Where a failed record is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Detour {
    /// Where it is now.
    pub place: DetourPlace,
    /// Where it was before.
    pub from: DetourPlace,
    /// When it was sent from there to here.
    pub since_us: Micros,
    /// The earliest time of its next attempt.
    pub due_us: Micros,
    /// The record's partition in the topic itself.
    pub partition: u16,
    /// The record has not failed itself, but follows an earlier record with its key (`retry.keep.order`).
    pub follows: bool,
}

/// The failed records that are not done with.
#[derive(Debug, Clone, Default)]
pub struct Detours {
    records: BTreeMap<RecordId, Detour>,
    dead: usize,
}

impl Detours {
    /// Further records are not followed until some of these are done with.
    pub const MAX: usize = 3_000;
    /// Of these, the most dead letters. They stay, and must not take the place of all others.
    const MAX_DEAD: usize = 500;

    /// All of them, by subject and number.
    pub fn all(&self) -> impl Iterator<Item = (RecordId, &Detour)> {
        self.records.iter().map(|(id, detour)| (*id, detour))
    }

    /// `None` if the record has not failed, is done with, or is not followed.
    pub fn get(&self, id: RecordId) -> Option<&Detour> {
        self.records.get(&id)
    }

    /// Follows a `RecordSentOn`. `is_of_main` says that it was read from the topic itself.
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
        let place = match to {
            Destination::Main => DetourPlace::Main,
            Destination::Tier(tier) => DetourPlace::Tier(tier),
            Destination::DeadLetters => DetourPlace::Dead,
            Destination::Output(_) => return,
        };
        let before = self.remove((subject, sequence));
        let is_dead = place == DetourPlace::Dead;
        if self.records.len() >= Self::MAX || is_dead && self.dead >= Self::MAX_DEAD {
            return;
        }
        let before = before.filter(|_| !is_of_main);
        let detour = Detour {
            place,
            from: before.map_or(DetourPlace::Main, |before| before.place),
            since_us: event.at,
            due_us,
            partition: before.map_or(partition.index, |before| before.partition),
            follows: why == FailureWhy::Follows,
        };
        self.dead += usize::from(is_dead);
        self.records.insert((subject, sequence), detour);
    }

    /// A dead letter that was sent back has arrived in the first retry topic, and not in the topic (`redrive.to`).
    pub(super) fn arrive_in_retry_topic(&mut self, id: RecordId) {
        if let Some(detour) = self
            .records
            .get_mut(&id)
            .filter(|detour| detour.place == DetourPlace::Main)
        {
            detour.place = DetourPlace::Tier(1);
        }
    }

    /// The copy of the record was given up, so the record is where it was before.
    pub(super) fn turn_back(&mut self, id: RecordId) {
        if let Some(mut detour) = self.remove(id).filter(|detour| detour.from != DetourPlace::Main) {
            detour.place = detour.from;
            self.dead += usize::from(detour.place == DetourPlace::Dead);
            self.records.insert(id, detour);
        }
    }

    /// The record is done with. Returns the retry topic that it was in.
    #[inline]
    pub(super) fn end(&mut self, id: RecordId) -> Option<u8> {
        if self.records.is_empty() {
            return None;
        }
        match self.remove(id)?.place {
            DetourPlace::Tier(tier) => Some(tier),
            _ => None,
        }
    }

    fn remove(&mut self, id: RecordId) -> Option<Detour> {
        let detour = self.records.remove(&id)?;
        self.dead -= usize::from(detour.place == DetourPlace::Dead);
        Some(detour)
    }
}
