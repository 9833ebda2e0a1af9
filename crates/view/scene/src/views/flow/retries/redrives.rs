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
use partitura_run::derived::projections::system::Party;
use partitura_run::time::legs::Stop;

const TURN_RADIUS: f64 = 8.0;

/// The routes of redriven records.
#[derive(Default)]
pub(in crate::views::flow) struct Redrives {
    /// The points from the DLQ's cursor to the end of a strip, with the partition that the strip shows. `None` stands
    /// for any partition of a retry topic.
    routes: Vec<(Option<u16>, Vec<Point>)>,
}

/// A strip to which dead letters are written back.
struct Destination<'a> {
    /// The partition that the strip shows; `None` for a retry topic.
    partition: Option<u16>,
    bounds: RowBounds,
    slot: Rect,
    log: Option<&'a Log>,
}

impl Redrives {
    /// Draws a line from the redrive's card to each strip that it writes to. Draws nothing before the first redrive.
    pub(super) fn draw(sheet: &mut Sheet, flow: &Flow, layout: &Layout, rows: &[Row], side_rows: &[SideRow]) -> Self {
        // A redrive reads the DLQ, which is the last row. That has a reader's `line` only once there is a redrive.
        let dlq = side_rows
            .last()
            .filter(|row| row.topic.role == ConsumerRole::DeadLetter);
        let Some((dlq, line)) = dlq.and_then(|dlq| Some((dlq, dlq.line.as_ref()?))) else {
            return Self::default();
        };

        // A redrive writes to a retry topic, which has one row, or else to the partitions of the main topic.
        let role = sheet.focus.group().application.redrives_to();
        let mut destinations = Vec::new();
        if let Some(retry) = side_rows.iter().find(|row| row.topic.role == role) {
            destinations.push(Destination {
                partition: None,
                bounds: retry.bounds,
                slot: retry.next_slot(),
                log: retry.topic.shown.map(|side| side.log),
            });
        } else {
            // In the main topic, a partition only gets a line once a redriven record comes to it.
            let legs = sheet.legs();
            let writer = Party::Output(flow.groups[0].focus.group);
            for row in rows {
                // A followed record may still be on its way to this partition.
                let is_awaited = legs
                    .iter()
                    .any(|leg| leg.partition == row.id && matches!(leg.stop, Stop::Forwarded(_)));
                if is_awaited || record_flow(sheet.run, writer, row.id).is_some() {
                    destinations.push(Destination {
                        partition: Some(row.partition.index),
                        bounds: row.bounds,
                        slot: row.next_slot(),
                        log: row.log,
                    });
                }
            }
        }

        // The lines go up between the strips and the cards.
        let x = layout.strips.right().midpoint(layout.cards.x);
        let start = Point::new(dlq.card.x, dlq.card.y + 0.25 * dlq.card.h);
        let mut redrives = Self::default();
        let mut shapes = Vec::new();
        let mut arrows = PathData::default();
        for Destination {
            partition,
            bounds,
            slot,
            log,
        } in destinations
        {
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
            // Draw the redriven records, but no other forwarded ones, as dots on the line.
            let is_redrive = true;
            let redriven = log.into_iter().flat_map(|log| forwarded(log, is_redrive));
            sheet.stream("redrive", &courses, 0.0, redriven);
            sheet.add_arrowhead(&mut arrows, slot);
            // A followed record travels from the DLQ to the redrive's card, and then along this line.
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
