use super::*;
use partitura_engine::setup::ScopedSetting;
use partitura_engine::trace::OutcomeCounts;
use partitura_lesson::challenge::ViolationKind;
use partitura_run::Run;
use partitura_run::plan::link::Link;

/// One consumer that is fast enough, on one copy, and a database that does not recognise repeats.
const PLAIN: &str = "notifications;group.id=senders;consumers=2;partitions=2;sink.name=provider";

fn plan(link: &str) -> Plan {
    let (link, problems) = Link::parse(&format!("v1;scenario={link}"));
    assert_eq!(problems, []);
    link.plan(link.lesson())
}

fn run_of(plan: &Plan, id: &str) -> TestRun {
    let challenge = plan.scenario.challenge.as_ref().unwrap();
    TestRun {
        seed: challenge.seeds[1],
        fault_scenario: challenge
            .fault_scenarios
            .iter()
            .position(|fault_scenario| fault_scenario.id == id)
            .unwrap(),
    }
}

#[test]
fn the_run_that_is_watched_has_the_flaw_of_the_verdict() {
    let plan = plan(PLAIN);
    let mut examination = Examination::new(Design::new(&plan).unwrap());
    examination.add(
        Examiner::new(examination.design.clone())
            .play(run_of(&plan, "crash"))
            .unwrap(),
    );
    let replay = examination
        .verdicts()
        .into_iter()
        .find_map(|verdict| verdict.replay)
        .unwrap();
    let report = replay.report.as_ref().unwrap();
    assert_eq!(
        (report.flaw, replay.amount_at(replay.from_us)),
        (ViolationKind::Twice, 0)
    );
    assert_eq!(replay.demand.as_deref(), Some("Notifies no user twice"));
    // The group waits 45 s for the crashed consumer. The duplicate comes within two seconds after that wait.
    let [wait] = &replay.waits()[..] else {
        panic!("{:?}", replay.waits())
    };
    assert!(wait.end - wait.start > 35_000_000);
    assert_eq!(
        [wait.end, wait.end + 2_000_000].map(|now| replay.amount_at(now) > 0),
        [false, true]
    );
    let mut run = Run::open(replay.plan(&plan).unwrap()).unwrap();
    run.advance_to(90_000_000, || true);
    assert_eq!(run.focus().sink().repeated, report.amount);
    assert_eq!(replay.amount_at(run.now()), report.amount);
}

#[test]
fn missing_records_are_named_by_what_became_of_them() {
    let words = |lost, refused, dead_letters| {
        let outcomes = OutcomeCounts {
            refused,
            dead_letters,
            lost,
            ..OutcomeCounts::default()
        };
        verdict::how_missing(9, outcomes)
    };
    assert_eq!(words(9, 0, 0), "acknowledged and lost");
    assert_eq!(words(0, 12, 0), "refused");
    assert_eq!(words(0, 0, 9), "in the DLQ");
    assert_eq!(words(0, 0, 0), "missing");
    assert_eq!(words(0, 4, 0), "missing, with 4 refused and 5 for other reasons");
    assert_eq!(words(5, 6, 0), "missing, with 5 acknowledged and lost and 4 refused");
    assert_eq!(words(0, 7, 2), "missing, with 7 refused and 2 in the DLQ");
}

#[test]
fn two_examiners_get_each_run_once_and_seldom_change_their_seed() {
    let mut examination = Examination::new(Design::new(&plan(PLAIN)).unwrap());
    let mut seeds = [None; 2];
    let mut runs = Vec::new();
    let mut changes = 0;
    while let Some(run) = examination.next_run(seeds[runs.len() % 2]) {
        changes += usize::from(seeds[runs.len() % 2].replace(run.seed) != Some(run.seed));
        runs.push(run);
    }
    let fault_scenarios = examination.runs() / 5;
    let mut first: Vec<usize> = runs[..=fault_scenarios].iter().map(|run| run.fault_scenario).collect();
    first.sort_unstable();
    first.dedup();
    assert_eq!(first.len(), fault_scenarios, "each trouble is tried early");
    runs.sort_unstable();
    runs.dedup();
    assert_eq!((runs.len(), changes), (examination.runs(), 6));
}

#[test]
fn the_actions_and_the_seed_of_a_link_are_no_part_of_its_design() {
    let helped = plan(&format!("{PLAIN};seed=1;@1=consumers:30;@2=rate:0"));
    assert_eq!(Design::new(&helped), Design::new(&plan(PLAIN)));
    let handed_out = plan(&format!("{PLAIN};@1=consumers:30;@2=rate:0;title=Mine;task="));
    assert_eq!(Design::new(&handed_out).unwrap().setup.commands, []);
}

#[test]
fn retry_topics_and_their_consumers_have_a_price() {
    let cost = Design::new(&plan(&format!("{PLAIN};failure.policy=retry-topics")))
        .unwrap()
        .cost();
    assert_eq!(
        (cost.brokers, cost.consumers, cost.replicas, cost.total),
        (3, 5, 10, 410)
    );
}

/// The flaw that a run of a fault scenario has, and its cause.
fn failure_in(plan: &Plan, run: TestRun) -> Option<(ViolationKind, String)> {
    let outcome = Examiner::new(Design::new(plan).unwrap()).play(run).unwrap();
    let mut failures = outcome.findings.into_iter().filter_map(|finding| finding.failure);
    failures.next().map(|report| (report.flaw, report.cause.words))
}

#[test]
fn a_repeat_is_found_also_if_it_comes_long_after_the_last_record() {
    // A consumer of 16 seldom gets a second video, so none is missing while the group waits for it.
    let plan = plan("transcoding;key=salt:16;partitions=16;group.id=workers;consumers=16;sink.name=library");
    let mut examiner = Examiner::new(Design::new(&plan).unwrap());
    let mut crashes = 0;
    for seed in 0..5 {
        let outcome = examiner
            .play(TestRun {
                seed,
                ..run_of(&plan, "crash")
            })
            .unwrap();
        let has_crashed = outcome.actions.iter().any(|(_, action)| action.starts_with("start:"));
        assert_eq!(outcome.findings[0].failure.is_some(), has_crashed, "seed {seed}");
        crashes += usize::from(has_crashed);
    }
    assert!(crashes > 0);
}

#[test]
fn a_broken_record_meets_other_records_with_any_number_of_partitions() {
    // The key of the broken record has a partition for itself here.
    let plan = plan("ticket-sale;partitions=11;group.id=sellers;consumers=5;sink.name=seats");
    let (flaw, cause) = failure_in(&plan, run_of(&plan, "broken")).unwrap();
    assert_eq!(flaw, ViolationKind::Lost);
    assert!(cause.contains("tries the broken request again for ever"), "{cause}");
}

#[test]
fn a_follow_up_question_has_the_limits_of_each_database() {
    let plan = plan(
        "comments;partitions=2;replication.factor=3;group.id=pushers;consumers=2;sink.name=viewers;\
         more.groups=archivers:2;archivers/sink.name=archive",
    );
    // The archive may be a minute late, and the viewers may not.
    let (flaw, cause) = failure_in(&plan, run_of(&plan, "final")).unwrap();
    assert_eq!(flaw, ViolationKind::Late);
    assert!(cause.starts_with("in the group “pushers”, stream-1 sends"), "{cause}");
}

#[test]
fn the_sentences_follow_the_design() {
    let say = |link: &str| Design::new(&plan(link)).unwrap().sentences();
    assert_eq!(
        say(&format!(
            "{PLAIN};replication.factor=3;min.insync.replicas=2;sink.dedup=on;failure.policy=retry-topics"
        )),
        [
            "I plan for a throughput of 40 notifications a second. The topic has 2 partitions, for parallelism. A \
             write to the provider sink takes 35 ms, so one thread handles about 28 a second. I give its consumer \
             group 2 consumers.",
            "The partition key is the user, so the topic keeps the ordering per user. The trade-off is skew: one busy \
             user makes a hot partition.",
            "For durability I use replication factor 3, min.insync.replicas=2 and acks=all, so an acknowledged \
             notification survives a leader failover. The trade-off is availability: with fewer than 2 in-sync \
             replicas, writes are refused.",
            "Delivery to the provider sink is at-least-once, so I make the consumer idempotent: it ignores duplicates, \
             with the notification's id as the idempotency key. That costs a lookup per notification.",
            "I move a failed notification through retry topics, with a backoff of 1 s, 5 s and 30 s, and then send it \
             to the DLQ. That avoids head-of-line blocking, and the trade-off is ordering.",
        ]
    );
    let [_, key, _, delivery, _] = say(&format!(
        "{PLAIN};partitioner.class=round-robin;commit=before-processing"
    ));
    assert!(key.starts_with("The partitioner ignores the key"), "{key}");
    assert!(delivery.contains("provider sink is at-most-once"), "{delivery}");
    let [load, ..] = say("ad-clicks;partitions=9;group.id=billers;consumers=9;sink.name=billing");
    assert!(
        load.contains("1\u{202f}000 clicks a second, with a short peak of 1\u{202f}500"),
        "{load}"
    );
}

#[test]
fn a_real_kafka_does_not_get_the_short_times_of_a_challenge() {
    let plan = plan("payments;more.topics=booked");
    let design = Design::new(&plan).unwrap();
    let values = |setup: &Setup| {
        let names = ["payments/segment.ms", "booked/segment.ms", "replica.lag.time.max.ms"];
        names.map(|name| ScopedSetting::named(name).unwrap().read(setup))
    };
    assert_eq!(values(&design.setup), ["1000", "1000", "4000"]);
    for real in [design.for_real_kafka(), Run::open(plan).unwrap().design()] {
        assert_eq!(values(&real), ["604800000", "604800000", "30000"]);
    }
}

#[test]
fn failures_end_with_their_fault_scenario() {
    let plan = plan(PLAIN);
    let outcome = Examiner::new(Design::new(&plan).unwrap()).play(run_of(&plan, "flaky"));
    let actions = outcome.unwrap().actions;
    let actions: Vec<_> = actions
        .iter()
        .map(|(at_us, action)| (at_us / 1_000_000, &**action))
        .collect();
    assert_eq!(
        actions,
        [(7, "failure.percent:10"), (22, "failure.percent:0"), (22, "rate:0")]
    );
}
