//! The record cache of Kafka Streams, between a state store and its changelog.

use crate::fixtures::one_partition;
use partitura_engine::base::SECOND;

/// Returns the length of the changelog shortly before the first commit.
fn changelog_length(emit: &str, cache_bytes: &str) -> u64 {
    let world = one_partition(1)
        .set("own.keys=anna,ben,cleo,dan group.id=counter consumers=1 more.topics=counts counts/producers=0")
        .set("output.topic=counts stream.operation=count kafka.streams=true state.restore=internal")
        .set("window.size.ms=60000")
        .settings(&[("window.emit", emit), ("statestore.cache.max.bytes", cache_bytes)])
        .play(20 * SECOND);
    let (topic, _) = world.metadata().topic("counter-store-changelog").unwrap();
    let (partition, state) = world.metadata().partitions_of(topic).next().unwrap();
    world
        .replica_at(state.leader.unwrap(), partition)
        .unwrap()
        .log()
        .end()
        .0
}

#[test]
fn a_full_cache_writes_to_the_changelog_with_any_emit_strategy() {
    for emit in ["updates", "suppress", "onWindowClose"] {
        assert_eq!(changelog_length(emit, "10485760"), 0, "{emit}, with space for all keys");
        assert!(changelog_length(emit, "100") > 0, "{emit}, with space for one key");
    }
}
