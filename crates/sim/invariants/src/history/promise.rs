//! The durability guarantee of a partition: when Kafka may lose committed records.

use crate::Waiver;
use partitura_engine::base::{BrokerId, BrokerSet, MetadataOffset};

/// The durability guarantee of a partition: whether committed records may be lost, by Kafka's own rules.
///
/// **Committed records are not lost**, except after an unclean leader election or lost disks. With eligible leader
/// replicas (KIP-966), fewer than `min.insync.replicas` disks may be lost between two moments of full replication.
/// Kafka cannot tell a lost disk from a killed process whose disk is intact: both come back from an *unclean shutdown*
/// and are removed from ISR and ELR (`ReplicationControlManager.handleUncleanBrokerShutdown`). When all eligible
/// replicas are gone in that way, the last known leader is elected, whatever its log holds. So killed processes count
/// too, once a disk was lost. Without eligible leader replicas no disk may be lost: the last replica of an ISR stays in
/// the ISR, and becomes leader when it returns with an empty log. A power cut that takes unflushed records counts as a
/// lost disk.
///
/// `min.insync.replicas` is the effective value, as the controller computes it from the replica count of the topic's
/// first partition (`getTopicEffectiveMinIsr`). Brokers and controller learn of a change at different times, and
/// disagree until then on whether the high watermark may advance. So the guarantee is suspended after a change until
/// all replicas are caught up. It is also suspended in the two races of `races.rs`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct DurabilityGuarantee {
    eligible_leaders: bool,
    /// The smallest effective `min.insync.replicas` since all replicas were last caught up.
    min_isr: u8,
    /// The brokers with a replica that were killed or lost their disk since all replicas were last caught up.
    killed: BrokerSet,
    /// How a replica has lost records, if one has since all were last caught up: with its disk, or in a power cut.
    disk_lost: Option<Waiver>,
    /// The waiver and the end offset of the metadata log, if leader and controller may have disagreed since all
    /// replicas were last caught up.
    suspended: Option<(Waiver, MetadataOffset)>,
    /// The waiver that has ended the guarantee for good: after an unclean election, or when committed records were lost
    /// while the guarantee did not hold.
    void: Option<Waiver>,
}

impl DurabilityGuarantee {
    pub(super) fn new(eligible_leaders: bool, min_isr: u8) -> Self {
        Self {
            eligible_leaders,
            min_isr,
            killed: BrokerSet::default(),
            disk_lost: None,
            suspended: None,
            void: None,
        }
    }

    /// Returns the waiver under which the next leader may lack committed records, or `None` if it must have them all.
    pub(crate) fn waiver(&self) -> Option<Waiver> {
        let survives_lost_disks = self.eligible_leaders && self.killed.len() < u32::from(self.min_isr);
        let disk_lost = if survives_lost_disks { None } else { self.disk_lost };
        self.void.or(disk_lost).or(self.suspended.map(|(why, _)| why))
    }

    /// The waiver, if any, that has ended the guarantee for good.
    pub(super) fn void(&self) -> Option<Waiver> {
        self.void
    }

    /// Whether [`DurabilityGuarantee::renew`] would change nothing.
    pub(super) fn is_as_new(&self, min_isr: u8) -> bool {
        self.disk_lost.is_none() && self.suspended.is_none() && self.killed.is_empty() && self.min_isr == min_isr
    }

    /// Restores the guarantee, unless it has ended for good. Call this when all replicas are caught up and running.
    pub(super) fn renew(&mut self, min_isr: u8) {
        self.killed = BrokerSet::default();
        self.disk_lost = None;
        self.suspended = None;
        self.min_isr = min_isr;
    }

    /// Suspends the guarantee until all replicas are caught up, and have applied the metadata log up to `known_at`.
    pub(super) fn suspend(&mut self, why: Waiver, known_at: MetadataOffset) {
        self.suspended = Some((why, known_at));
    }

    /// The metadata offset that each replica must have applied before the guarantee is restored.
    pub(super) fn known_at(&self) -> MetadataOffset {
        self.suspended.map_or(0, |(_, known_at)| known_at)
    }

    /// Ends the guarantee for good.
    pub(super) fn break_off(&mut self, why: Waiver) {
        self.void.get_or_insert(why);
    }

    pub(super) fn lower(&mut self, min_isr: u8) {
        self.min_isr = self.min_isr.min(min_isr);
    }

    /// Notes that a broker with a replica has ended without a clean shutdown.
    pub(super) fn note_killed(&mut self, broker: BrokerId) {
        self.killed = self.killed.iter().chain([broker]).collect();
    }

    /// Notes that a broker with a replica has lost records that it had written.
    pub(super) fn note_lost_records(&mut self, broker: BrokerId, how: Waiver) {
        self.note_killed(broker);
        self.disk_lost.get_or_insert(how);
    }
}
