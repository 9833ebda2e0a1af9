//! Where a key goes now. That depends on the partitions that the producers know, and not on those that exist.

use crate::base::Micros;
use crate::sim::Focus;

/// The partition count with which the topic's producers place keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct KeyRouting {
    /// The partitions in the newest metadata that a producer has.
    pub partitions: u16,
    /// If the topic has more than that, the time until a producer asks for its metadata again.
    pub stale_for_us: Option<Micros>,
}

impl Focus<'_> {
    /// Returns how keys are placed now. Before a producer has metadata, the partitions of the topic count.
    #[must_use]
    pub fn key_routing(self) -> KeyRouting {
        let existing = match self.partition_count() {
            0 => self.topic().partitions,
            count => count,
        };
        let known = self.producers().map(|(_, producer)| producer.known_partitions());
        match known.max().and_then(|known| u16::try_from(known).ok()) {
            Some(partitions) if (1..existing).contains(&partitions) => {
                let refreshes = self.producers().filter_map(|(_, producer)| producer.metadata_due_us());
                KeyRouting {
                    partitions,
                    stale_for_us: refreshes.min().map(|due_us| due_us.saturating_sub(self.now)),
                }
            }
            _ => KeyRouting {
                partitions: existing,
                stale_for_us: None,
            },
        }
    }
}
