//! The lines on which a redrive writes dead letters back: to the end of their partition, or of the first retry topic.

use super::forwarded;
use super::row::SideRow;
use crate::drawing::{ReaderLine, RowBounds, Sheet};
use crate::rates::record_flow;
use crate::views::flow::Flow;
use crate::views::flow::layout::Layout;
use crate::views::flow::partitions::Row;
use partitura_draw::{Course, Ink, PathData, Point, Rect, path_along};
use partitura_engine::apps::application::ConsumerRole;
use partitura_engine::log::Log;
use partitura_run::legs::Stop;
use partitura_run::projections::system::Party;

const TURN_RADIUS: f64 = 8.0;

/// The routes of redriven records.
#[derive(Default)]
pub(in crate::views::flow) struct Redrives {
    /// The points from the DLQ's cursor to the end of a strip, with the partition that the strip shows. `None` stands
    /// for any partition of a retry topic.
    routes: Vec<(Option<u16>, Vec<Point>)>,
}

impl Redrives {
    pub(super) fn draw(sheet: &mut Sheet, flow: &Flow, layout: &Layout, rows: &[Row], side_rows: &[SideRow]) -> Self {
        let dead = side_rows
            .last()
            .filter(|row| row.topic.role == ConsumerRole::DeadLetter);
        let Some((dead, line)) = dead.and_then(|dead| Some((dead, dead.line.as_ref()?))) else {
            return Self::default();
        };

        let role = sheet.focus.group().application.redrives_to();
        let goals: Vec<(Option<u16>, RowBounds, Rect, Option<&Log>)> =
            match side_rows.iter().find(|row| row.topic.role == role) {
                Some(retry) => vec![(
                    None,
                    retry.bounds,
                    retry.next_slot(),
                    retry.topic.shown.map(|side| side.log),
                )],
                None => {
                    let legs = sheet.legs();
                    let is_awaited = |row: &Row| {
                        legs.iter()
                            .any(|leg| leg.partition == row.id && matches!(leg.stop, Stop::Forwarded(_)))
                    };
                    let has_got_one = |row: &&Row| {
                        is_awaited(row)
                            || record_flow(sheet.run, Party::Output(flow.groups[0].focus.group), row.id).is_some()
                    };
                    let rows = rows.iter().filter(has_got_one);
                    rows.map(|row| (Some(row.partition.index), row.bounds, row.next_slot(), row.log))
                        .collect()
                }
            };

        let x = layout.strips.right().midpoint(layout.cards.x);
        let start = Point::new(dead.card.x, dead.card.y + 0.25 * dead.card.h);
        let mut redrives = Self::default();
        let (mut shapes, mut arrows) = (Vec::new(), PathData::default());
        for (partition, bounds, slot, log) in goals {
            let above = Point::new(slot.centre().x, bounds.ribbon_y(0.0));
            let corners = [
                start,
                Point::new(x, start.y),
                Point::new(x, above.y),
                above,
                Point::new(above.x, slot.y),
            ];
            let courses = Course::through(&corners, TURN_RADIUS);
            shapes.push(Ink::Ok.stroke(2.5).path(path_along(&courses)));
            sheet.stream(
                "redrive",
                &courses,
                0.0,
                log.into_iter().flat_map(|log| forwarded(log, true)),
            );
            sheet.add_arrowhead(&mut arrows, slot);
            redrives
                .routes
                .push((partition, ReaderLine::points(line).chain(corners).collect()));
        }
        sheet.layer("redrive", shapes);
        sheet.front.push(Ink::Ok.fill().path(arrows));
        redrives
    }

    /// Returns the route of a record that is redriven to `partition`.
    pub(in crate::views::flow) fn route(&self, partition: u16) -> Vec<Point> {
        let mut routes = self.routes.iter();
        let route = routes.find(|(goal, _)| goal.is_none_or(|goal| goal == partition));
        route.map_or_else(Vec::new, |(_, route)| route.clone())
    }
}
