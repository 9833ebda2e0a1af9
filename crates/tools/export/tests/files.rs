//! A design as files for a real Kafka. `tests/measured/real-kafka.sh` gives them to Kafka itself.

use partitura_engine::setup::Setup;
use partitura_export::{DesignFile, cluster_files, design_files};
use partitura_lesson::{BUILT_IN, Scenario};
use partitura_run::Run;
use partitura_run::plan::link::Link;
use std::collections::BTreeMap;

/// The files of the free mode with these parts of a link, after five seconds.
fn files(parts: &str) -> Vec<DesignFile> {
    files_of(&format!("scenario=empty-cluster;{parts}"))
}

fn files_of(parts: &str) -> Vec<DesignFile> {
    let (link, problems) = Link::parse(&format!("v1;{parts}"));
    assert_eq!(problems, []);
    let mut run = Run::open(link.plan(link.lesson())).unwrap();
    assert!(run.advance_to(5_000_000, || true));
    cluster_files(&run.design(), &run.dynamic_configs())
}

fn text<'a>(files: &'a [DesignFile], name: &str) -> &'a str {
    let names: Vec<&str> = files.iter().map(|file| &*file.name).collect();
    &files
        .iter()
        .find(|file| file.name == name)
        .unwrap_or_else(|| panic!("{name} is not among {names:?}"))
        .text
}

fn properties(text: &str) -> BTreeMap<String, String> {
    java_properties::read(text.as_bytes()).unwrap().into_iter().collect()
}

/// The comments as one line.
fn comments(text: &str) -> String {
    text.lines().filter_map(|line| line.strip_prefix('#')).collect()
}

/// The words of each `kafka-topics.sh`, from the name of its topic on.
fn creations(script: &str) -> Vec<Vec<String>> {
    let words = shell_words::split(script).unwrap();
    let commands = words.split(|word| word == "kafka-topics.sh").skip(1);
    commands.map(|words| words[5..].to_vec()).collect()
}

#[test]
fn the_script_creates_each_topic_with_its_changed_configs_and_those_for_failures() {
    let files = files(
        "cleanup.policy=compact;log.compression.type=zstd;failure.policy=retry-topics;retry.delays.ms=1000;\
         retry.max.message.bytes=2000000;more.topics=logs;logs/min.insync.replicas=1;logs/replication.factor=1",
    );
    let lines: Vec<String> = creations(text(&files, "create-topics.sh"))
        .iter()
        .map(|words| words.join(" "))
        .collect();
    let safe = "--replication-factor 3 --config min.insync.replicas=2";
    let log = "--config cleanup.policy=compact --config compression.type=zstd";
    assert_eq!(
        lines,
        [
            format!("events --partitions 3 {safe} {log}"),
            format!("logs --partitions 3 --replication-factor 1 --config min.insync.replicas=1 {log}"),
            format!("events-retry-1 --partitions 3 {safe} --config max.message.bytes=2000000"),
            format!("events-dlq --partitions 3 {safe}"),
        ]
    );
    let duties = comments(text(&files, "consumer-app.properties"));
    assert!(duties.contains("Read events-retry-1 as the group app-retry-1") && duties.contains("to events-dlq."));
    assert_eq!(properties(text(&files, "producer-in-app.properties"))["linger.ms"], "0");
}

#[test]
fn an_empty_cleanup_policy_is_set_after_the_topic_is_created() {
    let files = files("cleanup.policy=");
    let script = text(&files, "create-topics.sh");
    assert!(
        script.ends_with("--entity-name events --add-config 'cleanup.policy=[]'\n"),
        "{script}"
    );
    assert!(!script.contains("--config cleanup.policy"));
}

#[test]
fn the_dead_letters_of_a_share_group_get_a_topic_and_keep_their_values() {
    // The second design lists the dead-letter topic among its own.
    for more in ["", ";more.topics=dlq.events"] {
        let files = files(&format!(
            "share.groups=workers:2;errors.deadletterqueue.topic.name=dlq.events{more}"
        ));
        let script = text(&files, "create-topics.sh");
        assert_eq!(script.matches("--topic dlq.events").count(), 1, "{script}");
        assert!(script.contains("errors.deadletterqueue.group.enable=true"), "{script}");
        assert!(
            script.contains("errors.deadletterqueue.copy.record.enable=true"),
            "{script}"
        );
    }
}

#[test]
fn any_name_is_one_word_for_the_shell_and_gives_a_file_of_its_own() {
    let names = ["it's a $(name)\n; x", "Orders", "orders", &"x".repeat(249)];
    let mut setup = Setup::new(0, names[0]);
    names[1..].iter().for_each(|name| _ = setup.topics.add(name));
    let files = design_files(&setup);
    let created: Vec<String> = creations(&files[0].text).iter().map(|words| words[0].clone()).collect();
    assert_eq!(created, names);
    assert!(text(&files, "producer-orders-2.properties").contains("of orders."));
    assert!(
        files
            .iter()
            .all(|file| file.name.len() < 255 && !file.name.contains(['/', ' ', '$']))
    );
}

#[test]
fn a_client_gets_what_it_had_in_the_run_and_comments_for_the_rest() {
    let files = files(
        "acks=1;linger.ms=0.5;key=salt:8:anna;sink.dedup=on;processing.ms=2;partition.assignment.strategy=sticky",
    );
    let producer = text(&files, "producer-events.properties");
    let consumer = text(&files, "consumer-app.properties");
    let of_producer = properties(producer);
    let of_consumer = properties(consumer);
    assert_eq!(
        ["acks", "enable.idempotence", "linger.ms"].map(|name| &*of_producer[name]),
        ["1", "false", "1"]
    );
    assert_eq!(
        ["auto.offset.reset", "enable.auto.commit"].map(|name| &*of_consumer[name]),
        ["earliest", "false"]
    );
    assert_eq!(
        of_consumer["partition.assignment.strategy"],
        "org.apache.kafka.clients.consumer.StickyAssignor"
    );
    assert!(comments(producer).contains("salt the keys anna: it adds # and a random number from 0 to 7"));
    assert!(
        comments(consumer).contains("skip a record whose id is there")
            && comments(consumer).ends_with("processing.ms=2")
    );
}

#[test]
fn the_permissions_say_what_they_are_for_and_have_those_that_kafka_streams_needed() {
    let files = files("more.topics=counts;stream.operation=count;app/output.topic=counts");
    let script = text(&files, "grant-rights.sh");
    let commands = script
        .lines()
        .filter_map(|line| line.split_once("--add --allow-principal User:"));
    assert_eq!(
        commands.map(|(_, rest)| rest).collect::<Vec<_>>(),
        [
            "events-producer --operation Write --topic events",
            "app --operation Read --topic events",
            "app --operation Read --group app",
            "app --operation Write --topic counts",
            "app --operation Read --topic app- --resource-pattern-type prefixed",
            "app --operation Write --topic app- --resource-pattern-type prefixed",
            "app --operation Create --topic app- --resource-pattern-type prefixed",
        ]
    );
    assert!(comments(script).contains("The user app writes its results."));
}

#[test]
fn kafka_streams_has_its_own_names_and_its_output_has_no_other_producer() {
    let files =
        files("more.topics=counts;stream.operation=count;app/output.topic=counts;processing.guarantee=exactly_once_v2");
    let names: Vec<&str> = files.iter().map(|file| &*file.name).collect();
    assert_eq!(names[3..], ["producer-events.properties", "streams-app.properties"]);
    let streams = properties(&files[4].text);
    let names = [
        "application.id",
        "processing.guarantee",
        "commit.interval.ms",
        "main.consumer.max.poll.records",
    ];
    assert_eq!(
        names.map(|name| &*streams[name]),
        ["app", "exactly_once_v2", "100", "500"]
    );
}

#[test]
fn changes_during_the_run_are_part_of_the_design() {
    let files = files("@3=add-partitions:6;@3=consumers:5;@3=add-broker;@3=retention.ms:60000;@9=consumers:1");
    let events = creations(text(&files, "create-topics.sh"))[0].join(" ");
    assert!(
        events.contains("--partitions 6") && events.ends_with("retention.ms=60000"),
        "{events}"
    );
    assert!(text(&files, "consumer-app.properties").contains("5 instances"));
    assert!(text(&files, "compose.yaml").contains("  broker-4:\n"));
}

#[test]
fn a_topic_has_the_replicas_that_a_reassignment_has_given_it() {
    let script = |actions: &str| text(&files_of(&format!("scenario=stage;{actions}")), "create-topics.sh").to_owned();
    let fewer = script("@3=reassign:2:2,3;@3=reassign:1:1,2;@3=reassign:0:3,1");
    assert!(
        fewer.contains("--replica-assignment 3:1,1:2,2:3") && !fewer.contains("reassign"),
        "{fewer}"
    );
    let uneven = script("@3=reassign:1:1,2");
    assert!(uneven.contains("--replication-factor 2"), "{uneven}");
    assert!(
        uneven.contains(r#"{"topic":"orders","partition":1,"replicas":[1, 2]}"#),
        "{uneven}"
    );
}

#[test]
fn what_was_set_in_the_console_is_exported() {
    let files = files(
        "@4=create-topic:o:replicas%3D3.1/3.2,segment.ms%3D60000;\
         @4.1=alter-configs:topics/o:cleanup.policy%3Dcompact%252Cdelete;\
         @4.2=alter-configs:users/a%2520b/clients/:producer_byte_rate%3D1024;\
         @4.3=alter-configs:brokers/:log.retention.ms%3D99000;@4.4=alter-configs:users/bo:SCRAM-SHA-512%3Dset-1-0",
    );
    let script = text(&files, "create-topics.sh");
    for part in [
        "--topic o --replica-assignment 3:1,3:2",
        "topics --entity-name o --add-config 'cleanup.policy=[compact,delete],segment.ms=60000'",
        "users --entity-name 'a b' --entity-type clients --entity-default --add-config 'producer_byte_rate=1024'",
        "brokers --entity-default --add-config 'log.retention.ms=99000'",
        "# SCRAM-SHA-512 of users/bo is left out",
    ] {
        assert!(script.contains(part), "{part} is not in {script}");
    }
    assert!(!script.contains("set-1-0"));
}

#[test]
fn the_timers_of_a_demo_are_left_out_unless_the_user_has_set_them() {
    let set = |parts: &str| {
        let files = files_of(&format!("scenario=stage{parts}"));
        let lines = files
            .iter()
            .flat_map(|file| file.text.lines())
            .filter(|line| !line.starts_with('#'));
        let is_timer = |line: &&str| {
            [".ms=", "_MS:", "batch.size", "max.poll", "NUM_PARTITIONS"]
                .iter()
                .any(|part| line.contains(part))
        };
        Vec::from_iter(lines.filter(is_timer).map(|line| line.trim().to_owned()))
    };
    assert_eq!(set(""), [""; 0]);
    assert_eq!(set(";batch.size=1024"), ["batch.size=1024"]);
    assert_eq!(
        set(";@3=redeploy-consumers:max.poll.records%3D7"),
        ["max.poll.records=7"]
    );
    assert_eq!(
        set(";delivery.timeout.ms=7000")[..2],
        ["request.timeout.ms=6000", "delivery.timeout.ms=7000"]
    );
    assert_eq!(
        set(";broker.session.timeout.ms=1500"),
        [
            r#"KAFKA_BROKER_HEARTBEAT_INTERVAL_MS: "500""#,
            r#"KAFKA_BROKER_SESSION_TIMEOUT_MS: "1500""#
        ]
    );
}

#[test]
fn the_topics_of_kafka_itself_fit_the_brokers() {
    let files = files("brokers=1;controllers=1;replication.factor=1;min.insync.replicas=1");
    let lines = text(&files, "compose.yaml").lines();
    let sizes: Vec<&str> = lines
        .filter(|line| line.contains("REPLICATION_FACTOR") || line.contains("MIN_ISR"))
        .collect();
    assert!(
        sizes.len() == 5 && sizes.iter().all(|line| line.ends_with("\"1\"")),
        "{sizes:?}"
    );
}

#[test]
fn each_lesson_gets_its_brokers_its_topics_and_clients_that_can_connect() {
    for (id, _) in BUILT_IN {
        let setup = Scenario::built_in(id).unwrap().setup;
        let files = design_files(&setup);
        let brokers = text(&files, "compose.yaml").matches("KAFKA_PROCESS_ROLES: \"broker");
        assert_eq!(brokers.count(), usize::from(setup.brokers), "{id}");
        assert!(creations(&files[0].text).len() >= setup.topics.len(), "{id}");
        assert!(
            files[3..]
                .iter()
                .all(|file| properties(&file.text).contains_key("bootstrap.servers")),
            "{id}"
        );
    }
}
