//! Finds out why records are delayed. The end of a run no longer shows the cause, so the run is replayed up to the
//! delay.

use super::delivery_path::{DeliveryPath, has_broken_record, members_and_consumers, read, the_group, the_topic};
use super::hint::{Cause, Hint};
use super::overload::OverloadTracker;
use super::retry_backoff::{retry_waits, retry_waits_text};
use partitura_engine::apps::application::{Emit, FailurePolicy};
use partitura_engine::base::{Micros, NodeId, System};
use partitura_engine::client::consumer::Protocol;
use partitura_engine::observe::Metric;
use partitura_engine::setup::Setting;
use partitura_engine::sim::Focus;
use partitura_format::{counted, time_exact};

/// A delay that the design's own settings cause: its approximate length and its description.
type ConfiguredDelay = (Micros, Cause);

/// Returns the main cause of a delay. `path` must show the run in the middle of that delay.
///
/// A stalled topic or group takes priority, followed by a configured delay that alone reaches `allowed_us`, the limit
/// on latency. `has_crashed` says whether a consumer on the path has crashed during the run.
pub(super) fn cause(
    path: &DeliveryPath,
    overload: OverloadTracker,
    allowed_us: Micros,
    has_crashed: bool,
) -> Option<Cause> {
    // The delays that the settings ask for. The longest counts if it takes at least a quarter of the allowed time.
    let delays = path.groups.iter().flat_map(|group| {
        let delays = [of_retries(path, *group), of_counts(*group), of_fetches(*group)];
        delays.into_iter().flatten()
    });
    let delays = delays.chain(path.topics.first().and_then(|source| of_linger(*source)));
    let (long_delay, short_delay) = match delays.max_by_key(|(delay_us, _)| *delay_us) {
        Some((delay_us, cause)) if delay_us >= allowed_us => (Some(cause), None),
        Some((delay_us, cause)) if delay_us >= allowed_us / 4 => (None, Some(cause)),
        _ => (None, None),
    };

    // Lingering batches arrive in a burst, which saturates a broker only for a moment.
    let is_lingering = short_delay
        .as_ref()
        .is_some_and(|cause| cause.hint == Some(Hint::SendAtOnce));
    let is_burst = |cause: &Cause| is_lingering && cause.hint == Some(Hint::MoreBrokers);
    // Each `of_*` function looks for one kind of cause, such as writes that do not reach their topic.
    (path.topics.iter().copied().chain(path.outputs()).find_map(of_writes))
        .or_else(|| path.groups.iter().find_map(|group| of_commits(*group)))
        .or_else(|| path.groups.iter().find_map(|group| of_members(*group, has_crashed)))
        .or(long_delay)
        .or_else(|| overload.cause(path.design, allowed_us).filter(|cause| !is_burst(cause)))
        .or(short_delay)
        .or_else(|| path.groups.iter().find_map(|group| of_transactions(*group)))
        .or_else(|| overload.backlog())
}

/// Returns the reason why writes do not reach the topic, if there is one.
fn of_writes(focus: Focus) -> Option<Cause> {
    let topic = the_topic(focus);
    let view = focus.view();
    let is_gone = |id| !focus.is_running(NodeId::from(id));
    if let Some(row) = view.partitions.iter().find(|row| row.leader.is_none_or(is_gone)) {
        let partition = format!("P{} of {topic}", row.index);
        // A failover needs another in-sync or eligible leader replica (ELR). One of these may be the lost leader.
        return Some(match row.isr.len() + row.elr.len() {
            0 | 1 => Hint::MoreReplicas.because(format!(
                "{partition} has no other replica in sync, and waits for its broker"
            )),
            _ => Cause::without_hint(format!(
                "{partition} waits until the controller notices that its leader is gone"
            )),
        });
    }
    if view.partitions.iter().any(|row| row.under_min_isr) {
        return Some(Hint::SpareReplica.because(format!(
            "{topic} takes no writes while it has fewer replicas than min.insync.replicas"
        )));
    }
    if view.partitions.iter().any(|row| row.isr.iter().copied().any(is_gone)) {
        return Some(Cause::without_hint(format!(
            "{topic} waits until the controller notices that a follower is gone"
        )));
    }
    if focus.connect().is_some() && !focus.is_running(NodeId::System(System::Connect)) {
        return Some(Cause::without_hint(
            "the events wait in the outbox while Connect is down".to_owned(),
        ));
    }
    let has_dead_broker = view.brokers.iter().any(|broker| is_gone(broker.id));
    // With a long `linger.ms`, records wait in the producers anyway.
    let is_lingering = of_linger(focus).is_some();
    if !has_dead_broker || is_lingering {
        return None;
    }
    // The producers count as stuck once more than half a second of their traffic waits.
    if read(focus, Metric::WAITING) <= u64::from(focus.rate()) / 2 + 1 {
        return None;
    }
    let timeout = time_exact(focus.topic().producer.request_timeout_us);
    Some(Hint::SilentBroker.because(format!(
        "the producers wait {timeout} for a broker that is silent (request.timeout.ms)"
    )))
}

/// Returns a cause if the group cannot commit, because too few brokers are left for Kafka's internal topics to accept
/// writes.
fn of_commits(focus: Focus) -> Option<Cause> {
    let group = the_group(focus);
    let broker = &focus.setup().broker;
    let live_brokers = read(focus, Metric::LIVE_BROKERS);
    let transactions_min_isr = broker.groups.transactions.min_insync_replicas;
    // A topic needs no more in-sync replicas than it has replicas, and so no more than there are brokers.
    let offsets_min_isr = broker.min_insync_replicas.min(focus.setup().brokers);
    // A transaction writes to both the transaction log and the offsets topic.
    let (what, min_brokers) = match focus.group().application.has_transactions() {
        true => ("transactions", transactions_min_isr.max(offsets_min_isr)),
        false => ("offsets", offsets_min_isr),
    };
    if live_brokers >= u64::from(min_brokers) {
        return None;
    }
    let brokers = counted(live_brokers, "broker");
    Some(Hint::SpareReplica.because(format!(
        "{group} cannot commit its {what} with {brokers}: their log needs {min_brokers}"
    )))
}

/// Returns a cause if the group lags because a consumer was evicted, has crashed or has not joined.
fn of_members(focus: Focus, has_crashed: bool) -> Option<Cause> {
    let group = the_group(focus);
    let consumer = &focus.group().consumer;
    // The members that the coordinator knows of, and the consumers that are running.
    let (members, consumers) = members_and_consumers(focus);
    let poll_us = focus.group().record_us() * u64::from(consumer.max_poll_records);
    let is_stable = read(focus, Metric::GROUP_STABLE) > 0;
    if read(focus, Metric::UNPROCESSED) == 0 {
        return None;
    }

    // With workers, a consumer keeps polling while its records are processed.
    let is_poll_too_long = poll_us > consumer.max_poll_interval_us && focus.group().application.workers == 1;
    // An evicted consumer runs without being a member. Once it has joined again, only its redeliveries show that.
    let was_evicted = || members < consumers || !has_crashed && read(focus, Metric::REDELIVERED) > 0;
    // A crashed consumer remains a member, and holds up a rebalance, until its session expires.
    let waits_for_session = has_crashed && (members > consumers || members > 0 && !is_stable);
    if is_poll_too_long && was_evicted() {
        let interval = time_exact(consumer.max_poll_interval_us);
        Some(Hint::SmallerPolls.because(format!(
            "one poll takes longer than {interval} (max.poll.interval.ms), so {group} throws its consumers out"
        )))
    } else if waits_for_session {
        let (hint, setting, timeout_us) = match consumer.protocol {
            Protocol::Classic => (
                Hint::ShorterSession,
                Setting::SESSION_TIMEOUT_MS,
                consumer.session_timeout_us,
            ),
            _ => (
                Hint::ShorterNewSession,
                Setting::GROUP_CONSUMER_SESSION_TIMEOUT_MS,
                focus.setup().broker.groups.consumer_session_timeout_us,
            ),
        };
        let timeout = time_exact(timeout_us);
        let name = setting.name;
        // A step that holds its counts back for more than half as long is named too, as a second clause.
        let count_delay = of_counts(focus).filter(|(delay_us, _)| 2 * delay_us > timeout_us);
        // That cause begins with the group's name, which ", and" replaces.
        let more = count_delay.map_or_default(|(_, cause)| cause.words.replacen(&group, ", and", 1));
        Some(hint.because(format!(
            "{group} waits {timeout} for a consumer that has crashed ({name}){more}"
        )))
    } else {
        (members == 0).then(|| Cause::without_hint(format!("no consumer has joined {group}")))
    }
}

/// Returns how long the retries of a group hold records up, or `None` if they hold up none.
fn of_retries(path: &DeliveryPath, focus: Focus) -> Option<ConfiguredDelay> {
    let group = the_group(focus);
    let application = &focus.group().application;
    let waits = retry_waits(application);
    let waits_text = retry_waits_text(application);
    let failures = read(focus, Metric::FAILED_ATTEMPTS);
    let total_wait_us = waits.iter().sum::<Micros>();
    let behind = format!("the {} behind it wait", path.records());
    let has_poison_pill = has_broken_record(focus.world());
    // The advice is to tell poison pills from transient failures, to give each database its own group, or to retry
    // sooner.
    let hint = match has_poison_pill {
        true => Hint::TellPoison,
        false if path.writes_other_database(focus) => Hint::OwnGroup,
        false => Hint::ShorterWaits,
    };
    // A poison pill that is given up at once holds nothing up.
    if has_poison_pill && !application.retries_poison {
        return None;
    }

    match application.policy {
        FailurePolicy::RetryTopics if has_poison_pill && application.keep_order => {
            let record = &path.design.challenge.record;
            let subject = &path.design.challenge.subject;
            let cause =
                format!("they follow the broken {record} of their {subject} through the retry topics of {group}");
            Some((total_wait_us, hint.because(cause)))
        }
        FailurePolicy::RetryTopics => {
            // Without ordered retries, a poison pill holds up no other record.
            if read(focus, Metric::IN_RETRY) == 0 || has_poison_pill {
                return None;
            }
            let cause = format!("they wait in the retry topics of {group}, for {waits_text}");
            Some((total_wait_us, hint.because(cause)))
        }
        _ if failures == 0 || waits.is_empty() => None,
        FailurePolicy::Stop if has_poison_pill => {
            let record = &path.design.challenge.record;
            Some((
                Micros::MAX,
                hint.because(format!(
                    "{group} tries the broken {record} again for ever, and {behind}"
                )),
            ))
        }
        _ => {
            let cause = hint.because(format!(
                "{group} tries a record that fails again in place, after {waits_text}, and {behind}"
            ));
            // Each failed attempt blocks its partition for at least the first backoff, and these waits add up.
            Some((total_wait_us.max(failures * waits[0]), cause))
        }
    }
}

/// Returns how long a Kafka Streams aggregation holds back its counts (window, grace period and commit interval), or
/// `None` if the group has no such aggregation.
fn of_counts(focus: Focus) -> Option<ConfiguredDelay> {
    let group = the_group(focus);
    let stream = focus.setup().stream_of(focus.group);
    if !stream.has_counts() || !stream.is_kafka_streams() {
        return None;
    }
    let interval_us = stream.commit_interval(focus.group().application.guarantee);
    let (grace_us, window_us) = match stream.emit {
        // Updates do not wait for their window to close. Only final counts do.
        Emit::Updates => (0, 0),
        _ => (stream.grace_us, stream.window_us),
    };
    let interval = time_exact(interval_us);
    let grace = time_exact(grace_us);
    let cause = match (window_us, interval_us) {
        (0, _) => Hint::CommitOften.because(format!(
            "{group} writes its counts only every {interval} (commit.interval.ms)"
        )),
        // A commit interval of up to a second is not worth a mention.
        (_, 0..=1_000_000) => Hint::ShorterGrace.because(format!(
            "{group} holds each count until {grace} after the end of its window"
        )),
        _ => Hint::ShorterGrace.because(format!(
            "{group} holds each count until {grace} after its window, and commits only every {interval}"
        )),
    };
    Some((window_us + grace_us + interval_us, cause))
}

fn of_fetches(focus: Focus) -> Option<ConfiguredDelay> {
    let consumer = &focus.group().consumer;
    let group = the_group(focus);
    let wait_us = consumer.fetch_max_wait_us;
    let cause = Hint::FetchAtOnce.because(format!(
        "{group} waits up to {} for more records (fetch.min.bytes)",
        time_exact(wait_us)
    ));
    (consumer.fetch_min_bytes > 1).then_some((wait_us, cause))
}

fn of_linger(source: Focus) -> Option<ConfiguredDelay> {
    let linger_us = source.topic().producer.linger_us;
    let cause = Hint::SendAtOnce.because(format!(
        "the producers wait {} for a batch to fill (linger.ms)",
        time_exact(linger_us)
    ));
    (linger_us >= 500_000).then_some((linger_us, cause))
}

fn of_transactions(focus: Focus) -> Option<Cause> {
    // Most of the unprocessed records are beyond the last stable offset.
    let is_held_back = 2 * read(focus, Metric::UNSTABLE) > read(focus, Metric::UNPROCESSED);
    if !is_held_back {
        return None;
    }
    Some(Hint::CommitOften.because(format!(
        "{} waits for a transaction that is still open",
        the_group(focus)
    )))
}
