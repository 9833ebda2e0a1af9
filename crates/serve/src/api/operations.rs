//! What a client may do (KIP-430), as bits by `AclOperation`. There is no authorizer, so it may do all. The numbers are
//! those that Kafka 4.4.0 sends then.

pub(super) const ON_GROUP: i32 = 3_400;
pub(super) const ON_TOPIC: i32 = 3_576;
pub(super) const ON_CLUSTER: i32 = 8_096;

/// The field of a response: the operations if the request has asked for them.
pub(super) fn if_asked(is_asked: bool, operations: i32) -> i32 {
    if is_asked { operations } else { i32::MIN }
}
