//! The data of the view *Log* in runs of the built-in lessons.

use super::*;
use crate::drawing::tests::drawing;
use crate::playing::{WIDE, open_step, scenario};
use crate::views::log::files::rows;
use crate::views::log::strip::{COLUMNS, ColumnContent, StripColumn};
use crate::views::log::writers::writers;
use partitura_engine::setup::Setting;
use partitura_lesson::ViewId;
use partitura_run::{Plan, Run};

fn run(id: &str, settings: &[(&str, &str)]) -> Run {
    let mut plan = Plan::new(scenario(id));
    for (name, value) in settings {
        plan.set(Setting::named(name).unwrap(), value).unwrap();
    }
    Run::open(plan).unwrap()
}

fn at(run: &mut Run, ms: u64, opened: Option<u8>) -> LogScene {
    run.advance_to(ms * 1_000, || true);
    let focus = run.focus();
    let opened = opened
        .zip(focus.topic_id())
        .map(|(broker, topic)| (topic.partition_at(0), BrokerId(broker)));
    LogScene::from_world(
        focus,
        &Palette::new(focus.dictionary(), focus.known_keys()),
        &Highlights::default(),
        &Symptoms::from_run(run),
        opened,
    )
}

/// A strip as text: each frame with its state and its columns.
fn drawn(replica: &ReplicaLog) -> String {
    let symbol = |column: &StripColumn| match &column.content {
        ColumnContent::Record {
            key,
            is_tombstone: true,
            ..
        } => key.letters.to_lowercase(),
        ColumnContent::Record { key, .. } => key.letters.clone(),
        ColumnContent::Marker { commit } => if *commit { "✓" } else { "✕" }.to_owned(),
        ColumnContent::Gap | ColumnContent::Deleted => "_".to_owned(),
        ColumnContent::More => "…".to_owned(),
        ColumnContent::Nothing => String::new(),
    };
    let frames = replica
        .strip
        .frames
        .iter()
        .zip(&replica.states)
        .map(|(frame, (_, state))| {
            format!(
                "[{state}: {}]",
                replica.strip.columns[frame.columns.clone()]
                    .iter()
                    .map(symbol)
                    .collect::<String>()
            )
        });
    frames.collect()
}

#[test]
fn of_many_partitions_the_worst_comes_first() {
    let mut run = run("hot-partition", &[("partitions", "24")]);
    let scene = at(&mut run, 12_000, None);
    let topic = &scene.topics[0];
    let hot = partitura_engine::base::murmur2::partition_of("book", 24);
    assert!(hot >= 8);
    assert_eq!((topic.replicas[0].id.0.index, topic.hidden), (hot, 16));
}

#[test]
fn a_record_has_its_value() {
    let scene = at(&mut run("user-profiles", &[]), 4_500, None);
    let value = |column: &StripColumn| match &column.content {
        ColumnContent::Record { value, .. } => value.clone(),
        _ => None,
    };
    let values: Vec<String> = scene.topics[0].replicas[0]
        .strip
        .columns
        .iter()
        .filter_map(value)
        .collect();
    assert_eq!(values, ["Rome", "Oslo", "Paris"]);
}

#[test]
fn a_segment_says_when_it_goes() {
    let mut run = run("retention", &[]);
    let scene = at(&mut run, 12_500, None);
    assert_eq!(
        scene.topics[0].policy,
        "A segment is deleted 10 s after its youngest record."
    );
    assert_eq!(
        drawn(&scene.topics[0].replicas[0]),
        "[4 s left: BLBP][8 s left: LBBB][active: LB]"
    );
    let replica = &at(&mut run, 16_500, None).topics[0].replicas[0];
    assert_eq!(replica.next, "In 1 s, retention deletes everything before offset 4.");
    let replica = &at(&mut run, 17_500, None).topics[0].replicas[0];
    assert!(
        drawn(replica).starts_with("[deleted: _][3 s left: LBBB]"),
        "{}",
        drawn(replica)
    );
}

#[test]
fn compaction_leaves_gaps_and_a_tombstone() {
    let mut run = run("user-profiles", &[]);
    let replica = &at(&mut run, 18_000, None).topics[0].replicas[0];
    assert_eq!(drawn(replica), "[dirty: ABACAB][active: C]");
    assert_eq!(replica.next, "100 % dirty: the cleaner starts in 2 s.");
    assert_eq!(
        drawn(&at(&mut run, 33_000, None).topics[0].replicas[0]),
        "[clean: ____A_Cb][active: A]"
    );
}

#[test]
fn an_opened_follower_is_shown_with_its_files() {
    let mut run = run("user-profiles", &[]);
    let scene = at(&mut run, 33_000, Some(3));
    let [down, leader] = &scene.topics[0].replicas[..] else {
        panic!("two copies")
    };
    assert_eq!(
        [&down.broker, &down.role, &leader.broker, &leader.role],
        ["broker 3", "stopped, fenced", "broker 1", "leader"]
    );
    let files = rows(run.world().replica_at(down.id.1, down.id.0).unwrap().log());
    assert_eq!((drawn(down), files.len()), ("[clean: ___CAB][active: C]".to_owned(), 2));
    assert_eq!(files[0][0], "00000000000000000000.log");
}

#[test]
fn the_two_isolation_levels_get_different_records() {
    let scene = at(&mut run("topic-to-topic", &[]), 22_000, None);
    let replica = &scene.topics[1].replicas[0];
    assert_eq!(drawn(replica), "[active: B✓L✕L✓]");
    let brackets: Vec<_> = replica
        .brackets
        .iter()
        .map(|one| (one.columns.clone(), one.outcome.label()))
        .collect();
    assert_eq!(brackets, [(0..2, "committed"), (2..4, "aborted"), (4..6, "committed")]);
    let got: Vec<_> = replica
        .readers
        .iter()
        .map(|one| {
            (
                one.level,
                &one.got[..],
                one.counts.iter().map(|count| (&*count.label, count.fault)).collect(),
            )
        })
        .collect();
    assert_eq!(
        got,
        [
            ("read_committed", &[0, 4][..], vec![]),
            (
                "read_uncommitted",
                &[0, 2, 4][..],
                vec![("1 processed twice", Some(partitura_lesson::IntendedSymptom::Repeated))]
            )
        ]
    );
    let again = &scene.topics[0].replicas[0].readers[0].counts[0];
    assert_eq!((&*again.label, again.fault), ("1 processed again after an abort", None));
}

#[test]
fn exactly_once_kafka_streams_gets_no_aborted_record() {
    let mut plan = Plan::new(scenario("topic-to-topic"));
    plan.set(Setting::STREAM_OPERATION.of("dashboard"), "count").unwrap();
    plan.set(Setting::PROCESSING_GUARANTEE.of("dashboard"), "exactly_once_v2")
        .unwrap();
    let scene = at(&mut Run::open(plan).unwrap(), 22_000, None);
    let dashboard = &scene.topics[1].replicas[0].readers[1];
    assert_eq!((dashboard.level, &dashboard.got[..]), ("read_committed", &[0, 4][..]));
}

#[test]
fn an_application_and_its_transactional_id_are_one_writer() {
    let mut run = run("topic-to-topic", &[]);
    run.advance_to(20_000_000, || true);
    let [writer] = &writers(run.focus())[..] else {
        panic!("one writer")
    };
    assert!(
        writer
            .description
            .contains("reads orders and writes invoices, in transactions. The transactional id billing-c1")
    );
}

#[test]
fn an_open_transaction_lies_over_the_later_ones() {
    let mut run = run("open-transaction", &[]);
    let scene = at(&mut run, 16_000, None);
    let replica = &scene.topics[1].replicas[0];
    let brackets: Vec<_> = replica
        .brackets
        .iter()
        .map(|one| (one.columns.clone(), one.level))
        .collect();
    assert_eq!(brackets, [(0..2, 0), (2..7, 0), (3..5, 1), (5..7, 1)]);
    assert_eq!(replica.lines, [Some(2), None]);
    let open = writers(run.focus())
        .into_iter()
        .find(|one| one.process.is_none())
        .unwrap();
    let end = "Open in fares-0, the group's offsets. It times out in 55 s. Its producer is gone.";
    assert!(open.description.ends_with(end), "{}", open.description);
}

#[test]
fn a_partition_without_its_marker_says_so() {
    let scene = at(&mut run("transfer", &[]), 21_000, None);
    let copies = scene.topics[0].replicas.iter();
    let states: Vec<_> = copies
        .map(|replica| (replica.brackets[1].outcome.label(), replica.is_in_transaction))
        .collect();
    assert_eq!(states, [("committed", false), ("waits for its marker", true)]);
}

#[test]
fn a_long_log_fits_into_its_strip_and_no_offset_is_left_out() {
    for policy in ["delete", "compact", "compact,delete"] {
        let settings = [
            ("cleanup.policy", policy),
            ("segment.ms", "700"),
            ("retention.ms", "9000"),
            ("log.initial.task.delay.ms", "0"),
            ("log.retention.check.interval.ms", "1000"),
            ("log.cleaner.backoff.ms", "3000"),
            ("transactional.id", "match"),
            ("transaction.abort.percent", "30"),
        ];
        let mut run = run("broker-dies", &settings);
        for ms in (0..30_000).step_by(370) {
            for replica in at(&mut run, ms, Some(3))
                .topics
                .iter()
                .flat_map(|topic| &topic.replicas)
            {
                let columns = &replica.strip.columns;
                assert!(columns.len() <= COLUMNS, "{policy} at {ms}: {}", drawn(replica));
                let end = columns.iter().fold(0, |next, column| {
                    assert_eq!(column.offsets.start, next, "{policy} at {ms}: {}", drawn(replica));
                    column.offsets.end.0
                });
                assert_eq!(
                    end,
                    run.world()
                        .replica_at(replica.id.1, replica.id.0)
                        .unwrap()
                        .log()
                        .end()
                        .0
                );
            }
        }
    }
}

#[test]
fn the_retention_of_a_topic_is_not_rounded() {
    for (ms, expected) in [
        ("100", "100 ms"),
        ("150000", "150 s"),
        ("176400000", "49 h"),
        ("604800000", "7 days"),
    ] {
        let scene = at(&mut run("retention", &[("retention.ms", ms)]), 1_000, None);
        assert_eq!(
            scene.topics[0].policy,
            format!("A segment is deleted {expected} after its youngest record.")
        );
    }
}

#[test]
fn with_bytes_a_compressed_batch_is_narrower() {
    let bytes = ShownDetails::Chosen(partitura_lesson::Details::NONE.with(Detail::Bytes));
    let scene = at(&mut run("compression", &[]), 11_000, None).with_details(bytes);
    let last = |topic: usize| *scene.topics[topic].replicas[0].widths.last().unwrap();
    assert!(last(0) > 0.9 && last(1) > last(0), "a single record grows a little");
    assert!((0.1..0.17).contains(&last(2)), "a seventh, not {}", last(2));
    assert!(scene.without_answers().topics[2].replicas[0].widths.is_empty());
}

#[test]
fn segments_and_bytes_are_left_out_unless_the_step_draws_them() {
    let scene = at(&mut run("compression", &[]), 11_000, None);
    let plain = scene
        .clone()
        .with_details(ShownDetails::Chosen(partitura_lesson::Details::NONE));
    let replica = &plain.topics[0].replicas[0];
    assert!(
        !plain.has_segments && replica.size.is_empty() && replica.last_batch.is_empty() && replica.widths.is_empty()
    );
    let free = scene.with_details(ShownDetails::Free);
    assert!(free.has_segments && free.topics[0].replicas[0].size.ends_with("kB"));
}

#[test]
fn the_lag_of_a_group_is_left_out_unless_the_step_draws_it_and_does_not_ask() {
    let scene = at(&mut run("topic-to-topic", &[]), 30_000, None);
    let metrics = |scene: LogScene| scene.topics[1].replicas[0].readers[0].status();
    let drawing = |details| scene.clone().with_details(ShownDetails::Chosen(details));
    let lag = partitura_lesson::Details::NONE.with(Detail::Lag);
    assert_eq!(metrics(drawing(lag)), "committed offset 7 · lag 1");
    assert_eq!(metrics(drawing(lag).without_answers()), "");
    assert_eq!(metrics(drawing(partitura_lesson::Details::NONE)), "");
}

#[test]
fn bars_show_the_time_that_timestamps_leave() {
    use crate::views::log::lifetimes::Beyond;
    let mut run = run("wrong-clocks", &[]);
    let mut bars = |ms| {
        let scene = at(&mut run, ms, None);
        let bars = scene.topics[0].replicas[0].lifetimes.iter().flatten();
        bars.map(|bar| {
            (
                (bar.left * 10.0).round() as u8,
                bar.beyond,
                bar.label.clone(),
                bar.is_replaced,
            )
        })
        .collect::<Vec<_>>()
    };
    let right = |left| (left, None, String::new(), false);
    assert_eq!(bars(5_200), [right(8), right(9), right(10)]);
    assert_eq!(bars(25_500), [(0, Some(Beyond::Past), "1970".to_owned(), false)]);
    assert_eq!(
        bars(55_000)[..2],
        [(10, Some(Beyond::Future), "+50 min".to_owned(), false), right(0)]
    );
    let replaced = |left, label: &str| (left, None, label.to_owned(), true);
    assert_eq!(bars(67_200), [replaced(9, ""), replaced(10, "1970")]);
}

#[test]
fn compaction_does_not_change_the_newest_record_of_a_key() {
    let said = |step: usize| {
        let until_us = open_step("user-profiles", step, 0).step().unwrap().until_us();
        let picture = drawing(&open_step("user-profiles", step, until_us - 1), ViewId::Log, WIDE);
        picture.hotspot("latest").description.to_lowercase()
    };
    assert!(said(1).contains("anna at offset 4, ben at offset 5"), "{}", said(1));
    assert!(said(2).contains("anna at offset 4, ben at offset 5"), "{}", said(2));
}

#[test]
fn a_skipped_record_counts_as_processed_only_after_the_replay() {
    let mut run = run("rewind-the-group", &[]);
    for (at_ms, processed, skipped) in [(20_000, 4, 2), (48_000, 6, 0)] {
        let scene = at(&mut run, at_ms, None);
        let reader = &scene.topics[0].replicas[0].readers[0];
        assert_eq!((reader.got.len(), reader.skipped.len()), (processed, skipped));
    }
}
