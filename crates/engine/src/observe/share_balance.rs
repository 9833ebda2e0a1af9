//! Accounts for each record of a topic, as one share group has handled it.

use super::Balance;
use crate::apps::application::ConsumerRole;
use crate::base::{GroupId, NodeId, Offset, PartitionId, RecordSet};
use crate::log::Record;
use crate::sim::Focus;
use crate::wire::IsolationLevel;
use std::collections::BTreeSet;

/// The outcome of an unprocessed record at one offset. A duplicate has several offsets, and counts once, as the
/// earliest variant that any of them has.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Class {
    Waiting,
    InDlq,
    Skipped,
    SkippedByReset,
    /// The group has passed the record, and nothing explains why.
    Passed,
}

impl Focus<'_> {
    /// Counts the topic's records by their outcome in a share group. `group` is an index into the topic's
    /// `share.groups`.
    ///
    /// This reads the whole topic, so it is too slow to call on every frame.
    ///
    /// # Panics
    /// If the topic has no such share group.
    #[must_use]
    pub fn share_balance(self, group: usize) -> Balance {
        let counters = self.writes().share.group(group);
        let mut balance = Balance {
            processed: counters.map_or(0, |counters| counters.processed),
            lost: self.ledger().outcomes.lost,
            removed: self.removed(),
            ..Balance::default()
        };
        let classifier = Classifier::new(self, group);
        let mut unprocessed = Vec::new();
        for (id, log) in self.logs_for(ConsumerRole::Main) {
            for entry in log.entries_from(log.start()) {
                for (offset, &Record { subject, sequence, .. }) in entry.records() {
                    let is_processed = counters.is_some_and(|counters| counters.has_processed(subject, sequence));
                    if is_processed || offset < log.start() {
                        continue;
                    }
                    if classifier.skips_aborted && log.is_aborted(entry) {
                        balance.aborted += 1;
                        continue;
                    }
                    let class = classifier.class(id, offset);
                    if class != Class::Passed || !self.was_removed(id, entry, offset) {
                        unprocessed.push((class, subject, sequence));
                    }
                }
            }
        }
        tiny_sort::stable::sort_by_key(&mut unprocessed, |(class, ..)| *class);
        let mut counted = RecordSet::default();
        for (class, subject, sequence) in unprocessed {
            if !counted.insert(subject, sequence) {
                continue;
            }
            match class {
                Class::Waiting => balance.waiting += 1,
                Class::InDlq => balance.in_dlq += 1,
                Class::Skipped => balance.skipped += 1,
                Class::SkippedByReset => balance.never_read += 1,
                Class::Passed => {
                    balance.never_read += 1;
                    balance.uncounted += 1;
                }
            }
        }
        balance
    }
}

/// Finds the [`Class`] of an offset in one share group.
struct Classifier<'w> {
    focus: Focus<'w>,
    group: GroupId,
    members: Vec<NodeId>,
    skips_aborted: bool,
    dead_letters: BTreeSet<(PartitionId, Offset)>,
}

impl<'w> Classifier<'w> {
    fn new(focus: Focus<'w>, index: usize) -> Self {
        let group: GroupId = focus.topic().share_groups[index].name.as_str().into();
        let own_config = focus.image().share_groups.get(&group);
        let config = own_config.map_or(&focus.setup.broker.sharing, |own| own);
        let letters = focus.share_states.letters.all().filter(|letter| letter.group == group);
        let consumers = focus.share_consumers_of(index);
        Self {
            focus,
            members: consumers.map(|index| NodeId::ShareConsumer(index as u8 + 1)).collect(),
            skips_aborted: config.isolation == IsolationLevel::ReadCommitted,
            dead_letters: letters.map(|letter| (letter.partition, letter.offset)).collect(),
            group,
        }
    }

    fn class(&self, id: PartitionId, offset: Offset) -> Class {
        let states = &self.focus.share_states;
        let has_given_up = |member: &NodeId| self.focus.writes().share.has_given_up(*member, id, offset);
        if !states.is_finished(id, &self.group, offset) {
            Class::Waiting
        } else if self.dead_letters.contains(&(id, offset)) {
            Class::InDlq
        } else if self.members.iter().any(has_given_up) {
            Class::Skipped
        } else if states.began(id, &self.group).is_some_and(|began| offset < began) {
            Class::SkippedByReset
        } else {
            Class::Passed
        }
    }
}
