//! A log and its copy at one moment. All places are offsets of the source, so a record has one place in both logs.

use super::offsets::{place_in_source, stretches};
use partitura_engine::base::{Micros, NodeId, Offset, PartitionId, System};
use partitura_engine::log::Log;
use partitura_engine::sim::{Focus, Mirrored, World};
use partitura_engine::trace::{Event, Fact, Region};
use std::ops::Range;

/// The search for the last fetch of MirrorMaker reads at most this many events.
const MAX_EVENTS: usize = 20_000;
/// The stretches that are shown of what a group has processed in one log.
const MAX_STRETCHES: usize = 3;

/// One partition of a region's topic, and its copy in the other region.
pub(super) struct LogPair<'w> {
    pub(super) source: RegionLog<'w>,
    pub(super) copy: RegionLog<'w>,
    pub(super) partition: u16,
    /// The metrics of all partitions.
    pub(super) metrics: Mirrored,
    /// The records that MirrorMaker has fetched last, and how long ago they left the source.
    pub(super) fetched: Option<(Range<Offset>, Micros)>,
    /// Whether MirrorMaker runs in the region of the copy; `None` if that has none.
    pub(super) mirror_runs: Option<bool>,
}

/// One of the two logs.
pub(super) struct RegionLog<'w> {
    pub(super) region: Region,
    pub(super) topic: Focus<'w>,
    pub(super) log: &'w Log,
    pub(super) is_down: bool,
    /// The places that it has records for.
    pub(super) stored: Range<Offset>,
    /// Where the region's group reads, or would continue.
    pub(super) group_at: Option<Offset>,
    /// Whether a consumer of the region reads it.
    pub(super) is_read: bool,
    /// What the region's group has processed, ascending.
    pub(super) processed: Vec<Range<Offset>>,
}

/// Whether no broker of the region has a process.
pub(super) fn is_down(world: &World) -> bool {
    !world.cluster_brokers().any(|broker| world.is_there(broker.into()))
}

/// Whether a consumer of the group has a process.
pub(super) fn has_running_consumer(topic: Focus) -> bool {
    topic
        .own_apps()
        .any(|(number, _)| topic.is_there(NodeId::Consumer(number)))
}

impl<'w> LogPair<'w> {
    /// The records that were written in that region. `None` until both topics exist.
    pub(super) fn from_world(east: &'w World, region: Region) -> Option<Self> {
        let target = east.region(region.other())?;
        let (source, copy) = (east.region(region)?.mirrored()?, target.mirror_copy()?);
        // The partition that is most behind would change with each fetch. The first one with records stays.
        let logs = source.longest_logs().zip(copy.longest_logs());
        let logs = (0..).zip(logs.map(|(source, copy)| (source.log(), copy.log())));
        let (partition, (source_log, copy_log)) = logs.min_by_key(|(_, (source, _))| source.end() == 0)?;
        let in_source = |offset| place_in_source(source_log, copy_log, offset);
        let mirror_runs = target.mirror().map(|_| target.is_there(NodeId::System(System::Mirror)));
        Some(Self {
            source: RegionLog::new(region, source, partition, source_log, |offset| offset)?,
            copy: RegionLog::new(region.other(), copy, partition, copy_log, in_source)?,
            partition,
            metrics: east.mirrored_from(region)?,
            fetched: last_fetch(source.world(), source.topic_id()?.partition_at(partition)),
            mirror_runs,
        })
    }

    /// The records that the copy does not have.
    pub(super) fn tail(&self) -> Range<Offset> {
        let end = self.source.stored.end;
        // The marker of a transaction is never copied.
        if self.metrics.not_copied == 0 {
            end..end
        } else {
            self.copy.stored.end..end
        }
    }

    /// The stretches that the group has processed in both regions.
    pub(super) fn repeats(&self) -> Vec<Range<Offset>> {
        let with_copy = |own: &Range<Offset>| {
            let (start, end) = (own.start, own.end);
            let others = self.copy.processed.iter();
            others.map(move |other| start.max(other.start)..end.min(other.end))
        };
        let common = self.source.processed.iter().flat_map(with_copy);
        common
            .filter(|stretch| !stretch.is_empty() && self.metrics.processed_twice > 0)
            .collect()
    }

    /// The group's offset in the source, and the place in the copy at which it would continue, or has continued. `None`
    /// without a translated offset, and while both regions read.
    pub(super) fn translation(&self) -> Option<(Offset, Offset)> {
        let own = self.copy.processed.last();
        let translated = match (self.copy.is_read, self.source.is_read) {
            (true, true) => None,
            (true, false) => own.map(|stretch| stretch.start).or(self.copy.group_at),
            (false, _) => self
                .copy
                .group_at
                .filter(|at| own.is_none_or(|stretch| stretch.end != *at)),
        };
        let is_synced = self.source.topic.setup().systems.regions.syncs_group_offsets;
        self.source.group_at.zip(translated).filter(|_| is_synced)
    }
}

impl<'w> RegionLog<'w> {
    /// `place` turns an offset of this log into one of the source.
    fn new(
        region: Region,
        topic: Focus<'w>,
        index: u16,
        log: &'w Log,
        place: impl Fn(Offset) -> Offset,
    ) -> Option<Self> {
        let partition = topic.topic_id()?.partition_at(index);
        let committed = topic.committed_offset(topic.group().name(), partition).flatten();
        let view = has_running_consumer(topic).then(|| topic.view());
        let position = view.and_then(|view| view.partitions.get(usize::from(index))?.position);
        let (offsets, at) = (log.start()..log.end(), position.or(committed));
        let processed = stretches(&offsets, at.unwrap_or(0), |offset| topic.has_handled(partition, offset));
        let latest = &processed[processed.len().saturating_sub(MAX_STRETCHES)..];
        let places = |stretch: &Range<Offset>| place(stretch.start)..place(stretch.end);
        Some(Self {
            region,
            topic,
            log,
            is_down: is_down(topic.world()),
            stored: places(&offsets),
            // The coordinator of a lost region does not answer.
            group_at: at.or(latest.last().map(|stretch| stretch.end)).map(&place),
            is_read: position.is_some(),
            processed: latest.iter().map(places).collect(),
        })
    }
}

/// The records in the last answer to MirrorMaker, and its age. An answer for several partitions does not say how many
/// records each has.
fn last_fetch(world: &World, partition: PartitionId) -> Option<(Range<Offset>, Micros)> {
    let answer = |event: &Event| match event.fact {
        Fact::Sent(sent) if sent.to == NodeId::System(System::Link) && sent.records > 0 => Some((sent, event.at)),
        _ => None,
    };
    let (sent, at_us) = world.trace().since(0).rev().take(MAX_EVENTS).find_map(answer)?;
    let offsets = sent.offset..sent.offset + u64::from(sent.records);
    (sent.partition == Some(partition) && sent.more == 0).then(|| (offsets, world.now().saturating_sub(at_us)))
}
