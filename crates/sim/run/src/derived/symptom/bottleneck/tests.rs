use super::BottleneckCause::*;
use super::*;
use crate::Run;
use crate::tests::open_link;

fn played(parts: &str, seconds: u64) -> Run {
    let mut run = open_link(&format!("empty-cluster;{parts}"));
    assert!(run.advance_to(seconds * 1_000_000, || true));
    run
}

fn found(parts: &str, seconds: u64) -> Option<Bottleneck> {
    Bottleneck::from_focus(played(parts, seconds).focus())
}

#[test]
fn each_cause_is_named_with_its_metrics() {
    for (parts, cause, expected) in [
        (
            "rate=100;keys=hot:60;processing.ms=40",
            HotKey,
            "anna sends * to a consumer that handles 25",
        ),
        (
            "rate=100;processing.ms=40;@7=keys:hot:60;partitions=6;consumers=6",
            HotKey,
            "anna sends *25",
        ),
        (
            "rate=120;processing.ms=33;consumers=6",
            TooFewPartitions,
            "P*handles 30, and only 3 of 6 consumers can have a partition",
        ),
        (
            "rate=60;processing.ms=25;consumers=1",
            TooFewConsumers,
            "* a second arrive, and 1 consumer can handle 40",
        ),
        (
            "rate=90;processing.ms=20;consumers=2",
            TooFewConsumers,
            "consumer * from 2 partitions, and handles 50",
        ),
        ("rate=60;sink.lock.ms=50", Lock, "* a lock in the database admits 20"),
        ("rate=20;poison=offset:1:5", Blocked, "a failing record blocks P1*"),
        (
            "rate=20;poison=offset:1:5;failure.policy=in-place;retry.delays.ms=1;dead.letter.max.message.bytes=200",
            RetryWrite,
            "a failed record cannot leave P1: MESSAGE_TOO_LARGE*",
        ),
        (
            "rate=60;failure.percent=20;failure.policy=in-place;retry.delays.ms=500",
            Retries,
            "P* between its retries",
        ),
        (
            "rate=200;broker.records.per.second=100",
            Brokers,
            "broker * % of what it can store",
        ),
        (
            "rate=20;@5=stall:c2",
            NoConsumer,
            "consumer 2 hangs, and P* waits for it",
        ),
        ("rate=20;consumers=0", NoConsumer, "no consumer reads P*"),
        ("rate=200;processing.ms=40;@5=rate:6", CatchingUp, "* fewer each second"),
    ] {
        let bottleneck = found(parts, 12).unwrap_or_else(|| panic!("{parts}: it keeps up"));
        let (start, end) = expected.split_once('*').unwrap();
        let sentence = &bottleneck.sentence;
        assert_eq!(bottleneck.cause, cause, "{parts}: {sentence}");
        assert!(
            sentence.starts_with(start) && sentence.ends_with(end),
            "{parts}: {sentence}"
        );
    }
}

#[test]
fn a_group_that_keeps_up_has_no_bottleneck() {
    for parts in [
        "rate=0",
        "rate=60;processing.ms=25",
        "rate=80;broker.records.per.second=100",
    ] {
        assert_eq!(found(parts, 12), None, "{parts}");
    }
}

#[test]
fn a_topic_that_an_application_writes_has_its_rate() {
    let design = "topic=orders;rate=60;processing.ms=1;more.topics=paid;paid/rate=0;app/output.topic=paid;\
                  more.groups=billing:1:25;billing/group.topics=paid";
    let found = played(design, 12).bottleneck().unwrap();
    assert_eq!(found.cause, TooFewConsumers, "{}", found.sentence);
    let arriving: u32 = found.sentence.split(' ').next().unwrap().parse().unwrap();
    assert!((50..=70).contains(&arriving), "{}", found.sentence);
}
