//! Checks whether the keys, their weights and the key rule are consistent.

use super::{SetupProblem, problem};
use crate::apps::workload::{KeyDistribution, KeyRule, Workload};
use crate::base::TopicIndex;
use crate::command::Command;
use crate::setup::Setup;
use partitura_format::grouped_ascii;
use std::collections::BTreeSet;

pub(super) fn keying(setup: &Setup, topic: TopicIndex) -> Result<(), SetupProblem> {
    let workload = &setup.topics[topic].workload;
    weights(workload)?;
    key_limit(&workload.key, subjects(workload, &workload.keys))
}

/// Does the same checks as [`keying`] for a command during the run.
pub(super) fn live(command: &Command, setup: &Setup, topic: TopicIndex) -> Result<(), SetupProblem> {
    let workload = &setup.topics[topic].workload;
    match command {
        Command::Key(rule) => key_limit(rule, subjects(workload, &workload.keys)),
        Command::Keys(keys) => key_limit(&workload.key, subjects(workload, keys)),
        _ => Ok(()),
    }
}

/// Checks that a workload with weighted keys has one weight for each key, and that not all are 0.
fn weights(workload: &Workload) -> Result<(), SetupProblem> {
    let weights = workload.weights.len();
    let keys = workload.keys.len();
    if workload.distribution != KeyDistribution::Weights || keys == 0 {
        return Ok(());
    }
    if weights != keys {
        let message = format!("own.weights has {weights} numbers, but own.keys has {keys} keys: each key needs one");
        return problem(["own.weights", "own.keys", "keys"], message);
    }
    if workload.weights.iter().all(|weight| *weight == 0) {
        return problem(
            ["own.weights"],
            "own.weights are all 0: nothing would ever be sent".to_owned(),
        );
    }
    Ok(())
}

/// Counts the distinct subjects among `keys` and the listed records.
fn subjects(workload: &Workload, keys: &[String]) -> usize {
    let listed = workload.listed.iter().map(|event| event.key.as_str());
    let mut distinct = BTreeSet::new();
    distinct.extend(keys.iter().map(String::as_str).chain(listed));
    distinct.len()
}

fn key_limit(rule: &KeyRule, subjects: usize) -> Result<(), SetupProblem> {
    let keys = rule.keys_of(subjects);
    let max = KeyRule::MAX_KEYS;
    if keys <= max {
        return Ok(());
    }
    let message = format!(
        "key makes {} keys of {} subjects, and at most {} are allowed: fewer of each, or fewer own.keys",
        grouped_ascii(keys),
        grouped_ascii(subjects as u64),
        grouped_ascii(max)
    );
    problem(["key", "own.keys"], message)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::setup::{Setting, check_nodes, validate};

    fn setup(settings: &[(&str, &str)]) -> Setup {
        let mut setup = Setup::new(1, "clicks");
        for (name, value) in settings {
            Setting::named(name).unwrap().apply(value, &mut setup).unwrap();
        }
        setup
    }

    #[test]
    fn each_key_needs_a_weight() {
        let told = |weights| {
            let settings = [("own.keys", "a,b,c"), ("keys", "weights"), ("own.weights", weights)];
            validate(&setup(&settings)).map_err(|problem| problem.message)
        };
        assert_eq!(told("3,2,0"), Ok(()));
        assert_eq!(
            told("3,2").unwrap_err(),
            "own.weights has 2 numbers, but own.keys has 3 keys: each key needs one"
        );
        assert!(told("0,0,0").unwrap_err().starts_with("own.weights are all 0"));
        assert_eq!(
            validate(&setup(&[("own.weights", "1,2")])),
            Ok(()),
            "they have no effect without keys = weights"
        );
    }

    #[test]
    fn a_rule_that_creates_too_many_keys_is_reported() {
        let settings = [("own.keys", "a,b,c"), ("key", "compound:user:100000")];
        let told = validate(&setup(&settings)).unwrap_err();
        assert_eq!(
            told.message,
            "key makes 300 000 keys of 3 subjects, and at most 250 000 are allowed: fewer of each, or fewer own.keys"
        );
        let own = setup(&settings[..1]);
        let live = Setting::named("key").unwrap().command("compound:user:100000").unwrap();
        assert!(check_nodes(&live, &own).is_err());
        let live = Setting::named("key").unwrap().command("salt:1000:a").unwrap();
        assert_eq!(check_nodes(&live, &own), Ok(()));
    }
}
