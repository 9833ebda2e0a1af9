//! Records in heaps: those that wait in the producers, and those that are lost.

use super::facts::FailoverFacts;
use crate::process::ProcessStatus;
use crate::views::brokers::grid::Grid;
use crate::views::brokers::label::{brief, grouped};
use partitura_draw::{Ink, Label, Point, Rect};
use partitura_engine::base::BrokerId;
use partitura_engine::observe::{BrokerView, ClusterView, PartitionView};

/// Squares of one size, which fill a space line by line from its bottom.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Pile {
    /// The space that it may fill.
    pub space: Rect,
    /// Squares in a line.
    pub per_line: u32,
    /// Squares in all. It is never more than fit.
    pub count: u32,
}

impl Pile {
    /// An empty pile of squares that are about `side` wide.
    fn new(space: Rect, side: f64) -> Self {
        Self {
            space,
            per_line: ((space.w / side.min(space.h)).ceil() as u32).max(1),
            count: 0,
        }
    }

    fn pitch(&self) -> f64 {
        self.space.w / f64::from(self.per_line)
    }

    fn capacity(&self) -> u32 {
        self.per_line * ((self.space.h / self.pitch() + 1e-6) as u32).max(1)
    }

    /// The squares, the lowest first.
    pub fn squares(&self) -> impl Iterator<Item = Rect> {
        let pitch = self.pitch();
        (0..self.count).map(move |place| {
            let (column, line) = (f64::from(place % self.per_line), f64::from(place / self.per_line + 1));
            let slot = Rect::new(
                self.space.x + pitch * column,
                self.space.bottom() - pitch * line,
                pitch,
                pitch,
            );
            slot.inset((pitch * 0.09).max(0.5))
        })
    }
}

/// The producers as a column left of the rows, with a vessel for each partition.
#[derive(Debug, Clone, PartialEq)]
pub struct ProducerBuffer {
    /// The whole column.
    pub rect: Rect,
    /// Its name, and how many records wait.
    pub labels: Vec<Label>,
    /// One beside each row.
    pub vessels: Vec<Vessel>,
}

/// The records that the producers keep for one partition, until they are acknowledged.
#[derive(Debug, Clone, PartialEq)]
pub struct Vessel {
    /// The index of the partition.
    pub partition: u16,
    /// Its walls. It is open at the top.
    pub rect: Rect,
    /// More records are a higher pile.
    pub pile: Pile,
    /// They are held up, and not just on their way.
    pub is_stuck: bool,
    /// Their number, while they are stuck.
    pub count: Option<Label>,
    /// While they are stuck: the way to the broker that they wait for. A barrier stands at its end.
    pub blocked_way: Vec<Point>,
}

/// A vessel is two thirds full with the records of this many seconds. It never overflows: the more there are, the more
/// records a square stands for.
const SCALE_SECONDS: f64 = 6.0;

impl ProducerBuffer {
    /// `None` if the grid has no place for it.
    pub(crate) fn new(view: &ClusterView, facts: &FailoverFacts, grid: &Grid) -> Option<Self> {
        let rect = grid.buffer?;
        let scale = (f64::from(facts.rate) * SCALE_SECONDS / facts.partitions.len().max(1) as f64).max(20.0);
        let rows = view.partitions.iter().enumerate();
        let vessels = rows.filter_map(|(row, partition)| Vessel::new(view, partition, facts, scale, row, grid));
        let shown = view.partitions.iter().map(|partition| facts.partition(partition.index));
        let stuck: u64 = shown.filter(|facts| facts.is_stuck).map(|facts| facts.waiting).sum();
        let (x, space) = (rect.centre().x, rect.w - 4.0);
        let size = (rect.w / 8.5).min(grid.header * 0.28).clamp(10.0, 18.0).floor();
        let line = |part: f64, size: f64, tone, text: &str| {
            Label::new(x, rect.y + grid.header * part + size * 0.36, size, tone, text).middle()
        };
        let name = match view.producers.len() {
            _ if !grid.parts.close_up => "buffer",
            1 => "Producer",
            _ => "Producers",
        };
        let title = |text| line(0.32, size, Ink::Text, text).strong();
        let mut labels = vec![title(name).or(title("buffer"), space)];
        if grid.parts.close_up && stuck > 0 {
            let count = |text: String| line(0.7, size, Ink::Warn, &text).strong();
            labels.push(count(format!("{} wait", grouped(stuck))).or(count(brief(stuck)), space));
        } else if labels[0].text != "buffer" {
            labels.push(line(0.7, (size - 4.0).max(10.0), Ink::Soft, "buffer").fit(space));
        }
        Some(Self {
            rect,
            labels,
            vessels: vessels.collect(),
        })
    }
}

impl Vessel {
    fn new(
        view: &ClusterView,
        partition: &PartitionView,
        facts: &FailoverFacts,
        scale: f64,
        row: usize,
        grid: &Grid,
    ) -> Option<Self> {
        let (rect, facts) = (grid.vessel(row)?, facts.partition(partition.index));
        let head = if rect.h >= 56.0 { 17.0 } else { 0.0 };
        let space = Rect::new(rect.x, rect.y + head, rect.w, rect.h - head).inset(3.0);
        let mut pile = Pile::new(space, (space.w / 10.0).max(6.0));
        let level = 1.0 - (-(facts.waiting as f64) / scale).exp();
        let squares = (level * f64::from(pile.capacity())).ceil() as u64;
        pile.count = squares.min(facts.waiting) as u32;
        // The only vessel of a close-up has its number in the head of the column.
        let is_counted = grid.rows > 1 || !grid.parts.close_up;
        let count = (facts.is_stuck && head > 0.0 && is_counted).then(|| {
            let top = pile.squares().last().map_or(space.bottom(), |square| square.y);
            let size = if rect.w >= 90.0 { 14.0 } else { 11.0 };
            let label = Label::new(rect.centre().x, top - 5.0, size, Ink::Warn, grouped(facts.waiting));
            let label = label.strong().middle();
            label.clone().or(label.text(brief(facts.waiting)), rect.w)
        });
        let blocked_way = if facts.is_stuck {
            blocked_way(view, partition, facts.waits_for, row, grid, rect)
        } else {
            Vec::new()
        };
        Some(Self {
            partition: partition.index,
            rect,
            pile,
            is_stuck: facts.is_stuck,
            count,
            blocked_way,
        })
    }
}

/// From the vessel to the copy that holds its records up. Empty if none does, because the vessel is draining.
fn blocked_way(
    view: &ClusterView,
    partition: &PartitionView,
    waits_for: Option<BrokerId>,
    row: usize,
    grid: &Grid,
    vessel: Rect,
) -> Vec<Point> {
    let (outer, inner) = grid.lanes(row);
    let start = Point::new(vessel.right(), outer);
    let column_of = |id: Option<BrokerId>| view.brokers.iter().position(|broker| Some(broker.id) == id);
    let Some(column) = column_of(waits_for.filter(|id| !partition.isr.contains(id)).or(partition.leader)) else {
        return vec![start, Point::new(grid.producer_line_x(), outer)];
    };
    let (target, inlet) = (&view.brokers[column], Point::new(grid.inlet(row, column).x, outer));
    let is_silent = |broker: &BrokerView| {
        let status = ProcessStatus::from_broker(broker, view);
        !status.runs() || status == ProcessStatus::CutOff
    };
    if is_silent(target) || partition.leader != Some(target.id) || partition.unavailable_since_us.is_some() {
        return vec![start, inlet];
    }
    let follower = column_of(waits_for.filter(|id| Some(*id) != partition.leader));
    follower.map_or_else(Vec::new, |follower| {
        let end = Point::new(grid.cell(row, follower).centre().x, inner);
        vec![start, inlet, Point::new(inlet.x, inner), end]
    })
}

/// The acknowledged records of a partition that its leader does not have, right of its row.
#[derive(Debug, Clone, PartialEq)]
pub struct LostPile {
    /// Its frame.
    pub rect: Rect,
    /// One square for each record, as far as they fit.
    pub pile: Pile,
    /// `3 lost`; `None` while nothing is lost.
    pub label: Option<Label>,
}

impl LostPile {
    /// `None` if the grid has no place for lost records.
    pub(super) fn new(lost: u64, row: usize, grid: &Grid) -> Option<Self> {
        const SIDES: [f64; 7] = [40.0, 28.0, 20.0, 14.0, 10.0, 7.0, 5.0];
        let rect = Rect::new(grid.group.x, grid.row_top(row), grid.group.w, grid.cell_height());
        let rect = Some(rect).filter(|_| grid.parts.lost)?;
        let size = (rect.w / 6.0).min(rect.h / 3.0).clamp(10.0, 22.0).floor();
        let space = Rect::new(rect.x, rect.y + size + 6.0, rect.w, rect.h - size - 6.0).inset(3.0);
        let mut piles = SIDES.into_iter().map(|side| Pile::new(space, side));
        let mut pile = piles
            .clone()
            .find(|pile| u64::from(pile.capacity()) >= lost)
            .or(piles.next_back())?;
        pile.count = lost.min(pile.capacity().into()) as u32;
        let label = pile.squares().last().map(|top| {
            let label = Label::new(
                rect.centre().x,
                top.y - 7.0,
                size,
                Ink::Bad,
                format!("{} lost", brief(lost)),
            );
            let label = label.strong().middle();
            label.clone().or(label.text(brief(lost)), rect.w)
        });
        Some(Self { rect, pile, label })
    }
}
