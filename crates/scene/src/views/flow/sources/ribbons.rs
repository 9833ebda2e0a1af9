//! The ribbons from the sources to the ends of the strips. A ribbon's width is its rate, and records travel along it.

use super::bands::Source;
use super::keys::KeyRows;
use crate::drawing::{ProducerCard, RowBounds, Sheet, turn_into};
use crate::rates::usual_rate;
use crate::views::flow::Flow;
use crate::views::flow::layout::Layout;
use crate::views::flow::partitions::Row;
use partitura_draw::{Course, Ink, PathData, Placement, Point, Rect, Shape, around, path_along};
use partitura_engine::base::KeyId;
use partitura_run::lookahead::Arrival;
use partitura_run::projections::traffic::{RouteKey, Samples};

/// The ribbons keep their scale until the rate exceeds the usual one by this factor.
const RESCALE_FACTOR: f64 = 1.3;
/// The busiest row has ribbons of the full width if it gets at least this share of all records.
const MIN_FULL_SHARE: f64 = 0.42;
/// The change of that share that is too small to rescale the ribbons for.
const MIN_SHARE_CHANGE: f64 = 0.15;
/// How much wider than its free slot the ribbons of a row may be together.
const MAX_SLOT_SHARE: f64 = 1.25;
/// The rate that counts as full in a run that sends only single records.
const RATE_OF_SINGLE_RECORDS: f64 = 50.0;
const THINNEST: f64 = 1.5;
/// The width of an idle ribbon from the producers' card, as a share of the trunk.
const MIN_TRUNK_SHARE: f64 = 0.3;
/// Measured rates jitter, so a ribbon keeps its width until the change is more than this, in pixels.
const MIN_WIDTH_CHANGE: f64 = 1.2;
/// How long the ribbon of a key takes to split, in wall-clock time. It is slow because salting is the main event of its
/// lesson step.
const SPLIT_MS: f64 = 2_000.0;
/// Salted ribbons have moved apart after this share of the way to the hash.
const SPLIT_SHARE: f64 = 0.4;
/// The wall-clock seconds that a dot takes to cross the picture.
const CROSSING_S: f64 = 2.4;

// The opacity of a ribbon in each state.
const HIGHLIGHTED_OPACITY: f64 = 0.68;
const PLAIN_OPACITY: f64 = 0.52;
const QUIET_OPACITY: f64 = 0.4;
const IDLE_OPACITY: f64 = 0.12;
const MOVED_OPACITY: f64 = 0.8;

/// The ribbon of one band.
pub(super) struct Ribbon {
    /// The index of its source, and of its band there.
    pub(super) source: usize,
    pub(super) band: usize,
    subject: Option<KeyId>,
    key: RouteKey,
    /// The partition of its row; `None` for the overview.
    pub(super) partition: Option<u16>,
    row: usize,
    pub(super) width: f64,
    /// The centre line above its strip.
    y: f64,
    /// The slot in which it ends, and how far right of that slot's centre.
    slot: Rect,
    aside: f64,
    pub(super) courses: Vec<Course>,
}

/// Where the ribbons into one row end.
struct RowEnd {
    /// The partition of the row; `None` for the overview.
    partition: Option<u16>,
    bounds: RowBounds,
    slot: Rect,
}

impl RowEnd {
    /// The most width that the row's ribbons may have together.
    fn max_width(&self) -> f64 {
        self.bounds.ribbon_width().min(MAX_SLOT_SHARE * self.slot.w)
    }
}

/// All ribbons, source after source.
pub(in crate::views::flow) struct Ribbons {
    pub(super) all: Vec<Ribbon>,
    /// The width of a ribbon for one record per second.
    pub(in crate::views::flow) width_per_rate: f64,
    /// The rate of all ribbons together that their scale is made for, in records per second.
    full_rate: f64,
}

impl Ribbons {
    /// Creates a ribbon for each band, that is, for the traffic from one source to one row. Sets its width, which shows
    /// its rate, and its place above its strip. Its course is added later.
    pub(super) fn new(sheet: &mut Sheet, flow: &Flow, layout: &Layout, rows: &[Row], sources: &[Source]) -> Self {
        let of_row = |row: &Row| RowEnd {
            partition: Some(row.partition.index),
            bounds: row.bounds,
            slot: row.next_slot(),
        };
        // The overview has no free slot, so its ribbons end in its top right corner.
        let of_overview = |bounds: RowBounds| {
            let corner = Point::new(bounds.strip.right() - sheet.font, bounds.strip.y + sheet.font / 2.0);
            RowEnd {
                partition: None,
                bounds,
                slot: around(corner, 2.0 * sheet.font, sheet.font),
            }
        };
        let ends = Vec::from_iter(rows.iter().map(of_row).chain(layout.overview.map(of_overview)));

        let bands = || sources.iter().flat_map(|source| &source.bands);
        let measured: f64 = bands().map(|band| band.per_s).sum();
        // The scale follows the scenario's highest rate, so that it stays stable during playback. It changes only if
        // the measured rate is far above that.
        let usual = usual_rate(sheet.focus);
        let usual = if usual > 0.0 { usual } else { RATE_OF_SINGLE_RECORDS };
        let full_rate = if measured > RESCALE_FACTOR * usual {
            measured
        } else {
            usual
        };

        // With keys, the busiest row sets the scale. Without them, all ribbons together fill the trunk, which hangs
        // from the producers' card. `settle` ignores small changes, so that the widths do not flicker.
        let widest = ends.iter().map(RowEnd::max_width).fold(THINNEST, f64::max);
        let rate_into = |row: usize| {
            bands()
                .filter(|band| band.row == row)
                .map(|band| band.per_s)
                .sum::<f64>()
        };
        let busiest_share = (0..ends.len()).map(rate_into).fold(0.0, f64::max) / full_rate;
        let full_share = sheet.settle("busiest", busiest_share.clamp(MIN_FULL_SHARE, 1.0), MIN_SHARE_CHANGE);
        let (full_width, thinnest) = if flow.has_keys {
            (widest / full_share, THINNEST)
        } else {
            // An idle ribbon stays visible, but all idle ones together take at most 70 % of the trunk.
            let trunk = layout.keys.w;
            (trunk, (MIN_TRUNK_SHARE * trunk).min(0.7 * trunk / ends.len() as f64))
        };
        let width_per_rate = full_width / full_rate;

        let mut all = Vec::new();
        for (source_index, source) in sources.iter().enumerate() {
            for (band_index, band) in source.bands.iter().enumerate() {
                let Some(&RowEnd { partition, slot, .. }) = ends.get(band.row) else {
                    continue;
                };
                let part = (source_index, band.key, band.row);
                all.push(Ribbon {
                    source: source_index,
                    band: band_index,
                    subject: source.subject,
                    key: band.key,
                    partition,
                    row: band.row,
                    width: sheet
                        .settle(part, band.per_s * width_per_rate, MIN_WIDTH_CHANGE)
                        .max(thinnest),
                    y: 0.0,
                    slot,
                    aside: 0.0,
                    courses: Vec::new(),
                });
            }
        }

        // The ribbons of a row lie side by side, in the order of their sources, and shrink if together they are too
        // wide. `aside` keeps them side by side after they turn down into the slot.
        for (index, end) in ends.iter().enumerate() {
            let wanted_width: f64 = all
                .iter()
                .filter(|ribbon| ribbon.row == index)
                .map(|ribbon| ribbon.width)
                .sum();
            let total_width = wanted_width.min(end.max_width());
            let middle = end.bounds.ribbon_y(total_width);
            let mut top = middle - total_width / 2.0;
            for ribbon in all.iter_mut().filter(|ribbon| ribbon.row == index) {
                ribbon.width *= total_width / wanted_width;
                ribbon.y = top + ribbon.width / 2.0;
                ribbon.aside = middle - ribbon.y;
                top += ribbon.width;
            }
        }
        Self {
            all,
            width_per_rate,
            full_rate,
        }
    }

    /// Leads the ribbons down from the producers' card. The one to the first row is the rightmost, so that none cross.
    pub(super) fn hang_from(&mut self, card: &ProducerCard, layout: &Layout) {
        let mut right = layout.keys.x + self.all.iter().map(|ribbon| ribbon.width).sum::<f64>();
        for ribbon in &mut self.all {
            ribbon.courses = card.ribbon(right - ribbon.width / 2.0, ribbon.y, ribbon.slot);
            right -= ribbon.width;
        }
    }

    /// Sets the course of each ribbon: from its key, straight through the gate of the hash, and on to its row.
    pub(super) fn pass_the_hash(&mut self, sheet: &mut Sheet, layout: &Layout, sources: &[Source], keys: &KeyRows) {
        // A ribbon starts at its key, has moved apart from the key's other ribbons at `split_x`, crosses the hash
        // (`layout.gate`), curves to its place above its strip, and turns down into the slot.
        let start_x = layout.keys.right();
        let split_x = start_x + SPLIT_SHARE * (layout.gate.x - start_x);
        // After the key rule changes, as when a salt is added, the ribbons move apart gradually, from 0 to 1.
        let changed_us = sheet.run.projections().traffic.routes.rule_changed_us;
        let split_progress = sheet.progress("split", changed_us, SPLIT_MS);
        for of_source in self.all.chunk_by_mut(|a, b| a.source == b.source) {
            // A key's ribbons touch at their start, where they are stacked from `top`. At the hash, salted ones are
            // `pitch` apart, and stacked from `split_top`.
            let index = of_source[0].source;
            let pitch = keys.salt_pitch(index, &sources[index]);
            let mut top = keys.ys[index] - of_source.iter().map(|ribbon| ribbon.width).sum::<f64>() / 2.0;
            let mut split_top =
                keys.ys[index] - of_source.iter().map(|ribbon| ribbon.width.max(pitch)).sum::<f64>() / 2.0;
            for ribbon in of_source {
                let start = Point::new(start_x, top + ribbon.width / 2.0);
                let full_shift = split_top + ribbon.width.max(pitch) / 2.0 - start.y;
                let y = start.y + split_progress * full_shift;
                let apart = Point::new(split_x, y);
                let hashed = Point::new(layout.gate.right(), y);

                // The curve ends before the turn begins, even if the slot is the strip's first. The turn is as wide as
                // the ribbon is high above the slot.
                let turn_x = ribbon.slot.centre().x + ribbon.aside - (ribbon.slot.y - ribbon.y);
                let above = Point::new(
                    turn_x.min(layout.names.x + 0.2 * layout.names.w).max(hashed.x),
                    ribbon.y,
                );
                ribbon.courses = vec![
                    Course::Horizontal(start, apart),
                    Course::Arc(apart, hashed, 0.0),
                    Course::Horizontal(hashed, above),
                ];
                ribbon.courses.extend(turn_into(above, ribbon.slot, ribbon.aside));
                top += ribbon.width;
                split_top += ribbon.width.max(pitch);
            }
        }
    }

    /// Draws the ribbons, a layer for each source, and the records that travel on them.
    pub(super) fn draw(&self, sheet: &mut Sheet, flow: &Flow, sources: &[Source]) {
        let any_moved = sources
            .iter()
            .flat_map(|source| &source.bands)
            .any(|band| band.moved_from.is_some());
        for of_source in self.all.chunk_by(|a, b| a.source == b.source) {
            let source = &sources[of_source[0].source];
            let ink = source
                .subject
                .map_or(Ink::Edge, |key| Ink::without_letters(sheet.shown.palette.colour(key)));
            // Ribbons fade while a highlighted or moved key needs the attention.
            let opacity = match source.subject {
                Some(key) if sheet.highlighted_keys.contains(&key) => HIGHLIGHTED_OPACITY,
                Some(key) if sheet.is_dimmed(key) || any_moved => QUIET_OPACITY,
                _ => PLAIN_OPACITY,
            };

            let shape = |ribbon: &Ribbon| {
                let band = &source.bands[ribbon.band];
                // A band is the traffic from one source to one row. A key's band without traffic is dashed. An idle one
                // has records without a key, and the sticky partitioner is on another row now.
                let paint = if band.per_s == 0.0 && flow.has_keys {
                    ink.stroke(1.2).dashed().faded(0.7)
                } else if band.is_idle {
                    ink.stroke(ribbon.width).flat().faded(IDLE_OPACITY)
                } else if band.moved_from.is_some() {
                    ink.stroke(ribbon.width).flat().faded(MOVED_OPACITY)
                } else {
                    ink.stroke(ribbon.width).flat().faded(opacity)
                };
                // Without a name, a key's new ribbons would be blended with those to other partitions.
                let path = paint.path(path_along(&ribbon.courses));
                Shape::group((ribbon.key, ribbon.partition), Placement::Layout, vec![path])
            };
            sheet.layer(
                format!("ribbons-{}", of_source[0].source),
                of_source.iter().map(shape).collect(),
            );
        }

        self.draw_arrowheads(sheet);
        sheet.dot_speed = sheet.size.0 / CROSSING_S;
        // Only a run that is played ahead knows when each record will be stored.
        match sheet.run.arrivals() {
            Some(arrivals) => self.draw_arrivals(sheet, flow, arrivals),
            None => self.draw_sent(sheet, flow),
        }
    }

    /// Draws an arrowhead into each free slot that a ribbon leads to.
    fn draw_arrowheads(&self, sheet: &mut Sheet) {
        let mut arrows = PathData::default();
        let mut slots: Vec<Rect> = Vec::new();
        for Ribbon { slot, .. } in self.all.iter().filter(|ribbon| ribbon.partition.is_some()) {
            if !slots.contains(slot) {
                slots.push(*slot);
                sheet.add_arrowhead(&mut arrows, *slot);
            }
        }
        sheet.front.push(Ink::Edge.fill().path(arrows));
    }

    /// Draws the records that are about to be stored: as tiles if the eye can follow them, and otherwise as dots.
    fn draw_arrivals(&self, sheet: &mut Sheet, flow: &Flow, arrivals: &[Arrival]) {
        let mut coming = vec![Vec::new(); self.all.len()];
        for arrival in arrivals {
            if let Some(index) = self.find(arrival.record.0, arrival.key, arrival.partition) {
                coming[index].push(*arrival);
            }
        }
        for (ribbon, coming) in self.all.iter().zip(coming) {
            let slot = sheet.follows_each_record.then_some((ribbon.slot, flow.names_keys));
            sheet.arrivals("arriving", &ribbon.courses, ribbon.width, &coming, slot);
        }
    }

    /// Draws a sample of the records that were sent as dots, for a run that is not played ahead.
    fn draw_sent(&self, sheet: &mut Sheet, flow: &Flow) {
        // In a clip that shows each record by itself, a dot would suggest that its record is not stored yet.
        if sheet.follows_each_record && sheet.style.clip_start_us.is_some() {
            return;
        }

        // Level n has every 2^n-th record. Take the lowest level whose samples reach back for two crossings.
        let records_in_flight = self.full_rate * sheet.speed * CROSSING_S;
        let level = (2.0 * records_in_flight / Samples::KEPT as f64).log2().ceil().max(0.0) as u32;
        let mut passed = vec![Vec::new(); self.all.len()];
        for sample in flow.traffic.sent.newest(level) {
            let (subject, _) = sample.id;
            if let Some(index) = self.find(subject, sample.key, sample.partition) {
                passed[index].push((sample.at_us, sample.id));
            }
        }
        for (ribbon, passed) in self.all.iter().zip(passed).filter(|(_, passed)| !passed.is_empty()) {
            sheet.stream("ribbon", &ribbon.courses, ribbon.width, passed.into_iter());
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

    /// Returns the points that a record passes on its way to the end of its partition.
    pub(in crate::views::flow) fn route(&self, subject: KeyId, key: RouteKey, partition: u16) -> Vec<Point> {
        let ribbon = self.find(subject, key, partition).map(|index| &self.all[index]);
        let courses = ribbon.into_iter().flat_map(|ribbon| &ribbon.courses);
        courses.flat_map(|course| course.points()).collect()
    }
}
