//! Commands as tutorials have them, typed into a terminal on a cluster of three brokers.

mod bash;
mod perf_tests;
mod users;

use partitura_console::{Prompt, Stream, Terminal};
use partitura_engine::base::NodeId;
use partitura_engine::setup::{ScopedSetting, Setup, apply_all, parse_action};
use partitura_engine::sim::World;

const STEP_US: u64 = 20_000;

struct Typist {
    world: World,
    terminal: Terminal,
}

impl Typist {
    /// The topic `orders` has one partition on all brokers, with the records `one` and `two`.
    fn new() -> Self {
        Self::with_settings(&[])
    }

    fn with_settings(more: &[(&str, &str)]) -> Self {
        let mut setup = Setup::new(1, "events");
        let settings = [("controllers", "3"), ("consumers", "0"), ("rate", "0")]
            .iter()
            .chain(more);
        let settings: Vec<_> = settings
            .map(|(name, value)| (ScopedSetting::named(name).unwrap(), (*value).to_owned()))
            .collect();
        apply_all(&settings, &mut setup).unwrap();
        let mut typist = Self {
            world: World::new(&setup),
            terminal: Terminal::default(),
        };
        typist.paste(
            "sleep 5; B='--bootstrap-server localhost:9092'
            kafka-topics $B --create --topic orders --replica-assignment 1:2:3
            printf 'one\\ntwo\\n' | kafka-console-producer $B --topic orders",
        );
        typist
    }

    /// Returns all that is printed, with `note: ` before our own lines, and then the status. A command without an end
    /// gets Ctrl-C after 9 s.
    fn paste(&mut self, text: &str) -> String {
        text.lines().for_each(|line| self.terminal.enter(line));
        let limit_us = self.world.now() + 400_000_000;
        let mut endless_us = 0;
        while self.terminal.is_busy() {
            assert!(self.world.now() < limit_us, "{text} does not end");
            endless_us = if self.terminal.is_endless() {
                endless_us + STEP_US
            } else {
                0
            };
            if endless_us > 9_000_000 {
                self.terminal.interrupt(&mut self.world);
            }
            self.terminal.poll(&mut self.world);
            self.world.run_until(self.world.now() + STEP_US);
        }
        let mut printed = String::new();
        for (stream, text) in self.terminal.take_output() {
            match stream {
                Stream::Echo | Stream::Usage | Stream::Clear => {}
                Stream::Note => printed.extend(text.lines().map(|line| format!("note: {line}\n"))),
                Stream::Out | Stream::Err => printed += &text,
            }
        }
        format!("{printed}status {}", self.terminal.status())
    }
}

/// Each case of `commands.txt` is a paste, then a line `----`, then lines that must be parts of the output, in this
/// order. One with `!` before it must not be there. The status must be 0, unless a line names it.
#[test]
fn pasted_commands_do_what_their_tutorial_means() {
    let mut wrong = Vec::new();
    let cases = include_str!("commands.txt")
        .split("\n\n")
        .filter(|case| !case.starts_with("## "));
    for case in cases {
        let (text, expected) = case.split_once("\n----\n").expect(case);
        let mut typist = Typist::new();
        let printed = typist.paste(text);
        let mut rest = printed.as_str();
        let status = (!expected.contains("status ")).then_some("status 0");
        let is_there = |part: &str| match part.strip_prefix('!') {
            Some(unwanted) => !printed.contains(unwanted),
            None => rest.split_once(part).map(|(_, after)| rest = after).is_some(),
        };
        if !expected.lines().chain(status).all(is_there) || typist.terminal.prompt() != Prompt::Command {
            wrong.push(format!("{case}\n====\n{printed}\n"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn docker_stop_waits_for_the_controller_in_the_same_process() {
    // With this latency, the active controller outlasts its broker by more than one step.
    let mut typist = Typist::with_settings(&[("process.roles", "broker,controller"), ("network.latency.ms", "50")]);
    let active = typist.world.active_controller().unwrap();
    let printed = typist.paste(&format!(
        "docker stop kafka{active}; docker start kafka{active}; sleep 20; docker ps"
    ));
    assert_eq!(printed.matches("   Up").count(), 3, "{printed}");
}

#[test]
fn features_are_described_only_by_the_controller_that_is_named() {
    let mut typist = Typist::new();
    let describe = |id: u32| format!("kafka-features --bootstrap-controller localhost:9093 describe --node-id {id}");
    let follower = (1..=3).find(|number| Some(*number) != typist.world.active_controller());
    let follower = follower.unwrap();
    let id = typist.world.setup().controller_id(follower);
    let printed = typist.paste(&describe(id));
    assert!(printed.contains("Feature: metadata.version"), "{printed}");

    typist
        .world
        .command(&parse_action(&format!("crash:{}", NodeId::Controller(follower))).unwrap());
    for id in [999, id] {
        let printed = typist.paste(&describe(id));
        assert!(printed.contains("No controller with that id runs."), "{printed}");
        assert!(printed.ends_with("status 1"), "{printed}");
    }
}

#[test]
fn a_transaction_is_aborted_only_with_its_own_epochs() {
    let mut typist = Typist::new();
    typist.terminal.enter(
        "kafka-producer-perf-test $B --topic orders --record-size 10 --num-records 500 --throughput 10 \
         --transactional-id open --transaction-duration-ms 50000",
    );
    while typist.world.now() < 15_000_000 {
        typist.terminal.poll(&mut typist.world);
        typist.world.run_until(typist.world.now() + STEP_US);
    }

    // A second terminal, while the transaction is open.
    typist.terminal = Terminal::default();
    let leader = typist.world.brokers().next().unwrap();
    let orders = typist.world.authoritative_image().topic("orders").unwrap().0;
    let producers = leader.replica(orders.partition_at(0)).unwrap().log().producers();
    let (id, state) = producers.iter().find(|(_, state)| state.open_from.is_some()).unwrap();
    let epoch = i64::from(state.epoch);
    let mut abort = |id, epoch, coordinator_epoch| {
        typist.paste(&format!(
            "kafka-transactions --bootstrap-server localhost:9092 abort --topic orders --partition 0 \
             --producer-id {id} --producer-epoch {epoch} --coordinator-epoch {coordinator_epoch}"
        ))
    };
    for printed in [abort(id, epoch + 1, -1), abort(id, epoch, 7), abort(id + 1, epoch, -1)] {
        assert!(printed.contains("describe-producers"), "{printed}");
        assert!(printed.ends_with("status 1"), "{printed}");
    }
    let printed = abort(id, epoch, -1);
    assert!(printed.contains("Only this partition has the marker"), "{printed}");
}

/// The scripts in `bin/` of Kafka 4, some older ones, and the tools of others.
const WELL_KNOWN: &str = "connect-distributed connect-mirror-maker connect-plugin-path connect-standalone kafka-acls
    kafka-broker-api-versions kafka-client-metrics kafka-cluster kafka-configs kafka-console-consumer
    kafka-console-producer kafka-console-share-consumer kafka-consumer-groups kafka-consumer-perf-test
    kafka-delegation-tokens kafka-delete-records kafka-dump-log kafka-e2e-latency kafka-features kafka-get-offsets
    kafka-groups kafka-jmx kafka-leader-election kafka-log-dirs kafka-metadata-quorum kafka-metadata-shell
    kafka-producer-perf-test kafka-reassign-partitions kafka-replica-verification kafka-run-class kafka-server-start
    kafka-server-stop kafka-share-consumer-perf-test kafka-share-groups kafka-storage kafka-streams-application-reset
    kafka-streams-groups kafka-topics kafka-transactions kafka-verifiable-consumer kafka-verifiable-producer
    kafka-verifiable-share-consumer trogdor zookeeper-shell zookeeper-server-start kafka-mirror-maker
    kafka-avro-console-consumer kafka-avro-console-producer kafkacat rpk kafkactl kaf confluent curl jq docker kubectl";

#[test]
fn each_well_known_tool_runs_or_says_what_to_do() {
    let mut typist = Typist::new();
    for name in WELL_KNOWN.split_whitespace() {
        let printed = typist.paste(&format!("bin/{name}.sh --bootstrap-server localhost:9092"));
        assert!(!printed.contains("command not found"), "{name}");
    }
    assert!(typist.paste("kafka-topcs").contains("command not found"));
}

#[test]
fn another_host_is_explained_once() {
    let mut typist = Typist::new();
    let list = "kafka-topics --bootstrap-server broker:29092 --list";
    assert!(typist.paste(list).contains("note: broker:29092 is taken for broker 1"));
    assert!(!typist.paste(list).contains("note"));
}

#[test]
fn tab_works_behind_docker_and_in_the_data_folders() {
    let typist = Typist::new();
    let complete = |line: &str| typist.terminal.complete(line, &typist.world).line;
    assert_eq!(
        complete("docker exec kafka1 kafka-du"),
        "docker exec kafka1 kafka-dump-log "
    );
    assert!(complete("docker exec kafka1 kafka-producer-perf-test --thr").ends_with("--throughput "));
    assert!(complete("kafka-dump-log --files /var/lib/kafka/data-1/or").ends_with("/orders-0/"));
    assert!(complete("kcat -t or").ends_with("-t orders "));
}

/// Each part of a paste can be typed by itself, and in any order.
#[test]
fn no_part_of_a_command_panics() {
    let mut typist = Typist::new();
    let lines = include_str!("commands.txt")
        .lines()
        .filter(|line| !line.contains("kafka-") && !line.contains("kcat"));
    for line in lines {
        for (at, _) in line.char_indices() {
            for part in [&line[..at], &line[at..]] {
                typist.terminal.enter(part);
                typist.terminal.poll(&mut typist.world);
                typist.terminal.abandon();
                typist.terminal.interrupt(&mut typist.world);
            }
        }
        typist.terminal.take_output();
    }
    assert!(typist.paste("echo still here").contains("still here"));
}

/// The other commands of `kafka-features` are in the engine's recordings about upgrades.
#[test]
fn kafka_features_maps_releases_as_the_real_one_does() {
    let mut typist = Typist::new();
    for recorded in include_str!("version-mapping.txt").split("$ ").skip(1) {
        let (line, rest) = recorded.split_once('\n').unwrap();
        let (printed, exit) = rest.trim_end().rsplit_once('\n').unwrap();
        let status = exit.trim_matches(['[', ']']).replace("exit", "status");
        assert_eq!(
            typist.paste(line).trim_end(),
            format!(
                "{printed}
{status}"
            ),
            "{line}"
        );
    }
}
