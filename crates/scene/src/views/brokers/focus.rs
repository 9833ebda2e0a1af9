//! The keyboard in the picture: one thing has the focus, and arrow keys move it along the grid.

use super::consumer_box::number;
use crate::destination::Destination;
use crate::target::Target;
use partitura_draw::ArrowKey;
use partitura_engine::base::BrokerId;
use partitura_engine::observe::{ClusterView, ConsumerView};
use partitura_run::view_id::ViewId;

/// The things that the keyboard can reach, each with its row and its column.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FocusGrid(Vec<((i64, i64), Target)>);

/// All things in a grid of rows and columns. Above the rows are the brokers and the controllers, below them the
/// producers; left of the cells are the partitions, right of them the consumers.
fn things(view: &ClusterView) -> Vec<((i64, i64), Target)> {
    let (rows, columns) = (view.partitions.len() as i64, view.brokers.len() as i64);
    let mut things = vec![((-1, columns), Target::Group)];
    let isolated = view.controllers.iter().filter(|one| one.with_broker.is_none());
    things.extend(
        (0..)
            .zip(isolated)
            .map(|(column, one)| ((-2, column), Target::Controller(one.number))),
    );
    for (column, broker) in (0..).zip(&view.brokers) {
        things.push(((-1, column), Target::Broker(broker.id)));
        things.push(((rows, column), Target::Producers));
    }
    for (row, partition) in (0..).zip(&view.partitions) {
        things.push(((row, -1), Target::Partition(partition.index)));
        for (column, broker) in (0..).zip(&view.brokers) {
            if partition.replicas.contains(&broker.id) {
                things.push(((row, column), Target::Replica(partition.index, broker.id)));
            }
        }
        let owns = |one: &&ConsumerView| one.owned.iter().any(|owned| owned.partition == partition.index);
        let owner = view.consumers.iter().find(owns);
        things.extend(owner.map(|one| ((row, columns), Target::Consumer(number(one)))));
    }
    let idle = view.consumers.iter().filter(|one| one.owned.is_empty());
    things.extend(
        (columns..)
            .zip(idle)
            .map(|(column, one)| ((rows, column), Target::Consumer(number(one)))),
    );
    things
}

impl FocusGrid {
    /// The things of a view for which `is_drawn` holds.
    pub(super) fn new(view: &ClusterView, is_drawn: impl Fn(Target) -> bool) -> Self {
        Self(things(view).into_iter().filter(|(_, thing)| is_drawn(*thing)).collect())
    }

    /// The thing that has the focus at first: the first row.
    pub fn first(&self) -> Target {
        let row = self.0.iter().find(|(place, _)| *place == (0, -1));
        row.map_or(Target::Producers, |(_, thing)| *thing)
    }

    /// Whether the keyboard can reach that thing. A thing that has vanished must give up the focus.
    pub fn contains(&self, target: Target) -> bool {
        self.0.iter().any(|(_, thing)| *thing == target)
    }

    /// The thing that gets the focus after a step. At an edge, the focus stays.
    pub fn next(&self, from: Target, step: ArrowKey) -> Target {
        let things = &self.0;
        let place = things.iter().find(|(_, thing)| *thing == from).map(|(place, _)| *place);
        let (row, column) = place.unwrap_or_default();
        let is_ahead = |((r, c), thing): &&((i64, i64), Target)| match step {
            ArrowKey::Up => *c == column && *r < row && *thing != from,
            ArrowKey::Down => *c == column && *r > row && *thing != from,
            ArrowKey::Left => *r == row && *c < column && *thing != from,
            ArrowKey::Right => *r == row && *c > column && *thing != from,
            ArrowKey::Home | ArrowKey::End => *r == row,
        };
        let distance = |((r, c), _): &&((i64, i64), Target)| match step {
            ArrowKey::Home => *c,
            ArrowKey::End => -c,
            _ => (r - row).abs() + (c - column).abs(),
        };
        let nearest = things.iter().filter(is_ahead).min_by_key(distance);
        nearest.map_or(from, |(_, thing)| *thing)
    }
}

impl Target {
    /// Where a click leads, instead of opening the thing's menu. A right click still opens the menu.
    pub fn inside(self) -> Option<Destination> {
        match self {
            Target::Replica(index, broker) => Some(Destination::ReplicaLog(index, broker)),
            Target::Producers => Some(ViewId::Keys.into()),
            _ => None,
        }
    }

    /// Its name in `data-target` attributes.
    pub fn hook(self) -> String {
        match self {
            Target::Partition(p) => format!("p{p}"),
            Target::Broker(BrokerId(b)) => format!("b{b}"),
            Target::Replica(p, BrokerId(b)) => format!("r{p}-{b}"),
            Target::Leader(p) => format!("l{p}"),
            Target::HighWatermark(p) => format!("h{p}"),
            Target::Consumer(c) => format!("c{c}"),
            Target::Controller(c) => format!("q{c}"),
            Target::Producers => "producers".to_owned(),
            Target::Computation => "computation".to_owned(),
            Target::Group => "group".to_owned(),
            other => format!("{other:?}"),
        }
    }

    /// The thing with that name, if elements can have it.
    pub fn from_hook(hook: &str) -> Option<Target> {
        match hook {
            "producers" => return Some(Target::Producers),
            "computation" => return Some(Target::Computation),
            "group" => return Some(Target::Group),
            _ => {}
        }
        let (kind, rest) = hook.split_at_checked(1)?;
        Some(match kind {
            "p" => Target::Partition(rest.parse().ok()?),
            "b" => Target::Broker(BrokerId(rest.parse().ok()?)),
            "c" => Target::Consumer(rest.parse().ok()?),
            "q" => Target::Controller(rest.parse().ok()?),
            "r" => {
                let (partition, broker) = rest.split_once('-')?;
                Target::Replica(partition.parse().ok()?, BrokerId(broker.parse().ok()?))
            }
            _ => return None,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::super::sample;
    use super::*;
    use partitura_engine::base::BrokerId;

    fn after_steps(grid: &FocusGrid, from: Target, steps: &[ArrowKey]) -> Target {
        steps.iter().fold(from, |at, step| grid.next(at, *step))
    }

    #[test]
    fn arrow_keys_move_the_focus_along_the_grid() {
        let grid = FocusGrid::new(&sample::view(4, 3, 3, 3), |_| true);
        let start = grid.first();
        assert_eq!(start, Target::Partition(0));
        assert_eq!(grid.next(start, ArrowKey::Right), Target::Replica(0, BrokerId(1)));
        assert_eq!(
            after_steps(&grid, start, &[ArrowKey::Right, ArrowKey::Up]),
            Target::Broker(BrokerId(1))
        );
        assert_eq!(grid.next(start, ArrowKey::End), Target::Consumer(1));
        assert_eq!(after_steps(&grid, start, &[ArrowKey::End, ArrowKey::Up]), Target::Group);
        assert_eq!(
            after_steps(
                &grid,
                start,
                &[
                    ArrowKey::Right,
                    ArrowKey::Down,
                    ArrowKey::Down,
                    ArrowKey::Down,
                    ArrowKey::Down
                ]
            ),
            Target::Producers
        );
        assert_eq!(
            grid.next(start, ArrowKey::Up),
            start,
            "above the first row's name is nothing"
        );
    }

    #[test]
    fn a_place_without_a_replica_is_skipped() {
        let grid = FocusGrid::new(&sample::view(4, 4, 2, 1), |_| true);
        assert_eq!(
            grid.next(Target::Partition(2), ArrowKey::Right),
            Target::Replica(2, BrokerId(3))
        );
        assert_eq!(
            grid.next(Target::Replica(2, BrokerId(3)), ArrowKey::Right),
            Target::Consumer(2)
        );
    }

    #[test]
    fn the_arrow_keys_reach_everything() {
        let grid = FocusGrid::new(&sample::view(5, 3, 8, 2), |_| true);
        let mut reached = vec![grid.first()];
        let mut i = 0;
        while let Some(at) = reached.get(i).copied() {
            for step in [ArrowKey::Up, ArrowKey::Down, ArrowKey::Left, ArrowKey::Right] {
                let next = grid.next(at, step);
                if !reached.contains(&next) {
                    assert!(grid.contains(next), "{next:?}");
                    reached.push(next);
                }
            }
            i += 1;
        }
        // Rows, columns, cells, consumers, the head of the group, the producers.
        assert_eq!(reached.len(), 5 + 3 + 10 + 8 + 1 + 1);
    }

    #[test]
    fn a_target_is_found_by_its_name() {
        let broker = BrokerId(9);
        for target in [
            Target::Partition(63),
            Target::Broker(broker),
            Target::Replica(12, broker),
            Target::Consumer(12),
            Target::Controller(3),
            Target::Producers,
            Target::Computation,
            Target::Group,
        ] {
            assert_eq!(Target::from_hook(&target.hook()), Some(target));
        }
        assert_eq!(["", "r1", "p-1", "é", "b300"].map(Target::from_hook), [None; 5]);
    }
}
