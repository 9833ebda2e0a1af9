//! Labels and rings in the picture: what a lesson names (`leads P0`, `the goal`), and what it points at.

use super::failover::crown::{Crown, CrownTrail};
use super::layout::Layout;
use super::rows::Chip;
use crate::target::Target;
use partitura_draw::{Ink, Label, Point, Rect};
use partitura_engine::base::KeyId;

/// What a label names.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Tagged {
    /// A part of the cluster.
    Thing(Target),
    /// One record, wherever it is stored.
    Record {
        /// What the record is about.
        subject: KeyId,
        /// Number within the subject, from 1.
        sequence: u32,
        /// The partition that holds it, once it is stored.
        partition: Option<u16>,
    },
}

/// A label of a lesson, placed so that it covers no words, no records and no other label.
#[derive(Debug, Clone, PartialEq)]
pub struct Tag {
    /// The background of the text.
    pub frame: Rect,
    /// The text, centred in the frame.
    pub label: Label,
    /// The outline of a record, which has none of its own.
    pub ring: Option<Rect>,
    /// From the frame to its thing, if they do not touch.
    pub line: Option<[Point; 2]>,
}

/// Distance between two places that are tried for a label.
const STEP: f64 = 6.0;
/// How many steps a label may be away from its best place: sideways, and up or down.
const REACH: (i32, i32) = (36, 20);

impl Layout {
    /// The labels of all things that are visible.
    pub fn tags(&self, tagged: &[(Tagged, String)]) -> Vec<Tag> {
        let mut taken = if tagged.is_empty() { Vec::new() } else { self.occupied() };
        let mut tags: Vec<Tag> = Vec::new();
        for (tagged, text) in tagged {
            let found = match *tagged {
                Tagged::Thing(target) => self.highlight(target).map(|about| (about, None, text.clone())),
                Tagged::Record {
                    subject,
                    sequence,
                    partition,
                } => {
                    let tile = self.record(subject, sequence).map(|tile| tile.inset(-3.0));
                    // Newer records have pushed it out at the old end of the cell.
                    let further_back = || {
                        let cell = self.leader(partition?)?.rect;
                        Some((Rect::new(cell.x, cell.y, 40.0, cell.h), None, format!("← {text}")))
                    };
                    tile.map(|tile| (tile, Some(tile), text.clone())).or_else(further_back)
                }
            };
            let Some((about, ring, text)) = found else { continue };
            let tag = self.tag(about, ring, &text, &taken);
            taken.push(tag.frame);
            tags.push(tag);
        }
        tags
    }

    /// The free place that is nearest to the middle of the thing's upper edge. If none is free, the one that covers
    /// least.
    fn tag(&self, about: Rect, ring: Option<Rect>, text: &str, taken: &[Rect]) -> Tag {
        let (size, height) = match self.grid.size.0 {
            _ if self.grid.low => (10.0, 14.0),
            800.0.. if self.grid.parts.close_up => (13.0, 22.0),
            _ => (11.0, 18.0),
        };
        let label = Label::new(0.0, 0.0, size, Ink::Text, text).strong().middle();
        let width = label.width() + 0.7 * height;
        let best = Rect::new(about.centre().x - width / 2.0, about.y - height / 2.0, width, height);
        let sheet = Rect::new(0.0, 0.0, self.grid.size.0, self.grid.size.1).inset(1.0);
        let area = Rect::new(best.x, best.y, width, height).inset(-STEP * f64::from(REACH.0));
        let near: Vec<&Rect> = taken.iter().filter(|other| other.overlaps(&area)).collect();
        let (mut frame, mut least) = (best, f64::INFINITY);
        for (right, down) in outwards(REACH.1).flat_map(|down| outwards(REACH.0).map(move |right| (right, down))) {
            let x = (best.x + right).min(sheet.right() - width).max(sheet.x);
            let y = (best.y + down).min(sheet.bottom() - height).max(sheet.y);
            let place = Rect::new(x, y, width, height);
            // A place that touches the thing needs no line, and is never taken for the label of a neighbour.
            let [from, to] = shortest_line(&place, &about);
            let mut cost = (x - best.x).abs() + 1.5 * (y - best.y).abs() + 4.0 * from.distance(to);
            if cost < least {
                let covered: f64 = near.iter().map(|other| other.overlap_area(&place)).sum();
                cost += if covered > 0.0 { 2_000.0 + 10.0 * covered } else { 0.0 };
            }
            if cost < least {
                (frame, least) = (place, cost);
            }
        }
        Tag {
            label: label.at(frame.centre().x, frame.centre().y + size * 0.36),
            frame,
            ring,
            line: Some(shortest_line(&frame, &about)).filter(|[from, to]| from.distance(*to) > 2.0),
        }
    }

    /// The places of all words, records and signs.
    pub(super) fn occupied(&self) -> Vec<Rect> {
        let mut labels: Vec<&Label> = Vec::new();
        let mut shapes: Vec<Rect> = Vec::new();
        let failover = &self.failover;
        for column in &self.columns {
            labels.extend(&column.labels);
            shapes.extend(column.badges.iter().map(|badge| badge.rect));
            let ring = column.ring.as_ref();
            shapes.extend(ring.map(|ring| Rect::new(ring.centre.x, ring.centre.y, 0.0, 0.0).inset(-ring.radius)));
        }
        for row in &self.rows {
            labels.extend(row.labels.iter().chain(&row.share));
            labels.extend(row.heat.iter().flat_map(|heat| &heat.label));
            shapes.extend(
                row.badges
                    .iter()
                    .map(|badge| badge.rect)
                    .chain(row.chips.iter().map(Chip::rect)),
            );
        }
        for cell in &self.cells {
            labels.extend(&cell.labels);
            let tiles = cell
                .tiles
                .iter()
                .map(|tile| tile.rect)
                .chain(cell.empty_slots.iter().copied());
            shapes.extend(tiles.reduce(|all, tile| all.union(&tile)));
        }
        labels.extend(self.consumers.iter().flat_map(|consumer| &consumer.labels));
        labels.extend(self.group.labels.iter().filter(|_| !self.grid.parts.close_up));
        labels.extend(self.notes.iter().chain(&self.quorum.label).chain(&self.quorum.lost));
        labels.extend(self.strip.labels.iter().chain(&self.strip.computation));
        if let Some(buffer) = &self.strip.vessels {
            labels.extend(
                buffer
                    .labels
                    .iter()
                    .chain(buffer.vessels.iter().flat_map(|vessel| &vessel.count)),
            );
        }
        labels.extend(self.summary.iter().flat_map(|summary| &summary.labels));
        labels.extend(failover.lost.iter().flat_map(|lost| &lost.label));
        shapes.extend(
            self.quorum
                .seats
                .iter()
                .map(|seat| seat.badge.rect)
                .chain(self.grid.controller),
        );
        shapes.extend(failover.crowns.iter().map(Crown::rect));
        shapes.extend(
            self.rolling
                .iter()
                .flat_map(|rolling| &rolling.taken)
                .chain(&self.grid.lamps),
        );
        labels.extend(self.rolling.iter().flat_map(|rolling| &rolling.labels));
        let trails = failover.crowns.iter().flat_map(|crown| &crown.trail);
        shapes.extend(trails.flat_map(CrownTrail::places));
        shapes.extend(failover.isr.iter().filter_map(|isr| Some(isr.name.as_ref()?.0)));
        shapes.extend(labels.into_iter().map(Label::bounds));
        shapes
    }

    /// The place of a record: on the leader, or else on any replica.
    fn record(&self, subject: KeyId, sequence: u32) -> Option<Rect> {
        let place = |leads: bool| {
            let mut cells = self.cells.iter().filter(|cell| cell.role.has_crown() == leads);
            cells.find_map(|cell| {
                let mut tiles = cell.tiles.iter();
                let tile = tiles.find(|tile| tile.key == subject && tile.sequence == sequence);
                tile.map(|tile| tile.rect)
            })
        };
        place(true).or_else(|| place(false))
    }
}

/// 0, then one step to each side, then two, and so on.
fn outwards(steps: i32) -> impl Iterator<Item = f64> {
    (1..=2 * steps + 1).map(|n| STEP * f64::from(if n % 2 == 0 { -n / 2 } else { n / 2 }))
}

/// From one rectangle to the other. It has no length if they touch.
fn shortest_line(from: &Rect, to: &Rect) -> [Point; 2] {
    let nearest =
        |rect: &Rect, to: Point| Point::new(to.x.clamp(rect.x, rect.right()), to.y.clamp(rect.y, rect.bottom()));
    let end = nearest(to, from.centre());
    [nearest(from, end), end]
}

impl Layout {
    /// The rings around things. Neighbouring partitions share a ring. A key has one at each of its records and wherever
    /// it is named. Things that are not there have none.
    pub fn pointers(&self, targets: &[Target]) -> Vec<Rect> {
        let row = |target: &Target| match target {
            // A close-up marks its partitions by drawing no others.
            Target::Partition(p) if !self.grid.parts.close_up => self.row(*p),
            _ => None,
        };
        let mut rows: Vec<usize> = targets.iter().filter_map(row).collect();
        rows.sort_unstable();
        rows.dedup();
        let mut rings: Vec<Rect> = rows
            .chunk_by(|a, b| a + 1 == *b)
            .map(|run| {
                self.rows[run[0]]
                    .band
                    .union(&self.rows[run[run.len() - 1]].band)
                    .inset(1.0)
            })
            .collect();
        for target in targets {
            match target {
                Target::Partition(_) => {}
                Target::Key(key) => rings.extend(self.places_of(*key).map(|place| place.inset(-2.0))),
                _ => rings.extend(self.highlight(*target).map(|place| place.inset(-4.0))),
            }
        }
        rings
    }

    /// The places where a key is visible: in row heads, and at its records.
    pub(super) fn places_of(&self, key: KeyId) -> impl Iterator<Item = Rect> {
        let chips = self.rows.iter().flat_map(|row| &row.chips);
        let chips = chips.filter(move |chip| chip.key == key);
        let tiles = self.cells.iter().flat_map(|cell| &cell.tiles);
        let tiles = tiles.filter(move |tile| tile.key == key);
        chips.map(Chip::rect).chain(tiles.map(|tile| tile.rect))
    }
}

#[cfg(test)]
mod tests {
    use super::super::sample;
    use super::*;

    fn layout() -> Layout {
        sample::drawn(&sample::view(3, 3, 3, 3), (1000.0, 700.0))
    }

    #[test]
    fn a_label_is_above_its_record_and_inside_the_picture() {
        let layout = layout();
        let tile = &layout.leader(0).unwrap().tiles[0];
        let record = |sequence| Tagged::Record {
            subject: tile.key,
            sequence,
            partition: Some(0),
        };
        let tags = layout.tags(&[(record(tile.sequence), "GOAL Messi".to_owned())]);
        assert!(tags[0].ring.unwrap().contains(&tile.rect));
        assert!(tags[0].frame.bottom() <= tile.rect.y, "it does not hide the record");
        let whole = Rect::new(0.0, 0.0, layout.grid.size.0, layout.grid.size.1);
        assert!(whole.contains(&tags[0].frame));
        let gone = layout.tags(&[(record(999_999), "kick-off".to_owned())]);
        assert_eq!((gone[0].label.text.as_str(), gone[0].ring), ("← kick-off", None));
        assert!(whole.contains(&gone[0].frame));
    }

    #[test]
    fn labels_do_not_overlap() {
        let layout = layout();
        let same = Tagged::Thing(Target::Leader(1));
        let tags = layout.tags(&[(same, "one".to_owned()), (same, "another".to_owned())]);
        assert!(!tags[0].frame.overlaps(&tags[1].frame));
        assert_eq!(
            layout.tags(&[(Tagged::Thing(Target::Partition(99)), "gone".to_owned())]),
            []
        );
    }

    #[test]
    fn the_label_of_a_consumer_covers_no_other_row_on_a_slide() {
        let layout = sample::drawn(&sample::view(6, 3, 6, 3), (711.0, 270.0));
        let tags = layout.tags(&[(Tagged::Thing(Target::Consumer(4)), "can count 500".to_owned())]);
        assert!(
            layout.occupied().iter().all(|other| !other.overlaps(&tags[0].frame)),
            "{tags:?}"
        );
    }

    fn six_rows() -> Layout {
        sample::drawn(&sample::view(6, 3, 3, 3), (836.0, 700.0))
    }

    #[test]
    fn neighbouring_partitions_share_a_ring() {
        let layout = six_rows();
        let rings = layout.pointers(&[3, 0, 1, 5, 0, 9].map(Target::Partition));
        assert_eq!(rings.len(), 3);
        assert!(rings[0].contains(&layout.rows[0].rect) && rings[0].contains(&layout.rows[1].rect));
        assert!(!rings[0].overlaps(&layout.rows[2].rect));
    }

    #[test]
    fn a_key_has_a_ring_at_each_of_its_records() {
        let layout = six_rows();
        let key = layout.cells[0].tiles[0].key;
        let tiles = layout.cells.iter().flat_map(|cell| &cell.tiles);
        let of_key = tiles.filter(|tile| tile.key == key).count();
        assert!(layout.pointers(&[Target::Key(key)]).len() > of_key);
        assert_eq!(layout.pointers(&[Target::Key(sample::keys().1[19])]), []);
    }
}
