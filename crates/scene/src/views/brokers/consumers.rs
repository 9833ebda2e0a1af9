//! The group: its head, and its consumers beside the rows that they own.

use super::consumer_box::{ConsumerBox, number};
use super::grid::Grid;
use super::label::brief;
use super::layout::Captions;
use crate::process::ProcessStatus;
use partitura_draw::{Ink, Label, Rect};
use partitura_engine::observe::{ClusterView, ConsumerView};
use partitura_lesson::Detail;
use std::ops::Range;

/// The head above the column of the consumers.
#[derive(Debug, Clone, PartialEq)]
pub struct GroupHead {
    /// As high as the heads of the brokers.
    pub rect: Rect,
    /// Name, assignor, generation, other groups.
    pub labels: Vec<Label>,
    /// Text for the tooltip and for screen readers.
    pub title: String,
}

/// Lays out the head of the shown group, and a box for each of its consumers, in the order of the view.
/// `count` includes the consumers that are not drawn.
pub fn place(view: &ClusterView, count: usize, captions: &Captions, grid: &Grid) -> (GroupHead, Vec<ConsumerBox>) {
    let owned = rows_of(view);
    let seats = seats(grid.rows, &owned);
    let benched = seats
        .iter()
        .filter(|seat| matches!(seat, ConsumerSeat::Bench(_)))
        .count();
    let boxes = view
        .consumers
        .iter()
        .zip(&owned)
        .zip(seats)
        .map(|((consumer, own), seat)| {
            let rect = match &seat {
                ConsumerSeat::Rows(rows) => along(grid, rows),
                ConsumerSeat::Bench(place) => bench(grid, *place, benched),
            };
            let also = match &seat {
                ConsumerSeat::Rows(rows) => own
                    .iter()
                    .filter(|row| !rows.contains(row))
                    .map(|row| stub(grid, *row))
                    .collect(),
                ConsumerSeat::Bench(_) => own.iter().map(|row| stub(grid, *row)).collect(),
            };
            ConsumerBox::new(consumer, captions, &view.group, rect, also)
        })
        .collect();
    (GroupHead::new(view, count, captions, grid), boxes)
}

/// The rows of each consumer. A consumer that is gone keeps only the rows without another owner; so does one that
/// missed a rebalance, if another consumer owns the row in a later generation.
fn rows_of(view: &ClusterView) -> Vec<Vec<usize>> {
    let rows = |consumer: &ConsumerView| {
        let owns = |row: &usize| {
            consumer
                .owned
                .iter()
                .any(|owned| owned.partition == view.partitions[*row].index)
        };
        (0..view.partitions.len()).filter(owns).collect()
    };
    let mut owned: Vec<Vec<usize>> = view.consumers.iter().map(rows).collect();
    for (place, consumer) in view.consumers.iter().enumerate() {
        let is_passed = |other: &ConsumerView| {
            let (one, other) = (
                ProcessStatus::from_consumer(consumer),
                (ProcessStatus::from_consumer(other), other.generation),
            );
            !other.0.is_gone() && (one.is_gone() || consumer.generation < other.1)
        };
        let mut rows = std::mem::take(&mut owned[place]);
        rows.retain(|row| {
            let mut others = view.consumers.iter().zip(&owned);
            !others.any(|(other, rows)| rows.contains(row) && is_passed(other))
        });
        owned[place] = rows;
    }
    owned
}

fn along(grid: &Grid, rows: &Range<usize>) -> Rect {
    let top = grid.row_top(rows.start);
    let bottom = grid.row_top(rows.end.saturating_sub(1)) + grid.cell_height();
    Rect::new(grid.group.x, top, grid.group.w, bottom - top)
}

fn stub(grid: &Grid, row: usize) -> Rect {
    Rect::new(grid.group.x, grid.row_top(row), 4.0, grid.cell_height())
}

fn bench(grid: &Grid, place: usize, of: usize) -> Rect {
    /// Height of a name and a second line.
    const TWO_LINES: f64 = 33.0;
    let (width, height, gap) = Grid::CHIP;
    let most = (((grid.bench.w + gap) / (width + gap)).floor() as usize).max(1);
    let space = |per_line: usize| (grid.bench.h + gap) / of.div_ceil(per_line).max(1) as f64 - gap;
    // A few consumers have space for their state.
    let spacious = (1..=most).find(|per_line| space(*per_line) >= TWO_LINES);
    let per_line = spacious.unwrap_or(most);
    let height = space(per_line).min(spacious.map_or(height, |_| 48.0)).max(1.0);
    let width = (grid.bench.w + gap) / per_line as f64 - gap;
    let (line, column) = (place / per_line, place % per_line);
    Rect::new(
        grid.bench.x + (width + gap) * column as f64,
        grid.bench.y + (height + gap) * line as f64,
        width,
        height,
    )
}

impl GroupHead {
    fn new(view: &ClusterView, count: usize, captions: &Captions, grid: &Grid) -> Self {
        let top = grid.top - 8.0 - grid.header;
        let rect = Rect::new(grid.group.x, top, grid.group.w, grid.header);
        let group = &view.group;
        let (first, second) = if grid.spacious { (24.0, 42.0) } else { (18.0, 33.0) };
        let name = if grid.group.w >= 100.0 && (!grid.low || group.id.len() <= 10) {
            format!("group {}", group.id)
        } else {
            group.id.clone()
        };
        let size = if grid.spacious { 14.0 } else { 12.0 };
        let generation = match group.protocol {
            "consumer" => "epoch",
            _ => "gen",
        };
        let generation = match group.generation {
            0 => String::new(),
            number => format!("{generation} {number}"),
        };
        let calm = matches!(group.state, "" | "Stable");
        let (told, tone) = match group.state {
            "" | "Stable" => (captions.assignor.as_str(), Ink::Soft),
            "Empty" | "Dead" => (group.state, Ink::Soft),
            state => (state, Ink::Warn),
        };
        let small = if grid.spacious { 11.0 } else { 10.0 };
        let line = |text: &str, tone: Ink| Label::new(rect.x, top + second, small, tone, text);
        let both = match (told, generation.as_str()) {
            (told, "") => line(told, tone),
            ("", generation) => line(generation, tone),
            (told, generation) => line(&format!("{told} · {generation}"), tone),
        };
        let short = if calm && !generation.is_empty() {
            line(&generation, tone)
        } else {
            line(told, tone)
        };
        let how = if both.width() <= rect.w { both } else { short };
        let mut name = Label::new(rect.x, top + first, size, Ink::Text, name).strong();
        if name.width() > rect.w {
            name.size = (rect.w * 0.99 / name.width() * size).max(9.5);
        }
        let mut faults = captions.troubles.iter().filter(|trouble| trouble.is_fault());
        let how = match faults.find(|fault| fault.is_of_group) {
            Some(fault) => line(fault.kind.label(), Ink::Bad).strong(),
            None => how.detail(Detail::Group.name()),
        };
        let mut labels = vec![name.fit(rect.w), how.fit(rect.w)];
        if grid.spacious {
            let third = |text: &str| Label::new(rect.x, top + 59.0, 10.5, Ink::Faint, text);
            let legend = third("◂ committed  ▹ position").detail(Detail::Commits.name());
            let legend = legend.size(9.5);
            labels.extend(match others(view) {
                Some(others) => Some(third(&others).fit(rect.w)),
                None => Some(legend).filter(|legend| legend.width() <= rect.w),
            });
        }
        Self {
            rect,
            labels,
            title: title(view, count, captions),
        }
    }
}

/// The other groups of the topic with their lag; `None` if there are none.
fn others(view: &ClusterView) -> Option<String> {
    let mut said = String::new();
    for group in view.groups.iter().filter(|group| group.id != view.group.id) {
        let lag: u64 = group.partitions.iter().map(|part| part.lag).sum();
        said.push_str(if said.is_empty() { "+ " } else { ", " });
        said.push_str(&group.id);
        said.push_str(" lag ");
        said.push_str(&brief(lag));
    }
    (!said.is_empty()).then_some(said)
}

fn title(view: &ClusterView, count: usize, captions: &Captions) -> String {
    let group = &view.group;
    let state = match group.state {
        "" => "not yet known to a coordinator",
        state => state,
    };
    let number = match group.protocol {
        "consumer" => "group epoch",
        _ => "generation",
    };
    let mut title = format!("Group {}: {state}, {number} {}, ", group.id, group.generation);
    if !captions.assignor.is_empty() {
        title += &format!("{}, ", captions.assignor);
    }
    title += &format!("{count} consumers.");
    if let Some(broker) = group.coordinator {
        title += &format!(" Its coordinator is broker {}.", view.broker_ids.of(broker));
    }
    if let Some(others) = others(view) {
        title += &format!(" Other groups on the topic: {}.", &others[2..]);
    }
    title += " In the picture, a filled flag is its committed offset, an open flag its position.";
    title
}

/// Where the box of a consumer stands.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ConsumerSeat {
    /// Beside these rows; it may own others as well.
    Rows(Range<usize>),
    /// On the bench, at that place.
    Bench(usize),
}

/// Places the consumers, given the rows that each one owns, ascending. An owner stands beside its longest run of rows.
/// The others share the free rows as the range assignor would, so that nothing moves while a rebalance revokes
/// everything. Consumers that still have no row wait on the bench.
pub fn seats(rows: usize, owned: &[Vec<usize>]) -> Vec<ConsumerSeat> {
    let mut taken = vec![false; rows];
    let mut seats: Vec<Option<ConsumerSeat>> = vec![None; owned.len()];
    for (seat, own) in seats.iter_mut().zip(owned) {
        let own: Vec<usize> = own.iter().copied().filter(|row| *row < rows && !taken[*row]).collect();
        let longest = own
            .chunk_by(|a, b| a + 1 == *b)
            .max_by_key(|run| (run.len(), rows - run[0]));
        if let Some([first, rest @ ..]) = longest {
            let end = first + rest.len() + 1;
            taken[*first..end].fill(true);
            *seat = Some(ConsumerSeat::Rows(*first..end));
        }
    }
    for row in owned.iter().flatten() {
        if let Some(taken) = taken.get_mut(*row) {
            *taken = true;
        }
    }
    let free: Vec<usize> = (0..rows).filter(|row| !taken[*row]).collect();
    let waiting: Vec<usize> = (0..seats.len()).filter(|i| seats[*i].is_none()).collect();
    let (each, extra) = (free.len() / waiting.len().max(1), free.len() % waiting.len().max(1));
    let (mut next, mut benched) = (0, 0);
    for (i, consumer) in waiting.into_iter().enumerate() {
        let count = each + usize::from(i < extra);
        let share = &free[next..next + count];
        next += count;
        let run = share
            .chunk_by(|a, b| a + 1 == *b)
            .max_by_key(|run| (run.len(), rows - run[0]));
        seats[consumer] = Some(match run {
            Some(run) => ConsumerSeat::Rows(run[0]..run[0] + run.len()),
            None => {
                benched += 1;
                ConsumerSeat::Bench(benched - 1)
            }
        });
    }
    seats.into_iter().flatten().collect()
}

/// Reduces the view to that group: its consumers, its lag and its cursors. Keeps the shown group if there is none of
/// that name.
pub fn show_group(view: &mut ClusterView, group: &str) {
    let wanted = view
        .groups
        .iter()
        .find(|shown| shown.id == group && *group != view.group.id);
    if let Some(shown) = wanted.cloned() {
        for row in &mut view.partitions {
            let Some(of_group) = shown.partitions.iter().find(|part| part.partition == row.index) else {
                continue;
            };
            let owner = view
                .consumers
                .iter()
                .find(|consumer| Some(number(consumer)) == of_group.owner && *consumer.group == *shown.id);
            let owned = owner.filter(|consumer| !ProcessStatus::from_consumer(consumer).is_gone());
            let owned = owned.and_then(|consumer| consumer.owned.iter().find(|owned| owned.partition == row.index));
            row.committed = of_group.committed;
            row.position = owned.map(|owned| owned.processed);
            row.lag = of_group.lag;
        }
        view.group = shown;
    }
    let group = &view.group;
    view.consumers.retain(|consumer| *consumer.group == *group.id);
}

#[cfg(test)]
mod tests {
    use super::super::sample;
    use super::*;

    #[test]
    fn owners_stand_beside_their_rows() {
        assert_eq!(
            seats(4, &[vec![0, 1], vec![2], vec![3]]),
            [
                ConsumerSeat::Rows(0..2),
                ConsumerSeat::Rows(2..3),
                ConsumerSeat::Rows(3..4)
            ]
        );
    }

    #[test]
    fn revoking_everything_moves_no_consumer() {
        let owned = seats(7, &[vec![0, 1, 2], vec![3, 4], vec![5, 6]]);
        assert_eq!(seats(7, &[vec![], vec![], vec![]]), owned);
        assert_eq!(seats(7, &[vec![0, 1, 2], vec![], vec![]]), owned);
    }

    #[test]
    fn a_consumer_without_a_row_waits_on_the_bench() {
        assert_eq!(
            seats(1, &[vec![], vec![0], vec![]]),
            [ConsumerSeat::Bench(0), ConsumerSeat::Rows(0..1), ConsumerSeat::Bench(1)]
        );
        assert_eq!(seats(0, &[vec![]]), [ConsumerSeat::Bench(0)]);
    }

    #[test]
    fn an_owner_stands_beside_its_longest_run_of_rows() {
        assert_eq!(
            seats(6, &[vec![0, 3, 4], vec![1, 2, 5]]),
            [ConsumerSeat::Rows(3..5), ConsumerSeat::Rows(1..3)]
        );
    }

    #[test]
    fn two_owners_of_one_row_do_not_overlap() {
        assert_eq!(
            seats(2, &[vec![0, 1], vec![1]]),
            [ConsumerSeat::Rows(0..2), ConsumerSeat::Bench(0)]
        );
    }

    #[test]
    fn another_group_has_its_own_consumers_and_cursors() {
        let view = sample::two_groups(sample::view(3, 3, 2, 3));
        let mut main = view.clone();
        show_group(&mut main, "payouts");
        assert_eq!((main.consumers.len(), main.group.id.as_str()), (2, "payouts"));
        assert_eq!(main.partitions, view.partitions);
        let mut other = view.clone();
        show_group(&mut other, "billing");
        assert_eq!((other.consumers.len(), other.group.id.as_str()), (1, "billing"));
        assert_eq!(
            (other.partitions[0].committed, other.partitions[0].position),
            (Some(7), Some(9))
        );
        let mut unknown = view;
        show_group(&mut unknown, "nobody");
        assert_eq!(unknown.group.id, "payouts");
    }
}
