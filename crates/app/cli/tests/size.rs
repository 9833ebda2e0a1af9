//! `partitura size`.

use crate::program::{partitura, success};
use partitura_format::THIN_SPACE;
use partitura_sizing::{ClusterSize, SizingInput, SizingInputs};
use serde_json::{Value, json};

/// The example of `docs/handbook/sizing.md`.
const EXAMPLE: &str = "size --rate 50000 --groups 2 --processing-ms 2";

fn printed(line: &str) -> String {
    success(&partitura(&Vec::from_iter(line.split(' ')))).to_owned()
}

fn object(line: &str) -> Value {
    serde_json::from_str(&printed(&format!("{line} --json"))).unwrap()
}

#[test]
fn it_prints_what_the_page_says() {
    let size = ClusterSize::new(SizingInputs {
        rate: 50_000.0,
        groups: 2.0,
        processing_ms: 2.0,
        ..SizingInputs::default()
    });
    let exact = printed(EXAMPLE);
    let rough = printed(&format!("{EXAMPLE} --whiteboard"));
    let has = |text: &str, part: &str| text.contains(&part.replace(THIN_SPACE, " "));
    for text in [&exact, &rough] {
        assert!(text.starts_with(&size.verdict()), "{text}");
        assert!(
            size.metrics()
                .iter()
                .all(|one| has(text, &one.value) && has(text, &one.detail)),
            "{text}"
        );
        assert!(
            text.lines()
                .any(|line| line.contains("Disk space") && line.ends_with("18.9  ← sets the number"))
        );
    }
    assert!(size.formulas().iter().all(|step| has(&exact, &step.numbers)), "{exact}");
    assert!(
        size.whiteboard()
            .iter()
            .all(|step| has(&rough, &step.say) && !has(&exact, &step.say)),
        "{rough}"
    );
}

#[test]
fn json_has_the_result_and_help_describes_each_field() {
    let result = object(EXAMPLE);
    let help = printed("size --help");
    let counts = ["brokers", "partitions", "consumers", "brokers_set_by", "stored_bytes"].map(|name| &result[name]);
    assert_eq!(json!(counts), json!([20, 200, 200, "disk space", 90.72e12]));
    let (_, described) = help.split_once("Fields in the --json output").unwrap();
    for name in result.as_object().unwrap().keys() {
        assert!(described.contains(name), "{name}");
    }
}

#[test]
fn each_input_is_an_option_with_its_unit() {
    let help = printed("size --help");
    let option = |input: &SizingInput| format!("--{}", input.name.replace('_', "-"));
    let all: Vec<String> = SizingInput::ALL
        .iter()
        .map(|input| format!("{} {}", option(input), input.max))
        .collect();
    let result = object(&format!("size {}", all.join(" ")));
    for input in SizingInput::ALL {
        assert!(help.contains(&option(input)) && help.contains(input.label), "{help}");
        assert_eq!(result["inputs"][input.name], input.max);
    }
}

#[test]
fn bad_input_is_named_and_ends_with_status_2() {
    for (line, message) in [
        (
            "size --copies 2.5",
            "'2.5' for '--copies <N>': Enter a whole number from 1 to 12.",
        ),
        (
            "size --rate -5",
            "'-5' for '--rate <N>': Enter a whole number from 1 to 1 000 000 000.",
        ),
        (
            "size --retention-days 7d",
            "'7d' for '--retention-days <N>': Enter a number from 0 to 3 650.",
        ),
        ("size --peak NaN", "'NaN' for '--peak <N>'"),
        ("size --json --whiteboard", "cannot be used with"),
    ] {
        let output = partitura(&Vec::from_iter(line.split(' ')));
        let said = String::from_utf8_lossy(&output.stderr);
        assert_eq!((output.status.code(), output.stdout.len()), (Some(2), 0), "{line}");
        assert!(said.contains(message), "{said}");
    }
}

#[test]
fn the_link_is_one_that_run_plays() {
    let result = object("size --rate 100");
    printed(&format!("run {}", result["play"]["link"].as_str().unwrap()));
    let refused = &object("size --rate 1 --processing-ms 60000")["play"];
    assert_eq!(refused["link"], Value::Null);
    assert!(
        refused["summary"]
            .as_str()
            .unwrap()
            .starts_with("The simulator cannot play this.")
    );
}
