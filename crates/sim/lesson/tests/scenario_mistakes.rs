//! Errors in scenario files are reported with line and column.

use partitura_lesson::{FailureKind, Scenario};

/// A small valid file, which the tests damage.
const SMALL: &str = r#"format = 1
id = "small"
title = "Small"
summary = "One row, one [leader]."
until = 2.5

[settings]
brokers = 1
partitions = 1
replication.factor = 1
rate = 10
own.keys = ["a", "b"]
linger.ms = 0.5

[script]
events = [{ at = 1, key = "c", value = "hello" }]
actions = [{ at = 1.5, set = { rate = 20 } }]

[[step]]
at = 1
title = "Only"
text = '''
One *step*,
with `code`.

And two paragraphs.
'''
speed = "1/50"
highlight = ["leader of c"]
expect = [{ observe = "sent", at_least = 1 }]
"#;

#[test]
fn a_small_file_is_read() {
    let scenario = Scenario::parse(SMALL).unwrap();
    assert_eq!(scenario.until_us, 2_500_000);
    assert_eq!(scenario.setup.topics[0].producer.linger_us, 500);
    assert_eq!(scenario.setup.topics[0].workload.keys, ["a", "b"]);
    assert_eq!(scenario.setup.commands.len(), 1);
    assert_eq!(scenario.steps[0].paragraphs.len(), 2);
    assert_eq!(scenario.steps[0].highlight[0].target.to_string(), "leader of c");
    scenario.verify().unwrap();
}

/// The error message after `from` is replaced with `to`.
fn damaged(from: &str, to: &str) -> String {
    assert_eq!(SMALL.matches(from).count(), 1, "{from}");
    Scenario::parse(&SMALL.replace(from, to)).unwrap_err().to_string()
}

#[test]
fn every_error_is_reported_with_line_and_column() {
    let cases = [
        (
            "format = 1",
            "format = 2",
            "1:10: this Partitura reads format 1; the file may be made for another one",
        ),
        ("format = 1\n", "", "1:1: a scenario needs \"format\""),
        (
            "title = \"Small\"",
            "titel = \"Small\"",
            "3:1: a scenario has no field \"titel\"; did you mean title?",
        ),
        ("title = \"Small\"", "title = \"\"", "3:9: title is empty"),
        (
            "\"small\"",
            "\"So small\"",
            "2:6: id must be at most 40 small letters, digits and hyphens: links and hand-ins contain it",
        ),
        (
            "[leader]",
            "[ledger]",
            "4:25: \"ledger\" is explained nowhere; did you mean leader?",
        ),
        (
            "until = 2.5",
            "until = \"2.5\"",
            "5:9: until must be a number of seconds, not a text",
        ),
        (
            "until = 2.5",
            "until = -2.5",
            "5:9: until must be a number of seconds: \"-2.5\" is not a number",
        ),
        (
            "until = 2.5",
            "until = 1e9",
            "5:9: until must be a number of seconds: \"1e9\" is not a number",
        ),
        (
            "partitions = 1",
            "partitions = 0",
            "9:14: partitions must be 1 to 128, not 0",
        ),
        (
            "partitions = 1",
            "partitons = 1",
            "9:1: partitons: no such setting; did you mean partitions?",
        ),
        (
            "partitions = 1",
            "partitions = [1]",
            "9:14: partitions must be a number or a text in quotes, not a list",
        ),
        (
            "linger.ms = 0.5",
            "linger.ms = 0.0005",
            "13:13: linger.ms must be 0 to 3 600 000 ms, not 0.0005",
        ),
        (
            "linger.ms = 0.5",
            "delivery.timeout.ms = 20000",
            "13:23: delivery.timeout.ms is 20000, but must be at least linger.ms + request.timeout.ms = 30005",
        ),
        (
            "replication.factor = 1",
            "replication.factor = 2",
            "10:22: replication.factor is 2, but there is only 1 broker: each replica needs its own",
        ),
        (
            "[\"a\", \"b\"]",
            "[\"a\", 5]",
            "12:18: own.keys must be a text in quotes, not a number",
        ),
        (
            "{ rate = 20 }",
            "{ brokers = 2 }",
            "17:42: brokers cannot be changed during a run",
        ),
        (
            "{ rate = 20 }",
            "{ rate = -1 }",
            "17:39: rate must be 0 to 1 000 000, not -1",
        ),
        (
            "set = { rate = 20 }",
            "do = \"crush:b1\"",
            "17:29: no such action; did you mean crash?",
        ),
        (
            "set = { rate = 20 }",
            "do = \"crash:b2\"",
            "17:29: crash:b2: there is no b2, only b1",
        ),
        (
            "set = { rate = 20 }",
            "od = \"crash:b1\"",
            "17:24: an action has no field \"od\"; did you mean do?",
        ),
        (", set = { rate = 20 }", "", "17:12: an action needs \"do\" or \"set\""),
        (
            "key = \"c\"",
            "kye = \"c\"",
            "16:21: an event has no field \"kye\"; did you mean key?",
        ),
        (
            "[script]",
            "",
            "16:1: events is not a setting: write it below a line [script]",
        ),
        (
            "at = 1\ntitle",
            "at = 9\ntitle",
            "20:6: step 1 is at 9, after the end of the run, at 2.5",
        ),
        ("`code`", "`code", "24:6: this code has no closing `"),
        (
            "\"1/50\"",
            "\"1/7\"",
            "28:9: speed must be a part of real time such as 1/50, 1/100 to 100×, or max, not 1/7",
        ),
        (
            "leader of c",
            "leader of d",
            "29:14: \"d\" is neither in own.keys nor the key of an event",
        ),
        (
            "leader of c",
            "broker 2",
            "29:14: there is no broker 2: they are 1 to 1",
        ),
        (
            "\"sent\"",
            "\"snet\"",
            "30:23: there is no measure \"snet\"; did you mean sent?",
        ),
        (
            "at_least = 1",
            "since = 1, equals = 0",
            "30:39: the first step has none before it to count from",
        ),
        (
            "at_least = 1",
            "partition = 1, equals = 0",
            "30:43: partition must be 0 to 0, not 1",
        ),
        (
            "at_least = 1",
            "at_least = 1, equals = 1",
            "30:23: a checkpoint has either equals, or at_least, at_most or both of these",
        ),
    ];
    let told = cases.map(|(from, to, _)| format!("{from} → {to}: {}", damaged(from, to)));
    let expected = cases.map(|(from, to, message)| format!("{from} → {to}: {message}"));
    assert_eq!(told.join("\n"), expected.join("\n"));
}

/// A typical first attempt at a scenario file, with many errors.
const FIRST_TRY: &str = r#"format = 1
id = "My First"
title = "First"
summary = "One [leadr], two [folowers]."

[settings]
brokers = 4
partitions = "many"
replication_factor = 5
min.insync.replicas = 20
acks = "most"
rate = 100
own.keys = ["a", "b"]
session.timeout.ms = 1000
colour = "red"

[script]
events = [{ at = 1, key = "c" }, { at = "2", key = "c", value = "x" }]
actions = [
  { at = 5, do = "crush:b1" },
  { at = 5, do = "crash:b9" },
  { at = 6, set = { rate = "fast", brokers = 2 } },
]

[[step]]
at = 10
title = ""
text = "See `this."
highlight = ["partition 60", "broker 5", "keys"]
expect = [
  { observe = "lagg", equals = 1 },
  { observe = "lag", partition = 60, atleast = 1 },
  { observe = "log_end", equals = 1 },
]

[[variant]]
title = "Less"
text = "Less of all."
set = { acks = "1", linger = 5 }
"#;

#[test]
fn all_errors_of_a_file_are_reported_at_once_without_consequential_errors() {
    let told = Scenario::parse(FIRST_TRY).unwrap_err().to_string();
    let expected = [
        "1:1: a scenario needs \"until\"",
        "2:6: id must be at most 40 small letters, digits and hyphens: links and hand-ins contain it",
        "4:16: \"leadr\" is explained nowhere; did you mean leader?",
        "4:29: \"folowers\" is explained nowhere; did you mean follower?",
        "8:14: partitions must be 1 to 128, not many",
        "9:1: replication_factor: no such setting; did you mean replication.factor?",
        "10:23: min.insync.replicas must be 1 to 12, not 20",
        "11:8: acks must be 0, 1 or all, not most",
        "14:22: session.timeout.ms is 1000, but the brokers allow 6000 to 1800000 (group.min.session.timeout.ms, \
         group.max.session.timeout.ms)",
        "15:1: colour: no such setting",
        "18:11: an event needs \"value\"",
        "18:41: at must be a number of seconds, not a text",
        "20:18: no such action; did you mean crash?",
        "21:18: crash:b9: there is no b9, only b1 to b4",
        "22:28: rate must be 0 to 1 000 000, not fast",
        "22:46: brokers cannot be changed during a run",
        "27:9: title is empty",
        "28:13: this code has no closing `",
        "29:30: there is no broker 5: they are 1 to 4",
        "29:42: nothing is called \"keys\"",
        "31:15: there is no measure \"lagg\"; did you mean lag?",
        "32:38: a checkpoint has no field \"atleast\"; did you mean at_least?",
        "33:15: log_end is asked of one partition: with partition, or with a key that goes there",
        "39:21: linger: no such setting; did you mean linger.ms?",
    ];
    let told: Vec<&str> = told
        .lines()
        .map(|line| line.split(" (one of").next().unwrap_or(line))
        .collect();
    assert_eq!(told.join("\n"), expected.join("\n"));
}

#[test]
fn a_checkpoint_may_refer_to_partitions_that_the_script_has_added_by_then() {
    let grows = SMALL
        .replace("set = { rate = 20 }", "do = \"add-partitions:48\"")
        .replace("until = 2.5", "until = 9")
        .replace(
            "at_least = 1 }",
            "at_least = 1 }, { observe = \"log_end\", partition = 41, equals = 0 }",
        );
    let early = Scenario::parse(&grows).unwrap_err().to_string();
    assert_eq!(early, "30:82: there is no partition 41 before 1.5");
    Scenario::parse(&grows.replace("at = 1\ntitle", "at = 2\ntitle")).unwrap();
    let never = Scenario::parse(&grows.replace("partition = 41", "partition = 48")).unwrap_err();
    assert!(
        never.to_string().ends_with("partition must be 0 to 47, not 48"),
        "{never}"
    );
}

#[test]
fn syntax_errors_are_reported_line_by_line_with_a_note_that_the_rest_is_unchecked() {
    let broken = SMALL
        .replace("title = \"Small\"", "title = Small")
        .replace("brokers = 1", "brokers = one");
    let errors = Scenario::parse(&broken).unwrap_err();
    let lines: Vec<usize> = errors.iter().map(|error| error.line).collect();
    assert_eq!(lines, [3, 8], "{errors}");
    assert!(errors.unread().is_some_and(|why| why.contains("must be TOML first")));
}

#[test]
fn syntax_errors_have_a_position() {
    for (from, to, location) in [
        ("id = \"small\"", "id = \"small", "2:"),
        ("[settings]", "[settings", "7:"),
        ("brokers = 1", "brokers = 1\nbrokers = 2", "9:1: "),
        (
            "highlight = [\"leader of c\"]",
            "highlight = [\"leader of c\"",
            "30:1: ",
        ),
    ] {
        let message = damaged(from, to);
        assert!(message.starts_with(location), "{message}");
    }
}

#[test]
fn steps_must_be_in_chronological_order() {
    let second = "\n[[step]]\nat = 0.5\ntitle = 'T'\ntext = 'T.'\n";
    let error = Scenario::parse(&format!("{SMALL}{second}")).unwrap_err();
    assert_eq!(
        error.to_string(),
        "33:6: step 2 is at 0.5, before the step in front of it, at 1"
    );
}

#[test]
fn a_file_can_define_its_own_terms() {
    let own = SMALL.replace("[leader]", "[ledger]") + "\n[terms]\nledger = 'A [log] with a lock.'\n";
    let scenario = Scenario::parse(&own).unwrap();
    assert_eq!(
        scenario.glossary.get("ledger").unwrap().to_string(),
        "A log with a lock."
    );
    // The built-in glossary may have got this term after the file was written.
    let replaced = Scenario::parse(&own.replace("ledger", "skew")).unwrap();
    assert_eq!(replaced.glossary.get("skew").unwrap().to_string(), "A log with a lock.");
    let twice = Scenario::parse(&(own + "Ledger = 'A book.'\n")).unwrap_err();
    assert!(twice.to_string().contains("explained already"), "{twice}");
}

#[test]
fn a_failed_checkpoint_is_reported_with_its_position() {
    let scenario = Scenario::parse(&SMALL.replace("at_least = 1 }", "at_most = 0 }")).unwrap();
    let failures = scenario.verify().unwrap_err();
    let FailureKind::Checkpoint(_, seen) = failures[0].kind else {
        panic!("a checkpoint")
    };
    let message = format!("30:23: step 1 \"Only\": sent must be at most 0, but is {seen}");
    assert_eq!(failures[0].to_string(), message);
}
