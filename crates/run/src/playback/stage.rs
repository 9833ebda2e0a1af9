//! The stage: a run outside a lesson whose picture and headline follow the last action.

use super::Playback;
use crate::preset::{Preset, Trouble};
use partitura_lesson::{Detail, Details, Step, ViewId};

impl Playback {
    /// The view that shows the effect of the last action. Before any, that of the open step, or else *Flow*.
    pub fn stage_view(&self) -> ViewId {
        match (self.last_preset(), self.step()) {
            (Some(preset), _) => preset.view(),
            (None, Some(_)) => self.step_view(),
            (None, None) => ViewId::Flow,
        }
    }

    /// The details of the last action's trouble. Those of earlier troubles are left out, to keep the logs large.
    pub(super) fn stage_details(&self) -> Details {
        use Detail::{Buffer, CloseUp, Countdown, Hash, Heartbeats, Keys, OneTopic, OnlyDlq, Sync};
        let details: &[Detail] = match self.last_preset().map(|preset| (preset, preset.trouble())) {
            Some((Preset::Salt, _)) => &[Hash, OneTopic],
            Some((Preset::FixBug | Preset::Redrive, _)) => &[OnlyDlq],
            Some((_, Trouble::Failover)) => &[CloseUp, Heartbeats, Countdown, Sync, Buffer, OneTopic],
            Some((_, Trouble::Retries)) => &[],
            None if let Some(Step { details, .. }) = self.step() => return *details,
            Some((_, Trouble::Load)) | None => &[Keys, OneTopic],
        };
        details.iter().copied().collect()
    }

    fn last_preset(&self) -> Option<Preset> {
        Preset::last(self.run().plan(), self.moment()).map(|(preset, _)| preset)
    }
}
