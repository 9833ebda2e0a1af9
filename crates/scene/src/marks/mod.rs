//! The names and the places of what a step can mark. The page brings a marked thing into view by its place, and the
//! editor lets the author click on it.

mod points;

pub use points::{Pointed, after_a_change, before_the_answer, pointed};

use partitura_draw::Rect;
use tiny_sort::stable::sort_by;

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

impl Pointed {
    /// Whether the page needs the place of the thing with that name.
    pub fn needs(&self, name: &str) -> bool {
        self.is_marking || self.marks.iter().any(|mark| mark.name.as_deref() == Some(name))
    }

    /// The names of what gets a ring now, each once and with its label. A key has its colour, and a record its frame.
    pub(crate) fn ringed_now(&self) -> Vec<(&str, Option<&str>)> {
        let mut ringed: Vec<(&str, Option<&str>)> = Vec::new();
        for mark in &self.marks {
            let Some(name) = mark
                .name
                .as_deref()
                .filter(|name| !name.starts_with("key ") && !name.starts_with("record "))
            else {
                continue;
            };
            match ringed.iter_mut().find(|(other, _)| *other == name) {
                Some((_, label)) => *label = label.or(mark.label.as_deref()),
                None => ringed.push((name, mark.label.as_deref())),
            }
        }
        ringed
    }

    /// The marked parts of a picture that the page needs, the largest first.
    pub fn places(&self, all: &[MarkPlace]) -> Vec<MarkPlace> {
        let mut places: Vec<MarkPlace> = Vec::new();
        for place in all.iter().filter(|(name, _)| self.needs(name)) {
            if !places.contains(place) {
                places.push(place.clone());
            }
        }
        // A small thing must not be covered by the one that it is in.
        sort_by(&mut places, |(_, a), (_, b)| (b.w * b.h).total_cmp(&(a.w * a.h)));
        places
    }
}
