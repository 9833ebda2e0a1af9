//! The rules for the name of a topic (`org.apache.kafka.common.internals.Topic`).

/// Checks the name of a new topic.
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
