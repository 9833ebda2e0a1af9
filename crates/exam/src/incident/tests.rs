use super::*;

fn played(mut run: IncidentRun) -> IncidentRun {
    while !run.is_over() {
        run.play_second();
    }
    run
}

fn at_inspection(seed: u32) -> IncidentRun {
    played(IncidentRun::new(&Incident::from_seed(seed)).unwrap())
}

fn first_seed(cause: LagCause) -> u32 {
    (0..).find(|seed| Incident::from_seed(*seed).cause == cause).unwrap()
}

/// Whether a fix that leaves the cause in place can still bring the lag down.
fn may_help(cause: LagCause, fix: Fix) -> bool {
    match cause {
        LagCause::CatchingUp => true,
        // A redeployment replaces the slow consumer, too.
        LagCause::SlowMember if [Fix::AddDeadLetters, Fix::PollFewer, Fix::Commit, Fix::Batch].contains(&fix) => true,
        // Keys move away from the overloaded consumer.
        LagCause::SlowMember | LagCause::UnevenAssignment if fix == Fix::AddPartitions => true,
        // Each consumer has fewer partitions, or the slow one is left without any.
        LagCause::SlowMember | LagCause::RebalanceLoop | LagCause::UnevenAssignment => fix == Fix::AddConsumers,
        _ => false,
    }
}

/// Returns all that is wrong with an incident.
fn faults(seed: u32) -> Vec<String> {
    let run = at_inspection(seed);
    let cause = run.cause;
    let mut faults = Vec::new();
    let curves = run.chart().curves;
    let lag = |scrapes_ago: usize| {
        curves
            .iter()
            .map(|curve| curve[curve.len() - 1 - scrapes_ago])
            .sum::<u64>()
    };
    if lag(0) <= lag(2) {
        faults.push("the alert's chart does not rise".to_owned());
    }

    let shown = Vec::from_iter(LagCause::ALL.into_iter().filter(|one| run.observe(*one).is_some()));
    if shown != [cause] {
        faults.push(format!("the evidence points to {shown:?}"));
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

    for fix in Fix::ALL {
        let outcome = played(run.with_fix(fix).unwrap()).outcome().unwrap();
        let is_intended = fix == cause.row().fix;
        let praises_idle_consumers =
            fix == Fix::AddConsumers && run.had_a_consumer_per_partition() && outcome.heading.contains("that helps");
        if praises_idle_consumers || outcome.works != is_intended && (is_intended || !may_help(cause, fix)) {
            faults.push(format!("{} {}", outcome.heading, outcome.text));
        }
    }
    Vec::from_iter(faults.iter().map(|fault| format!("seed {seed}, {cause:?}: {fault}")))
}

#[test]
fn a_link_keeps_its_incident() {
    let run = at_inspection(0);
    assert_eq!(run.cause, LagCause::PoisonPill);
    assert_eq!(
        run.alert(),
        "The group `billing` is 219 records behind on the topic `orders`."
    );
}

#[test]
fn more_consumers_than_partitions_work_only_by_luck() {
    let run = played(at_inspection(7_093).with_fix(Fix::AddConsumers).unwrap());
    let outcome = run.outcome().unwrap();
    assert_eq!(outcome.heading, "Add consumers: that works, but by luck.");
    assert!(outcome.text.contains("leave the slow one idle"), "{}", outcome.text);

    let consumers = run.readings().consumers;
    let slowest = consumers.iter().max_by_key(|one| one.record_us.now).unwrap();
    assert_eq!(slowest.partitions, 0);
}

#[test]
fn the_tables_agree_with_kafkas_tools() {
    for cause in [LagCause::NoLeader, LagCause::UnevenAssignment, LagCause::RebalanceLoop] {
        let run = at_inspection(first_seed(cause));
        let group = run.inspect(Inspection::Group);
        let command = group.caption.split('`').nth(1).unwrap();
        let printed = run.console(&format!("{command} --bootstrap-server localhost:9092"));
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
        let causes = (0..100).map(|_| Incident::from_seed(memory.next_seed(&mut random)).cause);
        causes.filter(|cause| *cause == LagCause::HotKey).count()
    };
    let mut memory = OnCallMemory::default();
    memory.note(LagCause::HotKey, false);
    assert_eq!(hot_keys(&memory), 0, "not twice in a row");
    memory.note(LagCause::NoLeader, true);
    assert!(hot_keys(&memory) > 40);
    memory.note(LagCause::HotKey, true);
    memory.note(LagCause::NoLeader, true);
    assert!(hot_keys(&memory) < 25);
}

#[test]
fn a_second_topic_does_not_give_the_cause_away() {
    let runs = (0..100).map(|seed| IncidentRun::new(&Incident::from_seed(seed)).unwrap());
    let with_two = runs.filter(|run| run.world().topics().count() == 2);
    let (uneven, others): (Vec<_>, Vec<_>) = with_two.partition(|run| run.cause == LagCause::UnevenAssignment);
    assert!(others.len() > uneven.len());
}

#[test]
fn each_cause_has_its_lesson() {
    for cause in LagCause::ALL {
        assert!(partitura_lesson::question_of(cause.row().lesson).is_some(), "{cause:?}");
    }
}

mod sweep {
    use super::*;

    /// `INCIDENTS=300` plays that many seeds instead of one for each cause.
    #[test]
    fn the_evidence_shows_the_cause_and_its_fix_works() {
        let seeds: Vec<u32> = match std::env::var("INCIDENTS") {
            Ok(count) => (0..count.parse().unwrap()).collect(),
            Err(_) => LagCause::ALL.map(first_seed).into(),
        };
        let faults = Vec::from_iter(seeds.into_iter().flat_map(faults));
        assert!(faults.is_empty(), "{}", faults.join("\n"));
    }
}
