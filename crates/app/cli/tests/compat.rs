//! The frozen samples in `tests/compat` still mean what they meant when they were written.

use crate::program::{json_of, partitura, success, successful_json};
use partitura_lesson::{Revision, Scenario};
use partitura_run::plan::link::Link;
use serde_json::{Value, json};
use std::fs;
use std::path::{Path, PathBuf};

/// Returns the sample with that name from each version that has one.
fn samples(name: &str) -> Vec<PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../tests/compat");
    let paths = fs::read_dir(folder)
        .unwrap()
        .map(|version| version.unwrap().path().join(name));
    let found: Vec<PathBuf> = paths.filter(|path| path.exists()).collect();
    assert!(!found.is_empty(), "no version has {name}");
    found
}

fn json_in(path: &Path) -> Value {
    serde_json::from_str(&fs::read_to_string(path).unwrap()).unwrap()
}

#[track_caller]
fn assert_counts(source: &str, counts: &Value) {
    let run = successful_json(&partitura(&["run", source, "--json"]));
    for (name, count) in counts.as_object().unwrap() {
        assert_eq!(&run[name], count, "{name} of {source}");
    }
}

/// The value of a part of a link that is not packed.
fn part<'l>(link: &'l str, name: &str) -> Option<&'l str> {
    link.split(';')
        .find_map(|part| part.strip_prefix(name)?.strip_prefix('='))
}

/// Checks that a plain link opens the step that it was written for, unless that step is gone.
fn assert_same_step(link: &str, written_for: &Scenario) {
    let number: usize = part(link, "step").unwrap().parse().unwrap();
    let name = &written_for.steps[number - 1].name;
    let (opened, problems) = Link::parse(link);
    let steps = &opened.lesson().steps;
    let index = steps.iter().position(|step| step.name == *name);
    assert!(problems.is_empty() && opened.step.is_some(), "{link}");
    assert!(index.is_none() || opened.step == index, "{link}");
}

#[test]
fn each_link_plays_the_run_that_was_shared() {
    for path in samples("links.json") {
        for sample in json_in(&path).as_array().unwrap() {
            let mut link = sample["link"].as_str().unwrap().to_owned();
            // A plain link leads on to today's lesson. Without its step, it names a moment of its own revision.
            if Link::parse(&link).0.is_plain_lesson() && part(&link, "task").is_none() && link.starts_with("#v1;") {
                let number = part(&link, "revision").map_or(Revision::FIRST, |number| number.parse().unwrap());
                let revision = Revision::find(part(&link, "scenario").unwrap(), number).unwrap();
                assert_same_step(&link, &revision.scenario().unwrap());
                link = link.replace(&format!(";step={}", part(&link, "step").unwrap()), "");
            }
            assert_counts(&link, &sample["counts"]);
        }
    }
}

#[test]
fn each_link_to_the_stage_opens_its_tab_on_the_run_that_was_shared() {
    for path in samples("stage-links.json") {
        for sample in json_in(&path).as_array().unwrap() {
            let text = sample["link"].as_str().unwrap();
            assert_counts(text, &sample["counts"]);
            let (link, problems) = Link::parse(text);
            assert_eq!(problems, [], "{text}");
            let stage = link.stage.unwrap();
            let task = link.origin.as_ref().and_then(|origin| origin.task.as_ref());
            let opens = json!({
                "tab": stage.tab.id(),
                "topic": link.plan(link.lesson()).setup().unwrap().topics[0].name,
                "table": stage.fixes_us.is_some(),
                "present": stage.is_presented,
                "task": task.map(|task| &task.text),
            });
            assert_eq!(opens, sample["opens"], "{text}");
        }
    }
}

#[test]
fn each_file_plays_the_same_run() {
    for path in samples("files.json") {
        for (name, counts) in json_in(&path).as_object().unwrap() {
            assert_counts(path.with_file_name(name).to_str().unwrap(), counts);
        }
    }
}

#[test]
fn each_hand_in_gets_the_same_marks() {
    for path in samples("hand-ins.txt") {
        let marks = partitura(&["mark", path.to_str().unwrap(), "--csv"]);
        let frozen = fs::read_to_string(path.with_file_name("marks.csv")).unwrap();
        // The sample's parts of a failed requirement are more than its 547 missing payments. See the changelog.
        let corrected = frozen.replace("with 598 acknowledged and lost", "with 485 acknowledged and lost");
        assert_eq!(success(&marks), corrected, "{}", path.display());
    }
}

#[test]
fn each_design_still_passes_the_challenge_that_it_was_made_for() {
    let challenge = concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/../../../tests/compat/0.1.0/challenge.toml"
    );
    for path in samples("design.toml") {
        let result = partitura(&["challenge", challenge, path.to_str().unwrap(), "--json"]);
        assert_eq!(json_of(&result)["passed"], true, "{}", path.display());
    }
}
