//! Reads the scenarios that the command line names.

use crate::experiment::Experiment;
use crate::plan::Plan;
use crate::{Result, variation};
use partitura_engine::setup::did_you_mean;
use partitura_lesson::{BUILT_IN, Scenario, is_free_mode};
use partitura_run::plan::link::Link;

/// Reads an experiment from each of `sources`, which are lessons, files or links. If there are none, takes all lessons
/// that the driver can play. Fails if a named scenario cannot be played, before any time is spent on the others.
pub(crate) fn read_all(sources: &[String]) -> Result<Vec<Experiment>> {
    let mut experiments = Vec::new();
    if sources.is_empty() {
        for experiment in lessons().map(Experiment::new) {
            match Plan::new(&experiment) {
                Ok(_) => experiments.push(experiment),
                Err(unsupported) => eprintln!("{} is left out: {unsupported}", experiment.id()),
            }
        }
    }
    for source in sources {
        let experiment = Experiment::new(read(source).map_err(|error| format!("{source}: {error}"))?);
        Plan::new(&experiment).map_err(|unsupported| format!("{source}: {unsupported}"))?;
        experiments.push(experiment);
    }
    Ok(experiments)
}

/// All built-in lessons, in reading order.
pub(crate) fn lessons() -> impl Iterator<Item = Scenario> {
    let ids = BUILT_IN.iter().map(|(id, _)| *id).filter(|id| !is_free_mode(id));
    ids.filter_map(Scenario::built_in)
}

pub(crate) fn read(source: &str) -> Result<Scenario> {
    if let Some(scenario) = Scenario::built_in(source).or_else(|| variation::named(source)) {
        return Ok(scenario);
    }
    if let Some((_, fragment)) = source.split_once('#') {
        return read_link(fragment);
    }
    let text = std::fs::read_to_string(source).map_err(|error| {
        let hint = did_you_mean(source, BUILT_IN.iter().map(|(id, _)| *id));
        format!("not a lesson, and not a readable file ({error}){hint}")
    })?;
    Ok(Scenario::parse(&text).map_err(|errors| errors.to_string())?)
}

/// Turns the URL fragment of a run into a scenario. The user's actions join its script, and it lasts at least until the
/// last of them.
fn read_link(fragment: &str) -> Result<Scenario> {
    let (link, problems) = Link::parse(fragment);
    if let Some(problem) = problems.first() {
        return Err(format!("the link is damaged: {problem}").into());
    }
    // A link has a right plan if it shows two runs side by side.
    if link.right_plan(link.lesson()).is_some() {
        return Err("the link compares two runs: give each its own link".into());
    }

    let plan = link.plan(link.lesson());
    let mut scenario = Scenario::clone(&plan.scenario);
    scenario.setup = plan.setup()?;
    for action in plan.actions {
        scenario.until_us = scenario.until_us.max(action.at_us);
        scenario.setup.commands.push((action.at_us, action.command));
    }
    // The id names the recording. With the id of the link's lesson, this run would replace the lesson's recording.
    scenario.id = format!("link-{:08x}", scenario.fingerprint());
    Ok(scenario)
}
