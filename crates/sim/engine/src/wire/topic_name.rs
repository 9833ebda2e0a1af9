//! The rules for the name of a topic (`org.apache.kafka.common.internals.Topic`).

use super::{AdminRefusal, MetadataImage};
use crate::base::ErrorCode;

const MAX_NAME_LENGTH: usize = 249;

/// Why a topic name is invalid. The message is what follows `Topic name is invalid: ` in Kafka's.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum TopicNameError {
    /// The name is empty.
    #[error("the empty string is not allowed")]
    Empty,
    /// The name is `.` or `..`.
    #[error("'{0}' is not allowed")]
    Reserved(String),
    /// The name has more than 249 bytes.
    #[error("the length of '{0}' is longer than the max allowed length {MAX_NAME_LENGTH}")]
    TooLong(String),
    /// The name has an illegal character.
    #[error("'{0}' contains one or more characters other than ASCII alphanumerics, '.', '_' and '-'")]
    IllegalCharacter(String),
}

/// Checks whether a cluster can get a topic with this name (`ReplicationControlManager.validateNewTopicNames`).
///
/// # Errors
/// Kafka's error and message for an invalid name, for a topic that exists, and for one whose name differs only in `.`
/// and `_`.
pub fn check_new_topic(name: &str, image: &MetadataImage) -> Result<(), AdminRefusal> {
    if name == "__cluster_metadata" {
        let message = "Creation of internal topic __cluster_metadata is prohibited.";
        return Err(AdminRefusal::new(ErrorCode::InvalidRequest, message));
    }
    let invalid = |message| AdminRefusal::new(ErrorCode::InvalidTopicException, message);
    check_topic_name(name).map_err(|why| invalid(format!("Topic name is invalid: {why}")))?;
    // Kafka's metric names do not tell `.` from `_`, so neither may be the only difference between two topics.
    let unified = |byte| if byte == b'.' { b'_' } else { byte };
    let mut names = image.topics.values().map(|topic| &*topic.name);
    match names.find(|other| other.bytes().map(unified).eq(name.bytes().map(unified))) {
        Some(same) if same == name => {
            let message = format!("Topic '{name}' already exists.");
            Err(AdminRefusal::new(ErrorCode::TopicAlreadyExists, message))
        }
        Some(other) => Err(invalid(format!("Topic '{name}' collides with existing topic: {other}"))),
        None => Ok(()),
    }
}

/// Checks the name of a topic.
///
/// # Errors
/// Returns the rule that the name breaks.
pub fn check_topic_name(name: &str) -> Result<(), TopicNameError> {
    let is_legal = |byte: u8| byte.is_ascii_alphanumeric() || b"._-".contains(&byte);
    if name.is_empty() {
        Err(TopicNameError::Empty)
    } else if matches!(name, "." | "..") {
        Err(TopicNameError::Reserved(name.to_owned()))
    } else if name.len() > MAX_NAME_LENGTH {
        Err(TopicNameError::TooLong(name.to_owned()))
    } else if !name.bytes().all(is_legal) {
        Err(TopicNameError::IllegalCharacter(name.to_owned()))
    } else {
        Ok(())
    }
}
