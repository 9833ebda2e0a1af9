//! Draws a rolling restart over the grid: a line that says what its operator does, and a tint on each upgraded broker.

mod facts;

pub(in crate::views::brokers) use facts::RollingFacts;

use super::Cluster;
use crate::drawing::Sheet;
use partitura_draw::{Colour, Ink, Rect, Shape};
use partitura_engine::sim::BrokerRestartState;

const UPGRADED_OPACITY: f64 = 0.16;
const CARD_RADIUS: f64 = 10.0;

/// The colour of the new version. It is none of those for a state.
pub(super) fn new_ink() -> Ink {
    Ink::Key(Colour::from_rank(6))
}

/// Tints the brokers that have the new version, and writes the progress of the rolling restart above the columns.
pub(super) fn draw(sheet: &mut Sheet, cluster: &Cluster, facts: &RollingFacts) {
    let grid = &cluster.grid;
    // The track is the band above the columns. It exists only during a rolling restart.
    let Some(band) = grid.track else { return };
    let mut shapes = Vec::new();
    for (broker, column) in cluster.view.brokers.iter().zip(&grid.columns) {
        if facts.is_upgrade && facts.version_of(broker.id) == BrokerRestartState::Started {
            let head = Rect {
                h: grid.header,
                ..*column
            };
            shapes.push(new_ink().fill().faded(UPGRADED_OPACITY).rect(head, CARD_RADIUS));
            shapes.push(new_ink().stroke(2.0).rect(*column, CARD_RADIUS));
        }
    }

    let left = grid.producers.x;
    let line = sheet.text(left, band.centre().y, Ink::Text, facts.progress(cluster.view));
    shapes.push(Shape::Text(line.fit(sheet.size.0 - left)));
    sheet.layer("rolling", shapes);
}
