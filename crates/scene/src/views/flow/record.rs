//! A record in the picture: how it looks, where it is, and where it came from.

use crate::palette::tile_id;
use partitura_draw::{KeyMark, Point, RecordLook, RecordTitle, Rect, Tile, TileId, Travel, around};
use partitura_engine::base::{KeyId, NodeId, Offset};
use partitura_run::projections::traffic::{RecordId, RouteKey};

// The width of a tile, as a share of its height. Tiles in a partition's lane are a little narrower.
pub(super) const TILE_ASPECT: f64 = 0.84;
pub(super) const LANE_TILE_ASPECT: f64 = 0.82;
const MIN_TILE_WIDTH: f64 = 15.0;

const MIN_NAMED_WIDTH: f64 = 16.0;
const MIN_NAMED_HEIGHT: f64 = 20.0;

// The tile of a typed key is as wide as its letters.
const TYPED_PADDING: f64 = 10.0;
const LETTER_WIDTH_EMS: f64 = 0.66;
const FONT_SHARE: f64 = 0.46;
const MIN_FONT: f64 = 10.0;
const MAX_FONT: f64 = 14.0;

/// Returns the width of a tile that is `height` pixels high.
pub(super) fn tile_width(height: f64, aspect: f64) -> f64 {
    (aspect * height).round().max(MIN_TILE_WIDTH)
}

/// Identifies a band, which carries records from a source (a key or the producers) to the lane of a partition.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct BandId {
    /// The source's key; `None` for all keys without a row of their own.
    pub(super) source: Option<KeyId>,
    pub(super) key: RouteKey,
    /// The lane's partition, if the source has several bands with this key. Otherwise `None`, so that the band keeps
    /// its identity when its lane changes.
    pub(super) lane: Option<Option<u16>>,
}

/// Identifies the record, or the typed key, that a tile shows.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum FlowRecordId {
    Record(RecordId),
    /// A key that the user has typed, identified by its hash and its partition.
    Typed(i32, u16),
}

/// A stage on a record's path through the picture.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Station {
    /// The record is at its key on the left, where it is created.
    Source,
    /// The record has been sent, but is not in the log yet.
    Producer,
    Lane,
    Consumer(NodeId),
    /// The record is in the read order list, and this consumer has processed it.
    Listed(NodeId),
    Retry(u8),
    RetryDone(u8),
    Dead,
}

#[derive(Debug, Clone, PartialEq)]
pub(super) struct FlowRecord {
    pub(super) id: FlowRecordId,
    pub(super) mark: KeyMark,
    /// The record's offset, while it is in a lane.
    pub(super) offset: Option<Offset>,
    /// Whether the record is dimmed because other keys or records are highlighted.
    pub(super) is_quiet: bool,
    pub(super) look: RecordLook,
    pub(super) title: Option<RecordTitle>,
    /// The fraction of the record's delay or lock that is left, and the timer's label.
    pub(super) timer: Option<(f64, String)>,
    pub(super) key: Option<RouteKey>,
    pub(super) partition: u16,
    pub(super) station: Station,
    /// The station that the record came from, and how long ago it left, in wall-clock milliseconds at the current
    /// playback speed.
    pub(super) came_from: (Station, f64),
    /// Whether the record is animated from station to station. Only records that the eye can follow are.
    pub(super) travels: bool,
}

impl FlowRecord {
    pub(super) fn subject(&self) -> Option<KeyId> {
        match self.id {
            FlowRecordId::Record((subject, _)) => Some(subject),
            FlowRecordId::Typed(..) => None,
        }
    }
}

impl FlowRecordId {
    pub(super) fn of_tile(self) -> TileId {
        match self {
            Self::Record(id) => tile_id(id, 0),
            // Real records in this view all have `instance` 0, so this id cannot collide with theirs.
            Self::Typed(hash, partition) => TileId {
                subject: hash.cast_unsigned(),
                sequence: partition.into(),
                instance: 1,
            },
        }
    }
}

impl Station {
    /// Encodes the station as a unique number, for use as `Travel::stop`.
    pub(super) fn stop(self) -> usize {
        let (kind, number) = match self {
            Self::Source => (0, 0),
            Self::Producer => (1, 0),
            Self::Lane => (2, 0),
            Self::Consumer(node) => (3, usize::from(node.number())),
            Self::Listed(node) => (4, usize::from(node.number())),
            Self::Retry(tier) => (5, tier.into()),
            Self::RetryDone(tier) => (6, tier.into()),
            Self::Dead => (7, 0),
        };
        8 * number + kind
    }
}

/// A record with its position on screen.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct PlacedRecord {
    pub(super) record: FlowRecord,
    pub(super) rect: Rect,
    /// Whether the record has no slot of its own, and merges into the bar of a pile.
    pub(super) merges: bool,
}

impl PlacedRecord {
    /// Centres the record's tile on `centre`. A typed key or a named record is made larger than the given size if
    /// necessary.
    pub(super) fn new(record: &FlowRecord, centre: Point, (width, height): (f64, f64)) -> Self {
        let rect = match &record.title {
            None if record.look == RecordLook::Typed => {
                let letters = record.mark.letters.chars().count() as f64;
                let font = (FONT_SHARE * height).clamp(MIN_FONT, MAX_FONT);
                let needed = TYPED_PADDING + letters * LETTER_WIDTH_EMS * font;
                around(centre, needed.max(width), height)
            }
            None => around(centre, width, height),
            Some(_) => around(centre, width.max(MIN_NAMED_WIDTH), height.max(MIN_NAMED_HEIGHT)),
        };
        Self {
            record: record.clone(),
            rect,
            merges: false,
        }
    }

    pub(super) fn tile(&self) -> Tile {
        let record = &self.record;
        Tile {
            look: record.look,
            is_quiet: record.is_quiet,
            title: record.title.clone(),
            timer: record.timer.as_ref().map(|(left, _)| *left),
            travel: record.travels.then(|| Travel {
                stop: record.station.stop(),
                came: (record.came_from.0.stop(), record.came_from.1),
                route: Vec::new(),
                hurries: matches!(record.station, Station::Retry(_)),
            }),
            batch: (record.station == Station::Producer).then_some(record.partition),
            merges: self.merges,
            offset: if Tile::has_two_lines(self.rect) {
                record.offset
            } else {
                None
            },
            ..Tile::new(record.id.of_tile(), record.mark.clone(), self.rect)
        }
    }
}
