//! Labels and rings in the picture: what a lesson names (`leads P0`, `the goal`), and what it points at.

use super::focus::Target;
use super::geometry::Rect;
use super::label::{Label, LabelTone};
use super::layout::Layout;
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

/// A label of a lesson, placed so that it covers no other one.
#[derive(Debug, Clone, PartialEq)]
pub struct Tag {
    /// The background of the text.
    pub frame: Rect,
    /// The text, centred in the frame.
    pub label: Label,
    /// The outline of a record, which has none of its own.
    pub ring: Option<Rect>,
}

const SIZE: f64 = 11.0;
const HEIGHT: f64 = 18.0;

impl Layout {
    /// The labels of all things that are visible.
    pub fn tags(&self, tagged: &[(Tagged, String)]) -> Vec<Tag> {
        let mut tags: Vec<Tag> = Vec::new();
        for (tagged, text) in tagged {
            let tag = match *tagged {
                Tagged::Thing(target) => self.highlight(target).map(|about| self.on(about, text)),
                Tagged::Record {
                    subject,
                    sequence,
                    partition,
                } => {
                    let seen = self.record(subject, sequence).map(|(tile, cell)| Tag {
                        ring: Some(tile.inset(-3.0)),
                        ..self.above(cell, tile.centre().x, text)
                    });
                    seen.or_else(|| self.further_back(partition?, text))
                }
            };
            let Some(mut tag) = tag else { continue };
            // Two records side by side: the second label stands above the first.
            while tags.iter().any(|other| other.frame.overlaps(&tag.frame)) && tag.frame.y > HEIGHT {
                tag.frame.y -= HEIGHT + 2.0;
                tag.label.at.y -= HEIGHT + 2.0;
            }
            tags.push(tag);
        }
        tags
    }

    /// The label of a thing is centred above it, but does not cover what is left of its cell.
    fn on(&self, about: Rect, text: &str) -> Tag {
        let tag = self.tag(about.centre().x, self.top_of(about), text);
        let part_of = |cell: &Rect| cell.contains(&about) && cell.w > about.w;
        let cell = self.cells.iter().map(|cell| cell.rect).find(part_of);
        match cell {
            Some(cell) if tag.frame.x < cell.x => self.tag(cell.x + tag.frame.w / 2.0, tag.frame.y, text),
            _ => tag,
        }
    }

    /// The upper end of a thing's label: on its upper edge, or higher if its name is right below that edge. Without
    /// space above, the label is on the lower edge.
    fn top_of(&self, about: Rect) -> f64 {
        let is_tight = about.h < 88.0 || self.grid.size.0 < 600.0 || self.grid.low;
        let above = about.y - if is_tight { HEIGHT - 3.0 } else { HEIGHT / 2.0 };
        if above < 0.0 {
            about.bottom() - HEIGHT / 2.0
        } else {
            above
        }
    }

    /// A label without a ring, centred at `x` as far as there is space.
    fn tag(&self, x: f64, y: f64, text: &str) -> Tag {
        let label = Label::new(0.0, 0.0, SIZE, LabelTone::Ink, text).strong().middle();
        let width = label.width() + 14.0;
        let most = (self.grid.size.0 - width - 2.0).max(2.0);
        let frame = Rect::new((x - width / 2.0).clamp(2.0, most), y.max(2.0), width, HEIGHT);
        let label = label.at(frame.centre().x, frame.y + 13.0);
        Tag {
            frame,
            label,
            ring: None,
        }
    }

    /// The label of a record stands above the cell, where it covers nothing of it.
    fn above(&self, cell: Rect, x: f64, text: &str) -> Tag {
        self.tag(x, cell.y - HEIGHT + 4.0, text)
    }

    /// The label of a record that newer ones have pushed out: at the old end of the cell.
    fn further_back(&self, partition: u16, text: &str) -> Option<Tag> {
        let cell = self.leader(partition)?.rect;
        let text = format!("← {text}");
        let half = self.tag(0.0, 0.0, &text).frame.w / 2.0;
        Some(self.above(cell, cell.x + half + 2.0, &text))
    }

    /// The places of a record and its cell: on the leader, or else on any replica.
    fn record(&self, subject: KeyId, sequence: u32) -> Option<(Rect, Rect)> {
        let place = |leads: bool| {
            let mut cells = self.cells.iter().filter(|cell| cell.role.has_crown() == leads);
            cells.find_map(|cell| {
                let mut tiles = cell.tiles.iter();
                let tile = tiles.find(|tile| tile.key == subject && tile.sequence == sequence);
                tile.map(|tile| (tile.rect, cell.rect))
            })
        };
        place(true).or_else(|| place(false))
    }
}

impl Layout {
    /// The rings around things. Neighbouring partitions share a ring. A key has one at each of its records and wherever
    /// it is named. Things that are not there have none.
    pub fn pointers(&self, targets: &[Target]) -> Vec<Rect> {
        let row = |target: &Target| match target {
            Target::Partition(p) => self.row(*p),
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
        chips.map(super::rows::Chip::rect).chain(tiles.map(|tile| tile.rect))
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
