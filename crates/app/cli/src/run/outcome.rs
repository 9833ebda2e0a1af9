//! The main results of a run: records that were lost, refused, never read or processed twice, and actions without
//! effect.

use super::fatal_errors::EndedProcess;
use super::ordering::Reordered;
use super::waits::Waits;
use partitura_engine::apps::application::{ConsumerRole, Destination, NeverRead};
use partitura_engine::base::{BrokerIds, ErrorCode, Micros};
use partitura_engine::observe::{Balance, GroupReads, Metric, OverdueRetries, Readings};
use partitura_engine::setup::{Scope, Setting, write_action_for};
use partitura_engine::sim::{Command, FailedCommand, Focus, Selection, World};
use partitura_engine::trace::OutcomeCounts;
use serde::Serialize;

/// The main results for one topic of a run, in the order of the output. `docs/reference/run.md` explains each of them.
#[derive(Debug, Serialize)]
pub(crate) struct Outcome {
    /// The number of records with each delivery outcome. The refused records include those that `send()` itself has
    /// refused.
    #[serde(flatten)]
    pub(crate) outcomes: OutcomeCounts,
    pub(super) refused_because: Vec<Refused>,
    /// The refused records that a leader has stored all the same.
    pub(super) refused_but_stored: u64,
    /// Records that were lost in a retry topic or the DLQ, or on the way there. They also count in `lost`.
    pub(super) lost_in_retry: u64,
    pub(super) never_read: u64,
    pub(super) skipped_by_reset: u64,
    /// The results of mirroring. `None` unless MirrorMaker mirrors this topic, or it is the remote topic of the other
    /// region's topic.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) regions: Option<Regions>,
    pub(super) longest_unwritable: Option<Unwritable>,
    pub(super) slowest_acknowledgement: Option<Slowest>,
    /// The refused admin requests, up to the first thousand.
    pub(super) refused_requests: Vec<Request>,
    /// The total number of refused admin requests. Not serialized, because the JSON has it in `observables` as
    /// `refused_requests`.
    #[serde(skip)]
    pub(super) all_refused_requests: u64,
    pub(super) actions_without_effect: Vec<Action>,
    /// Records that never reached `send()`, because the queue in front of it was full.
    pub(super) dropped_before_send: u64,
    /// Records that had no result when their producer was killed.
    pub(super) abandoned: u64,
    /// The producers whose records wait for a producer id at the end of the run.
    pub(super) without_producer_id: u64,
    /// How long the producer applications were blocked in `send()` or waiting for its result.
    pub(super) send_blocked_us: Micros,
    /// Records that share groups have rejected, or that were delivered too often.
    pub(super) given_up_by_share_groups: u64,
    /// Records that applications have skipped, because they could not process them.
    pub(crate) skipped: u64,
    /// The part of `skipped` that its consumer group has processed at another time.
    pub(super) skipped_but_processed: u64,
    /// Failed records that block their partition at the end of the run, because their retry record or dead letter
    /// cannot be written.
    pub(super) blocked_by_copy: Vec<BlockedByRetryWrite>,
    /// The retry topics in which records wait long after their delay, at the end of the run.
    pub(crate) overdue_retries: Vec<OverdueRetries>,
    /// Failed sends to a retry topic or a DLQ, or of a redrive. Not serialized, because the JSON has it in `observables`.
    #[serde(skip)]
    pub(super) failed_retry_writes: u64,
    /// Dead letters that the last redrive was asked to send back, and that are still in the DLQ.
    pub(super) left_by_redrive: u64,
    /// Dead letters that a redrive could not write, and left in the DLQ.
    pub(super) failed_redrives: u64,
    /// Whether a redrive still has dead letters to send back.
    pub(super) is_redriving: bool,
    /// The producer calls that threw an exception, in all topics. Empty except for the first topic of the run.
    pub(super) calls_that_threw: Vec<ThrownExceptionCount>,
    /// The processes that a fatal error has stopped, in all topics and regions. Empty except for the first topic of the
    /// run.
    pub(super) fatal_errors: Vec<EndedProcess>,
    /// Deleted records that the groups have not reached yet.
    pub(super) deleted_unread: u64,
    /// The number of records that were dropped because their window had closed. This field and the next two are sums
    /// over the stream applications whose first topic is this one.
    pub(super) late_records: u64,
    pub(super) incomplete_records: u64,
    pub(super) unjoined: u64,
    /// The number of rows in the service's database that have no event in this topic.
    pub(super) missing_events: u64,
    pub(super) topic_deleted: bool,
    pub(super) record_limit_reached: bool,
    pub(crate) groups: Vec<Group>,
}

/// The results of mirroring a topic's records from one region to the other.
#[derive(Debug, Serialize)]
pub(super) struct Regions {
    /// The region in which the records were produced: `east` or `west`.
    pub(super) written_in: &'static str,
    pub(super) processed_in_both: u64,
    pub(super) not_mirrored: u64,
    pub(super) never_mirrored: u64,
    pub(super) mirrored_lost: u64,
    pub(super) aborted_mirrored: u64,
    pub(super) mirrored_twice: u64,
}

/// The number of records that were refused for one reason.
#[derive(Debug, Serialize)]
pub(super) struct Refused {
    /// A Kafka error code, or the setting that made `send()` fail: `max.block.ms`, `max.request.size` or
    /// `partitioner.class`.
    pub(super) reason: &'static str,
    /// The side that gave up the records: `broker` or `producer`.
    pub(super) by: &'static str,
    pub(super) records: u64,
}

/// A failed record that blocks its partition, because it cannot be written to a retry topic or the dead-letter topic.
#[derive(Debug, Serialize)]
pub(super) struct BlockedByRetryWrite {
    /// The name of the blocked partition, such as `orders-0`.
    pub(super) partition: String,
    pub(super) offset: u64,
    /// The retry topic or dead-letter topic to which the write fails.
    pub(super) to: String,
    pub(super) error: &'static str,
}

impl BlockedByRetryWrite {
    fn all_in(group: Focus) -> Vec<Self> {
        let blocked = group.failed_retry_writes().into_iter().map(|(_, write)| Self {
            partition: group.names().partition(write.partition),
            offset: write.offset.0,
            to: group.topic_for(match write.to {
                Destination::Tier(tier) => ConsumerRole::Retry(tier),
                _ => ConsumerRole::DeadLetter,
            }),
            error: write.error.name(),
        });
        blocked.collect()
    }
}

/// How often a method of the producer threw one kind of exception.
#[derive(Debug, Serialize)]
pub(super) struct ThrownExceptionCount {
    pub(super) call: &'static str,
    pub(super) exception: &'static str,
    pub(super) times: u64,
}

/// A period in which a partition could not be written.
#[derive(Debug, Clone, Copy, Serialize)]
pub(super) struct Unwritable {
    pub(super) partition: u16,
    pub(super) lasted_us: Micros,
    pub(super) from_us: Micros,
    /// The end of the outage. `None` if the partition is still unwritable.
    pub(super) until_us: Option<Micros>,
}

/// The record with the longest wait for its acknowledgement.
#[derive(Debug, Serialize)]
pub(super) struct Slowest {
    pub(super) partition: u16,
    pub(super) waited_us: Micros,
    pub(super) sent_us: Micros,
}

/// An admin request that the cluster refused.
#[derive(Debug, Serialize)]
pub(super) struct Request {
    pub(super) at_us: Micros,
    /// The request in the syntax of a scenario: `reassign:0:2,3,1`.
    pub(super) asked: String,
    pub(super) error: &'static str,
    pub(super) error_code: i16,
    pub(super) reason: String,
}

/// An action of the scenario or the user that had no effect, with the reason.
#[derive(Debug, Serialize)]
pub(super) struct Action {
    pub(super) at_us: Micros,
    pub(super) action: String,
    pub(super) reason: String,
}

/// The results of one consumer group or share group in a run.
#[derive(Debug, Serialize)]
pub(crate) struct Group {
    pub(crate) group: String,
    /// The type of the group: `consumer` or `share`.
    pub(super) kind: &'static str,
    pub(super) processed: u64,
    pub(super) processed_again: u64,
    pub(super) never_read: u64,
    pub(super) skipped_by_reset: u64,
    /// The group's waiting times, rebalances and growing lag. `None` for a consumer group that has never had
    /// a consumer.
    pub(super) waits: Option<Waits>,
    /// The topic's records, counted by their state for this group: processed, waiting, lost and so on. `None` for a
    /// group of real clients.
    pub(crate) balance: Option<Balance>,
    /// The group's failed offset commits. `None` if there were none.
    pub(super) failed_commits: Option<FailedCommits>,
    /// How often a consumer did not poll within `max.poll.interval.ms`.
    pub(super) poll_timeouts: u64,
    /// The records of aborted transactions that the group has processed.
    pub(super) aborted_processed: u64,
    /// The records that were processed after a later one of the same key, by cause.
    pub(super) reordered: Vec<Reordered>,
    /// The records that were in order for their key, but came after a later one about the same subject.
    pub(super) reordered_across_keys: Option<Reordered>,
    pub(super) partitions: Vec<GroupPartition>,
}

/// The offset commits of a group that were not stored.
#[derive(Debug, Serialize)]
pub(super) struct FailedCommits {
    pub(super) refused: u64,
    pub(super) last_error: Option<&'static str>,
    pub(super) timed_out: u64,
    /// The calls of `commitSync()` that threw without a request, because the consumer was no member.
    pub(super) without_membership: u64,
    /// The `min.insync.replicas` of the group's partition of `__consumer_offsets`, if its ISR is smaller now.
    pub(super) offsets_topic_min_isr: Option<usize>,
}

impl FailedCommits {
    fn of(group: Focus) -> Option<Self> {
        let reads = group.reads();
        if reads.failed_commits() == 0 {
            return None;
        }
        Some(Self {
            refused: reads.commits_refused,
            last_error: reads.last_commit_error.map(ErrorCode::name),
            timed_out: reads.commits_timed_out,
            without_membership: reads.commits_without_membership,
            offsets_topic_min_isr: group.unmet_min_isr_of_offsets(),
        })
    }
}

/// The records of a partition that a group will never read.
#[derive(Debug, Serialize)]
pub(super) struct GroupPartition {
    pub(super) partition: u16,
    pub(super) never_read: u64,
    pub(super) skipped_by_reset: u64,
}

impl Outcome {
    /// Collects what became of the records of the topic in `focus`, summed over its groups: losses, duplicates,
    /// refusals, waits and errors.
    pub(crate) fn of(focus: Focus) -> Self {
        // Writes are counted at the topic that the records were first written to, which differs for a mirrored topic.
        let origin = focus.origin();
        let mut readings = Readings::new(origin);
        // Reads a metric of the whole topic, not of one partition.
        let mut read = |metric| readings.value(metric, None);

        // `group_reads` lists the consumer groups and then the share groups, so each entry takes the next of those.
        let mut consumer_groups = focus.groups();
        let share_outcomes: Vec<_> = (0..focus.topic().share_groups.len())
            .map(|index| focus.share_outcome(index))
            .collect();
        let mut share_groups = share_outcomes.iter().enumerate();
        let group = |reads: &GroupReads| match consumer_groups.next() {
            Some(group) => Some(Group::of_consumer_group(reads, group)),
            None => share_groups.next().map(|(index, outcome)| Group {
                waits: Some(focus.share_waits(index).into()),
                reordered: Reordered::in_share_group(focus, index).into_iter().collect(),
                ..Group::of(reads, Some(outcome.balance))
            }),
        };
        let groups: Vec<Group> = focus.group_reads().iter().filter_map(group).collect();
        let sum = |of: fn(&Group) -> u64| groups.iter().map(of).sum();

        // Find the longest time during which a partition could not be written.
        let partitions = origin.view().partitions.into_iter();
        let outages = partitions.filter_map(|row| Unwritable::of(origin, row.index));
        // If two outages are equally long, the first one is kept.
        let longest_outage = outages.reduce(|longest, next| {
            if next.lasted_us > longest.lasted_us {
                next
            } else {
                longest
            }
        });

        let ids = &focus.setup().broker_ids;
        // Only the first topic needs no prefix. It also gets the figures that belong to the whole run.
        let is_first_topic = focus.address(Scope::Topic).is_none();
        let failed_commands = || {
            // These are the commands that were refused or had no effect.
            focus
                .not_done()
                .iter()
                .filter(|one| topic_of(&one.command, &focus) == focus.topic().name)
        };
        let count_refused =
            |all: &mut dyn Iterator<Item = &FailedCommand>| all.filter_map(|one| Request::of(one, ids)).count() as u64;
        // The list of failed commands is bounded. The refusals that it lacks count under the first topic.
        let unlisted = focus.refused_requests() - count_refused(&mut focus.not_done().iter());

        let thrown = focus.trace().counters().thrown.iter();
        // A stream application has one set of counters for all its topics, so it is counted only under its first topic.
        let streams = || {
            focus
                .groups()
                .filter(|group| group.setup().topics_of(group.group)[0] == focus.topic)
                .map(Focus::stream)
        };
        let has_service = focus.setup().systems.service_topic == focus.topic().name;
        // The ledger lacks the records that a group has lost on their way to a retry topic or the DLQ.
        let lost_in_retry = focus.lost_only_after_failure();
        let outcomes = origin.ledger().outcomes;
        Self {
            lost_in_retry,
            outcomes: OutcomeCounts {
                lost: outcomes.lost + lost_in_retry,
                refused: origin.writes().failed,
                dead_letters: focus.groups().map(Focus::dead_letters).sum::<u64>() + focus.share_dead_letters(),
                processed_twice: sum(|group| group.processed_again),
                ..outcomes
            },
            refused_because: refused_because(origin),
            refused_but_stored: origin.refused_but_stored(),
            never_read: sum(|group| group.never_read),
            skipped_by_reset: sum(|group| group.skipped_by_reset),
            regions: focus.in_both_regions().map(|(region, records)| {
                let remote_ledger = focus.ledger_of_remote_topic(region).unwrap_or_default();
                Regions {
                    written_in: region.name(),
                    processed_in_both: records.processed_twice,
                    not_mirrored: records.not_mirrored,
                    never_mirrored: records.never_mirrored,
                    mirrored_lost: remote_ledger.outcomes.lost,
                    aborted_mirrored: records.aborted_mirrored,
                    mirrored_twice: remote_ledger.outcomes.stored_twice,
                }
            }),
            longest_unwritable: longest_outage,
            slowest_acknowledgement: origin.writes().ledger.slowest_ack().map(|ack| Slowest {
                partition: ack.partition,
                waited_us: ack.waited_us(),
                sent_us: ack.sent_us,
            }),
            all_refused_requests: count_refused(&mut failed_commands()) + if is_first_topic { unlisted } else { 0 },
            refused_requests: failed_commands().filter_map(|one| Request::of(one, ids)).collect(),
            actions_without_effect: failed_commands().filter_map(|one| Action::of(one, ids)).collect(),
            dropped_before_send: read(Metric::DROPPED),
            abandoned: origin.writes().abandoned,
            without_producer_id: origin.without_producer_id(),
            send_blocked_us: origin.blocked_us(),
            given_up_by_share_groups: read(Metric::SHARE_REJECTED) + read(Metric::SHARE_ARCHIVED),
            skipped: focus.groups().map(|group| group.reads().retries.skipped).sum::<u64>()
                + focus.skipped_by_share_groups(),
            skipped_but_processed: focus.groups().map(Focus::skipped_but_processed).sum(),
            blocked_by_copy: focus.groups().flat_map(BlockedByRetryWrite::all_in).collect(),
            overdue_retries: focus.groups().flat_map(|group| group.retry_logs().overdue()).collect(),
            failed_retry_writes: focus
                .groups()
                .map(|group| group.reads().retries.failed_retry_writes)
                .sum(),
            left_by_redrive: focus.groups().map(|group| group.retry_logs().left_by_redrive()).sum(),
            failed_redrives: focus.groups().map(|group| group.reads().retries.failed_redrives).sum(),
            is_redriving: focus
                .groups()
                .filter_map(Focus::redrive_client)
                .any(|(_, client)| client.is_redriving()),
            calls_that_threw: if is_first_topic {
                thrown
                    .map(|(&(call, exception), &times)| ThrownExceptionCount { call, exception, times })
                    .collect()
            } else {
                Vec::new()
            },
            fatal_errors: if is_first_topic {
                EndedProcess::all_in(&focus)
            } else {
                Vec::new()
            },
            deleted_unread: focus.groups().map(Focus::deleted_unread).sum(),
            late_records: streams().map(|stream| stream.late).sum(),
            incomplete_records: streams().map(|stream| stream.incomplete).sum(),
            unjoined: streams().map(|stream| stream.unjoined).sum(),
            missing_events: if has_service { read(Metric::MISSING_EVENTS) } else { 0 },
            topic_deleted: origin.is_deleted(),
            record_limit_reached: focus.is_record_limit_reached(),
            groups,
        }
    }
}

/// Returns the topic under which the report lists a command: the topic that it names, else its group's topic, else the
/// first topic.
fn topic_of<'w>(command: &Command, world: &'w World) -> &'w str {
    // `name` is the topic or group that the command is addressed to. The command's scope says which of the two.
    let (name, action) = command.split();
    let named = |scope| {
        if action.fact().scope() == scope {
            name.map(str::to_owned)
        } else {
            None
        }
    };
    let selection = Selection {
        topic: named(Scope::Topic),
        group: match action {
            Command::ResetOffsets { group, .. } | Command::DeleteGroup { group } | Command::Group { group, .. } => {
                Some(group.clone())
            }
            _ => named(Scope::Group),
        },
    };
    &world.focus(&selection).topic().name
}

/// Counts the refused records by reason: first those that failed with an error code, and then those that the producer
/// never sent, under the name of the setting that stopped them.
fn refused_because(focus: Focus) -> Vec<Refused> {
    let counters = focus.writes();
    let answered = counters.failed_by_error.iter().map(|(error, records)| Refused {
        reason: error.name(),
        by: match error {
            // `delivery.timeout.ms` has expired, there was no response, or the transaction has ended.
            ErrorCode::RequestTimedOut | ErrorCode::NetworkException | ErrorCode::TransactionAbortable => "producer",
            _ => "broker",
        },
        records: *records,
    });
    let never_sent = [
        (Setting::MAX_BLOCK_MS.name, counters.send_timed_out),
        (Setting::MAX_REQUEST_SIZE.name, counters.too_large),
        (Setting::PARTITIONER_CLASS.name, counters.key_required),
        (Setting::CREDENTIALS.name, counters.unauthenticated),
    ];
    let never_sent = never_sent.into_iter().filter(|(_, records)| *records > 0);
    let never_sent = never_sent.map(|(reason, records)| Refused {
        reason,
        by: "producer",
        records,
    });
    answered.chain(never_sent).collect()
}

impl Unwritable {
    pub(super) fn of(focus: Focus, partition: u16) -> Option<Self> {
        let outage = focus.longest_outage(partition)?;
        Some(Self {
            partition,
            lasted_us: outage.lasted_us,
            from_us: outage.from_us,
            until_us: outage.until_us,
        })
    }
}

impl Request {
    fn of(not_done: &FailedCommand, ids: &BrokerIds) -> Option<Self> {
        let error = not_done.error?;
        Some(Self {
            at_us: not_done.at_us,
            asked: write_action_for(&not_done.command, ids).unwrap_or_default(),
            error: error.name(),
            error_code: error as i16,
            reason: not_done.why.to_string(),
        })
    }
}

impl Action {
    fn of(not_done: &FailedCommand, ids: &BrokerIds) -> Option<Self> {
        // A command with an error code is listed as a `Request`.
        if not_done.error.is_some() {
            return None;
        }
        Some(Self {
            at_us: not_done.at_us,
            action: write_action_for(&not_done.command, ids).unwrap_or_default(),
            reason: not_done.why.to_string(),
        })
    }
}

impl Group {
    fn of_consumer_group(reads: &GroupReads, group: Focus) -> Self {
        Self {
            waits: group.waits().map(Waits::from),
            failed_commits: FailedCommits::of(group),
            poll_timeouts: group.reads().poll_timeouts,
            aborted_processed: group.aborted_processed(),
            reordered: Reordered::all_in(group),
            reordered_across_keys: Reordered::across_keys(group),
            ..Self::of(reads, group.balance())
        }
    }

    /// Fills in the figures that consumer groups and share groups have in common. The caller adds the others.
    fn of(reads: &GroupReads, balance: Option<Balance>) -> Self {
        let partition = |(partition, never): (u16, &NeverRead)| GroupPartition {
            partition,
            never_read: never.records,
            skipped_by_reset: never.skipped_by_reset,
        };
        Self {
            group: reads.group.clone(),
            kind: if reads.is_share { "share" } else { "consumer" },
            processed: reads.processed,
            processed_again: reads.processed_again,
            never_read: reads.never_read.records,
            skipped_by_reset: reads.never_read.skipped_by_reset,
            waits: None,
            balance,
            failed_commits: None,
            poll_timeouts: 0,
            aborted_processed: 0,
            reordered: Vec::new(),
            reordered_across_keys: None,
            partitions: (0..).zip(&reads.partitions).map(partition).collect(),
        }
    }
}
