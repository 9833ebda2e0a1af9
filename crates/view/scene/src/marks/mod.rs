//! The names and bounds of the elements that a lesson step can highlight. The page uses the bounds to bring an element
//! into view, and the editor to let the author click on it.

mod points;

pub use points::{Highlights, after_a_change, before_the_answer, resolve_highlights};

use partitura_draw::Rect;
use tiny_sort::stable::sort_by;

/// The name of an element that a lesson step can highlight, and its bounds in the picture in CSS pixels.
pub type MarkBounds = (String, Rect);

/// One entry of a step's `highlight`, if it is about the picture.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StepMark {
    /// The target as it is written in the lesson file.
    pub target: String,
    /// The name of the highlighted element; `None` at times when the step does not highlight it.
    pub name: Option<String>,
    /// The label that the step shows beside the element.
    pub label: Option<String>,
}

impl Highlights {
    /// Whether the page needs the bounds of the element called `name`.
    pub fn needs(&self, name: &str) -> bool {
        self.is_marking || self.marks.iter().any(|mark| mark.name.as_deref() == Some(name))
    }

    /// Returns the names of the elements that currently get a highlight ring, each once and with its label. Keys and
    /// records get no ring, because they stand out by colour and frame.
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
            // An element that is marked several times keeps its first label.
            match ringed.iter_mut().find(|(other, _)| *other == name) {
                Some((_, label)) => *label = label.or(mark.label.as_deref()),
                None => ringed.push((name, mark.label.as_deref())),
            }
        }
        ringed
    }

    /// Returns the entries of `all` whose bounds the page needs, without duplicates and the largest first.
    pub fn needed_bounds(&self, all: &[MarkBounds]) -> Vec<MarkBounds> {
        let mut needed: Vec<MarkBounds> = Vec::new();
        for bounds in all.iter().filter(|(name, _)| self.needs(name)) {
            if !needed.contains(bounds) {
                needed.push(bounds.clone());
            }
        }
        // A small element must not be covered by the one that contains it.
        sort_by(&mut needed, |(_, a), (_, b)| (b.w * b.h).total_cmp(&(a.w * a.h)));
        needed
    }
}
