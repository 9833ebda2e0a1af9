//! The event that a step explains. It must be visible in the step's clip.

use crate::file::error::{FieldResult, FilePosition};
use crate::file::error_collector::{ErrorCollector, ErrorReported};
use crate::file::reader::Value;
use crate::target::{ReferenceScope, Target};
use partitura_engine::base::NodeId;
use partitura_engine::command::CommandFact;
use partitura_engine::setup::{nearest, parse_action_for, suggest_action, suggestion_suffix};
use partitura_engine::sim::Focus;
use partitura_engine::trace::{Event, EventKind, Fact};
use std::fmt;

/// An event that a step shows: `new leader: partition 0`, or an action of the script, `crash:b3`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ShownEvent {
    what: EventPattern,
    /// Caption above the picture after the event has happened. `None` if the event needs no explanation.
    pub caption: Option<String>,
    /// Position of the event in the file.
    pub location: FilePosition,
}

#[derive(Debug, Clone, PartialEq, Eq)]
enum EventPattern {
    /// An action: its text, and its form in the trace.
    Action(String, CommandFact),
    /// A protocol event, optionally restricted to one target such as a partition or a broker.
    Kind(&'static EventKind, Option<Target>),
}

impl ShownEvent {
    /// Maximum length of a caption, in characters: one line on a phone.
    pub const LONGEST_CAPTION: usize = 60;

    /// Reads the events of a step: a single one, or a list.
    pub(crate) fn read_all(
        value: &Value,
        known: &ReferenceScope,
        errors: &mut ErrorCollector,
    ) -> Result<Vec<Self>, ErrorReported> {
        let items = if value.is_list() {
            errors.take(value.list())?
        } else {
            vec![value.clone()]
        };
        errors.each(&items, |item, errors| Self::read(item, known, errors))
    }

    /// Reads `"crash:b3"`, or `{ event = "crash:b3", caption = "…" }`.
    fn read(item: &Value, known: &ReferenceScope, errors: &mut ErrorCollector) -> Result<Self, ErrorReported> {
        let what = |event: &Value| -> FieldResult<EventPattern> {
            EventPattern::parse(event.line()?, known).map_err(|message| event.error(message))
        };
        if !item.is_table() {
            return Ok(Self {
                what: errors.take(what(item))?,
                caption: None,
                location: item.position(),
            });
        }
        let mut table = errors.take(item.table("a shown event"))?;
        table.only(&["event", "caption"], errors);
        let event = table.read("event", errors, what);
        let caption = table.read_if_there("caption", errors, |caption| {
            let text = caption.line()?;
            match text.chars().count() {
                0..=Self::LONGEST_CAPTION => Ok(text.to_owned()),
                long => Err(caption.error(format!(
                    "a caption has at most {} characters, not {long}",
                    Self::LONGEST_CAPTION
                ))),
            }
        });
        Ok(Self {
            what: event?,
            caption: caption?,
            location: item.position(),
        })
    }

    /// Returns whether an event of the run is the one that the step shows.
    #[must_use]
    pub fn is(&self, event: &Event, focus: Focus) -> bool {
        match &self.what {
            EventPattern::Action(_, action) => {
                matches!(event.fact, Fact::Commanded(done) if done.is_same_action(action))
            }
            EventPattern::Kind(kind, of) => {
                event.fact.event_name() == Some(kind.name)
                    && focus.concerns(event)
                    && is_of_the_topic(&event.fact, focus)
                    && of.as_ref().is_none_or(|of| is_about(event, of, focus))
            }
        }
    }
}

/// Displays the event as in a scenario file.
impl fmt::Display for ShownEvent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.what {
            EventPattern::Action(text, _) => f.write_str(text),
            EventPattern::Kind(kind, None) => f.write_str(kind.name),
            EventPattern::Kind(kind, Some(of)) => write!(f, "{}: {of}", kind.name),
        }
    }
}

impl EventPattern {
    /// Parses `EVENT`, `EVENT:TARGET`, or an action such as `crash:b3`.
    fn parse(text: &str, known: &ReferenceScope) -> Result<Self, String> {
        let (name, target) = text.split_once(':').unwrap_or((text, ""));
        let name = name.trim();
        let target = target.trim();
        let names = || EventKind::all().iter().map(|kind| kind.name);
        let Some(kind) = EventKind::all().iter().find(|kind| kind.name == name) else {
            return match parse_action_for(text, &known.setup().broker_ids, known.setup().brokers) {
                Ok(command) => {
                    let (_addressee, command) = command.split();
                    Ok(Self::Action(text.to_owned(), command.fact()))
                }
                // Report an unknown event, unless the name resembles an action and no event.
                Err(_) if nearest(name, names()).is_some() || suggest_action(name).is_none() => Err(format!(
                    "there is no event \"{}\"{}",
                    partitura_engine::setup::decimal::shorten(name),
                    suggestion_suffix(nearest(name, names()))
                )),
                Err(error) => Err(error.to_string()),
            };
        };
        if target.is_empty() {
            return Ok(Self::Kind(kind, None));
        }
        let target = Target::read(target, known)?;
        match target {
            Target::Partition(_)
            | Target::Broker(_)
            | Target::Producer(_)
            | Target::Consumer(_)
            | Target::Key(_)
            | Target::Part(_)
            | Target::Record(..) => Ok(Self::Kind(kind, Some(target))),
            _ => Err(format!(
                "an event is about a partition, a broker, a producer, a consumer, a key or a record, not about {target}"
            )),
        }
    }
}

/// Returns whether the fact concerns the shown topic or no partition, which excludes `__consumer_offsets`. Facts about
/// a record count in every topic, because the record may be in a retry topic.
fn is_of_the_topic(fact: &Fact, focus: Focus) -> bool {
    let partition = fact.partition();
    fact.record().is_some() || partition.is_none_or(|partition| Some(partition.topic) == focus.topic_id())
}

/// Returns whether the event happens at `target` or names it. A key is compared with a record's subject, which is its
/// key before any salting.
fn is_about(event: &Event, target: &Target, focus: Focus) -> bool {
    let fact = &event.fact;
    let key = |key: &str| focus.dictionary().find_key(key);
    match target {
        Target::Partition(wanted) => fact.partition().is_some_and(|partition| {
            partition.index == wanted.index(focus.key_routing().partitions, &focus.topic().producer)
        }),
        Target::Broker(n) => event.node == NodeId::Broker(*n) || fact.broker().is_some_and(|broker| broker.0 == *n),
        Target::Producer(n) => [Some(event.node), fact.client()].contains(&Some(NodeId::Producer(*n))),
        Target::Consumer(n) => {
            let consumer = NodeId::Consumer(*n);
            event.node == consumer || fact.client() == Some(consumer)
        }
        Target::Part(name) => matches!(event.node, NodeId::System(system) if system.name() == name),
        Target::Key(text) => fact.record().is_some_and(|(subject, _)| Some(subject) == key(text)),
        Target::Record(text, number) => fact
            .record()
            .is_some_and(|(subject, sequence)| sequence == *number && Some(subject) == key(text)),
        _ => false,
    }
}
