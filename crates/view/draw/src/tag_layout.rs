//! Positions record names and lesson labels so that they cover no other text.

use crate::{Ink, PathData, Point, Rect, Shape, Tile, text_at};
use tiny_sort::stable::sort_by;

/// How much higher than its font size the frame around a name or a label is, in pixels.
pub(crate) const TAG_PADDING: f64 = 7.0;

/// What it costs to cover an avoided and a spared area, as a distance from the target in pixels.
const AVOIDED_COST: f64 = 60.0;
const SPARED_COST: f64 = 110.0;
/// What it costs to lie below the target instead of above it, left of it, or on it.
const BELOW_COST: f64 = 5.0;
const BESIDE_COST: f64 = 20.0;
const OVERLAP_COST: f64 = 200.0;
/// What each step to the side costs.
const SIDEWAYS_COST: f64 = 9.0;
/// How much better a position must be for a label to leave the one that it has.
const MOVE_COST: f64 = 100.0;

/// The vertical distance between two positions that are tried, in pixels.
const ROW_STEP: f64 = 7.0;

/// The text of each label, with the position of its frame relative to the centre of its target.
pub type TagPositions = Vec<(String, Point)>;

/// Positions the record names and lesson labels of one picture, and tracks which space is taken.
pub struct TagLayout {
    bounds: Rect,
    font: f64,
    taken: Vec<Rect>,
    avoided: Vec<Rect>,
    spared: Vec<Rect>,
    before: TagPositions,
    placed: TagPositions,
}

/// Returns the space that the line from a label's `frame` to its target `near` takes; `None` if the two touch.
fn stem(frame: Rect, near: Rect) -> Option<Rect> {
    let top = frame.bottom().min(near.bottom());
    let height = frame.y.max(near.y) - top;
    let x = frame.centre().x.clamp(near.x, near.right().max(near.x));
    (height > 0.0).then(|| Rect::new(x - 1.0, top, 2.0, height))
}

impl TagLayout {
    /// Creates a layout within `bounds`. `taken` holds the bounding boxes of the texts that are already in the picture.
    pub fn new(bounds: Rect, font: f64, taken: Vec<Rect>) -> Self {
        Self {
            bounds,
            font,
            taken,
            avoided: Vec::new(),
            spared: Vec::new(),
            before: Vec::new(),
            placed: Vec::new(),
        }
    }

    /// Sets areas that a label covers only if it would otherwise cover a text or lie far from its target.
    #[must_use]
    pub fn avoiding(self, avoided: Vec<Rect>) -> Self {
        Self { avoided, ..self }
    }

    /// Sets the bounds of texts that give way to a label that has no other space nearby.
    #[must_use]
    pub fn sparing(self, spared: Vec<Rect>) -> Self {
        Self { spared, ..self }
    }

    /// Sets the positions of the last layout. A label keeps its position unless another is much better.
    #[must_use]
    pub fn continuing(self, before: TagPositions) -> Self {
        Self { before, ..self }
    }

    /// Returns the positions of the labels, for the next layout.
    pub fn finish(self) -> TagPositions {
        self.placed
    }

    fn height(&self) -> f64 {
        self.font + TAG_PADDING
    }

    fn widest(&self) -> f64 {
        (0.7 * self.bounds.w).min(21.0 * self.font)
    }

    /// Positions a callout with the tile's name. Does nothing if the tile has no name.
    pub fn name(&mut self, tile: &mut Tile) {
        if let Some(text) = tile.title.clone().filter(|title| !title.is_empty()) {
            self.call_out(tile, text);
        }
    }

    /// Positions a callout with `text` near the tile, and stores it in `tile.callout`.
    fn call_out(&mut self, tile: &mut Tile, text: String) {
        let label = text_at(0.0, 0.0, self.font, text).strong().fit(self.widest());
        // A negative inset enlarges the tile by a margin, which leaves space for the ring of a timer, or for crosses.
        let has_signs = tile.timer.is_some() || tile.failures > 0;
        let near = tile.rect.inset(if has_signs { -10.0 } else { -5.0 });
        let width = label.width() + self.font * 0.8;

        // The callout of a moving tile passes over other texts anyway, so it does not look for free space. It stays
        // centred above or below the tile, because it would cover the tile while it changed sides.
        let is_moving = tile.schedule().is_some_and(|schedule| !schedule.has_ended);
        let frame = if is_moving {
            let above = Point::new(-width / 2.0, -near.h / 2.0 - self.height());
            // Stay on the side that the name had in the last layout.
            let before = self.before.iter().find(|(other, _)| *other == label.text);
            let is_above = before.is_none_or(|(_, offset)| offset.y < 0.0);
            let offset = if is_above {
                above
            } else {
                Point::new(above.x, near.h / 2.0)
            };
            self.placed.push((label.text.clone(), offset));
            Rect::new(
                near.centre().x + offset.x,
                near.centre().y + offset.y,
                width,
                self.height(),
            )
        } else {
            // A stem is the line from the callout to its tile.
            let has_stem = true;
            self.find(&label.text, near, width, has_stem)
        };
        tile.callout = Some((frame, label.text));
    }

    /// Returns the width in pixels of a lesson step's label with `text`, including its padding.
    fn label_width(&self, text: &str) -> f64 {
        text_at(0.0, 0.0, self.font, text).strong().fit(self.widest()).width() + self.font
    }

    /// Draws a lesson step's label in free space near the top or bottom edge of `near`.
    pub fn label(&mut self, near: Rect, text: &str) -> [Shape; 2] {
        let frame = self.find(text, near, self.label_width(text), false);
        let label = text_at(frame.centre().x, frame.centre().y, self.font, text).strong();
        [
            Ink::Focus.fill().rect(frame, 9.0),
            Ink::Paper.text(label.middle().fit(self.widest())),
        ]
    }

    /// Draws a lesson step's label, with a line to its target `near` if there was no space right beside the target.
    pub fn tied_label(&mut self, near: Rect, text: &str) -> Vec<Shape> {
        let label = self.label(near, text);
        let frame = self.taken.last().copied().unwrap_or(near);
        let nearest = |rect: Rect, to: Point| (to.x.max(rect.x).min(rect.right()), to.y.max(rect.y).min(rect.bottom()));
        let end = nearest(near, frame.centre());
        let line = PathData::lines(&[nearest(frame.inset(self.height() / 2.0), Point::new(end.0, end.1)), end]);
        let mut shapes = Vec::new();
        let is_apart = !frame.overlaps(&near.inset(-3.0));
        if is_apart {
            shapes.push(Ink::Focus.stroke(1.5).path(line));
        }
        shapes.extend(label);
        shapes
    }

    /// Finds and reserves the free position for a frame that is closest to the top edge of `near`, or else to its
    /// bottom edge. If none is free, the frame covers other text. `has_stem` says that a line leads to `near`.
    fn find(&mut self, text: &str, near: Rect, width: f64, has_stem: bool) -> Rect {
        const MAX_ROWS: i32 = 16;
        const MAX_ROWS_ON_TARGET: i32 = 6;
        const MAX_SIDEWAYS: i32 = 4;
        let bounds = self.bounds;
        // Returns the cost and the frame of a position that is `rows` steps away from `near`, and `sideways` steps off
        // centre. Negative rows lie on the target. A cost counts like a distance in pixels.
        let candidate = |rows: i32, sideways: i32, is_below: bool| {
            let distance = ROW_STEP * f64::from(rows.abs());
            let y = if is_below {
                near.bottom() + ROW_STEP * f64::from(rows)
            } else {
                near.y - self.height() - ROW_STEP * f64::from(rows)
            };
            let x = near.centre().x - width / 2.0 + f64::from(sideways) * (width / 4.0).max(12.0);
            // Distance costs twice as much for a label that has no line to its target.
            let cost = distance * if has_stem { 1.0 } else { 2.0 }
                + SIDEWAYS_COST * f64::from(sideways.abs())
                + if is_below { BELOW_COST } else { 0.0 }
                + if rows < 0 { OVERLAP_COST } else { 0.0 };
            (
                cost,
                Rect::new(x.min(bounds.w - width - 2.0).max(2.0), y, width, self.height()),
            )
        };

        // The candidates form a grid above and below the target. A label without a line may also overlap its target, in
        // case the target fills the bounds.
        let first_row = if has_stem { 0 } else { -MAX_ROWS_ON_TARGET };
        let grid = (first_row..MAX_ROWS).flat_map(|rows| {
            (-MAX_SIDEWAYS..=MAX_SIDEWAYS)
                .flat_map(move |sideways| [false, true].map(|is_below| candidate(rows, sideways, is_below)))
        });
        let mut candidates: Vec<(f64, Rect)> = grid
            .filter(|(_, frame)| frame.y >= bounds.y && frame.bottom() <= bounds.bottom())
            .collect();
        // A label may also stand left of its target: at its middle, or else at its top or its bottom.
        let spare_height = (near.h - self.height()) / 2.0;
        for (shift, cost) in [
            (0.0, 0.0),
            (-spare_height, SIDEWAYS_COST),
            (spare_height, SIDEWAYS_COST),
        ] {
            let y = near.centre().y - self.height() / 2.0 + shift;
            let beside = Rect::new(near.x - width - 2.0, y, width, self.height());
            // The line of a callout leads to the middle.
            if bounds.contains(&beside) && (shift == 0.0 || !has_stem) {
                candidates.push((BESIDE_COST + cost, beside));
            }
        }

        // The position from the last layout gets a bonus, so that a label does not hop about.
        let centre = near.centre();
        let before = self.before.iter().filter(|(other, _)| other == text);
        let before =
            before.map(|(_, offset)| Rect::new(centre.x + offset.x, centre.y + offset.y, width, self.height()));
        candidates.extend(
            before
                .filter(|frame| bounds.contains(frame))
                .map(|frame| (-MOVE_COST, frame)),
        );
        sort_by(&mut candidates, |(a, _), (b, _)| a.total_cmp(b));

        let is_clear_of =
            |others: &[Rect], frame: &Rect| !others.iter().any(|other| other.overlaps(&frame.inset(-1.0)));
        // `taken` frames must stay clear. `avoided` areas and `spared` (less important) texts may be covered at a fixed
        // cost, because a position far from the target is even harder to read.
        let cost = |(cost, frame): &(f64, Rect)| {
            let covered = [(&self.avoided, AVOIDED_COST), (&self.spared, SPARED_COST)].into_iter();
            let covered = covered.filter(|(areas, _)| !is_clear_of(areas, frame));
            let mut texts = self.taken.iter().chain(&self.spared);
            let crosses_text = stem(*frame, near).is_some_and(|stem| texts.any(|text| text.overlaps(&stem)));
            cost + covered.map(|(_, cost)| cost).sum::<f64>() + if crosses_text { SPARED_COST } else { 0.0 }
        };
        let best = |candidates: &[(f64, Rect)]| {
            let free = candidates.iter().filter(|(_, frame)| is_clear_of(&self.taken, frame));
            free.min_by(|a, b| cost(a).total_cmp(&cost(b))).map(|(_, frame)| *frame)
        };
        // Take the cheapest free candidate, or else the closest free position anywhere in the picture. If nothing is
        // free, take the cheapest candidate anyway.
        let (_, right_above) = candidate(0, 0, false);
        let frame = best(&candidates)
            .or_else(|| best(&self.anywhere(near, width)))
            .or(candidates.first().map(|(_, frame)| *frame))
            .unwrap_or(right_above);

        self.taken.push(frame);
        self.placed
            .push((text.to_owned(), Point::new(frame.x - centre.x, frame.y - centre.y)));
        frame
    }

    /// Returns frames all over the picture, each with its distance from `near`.
    fn anywhere(&self, near: Rect, width: f64) -> Vec<(f64, Rect)> {
        const STEP: f64 = 4.0;
        let steps =
            |from: f64, to: f64| (0..=((to - from) / STEP) as u32).map(move |step| from + STEP * f64::from(step));
        let bounds = self.bounds;
        let frames = steps(bounds.y, bounds.bottom() - self.height())
            .flat_map(|y| steps(2.0, bounds.w - width - 2.0).map(move |x| Rect::new(x, y, width, self.height())));
        frames
            .map(|frame| (frame.centre().distance(near.centre()), frame))
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_label_stays_where_it_has_had_to_go() {
        let (bounds, target) = (Rect::new(0.0, 0.0, 400.0, 300.0), Rect::new(150.0, 150.0, 100.0, 30.0));
        let place = |taken: Vec<Rect>, before: TagPositions| {
            let mut layout = TagLayout::new(bounds, 13.0, taken).continuing(before);
            layout.label(target, "hot");
            layout.finish()
        };
        let usual = place(Vec::new(), Vec::new());
        let aside = place(vec![Rect::new(0.0, 0.0, 400.0, 150.0)], usual.clone());
        assert_ne!(aside, usual);
        assert_eq!(place(Vec::new(), aside.clone()), aside);
    }
}
