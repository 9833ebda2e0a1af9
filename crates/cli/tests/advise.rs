//! `partitura advise`: its output and its exit status.

use std::io::Write;
use std::process::{Command, Stdio};

/// The exit status, the output and the errors, in the folder of the pastes.
fn advise(arguments: &[&str], input: &str) -> (i32, String, String) {
    let mut child = Command::new(env!("CARGO_BIN_EXE_partitura"))
        .current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../advisor/tests/pastes"))
        .arg("advise")
        .args(arguments)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    child.stdin.take().unwrap().write_all(input.as_bytes()).unwrap();
    let output = child.wait_with_output().unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();
    (output.status.code().unwrap(), text(output.stdout), text(output.stderr))
}

#[test]
fn a_healthy_cluster_ends_with_0() {
    let (status, text, errors) = advise(&["healthy.txt"], "");
    assert_eq!((status, errors.as_str()), (0, ""));
    let headings: Vec<&str> = text.lines().filter(|line| line.starts_with("# ")).collect();
    assert_eq!(
        headings,
        [
            "# Now",
            "# If this fails",
            "# Settings that do harm",
            "# What was read",
            "# Not checked"
        ]
    );
}

#[test]
fn a_fault_now_or_a_confirmed_warning_ends_with_1() {
    let (status, text, _) = advise(&["describe-with-prefix.txt"], "");
    assert!(status == 1 && text.contains("1 partition is under-replicated") && text.contains("None of the 33 rules"));
    let (status, text, _) = advise(&["healthy.txt", "-"], "acks=0\n");
    assert!(status == 1 && text.contains("Nothing is broken") && text.contains("## acks is not all"));
    assert_eq!(advise(&["one-controller.txt"], "").0, 1);
    assert!(text.contains("standard input: Read as") && text.contains("  acks=0"));
}

#[test]
fn a_diagnosis_ends_with_1_and_has_its_remedies() {
    for (name, cause, remedy) in [
        (
            "lag-grows-everywhere.txt",
            "too_slow",
            "### 4 workers in each consumer\nIt helps",
        ),
        (
            "hot-partition-in-offsets.txt",
            "hot_partition",
            "### A salt\nIf it is one key, it helps",
        ),
        (
            "one-broker-leads-all.txt",
            "uneven_leaders",
            "### A preferred election\nIt helps",
        ),
    ] {
        let (status, text, _) = advise(&[name], "");
        assert!(
            status == 1 && text.contains(remedy) && text.contains("Open it in "),
            "{text}"
        );
        let json: serde_json::Value = serde_json::from_str(&advise(&["--json", name], "").1).unwrap();
        let diagnosis = &json["diagnoses"][0];
        assert!(diagnosis["cause"] == cause && diagnosis["advice"]["cures"][0]["runs"][0]["effect"] == "helps");
    }
    assert_eq!(advise(&["rpk-group.txt"], "").0, 0);
}

#[test]
fn a_warning_that_is_not_confirmed_is_named_and_ends_with_0() {
    let (status, text, _) = advise(&["-"], "fetch.min.bytes=65536\nfetch.max.wait.ms=20\n");
    assert!(
        status == 0 && text.contains("Not confirmed: A large fetch.min.bytes."),
        "{text}"
    );
}

#[test]
fn a_refused_file_ends_with_2_and_the_others_are_still_answered() {
    for (name, said) in [("exporter.txt", "kafka-topics.sh"), ("missing.txt", "cannot be opened")] {
        let (status, json, errors) = advise(&["--json", "now-all-offline.txt", name], "");
        assert!(
            status == 2 && errors.contains(name) && errors.contains(said),
            "{errors}"
        );
        let json: serde_json::Value = serde_json::from_str(&json).unwrap();
        assert!(json["is_broken"] == true && json["files"][1]["refused"].is_string());
    }
    assert_eq!(advise(&["-"], "").0, 2);
}

#[test]
fn json_begins_with_the_facts_and_then_has_the_remedies() {
    let (_, json, _) = advise(&["--json", "minimum-above-replicas.txt"], "");
    let fields: Vec<&str> = json
        .lines()
        .filter_map(|line| line.strip_prefix("  \"")?.split('"').next())
        .collect();
    let first = [
        "broker_count",
        "broker_ids",
        "brokers_down",
        "controller_count",
        "topics",
        "groups",
        "settings",
        "warnings",
        "cures",
    ];
    assert_eq!(fields[..first.len()], first);
}

#[test]
fn options_choose_the_profile_the_group_and_the_topic() {
    assert_eq!(advise(&["--profile", "nonprod", "spring-nonprod.yml"], "").0, 0);
    let (status, _, errors) = advise(&["--profile", "other", "spring-nonprod.yml"], "");
    assert!(status == 2 && errors.contains("default, nonprod"), "{errors}");
    let ask = |topic, group| {
        advise(
            &["--what-if", topic, "--group", group, "healthy.txt", "two-groups.txt"],
            "",
        )
    };
    let (_, text, _) = ask("bakery.orders", "old-test");
    assert!(
        text.contains("the group old-test") && text.contains("## Broker 1 fails\nWrites stop for up to"),
        "{text}"
    );
    assert_eq!([ask("bakery.orders", "other").0, ask("other", "packers").0], [2, 2]);
    assert!(
        advise(&["--compose", "bakery.orders", "healthy.txt"], "")
            .1
            .contains("  broker-3:\n")
    );
}
