//! Why a group lags, and which remedy helps.

use crate::{assert_has, describe, file, plain, report, sound};
use partitura_advisor::Report;
use partitura_advisor::diagnosis::{Cause, Diagnosis, Health, RootCause};
use partitura_advisor::remedy::{Advice, Effect};
use partitura_lesson::ViewId;
use partitura_run::link::Link;
use partitura_run::trial::Trial;

/// A partition: its owner or `-`, its committed offset, and its end.
type Row = (&'static str, u64, u64);
/// A partition in two readings: its owner, its first lag, and what is written and committed per second.
type Flow = (&'static str, u64, u64, u64);

fn table(group: &str, topic: &str, rows: &[Row]) -> String {
    let mut text = "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\n".to_owned();
    for (index, (owner, committed, end)) in rows.iter().enumerate() {
        let owner = match *owner {
            "-" => "- - -".to_owned(),
            owner => format!("{owner} /192.0.2.1 c"),
        };
        text += &format!(
            "{group} {topic} {index} {committed} {end} {} {owner}\n",
            end - committed
        );
    }
    text
}

fn once(rows: &[Row]) -> Report {
    report(&[&table("g", "t", rows)])
}

fn readings(group: &str, seconds: u64, flows: &[Flow]) -> String {
    let after = |seconds: u64| {
        let row = |(owner, lag, written, committed): &Flow| {
            (*owner, 500_000 + seconds * committed, 500_000 + lag + seconds * written)
        };
        table(group, "t", &flows.iter().map(row).collect::<Vec<_>>())
    };
    format!("{}$ sleep {seconds}\n{}", after(0), after(seconds))
}

fn twice(flows: &[Flow]) -> Report {
    report(&[&readings("g", 60, flows)])
}

/// The causes that set the exit status.
fn causes(report: &Report) -> Vec<Cause> {
    assert_eq!(report.now.is_unhealthy(), report.problems().next().is_some());
    report.problems().map(|diagnosis| diagnosis.cause).collect()
}

fn said(report: &Report) -> String {
    let texts = report
        .now
        .diagnoses
        .iter()
        .map(|one| format!("{} {} ", one.text, one.doubt));
    plain(&texts.collect::<String>())
}

pub(crate) fn advice(report: &Report) -> Vec<Advice> {
    let advise = |diagnosis| report.advise(diagnosis, |trials| trials.iter().map(Trial::play).collect());
    let all: Vec<Advice> = report.simulated_problems().into_iter().map(advise).collect();
    for advice in &all {
        let present = advice.link.as_ref().unwrap_or_else(|| panic!("{}", advice.summary));
        let links = advice
            .remedies
            .iter()
            .flat_map(|remedy| &remedy.runs)
            .map(|run| &run.link);
        let view_id = advice.diagnosis.group.as_ref().map(|_| ViewId::Flow);
        for (link, problems) in links.chain([present]).map(|link| Link::parse(link)) {
            assert!(problems.is_empty() && link.view_id == view_id);
        }
    }
    all
}

/// The remedies that help against the first diagnosis, in each of its cases.
fn helping(report: &Report) -> Vec<Vec<String>> {
    let remedies = advice(report).remove(0).remedies;
    let in_case = |case: usize| {
        let helping = remedies
            .iter()
            .filter(|remedy| remedy.runs[case].effect == Effect::Helps);
        let mut labels: Vec<String> = helping.map(|remedy| remedy.label.clone()).collect();
        labels.sort_unstable();
        labels
    };
    (0..remedies[0].runs.len()).map(in_case).collect()
}

#[test]
fn a_group_that_is_too_slow_needs_partitions_for_more_consumers() {
    let report = report(&[&file("pastes/lag-grows-everywhere.txt")]);
    assert_eq!(causes(&report), [Cause::TooSlow]);
    assert_has(
        &said(&report),
        &[
            "gets 150",
            "processes 80",
            "both partitions",
            "by 140 per second in all",
            "No partition is hot",
        ],
    );
    assert_eq!(
        helping(&report),
        [[
            "4 workers in each consumer",
            "8 partitions and 8 consumers",
            "batches of up to 100 records",
            "work that is 4 times as fast"
        ]]
    );
}

#[test]
fn end_offsets_show_a_hot_partition_and_its_remedy_depends_on_the_keys() {
    let report = report(&[&file("pastes/hot-partition-in-offsets.txt")]);
    assert_eq!(causes(&report), [Cause::HotPartition]);
    assert_has(
        &said(&report),
        &[
            "partition 0",
            "94 %",
            "one hot key, or many keys",
            "Paste the topic's keys",
        ],
    );
    let [one_key, many_keys] = helping(&report).try_into().unwrap();
    assert_eq!(
        one_key,
        [
            "a compound key",
            "a salt",
            "batches of up to 100 records",
            "work that is 2 times as fast"
        ]
    );
    assert_eq!(
        many_keys[..2],
        ["2 workers in each consumer", "8 partitions and 4 consumers"]
    );
}

#[test]
fn pasted_keys_say_that_it_is_one_key() {
    let texts = [
        "group-describe-1.txt",
        "group-describe-2-after-60s.txt",
        "scan-keys.csv",
    ];
    let texts = texts.map(|name| file(&format!("harbour/{name}")));
    let report = report(&texts.each_ref().map(String::as_str));
    assert_eq!(causes(&report), [Cause::HotPartition]);
    assert_has(
        &said(&report),
        &["Partition 17", "1 304 per second", "only 999", "grows by 744"],
    );
    let [remedies] = helping(&report).try_into().unwrap();
    let helps = |word| remedies.iter().any(|remedy| remedy.contains(word));
    assert!(
        helps("salt") && !helps("workers") && !helps("partitions"),
        "{remedies:?}"
    );
}

#[test]
fn a_preferred_election_gives_the_leaders_back() {
    let report = report(&[&file("pastes/one-broker-leads-all.txt")]);
    assert_eq!(causes(&report), [Cause::UnevenLeaders]);
    assert_has(
        &said(&report),
        &[
            "Broker 1 leads all 6",
            "4 partitions are not with their preferred leader",
        ],
    );
    assert!(report.now.findings.iter().all(|finding| finding.health != Health::Well));
    let [remedy] = advice(&report).remove(0).remedies.try_into().unwrap();
    assert_has(&remedy.runs[0].text, &["It helps", "2 of 6 partitions instead of 6"]);
    assert_has(&remedy.command.unwrap(), &["--election-type PREFERRED"]);
}

#[test]
fn an_election_does_not_help_if_one_broker_is_preferred_everywhere() {
    let report = report(&[&describe("t", "min.insync.replicas=2", &["1,2,3"; 6])]);
    assert_eq!(
        helping(&report),
        [["a new order of the replicas, and then a preferred election"]]
    );
}

#[test]
fn the_leaders_of_small_topics_add_up() {
    let replicas = ["1,2,3", "2,3,1/1,2,3", "3,1,2/1,2,3"];
    let topics = ["a", "b", "c"]
        .iter()
        .zip(replicas)
        .map(|(name, own)| describe(name, "", &[own]));
    assert_eq!(
        helping(&report(&[&topics.collect::<String>()])),
        [["a preferred election"]]
    );
}

#[test]
fn leaders_are_uneven_only_if_others_could_lead() {
    let of = |partitions: &[&str]| report(&[&describe("t", "", partitions)]).problems().count();
    assert_eq!(of(&["1,2,3", "2,3,1", "3,1,2/1,2,3"]), 1);
    assert_eq!(of(&["1,2,3", "2,3,1", "3,1,2/1,2"]), 0);
    assert_eq!(
        [of(&["1"; 6]), of(&["1,2/1", "2,1/1", "1,2/1"]), of(&["1,2", "1,2"])],
        [0; 3]
    );
    assert!(causes(&report(&[&sound()])).is_empty());
}

#[test]
fn more_consumers_help_while_partitions_are_left() {
    let report = twice(&[
        ("a", 900, 50, 40),
        ("a", 900, 50, 40),
        ("b", 900, 50, 40),
        ("b", 900, 50, 40),
    ]);
    assert_eq!(causes(&report), [Cause::TooSlow]);
    assert!(helping(&report)[0].contains(&"4 consumers".to_owned()));
}

#[test]
fn one_member_falls_behind_with_more_partitions_or_with_less_speed() {
    let uneven = twice(&[("a", 900, 50, 40), ("a", 900, 50, 40), ("b", 5, 50, 50)]);
    assert_eq!(causes(&uneven), [Cause::UnevenMembers]);
    assert!(helping(&uneven)[0].contains(&"3 consumers".to_owned()));
    let slow = twice(&[("a", 5, 50, 50), ("b", 900, 50, 10), ("c", 5, 50, 50)]);
    assert_eq!(causes(&slow), [Cause::SlowMember]);
    assert_eq!(helping(&slow), [["making that member as fast as the others"]]);
}

#[test]
fn a_commit_that_stands_is_a_stuck_partition_and_not_a_hot_one() {
    for first_lag in [0, 40_000] {
        let report = twice(&[("a", 5, 50, 50), ("b", first_lag, 50, 0), ("c", 5, 50, 50)]);
        assert_eq!(causes(&report), [Cause::StuckPartition]);
        assert_eq!(report.now.diagnoses[0].partitions, [1]);
        assert_eq!(helping(&report), [["a DLQ for the failing record"]]);
    }
    // Both readings are equal.
    assert_eq!(
        causes(&twice(&[("a", 0, 0, 0), ("b", 500, 0, 0)])),
        [Cause::StuckPartition]
    );
}

#[test]
fn one_reading_says_what_it_cannot_tell() {
    let stuck = once(&[("a", 90_000, 90_002), ("b", 40_000, 91_000), ("c", 89_000, 89_000)]);
    assert_eq!(causes(&stuck), [Cause::StuckPartition]);
    assert_has(
        &said(&stuck),
        &["Partition 1 of t may be stuck", "One reading does not tell"],
    );
    let hot = once(&[("a", 700_000, 800_000), ("b", 200_000, 200_000)]);
    assert_eq!(causes(&hot), [Cause::HotPartition]);
    let behind = once(&[("a", 50_000, 70_000), ("b", 60_000, 80_000)]);
    assert_eq!(causes(&behind), [Cause::UnexplainedLag]);
    assert_has(
        &advice(&behind)[0].notes.join(" "),
        &["rate is not known", "speed of a consumer is not known"],
    );
}

#[test]
fn a_group_reads_no_more_with_members_or_without() {
    let empty = twice(&[("-", 900, 50, 0), ("-", 900, 50, 0)]);
    assert_has(&said(&empty), &["it has no members", "grows by 100 per second"]);
    assert_eq!(helping(&empty), [["starting 2 consumers"]]);
    let hanging = twice(&[("a", 900, 50, 0), ("b", 900, 50, 0)]);
    assert!(
        advice(&hanging)[0].remedies.is_empty(),
        "further consumers would be idle"
    );
    for report in [empty, hanging, once(&[("-", 10, 900), ("-", 10, 900)])] {
        assert_eq!(causes(&report), [Cause::NotReading]);
    }
}

#[test]
fn idle_consumers_are_named() {
    let report = report(&[&file("pastes/group-idle-members.txt")]);
    assert_eq!(causes(&report), [Cause::IdleConsumers]);
    assert!(advice(&report)[0].remedies.is_empty());
}

#[test]
fn a_group_that_keeps_up_or_catches_up_is_well() {
    let shrinking = twice(&[("a", 9_000, 50, 100), ("b", 9_000, 50, 100)]);
    assert_has(&said(&shrinking), &["catches up", "shrinks by 100 per second", "2 min"]);
    let well = [
        shrinking,
        twice(&[("a", 9_000, 0, 100), ("b", 9_000, 0, 100)]),
        twice(&[("a", 20, 50, 50), ("b", 20, 70, 70)]),
        // Its automatic commits lag by up to 5 s.
        twice(&[("a", 0, 1_000, 920), ("b", 4_000, 1_000, 1_000)]),
        twice(&[("-", 20, 50, 50), ("-", 20, 50, 50)]),
        report(&[&readings("g", 2, &[("a", 50, 50, 0), ("b", 50, 50, 0)])]),
        once(&[("-", 900, 900), ("-", 900, 900)]),
        once(&[("a", 90, 94), ("b", 2, 2), ("c", 3, 3)]),
        // Partitions were added later.
        once(&[("a", 9_000_000, 9_000_004), ("b", 900, 900), ("c", 800, 801)]),
    ];
    for report in well {
        assert!(causes(&report).is_empty(), "{}", said(&report));
    }
}

#[test]
fn older_partitions_are_not_hot() {
    let mut rows = vec![("a", 8_000_000, 9_000_000), ("b", 8_100_000, 9_100_000)];
    rows.extend([("c", 1_000, 1_000); 6]);
    assert!(!causes(&once(&rows)).contains(&Cause::HotPartition));
    assert_has(&said(&once(&rows)), &["added later"]);
}

#[test]
fn each_group_has_its_own_diagnosis() {
    let hot = readings("hot", 60, &[("a", 900, 5, 5), ("b", 900, 200, 90), ("c", 0, 5, 5)]);
    let fast = readings("fast", 60, &[("a", 0, 5, 5), ("b", 0, 200, 200), ("c", 0, 5, 5)]);
    let gone = table("gone", "u", &[("-", 10, 900)]);
    assert_eq!(causes(&report(&[&fast])), [Cause::HotPartition]);
    let report = report(&[&fast, &gone, &hot]);
    let titles: Vec<String> = report.problems().map(Diagnosis::title).collect();
    assert_eq!(
        titles,
        ["A hot partition: hot, t", "A group that shows no progress: gone, u"]
    );
}

#[test]
fn a_large_topic_and_a_quiet_one_can_be_played() {
    let large = twice(&[("a", 90_000, 500, 400), ("b", 90_000, 500, 400)].repeat(100));
    assert!(helping(&large)[0].contains(&"4 consumers".to_owned()));
    let quiet = twice(&[("a", 90, 2, 1)]);
    assert!(helping(&quiet)[0].contains(&"4 partitions and 4 consumers".to_owned()));
}

fn pasted(name: &str) -> Report {
    report(&[&file(&format!("readings/{name}.txt"))])
}

#[test]
fn the_delay_of_a_retry_topic_explains_only_a_lag_of_its_size() {
    let steady = pasted("retry-topic-steady");
    assert_eq!(causes(&steady), []);
    assert_has(&said(&steady), &["a delay of 10 min", "about 10 min of traffic"]);

    let shorter = file("readings/retry-topic-steady.txt").replace("-600000", "-60000");
    assert_eq!(causes(&report(&[&shorter])), [Cause::TooSlow]);
}

#[test]
fn slow_members_with_a_little_more_traffic_are_no_hot_partition() {
    let report = pasted("slow-records-not-hot");
    assert_eq!(causes(&report), [Cause::SlowMember]);
    assert_eq!(
        report.now.diagnoses[0].root_causes,
        [RootCause::SlowMember, RootCause::SlowRecords]
    );
    assert_has(&said(&report), &["by 52 per second"]);

    let [repair] = advice(&report).remove(0).remedies.try_into().unwrap();
    let text = &repair.runs[0].text;
    let growth: u32 = text.split(' ').find_map(|word| word.parse().ok()).unwrap();
    assert!((48..=56).contains(&growth), "{text}");
}

#[test]
fn a_hot_tenant_is_salted_on_the_present_cluster() {
    let advice = advice(&pasted("hot-tenant")).remove(0);
    assert_has(&advice.summary, &["If it is one key", "a compound key; a salt;"]);
    assert_has(
        &advice.summary,
        &[&format!("one key, each of these helps: {}", advice.remedies[0].label)],
    );
}

#[test]
fn a_group_that_never_commits_is_a_problem() {
    let report = pasted("never-commits");
    assert_eq!(causes(&report), [Cause::NoCommits]);
    assert_has(&said(&report), &["1 000 records", "repeats", "skips"]);
}

/// The readings are from a real Java consumer in which nothing fails.
#[test]
fn cold_partitions_behind_a_hot_one_are_not_stuck() {
    let report = pasted("cold-partitions-are-not-stuck");
    assert_eq!(causes(&report), [Cause::HotPartition]);
    assert_has(
        &said(&report),
        &["Partition 0", "Partitions 1 and 2 probably wait behind"],
    );
    assert!(helping(&report)[0].iter().any(|label| label.starts_with("a salt with")));
}

#[test]
fn a_commit_can_move_backwards() {
    let report = pasted("commit-goes-backwards");
    assert_eq!(causes(&report), [Cause::CommitWentBack]);
    assert_eq!(report.groups[0].lag(), Some(96));
    assert_has(&said(&report), &["a reset", "out of order"]);
}

/// The readings are from a real Parallel Consumer, with one unfinished record.
#[test]
fn uncommitted_records_may_be_finished() {
    let report = pasted("lag-of-finished-records");
    assert_has(
        &said(&report),
        &["4 417 records are not committed", "workers may have finished"],
    );
    assert_eq!(helping(&report), [["a DLQ for the failing record"]]);
}

#[test]
fn no_fix_is_judged_by_a_run_that_contradicts_the_paste() {
    // The run gives both members the same speed.
    let advice = advice(&twice(&[("a", 9_000, 100, 80), ("b", 9_000, 100, 10)])).remove(0);
    assert_has(
        &advice.summary,
        &["does not reproduce", "partition 0 grows by 20 per second"],
    );
    assert_eq!(advice.remedies, []);
}

#[test]
fn a_new_member_id_shows_a_rebalance() {
    let text = file("readings/slow-records-not-hot.txt").replacen("50923ceb3ffd", "000000000000", 1);
    let report = report(&[&text]);
    assert_eq!(causes(&report), [Cause::Rebalances]);
    assert_has(&said(&report), &["a rebalance loop", "max.poll.interval.ms"]);
}

#[test]
fn the_true_cause_of_real_readings_is_among_those_named() {
    for (readings, cause) in [
        (
            include_str!("../readings/commits-just-stopped.txt"),
            RootCause::MissingCommits,
        ),
        (
            include_str!("../readings/assign-skips-partitions.txt"),
            RootCause::StoppedConsumers,
        ),
    ] {
        let report = crate::session(&[readings]).report();
        assert!(report.now.diagnoses[0].root_causes.contains(&cause), "{cause:?}");
    }
}
