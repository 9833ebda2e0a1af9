//! Each step that shows a drawing, at each size: no two texts overlap, and all that the step marks is in view.

use super::*;
use crate::lesson::still::{PHONE_SIZE, PROJECTOR_SIZE, StepPictures};
use crate::playing::{SIZES, go_to, moments_of, open_step};
use crate::style::Style;
use crate::views::DrawnView;
use partitura_draw::{Ink, Outline, Paint, Point, Rect, Shape};
use partitura_lesson::{BUILT_IN, Scenario, Step, ViewId};
use partitura_run::Side;
use partitura_run::playback::Playback;
use std::collections::BTreeSet;

/// The picture of that view, for a room of that size.
pub(crate) fn drawing(playback: &Playback, view: ViewId, size: (f64, f64)) -> Drawing {
    drawing_with(playback, view, size, &Choices::default())
}

/// The picture of a view at a size, with what a person has chosen.
pub(crate) fn drawing_with(playback: &Playback, view: ViewId, size: (f64, f64), choices: &Choices) -> Drawing {
    with_request(playback, size, choices, |request| {
        DrawnView::of(view).unwrap().draw(request, &mut ViewState::default())
    })
}

/// Calls `draw` with the request for the present moment.
pub(crate) fn with_request<T>(
    playback: &Playback,
    size: (f64, f64),
    choices: &Choices,
    draw: impl FnOnce(DrawingRequest) -> T,
) -> T {
    draw(DrawingRequest {
        run: playback.run(),
        style: Style::from_playback(playback),
        shown: &ShownRun::from_playback(playback, Side::Left, playback.is_lesson(), &ShownRun::default()),
        size,
        choices,
        wants_description: true,
    })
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
        let shapes = self.shapes_of("");
        shapes
            .iter()
            .any(|shape| matches!(shape, Shape::Text(label) if label.text == text))
    }

    /// The shapes of the layers whose id begins with `prefix`.
    pub(crate) fn shapes_of(&self, prefix: &str) -> Vec<Shape> {
        let layers = self.layers.iter().filter(move |layer| layer.id.starts_with(prefix));
        ungrouped(layers.flat_map(|layer| &layer.shapes))
    }

    /// The centres of the dots and squares that stand for records on their way.
    pub(crate) fn dots(&self) -> Vec<Point> {
        let centre = |shape| match shape {
            Shape::Painted(Outline::Circle(centre, _), _) => Some(centre),
            // A tile has round corners.
            Shape::Painted(Outline::Rect(square, 0.0), _) => Some(square.centre()),
            _ => None,
        };
        self.shapes_of("dots").into_iter().filter_map(centre).collect()
    }

    /// The texts of its layers and of the step's labels, with plain spaces.
    pub(crate) fn texts(&self) -> Vec<String> {
        let text = |shape: &Shape| match shape {
            Shape::Text(label) => Some(label.text.replace(['\u{a0}', '\u{202f}'], " ")),
            _ => None,
        };
        self.shapes_of("").iter().chain(&self.labels).filter_map(text).collect()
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
        // The texts on a tile are made to fit it.
        let shapes = self.layers.iter().flat_map(|layer| &layer.shapes).cloned();
        let shapes = shapes.chain(self.shapes_of("free-captions")).chain(self.labels.clone());
        let names = self.tiles.iter().flat_map(Tile::name_shapes);
        let mut faults = text_faults(shapes.chain(names), sheet);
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

/// Returns the texts that are smaller than `min_size`.
fn small_texts(drawing: &Drawing, min_size: f64) -> impl Iterator<Item = String> {
    let shapes = drawing.shapes_of("").into_iter().chain(drawing.labels.clone());
    shapes.filter_map(move |shape| match shape {
        Shape::Text(label) if label.size < min_size => Some(format!("\"{}\" has {} px", label.text, label.size)),
        _ => None,
    })
}

/// Returns the faults of a step's pictures, at five moments and at each size.
fn faults_of_step(lesson: &str, number: usize, step: &Step, view: ViewId) -> Vec<String> {
    /// The size of the picture on a phone, above a question or a control.
    const LOW_PHONE_SIZE: (f64, f64) = (PHONE_SIZE.0, 198.0);
    let low = (step.ask.is_some() || step.control.is_some()).then_some(LOW_PHONE_SIZE);
    let sizes = Vec::from_iter(SIZES.into_iter().chain([PHONE_SIZE, PROJECTOR_SIZE]).chain(low));
    let mut playback = open_step(lesson, number, step.at_us + 1);
    let mut missing: Vec<Option<Vec<String>>> = vec![None; SIZES.len()];
    let mut all = Vec::new();
    for at_us in moments_of(step, 5) {
        go_to(&mut playback, at_us);
        for (index, &size) in sizes.iter().enumerate() {
            let drawing = drawing(&playback, view, size);
            let mut faults = drawing.faults();
            faults.extend(small_texts(&drawing, if size == PROJECTOR_SIZE { 15.0 } else { 13.0 }));
            if let Some(missing) = missing.get_mut(index) {
                faults.extend((drawing.size != size).then(|| "it is larger than its room".to_owned()));
                // A record can be marked before it is sent.
                let never = missing.get_or_insert_with(|| drawing.missing.clone());
                never.retain(|name| drawing.missing.contains(name));
            }
            all.extend(faults.into_iter().map(|fault| format!("at {at_us}, {size:?}: {fault}")));
        }
    }
    all.extend(
        missing
            .into_iter()
            .flatten()
            .flatten()
            .map(|name| format!("{name} is not drawn")),
    );
    all
}

#[test]
fn a_caption_makes_way_for_the_label_of_a_step() {
    let texts = drawing(&open_step("broker-dies", 4, 12_000_000), ViewId::Brokers, PHONE_SIZE).texts();
    assert!(texts.contains(&"ISR: in sync".to_owned()), "{texts:?}");
    assert!(texts.contains(&"no heartbeats".to_owned()), "{texts:?}");
}

/// Returns the tags of a drawing that cover a record.
fn covering_tags(drawing: &Drawing) -> Vec<String> {
    /// The share of a record that a tag may cover with its round corner or its rim.
    const MAX_COVERED: f64 = 0.2;
    let mut tags = Vec::from_iter(drawing.tiles.iter().filter_map(|tile| tile.callout.clone()));
    for pair in drawing.labels.windows(2) {
        if let [Shape::Painted(Outline::Rect(frame, _), _), Shape::Text(label)] = pair {
            tags.push((*frame, label.text.clone()));
        }
    }
    let is_record = |paint: &Paint| matches!(paint.fill, Some(Ink::Key(_) | Ink::Read(_)));
    let mut records = Vec::from_iter(drawing.tiles.iter().map(|tile| tile.rect));
    for layer in drawing.layers.iter().filter(|layer| layer.id.contains("records")) {
        records.extend(ungrouped(&layer.shapes).iter().filter_map(|shape| match shape {
            Shape::Painted(Outline::Rect(rect, _), paint) if is_record(paint) => Some(*rect),
            _ => None,
        }));
    }
    tags.retain(|(tag, _)| {
        records
            .iter()
            .any(|one| one.overlap_area(tag) > MAX_COVERED * one.w * one.h)
    });
    tags.into_iter()
        .map(|(_, text)| format!("\"{text}\" covers a record"))
        .collect()
}

/// Returns the tags of a drawing that lie so far from their targets that they seem to be about something else.
fn stray_tags(drawing: &Drawing) -> Vec<String> {
    /// The longest line from a tag to its target, as a share of the picture's height.
    const MAX_LINE: f64 = 0.17;
    let mut lines = Vec::new();
    for tile in &drawing.tiles {
        if let Some((frame, text)) = &tile.callout {
            lines.push(((frame.y - tile.rect.bottom()).max(tile.rect.y - frame.bottom()), text));
        }
    }
    for shapes in drawing.labels.windows(3) {
        if let [Shape::Painted(Outline::Path(line), _), _, Shape::Text(label)] = shapes {
            let length = line.start().zip(line.end()).map(|(from, to)| from.distance(to));
            lines.extend(length.map(|length| (length, &label.text)));
        }
    }
    lines.retain(|(length, _)| *length > MAX_LINE * drawing.size.1);
    Vec::from_iter(
        lines
            .iter()
            .map(|(length, text)| format!("\"{text}\" is {length:.0} px away")),
    )
}

#[test]
fn each_clip_ends_on_a_picture_that_fits_a_phone_with_its_tags_in_place() {
    /// The height of the picture on a phone, above a question and below a figure.
    const ABOVE_QUESTION: f64 = 237.0;
    const BELOW_FIGURE: f64 = 247.0;
    let mut all = Vec::new();
    for lesson in BUILT_IN.iter().filter_map(|(id, _)| Scenario::built_in(id)) {
        let mut pictures = StepPictures::new(lesson.clone()).unwrap();
        for (index, step) in lesson.steps.iter().enumerate() {
            pictures.play(index);
            let view = pictures.playback().step_view();
            let height = match (&step.ask, &step.metric) {
                (Some(_), _) => ABOVE_QUESTION,
                (None, Some(_)) => BELOW_FIGURE,
                (None, None) => PHONE_SIZE.1,
            };
            for size in [(PHONE_SIZE.0, height), PROJECTOR_SIZE] {
                let drawing = drawing(pictures.playback(), view, size);
                let mut faults = [covering_tags(&drawing), stray_tags(&drawing)].concat();
                faults.extend((drawing.size != size).then(|| format!("it needs {:?}", drawing.size)));
                all.extend(
                    faults
                        .iter()
                        .map(|fault| format!("{} {} at {size:?}: {fault}", lesson.id, index + 1)),
                );
            }
        }
    }
    assert!(all.is_empty(), "{}", all.join("\n"));
}

#[test]
fn each_step_is_legible_and_its_strips_are_true() {
    let mut all = Vec::new();
    let mut views = BTreeSet::new();
    for lesson in BUILT_IN.iter().filter_map(|(id, _)| Scenario::built_in(id)) {
        for (number, step) in (1..).zip(&lesson.steps) {
            let view = step.view.map_or(ViewId::Brokers, |name| ViewId::named(name).unwrap());
            if DrawnView::of(view).is_some() {
                views.insert(view.name());
                let faults = faults_of_step(&lesson.id, number, step, view);
                all.extend(
                    faults
                        .iter()
                        .map(|fault| format!("{} step {number} {fault}", lesson.id)),
                );
            }
        }
    }
    assert!(views.len() >= 14, "{views:?}");
    assert!(all.is_empty(), "{}", all.join("\n"));
}
