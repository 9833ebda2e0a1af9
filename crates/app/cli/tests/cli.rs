//! Runs the command as a user does, and checks its output and exit status.

use crate::program::{Temporary, partitura, program, stderr, stdout, with_input};
use serde_json::Value;
use std::fs;
use std::io::Write as _;
use std::process::Stdio;

const WORLD_CUP: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../scenarios/world-cup.toml");

/// Checks that the command ends with status 2 and without output. Returns its error message.
fn refused(arguments: &[&str]) -> String {
    let output = partitura(arguments);
    assert_eq!(output.status.code(), Some(2), "{arguments:?}: {}", stderr(&output));
    assert_eq!(stdout(&output), "", "{arguments:?}");
    stderr(&output).to_owned()
}

#[test]
fn each_command_has_help() {
    for arguments in [
        &["--help"][..],
        &["run", "--help"],
        &["check", "--help"],
        &["hash", "--help"],
        &["picture", "--help"],
        &["storm", "--help"],
        &["console", "--help"],
    ] {
        let output = partitura(arguments);
        assert_eq!(output.status.code(), Some(0));
        assert!(stdout(&output).contains("Usage: partitura"), "{}", stdout(&output));
    }
    assert!(refused(&[]).contains("Usage: partitura"));
    assert!(refused(&["dance"]).contains("unrecognized subcommand 'dance'"));
}

#[test]
fn the_console_runs_a_script_and_its_link_continues_it() {
    let topics = "kafka-topics --bootstrap-server $BOOTSTRAP";
    let script = format!("{topics} --create --topic orders --replica-assignment 2:3\nact stop:b2\nsleep 5\nlink\n");
    let output = with_input(&["console"], script.as_bytes());
    let (created, link) = stdout(&output).trim().split_once('\n').unwrap();
    assert_eq!((created, output.status.code()), ("Created topic orders.", Some(0)));

    let output = partitura(&["console", link, "-c", &format!("{topics} --describe --topic orders")]);
    assert!(
        stdout(&output).contains("Leader: 3\tReplicas: 2,3\tIsr: 3\t"),
        "{}",
        stdout(&output)
    );
    let output = partitura(&["console", link, "-c", &format!("{topics} --create --topic orders")]);
    assert_eq!(output.status.code(), Some(1));
    assert!(stderr(&output).contains("TopicExistsException"), "{}", stderr(&output));
}

#[test]
fn the_console_ends_watch_without_a_hint_about_consumers() {
    let said = stderr(&partitura(&["console", "-c", "watch date"])).to_owned();
    assert!(
        said.contains("timeout SECONDS") && !said.contains("--timeout-ms"),
        "{said}"
    );
}

#[test]
fn actions_can_be_added_to_a_run() {
    let trace = Temporary::new("faults.jsonl", b"");
    let arguments = [
        "run",
        WORLD_CUP,
        "--until",
        "2s",
        "--do",
        "1.5=crash:b3",
        "--do",
        "1s=rate:50",
    ];
    let output = partitura(&[&arguments[..], &["--trace", trace.path()]].concat());
    assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
    let events = fs::read_to_string(trace.path()).unwrap();
    assert_eq!(events.matches("\"b3\"").count().min(1), 1);
    let wrong = |deed: &str| refused(&["run", WORLD_CUP, "--do", deed]);
    assert!(wrong("1.5=crush:b3").contains("--do 1.5=crush:b3: no such action; did you mean crash?"));
    assert!(wrong("1.5=crash:b7").contains("there is no b7, only b1 to b3"));
    assert!(wrong("crash:b3").contains("expected TIME=ACTION"));
    assert!(wrong("25h=heal").contains("later than a day"));
    let held = refused(&["run", WORLD_CUP, "--do", "1=hold-script", "--do", "2=heal"]);
    assert!(held.contains("--do 2=heal: an earlier hold-script"));
}

#[test]
fn a_run_has_a_summary_as_text() {
    let output = partitura(&["run", WORLD_CUP, "--until", "2s", "--seed", "7"]);
    assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
    let text = stdout(&output);
    assert!(text.starts_with("world-cup, seed 7, 2 s of virtual time\n"), "{text}");
    for word in [
        "records produced",
        "acknowledged",
        "failed",
        "consumed",
        "lag",
        "trace digest",
        "high watermark",
    ] {
        assert!(text.contains(word), "{word} in {text}");
    }
    assert_eq!(
        text.lines()
            .take_while(|line| !line.contains("acknowledged and lost"))
            .filter(|line| line.ends_with(|c: char| c.is_ascii_digit()))
            .count(),
        9 + 4,
        "{text}"
    );
}

/// A leader crashes, partitions are added, and an administrator makes an invalid request.
const INCIDENT: [&str; 22] = [
    "run",
    WORLD_CUP,
    "--until",
    "60s",
    "--set",
    "auto.offset.reset=latest",
    "--set",
    "metadata.max.age.ms=10s",
    "--set",
    "start.consumers.ms=4s",
    "--set",
    "acks=-1",
    "--set",
    "own.keys=anna,bob,carla,dan,eve,finn",
    "--do",
    "10=crash:b1",
    "--do",
    "12=reassign:7:1,2",
    "--do",
    "30=add-partitions:8",
    "--do",
    "31=start:b2",
];

#[test]
fn a_failover_reports_the_records_of_both_regions() {
    let lesson = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../scenarios/region-fails.toml");
    let json: Value = serde_json::from_str(stdout(&partitura(&["run", lesson, "--until", "25", "--json"]))).unwrap();
    let [both, only] = ["processed_in_both", "not_mirrored"].map(|name| json["regions"][name].as_u64().unwrap());
    assert!(both > 100 && (1..15).contains(&only), "{both}, {only}");
    assert_eq!(json["processed_again"], both);
    assert_eq!(json["groups"][0]["processed"], json["acknowledged"]);
    let output = partitura(&["run", lesson, "--until", "25"]);
    let text = stdout(&output);
    let words = text.split_whitespace().collect::<Vec<_>>().join(" ");
    let lines = format!("! processed in both regions {both} records ! only in east {only} records");
    assert!(words.contains(&lines), "{text}");
}

#[test]
fn a_run_ends_with_the_main_results_and_marks_problems() {
    let output = partitura(&INCIDENT);
    assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
    let text = stdout(&output);
    let answers: Vec<&str> = text.rsplit("\n\n").next().unwrap().lines().collect();
    let expected = [
        "  acknowledged and lost",
        "  stored twice",
        "  refused",
        "! never read",
        "  processed twice",
        "! out of order",
        "! longest wait",
        "! without an owner",
        "! rebalances",
        "! lag grows",
        "! failed commits",
        "! could not be written",
        "  in the DLQ",
        "! refused requests",
        "    at 12 s  reassign:7:1,2  UNKNOWN_TOPIC_OR_PARTITION (3): there is no such partition",
        "! without effect",
        "    at 31 s  start:b2  it runs already",
    ];
    assert_eq!(answers.len(), expected.len(), "{text}");
    for (answer, expected) in answers.iter().zip(expected) {
        assert!(answer.starts_with(expected), "{answer:?} is not {expected:?}");
    }
    assert!(answers[3].contains("skipped by auto.offset.reset"), "{}", answers[3]);
    assert!(answers[11].contains("from 10 s to"), "{}", answers[11]);
    assert!(!text.contains('\u{1b}'), "no colours where nobody sees them");
}

#[test]
fn the_main_results_are_in_the_json() {
    let output = partitura(&[&INCIDENT[..], &["--json"]].concat());
    let json: Value = serde_json::from_slice(&output.stdout).unwrap();
    let number = |value: &Value| value.as_u64().unwrap_or_else(|| panic!("{value} is no number"));
    assert_eq!(
        (
            number(&json["lost"]),
            number(&json["stored_twice"]),
            number(&json["refused"])
        ),
        (0, 0, 0)
    );
    assert!(number(&json["never_read"]) > 0);
    assert_eq!(json["never_read"], json["skipped_by_reset"]);
    assert_eq!(json["never_read"], json["observables"]["lost_by_group"]);
    let outage = &json["longest_unwritable"];
    assert_eq!(number(&outage["from_us"]), 10_000_000);
    assert_eq!(
        number(&outage["until_us"]) - number(&outage["from_us"]),
        number(&outage["lasted_us"])
    );
    assert_eq!(json["refused_requests"][0]["asked"], "reassign:7:1,2");
    assert_eq!(json["refused_requests"][0]["error_code"], 3);
    assert_eq!(json["actions_without_effect"][0]["action"], "start:b2");
    let group = &json["groups"][0];
    let partitions = group["partitions"].as_array().unwrap();
    assert_eq!(partitions.len(), 8);
    let sum: u64 = partitions
        .iter()
        .map(|partition| number(&partition["never_read"]))
        .sum();
    assert_eq!(number(&group["never_read"]), sum);
}

#[test]
fn every_field_of_the_summary_is_explained() {
    fn names(value: &Value, found: &mut Vec<String>) {
        match value {
            Value::Object(fields) => {
                for (name, value) in fields {
                    found.push(name.clone());
                    // The observables have a table of their own.
                    if name != "observables" {
                        names(value, found);
                    }
                }
            }
            Value::Array(items) => items.iter().for_each(|item| names(item, found)),
            _ => {}
        }
    }
    const EXPLAINED: &str = include_str!("../../../../docs/reference/run.md");
    let output = partitura(&[&INCIDENT[..], &["--set", "max.block.ms=1", "--json"]].concat());
    let mut found = Vec::new();
    names(&serde_json::from_slice(&output.stdout).unwrap(), &mut found);
    assert!(found.len() > 40);
    for name in found {
        assert!(
            EXPLAINED.contains(&format!("`{name}`")),
            "docs/reference/run.md does not explain {name}"
        );
    }
}

#[test]
fn a_setting_with_another_effective_value_is_noted() {
    let output = partitura(&["run", WORLD_CUP, "--until", "1s", "--set", "min.insync.replicas=5"]);
    assert!(stdout(&output).contains("note: min.insync.replicas is 5, but a partition has 3 replicas: it acts as 3"));
}

#[test]
fn only_another_seed_changes_the_summary() {
    let json = |seed: &str| -> Value {
        let output = partitura(&["run", WORLD_CUP, "--until", "1500ms", "--seed", seed, "--json"]);
        serde_json::from_slice(&output.stdout).unwrap()
    };
    let first = json("7");
    let again = json("7");
    let other = json("8");
    assert_eq!(first, again);
    assert_ne!(first["digest"], other["digest"]);
    assert_eq!(first["seed"], 7);
    assert_eq!(first["until_us"], 1_500_000);
    let partitions = first["partitions"].as_array().unwrap();
    assert_eq!(partitions.len(), 4);
    let sum = |field: &str| partitions.iter().map(|p| p[field].as_u64().unwrap()).sum::<u64>();
    assert_eq!(first["produced"], sum("records"));
    assert_eq!(first["consumed"], sum("consumed"));
    assert_eq!(first["lag"], sum("lag"));
    assert!(first["acknowledged"].as_u64() <= Some(sum("log_end")));
}

#[test]
fn settings_can_be_changed() {
    let set = ["--set", "partitions=8", "--set", "brokers=5", "--set", "acks=1"];
    let output = partitura(&[&["run", WORLD_CUP, "--until", "1s", "--json"][..], &set].concat());
    let json: Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(json["partitions"].as_array().unwrap().len(), 8);
}

#[test]
fn the_trace_has_each_event_once() {
    let out = Temporary::new("trace.jsonl", b"");
    let output = partitura(&["run", WORLD_CUP, "--until", "3s", "--trace", out.path(), "--json"]);
    let summary: Value = serde_json::from_slice(&output.stdout).unwrap();
    let text = fs::read_to_string(out.path()).unwrap();
    for (line, id) in text.lines().zip(1..) {
        let event: Value = serde_json::from_str(line).unwrap();
        assert_eq!(event["id"], id);
        assert!(event["cause"].as_u64().unwrap() < id);
    }
    assert_eq!(summary["events"], text.lines().count());
    let untraced = partitura(&["run", WORLD_CUP, "--until", "3s", "--json"]);
    assert_eq!(untraced.stdout, output.stdout, "watching changes nothing");
}

#[test]
fn run_refuses_bad_input_with_status_2() {
    assert!(refused(&["run"]).contains("<LESSON|LINK>"));
    assert!(
        refused(&["run", "no-such-file.toml"])
            .starts_with("partitura: no-such-file.toml: cannot read the file: No such file")
    );
    assert!(refused(&["run", env!("CARGO_MANIFEST_DIR")]).contains("cannot read the file"));
    assert!(refused(&["run", WORLD_CUP, "--until", "soon"]).contains("has an unknown unit"));
    assert!(refused(&["run", WORLD_CUP, "--until", "0s"]).contains("greater than zero"));
    assert!(refused(&["run", WORLD_CUP, "--until=-5s"]).contains("is not a number"));
    assert!(refused(&["run", WORLD_CUP, "--until", "99h"]).contains("within 24h"));
    assert!(refused(&["run", WORLD_CUP, "--seed", "x"]).contains("a seed is a whole number"));
    let set = |change| refused(&["run", WORLD_CUP, "--set", change]);
    assert!(set("partitions=0").contains("partitions must be 1 to 128, not 0"));
    assert!(set("partitons=8").contains("did you mean partitions?"));
    assert!(set("partitions").contains("NAME=VALUE"));
    assert!(set("brokers=2").contains("replication.factor is 3, but there are only 2 brokers"));
    assert!(refused(&["run", WORLD_CUP, "--trace", "/no/such/folder/out"]).contains("cannot write to"));
}

#[test]
fn a_mistake_in_a_file_is_reported_with_line_and_column() {
    let wrong = fs::read_to_string(WORLD_CUP)
        .unwrap()
        .replace("\npartitions = 4", "\npartitions = 0");
    let line = wrong.lines().position(|line| line == "partitions = 0").unwrap() + 1;
    let file = Temporary::new("wrong.toml", wrong);
    let message = format!("{}:{line}:14: partitions must be 1 to 128, not 0\n", file.path());
    assert_eq!(refused(&["check", file.path()]), format!("partitura: {message}"));
    assert_eq!(refused(&["run", file.path()]), format!("partitura: {message}"));

    let bytes = Temporary::new("bytes.toml", b"format = 1\nid = \"\xff\"");
    assert!(refused(&["check", bytes.path()]).contains("it is not UTF-8 text: line 2"));
}

#[test]
fn all_mistakes_in_all_files_are_listed() {
    let text = fs::read_to_string(WORLD_CUP).unwrap();
    let place = |of: &str| text.lines().position(|line| line == of).unwrap() + 1;
    let wrong = text
        .replace("\npartitions = 4", "\npartitions = 0")
        .replace("\nacks = \"all\"", "\nacks = \"most\"");
    let first = Temporary::new("first.toml", wrong);
    let second = Temporary::new("second.toml", b"format = 1\n");
    let output = partitura(&["check", first.path(), second.path()]);
    assert_eq!(output.status.code(), Some(2));
    let told = stderr(&output);
    for expected in [
        format!("{} has 2 mistakes:\n", first.path()),
        format!(
            "{}:{}:14: partitions must be 1 to 128, not 0\n",
            first.path(),
            place("partitions = 4")
        ),
        format!(
            "{}:{}:8: acks must be 0, 1 or all, not most\n",
            first.path(),
            place("acks = \"all\"")
        ),
        format!("{}:1:1: a scenario needs \"until\"\n", second.path()),
        format!("{}:1:1: a scenario needs \"title\"\n", second.path()),
    ] {
        assert!(told.contains(&expected), "{expected} in {told}");
    }

    let events: String = (0..80).map(|n| format!("{{ at = {n} }},\n")).collect();
    let many = Temporary::new(
        "many.toml",
        format!("format = 1\n[script]\nevents = [{events}]\n").as_bytes(),
    );
    assert!(refused(&["run", many.path()]).contains("\nand 114 more\n"));
}

#[test]
fn all_mistakes_on_the_command_line_are_listed() {
    let told = refused(&[
        "run",
        WORLD_CUP,
        "--set",
        "partitions=0",
        "--set",
        "partitons=8",
        "--set",
        "acks",
    ]);
    assert_eq!(told.lines().count(), 3, "{told}");
}

#[test]
fn check_reports_whether_the_checkpoints_hold() {
    let output = partitura(&["check", WORLD_CUP]);
    assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
    assert!(
        stdout(&output).contains("world-cup: OK (5 steps"),
        "{}",
        stdout(&output)
    );

    let text = fs::read_to_string(WORLD_CUP).unwrap();
    let untrue = Temporary::new(
        "untrue.toml",
        text.replace("\"partitions\", equals = 4", "\"partitions\", equals = 5")
            .as_bytes(),
    );
    let output = partitura(&["check", untrue.path()]);
    assert_eq!(output.status.code(), Some(1));
    assert!(
        stderr(&output).contains("step 1 \"The goal is read before the kick-off\": partitions must be 5, but is 4"),
        "{}",
        stderr(&output)
    );

    let several = partitura(&["check", WORLD_CUP, "no-such-file.toml", untrue.path()]);
    assert_eq!(several.status.code(), Some(2), "the worst counts");
    assert!(stdout(&several).contains("world-cup: OK") && stderr(&several).contains("no-such-file.toml"));
}

#[test]
fn hash_matches_kafkas_partitioner() {
    let output = partitura(&["hash", "--partitions", "4", "match-7"]);
    assert_eq!(
        stdout(&output),
        "2  murmur2(\"match-7\") = 311360154 → 311360154 mod 4 = 2\n"
    );
    let output = partitura(&["hash", "--partitions", "4", "--json", "match-7", "match-6", ""]);
    let json: Value = serde_json::from_slice(&output.stdout).unwrap();
    let expected = serde_json::json!([
        { "key": "match-7", "murmur2": 311_360_154, "positive": 311_360_154, "partition": 2 },
        { "key": "match-6", "murmur2": -1_237_264_948, "positive": 910_218_700, "partition": 0 },
        { "key": "", "murmur2": 275_646_681, "positive": 275_646_681, "partition": 1 },
    ]);
    assert_eq!(json, expected);
}

#[test]
fn hash_accepts_keys_that_are_not_text() {
    let partition = |kind: &str, key: &str| {
        let output = partitura(&["hash", "--partitions", "6", "--json", "--as", kind, key]);
        let json: Value = serde_json::from_slice(&output.stdout).unwrap();
        assert_eq!(json[0]["key"], key);
        (json[0]["partition"].as_u64().unwrap(), json[0]["bytes_hex"].clone())
    };
    assert_eq!(partition("text", "42"), (4, Value::Null));
    assert_eq!(partition("int", "42"), (0, "0000002a".into()));
    assert_eq!(partition("long", "42"), (4, "000000000000002a".into()));
    assert_eq!(partition("base64", "AAAAKg=="), (0, "0000002a".into()));
    assert_eq!(partition("uuid", "3F2504E0-4F89-11D3-9A0C-0305E82C3301").0, 0);
    assert_eq!(partition("int", "-1").1, "ffffffff");
    let output = partitura(&["hash", "--partitions", "6", "--as", "hex", "0000002a"]);
    assert!(
        stdout(&output).starts_with("0  murmur2(\"0000002a\" as hex: 0000002a) = "),
        "{}",
        stdout(&output)
    );
    assert_eq!(
        refused(&["hash", "--partitions", "6", "--as", "int", "1", "one"]),
        "partitura: \"one\" is not a whole number from -2147483648 to 2147483647\n"
    );
    let lines = with_input(&["hash", "--partitions", "6", "--as", "hex", "-"], b"2a\nxy\n");
    assert!(
        stderr(&lines).contains("line 2 of standard input: \"xy\" is not hexadecimal"),
        "{}",
        stderr(&lines)
    );
    assert!(refused(&["hash", "--partitions", "6", "--as", "avro", "x"]).contains("base64"));
}

#[test]
fn hash_explains_the_effect_of_a_schema_id() {
    let arguments = ["hash", "--partitions", "6", "--as", "hex", "00000000070c757365722d31"];
    let output = partitura(&arguments);
    assert!(stdout(&output).contains("the id of the schema, 7") && stdout(&output).contains("every key"));
    let output = partitura(&[&arguments[..], &["--json"]].concat());
    let json: Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(json[0]["schema_id"], 7);
}

#[test]
fn hash_compares_clients() {
    let output = partitura(&["hash", "--partitions", "6", "--clients", "--json", "user-2", ""]);
    let json: Value = serde_json::from_slice(&output.stdout).unwrap();
    let rows = json.as_array().unwrap();
    assert_eq!(rows.len(), 2 * 59);
    let place = |key: &str, client: &str, setting: &str| {
        let row = rows
            .iter()
            .find(|row| row["key"] == key && row["client"] == client && row["setting"] == setting);
        row.unwrap_or_else(|| panic!("{client} {setting}")).clone()
    };
    let java = place("user-2", "KafkaProducer (Apache Kafka)", "default");
    assert_eq!(
        (&java["partition"], &java["agrees_with_java"]),
        (&2.into(), &true.into())
    );
    let platformatic = place("user-2", "@platformatic/kafka", "Producer");
    assert_eq!(platformatic["partition"], 4);
    assert_eq!(platformatic["agrees_with_java_when"], "power-of-two");
    let confluent = place("user-2", "confluent-kafka", "Producer");
    assert_eq!(confluent["to_agree_with_java"], "partitioner=murmur2_random");
    let rust = place("user-2", "confluent-kafka (Rust)", "default");
    assert_eq!(rust["to_agree_with_java"], "partitioner.type=Murmur2RandomPartitioner");
    assert_eq!(place("", "confluent-kafka", "Producer")["partition"], Value::Null);
    assert_eq!(place("", "kafkajs", "Producer")["partition"], 3);
}

#[test]
fn hash_groups_clients_that_agree_and_lists_settings_for_the_others() {
    let output = partitura(&["hash", "--partitions", "6", "--clients", "user-2"]);
    let text = stdout(&output);
    let places: Vec<&str> = text
        .lines()
        .filter(|line| line.starts_with('P') || line.starts_with("no p"))
        .collect();
    assert_eq!(
        places,
        [
            "P2, where Java's client puts it",
            "P0",
            "P1",
            "P3",
            "P4",
            "P5",
            "no partition of its own"
        ]
    );
    for said in [
        "* @platformatic/kafka 2.15.0: Producer",
        "partitioner=murmur2_random",
        "power of two",
        "RoundRobinAssigner: kafkajs, kafka-ts",
        "group.protocol=consumer",
    ] {
        assert!(text.contains(said), "{said} is missing:\n{text}");
    }
}

#[test]
fn hash_reads_keys_from_standard_input() {
    let output = with_input(&["hash", "--partitions", "4", "-"], "match-7\r\n\nmatch-6".as_bytes());
    let partitions: Vec<&str> = stdout(&output).lines().map(|line| &line[..1]).collect();
    assert_eq!(partitions, ["2", "1", "0"]);
    let none = with_input(&["hash", "--partitions", "4", "--json", "-"], b"");
    assert_eq!(stdout(&none), "[]\n");
    let bytes = with_input(&["hash", "--partitions", "4", "-"], b"good\nb\xffd\n");
    assert_eq!(bytes.status.code(), Some(2));
    assert_eq!(
        stderr(&bytes),
        "partitura: line 2 of standard input is not UTF-8 text\n"
    );
}

#[test]
fn hash_refuses_bad_input_with_status_2() {
    assert!(refused(&["hash", "key"]).contains("--partitions"));
    assert!(refused(&["hash", "--partitions", "4"]).contains("<KEY>"));
    for wrong in ["0", "-1", "4.5", "many", "99999999999"] {
        let told = refused(&["hash", &format!("--partitions={wrong}"), "key"]);
        assert!(
            told.contains(&format!("invalid value '{wrong}' for '--partitions <N>'")),
            "{told}"
        );
    }
}

#[cfg(unix)]
#[test]
fn a_key_that_is_not_text_is_refused() {
    use std::ffi::OsStr;
    use std::os::unix::ffi::OsStrExt as _;
    let mut command = program();
    let output = command
        .args(["hash", "--partitions", "4"])
        .arg(OsStr::from_bytes(b"b\xffd"))
        .output()
        .unwrap();
    assert_eq!(output.status.code(), Some(2));
    assert!(stderr(&output).contains("invalid UTF-8"), "{}", stderr(&output));
}

#[test]
fn no_output_replaces_its_input() {
    let text = fs::read_to_string(WORLD_CUP).unwrap();
    let file = Temporary::new("own-input.toml", &text);
    for [command, option] in [["run", "--trace"], ["serve", "--journal"], ["serve", "--verdict"]] {
        assert!(refused(&[command, file.path(), option, file.path()]).contains("would replace"));
        assert_eq!(fs::read_to_string(file.path()).unwrap(), text);
    }
}

#[test]
fn a_closed_output_is_not_an_error() {
    let mut child = program()
        .args(["hash", "--partitions", "4", "-"])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    drop(child.stdout.take());
    let _ = child.stdin.take().unwrap().write_all("key\n".repeat(10_000).as_bytes());
    let output = child.wait_with_output().unwrap();
    assert_eq!((output.status.code(), stderr(&output)), (Some(0), ""));
}

#[test]
fn keys_reports_shares_moves_and_salting() {
    let mut text = "ad_id,clicks\n".to_owned();
    for ad in 0..40 {
        text.push_str(&format!("ad-{ad},1\n"));
    }
    text.push_str("celebrity,60\n");
    let file = Temporary::new("clicks.csv", text);
    let output = partitura(&[
        "keys",
        file.path(),
        "--partitions",
        "6,12",
        "--salt",
        "8",
        "--salted",
        "1",
        "--json",
    ]);
    assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
    let report: Value = serde_json::from_str(stdout(&output)).unwrap();
    assert_eq!(report["key_field"], "column 1");
    assert_eq!((&report["rows"], &report["keys"]), (&Value::from(41), &Value::from(41)));
    assert_eq!(report["hottest"]["key"], "celebrity");
    assert_eq!(
        (&report["hottest"]["share_permille"], &report["hottest"]["fits_until"]),
        (&Value::from(600), &Value::Null)
    );
    assert_eq!(report["then"]["only_into_new"], true);
    assert_eq!(report["then"]["expected_permille"], 500);
    let before = &report["salted"]["skew_permille_before"];
    let after = &report["salted"]["skew_permille"];
    assert!(before.as_u64() > after.as_u64(), "{before} {after}");
    assert_eq!(report["now"]["partitions"].as_array().unwrap().len(), 6);

    let output = partitura(&["keys", file.path(), "--partitions", "6,12", "--salt", "8"]);
    for part in [
        "read as CSV with a header",
        "hottest key: \"celebrity\" with 60 %",
        "with 12 partitions",
        "keys salted",
    ] {
        assert!(stdout(&output).contains(part), "{part}: {}", stdout(&output));
    }
}

#[test]
fn keys_reads_standard_input() {
    let input = b"{\"user\":{\"id\":\"user-1\"}}\n{\"user\":{\"id\":null}}\n{}\n";
    let output = with_input(&["keys", "-", "--key", "user.id", "--json"], input);
    let report: Value = serde_json::from_str(stdout(&output)).unwrap();
    assert_eq!(report["format"], "JSON Lines");
    assert_eq!(
        (&report["top"][0]["key"], &report["top"][0]["partition"]),
        (&Value::from("user-1"), &Value::from(2))
    );
    assert_eq!(report["rows_without_key"], 2);

    let output = with_input(&["keys", "-"], b"");
    assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
}

#[test]
fn keys_refuses_missing_files_and_invalid_arguments() {
    let file = Temporary::new("two.csv", b"id,n\na,1\nb,2\n");
    assert!(
        refused(&["keys", file.path(), "--key", "user"]).contains("no column named user; available columns: id, n")
    );
    assert!(refused(&["keys", "/nowhere/at/all"]).contains("cannot read the file"));
    for wrong in [
        ["--partitions", "0"],
        ["--partitions", "6,x"],
        ["--salt", "0"],
        ["--format", "xml"],
        ["--header", "maybe"],
    ] {
        refused(&["keys", file.path(), wrong[0], wrong[1]]);
    }
}

#[test]
fn steps_reports_the_state_at_each_step() {
    const PIPELINE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/steps.toml");
    let output = partitura(&["steps", PIPELINE, "--json"]);
    assert!(output.status.success(), "{}", stderr(&output));
    let steps: Value = serde_json::from_str(stdout(&output)).unwrap();
    let steps = steps.as_array().unwrap();
    let titles: Vec<&str> = steps.iter().filter_map(|step| step["title"].as_str()).collect();
    assert_eq!(titles.len(), 7, "{titles:?}");

    let created = &steps[0];
    assert_eq!(created["partitions"].as_array().unwrap().len(), 3);
    assert_eq!(created["partitions"][0]["replicas"].as_array().unwrap().len(), 2);
    assert_eq!(created["records"]["produced"], 0);
    let group = &created["groups"][0];
    assert_eq!(
        (&group["group"], &group["state"]),
        (&"order-processor".into(), &"Stable".into())
    );
    let assigned = |group: &Value| -> Vec<usize> {
        let members = group["members"].as_array().unwrap().iter();
        members
            .map(|member| member["assigned"].as_array().unwrap().len())
            .collect()
    };
    assert_eq!(assigned(group), [1, 2]);

    let broker_lost = &steps[4]["brokers"][2];
    assert_eq!(
        (&broker_lost["process"], &broker_lost["fenced"]),
        (&"crashed".into(), &false.into())
    );
    assert_eq!(steps[5]["brokers"][2]["fenced"], true);
    // The partition has no leader that could tell its log end.
    let unknown = &steps[4]["groups"][0]["offsets"][1];
    assert!(unknown["current_offset"].is_u64() && unknown["log_end_offset"].is_null() && unknown["lag"].is_null());

    let whole = steps.last().unwrap();
    assert_eq!(whole["records"]["produced"], whole["records"]["processed"]);
    for row in whole["groups"][0]["offsets"].as_array().unwrap() {
        assert_eq!(
            (&row["lag"], &row["current_offset"]),
            (&0.into(), &row["log_end_offset"])
        );
    }

    let text = partitura(&["steps", PIPELINE]);
    assert!(
        stdout(&text).starts_with("1. Nothing is sent yet, at 7.9 s\n"),
        "{}",
        stdout(&text)
    );
    assert!(refused(&["steps", "no-such-file.toml"]).contains("no-such-file.toml"));
}

#[test]
fn each_topic_has_the_dead_letters_and_the_refusals_of_all_its_groups() {
    let mut arguments = vec![
        "run",
        concat!(env!("CARGO_MANIFEST_DIR"), "/../../../examples/shop.toml"),
    ];
    arguments.extend(["--until", "7s", "--json", "--do", "6=delete-group:analytics"]);
    for setting in [
        "more.groups=analytics:1,audit:1",
        "audit/failure.policy=retry-topics",
        "audit/poison=key:ann",
        "audit/retry.delays.ms=100",
    ] {
        arguments.extend(["--set", setting]);
    }
    let orders: Value = serde_json::from_str(stdout(&partitura(&arguments))).unwrap();
    assert!(orders["dead_letters"].as_u64() > Some(10));
    assert_eq!(orders["refused_requests"], serde_json::json!([]));
    let clicks = &orders["more_topics"][1];
    assert_eq!(clicks["dead_letters"], 0);
    assert_eq!(clicks["refused_requests"][0]["error"], "NON_EMPTY_GROUP");
}

#[test]
fn the_name_of_a_built_in_lesson_works_in_any_folder() {
    for arguments in [
        &["run", "retention", "--until", "5s"][..],
        &["check", "retention"],
        &["steps", "retention"],
        &["picture", "retention"],
    ] {
        let output = program()
            .args(arguments)
            .current_dir(std::env::temp_dir())
            .output()
            .unwrap();
        assert!(output.status.success(), "{arguments:?}: {}", stderr(&output));
    }
    assert!(refused(&["picture", "retenton"]).contains("retention"));
}

#[test]
fn picture_writes_a_whole_svg_in_each_theme_and_at_each_size() {
    let picture =
        |more: &[&str]| stdout(&partitura(&[&["picture", "broker-dies", "--step", "2"], more].concat())).to_owned();
    let light = picture(&[]);
    let dark = picture(&["--theme", "dark"]);
    let small = picture(&["--size", "390x320"]);
    assert!(
        light.starts_with("<svg xmlns=") && light.trim_end().ends_with("</svg>"),
        "{light}"
    );
    assert!(light.contains(">crashed<") && !light.contains("var(--"));
    assert!(light != dark && light.lines().count() == dark.lines().count());
    assert!(small.contains(r#"width="390" height="320""#));
    assert_eq!(light, picture(&[]));
}

#[test]
fn picture_refuses_a_missing_step_and_a_wrong_size() {
    assert!(refused(&["picture", "retention", "--step", "9"]).contains("its steps are 1 to 4"));
    assert!(refused(&["picture", "retention", "--size", "big"]).contains("390x320"));
}
