//! Choosing a topic. Two runs side by side always show the same one.

use super::Playback;
use crate::{Plan, Run, RunChange};
use partitura_engine::sim::Selection;

impl Playback {
    /// Shows another topic or group, at the same moment.
    pub fn show(&mut self, selection: &Selection) {
        let now = self.moment();
        let playing = self.is_playing();
        let mut restarted = false;
        let seen = self.seen_so_far();
        for (_, run) in self.runs.iter_mut() {
            restarted |= run.select(selection) == RunChange::Restarted;
        }
        // The selection needs a replay from the start. Keep the timeline that the user has seen, and seek back to the
        // same moment.
        if restarted {
            self.restart();
            self.seen = Some(seen);
            self.go_to(now, playing);
        }
    }

    /// Opens a run that shows the same topic and group as the left one.
    pub(super) fn open_beside(&self, plan: Plan) -> Result<Run, String> {
        let mut run = Run::open(plan)?;
        run.select(self.run().selection());
        Ok(run)
    }
}
