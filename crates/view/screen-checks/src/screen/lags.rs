//! Recounts the lag of each partition from its logs, and holds the report, the alert, the timeline, the headline and the
//! picture against that.

use super::compare::{Comparison, flow_hotspots, number_before};
use super::events::EventCounts;
use super::logs::{owners, positions};
use super::report::Report;
use partitura_engine::base::{Offset, PartitionId};
use partitura_engine::log::Log;
use partitura_engine::server::broker::Replica;
use partitura_engine::sim::{AlertMetric, Focus};
use partitura_engine::wire::PartitionState;
use partitura_run::derived::symptom::SymptomKind;
use partitura_run::playback::Playback;
use partitura_scene::shown::ShownRun;
use partitura_scene::timeline::scene::TimelineScene;
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

/// The lag of the shown group in one partition.
struct Recount {
    /// The offsets from the committed one to the high watermark.
    committed_lag: u64,
    /// The records that wait. Workers may have finished any of those that their consumer holds.
    waiting: RangeInclusive<u64>,
}

/// Counts the records that wait in all partitions of the shown topic. `None` while it is not clear where the group stands.
pub(crate) fn recount_waiting(focus: Focus, events: &EventCounts) -> Option<RangeInclusive<u64>> {
    let mut partitions = focus.authoritative_image().partitions_of(focus.topic_id()?);
    partitions.try_fold(0..=0, |sum, (id, state)| {
        let waiting = Comparison::default().recount(focus, id, state, events)?.waiting;
        Some(sum.start() + waiting.start()..=sum.end() + waiting.end())
    })
}

impl Comparison {
    /// Compares each surface that shows a lag. A partition is left out while it is not clear where the group stands.
    pub(super) fn lags(&mut self, playback: &Playback, shown: &ShownRun, report: &Report, events: &EventCounts) {
        let focus = playback.run().focus();
        let partitions = focus
            .topic_id()
            .into_iter()
            .flat_map(|topic| focus.authoritative_image().partitions_of(topic));
        let recounts = Vec::from_iter(partitions.map(|(id, state)| self.recount(focus, id, state, events)));

        let hotspots = flow_hotspots(playback, shown);
        for (index, recount) in recounts.iter().enumerate() {
            let Some(recount) = recount else { continue };
            // The report of a mirrored topic is about its source.
            if std::ptr::eq(focus.origin().world(), focus.world()) {
                let lag = report.lags.get(index).copied().flatten().unwrap_or(u64::MAX);
                self.equal("lag: report", lag, recount.committed_lag);
            }
            let lane = hotspots.iter().find(|hotspot| hotspot.id == format!("lane-{index}"));
            if let Some(waiting) = lane
                .and_then(|lane| lane.value)
                .filter(|_| focus.topic().share_groups.is_empty())
            {
                self.within("lag: picture", waiting, recount.waiting.clone());
            }
            for symptom in shown.symptoms.all_of_partition(index as u16) {
                if [SymptomKind::LagGrows, SymptomKind::LagStays, SymptomKind::LagDrains].contains(&symptom.kind) {
                    self.within(
                        "lag: headline",
                        number_before(" record", &symptom.sentence),
                        recount.waiting.clone(),
                    );
                    let is_growing = focus
                        .waits()
                        .is_some_and(|waits| waits.growing.iter().any(|(other, _)| usize::from(*other) == index));
                    self.equal(
                        "lag: trend in the report",
                        is_growing.into(),
                        (symptom.kind == SymptomKind::LagGrows).into(),
                    );
                }
            }
        }

        let Some(lags) = recounts
            .iter()
            .map(|recount| Some(recount.as_ref()?.committed_lag))
            .collect::<Option<Vec<u64>>>()
        else {
            return;
        };
        if let Some(lag) = TimelineScene::from_playback(playback).lag {
            self.cover("lag: deleted topic", focus.is_deleted());
            self.equal("lag: timeline", lag, lags.iter().sum());
        }
        // The alert also covers other groups, other topics and retry topics.
        let highest = lags.into_iter().max().unwrap_or(0);
        let is_alone = focus.setup().groups.len() == 1
            && focus.setup().topics.len() == 1
            && focus.group().application.tiers() == 0;
        self.within(
            "lag: alert",
            focus.metric(AlertMetric::Lag),
            highest..=if is_alone { highest } else { u64::MAX },
        );
    }

    /// Reads a partition's log record by record.
    fn recount(
        &mut self,
        focus: Focus,
        id: PartitionId,
        state: &PartitionState,
        events: &EventCounts,
    ) -> Option<Recount> {
        let group = focus.group();
        let (log, end, has_leader) = readable(focus, id, state)?;
        let committed = match focus.group_named(group.name()) {
            Some((_, coordinator)) => coordinator.offset_and_metadata(id).map(|commit| commit.offset),
            None if focus.view().group.state == "Dead" && focus.own_apps().next().is_none() => None,
            None => return None,
        };
        let reset = events.resets.get(&id).copied().unwrap_or(log.start());
        let resumes_at = committed.unwrap_or(reset.max(log.start()));
        let next = match positions(focus, group.name(), id)[..] {
            [] | [None] => resumes_at,
            [Some(position)] => position,
            _ => return None,
        };

        let entries = log.entries_from(log.start());
        let delivered = entries.filter(|entry| !(group.reads_committed() && log.is_aborted(entry)));
        let offsets = delivered.flat_map(|entry| entry.records().map(|(offset, _)| offset));
        let waiting = offsets
            .filter(|offset| (next.max(log.start())..end).contains(offset))
            .count() as u64;

        let has_lag = resumes_at < end;
        self.cover("lag: no leader", has_lag && !has_leader);
        self.cover(
            "lag: transactions",
            has_lag
                && log
                    .producers()
                    .iter()
                    .any(|(_, state)| state.coordinator_epoch.is_some()),
        );
        self.cover(
            "lag: compaction",
            has_lag && log.may_have_removed(next.max(log.start())),
        );
        self.cover("lag: retention", resumes_at < log.start());
        self.cover(
            "lag: deleted commits",
            committed.is_none() && focus.reads().processed > 0 && focus.own_apps().next().is_none(),
        );
        // A consumer also processes what it has fetched before the log removed it.
        let removed = removed_after_fetch(focus, id, log);
        self.cover("lag: removed after the fetch", removed > 0);
        let waiting = waiting + removed;
        let has_workers = focus.consumer_apps_of(group.name()).any(|(_, app)| app.has_workers());
        Some(Recount {
            committed_lag: end.since(resumes_at).offsets(),
            waiting: if has_workers { 0..=waiting } else { waiting..=waiting },
        })
    }
}

/// Counts the records that a consumer of the shown group has fetched and not finished, and that `log` has removed since.
/// Each record is looked up by its offset, so gaps and markers do not count.
pub(crate) fn removed_after_fetch(focus: Focus, id: PartitionId, log: &Log) -> u64 {
    let owners = owners(focus, focus.group().name(), id).into_iter();
    let apps = owners.filter_map(|(number, _)| focus.consumer_app(number));
    let held = apps.flat_map(|app| app.held_batches(id));
    let offsets = held.flat_map(|(entry, unfinished)| {
        let offsets = entry.records().map(|(offset, _)| offset);
        offsets.filter(move |offset| unfinished.contains(offset))
    });
    let removed =
        offsets.filter(|offset| log.may_have_removed(*offset) && log.records_in(*offset..*offset + 1, false) == 0);
    BTreeSet::from_iter(removed).len() as u64
}

/// Returns the partition's log, its high watermark, and whether a leader has them. Without a leader, the replicas must
/// agree on the log.
fn readable<'w>(focus: Focus<'w>, id: PartitionId, state: &PartitionState) -> Option<(&'w Log, Offset, bool)> {
    let world = focus.world();
    if let Some(leader) = state.leader.filter(|leader| world.is_alive((*leader).into())) {
        let replica = world.replica_at(leader, id)?;
        let leads = replica.is_leader() && replica.leader_epoch == state.leader_epoch;
        return leads.then_some((&replica.log, replica.high_watermark, true));
    }
    let replicas = Vec::from_iter(state.replicas.iter().filter_map(|broker| world.replica_at(*broker, id)));
    let extent = |replica: &Replica| {
        (
            replica.log.start(),
            replica.log.end(),
            replica.log.latest_epoch(),
            replica.log.records(),
        )
    };
    let first = replicas.first()?;
    let end = replicas.iter().map(|replica| replica.high_watermark).max()?;
    replicas
        .iter()
        .all(|replica| extent(replica) == extent(first))
        .then_some((&first.log, end, false))
}
