//! The controls of the tab *Consumers*.

use super::{Control, Slot, Widget, keys, of_process};
use crate::shown::ShownRun;
use crate::target::Target;
use partitura_engine::base::NodeId;
use partitura_engine::command::ProcessFault;
use partitura_engine::setup::Setting;
use partitura_engine::sim::{Command, ProcessState};
use partitura_format::time_exact;
use partitura_run::Run;
use partitura_run::controls::intent::Intent;
use partitura_run::controls::stage::{CommitTime, StageChange, is_cooperative, second_group};
use partitura_run::plan::live_change::can_change;

pub(super) fn controls(run: &Run, shown: &ShownRun) -> Vec<Control> {
    let focus = run.focus();
    if focus.group().is_stand_in {
        return Vec::from_iter(keys::topic_name(run));
    }
    let mut controls = Vec::new();
    if can_change(focus, Setting::COMMIT) {
        let time = CommitTime::of(focus);
        let option = |one: CommitTime| (one.row(), time == Some(one), Intent::Adjust(StageChange::Commit(one)));
        let commit = Control::new("commit", "Commit", Widget::Choice(CommitTime::ALL.map(option).to_vec()));
        let hint = "Before the work, after each record, or on a timer inside poll(). A change restarts the consumers.";
        controls.push(commit.on(Slot::Group).hint(hint));
    }
    controls.push(keys::consumers(run));

    let replay = Control::new("replay", "Replay", Widget::Button(Some(Intent::Replay)));
    controls.push(
        replay
            .rare()
            .hint("Stops the group, resets its offsets by ten records, and starts it"),
    );
    let is_on = second_group(focus).is_some();
    let toggle = Some(Intent::Adjust(StageChange::SecondGroup(!is_on)));
    let second = Control::new("second-group", "Second group", Widget::Switch { is_on, toggle });
    controls.push(
        second
            .rare()
            .hint("Another group reads the same records, with offsets of its own"),
    );
    if can_change(focus, Setting::PARTITION_ASSIGNMENT_STRATEGY) {
        let option = |text, is: bool| {
            (
                text,
                is == is_cooperative(focus),
                Intent::Adjust(StageChange::Cooperative(is)),
            )
        };
        let options = Widget::Choice(vec![option("eager", false), option("cooperative", true)]);
        let hint = "partition.assignment.strategy: range or cooperative-sticky. A change restarts the consumers.";
        controls.push(Control::new("rebalance", "Rebalance", options).rare().hint(hint));
    }
    controls.extend(keys::topic_name(run));

    let own = shown
        .view
        .consumers
        .iter()
        .filter(|one| *one.group == *focus.group().name());
    controls.extend(own.flat_map(|consumer| of_consumer(run, consumer.node.number())));
    controls
}

fn start(number: u8) -> Intent {
    let (node, fault) = (NodeId::Consumer(number), ProcessFault::Start);
    Intent::Act(Command::Process { node, fault })
}

fn of_consumer(run: &Run, number: u8) -> [Control; 2] {
    let focus = run.focus();
    let node = NodeId::Consumer(number);
    let (verb, button) = match focus.process_state(node) {
        ProcessState::Removed | ProcessState::ShuttingDown => ("Start", None),
        _ if focus.is_alive(node) => ("Crash", Some(Intent::CrashConsumer(number))),
        _ => ("Start", Some(start(number))),
    };
    let hint = format!(
        "A crash waits for the worst moment. The session lasts {}. Kafka's default is 45 s (session.timeout.ms).",
        time_exact(focus.group().consumer.session_timeout_us)
    );
    let name = format!("consumer {number}");
    of_process(
        &name,
        verb,
        button,
        hint,
        Target::Consumer(number),
        &Slot::Consumer(number),
    )
}

/// Returns the start of a consumer that has crashed, or else the crash of the one that reads the busiest partition.
pub(super) fn suggestion(run: &Run) -> Option<(String, Intent)> {
    let focus = run.focus();
    let mut numbers = focus.own_apps().map(|(number, _)| number);
    if let Some(number) = numbers.find(|number| focus.process_state(NodeId::Consumer(*number)) == ProcessState::Crashed)
    {
        return Some((format!("Start consumer {number}"), start(number)));
    }
    let partitions = focus.view().partitions;
    let number = partitions.iter().max_by_key(|row| row.sent)?.progress.owner?;
    Some(("Crash a consumer".to_owned(), Intent::CrashConsumer(number)))
}
