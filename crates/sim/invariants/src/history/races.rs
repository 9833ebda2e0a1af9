//! Two races in which Kafka's leader does not wait for a replica that the controller may elect. Both need metadata that
//! reaches the leader late. `docs/findings/high-watermark-passes-a-replica-in-sync.sh` shows both on the classes of Kafka
//! 4.4.0.

use super::snapshot::ChangedReplica;
use partitura_engine::base::{BrokerSet, LeaderEpoch, NodeId};
use partitura_engine::trace::{Event, Fact};

/// Returns the replicas that a leader had proposed for the ISR, and has dropped in this step before it got a response.
///
/// The response to a proposal can bring a partition state before the metadata does. `Partition.makeLeader` accepts that
/// state a second time, and `updateAssignmentAndIsr` then overwrites the next proposal, which the controller may
/// already have accepted. `events` are those of the step.
pub(super) fn withdrawn<'a>(change: &ChangedReplica, events: impl Iterator<Item = &'a Event>) -> BrokerSet {
    let before = change.before.filter(|before| before.leads);
    // The maximal ISR is the committed one plus the replicas of the proposal in flight.
    let mut pending = before.map_or_else(BrokerSet::default, |before| without(before.maximal, before.isr));
    let mut dropped = BrokerSet::default();
    // Whether applied metadata may repeat a partition state that the leader already has. A paused process handles many
    // inputs in one step, and may get several states, so after a resume this is always assumed.
    let mut is_same_state = before.is_some_and(|before| before.partition_epoch == change.now.partition_epoch);
    for event in events.filter(|event| event.node == NodeId::from(change.broker)) {
        match event.fact {
            Fact::ProcessResumed => is_same_state = true,
            Fact::IsrProposed { partition, from, to } if partition == change.partition => pending = without(to, from),
            Fact::MetadataApplied { .. } if is_same_state => dropped = pending,
            _ => {}
        }
    }
    // A replica that is in the maximal ISR after the step was not dropped after all.
    without(dropped, change.now.maximal)
}

/// Whether a broker leads again without having learned that another one led in between. `latest` is the highest epoch
/// in which any broker has led.
///
/// `Partition.makeLeader` does not treat it as a new leader, so `Replica.resetReplicaState` keeps the log end offsets
/// of its followers. They may have truncated their logs since.
pub(super) fn missed_a_leader(change: &ChangedReplica, latest: LeaderEpoch) -> bool {
    let led_in = change.before.filter(|before| before.leads).map(|before| before.epoch);
    led_in.is_some_and(|epoch| epoch < latest && epoch < change.now.epoch)
}

fn without(all: BrokerSet, some: BrokerSet) -> BrokerSet {
    all.iter().filter(|broker| !some.contains(*broker)).collect()
}
