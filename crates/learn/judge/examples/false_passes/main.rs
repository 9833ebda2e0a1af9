//! Searches for designs that pass a challenge by luck.
//!
//! ```text
//! cargo run --profile test -p partitura-judge --example false_passes -- MINUTES [SEED]
//! ```
//!
//! It varies the passing designs of the tests. A variant that passes without an objection is then run under the faults
//! that the requirements name, at random times and on random nodes. Each one that then violates a requirement is
//! printed as a design file, and the exit status is 1.

mod faults;
mod variants;

use partitura_design_board::plan_with_design;
use partitura_engine::base::Random;
use partitura_judge::{Design, Examination, Examiner, TestRun};
use partitura_lesson::Scenario;
use partitura_lesson::challenge::CHALLENGES;
use partitura_run::Plan;
use std::error::Error;
use std::fs;
use std::path::Path;
use std::process::ExitCode;
use std::rc::Rc;
use std::sync::Arc;
use std::time::{Duration, Instant};

/// How often each fault scenario with a fault is played again for one design.
const ROUNDS: usize = 3;

fn main() -> Result<ExitCode, Box<dyn Error>> {
    let mut arguments = std::env::args().skip(1);
    let minutes: u64 = arguments
        .next()
        .ok_or("give the minutes, and perhaps a seed")?
        .parse()?;
    let seed = arguments.next().map_or(Ok(1), |seed| seed.parse())?;
    let mut random = Random::named(seed, "false passes");
    let originals = passing_designs()?;
    let end = Instant::now() + Duration::from_secs(60 * minutes);
    let mut varied = 0;
    let mut passed = 0;
    let mut broken = 0;
    while Instant::now() < end {
        let original = pick(&originals, &mut random);
        let plan = variants::vary(original, &mut random);
        let Ok(design) = Design::new(&plan) else {
            continue;
        };
        varied += 1;
        if !is_good(&design)? {
            continue;
        }
        passed += 1;
        if let Some(failure) = break_at_random(&design, &mut random) {
            broken += 1;
            println!("{failure}{}", plan.scenario.write_design(&design.setup));
        }
    }
    println!("{varied} variants, {passed} passed without an objection, {broken} of those broke a requirement");
    Ok(if broken > 0 {
        ExitCode::FAILURE
    } else {
        ExitCode::SUCCESS
    })
}

fn pick<'a, T>(all: &'a [T], random: &mut Random) -> &'a T {
    &all[random.below(all.len() as u32) as usize]
}

fn passing_designs() -> Result<Vec<Plan>, Box<dyn Error>> {
    let mut plans = Vec::new();
    for (id, _) in CHALLENGES {
        let challenge = Rc::new(Scenario::built_in(id).ok_or("a challenge is missing")?);
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/designs").join(id);
        let mut files = fs::read_dir(&folder)?
            .map(|entry| Ok(entry?.path()))
            .collect::<std::io::Result<Vec<_>>>()?;
        files.retain(|file| {
            file.file_name()
                .is_some_and(|name| name.to_string_lossy().starts_with("pass-"))
        });
        files.sort();
        for file in files {
            let setup = challenge
                .read_design(&fs::read_to_string(file)?)
                .map_err(|errors| errors.to_string())?;
            plans.push(plan_with_design(challenge.clone(), &setup)?);
        }
    }
    Ok(plans)
}

/// Whether the design passes without an objection. The first failure ends its test.
fn is_good(design: &Design) -> Result<bool, String> {
    let mut examination = Examination::new(design.clone());
    let mut examiner = Examiner::new(design.clone());
    // An examiner stays with the seed of its last run, because it has cached the start of that run.
    let mut seed = None;
    while examination.played() < examination.runs() {
        let Some(run) = examination.next_run(seed) else { break };
        seed = Some(run.seed);
        let outcome = examiner.play(run)?;
        if outcome.findings.iter().any(|finding| finding.failure.is_some()) {
            return Ok(false);
        }
        examination.add(outcome);
    }
    Ok(examination.has_passed() && design.objections()?.is_empty())
}

/// Runs the design under randomised faults. Returns TOML comments that describe the first run that violates a
/// requirement, or `None` if none does.
fn break_at_random(design: &Design, random: &mut Random) -> Option<String> {
    for _ in 0..ROUNDS {
        let mut randomised = design.clone();
        let fault_scenarios = &design.challenge.fault_scenarios;
        let at_random = fault_scenarios
            .iter()
            .map(|fault_scenario| faults::at_random(fault_scenario, design, random));
        Arc::make_mut(&mut randomised.challenge).fault_scenarios = at_random.collect();
        let mut examiner = Examiner::new(randomised);
        let seed = 1_000 + random.below_u64(1_000_000);
        for (index, fault_scenario) in fault_scenarios.iter().enumerate() {
            if !faults::has_fault(fault_scenario) || design.challenge.requirements_on(index).next().is_none() {
                continue;
            }
            // Some faults are impossible on a random node, such as a crash in a call that it never makes.
            let Ok(outcome) = examiner.play(TestRun {
                seed,
                fault_scenario: index,
            }) else {
                continue;
            };
            if let Some(report) = outcome.findings.iter().find_map(|finding| finding.failure.as_ref()) {
                return Some(format!(
                    "# {}, seed {seed}: {:?} {}, limit {}: {}\n# {:?}\n",
                    fault_scenario.id, report.flaw, report.amount, report.limit, report.cause.words, outcome.actions
                ));
            }
        }
    }
    None
}
