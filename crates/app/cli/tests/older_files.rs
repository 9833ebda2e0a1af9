//! The files of `tests/compat/older`, which use things that no longer exist.

use crate::program::{partitura, stderr, successful_json};
use partitura_lesson::{Draft, Scenario};
use partitura_run::plan::link::{Link, Origin};
use std::rc::Rc;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../tests/compat/older");
const NO_QUEUE: &str = "is left out: SQS (sqs.queue) has replaced the plain work queue";

/// Checks that a sample gives these `notices` and these numbers of produced and consumed records: as a file, inside a
/// link, and after the editor has saved it.
fn assert_opens(name: &str, notices: &[&str], counts: [u64; 2]) {
    let path = format!("{FOLDER}/{name}");
    let text = std::fs::read_to_string(&path).unwrap();
    let origin = Rc::new(Origin::from_file(&text).unwrap());
    let link = Link {
        origin: Some(origin.clone()),
        ..Link::from_scenario(&origin.scenario)
    };

    for (source, prefix) in [(&path, &*path), (&link.to_fragment().unwrap(), "the file in the link")] {
        let output = partitura(&["run", source, "--json"]);
        let summary = successful_json(&output);
        assert_eq!([&summary["produced"], &summary["consumed"]], counts);
        let expected: Vec<String> = notices.iter().map(|notice| format!("{prefix}:{notice}")).collect();
        assert_eq!(Vec::from_iter(stderr(&output).lines()), expected);
    }

    let saved = Scenario::parse(&Draft::open(&text).unwrap().file()).unwrap();
    assert_eq!((&saved.setup, &saved.left_out), (&origin.scenario.setup, &Vec::new()));
    assert_eq!(saved.steps.len(), origin.scenario.steps.len());
}

#[test]
fn a_lesson_opens_without_the_detail_zookeeper() {
    let notice = "103:9: the detail \"zookeeper\" is left out: ZooKeeper is no longer drawn";
    assert_opens("controllers.toml", &[notice], [2_604, 2_590]);
}

#[test]
fn a_lesson_opens_without_the_work_queue() {
    let notices: [&str; 4] = [
        &format!("43:17: the setting \"queue.workers\" {NO_QUEUE}"),
        &format!("44:31: the setting \"queue.visibility.timeout.ms\" {NO_QUEUE}"),
        &format!("57:3: the action \"crash:w2\" {NO_QUEUE}"),
        &format!("60:3: the action \"start:w2\" {NO_QUEUE}"),
    ];
    assert_opens("queue-or-stream.toml", &notices, [154, 153]);
}
