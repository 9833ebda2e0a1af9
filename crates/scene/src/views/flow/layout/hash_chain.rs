//! The steps from a key to its partition, in a frame below the lanes.

use super::FlowScene;
use crate::drawing::Click;
use crate::target::Target;
use crate::views::flow::hash::{HashBox, HashChain};
use partitura_draw::{Ink, Label, PathData, Rect, Shape, text_at};
use partitura_lesson::ViewId;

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
        let (width, top) = self.columns.size;
        if model.hash.is_empty() || model.hash_height == 0.0 {
            return;
        }
        let bounds = Rect::new(
            self.columns.keys,
            top,
            width - 2.0 * self.columns.keys,
            model.hash_height - 5.0,
        );
        let form = match (model.hash.len(), bounds.h) {
            (1, 56.0..) => BoxLayout::Tall,
            (1, 36.0..) => BoxLayout::Low,
            _ => BoxLayout::Line,
        };
        let pad = if bounds.h < 36.0 { 0.0 } else { 3.0 };
        let pitch = (bounds.h - 2.0 * pad) / model.hash.len() as f64;
        let mut shapes = Vec::new();
        let mut right = 0.3 * width;
        for (index, chain) in model.hash.iter().enumerate() {
            let row = Rect::new(bounds.x + 5.0, top + pad + pitch * index as f64, bounds.w - 10.0, pitch);
            right = right.max(draw_chain(chain, row.inset(1.0), form, model.has_hash_steps, &mut shapes) + 5.0);
        }
        let frame = Rect::new(
            bounds.x,
            top,
            right.max(self.columns.gate.1 + 12.0) - bounds.x,
            bounds.h,
        );
        shapes.insert(0, Ink::Panel.fill().edged(Ink::Edge, 1.0).rect(frame, 10.0));
        self.add_layer("hash", shapes);
        let descriptions: Vec<String> = model.hash.iter().map(HashChain::description).collect();
        let boxes = Vec::from_iter(&model.hash[0].boxes);
        let fits = length(&boxes, if form == BoxLayout::Line { form } else { BoxLayout::Tall }) <= bounds.w - 12.0;
        let click = match boxes.iter().any(|one| one.is_inner) {
            false => Click::NOTHING,
            true if fits => Click::on(Target::HashSteps),
            true => Click::to(ViewId::Keys.into()),
        };
        let hint = text_at(
            frame.right() + 8.0,
            frame.centre().y,
            12.0,
            if model.has_hash_steps {
                "‹ less"
            } else {
                "its steps ›"
            },
        );
        let hint = Some(hint).filter(|hint| click != Click::NOTHING && hint.bounds().right() <= width);
        let area = hint.as_ref().map_or(frame, |hint| frame.union(&hint.bounds()));
        self.hints.extend(hint.map(|hint| Ink::Focus.text(hint)));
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
    let own_width = |one: &HashBox| {
        if is_bare {
            result(one).width() + 2.0 * PAD
        } else {
            width(one, form)
        }
    };
    let excess = (boxes.iter().map(|one| own_width(one) + GAP).sum::<f64>() - GAP - row.w).max(0.0);
    let mut x = row.x;
    let y = row.centre().y;
    for (index, one) in boxes.iter().enumerate() {
        let rect = Rect::new(x, row.y, own_width(one) - if index == 0 { excess } else { 0.0 }, row.h);
        let is_end = index == 0 || index + 1 == boxes.len();
        let (step_ink, ink) = match (is_end, one.is_inner) {
            (true, _) => (Ink::OnKey, Ink::OnKey),
            (_, true) => (Ink::Faint, Ink::Soft),
            _ => (Ink::Faint, Ink::Text),
        };
        if index > 0 {
            let arrow = [(x - 10.0, y - 5.0), (x - 4.0, y), (x - 10.0, y + 5.0)];
            shapes.push(Ink::Edge.fill().path(PathData::lines(&arrow)));
        }
        let ground = if form == BoxLayout::Tall {
            Rect::new(x, y - 20.0, rect.w, 40.0)
        } else {
            rect
        };
        shapes.extend(is_end.then(|| Ink::Key(chain.colour).fill().rect(ground, 7.0)));
        let bits = one.bits.filter(|_| form == BoxLayout::Tall);
        let left = x + PAD;
        let space = rect.w - 2.0 * PAD + 0.5;
        let y = if bits.is_some() { y - 5.0 } else { y };
        let step = step(one);
        let result = result(one);
        let [step_at, result_at] = match form {
            BoxLayout::Line if is_bare => [(left, y), (left, y)],
            BoxLayout::Line => [(left, y), (left + step.width() + BESIDE, y)],
            _ => [(left, y - 8.0), (left, y + 7.0)],
        };
        let placed = |label: Label, (x, y): (f64, f64)| label.fit(space).at(x, y + 4.3);
        shapes.extend((!is_bare).then(|| step_ink.text(placed(step, step_at))));
        shapes.push(ink.text(placed(result, result_at)));
        let bars = if one.is_inner {
            Ink::Edge
        } else {
            Ink::without_letters(chain.colour)
        };
        shapes.extend(bits.map(|word| bars.fill().path(bit_bars(word, left, y + 25.0))));
        x = rect.right() + GAP;
    }
    x - GAP
}

fn length(boxes: &[&HashBox], form: BoxLayout) -> f64 {
    boxes.iter().map(|one| width(one, form) + GAP).sum::<f64>() - GAP
}

fn step(one: &HashBox) -> Label {
    text_at(0.0, 0.0, 11.0, &one.step)
}

fn result(one: &HashBox) -> Label {
    text_at(0.0, 0.0, 13.0, &one.result).mono().strong_if(!one.is_inner)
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
    for index in 0..32 {
        let height = if word >> (31 - index) & 1 == 1 { 8.0 } else { 1.0 };
        let x = left + BITS / 32.0 * f64::from(index);
        bars.add_box(Rect::new(x, bottom - height, 1.7, height), 0.0);
    }
    bars
}
