//! Settings that depend on each other: by a library's defaults, by their effect, or by their names.

use partitura_engine::setup::{Setting, notes};
use partitura_lesson::Scenario;

fn parse(settings: &str) -> Result<Scenario, String> {
    let file = format!("format = 1\nid = 'x'\ntitle = 'X'\nsummary = 'X.'\nuntil = 9\n[settings]\n{settings}\n");
    Scenario::parse(&file).map_err(|errors| errors.to_string())
}

#[test]
fn a_library_changes_its_defaults_for_idempotence_and_transactions() {
    let on = "enable.idempotence = true";
    let id = "transactional.id = 'x'";
    for (library, with_idempotence, with_id) in [
        ("java", true, true),
        ("kafka-python", true, true),
        ("franz-go", true, true),
        ("confluent-kafka", true, true),
        ("aiokafka", true, true),
        ("kafkajs", true, true),
        ("platformatic", true, false),
        ("sarama", false, false),
    ] {
        for (setting, is_valid) in [(on, with_idempotence), (id, with_id)] {
            let setup = parse(&format!("producer.client = '{library}'\n{setting}")).map(|scenario| scenario.setup);
            assert_eq!(setup.is_ok(), is_valid, "{library}: {setting}");
            if let Ok(setup) = setup {
                assert!(setup.topics[0].producer.is_idempotent(), "{library}: {setting}");
                assert!(notes(&setup).iter().all(|note| note.starts_with("Not played")));
            }
        }
    }
    assert!(parse(&format!("producer.client = 'aiokafka'\nacks = '1'\n{on}")).is_err());
    let one = "max.in.flight.requests.per.connection = 1";
    assert!(parse(&format!("producer.client = 'sarama'\nacks = 'all'\n{on}\n{id}\n{one}")).is_ok());
}

#[test]
fn only_the_topic_with_the_transactional_id_gets_idempotence() {
    let setup = parse("producer.client = 'aiokafka'\ntransactional.id = 'x'\nmore.topics = 'b'")
        .unwrap()
        .setup;
    assert_eq!(
        [0, 1].map(|topic| setup.topics[topic].producer.is_idempotent()),
        [true, false]
    );
}

#[test]
fn a_setting_that_needs_another_one_is_noted() {
    for line in [
        "credentials = 'read-only'",
        "late.ms = 5",
        "restart.transactional.id = 'new'",
        "kafka.streams = false",
        "schema.registry = 'on'",
        "retry.count.unreachable = true",
        "disk.flush.ms = 9",
        "offset.flush.interval.ms = 500",
    ] {
        let (name, _) = line.split_once(' ').unwrap();
        let notes = notes(&parse(line).unwrap().setup);
        assert!(
            notes.concat().starts_with(&format!("{name} has no effect")),
            "{line}: {notes:?}"
        );
    }
    for lines in [
        "topic = 'a'\ndisk.flush.ms = 9\n[script]\nactions = [{ at = 5, do = \
         'alter-configs:topics/a:flush.messages=1' }]",
        "topic = 'a'\nqueue.topic = 'a'\nrabbitmq.queue = 'on'",
    ] {
        assert_eq!(notes(&parse(lines).unwrap().setup), [""; 0], "{lines}");
    }
}

#[test]
fn only_names_of_kafka_continue_another_name_and_the_error_says_to_quote_them() {
    let continues = |long: &&str| Setting::all().any(|short| long.starts_with(&format!("{}.", short.name)));
    let mut long: Vec<&str> = Setting::all().map(|setting| setting.name).filter(continues).collect();
    long.sort_unstable();
    assert_eq!(long, ["commit.interval.ms", "transactional.id.expiration.ms"]);

    let short = "transactional.id = 'x'";
    let long = "transactional.id.expiration.ms = 5000";
    for lines in [[short, long], [long, short]] {
        let error = parse(&lines.join("\n")).err().unwrap();
        assert!(
            error.contains("in quotes, as \"transactional.id.expiration.ms\""),
            "{error}"
        );
    }
    assert!(parse(&format!("{short}\n\"transactional.id.expiration.ms\" = 5000")).is_ok());
}
