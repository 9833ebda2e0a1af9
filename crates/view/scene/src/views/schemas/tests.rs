use crate::drawing::Drawing;
use crate::drawing::tests::drawing;
use crate::playing::{SIZES, WIDE, go_to, open};
use partitura_draw::RecordLook;
use partitura_engine::observe::Metric;
use partitura_lesson::ViewId;
use partitura_run::playback::Playback;

fn schemas(playback: &Playback) -> Drawing {
    drawing(playback, ViewId::Schemas, WIDE)
}

fn metric(playback: &Playback, name: &str) -> usize {
    Metric::named(name).unwrap().read(playback.run().focus(), None, None) as usize
}

#[test]
fn the_picture_names_the_field_and_has_a_tile_for_each_record_that_it_stops() {
    let mut playback = open("schema-registry", 12_200_000);
    let refused = schemas(&playback);
    assert!(
        refused
            .hotspot("part-registry")
            .description
            .ends_with("because of currency.")
    );
    assert_eq!(refused.tiles.len(), metric(&playback, "service_failed"));

    go_to(&mut playback, 22_500_000);
    let broken = schemas(&playback);
    assert_eq!(
        broken.hotspot("part-registry").description,
        "The schema registry has 3 schemas."
    );
    assert!(
        broken
            .hotspot("part-billing")
            .description
            .ends_with("without a fitting amount.")
    );
    let looks = &broken.log("lane-0").looks;
    let unread = Vec::from_iter(looks.iter().filter(|look| **look != RecordLook::Read));
    assert_eq!((unread.len(), metric(&playback, "unprocessed")), (6, 6));
    assert_eq!(*unread[0], RecordLook::Failed);
}

#[test]
fn only_a_client_with_an_empty_cache_waits_for_the_registry() {
    let mut playback = open("schema-registry", 0);
    for (at_us, waiting) in [
        (33_000_000, [false, false]),
        (38_500_000, [true, false]),
        (43_000_000, [true, true]),
    ] {
        go_to(&mut playback, at_us);
        let picture = schemas(&playback);
        assert_eq!(
            picture.hotspot("part-registry").description,
            "The schema registry is down."
        );
        let waits = |part: &str| picture.hotspot(part).description.contains("waits for the registry");
        assert_eq!(["part-billing", "part-service"].map(waits), waiting, "at {at_us}");
    }
}

#[test]
fn in_a_low_room_the_picture_grows_and_keeps_the_names_of_the_fields() {
    let picture = drawing(&open("schema-registry", 15_500_000), ViewId::Schemas, (390.0, 150.0));
    assert!(picture.size.1 > 150.0 && picture.says("amount"));
    assert_eq!(picture.faults(), [""; 0]);
}

#[test]
fn other_runs_are_legible() {
    for link in [
        "empty-cluster;rate=5",
        "schema-registry;service.rate=100;partitions=3;consumers=2",
        "schema-registry;schema.compatibility.level=NONE;consumer.schema=other-type",
    ] {
        let playback = open(link, 14_000_000);
        for size in SIZES {
            assert_eq!(
                drawing(&playback, ViewId::Schemas, size).faults(),
                [""; 0],
                "{link}, {size:?}"
            );
        }
    }
}

#[test]
fn a_readable_record_does_not_fail_with_one_in_another_partition() {
    let playback = open(
        "schema-registry;partitions=3;service.rate=2;@16.6=service.schema:optional-field;@19=slow:c1:5000",
        23_000_000,
    );
    let logs = schemas(&playback).logs;
    let count = |look: fn(&RecordLook) -> bool| logs.iter().filter(|log| log.looks.iter().any(look)).count();
    let stopped = count(|look| *look != RecordLook::Read);
    let failed = count(|look| *look == RecordLook::Failed);
    assert!(0 < failed && failed < stopped, "{failed} of {stopped}");
}

#[test]
fn a_strip_keeps_its_partition_if_an_earlier_one_has_no_replica() {
    let link = "schema-registry;partitions=3;replication.factor=1;min.insync.replicas=1";
    let leader = open(link, 5_000_000).run().focus().view().partitions[0].leader.unwrap();
    let playback = open(&format!("{link};@5=lose-disk:b{}", leader.0), 6_000_000);
    assert!(playback.run().focus().leader_or_longest(0).is_none());
    let picture = schemas(&playback);
    assert!(picture.hotspot("lane-2").description.starts_with("P2 has"));
}
