//! What the picture of a failover needs to know beyond a `ClusterView`.

use partitura_engine::base::{BrokerId, Micros, NodeId};
use partitura_run::Run;
use partitura_run::account::LeaderChange;
use partitura_run::trouble::{TroubleKind, Troubles};

/// Sessions, waiting records and elections at one moment.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct FailoverFacts {
    /// `broker.session.timeout.ms`.
    pub session_timeout_us: Micros,
    /// `broker.heartbeat.interval.ms`.
    pub heartbeat_interval_us: Micros,
    /// When the open sessions of the active controller were last extended.
    pub sessions: Vec<(BrokerId, Micros)>,
    /// Records that the producers send in a second.
    pub rate: u32,
    /// By the index of the partition. Those at the end may be missing.
    pub partitions: Vec<PartitionFacts>,
}

/// The records and the leaders of one partition.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct PartitionFacts {
    /// Records that are sent, and neither acknowledged nor given up.
    pub waiting: u64,
    /// Whether they are held up, and not just on their way.
    pub is_stuck: bool,
    /// The broker that holds them up, if that is known.
    pub waits_for: Option<BrokerId>,
    /// Acknowledged records that the leader does not have.
    pub lost: u64,
    /// The last time that a broker lost the leadership.
    pub leader_change: Option<LeaderChange>,
}

impl FailoverFacts {
    /// The facts of the shown topic. With `counts_all`, the records that are only on their way count as waiting, too.
    pub fn new(run: &Run, troubles: &Troubles, counts_all: bool) -> Self {
        let world = run.focus();
        let active = world.active_controller();
        let active = world.controllers().find(|one| Some(one.number()) == active);
        let session = |broker: BrokerId| Some((broker, active?.heard_us(broker)?));
        // The ledger reads the logs, which takes long with many partitions.
        let needs_ledger = counts_all || troubles.of_kind(TroubleKind::RecordsLost).is_some();
        let ledgers = if needs_ledger {
            world.ledger_by_partition()
        } else {
            Vec::new()
        };
        let partitions = (0..world.health().partitions).map(|index| {
            let ledger = ledgers.get(usize::from(index)).copied().unwrap_or_default();
            let on_their_way = ledger.sent.saturating_sub(ledger.acknowledged + ledger.fates.refused);
            let wait = troubles
                .all_of_partition(index)
                .find(|trouble| trouble.kind == TroubleKind::RecordsWait);
            let mut awaited = wait.iter().flat_map(|wait| &wait.nodes);
            PartitionFacts {
                waiting: match wait {
                    Some(_) => troubles.waiting_for(index),
                    None if counts_all => on_their_way,
                    None => 0,
                },
                is_stuck: wait.is_some(),
                waits_for: awaited.find_map(|node| match node {
                    NodeId::Broker(id) => Some(BrokerId(*id)),
                    _ => None,
                }),
                lost: ledger.fates.lost,
                leader_change: run.account().leader_change(index),
            }
        });
        Self {
            session_timeout_us: world.setup().controller.broker_session_timeout_us,
            heartbeat_interval_us: world.setup().broker.heartbeat_interval_us,
            sessions: (1..=world.setup().brokers).map(BrokerId).filter_map(session).collect(),
            rate: world.rate(),
            partitions: partitions.collect(),
        }
    }

    /// The facts of the partition with that index; all zero if there are none.
    pub fn partition(&self, index: u16) -> PartitionFacts {
        self.partitions.get(usize::from(index)).copied().unwrap_or_default()
    }

    /// Time since the broker's session was last extended; `None` without an open session.
    pub fn silence_us(&self, broker: BrokerId, now_us: Micros) -> Option<Micros> {
        let session = self.sessions.iter().find(|(id, _)| *id == broker);
        session.map(|(_, heard_us)| now_us.saturating_sub(*heard_us))
    }
}
