//! Presents the chain of causes of an event, with repetitions collapsed and the reason why the chain ends.

use super::{Labels, sentence, subject};
use partitura_engine::base::{EventId, Micros, NodeId};
use partitura_engine::trace::{Event, Fact};
use partitura_format::capitalised;
use std::mem::{Discriminant, discriminant};

/// The explanation of an event by its causes.
#[derive(Debug, Clone, PartialEq)]
pub struct Why {
    /// The event, its cause, the cause of that, and so on.
    pub links: Vec<ChainLink>,
    /// The reason why the chain ends.
    pub end: ChainEnd,
}

/// One entry in a chain of causes: an event, or several collapsed events.
#[derive(Debug, Clone, PartialEq)]
pub enum ChainLink {
    /// An event.
    Cause(Cause),
    /// Folded events: a repetition of the links above, or the middle of a long chain.
    Fold {
        /// Number of folded events.
        events: usize,
        /// The time of the earliest folded event.
        from_us: Micros,
        /// Whether the folded events repeat the links above.
        same: bool,
    },
}

/// An event of the chain.
#[derive(Debug, Clone, PartialEq)]
#[allow(missing_docs)] // Plain data.
pub struct Cause {
    pub id: EventId,
    /// The time of the event.
    pub at_us: Micros,
    /// A sentence, such as `Broker 3 started, and …`
    pub sentence: String,
    /// The names of the settings that influence the event.
    pub settings: &'static [&'static str],
}

/// The reason why a chain ends.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ChainEnd {
    /// The first cause is a command of the user or the scenario.
    Done,
    /// The first cause has no cause itself, such as a start or a timer.
    Itself,
    /// The trace no longer holds the earlier events.
    Forgotten,
}

/// The number of entries above which a chain is collapsed. The first entries and the last `LAST` remain.
const MAX: usize = 24;
const LAST: usize = 6;
/// A pattern of at most this many events is folded if it occurs at least `TIMES` times in a row.
const LONGEST_PATTERN: usize = 6;
const TIMES: usize = 3;

impl Why {
    /// Explains a chain that starts with the event in question. `is_yours` returns whether the user caused an event,
    /// rather than the scenario.
    #[must_use]
    pub fn new(chain: &[Event], labels: &Labels, is_yours: impl Fn(&Event) -> bool) -> Self {
        let end = match chain.last() {
            // The oldest event has a cause (0 means none), but the trace no longer holds it.
            Some(last) if last.cause != 0 => ChainEnd::Forgotten,
            // The chain begins with a command, or else with an event that has no cause, such as a timer.
            Some(last) if matches!(last.fact, Fact::Commanded(_)) => ChainEnd::Done,
            _ => ChainEnd::Itself,
        };
        let to_link = |event: &Event| {
            let sentence = format!(
                "{} {}",
                subject(event, is_yours(event), labels),
                sentence(&event.fact, labels)
            );
            ChainLink::Cause(Cause {
                id: event.id,
                at_us: event.at,
                sentence: capitalised(&sentence),
                settings: event.fact.settings(),
            })
        };
        let mut links = Vec::new();
        let mut next = 0;
        while next < chain.len() {
            // The next `pattern` events are listed. The `repeated` events after them repeat them, and are folded.
            let (pattern, repeated) = repetition(&chain[next..]);
            links.extend(chain[next..next + pattern].iter().map(to_link));
            if repeated > 0 {
                let folded = &chain[next + pattern..next + pattern + repeated];
                let is_repetition = true;
                links.push(fold(folded, is_repetition));
            }
            next += pattern + repeated;
        }
        Self {
            links: shortened(links),
            end,
        }
    }
}

fn fold(events: &[Event], same: bool) -> ChainLink {
    ChainLink::Fold {
        events: events.len(),
        from_us: events.last().map_or(0, |event| event.at),
        same,
    }
}

/// The kind of an event. Events of the same node with the same kind of fact count as repetitions.
fn kind(event: &Event) -> (NodeId, Discriminant<Fact>, Option<(u8, bool)>) {
    let sent = match event.fact {
        Fact::Sent(sent) => Some((sent.api as u8, sent.response)),
        _ => None,
    };
    (event.node, discriminant(&event.fact), sent)
}

/// The length of the pattern at the start of the chain, and the number of events after it that repeat it.
fn repetition(chain: &[Event]) -> (usize, usize) {
    for pattern in 1..=LONGEST_PATTERN.min(chain.len() / TIMES) {
        let repeats = |index: &usize| kind(&chain[*index]) == kind(&chain[index % pattern]);
        let alike = (pattern..chain.len()).take_while(repeats).count() / pattern * pattern;
        if alike >= pattern * (TIMES - 1) {
            return (pattern, alike);
        }
    }
    (1, 0)
}

/// Folds the middle of a chain that has more than [`MAX`] links into one link, and keeps the [`LAST`] links at its end.
fn shortened(mut links: Vec<ChainLink>) -> Vec<ChainLink> {
    if links.len() <= MAX {
        return links;
    }
    let from = MAX - LAST;
    let to = links.len() - LAST;
    let middle: Vec<ChainLink> = links.drain(from..to).collect();
    let mut events = 0;
    // The chain goes back in time, so the last folded link has the earliest time.
    let mut from_us = 0;
    for link in &middle {
        match link {
            ChainLink::Cause(cause) => {
                events += 1;
                from_us = cause.at_us;
            }
            ChainLink::Fold {
                events: more,
                from_us: at,
                ..
            } => {
                events += more;
                from_us = *at;
            }
        }
    }
    let fold = ChainLink::Fold {
        events,
        from_us,
        same: false,
    };
    links.insert(from, fold);
    links
}
