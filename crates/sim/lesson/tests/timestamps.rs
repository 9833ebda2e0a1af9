//! Producers with wrong clocks.

use crate::fixtures::scenario;
use partitura_engine::base::SECOND;
use partitura_engine::log::millis_since_1970;
use partitura_harness::{TestSetup, group_metric, metrics};
use partitura_lesson::Scenario;

fn with_clock(clock: &str) -> TestSetup {
    scenario("clicks-per-minute").settings(&[("producer.clock", clock), ("clicks/rate", "5")])
}

#[test]
fn a_broker_refuses_only_clocks_that_are_more_than_an_hour_ahead() {
    for (clock, is_refused) in [
        ("right", false),
        ("seconds", false),
        ("behind:864000000", false),
        ("ahead:3599000", false),
        ("ahead:3601000", true),
        ("microseconds", true),
    ] {
        let world = with_clock(clock).play(6 * SECOND);
        let outcomes = ["failed", "acknowledged"].map(|name| group_metric(&world, "per-minute", name) > 0);
        assert_eq!(outcomes, [is_refused, !is_refused], "{clock}");
    }
}

#[test]
fn records_in_seconds_are_from_1970_and_no_search_for_today_finds_them() {
    let world = with_clock("seconds").play(6 * SECOND);
    let topic = world.first();
    let log = topic.leader_of(0).unwrap().log();
    let (_, latest) = log.offset_of_max_timestamp().unwrap();
    assert_eq!(millis_since_1970(latest), 1_797_530_405);
    assert_eq!(log.offset_for_timestamp(0), None);
}

#[test]
fn one_fast_clock_makes_the_records_of_the_other_producer_late() {
    let late = |kind| {
        let world = scenario("clicks-per-minute")
            .set("clicks/producers=2 clicks/keys=uniform producer.clock=right,ahead:600000 clicks/rate=5")
            .settings(&[("message.timestamp.type", kind)])
            .play(20 * SECOND);
        group_metric(&world, "per-minute", "late_records")
    };
    assert!(late("CreateTime") > 20);
    assert_eq!(late("LogAppendTime"), 0);
}

#[test]
fn the_timestamp_of_an_event_is_any_number_that_kafka_takes() {
    let parse = |timestamp: &str| {
        let head = "format = 1\nid = 'x'\ntitle = 'X'\nsummary = 'X.'\nuntil = 9\n[script]\n";
        Scenario::parse(&format!(
            "{head}events = [{{ at = 5, key = 'a', value = 'b', timestamp = {timestamp} }}]"
        ))
    };
    assert!(parse("-1").unwrap_err().to_string().contains("timestamp"));
    for (timestamp, failed) in [("0", 0), ("9223372036854775807", 1)] {
        let world = TestSetup::from(parse(timestamp).unwrap().setup).play(9 * SECOND);
        assert_eq!(metrics(&world, ["sent", "failed"]), [1, failed]);
    }
}
