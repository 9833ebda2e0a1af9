//! Notes about settings that a user may expect to apply to share groups, or to consumer groups, but that do not.
//!
//! None of them is an error, because an action or a real client can add the missing kind of group.

use crate::base::TopicIndex;
use crate::command::Command;
use crate::server::share::AcknowledgementMode;
use crate::setup::{Setting, Setup};

fn is_for_share_groups(setting: &'static Setting) -> bool {
    setting.name.starts_with("share.") || setting.name.starts_with("group.share.")
}

pub(super) fn notes(setup: &Setup) -> Vec<String> {
    let mut notes = ignored_by_share_groups(setup);
    notes.extend(without_share_groups(setup));
    notes.extend(unused_dead_letter_topic(setup).map(str::to_owned));
    notes
}

/// Returns a note for each setting of consumer groups in a run whose consumers all belong to share groups.
fn ignored_by_share_groups(setup: &Setup) -> Vec<String> {
    let adds_consumers = |(_, command): &(_, Command)| matches!(command.split().1, Command::Consumers(1..));
    let has_consumer_group =
        setup.groups.iter().any(|group| group.consumers > 0) || setup.commands.iter().any(adds_consumers);
    if has_consumer_group || setup.share_consumer_count() == 0 {
        return Vec::new();
    }

    let note = |setting: &Setting| match Setting::find(&format!("share.{setting}")) {
        Some(own) => format!("{setting} has no effect on share groups: they use {own}"),
        None => format!("{setting} has no effect on share groups, only on consumer groups"),
    };
    changed(setup, |setting| !setting.applies_to_share_groups)
        .map(note)
        .collect()
}

/// Returns a note for each setting of share groups in a run that has none.
fn without_share_groups(setup: &Setup) -> Vec<String> {
    if setup.share_groups().next().is_some() || setup.serves_clients {
        return Vec::new();
    }
    let note = |setting: &Setting| format!("{setting} has no effect without share.groups");
    changed(setup, is_for_share_groups).map(note).collect()
}

/// Returns those of the selected settings that do not have their default.
fn changed(setup: &Setup, is_selected: fn(&'static Setting) -> bool) -> impl Iterator<Item = &'static Setting> {
    Setting::all().filter(move |setting| is_selected(setting) && setting.read(setup) != setting.default())
}

/// Says why the dead-letter topic of share groups will not get the records that fail.
fn unused_dead_letter_topic(setup: &Setup) -> Option<&'static str> {
    // Real clients can bring share groups that the setup does not list.
    if setup.broker.sharing.dead_letter_topic.is_empty() || setup.serves_clients {
        return None;
    }

    let is_implicit = |topic: TopicIndex| setup.topics[topic].acknowledgement_mode == AcknowledgementMode::Implicit;
    if setup.share_groups().next().is_none() {
        Some(
            "errors.deadletterqueue.topic.name has no effect without share.groups: a consumer group gets its DLQ from \
             failure.policy",
        )
    } else if setup.share_groups().any(|(topic, _)| is_implicit(topic)) {
        Some(
            "with share.acknowledgement.mode=implicit, poll() accepts a record that has failed, so it gets no dead \
             letter",
        )
    } else {
        None
    }
}
