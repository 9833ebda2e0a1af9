//! The names of the keys where their ribbons begin, and their salts.

use super::bands::{MAX_KEYS, Source, producer_labels};
use super::gate::disc_radius;
use super::ribbons::{Ribbon, Ribbons};
use super::salt::SaltProgress;
use super::{partition_by, partitioners};
use crate::drawing::Slot;
use crate::drawing::{CaptionStyle, Click, Sheet, turn_into};
use crate::target::Target;
use crate::views::flow::Flow;
use crate::views::flow::layout::Layout;
use crate::views::flow::partitions::Row;
use partitura_draw::{
    Course, Ink, KeyMark, Placement, Point, RecordLook, Rect, Shape, Tile, TileId, around, path_along,
};
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::base::murmur2::murmur2;
use partitura_format::listed;
use partitura_run::controls::stage::StageTab;
use partitura_run::derived::projections::traffic::RouteKey;
use tiny_sort::stable::sort;

/// The space beside the name of a key, on both sides together, and the most height of its box, in multiples of the font
/// size.
const PADDING_EMS: f64 = 0.9;
const BOX_EMS: f64 = 1.7;
/// The share of a key's slot that its name takes. The style sheet of the stage has the same.
const NAME_SHARE: f64 = 0.42;
/// The distance between two salted ribbons that have no remainder.
const SALT_GAP: f64 = 3.0;
/// Tells the tile of a typed key from those of records.
const TYPED_INSTANCE: u16 = u16::MAX;

/// The rows of the left column.
pub(super) struct KeyRows {
    /// The centre line of each source.
    pub(super) ys: Vec<f64>,
    /// The centre line of the extra row for a typed key that no source has.
    typed_y: Option<f64>,
    /// The distance between the ribbons of a salted key at the hash, and how far they have moved apart, from 0 to 1.
    pub(super) salt_pitch: f64,
    split: f64,
}

impl KeyRows {
    /// Returns the y at which `key` passes the hash. Its `source` has that `index`.
    pub(super) fn y(&self, index: usize, source: &Source, key: RouteKey) -> f64 {
        let keys = source.keys();
        let position = keys.iter().position(|other| *other == key).unwrap_or(0);
        self.ys[index] + (position as f64 - (keys.len() as f64 - 1.0) / 2.0) * self.salt_pitch * self.split
    }
}

/// Whether the row of each key has its controls: a field for the name, and a slider for the rate.
pub(in crate::views::flow) fn has_sliders(sheet: &Sheet, flow: &Flow) -> bool {
    flow.load.is_some() && sheet.has_controls(StageTab::Keys)
}

/// Returns the names of the keys that can have a row.
pub(in crate::views::flow) fn listed_keys<'a>(sheet: &Sheet<'a>, flow: &'a Flow) -> Vec<&'a str> {
    let palette = &sheet.shown.palette;
    match &flow.load {
        Some(load) => load.named.iter().map(|key| &*key.name).collect(),
        None => Vec::from_iter(
            sheet
                .focus
                .known_keys()
                .iter()
                .take(MAX_KEYS)
                .map(|key| palette.text(*key)),
        ),
    }
}

/// Returns the width that the names of the keys need.
pub(in crate::views::flow) fn names_width(sheet: &Sheet, flow: &Flow) -> f64 {
    let keys = listed_keys(sheet, flow).into_iter();
    let labels = producer_labels(sheet, flow);
    let names = keys.chain(labels.iter().map(String::as_str)).chain(["other"]);
    let widths = names.map(|name| sheet.text(0.0, 0.0, Ink::Text, name).strong().width());
    widths.fold(0.0, f64::max) + PADDING_EMS * sheet.font
}

/// Places the `sources` (the keys on the left) one below the other, each with enough height for its ribbons.
pub(super) fn lay_out(sheet: &Sheet, flow: &Flow, layout: &Layout, sources: &[Source]) -> KeyRows {
    let typed = sheet.request.choices.key.as_deref().filter(|key| !key.is_empty());
    let name_of = |source: &Source| source.subject.map(|key| sheet.shown.palette.text(key));
    // A key that the user has typed gets an extra row at the top, unless a source has that key.
    let has_typed_row = typed.is_some_and(|key| sources.iter().all(|source| name_of(source) != Some(key)));

    let min_height = sheet.font * if has_sliders(sheet, flow) { 2.1 } else { 1.35 };
    let heights = |salt_pitch: f64| {
        let height = |source: &Source| (source.keys().len() as f64 * salt_pitch).max(min_height);
        let typed = has_typed_row.then_some(sheet.font);
        Vec::from_iter(typed.into_iter().chain(sources.iter().map(height)))
    };
    // Salted keys get space for their digits and remainders, or for their remainders, as far as the rows fit.
    let pitches = [
        if sheet.is_narrow() { 1.7 } else { 2.5 } * sheet.font,
        2.0 * disc_radius(sheet) + 0.5,
    ];
    let fits = |pitch: &f64| heights(*pitch).iter().sum::<f64>() <= layout.keys.h;
    let salt_pitch = pitches.into_iter().find(fits).unwrap_or(SALT_GAP);

    let mut ys = spread(&heights(salt_pitch), layout.keys);
    KeyRows {
        typed_y: has_typed_row.then(|| ys.remove(0)),
        ys,
        salt_pitch,
        split: SaltProgress::new(sheet).split,
    }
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

/// Draws the column of keys: the name of each source on its colour, and the labels of its ribbons.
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
    let distances = rows.ys.windows(2).map(|pair| pair[1] - pair[0] - 1.5);
    let height = distances.fold(BOX_EMS * sheet.font, f64::min);
    let mut shapes = Vec::new();
    for (index, (source, &y)) in sources.iter().zip(&rows.ys).enumerate() {
        let mut bounds = around(Point::new(column.centre().x, y), column.w, height);
        if has_sliders(sheet, flow) {
            let slot = source.subject.map_or(Slot::Tail, |_| Slot::Key(source.name.clone()));
            sheet.slot(slot, bounds);
            bounds.w *= NAME_SHARE;
        }
        let (fill, ink) = match source.subject {
            Some(key) => (Ink::Key(sheet.shown.palette.colour(key)), Ink::OnKey),
            None => (Ink::Cell, Ink::Soft),
        };
        shapes.push(Shape::group(
            &source.name,
            Placement::Layout,
            vec![fill.fill().rect(bounds, 6.0)],
        ));
        let name = sheet.text(bounds.centre().x, y, ink, &source.name).strong();
        shapes.push(Shape::Text(
            name.middle()
                .fit_among(bounds.w - 0.5 * PADDING_EMS * sheet.font, &names),
        ));
        sheet.keep_clear(bounds);
        if source.is_producer {
            // The name of one of two producers of the same key is the lesson step's label for it.
            sheet.needs_no_mark(Target::Producers);
        }

        let own_ribbons = Vec::from_iter(ribbons.all.iter().filter(|ribbon| ribbon.source == index));
        for ribbon in &own_ribbons {
            label_ribbon(sheet, layout, source, ribbon, rows.salt_pitch > sheet.font);
        }
        add_hotspot(sheet, source, &own_ribbons, bounds);
    }
    sheet.layer("keys", shapes);
}

/// Writes a salted or compound key on its ribbon, before the hash. A key that has moved to another partition says so.
/// `has_space` says that the ribbons of the source are far enough apart for a label each.
fn label_ribbon(sheet: &mut Sheet, layout: &Layout, source: &Source, ribbon: &Ribbon, has_space: bool) {
    let band = &source.bands[ribbon.band];
    let rule = sheet.focus.key_rule().of_subject(&source.name);
    let texts = match (band.key, band.moved_from.zip(ribbon.partition), rule) {
        (RouteKey::Part(key), ..) if has_space => {
            // Where `ad-1|region-3` does not fit, `region-3` or `3` is enough. A salt keeps its `#`.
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

    // The longest text that fits is written left of the hash.
    let y = ribbon.stop().y;
    let width = layout.gate.x - layout.keys.right() - 0.9 * sheet.font;
    let colour = source.subject.map(|key| sheet.shown.palette.colour(key));
    let ink = colour.map_or(Ink::Edge, Ink::Key);
    let labels = texts.into_iter().map(|text| {
        sheet
            .text(layout.gate.x - 0.4 * sheet.font, y, ink, text)
            .strong()
            .end()
    });
    let fitting = Vec::from_iter(labels.filter(|label| label.width() <= width));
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
            to_the_row.into_iter().chain(turn_into(above, slot)).collect()
        };
        // The way is drawn as a highlighted line, with a dot at its start.
        let courses: Vec<Course> = ribbon.map_or_else(new_line, Ribbon::courses);
        shapes.push(Ink::Focus.stroke(2.5).path(path_along(&courses)));
        shapes.push(Ink::Focus.fill().circle(courses[0].at(0.0), 4.5));

        // The key is not a record, so its tile is empty, and stays in the free slot. The hash only gives it an id.
        let id = TileId {
            subject: murmur2(key.as_bytes()).cast_unsigned(),
            sequence: index.into(),
            instance: TYPED_INSTANCE,
        };
        let tile = Tile::new(id, KeyMark::blank(), row.strip.next_cell()).with_look(RecordLook::Typed);
        sheet.record(tile.along(courses.iter().flat_map(|course| course.points())));
        sheet.say(format!("The key {key} goes to P{index}."));
    }

    if let Some(y) = keys.typed_y {
        let right = layout.keys.right() - 7.0;
        shapes.push(Shape::Text(
            sheet.text(right, y, Ink::Focus, key).strong().end().fit(right),
        ));
    }
    sheet.layer("typed", shapes);
}
