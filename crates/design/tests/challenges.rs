//! Each challenge has designs that pass, and for each demand a plausible one that fails on it. They are in `designs/`.

use partitura_design::board::plan_with_design;
use partitura_design::judge::{DemandState, DemandVerdict, Design, Examination, Examiner, TestRun};
use partitura_lesson::Scenario;
use partitura_lesson::challenge::CHALLENGES;
use partitura_run::Plan;
use std::fs;
use std::path::Path;
use std::rc::Rc;

/// The name, the text and the plan of each file whose name begins so.
fn designs(id: &str, prefix: &str) -> Vec<(String, String, Plan)> {
    let challenge = Rc::new(Scenario::built_in(id).unwrap());
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/designs").join(id);
    let names = fs::read_dir(&folder)
        .unwrap()
        .map(|entry| entry.unwrap().file_name().into_string().unwrap());
    let read = |name: String| {
        let text = fs::read_to_string(folder.join(&name)).unwrap();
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

/// Plays the runs of one demand until it fails.
fn verdict_on(demand: usize, plan: &Plan) -> DemandVerdict {
    let design = Design::new(plan).unwrap();
    let challenge = design.challenge.clone();
    let (mut examiner, mut examination) = (Examiner::new(design.clone()), Examination::new(design));
    for &seed in &challenge.seeds {
        for &trouble in challenge.demands[demand].troubles() {
            if examination.verdicts()[demand].state == DemandState::Open {
                examination.add(examiner.play(TestRun { seed, trouble }).unwrap());
            }
        }
    }
    examination.verdicts().swap_remove(demand)
}

fn passing_designs_pass(id: &str) {
    let mut costs = Vec::new();
    for (name, _, plan) in designs(id, "pass-") {
        let examination = Examination::new(Design::new(&plan).unwrap()).play().unwrap();
        let sentences: Vec<String> = examination.verdicts().iter().map(DemandVerdict::sentence).collect();
        assert!(
            examination.has_passed() && examination.is_over(),
            "{name}: {sentences:#?}"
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

/// A line `# Verdict: …` of the file is a part of the sentence.
fn each_demand_fails_for_its_reason(id: &str) {
    let demands = Scenario::built_in(id).unwrap().challenge.unwrap().demands.len();
    for demand in 0..demands {
        let designs = designs(id, &format!("fail-{}-", demand + 1));
        assert!(!designs.is_empty(), "no design fails on demand {}", demand + 1);
        for (name, text, plan) in designs {
            let reason = text
                .lines()
                .find_map(|line| line.strip_prefix("# Verdict: "))
                .expect(&name);
            let verdict = verdict_on(demand, &plan);
            let sentence = verdict.sentence();
            assert!(
                verdict.state == DemandState::Failed && sentence.contains(reason),
                "{name}: {sentence}"
            );
        }
    }
}

macro_rules! challenges {
    ($($module:ident),*) => {$(
        mod $module {
            fn id() -> String {
                stringify!($module).replace('_', "-")
            }

            #[test]
            fn passing_designs_pass() {
                super::passing_designs_pass(&id());
            }

            #[test]
            fn each_demand_fails_for_its_reason() {
                super::each_demand_fails_for_its_reason(&id());
            }
        }
    )*

    #[test]
    fn each_challenge_is_listed_here() {
        assert_eq!([$(stringify!($module).replace('_', "-")),*], CHALLENGES.map(|(id, _)| id));
    }};
}

challenges!(
    ad_clicks,
    ticket_sale,
    payments,
    orders,
    comments,
    transcoding,
    notifications,
    sensors
);

#[test]
fn a_design_that_does_nothing_fails_each_demand_that_is_played() {
    for (id, _) in CHALLENGES {
        let plan = Plan::new(Rc::new(Scenario::built_in(id).unwrap()));
        let demands = &plan.scenario.challenge.as_ref().unwrap().demands;
        for demand in (0..demands.len()).filter(|demand| !demands[*demand].troubles().is_empty()) {
            let sentence = verdict_on(demand, &plan).sentence();
            assert!(sentence.contains("no consumers write"), "{id}: {sentence}");
        }
    }
}
