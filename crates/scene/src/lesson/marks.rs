//! The names and the places of what a step can mark. The page brings a marked thing into view by its place, and the
//! editor lets the author click on it.
//!
//! A name is a target as a lesson writes it, in its one plain form: `partition 3` also stands for `partition of ad-1`.
//! A broker has its place among the brokers in it, and not its id.

use super::points::Pointed;
use crate::palette::{Palette, record_of};
use crate::views::brokers::{Tagged, Target};
use partitura_draw::{Rect, Tile};
use partitura_run::account::traffic::RecordId;

/// A thing that a step can mark: its name, and its place in the picture in CSS pixels.
pub type MarkPlace = (String, Rect);

/// One entry of a step's `highlight`, if it is about the picture.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StepMark {
    /// As the lesson writes it.
    pub target: String,
    /// The name of its thing; `None` while the step does not mark it.
    pub name: Option<String>,
    /// What the step writes beside it.
    pub label: Option<String>,
}

impl Target {
    /// `None` for a thing that no step can mark, and for a key, whose text is not known here.
    pub fn mark_name(self) -> Option<String> {
        Some(match self {
            Self::Partition(index) => format!("partition {index}"),
            Self::Broker(broker) => format!("broker {}", broker.0),
            Self::Replica(index, broker) => format!("replica {index}@{}", broker.0),
            Self::Leader(index) => format!("leader of {index}"),
            Self::HighWatermark(index) => format!("high watermark of {index}"),
            Self::Producers => "producers".to_owned(),
            Self::Consumer(number) => format!("consumer {number}"),
            Self::Group => "group".to_owned(),
            Self::Computation | Self::Controller(_) | Self::Key(_) => return None,
        })
    }

    /// Its name with that place.
    pub(crate) fn mark_place(self, palette: &Palette, rect: Rect) -> Option<MarkPlace> {
        match self {
            Self::Key(key) => Some((format!("key {}", palette.text(key)), rect)),
            _ => Some((self.mark_name()?, rect)),
        }
    }
}

pub(crate) fn record_place((subject, sequence): RecordId, palette: &Palette, rect: Rect) -> MarkPlace {
    (format!("record {}:{sequence}", palette.text(subject)), rect)
}

impl Pointed {
    /// Whether the page needs the place of the thing with that name.
    pub fn needs(&self, name: &str) -> bool {
        self.is_marking || self.marks.iter().any(|mark| mark.name.as_deref() == Some(name))
    }

    /// What the step writes beside that thing now.
    pub fn label_of(&self, target: Target) -> Option<&str> {
        let found = self.labels.iter().find(|(tagged, _)| *tagged == Tagged::Thing(target));
        found.map(|(_, text)| text.as_str())
    }

    /// Those places of a picture that the page needs, the largest first. `all` is called only if it needs any.
    pub fn places(&self, all: impl FnOnce() -> Vec<MarkPlace>) -> Vec<MarkPlace> {
        if !self.is_marking && self.marks.is_empty() {
            return Vec::new();
        }
        let mut places: Vec<MarkPlace> = Vec::new();
        for place in all().into_iter().filter(|(name, _)| self.needs(name)) {
            if !places.contains(&place) {
                places.push(place);
            }
        }
        // A small thing must not be covered by the one that it is in.
        places.sort_by(|(_, a), (_, b)| (b.w * b.h).total_cmp(&(a.w * a.h)));
        places
    }

    /// The records among these tiles. A marked key is at the first of its records.
    pub(crate) fn tile_places(&self, tiles: &[Tile], palette: &Palette) -> Vec<MarkPlace> {
        let records = || tiles.iter().filter_map(|tile| Some((record_of(tile)?, tile.rect)));
        let keys = self.targets.iter().filter_map(|target| {
            let (_, rect) = records().find(|((subject, _), _)| *target == Target::Key(*subject))?;
            target.mark_place(palette, rect)
        });
        keys.chain(records().map(|(id, rect)| record_place(id, palette, rect)))
            .collect()
    }
}
