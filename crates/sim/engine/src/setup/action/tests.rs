//! Tests that every action is read as it is written, and that invalid ones are reported.

use super::*;
use crate::base::{BrokerIds, Dictionary};
use crate::command::CommandTexts;
use crate::setup::{Setup, check_command, check_nodes};
use crate::sim::World;
use crate::trace::{Fact, Names, Trace};

/// Actions that the examples of the reference lack, so that the tests cover each text of a command.
const MORE: &[&str] = &[
    "send-to:0:no key",
    "send-to:63:key:text: with colons",
    "failure.times:flaky:2",
    "crash:ctrl2",
    "crash:c1",
    "start:c12",
    "slow-disk:b1:off",
    "slow-disk:b1:5000",
    "store:no-writes",
    "store:no-reads",
    "store:no-deletes",
    "store:up",
    "cut:b3:all",
    "cut-one-way:all:ctrl",
    "impair:b:b:0.5:0",
    "elect:unclean",
    "add-partitions:1",
    "redrive:1:17",
    "group:billing:1",
    "slow:c1:20.5",
    "slow:c1:off",
    "seek:c1:latest",
    "seek:c1:1:17",
    "reset-offsets:billing:latest",
    "reset-offsets:billing:1:17",
    "reset-offsets:billing:time:5000",
    "rate:500",
    "keys:hot:60",
    "own.keys:a,b",
    "own.weights:1,2",
    "key:none",
    "key:subject",
    "key:salt:8",
    "key:salt:8:a",
    "key:compound:region:6",
    "send.limit:",
    "send.limit:a:5",
    "consumers:4",
    "consumers:1",
    "unclean.leader.election.enable:true",
    "unclean.leader.election.enable:false",
    "eligible.leader.replicas.version:1",
    "eligible.leader.replicas.version:0",
    "min.insync.replicas:1",
    "producer_byte_rate:5000",
    "consumer_byte_rate:0",
    "client.rack:own",
    "client.rack:",
    "poison:none",
    "poison:key:a",
    "failure.percent:30",
    "sink.lock.ms:50",
    "sink.lock.ms:0",
    "sink.delay.ms:50",
    "sink.delay.ms:0",
    "downstream:up",
    "downstream:down",
    "retention.ms:5000",
    "cleanup.policy:compact",
    "service.rate:5",
    "service.schema:optional-field",
    "consumer.schema:optional-field",
    "service.writes:outbox",
    "restart.order:no-wait",
    "disk.bytes:5000000",
    "migration.step:shadow",
    "migration.switch:at-once",
    "heal",
    "hold-script",
];

fn commands() -> impl Iterator<Item = (&'static str, Command)> {
    let examples = ActionForm::all().map(|form| form.example);
    examples
        .chain(MORE.iter().copied())
        .map(|text| (text, parse_action(text).unwrap()))
}

fn message_for(invalid: &str) -> String {
    parse_action(invalid).unwrap_err().to_string()
}

#[test]
fn every_form_is_read_as_it_is_written() {
    for (text, command) in commands() {
        assert_eq!(write_action(&command).unwrap(), text);
        assert_eq!(check_command(&command), Ok(()), "{text}");
    }
    for form in ActionForm::all() {
        assert!(form.example.starts_with(form.name()) && !form.about.ends_with('.'));
    }
}

#[test]
fn both_ways_to_switch_a_migration_are_actions() {
    for (text, by_send_time) in [
        ("migration.switch:at-once", false),
        ("migration.switch:by-send-time", true),
    ] {
        let command = parse_action(text).unwrap();
        assert_eq!(command, Command::MigrationSwitch { by_send_time });
        assert_eq!(write_action(&command).unwrap(), text);
    }
}

#[test]
fn texts_only_use_values_of_their_command() {
    let dictionary = &Dictionary::default();
    let topics = &[];
    let names = Names {
        dictionary,
        topics,
        brokers: BrokerIds::PLAIN,
    };
    for (text, command) in commands() {
        let which: [fn(&CommandTexts) -> &'static str; 3] =
            [|texts| texts.trace, |texts| texts.page, |texts| texts.mark];
        for which in which {
            let said = command.fact().text(which, &names);
            assert!(!said.is_empty() && !said.contains('?'), "{text}: {said}");
        }
    }
}

#[test]
fn every_command_has_an_example_that_the_world_executes() {
    let world = World::new(&Setup::new(1, "orders"));
    let mut missing = Vec::from(Command::VARIANTS);
    for (_, command) in commands() {
        world.clone().command(&command);
        missing.retain(|variant| *variant != command.variant());
    }
    // It only wraps another command.
    assert_eq!(
        missing,
        ["For"],
        "add an example to the table of commands, or to `MORE`"
    );
}

/// Links replay runs of earlier versions and compare their digests, so the digest of a command must not change. The
/// file also shows a new command's effects, which `command/effects.rs` lists.
#[test]
fn commands_keep_their_digest_and_their_effects() {
    const PATH: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/src/setup/action/commands.txt");
    let line = |(text, command): (&str, Command)| {
        let fact = command.fact();
        let mut trace = Trace::new(1);
        trace.record(0, NodeId::User, 0, Fact::Commanded(fact));
        let slows = if fact.slows_consumers() {
            "consumers"
        } else if fact.slowed_broker().is_some() {
            "a broker"
        } else {
            "nothing"
        };
        format!("{:016x}  slows {slows:9}  {text}\n", trace.digest())
    };
    let lines: String = commands().map(line).collect();
    if std::env::var_os("UPDATE").is_some() {
        std::fs::write(PATH, &lines).unwrap();
    }

    let on_file = std::fs::read_to_string(PATH).unwrap();
    let changed = Vec::from_iter(lines.lines().filter(|line| !on_file.contains(line)));
    assert!(lines == on_file, "Check {changed:#?}, then run the test with UPDATE=1.");
}

#[test]
fn invalid_actions_are_reported() {
    let cases = [
        ("crush:b3", "no such action; did you mean crash?"),
        ("", "no such action"),
        ("rate", "an action is name:value, such as rate:500"),
        ("brokers:5", "brokers cannot be changed during a run"),
        (
            "crash",
            "expected a broker, controller or consumer, found nothing: write it as crash:b3",
        ),
        (
            "stop:p1",
            "a producer can only be crashed and started: write it as stop:b3",
        ),
        (
            "lose-disk:c1",
            "expected a broker or controller, found \"c1\": write it as lose-disk:b3",
        ),
        (
            "stop:b3:now",
            "expected a broker, controller or consumer, found \"b3:now\": write it as stop:b3",
        ),
        (
            "slow-disk:b3",
            "it takes 2 colon-separated values, not 1: write it as slow-disk:b3:5000",
        ),
        (
            "slow-disk:ctrl1:5",
            "expected a broker, found \"ctrl1\": write it as slow-disk:b3:5000",
        ),
        (
            "slow-disk:b3:-5",
            "slow-disk takes a whole number that is not too large, not \"-5\": write it as slow-disk:b3:5000",
        ),
        (
            "cut:b3:everyone",
            "\"everyone\" is not a node: write b3, p1, c2 or ctrl1, or b, p, c, ctrl or all for all of them: write it as \
             cut:b1,b2:b3,p",
        ),
        (
            "impair:b1:b2:x:5",
            "\"x\" is not a number: write it as impair:b1:b2:50:20",
        ),
        ("heal:b3", "heal heals all, and not b3: write it as heal"),
        (
            "elect:b3",
            "elect takes preferred or unclean, not \"b3\": write it as elect:preferred",
        ),
        (
            "send-to:three:k:v",
            "send-to takes a whole number that is not too large, not \"three\": write it as send-to:3:key:value",
        ),
        (
            "reassign:0:1,,2",
            "reassign takes a whole number that is not too large, not nothing: write it as reassign:0:2,3,1",
        ),
    ];
    for (text, message) in cases {
        assert_eq!(message_for(text), message, "{text}");
    }
}

#[test]
fn numbers_out_of_range_are_reported() {
    let wrong = |text: &str| check_command(&parse_action(text).unwrap()).unwrap_err().message;
    assert_eq!(wrong("crash:b13"), "b13 is not in the range b1 to b12");
    assert_eq!(wrong("stop:ctrl6"), "ctrl6 is not in the range ctrl1 to ctrl5");
    assert!(message_for("cut:b1:p25").contains("is not a node"));
    assert!(message_for("slow-disk:b1:0").contains("full-disk"));
    assert_eq!(wrong("impair:b:p:10001:0"), "impair must add 0 to 10 000 ms, not 10001");
    assert_eq!(
        wrong("impair:b:p:0:1001"),
        "impair must lose 0 to 1 000 of 1 000 messages, not 1001"
    );
    assert_eq!(wrong("add-partitions:129"), "add-partitions must be 1 to 128, not 129");
    assert_eq!(
        wrong("reassign:128:1"),
        "reassign must name a partition of 0 to 127, not 128"
    );
    assert_eq!(
        wrong("send-to:128:k:v"),
        "send-to must name a partition of 0 to 127, not 128"
    );
    assert_eq!(wrong("reassign:0:1,2,1"), "reassign names a broker twice");
    assert_eq!(wrong("reassign:0:0"), "b0 is not in the range b1 to b12");
    assert!(message_for("min.insync.replicas:13").contains("1 to 12"));
}

#[test]
fn missing_nodes_are_reported() {
    let setup = Setup::new(1, "topic");
    let wrong = |text: &str| check_nodes(&parse_action(text).unwrap(), &setup).unwrap_err().message;
    assert_eq!(wrong("crash:b4"), "crash:b4: there is no b4, only b1 to b3");
    assert_eq!(wrong("pause:ctrl2"), "pause:ctrl2: there is no ctrl2, only ctrl1");
    assert_eq!(wrong("cut:b1:b2,p3"), "cut:b1:b2,p3: there is no p3, only p1 to p2");
    assert_eq!(
        wrong("slow-disk:b9:off"),
        "slow-disk:b9:off: there is no b9, only b1 to b3"
    );
    assert_eq!(wrong("reassign:0:1,4"), "reassign:0:1,4: there is no b4, only b1 to b3");
    for fine in ["cut:b:all", "cut:c9:ctrl", "impair:b1,b2:p:1:1", "heal", "rate:5"] {
        assert_eq!(check_nodes(&parse_action(fine).unwrap(), &setup), Ok(()), "{fine}");
    }
}

#[test]
fn a_caller_can_tell_the_errors_apart() {
    let error = |text| parse_action(text).unwrap_err();
    assert_eq!(
        error("crahs:b1"),
        ParseActionError::Unknown {
            suggestion: Some("crash")
        }
    );
    assert_eq!(error("rate"), ParseActionError::MissingValue);
    assert!(matches!(
        error("crash:everything"),
        ParseActionError::InvalidArguments { .. }
    ));
    assert!(matches!(
        error("rate:fast"),
        ParseActionError::Setting(crate::setup::SettingError::InvalidValue { setting: "rate", .. })
    ));
}
