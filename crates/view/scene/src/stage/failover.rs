//! The controls of the tab *Failover*.

use super::{Control, Slot, Widget, choice, count_stepper, keys, of_process, set, stream};
use crate::shown::ShownRun;
use crate::target::Target;
use partitura_engine::base::BrokerId;
use partitura_engine::command::ProcessFault;
use partitura_engine::setup::Setting;
use partitura_engine::sim::{Command, ProcessState};
use partitura_format::time_exact;
use partitura_run::Run;
use partitura_run::controls::intent::Intent;
use partitura_run::controls::stage::{RecordKind, StageChange};
use partitura_run::plan::live_change::can_change;

/// With more partitions, a change of the replicas would take too many actions.
const MAX_REASSIGNED: usize = 12;

pub(super) fn controls(run: &Run, shown: &ShownRun) -> Vec<Control> {
    let focus = run.focus();
    let Some(partition) = shown.view.partitions.first() else {
        return Vec::new();
    };
    let mut controls = Vec::new();
    if focus.topic().producers > 0 {
        let send = Widget::Button(Some(Intent::Adjust(StageChange::Send(RecordKind::ToFirstPartition))));
        controls.push(Control::new("send", "Send one", send).on(Slot::Producer));
        controls.extend(stream(run));
    }
    if can_change(focus, Setting::ACKS) {
        let acks = choice(run, Setting::ACKS, &[("0", "0"), ("1", "1"), ("all", "all")]);
        let acks = Control::new("acks", "acks", acks).on(Slot::Producer);
        controls.push(acks.hint("Whose copy the producer waits for. A change restarts it."));
    }

    let brokers = u32::from(focus.setup().brokers);
    let min_isr = run.value(Setting::MIN_INSYNC_REPLICAS).parse().unwrap_or(1);
    let min_isr = count_stepper(min_isr, 1, brokers, &|count| set(Setting::MIN_INSYNC_REPLICAS, count));
    let min_isr = Control::new("min-isr", Setting::MIN_INSYNC_REPLICAS.name, min_isr).on(Slot::Isr);
    controls.push(min_isr.hint(format!(
        "With fewer in sync, the producer gives up after {}. Kafka's default is 2 minutes (delivery.timeout.ms).",
        time_exact(focus.topic().producer.delivery_timeout())
    )));
    if shown.view.partitions.len() <= MAX_REASSIGNED {
        let reassign = |count: u32| Intent::Adjust(StageChange::Replicas(count as usize));
        let replicas = count_stepper(partition.replicas.len() as u32, 1, brokers, &reassign);
        controls.push(Control::new("replicas", "Replicas", replicas).on(Slot::Isr).rare());
    }
    let is_on = run.value(Setting::UNCLEAN_LEADER_ELECTION_ENABLE) == "true";
    let toggle = Some(set(Setting::UNCLEAN_LEADER_ELECTION_ENABLE, !is_on));
    let unclean = Control::new("unclean", "Unclean election", Widget::Switch { is_on, toggle }).rare();
    controls.push(unclean.hint("A replica outside the ISR may lead, and what it lacks is lost"));

    let leader = partition.leader.filter(|leader| focus.is_running((*leader).into()));
    let worst = Widget::Button(leader.map(Intent::CrashAtWorstMoment));
    let worst = Control::new("worst-moment", "Crash at the worst moment", worst).rare();
    controls.push(worst.hint("The leader takes writes while it is cut off from its followers, and then dies"));
    controls.extend(keys::topic_name(run));
    for broker in &shown.view.brokers {
        if shown.view.brokers.len() <= crate::views::brokers::MAX_STACKED || partition.replicas.contains(&broker.id) {
            controls.extend(of_broker(run, broker.id));
        }
    }
    controls
}

/// Returns the button that crashes or starts a broker, and the one for its menu.
fn of_broker(run: &Run, broker: BrokerId) -> [Control; 2] {
    let focus = run.focus();
    let node = broker.into();
    let (verb, fault) = match focus.process_state(node) {
        ProcessState::Removed | ProcessState::ShuttingDown => ("Start", None),
        _ if focus.is_alive(node) => ("Crash", Some(ProcessFault::Crash)),
        _ => ("Start", Some(ProcessFault::Start)),
    };
    let number = focus.names().brokers.of(broker);
    let button = fault.map(|fault| Intent::Act(Command::Process { node, fault }));
    let hint = format!(
        "Its session lasts {}. Kafka's default is 9 s (broker.session.timeout.ms).",
        time_exact(focus.setup().broker.session_timeout_us)
    );
    let name = format!("broker {number}");
    of_process(&name, verb, button, hint, Target::Broker(broker), &Slot::Broker(broker))
}
