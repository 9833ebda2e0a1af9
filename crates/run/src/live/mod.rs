//! A run that follows a running `partitura serve`. Its inputs are the entries of a journal that is still growing.
//!
//! **Invariant:** such a run never passes the horizon, because an input before that moment could still arrive.

use crate::journal::{JournalEntry, JournalInput, JournalReader};
use crate::{Plan, Run};
use partitura_engine::base::Micros;
use std::cell::RefCell;
use std::rc::Rc;

/// The journal so far. A run and its copies share it.
#[derive(Debug, Clone, Default)]
pub struct Feed(Rc<RefCell<Received>>);

#[derive(Debug, Default)]
struct Received {
    reader: JournalReader,
    entries: Vec<JournalEntry>,
    horizon_us: Micros,
    /// The moment of the last digest that was the same as the server's.
    agreed_us: Option<Micros>,
    disagreement: Option<String>,
}

impl Feed {
    /// The most bytes of a journal that a page takes. Its entries and its world need many times as much memory.
    pub const MAX_BYTES: u64 = 50_000_000;

    /// Takes the next bytes. With `complete_until_us`, no entry up to that moment will follow.
    ///
    /// # Errors
    /// Those of [`JournalReader::read`].
    pub fn receive(&self, bytes: &[u8], complete_until_us: Option<Micros>) -> Result<(), String> {
        let own = &mut *self.0.borrow_mut();
        own.entries.extend(own.reader.read(bytes)?);
        // More entries can have the moment of the last one.
        let before_last = own.entries.last().map_or(0, |last| last.at_us.saturating_sub(1));
        own.horizon_us = own.horizon_us.max(complete_until_us.unwrap_or(before_last));
        Ok(())
    }

    /// Number of the bytes that it has taken.
    pub fn bytes(&self) -> u64 {
        self.0.borrow().reader.bytes()
    }

    /// The moment up to which all inputs are known.
    pub fn horizon_us(&self) -> Micros {
        self.0.borrow().horizon_us
    }

    /// The last moment at which the replay had the server's digest.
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
        (scenario.steps, scenario.challenge) = Default::default();
        let mut run = Run::open(Plan::new(Rc::new(scenario)))?;
        run.feed = Some(self.clone());
        Ok(Some(run))
    }

    /// Whether an action has come through the API at that moment. Those of the script are not in the journal.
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
    /// Why a run with real clients cannot be played in another way.
    pub const ONLY_ONCE: &str = "Real clients take part in this run, so it cannot be played in another way.";

    /// The journal that the run follows; `None` for the run of a plan.
    pub fn feed(&self) -> Option<&Feed> {
        self.feed.as_ref()
    }

    /// Whether it follows a server.
    pub fn is_live(&self) -> bool {
        self.feed.is_some()
    }

    /// The last moment that the run can go to.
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
