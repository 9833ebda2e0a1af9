//! The layout of the view *Disks*: the machines in their racks, and the producers above them.

use super::blocks::{BlockState, LARGEST, RecordBlock, records_per_block};
use super::machine::{Machine, MachineLayout, MachineScale, ReplicaRole, log_boundaries, replica_of};
use crate::alerts::{Lamp, lamps_width};
use crate::details::ShownDetails;
use crate::shown::ShownRun;
use partitura_draw::symbols::Stack;
use partitura_draw::{Point, Rect};
use partitura_engine::observe::{BrokerView, PartitionView};
use partitura_engine::sim::Focus;
use partitura_lesson::Detail;
use tiny_sort::stable::sort_by_key;

/// The maximum number of partitions that are drawn.
const MAX_PARTITIONS: usize = 12;
/// The distance between a rack's frame and its machines, in pixels.
const RACK_PADDING: f64 = 4.0;
/// The maximum number of machines in a row per 100 pixels of width.
const MACHINES_PER_100: f64 = 1.2;
/// The height of a text line: the legend, or the name of a rack.
const LINE: f64 = 20.0;

/// The picture of *Disks*, in CSS pixels.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct DisksScene {
    /// The picture's width and height. With many brokers it is taller than the viewport.
    pub(super) size: (f64, f64),
    /// The brokers, rack by rack.
    pub(super) machines: Vec<Machine>,
    /// The frames of the racks. A rack that continues in the next row has two frames.
    pub(super) racks: Vec<RackFrame>,
    /// The records acknowledged to the producers. Only drawn with the detail `acks`.
    pub(super) receipts: Option<Receipts>,
    /// An arrow for each replica that is catching up: its partition, and the curve from the leader to it (start,
    /// control point, end).
    pub(super) catch_up_arrows: Vec<(u16, [Point; 3])>,
    /// The number of records that a block stands for.
    pub(super) records_per_block: u64,
    /// The number of partitions that are not drawn.
    pub(super) left_out: usize,
    /// The alert lamps and their bounds; `None` in a run without alerts.
    pub(super) lamps: Option<(Vec<Lamp>, Rect)>,
}

/// The frame around the machines of one rack.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct RackFrame {
    /// The label, such as `rack a`.
    pub(super) name: String,
    /// The bounds around the rack's machines, with space for the label at the bottom.
    pub(super) rect: Rect,
}

/// The box that shows the records acknowledged to the producers, and how many of them were lost.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Receipts {
    /// The bounds of the box. The text is at the top.
    pub(super) rect: Rect,
    /// The acknowledged records; the lost ones come last.
    pub(super) blocks: Vec<RecordBlock>,
    /// The number of acknowledged records.
    pub(super) acknowledged: u64,
    /// The number of acknowledged records that no leader has any more.
    pub(super) lost: u64,
}

impl DisksScene {
    /// Lays out the picture of the shown topic for a viewport of the given width and height.
    pub(super) fn from_world(
        focus: Focus,
        shown: &ShownRun,
        details: ShownDetails,
        (width, height): (f64, f64),
    ) -> Self {
        let view = &shown.view;
        let partitions = &view.partitions[..view.partitions.len().min(MAX_PARTITIONS)];
        let has_memory = details.has(Detail::PageCache);

        let margin = (width * 0.02).clamp(6.0, 18.0);
        // The receipts are the box of acknowledged records above the machines. A low picture has no space for it.
        let has_receipts = details.has(Detail::Acks) && height > 260.0;
        let lamps = Lamp::all(focus, view);
        let lamps_column = if lamps.is_empty() { 0.0 } else { lamps_width(width) };
        let receipts = Rect::new(
            margin,
            LINE,
            width - lamps_column - 2.0 * margin,
            (height * 0.15).clamp(44.0, 84.0),
        );
        let receipts_bottom = if has_receipts { receipts.bottom() + 4.0 } else { LINE };
        let top = receipts_bottom + (height * if has_memory { 0.04 } else { 0.12 }).min(64.0);

        // The machines of a rack stand together. All machines share one scale, so that their blocks can be compared.
        let mut brokers: Vec<&BrokerView> = view.brokers.iter().collect();
        sort_by_key(&mut brokers, |broker| &broker.rack);
        let frames = frames(&brokers, Rect::new(margin, top, receipts.w, height - top - LINE));
        let layouts: Vec<_> = frames
            .iter()
            .map(|frame| MachineLayout::new(*frame, has_memory).with_disk_of(focus))
            .collect();
        // A lesson step that shows the page cache leaves out the lane for the data of other topics.
        let has_other_topics_lane = details.is_unrestricted() || !has_memory;
        let lanes = (partitions.len() + usize::from(has_other_topics_lane)).max(1);
        let scale = scale(focus, &brokers, partitions, &layouts[0], lanes);
        let machines = brokers.iter().zip(layouts);
        let machines =
            machines.map(|(broker, layout)| Machine::new((focus, shown), broker, partitions, layout, &scale));

        let mut scene = Self {
            size: (
                width,
                frames.last().map_or(height, |last| height.max(last.bottom() + LINE)),
            ),
            machines: machines.collect(),
            racks: racks(&brokers, &frames),
            receipts: has_receipts.then(|| Receipts::new(focus, receipts, scale.records_per_block)),
            catch_up_arrows: Vec::new(),
            lamps: None,
            records_per_block: scale.records_per_block,
            left_out: view.partitions.len() - partitions.len(),
        };
        // Link the lanes of each partition: where its blocks fly in from, and the arrows to replicas that catch up.
        for row in partitions {
            scene.connect(row.index, receipts_bottom);
        }
        let lamp_bounds = Rect::new(width - lamps_column, top, lamps_column, height - top - LINE);
        scene.lamps = (lamps_column > 0.0).then_some((lamps, lamp_bounds));
        scene
    }

    /// Sets where a partition's blocks fly in from: the leader's from the y `above`, the followers' from the leader.
    /// Adds an arrow for each replica that is catching up.
    fn connect(&mut self, partition: u16, above: f64) {
        let mut lanes = self.machines.iter().filter_map(|machine| machine.lane(partition));
        let Some(leader) = lanes.find(|lane| lane.role == ReplicaRole::Leader).cloned() else {
            return;
        };
        let first_block = leader.blocks.first().map_or(0, |block| block.number);
        for machine in &mut self.machines {
            let memory_top = machine.layout.memory.map(|memory| memory.y);
            for lane in machine
                .lanes
                .iter_mut()
                .filter(|lane| lane.partition == Some(partition))
            {
                for block in &mut lane.blocks {
                    // The leader's block with the same number, if it has one.
                    let source = block
                        .number
                        .checked_sub(first_block)
                        .and_then(|n| leader.blocks.get(n as usize));
                    block.from = match lane.role {
                        ReplicaRole::Leader => Some(Point::new(block.rect.centre().x, above)),
                        _ => source.map(|source| source.rect.centre()),
                    };
                }
                if lane.role == ReplicaRole::CatchingUp {
                    // The arrow joins the two lanes, at the top of the memory if that is drawn.
                    let [from, to] =
                        [leader.top(), lane.top()].map(|end| Point::new(end.x, memory_top.unwrap_or(end.y)));
                    // A curve rises half as far as its control point, so it takes 65% to 100% of the space up to
                    // `above`. Longer curves rise higher, so that they stay apart.
                    let rise = (to.y.min(from.y) - above) * (1.3 + 0.7 * (from.x - to.x).abs() / self.size.0);
                    let bend = Point::new(f64::midpoint(from.x, to.x), to.y.min(from.y) - rise);
                    self.catch_up_arrows.push((partition, [from, bend, to]));
                }
            }
        }
    }
}

impl Receipts {
    /// Lays out the acknowledged records in `rect`, as blocks of at least `per_block` records.
    fn new(focus: Focus, rect: Rect, per_block: u64) -> Self {
        let acknowledged = focus.writes().acknowledged;
        let lost = focus.ledger().outcomes.lost;
        // These counts cover all partitions and include deleted records, so a block may have to stand for more records
        // than it does on a disk.
        let max_blocks = 150;
        let per_block = per_block.max(records_per_block(acknowledged, max_blocks));
        // The producer's symbol is on the left, and a line of text at the top.
        let area = Rect::new(
            rect.x + 0.8 * rect.h,
            rect.y + LINE,
            rect.w - 0.8 * rect.h - 6.0,
            rect.h - LINE - 4.0,
        );
        let block_count = acknowledged.div_ceil(per_block);
        // The squares are sized for at least 100 blocks, so that their size stays the same while there are few.
        let stack = Stack::fitting(area, block_count.max(100), LARGEST);
        let kept_blocks = block_count.saturating_sub(lost.div_ceil(per_block));
        let block = |number| RecordBlock {
            number,
            rect: stack.slot(number),
            state: if number < kept_blocks {
                BlockState::Stored
            } else {
                BlockState::Lost
            },
            from: None,
        };
        Self {
            rect,
            blocks: (0..block_count).map(block).collect(),
            acknowledged,
            lost,
        }
    }
}

/// Returns the frames of the machines in `area`: in one row if they fit, and else in rows of equal length.
fn frames(brokers: &[&BrokerView], area: Rect) -> Vec<Rect> {
    // `MACHINES_PER_100` is the most machines for each 100 pixels of width.
    let max_columns = ((area.w / 100.0 * MACHINES_PER_100) as usize).max(1);
    let rows = brokers.len().div_ceil(max_columns);
    let columns = brokers.len().div_ceil(rows);

    // A rack's frame needs space around its machines, and a line below them for its name.
    let has_racks = brokers.iter().any(|broker| broker.rack.is_some());
    let (rack_padding, space_below) = if has_racks { (RACK_PADDING, LINE) } else { (0.0, 4.0) };
    // Rows that would be too low to read extend below `area` instead.
    let min_height = if rows > 1 { 190.0 } else { 100.0 };
    let width = area.w / columns as f64;
    let height = (area.h / rows as f64).max(min_height);
    let gap = (width * 0.025).clamp(2.0, 10.0) + rack_padding;
    let frame = |index: usize| {
        let x = area.x + (index % columns) as f64 * width;
        let y = area.y + (index / columns) as f64 * height;
        Rect::new(
            x + gap,
            y + rack_padding,
            width - 2.0 * gap,
            height - rack_padding - space_below - 2.0,
        )
    };
    (0..brokers.len()).map(frame).collect()
}

/// Returns a frame around each run of machines that are in the same rack and in the same row.
fn racks(brokers: &[&BrokerView], frames: &[Rect]) -> Vec<RackFrame> {
    let placed: Vec<_> = brokers
        .iter()
        .map(|broker| broker.rack.as_deref())
        .zip(frames)
        .collect();
    // A frame that is not to the right of the one before begins a new row.
    let racks = placed.chunk_by(|(rack, frame), (next_rack, next_frame)| rack == next_rack && frame.x < next_frame.x);
    let frame = |machines: &[(Option<&str>, &Rect)]| {
        let (rack, first) = machines[0];
        let (_, last) = machines[machines.len() - 1];
        let around = first.union(last).inset(-RACK_PADDING);
        Some(RackFrame {
            name: format!("rack {}", rack?),
            rect: Rect {
                h: around.h + LINE - RACK_PADDING,
                ..around
            },
        })
    };
    racks.filter_map(frame).collect()
}

/// Returns the scale with the fewest records per block at which the longest replica fits on the disk, and the longest
/// unflushed tail fits in the memory.
fn scale(
    focus: Focus,
    brokers: &[&BrokerView],
    partitions: &[PartitionView],
    layout: &MachineLayout,
    lanes: usize,
) -> MachineScale {
    // The number of blocks that a lane must hold. More lanes are narrower, and hold fewer.
    let disk_blocks = if lanes <= 2 { 100 } else { 24 };
    let memory_blocks = disk_blocks / 2;
    let replicas = brokers
        .iter()
        .flat_map(|broker| partitions.iter().map(move |row| (*broker, row.index)));
    let block_sizes = replicas.filter_map(|(broker, partition)| {
        let replica = replica_of(&focus, broker.id, partition)?;
        // `end` includes the records that a power cut has lost, while they are still drawn.
        let [start, flushed, _log_end, end] = log_boundaries(focus, broker, replica, layout.memory.is_some());
        Some(
            records_per_block((end - start).offsets(), disk_blocks)
                .max(records_per_block((end - flushed).offsets(), memory_blocks)),
        )
    });
    let (disk, memory) = layout.lane(0, lanes);
    MachineScale {
        lanes,
        records_per_block: block_sizes.max().unwrap_or(1),
        // Blocks have one size everywhere, so `memory_blocks` of them must fit in the memory and in half of the disk.
        stack: match memory {
            Some(memory) => Stack::fitting(
                Rect {
                    h: memory.h.min(disk.h / 2.0),
                    ..disk
                },
                memory_blocks,
                LARGEST,
            ),
            None => Stack::fitting(disk, disk_blocks, LARGEST),
        },
    }
}
