//! What kcat, rpk, kafkactl and `kafka-reassign-partitions` print about topics.

use crate::support::{brokers, cluster, file, partitions, paste, refusal, says};
use partitura_advisor::cluster::ValueOrigin;

const KCAT: &str = r#"Metadata for t (from broker -1: oven-1:9092/bootstrap):
 2 brokers:
  broker 2 at oven-2:9092
  broker 1 at oven-1:9092 (controller)
 1 topics:
  topic "t" with 2 partitions:
    partition 1, leader -1, replicas: 3, isrs: , Broker: Leader not available
    partition 0, leader 1, replicas: 1,3, isrs: 1
"#;
const KCAT_JSON: &str = r#"{"originating_broker":{"id":1,"name":"oven-1:9092/1"},"query":{"topic":"*"},"controllerid":1,
"brokers":[{"id":1,"name":"oven-1:9092"},{"id":2,"name":"oven-2:9092"}],"topics":[{"topic":"t","partitions":[
{"partition":0,"leader":1,"replicas":[{"id":1},{"id":3}],"isrs":[{"id":1}]},
{"partition":1,"error":"Broker: Leader not available","leader":-1,"replicas":[{"id":3}],"isrs":[]}]}]}"#;

fn plan(replicas: &str) -> String {
    format!(r#"{{"version":1,"partitions":[{{"topic":"bakery.orders","partition":0,"replicas":[{replicas}]}}]}}"#)
}

#[test]
fn kcat_shows_which_brokers_are_down() {
    for text in [KCAT, KCAT_JSON] {
        let read = cluster(&[text]);
        assert_eq!(partitions(&read.topics["t"]), ["0 1 1,3 1", "1 - 3 "]);
        assert_eq!(brokers(&read), [(1, Some(true)), (2, Some(true)), (3, Some(false))]);
        assert!(!read.topics["t"].has_all_settings);
    }
}

#[test]
fn a_broker_is_not_down_if_the_list_is_shortened_or_a_later_text_has_it_in_sync() {
    let shortened = KCAT.replace("2 brokers", "3 brokers");
    assert_eq!(brokers(&cluster(&[&shortened])), [(1, Some(true)), (2, Some(true))]);
    assert_eq!(brokers(&cluster(&[KCAT, &file("pastes/healthy.txt")]))[2], (3, None));
}

#[test]
fn an_old_broker_leaves_out_the_replicas_that_are_down() {
    let text = KCAT
        .replace("replicas: 3,", "replicas: ,")
        .replace("1,3, isrs: 1", "1, isrs: 1, Broker: Replica not available");
    let paste = paste(&text);
    assert_eq!(paste.unread_lines, [7]);
    assert!(says(&paste.cautions, "It is offline") && says(&paste.cautions, "more replicas"));
}

#[test]
fn rpk_takes_the_name_from_the_command_or_says_that_it_has_none() {
    let text = file("pastes/rpk-topic.txt");
    let topic = &cluster(&[&text]).topics["bakery.tills"];
    assert_eq!(
        (topic.partition_count, &*partitions(topic)[1]),
        (Some(4), "1 1 1,2,3 ?")
    );
    for command in ["", "$ rpk topic describe -p --password made-up"] {
        let paste = paste(&text.replace("$ rpk topic describe bakery.tills -p", command));
        assert!(paste.cluster.topics.contains_key("topic") && says(&paste.remarks, "does not name its topic"));
    }
}

#[test]
fn the_sections_of_rpk_belong_to_one_topic() {
    let read = cluster(&[
        "SUMMARY\n=======\nNAME        t\nPARTITIONS  2\nREPLICAS    3\n\nCONFIGS\n=======\n\
         KEY  VALUE  SOURCE\nmin.insync.replicas  2  STATIC_BROKER_CONFIG\nfollower.replicas    DEFAULT_CONFIG\n\n\
         PARTITIONS\n==========\n\
         PARTITION  LEADER  EPOCH  REPLICAS  OFFLINE-REPLICAS  LOG-START-OFFSET  HIGH-WATERMARK\n\
         0  1  4  [1 2 3]  [3]  0  70\n1  -1  4  [3]  [3]  -  -\n",
    ]);
    let topic = &read.topics["t"];
    assert_eq!(partitions(topic), ["0 1 1,2,3 ?", "1 - 3 ?"]);
    assert_eq!(
        topic.settings.get("min.insync.replicas").unwrap().origin,
        ValueOrigin::Inherited
    );
    assert_eq!(
        (topic.replication_factor, brokers(&read)),
        (Some(3), vec![(3, Some(false))])
    );
}

#[test]
fn rpk_lists_brokers_and_topics() {
    let read = cluster(&[
        "BROKERS\n=======\nID  HOST  PORT  RACK\n0*  oven-0  9092  north\n1  oven-1  9092  south\n\n\
         TOPICS\n======\nNAME  PARTITIONS  REPLICAS\nt  6  1\n",
        "u, 1 partitions, 2 replicas\n      PARTITION  LEADER  EPOCH  REPLICAS\n      0  1  1  [0 1]\n\n\
         v, 1 partitions, 1 replicas\n      PARTITION  LEADER  EPOCH  REPLICAS\n      0  0  1  [0]\n",
    ]);
    assert_eq!(brokers(&read), [(0, Some(true)), (1, Some(true))]);
    assert_eq!(
        (read.topics["t"].partition_count, read.topics["t"].replication_factor),
        (Some(6), Some(1))
    );
    assert_eq!(
        ["u", "v"].map(|name| partitions(&read.topics[name])),
        [["0 1 0,1 ?"], ["0 0 0 ?"]]
    );
}

#[test]
fn kafkactl_names_its_leaders_by_their_hosts() {
    let text = format!(
        "{}2 0 0 true   3\n3 0 0 true oven-2:9092 2,3 2\n",
        file("pastes/kafkactl-topic.txt")
    );
    let topic = &cluster(&[&text]).topics["bakery.bread"];
    assert_eq!(
        partitions(topic),
        ["0 ? 1,2,3 1,2,3", "1 ? 1,2,3 2,3", "2 - 3 ", "3 2 2,3 2"]
    );
    assert_eq!(
        (topic.settings.value("min.insync.replicas"), topic.partition_count),
        (Some("2"), Some(4))
    );
}

#[test]
fn a_plan_has_replicas_and_nothing_else() {
    let read = cluster(&[&file("pastes/reassignment.json")]);
    assert_eq!(partitions(&read.topics["bakery.cakes"])[0], "0 ? 1,2 ?");
    assert_eq!(
        read.topics
            .values()
            .map(|topic| topic.partitions.len())
            .collect::<Vec<_>>(),
        [3, 1]
    );
    assert!(refusal(&plan("1,1")).reason.contains("kafka-reassign-partitions"));
    assert!(refusal(&plan("1,2")[..70]).reason.contains("kafka-reassign-partitions"));
}

#[test]
fn of_two_plans_the_current_one_counts() {
    let current = plan("1,2");
    let proposed = plan("3,4");
    let text = format!(
        "Current partition replica assignment\n{current}\n\nProposed partition reassignment configuration\n{proposed}"
    );
    assert_eq!(partitions(&cluster(&[&text]).topics["bakery.orders"]), ["0 ? 1,2 ?"]);
    assert!(says(&paste(&text).remarks, "before the move"));
}

#[test]
fn a_plan_does_not_hide_what_a_describe_knows() {
    let describe = file("pastes/healthy.txt");
    assert_eq!(cluster(&[&describe, &plan("1,2,3")]), cluster(&[&describe]));
    assert_eq!(cluster(&[&format!("{describe}{}", plan("3,4"))]), cluster(&[&describe]));
}

#[test]
fn a_line_of_kcat_can_be_wrapped_in_its_isr() {
    let text = file("pastes/kcat-list.txt");
    assert_eq!(
        cluster(&[&text.replace("isrs: 1,2,3", "isrs: 1,2\n,3")]),
        cluster(&[&text])
    );
}

#[test]
fn a_describe_below_kcat_shows_that_a_broker_is_back() {
    let read = cluster(&[&format!("{KCAT}{}", file("pastes/healthy.txt"))]);
    assert_eq!(brokers(&read), [(1, Some(true)), (2, Some(true))]);
}
