//! Draws the controllers above the brokers, the heartbeats in flight to them, and network cuts.

use super::Cluster;
use crate::drawing::Sheet;
use crate::sessions::is_cut;
use crate::views::brokers::controller;
use partitura_draw::{Course, Ink, PathData, Point, Rect, Shape};
use partitura_lesson::Detail;

// The active controller's card.
const CARD_HEIGHT_SHARE: f64 = 0.48;
const MIN_CARD_HEIGHT: f64 = 17.0;
const CARD_WIDTH_SHARE: f64 = 0.4;
const MAX_CARD_WIDTH: f64 = 190.0;
const CARD_INSET: f64 = 8.0;
const HEART_SHARE: f64 = 0.5;
const MIN_HEART: f64 = 13.0;

// The line above the columns, and the shares of its width for a warning and for the dedicated controllers.
const LINE_TOP: f64 = 11.0;
const WARNING_RISE: f64 = 4.0;
const WARNING_WIDTH_SHARE: f64 = 0.6;
const BADGES_WIDTH_SHARE: f64 = 0.3;

/// Returns the bounds of the controller's card, which is centred above the brokers' session rings. `None` without those.
pub(super) fn card(cluster: &Cluster) -> Option<Rect> {
    let grid = &cluster.grid;
    let ring_x = |column: Option<&Rect>| Some(grid.ring(*column?)?.0.x);
    let (first_ring_x, last_ring_x) = (ring_x(grid.columns.first())?, ring_x(grid.columns.last())?);
    let height = (grid.above.h * CARD_HEIGHT_SHARE).max(MIN_CARD_HEIGHT).floor();
    let width = (grid.size.0 * CARD_WIDTH_SHARE).min(MAX_CARD_WIDTH);
    let left = ((first_ring_x + last_ring_x - width) / 2.0).clamp(2.0, grid.size.0 - width - 2.0);
    Some(Rect::new(left.floor(), grid.above.y + 2.0, width, height))
}

/// Draws the controllers above the columns, with a wire from each broker. Returns the heartbeats on the wires.
pub(super) fn draw(sheet: &mut Sheet, cluster: &Cluster) -> Vec<Shape> {
    let grid = &cluster.grid;
    let line_y = grid.above.y + LINE_TOP.max(0.9 * sheet.badge_font());
    // This detail shows which nodes are controllers and coordinators.
    if sheet.style.details.has(Detail::Offices) {
        controller::draw_dedicated(
            sheet,
            Point::new(grid.above.right(), line_y),
            BADGES_WIDTH_SHARE * grid.above.w,
        );
    }

    let ring_x = |column: &Rect| grid.ring(*column).map(|(centre, _)| centre.x);
    let Some(card) = card(cluster) else {
        // Without session rings there are no wires and no card, so only a lost quorum is shown.
        controller::draw_lost_quorum(
            sheet,
            Point::new(grid.columns[0].x, line_y - WARNING_RISE),
            WARNING_WIDTH_SHARE * grid.above.w,
        );
        return Vec::new();
    };

    // A wire rises from its ring. It enters the card from below, or turns and enters it from the side.
    let mut hearts = Vec::new();
    for (broker, column) in cluster.view.brokers.iter().zip(&grid.columns) {
        let from = Point::new(ring_x(column).unwrap_or(column.x), column.y);
        let to = match from.x {
            x if x < card.x + CARD_INSET => Point::new(card.x, card.centre().y),
            x if x > card.right() - CARD_INSET => Point::new(card.right(), card.centre().y),
            x => Point::new(x, card.bottom()),
        };
        let wire = [Course::Turn(from, Point::new(from.x, to.y), to)];
        hearts.extend(controller::draw_wire(
            sheet,
            broker,
            &wire,
            (HEART_SHARE * card.h).max(MIN_HEART),
        ));
    }
    controller::draw_card(sheet, card);
    hearts
}

/// Draws a zigzag line between neighbouring brokers that a network cut separates.
pub(super) fn draw_cuts(sheet: &mut Sheet, cluster: &Cluster) {
    /// The height of one stroke of the zigzag, in pixels.
    const TOOTH: f64 = 11.0;
    /// The limits of how far the zigzag swings to either side.
    const MIN_REACH: f64 = 2.5;
    const MAX_REACH: f64 = 6.0;

    let view = cluster.view;
    let mut path = PathData::default();
    let neighbours = view.brokers.windows(2).zip(cluster.grid.columns.windows(2));
    for (_, columns) in neighbours.filter(|(brokers, _)| is_cut(view, brokers[0].id.into(), brokers[1].id.into())) {
        let left = columns[0];
        let right = columns[1];
        let middle = left.right().midpoint(right.x);
        let reach = ((right.x - left.right()) / 2.0).clamp(MIN_REACH, MAX_REACH);
        let corner = |tooth: u32| {
            (
                middle + [-reach, reach][tooth as usize % 2],
                left.y + TOOTH * f64::from(tooth),
            )
        };
        path.add_lines(&(0..=(left.h / TOOTH) as u32).map(corner).collect::<Vec<_>>());
    }
    if !path.is_empty() {
        sheet.layer("cuts", vec![Ink::Bad.stroke(3.0).path(path)]);
    }
}
