//! The report of `partitura run` names all that was lost or has died, and nothing else.

use crate::program::{partitura, success};

/// The report of a file in the repository, with single spaces between its words.
fn report(file: &str, options: &[&str]) -> String {
    let file = format!("{}/../../../{file}.toml", env!("CARGO_MANIFEST_DIR"));
    let output = partitura(&[&["run", &file], options].concat());
    success(&output).split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn a_skipped_or_deleted_record_does_not_wait() {
    let skipped = report(
        "crates/sim/lesson/tests/incidents/lag-without-commits",
        &["--do", "50=crash:c1"],
    );
    assert!(
        skipped.contains("300 never read") && !skipped.contains("still waits"),
        "{skipped}"
    );
    // The oldest record that is left was sent at 25 s, and the run ends at 60 s.
    let with_old_commit = ["--set", "start.consumers.ms=1000", "--do", "10=crash:c1"];
    for options in [&[][..], &with_old_commit] {
        let deleted = report("crates/sim/lesson/tests/incidents/lag-without-deleted-records", options);
        let is_right = deleted.contains("longest wait 34.") || deleted.contains("longest wait 35.");
        assert!(is_right, "{deleted}");
    }
}

#[test]
fn each_incident_has_its_line() {
    for (incident, line) in [
        ("aborted-records-are-processed", "! aborted, but processed 48 records"),
        ("loop-has-failed-commits", "threw CommitFailedException"),
        ("loop-has-failed-commits", "! poll timeouts"),
        (
            "dead-letter-after-growth",
            "note: events-dlq has 2 partitions, but events has 4",
        ),
        (
            "outbox-events-lost",
            "! acknowledged and lost 13 records 13 in partition 0",
        ),
        ("outbox-events-lost", "! only in the database 13 rows"),
        (
            "retention-outruns-mirror",
            "only in east 0 records ! never mirrored 294 records",
        ),
        ("retention-passes-stopped-group", "! deleted unread"),
        (
            "record-ends-each-instance",
            "c2 it has failed at in-0@30; it is still down",
        ),
        ("outbox-row-too-large", "connect its task has failed"),
        ("deleted-files-still-fill-disk", "its disk is full"),
        ("rekeyed-backlog-is-late", "! dropped as late"),
        ("rollout-waits-for-one-slow-member", "! longest wait 100"),
        ("rollout-waits-for-one-slow-member", "! without an owner 89."),
        ("rollout-waits-for-one-slow-member", "! rebalances"),
        ("kafka-go-one-a-second", "! send() blocked"),
        ("kafkajs-long-handler", "note: Not played: the real kafkajs"),
        ("kafkajs-long-handler", "note: readers can never commit"),
        ("assignor-changed-in-a-rollout", "INCONSISTENT_GROUP_PROTOCOL"),
    ] {
        let text = report(&format!("crates/sim/lesson/tests/incidents/{incident}"), &[]);
        assert!(text.contains(line), "{incident} lacks {line:?}: {text}");
    }
}

#[test]
fn a_group_that_is_behind_or_stands_still_is_named() {
    let file = "crates/sim/lesson/tests/incidents/workers-behind-one-consumer";
    assert!(!report(file, &[]).contains('!'));
    let slow = report(file, &["--set", "workers=1"]);
    assert!(slow.contains("! lag grows 1 partition partition 0 gets"), "{slow}");
    for standstill in ["20=stall:c1", "20=stop:c1", "20=downstream:down", "0=consumers:0"] {
        let text = report(file, &["--do", standstill, "--do", "25=rate:0"]);
        assert!(
            text.contains("! longest wait") && text.contains("still waits in partition 0"),
            "{standstill}: {text}"
        );
    }
}

#[test]
fn events_on_their_way_are_no_problem() {
    let text = report(
        "crates/sim/lesson/tests/incidents/outbox-events-lost",
        &["--until", "30s"],
    );
    assert!(text.contains("from applications") && !text.contains('!'), "{text}");
}

#[test]
fn the_records_of_a_deleted_topic_are_not_lost() {
    let options = ["--until", "12s", "--do", "10=delete-topic:o"];
    let text = report("crates/sim/lesson/tests/incidents/outbox-events-lost", &options);
    assert!(text.contains("acknowledged and lost 0 records"), "{text}");
    assert!(text.contains("! deleted the topic"), "{text}");
}

#[test]
fn the_part_of_west_is_about_the_topic_in_west() {
    let text = report("scenarios/region-fails", &[]);
    let (_, west) = text.split_once("== topic west.orders ==").unwrap();
    assert!(
        !west.contains("records produced 0") && !west.contains("consumed 0"),
        "{west}"
    );
    assert!(west.contains("could not be written 0 s"), "{west}");
}
