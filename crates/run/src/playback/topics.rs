//! Choosing, adding and removing topics. Two runs side by side always show the same one.

use super::{Answer, Playback};
use crate::side::On;
use crate::{Plan, Run, RunChange};
use partitura_engine::setup::Limits;
use partitura_engine::sim::Selection;

impl Playback {
    /// Shows another topic or group, at the same moment.
    pub fn show(&mut self, selection: &Selection) {
        let (now, playing) = (self.moment(), self.is_playing());
        let (mut restarted, seen) = (false, self.seen_so_far());
        for (_, run) in self.runs.iter_mut() {
            restarted |= run.select(selection) == RunChange::Restarted;
        }
        if restarted {
            self.restart();
            self.problems.clear();
            (self.ahead, self.outlook, self.seen) = (None, None, Some(seen));
            self.go_to(now, playing);
        }
    }

    /// Opens a run that shows the same topic and group as the left one.
    pub(super) fn open_beside(&self, plan: Plan) -> Result<Run, String> {
        let mut run = Run::open(plan)?;
        run.select(self.run().selection());
        Ok(run)
    }

    pub(super) fn add_topic(&mut self) -> Answer {
        let Some(name) = self.run().spare_topic() else {
            return Answer::Refused(format!("A run can have {} topics.", Limits::MAX_TOPICS));
        };
        let answer = self.change(On::Both, |run| run.add_topic(name), &format!("with the topic {name}"));
        self.show_after(answer, Some(name))
    }

    pub(super) fn remove_topic(&mut self) -> Answer {
        let name = self.run().focus().topic().name.clone();
        let answer = self.change(
            On::Both,
            |run| run.remove_topic(&name),
            &format!("without the topic {name}"),
        );
        self.show_after(answer, None)
    }

    fn show_after(&mut self, answer: Answer, topic: Option<&str>) -> Answer {
        if let Answer::Refused(problem) = answer {
            return Answer::Refused(format!("The topics stay as they are: {problem}."));
        }
        self.show(&Selection {
            topic: topic.map(str::to_owned),
            group: None,
        });
        self.arrive_soon();
        answer
    }
}
