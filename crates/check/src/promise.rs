//! Which committed records Kafka may lose.

use partitura_engine::base::{BrokerSet, NodeId, Offset};
use partitura_engine::trace::{Election, Event, Fact};

/// Whether committed records of a partition may have been lost, by Kafka's own rules.
///
/// **Committed records are not lost**, except after an unclean leader election or lost disks. With eligible leader
/// replicas (KIP-966), fewer than `min.insync.replicas` disks may be lost between two moments of full replication.
/// Kafka cannot tell a lost disk from a killed process whose disk is intact: both come back from an *unclean shutdown*
/// and are removed from ISR and ELR (`ReplicationControlManager.handleUncleanBrokerShutdown`). When all eligible
/// replicas are gone in that way, the last known leader is elected, whatever its log holds. So killed processes count
/// too, once a disk was lost. Without eligible leader replicas no disk may be lost: the last replica of an ISR stays in
/// the ISR, and becomes leader when it returns with an empty log.
///
/// `min.insync.replicas` is the effective value, as the controller computes it from the replica count of the
/// topic's first partition (`getTopicEffectiveMinIsr`). Brokers and controller learn of a change at different
/// times, and disagree until then on whether the high watermark may advance. So the promise is suspended after
/// a change until all replicas are caught up. It is also suspended when a leader withdraws a proposed ISR
/// change ([`partitura_engine::server::broker::Replica::taken_back`]), and when a broker leads again that never learned
/// of the leader in between ([`crate::snapshot::Change::missed_a_leader`]).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Promise {
    eligible_leaders: bool,
    /// The smallest effective `min.insync.replicas` since all replicas were last caught up.
    min_isr: u8,
    /// Brokers with a replica that were killed or lost their disk since then.
    killed: BrokerSet,
    /// Whether a disk was lost since then.
    disk_lost: bool,
    /// Set when `min.insync.replicas` was changed since then: the end of the metadata log after the change.
    reconfigured: Option<Offset>,
    /// Whether an unclean election took place, or committed records were lost while the promise did not hold.
    void: bool,
}

impl Promise {
    pub(super) fn new(eligible_leaders: bool, min_isr: u8) -> Self {
        Self {
            eligible_leaders,
            min_isr,
            killed: BrokerSet::default(),
            disk_lost: false,
            reconfigured: None,
            void: false,
        }
    }

    /// Whether every leader must have all committed records.
    pub(super) fn holds(&self) -> bool {
        let few = self.eligible_leaders && self.killed.len() < u32::from(self.min_isr);
        !self.void && self.reconfigured.is_none() && (!self.disk_lost || few)
    }

    /// Whether committed records may be lost for good.
    pub(super) fn is_void(&self) -> bool {
        self.void
    }

    /// Whether [`Promise::renew`] would change nothing.
    pub(super) fn is_as_new(&self, min_isr: u8) -> bool {
        !self.disk_lost && self.reconfigured.is_none() && self.killed.is_empty() && self.min_isr == min_isr
    }

    /// Restores the promise. Call it when all replicas are caught up and running.
    pub(super) fn renew(&mut self, min_isr: u8) {
        self.killed = BrokerSet::default();
        self.disk_lost = false;
        self.reconfigured = None;
        self.min_isr = min_isr;
    }

    /// Suspends the promise after a change of `min.insync.replicas`. `known_at` is the end of the metadata
    /// log with that change.
    pub(super) fn reconfigure(&mut self, known_at: Offset) {
        self.reconfigured = Some(known_at);
    }

    /// The metadata offset that a replica must have applied to know the present `min.insync.replicas`.
    pub(super) fn known_at(&self) -> Offset {
        self.reconfigured.unwrap_or(0)
    }

    /// Records were lost while the promise did not hold.
    pub(super) fn break_off(&mut self) {
        self.void = true;
    }

    pub(super) fn lower(&mut self, min_isr: u8) {
        self.min_isr = self.min_isr.min(min_isr);
    }

    /// Takes an event of the partition or of a broker with one of its replicas into account. A broker that stops before
    /// it knows its registration epoch cannot write the clean shutdown file, so it counts as killed.
    pub(super) fn note(&mut self, event: &Event, replicas: BrokerSet, knew_its_epoch: bool) {
        let NodeId::Broker(number) = event.node else {
            self.void |= matches!(
                event.fact,
                Fact::LeaderElected {
                    how: Election::Unclean,
                    ..
                }
            );
            return;
        };
        let broker = partitura_engine::base::BrokerId(number);
        match event.fact {
            Fact::ProcessStopped if replicas.contains(broker) && !knew_its_epoch => {
                self.killed = self.killed.iter().chain([broker]).collect();
            }
            Fact::ProcessCrashed if replicas.contains(broker) => {
                self.killed = self.killed.iter().chain([broker]).collect();
            }
            Fact::DiskLost if replicas.contains(broker) => {
                self.killed = self.killed.iter().chain([broker]).collect();
                self.disk_lost = true;
            }
            _ => {}
        }
    }
}
