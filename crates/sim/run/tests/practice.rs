//! Plays the run of every interview question, and checks that it shows what the answer says. The lines of the cheat
//! sheet have the same links. `docs/reference/questions.md` describes the files.

use partitura_engine::base::Micros;
use partitura_engine::observe::{Metric, MetricScope};
use partitura_engine::sim::Selection;
use partitura_lesson::practice::{InterviewQuestion, Level, ProofCheckpoint, QuestionBank, QuestionSubject};
use partitura_lesson::{BUILT_IN, is_free_mode};
use partitura_run::Run;
use partitura_run::plan::link::Link;
use std::collections::BTreeSet;

fn bank() -> QuestionBank {
    let read = |path| std::fs::read_to_string(format!("{}/../../../{path}", env!("CARGO_MANIFEST_DIR"))).unwrap();
    QuestionBank::parse(&QuestionBank::paths().map(read).collect::<Vec<_>>()).unwrap()
}

/// The value of the metric that a checkpoint is about.
fn metric(checkpoint: &ProofCheckpoint, sides: &[Run], shown: &Selection) -> Result<u64, String> {
    let ProofCheckpoint {
        observe,
        partition,
        key,
        ..
    } = checkpoint;
    let run = sides
        .get(usize::from(checkpoint.right))
        .ok_or("there is no right run")?;
    let metric = Metric::named(observe)?;
    if matches!(metric.of, MetricScope::Partition | MetricScope::Key) && partition.is_none() && key.is_none() {
        return Err(format!("{observe} needs a partition or a key"));
    }
    let mut selection = shown.clone();
    selection.topic = checkpoint.topic.clone().or(selection.topic);
    selection.group = checkpoint.group.clone().or(selection.group);
    Ok(metric.read(run.world().focus(&selection), *partition, key.as_deref()))
}

/// Plays a link as far as the page does: to its moment, or to the end of its step's clip. Returns what is wrong there.
fn prove(link: &str, expect: &[ProofCheckpoint]) -> Result<(), String> {
    let (link, problems) = Link::parse(link);
    if let Some(problem) = problems.first() {
        return Err(problem.to_string());
    }
    let scenario = link.lesson();
    let (from, until) = match (link.step.and_then(|step| scenario.steps.get(step)), link.at_us) {
        (Some(step), None) => (step.at_us, step.until_us()),
        (None, Some(at_us)) => (0, at_us),
        _ => return Err("the link needs either a step or a moment".to_owned()),
    };
    let plans = std::iter::once(link.plan(scenario.clone())).chain(link.right_plan(scenario));
    let mut sides = plans.map(Run::open).collect::<Result<Vec<_>, _>>()?;
    let mut values_at = |at_us: Micros| -> Result<Vec<u64>, String> {
        for side in &mut sides {
            assert!(side.advance_to(at_us, || true));
        }
        expect.iter().map(|one| metric(one, &sides, &link.selection)).collect()
    };
    let at_start = values_at(0)?;
    let before = values_at(from)?;
    let after = values_at(until)?;
    if expect.iter().zip(at_start).all(|(one, value)| one.holds(value)) {
        return Err("the checkpoints hold before anything has happened".to_owned());
    }
    let mut wrong = Vec::new();
    for (index, one) in expect.iter().enumerate() {
        let value = after[index] - if one.in_clip { before[index] } else { 0 };
        if !one.holds(value) {
            wrong.push(format!("checkpoint {}: {} is {value}", index + 1, one.observe));
        }
    }
    if wrong.is_empty() {
        Ok(())
    } else {
        Err(wrong.join(", "))
    }
}

/// Plays every `step`th question.
fn assert_runs_meet_their_checkpoints(step: usize) {
    let mut wrong = Vec::new();
    for InterviewQuestion { id, link, expect, .. } in bank().questions().step_by(step) {
        if let Err(problem) = prove(link, expect) {
            wrong.push(format!("{id}: {problem}"));
        }
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

#[test]
fn the_runs_of_some_questions_meet_their_checkpoints() {
    assert_runs_meet_their_checkpoints(40);
}

#[test]
fn a_run_that_does_not_show_the_answer_is_found() {
    let problem = |parts: &str, equals: u64| {
        let expect = serde_json::json!({ "observe": "duplicated", "equals": equals });
        let link = format!("#v1;scenario=said-twice;{parts}");
        prove(&link, &[serde_json::from_value(expect).unwrap()]).err()
    };
    assert_eq!(problem("step=2", 1), None);
    assert_eq!(problem("step=1", 1).unwrap(), "checkpoint 1: duplicated is 0");
    assert!(problem("step=1", 0).unwrap().contains("before anything"));
    assert!(problem("step=2;ack=1", 1).unwrap().contains("ack=1"));
}

#[test]
fn the_questions_cover_every_lesson_and_every_level() {
    let bank = bank();
    assert!(bank.questions().count() >= 80);
    for (id, _) in BUILT_IN.iter().filter(|(id, _)| !is_free_mode(id)) {
        let is_asked = bank.questions().any(|one| Link::scenario_of(&one.link).id() == *id);
        assert!(is_asked, "no question leads to {id}");
    }
    // So that no choice of a level and a subject gives an empty round.
    for QuestionSubject { title, questions, .. } in &bank.subjects {
        let levels: BTreeSet<Level> = questions.iter().map(|one| one.level).collect();
        assert_eq!(levels, BTreeSet::from(Level::ALL), "{title}");
    }
}

#[test]
fn statements_have_a_subject_of_their_own_and_both_answers_at_each_level() {
    let bank = bank();
    let subjects = bank.subjects.iter().filter(|subject| subject.is_true_or_false());
    let answers = subjects
        .flat_map(|subject| &subject.questions)
        .map(|one| (one.level, one.is_true));
    let wanted = Level::ALL.map(|level| [(level, Some(false)), (level, Some(true))]);
    assert_eq!(answers.collect::<BTreeSet<_>>(), wanted.into_iter().flatten().collect());
}

#[test]
fn ids_fit_in_an_address_and_texts_are_short() {
    let mut ids = BTreeSet::new();
    for one in bank().questions().cloned() {
        let id = one.id;
        let is_plain = id.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'));
        assert!(is_plain && ids.insert(id.clone()), "{id}");
        // A hundred words take about 45 seconds to say.
        for (text, most) in [
            (one.question, 35),
            (one.answer.join(" "), 100),
            (one.line, 25),
            (one.see, 35),
        ] {
            let words = text.split_whitespace().count();
            assert!((3..=most).contains(&words), "{id}: {words} words in: {text}");
            assert!(text.matches('`').count() % 2 == 0, "{id}: a backtick is missing");
        }
    }
}

mod sweep {
    #[test]
    fn the_run_of_every_question_meets_its_checkpoints() {
        super::assert_runs_meet_their_checkpoints(1);
    }
}
