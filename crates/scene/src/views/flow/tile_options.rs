//! How a drawing makes a tile, and says how it looks and where it came from.

use super::peg::Peg;
use super::record::{FlowRecord, RecordLook, RecordTitle, Station, TileId};
use super::tile::Tile;
use crate::palette::KeyMark;
use crate::views::brokers::geometry::{Point, Rect};
use partitura_run::account::traffic::RecordId;

impl Tile {
    /// A plain tile that fills the rectangle. `copy` tells apart several tiles of one record.
    pub(crate) fn from_record(id: RecordId, copy: u16, mark: KeyMark, rect: Rect) -> Self {
        let record = FlowRecord {
            id: TileId::Copy(id, copy),
            mark,
            is_quiet: false,
            look: RecordLook::Plain,
            title: None,
            timer: None,
            key: None,
            partition: 0,
            station: Station::Stop(0),
            came: (Station::Stop(0), 0.0),
            travels: true,
        };
        Self {
            rect,
            ..Self::new(&record, rect.centre(), (rect.w, rect.h))
        }
    }

    /// With a frame, as a record of the story. Words that are not empty stand beside it, and travel with it.
    pub(crate) fn named(mut self, words: String) -> Self {
        self.record.is_quiet = false;
        self.record.title = Some(RecordTitle {
            words,
            is_label: true,
            rank: None,
        });
        self
    }

    /// Without the words beside it, for a further copy of a named record.
    pub(crate) fn without_name(mut self) -> Self {
        self.record.title.iter_mut().for_each(|title| title.words.clear());
        self
    }

    pub(crate) fn quiet_if(mut self, is_quiet: bool) -> Self {
        self.record.is_quiet = is_quiet;
        self
    }

    pub(crate) fn looking(mut self, look: RecordLook) -> Self {
        self.record.look = look;
        self
    }

    /// With this text in place of the letter of its key, if it fits: `Anna: Bern`.
    pub(crate) fn reading(mut self, text: &str) -> Self {
        if self.rect.w - 1.0 >= 6.6 * text.chars().count() as f64 {
            text.clone_into(&mut self.record.mark.letters);
        }
        self
    }

    /// With its fields as pegs on its right side.
    pub(crate) fn with_pegs(mut self, pegs: Vec<Peg>) -> Self {
        self.pegs = pegs;
        self
    }

    /// With a ring around it, of which that share is left.
    pub(crate) fn timed(mut self, left: f64) -> Self {
        self.record.timer = Some((left, String::new()));
        self
    }

    /// With all points that it has passed on the way to its place, its origin first. A new tile travels along all of
    /// them. When its route gets longer, it travels along the points that were added.
    pub(crate) fn along(mut self, route: impl IntoIterator<Item = Point>) -> Self {
        self.route = route.into_iter().collect();
        self.record.station = Station::Stop(self.route.len());
        self
    }

    /// The points of its route that it had not passed at that station.
    pub(crate) fn route_from(&self, station: Station) -> Vec<Point> {
        let passed = if let Station::Stop(passed) = station { passed } else { 0 };
        self.route.iter().skip(passed).copied().collect()
    }

    /// Its place.
    pub fn rect(&self) -> Rect {
        self.rect
    }

    pub(crate) fn is_named(&self) -> bool {
        self.record.title.is_some()
    }

    /// `None` for a key that a person has typed.
    pub fn record_id(&self) -> Option<RecordId> {
        match self.record.id {
            TileId::Record(id) | TileId::Copy(id, _) => Some(id),
            TileId::Typed(..) => None,
        }
    }

    #[cfg(test)]
    pub(crate) fn id(&self) -> TileId {
        self.record.id
    }
}
