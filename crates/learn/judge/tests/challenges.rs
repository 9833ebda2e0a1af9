//! Each challenge has designs that pass, and for each requirement a plausible one that fails on it. They are in
//! `designs/`.

use partitura_design_board::plan_with_design;
use partitura_engine::setup::{ScopedSetting, Setting};
use partitura_judge::{Design, Examination, Examiner, HINTS, Hint, RequirementState, RequirementVerdict, TestRun};
use partitura_lesson::challenge::{CHALLENGES, Challenge};
use partitura_lesson::{BUILT_IN, Glossary, Scenario};
use partitura_run::Plan;
use rayon::prelude::*;
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::rc::Rc;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// The challenge that is played without the sweeps, too.
const SAMPLE: &str = "notifications";

/// The name, the text and the plan of each file whose name begins so. A line `# Challenge: OLD => NEW` changes the
/// challenge, for a cause that no built-in requirement meets.
fn designs(id: &str, prefix: &str) -> Vec<(String, String, Plan)> {
    let (_, file) = CHALLENGES.iter().find(|(known, _)| *known == id).unwrap();
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/designs").join(id);
    let names = fs::read_dir(&folder)
        .unwrap()
        .map(|entry| entry.unwrap().file_name().into_string().unwrap());
    let read = |name: String| {
        let text = fs::read_to_string(folder.join(&name)).unwrap();
        let changes = line(&text, "Challenge")
            .unwrap_or_default()
            .split("; ")
            .filter_map(|one| one.split_once(" => "));
        let file = changes.fold((*file).to_owned(), |file, (old, new)| file.replace(old, new));
        let challenge = Rc::new(Scenario::parse(&file).unwrap());
        let setup = challenge
            .read_design(&text)
            .unwrap_or_else(|errors| panic!("{id}/{name}:{errors}"));
        let plan = plan_with_design(challenge.clone(), &setup).unwrap();
        let saved = challenge
            .read_design(&challenge.write_design(&plan.setup().unwrap()))
            .unwrap();
        assert_eq!(
            plan_with_design(challenge.clone(), &saved).unwrap().settings,
            plan.settings,
            "{id}/{name} as the page saves it"
        );
        (name, text, plan)
    };
    names.filter(|name| name.starts_with(prefix)).map(read).collect()
}

/// Plays the runs of one requirement until it fails.
fn verdict_on(requirement: usize, plan: &Plan) -> RequirementVerdict {
    let design = Design::new(plan).unwrap();
    let challenge = design.challenge.clone();
    let mut examiner = Examiner::new(design.clone());
    let mut examination = Examination::new(design);
    for &seed in &challenge.seeds {
        for &fault_scenario in challenge.requirements[requirement].fault_scenarios() {
            if examination.verdicts()[requirement].state == RequirementState::Open {
                examination.add(examiner.play(TestRun { seed, fault_scenario }).unwrap());
            }
        }
    }
    examination.verdicts().swap_remove(requirement)
}

fn passing_designs_pass(id: &str) {
    let mut costs = Vec::new();
    for (name, _, plan) in designs(id, "pass-") {
        let examination = Examination::new(Design::new(&plan).unwrap()).play().unwrap();
        let sentences: Vec<String> = examination
            .verdicts()
            .iter()
            .map(RequirementVerdict::sentence)
            .collect();
        assert!(
            examination.is_good() && examination.is_over(),
            "{name}: {sentences:#?} {:?}",
            examination.objections
        );
        costs.push(examination.design.cost().total);
    }
    assert!(costs.len() >= 2);
    let best = Scenario::built_in(id).unwrap().challenge.unwrap().best_cost;
    assert_eq!(
        costs.into_iter().min(),
        Some(best),
        "the best known design is among them"
    );
}

/// The rest of the line `# TAG: …` of a file.
fn line<'t>(text: &'t str, tag: &str) -> Option<&'t str> {
    text.lines().find_map(|line| line.strip_prefix(&format!("# {tag}: ")))
}

/// The settings in backticks.
fn real_settings(hint: Hint) -> impl Iterator<Item = &'static Setting> {
    let names = hint.text().split('`').skip(1).step_by(2);
    names.map(|name| Setting::named(name).unwrap())
}

/// Sets values such as `a=1; b=2`. Each is of a setting that the hint names, or adds or connects a part.
fn apply(hint: Hint, values: &str, mut plan: Plan) -> Result<Plan, String> {
    let of_parts = [
        "more.topics",
        "more.groups",
        "group.topics",
        "output.topic",
        "sink.name",
    ];
    for (name, value) in values.split("; ").map(|one| one.split_once('=').unwrap()) {
        let scoped = ScopedSetting::named(name)?;
        if !real_settings(hint)
            .chain(hint.simulator_settings())
            .map(|setting| setting.name)
            .chain(of_parts)
            .any(|named| named == scoped.setting.name)
        {
            return Err(format!("the hint {hint:?} does not name {name}"));
        }
        plan.set(scoped, value)?;
    }
    plan.setup().map(|_| plan)
}

/// The line `# Verdict: …` is a part of the sentence. The values of `# Hint: …` follow its hint, which is returned.
fn check_failure(requirement: usize, text: &str, plan: Plan) -> Result<Option<Hint>, String> {
    let verdict = verdict_on(requirement, &plan);
    if verdict.state != RequirementState::Failed || !verdict.sentence().contains(line(text, "Verdict").unwrap()) {
        return Err(verdict.sentence());
    }
    let hint = verdict.hint.ok_or("it has no hint")?;
    let Some(values) = line(text, "Hint") else {
        return Ok(None);
    };
    match verdict_on(requirement, &apply(hint, values, plan)?) {
        mended if mended.state == RequirementState::Met => Ok(Some(hint)),
        mended => Err(format!("after the hint {hint:?}: {}", mended.sentence())),
    }
}

/// Checks the failing designs of a challenge. Returns the hints that were tried.
fn check_failures(id: &str) -> BTreeSet<Hint> {
    let (mut tried, mut problems) = (BTreeSet::new(), Vec::new());
    for requirement in 0..Scenario::built_in(id).unwrap().challenge.unwrap().requirements.len() {
        let designs = designs(id, &format!("fail-{}-", requirement + 1));
        if designs.is_empty() {
            problems.push(format!("{id}: no design fails on requirement {}", requirement + 1));
        }
        for (name, text, plan) in designs {
            match check_failure(requirement, &text, plan) {
                Ok(hint) => tried.extend(hint),
                Err(problem) => problems.push(format!("{id}/{name}: {problem}")),
            }
        }
    }
    assert!(problems.is_empty(), "{problems:#?}");
    tried
}

#[test]
fn the_designs_of_one_challenge_pass_and_fail_as_their_files_say() {
    passing_designs_pass(SAMPLE);
    assert!(!check_failures(SAMPLE).is_empty());
    an_interviewer_objects(SAMPLE);
}

#[test]
fn each_hint_has_a_lesson_and_names_only_what_a_design_can_change() {
    for (hint, lesson, text) in HINTS {
        assert!(BUILT_IN.iter().any(|(id, _)| id == lesson), "{hint:?}");
        assert!(Glossary::built_in().text(text).0.len() > 1, "the marks of {hint:?}");
        for setting in real_settings(*hint).chain(hint.simulator_settings()) {
            assert_eq!(Challenge::check_choice(setting), Ok(()));
        }
        assert!(!real_settings(*hint).any(Setting::is_simulator_only), "{hint:?}");
    }
}

/// The line `# Objections: …` has their titles. A file `objected-…` meets all requirements, and still has nothing to
/// say.
fn an_interviewer_objects(id: &str) {
    for (name, text, plan) in designs(id, "") {
        let Some(wanted) = line(&text, "Objections") else {
            continue;
        };
        let design = Design::new(&plan).unwrap();
        let titles: Vec<String> = design.objections().unwrap().into_iter().map(|one| one.title).collect();
        assert_eq!(titles.join("; "), wanted, "{name}");
        if name.starts_with("objected-") {
            let examination = Examination::new(design).play().unwrap();
            assert_eq!(
                (examination.has_passed(), examination.sentences()),
                (true, None),
                "{name}"
            );
        }
    }
}

#[test]
fn a_design_that_does_nothing_fails_each_demand_that_is_played() {
    for (id, _) in CHALLENGES {
        let plan = Plan::new(Rc::new(Scenario::built_in(id).unwrap()));
        let requirements = &plan.scenario.challenge.as_ref().unwrap().requirements;
        for requirement in
            (0..requirements.len()).filter(|requirement| !requirements[*requirement].fault_scenarios().is_empty())
        {
            let sentence = verdict_on(requirement, &plan).sentence();
            assert!(sentence.contains("no consumers write"), "{id}: {sentence}");
        }
    }
}

mod sweep {
    use super::*;

    fn others() -> impl ParallelIterator<Item = &'static str> {
        CHALLENGES.par_iter().map(|(id, _)| *id).filter(|id| *id != SAMPLE)
    }

    #[test]
    fn each_passing_design_passes() {
        others().for_each(passing_designs_pass);
    }

    #[test]
    fn each_design_gets_its_objections() {
        others().for_each(an_interviewer_objects);
    }

    #[test]
    fn each_requirement_fails_for_its_reason_and_each_hint_makes_one_pass() {
        let tried: BTreeSet<Hint> = CHALLENGES
            .par_iter()
            .flat_map_iter(|(id, _)| check_failures(id))
            .collect();
        assert_eq!(tried, HINTS.iter().map(|row| row.0).collect());
    }
}
