//! Follows single records through the view *Flow*, in a lesson and on the stage.

use super::Playback;
use crate::legs::Leg;
use crate::{RecordName, Run};
use partitura_engine::base::Micros;
use partitura_engine::sim::Command;
use partitura_lesson::{Speed, ViewId};

impl Playback {
    /// The legs of the followed records, the next ones included.
    pub fn legs(&self) -> &[Leg] {
        self.legs.all()
    }

    /// Whether the picture may have a record to follow. If not, the run need not be played twice.
    fn follows_records(&self) -> bool {
        let view = if self.mode.is_stage() {
            self.stage_view()
        } else {
            self.step_view()
        };
        let run = self.run();
        let has_sent = || {
            run.plan()
                .actions
                .iter()
                .any(|action| matches!(action.command.split().1, Command::Send { .. }))
        };
        let has_records =
            || !self.highlighted_records().is_empty() || !run.focus().topic().workload.listed.is_empty() || has_sent();
        (self.is_lesson() || self.mode.is_stage()) && view == ViewId::Flow && !self.is_comparing() && has_records()
    }

    fn highlighted_records(&self) -> Vec<RecordName> {
        let pointers = self
            .step()
            .filter(|_| self.is_lesson())
            .into_iter()
            .flat_map(|step| &step.highlight);
        pointers
            .filter_map(|pointer| RecordName::from_target(&pointer.target))
            .collect()
    }

    /// Finds the next legs of the records that the open step highlights, or else of those that have a text.
    pub(super) fn find_legs(&mut self, may_go_on: &mut dyn FnMut() -> bool) {
        let Speed::Permille(permille) = self.speed_now() else {
            return;
        };
        if !self.follows_records() {
            return self.legs.forget_future(self.now());
        }

        let highlighted = if self.control_use().is_some() {
            Vec::new()
        } else {
            self.highlighted_records()
        };
        let is_followed = |run: &Run, leg: &Leg| {
            let (subject, sequence) = leg.record;
            let name = run.world().dictionary().key_text(subject);
            match highlighted.is_empty() {
                true => leg.text.is_some(),
                false => highlighted
                    .iter()
                    .any(|one| *one.subject == **name && one.sequence == sequence),
            }
        };
        let until_us = self.pause_at.unwrap_or(Micros::MAX);
        self.legs
            .look_ahead(&mut self.runs.left, permille, until_us, &is_followed, may_go_on);
    }
}
