//! A record in the picture: how it looks, where it is, and where it came from.

use crate::palette::KeyMark;
use partitura_engine::base::{KeyId, NodeId};
use partitura_run::account::traffic::{RecordId, RouteKey};

/// A band from a source to a lane.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct BandId {
    /// `None` for all keys without a row of their own.
    pub(super) source: Option<KeyId>,
    pub(super) key: RouteKey,
    /// The lane, if the source has several bands with that key. Otherwise the band stays itself when its lane changes.
    pub(super) lane: Option<Option<u16>>,
}

/// What a tile stands for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum TileId {
    Record(RecordId),
    /// One of the tiles that a drawing has for a record.
    Copy(RecordId, u16),
    /// A key that a person has typed: its hash, and its partition.
    Typed(i32, u16),
}

/// A station on the way of a record.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Station {
    /// At its key, where it is made.
    Source,
    /// Sent, but not stored yet.
    Producer,
    Lane,
    Consumer(NodeId),
    /// In the list of the records that were read.
    Listed(NodeId),
    Retry(u8),
    RetryDone(u8),
    Dead,
    /// In a drawing, after that many points of its route.
    Stop(usize),
}

/// The state of a record, as its tile shows it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum RecordLook {
    Plain,
    /// It is read, or was read, for the second time.
    Again,
    /// It was read after a later one.
    Late,
    Skipped,
    /// Its last attempt has failed.
    Failed,
    Dead,
    /// A member of a share group holds it.
    Acquired(u8),
    /// It is no record, only a key.
    Typed,
}

/// The name of a record of the story.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct RecordTitle {
    pub(super) words: String,
    /// Whether a step of the lesson has written the words.
    pub(super) is_label: bool,
    /// Its place among the named records in the order of sending, from 1; `None` if it is the only one.
    pub(super) rank: Option<usize>,
}

#[derive(Debug, Clone, PartialEq)]
pub(super) struct FlowRecord {
    pub(super) id: TileId,
    pub(super) mark: KeyMark,
    /// It is not of the story, and steps back.
    pub(super) is_quiet: bool,
    pub(super) look: RecordLook,
    pub(super) title: Option<RecordTitle>,
    /// The share of its wait that is left, and that time in words.
    pub(super) timer: Option<(f64, String)>,
    pub(super) key: Option<RouteKey>,
    pub(super) partition: u16,
    pub(super) station: Station,
    /// An earlier station, and how long ago it has left that, in milliseconds of wall time at this speed.
    pub(super) came: (Station, f64),
    /// Whether the eye can follow it, so that it moves from station to station.
    pub(super) travels: bool,
}

impl FlowRecord {
    pub(super) fn subject(&self) -> Option<KeyId> {
        match self.id {
            TileId::Record((subject, _)) | TileId::Copy((subject, _), _) => Some(subject),
            TileId::Typed(..) => None,
        }
    }
}
