//! A run that follows a running `partitura serve`. The run's inputs are the entries of a journal that is still growing.
//!
//! **Invariant:** such a run never passes the horizon, the time up to which all inputs are known, because later inputs
//! may still be missing.

use crate::{Plan, Run};
use partitura_engine::base::Micros;
use partitura_lesson::journal::{JournalEntry, JournalInput, JournalReader};
use std::cell::RefCell;
use std::rc::Rc;

/// The journal received from a server so far, shared by a live run and its clones.
#[derive(Debug, Clone, Default)]
pub struct Feed(Rc<RefCell<Received>>);

#[derive(Debug, Default)]
struct Received {
    reader: JournalReader,
    entries: Vec<JournalEntry>,
    horizon_us: Micros,
    /// The time of the last digest that matched the server's.
    agreed_us: Option<Micros>,
    disagreement: Option<String>,
}

impl Feed {
    /// The maximum size of a journal that the page accepts. The parsed entries and the world need many times as much
    /// memory.
    pub const MAX_BYTES: u64 = 50_000_000;

    /// Consumes the next bytes of the journal. `complete_until_us`, if given, promises that no entry up to that time
    /// will follow.
    ///
    /// # Errors
    /// Those of [`JournalReader::read`].
    pub fn receive(&self, bytes: &[u8], complete_until_us: Option<Micros>) -> Result<(), String> {
        let own = &mut *self.0.borrow_mut();
        own.entries.extend(own.reader.read(bytes)?);
        // More entries may follow with the same time as the last one.
        let before_last = own.entries.last().map_or(0, |last| last.at_us.saturating_sub(1));
        own.horizon_us = own.horizon_us.max(complete_until_us.unwrap_or(before_last));
        Ok(())
    }

    /// The number of bytes received so far.
    pub fn bytes(&self) -> u64 {
        self.0.borrow().reader.bytes()
    }

    /// The moment up to which all inputs are known.
    pub fn horizon_us(&self) -> Micros {
        self.0.borrow().horizon_us
    }

    /// The last time at which the replay's digest matched the server's; `None` before the first match.
    pub fn agreed_us(&self) -> Option<Micros> {
        self.0.borrow().agreed_us
    }

    /// The first difference between the replay and the server's run. The picture is wrong from there on.
    pub fn disagreement(&self) -> Option<String> {
        self.0.borrow().disagreement.clone()
    }

    /// The run of the journal, at its start; `None` until the header has arrived.
    ///
    /// # Errors
    /// The first mistake in the header's scenario.
    pub fn open(&self) -> Result<Option<Run>, String> {
        let own = self.0.borrow();
        let Some(header) = own.reader.header() else {
            return Ok(None);
        };
        let mut scenario = header.to_scenario()?;
        // The text of a lesson is about a run without real clients.
        scenario.steps.clear();
        scenario.challenge = None;
        let mut run = Run::open(Plan::new(Rc::new(scenario)))?;
        run.feed = Some(self.clone());
        Ok(Some(run))
    }

    /// Whether an action came through the server's API at `at_us`. Scripted actions are not in the journal.
    pub fn has_action_at(&self, at_us: Micros) -> bool {
        let entries = &self.0.borrow().entries;
        let later = &entries[entries.partition_point(|entry| entry.at_us < at_us)..];
        let mut then = later.iter().take_while(|entry| entry.at_us == at_us);
        then.any(|entry| matches!(entry.input, JournalInput::Action(_)))
    }

    /// The moment of the entry at that index, if it has arrived.
    pub(crate) fn moment_of(&self, index: usize) -> Option<Micros> {
        self.0.borrow().entries.get(index).map(|entry| entry.at_us)
    }
}

impl Run {
    /// The error message for an attempt to change a run with real clients.
    pub const ONLY_ONCE: &str = "Real clients take part in this run, so it cannot be played in another way.";

    /// The journal that the run follows; `None` for the run of a plan.
    pub fn feed(&self) -> Option<&Feed> {
        self.feed.as_ref()
    }

    /// Whether the run follows a running server.
    pub fn is_live(&self) -> bool {
        self.feed.is_some()
    }

    /// The latest time that the run can advance to. Only a live run has such a limit.
    pub(crate) fn horizon_us(&self) -> Micros {
        self.feed.as_ref().map_or(Micros::MAX, Feed::horizon_us)
    }

    /// Hands the next entry to the world if it is due by `target`. Returns whether there was one.
    pub(crate) fn do_next_entry(&mut self, feed: &Feed, target: Micros) -> bool {
        let own = &mut *feed.0.borrow_mut();
        let Some(entry) = own.entries.get(self.done).filter(|entry| entry.at_us <= target) else {
            return false;
        };
        match (entry.apply(&mut self.world), &entry.input) {
            (Err(problem), _) => _ = own.disagreement.get_or_insert(problem),
            (Ok(()), JournalInput::Digest(_)) => own.agreed_us = own.agreed_us.max(Some(entry.at_us)),
            (Ok(()), _) => {}
        }
        self.absorb(matches!(entry.input, JournalInput::Action(_)));
        self.done += 1;
        true
    }
}

#[cfg(test)]
mod tests;
