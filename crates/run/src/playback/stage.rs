//! The stage: a run outside a lesson whose picture and headline follow the last action.

use super::Playback;
use crate::ActionOrigin;
use crate::preset::{Preset, Trouble};
use partitura_lesson::{Detail, Details, Step, ViewId};

impl Playback {
    /// The view that shows the effect of the last button. Before any, that of the open step, or else *Flow*. A menu
    /// leaves the view as it is, because the user has just used it.
    pub fn stage_view(&self) -> ViewId {
        match (self.last_button(), self.step()) {
            (Some(preset), _) => preset.view(),
            (None, Some(_)) => self.step_view(),
            (None, None) => ViewId::Flow,
        }
    }

    /// Returns the optional details that the stage's picture draws: those that explain what the last pressed button
    /// causes or cures. Those for earlier buttons are left out, to keep the logs large.
    pub(super) fn stage_details(&self) -> Details {
        use Detail::{Buffer, CloseUp, Countdown, Hash, Heartbeats, Keys, OneTopic, OnlyDlq, Sync};
        let details: &[Detail] = match self.last_button().map(|preset| (preset, preset.trouble())) {
            Some((Preset::Salt, _)) => &[Hash, OneTopic],
            Some((Preset::FixBug | Preset::Redrive, _)) => &[OnlyDlq],
            Some((_, Trouble::Failover)) => &[CloseUp, Heartbeats, Countdown, Sync, Buffer, OneTopic],
            Some((_, Trouble::Retries)) => &[],
            Some((_, Trouble::Load)) => &[Keys, OneTopic],
            // Before any button, the open step decides.
            None if let Some(Step { details, .. }) = self.step() => return *details,
            // A link or a menu can add retry topics, too. The picture is then the one for `Trouble::Retries`.
            None if self.run().focus().group().application.forwards_records() => &[],
            None => &[Keys, OneTopic],
        };
        details.iter().copied().collect()
    }

    fn last_button(&self) -> Option<Preset> {
        let mut newest_first = self.run().plan().actions.iter().rev();
        newest_first.find_map(|action| match action.origin {
            ActionOrigin::Button(preset) if action.at_us <= self.moment() => Some(preset),
            _ => None,
        })
    }
}
