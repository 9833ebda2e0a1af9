//! Disconnects that the peers of a dead process get, and the order in which the nodes of a process stop.

use super::*;
use crate::base::Micros;
use crate::setup::Setup;
use crate::sim::Command;
use crate::wire::Request;

const B1: NodeId = NodeId::Broker(1);
const B2: NodeId = NodeId::Broker(2);
const CTRL1: NodeId = NodeId::Controller(1);

/// A cluster that has been up for two seconds.
fn world(change: impl FnOnce(&mut Setup)) -> World {
    let mut setup = Setup::new(3, "topic");
    change(&mut setup);
    let mut world = World::new(&setup);
    world.run_until(2_000_000);
    world
}

fn commanded(world: &mut World, node: NodeId, fault: ProcessFault) {
    world.command(&Command::Process { node, fault });
}

/// The peers that will get a disconnect from `node`, and when.
fn closings(world: &World, node: NodeId) -> Vec<(NodeId, Micros)> {
    let due = world.queue.iter().filter_map(|(at, due)| match due {
        QueuedEvent::Message(parcel) if parcel.from == node && matches!(parcel.message, Message::Disconnect(_)) => {
            Some((parcel.to, at))
        }
        _ => None,
    });
    let mut closings: Vec<(NodeId, Micros)> = due.collect();
    closings.sort_unstable();
    closings
}

fn state(world: &World, node: NodeId) -> ProcessState {
    world.processes.of(node).unwrap().state
}

/// Sends a request from one node to another.
fn ask(world: &mut World, from: NodeId, to: NodeId) {
    world.outbox.messages.push((
        to,
        Message::from(Request {
            correlation: 1,
            login: None,
            client_id: None,
            channel: Channel::Data,
            body: RequestBody::Metadata,
        }),
        100,
        0,
    ));
    world.carry_out(from);
}

#[test]
fn a_crash_disconnects_all_peers_after_earlier_messages() {
    let mut world = world(|_| {});
    let last_sent = world
        .queue
        .iter()
        .filter_map(|(at, due)| matches!(due, QueuedEvent::Message(Parcel { from: B2, to: B1, .. })).then_some(at))
        .max();
    commanded(&mut world, B2, ProcessFault::Crash);
    let told = closings(&world, B2);
    let peers: Vec<NodeId> = told.iter().map(|(peer, _)| *peer).collect();
    assert!(peers.contains(&CTRL1) && peers.contains(&B1), "{peers:?}");
    assert!(told.iter().all(|(peer, at)| *peer != B1 || Some(*at) >= last_sent));
    assert!(
        told.iter().all(|(_, at)| (2_000_500..2_001_700).contains(at)),
        "{told:?}"
    );
}

#[test]
fn requests_to_a_dead_broker_are_refused_once() {
    let mut world = world(|setup| setup.groups[0].consumers = 0);
    let client = NodeId::Producer(9); // a client that sends no requests of its own
    commanded(&mut world, B2, ProcessFault::Crash);
    world.run_until(3_000_000);
    ask(&mut world, client, B2);
    ask(&mut world, client, B2);
    world.run_until(3_000_700);
    assert_eq!(closings(&world, B2).iter().filter(|(to, _)| *to == client).count(), 1);
}

#[test]
fn timers_of_an_earlier_life_are_void() {
    let mut world = world(|_| {});
    commanded(&mut world, B2, ProcessFault::Crash);
    commanded(&mut world, B2, ProcessFault::Start);
    let incarnation = world.processes.incarnation(B2);
    assert_eq!(incarnation, 2);
    let old = world.queue.take_out(|due| {
        matches!(
            due,
            QueuedEvent::Timer {
                node: B2,
                incarnation: 0,
                ..
            }
        )
    });
    assert!(!old.is_empty());
    for due in old {
        let QueuedEvent::Timer { node, incarnation, .. } = due else {
            continue;
        };
        assert_eq!(world.processes.reach(node, incarnation, false), Reachability::Void);
    }
}

#[test]
fn the_broker_stops_before_the_controller_of_its_process() {
    let mut world = world(|setup| setup.combined = true);
    commanded(&mut world, B1, ProcessFault::Stop);
    assert_ne!(state(&world, B1), ProcessState::Running);
    assert!(world.processes.is_there(CTRL1));
    world.exited(B1, 1);
    assert!(!world.processes.is_there(B1));
    assert!(closings(&world, B1).iter().any(|(peer, _)| *peer == B2));
    world.exited(CTRL1, 1);
    assert_eq!(state(&world, B1), ProcessState::Stopped);
    commanded(&mut world, CTRL1, ProcessFault::Start);
    assert!(world.processes.is_running(B1) && world.processes.is_running(CTRL1));
}

#[test]
fn a_stop_takes_effect_when_a_paused_process_resumes() {
    let mut world = world(|_| {});
    commanded(&mut world, B1, ProcessFault::Pause);
    commanded(&mut world, B1, ProcessFault::Stop);
    assert_eq!(state(&world, B1), ProcessState::Paused);
    commanded(&mut world, B1, ProcessFault::Resume);
    assert_ne!(state(&world, B1), ProcessState::Running);
}

#[test]
fn a_stopped_broker_can_lose_its_disk_but_a_controller_keeps_its_own() {
    let mut world = world(|_| {});
    commanded(&mut world, B1, ProcessFault::Crash);
    commanded(&mut world, B1, ProcessFault::LoseDisk);
    assert_eq!(state(&world, B1), ProcessState::DiskLost);
    commanded(&mut world, CTRL1, ProcessFault::LoseDisk);
    assert_eq!(state(&world, CTRL1), ProcessState::Crashed);
    let facts: Vec<NodeId> = world
        .trace
        .since(0)
        .filter(|event| event.fact == Fact::DiskLost)
        .map(|event| event.node)
        .collect();
    assert_eq!(facts, [B1]);
}

#[test]
fn a_disk_limit_survives_a_restart() {
    let mut world = world(|_| {});
    world.command(&Command::SlowDisk {
        broker: BrokerId(2),
        bytes_per_s: Some(5_000),
    });
    commanded(&mut world, B2, ProcessFault::Crash);
    commanded(&mut world, B2, ProcessFault::Start);
    assert_eq!(world.first().view().brokers[1].disk_bytes_per_s, Some(5_000));
}

#[test]
fn a_disk_freed_while_its_broker_is_down_can_be_written() {
    let mut world = world(|_| {});
    let broker = BrokerId(2);
    let full = Command::SlowDisk {
        broker,
        bytes_per_s: Some(0),
    };
    world.command(&full);
    commanded(&mut world, B2, ProcessFault::Crash);
    commanded(&mut world, B2, ProcessFault::Start);
    assert_eq!(state(&world, B2), ProcessState::Crashed, "its disk is full");
    world.command(&Command::SlowDisk {
        broker,
        bytes_per_s: None,
    });
    commanded(&mut world, B2, ProcessFault::Start);
    assert_eq!(state(&world, B2), ProcessState::Running);
    assert_eq!(world.broker_of(broker).and_then(|b| b.capacity().bytes_per_s), None);
}

#[test]
fn queue_entries_are_not_much_larger_than_messages() {
    assert!(
        size_of::<QueuedEvent>() <= size_of::<Message>() + 24,
        "{} bytes",
        size_of::<QueuedEvent>()
    );
}
