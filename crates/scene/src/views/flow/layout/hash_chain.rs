//! The steps from a key to its partition, in a frame below the lanes.

use super::FlowScene;
use crate::drawing::Click;
use crate::target::Target;
use crate::views::flow::hash::{HashBox, HashChain};
use partitura_draw::{Ink, Label, PathData, Rect, Shape, text_at};
use partitura_lesson::ViewId;

// The frame around the chains, and the heights that each layout needs.
const FRAME_MARGIN: f64 = 5.0;
const FRAME_PAD: f64 = 5.0;
const ROWS_PAD: f64 = 3.0;
const MIN_FRAME_SHARE: f64 = 0.3;
const GATE_OVERHANG: f64 = 12.0;
const FRAME_RADIUS: f64 = 10.0;
const HEIGHT_FOR_TALL: f64 = 56.0;
const HEIGHT_FOR_LOW: f64 = 36.0;
const HINT_GAP: f64 = 8.0;
const HINT_FONT: f64 = 12.0;

// A box has the name of its step, its result, and the bits of the result.
const TALL_BOX_HEIGHT: f64 = 40.0;
const BOX_RADIUS: f64 = 7.0;
const RISE_FOR_BITS: f64 = 5.0;
const STEP_RISE: f64 = 8.0;
const RESULT_DROP: f64 = 7.0;
const BASELINE_DROP: f64 = 4.3;
const BITS_DROP: f64 = 25.0;
const STEP_FONT: f64 = 11.0;
const RESULT_FONT: f64 = 13.0;
const SET_BIT_HEIGHT: f64 = 8.0;
const BIT_WIDTH: f64 = 1.7;

/// The gap between two boxes, which holds an arrow.
const GAP: f64 = 15.0;
/// The horizontal padding of a box.
const PAD: f64 = 7.0;
/// The gap between a step and its result when they share a line.
const BESIDE: f64 = 12.0;
/// The width of the bars that show a hash's 32 bits.
const BITS: f64 = 80.0;

/// The layout of a hash step's box, chosen by the available height.
#[derive(Clone, Copy, PartialEq)]
enum BoxLayout {
    /// The step, its result, and the result's bits.
    Tall,
    /// The step above its result.
    Low,
    /// The step beside its result.
    Line,
}

impl FlowScene {
    pub(super) fn draw_hash(&mut self) {
        let model = self.model.clone();
        let width = self.columns.width;
        let top = self.columns.height;
        if model.hash.is_empty() || model.hash_height == 0.0 {
            return;
        }

        let bounds = Rect::new(
            self.columns.keys,
            top,
            width - 2.0 * self.columns.keys,
            model.hash_height - FRAME_MARGIN,
        );
        let form = match (model.hash.len(), bounds.h) {
            (1, HEIGHT_FOR_TALL..) => BoxLayout::Tall,
            (1, HEIGHT_FOR_LOW..) => BoxLayout::Low,
            _ => BoxLayout::Line,
        };

        let pad = if bounds.h < HEIGHT_FOR_LOW { 0.0 } else { ROWS_PAD };
        let pitch = (bounds.h - 2.0 * pad) / model.hash.len() as f64;
        let mut shapes = Vec::new();
        let mut right = MIN_FRAME_SHARE * width;
        for (index, chain) in model.hash.iter().enumerate() {
            let row = Rect::new(
                bounds.x + FRAME_PAD,
                top + pad + pitch * index as f64,
                bounds.w - 2.0 * FRAME_PAD,
                pitch,
            );
            right = right.max(draw_chain(chain, row.inset(1.0), form, model.has_hash_steps, &mut shapes) + FRAME_PAD);
        }

        let frame = Rect::new(
            bounds.x,
            top,
            right.max(self.columns.gate.right + GATE_OVERHANG) - bounds.x,
            bounds.h,
        );
        shapes.insert(0, Ink::Panel.fill().edged(Ink::Edge, 1.0).rect(frame, FRAME_RADIUS));
        self.add_layer("hash", shapes);
        self.add_hash_hotspot(frame, bounds, form);
    }

    /// A click unfolds the inner steps of the hash. If they do not fit into `bounds`, it opens *Keys* instead.
    fn add_hash_hotspot(&mut self, frame: Rect, bounds: Rect, form: BoxLayout) {
        let model = self.model.clone();
        let boxes = Vec::from_iter(&model.hash[0].boxes);
        let fits = length(&boxes, if form == BoxLayout::Line { form } else { BoxLayout::Tall })
            <= bounds.w - 2.0 * (FRAME_PAD + 1.0);
        let click = match boxes.iter().any(|one| one.is_inner) {
            false => Click::NOTHING,
            true if fits => Click::on(Target::HashSteps),
            true => Click::to(ViewId::Keys.into()),
        };

        let text = if model.has_hash_steps {
            "‹ less"
        } else {
            "its steps ›"
        };
        let hint = text_at(frame.right() + HINT_GAP, frame.centre().y, HINT_FONT, text);
        let mut area = frame;
        if click != Click::NOTHING && hint.bounds().right() <= self.columns.width {
            area = frame.union(&hint.bounds());
            self.hints.push(Ink::Focus.text(hint));
        }

        let descriptions: Vec<String> = model.hash.iter().map(HashChain::description).collect();
        self.add_hotspot("flow-hash".to_owned(), click, area, descriptions.join(" "), None);
    }
}

/// Adds the shapes of a hash chain to `shapes`. Returns the right edge of the last box.
fn draw_chain(chain: &HashChain, row: Rect, form: BoxLayout, is_open: bool, shapes: &mut Vec<Shape>) -> f64 {
    let mut boxes: Vec<&HashBox> = chain.boxes.iter().collect();
    if !is_open || length(&boxes, form) > row.w {
        boxes.retain(|one| !one.is_inner);
    }
    // If the line is still too long, omit the step names. After that, truncate the key, but never a number.
    let is_bare = form == BoxLayout::Line && length(&boxes, form) > row.w;
    let box_width = |one: &HashBox| {
        if is_bare {
            result(one).width() + 2.0 * PAD
        } else {
            width(one, form)
        }
    };
    let excess = (boxes.iter().map(|one| box_width(one) + GAP).sum::<f64>() - GAP - row.w).max(0.0);

    let mut x = row.x;
    let y = row.centre().y;
    for (index, one) in boxes.iter().enumerate() {
        let rect = Rect::new(x, row.y, box_width(one) - if index == 0 { excess } else { 0.0 }, row.h);
        let is_end = index == 0 || index + 1 == boxes.len();
        let (step_ink, ink) = match (is_end, one.is_inner) {
            (true, _) => (Ink::OnKey, Ink::OnKey),
            (_, true) => (Ink::Faint, Ink::Soft),
            _ => (Ink::Faint, Ink::Text),
        };
        if index > 0 {
            shapes.push(arrow_to(x, y));
        }
        let ground = if form == BoxLayout::Tall {
            Rect::new(x, y - TALL_BOX_HEIGHT / 2.0, rect.w, TALL_BOX_HEIGHT)
        } else {
            rect
        };
        if is_end {
            shapes.push(Ink::Key(chain.colour).fill().rect(ground, BOX_RADIUS));
        }

        let bits = if form == BoxLayout::Tall { one.bits } else { None };

        let left = x + PAD;
        let space = rect.w - 2.0 * PAD + 0.5;
        let y = if bits.is_some() { y - RISE_FOR_BITS } else { y };
        let step = step(one);
        let result = result(one);
        let [step_at, result_at] = match form {
            BoxLayout::Line if is_bare => [(left, y), (left, y)],
            BoxLayout::Line => [(left, y), (left + step.width() + BESIDE, y)],
            _ => [(left, y - STEP_RISE), (left, y + RESULT_DROP)],
        };
        let placed = |label: Label, (x, y): (f64, f64)| label.fit(space).at(x, y + BASELINE_DROP);
        if !is_bare {
            shapes.push(step_ink.text(placed(step, step_at)));
        }
        shapes.push(ink.text(placed(result, result_at)));

        let bars = if one.is_inner {
            Ink::Edge
        } else {
            Ink::without_letters(chain.colour)
        };
        shapes.extend(bits.map(|word| bars.fill().path(bit_bars(word, left, y + BITS_DROP))));
        x = rect.right() + GAP;
    }
    x - GAP
}

/// Draws the arrowhead in the gap before a box whose left edge is at `x`.
fn arrow_to(x: f64, y: f64) -> Shape {
    const CORNERS: [(f64, f64); 3] = [(-10.0, -5.0), (-4.0, 0.0), (-10.0, 5.0)];
    let arrow = CORNERS.map(|(dx, dy)| (x + dx, y + dy));
    Ink::Edge.fill().path(PathData::lines(&arrow))
}

fn length(boxes: &[&HashBox], form: BoxLayout) -> f64 {
    boxes.iter().map(|one| width(one, form) + GAP).sum::<f64>() - GAP
}

fn step(one: &HashBox) -> Label {
    text_at(0.0, 0.0, STEP_FONT, &one.step)
}

fn result(one: &HashBox) -> Label {
    text_at(0.0, 0.0, RESULT_FONT, &one.result)
        .mono()
        .strong_if(!one.is_inner)
}

fn width(one: &HashBox, form: BoxLayout) -> f64 {
    let step = step(one).width();
    let result = result(one).width();
    let bits = if form == BoxLayout::Tall && one.bits.is_some() {
        BITS
    } else {
        0.0
    };
    2.0 * PAD
        + if form == BoxLayout::Line {
            step + BESIDE + result
        } else {
            step.max(result).max(bits)
        }
}

/// Returns a path that shows the bits of `word`: a bar for a one, a dot for a zero, and the most significant bit on the
/// left.
fn bit_bars(word: u32, left: f64, bottom: f64) -> PathData {
    let mut bars = PathData::default();
    for index in 0..u32::BITS {
        let height = if word >> (u32::BITS - 1 - index) & 1 == 1 {
            SET_BIT_HEIGHT
        } else {
            1.0
        };
        let x = left + BITS / f64::from(u32::BITS) * f64::from(index);
        bars.add_box(Rect::new(x, bottom - height, BIT_WIDTH, height), 0.0);
    }
    bars
}
