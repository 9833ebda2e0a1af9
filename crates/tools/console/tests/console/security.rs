//! Sessions on a cluster with users and ACLs. Each starts without ACLs, and with three records in `orders` and `payments`.

use crate::cluster::{Cluster, SECOND};
use crate::mask;
use crate::recording::{Printed, Recording};
use partitura_engine::setup::parse_action;
use partitura_engine::sim::Command;
use regex_lite::Regex;
use serde::Deserialize;

#[derive(Deserialize)]
struct Session {
    id: String,
    commands: Vec<Typed>,
}

#[derive(Deserialize)]
struct Typed {
    command: String,
    exit: i32,
    stdout: String,
    stderr: String,
}

/// The name of each file of a user, with its mechanism, its user and its password. `carol.properties` is the console's.
const LOGINS: [[&str; 4]; 6] = [
    ["alice", "PLAIN", "alice", "secret"],
    ["bob", "PLAIN", "bob", "secret"],
    ["wrong", "PLAIN", "alice", "wrong"],
    ["carol-wrong", "SCRAM-SHA-256", "carol", "wrong"],
    ["carol-512", "SCRAM-SHA-512", "carol", "secret"],
    ["nobody", "SCRAM-SHA-256", "nobody", "secret"],
];

fn start(id: &str) -> Cluster {
    let allows_everyone = id.starts_with("everyone");
    let mut cluster = Cluster::new(&format!("secured allow.everyone.if.no.acl.found={allows_everyone}"));
    for [file, mechanism, user, password] in LOGINS {
        cluster.must(&format!(
            "cat > {file}.properties <<'EOF'\nsecurity.protocol=SASL_PLAINTEXT\nsasl.mechanism={mechanism}\n\
             sasl.jaas.config=Module required \\\n  username=\"{user}\" \\\n  password=\"{password}\";\nEOF"
        ));
    }
    cluster.must(r#"echo '{"partitions":[{"topic":"orders","partition":0,"offset":1}],"version":1}' > delete.json"#);
    cluster.must(r#"echo '{"partitions":[{"topic":"orders","partition":0,"replicas":[1]}],"version":1}' > move.json"#);
    let (group, protocol) = match id {
        "lag-848" => ("consumer", Some("consumer")),
        "lag-classic" => ("classic", Some("classic")),
        _ => ("shop", None),
    };
    for topic in ["orders", "payments"] {
        cluster.must(&format!("kafka-topics $B --create --topic {topic}"));
        cluster.must(&format!(
            "printf 'a\\na\\na\\n' | kafka-console-producer $B --topic {topic}"
        ));
        if id.starts_with("lag") {
            let reset = format!("--reset-offsets --group {group} --topic {topic} --to-offset 1 --execute");
            cluster.must(&format!("kafka-consumer-groups $B {reset}"));
        }
    }
    if let Some(protocol) = protocol {
        let fields =
            format!("topic=orders,topic=payments,client.id=app,enable.auto.commit=false,group.protocol={protocol}");
        cluster.must(&format!("act console-consumer:{group}:{fields}"));
    }
    // The producers of the run have got users and permissions.
    for acl in cluster.world.metadata().acls.clone().iter() {
        cluster.world.command(&Command::for_acl(acl, false));
        let delete = format!("alter-configs:users/{}:SCRAM-SHA-256", acl.user());
        cluster.world.command(&parse_action(&delete).expect("an action"));
    }
    cluster.wait(6 * SECOND);
    cluster
}

/// Hides what differs between two real runs, and what the console never prints.
fn loosened(text: &str) -> String {
    let masks = [
        (r"\tat \.\.\.\n", ""),
        (r"\[TIME\]", "[date]"),
        (r"TopicId: \S+", "TopicId"),
        (r"localhost:9092  \(1\) +", "localhost:9092 (1) "),
        // A real client logs these while it closes, if its timing is bad.
        (r".* Error in kafka producer I/O thread .*\n.*\n", ""),
        (
            r".* (Offset commit failed|Not authorized to commit|Synchronous auto-commit) .*\n",
            "",
        ),
        // They come in the order in which they were set.
        (
            r"(SCRAM-SHA-512=iterations=\d+), (SCRAM-SHA-256=iterations=\d+)",
            "$2, $1",
        ),
    ];
    masks.iter().fold(text.to_owned(), |text, (pattern, with)| {
        Regex::new(pattern)
            .expect("a pattern")
            .replace_all(&text, *with)
            .into_owned()
    })
}

/// Sorts the lines of `kafka-acls`, and the operations in a line. An entry stays with its resource.
fn in_any_order(text: &str) -> String {
    let mut lines = Vec::new();
    let mut title = "";
    for line in loosened(text).split('\n') {
        let is_entry = line.contains("\t(principal");
        title = if is_entry {
            title
        } else {
            text.lines().find(|own| *own == line).unwrap_or_default()
        };
        lines.push(match line.split_once("operations [") {
            Some((start, names)) => {
                let mut names: Vec<&str> = names.trim_end_matches(']').split(", ").collect();
                names.sort_unstable();
                format!("{start}{names:?}")
            }
            None if is_entry => format!("{title}{}", line.trim_start()),
            None => line.to_owned(),
        });
    }
    lines.sort();
    lines.join("\n")
}

fn matches(cluster: &mut Cluster, typed: Typed) -> bool {
    let recording = Recording {
        command: typed.command.replacen(' ', " --bootstrap-server localhost:9092 ", 1),
        stdin: typed.command.contains("console-producer").then(|| "a\n".to_owned()),
        ..Recording::default()
    };
    let recording = match recording.command.split_once(" --command-config") {
        // These take it before their subcommand.
        Some((before, file)) if before.contains("transactions") || before.contains("quorum") => Recording {
            command: before.replacen(' ', &format!(" --command-config{file} "), 1),
            ..Recording::default()
        },
        _ => recording,
    };
    let help = Regex::new(r"(?s)Option +Description.*").expect("a pattern");
    let real = Printed {
        status: typed.exit,
        stdout: typed.stdout,
        stderr: help.replace(&typed.stderr, "").into_owned(),
        usage: help.is_match(&typed.stderr).then(String::new),
    };
    let ours = cluster.play(&recording);
    let loosen = if typed.command.starts_with("kafka-acls") {
        in_any_order
    } else {
        loosened
    };
    let [real, ours] = [&real, &ours].map(|printed| mask::masked(&recording, printed, loosen));
    if real != ours {
        println!("\n{}", typed.command);
        mask::print_difference(&real, &ours);
    }
    real == ours
}

/// Types all sessions, and returns how many commands differ.
pub(crate) fn wrong() -> usize {
    let own = |name: &str| format!("{}/tests/console/security/{name}", env!("CARGO_MANIFEST_DIR"));
    let mut wrong = 0;
    for path in [
        std::env::var("PARTITURA_TOOLS").unwrap_or(own("tools.json")),
        own("as-user.json"),
    ] {
        let text = std::fs::read_to_string(&path).expect("a file of sessions");
        let mut results = Vec::new();
        for session in serde_json::from_str::<Vec<Session>>(&text).expect("sessions") {
            let mut cluster = start(&session.id);
            results.extend(session.commands.into_iter().map(|typed| matches(&mut cluster, typed)));
        }
        let matched = results.iter().filter(|is_same| **is_same).count();
        let name = path.rsplit('/').next();
        println!(
            "{matched} of {} commands in {}",
            results.len(),
            name.unwrap_or_default()
        );
        wrong += results.len() - matched;
    }
    wrong
}
