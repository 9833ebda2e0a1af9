//! The box of one node: its frame, its heading and its rows.

use super::graph::Node;
use super::lanes::PlacedLane;
use crate::drawing::{Click, Sheet};
use crate::symptom_marks::{SymptomMark, severity_ink};
use partitura_draw::{Ink, Label, Point, Rect, Shape, Strip, Tile, draw_tiles, symbols, text_at};
use partitura_engine::base::NodeId;
use partitura_engine::command::Region;
use partitura_engine::sim::Focus;
use partitura_run::derived::projections::system::RegionTraffic;
use partitura_run::derived::projections::traffic::RecordId;
use partitura_run::derived::symptom::Symptoms;
use std::rc::Rc;

/// The largest padding on each side of a card, as a share of its width.
const PADDING_SHARE: f64 = 0.05;

/// The partition, retry topic or consumer that a row of a card shows.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum RowKind {
    Partition(u16),
    /// A retry topic, numbered from 1.
    Tier(u8),
    Consumer(NodeId),
    /// The row shared by everything that has no row of its own.
    Rest,
}

/// A row of a card, where edges end and named records wait.
#[derive(Debug, Clone)]
pub(super) struct CardRow {
    pub(super) of: RowKind,
    pub(super) rect: Rect,
    /// The bounds of the tile of the row's first record.
    pub(super) tile_bounds: Rect,
    /// The strip of a lane that is a log.
    pub(super) strip: Option<Strip>,
}

/// The geometry of a drawn card, which is needed to attach edges and to position named records.
#[derive(Debug, Clone, Default)]
pub(super) struct Ports {
    pub(super) rect: Rect,
    pub(super) rows: Vec<CardRow>,
    /// Whether the part is down, so that no records flow through it.
    pub(super) is_down: bool,
    /// The bounds of the tile of a named record that is in no row.
    pub(super) tile_bounds: Rect,
}

impl Ports {
    /// Returns the row for `of`, or else the shared row `RowKind::Rest` if the card has one.
    pub(super) fn row(&self, of: RowKind) -> Option<&CardRow> {
        let find = |of| self.rows.iter().find(|row| row.of == of);
        find(of).or_else(|| find(RowKind::Rest))
    }
}

/// The texts of a card, and what a click on it does.
pub(super) struct Heading {
    pub(super) title: String,
    /// The title for a narrow card.
    pub(super) short_title: Option<&'static str>,
    /// A short subtitle that says what the part is or does.
    pub(super) note: String,
    /// The part's symptom, which is shown instead of `note`.
    pub(super) mark: Option<SymptomMark>,
    pub(super) is_down: bool,
    /// Phrases on the part's state, for the tooltip and the description.
    pub(super) facts: Vec<String>,
    pub(super) click: Click,
}

impl Heading {
    pub(super) fn new(title: impl Into<String>, note: impl Into<String>, click: Click) -> Self {
        Self {
            title: title.into(),
            short_title: None,
            note: note.into(),
            mark: None,
            is_down: false,
            facts: Vec::new(),
            click,
        }
    }
}

/// The card of a node of the map, while it is being drawn.
pub(super) struct Card<'c, 'w> {
    pub(super) sheet: &'c mut Sheet<'w>,
    pub(super) node: &'c Node<'w>,
    pub(super) focus: Focus<'w>,
    pub(super) traffic: &'w RegionTraffic,
    /// The bounds of the area below the heading.
    pub(super) body: Rect,
    pub(super) max_rows: usize,
    pub(super) shapes: Vec<Shape>,
    pub(super) ports: Ports,
    /// The titles of all cards of the same kind, so that a shortened title stays distinct.
    alike: &'c [&'c str],
    tiles: Vec<Tile>,
    pub(super) placed: Vec<PlacedLane<'w>>,
}

impl<'c, 'w> Card<'c, 'w> {
    /// Starts the card of `node` in `rect`, with space for its heading. `alike` has the titles of the cards of the same
    /// kind, from which a shortened title must still differ.
    pub(super) fn new(
        sheet: &'c mut Sheet<'w>,
        node: &'c Node<'w>,
        rect: Rect,
        max_rows: usize,
        alike: &'c [&'c str],
    ) -> Self {
        let padding = (PADDING_SHARE * rect.w).min(0.07 * rect.h).clamp(3.0, 12.0);
        // A card that is high enough has a note below its title. A line is 1.3 times as high as the font.
        let heading_lines = if rect.h >= 5.0 * sheet.font + 12.0 { 2.0 } else { 1.0 };
        let heading_height = 1.3 * heading_lines * sheet.font + 1.5 * padding;
        let body = Rect::new(
            rect.x + padding,
            rect.y + heading_height,
            rect.w - 2.0 * padding,
            rect.h - heading_height - padding,
        );
        let tile_height = body.h.min(22.0);
        Self {
            traffic: sheet.run.projections().system.of(node.region),
            sheet,
            node,
            focus: node.focus,
            body,
            max_rows,
            shapes: Vec::new(),
            ports: Ports {
                rect,
                rows: Vec::new(),
                is_down: false,
                // A highlighted or followed record that is in no row sits on the right edge of the card.
                tile_bounds: Rect::new(
                    rect.right() - 0.5 * tile_height,
                    rect.centre().y - tile_height / 2.0,
                    0.84 * tile_height,
                    tile_height,
                ),
            },
            alike,
            tiles: Vec::new(),
            placed: Vec::new(),
        }
    }

    /// Returns the symptoms of the topic and the group of `focus`. Only the east region has symptoms.
    pub(super) fn symptoms(&self, focus: Focus) -> Rc<Symptoms> {
        match self.node.region {
            Region::East => self.sheet.shown.marked_symptoms_of(self.sheet.run, focus),
            Region::West => Rc::default(),
        }
    }

    /// Whether counts of lost or duplicate records may be shown. They are hidden during a question, because one could
    /// be its answer.
    pub(super) fn may_reveal_outcome(&self) -> bool {
        !self.sheet.style.hides_results
    }

    /// Draws the card's box behind its existing shapes, and then its heading.
    pub(super) fn frame(&mut self, heading: Heading) {
        let symptom = heading.mark.as_ref().map(|mark| mark.severity);
        let frame = symbols::card(self.ports.rect, heading.is_down, symptom.map(severity_ink));
        self.shapes.splice(0..0, frame);
        self.head(self.ports.rect.y, heading);
    }

    /// Draws the heading between `top` and the body: the title and, if there is room, a symptom or the note below it.
    /// Also registers the card's description and click.
    pub(super) fn head(&mut self, top: f64, heading: Heading) {
        let body = self.body;
        let font = self.sheet.font;
        self.ports.is_down = heading.is_down;
        // The note needs a second line, and a line is 1.3 times as high as the font.
        let has_note = body.y - top > 2.6 * font;
        // A narrow card gets a smaller font.
        let font = font.min(body.w / 6.6 + 1.0).max(self.sheet.badge_font());
        let min_font = self.sheet.min_font;

        // The title is centred in the heading. With a note, it is half a line higher and a pixel larger.
        let y = (top + body.y) / 2.0 + 1.0 - if has_note { 0.65 * font } else { 0.0 };
        let title = text_at(body.x, y, font + if has_note { 1.0 } else { 0.0 }, &heading.title).strong();

        // A title that is too wide gets a smaller font and its short form, and then the smallest font.
        let smaller = title
            .clone()
            .size((font - 1.0).max(min_font))
            .text(heading.short_title.unwrap_or(&heading.title));
        let smallest = smaller.clone().size(min_font);
        let must_shrink = smaller.width() > body.w && smallest.width() <= body.w;
        let smaller = if must_shrink { smallest } else { smaller };

        // The second line of a long name takes the place of the note, but not that of a symptom.
        let may_wrap = smaller.width() > body.w && !(has_note && heading.mark.is_some());
        let bounds = Rect::new(body.x, top, body.w, body.y - top);
        let lines = if may_wrap {
            in_two_lines(&heading.title, bounds, min_font)
        } else {
            None
        };
        let has_note = has_note && lines.is_none();
        match lines {
            Some(lines) => self.shapes.extend(lines.map(|line| Ink::Text.text(line))),
            None => {
                // Shortening keeps the part that tells the title from those of similar cards.
                let smaller = smaller.fit_among(body.w, self.alike);
                self.shapes.push(Ink::Text.text(title.or(smaller, body.w)));
            }
        }

        if has_note {
            let note = |text: String| text_at(body.x, y + 1.3 * font, (font - 1.0).max(min_font), text);
            // If space is short, the symptom loses its symbol and keeps its label. A cross alone would read as a crash.
            let symptom = heading.mark.as_ref().and_then(|mark| {
                let variants = [format!("{} {}", mark.severity.symbol(), mark.label), mark.label.clone()];
                note(String::new())
                    .ink(severity_ink(mark.severity))
                    .strong()
                    .fitting(&variants, body.w)
            });
            // A long note is cut at a comma or `·`, and never between words: "not connected" would read "not".
            let first_part = heading.note.split([',', '·']).next().unwrap_or_default();
            let variants = [heading.note.clone(), first_part.trim_end().to_owned()];
            let plain = note(String::new()).ink(Ink::Soft).fitting(&variants, body.w);
            self.shapes.extend(symptom.or(plain).map(Shape::Text));
        }
        self.describe(heading);
    }

    /// Makes the card a part of the picture, with `heading` as its description.
    pub(super) fn describe(&mut self, heading: Heading) {
        let facts = [heading.note]
            .into_iter()
            .chain(heading.facts)
            .filter(|fact| !fact.is_empty());
        let mut description = format!("{}: {}.", heading.title, facts.collect::<Vec<_>>().join(", "));
        if let Some(mark) = heading.mark {
            description = format!("{description} {}.", mark.sentence.trim_end_matches('.'));
        }
        self.sheet
            .part(&self.node.name, self.ports.rect, description, heading.click);
    }

    /// Divides `bounds` into `count` rows, from the top.
    pub(super) fn rows_in(bounds: Rect, count: usize) -> impl Iterator<Item = Rect> {
        let pitch = bounds.h / count.max(1) as f64;
        let gap = if count > 1 { (0.16 * pitch).min(10.0) } else { 0.0 };
        let height = (bounds.h + gap) / count.max(1) as f64 - gap;
        (0..count).map(move |slot| Rect::new(bounds.x, bounds.y + slot as f64 * (height + gap), bounds.w, height))
    }

    /// The width and the height of a tile in a row.
    pub(super) fn tile_size(row: Rect) -> (f64, f64) {
        let height = (row.h - 4.0)
            .min(0.55 * row.h + 4.0)
            .min(0.13 * row.w + 2.0)
            .clamp(6.0, 30.0)
            .round();
        ((0.74 * height).round(), height)
    }

    /// Adds a static tile for `record`. Skips a record that the lesson names, because its tile is animated separately.
    pub(super) fn tile(&mut self, record: RecordId, rect: Rect) {
        if self.sheet.named.iter().all(|(id, _)| *id != record) {
            self.tiles.push(self.sheet.tile(record, 0, rect));
        }
    }

    /// Fills `strip` from the left with the tiles of as many `records` as fit.
    pub(super) fn strip(&mut self, strip: Rect, records: impl Iterator<Item = RecordId>) {
        let width = (0.8 * strip.h).round();
        let named = self.sheet.named.clone();
        // The first slot is reserved for the named records.
        let slots = u8::from(!named.is_empty())..((strip.w + 2.0) / (width + 2.0)) as u8;
        for (slot, record) in slots.zip(records.filter(|record| named.iter().all(|(id, _)| id != record))) {
            self.tile(
                record,
                Rect::new(strip.x + f64::from(slot) * (width + 2.0), strip.y, width, strip.h),
            );
        }
    }

    /// Returns a small label at `at`, centred vertically on that point.
    pub(super) fn small(&self, at: Point, text: impl Into<String>) -> Label {
        text_at(at.x, at.y, self.sheet.small_font(), text)
    }

    pub(super) fn finish(mut self) -> (Vec<Shape>, Vec<PlacedLane<'w>>, Ports) {
        self.shapes.extend(draw_tiles(self.tiles.iter()));
        (self.shapes, self.placed, self.ports)
    }
}

/// Returns the width in pixels of a card that shows `name` on one line. A very long name has to wrap.
pub(super) fn min_width_for(name: &str, font: f64) -> f64 {
    const MAX_PX: f64 = 200.0;
    const ROUNDING_PX: f64 = 3.0;
    let title = text_at(0.0, 0.0, font, name).strong();
    (title.width() / (1.0 - 2.0 * PADDING_SHARE) + ROUNDING_PX).min(MAX_PX)
}

/// Breaks a name after a hyphen, a dot or an underscore. Returns `None` if no two lines fit into `bounds`.
fn in_two_lines(name: &str, bounds: Rect, font: f64) -> Option<[Label; 2]> {
    let pitch = 1.1 * font;
    if bounds.h < 2.0 * pitch {
        return None;
    }
    let first_y = bounds.y + (bounds.h - pitch) / 2.0 + 1.0;
    let line = |y, text: &str| text_at(bounds.x, y, font, text).strong();
    name.rmatch_indices(['-', '.', '_'])
        .map(|(index, _)| name.split_at(index + 1))
        .map(|(first, second)| [line(first_y, first), line(first_y + pitch, second)])
        .find(|lines| lines.iter().all(|line| line.width() <= bounds.w))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_name_breaks_where_both_lines_fit() {
        let lines = |name, height| in_two_lines(name, Rect::new(0.0, 0.0, 70.0, height), 10.0);
        let texts = lines("partial-counts-dlq", 30.0).unwrap().map(|line| line.text);
        assert_eq!(texts, ["partial-", "counts-dlq"]);
        assert!(lines("partial-counts-dlq", 20.0).is_none());
        assert!(lines("notifications", 30.0).is_none());
    }
}
