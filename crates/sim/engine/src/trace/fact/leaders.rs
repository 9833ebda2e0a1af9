//! Facts about broker registration, partition leaders and the ISR.

macro_rules! leaders { ([$next:ident $($later:ident)*] $($before:tt)*) => { $next! { [$($later)*] $($before)*
    /// Controller: registered a broker, which starts out fenced.
    12 BrokerRegistered { broker: BrokerId } is MILESTONE =>
        trace "registered {broker}, fenced",
        page "registered {broker}: it is fenced until it has read the metadata log",
    /// Controller: fenced a broker, which may no longer lead a partition or be in an ISR.
    14 BrokerFenced { broker: BrokerId, why: FenceWhy } is MILESTONE =>
        trace "fenced {broker}: {why}",
        page "fenced {broker}: {why}",
        settings why.settings(),
        mark Fenced "{broker} fenced",
        event "fenced" "the controller takes a broker out of service",
    /// Controller: unfenced a broker, which may now lead partitions.
    13 BrokerUnfenced { broker: BrokerId } is MILESTONE =>
        trace "unfenced {broker}",
        page "unfenced {broker}: it may lead and be in sync",
        event "unfenced" "a broker may lead again",
    /// Controller: a broker is in controlled shutdown, and its leaderships move to other brokers.
    15 BrokerShuttingDown { broker: BrokerId } is MILESTONE =>
        trace "moves leaderships away from {broker}",
        page "moves leadership away from {broker}, which is shutting down",
        settings &["controlled.shutdown.enable"],
    /// Controller: removed the registration of a broker, on an administrator's request.
    106 BrokerUnregistered { broker: BrokerId } is MILESTONE =>
        trace "forgets {broker}",
        page "unregistered {broker}: its replicas stay assigned to it",
        event "unregistered" "the controller forgets a broker",
    /// Controller: a partition has its first leader (epoch 0), or a new one.
    27 LeaderElected { partition: PartitionId, leader: BrokerId, epoch: LeaderEpoch, how: Election } is MILESTONE =>
        trace "elected {leader} leader of {partition} epoch {epoch}{how}",
        page "made {leader} the leader of {partition}, epoch {epoch}: {how}",
        settings how.settings(),
        mark Symptom "{partition} → {leader}, unclean" if epoch > 0 && how == Election::Unclean,
        mark Leader "{partition} → {leader}" if epoch > 0,
        event "new leader" "a partition gets another leader" if epoch > 0,
    /// Controller: the partition is offline, because no replica is eligible to lead it.
    17 LeaderLost { partition: PartitionId, epoch: LeaderEpoch } is MILESTONE =>
        trace "{partition} has no leader, epoch {epoch}",
        page "left {partition} without a leader, epoch {epoch}: no live replica may lead",
        settings &["unclean.leader.election.enable", "replication.factor"],
        mark Symptom "{partition} offline",
        event "no leader" "a partition has no leader any more",
    /// Broker: became the partition's leader.
    29 BecameLeader { partition: PartitionId, epoch: LeaderEpoch } =>
        trace "leads {partition} epoch {epoch}",
        page "now leads {partition}, epoch {epoch}",
    /// Broker: became a follower of `leader`.
    30 BecameFollower { partition: PartitionId, leader: BrokerId, epoch: LeaderEpoch } =>
        trace "follows {leader} for {partition} epoch {epoch}",
        page "now follows {leader} for {partition}, epoch {epoch}",
        event "follows" "a broker starts to follow a leader" if epoch > 0,
    /// Broker: learned that the partition has no leader.
    31 BecameLeaderless { partition: PartitionId, epoch: LeaderEpoch } =>
        trace "knows no leader of {partition} epoch {epoch}",
        page "learned that {partition} has no leader, epoch {epoch}",
    /// Controller: changed the in-sync replicas of a partition, and its eligible leader replicas (KIP-966).
    16 IsrChanged { partition: PartitionId, isr: BrokerSet, elr: BrokerSet } is MILESTONE =>
        trace if elr.is_empty() { "ISR of {partition} is {isr}" } else { "ISR of {partition} is {isr} ELR {elr}" },
        page if elr.is_empty() {
            "set the ISR of {partition} to {isr}"
        } else {
            "set the ISR of {partition} to {isr}, and the ELR to {elr}"
        },
        settings &["min.insync.replicas"],
        event "isr changed" "a replica leaves or joins the ISR",
    /// Broker: as leader, proposes a new ISR to the controller.
    32 IsrProposed { partition: PartitionId, from: BrokerSet, to: BrokerSet } =>
        trace "proposes ISR {from} → {to} of {partition}",
        page if to.iter().all(|broker| from.contains(broker)) {
            "asks the controller to remove {from-to} from the ISR of {partition}: not caught up for \
             replica.lag.time.max.ms"
        } else {
            "asks the controller to add {to-from} to the ISR of {partition}: caught up"
        },
        settings if to.len() < from.len() { &["replica.lag.time.max.ms"] } else { &[] },
    /// Broker: as leader, uses this ISR from now on.
    33 IsrUpdated { partition: PartitionId, isr: BrokerSet } =>
        trace "counts on ISR {isr} of {partition}",
        page "now waits for {isr} before it commits records of {partition}",
        settings &["min.insync.replicas"],
    /// Controller: refused the in-sync replicas that a leader proposed.
    18 AlterPartitionRefused { partition: PartitionId, error: ErrorCode } is MILESTONE =>
        trace "refused AlterPartition {partition}: {error}",
        page "refused a new ISR for {partition}: {error}",
        event "isr refused" "the controller refuses a leader's ISR",
    /// Broker: as follower, learned that its log differs from the leader's. They may agree up to `epoch`, which ends at
    /// `end_offset` in the leader's log.
    34 Diverged { partition: PartitionId, epoch: LeaderEpoch, end_offset: Offset } is MILESTONE =>
        trace "diverges from the leader of {partition}: epoch {epoch} ends at {end_offset}",
        page "found that its log of {partition} differs from the leader's, where epoch {epoch} ends at {end_offset}",
    /// Broker: truncated its log to offset `to`, because the leader does not have the later records.
    35 Truncated { partition: PartitionId, to: Offset, records: u32 } is MILESTONE =>
        trace "truncated {partition} to {to}: {records}",
        page "deleted {records} of {partition} that the leader does not have: its log now ends at {to}",
        mark Truncated "{node} deletes {records:n} of {partition}",
        event "records cut off" "a replica deletes records that its leader does not have",
}}}
