//! The two cursors of the group in a cell: the committed offset, and the position of the consumer.
//!
//! Both are flags above the tiles, at the edge of a record. The committed one is filled and points back, to what is
//! done. The position is open and points ahead. So both stay visible at the same place.

use super::face::Face;
use super::label::grouped;
use partitura_engine::base::Offset;
use partitura_engine::observe::{PartitionView, RecordView};
use std::fmt::Write;

/// The flags of one cell. Each is `None` if its offset is not known, or if the cell has no records.
#[derive(Debug, Clone, Copy, PartialEq, Default)]
pub struct Cursors {
    /// The next record after a restart.
    pub committed: Option<Flag>,
    /// The next record to process.
    pub position: Option<Flag>,
}

/// A pole at the edge of a record, with a small triangle.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Flag {
    /// The place of the pole.
    pub x: f64,
    /// The upper and the lower end of the pole.
    pub pole: (f64, f64),
    /// Width and height of the flag. A negative width points to the left.
    pub cloth: (f64, f64),
    /// Stands at the left edge, for a record further to the left.
    pub beyond: bool,
}

impl Cursors {
    pub(super) fn new(face: &Face, shown: &[RecordView], partition: &PartitionView) -> Self {
        let Some(first) = shown.first() else {
            return Self::default();
        };
        let slot = face.slots.w / face.tiles as f64;
        let cloth = (slot / 2.0 - 1.0)
            .min(face.rect.right() - face.slots.right())
            .clamp(1.5, 5.5);
        let pole = face.flags();
        let flag = |offset: Offset, side: f64| {
            let place = offset.saturating_sub(first.offset).min(shown.len() as u64);
            Flag {
                x: (face.slots.x + slot * place as f64 - 1.0).max(face.rect.x + cloth),
                pole,
                cloth: (side * cloth, (pole.1 - pole.0 - 1.0).clamp(2.0, 5.5)),
                beyond: offset < first.offset,
            }
        };
        Self {
            committed: partition.committed.map(|offset| flag(offset, -1.0)),
            position: partition.position.map(|offset| flag(offset, 1.0)),
        }
    }

    /// How far committed offset and position are behind the high watermark, if they are older than the records shown.
    pub(super) fn beyond(&self, partition: &PartitionView) -> [Option<u64>; 2] {
        let high_watermark = partition.committed.unwrap_or(0) + partition.lag;
        let behind = |flag: Option<Flag>, offset: Option<Offset>| {
            let offset = offset.filter(|_| flag.is_some_and(|flag| flag.beyond))?;
            Some(high_watermark.saturating_sub(offset)).filter(|behind| *behind > 0)
        };
        [
            behind(self.committed, partition.committed),
            behind(self.position, partition.position),
        ]
    }
}

/// Both in words: ` Committed 1 204: the next record to read after a restart.`
pub(super) fn said(partition: &PartitionView) -> String {
    let mut said = String::new();
    if let Some(committed) = partition.committed {
        let _ = write!(
            said,
            " Committed {}: the next record to read after a restart.",
            grouped(committed)
        );
    }
    match partition.position {
        Some(position) => {
            let _ = write!(said, " Position {}: the next one to process.", grouped(position));
        }
        None if partition.committed.is_some() => said += " No consumer owns it now.",
        None => {}
    }
    said
}

#[cfg(test)]
mod tests {
    use super::super::cells::ReplicaCell;
    use super::super::layout::Layout;
    use super::super::sample;
    use super::*;
    use partitura_draw::Rect;
    use partitura_engine::observe::ClusterView;

    const SIZES: [(f64, f64); 5] = [
        (836.0, 700.0),
        (1316.0, 880.0),
        (390.0, 560.0),
        (390.0, 844.0),
        (640.0, 420.0),
    ];

    fn layout(partitions: u16, size: (f64, f64), change: impl Fn(&mut ClusterView)) -> Layout {
        let mut view = sample::view(partitions, 3, 2, 3);
        change(&mut view);
        sample::drawn(&view, size)
    }

    /// A cell with 38 records; both offsets count from the end of the log.
    fn at(committed: u64, position: Option<u64>) -> ReplicaCell {
        let layout = layout(2, SIZES[0], |view| {
            view.partitions[0].committed = Some(38 - committed);
            view.partitions[0].position = position.map(|position| 38 - position);
            view.partitions[0].lag = committed - 1;
        });
        layout.leader(0).expect("a leader").clone()
    }

    fn texts(cell: &ReplicaCell) -> Vec<&str> {
        cell.labels.iter().map(|label| label.text.as_str()).collect()
    }

    fn bounds(flag: &Flag) -> Rect {
        let left = flag.x + flag.cloth.0.min(0.0);
        Rect::new(left, flag.pole.0, flag.cloth.0.abs(), flag.pole.1 - flag.pole.0)
    }

    #[test]
    fn flags_cover_neither_tiles_nor_watermark_nor_words() {
        for size in SIZES {
            for partitions in [1, 2, 3, 4, 6, 9, 12, 20] {
                for ends in [[0, 0], [1, 1], [4, 2], [2, 4], [8, 7], [30, 4], [30, 20]] {
                    let layout = layout(partitions, size, |view| {
                        for (row, end) in view.partitions.iter_mut().zip((38..).step_by(17)) {
                            (row.committed, row.position) = (Some(end - ends[0]), Some(end - ends[1]));
                            row.lag = ends[0];
                        }
                    });
                    for cell in &layout.cells {
                        let case = format!("{partitions} rows, {size:?}, {ends:?}: {cell:?}");
                        let [committed, position] =
                            [cell.cursors.committed, cell.cursors.position].map(|flag| bounds(&flag.expect("a flag")));
                        let line = cell.watermark.expect("a line");
                        let line = Rect::new(line.x - 1.0, line.top, 2.0, line.bottom - line.top);
                        for flag in [committed, position] {
                            assert!(cell.rect.inset(-1.0).contains(&flag), "{case}");
                            assert!(!flag.overlaps(&line), "{case}");
                            assert!(!cell.tiles.iter().any(|tile| tile.rect.overlaps(&flag)), "{case}");
                            assert!(
                                !cell.labels.iter().any(|label| label.bounds().overlaps(&flag)),
                                "{case}"
                            );
                        }
                        let apart = ends[0].saturating_sub(ends[1]) < 7 || ends[0] < 8;
                        assert!(!apart || !committed.overlaps(&position), "{case}");
                    }
                }
            }
        }
    }

    #[test]
    fn flags_at_one_place_point_away_from_each_other() {
        let cell = at(3, Some(3));
        let (committed, position) = (cell.cursors.committed.unwrap(), cell.cursors.position.unwrap());
        assert!((committed.x - position.x).abs() < 1e-9);
        assert!(committed.cloth.0 < 0.0 && position.cloth.0 > 0.0);
    }

    #[test]
    fn a_cursor_older_than_the_shown_records_says_how_far_behind_it_is() {
        let cell = at(21, Some(2));
        assert!(cell.cursors.committed.unwrap().beyond && !cell.cursors.position.unwrap().beyond);
        assert!(texts(&cell).contains(&"−20"), "{:?}", texts(&cell));
        assert!(texts(&at(21, Some(15))).contains(&"−20/−14"));
        assert!(
            texts(&at(8, Some(2))).contains(&"30"),
            "the oldest that is shown is not behind it"
        );
    }

    #[test]
    fn a_partition_without_an_owner_keeps_its_committed_offset() {
        let cell = at(3, None);
        assert!(cell.cursors.committed.is_some() && cell.cursors.position.is_none());
        assert!(
            cell.title
                .contains("Committed 35: the next record to read after a restart. No consumer owns it now."),
            "{}",
            cell.title
        );
    }
}
