//! One broker's machine: its memory above its disk, and a lane for each of its replicas.

use super::blocks::{BlockState, LARGEST, RecordBlock};
use super::level::DiskLevel;
use crate::process::ProcessStatus;
use crate::shown::ShownRun;
use partitura_draw::symbols::Stack;
use partitura_draw::{Point, Rect};
use partitura_engine::base::{BrokerId, Offset};
use partitura_engine::observe::{BrokerView, PartitionView};
use partitura_engine::server::broker::Replica;
use partitura_engine::sim::{Focus, ProcessState};

/// A broker, and what it stores.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Machine {
    pub(super) broker: BrokerId,
    /// The display name, such as `Broker 2`.
    pub(super) name: String,
    /// The state of the broker's process.
    pub(super) status: ProcessStatus,
    /// The state of the broker's process as text, as in the view *Brokers*: `cut off, fenced`.
    pub(super) state: String,
    /// The fill level of the disk; `None` if the disk has no size limit.
    pub(super) level: Option<DiskLevel>,
    pub(super) layout: MachineLayout,
    /// A lane for each of the broker's replicas of the topic, then one for all other topics.
    pub(super) lanes: Vec<ReplicaLane>,
    /// How records get from the page cache to the disk; `None` if nothing is being written or the memory is not drawn.
    pub(super) flush_mode: Option<FlushMode>,
}

/// The bounds of a machine's frame, memory and disk.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) struct MachineLayout {
    /// The whole machine. Its name is at the top.
    pub(super) frame: Rect,
    /// The page cache, if it is drawn. Without it, all records are drawn on the disk.
    pub(super) memory: Option<Rect>,
    pub(super) disk: Rect,
}

/// How records reach the disk.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) enum FlushMode {
    /// Each write is flushed.
    Flushed,
    /// The operating system writes the records back later. The value is the time left as a fraction of the longest
    /// delay, from 1 down to 0.
    WrittenBack(f64),
}

/// The role of a replica in its partition.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ReplicaRole {
    Leader,
    /// The replica follows, or its broker is down.
    Follower,
    /// The broker is running, but the replica is not in the ISR: it is new, or was offline.
    CatchingUp,
}

/// The lane of one replica. A partition's lane has the same position in every machine.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct ReplicaLane {
    /// The partition; `None` for the lane of all other topics, in which each replica is one block.
    pub(super) partition: Option<u16>,
    pub(super) role: ReplicaRole,
    /// The lane's bounds on the disk. The label is drawn below them.
    pub(super) rect: Rect,
    /// The replica's records, oldest first.
    pub(super) blocks: Vec<RecordBlock>,
    /// The number of the replica's records that are on disk, in memory only, and lost in the ongoing power cut.
    pub(super) records: [u64; 3],
}

/// The scale that all machines of a picture share: the number of lanes and the block size.
pub(super) struct MachineScale {
    pub(super) lanes: usize,
    pub(super) records_per_block: u64,
    pub(super) stack: Stack,
}

/// Returns four offsets of a replica: the log start, the end of what is on disk, the log end, and the log end before a
/// power cut whose loss is drawn. Unless the picture draws the page cache (`has_memory`), all records count as on disk.
pub(super) fn log_boundaries(focus: Focus, broker: &BrokerView, replica: &Replica, has_memory: bool) -> [Offset; 4] {
    let log = replica.log();
    // The records that a power cut has truncated stay in the picture while the power is off. If records are lost for
    // good, they stay until new ones take their offsets.
    let is_still_off = |at_us| broker.process == ProcessState::PoweredOff && at_us == broker.process_since_us;
    let is_lost_for_good = |to| to == log.end() && focus.ledger().outcomes.lost > 0;
    let truncation = replica
        .truncation()
        .filter(|truncation| has_memory && (is_still_off(truncation.at_us) || is_lost_for_good(truncation.to)));
    let on_disk = if has_memory {
        log.on_disk(focus.now())
    } else {
        log.end()
    };
    [
        log.start(),
        on_disk.max(log.start()),
        log.end(),
        log.end() + truncation.map_or(0, |truncation| truncation.records),
    ]
}

/// Returns a broker's replica of a partition of the shown topic.
pub(super) fn replica_of<'w>(focus: &'w Focus, broker: BrokerId, partition: u16) -> Option<&'w Replica> {
    focus
        .broker_of(broker)?
        .replica(focus.topic_id()?.partition_at(partition))
}

impl MachineLayout {
    /// The height of a machine's header. `FOOT` is the height of a lane's label.
    pub(super) const HEAD: f64 = 26.0;
    const FOOT: f64 = 22.0;

    /// Divides `frame` below its header between the disk and, with `has_memory`, the memory above it.
    pub(super) fn new(frame: Rect, has_memory: bool) -> Self {
        let pad = (frame.w * 0.04).clamp(3.0, 12.0);
        let inner = Rect::new(
            frame.x + pad,
            frame.y + Self::HEAD,
            frame.w - 2.0 * pad,
            frame.h - Self::HEAD - pad,
        );
        if !has_memory {
            return Self {
                frame,
                memory: None,
                disk: inner,
            };
        }
        let gap = (inner.h * 0.11).clamp(16.0, 44.0);
        // The memory holds half as many blocks as the disk, so it gets a third of the height that is left without the
        // paddings of the lanes: 8 pixels in the memory, and 6 on the disk.
        let memory_height = ((inner.h - gap - Self::FOOT - 14.0) / 3.0).max(0.0) + 8.0;
        Self {
            frame,
            memory: Some(Rect {
                h: memory_height,
                ..inner
            }),
            disk: Rect::new(
                inner.x,
                inner.y + memory_height + gap,
                inner.w,
                inner.h - memory_height - gap,
            ),
        }
    }

    /// Returns the bounds of lane `index` on the disk and, if the memory is drawn, in the memory.
    pub(super) fn lane(&self, index: usize, lanes: usize) -> (Rect, Option<Rect>) {
        // The lanes share the width of the disk, within a margin of 3 pixels. `FOOT` is left free for their labels.
        let pitch = (self.disk.w - 6.0) / lanes as f64;
        let gap = (pitch * 0.06).min(3.0);
        let x = self.disk.x + 3.0 + index as f64 * pitch + gap;
        let lane_width = pitch - 2.0 * gap;
        let top_padding = if self.memory.is_some() {
            6.0
        } else {
            (self.disk.h * 0.06).max(10.0)
        };
        let on_disk = Rect::new(
            x,
            self.disk.y + top_padding,
            lane_width,
            self.disk.h - top_padding - Self::FOOT,
        );
        (
            on_disk,
            self.memory
                .map(|memory| Rect::new(x, memory.y + 4.0, lane_width, memory.h - 8.0)),
        )
    }
}

impl Machine {
    /// Builds a machine with the broker's replicas of `partitions`. If `scale` has an extra lane, that lane shows the
    /// other topics.
    pub(super) fn new(
        (focus, shown): (Focus, &ShownRun),
        broker: &BrokerView,
        partitions: &[PartitionView],
        layout: MachineLayout,
        scale: &MachineScale,
    ) -> Self {
        let hosted = partitions.iter().filter(|row| row.replicas.contains(&broker.id));
        let mut lanes: Vec<_> = hosted
            .clone()
            .map(|row| replica_lane(focus, broker, row, &layout, scale))
            .collect();
        if scale.lanes > partitions.len() {
            lanes.extend(other_topics(focus, broker.id, &layout, scale));
        }

        // Only a picture with the memory shows how records get from there to the disk.
        let flush_mode = if layout.memory.is_some() {
            hosted
                .filter_map(|row| flush_mode(focus, broker, replica_of(&focus, broker.id, row.index)?))
                .reduce(FlushMode::sooner)
        } else {
            None
        };
        let status = ProcessStatus::from_broker(broker, &shown.view);
        let level = DiskLevel::new(focus, broker.id, partitions, layout.disk);
        // If the disk has a size limit and the memory is not drawn, the fill level replaces the blocks.
        if level.is_some() && layout.memory.is_none() {
            lanes.iter_mut().for_each(|lane| lane.blocks.clear());
        }
        Self {
            broker: broker.id,
            name: format!("Broker {}", shown.view.broker_ids.of(broker.id)),
            status,
            state: status.broker_text(broker),
            level,
            flush_mode,
            layout,
            lanes,
        }
    }

    /// Whether the records are shown only as the disk's fill level, without blocks.
    pub(super) fn has_only_level(&self) -> bool {
        self.level.is_some() && self.layout.memory.is_none()
    }

    /// Returns the lane of the broker's replica of `partition`, if it has one.
    pub(super) fn lane(&self, partition: u16) -> Option<&ReplicaLane> {
        self.lanes.iter().find(|lane| lane.partition == Some(partition))
    }
}

impl ReplicaLane {
    /// The midpoint of the lane's top edge.
    pub(super) fn top(&self) -> Point {
        Point::new(self.rect.centre().x, self.rect.y)
    }
}

impl FlushMode {
    fn sooner(self, other: Self) -> Self {
        match (self, other) {
            (Self::WrittenBack(one), Self::WrittenBack(other)) => Self::WrittenBack(one.min(other)),
            _ => Self::Flushed,
        }
    }
}

/// Returns how a replica's records reach the disk; `None` if nothing is being written.
fn flush_mode(focus: Focus, broker: &BrokerView, replica: &Replica) -> Option<FlushMode> {
    let config = &focus.setup().broker;
    // With `flush.messages=1` every write is flushed, so nothing waits for the write-back.
    if config.flush_messages_of(replica.log().config()) == Some(1) {
        return ProcessStatus::from(broker.process).runs().then_some(FlushMode::Flushed);
    }
    let left_us = replica.log().write_back_us(focus.now())? - focus.now();
    // At worst, a dirty page must first expire and then wait for the next write-back. Both settings are in
    // centiseconds.
    let longest_us = f64::from(config.dirty_expire_cs + config.dirty_writeback_cs) * 10_000.0;
    Some(FlushMode::WrittenBack((left_us as f64 / longest_us).min(1.0)))
}

/// Builds the lane of the broker's replica of the partition `row`, with its blocks on the disk and in the memory.
fn replica_lane(
    focus: Focus,
    broker: &BrokerView,
    row: &PartitionView,
    layout: &MachineLayout,
    scale: &MachineScale,
) -> ReplicaLane {
    let (rect, in_memory) = layout.lane(row.index.into(), scale.lanes);
    let replica = replica_of(&focus, broker.id, row.index);
    // The records up to `on_disk` are on the disk, those up to `end` only in the memory, and those up to `lost_end`
    // were lost in a power cut.
    let [start, on_disk, end, lost_end] = replica.map_or([0; 4], |replica| {
        log_boundaries(focus, broker, replica, in_memory.is_some()).map(|offset| offset.0)
    });

    let per_block = scale.records_per_block;
    let first_block = start / per_block;
    // The number after the last block of a log that ends at `offset`. An empty log has no blocks.
    let blocks_end = |offset: u64| {
        if offset > start {
            offset.div_ceil(per_block)
        } else {
            first_block
        }
    };
    // A block is drawn in the memory if any of its records is not on the disk. If all are, no block is.
    let first_in_memory = if on_disk < lost_end {
        on_disk / per_block
    } else {
        blocks_end(end)
    };
    // Each area fills its slots from 0. After a power cut, the blocks in the memory are the lost ones.
    let block = |number: u64| {
        let (area, slot, state) = match in_memory {
            Some(area) if number >= first_in_memory => {
                let state = if lost_end > end {
                    BlockState::Lost
                } else {
                    BlockState::InMemory
                };
                (area, number - first_in_memory, state)
            }
            _ => (rect, number - first_block, BlockState::Stored),
        };
        RecordBlock {
            number,
            rect: scale.stack.within(area).slot(slot),
            state,
            from: None,
        }
    };

    let runs = ProcessStatus::from(broker.process).runs();
    ReplicaLane {
        partition: Some(row.index),
        role: match row.leader {
            Some(leader) if runs && leader == broker.id => ReplicaRole::Leader,
            Some(_) if runs && !row.isr.contains(&broker.id) => ReplicaRole::CatchingUp,
            _ => ReplicaRole::Follower,
        },
        rect,
        blocks: (first_block..blocks_end(lost_end)).map(block).collect(),
        records: [on_disk - start, end - on_disk, lost_end - end],
    }
}

/// Builds the last lane, with a block for each of the broker's replicas of other topics; `None` if it has none.
fn other_topics(focus: Focus, broker: BrokerId, layout: &MachineLayout, scale: &MachineScale) -> Option<ReplicaLane> {
    let partitions = focus.authoritative_image().partitions.iter();
    let others =
        partitions.filter(|(id, state)| Some(id.topic) != focus.topic_id() && state.replicas.contains(&broker));
    let replica_count = others.count() as u64;
    if replica_count == 0 {
        return None;
    }

    let (rect, _) = layout.lane(scale.lanes - 1, scale.lanes);
    // The blocks are sized for at least 20 replicas, so that their size stays the same while there are few.
    let stack = Stack::fitting(rect, replica_count.max(20), LARGEST);
    let block = |number| RecordBlock {
        number,
        rect: stack.slot(number),
        state: BlockState::Stored,
        from: None,
    };
    Some(ReplicaLane {
        partition: None,
        role: ReplicaRole::Follower,
        rect,
        blocks: (0..replica_count).map(block).collect(),
        records: [0; 3],
    })
}
