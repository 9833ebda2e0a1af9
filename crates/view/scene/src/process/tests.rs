use super::*;
use crate::playing::open;
use partitura_engine::base::NodeSet;
use partitura_engine::sim::CutView;

fn view(brokers: u8) -> ClusterView {
    open(&format!("empty-cluster;brokers={brokers};consumers=1"), 8_000_000)
        .run()
        .focus()
        .view()
}

fn statuses(view: &ClusterView) -> Vec<ProcessStatus> {
    view.brokers
        .iter()
        .map(|broker| ProcessStatus::from_broker(broker, view))
        .collect()
}

#[test]
fn a_new_broker_is_starting_until_it_registers() {
    let status_at = |at_us| statuses(&open("add-broker", at_us).run().focus().view())[3];
    assert_eq!(status_at(24_000_000), ProcessStatus::Starting);
    assert_eq!(status_at(28_000_000), ProcessStatus::Running);
}

#[test]
fn a_restarted_broker_is_starting_although_its_old_session_is_open() {
    let view = open("empty-cluster;@5=crash:b2;@6=start:b2", 7_000_000)
        .run()
        .focus()
        .view();
    assert!(view.brokers[1].unfenced);
    assert_eq!(statuses(&view)[1], ProcessStatus::Starting);
}

#[test]
fn a_broker_that_resumes_is_never_starting() {
    for after_us in [0, 100, 1_000, 10_000] {
        let playback = open("empty-cluster;@5=pause:b2;@20=resume:b2", 20_000_000 + after_us);
        assert_ne!(statuses(&playback.run().focus().view())[1], ProcessStatus::Starting);
    }
}

#[test]
fn the_process_state_comes_before_the_fencing() {
    let mut view = view(4);
    view.brokers[2].unfenced = false;
    assert_eq!(statuses(&view)[2], ProcessStatus::Fenced);
    view.brokers[2].process = ProcessState::Crashed;
    view.brokers[0].process = ProcessState::Paused;
    assert_eq!(
        statuses(&view),
        [
            ProcessStatus::Paused,
            ProcessStatus::Running,
            ProcessStatus::Crashed,
            ProcessStatus::Running
        ]
    );
}

#[test]
fn brokers_on_the_smaller_side_of_a_cut_are_cut_off() {
    let mut view = view(3);
    let set = |ids: &[u8]| ids.iter().map(|id| NodeId::Broker(*id)).collect::<NodeSet>();
    for (from, to) in [(&[3][..], &[1, 2][..]), (&[1, 2], &[3])] {
        view.cuts = vec![CutView {
            from: set(from),
            to: set(to),
        }];
        assert_eq!(
            statuses(&view),
            [ProcessStatus::Running, ProcessStatus::Running, ProcessStatus::CutOff]
        );
    }
    view.cuts = vec![CutView {
        from: NodeSet::ALL,
        to: set(&[2]),
    }];
    assert_eq!(
        statuses(&view),
        [ProcessStatus::Running, ProcessStatus::CutOff, ProcessStatus::Running]
    );
    view.cuts = vec![CutView {
        from: set(&[1]),
        to: set(&[2]),
    }];
    assert_eq!(
        statuses(&view),
        [ProcessStatus::CutOff, ProcessStatus::Running, ProcessStatus::Running]
    );
}

#[test]
fn the_process_comes_first_then_the_application_then_the_group() {
    let mut one = view(3).consumers.remove(0);
    assert_eq!(ProcessStatus::from_consumer(&one), ProcessStatus::Running);
    one.slow_us = Some(200_000);
    assert_eq!(
        ProcessStatus::from_consumer(&one).notice().as_deref(),
        Some("200 ms each")
    );
    one.state = "joining";
    assert_eq!(ProcessStatus::from_consumer(&one), ProcessStatus::Joining("joining"));
    one.stalled = true;
    assert_eq!(ProcessStatus::from_consumer(&one), ProcessStatus::Stalled);
    one.process = ProcessState::Paused;
    assert_eq!(ProcessStatus::from_consumer(&one), ProcessStatus::Paused);
    one.process = ProcessState::Crashed;
    assert!(ProcessStatus::from_consumer(&one).is_gone());
}

#[test]
fn simple_words_do_not_say_how_a_process_has_ended() {
    let label = |process: ProcessState| ProcessStatus::from(process).simple_label();
    assert_eq!(label(ProcessState::Paused), "paused");
    assert_eq!(label(ProcessState::Stopped), "down");
    assert_eq!(label(ProcessState::DiskLost), "down");
}
