//! Places short labels beside moving shapes. Each label takes a free position, or is left out.

use partitura_draw::{Ink, Label, Point, Rect, Shape, around, between};

/// Places the labels of one picture without overlap. Labels that are added earlier have priority.
#[derive(Default)]
pub(super) struct Captions {
    taken: Vec<Rect>,
    pub(super) shapes: Vec<Shape>,
}

impl Captions {
    /// Keeps all later labels out of `rect`.
    pub(super) fn avoid(&mut self, rect: Rect) {
        self.taken.push(rect);
    }

    /// Keeps all later texts off a straight line.
    pub(super) fn avoid_line(&mut self, from: Point, to: Point) {
        const PIECES: u8 = 24;
        let dot = |piece| around(between(from, to, f64::from(piece) / f64::from(PIECES)), 6.0, 2.0);
        self.taken.extend((0..=PIECES).map(dot));
    }

    /// Adds `label` in the first of `rows` that has space for it, as near to its own `x` as possible. The label's `y`
    /// is relative to the row.
    pub(super) fn add_near(&mut self, ink: Ink, edges: (f64, f64), label: &Label, rows: &[f64]) {
        let shifts = || (0..24).map(|step: i32| f64::from((step + 1) / 2) * if step % 2 == 0 { 12.0 } else { -12.0 });
        let positions = rows
            .iter()
            .flat_map(|y| shifts().map(move |dx| (label.at.x + dx, label.at.y + y)));
        self.add(ink, edges, positions.map(|(x, y)| label.clone().at(x, y)));
    }

    /// Adds the first of `labels` that overlaps nothing once it is moved to lie between `left` and `right`. Adds none
    /// if all overlap.
    pub(super) fn add(&mut self, ink: Ink, (left, right): (f64, f64), labels: impl IntoIterator<Item = Label>) {
        let within = |label: Label| {
            let mut label = label.fit(right - left);
            let bounds = label.bounds();
            label.at.x += (left - bounds.x).max(0.0) + (right - bounds.right()).min(0.0);
            label
        };
        let is_free = |label: &Label| {
            !self
                .taken
                .iter()
                .any(|other| other.overlaps(&label.bounds().inset(-1.0)))
        };
        if let Some(label) = labels.into_iter().map(within).find(is_free) {
            self.taken.push(label.bounds());
            self.shapes.push(ink.text(label));
        }
    }
}
