//! Whether each record is accounted for when a storm is over.

use crate::{Checker, Waiver};
use partitura_engine::sim::Focus;
use partitura_engine::wire::Acks;

/// Finds records of a group that no figure of the report counts, and records that were lost after a failure although
/// Kafka promises to keep them.
pub(super) fn unbalanced(focus: Focus, checker: &Checker) -> Option<String> {
    let (balance, group) = (focus.balance()?, focus.group().name());
    if checker.applies("each-record-is-counted", None) && balance.uncounted > 0 {
        return Some(format!(
            "{} records of {group} are in no figure: {balance:?}",
            balance.uncounted
        ));
    }
    let lost = focus.lost_in_retry();
    let is_wrong = checker.applies("retries-are-kept", may_lose_retries(focus, checker)) && lost > 0;
    is_wrong.then(|| format!("{group} has lost {lost} records after their processing had failed"))
}

/// Why a record may be lost in a retry topic, in the DLQ, or after its redrive.
fn may_lose_retries(focus: Focus, checker: &Checker) -> Option<Waiver> {
    let group = focus.group();
    let has_all_acks = focus.setup().copy_producer(focus.group).acks == Acks::All;
    if group.application.commits_before_ack || !has_all_acks {
        return Some(Waiver::Settings);
    }
    let side = group.side_roles().into_iter().map(|role| focus.topic_for(role));
    let topics: Vec<String> = side.chain([focus.topic().name.clone()]).collect();
    let history = checker.history();
    let has_removed = |topic: &String| {
        history
            .topic(topic)
            .any(|(_, partition)| partition.deleted_before() > 0)
    };
    let may_remove = focus.topic().log.cleanup.compact || topics.iter().any(has_removed);
    let loss = topics.iter().find_map(|topic| history.topic_loss(topic));
    loss.or(may_remove.then_some(Waiver::Removed))
}
