use super::SymptomKind::*;
use super::*;
use crate::tests::open_link;
use partitura_engine::base::{Micros, SECOND};

/// A run of the empty cluster with these parts of a link. Its records have many keys.
fn open(parts: &str) -> Run {
    open_link(&format!("empty-cluster;{parts}"))
}

fn at(run: &mut Run, at_us: Micros) -> Symptoms {
    assert!(run.advance_to(at_us, || true));
    Symptoms::from_run(run)
}

fn worst(parts: &str, seconds: u64) -> Symptom {
    let symptoms = at(&mut open(parts), seconds * SECOND);
    symptoms
        .worst()
        .unwrap_or_else(|| panic!("{parts}: all is well"))
        .clone()
}

/// The kind of the worst symptom, whenever it changes. It looks ten times a second, as the page does.
fn symptoms_over_time(parts: &str, seconds: u64) -> Vec<Option<SymptomKind>> {
    let mut run = open(parts);
    let mut kinds: Vec<_> = (0..=seconds * 10)
        .map(|tenth| at(&mut run, tenth * SECOND / 10).worst().map(|worst| worst.kind))
        .collect();
    kinds.dedup();
    kinds
}

#[test]
fn a_healthy_run_is_quiet_from_its_first_moment() {
    for parts in [
        "rate=0",
        "rate=20",
        "rate=1000",
        "rate=20;linger.ms=4000",
        "rate=50;enable.auto.commit=true;auto.commit.interval.ms=20000",
        "rate=50;group.initial.rebalance.delay.ms=3000;processing.ms=18",
        "rate=50;fetch.min.bytes=1000000;fetch.max.wait.ms=4000",
        "rate=20;consumers=0",
        "rate=20;group.protocol=consumer",
        "rate=20;acks=0",
        "rate=20;@8=add-partitions:6",
    ] {
        assert_eq!(symptoms_over_time(parts, 25), [None], "{parts}");
    }
}

#[test]
fn records_wait_for_a_leader_that_is_cut_off_although_it_has_a_successor() {
    let mut run = open("rate=20;@18=cut:b1:all");
    let symptoms = at(&mut run, 42 * SECOND);
    let writes = run.focus().writes();
    let waiting = writes.sent - writes.acknowledged;
    let worst = symptoms.worst().unwrap();
    assert_eq!(worst.sentence, format!("{waiting} records wait for broker 1"));
    assert_eq!(
        (worst.size, symptoms.waiting_for(1), symptoms.waiting_for(0)),
        (waiting, waiting, 0)
    );
    assert_eq!(symptoms.of_producers(), Some(worst));
    assert_eq!(symptoms.of_broker(BrokerId(1)), Some(worst));
    assert_eq!(symptoms.of_partition(1), Some(worst));
    assert_eq!(symptoms.of_kind(Unwritable).unwrap().partitions, [1]);
    assert_eq!(symptoms.of_partition(2).unwrap().kind, UnderReplicated);
    assert_eq!(symptoms.of_broker(BrokerId(2)), None);
}

#[test]
fn a_cluster_without_brokers_is_down_and_its_records_wait() {
    let down = worst("rate=20;@10=crash:b1;@10=crash:b2;@10=crash:b3", 40);
    assert_eq!(down.sentence, "The cluster is down: 608 records wait in the producers");
    assert!(down.is_fault() && down.is_of_group);
}

#[test]
fn a_lag_does_not_drain_without_an_owner() {
    let parts = "own.keys=anna,ben,carla,dora,emil,fred;rate=40;processing.ms=50;max.poll.records=1;@20=rate:5";
    let is_draining = |parts: &str| at(&mut open(parts), 28_300_000).of_kind(LagDrains).is_some();
    assert!(is_draining(parts));
    assert!(!is_draining(&format!("{parts};@28=stop:c2")));
}

#[test]
fn a_lag_grows_drains_and_ends_without_flicker() {
    // Five of these keys go to P1.
    let parts = "own.keys=anna,ben,carla,dora,emil,fred;rate=40;processing.ms=50;@20=rate:5";
    assert_eq!(
        symptoms_over_time(parts, 70),
        [None, Some(LagGrows), Some(LagDrains), None]
    );
    let grows = worst(parts, 15);
    assert_eq!((grows.severity, &grows.partitions[..]), (Severity::Fault, &[1][..]));
    assert_eq!(
        grows.sentence,
        format!("P1 falls behind: {} records wait for consumer 2", grows.size)
    );
    assert_eq!(worst(parts, 28).severity, Severity::Warning);
}

#[test]
fn a_failover_is_told_without_flicker() {
    let symptoms_over_time = symptoms_over_time("rate=20;@10=crash:b1;@30=start:b1", 45);
    let changes = symptoms_over_time.len();
    assert!(
        symptoms_over_time.contains(&Some(RecordsWait)) && changes <= 7,
        "{symptoms_over_time:?}"
    );
    assert_eq!((symptoms_over_time[0], symptoms_over_time[changes - 1]), (None, None));
}

#[test]
fn a_copy_that_cannot_be_written_is_named_all_the_time() {
    let mut run = open("rate=20;failure.policy=retry-topics;retry.max.message.bytes=100;poison=offset:1:5");
    for tenth in 100..110 {
        let symptoms = at(&mut run, tenth * SECOND / 10);
        let blocked = symptoms.of_kind(PartitionBlocked).expect("P1 is blocked");
        assert!(blocked.sentence.contains("is too large, and blocks P1"), "{blocked:?}");
    }
}

#[test]
fn each_kind_has_its_cause() {
    for (parts, seconds, kind) in [
        ("replication.factor=1;min.insync.replicas=1;@5=stop:b1", 8, NoLeader),
        ("min.insync.replicas=3;@5=stop:b1", 10, Unwritable),
        ("buffer.memory=20000;@5=cut:p:b", 25, SendBlocked),
        (
            "delivery.timeout.ms=3000;request.timeout.ms=1000;@5=cut:p:b",
            12,
            SendsFail,
        ),
        ("failure.policy=stop;@5=failure.percent:100", 9, PartitionBlocked),
        ("@5=crash:c2", 9, ConsumerDown),
        ("@5=stall:c2", 9, ConsumerDown),
        ("@5=stall:c2;@6=stop:c1", 20, GroupStuck),
        ("@5=stop:c1;@5=stop:c2;@5=stop:c3", 15, NoOwner),
        ("@5=crash:b1;@5=crash:b2", 15, NoController),
        ("acks=1;@5=cut:b1:b2,b3;@8=crash:b1", 22, RecordsLost),
        ("@5=impair:p:b:400:0", 15, SlowWrites),
    ] {
        let symptoms = at(&mut open(&format!("rate=20;{parts}")), seconds * SECOND);
        assert!(symptoms.of_kind(kind).is_some(), "{parts}: {symptoms:#?}");
    }
}

#[test]
fn the_symptoms_of_a_moment_do_not_depend_on_the_way_to_it() {
    let parts = "rate=2000;processing.ms=1;@12=cut:b1:all;@14=crash:c3";
    let moment = 21_234_567;
    let straight = at(&mut open(parts), moment);
    assert!(straight.iter().count() > 3, "{straight:#?}");
    let mut run = open(parts);
    run.keep_keyframes(60 * SECOND, 1);
    for step in 1..400 {
        at(&mut run, step * 77_777);
    }
    run.jump_to_keyframe(moment);
    assert!((1..=moment).contains(&run.now()), "it is at a keyframe");
    assert_eq!(at(&mut run, moment), straight);
}

#[test]
fn symptoms_of_one_kind_are_summed_up() {
    let symptoms = at(&mut open("rate=100;processing.ms=500"), 10 * SECOND);
    let records: u64 = symptoms.iter().map(|symptom| symptom.size).sum();
    let sentence = format!("3 partitions fall behind: {records} records wait");
    assert_eq!(symptoms.summed_up(symptoms.worst().unwrap()), sentence);
    assert_eq!(symptoms.description(), Some(format!("Problem: {sentence}.")));
}
