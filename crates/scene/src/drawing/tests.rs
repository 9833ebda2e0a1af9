//! Each step that shows a drawing, at each size: no two texts overlap, and all that the step marks is in view.

use super::*;
use crate::playing::{SIZES, go_to, moments_of, open_step};
use crate::views::DrawnView;
use partitura_draw::{Ink, Motion, Rect, Shape};
use partitura_lesson::{BUILT_IN, Scenario, ViewId};
use std::collections::BTreeSet;

/// The picture of that view, for a room of that size.
pub(crate) fn drawing(playback: &Playback, view: ViewId, size: (f64, f64)) -> Drawing {
    drawing_with(playback, view, size, &Choices::default())
}

/// The picture of a view at a size, with what a person has chosen.
pub(crate) fn drawing_with(playback: &Playback, view: ViewId, size: (f64, f64), choices: &Choices) -> Drawing {
    drawing_in_motion(playback, view, size, choices, &mut Motion::default())
}

/// The picture of a view in the middle of its transitions.
pub(crate) fn drawing_in_motion(
    playback: &Playback,
    view: ViewId,
    size: (f64, f64),
    choices: &Choices,
    motion: &mut Motion,
) -> Drawing {
    let shown = ShownRun::from_playback(playback, Side::Left, playback.is_lesson(), &ShownRun::default());
    let request = DrawingRequest {
        playback,
        side: Side::Left,
        shown: &shown,
        size,
        choices,
        wants_description: true,
    };
    DrawnView::of(view).unwrap().draw(request, motion)
}

/// Texts that leave the sheet, lie on another, or are cut to less than four letters.
pub(crate) fn text_faults(shapes: impl Iterator<Item = Shape>, sheet: Rect) -> Vec<String> {
    let text = |shape: Shape| match shape {
        Shape::Text(label) if label.ink != Ink::OnKey && !label.text.is_empty() => Some((label.bounds(), label.text)),
        _ => None,
    };
    let mut faults = Vec::new();
    let texts: Vec<(Rect, String)> = shapes.filter_map(text).collect();
    for (index, (rect, text)) in texts.iter().enumerate() {
        faults.extend((!sheet.contains(rect)).then(|| format!("\"{text}\" is cut off")));
        let is_stump = text
            .strip_suffix('…')
            .is_some_and(|kept| (1..4).contains(&kept.chars().count()));
        faults.extend(is_stump.then(|| format!("\"{text}\" is cut to nothing")));
        let covered = texts[..index].iter().filter(|(other, _)| other.overlaps(rect));
        faults.extend(covered.map(|(_, other)| format!("\"{text}\" covers \"{other}\"")));
    }
    faults
}

impl Drawing {
    /// The place of a target, such as `part db`.
    pub(crate) fn bounds_of(&self, target: &str) -> Option<Rect> {
        self.targets
            .iter()
            .find(|(name, _)| name == target)
            .map(|(_, rect)| *rect)
    }

    /// Whether one of its layers has exactly that text.
    pub(crate) fn says(&self, text: &str) -> bool {
        let mut shapes = self.layers.iter().flat_map(|layer| layer.shapes.iter());
        shapes.any(|shape| matches!(shape, Shape::Text(label) if label.text == text))
    }

    /// The shapes of the layers whose id begins with `prefix`.
    pub(crate) fn shapes_of(&self, prefix: &str) -> impl Iterator<Item = &Shape> {
        let layers = self.layers.iter().filter(move |layer| layer.id.starts_with(prefix));
        layers.flat_map(|layer| layer.shapes.iter())
    }

    /// The texts of its layers and of the step's labels, with plain spaces.
    pub(crate) fn texts(&self) -> Vec<String> {
        let text = |shape: &Shape| match shape {
            Shape::Text(label) => Some(label.text.replace(['\u{a0}', '\u{202f}'], " ")),
            _ => None,
        };
        self.shapes_of("").chain(&self.labels).filter_map(text).collect()
    }

    /// The strip with that id.
    pub(crate) fn log(&self, id: &str) -> &strip::tests::DrawnLog {
        let found = self.logs.iter().find(|log| log.id == id);
        found.unwrap_or_else(|| panic!("no strip {id}"))
    }

    /// The thing with that id.
    pub(crate) fn hotspot(&self, id: &str) -> &Hotspot {
        let found = self.hotspots.iter().find(|hotspot| hotspot.id == id);
        found.unwrap_or_else(|| {
            panic!(
                "no {id} in {:?}",
                self.hotspots.iter().map(|one| &one.id).collect::<Vec<_>>()
            )
        })
    }

    /// Texts that overlap or are cut off, ids that occur twice, and strips that misrepresent their logs.
    pub(crate) fn faults(&self) -> Vec<String> {
        let sheet = Rect::new(0.0, 0.0, self.size.0, self.size.1);
        let shapes = self
            .layers
            .iter()
            .flat_map(|layer| layer.shapes.iter())
            .chain(&self.labels);
        let names = self.tiles.iter().flat_map(Tile::name_shapes);
        let mut faults = text_faults(shapes.cloned().chain(names), sheet);
        faults.extend(self.logs.iter().flat_map(|log| log.faults(self)));
        let layers = self.layers.iter().map(|layer| format!("layer {}", layer.id));
        let hotspots = self.hotspots.iter().map(|hotspot| format!("thing {}", hotspot.id));
        let tiles = self.tiles.iter().map(|tile| format!("tile {:?}", tile.id));
        let mut seen = BTreeSet::new();
        let twice = layers
            .chain(hotspots)
            .chain(tiles)
            .filter(|id| !seen.insert(id.clone()));
        faults.extend(twice.map(|id| format!("{id} is there twice")));
        let places = self.hotspots.iter().map(|hotspot| (&*hotspot.id, hotspot.rect));
        let places = places.chain(self.tiles.iter().map(|tile| ("a tile", tile.rect)));
        faults.extend(
            places
                .filter(|(_, rect)| !sheet.contains(rect))
                .map(|(id, _)| format!("{id} is cut off")),
        );
        faults
    }
}

/// Checks all steps of all lessons that show that view.
pub(crate) fn assert_steps_are_legible(view: ViewId) {
    assert_steps_are_legible_in(view, |_| true);
}

/// Checks the steps that show that view, in the lessons whose id `is_chosen` accepts.
pub(crate) fn assert_steps_are_legible_in(view: ViewId, is_chosen: fn(&str) -> bool) {
    const MOMENTS: u64 = 5;
    let mut all = Vec::new();
    let mut steps = 0;
    let ids = BUILT_IN.iter().map(|(id, _)| *id).filter(|id| is_chosen(id));
    for lesson in ids.filter_map(Scenario::built_in) {
        let own = (1..)
            .zip(&lesson.steps)
            .filter(|(_, step)| step.view.unwrap_or(ViewId::Brokers.name()) == view.name());
        for (number, step) in own {
            let mut playback = open_step(&lesson.id, number, step.at_us + 1);
            let mut missing: [Option<Vec<String>>; SIZES.len()] = Default::default();
            steps += 1;
            for at_us in moments_of(step, MOMENTS) {
                go_to(&mut playback, at_us);
                for (size, missing) in SIZES.into_iter().zip(&mut missing) {
                    let drawing = drawing(&playback, view, size);
                    let mut faults = drawing.faults();
                    faults.extend((drawing.size != size).then(|| "it is larger than its room".to_owned()));
                    let place = format!("{} step {number} at {at_us}, {size:?}", lesson.id);
                    all.extend(faults.into_iter().map(|fault| format!("{place}: {fault}")));
                    // A record can be marked before it is sent.
                    let never = missing.get_or_insert_with(|| drawing.missing.clone());
                    never.retain(|name| drawing.missing.contains(name));
                }
            }
            for (size, never) in SIZES.into_iter().zip(missing) {
                let never = never.into_iter().flatten();
                all.extend(never.map(|name| format!("{} step {number}, {size:?}: {name} is not drawn", lesson.id)));
            }
        }
    }
    assert!(steps > 0, "no step shows {view:?}");
    assert!(all.is_empty(), "{}", all.join("\n"));
}
