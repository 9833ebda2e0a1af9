//! The names of the keys where their ribbons begin, their salts, and the hash that all ribbons pass.

use super::bands::{MAX_KEYS, Source, producer_labels};
use super::ribbons::{Ribbon, Ribbons};
use super::{is_keyless, partition_by, partitioners};
use crate::drawing::{CaptionStyle, Click, Sheet, turn_into};
use crate::symptom_marks::severity_ink;
use crate::target::Target;
use crate::views::flow::layout::Layout;
use crate::views::flow::partitions::Row;
use crate::views::flow::{Flow, heads};
use partitura_draw::{
    Course, Ink, KeyMark, PathData, Point, RecordLook, Rect, Shape, Tile, TileId, around, path_along,
};
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::base::murmur2::murmur2;
use partitura_format::listed;
use partitura_lesson::ViewId;
use partitura_run::projections::traffic::RouteKey;
use tiny_sort::stable::sort;

/// The bar at which a key's ribbons begin, and its distance from the name.
const BAR_WIDTH: f64 = 4.0;
const BAR_GAP: f64 = 3.0;
const MIN_BAR_HEIGHT: f64 = 10.0;
/// The distance between two salted ribbons that have no label.
const SALT_GAP: f64 = 3.0;
/// Tells the tile of a typed key from those of records.
const TYPED_INSTANCE: u16 = u16::MAX;

/// The rows of the left column.
pub(super) struct KeyRows {
    /// The centre line of each source.
    pub(super) ys: Vec<f64>,
    /// The centre line of the extra row for a typed key that no source has.
    typed_y: Option<f64>,
    /// The distance between the ribbons of a salted key; `None` if there is no space to label them.
    label_pitch: Option<f64>,
    /// The sources whose salts are labelled.
    labelled: Vec<usize>,
}

impl KeyRows {
    /// Returns the minimum distance between the centre lines of a source's ribbons, at the hash.
    pub(super) fn salt_pitch(&self, index: usize, source: &Source) -> f64 {
        match self.label_pitch {
            Some(pitch) if self.labelled.contains(&index) => pitch,
            _ if is_salted(source) => SALT_GAP,
            _ => 0.0,
        }
    }
}

fn is_salted(source: &Source) -> bool {
    source.bands.iter().any(|band| matches!(band.key, RouteKey::Part(_)))
}

/// Returns the width that the names of the keys need.
pub(in crate::views::flow) fn names_width(sheet: &Sheet, flow: &Flow) -> f64 {
    let keys = sheet
        .focus
        .known_keys()
        .iter()
        .take(MAX_KEYS)
        .map(|key| sheet.shown.palette.text(*key));
    let labels = producer_labels(sheet, flow);
    let names = keys.chain(labels.iter().map(String::as_str)).chain(["other"]);
    let widths = names.map(|name| sheet.text(0.0, 0.0, Ink::Text, name).strong().width());
    widths.fold(0.0, f64::max) + BAR_GAP + BAR_WIDTH + 1.0
}

/// Places the `sources` (the keys on the left) one below the other, each with enough height for its ribbons.
pub(super) fn lay_out(sheet: &mut Sheet, layout: &Layout, sources: &[Source], ribbons: &Ribbons) -> KeyRows {
    let typed = sheet.request.choices.key.as_deref().filter(|key| !key.is_empty());
    let name_of = |source: &Source| source.subject.map(|key| sheet.shown.palette.text(key));
    // A key that the user has typed gets an extra row at the top, unless a source has that key.
    let has_typed_row = typed.is_some_and(|key| sources.iter().all(|source| name_of(source) != Some(key)));
    // The ribbons of a salted key are labelled with their salts, unless the key is dimmed.
    let stands_out = |source: &Source| source.subject.is_some_and(|key| !sheet.is_dimmed(key));
    let labelled = (0..sources.len()).filter(|index| is_salted(&sources[*index]) && stands_out(&sources[*index]));
    let mut rows = KeyRows {
        ys: Vec::new(),
        typed_y: None,
        // The distance between the labelled ribbons of a salted key, which is smaller in a low picture.
        label_pitch: Some(if sheet.size.1 < 400.0 { 1.35 } else { 2.0 } * sheet.font),
        labelled: labelled.collect(),
    };

    let heights = |rows: &KeyRows| {
        let height = |(index, source): (usize, &Source)| {
            let of_source = ribbons.all.iter().filter(|ribbon| ribbon.source == index);
            let widths = of_source.map(|ribbon| ribbon.width.max(rows.salt_pitch(index, source)));
            widths.sum::<f64>().max(sheet.font)
        };
        let typed = has_typed_row.then_some(sheet.font);
        Vec::from_iter(typed.into_iter().chain(sources.iter().enumerate().map(height)))
    };
    // The labels of the salts are given up if the rows would not fit with them.
    if heights(&rows).iter().sum::<f64>() > layout.keys.h {
        rows.label_pitch = None;
    }

    let mut ys = spread(&heights(&rows), layout.keys);
    rows.typed_y = has_typed_row.then(|| ys.remove(0));
    rows.ys = ys;
    rows
}

/// Returns the y centres of rows that share `bounds` evenly, as far as their minimum heights allow.
fn spread(min_heights: &[f64], bounds: Rect) -> Vec<f64> {
    // The rows that need more than an even share get what they need, and the others divide the rest.
    let mut pitch = bounds.h / min_heights.len() as f64;
    // A smaller share can be too small for further rows. Each round settles at least one, or changes nothing.
    for _ in min_heights {
        let taller = min_heights.iter().filter(|height| **height > pitch);
        let other_count = min_heights.len() - taller.clone().count();
        pitch = (bounds.h - taller.sum::<f64>()) / other_count.max(1) as f64;
    }

    // If even the minimum heights do not fit, all rows shrink in proportion.
    let heights = min_heights.iter().map(|height| height.max(pitch));
    let scale = bounds.h / heights.clone().sum::<f64>();
    let centres = heights.scan(bounds.y, |y, height| {
        *y += scale * height;
        Some(*y - scale * height / 2.0)
    });
    centres.collect()
}

/// Draws the column of keys: the name of each source, the bar at which its ribbons begin, and their labels. Then draws
/// the gate that stands for the hash.
pub(super) fn draw(
    sheet: &mut Sheet,
    flow: &Flow,
    layout: &Layout,
    sources: &[Source],
    rows: &KeyRows,
    ribbons: &Ribbons,
) {
    let names = Vec::from_iter(sources.iter().map(|source| &*source.name));
    let column = layout.keys;
    let mut shapes = Vec::new();
    for (index, (source, &y)) in sources.iter().zip(&rows.ys).enumerate() {
        let own_ribbons = Vec::from_iter(ribbons.all.iter().filter(|ribbon| ribbon.source == index));
        let height = own_ribbons
            .iter()
            .map(|ribbon| ribbon.width)
            .sum::<f64>()
            .max(MIN_BAR_HEIGHT)
            .round();
        let ink = source
            .subject
            .map_or(Ink::Edge, |key| Ink::without_letters(sheet.shown.palette.colour(key)));
        let bar = around(Point::new(column.right() - BAR_WIDTH / 2.0, y), BAR_WIDTH, height);
        shapes.push(ink.fill().rect(bar, 2.0));

        // A name is dimmed if other keys are highlighted, or if it stands for all keys without a row of their own.
        let is_dimmed = source.subject.is_none_or(|key| sheet.is_dimmed(key));
        let name = sheet.text(
            bar.x - BAR_GAP,
            y,
            if is_dimmed { Ink::Soft } else { Ink::Text },
            &source.name,
        );
        let mut name = name.strong_if(!is_dimmed).end();
        if name.bounds().x < 0.0 {
            // A shortened name needs a margin, because its ellipsis is wider than the average letter.
            name = name.fit_among(bar.x - BAR_GAP - column.x, &names);
        }
        if source.is_producer {
            // This source is one of two producers of the same key. Its name is the lesson step's label for it, so it
            // goes in front with the step's labels, and the step draws no other.
            sheet.keep_clear(name.bounds());
            sheet.drawing.labels.push(Shape::Text(name));
            sheet.needs_no_mark(Target::Producers);
        } else {
            shapes.push(Shape::Text(name));
        }

        let labels_salts = rows.labelled.contains(&index) && rows.label_pitch.is_some();
        for ribbon in &own_ribbons {
            label_ribbon(sheet, layout, source, ribbon, labels_salts);
        }
        let bounds = around(Point::new(column.centre().x, y), column.w + 2.0, height.max(sheet.font));
        add_hotspot(sheet, source, &own_ribbons, bounds);
    }
    sheet.layer("keys", shapes);
    draw_gate(sheet, flow, layout);
}

/// Writes a salted or compound key on its ribbon, before the hash. A key that has moved to another partition says so.
/// `has_space` says that the ribbons of the source are far enough apart for a label each.
fn label_ribbon(sheet: &mut Sheet, layout: &Layout, source: &Source, ribbon: &Ribbon, has_space: bool) {
    let band = &source.bands[ribbon.band];
    let texts = match (band.key, band.moved_from.zip(ribbon.partition), sheet.focus.key_rule()) {
        (RouteKey::Part(key), ..) if has_space => {
            // Where `ad-1|region-3` does not fit, `region-3` or `3` is enough.
            let whole = sheet.shown.palette.text(key);
            let suffix = whole
                .strip_prefix(&*source.name)
                .unwrap_or(whole)
                .trim_start_matches('|');
            [whole, suffix, suffix.rsplit('-').next().unwrap_or(suffix)]
                .map(str::to_owned)
                .to_vec()
        }
        // There are too many compound keys for a ribbon each. The source's first ribbon names their second part.
        (RouteKey::Many, _, KeyRule::Compound { part, .. }) if ribbon.band == 0 && source.subject.is_some() => {
            vec![format!("+ {part}")]
        }
        (_, Some((from, _)), _) => vec![format!("was P{from}")],
        _ => return,
    };

    // The ribbon's first segment ends at the hash. The longest text that fits is written to the left of that point.
    let y = ribbon.courses[0].at(1.0).y;
    let width = layout.gate.x - layout.keys.right();
    let colour = source.subject.map(|key| sheet.shown.palette.colour(key));
    let ink = colour.map_or(Ink::Edge, Ink::Key);
    let labels = texts
        .into_iter()
        .map(|text| sheet.text(layout.gate.x - 4.0, y, ink, text).strong().end());
    let fitting = Vec::from_iter(labels.filter(|label| label.width() <= 0.9 * width));
    sheet.caption(CaptionStyle::Filled, fitting);
}

/// Makes a source's name clickable, with a tooltip that lists the partitions that its `ribbons` lead to.
fn add_hotspot(sheet: &mut Sheet, source: &Source, ribbons: &[&Ribbon], bounds: Rect) {
    let mut partitions = Vec::from_iter(ribbons.iter().filter_map(|ribbon| ribbon.partition));
    sort(&mut partitions);
    partitions.dedup();
    let destinations = if partitions.is_empty() {
        String::new()
    } else {
        format!(": to {}", listed(partitions.iter().map(|index| format!("P{index}"))))
    };

    // A source is one of two producers of the same key, a key, or all keys without a row of their own.
    let (id, target, name) = match source.subject {
        Some(_) if source.is_producer => (format!("sender-{}", source.name), Target::Producers, &*source.name),
        Some(key) => (format!("key-{}", source.name), Target::Key(key), &*source.name),
        None => ("producers".to_owned(), Target::Producers, "Other keys"),
    };
    if let Some(key) = source.subject {
        sheet.target(Target::Key(key), bounds);
    }
    sheet.hotspot(id, bounds, format!("{name}{destinations}"), Click::on(target));
}

/// Draws the hash as a gate across the ribbons.
fn draw_gate(sheet: &mut Sheet, flow: &Flow, layout: &Layout) {
    let gate = Rect {
        y: layout.gate.y + 2.0,
        h: layout.gate.h - 4.0,
        ..layout.gate
    };
    let symptom = flow.symptoms.of_producers();
    let edge = symptom.map_or(Ink::Edge.stroke(1.0), |symptom| {
        severity_ink(symptom.severity).stroke(2.0)
    });
    let mut shapes = vec![Ink::Panel.fill().faded(0.8).rect(gate, gate.w), edge.rect(gate, gate.w)];
    // A round badge with a `#` sits at the foot of the gate, unless there are no keys to hash.
    if !is_keyless(sheet, flow) {
        let centre = Point::new(gate.centre().x, gate.bottom() - 0.7 * gate.w);
        let mut signs = PathData::default();
        add_hash_sign(&mut signs, centre, 0.34 * gate.w);
        shapes.push(Ink::Panel.fill().edged(Ink::Edge, 1.0).circle(centre, 0.7 * gate.w));
        shapes.push(Ink::Text.stroke(0.08 * gate.w).path(signs));
    }
    sheet.layer("gate", shapes);

    sheet.target(Target::Producers, gate);
    let description = symptom.map_or_else(
        || format!("The producers choose a partition: {}", heads::partitioner(sheet, flow)),
        |symptom| symptom.sentence.clone(),
    );
    sheet.hotspot("hash".to_owned(), gate, description, Click::to(ViewId::Keys.into()));
}

/// Adds a `#` that reaches `radius` to each side.
fn add_hash_sign(path: &mut PathData, centre: Point, radius: f64) {
    const BAR_OFFSET: f64 = 0.4;
    const BAR_SLANT: f64 = 0.16;
    let at = |x: f64, y: f64| (centre.x + x * radius, centre.y + y * radius);
    for side in [-BAR_OFFSET, BAR_OFFSET] {
        path.add_lines(&[at(side + BAR_SLANT, -1.0), at(side - BAR_SLANT, 1.0)]);
        path.add_lines(&[at(-1.0, side), at(1.0, side)]);
    }
}

/// Draws the way of the key that the user has typed, to each partition that a producer would choose for it.
pub(super) fn draw_typed(
    sheet: &mut Sheet,
    flow: &Flow,
    layout: &Layout,
    rows: &[Row],
    keys: &KeyRows,
    ribbons: &Ribbons,
) {
    let Some(key) = sheet.request.choices.key.as_deref().filter(|key| !key.is_empty()) else {
        return;
    };
    let partitioner_classes = partitioners(sheet, flow);
    let partition_count = flow.view.routing.partitions;
    let is_chosen = |row: &&Row| {
        partitioner_classes
            .iter()
            .any(|class| partition_by(class, key, partition_count) == Some(row.partition.index))
    };

    let mut shapes = Vec::new();
    for row in rows.iter().filter(is_chosen) {
        let index = row.partition.index;
        let slot = row.next_slot();
        let ribbon = sheet
            .focus
            .dictionary()
            .find_key(key)
            .and_then(|subject| ribbons.of_unsalted(subject, index));
        // A key without a ribbon gets a line of its own, straight through the hash.
        let new_line = || {
            let y = keys.typed_y.unwrap_or(layout.keys.y);
            let [start, hashed] = [layout.keys.right(), layout.gate.right()].map(|x| Point::new(x, y));
            let above = Point::new(layout.strips.x, row.bounds.ribbon_y(0.0));
            let to_the_row = [Course::Arc(start, hashed, 0.0), Course::Horizontal(hashed, above)];
            to_the_row.into_iter().chain(turn_into(above, slot, 0.0)).collect()
        };
        // The way is drawn as a highlighted line, with a dot at its start.
        let courses: Vec<Course> = ribbon.map_or_else(new_line, |ribbon| ribbon.courses.clone());
        shapes.push(Ink::Focus.stroke(2.5).path(path_along(&courses)));
        shapes.push(Ink::Focus.fill().circle(courses[0].at(0.0), 4.5));

        // The key is not a record, so its tile is empty, and stays in the free slot. The hash only gives it an id.
        let id = TileId {
            subject: murmur2(key.as_bytes()).cast_unsigned(),
            sequence: index.into(),
            instance: TYPED_INSTANCE,
        };
        let tile = Tile::new(id, KeyMark::blank(), slot).with_look(RecordLook::Typed);
        sheet.record(tile.along(courses.iter().flat_map(|course| course.points())));
        sheet.say(format!("The key {key} goes to P{index}."));
    }

    if let Some(y) = keys.typed_y {
        let right = layout.keys.right() - BAR_WIDTH - BAR_GAP;
        shapes.push(Shape::Text(
            sheet.text(right, y, Ink::Focus, key).strong().end().fit(right),
        ));
    }
    sheet.layer("typed", shapes);
}
