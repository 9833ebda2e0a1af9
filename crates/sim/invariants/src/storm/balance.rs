//! Whether each record is accounted for when a storm is over.

use crate::{Checker, Waiver};
use partitura_engine::setup::GroupSetup;
use partitura_engine::sim::Focus;
use partitura_engine::wire::Acks;

/// Describes the problem if a group has records that no metric of the report counts, or records that were lost after a
/// processing failure although Kafka guarantees to keep them. `None` if all is well.
pub(super) fn unbalanced(focus: Focus, checker: &Checker) -> Option<String> {
    let balance = focus.balance()?;
    let group = focus.group().name();
    if checker.count_unless_waived("each-record-is-counted", None) && balance.uncounted > 0 {
        return Some(format!(
            "{} records of {group} are in no metric: {balance:?}",
            balance.uncounted
        ));
    }
    let lost = focus.lost_in_retry();
    let is_wrong = checker.count_unless_waived("retries-are-kept", may_lose_retries(focus, checker)) && lost > 0;
    is_wrong.then(|| format!("{group} has lost {lost} records after their processing had failed"))
}

/// Describes the problem if a share group of the topic has passed records without processing them or giving them up.
/// `None` if all is well.
pub(super) fn unbalanced_share_group(focus: Focus, checker: &Checker) -> Option<String> {
    let topic = focus.topic();
    // A share partition stores only offsets. If a log loses records, the new records at those offsets count as
    // finished.
    let loss = checker.history().topic_loss(&topic.name);
    topic.share_groups.iter().enumerate().find_map(|(index, group)| {
        let balance = focus.share_outcome(index).balance;
        let is_wrong = checker.count_unless_waived("each-record-is-counted", loss) && balance.uncounted > 0;
        is_wrong.then(|| format!("the share group {} has passed records unread: {balance:?}", group.name))
    })
}

/// Whether a retry group may have skipped a record that it had attempted. An abort undoes both what the consumer has
/// written and its offset commit. Without any committed offset, `auto.offset.reset=latest` then moves past the record.
pub(super) fn may_reset_after_abort(focus: Focus, checker: &Checker) -> bool {
    let group = focus.group();
    let was_reset = |role| checker.history().was_reset_past_start(&focus.topic_for(role));
    group.application.retries_start_at_latest
        && group.application.has_transactions()
        && group.side_roles().into_iter().any(was_reset)
}

/// Returns the waiver, if any, under which a record may be lost in a retry topic, in the DLQ, or after its redrive.
pub(super) fn may_lose_retries(focus: Focus, checker: &Checker) -> Option<Waiver> {
    let has_all_acks = focus.setup().retry_producer(focus.group).acks == Acks::All;
    // `group_so_far` yields all settings that the group has had during the run.
    let commits_before_ack = focus.group_so_far().any(|group| group.application.commits_before_ack);
    if commits_before_ack || !has_all_acks || may_reset_after_abort(focus, checker) {
        return Some(Waiver::Settings);
    }
    // The group's retry topics and its DLQ.
    let side_topics = focus
        .group_so_far()
        .flat_map(GroupSetup::side_roles)
        .map(|role| focus.topic_for(role));
    // The main topic counts too, because a redrive can send dead letters back to it.
    let topics: Vec<String> = side_topics.chain([focus.topic().name.clone()]).collect();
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
