//! The columns of the view *Join*, and the bounds of each stop on a record's path.

use super::journey::{MAX_PARTITIONS, Stop};
use super::topology::{TopicRole, Topology, partitions};
use crate::drawing::Sheet;
use partitura_draw::{Course, Point, Rect, around};

/// The limits of the height for a task.
const MIN_BAND: f64 = 66.0;
const MAX_BAND: f64 = 250.0;

/// The number of partitions that the picture always has space for, even if it must grow.
const MIN_PARTITIONS: u16 = 3;

/// The left edge and the width of a column.
type Column = (f64, f64);

/// The positions of the topics and the tasks in the view *Join*.
pub(super) struct JoinLayout {
    /// The bounds of the picture without the headings.
    pub(super) body: Rect,
    /// Each topic with the number of its lanes that are drawn.
    topics: Vec<(TopicRole, Column, u16)>,
    card: Column,
    /// The number of tasks that are drawn.
    pub(super) tasks: u16,
    /// The centre x and the side length of the repartition symbol.
    repartition: (f64, f64),
    /// The side length of a record's tile in a lane.
    pub(super) tile: f64,
}

impl JoinLayout {
    /// Divides the sheet into columns, and into one horizontal band for each task that fits. Makes the sheet taller
    /// if it is too short for the minimum number of bands.
    pub(super) fn new(sheet: &mut Sheet, topology: &Topology) -> Self {
        let heading_height = if sheet.size.1 > 400.0 {
            2.0 * sheet.font
        } else {
            sheet.font
        };
        let top = heading_height + 16.0;
        let min_height = top + f64::from(MIN_PARTITIONS) * MIN_BAND + 4.0;
        sheet.grow_to(min_height);
        let space = sheet.size.1.max(min_height) - top - 4.0;
        let max_lanes = ((space / MIN_BAND) as u16).clamp(MIN_PARTITIONS, MAX_PARTITIONS);
        let tasks = topology.task_count().clamp(1, max_lanes);
        // A single task may be as high as two.
        let height = space.min(f64::from(tasks.max(2)) * MAX_BAND);
        let body = Rect::new(5.0, top + (space - height) / 2.0, sheet.size.0 - 10.0, height);

        // The relative widths of the edges from a producer, a topic, the repartition, the edges to the tasks, and the
        // tasks' cards.
        let [fan_out, lane, repartition, link, card] = if sheet.is_narrow() {
            [0.25, 1.5, 1.2, 0.4, 4.1]
        } else {
            [0.5, 1.7, 1.4, 0.55, 3.3]
        };
        let before = if topology.repartition.is_some() {
            [lane, repartition]
        } else {
            [0.0; 2]
        };
        let after = if topology.table.is_some() {
            [link, lane, fan_out]
        } else {
            [0.3, 0.0, 0.0]
        };
        // From left to right: the stream, possibly through a repartition, then the tasks, then the table. Without a
        // table, only a margin follows the tasks.
        let shares = [
            fan_out, before[0], before[1], lane, link, card, after[0], after[1], after[2],
        ];
        let unit = body.w / shares.iter().sum::<f64>();
        // Each column is its left edge and its width.
        let mut columns = [(0.0, 0.0); 9];
        let mut x = body.x;
        for (column, share) in columns.iter_mut().zip(shares) {
            *column = (x, share * unit);
            x += share * unit;
        }

        let [_, origin, repartition, input, _, card, _, table, _] = columns;
        let (repartition_x, repartition_width) = repartition;
        let (_, input_width) = input;
        let topics = topology.topics().map(|(role, topic)| {
            let column = match role {
                TopicRole::Origin => origin,
                TopicRole::Input => input,
                TopicRole::Table => table,
            };
            (role, column, partitions(topic).min(max_lanes))
        });
        Self {
            body,
            topics: topics.collect(),
            card,
            tasks,
            // The centre and the side length of the symbol.
            repartition: (
                repartition_x + repartition_width / 2.0,
                (0.36 * repartition_width).min(64.0),
            ),
            // A record's tile takes at most about a quarter of a band's height, and less than half of a lane's width.
            tile: (0.24 * height / f64::from(tasks.max(3)))
                .min(0.42 * input_width)
                .clamp(15.0, 34.0),
        }
    }

    fn topic(&self, role: TopicRole) -> Option<(Column, u16)> {
        let found = self.topics.iter().find(|(own, ..)| *own == role);
        found.map(|(_, column, lanes)| (*column, *lanes))
    }

    /// The number of lanes drawn for the topic with this role.
    pub(super) fn lanes(&self, role: TopicRole) -> u16 {
        self.topic(role).map_or(0, |(_, lanes)| lanes)
    }

    /// Divides a column into `count` rows of equal height, and returns row `index`.
    fn band(&self, (x, width): Column, index: u16, count: u16) -> Rect {
        let height = self.body.h / f64::from(count);
        Rect::new(x, self.body.y + f64::from(index) * height, width, height)
    }

    /// The frame around the lanes of a topic.
    pub(super) fn frame(&self, role: TopicRole) -> Option<Rect> {
        let lanes = (0..self.lanes(role)).filter_map(|index| self.bounds(Stop::Lane(role, index)));
        Some(lanes.reduce(|all, lane| all.union(&lane))?.inset(-4.0))
    }

    /// Returns the bounds of a stop on a record's path, or `None` if it is not drawn. A lane that the application reads
    /// is level with its task.
    pub(super) fn bounds(&self, stop: Stop) -> Option<Rect> {
        match stop {
            // A topic's producer is a point on the picture's edge: on the right for the table, otherwise on the left.
            Stop::Source(role) => {
                let x = if role == TopicRole::Table {
                    self.body.right()
                } else {
                    self.body.x
                };
                Some(around(Point::new(x, self.frame(role)?.centre().y), 0.0, 0.0))
            }
            Stop::Lane(role, index) => {
                let (column, lanes) = self.topic(role).filter(|(_, lanes)| index < *lanes)?;
                // The origin topic is read by the repartition, so its lanes need not line up with the tasks.
                let band_count = if role == TopicRole::Origin { lanes } else { self.tasks };
                let band = self.band(column, index, band_count);
                // A lane has space for a tile, and for the partition's label above it.
                let height = (self.tile + 38.0).min(band.h - 10.0);
                Some(around(band.centre(), band.w, height))
            }
            Stop::Repartition => {
                let (x, side) = self.repartition;
                Some(around(Point::new(x, self.body.centre().y), side, side))
            }
            Stop::Task(index) => {
                if index >= self.tasks {
                    return None;
                }
                let band = self.band(self.card, index, self.tasks);
                Some(around(band.centre(), band.w, band.h - (0.1 * band.h).min(16.0)))
            }
        }
    }

    /// Returns the edge from one stop to the next, or `None` if either is not drawn.
    pub(super) fn course(&self, from: Stop, to: Stop) -> Option<Course> {
        let start = self.bounds(from)?;
        let end = self.bounds(to)?;
        let (from_x, to_x) = if start.x < end.x {
            (start.right(), end.x)
        } else {
            (start.x, end.right())
        };
        Some(Course::Horizontal(
            Point::new(from_x, start.centre().y),
            Point::new(to_x, end.centre().y),
        ))
    }

    /// Returns the bounds of the strip in a lane, below the partition's name.
    pub(super) fn strip(&self, role: TopicRole, index: u16) -> Option<Rect> {
        let lane = self.bounds(Stop::Lane(role, index))?;
        Some(around(lane.centre(), lane.w - 4.0, self.tile + 4.0))
    }
}
