//! A card: one part of the system, with its figures and with the parts that it feeds.

use crate::destination::Destination;
use crate::palette::{Palette, RecordMark};
use crate::process::{ProcessStatus, ProcessSwitch};
use crate::trouble_marks::TroubleMark;
use partitura_engine::base::{KeyId, NodeId};
use partitura_engine::sim::{Command, World};
use partitura_run::format::grouped;

/// The most records on a card.
pub const TILES: usize = 7;

/// How a part is doing. The page adds words to the colour.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum CardTone {
    /// A fact that is neither good nor bad.
    #[default]
    Plain,
    /// Something has succeeded.
    Good,
    /// Something waits, or is done twice.
    Warn,
    /// Something is down or lost.
    Bad,
}

impl CardTone {
    /// The CSS class of a line; empty for a plain one.
    pub fn class(self) -> &'static str {
        ["", "good", "warn", "bad"][self as usize]
    }
}

/// A box in the view *System*: a process, a topic or a group.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Card {
    /// Its name in a lesson's `part`.
    pub id: String,
    /// What it is, such as `topic`.
    pub kind: &'static str,
    /// Its heading: `Database`, or the name of a topic or group.
    pub title: String,
    /// Its main number, and what that counts.
    pub figure: Option<(String, &'static str)>,
    /// Short facts below the figure, from top to bottom.
    pub lines: Vec<(CardTone, String)>,
    /// The texts of those lines that count something: `3 lost`.
    pub(super) counters: Vec<String>,
    /// What is wrong with it now.
    pub mark: Option<TroubleMark>,
    /// Some of the records that it holds; at most [`TILES`].
    pub tiles: Vec<RecordMark>,
    /// How much of something is done or used, in percent.
    pub bar: Option<u64>,
    /// Its process is down or paused. For a group, none of its consumers runs.
    pub is_down: bool,
    /// Whether records flow into it.
    pub is_fed: bool,
    /// The state of its process, while that is paused or gone.
    pub status: Option<ProcessStatus>,
    /// The button for its process. For a group, that is the first consumer.
    pub switch: Option<ProcessSwitch>,
    /// Its other buttons: the text, and the command of a click.
    pub actions: Vec<(&'static str, Command)>,
    /// Where a click on it leads.
    pub inside: Option<Destination>,
    /// The cards that it feeds.
    pub next: Vec<Card>,
}

impl Card {
    /// A card without figures, lines and buttons.
    pub fn new(id: &str, kind: &'static str, title: &str) -> Self {
        Self {
            id: id.to_owned(),
            kind,
            title: title.to_owned(),
            ..Self::default()
        }
    }

    /// Sets the main number. `what` is the word behind it: `rows`.
    pub fn show(&mut self, number: u64, what: &'static str) {
        self.figure = Some((grouped(number), what));
    }

    /// Adds a line below the others.
    pub fn say(&mut self, tone: CardTone, text: &str) {
        self.lines.push((tone, text.to_owned()));
    }

    /// Adds a line such as `3 lost`, unless the number is 0.
    pub fn count(&mut self, tone: CardTone, number: u64, what: &str) {
        if number > 0 {
            let text = format!("{} {what}", grouped(number));
            self.say(tone, &text);
            self.counters.push(text);
        }
    }

    /// Removes the lines that count something, here and from all cards that it feeds.
    pub(super) fn hide_counters(&mut self) {
        self.lines.retain(|(_, text)| !self.counters.contains(text));
        self.next.iter_mut().for_each(Self::hide_counters);
    }

    /// Shows the first records, each given by its subject and its number.
    pub fn hold(&mut self, records: &mut dyn Iterator<Item = (KeyId, u32)>, palette: &Palette) {
        let tiles = records
            .take(TILES)
            .map(|(subject, sequence)| RecordMark::new(palette, subject, sequence));
        self.tiles = tiles.collect();
    }

    /// Adds the state of a process, and the button that changes it.
    pub fn run_by(&mut self, node: NodeId, world: &World) {
        let status = status_of(node, world);
        self.is_down = !status.runs();
        self.status = self.is_down.then_some(status);
        self.switch = Some(status.switch(node));
    }

    /// This card and all that it feeds.
    #[cfg(test)]
    pub fn all(&self) -> Vec<&Self> {
        std::iter::once(self)
            .chain(self.next.iter().flat_map(Self::all))
            .collect()
    }
}

/// A node that has never started counts as stopped.
pub(super) fn status_of(node: NodeId, world: &World) -> ProcessStatus {
    world
        .process_of(node)
        .map_or(ProcessStatus::Stopped, ProcessStatus::from)
}
