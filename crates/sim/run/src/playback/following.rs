//! Decides whether a run is played ahead, which records its picture follows, and where it holds.

use super::Playback;
use crate::controls::stage::StageTab;
use crate::time::legs::{Leg, Stop};
use crate::time::lookahead::Pace;
use crate::{RecordName, Run};
use partitura_engine::base::Micros;
use partitura_lesson::{Detail, PartitionRef, Speed, Target, ViewId};

/// The most records in a second on the screen at which a run is played twice: in a lesson or on the stage, and in the
/// workbench, whose other views would pay for it in vain.
const MAX_PER_S: u64 = 1_000;
const MAX_PER_S_IN_WORKBENCH: u64 = 100;
/// The highest speed for that, in thousandths of real time. Even an idle cluster has its heartbeats and fetches.
const MAX_PERMILLE: u32 = 20_000;

impl Playback {
    /// The view of the open step or the stage; `None` in the workbench, where the user chooses it.
    fn own_view(&self) -> Option<ViewId> {
        if self.mode.is_stage() {
            Some(self.stage_view())
        } else {
            self.is_lesson().then(|| self.step_view())
        }
    }

    fn is_worth_playing_ahead(&self, permille: u32) -> bool {
        let max_per_s = match self.own_view() {
            Some(ViewId::Flow | ViewId::Brokers) => MAX_PER_S,
            Some(_) => return false,
            None => MAX_PER_S_IN_WORKBENCH,
        };
        let rate: u64 = self.run().world().topics().map(|topic| u64::from(topic.rate())).sum();
        !self.run().is_live() && permille <= MAX_PERMILLE && rate * u64::from(permille) <= 1_000 * max_per_s
    }

    /// The records that the open step highlights, until the reader takes over.
    fn highlighted_records(&self) -> Vec<RecordName> {
        if !self.is_lesson() || self.control_use().is_some() {
            return Vec::new();
        }
        let Some(step) = self.step() else {
            return Vec::new();
        };
        let targets = step.highlight.iter().map(|pointer| &pointer.target);
        targets.filter_map(RecordName::from_target).collect()
    }

    /// The partition whose failover the picture can show step by step: that of a close-up with the controller.
    fn held_partition(&self) -> Option<u16> {
        let details = self.details()?;
        let has_controller = details.has(Detail::CloseUp) && details.has(Detail::Heartbeats);
        // A hold would stop both runs of a comparison.
        if !has_controller || self.own_view() != Some(ViewId::Brokers) || self.is_comparing() {
            return None;
        }
        if self.mode.is_stage() {
            return Some(0);
        }
        self.step()?.highlight.iter().find_map(|pointer| match pointer.target {
            Target::Partition(PartitionRef::Index(index)) => Some(index),
            _ => None,
        })
    }

    /// Forgets all that was on its way, because the run jumps.
    pub(super) fn reset_lookahead(&mut self) {
        self.runs
            .iter_mut()
            .for_each(|(_, run)| run.lookahead = Default::default());
    }

    /// Finds the holds at once if the next drawing depends on them. An open hold shows an event before it happens, and
    /// that may have been called off. The holds of a new salt begin with its command.
    pub(super) fn renew_holds(&mut self) {
        let salt = self.run().projections().milestones.of_salt().first();
        let is_salting = self.is_playing() && salt.is_some_and(|salt| salt.at_us == self.now());
        // A step, or a link to the stage, can lead straight into a hold.
        let is_linked = self.seek.is_none() && std::mem::take(&mut self.stage.is_linked);
        let may_be_held = is_linked || self.reached_milestone().is_some();
        if self.seek.is_none() && (is_salting || self.run().hold().is_some() || may_be_held) {
            self.play_ahead(&mut || true);
        }
    }

    /// Plays a copy of each run ahead, to find the records that arrive next and the legs of the highlighted records. A
    /// leg is one part of a record's way. If no record is highlighted, *Flow* follows the legs that have a text.
    pub(super) fn play_ahead(&mut self, may_go_on: &mut dyn FnMut() -> bool) {
        let permille = match self.speed_now() {
            Speed::Permille(permille) if self.is_worth_playing_ahead(permille) => permille,
            _ => return self.reset_lookahead(),
        };
        let changes = [self.next_speed_change(), self.next_skip().map(|skip| skip.start)];
        // A followed record can slow its run down. In a comparison that would slow both runs, so none is followed.
        let view = if self.is_comparing() { None } else { self.own_view() };
        let shows_hash = view == Some(ViewId::Flow) && self.details().is_some_and(|details| details.has(Detail::Hash));
        let pace = Pace {
            permille,
            steady_until_us: changes.into_iter().flatten().min().unwrap_or(Micros::MAX),
            // The stage stops in the middle of things, unlike a clip.
            pause_us: self.pause_at.filter(|_| !self.mode.is_stage()).unwrap_or(Micros::MAX),
            shows_attempts: self.mode.is_stage() && self.stage_tab() == StageTab::Retries,
            held_partition: self.held_partition(),
            // A reader who drags a slider wants to see its result.
            holds_salt: shows_hash && self.control_use().is_none(),
        };

        let highlighted = self.highlighted_records();
        let is_stage = self.mode.is_stage();
        let is_followed = |run: &Run, leg: &Leg| {
            let (subject, sequence) = leg.record;
            let name = run.world().dictionary().key_text(subject);
            let is_highlighted = highlighted
                .iter()
                .any(|one| *one.subject == **name && one.sequence == sequence);
            // A view follows only the legs that it can draw.
            match (view, leg.stop) {
                (Some(ViewId::Flow), Stop::Log(_) | Stop::Forwarded(_) | Stop::Consumer) => {
                    is_highlighted || (highlighted.is_empty() && leg.text.is_some())
                }
                (_, Stop::Hash) => shows_hash,
                (Some(ViewId::Brokers), Stop::Log(_) | Stop::Replica(_)) => {
                    is_highlighted || (is_stage && leg.text.is_some() && leg.partition.index == 0)
                }
                _ => false,
            }
        };
        for (_, run) in self.runs.iter_mut() {
            run.play_ahead(&pace, &is_followed, may_go_on);
        }
    }
}
