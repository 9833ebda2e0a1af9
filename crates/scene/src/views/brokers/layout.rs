//! Turns a view into rectangles, lines and labels. It is pure, so tests can ask for places without a browser.

use super::cells::{ReplicaCell, ReplicaInCluster};
use super::columns::{BrokerHead, Quorum};
use super::consumer_box::ConsumerBox;
use super::consumers::{self, GroupHead};
use super::excerpt::{Excerpt, SummaryRow};
use super::failover::FailoverLayout;
use super::failover::facts::FailoverFacts;
use super::focus::FocusGrid;
use super::grid::{Counts, Detail, Grid};
use super::parts::GridParts;
use super::rolling::{RollingFacts, RollingLayout};
use super::rows::{RowFacts, RowHead};
use super::strip::ProducerStrip;
use crate::alerts::{Lamp, LampPanel};
use crate::palette::Palette;
use crate::process::ProcessStatus;
use crate::target::Target;
use crate::trouble_marks::TroubleMark;
use partitura_draw::{Ink, Label, Point, Rect};
use partitura_engine::base::BrokerId;
use partitura_engine::observe::{ClusterView, Drain, ReplicaView};
use partitura_run::trouble::Troubles;
use std::rc::Rc;

/// What a [`ClusterView`] does not hold: texts, and figures that are computed over time.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Captions {
    /// Producers and their rate: `4 reporters · 240 records/s`.
    pub producers: String,
    /// How the last key found its partition: at most two lines, of which the last one is the result.
    pub computation: Vec<String>,
    /// Set in a lesson that does not speak of keys: then no space is kept for the computation.
    pub no_computation: bool,
    /// The assignor of the group: `range`.
    pub assignor: String,
    /// When the lag of each partition is gone, as far as that is known.
    pub drains: Vec<Drain>,
    /// `buffer.memory` of each producer, in bytes.
    pub buffer_memory: u64,
    /// The optional parts to draw.
    pub parts: GridParts,
    /// What is wrong now.
    pub troubles: Rc<Troubles>,
    /// Sessions, waiting records and elections.
    pub failover: FailoverFacts,
    /// How far a rolling restart is, in a run that has one.
    pub rolling: Option<RollingFacts>,
    /// The alerts, in a run that has them.
    pub lamps: Vec<Lamp>,
    /// Things that get a place even if not all fit. A close-up with pinned partitions has only those.
    pub pinned: Vec<Target>,
    /// If not all partitions fit: how many times the person has asked for the next ones.
    pub page: usize,
}

/// The drawing of one moment.
#[derive(Debug, Clone, PartialEq)]
pub struct Layout {
    /// The places of rows and columns.
    pub grid: Grid,
    /// CSS pixels for each unit of the drawing: 1, or more in a large window.
    pub scale: f64,
    /// Captions of the axes, and messages about what is missing.
    pub notes: Vec<Label>,
    /// Controllers with a process of their own.
    pub quorum: Quorum,
    /// One for each partition, by ascending index. If not all fit: for the worst ones, the worst first.
    pub rows: Vec<RowHead>,
    /// One for each broker, by ascending id.
    pub columns: Vec<BrokerHead>,
    /// One for each replica of the shown topic.
    pub cells: Vec<ReplicaCell>,
    /// Centres of places without a replica.
    pub blanks: Vec<Point>,
    /// The head above the consumers.
    pub group: GroupHead,
    /// The consumers of the shown group.
    pub consumers: Vec<ConsumerBox>,
    /// The producers, below the brokers.
    pub strip: ProducerStrip,
    /// One or two lines below each row.
    pub lanes: Vec<FlightLane>,
    /// Heartbeats, ISRs, crowns and lost records.
    pub failover: FailoverLayout,
    /// The operator of a rolling restart, the versions, and what the copies lack.
    pub rolling: Option<RollingLayout>,
    /// The alerts.
    pub lamps: Option<LampPanel>,
    /// The partitions and consumers that do not fit.
    pub summary: Option<SummaryRow>,
    /// The worst trouble that the grid has no shape for. A close-up has only what its step is about.
    pub mark: Option<TroubleMark>,
    /// Where the arrow keys lead.
    pub focus: FocusGrid,
}

impl Captions {
    /// The forecast for the partition with that index; `None` if there is none yet.
    pub fn drain(&self, partition: u16) -> Option<&Drain> {
        self.drains.iter().find(|drain| drain.partition == partition)
    }

    /// What is wanted of a view with those counts, however much space there is.
    fn wanted(&self, counts: Counts, computes: bool) -> Counts {
        let close_up = self.parts.close_up;
        let pinned = self
            .pinned
            .iter()
            .filter(|target| matches!(target, Target::Partition(_)));
        let only = Some(pinned.count()).filter(|pinned| close_up && *pinned > 0);
        Counts {
            partitions: only.map_or(counts.partitions, |only| only.min(counts.partitions)),
            consumers: if close_up { 0 } else { counts.consumers },
            computes: computes && !self.no_computation,
            parts: self.parts,
            ..counts
        }
    }
}

impl Layout {
    /// The layout of a picture that has none beside it.
    #[cfg(test)]
    pub fn from_view(view: &ClusterView, palette: &Palette, captions: &Captions, space: (f64, f64)) -> Self {
        Self::beside(view, palette, captions, space, Counts::from_view(view))
    }

    /// Draws a view to the same scale as another one, of which `other` has the counts. The drawing may be higher than
    /// the space, but never wider.
    pub fn beside(
        view: &ClusterView,
        palette: &Palette,
        captions: &Captions,
        space: (f64, f64),
        other: Counts,
    ) -> Self {
        let wanted = |counts: Counts| captions.wanted(counts, other.computes);
        let own = wanted(Counts::from_view(view));
        let both = own.most(wanted(other)).fitting(space);
        let (mut grid, scale) = zoomed(both, space);
        let counts = Counts {
            partitions: own.partitions.min(both.partitions),
            consumers: own.consumers.min(both.consumers),
            ..own
        };
        grid.keep(counts);
        let share = super::rows::share_of(view);
        let busiest = view.partitions.iter().map(share).max().unwrap_or(0);
        let (whole, excerpt) = (view, Excerpt::new(view, captions, counts));
        let (view, facts) = (&*excerpt.view, &captions.failover);
        let rows = view.partitions.iter().enumerate();
        let rows = rows
            .map(|(row, partition)| {
                let seen = RowFacts {
                    ids: &view.broker_ids,
                    partition,
                    drain: captions.drain(partition.index),
                    share_permille: share(partition),
                    busiest_permille: busiest,
                    trouble: captions.troubles.of_partition(partition.index),
                    partitions: whole.partitions.len(),
                    failover: facts.partition(partition.index),
                    limited: counts.limited,
                    now_us: view.now_us,
                };
                RowHead::new(&seen, row, &grid, palette)
            })
            .collect();
        let columns = view.brokers.iter().zip(&grid.columns);
        let columns = columns
            .map(|(broker, rect)| BrokerHead::new(broker, view, captions, &grid, *rect))
            .collect();
        let cell = |replica| cell(view, replica, &grid, palette);
        let cells: Vec<ReplicaCell> = view.replicas.iter().filter_map(cell).collect();
        let (group, consumers) = consumers::place(view, whole.consumers.len(), captions, &grid);
        let quorum = Quorum::new(view, &grid);
        let is_drawn = |target| match target {
            Target::Group => !grid.parts.close_up,
            Target::Controller(number) => quorum.seats.iter().any(|seat| seat.number == number),
            _ => true,
        };
        let rolling = captions.rolling.as_ref();
        let mut layout = Self {
            rolling: rolling.and_then(|rolling| RollingLayout::new(rolling, (view, facts.rate), &grid, &cells)),
            lamps: None,
            focus: FocusGrid::new(view, is_drawn),
            failover: FailoverLayout::new(view, facts, &grid, &cells),
            mark: TroubleMark::from_surroundings(&captions.troubles).filter(|_| !grid.parts.close_up),
            summary: excerpt.summary(&grid),
            notes: notes(view, &grid, view.partitions.len() < whole.partitions.len()),
            quorum,
            rows,
            columns,
            blanks: blanks(view, &grid),
            cells,
            group,
            consumers,
            strip: ProducerStrip::new(view, captions, &grid),
            lanes: lanes(&grid),
            grid,
            scale,
        };
        layout.lamps = layout.lamp_panel(&captions.lamps, view);
        layout
    }

    /// In CSS pixels.
    pub fn size(&self) -> (f64, f64) {
        (self.grid.size.0 * self.scale, self.grid.size.1 * self.scale)
    }

    /// The place and the description of a thing; `None` if it is not there.
    fn find(&self, target: Target) -> Option<(Rect, &str)> {
        Some(match target {
            Target::Partition(p) => {
                let row = self.rows.get(self.row(p)?)?;
                (row.band, &row.title)
            }
            Target::Broker(id) => {
                let column = self.columns.get(self.column(id)?)?;
                (column.rect, &column.title)
            }
            Target::Replica(p, id) => (self.cell(p, id)?.rect, &self.cell(p, id)?.title),
            Target::Leader(p) => (self.leader(p)?.rect, &self.leader(p)?.title),
            Target::HighWatermark(p) => (
                high_watermark(self.leader(p)?, self.grid.detail),
                &self.leader(p)?.title,
            ),
            Target::Producers => (self.strip.rect, &self.strip.title),
            Target::Computation => (self.strip.computation_rect, &self.strip.title),
            Target::Consumer(n) => {
                let consumer = self.consumers.iter().find(|consumer| consumer.number == n)?;
                (consumer.rect, &consumer.title)
            }
            Target::Controller(n) => {
                let seat = self.quorum.seats.iter().find(|seat| seat.number == n)?;
                (seat.badge.rect, &seat.badge.title)
            }
            Target::Group if self.grid.parts.close_up => return None,
            Target::Group => (self.group.rect.union(&self.grid.group), &self.group.title),
            _ => return None,
        })
    }

    /// The rectangle around a thing; `None` if it is not in the picture. For a key, it is the first of its places.
    pub fn highlight(&self, target: Target) -> Option<Rect> {
        match target {
            Target::Key(key) => self.places_of(key).next(),
            _ => self.find(target).map(|(place, _)| place),
        }
    }

    /// The tooltip of a thing; `None` for a key, and for a thing that is not in the picture.
    pub fn title(&self, target: Target) -> Option<&str> {
        self.find(target).map(|(_, title)| title)
    }

    /// `None` if that broker has no replica of the partition.
    pub fn cell(&self, partition: u16, broker: BrokerId) -> Option<&ReplicaCell> {
        self.cells
            .iter()
            .find(|cell| cell.partition == partition && cell.broker == broker)
    }

    /// The cell with the crown.
    pub fn leader(&self, partition: u16) -> Option<&ReplicaCell> {
        self.cells
            .iter()
            .find(|cell| cell.partition == partition && cell.role.has_crown())
    }

    /// The index of a broker in [`Layout::columns`].
    pub fn column(&self, broker: BrokerId) -> Option<usize> {
        self.columns.binary_search_by_key(&broker, |column| column.broker).ok()
    }

    /// The index of a partition in [`Layout::rows`].
    pub fn row(&self, partition: u16) -> Option<usize> {
        self.rows.iter().position(|row| row.partition == partition)
    }
}

/// Larger type in a large window, as long as rows show as much as before.
fn zoomed(counts: Counts, space: (f64, f64)) -> (Grid, f64) {
    let plain = Grid::new(counts, space);
    // Few brokers or rows need less space before their type can grow.
    let width = (430.0 + 150.0 * counts.brokers as f64).min(880.0) + plain.lamps.map_or(0.0, |lamps| lamps.w);
    let height = if counts.partitions == 1 && !counts.parts.close_up {
        400.0
    } else {
        720.0
    };
    let most = (space.0 / width).min(space.1 / height).clamp(1.0, 2.0);
    let mut scale = (most * 8.0).floor() / 8.0;
    while scale > 1.0 {
        let grid = Grid::new(counts, (space.0 / scale, space.1 / scale));
        let shows = |grid: &Grid| (grid.detail, grid.spacious, grid.parts);
        if shows(&grid) == shows(&plain) && grid.size.1 <= space.1 / scale + 0.5 {
            return (grid, scale);
        }
        scale -= 0.125;
    }
    (plain, 1.0)
}

fn cell(view: &ClusterView, replica: &ReplicaView, grid: &Grid, palette: &Palette) -> Option<ReplicaCell> {
    let row = view.partitions.iter().position(|row| row.index == replica.partition)?;
    let column = view.brokers.iter().position(|broker| broker.id == replica.broker)?;
    let partition = &view.partitions[row];
    let copies = || {
        view.replicas
            .iter()
            .filter(|other| other.partition == replica.partition)
    };
    let leads = |other: &&ReplicaView| Some(other.broker) == partition.leader;
    let seen = ReplicaInCluster {
        ids: &view.broker_ids,
        replica,
        partition,
        leader_end: copies().find(leads).map(|leader| leader.log_end),
        longest_end: copies().map(|copy| copy.log_end).max().unwrap_or(0),
        status: ProcessStatus::from_broker(&view.brokers[column], view),
        unfenced: view.brokers[column].unfenced,
        limited: grid.limited,
        now_us: view.now_us,
    };
    Some(ReplicaCell::new(&seen, grid, grid.cell(row, column), palette))
}

fn high_watermark(cell: &ReplicaCell, detail: Detail) -> Rect {
    let Some(line) = cell.watermark else { return cell.rect };
    let bottom = if detail == Detail::Full {
        cell.rect.bottom() - 4.0
    } else {
        line.bottom
    };
    let (left, right) = ((line.x - 24.0).max(cell.rect.x), (line.x + 24.0).min(cell.rect.right()));
    Rect::new(left, line.top, right - left, bottom - line.top)
}

/// A line along which records travel.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct FlightLane {
    /// Left end.
    pub from: Point,
    /// To the right, in units of the drawing.
    pub length: f64,
    /// Whether it carries replication, and not the records of producers and consumers.
    pub inner: bool,
    /// Where it turns at its right end, towards the consumer.
    pub bend: Option<Point>,
}

/// Centres of places without a replica, where there is space to mark them.
pub(super) fn blanks(view: &ClusterView, grid: &Grid) -> Vec<Point> {
    if grid.detail < Detail::Medium {
        return Vec::new();
    }
    let mut blanks = Vec::new();
    for (row, partition) in view.partitions.iter().enumerate() {
        for (column, broker) in view.brokers.iter().enumerate() {
            if !partition.replicas.contains(&broker.id) {
                blanks.push(grid.cell(row, column).centre());
            }
        }
    }
    blanks
}

pub(super) fn lanes(grid: &Grid) -> Vec<FlightLane> {
    let mut lanes = Vec::with_capacity(2 * grid.rows);
    let (Some(first), Some(last)) = (grid.columns.first(), grid.columns.last()) else {
        return lanes;
    };
    for row in 0..grid.rows {
        let (outer, inner) = grid.lanes(row);
        // The line from the producers bends into the first lane.
        let from_strip = grid.producer_line_x() + if row == 0 { 8.0 } else { 0.0 };
        let left = grid.vessel(row).map_or(from_strip, |vessel| vessel.right());
        let close_up = grid.parts.close_up;
        let right = if close_up {
            grid.inlet(row, grid.columns.len() - 1).x
        } else {
            grid.consumer_line_x()
        };
        let middle = grid.row_top(row) + (grid.cell_height() / 2.0).round();
        let bend = (grid.detail >= Detail::Medium && !close_up).then_some(Point::new(grid.group.x, middle));
        lanes.push(FlightLane {
            from: Point::new(left, outer),
            length: right - left,
            inner: false,
            bend,
        });
        if grid.detail >= Detail::Medium && grid.columns.len() > 1 {
            let (left, right) = (first.centre().x, last.centre().x);
            lanes.push(FlightLane {
                from: Point::new(left, inner),
                length: right - left,
                inner: true,
                bend: None,
            });
        }
    }
    lanes
}

/// Captions of the axes, and a note while brokers or the topic do not exist.
pub(super) fn notes(view: &ClusterView, grid: &Grid, is_excerpt: bool) -> Vec<Label> {
    let mut notes = Vec::new();
    let left = grid.columns.first().map_or(grid.heads.0, |column| column.x);
    if let Some((columns, rows)) = grid.captions {
        // Without an active controller, this place has the message about that.
        if grid.controller.is_none() && (view.active_controller.is_some() || view.controllers.is_empty()) {
            let text = "brokers hold the copies";
            notes.push(Label::new(left, columns, 11.0, Ink::Faint, text));
        }
        let width = left - grid.heads.0 - 8.0;
        let lines = if is_excerpt {
            ["partitions,", "the worst first"]
        } else {
            ["partitions keep", "records in order"]
        };
        let line = |(text, y)| Label::new(grid.heads.0, y, 11.0, Ink::Faint, text).fit(width);
        notes.extend(lines.into_iter().zip([rows, rows + 16.0]).map(line));
    }
    if grid.columns.is_empty() || view.partitions.is_empty() {
        let text = if grid.columns.is_empty() {
            "No broker is running yet."
        } else {
            "The topic does not exist."
        };
        notes.push(Label::new(
            left + 8.0,
            grid.top + grid.pitch / 2.0,
            13.0,
            Ink::Soft,
            text,
        ));
    }
    notes
}

#[cfg(test)]
mod heat_tests;
#[cfg(test)]
mod tests;
