use super::*;
use partitura_engine::base::{
    BrokerId, BrokerIds, BrokerSet, Dictionary, ErrorCode, NodeSet, Offset, PartitionId, TopicId,
};
use partitura_engine::command::{CommandFact, ProcessFault};
use partitura_engine::trace::{Election, FenceWhy, Names, Sent, Trace};
use partitura_engine::wire::Api;

const TOPIC: TopicId = TopicId(0);
const P2: PartitionId = PartitionId { topic: TOPIC, index: 2 };

fn with_labels<T>(use_words: impl Fn(&Labels) -> T) -> T {
    let dictionary = Dictionary::default();
    let topics = ["worldcup".into()];
    use_words(&Labels {
        names: Names {
            dictionary: &dictionary,
            topics: &topics,
            brokers: BrokerIds::PLAIN,
        },
        topic: Some(TOPIC),
    })
}

fn event(id: u64, node: NodeId, fact: Fact) -> Event {
    Event {
        id,
        at: id * 1_000_000,
        node,
        cause: id - 1,
        fact,
    }
}

/// Explains a chain given in the order of time. The trace returns the newest event first.
fn why(mut chain: Vec<Event>) -> Why {
    chain.reverse();
    with_labels(|labels| Why::new(&chain, labels, |_| true))
}

fn sentences(why: &Why) -> Vec<String> {
    let line = |link: &ChainLink| match link {
        ChainLink::Cause(cause) => cause.sentence.clone(),
        ChainLink::Fold { events, same, .. } => format!("{events} more, {}", if *same { "the same" } else { "others" }),
    };
    why.links.iter().map(line).collect()
}

fn crash() -> Fact {
    Fact::Commanded(CommandFact::Process {
        node: NodeId::Broker(3),
        fault: ProcessFault::Crash,
    })
}

fn fetch(response: bool) -> Fact {
    Fact::Sent(Sent {
        to: NodeId::Broker(1),
        api: Api::Fetch,
        response,
        partition: Some(P2),
        more: 0,
        acks: None,
        offset: Offset(41),
        records: 0,
        error: ErrorCode::None,
        bytes: 0,
    })
}

#[test]
fn a_leader_change_is_traced_back_to_the_user_who_crashed_the_broker() {
    let controller = NodeId::Controller(1);
    let fenced = Fact::BrokerFenced {
        broker: BrokerId(3),
        why: FenceWhy::SessionExpired,
    };
    let elected = Fact::LeaderElected {
        partition: P2,
        leader: BrokerId(1),
        epoch: 5,
        how: Election::FromIsr,
    };
    let why = why(vec![
        event(1, NodeId::User, crash()),
        event(2, NodeId::Broker(3), Fact::ProcessCrashed),
        event(3, controller, fenced),
        event(4, controller, elected),
    ]);
    assert_eq!(
        sentences(&why),
        [
            "Controller 1 made broker 1 the leader of P2, epoch 5: the first live replica in the ISR",
            "Controller 1 fenced broker 3: no heartbeat for broker.session.timeout.ms",
            "Broker 3 was killed",
            "You crashed broker 3",
        ]
    );
    assert_eq!(why.end, ChainEnd::Done);
    let ChainLink::Cause(fenced) = &why.links[1] else {
        panic!("a cause")
    };
    assert!(fenced.settings.contains(&"broker.session.timeout.ms"));
}

#[test]
fn repeated_fetches_are_folded() {
    let mut chain = vec![event(1, NodeId::Broker(2), Fact::BrokerStarted)];
    chain.extend((0..40).map(|n| event(2 + n, NodeId::Broker(1 + (n % 2) as u8), fetch(n % 2 == 1))));
    let why = why(chain);
    assert_eq!(
        sentences(&why),
        [
            "Broker 2 told broker 1 that there is nothing new",
            "Broker 1 asked broker 1 for records of P2 from offset 41",
            "38 more, the same",
            "Broker 2 started, and will register with the active controller",
        ]
    );
    assert_eq!(why.end, ChainEnd::Itself);
}

#[test]
fn a_long_chain_keeps_its_start_and_its_end() {
    let nodes = |n: u64| NodeId::Broker(1 + (n * n % 11 % 7) as u8);
    let mut chain = vec![event(1, NodeId::User, crash())];
    chain.extend((2..200).map(|n| event(n, nodes(n * 7 / 3), if n % 5 < 2 { fetch(true) } else { fetch(false) })));
    let why = why(chain);
    assert!(why.links.len() <= 25, "{}", why.links.len());
    assert_eq!(sentences(&why).last().unwrap(), "You crashed broker 3");
}

#[test]
fn a_chain_with_forgotten_causes_ends_as_forgotten() {
    let lost = event(900, NodeId::Broker(3), Fact::ProcessCrashed);
    let why = with_labels(|labels| Why::new(&[lost], labels, |_| false));
    assert_eq!((why.links.len(), why.end), (1, ChainEnd::Forgotten));
}

#[test]
fn shrinking_and_expanding_an_isr_have_different_sentences() {
    let set = |ids: &[u8]| ids.iter().map(|id| BrokerId(*id)).collect::<BrokerSet>();
    let proposed = |from: &[u8], to: &[u8]| {
        let fact = Fact::IsrProposed {
            partition: P2,
            from: set(from),
            to: set(to),
        };
        with_labels(|labels| sentence(&fact, labels))
    };
    assert_eq!(
        proposed(&[1, 2, 3], &[1, 2]),
        "asks the controller to remove [3] from the ISR of P2: not caught up for replica.lag.time.max.ms"
    );
    assert_eq!(
        proposed(&[1, 2], &[1, 2, 3]),
        "asks the controller to add [3] to the ISR of P2: caught up"
    );
}

/// The explanation of a fenced broker. In the trace, broker 3 sends a heartbeat, the events of `what` follow, and the
/// controller fences broker 3. The last heartbeat is the recorded cause.
fn fenced_after(what: &[(NodeId, u64, Fact)]) -> Vec<String> {
    let mut trace = Trace::new(100);
    let heartbeat = trace.record(1, NodeId::Broker(3), 0, Fact::BrokerStarted);
    for (node, cause, fact) in what {
        trace.record(2, *node, *cause, *fact);
    }
    let fact = Fact::BrokerFenced {
        broker: BrokerId(3),
        why: FenceWhy::SessionExpired,
    };
    let fence = trace.record(9_000_001, NodeId::Controller(1), heartbeat, fact);
    let fence = *trace.get(fence).unwrap();
    sentences(&with_labels(|labels| {
        Why::new(&chain(&trace, &fence), labels, |_| true)
    }))
}

#[test]
fn a_missing_heartbeat_is_explained_by_the_fault_behind_it() {
    let told = fenced_after(&[(NodeId::User, 0, crash()), (NodeId::Broker(3), 2, Fact::ProcessCrashed)]);
    assert_eq!(told[1..], ["Broker 3 was killed", "You crashed broker 3"]);
    let cut = |from: NodeId| {
        let fact = CommandFact::Cut {
            from: NodeSet::only(from),
            to: NodeSet::ALL,
            both_ways: true,
        };
        (NodeId::User, 0, Fact::Commanded(fact))
    };
    let told = fenced_after(&[cut(NodeId::Broker(3)), cut(NodeId::Broker(2))]);
    assert_eq!(told[1..], ["You cut the network between broker 3 and all others"]);
    let told = fenced_after(&[
        cut(NodeId::Broker(3)),
        (NodeId::User, 0, Fact::Commanded(CommandFact::Heal)),
    ]);
    assert_eq!(told.len(), 2, "a cut that was healed explains nothing: {told:?}");
}

#[test]
fn every_event_of_a_run_has_a_non_empty_sentence() {
    let scenario = partitura_lesson::Scenario::built_in("world-cup").unwrap();
    let mut world = partitura_engine::sim::World::new(&scenario.setup);
    world.run_until(20_000_000);
    let labels = Labels {
        names: world.names(),
        topic: world.first().topic_id(),
    };
    for event in world.trace().since(0) {
        let text = sentence(&event.fact, &labels);
        assert!(
            !text.is_empty() && !text.contains(['?', '{']),
            "{text}: {:?}",
            event.fact
        );
    }
}

#[test]
fn each_fault_lasts_until_its_own_end() {
    let broker = NodeId::Broker(3);
    let command = |fact| (NodeId::User, 0, Fact::Commanded(fact));
    let told = fenced_after(&[(broker, 0, Fact::ProcessCrashed), command(CommandFact::Heal)]);
    assert_eq!(told[1..], ["Broker 3 was killed"]);

    let cut = command(CommandFact::Cut {
        from: NodeSet::only(broker),
        to: NodeSet::ALL,
        both_ways: true,
    });
    let told = fenced_after(&[cut, (broker, 0, Fact::ProcessCrashed), (broker, 0, Fact::BrokerStarted)]);
    assert_eq!(told[1..], ["You cut the network between broker 3 and all others"]);

    let disk = |bytes_per_s| {
        command(CommandFact::SlowDisk {
            broker: BrokerId(3),
            bytes_per_s,
        })
    };
    assert_ne!(fenced_after(&[disk(Some(5_000))]), fenced_after(&[]));
    assert_eq!(fenced_after(&[disk(Some(5_000)), disk(None)]), fenced_after(&[]));
}

#[test]
fn a_crash_explains_only_the_removal_of_the_member_that_crashed() {
    let link = "empty-cluster;rate=1;consumers=1;session.timeout.ms=6000;@6=crash:c1;@7=start:c1";
    let mut run = crate::tests::open_link(link);
    run.advance_to(15_000_000, || true);
    let mut trace = run.world().trace().clone();
    let is_removal = |event: &&Event| matches!(event.fact, Fact::MemberRemoved { .. });
    let removed = *trace.since(0).find(is_removal).unwrap();
    let blames_crash =
        |trace: &Trace, event: &Event| chain(trace, event).iter().any(|link| link.fact == Fact::ProcessCrashed);
    assert!(blames_crash(&trace, &removed));

    // The coordinator has heard from the new process, so the crash is over.
    let heard = trace.record(16_000_000, NodeId::Consumer(1), 0, fetch(false));
    let again = trace.record(22_000_000, removed.node, heard, removed.fact);
    assert!(!blames_crash(&trace, trace.get(again).unwrap()));
}
