//! The row of one broker: a title, lanes for its logs or its queue, and a column for its consumers.

use super::jobs::{Job, JobTiles, TileRole, TileRoute};
use crate::drawing::{Click, ProducerCard, RowBounds, Sheet};
use partitura_draw::symbols::{card, empty_card};
use partitura_draw::{Course, Ink, Label, PathData, Pitch, Point, RecordLook, Rect, Shape, around, path_along};
use partitura_format::grouped;

/// The width of a consumer's card, in multiples of the font size, on a phone and elsewhere.
const NARROW_CARD_EMS: f64 = 7.2;
const CARD_EMS: f64 = 11.0;
const MAX_CARD_HEIGHT: f64 = 56.0;
/// The distance from the left edge of a row to the producer's trunk, and from there to the strips.
const TRUNK_INDENT: f64 = 6.0;
const STRIP_INDENT_EMS: f64 = 2.1;
/// The space between the strips and the consumers, in which the readers' lines turn.
const LINE_GAP: f64 = 14.0;

/// Jobs that are set aside, such as dead letters. They lie in a line below the queue or log.
pub(super) struct SideJobs {
    pub(super) id: String,
    pub(super) label: String,
    pub(super) ink: Ink,
    pub(super) look: RecordLook,
    /// The jobs that are drawn, each with the share of its timeout that is left, if it has one.
    pub(super) jobs: Vec<(Job, Option<f64>)>,
    pub(super) count: u64,
    pub(super) description: String,
}

/// The layout of a broker's row, and its tiles. All lengths are in CSS pixels.
pub(super) struct ProductRow {
    number: u16,
    /// The line of the title.
    title: Rect,
    /// The space for the strips.
    lanes: Rect,
    lane_height: f64,
    /// The space for the consumers' cards.
    cards: Rect,
    /// The point at which jobs leave the producer.
    pub(super) source: Point,
    pub(super) jobs: JobTiles,
}

impl ProductRow {
    pub(super) fn title_height(sheet: &Sheet) -> f64 {
        ProducerCard::height(sheet.font, false)
    }

    /// Lays out the row of one message broker: a title, and below it the lanes on the left and the consumers' cards on
    /// the right. `number` counts the rows from 1.
    pub(super) fn new(sheet: &Sheet, number: u16, bounds: Rect, lane_height: f64, producer: &ProducerCard) -> Self {
        // The point at which the ribbon to the lanes leaves the producer's card.
        let source = Point::new(bounds.x + TRUNK_INDENT, producer.rect.bottom());
        let left = source.x + STRIP_INDENT_EMS * sheet.font;
        // The producer's card shares the line of the first title.
        let indent = if number == 1 { producer.rect.right() + 8.0 } else { left };
        let title = Rect::new(indent, bounds.y, bounds.right() - indent, Self::title_height(sheet));
        let width = sheet.font * if sheet.is_narrow() { NARROW_CARD_EMS } else { CARD_EMS };
        let cards = Rect::new(bounds.right() - width, title.bottom(), width, bounds.h - title.h);
        Self {
            number,
            title,
            lanes: Rect::new(left, cards.y, cards.x - LINE_GAP - left, cards.h),
            lane_height,
            cards,
            source,
            jobs: JobTiles::new(number),
        }
    }

    /// Takes `width` from the right end of the lanes, for the jobs that the consumers hold.
    pub(super) fn reserve(&mut self, width: f64) {
        self.lanes.w -= width;
    }

    pub(super) fn id(&self, name: &str) -> String {
        format!("row-{}-{name}", self.number)
    }

    /// Draws the broker's name, the number of jobs that it has `to_do`, and a `note`.
    pub(super) fn draw_title(&self, sheet: &mut Sheet, name: &str, to_do: u64, note: &str) {
        let start = Point::new(self.title.x, self.title.centre().y + 1.0);
        // On a phone, this line is the only space for the name of a job that is not on other jobs.
        let has_note = !sheet.is_narrow() || sheet.named.is_empty();
        let count = format!("{} to do", grouped(to_do));
        let note = if has_note { format!("{count} · {note}") } else { count };
        let mut shapes = title(sheet, start, self.title.w, name, &note).map(Shape::Text).to_vec();
        if self.number > 1 {
            let y = self.title.y + 1.0;
            let rule = PathData::lines(&[(self.title.x, y), (self.title.right(), y)]);
            shapes.push(Ink::Line.stroke(1.0).path(rule));
        }
        sheet.layer(self.id("title"), shapes);
    }

    /// Returns the bounds of the lane at `index`, and of a strip in it.
    pub(super) fn lane(&self, index: usize) -> RowBounds {
        RowBounds::new(Rect {
            y: self.lanes.y + self.lane_height * index as f64,
            h: self.lane_height,
            ..self.lanes
        })
    }

    /// The distance between two jobs in a line that is not crowded.
    pub(super) fn cell(&self) -> f64 {
        self.lane(0).strip.h
    }

    /// The measures of a strip that is not zoomed out.
    pub(super) fn cells(&self) -> Pitch {
        Pitch::of_cells(self.lanes.w, self.cell())
    }

    /// Returns the bounds of a job in a line whose jobs are `pitch` apart.
    pub(super) fn slot(&self, centre: Point, pitch: f64) -> Rect {
        around(centre, 0.88 * pitch.min(self.cell()), 0.88 * self.cell())
    }

    /// Returns the bounds of the card of the consumer at `index` of `count`.
    pub(super) fn card(&self, index: usize, count: usize) -> Rect {
        let each = self.cards.h / count as f64;
        let centre = Point::new(self.cards.centre().x, self.cards.y + (index as f64 + 0.5) * each);
        around(centre, self.cards.w, (each - 3.0).min(MAX_CARD_HEIGHT))
    }

    /// Returns the bounds of the station at `index` in the first lane. A station is a part of the broker that a job passes
    /// before it is stored.
    pub(super) fn station(&self, sheet: &Sheet, index: usize) -> Rect {
        let width = 6.4 * sheet.font;
        let lane = self.lane(0).all;
        let x = lane.x + (width + 8.0) * index as f64;
        around(
            Point::new(x + width / 2.0, lane.centre().y),
            width,
            (lane.h - 4.0).min(2.0 * sheet.font),
        )
    }

    /// Returns the line from the producer to `station`.
    pub(super) fn line_to(&self, station: Rect) -> Vec<Course> {
        let y = station.centre().y;
        Course::through(
            &[self.source, Point::new(self.source.x, y), Point::new(station.x, y)],
            LINE_GAP,
        )
    }

    /// Draws `groups` of jobs, such as dead letters, side by side in the lane at `index`. Each has a label, followed by
    /// as many of its jobs as fit.
    pub(super) fn draw_aside(&mut self, sheet: &mut Sheet, index: usize, groups: Vec<SideJobs>) {
        let lane = self.lane(index).all;
        let w = lane.w / groups.len() as f64;
        for (place, group) in (0..).zip(groups) {
            let rect = Rect::new(lane.x + w * f64::from(place), lane.y, w, lane.h);
            let y = rect.centre().y;
            let label = sheet
                .text(rect.x, y, group.ink, group.label)
                .strong()
                .fit_parts(w - 4.0);
            let left = label.bounds().right() + 0.7 * sheet.font;
            let space = (rect.right() - 4.0 - left).max(0.0);
            sheet.layer(&group.id, vec![Shape::Text(label)]);

            // A timeout is a ring around the tile.
            let has_rings = group.jobs.iter().any(|(_, timer)| timer.is_some());
            let pitch = if has_rings {
                1.25 * self.cell() + 9.0
            } else {
                self.cell()
            };
            let shown = (space / pitch) as usize;
            for (place, (job, timer)) in (0..).zip(group.jobs.into_iter().take(shown)) {
                let slot = self.slot(Point::new(left + (f64::from(place) + 0.5) * pitch, y), pitch);
                // A job with a timeout is also drawn at the consumer that has it, and that tile is the original.
                let role = if has_rings { TileRole::Copy } else { TileRole::Original };
                let mut tile = self.jobs.tile(sheet, job, role, slot, TileRoute::default());
                tile.timer = timer;
                self.jobs.put(sheet, tile.with_look(group.look));
            }
            sheet.say(group.description.clone());
            sheet.hotspot(group.id, rect, group.description, Click::NOTHING).value = Some(group.count);
        }
    }
}

/// Draws a station with its `name`. `ink` is the colour of its state, or `None` if it is idle.
pub(super) fn station(sheet: &Sheet, rect: Rect, name: &str, ink: Option<Ink>) -> Vec<Shape> {
    let mut shapes = match ink {
        Some(Ink::Text) => card(rect, false, None),
        Some(ink) => card(rect, ink == Ink::Bad, Some(ink)),
        None => vec![empty_card(rect)],
    };
    let centre = rect.centre();
    let label = sheet.text(centre.x, centre.y, ink.unwrap_or(Ink::Soft), name);
    shapes.push(Shape::Text(label.middle()));
    shapes
}

/// Draws the line from the producer to a station.
pub(super) fn trunk(courses: &[Course]) -> Shape {
    Ink::Edge.stroke(3.0).faded(0.45).path(path_along(courses))
}

/// Draws a title: `name` in bold, followed by `note`.
pub(super) fn title(sheet: &Sheet, start: Point, width: f64, name: &str, note: &str) -> [Label; 2] {
    let name = sheet.text(start.x, start.y, Ink::Text, name).strong();
    let indent = name.width() + sheet.font;
    let note = sheet.text(start.x + indent, start.y, Ink::Soft, note);
    [name, note.fit_parts(width - indent)]
}
