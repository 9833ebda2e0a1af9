use super::*;
use crate::tests::bank;
use crate::{LagCause, best_design, pack, unpack};
use partitura_engine::base::Random;
use partitura_judge::FollowUp;
use partitura_lesson::ListedLesson;
use partitura_lesson::challenge::{RequirementTest, ViolationKind};

const GOOD: &str = include_str!("../../../judge/tests/designs/payments/pass-retry-in-place.toml");
const RETRY_TOPICS: &str = include_str!("../../../judge/tests/designs/notifications/pass-retry-topics.toml");

fn interview(challenge: &str, design: &str, seed: u64) -> MockInterview {
    MockInterview {
        challenge: challenge.to_owned(),
        design: design.to_owned(),
        seed: Some(seed),
        ..MockInterview::new(Level::Staff, &bank(), &mut Random::named(1, "mock"))
    }
}

fn follow_ups(challenge: &str, design: &str, seed: u64) -> Vec<FollowUp> {
    let design = partitura_judge::Design::new(&crate::plan_of(challenge, design).unwrap()).unwrap();
    design.follow_ups(seed).unwrap()
}

fn answer(follow_up: &FollowUp) -> &str {
    &follow_up.choices[follow_up.right]
}

#[test]
fn each_role_gets_two_questions_and_a_challenge_of_its_level() {
    let bank = bank();
    for (seed, level) in (0..30).zip(Level::ALL.into_iter().cycle()) {
        let interview = MockInterview::new(level, &bank, &mut Random::named(seed, "mock"));
        let levels = interview.questions.iter().map(|id| bank.find(id).unwrap().level);
        assert!(levels.eq([level; 2]));
        let challenge = Scenario::built_in(&interview.challenge).unwrap().challenge.unwrap();
        assert_eq!(challenge.level, level);
        assert_eq!(unpack(&pack(&interview)), Some(interview));
    }
}

#[test]
fn the_incident_has_each_cause_equally_often() {
    let bank = bank();
    let mut random = Random::named(1, "mock");
    let mut counts = LagCause::ALL.map(|_| 0);
    for _ in 0..200 * counts.len() {
        let seed = MockInterview::new(Level::Junior, &bank, &mut random).incident.unwrap();
        counts[Incident::from_seed(seed).cause as usize] += 1;
    }
    assert!(counts.iter().all(|count| (150..250).contains(count)), "{counts:?}");
}

#[test]
fn the_questions_that_a_candidate_has_time_for_can_uncover_each_demand() {
    let mut useful = Vec::new();
    for (id, _) in CHALLENGES {
        let challenge = Scenario::built_in(id).unwrap().challenge.unwrap();
        for requirement in &challenge.requirements {
            let uncovers = |question: &Clarification| question.uncovers(requirement, &challenge);
            let questions = Clarification::ALL.into_iter().filter(uncovers);
            let answers: Vec<&str> = questions.map(|question| question.answer(&challenge)).collect();
            assert!(!answers.is_empty() && !answers.contains(&""), "{}", requirement.title);
            // The answers are written by hand, so a changed limit could leave them behind.
            let limit = match &requirement.test {
                RequirementTest::Cost(dollars) => Some(*dollars),
                RequirementTest::Played { limits, .. } => limits.get(&ViolationKind::Late).map(|us| us / 1_000_000),
            };
            let mut numbers = answers
                .iter()
                .flat_map(|answer| answer.split(|c: char| !c.is_ascii_digit()));
            assert!(
                limit.is_none_or(|limit| numbers.any(|number| number.parse() == Ok(limit))),
                "{}",
                requirement.title
            );
            useful.extend(Clarification::ALL.into_iter().filter(uncovers));
        }
    }
    let useful = Clarification::ALL.iter().filter(|question| useful.contains(question));
    assert_eq!(useful.count(), Clarification::MAX_ASKED);

    let mut interview = interview("payments", "", 0);
    for question in [Clarification::Traffic].into_iter().chain(Clarification::ALL) {
        interview.ask(question);
    }
    assert_eq!(interview.clarifications, Clarification::ALL[..Clarification::MAX_ASKED]);
}

#[test]
fn an_estimate_accepts_a_sensible_range() {
    let [consumers, disk, throughput] = [0, 1, 2].map(|seed| Estimate::of(&interview("ad-clicks", "", seed)).unwrap());
    // 1,500 clicks a second at the peak, and 1.8 ms for each.
    assert_eq!(
        ["2", "3", "7", "8", "", "NaN"].map(|one| consumers.accepts(one)),
        [false, true, true, false, false, false]
    );
    // 1,000 × 200 bytes × 604,800 s are 121 GB for one replica.
    assert_eq!(["121", "360", "400"].map(|one| disk.accepts(one)), [false, true, true]);
    assert!(disk.arithmetic.contains("= 362.9 GB"), "{}", disk.arithmetic);
    assert_eq!(["300", "900"].map(|one| throughput.accepts(one)), [false, true]);
}

fn assert_is_short(question: &str) {
    assert!(question.split_whitespace().count() <= 50, "{question}");
}

#[test]
fn estimates_and_closing_questions_are_short() {
    for (id, _) in CHALLENGES {
        for estimate in [0, 1, 2].map(|seed| Estimate::of(&interview(id, "", seed)).unwrap()) {
            assert_is_short(&format!("{} {}", estimate.question, estimate.facts));
        }
    }
    bank().questions().for_each(|card| assert_is_short(&card.question));
}

#[test]
fn an_estimate_names_its_sink_and_stays_within_the_budget() {
    let estimate = Estimate::of(&interview("comments", "", 0)).unwrap();
    assert!(estimate.facts.contains("“archive”"), "{}", estimate.facts);
    // The best design has only two consumers for the archive.
    assert!(estimate.arithmetic.contains("can do with 2"), "{}", estimate.arithmetic);
    let most = *estimate.range.end();
    let design = include_str!("../../../judge/tests/designs/comments/pass-two-groups.toml")
        .replace("partitions = 2", &format!("partitions = {most}"))
        .replace(
            "\"archivers\"\nconsumers = 2",
            &format!("\"archivers\"\nconsumers = {most}"),
        );
    let design = partitura_judge::Design::new(&crate::plan_of("comments", &design).unwrap()).unwrap();
    assert!(most > 2.0 && design.cost().total <= 500, "{most}");
}

#[test]
fn an_estimate_leaves_the_headroom_that_the_interviewer_asks_for() {
    // The videos keep 3.7 consumers busy all day.
    let estimate = Estimate::of(&interview("transcoding", "", 0)).unwrap();
    assert_eq!(["4", "5"].map(|count| estimate.accepts(count)), [false, true]);
}

#[test]
fn a_salt_and_retry_topics_provoke_their_questions() {
    let salted = best_design("ad-clicks").unwrap().follow_ups(1).unwrap();
    assert_eq!(salted[0].question, "You salt the key. What did you give up?");
    assert!(answer(&salted[0]).starts_with("Ordering"));
    let retried = follow_ups("notifications", RETRY_TOPICS, 1);
    assert!(retried[0].question.ends_with("What about ordering?"));
    assert_eq!(answer(&retried[0]), "Later records of its key overtake it");
}

#[test]
fn follow_ups_are_drawn_by_lot_and_tell_refused_from_lost() {
    let two_brokers = |design: &str| {
        let mut all = (0..).flat_map(|seed| follow_ups("payments", design, seed));
        all.find(|one| one.question.starts_with("Two brokers die")).unwrap()
    };
    let safe = two_brokers(GOOD);
    assert_eq!(answer(&safe), "Writes are refused, and nothing acknowledged is lost");
    assert!(safe.reminders[0].contains("replication factor 3, min.insync.replicas=2 and acks=all"));
    let weak = two_brokers(&GOOD.replace("factor = 3", "factor = 1"));
    assert_eq!(answer(&weak), "The brokers lose some that they have acknowledged");
    assert_eq!(follow_ups("payments", GOOD, 1), follow_ups("payments", GOOD, 1));
    assert_ne!(follow_ups("payments", GOOD, 1), follow_ups("payments", GOOD, 2));
}

#[test]
fn the_report_ranks_candidates_by_their_first_test_and_their_hints() {
    let bank = bank();
    let mut strong = interview("payments", GOOD, 0);
    let challenge = Scenario::built_in("payments").unwrap().challenge.unwrap();
    for question in Clarification::ALL {
        if challenge
            .requirements
            .iter()
            .any(|requirement| question.uncovers(requirement, &challenge))
        {
            strong.ask(question);
        }
    }
    strong.estimate = Some("3".to_owned());
    let runs = MockRuns::new(&MockSubmission::new(&strong)).unwrap();
    strong.choices = runs.follow_ups.iter().map(|one| one.right).collect();
    strong.points = vec![MadePoints([true; 3]); 2];
    let report = MockReport::new(&strong, &runs, &bank).unwrap();
    assert_eq!(
        (report.level, report.next_level, report.lessons.len()),
        (Some(Level::Staff), None, 3)
    );
    assert_eq!(report.sections[3].0, "Follow-ups: 3 of 4 right");
    let cause = crate::Incident::from_seed(strong.incident.unwrap()).cause;
    strong.named_cause = Some(cause.row().id.to_owned());
    let (heading, lines) = &MockReport::new(&strong, &runs, &bank).unwrap().sections[3];
    assert_eq!(heading, "Follow-ups: 3 of 4 right");
    assert!(lines[3].mistake.as_ref().unwrap().contains("tried no fix"));

    let mut unfixed = strong.clone();
    strong.first_fix = Some(TriedFix {
        title: cause.row().fix.title().to_owned(),
        works: true,
    });
    let report = MockReport::new(&strong, &runs, &bank).unwrap();
    assert_eq!(report.sections[3].0, "Follow-ups: 4 of 4 right");
    for (fix, mark) in [
        (crate::Fix::Salt, crate::FixMark::WrongAlthoughLagFell),
        (cause.row().fix, crate::FixMark::Right),
    ] {
        unfixed.note_fix(&FixOutcome {
            fix,
            mark,
            heading: String::new(),
            text: String::new(),
        });
    }
    let (heading, lines) = &MockReport::new(&unfixed, &runs, &bank).unwrap().sections[3];
    assert_eq!(heading, "Follow-ups: 3 of 4 right");
    assert!(
        lines[3]
            .mistake
            .as_ref()
            .unwrap()
            .contains("“Salt the busiest key” was wrong")
    );

    let mut helped = strong.clone();
    helped
        .clarifications
        .retain(|question| *question != Clarification::Duplicates);
    helped.note_hint(1);
    let report = MockReport::new(&helped, &runs, &bank).unwrap();
    assert_eq!(report.level, Some(Level::Senior));
    assert_eq!(
        report.sections[0].1[0].title,
        "You did not uncover “Books no payment twice”"
    );

    let mut copied = strong.clone();
    copied.note_objection("One replica");
    copied.note_objection("One replica");
    let report = MockReport::new(&copied, &runs, &bank).unwrap();
    assert_eq!(report.sections[2].1[1].title, "You used 1 hint");
    assert_eq!(report.level, Some(Level::Senior));

    // The same final design, found by trial and error.
    let mut lucky = strong.clone();
    lucky.note_test(String::new());
    lucky.note_test(GOOD.to_owned());
    (0..4).for_each(|requirement| lucky.note_hint(requirement));
    let report = MockReport::new(&lucky, &MockRuns::new(&MockSubmission::new(&lucky)).unwrap(), &bank).unwrap();
    assert_eq!(report.level, Some(Level::Junior));
    assert_eq!(
        report.sections[2].1[0].title,
        "The first test met 1 of 6. You ran 2 tests"
    );
    assert_eq!(
        report.next_level.unwrap().1,
        [
            "Your first test met 1 of 6 requirements. The senior level needs one that fails at most two.",
            "You used 4 hints. The senior level needs at most two."
        ]
    );

    let mut empty = interview("payments", "", 0);
    empty.points = vec![MadePoints([true; 3]); 2];
    let runs = MockRuns::new(&MockSubmission::new(&empty)).unwrap();
    let report = MockReport::new(&empty, &runs, &bank).unwrap();
    assert_eq!(report.level, None);
    assert!(report.next_level.unwrap().1[0].starts_with("Your design met 1 of 6 requirements. It failed “"));
    assert_eq!(runs.sentences, best_design("payments").unwrap().sentences());
}

#[test]
fn an_interview_of_an_earlier_version_still_opens_as_a_report() {
    let json = r#"{"level":"junior","questions":["acks"],"points":[],"challenge":"comments","design":"","choices":[0],
        "stage":"Tasks","used_ms":5,"is_paused":false}"#;
    let json: serde_json::Value = serde_json::from_str(json).unwrap();
    let old: MockInterview = serde_json::from_value(MockInterview::upgraded(json)).unwrap();
    let report = MockReport::new(&old, &MockRuns::new(&MockSubmission::new(&old)).unwrap(), &bank()).unwrap();
    assert_eq!((old.is_over(), report.sections.len()), (true, 2));
}

mod sweep {
    use super::*;

    #[test]
    fn each_design_gets_four_follow_ups_with_four_choices_and_a_lesson_that_exists() {
        for (id, _) in CHALLENGES {
            for all in [best_design(id).unwrap().follow_ups(3).unwrap(), follow_ups(id, "", 3)] {
                assert_eq!(all.len(), 4, "{id}");
                for one in all {
                    assert_eq!(one.choices.len(), 4, "{one:?}");
                    assert_is_short(&format!("{} {}", one.question, one.facts.join(" ")));
                    assert!(
                        one.lesson.is_none_or(|lesson| ListedLesson::find(&lesson).is_some()),
                        "{}",
                        one.question
                    );
                }
            }
        }
    }
}

#[test]
fn a_follow_up_does_not_quote_the_allowance_of_another_fault() {
    // Only the requirement about flaky calls lets four notifications go missing.
    let mut all = (0..).flat_map(|seed| follow_ups("notifications", RETRY_TOPICS, seed));
    let outage = all.find(|one| one.question.contains("down for 90 s")).unwrap();
    assert_eq!(answer(&outage), "Good ones end in the DLQ");
    assert!(!outage.explanation.contains("allowed"), "{}", outage.explanation);
}
