//! Brings a cluster into the states that the files describe in `how`: what happened between the recorded commands.

mod clients;

use crate::cluster::{Cluster, SECOND};
pub(crate) use clients::lead_share_consumers;
use clients::{member, share_consumer, transaction};
use partitura_engine::apps::ConsumerCall;
use partitura_engine::client::consumer::Protocol;
use partitura_engine::command::{AdminCall, Fields, Resource};
use partitura_engine::local_call::ProducerCall;
use partitura_engine::server::coordinator::partition_for::partition_for;
use partitura_engine::server::share::ShareCall;
use partitura_engine::sim::Command;
use partitura_engine::wire::AcknowledgeType::{Accept, Reject, Release};

/// The settings of a cluster, by the text of `cluster` in its files.
pub(crate) fn settings(description: &str) -> String {
    let own = match description {
        "1 node with the defaults" => {
            "brokers=1 controllers=1 replication.factor=1 offsets.topic.replication.factor=1
            transaction.state.log.replication.factor=1 transaction.state.log.min.isr=1"
        }
        _ if let Some(more) = description.strip_prefix("secured") => &format!(
            "brokers=1 controllers=1 replication.factor=1 offsets.topic.replication.factor=1 security.protocol=SASL_SSL
            offsets.topic.num.partitions=1 group.initial.rebalance.delay.ms=0 producers=0 {more}"
        ),
        _ if description.starts_with("1 node") => {
            "brokers=1 controllers=1 replication.factor=1 offsets.topic.replication.factor=1"
        }
        _ if description.contains("ids 11 to 13") => {
            "broker.ids=11,12,13 racks=3 num.partitions=2 default.replication.factor=3
            topic=parcels more.topics=plain parcels/share.groups=sorters:1,odd:1 plain/share.groups=pickers:1"
        }
        "three nodes with the defaults" => "",
        _ => "topic=payments share.groups=workers:2",
    };
    format!("controllers=3 process.roles=broker,controller consumers=0 auto.leader.rebalance.enable=false {own}")
}

/// Where Kafka chooses by chance, takes what the recorded cluster chose: brokers for replicas, and partitions for
/// records without a key.
pub(crate) fn as_by_chance(command: Command) -> Command {
    let Command::Admin {
        call,
        resource,
        mut value,
    } = command
    else {
        return command;
    };
    let (field, choice) = match (call, &*resource.0, value.get("value").unwrap_or_default()) {
        (AdminCall::FindCoordinator, "billing", _) => {
            let mut value = Fields::default();
            value.set("replicas", &"2.3.1/3.1.2/1.2.3/3.1.2");
            let call = AdminCall::CreateTopic;
            let resource = Resource("__consumer_offsets".to_owned());
            return Command::Admin { call, resource, value };
        }
        (AdminCall::CreateTopic, "sensor.readings", _) => ("replicas", "2.3/3.1/1.2/1.2"),
        (AdminCall::CreateTopic, "defaults", _) => ("replicas", "2"),
        (AdminCall::CreateTopic, "clicks_raw", _) => ("replicas", "1"),
        (AdminCall::CreateTopic, "x1", _) => ("replicas", "2.3.1"),
        (AdminCall::CreateTopic, "late", _) => ("replicas", "1.2.3"),
        (AdminCall::CreatePartitions, "payments", _) => ("replicas", "3.1.2/1.2.3"),
        (AdminCall::Produce, "payments", "one" | "two" | "three") => ("partition", "0"),
        (AdminCall::Produce, "customers", "without a key") => ("partition", "1"),
        (AdminCall::Produce, "orders", "x") | (AdminCall::Produce, "strict", _) => ("partition", "2"),
        (AdminCall::Produce, "orders", "no separator again") => ("partition", "3"),
        _ => return Command::Admin { call, resource, value },
    };
    value.set(field, &choice);
    Command::Admin { call, resource, value }
}

/// Does what happened before the recording with that number.
pub(crate) fn prepare(number: u64, cluster: &mut Cluster) {
    let script = match number {
        185 => return groups(cluster),
        228 => return forget_console_groups(cluster, 0),
        425 => return transactions(cluster),
        527 => "act unregister:b1; sleep 5",
        532 => "act stop:b1; sleep 15; act start:b1; sleep 15",
        574 => "kafka-configs $B --alter --broker 1 --add-config log.retention.ms=100000000",
        577 => "act crash:b3; sleep 15",
        // Broker 1 can give out producer ids without a controller only if it has a block of them.
        609 => {
            for _ in 0..8 {
                cluster.must("act console-producer:payments; sleep 1; act console-close:payments");
            }
            "act crash:b2; sleep 1"
        }
        // Without a majority of controllers, broker 2 was never fenced. Its restart ends its old session.
        618 => "sleep 10; act start:b2; act start:b3; sleep 40",
        647 => return fill_bulk(cluster),
        665 => "sleep 10",
        673 | 679 | 681 => "sleep 3",
        690 => return place_coordinators(cluster, [("sorters", 13), ("stuck", 13), ("oldcounter", 11)]),
        698 => {
            let configs =
                "--config errors.deadletterqueue.group.enable=true --config message.timestamp.type=CreateTime";
            cluster.must(&format!(
                "kafka-topics $B --create --topic dlq.parcels --replica-assignment 13:11:12,11:12:13 {configs}"
            ));
            cluster.must("kafka-topics $B --create --topic __share_group_state");
            return share_consumer(cluster, 1, |partition| {
                [Release, Accept, Reject][usize::from(partition)]
            });
        }
        711 => return share_consumer(cluster, 3, |_| Release),
        715 => return share_consumer(cluster, 2, |_| Reject),
        773 => {
            cluster.must("act commit-offsets:oldcounter:parcels-0=3,parcels-1=3,parcels-2=4; sleep 1");
            let client = "oldcounter-00000000-0000-4000-8000-000000000006-StreamThread-1-consumer";
            member(cluster, "oldcounter", client, "parcels", |_| {});
            "sleep 5"
        }
        931 => return stuck_group(cluster),
        1014 => {
            "kafka-topics $B --create --topic log
            printf 'login\\nNULL\\n' | kafka-console-producer $B --topic log --reader-property null.marker=NULL"
        }
        _ => return,
    };
    cluster.must(script);
}

/// Kafka deletes an empty group without offsets at its next check, every ten minutes. Keeps as many as the real cluster
/// still had.
fn forget_console_groups(cluster: &mut Cluster, kept: usize) {
    let listed = cluster.must("kafka-consumer-groups $B --list");
    let mut groups: Vec<&str> = listed
        .lines()
        .filter(|name| name.starts_with("console-consumer-"))
        .collect();
    groups.sort_by_key(|name| usize::MAX - name.len());
    for group in &groups[kept..] {
        cluster.must(&format!("kafka-consumer-groups $B --delete --group {group}"));
    }
}

fn groups(cluster: &mut Cluster) {
    forget_console_groups(cluster, 8);
    // Which partitions a consumer reads first is chance.
    cluster.must(
        "act commit-offsets:billing:orders-0=4,orders-1=11,orders-2=0,orders-3=0,orders-4=0,orders-5=0
        act commit-offsets:shipping:orders-0=4,orders-1=12,orders-2=7,orders-3=8,orders-4=2,orders-5=0
        act commit-offsets:manual:audit-0=1,audit-2=0; sleep 5",
    );
    for number in 1..=2 {
        member(
            cluster,
            "billing",
            &format!("consumer-billing-{number}"),
            "orders",
            |_| {},
        );
        member(
            cluster,
            "shipping",
            &format!("consumer-shipping-{number}"),
            "orders",
            |config| config.protocol = Protocol::Consumer,
        );
        cluster.world.lead_share_consumer(3 - number, ShareCall::Poll);
        cluster.wait(7 * SECOND);
    }
    member(cluster, "newbie", "consumer-newbie-1", "payments audit", |_| {});
    member(cluster, "ledger", "consumer-ledger-node-1", "payments", |config| {
        (config.instance_id, config.numbers_instance_id) = ("node-1".into(), false);
    });
    // The topics of the streams application `counter`, and of the share coordinator.
    cluster.must(
        "kafka-topics $B --create --topic __share_group_state --replica-assignment 2:3:1,3:1:2,1:2:3,2:1:3
        kafka-topics $B --create --topic order-counts --replica-assignment 1:2:3,2:3:1,3:1:2,2:1:3,1:3:2,3:2:1
        kafka-topics $B --create --topic counter-counts-changelog --config cleanup.policy=compact \
            --config message.timestamp.type=CreateTime --replica-assignment 2:3:1,3:1:2,1:2:3,3:1:2,1:2:3,2:3:1",
    );
    for topic in ["order-counts", "counter-counts-changelog"] {
        for partition in [0, 1, 1, 1, 2, 3, 4, 5] {
            cluster.must(&format!("act console-send:{topic}:key=k,value=1,partition={partition}"));
        }
        cluster.wait(8 * SECOND);
    }
}

fn transactions(cluster: &mut Cluster) {
    cluster.must("kafka-topics $B --create --topic __transaction_state --replica-assignment 3:1:2,1:2:3,2:3:1,1:3:2");
    transaction(cluster, "txn-done", Some(ProducerCall::Commit));
    transaction(cluster, "txn-gone", Some(ProducerCall::Abort));
    transaction(cluster, "txn-open", None);
}

/// 10 MB in each partition.
fn fill_bulk(cluster: &mut Cluster) {
    let value = "x".repeat(500_000);
    for partition in 0..60 {
        let call = AdminCall::Produce;
        let resource = Resource("bulk".to_owned());
        let mut fields = Fields::default();
        fields.set("value", &value);
        fields.set("partition", &(partition % 3));
        cluster.world.command(&Command::Admin {
            call,
            resource,
            value: fields,
        });
        cluster.wait(SECOND / 10);
    }
    cluster.wait(2 * SECOND);
}

fn place_coordinators(cluster: &mut Cluster, groups: [(&str, u32); 3]) {
    let mut leaders = [11; 50];
    for (group, broker) in groups {
        leaders[partition_for(group, 50) as usize] = broker;
    }
    let replicas = leaders.map(|leader| format!("{leader}:12")).join(",");
    cluster.must(&format!(
        "kafka-topics $B --create --topic __consumer_offsets --replica-assignment {replicas}"
    ));
}

fn stuck_group(cluster: &mut Cluster) {
    cluster.must("kafka-topics $B --create --topic scans --partitions 4");
    for record in 0..40 {
        cluster.must(&format!(
            "act console-send:scans:value=scan,partition={}",
            u8::from(record >= 16)
        ));
    }
    let first = member(cluster, "stuck", "consumer-stuck-1", "scans", |_| {});
    cluster.wait(5 * SECOND);
    cluster.world.call_consumer(first, ConsumerCall::Return);
    member(cluster, "stuck", "late-1", "scans", |_| {});
    cluster.wait(2 * SECOND);
}
