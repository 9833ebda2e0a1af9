//! Whether a cluster has recovered from a storm.

use super::balance::{unbalanced, unbalanced_share_group};
use super::clean_stops::dropped_records;
use super::retried::{unretried, unshared};
use super::settled::unsettled;
use super::share_counts::miscounted_share_group;
use crate::invariant::commits::overtaken;
use crate::{Checker, PartitionHistory, Waiver};
use partitura_engine::apps::application::RetryRecordConfig;
use partitura_engine::apps::systems::SCHEMAS_TOPIC;
use partitura_engine::apps::workload::ProducerClock;
use partitura_engine::base::{ErrorCode, EventId, Micros, NodeId, Offset, PartitionId};
use partitura_engine::log::{LogConfig, TransactionMetadata, TransactionState};
use partitura_engine::observe::{ClusterView, ConsumerView, PartitionProgress};
use partitura_engine::server::broker::{Broker, Replica};
use partitura_engine::server::coordinator::{OFFSETS_TOPIC, is_internal_topic, partition_of};
use partitura_engine::setup::GroupSetup;
use partitura_engine::sim::{Command, Focus, ProcessState, World};
use partitura_engine::trace::{Event, Fact};
use partitura_engine::wire::{Acks, Api, OffsetSpec, PartitionState};
use std::collections::BTreeMap;

/// Describes the first thing that has not recovered after a storm, or returns `None` if everything has. Expects that
/// all processes and links work and no producer sends. Every replica must be in sync, every acknowledged record
/// readable as far as Kafka guarantees it, and every group stable and caught up.
pub(super) fn unconverged(world: &World, checker: &Checker) -> Option<String> {
    checker.begin_recovery();
    // Each named check is counted for the coverage report. `count_unless_waived` is false if a waiver excuses it.
    checker.count_unless_waived("all-is-well-again", None);
    let image = world.authoritative_image();
    if let Some(broker) = world
        .topics()
        .flat_map(|topic| topic.view().brokers)
        .find(|b| b.process != ProcessState::Running || !b.unfenced)
    {
        return Some(format!(
            "{} is {:?}, unfenced: {}",
            broker.id, broker.process, broker.unfenced
        ));
    }

    let replication_problem = image
        .partitions
        .iter()
        .filter(|(id, _)| {
            // In these two known cases, a follower may never catch up.
            let waiver = ends_inside_a_batch(**id, world, checker).or_else(|| follower_in_a_gap(**id, world, checker));
            checker.count_unless_waived("replicas-catch-up", waiver)
        })
        .find_map(|(id, state)| unreplicated(*id, state, world));

    // The checks of a topic, in order: the producers have sent everything, the groups have drained their input and
    // their retry topics, the share groups are done, nothing acknowledged is lost, and the accounts of all groups add
    // up.
    let topic_problem = |topic: Focus| {
        if is_deleted(topic, checker) {
            return undeleted(topic, checker);
        }
        let view = topic.view();
        let catches_up =
            |focus: &Focus| checker.count_unless_waived("groups-catch-up", catch_up_waiver(*focus, checker));
        unsent(&view)
            .or_else(|| {
                topic.groups().filter(catches_up).find_map(|focus| {
                    // Where commits may stay behind for good, it is enough that the consumers have read to the end.
                    let by_position = judges_by_position(focus, checker);
                    let backlog = unread(focus, &view, by_position)
                        // The last offset of a transaction is its marker.
                        .or_else(|| unretried(focus, by_position || focus.group().application.has_transactions()));
                    // A group that was loaded from a damaged `__consumer_offsets` may keep its backlog. `unmerged`
                    // looks for records that a merge step still holds.
                    if backlog.is_some() && !has_damaged_offsets_log(focus, checker) {
                        backlog
                    } else {
                        unmerged(focus)
                    }
                })
            })
            .or_else(|| unshared(topic))
            .or_else(|| lost_acknowledged(topic, checker))
            .or_else(|| topic.groups().find_map(|focus| unbalanced(focus, checker)))
            .or_else(|| topic.groups().find_map(|focus| dropped_records(focus, checker)))
            .or_else(|| unbalanced_share_group(topic, checker))
            .or_else(|| miscounted_share_group(topic, checker))
    };

    replication_problem
        .or_else(|| world.topics().find_map(topic_problem))
        .or_else(|| open_transaction(world, checker))
        // The guarantees of the systems around Kafka.
        .or_else(|| unsettled(world, checker))
}

/// Whether an administrator has asked to delete the topic, and the controller has done it.
fn is_deleted(topic: Focus, checker: &Checker) -> bool {
    let name = &topic.topic().name;
    checker.history().script().topic(name).is_deleted && topic.authoritative_image().topic(name).is_none()
}

/// Describes the problem if a broker still has a replica of the deleted topic.
fn undeleted(topic: Focus, checker: &Checker) -> Option<String> {
    let name = &topic.topic().name;
    checker.count_unless_waived("deleted-topics-go", None);
    let has_replica = |broker: &&Broker| {
        checker
            .history()
            .topic(name)
            .any(|(id, _)| broker.replica(id).is_some())
    };
    let broker = topic.world().brokers().find(has_replica)?;
    Some(format!(
        "{} still has a replica of the deleted topic {name}",
        broker.id()
    ))
}

/// Returns the waiver, if any, under which a group may never catch up with a topic.
pub(super) fn catch_up_waiver(focus: Focus, checker: &Checker) -> Option<Waiver> {
    // A consumer that waits for a schema may never get it if the registry's topic has lost records.
    let waits_for_schema = focus.own_apps().any(|(_, app)| app.waits_for_schema());
    // With `retry.keep.order`, later records of a key follow its retry record to the retry topic, and block the
    // partition if they exceed a size limit there (`copies` has those limits). The key can stay in retry for good if
    // that record is lost, or if its consumer ended before it learned that the record was rejected.
    let application = &focus.group().application;
    let is_key_stuck_in_retry = application.keep_order
        && application.copies != RetryRecordConfig::default()
        && focus
            .own_apps()
            .any(|(_, app)| app.failed_retry_writes().next().is_some());
    hanging_transaction(focus, checker)
        .or_else(|| input_ends_in_a_gap(focus, checker))
        .or_else(|| {
            if !is_key_stuck_in_retry {
                return None;
            }
            let history = checker.history();
            let group = focus.group().name();
            // The script lacks the crashes with which the storm replaces a producer that has given up.
            let is_own_crash = |event: &Event| {
                matches!(event.fact, Fact::ProcessCrashed) && focus.application_of(event.node) == Some(focus.group)
            };
            let has_ended = history.script().has_interrupted(group) || focus.trace().since(0).any(is_own_crash);
            let read_again = has_ended.then_some(Waiver::ReadAgain);
            history.topic_loss(&focus.topic().name).or(read_again)
        })
        .or_else(|| {
            if waits_for_schema {
                checker.history().topic_loss(SCHEMAS_TOPIC)
            } else {
                None
            }
        })
}

/// Returns the waiver, if any, under which a leader's log has no batch from `from` to its end. No fetch passes those
/// offsets until a new record arrives. A truncation leaves such a gap if it ends where the cleaner has removed records
/// (`docs/findings/truncated-log-ends-without-a-batch.sh`).
fn gap_at_the_end(leader: &Replica, from: Offset, history: &PartitionHistory) -> Option<Waiver> {
    let log = &leader.log;
    let has_gap = (log.start()..log.end()).contains(&from) && log.entries_between(from, log.end()).next().is_none();
    let is_compacted = history.script().log.cleanup.compact;
    if leader.is_leader() && has_gap && is_compacted {
        history.loss()
    } else {
        None
    }
}

/// Returns the waiver, if any, under which a group may never reach the end of its input or changelog, because that log
/// ends in a gap.
fn input_ends_in_a_gap(focus: Focus, checker: &Checker) -> Option<Waiver> {
    let changelog = focus.setup().changelog_of(focus.group);
    let changelog = changelog.as_deref();
    let topics = [Some(focus.topic().name.as_str()), changelog];
    let mut replicas = focus.world().brokers().flat_map(Broker::replicas);
    replicas.find_map(|(id, replica)| {
        let history = checker.history().partition(id)?;
        if !topics.contains(&Some(history.topic())) {
            return None;
        }
        gap_at_the_end(replica, replica.log.end().previous()?, history)
    })
}

/// Returns the waiver, if any, under which a follower may stay outside the ISR, because its leader's log ends in a gap
/// that it cannot pass.
fn follower_in_a_gap(id: PartitionId, world: &World, checker: &Checker) -> Option<Waiver> {
    let history = checker.history().partition(id)?;
    let replicas = || world.brokers().filter_map(|broker| broker.replica(id));
    let leader = replicas().find(|replica| replica.is_leader())?;
    replicas().find_map(|follower| gap_at_the_end(leader, follower.log.end(), history))
}

/// Returns the waiver, if any, under which a group may be blocked by a hanging transaction, whose state or marker was
/// lost. The transaction can be in the group's input, its offsets, its retry topics, or a topic that it restores from.
fn hanging_transaction(focus: Focus, checker: &Checker) -> Option<Waiver> {
    let group = focus.group();
    let history = checker.history();
    let application = &group.application;
    let offsets_logs = Vec::from_iter(offsets_partitions_of(focus));
    let side_topics: Vec<String> = group
        .side_roles()
        .into_iter()
        .map(|role| focus.topic_for(role))
        .collect();
    let changelog = focus.setup().changelog_of(focus.group);
    let can_block = |id: PartitionId, partition: &PartitionHistory| {
        // A stateful application may restore from its input.
        let waits_for_input = group.reads_committed() || application.stream.is_stateful();
        (partition.topic() == focus.topic().name && waits_for_input)
            || (application.has_output() && offsets_logs.contains(&id))
            || side_topics.iter().any(|topic| topic == partition.topic())
            || changelog.as_deref() == Some(partition.topic())
    };
    let mut replicas = focus.world().brokers().flat_map(Broker::replicas);
    replicas.find_map(|(id, replica)| {
        let partition = history.partition(id).filter(|partition| can_block(id, partition))?;
        let has_open_transaction = replica.log.last_stable(replica.high_watermark) < replica.high_watermark;
        if !has_open_transaction {
            return None;
        }
        let mut open = history.transactions().open().filter(|part| part.partition == id);
        // Either the partition has lost the marker, or the coordinator has lost the transaction's state.
        (partition.transaction_waiver())
            .or_else(|| open.find_map(|part| history.transactions().coordinator_loss(part.producer_id)))
    })
}

/// Describes a transaction that is still open, or returns `None` if all have ended.
fn open_transaction(world: &World, checker: &Checker) -> Option<String> {
    // A transaction has a decision while its markers are being written.
    let is_open = |state: &TransactionMetadata| state.state == TransactionState::Ongoing || state.decision().is_some();
    if let Some((id, state)) = world.transactions().find(|(_, state)| is_open(state)) {
        return Some(format!("the transaction of {id} is {}", state.state.name()));
    }
    // Each transaction that has ended counts as a check.
    for _ in world.transactions() {
        checker.count_unless_waived("transactions-end", None);
    }
    let history = checker.history();
    let mut open = history.transactions().open();
    // The coordinators have ended all transactions. Each partition must have the marker too, unless a waiver applies.
    let part = open.find(|part| checker.count_unless_waived("transactions-end", history.marker_waiver(part)))?;
    let name = world.names().partition(part.partition);
    Some(format!(
        "the transaction from {name}@{} on has no marker",
        part.first_offset()
    ))
}

/// Returns a progress counter that changes as long as records are processed, replicated, or given up by producers.
/// Kafka's internal topics count only while a replica catches up, because auto-commits never end.
pub(super) fn work_done(world: &World) -> u64 {
    let image = world.authoritative_image();
    let is_internal = |id: &PartitionId| {
        image
            .topics
            .get(&id.topic)
            .is_some_and(|topic| is_internal_topic(&topic.name))
    };
    let ends = image.partitions.iter().flat_map(|(id, state)| {
        let is_internal = is_internal(id);
        let replicas = state
            .replicas
            .iter()
            .filter(move |broker| !is_internal || !state.isr.contains(broker))
            .filter_map(|broker| world.broker_of(*broker)?.replica(*id));
        replicas.map(|replica| replica.log.end().0)
    });
    let processed = world
        .topics()
        .flat_map(Focus::groups)
        .map(|focus| focus.reads().processed);
    let failed = world.topics().map(|topic| topic.writes().failed);
    let shared = world.topics().map(|topic| topic.writes().share.processed);
    ends.chain(processed).chain(shared).chain(failed).sum()
}

/// Returns the waiver, if any, under which a follower may never replicate again. A divergent follower is truncated to
/// its leader's log start offset, which `delete-records` can put inside a batch. Kafka rejects that batch, and waits
/// for a new leader epoch (`Partition.appendRecordsToFollowerOrFutureReplica`).
fn ends_inside_a_batch(id: PartitionId, world: &World, checker: &Checker) -> Option<Waiver> {
    let history = checker.history().partition(id)?;
    let is_inside = |end: Offset| {
        let mut deletions = history.script().deletions.iter();
        deletions.any(|(_, index, offset)| (*index, *offset) == (id.index, end))
            && history.committed_at(end).is_some_and(|entry| entry.base_offset < end)
    };
    let mut replicas = world.brokers().filter_map(|broker| broker.replica(id));
    replicas
        .any(|replica| is_inside(replica.log.end()))
        .then_some(Waiver::CutInsideBatch)
}

/// Describes the problem if the partition lacks a leader, or a replica is out of sync or behind it.
fn unreplicated(id: PartitionId, state: &PartitionState, world: &World) -> Option<String> {
    let name = world.names().partition(id);
    let Some(leader) = state.leader else {
        return Some(format!("{name} has no leader"));
    };
    // A second reassignment can remove a replica that the first is still adding. Kafka never completes that one:
    // see `docs/findings/kafka-reassigning-back-never-completes.sh`.
    let can_complete = !state.adding.iter().any(|broker| state.removing.contains(broker));
    if state.isr.len() < state.replicas.len() || state.is_reassigning() && can_complete {
        return Some(format!(
            "{name} has replicas {:?} and in sync {:?}, adding {:?}, removing {:?}",
            state.replicas, state.isr, state.adding, state.removing
        ));
    }

    let replica = |broker| world.broker_of(broker).and_then(|b| b.replica(id));
    let Some(leader_replica) = replica(leader).filter(|r| r.is_leader() && r.leader_epoch == state.leader_epoch) else {
        return Some(format!("{leader} does not know that it leads {name}"));
    };
    for broker in state.replicas.iter() {
        let Some(other) = replica(*broker) else {
            return Some(format!("{broker} does not know that it has {name}"));
        };
        // With `enable.auto.commit` consumers commit all the time, even the same offsets. So the replicas of
        // `__consumer_offsets` need not be level. All others must have the leader's whole log, and know that it is
        // committed.
        let offsets = world.authoritative_image().topic(OFFSETS_TOPIC);
        let is_still_written = world.setup().groups.iter().any(|group| group.consumer.auto_commit)
            && offsets.is_some_and(|(topic, _)| topic == id.topic);
        if !is_still_written
            && (other.log.end(), other.high_watermark) != (leader_replica.log.end(), leader_replica.log.end())
        {
            return Some(format!(
                "{name} ends at {} at its leader {leader}, and at {broker} at {}, with a high watermark of {}",
                leader_replica.log.end(),
                other.log.end(),
                other.high_watermark
            ));
        }
    }
    None
}

/// Describes the first producer that still has records to send.
fn unsent(view: &ClusterView) -> Option<String> {
    let busy = view
        .producers
        .iter()
        .find(|p| p.waiting > 0 || p.in_flight > 0 || p.backlog > 0)?;
    Some(format!(
        "{} has {} records that wait, {} in front of send(), and {} requests in flight",
        busy.node, busy.waiting, busy.backlog, busy.in_flight
    ))
}

/// Describes the first thing that a group lacks: a stable state with all its consumers, one owner for each partition,
/// or zero lag. `None` if it has them all. With `by_position`, a partition that was processed to its end counts as
/// caught up.
fn unread(focus: Focus, view: &ClusterView, by_position: bool) -> Option<String> {
    let group = view.groups.iter().find(|group| group.id == focus.group().name())?;
    // A consumer whose `poll()` threw has left its group for good.
    let runs = |c: &&ConsumerView| *c.group == *group.id && c.process != ProcessState::Stopped;
    let members: Vec<&ConsumerView> = view.consumers.iter().filter(runs).collect();
    if members.is_empty() {
        return None;
    }
    if let Some(gone) = members.iter().find(|c| c.process != ProcessState::Running || c.stalled) {
        return Some(format!("{} of {} is {:?}", gone.node, group.id, gone.process));
    }
    if group.state != "Stable" || group.members as usize != members.len() {
        return Some(format!(
            "{} is {:?} with {} members at {:?}, and there are {} consumers",
            group.id,
            group.state,
            group.members,
            group.coordinator,
            members.len()
        ));
    }
    for row in &view.partitions {
        let owners = members.iter().flat_map(|c| &c.owned);
        let owners = owners.filter(|owned| owned.partition == row.index).count();
        if owners != 1 {
            return Some(format!(
                "partition {} is owned by {owners} consumers of {}",
                row.index, group.id
            ));
        }
    }

    let is_behind = |progress: &&PartitionProgress| {
        let is_read = by_position && progress.position >= progress.end;
        progress.committed_lag.is_some_and(|lag| lag > 0) && !is_read
    };
    let behind = group.partitions.iter().find(is_behind)?;
    Some(format!(
        "{} is {} offsets behind in {}-{}",
        group.id,
        behind.committed_lag?,
        focus.topic().name,
        behind.partition
    ))
}

/// Whether a group counts as caught up by its consumers' positions instead of its committed offsets. Without new
/// records a consumer does not commit again. So the committed offset may stay behind when commits were lost, rejected,
/// timed out or overwritten by an older one, when a consumer was reset to the end of an empty partition, and when the
/// last offsets have no records.
fn judges_by_position(focus: Focus, checker: &Checker) -> bool {
    // Transaction markers, retention and compaction can leave offsets without a record at the end of the log.
    let is_output = focus.setup().writers_of(focus.topic).next().is_some();
    let has_gaps =
        is_output || focus.topic().log != LogConfig::default() || !focus.topic().producer.transactional_id.is_empty();
    let script = checker.history().script().topic(&focus.topic().name);
    has_gaps
        || !script.deletions.is_empty()
        // A timestamp in seconds looks like 1970, so retention deletes the record at its next check, with any settings.
        || focus.topic().workload.clocks.contains(&ProducerClock::Seconds)
        || offsets_partitions_of(focus)
            .any(|log| checker.history().partition(log).is_some_and(PartitionHistory::has_lost))
        || has_lost_retries(focus, checker)
        // A seek or an offset reset moves the position without a commit.
        || skips(focus)
        || focus.reads().commits_timed_out > 0
        || was_overtaken(focus)
        || focus.denied_commits() > 0
        || lacked_permission_to_commit(focus)
}

/// Whether an offset commit by one of the group's consumers was denied for a missing permission.
fn lacked_permission_to_commit(focus: Focus) -> bool {
    let world = focus.world();
    let ids = focus.group().ids();
    world.trace().since(0).any(|event| match event.fact {
        Fact::CoordinatorRefused {
            api: Api::OffsetCommit,
            error: ErrorCode::GroupAuthorizationFailed | ErrorCode::TopicAuthorizationFailed,
        } => world
            .group_of(event.node)
            .is_some_and(|group| ids.iter().any(|id| **id == **group)),
        _ => false,
    })
}

/// Returns the partitions of `__consumer_offsets` for the group and for the groups that read its retry and dead-letter
/// topics.
fn offsets_partitions_of(focus: Focus<'_>) -> impl Iterator<Item = PartitionId> {
    let ids = focus.group().ids().into_iter();
    ids.filter_map(move |id| partition_of(&id, OFFSETS_TOPIC, focus.authoritative_image()))
}

/// Whether one of the group's retry topics has lost committed records.
fn has_lost_retries(focus: Focus, checker: &Checker) -> bool {
    let mut topics = focus.group().side_roles().into_iter().map(|role| focus.topic_for(role));
    topics.any(|topic| checker.history().topic(&topic).any(|(_, history)| history.has_lost()))
}

/// Whether a commit of the group was stored after a later one, which can happen on two connections.
fn was_overtaken(focus: Focus) -> bool {
    let world = focus.world();
    let ids = focus.group().ids();
    let groups: Vec<_> = ids.iter().map(|id| world.dictionary().find_key(id)).collect();
    let mut last_commits: BTreeMap<_, (Offset, EventId)> = BTreeMap::new();
    world.trace().since(0).any(|event| {
        let Fact::OffsetCommitted {
            group,
            partition,
            offset,
        } = event.fact
        else {
            return false;
        };
        let before = last_commits.insert((group, partition), (offset, event.id));
        // The offset has gone back, and this commit was requested before the previous one, from another broker.
        groups.contains(&group) && before.is_some_and(|(before, id)| offset < before && overtaken(world, event.id, id))
    })
}

/// Whether an unclean election has truncated the group's partition of `__consumer_offsets` into its compacted part. The
/// log then has neither the old nor the new record of some keys. A group that is loaded from it may never assign its
/// partitions again.
fn has_damaged_offsets_log(focus: Focus, checker: &Checker) -> bool {
    let lost: Vec<PartitionId> = offsets_partitions_of(focus)
        .filter(|log| checker.history().loss(*log).is_some())
        .collect();
    // The offset up to which each replica is compacted, by broker and partition.
    let mut cleaned_to = BTreeMap::new();
    !lost.is_empty()
        && focus.trace().since(0).any(|event| match event.fact {
            Fact::LogCleaned { partition, to, .. } if lost.contains(&partition) => {
                cleaned_to.insert((event.node, partition), to);
                false
            }
            Fact::Truncated { partition, to, .. } => {
                let cleaned = cleaned_to.get(&(event.node, partition));
                // A truncation to 0 leaves no compacted part.
                to > 0 && cleaned.is_some_and(|cleaned| to < *cleaned)
            }
            _ => false,
        })
}

/// Whether the group's consumers may skip records without committing them, through a `seek()` or an offset reset policy
/// other than `earliest`.
fn skips(focus: Focus) -> bool {
    let setup = focus.setup();
    let seeks = |(_, command): &(Micros, Command)| matches!(command.split().1, Command::Seek { .. });
    let starts_late = |group: &GroupSetup| {
        group.consumer.auto_offset_reset != Some(OffsetSpec::Earliest) || group.application.retries_start_at_latest
    };
    focus.group_so_far().any(starts_late) || setup.commands.iter().any(seeks)
}

fn unmerged(focus: Focus) -> Option<String> {
    let held = focus.reads().merge_metrics(focus.now())?.held;
    // With acks=1 an acknowledged record can be lost. The merge step then holds the records after it for ever.
    (held > 0 && focus.ledger().lost_of_producers() == 0).then(|| format!("the merge step still holds {held} records"))
}

/// Describes the problem if a partition has lost acknowledged records and no waiver allows that.
fn lost_acknowledged(focus: Focus, checker: &Checker) -> Option<String> {
    let history = checker.history();
    let topic = focus.topic_id()?;
    let mut producers = focus.setup().producers_of(focus.topic).map(NodeId::Producer);
    // Records may be lost if the producers have ever run without `acks=all`, or if their transaction coordinator has
    // lost its log.
    let producer_waiver = (focus.producer_so_far().any(|producer| producer.acks != Acks::All))
        .then_some(Waiver::Settings)
        .or_else(|| producers.find_map(|producer| history.transactions().coordinator_loss_of(producer)));
    (0..).zip(focus.ledger_by_partition()).find_map(|(index, metrics)| {
        let id = topic.partition_at(index);
        let lost = metrics.lost_of_producers();
        let is_wrong =
            checker.count_unless_waived("acknowledged-are-kept", producer_waiver.or(history.loss(id))) && lost > 0;
        is_wrong.then(|| {
            format!(
                "{} acknowledged records of {} are lost",
                lost,
                focus.names().partition(id)
            )
        })
    })
}
