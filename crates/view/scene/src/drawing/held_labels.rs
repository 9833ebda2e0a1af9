//! Keeps each label of a picture long enough to be read. A state of the run, such as an open transaction, can last only
//! a moment on the screen.

use super::captions::LABEL_MS;
use super::sheet::Sheet;
use partitura_draw::{Animation, Layer, Outline, Placement, Rect, Shape, id_of, words};
use std::mem::take;
use std::ops::Range;

/// The greatest height of a badge's frame, in multiples of its font size. Anything higher is a card.
const MAX_BADGE_EMS: f64 = 1.7;

impl Sheet<'_> {
    /// The layer of a key's hash calculation. None of its labels is held, because an old key beside a new hash is false.
    pub(crate) const CALCULATION: &'static str = "hash";
}

/// A label of the last drawing.
#[derive(Debug, Clone)]
struct ShownLabel {
    layer: String,
    /// The label's text without the numbers, which may change at any time.
    words: String,
    id: u64,
    bounds: Rect,
    /// How long it has been on the screen, in milliseconds.
    age_ms: f64,
    /// The label's text and frame. Empty once the label is old enough to go.
    shapes: Vec<Shape>,
}

/// The labels of a picture's last drawing.
#[derive(Debug, Clone, Default)]
pub(super) struct HeldLabels {
    labels: Vec<ShownLabel>,
}

impl HeldLabels {
    /// Holds each label of the last drawing that `layers` lack, by adding it again until it has been shown for
    /// [`LABEL_MS`]. A new label in the same place, or with the same words, is removed until then.
    ///
    /// `width` is that of the picture. `step_ms` is the time for which the run has played since that drawing. With
    /// `None`, the layers stay as they are, and none of their labels counts as new.
    pub(super) fn apply(&mut self, layers: &mut Vec<Layer>, width: f64, step_ms: Option<f64>) {
        // Age the labels of the last drawing.
        let mut before = take(&mut self.labels);
        for label in &mut before {
            label.age_ms += step_ms.unwrap_or(f64::INFINITY);
        }

        // Find the labels to hold: those that are gone before they could be read. A label that has jumped far counts as
        // another one, because the animation fades it out and in.
        let is_same = |old: &ShownLabel, id: u64, bounds: Rect| {
            old.id == id && (old.bounds.x - bounds.x).abs() <= Animation::MAX_MOVE_SHARE * width
        };
        let found = Vec::from_iter(layers.iter().map(labels_of));
        let is_drawn = |old: &ShownLabel| {
            let same_layer = layers.iter().zip(&found).find(|(layer, _)| layer.id == old.layer);
            same_layer.is_some_and(|(_, labels)| labels.iter().any(|label| is_same(old, label.id, label.bounds)))
        };
        let held = Vec::from_iter(
            before
                .iter()
                .filter(|old| old.age_ms < LABEL_MS && !is_drawn(old))
                .cloned(),
        );

        // Remember the labels of this drawing, and remove the new ones that must wait for a held one.
        for (layer, labels) in layers.iter_mut().zip(found) {
            // `places` are the indexes of a label's shapes. Going backwards keeps them valid when a label is removed.
            for FoundLabel {
                words,
                id,
                bounds,
                places,
            } in labels.into_iter().rev()
            {
                let replaces =
                    |old: &ShownLabel| old.bounds.overlaps(&bounds) || (old.layer == layer.id && old.words == words);
                let age_ms = match before
                    .iter()
                    .find(|old| old.layer == layer.id && is_same(old, id, bounds))
                {
                    Some(old) => old.age_ms,
                    None if step_ms.is_none() => f64::INFINITY,
                    None if held.iter().any(replaces) => {
                        layer.shapes.drain(places);
                        continue;
                    }
                    None => 0.0,
                };
                self.labels.push(ShownLabel {
                    layer: layer.id.clone(),
                    words,
                    id,
                    bounds,
                    age_ms,
                    // Only a label that may still have to be held needs a copy of its shapes.
                    shapes: if age_ms < LABEL_MS {
                        layer.shapes[places].to_vec()
                    } else {
                        Vec::new()
                    },
                });
            }
        }

        // Draw the held labels again.
        for label in held {
            let id = label.layer.clone();
            let shapes = label.shapes.clone();
            match layers.iter_mut().find(|layer| layer.id == id) {
                Some(layer) => layer.shapes.extend(shapes),
                None => layers.push(Layer { id, shapes }),
            }
            self.labels.push(label);
        }
    }
}

/// A label in a layer, with the places of its shapes.
struct FoundLabel {
    words: String,
    /// Tells labels apart as an animation does, to which a label that has changed sides is a new one.
    id: u64,
    bounds: Rect,
    places: Range<usize>,
}

/// Returns the labels of a layer that have words, and not only numbers. The letters on a record do not count, because
/// they come and go with it.
fn labels_of(layer: &Layer) -> Vec<FoundLabel> {
    let mut labels = Vec::new();
    if layer.id == Sheet::CALCULATION {
        return labels;
    }
    for (index, shape) in layer.shapes.iter().enumerate() {
        let (group, label) = match shape {
            Shape::Text(label) => (0, label),
            // A caption is a group that ends with its text. A plain text has no group, so 0 stands in for its id.
            Shape::Group(group) if layer.id == Sheet::CAPTIONS && group.placement == Placement::Layout => {
                let Some(Shape::Text(label)) = group.shapes.last() else {
                    continue;
                };
                (group.id, label)
            }
            _ => continue,
        };
        let words = words(&label.text);
        let bounds = label.bounds();
        // A badge is its frame, followed by its text.
        let has_frame = matches!(layer.shapes[..index].last(), Some(Shape::Painted(Outline::Rect(frame, _), _))
            if frame.h <= MAX_BADGE_EMS * label.size && frame.contains(&bounds));
        if !words.is_empty() {
            let first = if has_frame { index - 1 } else { index };
            let places = first..index + 1;
            let id = id_of((group, &words, label.align as u8));
            labels.push(FoundLabel {
                words,
                id,
                bounds,
                places,
            });
        }
    }
    labels
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_draw::text_at;

    /// Draws one label after the other, 400 ms apart, and returns what is shown. The last drawing may be `at_rest`.
    fn shown<const N: usize>(texts: [&str; N], at_rest: bool) -> Vec<String> {
        let mut held = HeldLabels::default();
        let mut all = Vec::new();
        for (index, text) in texts.into_iter().enumerate() {
            let mut layers = vec![Layer {
                id: "card".to_owned(),
                shapes: vec![Shape::Text(text_at(0.0, 10.0, 13.0, text))],
            }];
            let is_exact = index == 0 || at_rest && index + 1 == N;
            held.apply(&mut layers, 400.0, (!is_exact).then_some(400.0));
            all.extend(layers[0].shapes.iter().filter_map(|shape| match shape {
                Shape::Text(label) => Some(label.text.clone()),
                _ => None,
            }));
        }
        all
    }

    #[test]
    fn a_short_state_stays_for_a_second_and_the_next_waits() {
        let texts = ["idle", "open", "commits", "committed", "committed"];
        assert_eq!(shown(texts, false), ["idle", "open", "open", "open", "committed"]);
    }

    #[test]
    fn a_number_changes_at_once_and_the_end_of_a_clip_is_exact() {
        let texts = ["idle", "lag 1", "lag 2", "done"];
        assert_eq!(shown(texts, true), texts);
    }
}
