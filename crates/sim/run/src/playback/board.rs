//! Plays designs that were edited on the board, and the runs that a challenge's verdict offers to show.

use super::{IntentOutcome, Playback};
use crate::Plan;
use partitura_engine::base::{Micros, TopicIndex};
use partitura_engine::sim::Selection;
use partitura_lesson::Speed;
use partitura_lesson::challenge::Challenge;
use std::ops::Range;

/// The time by which the brokers are up and the groups have their partitions.
const READY_US: Micros = 5_000_000;

impl Playback {
    /// Sets the speed to real time. A run at its start skips ahead to when its design is up and running, and plays if
    /// `may_play`.
    pub fn open_challenge(&mut self, may_play: bool) {
        self.player.set_speed(Speed::Permille(1_000));
        let challenge = self.run().scenario().challenge.as_ref();
        if self.moment() == 0
            && let Some(ready_us) = challenge.map(|challenge| challenge.healthy_until_us)
        {
            // A person has asked to watch a run with a fault.
            self.go_to(ready_us, may_play || !self.run().plan().actions.is_empty());
        }
    }

    /// Replays the run with the edited design. `what` names the change in the resulting message; a challenge shows no
    /// message.
    pub(super) fn edit(&mut self, mut plan: Plan, what: &str) -> IntentOutcome {
        let now = self.moment();
        let actions_done = plan.actions.partition_point(|action| action.at_us <= now);
        // Suppress the scenario's later scripted commands, so that the user sees only the effects of their own changes.
        if let Err(problem) = plan.hold_script(actions_done, now) {
            return IntentOutcome::Refused(problem);
        }
        // A run without actions or steps looks the same at any time after its start-up, so the replay stops there. In a
        // challenge, it stops at the end of the healthy phase.
        let is_uneventful = plan.actions.is_empty() && plan.scenario.steps.is_empty();
        let ready_us = (plan.scenario.challenge.as_ref()).map_or(READY_US, |challenge| challenge.healthy_until_us);
        let is_playing = self.is_playing();
        let is_challenge = plan.scenario.challenge.is_some();
        let at_us = if is_uneventful { now.min(ready_us) } else { now };
        match self.continue_with(plan, at_us, is_playing) {
            IntentOutcome::Done if !is_challenge => {
                IntentOutcome::Said(format!("This is a new run, replayed from 00:00 with {what}."))
            }
            outcome => outcome,
        }
    }

    pub(super) fn watch(&mut self, plan: Plan, from_us: Micros) -> IntentOutcome {
        self.player.set_speed(Speed::Permille(1_000));
        self.continue_with(plan, from_us, true)
    }

    /// Sets the spans of virtual time that playing skips from now on, as a lesson skips its waits. The spans must be in
    /// ascending order.
    pub fn skip_waits(&mut self, waits: Vec<Range<Micros>>) {
        self.waits = waits;
    }

    /// Replaces the run with one of `plan`, ends any comparison, and seeks to `at_us`.
    fn continue_with(&mut self, plan: Plan, at_us: Micros, is_playing: bool) -> IntentOutcome {
        if let Err(problem) = self.runs.left.play(plan) {
            return IntentOutcome::Refused(problem);
        }
        self.runs.right = None;

        // The edit may have removed the shown topic or group. A challenge always shows its source topic.
        let setup = self.run().setup();
        let shown = self.run().selection();
        let selection_exists = shown.topic.as_ref().is_none_or(|name| setup.find_topic(name).is_some())
            && shown.group.as_ref().is_none_or(|name| setup.has_group_called(name));
        let is_challenge = self.run().scenario().challenge.is_some();
        let source = is_challenge.then(|| Challenge::source_topic(setup));
        if !selection_exists || is_challenge {
            // The first topic is the default, and needs no name.
            let topic = source
                .filter(|topic| *topic != TopicIndex::FIRST)
                .map(|topic| setup.topics[topic].name.clone());
            self.runs.left.select(&Selection { topic, group: None });
        }

        self.start_new_runs();
        self.go_to(at_us, is_playing);
        // Play part of the seek at once, so that the page does not show the keyframe for a frame.
        self.arrive_soon();
        IntentOutcome::Done
    }
}
