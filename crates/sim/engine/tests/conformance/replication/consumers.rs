//! Consumers whose coordinator has failed, that close, or whose application does not poll.

use super::{seconds, when};
use crate::cluster::{Cluster, SECOND, is_at, processed};
use crate::measured::Results;
use partitura_engine::base::{ErrorCode, Micros, NodeId, PartitionId};
use partitura_engine::observe::PartitionView;
use partitura_engine::setup::Setup;
use partitura_engine::sim::Command;
use partitura_engine::trace::{EpochWhy, Event, Fact};
use partitura_engine::wire::Api;
use serde_json::{Value, json};

/// A cluster at a given time whose coordinator leads no partition of the topic. Consumers can then continue to read
/// when the coordinator dies.
fn with_free_coordinator(setup: &Setup, at: Micros) -> Result<Cluster, String> {
    let mut cluster = Cluster::new(setup);
    cluster.run_until(5 * SECOND);
    let coordinator = cluster.coordinator().ok_or("a coordinator")?;
    for (partition, state) in (0..).zip(cluster.view().partitions) {
        let mut replicas = state.replicas;
        if replicas.first() == Some(&coordinator) {
            replicas.rotate_left(1);
            cluster.world.command(&Command::Reassign { partition, replicas });
        }
    }
    cluster.run_until(6 * SECOND);
    cluster.act("elect:preferred")?;
    cluster.run_until(at);
    let leads = |partition: &PartitionView| partition.leader == Some(coordinator);
    if cluster.coordinator() != Some(coordinator) || cluster.view().partitions.iter().any(leads) {
        return Err("a coordinator that leads nothing else".to_owned());
    }
    Ok(cluster)
}

fn crash_coordinator(cluster: &mut Cluster) -> Result<(), String> {
    let coordinator = cluster.coordinator().ok_or("a coordinator")?;
    cluster.act(&format!("crash:{coordinator}"))
}

/// The first partition that the consumer owns.
fn owned_by(cluster: &Cluster, number: u8) -> Result<u16, String> {
    let view = cluster.view();
    let consumer = view
        .consumers
        .iter()
        .find(|consumer| consumer.node == NodeId::Consumer(number));
    let owned = consumer.and_then(|consumer| consumer.owned.first());
    owned
        .map(|owned| owned.partition)
        .ok_or_else(|| format!("a partition of consumer {number}"))
}

/// `says` returns whether the consumer has sent such a request, `hears` whether it has received such a response.
fn says(event: &Event, number: u8, api: Api) -> bool {
    matches!(event.fact, Fact::Sent(sent) if is_at(event, number) && sent.api == api && !sent.response)
}

fn hears(event: &Event, number: u8, api: Api) -> bool {
    matches!(event.fact, Fact::Sent(sent) if sent.response
        && sent.to == NodeId::Consumer(number) && sent.api == api && sent.error == ErrorCode::None)
}

/// Whether the consumer leaves its group. With the consumer protocol, only the coordinator's answer tells that from
/// another heartbeat.
fn leaves(event: &Event, number: u8) -> bool {
    says(event, number, Api::LeaveGroup)
        || matches!(event.fact, Fact::GroupEpochBumped { why, .. } if why == EpochWhy::MemberLeft)
}

fn reads(event: &Event, number: u8, partition: u16) -> bool {
    is_at(event, number) && processed(event).is_some_and(|(id, _)| id.index == partition)
}

pub(super) fn close(recording: &Value, setup: &Setup, results: &mut Results) -> Result<(), String> {
    let mut setup = setup.clone();
    let crash = when(recording, "crash:the coordinator")?;
    let stop = when(recording, "stop:c1")?;
    if recording["id"].as_str().is_some_and(|id| id.contains("short-timeout")) {
        setup.groups[0].consumer.close_timeout_us = 5 * SECOND;
    }
    let mut cluster = with_free_coordinator(&setup, crash)?;
    crash_coordinator(&mut cluster)?;
    cluster.run_until(stop);
    let partition = owned_by(&cluster, 1)?;
    cluster.act("stop:c1")?;
    cluster.run_until(stop + 90 * SECOND);

    let closed = cluster.first(stop, |event| is_at(event, 1) && event.fact == Fact::ConsumerClosed);
    results.number("close_takes_s", closed.map(|at| seconds(at - stop)));
    let commits = cluster
        .first(stop, |event| hears(event, 1, Api::OffsetCommit))
        .is_some();
    results.flag("c1_commits_its_position", commits);
    results.flag(
        "c1_leaves_the_group",
        cluster.first(stop, |event| leaves(event, 1)).is_some(),
    );
    let read = cluster.first(stop, |event| reads(event, 2, partition));
    results.number(
        "other_member_reads_c1s_partition_s_after_crash",
        read.map(|at| seconds(at - crash)),
    );
    results.number("processed_again", Some(cluster.processed_again() as f64));
    Ok(())
}

/// The time in seconds until `commitSync()` threw, and whether later polls returned all records written meanwhile.
fn commit_in_vain(setup: &Setup, crash: Micros) -> Result<(Option<f64>, bool), String> {
    let mut cluster = with_free_coordinator(setup, crash)?;
    crash_coordinator(&mut cluster)?;
    // No new records can be read until the dead broker has left the ISR. Only then does the
    // application have offsets to commit.
    let give_up = crash + 15 * SECOND + setup.groups[0].consumer.default_api_timeout_us;
    let throws = |event: &Event| matches!(event.fact, Fact::CommitTimedOut { .. });
    let thrown = loop {
        match cluster.first(crash, throws) {
            Some(thrown) => break thrown,
            None if cluster.world.now() > give_up => return Ok((None, false)),
            None => cluster.run_until(cluster.world.now() + SECOND / 10),
        }
    };
    // The application calls `commitSync()` after it has processed the records of the last poll.
    let before = cluster.since(0).take_while(|event| event.at < thrown);
    let called = before
        .filter(|event| processed(event).is_some())
        .last()
        .map(|event| event.at);
    let leaders = cluster.view().replicas.into_iter().filter(|replica| replica.is_leader);
    let written: u64 = leaders.map(|leader| leader.high_watermark.0).sum();
    // A poll returns records that are already fetched, and this application commits after each poll.
    cluster.run_until(thrown + 3 * setup.groups[0].consumer.default_api_timeout_us);
    let read = cluster.since(0).filter(|event| processed(event).is_some()).count() as u64;
    Ok((called.map(|called| seconds(thrown - called)), read >= written))
}

pub(super) fn commit_sync(recording: &Value, setup: &Setup, results: &mut Results) -> Result<(), String> {
    let mut setup = setup.clone();
    let crash = when(recording, "crash:the coordinator")?;
    setup.broker.groups.offsets_topic_replication_factor = 1;
    setup.groups[0].consumer.auto_commit = false;
    setup.groups[0].consumer.max_poll_records = 10_000; // one poll stands for many
    let (took, _) = commit_in_vain(&setup, crash)?;
    results.exception("commit_sync_throws", took.map(|_| "TimeoutException"));
    results.number("commit_sync_takes_s", took);
    setup.groups[0].consumer.default_api_timeout_us = 5 * SECOND;
    let (took, has_read_on) = commit_in_vain(&setup, crash)?;
    results.number("commit_sync_5_s_takes_s", took);
    let polled = if has_read_on {
        "all that were written meanwhile"
    } else {
        "not all"
    };
    results.value("records_polled_afterwards", &json!(polled));
    Ok(())
}

/// A member with `enable.auto.commit`, whose coordinator never comes back.
pub(super) fn reads_without_coordinator(recording: &Value, setup: &Setup, results: &mut Results) -> Result<(), String> {
    let mut setup = setup.clone();
    let crash = when(recording, "crash:the coordinator")?;
    let stop = when(recording, "stop:c1")?;
    setup.broker.groups.offsets_topic_replication_factor = 1;
    let mut cluster = with_free_coordinator(&setup, crash)?;
    crash_coordinator(&mut cluster)?;
    cluster.run_until(stop);
    cluster.act("stop:c1")?;
    cluster.run_until(stop + 2 * setup.groups[0].consumer.close_timeout_us);
    // Until the dead broker has left the ISR, no new record can be read.
    let windows = (1..).map(|tens| stop - tens * 10 * SECOND);
    for from in windows.take_while(|from| *from >= crash + 11 * SECOND) {
        let events = cluster.since(from).take_while(|event| event.at < from + 10 * SECOND);
        results.number(
            "records_read_in_each_10_s",
            Some(events.filter_map(processed).count() as f64),
        );
    }
    let closed = cluster.first(stop, |event| is_at(event, 1) && event.fact == Fact::ConsumerClosed);
    results.number("close_takes_s", closed.map(|at| seconds(at - stop)));
    let thrown = cluster.first(crash, |event| matches!(event.fact, Fact::CommitTimedOut { .. }));
    results.exception("exception", thrown.map(|_| "TimeoutException"));
    Ok(())
}

pub(super) fn auto_commit(recording: &Value, setup: &Setup, results: &mut Results) -> Result<(), String> {
    if recording["id"]
        .as_str()
        .is_some_and(|id| id.contains("before-rebalance"))
    {
        return commits_before_rebalance(recording, setup, results);
    }
    let joins = when(recording, "consumers:3")?;
    let mut cluster = Cluster::new(setup);
    cluster.run_until(joins);
    cluster.act("consumers:3")?;
    cluster.run_until(joins + 15 * SECOND);
    let commits = |event: &Event| matches!(event.fact, Fact::AutoCommitted { .. });
    let first_of = |number: u8, from, is_it: &dyn Fn(&Event) -> bool| {
        cluster.first(from, |event| is_at(event, number) && is_it(event))
    };
    let revoked = |event: &Event| matches!(event.fact, Fact::PartitionRevoked { .. });
    let before = (1..=2).all(|number| {
        let commit = first_of(number, joins, &commits);
        let end = first_of(number, joins, &revoked);
        commit.zip(end).is_some_and(|(commit, end)| commit <= end)
    });
    results.flag("commit_before_revoking", before);
    for number in 1..=2 {
        let end = first_of(number, joins, &revoked).unwrap_or(0);
        let own = cluster
            .since(joins)
            .filter(|event| is_at(event, number) && commits(event));
        let last = own.take_while(|event| event.at <= end).last().map(|event| event.at);
        let waited = last
            .zip(first_of(number, end + 1, &commits))
            .map(|(from, next)| seconds(next - from));
        results.number("next_commit_s_after_the_one_before_revoking", waited);
    }
    let assigned = |event: &Event| matches!(event.fact, Fact::PartitionAssigned { .. });
    for number in 1..=3 {
        let assigned = first_of(number, joins, &assigned);
        let next = assigned.and_then(|from| first_of(number, from + 1, &commits));
        let waited = assigned.zip(next).map(|(from, next)| seconds(next - from));
        results.number("next_commit_s_after_assignment", waited);
    }
    Ok(())
}

fn commits_before_rebalance(recording: &Value, setup: &Setup, results: &mut Results) -> Result<(), String> {
    let stall = when(recording, "stall:c1")?;
    let join = when(recording, "consumers:3")?;
    let crash = when(recording, "crash:the coordinator")?;
    let mut cluster = with_free_coordinator(setup, stall)?;
    for consumer in 1..=2 {
        cluster.act(&format!("stall:c{consumer}"))?;
    }
    cluster.run_until(join);
    cluster.act("consumers:3")?;
    cluster.run_until(crash);
    crash_coordinator(&mut cluster)?;
    for consumer in 1..=2 {
        cluster.run_until(stall + (2 + consumer) * SECOND);
        cluster.act(&format!("go-on:c{consumer}"))?;
    }
    cluster.run_until(crash + 30 * SECOND);
    let reads = cluster.first(crash, |event| is_at(event, 3) && processed(event).is_some());
    results.number(
        "third_member_reads_s_after_the_crash",
        reads.map(|at| seconds(at - crash)),
    );
    results.number("processed_again", Some(cluster.processed_again() as f64));
    Ok(())
}

pub(super) fn reset_none(recording: &Value, setup: &Setup, results: &mut Results) -> Result<(), String> {
    let mut setup = setup.clone();
    setup.groups[0].consumers_start_us = when(recording, "start:c1")?;
    setup.groups[0].application.closes_on_exception = false;
    let mut cluster = Cluster::new(&setup);
    cluster.run_until(setup.groups[0].consumers_start_us + 10 * SECOND);
    let throws = |event: &Event| matches!(event.fact, Fact::NoOffsetForPartition { .. });
    let thrown = cluster.first(0, throws);
    results.exception("poll_throws", thrown.map(|_| "NoOffsetForPartitionException"));
    let close = thrown.unwrap_or(0) + 22 * SECOND;
    cluster.run_until(close);
    let stays = cluster.view().group.members == 1;
    results.number(
        "still_a_member_while_the_application_does_nothing_s",
        stays.then(|| seconds(close - thrown.unwrap_or(0))),
    );
    cluster.act("stop:c1")?;
    cluster.run_until(close + 5 * SECOND);
    let left = cluster.first(close, |event| leaves(event, 1));
    results.number("leaves_s_after_close", left.map(|at| seconds(at - close)));
    Ok(())
}

pub(super) fn poll_expiry(recording: &Value, setup: &Setup, results: &mut Results) -> Result<(), String> {
    let stall = when(recording, "stall:c1")?;
    // The session counts from the last heartbeat, and the recording does not say where in the interval between two
    // heartbeats the application stopped. So this is the middle one of three starts across the interval.
    let mut runs = Vec::new();
    for start_s in [0, 2, 4] {
        let mut setup = setup.clone();
        setup.groups[0].consumers_start_us = start_s * SECOND;
        runs.push(after_last_poll(&setup, stall)?);
    }
    runs.sort_unstable();
    let (moved_us, again) = runs[1];
    results.number(
        "other_member_has_the_partition_s_after_the_last_poll",
        moved_us.map(seconds),
    );
    results.number("processed_again", Some(again as f64));
    Ok(())
}

/// The time from the last poll of consumer 1 until consumer 2 has its partition, and the records that it repeats.
fn after_last_poll(setup: &Setup, stall: Micros) -> Result<(Option<Micros>, usize), String> {
    let mut cluster = Cluster::new(setup);
    cluster.run_until(stall);
    let partition = owned_by(&cluster, 1)?;
    cluster.act("stall:c1")?;
    cluster.run_until(stall + 70 * SECOND);
    let mut polls = cluster
        .since(0)
        .filter(|event| is_at(event, 1) && matches!(event.fact, Fact::Polled { .. }));
    let last_poll = polls.next_back().map(|event| event.at);
    let moves = |event: &Event| match event.fact {
        Fact::PartitionAssigned {
            partition: PartitionId { index, .. },
            ..
        } => is_at(event, 2) && index == partition,
        _ => false,
    };
    let moved = cluster.first(stall, moves);
    let moved_us = last_poll.zip(moved).map(|(poll, moved)| moved.saturating_sub(poll));
    Ok((moved_us, cluster.processed_again()))
}
