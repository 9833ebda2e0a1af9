//! A test bench for a single node.

use super::{Bug, Ctx, Outbox, Shortcuts};
use crate::base::{Dictionary, GroupIndex, Micros, NodeId, Random, TopicIndex};
use crate::log::RemoteStore;
use crate::server::share::ShareStates;
use crate::trace::Trace;

/// Everything that a [`Ctx`] borrows, for tests that drive nodes without a world.
#[derive(Debug)]
pub(crate) struct Bench {
    pub(crate) random: Random,
    pub(crate) outbox: Outbox,
    pub(crate) trace: Trace,
    pub(crate) dictionary: Dictionary,
    pub(crate) bug: Option<Bug>,
    share_states: ShareStates,
    remote_store: RemoteStore,
    shortcuts: Shortcuts,
}

impl Bench {
    /// Creates the surroundings in which a test runs a single node, without a `World`.
    pub(crate) fn new(random: Random) -> Self {
        // The trace keeps a million events. Its statistics have one topic and one group, with as many producers and
        // consumers as can be numbered, so that a test can use any of them.
        let mut trace = Trace::new(1_000_000);
        trace.statistics.add_topic(u8::MAX);
        trace.statistics.subscribe(TopicIndex::FIRST, GroupIndex::FIRST, None);
        (0..u8::MAX).for_each(|_| trace.statistics.add_consumer(GroupIndex::FIRST));
        Self {
            random,
            outbox: Outbox::default(),
            trace,
            dictionary: Dictionary::default(),
            bug: None,
            share_states: ShareStates::default(),
            remote_store: RemoteStore::default(),
            // The optimisations that save time or memory are on.
            shortcuts: Shortcuts::new(true),
        }
    }

    /// Returns the context in which node `me` handles one input, with no causing event.
    pub(crate) fn ctx(&mut self, me: NodeId, now: Micros) -> Ctx<'_> {
        Ctx {
            now,
            me,
            cause: 0,
            random: &mut self.random,
            outbox: &mut self.outbox,
            trace: &mut self.trace,
            dictionary: &self.dictionary,
            share_states: &mut self.share_states,
            remote_store: &mut self.remote_store,
            shortcuts: &mut self.shortcuts,
            record_limit: u64::MAX,
            bug: self.bug,
        }
    }
}
