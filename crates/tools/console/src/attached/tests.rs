use super::*;
use crate::{Stream, Terminal};
use partitura_engine::base::Random;
use partitura_engine::observe::Metric;
use partitura_engine::sim::Selection;
use partitura_lesson::{BUILT_IN, Scenario};
use rand::seq::IndexedRandom;

struct Typist {
    run: ConsoleRun,
    terminal: Terminal,
}

/// Standard output, standard error, and our own lines.
type Output = [String; 3];

impl Typist {
    fn at(parts: &str) -> Self {
        let (link, problems) = Link::parse(&format!("v1;{parts}"));
        assert_eq!(problems, []);
        Self {
            run: ConsoleRun::open(&link).unwrap(),
            terminal: Terminal::default(),
        }
    }

    fn new() -> Self {
        Self::at("scenario=empty-cluster;at=3")
    }

    /// `$B` is the option with all brokers. A command gets Ctrl-C after this many seconds.
    fn type_for(&mut self, seconds: u64, lines: &str) -> Output {
        lines
            .replace("$B ", "--bootstrap-server $BOOTSTRAP ")
            .lines()
            .for_each(|line| self.terminal.enter(line));
        for step in 1.. {
            self.terminal.poll(&mut self.run);
            if !self.terminal.is_busy() {
                break;
            }
            if step % (seconds * 20) == 0 {
                self.terminal.interrupt(&mut self.run);
            }
            self.run.wait(50_000);
        }
        let mut output = Output::default();
        for (stream, text) in self.terminal.take_output() {
            match stream {
                Stream::Out => output[0] += &text,
                Stream::Err => output[1] += &text,
                Stream::Note => output[2] += &text,
                Stream::Usage | Stream::Echo | Stream::Clear => {}
            }
        }
        output
    }

    fn out(&mut self, lines: &str) -> String {
        let [out, ..] = self.type_for(100, lines);
        out
    }

    fn note(&mut self, lines: &str) -> String {
        let [.., note] = self.type_for(100, lines);
        note
    }

    fn assert_that_the_link_replays(&mut self) {
        self.run.wait(1_000);
        let (link, problems) = Link::parse(&self.run.link().unwrap());
        assert_eq!(problems, []);
        let again = ConsoleRun::open(&link).unwrap();
        assert_eq!(again.world().trace().digest(), self.run.world().trace().digest());
    }
}

#[test]
fn a_pipe_is_one_action_and_its_end_does_not_wait_for_linger_ms() {
    let mut typist = Typist::new();
    let linger = "--command-property linger.ms=60000";
    typist.out(&format!(
        "seq 1000 | kafka-console-producer $B --topic numbers {linger}"
    ));
    assert!(typist.run.world().now() < 10_000_000);
    assert_eq!(typist.out("kafka-get-offsets $B --topic numbers"), "numbers:0:1000\n");
    assert!(typist.run.run.plan().actions.len() < 10);
    typist.assert_that_the_link_replays();
}

#[test]
fn a_quota_for_one_client_id_slows_only_the_producer_with_that_id() {
    let mut typist = Typist::new();
    typist.out("kafka-topics $B --create --topic load --partitions 1");
    let note = typist.note(
        "kafka-configs $B --alter --entity-type clients --entity-name batch --add-config producer_byte_rate=10000",
    );
    assert!(note.contains("No client"), "{note}");
    let mut seconds = |id: &str| {
        let before = typist.run.world().now();
        typist.out(&format!(
            "kafka-producer-perf-test $B --topic load --num-records 300 --record-size 1000 --throughput -1 \
             --command-property client.id={id}"
        ));
        (typist.run.world().now() - before) / 1_000_000
    };
    assert!(seconds("other") < 3);
    assert!(seconds("batch") > 10);
    typist.assert_that_the_link_replays();
}

#[test]
fn what_was_done_is_in_the_link() {
    let mut typist = Typist::new();
    typist.out(
        r#"kafka-topics $B --create --topic orders --partitions 2 --replication-factor 2 --config retention.ms=60000
        printf 'a;b:100 %% =,ü\nc:null\n' | kafka-console-producer $B --topic orders --reader-property parse.key=true --reader-property key.separator=:
        kafka-console-consumer $B --topic orders --group billing --from-beginning --max-messages 2
        kafka-consumer-groups $B --reset-offsets --group billing --all-topics --to-earliest --execute
        act orders/rate:20
        sleep 1"#,
    );
    assert_eq!(typist.terminal.status(), 0);
    typist.assert_that_the_link_replays();
    let (file, lacking) = typist.run.run.plan().to_file().unwrap();
    let scenario = Scenario::parse(&file).unwrap();
    assert_eq!(
        (scenario.setup.commands.len(), lacking),
        (typist.run.run.plan().actions.len(), 0)
    );
}

#[test]
fn a_performance_test_and_deleted_records_are_in_the_link() {
    let mut typist = Typist::new();
    let out = typist.out(
        r#"kafka-producer-perf-test $B --topic load --num-records 5000 --record-size 200 --throughput 2000
        kafka-consumer-perf-test $B --topic load --num-records 5000
        echo '{"partitions":[{"topic":"load","partition":0,"offset":-1}]}' > all.json
        kafka-delete-records $B --offset-json-file all.json"#,
    );
    assert!(
        out.contains("5000 records sent") && out.contains("low_watermark: 5000"),
        "{out}"
    );
    assert!(typist.run.run.plan().actions.len() < 10);
    typist.assert_that_the_link_replays();
}

#[test]
fn no_password_is_in_the_link() {
    let mut typist = Typist::new();
    typist.out(
        "echo sasl.jaas.config=wonderland > client.properties
        kafka-configs $B --alter --user carol --add-config 'SCRAM-SHA-256=[password=wonderland]' --command-config client.properties
        kafka-configs $B --alter --broker 1 --add-config listener.name.plaintext.ssl.key.password=wonderland
        kafka-producer-perf-test $B --topic events --num-records 1 --record-size 1 --throughput 1 --command-config client.properties
        echo a | kafka-console-producer $B --topic events --command-config client.properties --command-property ssl.key.password=wonderland
        kafka-console-consumer $B --topic events --command-config client.properties --timeout-ms 1000",
    );
    let actions = format!("{:?}", typist.run.run.plan().actions);
    assert!(actions.contains("ssl.key.password") && actions.contains("PerfTest"));
    assert!(actions.contains("SCRAM-SHA-256") && actions.contains("OpenConsumer") && !actions.contains("wonderland"));
}

#[test]
fn two_passwords_give_the_same_link() {
    let [one, other] = ["wonderland", "looking-glass"].map(|password| {
        let mut typist = Typist::new();
        typist.out(&format!(
            "kafka-configs $B --alter --user carol --add-config 'SCRAM-SHA-256=[password={password}]'"
        ));
        typist.run.run.plan().actions.clone()
    });
    assert_eq!(one, other);
}

#[test]
fn a_new_topic_can_be_shown_with_its_consumer() {
    let mut typist = Typist::new();
    typist.out(
        "kafka-topics $B --create --topic orders --partitions 5\nseq 7 | kafka-console-producer $B --topic orders",
    );
    typist.terminal.enter(
        "kafka-console-consumer --bootstrap-server localhost:9092 --topic orders --group billing --from-beginning",
    );
    typist.terminal.poll(&mut typist.run);
    typist.run.wait(2_000_000);
    let view = typist
        .run
        .world()
        .focus(&Selection {
            topic: None,
            group: Some("billing".to_owned()),
        })
        .view();
    assert_eq!((view.partitions.len(), view.consumers.len()), (5, 1));
}

#[test]
fn a_config_changes_the_run() {
    let mut typist = Typist::new();
    let send = "echo a | kafka-console-producer $B --topic events";
    typist.out("act crash:b3\nsleep 15\nkafka-configs $B --alter --topic events --add-config min.insync.replicas=3");
    assert!(typist.note(send).contains("1 of 1 lines were not stored"));
    typist.out("kafka-configs $B --alter --topic events --delete-config min.insync.replicas");
    assert_eq!(typist.note(send), "");
    typist.out("kafka-configs $B --alter --broker-defaults --add-config min.insync.replicas=3");
    assert!(typist.note(send).contains("not stored"));
    assert!(
        typist
            .note("kafka-configs $B --alter --topic events --add-config preallocate=true")
            .contains("does not follow it: preallocate")
    );
}

#[test]
fn a_throttle_slows_a_move_down_and_cancel_says_that_it_is_gone() {
    let mut typist = Typist::at(
        "scenario=empty-cluster;replication.factor=1;partitions=2;value.bytes=10000;rate=200;@10=rate:0;at=11",
    );
    let plan = |moves: &str| format!(r#"echo '{{"partitions":[{moves}]}}' > plan.json"#);
    let moves = [0, 1].map(|index| format!(r#"{{"topic":"events","partition":{index},"replicas":[1,2,3]}}"#));
    let tool = "kafka-reassign-partitions $B --reassignment-json-file plan.json";
    typist.out(&format!(
        "{}\n{tool} --execute --throttle 100000\nsleep 20",
        plan(&moves.join(","))
    ));
    assert_eq!(typist.out(&format!("{tool} --verify | grep -c 'in progress'")), "2\n");
    assert!(
        typist
            .note(&format!("{}\n{tool} --cancel", plan(&moves[0])))
            .contains("also removed the throttle of events-1")
    );
    assert_eq!(
        typist.out("sleep 3\nkafka-reassign-partitions $B --list"),
        "No partition reassignments found.\n"
    );
}

#[test]
fn a_misleading_answer_gets_one_line() {
    let mut typist = Typist::new();
    let reset = "kafka-consumer-groups $B --reset-offsets --group app --all-topics --to-earliest --execute";
    assert!(typist.note(reset).starts_with("The exit status is 0"));
    assert!(
        typist
            .note("echo a | kafka-console-producer $B --topic evnets")
            .contains("Kafka has created it")
    );
    let note = typist.note("act crash:b2; act crash:b3; sleep 20; kafka-topics $B --describe --topic events");
    assert!(
        note.contains("still counts as a leader. No controller is active"),
        "{note}"
    );
    let [out, _, note] = typist.type_for(100, "kafka-topics $B --create --topic late");
    assert!(
        out.contains("Timed out") && note.contains("No controller is active"),
        "{out}{note}"
    );
}

#[test]
fn a_command_from_an_old_post_says_what_replaced_it() {
    let file: serde_json::Value =
        serde_json::from_str(include_str!("../../tests/console/recorded/18-old-posts.json")).unwrap();
    let recordings = file["recordings"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|one| one["status"] == 1);
    let others = [
        "kafka-run-class kafka.tools.GetOffsetShell --topic log",
        "bin/kafka-preferred-replica-election.sh",
    ];
    for command in recordings.filter_map(|one| one["command"].as_str()).chain(others) {
        let note = Typist::new().note(&command.replace("--topic log ", "--topic events "));
        assert!(
            ["Use ", "Leave out ", "Add "]
                .iter()
                .any(|advice| note.contains(advice)),
            "{command}: {note}"
        );
    }
}

#[test]
fn tab_completes_tools_options_and_names() {
    let typist = Typist::new();
    let complete = |line| typist.terminal.complete(line, typist.run.world());
    assert_eq!(complete("kafka-to").line, "kafka-topics ");
    assert_eq!(
        complete("echo a | bin/kafka-topics.sh --desc").line,
        "echo a | bin/kafka-topics.sh --describe "
    );
    assert_eq!(complete("kafka-topics --topic e").line, "kafka-topics --topic events ");
    assert_eq!(
        complete("kafka-consumer-groups --group ").line,
        "kafka-consumer-groups --group app "
    );
    assert_eq!(
        complete("kafka-configs --add-config segment.ms=1,retention.m").line,
        "kafka-configs --add-config segment.ms=1,retention.ms="
    );
    assert_eq!(
        complete("kafka-metadata-quorum describe --st").line,
        "kafka-metadata-quorum describe --status "
    );
    let several = complete("kafka-console");
    assert_eq!((&*several.line, several.choices.len()), ("kafka-console-", 2));
}

#[test]
fn the_shell_has_variables_files_and_conditions() {
    let out = Typist::new().out(
        "K=\"--bootstrap-server $BOOTSTRAP\"
        cat > lines <<EOF\nb\na\nEOF
        docker exec -it kafka /opt/kafka/bin/kafka-console-producer.sh $K \\\n --topic events < lines
        kafka-console-consumer $K --topic events --from-beginning --max-messages 2 2>/dev/null | sort | head -n 1
        kafka-topics $K --describe --topic nope > /dev/null 2>&1 && echo found || echo status $?",
    );
    assert_eq!(out, "a\nstatus 1\n");
}

#[test]
fn a_topic_that_is_created_again_starts_from_nothing() {
    let mut typist = Typist::at("scenario=empty-cluster;rate=50;at=5");
    typist.out("kafka-topics $B --delete --topic events\nact stop:b1\nsleep 8\nact start:b1\nsleep 15");
    assert_eq!(typist.out("kafka-topics $B --list --exclude-internal"), "\n");
    typist.out("kafka-topics $B --create --topic events --partitions 3 --replication-factor 3\nsleep 20");
    let metric = |name| {
        Metric::named(name)
            .unwrap()
            .read(typist.run.world().first(), None, None)
    };
    assert!((900..=1_050).contains(&metric("processed")), "{}", metric("processed"));
    assert_eq!(metric("lost"), 0);
}

/// Lines for the storm. `T` is a topic, `G` a group, and `N` a number.
const LINES: &str = r#"kafka-topics $B --create --topic @T --partitions @N --replication-factor @N
kafka-topics $B --create --topic @T --replica-assignment @N:@N,@N:@N --config segment.ms=@N --config retention.ms=@N
kafka-topics $B --delete --topic @T
kafka-topics $B --alter --topic @T --partitions @N
kafka-topics $B --describe
seq @N | kafka-console-producer $B --topic @T --timeout @N --request-required-acks @N
echo k:v | kafka-console-producer $B --topic @T --reader-property parse.key=true --reader-property key.separator=:
kafka-console-consumer $B --topic @T --group @G --from-beginning --formatter-property print.headers=true
kafka-console-consumer $B --topic @T --group @G --max-messages @N --command-property group.protocol=consumer
kafka-console-consumer $B --topic @T --partition @N --offset @N
kafka-console-consumer $B --include '.*' --from-beginning --max-messages @N
kafka-consumer-groups $B --describe --all-groups --verbose
kafka-consumer-groups $B --reset-offsets --group @G --topic @T --shift-by @N --execute
kafka-consumer-groups $B --reset-offsets --group @G --topic @T --to-offset @N --execute
kafka-consumer-groups $B --delete-offsets --group @G --topic @T
kafka-consumer-groups $B --delete --group @G
kafka-share-groups $B --reset-offsets --group @G --topic @T --to-offset @N --execute
kafka-share-groups $B --describe --all-groups
kafka-configs $B --alter --topic @T --add-config min.insync.replicas=@N,max.message.bytes=@N,index.interval.bytes=@N
kafka-configs $B --alter --topic @T --add-config cleanup.policy=compact,segment.ms=@N,delete.retention.ms=@N
kafka-configs $B --alter --client-defaults --add-config producer_byte_rate=@N
kafka-configs $B --describe --entity-type topics --all
kafka-get-offsets $B --time @N
kafka-producer-perf-test $B --topic @T --num-records @N --record-size @N --throughput -1 --transaction-duration-ms @N
kafka-producer-perf-test $B --topic @T --num-records @N --payload-monotonic --throughput @N --command-property acks=@N
kafka-consumer-perf-test $B --topic @T --group @G --num-records @N --timeout @N
echo '{"partitions":[{"topic":"@T","partition":0,"offset":@N}]}' > d; kafka-delete-records $B --offset-json-file d
kafka-dump-log --files /data/@T-0/*.log,/data-@N/@T-0/*.index --print-data-log; kafka-log-dirs $B --describe
kcat -b kafka -L; kcat -b kafka -C -t @T -o -@N -e; docker restart kafka@N
kafka-leader-election $B --election-type unclean --all-topic-partitions
echo '{"partitions":[{"topic":"@T","partition":@N,"replicas":[@N,@N]}]}' > p; kafka-reassign-partitions $B --execute --additional --reassignment-json-file p --throttle @N
kafka-reassign-partitions $B --cancel --reassignment-json-file p
kafka-transactions $B find-hanging --topic @T --max-transaction-timeout @N
kafka-transactions $B forceTerminateTransaction --transactionalId @G
kafka-metadata-quorum $B describe --replication
act crash:b@N
act start:b@N
act start:c@N
sleep @N"#;

/// Types random commands into lessons, and builds what the page shows of each topic. `CONSOLE_STORMS=2000` plays more.
#[test]
fn random_commands_break_nothing() {
    let storms = std::env::var("CONSOLE_STORMS").map_or(12, |count| count.parse().unwrap());
    for seed in 0..storms {
        let mut random = Random::named(seed, "console");
        let lesson = BUILT_IN.choose(&mut random).unwrap().0;
        println!("storm {seed} in {lesson}");
        let mut typist = Typist::at(&format!("scenario={lesson};records.max=3000;at=3"));
        for _ in 0..16 {
            let mut pick = |all: &[String]| all.choose(&mut random).unwrap().clone();
            let world = typist.run.world();
            let words = |text: &str| text.split(' ').map(str::to_owned).collect::<Vec<_>>();
            let topics = world.metadata().topics.values().map(|topic| topic.name.to_string());
            let topics: Vec<String> = topics
                .chain([world.setup().topics[0].name.clone(), "new".to_owned()])
                .collect();
            let groups = words(&format!("{} g", world.setup().groups[0].name()));
            let numbers = words("0 1 1 1 2 2 2 3 3 7 -1 9223372036854775807");
            let mut line = pick(&LINES.lines().map(str::to_owned).collect::<Vec<_>>());
            for (mark, values) in [("@T", &topics), ("@G", &groups), ("@N", &numbers)] {
                while line.contains(mark) {
                    line = line.replacen(mark, &pick(values), 1);
                }
            }
            println!("{line}");
            typist.type_for(5, &line);
            for focus in typist
                .run
                .world()
                .topics()
                .flat_map(partitura_engine::sim::Focus::groups)
            {
                assert!(focus.view().partitions.len() <= 128);
                Metric::all().for_each(|metric| _ = metric.read(focus, None, None));
            }
        }
        typist.assert_that_the_link_replays();
    }
}

#[test]
fn a_key_counts_against_max_request_size() {
    let mut typist = Typist::new();
    typist.type_for(5, "kafka-topics $B --create --topic keyed");
    let options =
        "--reader-property parse.key=true --reader-property key.separator=: --command-property max.request.size=200";
    let line = format!(
        "echo {}:v | kafka-console-producer $B --topic keyed {options}",
        "k".repeat(200)
    );
    let output = typist.type_for(5, &line).concat();
    assert!(
        output.contains("287 bytes when serialized which is larger than 200"),
        "{output}"
    );
}

#[test]
fn the_round_robin_partitioner_fills_each_partition() {
    let mut typist = Typist::new();
    typist.out("kafka-topics $B --create --topic notes --partitions 3");
    let produce = "seq 6 | kafka-console-producer $B --topic notes --command-property partitioner.class=";
    assert_eq!(
        typist.note(&format!(
            "{produce}org.apache.kafka.clients.producer.RoundRobinPartitioner"
        )),
        ""
    );
    assert_eq!(
        typist.out("kafka-get-offsets $B --topic notes"),
        "notes:0:2\nnotes:1:2\nnotes:2:2\n"
    );

    let [_, error, _] = typist.type_for(100, &format!("{produce}shop.ByRegion"));
    assert!(error.contains("Class shop.ByRegion could not be found."), "{error}");
    typist.assert_that_the_link_replays();
}
