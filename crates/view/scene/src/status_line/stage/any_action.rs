//! What can be said of any action: that it was executed, was refused, or changed nothing.

use super::{Aftermath, Claim};
use partitura_run::derived::headline::HeadlineTone;
use partitura_run::derived::why::Labels;

pub(super) struct ActionClaim {
    /// What the user did, as the tab *Events* says it: `paused broker 1`.
    deed: String,
    result: ActionResult,
}

enum ActionResult {
    Executed,
    /// The run had the action's values already.
    Redundant,
    /// The action had no effect, for this reason.
    WithoutEffect(String),
    /// Kafka returned an error, for this reason.
    Refused(String),
}

impl ActionClaim {
    /// Describes the user's last action, and whether it was executed, was refused or had no effect. Returns `None` if
    /// the action names a topic or a group that does not exist.
    pub(super) fn new(after: &Aftermath) -> Option<Self> {
        let Aftermath { focus, action, .. } = *after;
        let labels = Labels {
            names: focus.names(),
            topic: focus.topic_id(),
        };
        // The last command that was not carried out counts only if it belongs to this action.
        let failed = focus.last_not_done();
        let failed = failed.filter(|failed| failed.at_us >= action.at_us && action.commands.contains(&failed.command));
        Some(Self {
            deed: action.fact?.text(|texts| texts.page, &labels),
            result: match failed {
                Some(failed) if failed.error.is_some() => ActionResult::Refused(failed.why.to_string()),
                Some(failed) => ActionResult::WithoutEffect(failed.why.to_string()),
                None if action.changes_no_value => ActionResult::Redundant,
                None => ActionResult::Executed,
            },
        })
    }

    pub(super) fn has_effect(&self) -> bool {
        matches!(self.result, ActionResult::Executed)
    }
}

impl Claim for ActionClaim {
    fn words(&self) -> (HeadlineTone, String) {
        let deed = &self.deed;
        let text = match &self.result {
            ActionResult::Executed => return (HeadlineTone::Plain, format!("You {deed}")),
            ActionResult::Redundant => format!("You {deed}, but it was so already"),
            ActionResult::WithoutEffect(why) => format!("You {deed}, but nothing changed: {why}"),
            ActionResult::Refused(why) => format!("You {deed}, but Kafka refused: {why}"),
        };
        (HeadlineTone::Warn, text)
    }
}
