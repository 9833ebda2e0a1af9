//! Scenario files: built-in files keep their promises, and errors are reported with their position.

use partitura_engine::sim::World;
use partitura_engine::trace::Fact;
use partitura_lesson::{
    Answers, Ask, BEFORE_AN_INTERVIEW, BUILT_IN, CORE_LESSONS, STORY, Scenario, StepMetric, Text, is_free_mode,
};
use rayon::prelude::*;
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

#[test]
fn every_file_in_the_folder_is_built_in() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../scenarios");
    let names = fs::read_dir(folder)
        .unwrap()
        .map(|entry| entry.unwrap().file_name().into_string().unwrap());
    let mut ids: Vec<String> = names
        .filter_map(|name| Some(name.strip_suffix(".toml")?.to_owned()))
        .collect();
    ids.retain(|id| !id.starts_with("glossary") && !["index", "moved", "revisions"].contains(&id.as_str()));
    ids.sort();
    let mut built_in = BUILT_IN.map(|(id, _)| id.to_owned());
    built_in.sort();
    assert_eq!(ids, built_in);
}

#[test]
fn the_core_lessons_keep_their_promises() {
    assert_promises_are_kept(CORE_LESSONS);
}

fn assert_promises_are_kept(ids: &[&str]) {
    let broken = ids.par_iter().map(|id| {
        let scenario = Scenario::built_in(id).unwrap();
        assert_eq!(scenario.id, *id, "the file's name is the scenario's id");
        let failures = scenario.verify().err().unwrap_or_default();
        let lines = failures.iter().map(|failure| format!("{id}.toml:{failure}"));
        lines.collect::<Vec<_>>()
    });
    let broken: Vec<Vec<String>> = broken.collect();
    assert!(broken.iter().all(Vec::is_empty), "{}", broken.concat().join("\n"));
}

/// `verify` has already checked that each event is visible and that each question has exactly one answer.
#[test]
fn every_lesson_is_short_and_has_a_question_a_picture_and_a_summary() {
    const MAX_WORDS: usize = 70;
    let words = |texts: &[Text]| -> usize { texts.iter().map(|t| t.to_string().split_whitespace().count()).sum() };
    let mut wrong = Vec::new();
    for (id, _) in BUILT_IN.iter().filter(|(id, _)| !is_free_mode(id)) {
        let scenario = Scenario::built_in(id).unwrap();
        if scenario.question.is_none() || scenario.remember.len() != 3 {
            wrong.push(format!(
                "{id}: a lesson answers a question, and ends with three sentences"
            ));
        }
        if scenario.rests_on.is_empty() {
            wrong.push(format!("{id}: a lesson says what it rests on"));
        }
        for step in &scenario.steps {
            let said = step.say.as_ref().map_or(0, |say| words(std::slice::from_ref(say)));
            let long = words(&step.paragraphs) + said;
            if long > MAX_WORDS {
                wrong.push(format!("{id}, \"{}\": {long} words, at most {MAX_WORDS}", step.title));
            }
            // A clip whose actions all fail is never played as it is written. A control may take the place of `say`.
            let is_unplayed = step
                .ask
                .as_ref()
                .is_some_and(|ask| ask.has_actions() && ask.scripted_choice().is_none());
            let lacks_say = step.say.is_none() && step.control.is_none();
            if step.shows.is_empty() && !is_unplayed || lacks_say || step.checkpoints.is_empty() {
                wrong.push(format!("{id}, \"{}\": shows, say and expect are needed", step.title));
            }
            if step.button.is_some() == step.ask.is_some() {
                wrong.push(format!(
                    "{id}, \"{}\": a step has either a button or a question",
                    step.title
                ));
            }
            // After a guess, the lesson shows the number that decides the question.
            let decides = |ask: &Ask, metric: &StepMetric| match &ask.answers {
                Answers::Number(number) => number.observe.observe == metric.observe.observe,
                Answers::Choices(choices) => {
                    let mut looked_at = choices.iter().flat_map(|choice| &choice.when);
                    looked_at.any(|looked_at| looked_at.observe == metric.observe.observe)
                }
            };
            if let Some(ask) = &step.ask
                && !step.metric.as_ref().is_some_and(|metric| decides(ask, metric))
            {
                wrong.push(format!(
                    "{id}, \"{}\": the figure is none that the answers look at",
                    step.title
                ));
            }
            // A view needs no label, because it has a title of its own.
            if step.view.is_none() && step.highlight.iter().all(|pointer| pointer.label.is_none()) {
                wrong.push(format!("{id}, \"{}\": nothing in the picture has a label", step.title));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn the_story_is_about_one_shop_and_each_subject_has_a_choice_of_actions() {
    let lessons = Vec::from_iter(STORY.iter().map(|id| Scenario::built_in(id).unwrap()));
    let cast = |lesson: &Scenario| {
        let (topic, group) = (&lesson.setup.topics[0], lesson.setup.groups[0].name().to_owned());
        (
            lesson.producer_name.clone(),
            topic.name.clone(),
            topic.workload.keys.clone(),
            group,
        )
    };
    for lesson in &lessons[1..] {
        assert_eq!(cast(lesson), cast(&lessons[0]), "{}", lesson.id);
        let mut asks = lesson.steps.iter().filter_map(|step| step.ask.as_ref());
        assert!(asks.any(Ask::has_actions), "{}", lesson.id);
    }
    assert!(
        lessons
            .iter()
            .flat_map(|lesson| &lesson.steps)
            .all(|step| !step.why.is_empty())
    );
    let minutes = Vec::from_iter(lessons[1..].iter().map(Scenario::minutes));
    assert!(minutes.iter().sum::<u64>() <= 20, "{minutes:?}");
}

#[test]
fn the_story_asks_in_half_of_its_steps_and_repeats_none() {
    const MAX_STEPS: usize = 35;
    let lessons = Vec::from_iter(STORY.iter().map(|id| Scenario::built_in(id).unwrap()));
    let steps = Vec::from_iter(lessons.iter().flat_map(|lesson| &lesson.steps));
    let asking = steps.iter().filter(|step| step.ask.is_some()).count();
    assert!(
        steps.len() <= MAX_STEPS && 2 * asking >= steps.len(),
        "{asking} of {}",
        steps.len()
    );
    for step in &steps {
        // A bare number could mean anything. A lag has its words already.
        if let Some(metric) = step
            .metric
            .as_ref()
            .filter(|_| step.ask.as_ref().is_some_and(Ask::has_actions))
        {
            assert!(
                metric.words.is_some() || metric.observe.observe.name == "unprocessed",
                "{}",
                step.title
            );
        }
    }
    for pair in steps.windows(2) {
        assert!(
            pair[0].button.is_none() || pair[0].button != pair[1].button,
            "{}",
            pair[1].title
        );
    }
    for pair in lessons.iter().flat_map(|lesson| lesson.steps.windows(2)) {
        assert!(pair[0].until_us() <= pair[1].at_us, "{}", pair[1].title);
    }
}

#[test]
fn each_lesson_before_an_interview_is_about_the_shop_and_tells_no_result_early() {
    let products = |lesson: &Scenario| lesson.setup.topics[0].workload.keys.clone();
    let first = Scenario::built_in(BEFORE_AN_INTERVIEW[0]).unwrap();
    for id in BEFORE_AN_INTERVIEW {
        let lesson = Scenario::built_in(id).unwrap();
        assert_eq!(lesson.producer_name, first.producer_name, "{id}");
        assert!(products(&lesson).starts_with(&products(&first)), "{id}");
        for step in &lesson.steps {
            assert!(step.ask.is_some() || step.situation.is_some(), "{id}: {}", step.title);
        }
    }
}

#[test]
fn a_spoken_answer_takes_about_30_seconds() {
    for id in CORE_LESSONS {
        let sentences = Scenario::built_in(id).unwrap().remember;
        let words: usize = sentences
            .iter()
            .map(|text| text.to_string().split_whitespace().count())
            .sum();
        // People speak about 150 words a minute.
        assert!((60..=85).contains(&words), "{id}: {words} words");
    }
}

#[test]
fn salting_continues_the_run_of_the_hot_partition() {
    let [hot, salting] = ["hot-partition", "salting"].map(|id| Scenario::built_in(id).unwrap());
    let choice_us = hot.steps[3].at_us;
    let digest = |lesson: &Scenario| {
        let mut world = World::new(&lesson.setup);
        world.run_until(choice_us);
        world.trace().digest()
    };
    assert_eq!((digest(&salting), salting.steps[1].at_us), (digest(&hot), choice_us));
}

/// A lesson has a scene, a failure and a fix. A reader can only guess after the scene.
#[test]
fn every_lesson_has_three_steps_and_asks_after_the_first() {
    let mut wrong = Vec::new();
    for (id, _) in BUILT_IN.iter().filter(|(id, _)| !is_free_mode(id)) {
        let steps = Scenario::built_in(id).unwrap().steps;
        if steps.len() < 3 {
            wrong.push(format!("{id}: a lesson has at least three steps, not {}", steps.len()));
        }
        match steps.iter().position(|step| step.ask.is_some()) {
            None => wrong.push(format!("{id}: no step asks for a guess")),
            Some(0) => wrong.push(format!("{id}: the first step shows the scene, and has no question")),
            Some(_) => {}
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// The processing time of each listed record, by its text.
fn processed_at(scenario: &Scenario) -> BTreeMap<String, u64> {
    let mut world = World::new(&scenario.setup);
    let mut texts = BTreeMap::new();
    let mut processed = BTreeMap::new();
    let mut seen = 0;
    while world.now() < scenario.until_us {
        world.run_until(world.now() + 10_000);
        for replica in &world.first().view().replicas {
            for record in &replica.last {
                if let Some(value) = record.value {
                    let text = world.dictionary().value_text(value).to_string();
                    texts.insert((record.subject, record.sequence), text);
                }
            }
        }
        for event in world.trace().since(seen) {
            seen = event.id;
            if let Fact::RecordProcessed { subject, sequence, .. } = event.fact
                && let Some(text) = texts.get(&(subject, sequence))
            {
                processed.insert(text.clone(), event.at);
            }
        }
    }
    processed
}

#[test]
fn without_keys_the_goal_is_read_before_the_kick_off_and_with_keys_order_is_kept() {
    let scenario = Scenario::built_in("world-cup").unwrap();
    let processed = processed_at(&scenario);
    let at = |start: &str| *processed.iter().find(|(text, _)| text.starts_with(start)).unwrap().1;
    assert!(at("23' GOAL Messi") < at("Kick-off"), "without keys");
    assert!(
        at("Kick-off") < scenario.steps[0].until_us(),
        "the first step shows both"
    );

    let keyed = |at_us: u64| at_us >= 2_800_000;
    let listed = scenario.setup.topics[0]
        .workload
        .listed
        .iter()
        .filter(|event| keyed(event.at_us));
    let times: Vec<u64> = listed.map(|event| processed[&event.value]).collect();
    assert_eq!(times.len(), 21);
    assert!(times.is_sorted(), "with keys: {times:?}");
}

mod sweep {
    use super::*;

    #[test]
    fn every_lesson_keeps_its_promises() {
        assert_promises_are_kept(&BUILT_IN.map(|(id, _)| id));
    }

    /// A variant can be checked early. But its zeros are promises, such as "nothing is lost", and the page plays it to the end.
    #[test]
    fn a_zero_of_a_variant_holds_at_the_end_of_the_run() {
        /// The metrics that describe one moment, so that a zero only says "not yet", or "not now".
        const OF_A_MOMENT: [&str; 4] = ["consumers", "unprocessed", "sqs_processed", "pulsar_processed"];
        let wrong = BUILT_IN.par_iter().flat_map_iter(|(id, _)| {
            let mut scenario = Scenario::built_in(id).unwrap();
            scenario.steps.clear();
            scenario.variants.retain_mut(|variant| {
                let promises = &mut variant.checkpoints;
                promises.retain(|own| own.at_most == Some(0) && !OF_A_MOMENT.contains(&own.observe.name));
                let is_early = std::mem::replace(&mut variant.at_us, scenario.until_us) < scenario.until_us;
                is_early && !promises.is_empty()
            });
            // The lesson's own run is not needed.
            scenario.until_us = 0;
            let failures = scenario.verify().err().unwrap_or_default();
            failures.into_iter().map(move |failure| format!("{id}.toml:{failure}"))
        });
        assert_eq!(wrong.collect::<Vec<_>>(), [""; 0]);
    }
}
