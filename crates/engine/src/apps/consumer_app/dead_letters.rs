//! A consumer of the dead-letter topic holds the dead letters in memory until a user redrives them.
//!
//! Held dead letters are not committed, so the partition's next owner reads them again after a crash. The committed
//! offset advances up to the first one that was not redriven.

use super::ConsumerApp;
use super::poll::Phase;
use super::processing::CurrentRecord;
use crate::apps::application::ConsumerRole;
use crate::base::{LeaderEpoch, Micros, Offset, PartitionId};
use crate::local_call::Destination;
use crate::log::RetryHeaders;
use crate::node::AppCtx;
use crate::trace::{Fact, PauseWhy};

/// How long a partition is paused when the application cannot hold any more dead letters.
const FULL_US: Micros = 10_000_000;

/// A dead letter that a consumer has read, and holds until a user redrives it.
#[derive(Debug, Clone, Copy)]
pub struct HeldDeadLetter {
    /// The dead letter's partition of the dead-letter topic.
    pub partition: PartitionId,
    /// The dead letter's offset in that partition.
    pub offset: Offset,
    /// The leader epoch of the dead letter's batch.
    pub leader_epoch: LeaderEpoch,
    pub record: crate::log::Record,
    /// The headers with the record's retry history.
    pub headers: RetryHeaders,
    /// Whether a redrive of the dead letter is in flight.
    pub is_leaving: bool,
}

/// The dead letters that a consumer holds, in order of arrival.
#[derive(Debug, Clone, Default)]
pub(super) struct DeadLetters {
    letters: Vec<HeldDeadLetter>,
}

impl DeadLetters {
    /// The maximum number of dead letters that an application holds.
    const MAX: usize = 1_000;

    fn index_of(&self, partition: PartitionId, offset: Offset) -> Option<usize> {
        let here = |letter: &HeldDeadLetter| (letter.partition, letter.offset) == (partition, offset);
        self.letters.iter().position(here)
    }
}

impl ConsumerApp {
    /// The dead letters that this consumer holds until they are redriven.
    #[must_use]
    pub fn dead_letters(&self) -> &[HeldDeadLetter] {
        &self.state.letters.letters
    }

    /// Keeps the polled records of the dead-letter topic in memory, until a user redrives them. Pauses their partition
    /// once `DeadLetters::MAX` are kept.
    pub(super) fn take_dead_letters(&mut self, ctx: &mut AppCtx) {
        let letters = &mut self.state.letters.letters;
        letters.retain(|letter| self.consumer.slot(letter.partition).is_some());
        while let Some(current) = self.current_record() {
            if self.state.letters.letters.len() >= DeadLetters::MAX {
                return self.pause_here(&current, ctx.now() + FULL_US, PauseWhy::Full, ctx);
            }
            self.take_one();
            self.consumer
                .store_offset(current.slot, current.offset + 1, current.leader_epoch);
            let Some(headers) = current.headers else { continue };
            if self.state.letters.index_of(current.partition, current.offset).is_some() {
                continue;
            }
            ctx.record(Fact::DeadLetterTaken {
                partition: current.partition,
                offset: current.offset,
                subject: current.record.subject,
                sequence: current.record.sequence,
            });
            self.state.letters.letters.push(HeldDeadLetter {
                partition: current.partition,
                offset: current.offset,
                leader_epoch: current.leader_epoch,
                record: current.record,
                headers,
                is_leaving: false,
            });
        }
    }

    /// Sends dead letters back to their topic: the one at a partition and offset, or all. Their attempts restart at 0,
    /// and their headers count the redrives.
    pub(super) fn redrive(&mut self, only: Option<(u16, Offset)>, ctx: &mut AppCtx) {
        if self.config.role != ConsumerRole::DeadLetter {
            return;
        }
        let wanted = |letter: &HeldDeadLetter| {
            !letter.is_leaving && only.is_none_or(|at| at == (letter.partition.index, letter.offset))
        };
        for index in 0..self.state.letters.letters.len() {
            let letter = self.state.letters.letters[index];
            // The dead letters of a lost partition belong to its new owner.
            let Some(slot) = self.consumer.slot(letter.partition).filter(|_| wanted(&letter)) else {
                continue;
            };
            self.state.letters.letters[index].is_leaving = true;
            let current = CurrentRecord {
                slot,
                partition: letter.partition,
                offset: letter.offset,
                leader_epoch: letter.leader_epoch,
                record: letter.record,
                sent_us: letter.headers.sent_us,
                headers: Some(letter.headers),
            };
            let headers = RetryHeaders {
                attempt: 0,
                due_us: ctx.now(),
                redrives: letter.headers.redrives + 1,
                ..letter.headers
            };
            self.hand_to_relay(&current, Destination::Main, headers, ctx);
        }
    }

    /// Removes a dead letter whose redrive was acknowledged, and commits as far as possible.
    pub(super) fn redriven(&mut self, partition: PartitionId, offset: Offset, now: Micros) {
        if let Some(index) = self.state.letters.index_of(partition, offset) {
            self.state.letters.letters.remove(index);
        }
        self.commit_redriven(now);
    }

    /// Keeps holding a dead letter whose redrive has failed, so that it can be redriven again.
    pub(super) fn redrive_failed(&mut self, partition: PartitionId, offset: Offset) {
        if let Some(index) = self.state.letters.index_of(partition, offset) {
            self.state.letters.letters[index].is_leaving = false;
        }
    }

    /// Commits each partition up to its first dead letter that is still held.
    fn commit_redriven(&mut self, now: Micros) {
        if self.phase() != Phase::Polling {
            return;
        }
        let letters = &self.state.letters.letters;
        let reached = self.consumer.owned().filter_map(|owned| {
            let in_hand = letters.iter().filter(|letter| letter.partition == owned.partition);
            let first = in_hand.map(|letter| letter.offset).min();
            let reached = first.unwrap_or(owned.processed);
            (reached > owned.committed.unwrap_or(0)).then_some((owned.partition, reached))
        });
        let reached: Vec<(PartitionId, Offset)> = reached.collect();
        if !reached.is_empty() {
            self.consumer.commit_again(reached);
            self.consumer.reset_poll_timer(now);
        }
    }
}
