//! A property test that applies random edits to a draft.

use super::tests::{commented, file_with_all_comments};
use super::{Draft, FieldPath};
use proptest::prelude::*;

/// A regex for typed input: small numbers, a number that is too large, and strings with the characters that TOML has to
/// escape.
const TYPED: &str = r#"[0-9]{0,2}|[0-9]{25}|[a#'"\\\r\n\[é.-]{0,8}"#;

/// Applies one edit, as a button or field of the editor would. The arguments are random: `kind` selects the edit,
/// `number` selects its step, time or entry, and `text` is what the author types.
fn change(draft: &mut Draft, kind: u8, number: usize, text: &str) {
    let index = number % draft.step_count().max(1);
    let step = FieldPath::step(index);
    // A step has a condition only if it asks a question with choices. The edits from 9 on need one, or else add it.
    let condition = draft.conditions(index).pop();
    match (kind, condition) {
        (0, _) => _ = draft.add_step(number as u64 * 1_000_000),
        (1, _) => draft.set_title(text),
        (2, _) => draft.set_text(&FieldPath::new("remember").index(number % 3), text),
        (3, _) => draft
            .script()
            .get(number % 2)
            .into_iter()
            .for_each(|entry| draft.remove(&entry.path)),
        _ if draft.step_count() == 0 => {}
        (4, _) => draft.remove_step(index),
        (5, _) => draft.set_text(&step.key("title"), text),
        (6, _) => {
            draft.set_number(&step.key("at"), text);
            draft.sort_steps();
        }
        (7, _) => draft.remove_marks_and_checks(index),
        (8, _) => draft.remove(&step.key("ask")),
        (9, Some(_)) => _ = draft.add_choice(index),
        (10, Some(_)) => draft.remove(&draft.choices(index)[0]),
        (11, Some(condition)) => draft.set_bound(&condition, "at_most", text),
        (_, Some(_)) => draft.set_text(&draft.choices(index)[0].key("why"), text),
        (_, None) => draft.ask_with_choices(index),
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 100, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn a_changed_draft_has_all_comments_and_opens_again(
        changes in prop::collection::vec((0..13_u8, 0..20_usize, TYPED), 1..15),
    ) {
        let mut draft = commented();
        for (kind, number, text) in &changes {
            change(&mut draft, *kind, *number, text);
        }
        let file = file_with_all_comments(&draft);
        prop_assert_eq!(Draft::open(&draft.to_string()).map(|again| again.file()), Ok(file));
    }
}
