//! Plays the run of every interview question, and checks that it shows what the answer says. The lines of the cheat
//! sheet have the same links. `docs/guide/practice.md` describes the files.

use partitura_engine::base::Micros;
use partitura_engine::observe::{Measure, MeasureScope};
use partitura_engine::sim::Selection;
use partitura_lesson::{BUILT_IN, EMPTY, Scenario};
use partitura_run::Run;
use partitura_run::link::Link;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use std::collections::BTreeSet;
use std::rc::Rc;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Subject {
    title: String,
    questions: Vec<Question>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Question {
    id: String,
    level: String,
    question: String,
    answer: Vec<String>,
    line: String,
    link: String,
    see: String,
    expect: Vec<Checkpoint>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Checkpoint {
    observe: String,
    topic: Option<String>,
    partition: Option<u16>,
    key: Option<String>,
    /// Whether it is about the right one of two runs.
    #[serde(default)]
    right: bool,
    /// Whether it counts only what the clip of the step adds.
    #[serde(default)]
    in_clip: bool,
    equals: Option<u64>,
    at_least: Option<u64>,
    at_most: Option<u64>,
}

impl Checkpoint {
    fn read(&self, sides: &[Run], shown: &Selection) -> Result<u64, String> {
        let run = sides.get(usize::from(self.right)).ok_or("there is no right run")?;
        let measure = Measure::named(&self.observe)?;
        if matches!(measure.of, MeasureScope::Partition | MeasureScope::Key)
            && self.partition.is_none()
            && self.key.is_none()
        {
            return Err(format!("{} needs a partition or a key", self.observe));
        }
        let mut selection = shown.clone();
        selection.topic = self.topic.clone().or(selection.topic);
        Ok(measure.read(run.world().focus(&selection), self.partition, self.key.as_deref()))
    }

    fn holds(&self, value: u64) -> bool {
        match (self.equals.or(self.at_least), self.equals.or(self.at_most)) {
            (None, None) => false,
            (least, most) => (least.unwrap_or(0)..=most.unwrap_or(u64::MAX)).contains(&value),
        }
    }
}

fn read<T: DeserializeOwned>(name: &str) -> T {
    let path = format!("{}/../../static/tools/{name}.json", env!("CARGO_MANIFEST_DIR"));
    serde_json::from_str(&std::fs::read_to_string(&path).expect(&path)).expect(&path)
}

fn subjects() -> Vec<Subject> {
    let ids: Vec<String> = read("questions");
    ids.iter().map(|id| read(&format!("questions-{id}"))).collect()
}

fn questions() -> Vec<Question> {
    subjects().into_iter().flat_map(|subject| subject.questions).collect()
}

/// Plays a link as far as the page does: to its moment, or to the end of its step's clip. Returns what is wrong there.
fn prove(link: &str, expect: &[Checkpoint]) -> Result<(), String> {
    let (link, problems) = Link::parse(link);
    if let Some(problem) = problems.first() {
        return Err(problem.to_string());
    }
    let scenario = Rc::new(Scenario::built_in(&link.scenario).ok_or("no such scenario")?);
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
        expect.iter().map(|one| one.read(&sides, &link.selection)).collect()
    };
    let (at_start, before, after) = (values_at(0)?, values_at(from)?, values_at(until)?);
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

#[test]
fn the_run_of_every_question_meets_its_checkpoints() {
    let mut wrong = Vec::new();
    for Question { id, link, expect, .. } in questions() {
        if let Err(problem) = prove(&link, &expect) {
            wrong.push(format!("{id}: {problem}"));
        }
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

#[test]
fn a_run_that_does_not_show_the_answer_is_found() {
    let problem = |parts: &str, equals: u64| {
        let expect = serde_json::json!({ "observe": "duplicated", "equals": equals });
        let link = format!("#v1;scenario=said-twice;{parts}");
        prove(&link, &[serde_json::from_value(expect).unwrap()]).err()
    };
    assert_eq!(problem("step=2", 5), None);
    assert_eq!(problem("step=1", 5).unwrap(), "checkpoint 1: duplicated is 0");
    assert!(problem("step=1", 0).unwrap().contains("before anything"));
    assert!(problem("step=2;ack=1", 5).unwrap().contains("ack=1"));
}

#[test]
fn the_questions_cover_every_lesson_and_every_level() {
    let questions = questions();
    assert!(questions.len() >= 80);
    for (id, _) in BUILT_IN.iter().filter(|(id, _)| *id != EMPTY) {
        let is_asked = questions.iter().any(|one| Link::scenario_of(&one.link) == *id);
        assert!(is_asked, "no question leads to {id}");
    }
    // So that no choice of a level and a subject gives an empty round.
    for Subject { title, questions } in subjects() {
        let levels: BTreeSet<&str> = questions.iter().map(|one| one.level.as_str()).collect();
        assert_eq!(levels, BTreeSet::from(["junior", "senior", "staff"]), "{title}");
    }
}

#[test]
fn ids_fit_in_an_address_and_texts_are_short() {
    let mut ids = BTreeSet::new();
    for one in questions() {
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
