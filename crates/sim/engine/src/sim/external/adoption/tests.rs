use crate::base::{Assignment, BrokerId, NodeId, Offset, OffsetAndMetadata, PartitionId, Subscription, TopicIndex};
use crate::log::{Codec, ExternalBatch, ExternalRecord, PayloadId};
use crate::setup::{Limits, Setup, parse_action};
use crate::sim::{Focus, World};
use crate::wire::*;

/// A real client that is played by hand. It has a connection to each broker.
struct Client(World);

impl Client {
    fn new() -> Self {
        let mut setup = Setup::new(1, "none");
        setup.serves_clients = true;
        setup.broker.min_insync_replicas = 2;
        (setup.topics[0].is_created_by_client, setup.topics[0].producers) = (true, 0);
        setup.groups[0].consumers = 0;
        let mut world = World::new(&setup);
        world.run_until(5_000_000);
        world.take_output();
        for number in 1..=3 {
            let socket = SocketId(number.into());
            let broker = BrokerId(number);
            let client_id = "shop".into();
            world.inject(&ExternalInput::Open {
                socket,
                broker,
                client_id,
            });
        }
        Self(world)
    }

    fn ask(&mut self, broker: BrokerId, request: ExternalRequest) -> ResponseBody {
        self.0
            .inject(&ExternalInput::Request(SocketId(broker.0.into()), request));
        self.0.run_until(self.0.now() + 4_000_000);
        match self.0.take_output().pop() {
            Some(ExternalOutput::Response(_, body)) => body,
            other => panic!("no response: {other:?}"),
        }
    }

    fn administer(&mut self, request: ForwardedRequest) {
        let validate_only = false;
        self.ask(
            BrokerId(1),
            ExternalRequest::Envelope(Box::new(Envelope { request, validate_only })),
        );
    }

    /// Returns its first partition.
    fn create(&mut self, name: &str, partitions: u16) -> PartitionId {
        self.administer(ForwardedRequest::CreateTopic(CreatableTopic {
            name: name.into(),
            partitions: Some(partitions),
            replication_factor: Some(3),
            replicas: Vec::new(),
            configs: Vec::new(),
        }));
        self.0.image().topic(name).unwrap().0.partition_at(0)
    }

    fn ask_leader(&mut self, partition: PartitionId, request: ExternalRequest) {
        self.ask(self.0.image().leader(partition).unwrap_or(BrokerId(1)), request);
    }

    fn write(&mut self, partition: PartitionId, keys: &[&str]) {
        self.write_with(Acks::All, partition, keys);
    }

    fn write_with(&mut self, acks: Acks, partition: PartitionId, keys: &[&str]) {
        let record = |key: &&str| ExternalRecord::new(Some(key.as_bytes()), Some(b"value"), 0);
        let batch = ExternalBatch {
            payload: PayloadId(0),
            sequence: None,
            is_transactional: false,
            codec: Codec::None,
            size_bytes: 100,
            plain_bytes: 100,
            base_timestamp_ms: self.0.setup().start_ms,
            records: keys.iter().map(record).collect(),
        };
        let produce = ExternalProduce {
            acks,
            timeout_us: 1_000_000,
            transaction: None,
            batches: vec![(partition, batch)],
        };
        self.ask_leader(partition, ExternalRequest::Produce(produce));
    }

    fn fetch(&mut self, partition: PartitionId) {
        let wanted = FetchPartition {
            partition,
            fetch_offset: Offset::ZERO,
            current_leader_epoch: None,
            last_fetched_epoch: None,
            log_start: Offset::ZERO,
            max_bytes: 1_000_000,
            is_idle: false,
        };
        let fetch = FetchRequest {
            replica: None,
            rack: None,
            isolation: IsolationLevel::ReadUncommitted,
            max_wait_us: 0,
            min_bytes: 0,
            max_bytes: 1_000_000,
            partitions: [wanted].into(),
            is_incremental: false,
        };
        self.ask_leader(partition, ExternalRequest::Fetch(fetch));
    }

    fn coordinator(&mut self, group: &str) -> BrokerId {
        self.ask(BrokerId(1), ExternalRequest::FindCoordinator(group.into()));
        self.0.brokers().find(|broker| broker.coordinates(group)).unwrap().id()
    }

    /// Commits without being a member.
    fn commit(&mut self, group: &str, partition: PartitionId, offset: u64) {
        let commit = OffsetCommitRequest {
            group: group.into(),
            member: "".into(),
            instance: None,
            generation: None,
            offsets: vec![(partition, OffsetAndMetadata::new(Offset(offset), None))],
        };
        let coordinator = self.coordinator(group);
        self.ask(coordinator, ExternalRequest::OffsetCommit(commit));
    }

    fn join(&mut self, group: &str, partition: PartitionId) {
        let protocol = GroupProtocol {
            name: "range".into(),
            metadata: Subscription::to([partition.topic]),
        };
        let join = JoinGroupRequest {
            group: group.into(),
            member: "".into(),
            session_timeout_us: 45_000_000,
            rebalance_timeout_us: 45_000_000,
            instance: None,
            protocols: [protocol].into(),
            client_id: "shop".into(),
            protocol_type: "consumer".into(),
            requires_known_member_id: false,
        };
        let coordinator = self.coordinator(group);
        let ResponseBody::JoinGroup(joined) = self.ask(coordinator, ExternalRequest::JoinGroup(Box::new(join))) else {
            panic!("another response");
        };
        let assignment = Assignment {
            partitions: [partition].into(),
            bytes: None,
        };
        let sync = SyncGroupRequest {
            group: group.into(),
            member: joined.member.clone(),
            instance: None,
            generation: joined.generation,
            assignments: vec![MemberAssignment {
                member: joined.member.clone(),
                assignment,
            }],
        };
        self.ask(coordinator, ExternalRequest::SyncGroup(sync));
    }
}

#[test]
fn the_first_topic_replaces_the_placeholder_and_gets_the_metrics_of_its_records() {
    let mut client = Client::new();
    assert!(client.0.awaits_first_topic());
    let orders = client.create("orders", 2);
    client.write(orders, &["a", "b"]);
    client.write(orders, &["a"]);
    client.write(orders.topic.partition_at(u16::MAX), &["a"]);
    let topic = client.0.first();
    let setup = client.0.setup();
    assert_eq!(
        (setup.topics.len(), &*topic.topic().name, topic.topic().partitions),
        (1, "orders", 2)
    );
    let ledger = topic.ledger();
    assert_eq!(
        (
            ledger.sent,
            ledger.acknowledged,
            ledger.outcomes.stored_twice,
            ledger.outcomes.lost
        ),
        (3, 3, 0, 0)
    );
    let keys: Vec<_> = topic.real_keys().collect();
    let found = client.0.find_real_records(keys[1], 1);
    assert_eq!(
        (keys.len(), found[0].offset, found[0].payload),
        (2, Offset(1), (PayloadId(0), 1))
    );
    assert_eq!(client.0.real_record_at(orders, BrokerId(2), Offset(1)), Some(found[0]));
    assert!(topic.record_at(0, Offset(1)).unwrap().acknowledged);
    assert_eq!(topic.real_producers().map(|id| &**id).collect::<Vec<_>>(), ["shop"]);
    assert_eq!(
        topic.writes().partitions.len(),
        1,
        "nothing is kept for a partition that does not exist"
    );
}

#[test]
fn a_real_group_takes_the_place_of_the_stand_in_with_its_member_and_its_lag() {
    let mut client = Client::new();
    let orders = client.create("orders", 1);
    let payments = client.create("payments", 1);
    client.write(orders, &["a", "b", "c"]);
    client.commit("billing", orders, 1);
    client.commit("audit", orders, 3);
    client.commit("billing", payments, 0);
    client.join("billing", orders);
    let view = client.0.first().view();
    assert_eq!(
        view.groups.iter().map(|group| &*group.id).collect::<Vec<_>>(),
        ["billing", "audit"]
    );
    let [consumer] = &view.consumers[..] else {
        panic!("{:?}", view.consumers)
    };
    assert_eq!(
        (consumer.node, consumer.client_id.as_deref()),
        (NodeId::Consumer(1), Some("shop"))
    );
    assert_eq!(
        (
            view.group.partitions[0].committed_lag.unwrap().offsets(),
            view.group.partitions[0].owner
        ),
        (2, Some(1))
    );
    let billing = client.0.first();
    assert_ne!(
        billing.progress()[0].drain,
        crate::observe::DrainTime::Never(crate::observe::NoDrainReason::NoOwner),
        "its partition has an owner"
    );
    assert_eq!(
        billing.group_reads()[0].never_read.records,
        0,
        "no broker knows what it has processed"
    );
    assert_eq!(client.0.on_topic(TopicIndex(1)).view().group.id, "billing");
}

#[test]
fn a_fetch_moves_no_position_if_its_client_id_has_the_partition_in_two_groups() {
    let mut client = Client::new();
    let orders = client.create("orders", 1);
    let positions = |world: &World| -> Vec<_> {
        let members = world.real_members();
        members.iter().map(|own| world.position_of(own, orders)).collect()
    };
    client.write(orders, &["a", "b", "c"]);
    client.commit("billing", orders, 2);
    client.commit("audit", orders, 1);
    client.join("billing", orders);
    client.fetch(orders);
    assert_eq!(positions(&client.0), [Some(Offset(3))]);
    client.join("audit", orders);
    assert_eq!(positions(&client.0), [Some(Offset(3)), Some(Offset(1))]);
    client.fetch(orders);
    assert_eq!(positions(&client.0), [Some(Offset(2)), Some(Offset(1))]);
}

#[test]
fn topics_and_groups_beyond_the_limits_are_not_drawn() {
    let mut client = Client::new();
    client.create("wide", 200);
    assert!(client.0.awaits_first_topic());
    let topics: Vec<_> = (0..14).map(|number| client.create(&format!("t{number}"), 1)).collect();
    (0..30).for_each(|number| client.commit(&format!("g{number}"), topics[number % 14], 0));
    let setup = client.0.setup();
    assert_eq!(
        (setup.topics.len(), setup.groups.len()),
        (Limits::MAX_TOPICS, Limits::MAX_GROUPS)
    );
    assert!(client.0.topics().all(|topic| topic.view().partitions.len() == 1));
    assert_eq!(client.0.undrawn_topics(), 3);
}

/// Each topic that is drawn, with its groups.
fn drawn(world: &World) -> Vec<String> {
    let line = |topic: Focus| {
        let groups: Vec<_> = topic.view().groups.iter().map(|group| group.id.clone()).collect();
        assert_eq!(groups[0], topic.group().name());
        format!("{}: {}", topic.topic().name, groups.join(", "))
    };
    world.topics().map(line).collect()
}

#[test]
fn a_new_topic_takes_the_place_of_a_deleted_one() {
    let mut client = Client::new();
    let orders = client.create("orders", 1);
    client.commit("audit", orders, 0);
    for number in 0..30 {
        let name = format!("test-{number}");
        let partition = client.create(&name, 100);
        client.write(partition, &["a"]);
        client.commit("audit", partition, 1);
        client.commit(&format!("group-{number}"), partition, 1);
        assert_eq!(drawn(&client.0)[1], format!("{name}: audit, group-{number}"));
        client.administer(ForwardedRequest::DeleteTopic(name.into()));
    }
    client.create("sales", 2);
    assert_eq!(drawn(&client.0), ["orders: audit", "sales: sales-readers"]);
    let sales = client.0.on_topic(TopicIndex(1));
    assert_eq!((sales.writes().sent, sales.partition_count()), (0, 2));
    assert_eq!((client.0.setup().groups.len(), client.0.undrawn_topics()), (4, 0));
}

#[test]
fn a_deleted_topic_keeps_its_place_while_a_simulated_consumer_reads_it() {
    let mut client = Client::new();
    client.create("orders", 1);
    client.0.command(&parse_action("consumers:1").unwrap());
    client.administer(ForwardedRequest::DeleteTopic("orders".into()));
    client.create("sales", 1);
    assert_eq!(drawn(&client.0), ["orders: orders-readers", "sales: sales-readers"]);
}

#[test]
fn in_a_full_picture_the_oldest_empty_group_makes_room_for_a_group_with_members_or_for_a_topic() {
    let mut client = Client::new();
    let orders = client.create("orders", 1);
    (0..30).for_each(|number| client.commit(&format!("g{number}"), orders, 0));
    let is_drawn = |world: &World, names: [&str; 4]| names.map(|name| world.setup().find_group(name).is_some());
    assert_eq!(
        is_drawn(&client.0, ["g0", "g1", "g22", "g23"]),
        [true, true, true, false]
    );
    client.join("billing", orders);
    client.create("sales", 1);
    assert_eq!(
        is_drawn(&client.0, ["g0", "g1", "g2", "billing"]),
        [false, false, true, true]
    );
    assert_eq!(drawn(&client.0)[1], "sales: sales-readers");
}

#[test]
fn a_topic_that_is_created_again_starts_from_nothing() {
    let mut client = Client::new();
    let orders = client.create("orders", 1);
    client.write(orders, &["a"]);
    client.administer(ForwardedRequest::DeleteTopic("orders".into()));
    client.create("orders", 3);
    let topic = client.0.first();
    assert_eq!(
        (topic.writes().sent, topic.partition_count(), topic.topic().partitions),
        (0, 3, 3)
    );
}

#[test]
fn whether_a_partition_can_be_written_depends_on_the_real_client() {
    let is_writable = |acks, action: &str| {
        let mut client = Client::new();
        let orders = client.create("orders", 1);
        client.write_with(acks, orders, &["a"]);
        client.0.command(&parse_action(action).unwrap());
        client.0.run_until(client.0.now() + 1_000_000);
        client.0.first().unavailable_since(0).is_none()
    };
    assert!(is_writable(Acks::Leader, "leader:isolate"));
    assert!(!is_writable(Acks::All, "leader:isolate"));
    assert!(!is_writable(Acks::Leader, "cut:b1,b2,b3:app"));
}
