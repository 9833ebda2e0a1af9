//! Records that each group will never read, and records that it has processed again.

use crate::apps::application::NeverRead;
use crate::base::RecordId;
use crate::sim::Focus;

/// Totals of what a group has processed, repeated and missed, over the run so far. A record counts by its
/// identity, in whichever region the group has read it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GroupReads {
    /// The group's `group.id`.
    pub group: String,
    /// Whether it is a share group.
    pub is_share: bool,
    /// The number of distinct records that the group's application has processed.
    pub processed: u64,
    /// How often the application processed a record again.
    pub processed_again: u64,
    /// Records that the group will never read, including those of its retry topics.
    pub never_read: NeverRead,
    /// Records that the group will never read, by partition of the topic, ascending.
    pub partitions: Vec<NeverRead>,
}

impl Focus<'_> {
    /// Returns the totals of each group that reads the topic: consumer groups first, then share groups.
    ///
    /// For a share group this reads the whole topic, so it is too slow to call on every frame.
    #[must_use]
    pub fn group_reads(&self) -> Vec<GroupReads> {
        let mut reads = self.consumer_group_reads();
        reads.extend(self.share_group_reads());
        reads
    }

    /// Returns the totals of each consumer group that reads the topic.
    #[must_use]
    pub fn consumer_group_reads(&self) -> Vec<GroupReads> {
        let groups = self.groups().map(|focus| {
            // The sink is the system that the group's application writes to. It counts what was processed.
            let effects = focus.sink_in_all_regions();
            let missed = focus.missed();
            GroupReads {
                group: focus.group().name().to_owned(),
                is_share: false,
                processed: effects.applied,
                // A repeat that the sink has ignored as a duplicate was still processed.
                processed_again: effects.repeated + effects.ignored,
                never_read: missed.total(),
                partitions: missed.partitions,
            }
        });
        groups.collect()
    }

    /// Whether the group's failure policy has skipped this record, and no replay has processed it since.
    #[must_use]
    pub fn has_skipped(&self, (subject, sequence): RecordId) -> bool {
        let mut skipped = self.downstreams[self.group].handled.all_skipped();
        skipped.any(|(_, records)| records.contains(subject, sequence))
            && !self.applied().is_some_and(|sink| sink.has(subject, sequence))
    }

    /// How often `commitSync()` has thrown in the group or in its retry groups, because the user was not authorized or
    /// could not authenticate.
    #[must_use]
    pub fn denied_commits(&self) -> u64 {
        self.downstreams[self.group].denied_commits
    }

    /// Number of results in the outbox of the group's application that are not published yet.
    #[must_use]
    pub fn outbox_rows(&self) -> usize {
        self.downstreams[self.group].outbox.rows().len()
    }

    /// Returns the totals of each share group that reads the topic.
    fn share_group_reads(&self) -> impl Iterator<Item = GroupReads> {
        let groups = self.topic().share_groups.iter().enumerate();
        groups.map(|(index, group)| {
            let counted = self.writes().share.group(index);
            let partitions = self.share_outcome(index).never_read;
            GroupReads {
                group: group.name.clone(),
                is_share: true,
                processed: counted.map_or(0, |group| group.processed.count()),
                processed_again: counted.map_or(0, |group| group.processed_again),
                never_read: partitions.iter().copied().sum(),
                partitions,
            }
        })
    }
}
