//! Formats events as JSON for tools, one object per event.

use partitura_engine::base::{EventId, Micros};
use partitura_engine::trace::{Event, Fact, Names, readable};
use serde::Serialize;
use serde_json::ser::{CharEscape, CompactFormatter, Formatter, Serializer};
use std::io;

#[derive(Serialize)]
struct EventLine<'a> {
    id: EventId,
    at_us: Micros,
    node: String,
    cause: EventId,
    fact: &'static str,
    /// The recipient, if the event is a sent message.
    #[serde(skip_serializing_if = "Option::is_none")]
    to: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    bytes: Option<u32>,
    text: &'a str,
}

/// Formats an event: `{"id":7,"at_us":1500,"node":"b1","cause":6,"fact":"Appended","text":"…"}`.
#[must_use]
pub fn event_json(event: &Event, names: &Names) -> String {
    let sentence = readable(event, names);
    let sent = match &event.fact {
        Fact::Sent(sent) => Some(sent),
        _ => None,
    };
    let line = EventLine {
        id: event.id,
        at_us: event.at,
        node: names.brokers.node(event.node).clone(),
        cause: event.cause,
        fact: event.fact.name(),
        to: sent.map(|sent| names.brokers.node(sent.to).clone()),
        bytes: sent.map(|sent| sent.bytes),
        // Two spaces separate the text from the time and the nodes, which have fields of their own.
        text: sentence.split_once("  ").map_or("", |(_, text)| text),
    };
    let mut json = Vec::new();
    line.serialize(&mut Serializer::with_formatter(&mut json, NumericEscapes))
        .expect("numbers and texts can be written to memory");
    String::from_utf8(json).expect("JSON is UTF-8")
}

/// Writes every control character by its number (`\u000a`), so that a trace equals one that was exported earlier.
struct NumericEscapes;

impl Formatter for NumericEscapes {
    fn write_char_escape<W: ?Sized + io::Write>(&mut self, writer: &mut W, escape: CharEscape) -> io::Result<()> {
        let numeric = match escape {
            CharEscape::Backspace => CharEscape::AsciiControl(0x08),
            CharEscape::Tab => CharEscape::AsciiControl(b'\t'),
            CharEscape::LineFeed => CharEscape::AsciiControl(b'\n'),
            CharEscape::FormFeed => CharEscape::AsciiControl(0x0c),
            CharEscape::CarriageReturn => CharEscape::AsciiControl(b'\r'),
            other => other,
        };
        CompactFormatter.write_char_escape(writer, numeric)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_engine::base::{BrokerIds, Dictionary, NodeId, PartitionId, TopicId};

    #[test]
    fn any_key_makes_valid_json() {
        let mut dictionary = Dictionary::default();
        let key = dictionary.key("a \"quoted\"\\ \u{1}\t key").unwrap();
        let partition = PartitionId {
            topic: TopicId(0),
            index: 3,
        };
        let fact = Fact::RecordSent {
            partition,
            key: Some(key),
            subject: key,
            sequence: 1,
        };
        let event = Event {
            id: 9,
            at: 1_500_000,
            node: NodeId::Producer(1),
            cause: 8,
            fact,
        };
        let names = Names {
            dictionary: &dictionary,
            topics: &["t".into()],
            brokers: BrokerIds::PLAIN,
        };
        let line = event_json(&event, &names);
        let start = r#"{"id":9,"at_us":1500000,"node":"p1","cause":8,"fact":"RecordSent","text":""#;
        assert!(line.starts_with(start) && line.contains(r"\u0001\u0009"), "{line}");
        let json: serde_json::Value = serde_json::from_str(&line).unwrap();
        assert_eq!(json["fact"], "RecordSent");
        assert!(json["text"].as_str().unwrap().contains("a \"quoted\""));
    }
}
