//! Lags and losses, as the report and the metrics count them.

use crate::cases::{partitura, run};
use crate::program::{partitura as command, successful_json};
use serde_json::{Value, json};

fn run_link(settings: &str) -> Value {
    successful_json(&command(&[
        "run",
        "--json",
        &format!("#v1;scenario=empty-cluster;{settings}"),
    ]))
}

#[test]
fn each_case_meets_its_checkpoints() {
    for case in [
        "falling-lag-grows",
        "lag-alert-resolves-in-an-outage",
        "markers-wait-as-records",
        "no-lag-never-drains",
    ] {
        let (status, text) = partitura("check", &format!("{case}.toml"), &[]);
        assert_eq!(status, 0, "{text}");
    }
}

#[test]
fn aborted_records_do_not_make_a_falling_lag_grow() {
    let report = run("falling-lag-grows.toml", &["--until", "60s"]);
    assert_eq!(report["groups"][0]["waits"]["growing"], json!([]));
    assert_eq!(report["observables"]["lag_shrinks"], 1);
}

#[test]
fn a_partition_without_a_leader_has_no_offsets_but_keeps_its_lag() {
    let partition = &run("lag-alert-resolves-in-an-outage.toml", &["--until", "23s"])["partitions"][0];
    assert_eq!([&partition["log_end"], &partition["high_watermark"]], [&Value::Null; 2]);
    assert!(partition["lag"].as_u64() > Some(1_400), "{partition}");
}

#[test]
fn the_groups_of_retry_topics_have_no_lag_in_the_main_topic() {
    let report = run_link("rate=100;alerts=on;alert.lag.records=500;failure.policy=retry-topics;at=60");
    assert_eq!(report["observables"]["alerts"], 0);
}

#[test]
fn a_trend_holds_at_a_constant_load() {
    // The consumer does 125 records a second, and gets a random half of the rate.
    for (rate, trend) in [(200, "lag_shrinks"), (250, "lag_stays"), (300, "lag_grows")] {
        for second in (42..60).step_by(3) {
            let report = run_link(&format!(
                "partitions=2;consumers=2;processing.ms=8;own.keys=a,d;rate=500;at={second};@30=rate:{rate}"
            ));
            assert_eq!(report["observables"][trend], 2, "rate {rate} at {second} s");
        }
    }
}

#[test]
fn a_lag_does_not_grow_while_no_record_arrives() {
    for link in [
        // A restarted broker does not know yet that the transactions which the group has read are complete.
        "one-id-twice;seed=5;at=34;@13=hold-script;@13=live-ledger/rate:220;@13=live-ledger/keys:hot:80;\
         @13=readers/redeploy-consumers:processing.ms%3D8;@28=pause:b3;@29=crash:b1;@31=start:b1",
        // The last leader crashes, and another replica has a high watermark that is higher by three.
        "twelve-instead-of-six;seed=9;at=51;@20.2=hold-script;@20.2=seek:c1:1:594;@20.2=stop:b2;@35.2=stop:b1;@50.2=crash:b3",
    ] {
        let report = successful_json(&command(&["run", "--json", &format!("#v1;scenario={link}")]));
        assert_eq!(report["observables"]["lag_grows"], 0, "{link}");
        assert!(report["observables"]["lag_stays"].as_u64() > Some(0), "{link}");
    }
}

#[test]
fn a_loss_stays_counted_after_its_topic_is_deleted() {
    let lost = |more: &[&str]| {
        let report = successful_json(&command(
            &[&["run", "what-acks-buys", "--json", "--until", "60s"], more].concat(),
        ));
        [report["lost"].clone(), report["groups"][0]["balance"]["lost"].clone()]
    };
    assert_eq!(lost(&[])[0], 3);
    assert_eq!(lost(&["--do", "59=delete-topic:orders"]), lost(&[]));
}

#[test]
fn the_records_of_the_only_replica_are_lost_with_its_disk() {
    let run = "min.insync.replicas=1;replication.factor=1;partitions=1;replica.assignment=3;rate=10;@10=rate:0;@12=lose-disk:b3";
    for more in ["at=13", "at=13;@12.5=delete-topic:events"] {
        let report = run_link(&format!("{run};{more}"));
        assert!(report["lost"].as_u64() > Some(50), "{more}: {}", report["lost"]);
        assert_eq!(report["lost"], report["observables"]["acknowledged"], "{more}");
    }
}

#[test]
fn the_producer_decides_whether_a_record_was_aborted() {
    let report = run("unclean-election-shows-aborted.toml", &[]);
    assert_eq!(report["observables"]["aborted_processed"], 1);
    let (_, text) = partitura("run", "unclean-election-shows-aborted.toml", &[]);
    assert!(text.contains("aborted, but processed"), "{text}");
}

#[test]
fn a_redrive_ends_although_its_dead_letters_are_truncated() {
    assert_eq!(
        run("redrive-of-truncated-dead-letters.toml", &["--until", "35s"])["is_redriving"],
        false
    );
}

#[test]
fn a_quota_that_makes_the_brokers_measure_has_an_effect() {
    let without_effect = |until| {
        partitura("run", "other-quota-has-an-effect.toml", &["--until", until])
            .1
            .contains("without effect")
    };
    assert_eq!([without_effect("10s"), without_effect("200s")], [true, false]);
}
