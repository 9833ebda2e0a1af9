//! Whether a group's partition of `__consumer_offsets` can take commits.

use crate::server::coordinator::{OFFSETS_TOPIC, partition_of};
use crate::sim::Focus;

impl Focus<'_> {
    /// The `min.insync.replicas` of the group's partition of `__consumer_offsets`, if its ISR is smaller. The coordinator
    /// then refuses commits.
    #[must_use]
    pub fn unmet_min_isr_of_offsets(self) -> Option<usize> {
        let partition = partition_of(self.group().name(), OFFSETS_TOPIC, self.image())?;
        let (_, state) = self
            .image()
            .partitions_of(partition.topic)
            .find(|(id, _)| *id == partition)?;
        let min_isr = self.effective_min_isr(partition.topic, state);
        state.is_under_min_isr(min_isr).then_some(min_isr)
    }
}
