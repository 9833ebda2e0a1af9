//! `partitura challenge`: tests a design, as *Test my design* does on the page.

use crate::end::Failure;
use crate::input::{fragment_of, mistakes, read_link, read_scenario, read_text};
use partitura_design_board::plan_with_design;
use partitura_engine::setup::decimal::format_seconds;
use partitura_engine::setup::did_you_mean;
use partitura_format::joined;
use partitura_judge::{Design, Examination, Examiner, Hint, Objection, RequirementState, RequirementVerdict, dollars};
use partitura_lesson::Scenario;
use partitura_lesson::challenge::{CHALLENGES, ViolationKind};
use partitura_run::Plan;
use partitura_run::plan::link::Link;
use serde_json::{Value, json};
use std::fmt::Write as _;
use std::io::Write as _;
use std::ops::Range;
use std::path::Path;
use std::rc::Rc;
use std::sync::{Mutex, PoisonError};

/// Test a design against the requirements of a challenge
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Exit status: 0 if the design meets all requirements, 1 if it does not, 2 on invalid input.\n\n\
                  Example: partitura challenge ad-clicks 'https://example.org/#v1;scenario=ad-clicks;brokers=4'\n\n\
                  challenges/README.md describes the files, and each field of --json."
)]
pub(crate) struct Args {
    /// Built-in challenge ID, or a challenge file
    #[arg(value_name = "ID")]
    challenge: String,
    /// Design file, quoted share link, or file containing a share link
    #[arg(value_name = "DESIGN")]
    design: String,
    /// Seeds to run instead of the challenge's own, such as 100..300 (end exclusive)
    #[arg(long, value_name = "FROM..TO", value_parser = seeds)]
    seeds: Option<Range<u64>>,
    /// Print JSON
    #[arg(long)]
    json: bool,
}

fn seeds(text: &str) -> Result<Range<u64>, String> {
    let range = text
        .split_once("..")
        .and_then(|(from, to)| Some(from.parse().ok()?..to.parse().ok()?));
    let range = range.filter(|range: &Range<u64>| !range.is_empty() && range.end - range.start <= 10_000);
    range.ok_or_else(|| "write 1 to 10 000 seeds as FROM..TO, such as 100..300".to_owned())
}

/// Runs `partitura challenge`: tests a design against the requirements of a challenge, and prints the verdicts. Fails
/// if the design does not pass.
pub(crate) fn challenge(args: &Args) -> Result<(), Failure> {
    let scenario = Rc::new(read_challenge(&args.challenge)?);
    let plan = read_design(&scenario, &args.design)?;
    let design = Design::new(&plan).map_err(Failure::BadInput)?;
    let examination = play(match args.seeds.clone() {
        Some(seeds) => Examination::on_seeds(seeds.collect(), design),
        None => Examination::new(design),
    })?;
    let text = match args.json {
        true => format!("{:#}\n", as_json(&examination, &plan)),
        false => as_text(&examination, &plan),
    };
    std::io::stdout().write_all(text.as_bytes()).map_err(Failure::stdout)?;
    if examination.has_passed() {
        Ok(())
    } else {
        Err(Failure::CheckFailed)
    }
}

/// Loads the built-in challenge `name`, or else the scenario file at that path, which must have a challenge.
fn read_challenge(name: &str) -> Result<Scenario, Failure> {
    let ids = CHALLENGES.map(|(id, _)| id);
    let built_in = if ids.contains(&name) {
        Scenario::built_in(name)
    } else {
        None
    };
    let scenario = match built_in {
        Some(scenario) => scenario,
        None if Path::new(name).exists() => read_scenario(Path::new(name))?,
        None => {
            let hint = did_you_mean(name, ids);
            let all = ids.join(", ");
            return Err(Failure::BadInput(format!(
                "there is no challenge or file {name}{hint}\nChallenges: {all}"
            )));
        }
    };
    if scenario.challenge.is_none() {
        return Err(Failure::BadInput(format!("{name} has no table [challenge]")));
    }
    Ok(scenario)
}

/// Reads a design from a file or a link, and applies it to `challenge`. Only the design is taken from a link, so a link
/// with an easier version of the challenge gains nothing.
fn read_design(challenge: &Rc<Scenario>, design: &str) -> Result<Plan, Failure> {
    let text = if link_fragment(design).is_some() {
        design.to_owned()
    } else {
        read_text(Path::new(design))?
    };
    // A file may contain a link, too.
    let setup = match link_fragment(text.trim()) {
        Some(fragment) => {
            let link = read_link(fragment)?;
            let lesson = link.lesson();
            if lesson.id != challenge.id {
                let message = format!("the link is for {}, not for {}", lesson.id, challenge.id);
                return Err(Failure::BadInput(message));
            }
            link.plan(lesson).setup().map_err(Failure::BadInput)?
        }
        None => (challenge.read_design(&text)).map_err(|errors| Failure::BadInput(mistakes(design, &errors)))?,
    };
    plan_with_design(challenge.clone(), &setup).map_err(Failure::BadInput)
}

/// Returns the URL fragment of `text`, if all of it is one link.
fn link_fragment(text: &str) -> Option<&str> {
    if text.contains('\n') { None } else { fragment_of(text) }
}

/// Simulates all runs of the examination in parallel on all cores.
fn play(mut examination: Examination) -> Result<Examination, Failure> {
    // The objections that an interviewer would raise are found once, apart from the runs.
    examination.objections = Some(examination.design.objections().map_err(Failure::BadInput)?);
    let design = examination.design.clone();
    let shared = Mutex::new(examination);
    let lock = || shared.lock().unwrap_or_else(PoisonError::into_inner);
    let results = rayon::broadcast(|_| {
        let mut examiner = Examiner::new(design.clone());
        // A thread prefers runs of its last seed, because its examiner has cached their common beginning.
        let mut last_seed = None;
        loop {
            let Some(run) = lock().next_run(last_seed) else {
                return Ok(());
            };
            last_seed = Some(run.seed);
            let outcome = examiner.play(run)?;
            lock().add(outcome);
        }
    });
    results
        .into_iter()
        .collect::<Result<(), String>>()
        .map_err(Failure::BadInput)?;
    Ok(shared.into_inner().unwrap_or_else(PoisonError::into_inner))
}

/// Returns the URL fragment that replays the worst run. `None` if there is no such run, or the challenge is not an
/// unmodified built-in one.
fn watch_link(verdict: &RequirementVerdict, plan: &Plan) -> Option<String> {
    let replay = verdict.replay.as_ref()?;
    if Scenario::built_in(&plan.scenario.id)? != *plan.scenario {
        return None;
    }
    let link = Link::from_plan(&replay.plan(plan).ok()?, None, Some(replay.from_us));
    link.to_fragment().ok().map(|fragment| format!("#{fragment}"))
}

/// Formats the verdict on each requirement, an interviewer's objections, the cost and the follow-up questions.
fn as_text(examination: &Examination, plan: &Plan) -> String {
    let challenge = &examination.design.challenge;
    let verdicts = examination.verdicts();
    let met = verdicts.iter().filter(|one| one.state == RequirementState::Met).count();
    let title = &plan.scenario.title;
    let all = verdicts.len();
    let mut text = format!("{title}: the design meets {met} of {all} requirements.\n\n");
    for (requirement, verdict) in challenge.requirements.iter().zip(&verdicts) {
        let is_met = verdict.state == RequirementState::Met;
        let mark = if is_met { "pass" } else { "FAIL" };
        let _ = writeln!(text, "{mark}  {}\n      {}", requirement.title, verdict.sentence());
        if let Some(hint) = verdict.hint_text(requirement, &plan.scenario.glossary) {
            let _ = writeln!(text, "      Hint: {hint}");
            let settings = verdict.hint.map_or_default(Hint::simulator_settings);
            if !settings.is_empty() {
                let _ = writeln!(
                    text,
                    "      In a design file (simulator only): {}",
                    joined(settings, ", ")
                );
            }
        }
        if !is_met && let Some(lesson) = verdict.lesson(requirement) {
            let _ = writeln!(text, "      Lesson: {lesson}");
        }
    }

    if let Some(objections) = examination.objections.as_ref().filter(|all| !all.is_empty()) {
        text += "\nAn interviewer would object:\n";
        for objection in objections {
            let _ = writeln!(text, "- {}. {}", objection.title, objection.text);
        }
    }
    let cost = examination.design.cost();
    let total = dollars(cost.total);
    let best = dollars(challenge.best_cost);
    let _ = writeln!(text, "\nIt costs {total} a month. The best known design costs {best}.");

    if let Some(sentences) = examination.sentences() {
        text += "\nSay it in the interview:\n";
        for sentence in &sentences {
            let _ = writeln!(text, "- {sentence}");
        }
    }
    if examination.has_passed() {
        text += "\nFollow-up questions:\n";
        for (title, verdict) in examination.follow_ups() {
            let answer = if verdict.state == RequirementState::Met {
                "survives"
            } else {
                "fails"
            };
            let _ = writeln!(text, "- {title}: it {answer}. {}", verdict.sentence());
        }
    }
    text
}

/// Returns the result of the examination for `--json`. Each `watch` is a link that replays a run.
fn as_json(examination: &Examination, plan: &Plan) -> Value {
    let result = |title: &str, verdict: &RequirementVerdict| {
        // The amount of `Late` is a time in microseconds, and is written in seconds. The others are counts.
        let metrics = verdict.amounts.iter().map(|(violation, amount)| {
            let figure: Value = if *violation == ViolationKind::Late {
                format_seconds(*amount).parse().unwrap_or_default()
            } else {
                json!(amount)
            };
            (violation.name().to_owned(), figure)
        });
        json!({
            "title": title,
            "passed": verdict.state == RequirementState::Met,
            "sentence": verdict.sentence(),
            "runs": verdict.runs,
            "failed_runs": verdict.failed_runs,
            "figures": Value::Object(metrics.collect()),
            "watch": watch_link(verdict, plan),
        })
    };
    let challenge = &examination.design.challenge;
    let cost = examination.design.cost();
    let requirements = challenge
        .requirements
        .iter()
        .zip(examination.verdicts())
        .map(|(requirement, verdict)| {
            let mut result = result(&requirement.title, &verdict);
            let hint = verdict
                .hint_text(requirement, &plan.scenario.glossary)
                .map(|hint| hint.to_string());
            result["hint"] = json!(hint);
            result["lesson"] = json!(verdict.lesson(requirement));
            result
        });
    let objection =
        |one: &Objection| json!({ "title": one.title, "text": one.text, "watch": format!("#{}", one.link) });
    let follow_ups = examination.follow_ups();
    json!({
        "challenge": plan.scenario.id,
        "passed": examination.has_passed(),
        "demands": requirements.collect::<Vec<_>>(),
        "objections": examination.objections.iter().flatten().map(objection).collect::<Vec<_>>(),
        "cost": {
            "total": cost.total,
            "best_known": challenge.best_cost,
            "brokers": cost.brokers,
            "consumers": cost.consumers,
            "replicas": cost.replicas,
        },
        "sentences": examination.sentences(),
        "follow_ups": follow_ups.iter().map(|(title, verdict)| result(title, verdict)).collect::<Vec<_>>(),
    })
}
