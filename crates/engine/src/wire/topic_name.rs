//! The rules for the name of a topic (`org.apache.kafka.common.internals.Topic`).

use super::{AdminRefusal, MetadataImage};
use crate::base::ErrorCode;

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
/// The reason, as it follows `Topic name is invalid: ` in Kafka's message.
pub fn check_topic_name(name: &str) -> Result<(), String> {
    let is_legal = |byte: u8| byte.is_ascii_alphanumeric() || b"._-".contains(&byte);
    Err(match name {
        "" => "the empty string is not allowed".to_owned(),
        "." | ".." => format!("'{name}' is not allowed"),
        _ if name.len() > 249 => format!("the length of '{name}' is longer than the max allowed length 249"),
        _ if name.bytes().all(is_legal) => return Ok(()),
        _ => format!("'{name}' contains one or more characters other than ASCII alphanumerics, '.', '_' and '-'"),
    })
}
