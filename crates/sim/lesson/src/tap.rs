//! The part of a picture on which a tap does the same as a step's button, or as one of its answers.

use crate::file::error::FieldResult;
use crate::file::reader::Value;
use crate::target::{ReferenceScope, Target};

/// A part of the picture that the reader can tap to act.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Tap {
    /// `producers`: their card.
    Producers,
    /// `broker 3`: that broker, or any of its replicas.
    Broker(u8),
    /// `consumer 1`: its card.
    Consumer(u8),
    /// `key book`: that key.
    Key(String),
    /// `retry topic`: any retry topic of the group.
    RetryTopic,
    /// `dead-letter queue`: the DLQ of the group.
    DeadLetterQueue,
}

impl Tap {
    /// Reads the part of the picture that can be tapped, such as `broker 1`, and checks that the run has it.
    pub(crate) fn read(value: &Value, known: &ReferenceScope) -> FieldResult<Self> {
        let target = match value.line()? {
            "retry topic" => return Ok(Self::RetryTopic),
            "dead-letter queue" => return Ok(Self::DeadLetterQueue),
            other => Target::read(other, known).map_err(|message| value.error(message))?,
        };
        match target {
            Target::Producers => Ok(Self::Producers),
            Target::Broker(number) => Ok(Self::Broker(number)),
            Target::Consumer(number) => Ok(Self::Consumer(number)),
            Target::Key(key) => Ok(Self::Key(key)),
            _ => {
                let forms = "producers, broker 1, consumer 1, key match-7, retry topic or dead-letter queue";
                Err(value.error(format!("a tap is on one of: {forms}")))
            }
        }
    }
}
