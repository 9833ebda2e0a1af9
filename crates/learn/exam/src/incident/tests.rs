use super::*;
use partitura_engine::observe::Metric;

fn played(mut run: IncidentRun) -> IncidentRun {
    while !run.is_over() {
        run.play_second();
    }
    run
}

fn at_inspection(seed: u32) -> IncidentRun {
    played(IncidentRun::new(&Incident::from_seed(seed)).unwrap())
}

fn outcome(run: &IncidentRun, fix: Fix) -> FixOutcome {
    played(run.with_fix(fix).unwrap()).outcome().unwrap()
}

/// Returns `count` seeds that have all causes about equally often.
fn seeds(count: u32) -> impl Iterator<Item = u32> {
    (0..count).map(move |index| index * (Incident::SEEDS / count))
}

fn first_seed(cause: LagCause) -> u32 {
    seeds(300)
        .find(|seed| Incident::from_seed(*seed).cause == cause)
        .unwrap()
}

/// Chooses the fix as a learner can: from the cause, the task and the table *Database*.
fn fix_from_evidence(run: &IncidentRun, cause: LagCause) -> Fix {
    let rows = run.inspect(Inspection::Database).rows;
    let [own_ms, database_ms, lock_percent] =
        [0, 1, 2].map(|row| rows[row][2].split(' ').next().unwrap().parse::<u64>().unwrap());
    match cause {
        LagCause::HotKey if run.requirement().contains("in order") && database_ms > own_ms => Fix::Batch,
        LagCause::SlowDependency if lock_percent < 50 => Fix::AddConsumers,
        _ => cause.row().fix,
    }
}

/// Returns all that is wrong with the evidence of an incident.
fn faults_of_evidence(run: &IncidentRun) -> Vec<String> {
    let cause = run.incident.cause;
    let mut faults = Vec::new();
    let curves = run.chart().curves;
    let lag = |scrapes_ago: usize| {
        let scrape = curves.iter().filter_map(|curve| curve[curve.len() - 1 - scrapes_ago]);
        scrape.sum::<u64>()
    };
    if lag(0) <= lag(2) {
        faults.push("the alert's chart does not rise".to_owned());
    }

    let shown = Vec::from_iter(LagCause::ALL.into_iter().filter(|one| run.observe(*one).is_some()));
    if shown != [cause] {
        faults.push(format!("the evidence points to {shown:?}"));
    }
    let fix = fix_from_evidence(run, cause);
    if fix != run.incident.fix {
        faults.push(format!("the evidence calls for {fix:?}"));
    }

    if let Some(Observation { inspection, text }) = run.observe(cause) {
        let numbers = |text: &str| {
            let numbers = text.split(|letter: char| !letter.is_ascii_digit());
            Vec::from_iter(numbers.filter(|number| !number.is_empty()).map(str::to_owned))
        };
        let in_table = numbers(&run.inspect(inspection).rows.concat().join(","));
        if numbers(&text).is_empty() || !numbers(&text).iter().all(|number| in_table.contains(number)) {
            faults.push(format!("{inspection:?} does not show “{text}”"));
        }
    }
    faults
}

/// Returns what is wrong with the mark of a fix, by the cluster's own counts.
fn fault_of_mark(before: &IncidentRun, fix: Fix) -> Option<String> {
    let mut halfway = before.with_fix(fix).unwrap();
    for _ in 0..run::FIX_S / 2 {
        halfway.play_second();
    }
    let run = played(halfway.clone());
    let FixOutcome {
        mark, heading, text, ..
    } = run.outcome().unwrap();
    let read = |run: &IncidentRun, metric: &Metric| metric.read(run.world().first(), None, None);
    let has_grown = |metric| read(&run, metric) > read(before, metric);
    let incident = &run.incident;
    let poison_pills = u64::from(incident.cause == LagCause::PoisonPill);
    // A rebalance loop reorders records by itself, until the fix has replaced the last old consumer.
    let is_loop = incident.cause == LagCause::RebalanceLoop;
    let ordered_from = if is_loop { &halfway } else { before };
    let reorders = read(&run, Metric::OUT_OF_ORDER) > read(ordered_from, Metric::OUT_OF_ORDER);
    let fault = if fix == incident.fix && mark != FixMark::Right {
        "the best fix is not right"
    } else if !mark.is_accepted() {
        return None;
    } else if incident.needs_ordering && reorders {
        "it breaks the ordering"
    } else if has_grown(Metric::PARTITIONS) && incident.cause != LagCause::TooFewPartitions {
        "it adds needless partitions"
    } else if read(&run, Metric::DEAD_LETTERS) > poison_pills || has_grown(Metric::LOST_BY_GROUP) {
        "good records are not processed"
    } else if read(&run, Metric::LAG) >= read(before, Metric::LAG) {
        "the lag has not fallen"
    } else {
        return None;
    };
    Some(format!("{fault}: {heading} {text}"))
}

/// Returns all that is wrong with an incident.
fn faults(seed: u32) -> Vec<String> {
    let run = at_inspection(seed);
    let mut faults = faults_of_evidence(&run);
    faults.extend(Fix::ALL.into_iter().filter_map(|fix| fault_of_mark(&run, fix)));
    let cause = run.incident.cause;
    Vec::from_iter(faults.iter().map(|fault| format!("seed {seed}, {cause:?}: {fault}")))
}

#[test]
fn a_link_keeps_its_cause() {
    let causes = [0, 4, 24, 36, 143].map(|seed| Incident::from_seed(seed).cause.row().id);
    assert_eq!(
        causes,
        ["poison-pill", "no-leader", "slow-dependency", "catching-up", "hot-key"]
    );
    assert_eq!(
        at_inspection(0).alert(),
        "The group `analytics` is 228 records behind on the topic `clicks`."
    );
}

#[test]
fn a_ledger_gets_batches_and_no_salt() {
    let run = at_inspection(143);
    assert_eq!(
        run.requirement(),
        "The records of each card must be processed in order."
    );
    assert_eq!(outcome(&run, Fix::Batch).mark, FixMark::Right);
    let salted = outcome(&run, Fix::Salt);
    assert_eq!(salted.mark, FixMark::WrongAlthoughLagFell);
    assert!(salted.text.contains("broke the ordering"), "{}", salted.text);
}

#[test]
fn a_group_that_catches_up_may_get_consumers_but_no_partitions() {
    let has_spare_partitions = |incident: &Incident| incident.consumers < incident.partitions;
    let mut incidents = seeds(300).map(Incident::from_seed);
    let incident = incidents.find(|one| one.cause == LagCause::CatchingUp && has_spare_partitions(one));
    let run = played(IncidentRun::new(&incident.unwrap()).unwrap());
    let marks = [Fix::Wait, Fix::AddConsumers, Fix::AddPartitions, Fix::Commit].map(|fix| outcome(&run, fix).mark);
    let wrong = FixMark::WrongAlthoughLagFell;
    assert_eq!(marks, [FixMark::Right, FixMark::Acceptable, wrong, wrong]);
}

#[test]
fn smaller_polls_end_the_reordering_of_a_rebalance_loop() {
    let run = at_inspection(6_800);
    assert!(run.incident.needs_ordering && Metric::OUT_OF_ORDER.read(run.world().first(), None, None) > 0);
    assert_eq!(fault_of_mark(&run, Fix::PollFewer), None);
}

#[test]
fn a_redeployment_does_not_cure_a_slow_host() {
    let outcome = outcome(&at_inspection(22), Fix::AddDeadLetters);
    assert_eq!(outcome.mark, FixMark::DoesNotWork);
}

#[test]
fn a_dlq_does_harm_after_a_bad_release() {
    let outcome = outcome(&at_inspection(first_seed(LagCause::BadRelease)), Fix::AddDeadLetters);
    assert!(!outcome.mark.is_accepted() && outcome.text.contains("good records, and moved them to the DLQ"));
}

/// On Kafka 4.4.0, the sum of kafka_exporter fell to 0 while about 280 records waited.
#[test]
fn without_a_leader_the_lines_end_and_the_alert_clears() {
    let run = played(at_inspection(4).with_fix(Fix::Wait).unwrap());
    let last = Vec::from_iter(run.chart().curves.iter().map(|curve| curve[curve.len() - 1]));
    assert!(
        last.contains(&None) && last.iter().flatten().sum::<u64>() < 25,
        "{last:?}"
    );
    let outcome = run.outcome().unwrap();
    assert!(outcome.mark == FixMark::DoesNotWork && outcome.text.contains("the alert has cleared"));
}

#[test]
fn the_samples_count_each_processed_record() {
    let run = at_inspection(first_seed(LagCause::HotKey));
    let by_consumer = run.samples.iter().flat_map(|sample| sample.by_consumer.iter());
    let counted: u64 = by_consumer.map(|(_, records)| records).sum();
    assert_eq!(counted, run.samples.last().unwrap().processed.iter().sum::<u64>());
}

#[test]
fn the_tables_agree_with_kafkas_tools() {
    for cause in [LagCause::NoLeader, LagCause::UnevenAssignment, LagCause::RebalanceLoop] {
        let run = at_inspection(first_seed(cause));
        let group = run.inspect(Inspection::Group);
        let command = group.caption.split('`').nth(1).unwrap();
        let printed = run.console(&format!("{command} --bootstrap-server localhost:9092"));
        for notice in ["is rebalancing", "has no active members"] {
            assert_eq!(group.caption.contains(notice), printed.contains(notice), "{printed}");
        }
        let lines = Vec::from_iter(printed.lines().map(|line| Vec::from_iter(line.split_whitespace())));
        for row in &group.rows {
            let is_it = |line: &&Vec<&str>| line.len() > 5 && format!("{}-{}", line[1], line[2]) == row[0];
            let line = lines.iter().find(is_it).unwrap_or_else(|| panic!("{row:?}: {printed}"));
            assert_eq!(row[4] == "-", line[6] == "-", "{row:?}: {line:?}");
            // The tool takes a moment, in which the offsets move on.
            for (shown, printed) in row[1..4].iter().zip(&line[3..6]) {
                let [shown, printed] = [&**shown, printed].map(|cell| cell.parse::<u64>().ok());
                let is_close = shown.zip(printed).is_some_and(|(one, other)| one.abs_diff(other) <= 25);
                assert!(shown == printed || is_close, "{row:?}: {line:?}");
            }
        }
    }
}

#[test]
fn a_missed_cause_comes_back_until_it_is_recognised() {
    let mut random = Xoshiro256PlusPlus::seed_from_u64(1);
    let mut hot_keys = |memory: &OnCallMemory| {
        let causes = (0..100).map(|_| Incident::from_seed(memory.next_seed(|_| false, &mut random)).cause);
        causes.filter(|cause| *cause == LagCause::HotKey).count()
    };
    let mut memory = OnCallMemory::default();
    memory.note(LagCause::HotKey, false);
    assert_eq!(hot_keys(&memory), 0, "not twice in a row");
    memory.note(LagCause::NoLeader, true);
    assert!(hot_keys(&memory) > 35);
    memory.note(LagCause::HotKey, true);
    memory.note(LagCause::NoLeader, true);
    assert_eq!(hot_keys(&memory), 0, "not before the others");
}

#[test]
fn a_round_begins_with_finished_lessons_and_has_each_cause_once() {
    let mut random = Xoshiro256PlusPlus::seed_from_u64(1);
    let mut memory = OnCallMemory::default();
    assert!(memory.is_beginner());
    let mut causes = Vec::new();
    for _ in 0..2 * LagCause::ALL.len() {
        let cause = Incident::from_seed(memory.next_seed(|lesson| lesson == "last-replica", &mut random)).cause;
        memory.note(cause, true);
        causes.push(cause);
    }
    assert_eq!(causes[0], LagCause::NoLeader);
    assert!(
        LagCause::BASIC
            .iter()
            .all(|cause| causes[1..=LagCause::BASIC.len()].contains(cause))
    );
    for round in causes.chunks(LagCause::ALL.len()) {
        assert!(LagCause::ALL.iter().all(|cause| round.contains(cause)), "{round:?}");
    }
    assert!(!memory.is_beginner());
}

#[test]
fn a_beginner_gets_four_choices_with_the_right_one() {
    for incident in seeds(300).map(Incident::from_seed) {
        let (causes, fixes) = incident.few_choices();
        assert!(causes.len() == 4 && causes.contains(&incident.cause));
        assert!(fixes.len() == 4 && fixes.contains(&incident.fix));
    }
}

#[test]
fn a_second_topic_does_not_give_the_cause_away() {
    let runs = (0..100).map(|seed| IncidentRun::new(&Incident::from_seed(seed)).unwrap());
    let with_two = runs.filter(|run| run.world().topics().count() == 2);
    let (uneven, others): (Vec<_>, Vec<_>) = with_two.partition(|run| run.incident.cause == LagCause::UnevenAssignment);
    assert!(others.len() > uneven.len());
}

#[test]
fn each_cause_has_a_step_of_a_lesson() {
    for cause in LagCause::ALL {
        let lesson = partitura_lesson::Revision::find(cause.row().lesson, 1).unwrap();
        assert!(cause.row().step <= lesson.scenario().unwrap().steps.len(), "{cause:?}");
    }
}

mod sweep {
    use super::*;

    /// `INCIDENTS=300` plays that many seeds instead of one for each cause and each of its fixes.
    #[test]
    fn the_evidence_shows_the_cause_and_each_mark_is_fair() {
        let count = std::env::var("INCIDENTS").ok().map(|count| count.parse().unwrap());
        let mut played = Vec::new();
        let mut all = Vec::new();
        for seed in seeds(count.unwrap_or(300)) {
            let Incident { cause, fix, .. } = Incident::from_seed(seed);
            if count.is_some() || !played.contains(&(cause, fix)) {
                played.push((cause, fix));
                all.extend(faults(seed));
            }
        }
        assert!(all.is_empty(), "{}", all.join("\n"));
        assert!(count.is_some() || played.len() == LagCause::ALL.len() + 2, "{played:?}");
    }
}
