//! Menus about records whose processing fails: the dead letters, and the failure policy.

use super::{Entry, Menu, MenuAction, Submenu, entry};
use crate::destination::Destination;
use partitura_engine::observe::FailedView;
use partitura_engine::setup::Setting;
use partitura_engine::sim::{Command, Focus};
use partitura_run::RecordName;

/// The maximum number of dead letters in a menu.
const MAX_DEAD_LETTERS: usize = 5;

/// The values of `failure.policy`, each with what happens to a failed record.
const POLICIES: [(&str, &str); 6] = [
    ("stop", "The record is tried again and again, and blocks its partition."),
    ("skip", "The record is skipped."),
    (
        "in-place",
        "The record is retried after each backoff. All records behind it wait.",
    ),
    (
        "seek-back",
        "Like in-place, but the consumer polls between the attempts.",
    ),
    (
        "spring-default",
        "Spring with nothing configured: 10 attempts, then the record is skipped.",
    ),
    ("retry-topics", "The record goes to a retry topic for each backoff."),
];

/// The menu of a retry topic or a DLQ. It lists the oldest dead letters, because the strip shows only one partition,
/// and its tiles can be too small to click.
pub(super) fn failed_records_menu(focus: Focus) -> Menu {
    let letters = focus.retries().dead_letters;
    let redrive = entry(
        "Redrive",
        "Sends all dead letters back.",
        MenuAction::Act(Command::Redrive(None)),
    );
    let mut entries = vec![
        redrive.unless(letters.is_empty(), "There are no dead letters."),
        policy_entry(),
    ];
    for (index, letter) in letters.iter().take(MAX_DEAD_LETTERS).enumerate() {
        let heading = if index == 0 { Some("Oldest dead letters") } else { None };
        entries.push(Entry {
            heading,
            ..dead_letter_entry(letter, focus)
        });
    }
    Menu {
        title: "Failed records".to_owned(),
        entries,
    }
}

fn dead_letter_entry(letter: &FailedView, focus: Focus) -> Entry {
    let name = RecordName {
        subject: focus.dictionary().key_text(letter.subject).to_string(),
        sequence: letter.sequence,
    };
    entry(
        name.label(),
        "Lists its attempts.",
        MenuAction::OpenView(Destination::Record(name)),
    )
}

/// Returns the entry that leads to [`policy_menu`].
pub(super) fn policy_entry() -> Entry {
    entry(
        "Failure policy…",
        "What the application does with a record that fails.",
        MenuAction::More(Submenu::FailurePolicy),
    )
}

/// Builds the submenu of the failure policies, in which that of the selected group is marked.
pub(super) fn policy_menu(focus: Focus) -> Menu {
    let current = Setting::FAILURE_POLICY.read_of(Some(focus.group.0), focus.setup());
    let choice = |(policy, note): (&'static str, &str)| Entry {
        current: policy == current,
        ..entry(policy, note, MenuAction::Set(Setting::FAILURE_POLICY, policy))
    };
    Menu {
        title: "Failure policy".to_owned(),
        entries: POLICIES.map(choice).into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::playing::open;

    #[test]
    fn each_policy_can_be_set_and_is_then_marked() {
        for (policy, _) in POLICIES {
            let playback = open(&format!("world-cup;failure.policy={policy}"), 0);
            let menu = policy_menu(playback.run().focus());
            let marked = menu.entries.iter().filter(|entry| entry.current);
            assert_eq!(Vec::from_iter(marked.map(|entry| &entry.label)), [policy]);
        }
    }
}
