//! The hash, as a gate that every band passes.

use super::FlowScene;
use crate::drawing::Click;
use crate::symptom_marks::severity_ink;
use partitura_draw::{Ink, PathData, Point, Rect, Shape};
use partitura_lesson::ViewId;

const OVERHANG: f64 = 40.0;
const MAX_RISE: f64 = 4.0;
const RADIUS: f64 = 7.0;
const SYMBOL_SHARE: f64 = 0.72;

// The mesh is a column of crosses.
const CROSS_HEIGHT: f64 = 8.0;
const CROSS_PITCH: f64 = 11.0;
const MESH_TOP: f64 = 6.0;
const MESH_INSET: f64 = 3.0;

// The `#`, as multiples of the radius of its disc.
const BAR_OFFSET: f64 = 0.22;
const BAR_SLANT: f64 = 0.09;
const HALF_HEIGHT: f64 = 0.55;
const HALF_WIDTH: f64 = 0.52;
const BAR_STROKE: f64 = 0.125;

impl FlowScene {
    /// Draws the hash as a gate across the bands. `first_y` is the centre line of the first key.
    pub(super) fn draw_gate(&mut self, first_y: Option<f64>) {
        let columns = self.columns;
        let top = first_y.map_or(columns.top, |y| (y - OVERHANG).max(columns.top - MAX_RISE));
        let bottom = columns.keys_bottom + columns.top - top;
        let gate = Rect::new(columns.gate.left, top, columns.gate.width(), bottom - top);

        let model = self.model.clone();
        let symptom = model.producers_symptom.as_ref();
        let edge = symptom.map_or(Ink::Edge, |symptom| severity_ink(symptom.severity));
        let mut shapes = vec![
            Ink::Panel.fill().faded(0.72).rect(gate, RADIUS),
            Ink::Edge.stroke(1.0).faded(0.55).path(mesh(gate)),
            edge.stroke(if symptom.is_some() { 2.0 } else { 1.0 })
                .rect(gate, RADIUS),
        ];

        // Connect the gate to the hash steps below the picture, which show what happens inside it.
        if let Some(x) = model.hash_stem() {
            let stem = PathData::lines(&[(x, gate.bottom()), (x, columns.height)]);
            shapes.push(Ink::Edge.stroke(2.0).path(stem));
        }
        if !model.is_keyless {
            shapes.extend(self.gate_symbol(gate));
        }
        self.add_layer("gate", shapes);

        let description = symptom.map_or_else(
            || format!("The producers choose a partition: {}", self.model.partitioner()),
            |symptom| symptom.sentence.clone(),
        );
        self.add_hotspot(
            "hash".to_owned(),
            Click::to(ViewId::Keys.into()),
            gate,
            description,
            None,
        );
    }

    /// Draws the hash symbol in the gap between two bands that is nearest to the middle, if any is large enough.
    fn gate_symbol(&self, gate: Rect) -> Vec<Shape> {
        let between = self.bands.windows(2).map(|two| {
            (
                two[0].gate_y() + two[0].width / 2.0,
                two[1].gate_y() - two[1].width / 2.0,
            )
        });
        let middle = gate.centre();
        let radius = SYMBOL_SHARE * gate.w;
        let gaps = between
            .filter(|(above, below)| below - above >= 2.0 * radius)
            .map(|(above, below)| (above + below) / 2.0);
        let nearest = gaps.min_by(|a, b| (a - middle.y).abs().total_cmp(&(b - middle.y).abs()));
        nearest.map_or_else(Vec::new, |y| hash_symbol(Point::new(middle.x, y), radius).to_vec())
    }
}

fn mesh(gate: Rect) -> PathData {
    let mut mesh = PathData::default();
    for row in 0..((gate.h - CROSS_HEIGHT) / CROSS_PITCH) as usize {
        let y = gate.y + MESH_TOP + CROSS_PITCH * row as f64;
        mesh.add_lines(&[(gate.x + MESH_INSET, y), (gate.right() - MESH_INSET, y + CROSS_HEIGHT)]);
        mesh.add_lines(&[(gate.x + MESH_INSET, y + CROSS_HEIGHT), (gate.right() - MESH_INSET, y)]);
    }
    mesh
}

/// A `#` in a disc.
fn hash_symbol(centre: Point, radius: f64) -> [Shape; 2] {
    let at = |x: f64, y: f64| (centre.x + x * radius, centre.y + y * radius);
    let mut symbol = PathData::default();
    for side in [-BAR_OFFSET, BAR_OFFSET] {
        symbol.add_lines(&[at(side + BAR_SLANT, -HALF_HEIGHT), at(side - BAR_SLANT, HALF_HEIGHT)]);
        symbol.add_lines(&[at(-HALF_WIDTH, side), at(HALF_WIDTH, side)]);
    }
    [
        Ink::Panel.fill().edged(Ink::Edge, 1.0).circle(centre, radius),
        Ink::Text.stroke(BAR_STROKE * radius).path(symbol),
    ]
}
