//! Draws the alert lamps beside the machines: the disk lamp always, and the others only while their alert fires.

use super::machine::Machine;
use crate::alerts::{Lamp, draw_lamps};
use crate::drawing::Sheet;
use partitura_draw::{Point, Rect};
use partitura_engine::sim::AlertMetric;

/// Draws the lamps, wired to the machines concerned. A disk alert's wire starts at the disk's threshold line. Other
/// wires, such as for a missing replica, start on top of the machine.
pub(super) fn draw(sheet: &mut Sheet, lamps: &[Lamp], machines: &[Machine], bounds: Rect) {
    // The disk's lamp is always shown, and any other only while it has an alert. It is the last of `lamps`, so the
    // reverse order keeps it at the top when others appear.
    let shown = lamps
        .iter()
        .rev()
        .filter(|lamp| lamp.metric == AlertMetric::Disk || lamp.alert.is_some());
    let wires_of = |lamp: &Lamp| {
        let wire = |machine: &Machine| {
            let frame = machine.layout.frame;
            let limit = machine.level.as_ref().and_then(|level| level.limit);
            if lamp.metric == AlertMetric::Disk
                && let Some(y) = limit
            {
                return vec![Point::new(machine.layout.disk.right(), y), Point::new(bounds.x, y)];
            }

            // Each metric has its own offset, so that the wires of different lamps do not overlap.
            let offset = 4.0 * f64::from(lamp.metric as u8);
            let x = frame.right() - 12.0 - 2.0 * offset;
            let y = frame.y - 6.0 - offset;
            vec![Point::new(x, frame.y), Point::new(x, y), Point::new(bounds.x, y)]
        };
        let concerned = machines.iter().filter(|machine| lamp.brokers.contains(&machine.broker));
        concerned.map(wire).collect()
    };
    draw_lamps(sheet, &Vec::from_iter(shown.cloned()), bounds, wires_of);
}
