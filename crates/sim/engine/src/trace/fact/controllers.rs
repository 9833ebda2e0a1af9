//! Facts about the controller quorum and about metadata changes.

macro_rules! controllers { ([$next:ident $($later:ident)*] $($before:tt)*) => { $next! { [$($later)*] $($before)*
    /// Controller: its role in the quorum changed.
    24 QuorumChanged { role: QuorumRole, epoch: QuorumEpoch } is MILESTONE =>
        trace "is {role} in quorum epoch {epoch}",
        page match role {
            QuorumRole::Leader => "won the vote, and is the active controller of epoch {epoch}",
            QuorumRole::Follower => "follows the active controller of epoch {epoch}",
            QuorumRole::Prospective => "hears no active controller, and asks if it could win a vote, in epoch {epoch}",
            QuorumRole::Candidate => "asks for votes, for epoch {epoch}",
            QuorumRole::Unattached => "knows no active controller in epoch {epoch}",
            QuorumRole::Resigned => "resigned as the active controller of epoch {epoch}",
        },
        settings &["controller.quorum.fetch.timeout.ms", "controller.quorum.election.timeout.ms"],
        mark Leader "{node} is active" if role == QuorumRole::Leader && epoch > 1,
        event "new controller" "another controller becomes active" if role == QuorumRole::Leader && epoch > 1,
        event "controller resigned" "a controller has lost its majority" if role == QuorumRole::Resigned,
    /// Controller: votes for controller `to`.
    25 VoteGranted { to: u8, epoch: QuorumEpoch } =>
        trace "votes for ctrl{to} in quorum epoch {epoch}",
        page "votes for controller {to} in epoch {epoch}",
    /// Broker: applied the metadata log up to `offset`, which is the next record to apply.
    28 MetadataApplied { offset: MetadataOffset } =>
        trace "applied metadata up to {offset}",
        page "applied the metadata log up to {offset}",
    /// Controller: created a topic.
    26 TopicCreated { topic: TopicId, partitions: u16 } is MILESTONE =>
        trace "created topic {topic} with {partitions} partitions",
        page "created topic {topic} with {partitions:partition}",
        mark Scenario "topic created",
        event "topic created" "the topic exists",
    /// Controller: added partitions to a topic. `partitions` is the new total.
    21 PartitionsAdded { topic: TopicId, partitions: u16 } is MILESTONE =>
        trace "topic {topic} has {partitions} partitions",
        page "extended topic {topic} to {partitions:partition}",
        event "partitions added" "the topic has more partitions",
    /// Controller: started to reassign a partition to `replicas`, with the preferred leader first.
    19 ReassignmentStarted { partition: PartitionId, replicas: BrokerList } is MILESTONE =>
        trace "reassigns {partition} to {replicas}",
        page "starts to move {partition} to brokers {replicas}",
    /// Controller: completed the reassignment of a partition.
    20 ReassignmentCompleted { partition: PartitionId } is MILESTONE =>
        trace "{partition} is reassigned",
        page "moved {partition}: all its new replicas are in sync",
        event "replicas moved" "a partition has the replicas of its reassignment",
    /// Controller: changed a setting of the topic.
    22 TopicConfigured { topic: TopicId } is MILESTONE =>
        trace "changed settings of topic {topic}",
        page "changed the settings of topic {topic}",
    /// Controller: changed the quota of every client-id; 0 for none.
    72 QuotaAltered { quota: QuotaType, bytes_per_s: u64 } is MILESTONE =>
        trace "{quota}={bytes_per_s}",
        page "set {quota} to {bytes_per_s} for each client on each broker",
    /// Controller: `eligible.leader.replicas.version` changed.
    107 EligibleLeadersChanged { on: bool } =>
        trace "eligible.leader.replicas.version={on}",
        page if on { "now keeps eligible leader replicas (ELR)" } else { "no longer keeps eligible leader replicas (ELR)" },
    /// Controller: finalized a new level of a feature.
    245 FeatureChanged { feature: &'static str, level: u8 } is MILESTONE =>
        trace "{feature}={level}",
        page "set {feature} to {level} for the whole cluster",
        event "feature changed" "the cluster has another level of a feature",
    /// Controller: set the cluster-wide `min.insync.replicas` to the value in its own properties file.
    246 MinimumTakenOver { minimum: u8 } is MILESTONE =>
        trace "min.insync.replicas={minimum} for the cluster",
        page "set min.insync.replicas of the cluster to its own value, {minimum}: that beats the files of the brokers",
        settings &["controller.min.insync.replicas"],
        event "minimum taken over" "finalizing makes the controller's min.insync.replicas that of the cluster",
    /// Controller: refused a request of an administrator.
    23 AdminRefused { error: ErrorCode } is MILESTONE =>
        trace "refused the administrator: {error}",
        page "refused an admin request: {error}",
        mark Symptom "refused: {error}",
        event "request refused" "an administrator's request is refused",
}}}
