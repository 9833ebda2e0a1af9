//! A quorum of three controllers instead of one.

use partitura_engine::apps::workload::{KeyDistribution, Rate};
use partitura_engine::base::SECOND;
use partitura_engine::trace::Fact;
use partitura_engine::wire::QuorumRole;
use partitura_harness::TestSetup;

fn three_controllers(seed: u64) -> TestSetup {
    let mut setup = TestSetup::new(seed, "orders");
    setup.controllers = 3;
    setup.topics[0].workload.rate = Rate {
        per_second: 100,
        bursts: Vec::new(),
    };
    setup.topics[0].workload.keys = ["a", "b", "c"].map(str::to_owned).to_vec();
    setup.topics[0].workload.distribution = KeyDistribution::Uniform;
    setup
}

#[test]
fn three_controllers_elect_one_leader_and_create_the_topic_once() {
    for seed in 1..=5 {
        let world = three_controllers(seed).play(15 * SECOND);
        let count = |wanted: fn(&Fact) -> bool| world.trace().since(0).filter(|e| wanted(&e.fact)).count();
        let leads = |fact: &Fact| {
            matches!(
                fact,
                Fact::QuorumChanged {
                    role: QuorumRole::Leader,
                    ..
                }
            )
        };
        assert_eq!(count(leads), 1, "seed {seed}");
        let created = |fact: &Fact| matches!(fact, Fact::TopicCreated { topic, .. } if topic.0 == 0);
        assert_eq!(count(created), 1);
        assert_eq!(world.first().view().partitions.len(), 4);
        assert!(world.first().view().brokers.iter().all(|broker| broker.unfenced));
        assert!(count(|fact| matches!(fact, Fact::RecordProcessed { .. })) > 500);
    }
}
