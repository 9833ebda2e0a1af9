//! Where the parts are: a row for each client, and three walls across all rows.

use super::gate::Gate;
use super::model::Client;
use crate::drawing::Sheet;
use partitura_draw::Rect;

pub(super) struct Places {
    pub(super) rows: Vec<Row>,
    /// In the order of the gates.
    walls: [Rect; 3],
    /// The size of the sign on top of a wall.
    pub(super) sign: f64,
    /// The edge of a record.
    pub(super) tile: f64,
    /// The height of a row.
    pub(super) pitch: f64,
}

/// The exception of a client is above its road, and its failed records are below.
pub(super) struct Row {
    pub(super) producer: Rect,
    pub(super) topic: Rect,
    /// The y of the road.
    pub(super) y: f64,
}

const HIGHEST_ROW: f64 = 220.0;

impl Places {
    pub(super) fn new(sheet: &mut Sheet, clients: &[Client]) -> Self {
        let (width, height) = sheet.size;
        let margin = if sheet.is_narrow() { 6.0 } else { 16.0 };
        let sign = (height * 0.1).min(width * 0.08).clamp(20.0, 52.0);
        let top = sign + sheet.font + 14.0;
        let pitch = ((height - top - 6.0) / clients.len() as f64).min(HIGHEST_ROW);
        let first = top + (height - top - 6.0 - pitch * clients.len() as f64) / 2.0;
        let pitch_now = sheet.ease(u32::MAX, "pitch", pitch);
        let (side, card) = ((width - 2.0 * margin) * 0.19, (pitch_now * 0.8).min(130.0));
        let row = |(place, client): (usize, &Client)| {
            let y = sheet.ease(client.number, "y", first + pitch * (place as f64 + 0.5));
            let at = |x: f64| Rect::new(x, y - card / 2.0, side, card);
            Row {
                producer: at(margin),
                topic: at(width - margin - side),
                y,
            }
        };
        let thickness = (width * 0.022).clamp(9.0, 24.0);
        let wall = |share: f64| Rect::new(width * share - thickness / 2.0, top, thickness, height - top - 4.0);
        Self {
            rows: clients.iter().enumerate().map(row).collect(),
            walls: [0.41, 0.57, 0.73].map(wall),
            sign,
            pitch,
            tile: (pitch * 0.27)
                .min(width * 0.033)
                .max(if pitch >= 40.0 { 13.0 } else { 9.0 }),
        }
    }

    pub(super) fn wall(&self, gate: Gate) -> Rect {
        self.walls[gate as usize]
    }

    /// The opening of a wall in that row.
    pub(super) fn door(&self, gate: Gate, row: &Row) -> Rect {
        let wall = self.wall(gate);
        Rect::new(wall.x, row.y - self.tile * 0.9, wall.w, self.tile * 1.8)
    }

    /// The x at which the free space in front of a wall begins.
    pub(super) fn before(&self, gate: Gate, row: &Row) -> f64 {
        let earlier = (gate as usize).checked_sub(1);
        earlier.map_or(row.producer.right(), |place| self.walls[place].right())
    }
}
