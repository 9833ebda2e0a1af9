//! The ribbons from the sources to the ends of the strips. They are pale, and records travel along them.

use super::bands::Source;
use super::keys::KeyRows;
use super::partition_of;
use super::salt::SaltProgress;
use crate::drawing::{RowBounds, Sheet, turn_into};
use crate::rates::usual_rate;
use crate::views::flow::hash::Revealed;
use crate::views::flow::layout::Layout;
use crate::views::flow::partitions::Row;
use crate::views::flow::{Flow, hash};
use partitura_draw::{Course, Ink, PathData, Placement, Point, Rect, Shape, around, between, path_along};
use partitura_engine::base::KeyId;
use partitura_run::derived::projections::traffic::{RouteKey, Samples};
use partitura_run::time::lookahead::Arrival;

/// The rate that counts as full in a run that sends only single records.
const RATE_OF_SINGLE_RECORDS: f64 = 50.0;
const THINNEST: f64 = 2.5;
/// The width of a ribbon that has all records, in multiples of the font size.
const WIDEST_EMS: f64 = 1.5;
/// Measured rates jitter, so a ribbon keeps its width until the change is more than this, in pixels.
const MIN_WIDTH_CHANGE: f64 = 1.2;
/// The wall-clock seconds that a square takes to cross the picture, unless it is known when it will be stored.
const CROSSING_S: f64 = 1.8;
/// The opacity of a ribbon, and of one whose key has moved to another partition.
const OPACITY: f64 = 0.32;
const MOVED_OPACITY: f64 = 0.7;

/// The ribbon of one band.
pub(super) struct Ribbon {
    /// The index of its source, and of its band there.
    pub(super) source: usize,
    pub(super) band: usize,
    pub(super) subject: Option<KeyId>,
    pub(super) key: RouteKey,
    /// The partition of its row; `None` for the overview.
    pub(super) partition: Option<u16>,
    width: f64,
    /// The slot in which it ends.
    slot: Rect,
    /// Whether its first record has yet to get its remainder. Until then it ends in the hash.
    is_undecided: bool,
    /// The ribbon's three parts: into the hash, from there to the start of its row, and above the strip to the slot.
    to_hash: Vec<Course>,
    to_row: Vec<Course>,
    to_slot: Vec<Course>,
}

impl Ribbon {
    /// The whole ribbon.
    pub(super) fn courses(&self) -> Vec<Course> {
        [&self.to_hash[..], &self.to_row, &self.to_slot].concat()
    }

    /// The point in the hash at which a followed record stops.
    pub(super) fn stop(&self) -> Point {
        self.to_row[0].at(0.0)
    }

    /// Leads the ribbon from its key at `start` through the hash at `y`, and on to `goal` in front of its row.
    fn pass_the_hash(&mut self, sheet: &Sheet, layout: &Layout, start: Point, y: f64, goal: Point) {
        let inlet = Point::new(layout.gate.x, y);
        let stop = Point::new(layout.gate.x + layout.gate.w.min(3.0 * sheet.font) / 2.0, y);
        let exit = Point::new(layout.gate.right(), y);
        let bend = Point::new(layout.names.x + 0.3 * layout.names.w, goal.y);
        self.to_hash = vec![Course::Horizontal(start, inlet), Course::Arc(inlet, stop, 0.0)];
        self.to_row = vec![
            Course::Arc(stop, exit, 0.0),
            Course::Horizontal(exit, bend),
            Course::Arc(bend, goal, 0.0),
        ];
    }

    /// Swings the ribbon of a new salt out from the row of the key without it, and returns how far its end has come.
    /// Between the rows it has no part above a strip, which would sweep across the records.
    fn swing(&mut self, from: &RowEnd, to: &RowEnd, progress: f64) -> Point {
        self.to_slot = if progress == 0.0 {
            turn_into(from.entrance(), from.slot)
        } else {
            Vec::new()
        };
        between(from.entrance(), to.entrance(), progress)
    }
}

/// Where the ribbons into one row end.
#[derive(Clone, Copy)]
struct RowEnd {
    /// The partition of the row; `None` for the overview.
    partition: Option<u16>,
    bounds: RowBounds,
    slot: Rect,
}

impl RowEnd {
    /// The point in front of the strip at which its ribbons meet.
    fn entrance(&self) -> Point {
        Point::new(self.bounds.strip.x - 4.0, self.bounds.ribbon_y(0.0))
    }
}

/// All ribbons, source after source.
pub(in crate::views::flow) struct Ribbons {
    pub(super) all: Vec<Ribbon>,
    /// The rate of all ribbons together that their widths are made for, in records per second.
    full_rate: f64,
}

fn points(courses: &[Course]) -> Vec<Point> {
    courses.iter().flat_map(|course| course.points()).collect()
}

/// Returns the end of each row's ribbons. That of the overview comes last.
fn row_ends(sheet: &Sheet, layout: &Layout, rows: &[Row]) -> Vec<RowEnd> {
    let of_row = |row: &Row| RowEnd {
        partition: Some(row.partition.index),
        bounds: row.bounds,
        slot: row.next_slot(),
    };
    // The overview has no free slot, so its ribbons end in its top left corner.
    let of_overview = |bounds: RowBounds| {
        let corner = Point::new(bounds.strip.x + sheet.font, bounds.strip.y + sheet.font / 2.0);
        RowEnd {
            partition: None,
            bounds,
            slot: around(corner, 2.0 * sheet.font, sheet.font),
        }
    };
    rows.iter()
        .map(of_row)
        .chain(layout.overview.map(of_overview))
        .collect()
}

impl Ribbons {
    /// Creates a ribbon for each band, that is, for the traffic from one source to one row. It passes the hash on its line
    /// in `keys`. Without those, it hangs from the producers' card.
    pub(super) fn new(
        sheet: &mut Sheet,
        flow: &Flow,
        layout: &Layout,
        rows: &[Row],
        sources: &[Source],
        keys: Option<&KeyRows>,
    ) -> Self {
        let ends = row_ends(sheet, layout, rows);
        let measured: f64 = sources
            .iter()
            .flat_map(|source| &source.bands)
            .map(|band| band.per_s)
            .sum();
        // The widths follow the scenario's highest rate, so that they stay stable during playback.
        let usual = usual_rate(sheet.focus);
        let full_rate = measured.max(if usual > 0.0 { usual } else { RATE_OF_SINGLE_RECORDS });
        let salt = SaltProgress::new(sheet);

        let mut all = Vec::new();
        for (source_index, source) in sources.iter().enumerate() {
            for (band_index, band) in source.bands.iter().enumerate() {
                let Some(end) = ends.get(band.row) else { continue };
                let widest = (WIDEST_EMS * sheet.font).min(end.bounds.ribbon_width());
                let mut ribbon = Ribbon {
                    source: source_index,
                    band: band_index,
                    subject: source.subject,
                    key: band.key,
                    partition: end.partition,
                    width: THINNEST.min(widest),
                    slot: end.slot,
                    is_undecided: band.per_s == 0.0
                        && source
                            .subject
                            .is_some_and(|key| hash::revealed(sheet, key) < Revealed::Remainder),
                    to_hash: Vec::new(),
                    to_row: Vec::new(),
                    to_slot: turn_into(end.entrance(), end.slot),
                };

                if let Some(keys) = keys {
                    let share = widest * band.per_s / full_rate;
                    let width = sheet.settle((source_index, band.key, band.row), share, MIN_WIDTH_CHANGE);
                    ribbon.width = ribbon.width.max(width);

                    let start = Point::new(layout.keys.right(), keys.ys[source_index]);
                    let mut goal = end.entrance();
                    if matches!(band.key, RouteKey::Part(_)) && salt.swing < 1.0 {
                        let before = partition_of(sheet, flow, &source.name, flow.view.routing.partitions);
                        let before = ends.iter().find(|end| end.partition == before).unwrap_or(end);
                        goal = ribbon.swing(before, end, salt.swing);
                    }
                    ribbon.pass_the_hash(sheet, layout, start, keys.y(source_index, source, band.key), goal);
                } else if let Some(card) = &layout.producers {
                    let top = Point::new(layout.keys.centre().x, card.rect.bottom());
                    let corners = [top, Point::new(top.x, end.entrance().y), end.entrance()];
                    ribbon.to_row = Course::through(&corners, sheet.font);
                }
                all.push(ribbon);
            }
        }
        Self { all, full_rate }
    }

    /// Draws the ribbons, a layer for each source, and the records that travel on them.
    pub(super) fn draw(&self, sheet: &mut Sheet, flow: &Flow, rows: &[Row], sources: &[Source]) {
        for of_source in self.all.chunk_by(|a, b| a.source == b.source) {
            let source = &sources[of_source[0].source];
            let ink = source
                .subject
                .map_or(Ink::Edge, |key| Ink::without_letters(sheet.shown.palette.colour(key)));
            let shape = |ribbon: &Ribbon| {
                let band = &source.bands[ribbon.band];
                // A key's band without traffic is dashed. An idle one has records without a key, and the sticky
                // partitioner is on another row now.
                let paint = if (band.per_s == 0.0 && flow.has_keys) || band.is_idle {
                    ink.stroke(1.2).dashed().faded(MOVED_OPACITY)
                } else if band.moved_from.is_some() {
                    ink.stroke(ribbon.width).flat().faded(MOVED_OPACITY)
                } else {
                    ink.stroke(ribbon.width).flat().faded(OPACITY)
                };
                let parts = [&ribbon.to_hash, &ribbon.to_row, &ribbon.to_slot];
                let shown = if ribbon.is_undecided { &parts[..1] } else { &parts };
                let paths = shown.iter().map(|courses| paint.path(path_along(courses)));
                // Without a name, a key's new ribbons would be blended with those to other partitions.
                Shape::group((ribbon.key, ribbon.partition), Placement::Layout, paths.collect())
            };
            sheet.layer(
                format!("ribbons-{}", of_source[0].source),
                of_source.iter().map(shape).collect(),
            );
        }

        if rows.iter().all(|row| row.strip.squares.is_none()) {
            self.draw_arrowheads(sheet);
        }
        sheet.dot_speed = sheet.size.0 / CROSSING_S;
        // Only a run that is played ahead knows when each record will be stored.
        match sheet.run.arrivals() {
            Some(arrivals) => self.draw_arrivals(sheet, flow, rows, arrivals),
            None => self.draw_sent(sheet, flow),
        }
    }

    /// Draws an arrowhead into each free slot that a ribbon leads to.
    fn draw_arrowheads(&self, sheet: &mut Sheet) {
        let mut arrows = PathData::default();
        let mut slots: Vec<Rect> = Vec::new();
        for Ribbon { slot, .. } in self
            .all
            .iter()
            .filter(|ribbon| ribbon.partition.is_some() && !ribbon.is_undecided)
        {
            if !slots.contains(slot) {
                slots.push(*slot);
                sheet.add_arrowhead(&mut arrows, *slot);
            }
        }
        sheet.front.push(Ink::Edge.fill().path(arrows));
    }

    /// Draws the records that are about to be stored: as tiles if the eye can follow them, and otherwise as squares.
    fn draw_arrivals(&self, sheet: &mut Sheet, flow: &Flow, rows: &[Row], arrivals: &[Arrival]) {
        let is_salting = SaltProgress::new(sheet).swing < 1.0;
        let mut coming = vec![Vec::new(); self.all.len()];
        for arrival in arrivals {
            // A salted record has no way until its ribbon has swung out.
            if let Some(index) = self.find(arrival.record.0, arrival.key, arrival.partition)
                && !(is_salting && matches!(self.all[index].key, RouteKey::Part(_)))
            {
                coming[index].push(*arrival);
            }
        }
        for (ribbon, coming) in self.all.iter().zip(coming) {
            match rows.iter().find(|row| Some(row.partition.index) == ribbon.partition) {
                Some(row) if row.strip.squares.is_some() => {
                    let way = [points(&ribbon.to_hash), points(&ribbon.to_row)].concat();
                    sheet.arriving_squares(&way, &row.strip, &coming);
                }
                _ => {
                    let slot = sheet.follows_each_record.then_some((ribbon.slot, flow.names_keys));
                    sheet.arrivals("arriving", &ribbon.courses(), 0.0, &coming, slot);
                }
            }
        }
    }

    /// Draws a sample of the records that were sent as squares, for a run that is not played ahead.
    fn draw_sent(&self, sheet: &mut Sheet, flow: &Flow) {
        // In a clip that shows each record by itself, a square would suggest that its record is not stored yet.
        if sheet.follows_each_record && sheet.style.clip_start_us.is_some() {
            return;
        }

        // The samples must reach back for two crossings, and be about as sparse as the squares in the logs.
        let records_in_flight = self.full_rate * sheet.speed * CROSSING_S;
        let records_per_square = sheet.squares.map_or(1, |squares| squares.records);
        let level =
            Samples::level_reaching_back(2.0 * records_in_flight).max(Samples::level_of_one_in(records_per_square));
        let mut passed = vec![Vec::new(); self.all.len()];
        for sample in flow.traffic.sent.newest(level) {
            let (subject, _) = sample.id;
            if let Some(index) = self.find(subject, sample.key, sample.partition) {
                passed[index].push((sample.at_us, sample.id));
            }
        }
        for (ribbon, passed) in self.all.iter().zip(passed).filter(|(_, passed)| !passed.is_empty()) {
            sheet.stream("ribbon", &ribbon.courses(), 0.0, passed.into_iter());
        }
    }

    /// Returns the index of the ribbon that carries a record. If none has its key, any from its source to its row will
    /// do.
    fn find(&self, subject: KeyId, key: RouteKey, partition: u16) -> Option<usize> {
        // A subject without a ribbon is among the other keys, and a partition without a row is in the overview.
        let has_source = self.all.iter().any(|ribbon| ribbon.subject == Some(subject));
        let has_row = self.all.iter().any(|ribbon| ribbon.partition == Some(partition));
        let source = has_source.then_some(subject);
        let row = has_row.then_some(partition);
        let fits = |ribbon: &Ribbon| (ribbon.subject, ribbon.partition) == (source, row);
        let exact = self.all.iter().position(|ribbon| fits(ribbon) && ribbon.key == key);
        exact.or_else(|| self.all.iter().position(fits))
    }

    /// Returns the ribbon of a key without a salt into a partition.
    pub(super) fn of_unsalted(&self, subject: KeyId, partition: u16) -> Option<&Ribbon> {
        let wanted = (Some(subject), RouteKey::Own, Some(partition));
        self.all
            .iter()
            .find(|ribbon| (ribbon.subject, ribbon.key, ribbon.partition) == wanted)
    }

    /// Returns the points that a record passes on its way into the hash, and from there to the end of its partition.
    pub(in crate::views::flow) fn route(&self, subject: KeyId, key: RouteKey, partition: u16) -> [Vec<Point>; 2] {
        let Some(ribbon) = self.find(subject, key, partition).map(|index| &self.all[index]) else {
            return Default::default();
        };
        let onward = [points(&ribbon.to_row), points(&ribbon.to_slot)].concat();
        [points(&ribbon.to_hash), onward]
    }
}
