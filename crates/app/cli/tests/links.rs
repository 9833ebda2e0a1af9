//! `partitura run LINK`.

use crate::program::{partitura, program, successful_json};
use serde_json::{Value, json};
use std::process::Output;

fn run(arguments: &[&str]) -> Output {
    partitura(&[&["run"], arguments].concat())
}

fn summary(arguments: &[&str]) -> Value {
    successful_json(&run(&[arguments, &["--json"]].concat()))
}

/// The browser tests expect the same digests of the page.
#[test]
fn a_link_has_the_digest_of_the_page() {
    let links: Vec<Value> = serde_json::from_str(include_str!("../../../sim/run/tests/links.json")).unwrap();
    for link in links {
        let address = format!("https://example.org/kafka/{}", link["link"].as_str().unwrap());
        assert_eq!(summary(&[&address])["digest"], link["digest"], "{}", link["about"]);
    }
}

#[test]
fn a_link_has_the_metrics_on_file() {
    let cases: Vec<Value> = serde_json::from_str(include_str!("log_metrics.json")).unwrap();
    for case in cases {
        let run = summary(&[case["link"].as_str().unwrap()]);
        let mut topics = std::iter::once(&run).chain(run["more_topics"].as_array().unwrap());
        let topic = topics.find(|topic| topic["topic"] == case["topic"]).unwrap();
        for name in ["leader", "log_end", "lag"] {
            assert_eq!(topic["partitions"][0][name], case[name], "{name} of {case}");
        }
        assert_eq!(topic["observables"]["log_bytes"], case["log_bytes"], "{case}");
        assert_eq!(topic["observables"]["lost_by_group"], case["never_read"], "{case}");
    }
}

#[test]
fn the_run_decides_the_answers_on_each_side() {
    let both = summary(&["v1;scenario=broker-dies;at=1.000;vs.@1.000=hold-script"]);
    let answer = |run: &Value| json!(["step", "choice", "answer"].map(|name| &run["questions"][0][name]));
    assert_eq!(answer(&both), json!([3, 2, "They wait in the shop"]));
    assert_eq!(answer(&both["right"]), json!([3, 3, "A follower takes them"]));
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../scenarios/broker-dies.toml");
    assert_eq!(summary(&[file, "--answers"])["questions"], both["questions"]);
}

#[test]
fn the_text_has_the_task_and_the_answers_but_no_control_characters() {
    let output = run(&["#v1;scenario=broker-dies;title=Week%203;task=Guess%07first;at=5.000"]);
    let text = String::from_utf8(output.stdout).unwrap();
    assert!(text.starts_with("Week 3\nGuess first\n"), "{text}");
    assert!(
        text.contains("--until 55s") && text.contains("choice 2: They wait in the shop"),
        "{text}"
    );
}

#[test]
fn options_change_the_run_of_a_link() {
    let changed = summary(&[
        "v1;scenario=broker-dies;at=1.000;@4.000=rate:9",
        "--set",
        "acks=1",
        "--until",
        "8s",
    ]);
    assert_eq!(
        changed["digest"],
        summary(&["v1;scenario=broker-dies;acks=1;at=8.000;@4.000=rate:9"])["digest"]
    );
}

#[test]
fn a_wrong_link_is_refused() {
    for (arguments, message) in [
        (&["https://example.org/#v1"][..], "quotes"),
        (&["v1;partitons=8"], "part 2"),
        (&["v1z;AAA"], "a character is missing"),
        (
            &["v1;scenario=empty-cluster;brokers=4;@1=crash:b4", "--set", "brokers=3"],
            "4",
        ),
    ] {
        let output = run(arguments);
        assert_eq!(
            (output.status.code(), output.stdout.len()),
            (Some(2), 0),
            "{arguments:?}"
        );
        assert!(String::from_utf8_lossy(&output.stderr).contains(message), "{output:?}");
    }
}

#[test]
fn an_old_link_plays_the_lesson_that_took_its_place_and_says_what_is_left_out() {
    let old = &partitura_lesson::MOVED[0];
    let play = |id: &str, more: &str| run(&[&format!("v1;scenario={id}{more}"), "--json"]);
    let digest = |output: &Output| serde_json::from_slice::<Value>(&output.stdout).unwrap()["digest"].clone();
    let new = play(old.successors()[0], "");
    let plain = play(old.id, "");
    let changed = play(old.id, ";seed=99");
    assert_eq!([digest(&plain), digest(&changed)], [digest(&new), digest(&new)]);
    assert!(plain.stderr.is_empty());
    assert!(String::from_utf8_lossy(&changed.stderr).contains("are left out"));
}

#[test]
fn a_link_is_exported_into_a_folder_and_replaces_no_file_unasked() {
    let folder = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("exported-link");
    let _ = std::fs::remove_dir_all(&folder);
    let export = |more: &[&str]| {
        let mut command = program();
        command.args(["export", "v1;scenario=empty-cluster;@3=add-partitions:5", "--to"]);
        command.arg(&folder).args(more).output().unwrap().status.code()
    };
    assert_eq!([export(&[]), export(&[]), export(&["--force"])], [0, 2, 0].map(Some));
    let script = std::fs::read_to_string(folder.join("create-topics.sh")).unwrap();
    assert!(script.contains("--topic events --partitions 5"), "{script}");
    assert_eq!(std::fs::read_dir(&folder).unwrap().count(), 5);
}
