//! The menu of *Compare*.

use crate::menu::{Menu, MenuAction, entry};
use crate::panel::result::Trial;

/// Builds the menu that asks how the second run should differ: by one of `trials`, or by any other setting.
pub fn menu(trials: &[Trial]) -> Menu {
    let of_trial = |trial: &Trial| {
        entry(
            &trial.title,
            format!("Beside {}", trial.before),
            MenuAction::Compare(Some(trial.title.clone())),
        )
    };
    let other = entry(
        "Another setting…",
        "Plays this run twice. You then change one of them.",
        MenuAction::Compare(None),
    );
    Menu {
        title: "What should differ?".to_owned(),
        entries: trials.iter().map(of_trial).chain([other]).collect(),
    }
}
