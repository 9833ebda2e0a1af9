//! A source log and its remote log at one moment. All offsets are expressed as source offsets, so a record has the same
//! position in both logs.

use super::offsets::{matching_ranges, offset_in, position_in_source};
use partitura_engine::base::{Micros, NodeId, Offset, PartitionId, System};
use partitura_engine::command::Region;
use partitura_engine::log::Log;
use partitura_engine::sim::{Focus, MirroringCounts, World};
use partitura_engine::trace::{Event, Fact};
use std::ops::Range;

/// The search for the last fetch of MirrorMaker reads at most this many events.
const MAX_EVENTS: usize = 20_000;
/// The maximum number of processed offset ranges shown for a group in one log.
const MAX_STRETCHES: usize = 3;

/// One partition of a region's topic, and the same partition of its remote topic in the other region.
pub(super) struct LogPair<'w> {
    pub(super) source: RegionLog<'w>,
    pub(super) remote: RegionLog<'w>,
    pub(super) partition: u16,
    /// The mirroring metrics of the whole topic, over all partitions.
    pub(super) metrics: MirroringCounts,
    /// The offsets that MirrorMaker fetched last, and how long ago those records left the source.
    pub(super) fetched: Option<(Range<Offset>, Micros)>,
    /// Whether MirrorMaker runs in the target region, or `None` if that region has no MirrorMaker.
    pub(super) mirror_runs: Option<bool>,
}

/// The source log or the remote log of a mirrored partition, with the progress of its region's group.
pub(super) struct RegionLog<'w> {
    pub(super) region: Region,
    pub(super) topic: Focus<'w>,
    pub(super) log: &'w Log,
    pub(super) is_down: bool,
    /// The range of records that the log has, as source offsets.
    pub(super) stored: Range<Offset>,
    /// The position at which the region's group reads or would continue, as a source offset.
    pub(super) group_at: Option<Offset>,
    /// Whether a consumer of the region reads the log.
    pub(super) is_read: bool,
    /// The last ranges that the region's group has processed, as source offsets in ascending order.
    pub(super) processed: Vec<Range<Offset>>,
}

/// Whether all brokers of the region are down.
pub(super) fn is_down(world: &World) -> bool {
    !world.cluster_brokers().any(|broker| world.is_alive(broker.into()))
}

/// Whether the process of at least one of the group's consumers is alive.
pub(super) fn has_running_consumer(topic: Focus) -> bool {
    topic
        .own_apps()
        .any(|(number, _)| topic.is_alive(NodeId::Consumer(number)))
}

impl<'w> LogPair<'w> {
    /// Returns the source and remote logs for the records produced in `region`, or `None` until both topics exist.
    /// `east` is the run's own world, through which both regions are reached.
    pub(super) fn from_world(east: &'w World, region: Region) -> Option<Self> {
        let target = east.region(region.other())?;
        let source = east.region(region)?.mirrored()?;
        let remote = target.remote_topic()?;
        // Show the first partition with records. The one with the most lag would change with each fetch.
        let logs = source.indexed_leaders_or_longest();
        let logs =
            logs.filter_map(|(index, source)| Some((index, (source.log(), remote.leader_or_longest(index)?.log()))));
        // `false` sorts first, so this falls back to the first partition if all are empty.
        let (partition, (source_log, remote_log)) = logs.min_by_key(|(_, (source, _))| source.end() == 0)?;
        // The two logs are drawn in line, so the offsets of the remote log are mapped to those of the source.
        let in_source = |offset| position_in_source(source_log, remote_log, offset);
        let mirror_runs = target.mirror().map(|_| target.is_alive(NodeId::System(System::Mirror)));
        Some(Self {
            source: RegionLog::new(region, source, partition, source_log, |offset| offset)?,
            remote: RegionLog::new(region.other(), remote, partition, remote_log, in_source)?,
            partition,
            metrics: east.mirrored_from(region)?,
            fetched: last_fetch(source.world(), source.topic_id()?.partition_at(partition)),
            mirror_runs,
        })
    }

    /// Returns the remote offset of the record at a source offset, or `None` if it is not mirrored.
    pub(super) fn remote_offset(&self, offset: Offset) -> Option<Offset> {
        let remote = &self.remote;
        if !remote.stored.contains(&offset) {
            return None;
        }
        // Only markers, aborted records and duplicates change a record's distance from the end.
        let expected = remote.log.end().saturating_sub((remote.stored.end - offset).offsets());
        offset_in(remote.log, expected, self.source.log, offset)
    }

    /// The source offsets that are not replicated to the remote log yet.
    pub(super) fn tail(&self) -> Range<Offset> {
        let end = self.source.stored.end;
        // MirrorMaker never copies transaction markers, so a trailing marker does not count.
        if self.metrics.not_mirrored == 0 {
            end..end
        } else {
            self.remote.stored.end..end
        }
    }

    /// The offset ranges that the group has processed in both regions.
    pub(super) fn repeats(&self) -> Vec<Range<Offset>> {
        let overlaps = |own: &Range<Offset>| {
            let start = own.start;
            let end = own.end;
            let others = self.remote.processed.iter();
            others.map(move |other| start.max(other.start)..end.min(other.end))
        };
        let common = self.source.processed.iter().flat_map(overlaps);
        common
            .filter(|stretch| !stretch.is_empty() && self.metrics.processed_twice > 0)
            .collect()
    }

    /// Returns the group's offset in the source, and where it would continue or has continued in the remote log, both
    /// as source offsets. Returns `None` without a translated offset, and while both regions read.
    pub(super) fn translation(&self) -> Option<(Offset, Offset)> {
        if !self.source.topic.setup().systems.regions.syncs_group_offsets {
            return None;
        }
        let last_processed = self.remote.processed.last();
        let translated = match (self.remote.is_read, self.source.is_read) {
            (true, true) => None,
            // The group has moved, and began to process at the translated offset.
            (true, false) => last_processed.map(|stretch| stretch.start).or(self.remote.group_at),
            // The group does not read the remote log. Its offset there is a translation, unless it is the end of what
            // the group has processed there earlier. Then it is the group's own commit.
            (false, _) => self
                .remote
                .group_at
                .filter(|offset| last_processed.is_none_or(|stretch| stretch.end != *offset)),
        };
        self.source.group_at.zip(translated)
    }
}

impl<'w> RegionLog<'w> {
    /// Reads a log and the progress of its region's group. `to_source` maps an offset of this log to a source offset.
    fn new(
        region: Region,
        topic: Focus<'w>,
        index: u16,
        log: &'w Log,
        to_source: impl Fn(Offset) -> Offset,
    ) -> Option<Self> {
        let partition = topic.topic_id()?.partition_at(index);
        let committed = topic.committed_offset(topic.group().name(), partition).flatten();
        let view = has_running_consumer(topic).then(|| topic.view());
        let position = view.and_then(|view| view.partitions.get(usize::from(index))?.progress.position);
        let offsets = log.start()..log.end();
        let group_offset = position.or(committed);
        // Find the ranges that the group has processed. Its offset is only a hint for where to probe, so any will do if
        // it has none.
        let processed = matching_ranges(&offsets, group_offset.unwrap_or(Offset::ZERO), |offset| {
            topic.has_handled(partition, offset)
        });
        let latest = &processed[processed.len().saturating_sub(MAX_STRETCHES)..];
        let to_source_range = |stretch: &Range<Offset>| to_source(stretch.start)..to_source(stretch.end);
        Some(Self {
            region,
            topic,
            log,
            is_down: is_down(topic.world()),
            stored: to_source_range(&offsets),
            // A lost region's coordinator does not respond, so fall back to the end of the last processed range.
            group_at: group_offset
                .or(latest.last().map(|stretch| stretch.end))
                .map(&to_source),
            is_read: position.is_some(),
            processed: latest.iter().map(to_source_range).collect(),
        })
    }
}

/// Returns the offsets in the last fetch response to MirrorMaker, and the age of that response. Returns `None` unless
/// it is for `partition` alone, because a response for several partitions has no count for each.
fn last_fetch(world: &World, partition: PartitionId) -> Option<(Range<Offset>, Micros)> {
    let answer = |event: &Event| match event.fact {
        Fact::Sent(sent) if sent.to == NodeId::System(System::Link) && sent.records > 0 => Some((sent, event.at)),
        _ => None,
    };
    let (sent, at_us) = world.trace().since(0).rev().take(MAX_EVENTS).find_map(answer)?;
    let offsets = sent.offset..sent.offset + u64::from(sent.records);
    (sent.partition == Some(partition) && sent.more == 0).then(|| (offsets, world.now().saturating_sub(at_us)))
}
