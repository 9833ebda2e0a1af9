//! `partitura challenge ID DESIGN`.

use crate::program::{json_of, partitura};
use partitura_run::plan::link::{Link, Origin};
use serde_json::{Value, json};
use std::path::Path;
use std::process::Output;
use std::rc::Rc;

const ORDERS: &str = include_str!("../../../../challenges/orders.toml");
const PASSES: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/../../learn/judge/tests/designs/orders/pass-two-groups.toml"
);
/// The settings of that design, as in a link.
const DESIGN: &str = "service.writes=outbox;partitions=2;replication.factor=3;orders/min.insync.replicas=2;\
                      group.id=shippers;consumers=2;sink.name=shipping;sink.dedup=on;\
                      more.groups=mailers:1;mailers/sink.name=mail;retry.poison=off;mailers/retry.poison=off";

/// Plays one seed, which is enough for the command line.
fn challenge(arguments: &[&str]) -> Output {
    partitura(&[&["challenge"], arguments, &["--seeds", "7..8"]].concat())
}

/// The exit status and the verdict.
fn verdict(id: &str, design: &str) -> (Option<i32>, Value) {
    let output = challenge(&[id, design, "--json"]);
    (output.status.code(), json_of(&output))
}

fn passed(verdict: &Value) -> Vec<bool> {
    let requirements = verdict["demands"].as_array().unwrap().iter();
    requirements.map(|requirement| requirement["passed"] == true).collect()
}

fn saved(name: &str, text: &str) -> String {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::write(&path, text).unwrap();
    path.to_str().unwrap().to_owned()
}

fn link(settings: &str) -> String {
    format!("https://example.org/#v1;scenario=orders;{settings}")
}

#[test]
fn a_design_that_passes_gets_its_cost_its_sentences_and_the_follow_up_questions() {
    let output = challenge(&["orders", PASSES]);
    let text = String::from_utf8(output.stdout).unwrap();
    assert_eq!(output.status.code(), Some(0), "{text}");
    for part in [
        "meets 8 of 8 requirements",
        "It costs $398 a month",
        "- The partition key is the customer",
        "- Two brokers die at once: it fails.",
    ] {
        assert!(text.contains(part), "{part}: {text}");
    }
}

#[test]
fn a_link_that_fails_gets_the_cause_a_hint_and_a_link_to_the_run() {
    let (status, verdict) = verdict("orders", &link(&format!("{DESIGN};mailers/sink.dedup=off")));
    assert_eq!(status, Some(1));
    assert_eq!(passed(&verdict), [true, false, true, true, true, true, true, true]);
    assert_eq!(
        [&verdict["passed"], &verdict["sentences"]],
        [&json!(false), &Value::Null]
    );
    let twice = &verdict["demands"][1];
    assert!(twice["sentence"].as_str().unwrap().contains("mail does not recognise"));
    assert_eq!(
        [&twice["lesson"], &twice["failed_runs"]],
        [&json!("effectively-once"), &json!(2)]
    );
    assert!(twice["figures"]["twice"].as_u64() > Some(0));
    let (watch, problems) = Link::parse(&twice["watch"].as_str().unwrap()[1..]);
    assert_eq!((watch.seed, problems), (7, Vec::new()));
    assert!(!watch.actions.is_empty());
}

#[test]
fn a_file_with_a_link_gets_the_verdict_of_the_same_design_in_a_file() {
    let file = saved("link.txt", &format!("{}\n", link(DESIGN)));
    let of_link = verdict("orders", &file);
    let of_file = verdict("orders", PASSES);
    assert_eq!(of_link.0, Some(0));
    assert_eq!(of_link.1["sentences"].as_array().unwrap().len(), 5);
    for field in ["cost", "sentences", "demands"] {
        assert_eq!(of_link.1[field], of_file.1[field]);
    }
}

#[test]
fn a_link_with_an_easier_copy_of_the_challenge_gains_nothing() {
    let easier = ORDERS
        .replace("write_ms = 20", "write_ms = 15")
        .replace("late = 3,", "late = 100,");
    let origin = Rc::new(Origin::from_file(&easier).unwrap());
    let (design, _) = Link::parse(&format!(
        "v1;scenario=orders;{}",
        DESIGN.replace("consumers=2", "consumers=1")
    ));
    let carried = Link {
        origin: Some(origin),
        ..design
    };
    let carried = format!("#{}", carried.to_fragment().unwrap());
    assert_eq!(verdict(&saved("easier.toml", &easier), &carried).0, Some(0));
    let (status, verdict) = verdict("orders", &carried);
    assert_eq!(
        (status, passed(&verdict)),
        (Some(1), vec![true, true, true, false, true, true, true, true])
    );
}

#[test]
fn a_teacher_marks_a_design_by_a_file_of_their_own() {
    let readme = include_str!("../../../../challenges/README.md");
    let own = readme.split("```toml\n").nth(1).unwrap().split("```").next().unwrap();
    let own = saved("sign-ups.toml", own);
    let design = |replication_factor: u8| {
        let topic = format!("[[topic]]\nname = 'sign-ups'\npartitions = 4\nreplication.factor = {replication_factor}");
        let group = "[[group]]\nname = 'greeters'\nconsumers = 4\nsink.name = 'mail'\nsink.dedup = 'on'";
        saved("greeters.toml", &format!("challenge = 'sign-ups'\n{topic}\n{group}"))
    };
    assert_eq!(verdict(&own, &design(3)).0, Some(0));
    let (status, verdict) = verdict(&own, &design(1));
    assert_eq!((status, passed(&verdict)), (Some(1), vec![true, true, false, true]));
    assert_eq!(
        verdict["demands"][2]["watch"],
        Value::Null,
        "the page does not know the challenge"
    );
}

#[test]
fn wrong_input_is_no_verdict() {
    let faster = saved("faster.toml", "challenge = 'orders'\n[settings]\nservice.rate = 1");
    let lesson = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../scenarios/world-cup.toml");
    for (id, design, message) in [
        ("order", PASSES, "there is no challenge or file order"),
        (lesson, PASSES, "has no table [challenge]"),
        ("payments", PASSES, "this design is for orders, not for payments"),
        ("payments", &link(DESIGN), "the link is for orders, not for payments"),
        ("orders", &link("service.rate=1"), "the challenge gives service.rate"),
        ("orders", &faster, "faster.toml:3:"),
        ("orders", "no-such-file.toml", "cannot read the file"),
    ] {
        let output = challenge(&[id, design]);
        let error = String::from_utf8_lossy(&output.stderr);
        assert_eq!((output.status.code(), output.stdout.len()), (Some(2), 0), "{error}");
        assert!(error.contains(message), "{message}: {error}");
    }
}
