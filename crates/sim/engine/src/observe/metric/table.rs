//! The table of metrics.
//!
//! An entry is `name (of, unit) "what it counts" [section "label" better] = reading;`. Without a unit, it is `Count`.
//! Entries with brackets are compared when two runs are side by side, in this order. `s` is the [`Readings`].
//! The name also makes a constant, by which code names the metric: `Metric::P99_US`.

use super::readings::runs;
use super::{Better, Compared, Metric, MetricScope, Readings, Unit};
use crate::apps::systems::{OtherBroker, OtherBrokerMetrics as Metrics, Service};
use crate::base::Offset;
use crate::base::{NodeId, System};
use crate::command::Region;
use crate::observe::{DrainTime, LagTrend, PartitionProgress};
use crate::sim::{AlertMetric, BrokerRestartState, World};
use crate::trace::DeliveryOutcome::{Lost, ProcessedTwice, Refused, StoredTwice};
use crate::trace::{GroupHistory, SlowestAck};
use crate::wire::{Feature, KafkaVersion};

macro_rules! metrics {
    (|$s:ident| $(
        $name:ident ($of:ident $(, $unit:ident)?) $about:literal
        $([$section:ident $label:tt $better:ident])? = $read:expr;
    )*) => {
        pastey::paste! {
            impl Metric {$(
                #[doc = $about]
                pub const [<$name:upper>]: &'static Metric = {
                    // A static, so that all uses of the constant share one copy.
                    static METRIC: Metric = Metric::new(
                        stringify!($name),
                        (MetricScope::$of, [$(Unit::$unit,)? Unit::Count][0]),
                        $about,
                        [$(Some(Compared { section: $section, label: $label, better: Better::$better }),)? None][0],
                        |$s: &Readings| Option::<u64>::from($read),
                    );
                    &METRIC
                };
            )*}
            pub(super) static METRICS: &[&Metric] = &[$(Metric::[<$name:upper>]),*];
        }
    };
}

const LOAD: &str = "Load, latency";
const ORDER: &str = "Order";
const RECORDS: &str = "Records";
const COST: &str = "Cost";
const GROUP: &str = "Group";

metrics! { |s|
    // Load and latency.
    skew (Run, Hundredths) "records in the busiest partition, divided by the average. 1.00 is even"
        [LOAD "skew" Less] = { let (most, all, partitions) = s.spread(); (most * partitions * 1_000).checked_div(all) };
    p50_us (Run, Us) "half of the records took at most this long, from send() to the end of processing"
        [LOAD "latency p50" Less] = s.percentile_us(500);
    p99_us (Run, Us) "99 of 100 records took at most this long, from send() to the end of processing"
        [LOAD "latency p99" Less] = s.percentile_us(990);
    longest_latency_ms (Run, Ms) "longest time from send() to the end of processing so far" = s.percentile_us(1_000);
    latency_us (Run, Us) "average time from send() to the end of processing"
        = s.reads().latency_sum_us.checked_div(s.reads().processed);
    lag (RunOrPartition) "offsets between the group's committed offset and the high watermark"
        [LOAD "committed lag" Less] = PartitionProgress::total_committed_lag(s.group());
    lag_ms (RunOrPartition, Ms) "age of the oldest record that the group has not committed"
        = s.group().filter_map(|row| row.lag_us).max();
    unprocessed (RunOrPartition) "records below the high watermark that the group has yet to process"
        = s.group().map(|row| row.waiting).sum::<u64>();
    lag_grows (RunOrPartition) "partitions in which the group falls behind" = s.with_trend(LagTrend::Grows);
    lag_stays (RunOrPartition) "partitions in which the group stays behind" = s.with_trend(LagTrend::Stays);
    lag_shrinks (RunOrPartition) "partitions in which the group catches up" = s.with_trend(LagTrend::Drains);
    drain_ms (RunOrPartition, Ms) "when the lag is gone at the present rates; of the run: the longest. \
        Partitions whose lag does not shrink count only in never_drains" = s.longest_drain_us();
    never_drains (RunOrPartition) "partitions whose lag does not shrink at the present rates"
        = s.group().filter(|row| matches!(row.drain, DrainTime::Never(_))).count() as u64;
    backlog (Run) "records that wait in front of send(), because it blocks or the application limits itself"
        [LOAD "waiting at source" Less] = s.view().producers.iter().map(|producer| producer.backlog).sum::<u64>();
    dropped (Run) "records that did not fit in the queue at the source" = s.writes().dropped;
    waiting (Run) "records that wait in the producers"
        = s.view().producers.iter().map(|producer| producer.waiting).sum::<u64>();
    buffered_bytes (Run, Bytes) "used bytes of buffer.memory, all producers together"
        = s.view().producers.iter().map(|producer| producer.buffered_bytes).sum::<u64>();
    heat (RunOrPartition, Permille) "load of the partition over its leader's capacity; of the run: that of the hottest \
        broker" = s.heat();
    queue_ms (Run, Ms) "how long a write would wait now at the broker with the longest queue"
        = s.view().brokers.iter().map(|broker| broker.queue_us).max();
    share (Partition, Permille) "the partition's share of all records"
        = s.partition().map(|row| u64::from(row.share_permille));
    recent_share (Partition, Permille) "the partition's share of the records of the last five seconds"
        = s.partition().map(|row| u64::from(row.recent_permille));
    max_share (Run, Permille) "the busiest partition's share of all records"
        = { let (most, all, _) = s.spread(); (most * 1_000 + all / 2).checked_div(all) };
    mean_hold_us (Run, Us) "how long order.repair holds a record on average, to put it back in order"
        [LOAD "wait for order" Less] = s.repair().map(|all| all.delay_sum_us.checked_div(all.released).unwrap_or(0));
    longest_hold_ms (Run, Ms) "longest time that order.repair has held a record"
        = s.repair().map(|all| all.longest_delay_us);
    held (RunOrKey) "records that order.repair is holding"
        = s.of_key(|key| s.reads().held_about(key), || s.repair().map_or(0, |all| all.held));
    most_held (Run) "most records that order.repair has held at a time" = s.repair().map(|all| all.max_held);

    // Order.
    out_of_order (RunOrKey) "records that were processed after a later one about the same thing"
        [ORDER "out of order" Less] = s.of_key(|key| s.reads().about(key).out_of_order, || s.reads().out_of_order);
    out_of_order_after_merge (Run) "records that order.repair could not put back in order"
        [ORDER "after order repair" Less] = s.repair().map(|all| all.out_of_order);
    partitions_of_key (Key) "partitions with records about the key"
        = s.of_key(|key| s.writes().about(key).partitions().into(), || 0);
    keys_spread (Run) "keys with records in more than one partition"
        = s.writes().subjects.iter().filter(|key| key.partitions() > 1).count() as u64;
    aggregate (Key) "processed records about the key's subject, added up over all consumers and keys"
        = s.of_key(|key| s.reads().total_about(key).0, || 0);
    partials (RunOrKey) "counts that are added up for that total; of the run: the most of any subject"
        = s.of_key(|key| s.reads().total_about(key).1.into(), || s.reads().max_partials().into());

    // Records.
    sent (Any) "records that send() took" [RECORDS "sent" Neither]
        = s.count(s.writes().sent, |f, p| Some(f.writes().partitions.get(p)?.sent), |f, k| f.writes().about(k).sent);
    acknowledged (RunOrPartition) "records that producers count as stored" [RECORDS "acknowledged" More]
        = s.count(s.writes().acknowledged, |f, p| Some(f.writes().partitions.get(p)?.acknowledged), |_, _| 0);
    processed (Any) "records that consumers have processed"
        = s.count(
            s.reads().processed,
            |f, p| Some(f.reads().partitions.get(p)?.processed),
            |f, k| f.reads().about(k).processed,
        );
    failed (Run) "records that failed, as the application was told; also those that send() itself refused"
        = s.writes().failed;
    without_producer_id (Run) "idempotent producers whose records wait, because no broker has given them a producer id"
        = s.focus.without_producer_id();
    abandoned (Run) "records that had no result when their producer was killed. Those in flight may be stored"
        = s.writes().abandoned;
    refused (RunOrPartition) "records that failed, as the application was told"
        [RECORDS (Refused.label()) Less] = s.ledger().outcomes.refused;
    lost (RunOrPartition) "acknowledged records that are missing in the leader’s log, also those of applications and \
        systems"
        [RECORDS (Lost.label()) Less] = s.ledger().outcomes.lost;
    duplicated (RunOrPartition) "records that are in the leader’s log more than once, also those of applications and \
                                 systems"
        [RECORDS (StoredTwice.label()) Less] = s.ledger().outcomes.stored_twice;
    retried_records (RunOrPartition) "records that producers sent more than once. Retries of an application do not \
        count" [RECORDS "retried by producers" Less] = s.ledger().retried;
    redelivered (Run) "how often the group processed a record again, for example one that was not committed before a \
        crash" [RECORDS (ProcessedTwice.label()) Less] = s.effects().repeated + s.effects().ignored;
    lost_by_group (RunOrPartition) "records that the group will never read: auto.offset.reset skipped them, or the \
        group committed past them" [RECORDS "never read" Less] = s.never_read().records;
    lost_in_retry (Run) "records that a retry topic or the DLQ has lost, or that never arrived there. Their originals \
        are committed" [RECORDS "lost after a failure" Less] = s.focus.lost_in_retry();
    failed_commits (Run) "offset commits that the coordinator refused, that timed out, or that threw because the \
        consumer was no member. Retries at a moved coordinator and rebalances do not count" = s.reads().failed_commits();
    poll_timeouts (Run) "how often a consumer did not poll within max.poll.interval.ms" = s.reads().poll_timeouts;
    skipped_by_reset (RunOrPartition) "records of lost_by_group that auto.offset.reset skipped"
        = s.never_read().skipped_by_reset;
    deleted_unread (Run) "deleted records that the group has not reached yet. They count in lost_by_group when it \
        has passed them" = s.focus.deleted_unread();
    aborted_records (Run) "records of aborted transactions that are still in the log" = s.focus.aborted_records();
    aborted_processed (Run) "records of aborted_records that the group has processed, as read_uncommitted allows"
        = s.focus.aborted_processed();
    removed (Run) "records that retention, compaction or DeleteRecords has removed" = s.focus.removed();
    effects (Run) "records that had an effect in the sink, each counted once" = s.effects().applied;
    effects_repeated (Run) "effects that were duplicated, because a record was processed again" = s.effects().repeated;
    effects_ignored (Run) "duplicate effects that the idempotent consumer prevented" = s.effects().ignored;
    truncated (Run) "records that replicas deleted, because their leader did not have them"
        = s.writes().truncated;

    // Cost.
    unavailable_ms (RunOrPartition, Ms) "the longest time that a partition could not be written to"
        [COST "not writable" Less] = s.unavailable_us().unwrap_or(0);
    blocked_ms (Run, Ms) "how long send() blocked, all producers together: buffer.memory was full, or metadata was \
        missing" [COST "send() blocked" Less] = s.focus.blocked_us();
    throttled_ms (Run, Ms) "how long brokers throttled clients that were over quota, all together"
        [COST "throttled" Neither] = s.counters().throttled_ms * 1_000;
    longest_ack_ms (Run, Ms) "longest time from send() to the acknowledgement so far"
        = s.writes().ledger.slowest_ack().as_ref().map(SlowestAck::waited_us);
    batches (Run) "batches that producers sent. Fewer batches have more records each" [COST "batches" Neither]
        = s.writes().batches;
    retried (Run) "batches that were sent again" = s.writes().retried;
    messages (Run) "requests and responses between all processes" [COST "messages" Neither] = s.counters().messages;
    bytes (Run, Bytes) "the size of all messages" [COST "bytes" Neither] = s.counters().bytes;
    cross_zone_bytes (Run, Bytes) "the size of all messages from one rack to another, between brokers and clients"
        = s.focus.cross_zone_bytes(|_, _| true);
    cross_zone_read_bytes (Run, Bytes) "the part of cross_zone_bytes that brokers sent to consumers, of all groups"
        = s.focus.cross_zone_bytes(|_, to| matches!(to, NodeId::Consumer(_)));
    log_bytes (RunOrPartition, Bytes) "size of the leader's log" [COST "on one disk" Less]
        = s.logs(|leader| leader.log().bytes());
    only_in_memory (RunOrPartition) "records of the leader's log that are not on its disk yet"
        = s.logs(|leader| leader.log().records_in(leader.log().on_disk(s.focus.now())..Offset::MAX, false));
    events (Run) "events of the trace" = s.focus.trace().count();
    producer_epoch (Run) "highest epoch of an idempotent producer" = u64::from(s.writes().producer_epoch);
    refused_requests (Run) "refused requests of administrators, for all topics" = s.focus.refused_requests();

    // The group.
    rebalances (Run) "how often the group rebalanced. To move one, cooperative groups need two"
        [GROUP "rebalances" Less] = s.history().map_or(0, |group| group.rebalanced);
    last_generation (Run) "it grows with each rebalance. With KIP-848 it is the group epoch, which counts from 2"
        [GROUP "generation" Neither] = s.history().map_or(0, |group| u64::from(group.last_generation()));
    unowned_ms (RunOrPartition, Ms) "total time without an owner, for the partition with the most of it"
        [GROUP "without owner" Less] = s.group().map(|row| row.unowned_us).max().unwrap_or(0);
    unowned_all_ms (Run, Ms) "total time without an owner, all partitions together"
        = s.group().map(|row| row.unowned_us).sum::<u64>();
    partitions_moved (Run) "partitions that changed their owner, all rebalances together"
        [GROUP "partitions moved" Less] = s.history().map_or(0, GroupHistory::moved);
    stopped_ms (Run, Ms) "how long members with work owned nothing because of a rebalance, all together"
        [GROUP "members stopped" Less] = s.history().map_or(0, |group| group.stopped_us(s.focus.now()));
    rebalancing_ms (Run, Ms) "how long the group has rebalanced, all finished rebalances together"
        = s.history().map(|group| group.rebalancing_us);
    coordinator (Run, Broker) "id of the broker that coordinates the group; 0 for none"
        = s.view().group.coordinator.map(|broker| u64::from(s.view().broker_ids.of(broker)));
    group_members (Run) "members of the group, at its coordinator" = u64::from(s.view().group.members);
    group_generation (Run) "the group's generation, at its coordinator" = u64::from(s.view().group.generation);
    group_stable (Run) "1 when the group is Stable, else 0" = u64::from(s.view().group.state == "Stable");
    owner (Partition, Consumer) "number of the consumer that owns the partition; 0 for none"
        = s.group().next().and_then(|row| row.owner).map(u64::from);
    read_replica (Partition, Broker) "id of the broker that the partition's owner fetches from; 0 for none"
        = s.read_replica().map(|broker| u64::from(s.view().broker_ids.of(broker)));
    committed (Partition) "the group's committed offset" = s.group().next().and_then(|row| Some(row.committed?.0));
    auto_commits (Run) "commits that consumers made automatically" = s.reads().auto_commits;
    consumers (Run) "consumers that run"
        = s.view().consumers.iter().filter(|consumer| runs(consumer.process)).count() as u64;
    consumers_with_work (Run) "consumers that own a partition"
        = s.view().consumers.iter().filter(|consumer| !consumer.owned.is_empty()).count() as u64;
    partitions_owned (Run) "partitions that a member of the group owns"
        = {
            let members = s.view().consumers.iter().filter(|consumer| consumer.generation.is_some());
            members.map(|consumer| consumer.owned.len() as u64).sum::<u64>()
        };
    groups (Run) "groups that have a member" = s.view().groups.iter().filter(|group| group.members > 0).count() as u64;
    lag_elsewhere (RunOrPartition) "offsets between the committed offsets of the other groups and the high watermarks"
        = PartitionProgress::total_committed_lag(s.other_groups());
    processed_elsewhere (Run) "records that consumers of other groups have processed"
        = s.view().groups.iter().map(|group| group.processed).sum::<u64>() - s.reads().processed;

    // Failures.
    failed_attempts (Run) "failed attempts to process a record" = s.reads().retries.failed_attempts;
    skipped (Run) "records that an application skipped, because of its failure policy" = s.reads().retries.skipped;
    in_retry (Run) "records in retry topics that are not finished" = s.focus.retries().in_retry();
    dead_letters (Run) "records in the DLQ that were not redriven" = s.focus.dead_letters();
    redriven (Run) "dead letters that were sent back" = s.reads().retries.redriven;
    fatal_errors (Run) "how often an error has ended a process, such as a full disk or a failed task, in both regions"
        = Region::ALL.into_iter().filter_map(|region| s.focus.region(region))
            .flat_map(World::fatal_errors).map(|errors| errors.times).sum::<u64>();
    failed_copies (Run) "sends to a retry topic or the DLQ that failed" = s.reads().retries.failed_retry_writes;
    blocked_by_copy (Run) "records that block their partition, because their copy cannot be written"
        = s.focus.failed_retry_writes().len() as u64;

    // The cluster.
    partitions (Run) "partitions of the topic, once it exists" = s.view().partitions.len() as u64;
    log_end (Partition) "the leader's log end offset" = s.leaders().next().map(|replica| replica.log_end.0);
    high_watermark (Partition) "the leader's high watermark" = s.leaders().next().map(|replica| replica.high_watermark.0);
    uncommitted (RunOrPartition) "offsets between high watermark and log end, at the leaders"
        = s.leaders().map(|replica| replica.log_end.since(replica.high_watermark).offsets()).sum::<u64>();
    followers_behind (RunOrPartition) "offsets that the slowest follower is behind its leader" = s.followers_behind();
    in_sync (RunOrPartition) "replicas in the ISR, leaders included" = s.partitions(|row| row.isr.len() as u64);
    eligible (RunOrPartition) "replicas outside the ISR that may lead (KIP-966)"
        = s.partitions(|row| row.elr.len() as u64);
    under_replicated (RunOrPartition) "partitions with a replica that is not in sync: UnderReplicatedPartitions"
        = s.partitions(|row| row.under_replicated.into());
    under_min_isr (RunOrPartition) "partitions with fewer replicas in sync than min.insync.replicas: \
        UnderMinIsrPartitionCount" = s.partitions(|row| row.under_min_isr.into());
    offline (RunOrPartition) "partitions without a leader: OfflinePartitionsCount"
        = s.partitions(|row| row.offline.into());
    leader (Partition, Broker) "id of the broker that leads; 0 for none. If a broker has the id 0, ask offline, too"
        = s.partition().and_then(|row| row.leader).map(|leader| u64::from(s.view().broker_ids.of(leader)));
    leader_epoch (Partition) "the partition's leader epoch" = s.partition().map(|row| u64::from(row.leader_epoch));
    leaders_spread (Run) "difference in led partitions between the busiest and the idlest broker" = {
        let leads = || s.view().brokers.iter().map(|broker| u64::from(broker.leads));
        leads().max().unwrap_or(0) - leads().min().unwrap_or(0)
    };
    brokers (Run) "brokers that are registered and not fenced"
        = s.view().brokers.iter().filter(|broker| broker.unfenced).count() as u64;
    live_brokers (Run) "brokers whose process runs"
        = s.view().brokers.iter().filter(|broker| runs(broker.process)).count() as u64;
    empty_brokers (Run) "brokers of the cluster without a replica of the topic"
        = {
            let partitions = &s.view().partitions;
            let empty = s.focus.cluster_brokers().filter(|id| partitions.iter().all(|row| !row.replicas.contains(id)));
            // Before the topic exists, no broker counts as empty.
            if partitions.is_empty() { 0 } else { empty.count() as u64 }
        };
    reassigning (RunOrPartition) "partitions whose replicas are being moved"
        = s.partitions(|row| row.reassigning.into());
    fenced_brokers (Run) "brokers that are registered and fenced" = s.focus.fenced_brokers();
    active_controller (Run) "number of the active controller; 0 for none" = s.view().active_controller.map(u64::from);

    // The logs of the leaders.
    log_start (Partition) "the leader's log start offset" = s.log(|leader| leader.log().start().0);
    segments (RunOrPartition) "segments of the leader's log" = s.logs(|leader| leader.log().segments().len() as u64);
    bytes_per_record (RunOrPartition, Bytes) "size of the leader's log, divided by its offsets"
        = s.logs(|leader| leader.log().bytes()).checked_div(s.logs(|leader| (leader.log().end() - leader.log().local_start()).offsets()));
    local_start (Partition) "the first offset on the leader's disk; earlier ones are only in the remote store"
        = s.log(|leader| leader.log().local_start().0);
    local_bytes (RunOrPartition, Bytes) "size of the segments on the leader's disk"
        = s.logs(|leader| leader.log().bytes());
    remote_bytes (RunOrPartition, Bytes) "size of the segments in the remote store" = s.remote_bytes();
    stored (Any) "records with a value in the leader's log, also aborted ones" = s.stored().values;
    tombstones (Any) "tombstones in the leader's log" = s.stored().tombstones;
    dirty (Partition, Permille) "the share of the closed segments that the cleaner has not compacted yet"
        = s.log(|leader| leader.log().cleanable(leader.high_watermark(), s.focus.now().cast_signed()).dirty_permille());

    // Transactions.
    last_stable (Partition) "the leader's last stable offset: read_committed consumers read up to it"
        = s.log(|leader| leader.log().last_stable(leader.high_watermark()).0);
    unstable (RunOrPartition) "offsets between the last stable offset and the high watermark"
        = s.logs(|leader| (leader.high_watermark() - leader.log().last_stable(leader.high_watermark())).offsets());
    calls_threw (Run) "calls of producers with transactions that threw an exception, in all topics"
        = s.counters().thrown.values().sum::<u64>();
    written_by_applications (RunOrPartition) "records that consumers' applications wrote to the topic: results, and \
        dead letters that were sent back"
        = s.count(s.writes().relayed, |f, p| Some(f.writes().partitions.get(p)?.relayed), |_, _| 0);
    transactions_committed (Run) "transactions whose commit is complete, in all topics"
        = s.counters().transactions_committed;
    transactions_aborted (Run) "transactions whose abort is complete, in all topics" = s.counters().transactions_aborted;

    // Share groups.
    share_members (Run) "members of share groups" = s.share_members();
    share_lag (Run) "records that share groups have not finished" = s.shared(|partition| partition.lag);
    share_in_flight (Run) "records that members of share groups have" = s.shared(|partition| partition.acquired.into());
    share_acquired (Run) "deliveries to share groups" = s.writes().share.acquired;
    share_acquired_again (Run) "deliveries to share groups after the first of a record"
        = s.writes().share.acquired_again;
    share_accepted (Run) "records that share groups accepted" = s.writes().share.accepted;
    share_released (Run) "records that were released" = s.writes().share.released;
    share_rejected (Run) "records that were rejected" = s.writes().share.rejected;
    share_renewed (Run) "locks that were renewed" = s.writes().share.renewed;
    share_lock_expired (Run) "locks that ran out" = s.writes().share.lock_expired;
    share_session_ended (Run) "records that came back because their member was gone" = s.writes().share.session_ended;
    share_archived (Run) "records that were delivered too often" = s.writes().share.archived;
    share_refused (Run) "records whose acknowledgement was refused" = s.writes().share.refused;
    share_dead_lettered (Run) "dead letters of share groups that are in a DLQ"
        = s.focus.share_dead_letters();
    share_dead_letters_lost (Run) "records that share groups gave up, and whose dead letter is in no DLQ"
        = s.focus.lost_share_dead_letters();
    share_skipped (Run) "records that share groups gave up without a DLQ, or accepted implicitly after a failure"
        = s.focus.skipped_by_share_groups();
    share_never_read (Run) "records that share groups will never read: they were skipped, or deleted too early"
        = s.focus.never_read_by_share_groups().records;
    share_processed (Run) "how often share consumers processed a record" = s.writes().share.processed;
    share_failed (Run) "how often a share consumer failed to process a record" = s.writes().share.failed;
    share_processed_again (Run) "how often share consumers processed a record again"
        = s.writes().share.processed_again;
    share_out_of_order (Run) "records that share consumers processed after a later one about the same thing"
        = s.writes().share.out_of_order;

    // Stream applications.
    counted (RunOrKey) "the counts in the stores of the group, added up"
        = s.of_key(|key| s.focus.counts(Some(key)).sum(), || s.focus.counts(None).sum());
    stores_of_key (Key) "stores that have a count of the key" = s.of_key(|key| s.focus.counts(Some(key)).count() as u64, || 0);
    miscounted (Run) "the difference between these counts and the records that the group has processed. Late records \
        count as missing" = s.focus.counts(None).sum::<u64>().abs_diff(s.focus.sink().applied);
    counted_twice (Run) "by how much these counts are too high"
        = s.focus.counts(None).sum::<u64>().saturating_sub(s.focus.sink().applied);
    late_records (Run) "records that came after their window had closed" = s.focus.stream().late;
    dropped_records (Run) "these, and the records that Kafka Streams has dropped because they have no key or no value"
        = s.focus.stream().late + s.focus.stream().incomplete;
    joined (Run) "records whose row a join has found" = s.focus.stream().joined;
    unjoined (Run) "records whose row it has not found" = s.focus.stream().unjoined;
    restored (Run) "records that the last restore of a state has read" = s.focus.stream().restored;
    restore_ms (Run, Ms) "how long that restore took" = s.focus.stream().restore_us;

    // The service, its database and its registry.
    requests (Run) "requests that the service has taken" = s.focus.service().map(Service::requests);
    service_failed (Run) "events that the service could not send" = s.focus.service().map(Service::failed);
    rows (Run) "rows in the service's database" = s.focus.agreement().map(|both| both.rows);
    only_in_database (Run) "rows without an event in the topic" = s.focus.agreement().map(|both| both.only_in_database);
    missing_events (Run) "the part of only_in_database whose events are neither on their way nor deleted"
        = s.focus.agreement().map(|both| both.missing_events);
    only_in_kafka (Run) "events without a row" = s.focus.agreement().map(|both| both.only_in_kafka);
    events_repeated (Run) "events that are in the service's topic again" = s.focus.agreement().map(|both| both.repeated);
    connect_failed (Run) "1 if the task of Kafka Connect has failed, else 0"
        = s.focus.connect().map(|connect| u64::from(connect.has_failed()));
    schemas (Run) "schemas in the registry" = s.focus.registry().map(|registry| registry.schemas().len() as u64);

    // Two regions.
    not_mirrored (Run) "records in east that are not in west yet, without aborted ones that MirrorMaker leaves out"
        = s.focus.mirrored_from(Region::East).map(|east| east.not_mirrored);
    not_mirrored_from_west (Run) "records in west that are not in east yet"
        = s.focus.mirrored_from(Region::West).map(|west| west.not_mirrored);
    never_mirrored (Run) "records that were deleted before MirrorMaker mirrored them, in both regions"
        = s.mirrored(|from| from.never_mirrored);
    mirrored_lost (Run) "records acknowledged to MirrorMaker that are missing in a remote topic of either region"
        = Region::ALL.map(|region| Some(s.focus.ledger_of_remote_topic(region)?.outcomes.lost)).into_iter().sum::<Option<u64>>();
    aborted_mirrored (Run) "aborted records that MirrorMaker has copied. They are plain records in the other region"
        = s.mirrored(|from| from.aborted_mirrored);
    processed_in_both (Run) "records that the group has processed in both regions"
        = s.mirrored(|from| from.processed_twice);
    processed_nowhere (Run) "records that it has processed in neither"
        = Region::ALL.into_iter().map(|region| s.focus.unprocessed_from(region)).sum::<Option<u64>>();
    written_in_west (Run) "records that producers have written in west"
        = s.focus.mirrored_from(Region::West).map(|west| west.written);

    // Other message brokers.
    rabbitmq_processed (Run) "messages that the consumers of RabbitMQ have processed, each counted once"
        = s.other(System::RabbitMq).map(Metrics::processed);
    rabbitmq_waiting (Run) "its messages without an acknowledgement"
        = s.focus.other_broker(System::RabbitMq).map(OtherBroker::waiting);
    rabbitmq_repeated (Run) "how often they processed a message again" = s.other(System::RabbitMq).map(Metrics::repeated);
    rabbitmq_out_of_order (Run) "messages that they processed after a later one about the same thing"
        = s.other(System::RabbitMq).map(|metrics| metrics.out_of_order);
    rabbitmq_longest_ms (RunOrKey, Ms) "its longest time from send() to the end of processing"
        = s.longest_at(System::RabbitMq);
    rabbitmq_dead (Run) "its dead letters" = s.other(System::RabbitMq).map(|metrics| metrics.dead);
    rabbitmq_dropped (Run) "messages that it did not take" = s.other(System::RabbitMq).map(|metrics| metrics.dropped);
    sqs_processed (Run) "messages that the consumers of SQS have processed, each counted once"
        = s.other(System::Sqs).map(Metrics::processed);
    sqs_waiting (Run) "its messages without an acknowledgement"
        = s.focus.other_broker(System::Sqs).map(OtherBroker::waiting);
    sqs_repeated (Run) "how often they processed a message again" = s.other(System::Sqs).map(Metrics::repeated);
    sqs_out_of_order (Run) "messages that they processed after a later one about the same thing"
        = s.other(System::Sqs).map(|metrics| metrics.out_of_order);
    sqs_longest_ms (RunOrKey, Ms) "its longest time from send() to the end of processing"
        = s.longest_at(System::Sqs);
    sqs_dead (Run) "its dead letters" = s.other(System::Sqs).map(|metrics| metrics.dead);
    sqs_dropped (Run) "messages that it did not take" = s.other(System::Sqs).map(|metrics| metrics.dropped);
    pulsar_processed (Run) "messages that the consumers of Pulsar have processed, each counted once"
        = s.other(System::Pulsar).map(Metrics::processed);
    pulsar_waiting (Run) "its messages without an acknowledgement"
        = s.focus.other_broker(System::Pulsar).map(OtherBroker::waiting);
    pulsar_repeated (Run) "how often they processed a message again" = s.other(System::Pulsar).map(Metrics::repeated);
    pulsar_out_of_order (Run) "messages that they processed after a later one about the same thing"
        = s.other(System::Pulsar).map(|metrics| metrics.out_of_order);
    pulsar_longest_ms (RunOrKey, Ms) "its longest time from send() to the end of processing"
        = s.longest_at(System::Pulsar);
    pulsar_dropped (Run) "messages whose send has failed" = s.other(System::Pulsar).map(|metrics| metrics.dropped);
    migration_pending (Run) "messages of a migration that have had no effect so far"
        = s.focus.migration().map(|(_, pending)| pending);
    migration_lost (Run) "of these, those that each side has processed, and left to the other one"
        = s.focus.migration().map(|(migration, _)| migration.lost());
    migration_repeated (Run) "effects that both sides of a migration have had"
        = s.focus.migration().map(|(migration, _)| migration.effects().repeated);
    migration_differences (Run) "messages for both sides that only one has processed so far"
        = s.focus.migration().map(|(migration, _)| migration.differences());

    // Operations.
    alerts (Run) "alerts that fire" = s.focus.alerts().len() as u64;
    at_min_isr (Run) "partitions with exactly min.insync.replicas in sync, in all topics: AtMinIsrPartitionCount"
        = s.focus.metric(AlertMetric::AtMinIsr);
    disk_percent (Run) "how much of the fullest disk is used, with disk.bytes" = s.focus.metric(AlertMetric::Disk);
    metadata_version (Run) "the finalized level of metadata.version: 21 for Kafka 3.9, 25 for 4.0, and 33 for 4.4"
        = u64::from(s.focus.features().of(Feature::Metadata));
    old_brokers (Run) "brokers with a version before 4.4, whether they run or not"
        = s.focus.brokers().filter(|broker| broker.version() < KafkaVersion::V4_4).count() as u64;
    restarted_brokers (Run) "brokers that the last rolling restart or upgrade has started again"
        = s.focus.rolling().map(|all| all.brokers.iter().filter(|one| **one == BrokerRestartState::Started).count() as u64);
}
