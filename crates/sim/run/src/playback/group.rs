//! The gestures at a group that must wait for their moment. A clone of the run finds that moment, and the plan gets the
//! actions in advance.

use super::{IntentOutcome, Playback};
use crate::controls::stage::CommitTime;
use crate::derived::gestures::crash_moment;
use crate::derived::milestone::{About, CrashMoment, Gesture, Milestone};
use crate::{Action, ActionOrigin, Run};
use partitura_engine::apps::application::CallName;
use partitura_engine::base::{Micros, NodeId, Offset, SECOND};
use partitura_engine::command::ProcessFault;
use partitura_engine::sim::Command;
use partitura_engine::trace::Fact;
use partitura_engine::wire::ResetTo;

/// The longest wait for a moment. A consumer that gets no record in this time is idle.
const HORIZON_US: Micros = 12 * SECOND;
/// The time between two looks at the clone.
const STRIDE_US: Micros = 20_000;
/// The records of each partition that a replay repeats.
const REPLAYED: u64 = 10;

fn process(number: u8, fault: ProcessFault) -> Command {
    let node = NodeId::Consumer(number);
    Command::Process { node, fault }
}

impl Playback {
    /// Returns the milestone that announces a consumer's crash, from the press until the moment that it waits for.
    pub(super) fn crash_ahead(&self) -> Option<Milestone> {
        let pressed_us = self.stage.crash_pressed_us.filter(|at_us| *at_us <= self.now())?;
        let (consumer, moment) = self.run().later_actions().iter().find_map(planned_crash)?;
        let gesture = Gesture::CrashAhead { consumer, moment };
        Some(Milestone::new(pressed_us, About::Gesture { gesture, revived: None }))
    }

    pub(super) fn crash_consumer(&mut self, number: u8) -> Result<IntentOutcome, String> {
        let mut ahead = self.fork_for_gesture();
        let is_planned = |action| planned_crash(action).is_some_and(|(consumer, _)| consumer == number);
        if !ahead.later_actions().iter().any(is_planned) {
            match worst_moment(&mut ahead.fork(), number) {
                Some((at_us, command)) => {
                    ahead.advance_to(at_us, || true);
                    ahead.act_together(&[command], ActionOrigin::WorstMoment, 0)?;
                    self.stage.crash_pressed_us = Some(self.now());
                }
                None => ahead.act(process(number, ProcessFault::Crash))?,
            }
        }
        Ok(self.take_actions_of(ahead))
    }

    pub(super) fn replay(&mut self) -> Result<IntentOutcome, String> {
        let mut ahead = self.fork_for_gesture();
        if ahead
            .later_actions()
            .iter()
            .any(|action| action.origin == ActionOrigin::Replay)
        {
            return Ok(self.take_actions_of(ahead));
        }
        let focus = ahead.focus();
        let numbers = focus.own_apps().map(|(number, _)| number);
        let running = Vec::from_iter(numbers.filter(|number| focus.is_running(NodeId::Consumer(*number))));
        if running.is_empty() {
            return Err("A replay needs a consumer. Start one first.".to_owned());
        }
        let for_each = |fault| Vec::from_iter(running.iter().map(|number| process(*number, fault)));

        ahead.act_together(&for_each(ProcessFault::Stop), ActionOrigin::Replay, 0)?;
        let is_empty = |run: &Run| {
            let is_alive = |number: &u8| run.focus().is_alive(NodeId::Consumer(*number));
            !running.iter().any(is_alive) && run.focus().view().group.members == 0
        };
        if !ahead.advance_until(is_empty) {
            return Err(
                "A replay needs an empty group, but a consumer cannot leave it. Crash that one first.".to_owned(),
            );
        }

        let targets = replay_offsets(&ahead);
        let group = ahead.focus().group().name().to_owned();
        let resets = Vec::from_iter(targets.iter().map(|&(partition, offset)| Command::ResetOffsets {
            group: group.clone(),
            to: ResetTo::Offset { partition, offset },
        }));
        ahead.act_together(&resets, ActionOrigin::Replay, 0)?;
        let is_reset = |run: &Run| {
            let progress = run.focus().progress();
            let committed = |partition: u16| progress.iter().find(|row| row.partition == partition)?.committed;
            targets
                .iter()
                .all(|(partition, offset)| committed(*partition) == Some(*offset))
        };
        if targets.is_empty() {
            return Err("The group has committed nothing that it could read again. Let it work first.".to_owned());
        } else if !ahead.advance_until(is_reset) {
            return Err("Kafka cannot reset the offsets now. Start the brokers that are down first.".to_owned());
        }
        ahead.act_together(&for_each(ProcessFault::Start), ActionOrigin::Replay, 0)?;
        Ok(self.take_actions_of(ahead))
    }

    /// Returns a clone of the run, without the later actions that the user has seen play.
    fn fork_for_gesture(&mut self) -> Run {
        self.reach_moment();
        self.settle();
        let (now, seen_us) = (self.now(), self.furthest());
        let mut ahead = self.runs.left.fork();
        ahead
            .plan
            .actions
            .retain(|action| action.at_us <= now || action.at_us > seen_us);
        ahead
    }

    /// Plays on with the plan of `ahead`, which has the same past as the run.
    fn take_actions_of(&mut self, ahead: Run) -> IntentOutcome {
        let run = &mut self.runs.left;
        run.travel.forget_from(run.now());
        run.plan = ahead.plan;
        run.settle();
        self.seen = None;
        self.drop_outlook();
        self.play_on();
        IntentOutcome::Done
    }
}

impl Run {
    /// The actions of the plan that the run has not reached.
    pub(crate) fn later_actions(&self) -> &[Action] {
        self.plan.actions.get(self.done..).unwrap_or_default()
    }

    /// Advances until `is_there` holds. Returns `false` if it does not within [`HORIZON_US`].
    fn advance_until(&mut self, mut is_there: impl FnMut(&Self) -> bool) -> bool {
        (0..HORIZON_US / STRIDE_US).any(|_| self.advance_to(self.now() + STRIDE_US, || true) && is_there(self))
    }
}

fn planned_crash(action: &Action) -> Option<(u8, CrashMoment)> {
    match *action.command.split().1 {
        _ if action.origin != ActionOrigin::WorstMoment => None,
        Command::Process {
            node: NodeId::Consumer(number),
            ..
        } => Some((number, CrashMoment::DuringWork)),
        Command::CrashAfter { consumer, .. } => Some((consumer, CrashMoment::BeforeCommit)),
        _ => None,
    }
}

/// Plays `ahead` to the next moment at which a crash of a consumer does harm. Returns that moment, and the command for it.
fn worst_moment(ahead: &mut Run, number: u8) -> Option<(Micros, Command)> {
    if CommitTime::of(ahead.focus()) == Some(CommitTime::Before) {
        let works = ahead.advance_until(|run| crash_moment(run.focus(), number) == Some(CrashMoment::DuringWork));
        return works.then(|| (ahead.now(), process(number, ProcessFault::Crash)));
    }
    // The worst record is the last one before a commit.
    let committed =
        |run: &Run| Vec::from_iter(run.focus().progress_of_consumer(number).iter().map(|row| row.committed));
    let (mut seen, mut before) = (ahead.world().trace().count(), committed(ahead));
    let mut processed_us = None;
    ahead.advance_until(|run| {
        let has_committed = std::mem::replace(&mut before, committed(run)) != before;
        if has_committed && processed_us.is_some() {
            return true;
        }
        let trace = run.world().trace();
        let own = trace.since(seen).filter(|event| event.node == NodeId::Consumer(number));
        let processed = own.filter(|event| matches!(event.fact, Fact::RecordProcessed { .. }));
        processed_us = processed.map(|event| event.at).max().or(processed_us);
        seen = trace.count();
        // A commit right after the work is in the same stride.
        has_committed && processed_us.is_some()
    });
    // A commit can follow the work in the same microsecond, so the crash is set up just before that.
    let (consumer, call) = (number, CallName::Process);
    Some((processed_us? - 1, Command::CrashAfter { consumer, call }))
}

/// Returns the offset from which each partition is read again, if the group has committed one there.
fn replay_offsets(run: &Run) -> Vec<(u16, Offset)> {
    let focus = run.focus();
    let offsets = focus.progress().into_iter().filter_map(|row| {
        let committed = row.committed?;
        let mut earlier = (committed.0.saturating_sub(REPLAYED)..committed.0).map(Offset);
        let offset = earlier.find(|offset| focus.record_at(row.partition, *offset).is_some())?;
        Some((row.partition, offset))
    });
    offsets.collect()
}
