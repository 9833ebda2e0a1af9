//! Why records wait, read from a moment at which they do.

use super::Design;
use super::causes::{Way, read};
use crate::format::{counted, delay};
use crate::trouble::{Bottleneck, BottleneckCause};
use partitura_engine::apps::application::{Emit, FailurePolicy};
use partitura_engine::base::{NodeId, System};
use partitura_engine::client::consumer::Protocol;
use partitura_engine::sim::{Focus, World};
use partitura_lesson::challenge::ChallengeDatabase;

/// The first reason for a wait on the way to a database, without a capital or a full stop.
pub(super) fn cause(design: &Design, database: &ChallengeDatabase, world: &World) -> Option<String> {
    let way = Way::new(design, database, world);
    let mut groups = way.groups.clone();
    groups.sort_by_key(|group| std::cmp::Reverse(read(*group, "unprocessed")));
    (way.topics.iter().find_map(|topic| of_writes(*topic)))
        .or_else(|| groups.iter().find_map(|group| of_backlog(&way, *group)))
        .or_else(|| way.groups.iter().find_map(|group| of_delay(*group)))
}

/// A topic does not get its records.
fn of_writes(topic: Focus) -> Option<String> {
    let (name, view) = (&topic.topic().name, topic.view());
    let is_gone = |id| !topic.is_running(NodeId::from(id));
    if let Some(row) = view.partitions.iter().find(|row| row.leader.is_none_or(is_gone)) {
        return Some(match row.isr.len() + row.elr.len() {
            0 | 1 => format!(
                "P{} of {name} has no other copy in sync, and waits for its broker",
                row.index
            ),
            _ => format!(
                "P{} of {name} waits until the controller notices that its leader is gone",
                row.index
            ),
        });
    }
    if view.partitions.iter().any(|row| row.under_min_isr) {
        return Some(format!(
            "{name} takes no writes while it has fewer copies than min.insync.replicas"
        ));
    }
    if topic.connect().is_some() && !topic.is_running(NodeId::System(System::Connect)) {
        return Some("the events wait in the outbox while Connect is down".to_owned());
    }
    let has_dead_broker = view.brokers.iter().any(|broker| is_gone(broker.id));
    let per_s: u64 = topic.rate().into();
    (has_dead_broker && read(topic, "waiting") > per_s / 2 + 1).then(|| {
        let timeout = delay(topic.topic().producer.request_timeout_us);
        format!("the producers wait {timeout} for a broker that is silent (request.timeout.ms)")
    })
}

/// Records are in a topic, and a group does not take them.
fn of_backlog(way: &Way, focus: Focus) -> Option<String> {
    let (group, name) = (focus.group(), focus.group().name());
    let (application, consumer) = (&group.application, &group.consumer);
    let waiting = read(focus, "unprocessed");
    let bottleneck = Bottleneck::from_focus(focus);
    let cause = bottleneck.as_ref().map(|bottleneck| bottleneck.cause);
    let poll_us = application.processing_us * u64::from(consumer.max_poll_records);
    let members = read(focus, "group_members");
    // A consumer that has started again is a member twice, until its old session is over.
    let misses_one = members > read(focus, "consumers") || members > 0 && read(focus, "group_stable") == 0;
    let has_crashed = focus.own_apps().any(|(number, _)| {
        focus
            .fatal_errors()
            .iter()
            .any(|one| one.node == NodeId::Consumer(number))
    });
    if waiting == 0 || has_crashed {
        return None;
    }
    let is_thrown_out = members < read(focus, "consumers") || read(focus, "redelivered") > 0 && !misses_one;
    if poll_us > consumer.max_poll_interval_us && is_thrown_out {
        let interval = delay(consumer.max_poll_interval_us);
        return Some(format!(
            "one poll takes longer than {interval} (max.poll.interval.ms), so {name} throws its consumers out"
        ));
    }
    if misses_one || cause == Some(BottleneckCause::NoConsumer) && group.consumers > 0 {
        let timeout_us = match consumer.protocol {
            Protocol::Classic => consumer.session_timeout_us,
            _ => focus.setup().broker.groups.consumer_session_timeout_us,
        };
        let timeout = delay(timeout_us);
        return Some(format!(
            "{name} waits {timeout} for a consumer that has crashed (session.timeout.ms)"
        ));
    }
    let blocks = application.policy == FailurePolicy::Stop || application.policy.blocks_consumer();
    if blocks && read(focus, "failed_attempts") > 0 {
        let records = way.records();
        return Some(format!(
            "{name} tries a failing record again in place, and the {records} behind it wait"
        ));
    }
    if let Some(bottleneck) = bottleneck {
        return Some(format!(
            "in {name}, {}",
            bottleneck.sentence.replace(". Only", ", and only")
        ));
    }
    // A few records are a backlog, too, if each takes long.
    let rows = focus.view().partitions;
    let row = rows.iter().max_by_key(|row| row.unprocessed)?;
    (row.unprocessed * application.processing_us >= 500_000).then(|| {
        let (records, each) = (
            counted(row.unprocessed, &way.design.challenge.record),
            delay(application.processing_us),
        );
        format!(
            "P{} has {records} for one consumer of {name}, which needs {each} for each",
            row.index
        )
    })
}

/// A group has taken the records, and holds them or their results back.
fn of_delay(focus: Focus) -> Option<String> {
    let (name, application) = (focus.group().name(), &focus.group().application);
    let stream = focus.setup().stream_of(focus.group);
    let interval_us = stream.commit_interval(application.guarantee);
    if read(focus, "in_retry") > 0 {
        let waits = (1..=application.tiers()).filter_map(|tier| application.delays.after(tier.into()));
        let waits: Vec<String> = waits.map(delay).collect();
        Some(format!(
            "they wait in the retry topics of {name}, for {}",
            waits.join(", then ")
        ))
    } else if stream.has_counts() && stream.is_kafka_streams() && interval_us > stream.grace_us.max(500_000) {
        let interval = delay(interval_us);
        Some(format!(
            "{name} writes its counts only every {interval} (commit.interval.ms)"
        ))
    } else if stream.has_counts() && stream.emit != Emit::Updates {
        let grace = delay(stream.grace_us);
        Some(format!(
            "{name} holds each count until {grace} after the end of its window"
        ))
    } else if read(focus, "unstable") > 0 {
        Some(format!("{name} waits for a transaction that is still open"))
    } else {
        None
    }
}
