//! Settings that override each other: the run, the judge and the export must all go by what is in effect.

use crate::cases::{partitura, run};
use crate::program::{Temporary, partitura as command, success, with_input};
use std::path::{Path, PathBuf};

fn case(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/cases").join(name)
}

/// Exports a file or a link, and returns the names and the texts of all files.
fn export(name: &str, source: &str) -> String {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    _ = std::fs::remove_dir_all(&folder);
    success(&command(&["export", source, "--to", folder.to_str().unwrap()]));
    let files = std::fs::read_dir(folder).unwrap().map(|file| file.unwrap());
    files
        .map(|file| {
            format!(
                "{:?}\n{}",
                file.file_name(),
                std::fs::read_to_string(file.path()).unwrap()
            )
        })
        .collect()
}

fn console(script: &str) -> String {
    success(&with_input(&["console"], script.as_bytes())).to_owned()
}

#[test]
fn an_output_topic_commits_after_the_work_in_the_run_and_in_the_export() {
    let name = "export-commits-before-the-work.toml";
    assert_eq!(
        run(name, &[])["digest"],
        run(name, &["--set", "app/commit=each-poll"])["digest"]
    );
    let files = export("output", case(name).to_str().unwrap());
    assert!(
        files.contains("Commit after all records of a poll() are processed"),
        "{files}"
    );
}

#[test]
fn a_setting_without_effect_is_not_exported() {
    let link = "#v1;scenario=empty-cluster;more.topics=results;output.topic=results;enable.auto.commit=true;auto.commit.interval.ms=777";
    assert!(!export("no-effect", link).contains("777"));
}

#[test]
fn the_judge_does_not_blame_a_commit_that_is_never_made() {
    let design = std::fs::read_to_string(case("judge-blames-an-unused-commit.toml")).unwrap();
    let verdict = |design: &str| {
        let file = Temporary::new("unused-commit.toml", design);
        command(&["challenge", "transcoding", file.path(), "--seeds", "1..2"]).stdout
    };
    let [with, without] = [&design, &design.replace("commit = \"each-record\"", "")]
        .map(|design| String::from_utf8(verdict(design)).unwrap());
    assert!(without.contains("consumers"), "{without}");
    assert!(
        !with.contains("after each record") && !with.contains("Commit once"),
        "{with}"
    );
}

#[test]
fn a_library_leaves_the_values_of_the_user_alone() {
    for library in [
        "producer.client=sarama",
        "events/producer.client=sarama",
        "at=9;@3=redeploy-producers:producer.client%3Dsarama",
    ] {
        let files = export("library", &format!("#v1;scenario=empty-cluster;linger.ms=7;{library}"));
        assert!(
            files.contains("linger.ms=7\n") && files.contains("acks=1\n"),
            "{library}: {files}"
        );
    }
    let files = export(
        "library",
        "#v1;scenario=empty-cluster;acks=all;events/producer.client=sarama",
    );
    assert!(files.contains("acks=all\n"), "{files}");
}

#[test]
fn the_first_backoff_is_capped_too() {
    let (status, text) = partitura("check", "retry-backoff-above-its-maximum.toml", &[]);
    assert_eq!(status, 0, "{text}");
    let notes = run("retry-backoff-above-its-maximum.toml", &[])["notes"].to_string();
    assert!(notes.contains("retry.backoff.max.ms"), "{notes}");
}

#[test]
fn a_library_with_a_constant_backoff_does_not_cap_it() {
    let more = ["--set", "producer.client=sarama"];
    let report = run("retry-backoff-above-its-maximum.toml", &more);
    assert!(!report["notes"].to_string().contains("retry.backoff.max.ms"));
    assert_eq!(report["failed"], 0);
}

#[test]
fn a_deleted_topic_is_not_exported() {
    let output = console("kafka-topics --bootstrap-server $BOOTSTRAP --create --topic orders\nlink\n");
    let files = export("deleted", output.lines().last().unwrap());
    assert!(
        files.contains("--topic orders") && !files.contains("events") && !files.contains("consumer-app"),
        "{files}"
    );
}

#[test]
fn a_tombstone_keeps_its_headers() {
    let output = console(
        "kafka-topics --bootstrap-server $BOOTSTRAP --create --topic dlq --partitions 1\n\
         printf 'try:3\\tben\\tNIL\\n' | kafka-console-producer --bootstrap-server $BOOTSTRAP --topic dlq \
         --reader-property parse.key=true --reader-property parse.headers=true --reader-property null.marker=NIL\n\
         kafka-console-consumer --bootstrap-server $BOOTSTRAP --topic dlq --from-beginning --max-messages 1 \
         --formatter-property print.key=true --formatter-property print.headers=true --formatter-property null.literal=NONE\n",
    );
    assert_eq!(output.lines().last(), Some("try:3\tben\tNONE"));
}

#[test]
fn the_performance_test_counts_whole_polls() {
    let output = console(
        "kafka-topics --bootstrap-server $BOOTSTRAP --create --topic notes --partitions 1\n\
         seq 100 | kafka-console-producer --bootstrap-server $BOOTSTRAP --topic notes\n\
         kafka-consumer-perf-test --bootstrap-server $BOOTSTRAP --topic notes --num-records 10\n",
    );
    assert_eq!(output.lines().last().unwrap().split(", ").nth(4), Some("100"));
}
