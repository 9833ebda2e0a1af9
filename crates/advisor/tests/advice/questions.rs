//! *What if*, on the files of the harbour and on clusters at the limits.

use crate::{answer, assert_has, describe, file, plain, play, report, sound};
use partitura_advisor::Report;
use partitura_advisor::question::{Answer, Question, topic_link};
use partitura_run::link::Link;

fn harbour(names: &[&str]) -> Report {
    let texts: Vec<String> = ["group-describe-1.txt", "group-describe-2-after-60s.txt"]
        .iter()
        .chain(names)
        .map(|name| file(&format!("harbour/{name}")))
        .collect();
    report(&texts.iter().map(String::as_str).collect::<Vec<_>>())
}

fn ask(report: &Report, label: &str) -> Answer {
    let all = Question::all(report, report.topic().unwrap());
    let answer = answer(
        report,
        all.iter()
            .find(|question| question.label.starts_with(label))
            .unwrap_or_else(|| panic!("{all:?}")),
    );
    assert!(answer.link.iter().all(|link| Link::parse(link).1.is_empty()));
    answer
}

fn said(report: &Report, label: &str) -> String {
    plain(&ask(report, label).sentences.join(" "))
}

/// The number that follows these words.
fn number_after(text: &str, words: &str) -> f64 {
    let rest = text.split_once(words).unwrap_or_else(|| panic!("{text}")).1;
    let digits: String = rest
        .chars()
        .take_while(|letter| letter.is_ascii_digit() || " .".contains(*letter))
        .collect();
    digits.replace(' ', "").trim_end_matches('.').parse().unwrap()
}

fn offsets(committed: u64, end: u64) -> String {
    let head = "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID";
    format!("{head}\ng t 0 {committed} {end} {} c-1 /192.0.2.1 c", end - committed)
}

#[test]
fn two_readings_give_the_rates_and_the_brokers_settings_the_outage() {
    let report = harbour(&["topics-describe-all.txt", "server.properties"]);
    assert_has(
        &plain(&report.group().unwrap().sentences().join(" ")),
        &["6 000 records come per second, 1 304 of them to partition 17"],
    );
    // Its broker.session.timeout.ms is 18 s.
    assert!((16.0..20.0).contains(&number_after(&said(&report, "Broker 16 fails"), "stop for up to ")));
}

#[test]
fn more_partitions_do_not_help_against_a_hot_key() {
    let report = harbour(&[
        "topics-describe-one.txt",
        "scan-keys.csv",
        "configs-describe.txt",
        "application.yml",
    ]);
    assert_has(
        &plain(&report.about_runs(report.topic().unwrap()).join(" ")),
        &["A quota lets one client write 5 242 880 bytes"],
    );
    let partitions = ask(&report, "48 partitions").instructions.unwrap().to_markdown("");
    let parts = [
        "That hardly helps",
        "instead of 21.7 %, because one key alone has 19.9 %",
        "130 of 240 keys move",
        "cannot be undone",
        "--partitions 48",
    ];
    assert_has(&partitions, &parts);
    // The real lag is 2 365 000, and it grows.
    let lag = number_after(
        plain(&partitions).split_once("After a minute").unwrap().1,
        " instead of ",
    );
    assert!((2_365_000.0..2_500_000.0).contains(&lag), "{partitions}");
}

#[test]
fn a_restart_stops_writes_only_where_each_copy_is_needed() {
    assert_has(
        &said(&report(&[&sound()]), "Restart"),
        &[
            "3 of 3 brokers have restarted",
            "Writes do not stop",
            "No acknowledged record is lost",
        ],
    );
    let needs_all = report(&[&describe("t", "min.insync.replicas=3", &["1,2,3"])]);
    assert!(number_after(&said(&needs_all, "Restart"), "stop for up to ") > 3.0);
}

#[test]
fn of_a_large_topic_the_run_has_the_partitions_with_symptom() {
    let mut partitions = vec!["1,2,3"; 199];
    partitions.push("1,2,3/1,2");
    let report = report(&[&describe("t", "min.insync.replicas=2", &partitions)]);
    assert_has(&said(&report, "Restart"), &["out of sync in 1 partition", "only 128"]);
    assert_has(&play(&report, "Broker 2"), &["Partition 199 takes no write"]);
}

#[test]
fn a_topic_on_more_brokers_than_a_run_has_is_played_in_part() {
    let partitions: Vec<String> = (0..30)
        .map(|first| format!("{first},{},{}", (first + 1) % 30, (first + 2) % 30))
        .collect();
    let report = report(&[&describe(
        "t",
        "min.insync.replicas=3",
        &partitions.iter().map(String::as_str).collect::<Vec<_>>(),
    )]);
    assert_has(
        &play(&report, "Broker 20"),
        &["Partitions 18, 19 and 20 take no write", "The run has only"],
    );
}

#[test]
fn a_group_that_commits_nothing_is_broken_and_is_played_without_consumers() {
    let report = report(&[&sound(), &offsets(5, 100), &offsets(5, 6_100)]);
    assert!(report.now.is_broken());
    assert_has(
        &report.now.findings[0].text,
        &["shows no progress in t", "the lag grows by 100 per second"],
    );
    let (link, _) = Link::parse(&topic_link(&report, "t").unwrap());
    assert_eq!(link.lesson().setup.groups[0].consumers, 0);
}

#[test]
fn a_group_is_stuck_only_if_records_wait_long_enough_for_a_commit() {
    let is_broken = |texts: &[&str]| report(texts).now.is_broken();
    assert!(is_broken(&[&offsets(5, 9_000), &offsets(5, 9_001)]));
    assert!(!is_broken(&[
        &offsets(5, 9_000),
        &format!("$ sleep 2\n{}", offsets(5, 9_100))
    ]));
    assert!(!is_broken(&[&offsets(5, 6), &offsets(5, 7)]));
}

#[test]
fn a_group_without_members_can_read() {
    let [first, second] =
        [offsets(10, 900), offsets(60_000, 60_900)].map(|text| text.replace("c-1 /192.0.2.1 c", "- - -"));
    let report = report(&[&sound(), &first, &second]);
    let said = report.groups[0].sentences().join(" ");
    assert!(
        report.groups[0].reads() && said.contains("but it commits") && !said.contains("commits nothing"),
        "{said}"
    );
}

#[test]
fn a_slow_database_makes_the_lag_grow_by_what_it_cannot_take() {
    // 100 records come per second, and one consumer gets through 20.
    let report = report(&[&sound(), &offsets(0, 0), &offsets(6_000, 6_000)]);
    assert!((4_500.0..6_000.0).contains(&number_after(&said(&report, "The database is slow"), "the lag is ")));
}

#[test]
fn values_at_the_edge_can_be_played() {
    let consumer = "group.id=g\nsession.timeout.ms=4000\nmax.poll.interval.ms=2147483647\nfetch.min.bytes=0";
    let report = report(&[&sound(), &file("pastes/librdkafka.properties"), consumer]);
    assert_has(
        &said(&report, "Broker 1 fails"),
        &["stop for up to", "Records that fail"],
    );
}

#[test]
fn the_compose_file_is_read_back_as_the_same_cluster() {
    let first = harbour(&["topics-describe-one.txt", "server.properties"]);
    let again = report(&[&partitura_advisor::compose_file(&first, first.topic().unwrap())]);
    assert_eq!(again.state.brokers.ids, first.state.brokers.ids);
    assert_eq!(
        again.cluster.brokers.settings.value("broker.session.timeout.ms"),
        Some("18000")
    );
    assert_eq!(again.about_topics().next(), first.about_topics().next());
}
