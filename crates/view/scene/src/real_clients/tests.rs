//! Follows the journals of frameworks that are played by hand, and asks the page what it shows.

use crate::drawing::Drawing;
use crate::drawing::tests::drawing;
use crate::panel::verdict::Verdict;
use crate::playing::WIDE;
use crate::shown::ShownRun;
use crate::topic_bar::TopicBar;
use crate::views::log::writers::writers;
use partitura_engine::base::{Assignment, BrokerId, MemberId, Offset, OffsetAndMetadata, PartitionId, Subscription};
use partitura_engine::log::{Codec, ExternalBatch, ExternalRecord, PayloadId};
use partitura_engine::sim::{Selection, World};
use partitura_engine::wire::*;
use partitura_lesson::ViewId;
use partitura_lesson::journal::{JournalEntry, JournalHeader, JournalInput};
use partitura_run::Side;
use partitura_run::controls::intent::Intent;
use partitura_run::playback::Playback;
use partitura_run::time::live::Feed;

const CHANGELOG: &str = "count-KSTREAM-AGGREGATE-STATE-STORE-0000000002-changelog";
const REPARTITION: &str = "count-KSTREAM-AGGREGATE-STATE-STORE-0000000002-repartition";

/// A server, and a page that follows it.
struct Live {
    world: World,
    feed: Feed,
    page: Playback,
    sockets: u32,
    wall_us: u64,
}

impl Live {
    fn new() -> Self {
        let scenario = include_str!("../../../../../examples/faults/lost-answer.toml");
        let header = JournalHeader::new(scenario.to_owned(), Vec::new(), 0);
        let feed = Feed::default();
        feed.receive(&header.to_bytes(), None).unwrap();
        let mut live = Self {
            world: World::new(&header.to_scenario().unwrap().setup),
            page: Playback::following(feed.open().unwrap().unwrap()),
            feed,
            sockets: 0,
            wall_us: 0,
        };
        live.enter(JournalInput::End, 5_000);
        live
    }

    /// Hands over an input, and lets that many milliseconds pass.
    fn enter(&mut self, input: JournalInput, then_ms: u64) {
        let at_us = self.world.now();
        let mut bytes = Vec::new();
        let entry = JournalEntry { at_us, input };
        entry.write(&mut bytes);
        entry.apply(&mut self.world).unwrap();
        self.world.run_until(at_us + 1_000 * then_ms);
        self.feed.receive(&bytes, None).unwrap();
    }

    fn ask(&mut self, client_id: &str, broker: BrokerId, request: ExternalRequest) {
        self.sockets += 1;
        let socket = SocketId(self.sockets);
        let client_id = client_id.into();
        let open = ExternalInput::Open {
            socket,
            broker,
            client_id,
        };
        self.enter(JournalInput::Client(open), 0);
        self.enter(JournalInput::Client(ExternalInput::Request(socket, request)), 500);
    }

    fn create(&mut self, topics: &[(&str, u16)]) {
        for (name, partitions) in topics {
            let request = ForwardedRequest::CreateTopic(CreatableTopic {
                name: (*name).into(),
                partitions: Some(*partitions),
                replication_factor: Some(3),
                replicas: Vec::new(),
                configs: Vec::new(),
            });
            let envelope = Box::new(Envelope {
                request,
                validate_only: false,
            });
            self.ask("admin", BrokerId(1), ExternalRequest::Envelope(envelope));
        }
    }

    fn partition(&self, topic: &str) -> PartitionId {
        self.world.authoritative_image().topic(topic).unwrap().0.partition_at(0)
    }

    /// The keys are those of Debezium, with their schema.
    fn write(&mut self, client_id: &str, transactional_id: Option<&str>, topic: &str, records: u32) {
        let key = |id| {
            format!(
                r#"{{"schema":"{}","payload":{{"id":{}}}}}"#,
                "x".repeat(200),
                1_000 + id
            )
        };
        let record = |id| ExternalRecord::new(Some(key(id).as_bytes()), Some(topic.as_bytes()), 0);
        let batch = ExternalBatch {
            payload: PayloadId(0),
            sequence: None,
            is_transactional: false,
            codec: Codec::None,
            size_bytes: 100,
            plain_bytes: 100,
            base_timestamp_ms: (self.world.now() / 1_000) as i64,
            records: (0..records).map(record).collect(),
        };
        let partition = self.partition(topic);
        let produce = ExternalProduce {
            acks: Acks::All,
            timeout_us: 1_000_000,
            transaction: transactional_id.map(|id| Box::new(transactional(id))),
            batches: vec![(partition, batch)],
        };
        let leader = self.world.authoritative_image().leader(partition).unwrap();
        self.ask(client_id, leader, ExternalRequest::Produce(produce));
    }

    fn offsets(&self, group: &str, topic: &str) -> OffsetCommitRequest {
        OffsetCommitRequest {
            group: group.into(),
            member: "".into(),
            instance: None,
            generation: None,
            offsets: vec![(self.partition(topic), OffsetAndMetadata::new(Offset::ZERO, None))],
        }
    }

    /// Each broker gets the commit, and the coordinator takes it.
    fn commit(&mut self, client_id: &str, group: &str, topic: &str) {
        for broker in [1, 2, 3].map(BrokerId) {
            self.ask(client_id, broker, ExternalRequest::FindCoordinator(group.into()));
        }
        for broker in [1, 2, 3].map(BrokerId) {
            self.ask(
                client_id,
                broker,
                ExternalRequest::OffsetCommit(self.offsets(group, topic)),
            );
        }
    }

    fn coordinator(&mut self, client_id: &str, group: &str) -> BrokerId {
        self.ask(client_id, BrokerId(1), ExternalRequest::FindCoordinator(group.into()));
        self.enter(JournalInput::End, 2_000);
        let mut brokers = self.world.brokers();
        brokers.find(|broker| broker.coordinates(group)).unwrap().id()
    }

    /// Joins an empty group, and takes the partition.
    fn join(&mut self, client_id: &str, group: &str, partition: PartitionId) -> MemberId {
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
            client_id: client_id.into(),
            protocol_type: "consumer".into(),
            requires_known_member_id: false,
        };
        let coordinator = self.coordinator(client_id, group);
        // A world keeps its responses only once they have been asked for.
        self.world.take_output();
        self.ask(client_id, coordinator, ExternalRequest::JoinGroup(Box::new(join)));
        let Some(ExternalOutput::Response(_, ResponseBody::JoinGroup(joined))) = self.world.take_output().pop() else {
            panic!("another response");
        };

        let assignment = MemberAssignment {
            member: joined.member.clone(),
            assignment: Assignment {
                partitions: [partition].into(),
                bytes: None,
            },
        };
        let sync = SyncGroupRequest {
            group: group.into(),
            member: joined.member.clone(),
            instance: None,
            generation: joined.generation,
            assignments: vec![assignment],
        };
        self.ask(client_id, coordinator, ExternalRequest::SyncGroup(sync));
        joined.member.clone()
    }

    /// Fetches the whole partition.
    fn fetch(&mut self, client_id: &str, partition: PartitionId) {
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
        let leader = self.world.authoritative_image().leader(partition).unwrap();
        self.ask(client_id, leader, ExternalRequest::Fetch(fetch));
    }

    /// Lets the page catch up, and returns its topic.
    fn shown(&mut self) -> &str {
        self.feed.receive(&[], Some(self.world.now() - 1)).unwrap();
        for _ in 0..10 {
            self.wall_us += 100_000;
            self.page.frame(self.wall_us, || true);
        }
        assert!(self.page.is_at_present() && self.page.is_playing());
        &self.page.run().focus().topic().name
    }

    fn map(&mut self) -> Drawing {
        self.shown();
        drawing(&self.page, ViewId::System, WIDE)
    }

    fn moment(&self) -> ShownRun {
        ShownRun::from_playback(&self.page, Side::Left, false, &ShownRun::default())
    }

    fn tabs(&self) -> Vec<String> {
        let bar = TopicBar::new(self.page.run(), &self.moment());
        bar.buttons.into_iter().map(|topic| topic.label).collect()
    }
}

fn transactional(id: &str) -> Transactional {
    Transactional {
        id: id.into(),
        producer_id: 0,
        epoch: 0,
        bumps_epoch: true,
    }
}

/// The names of the layers of that kind, in alphabetical order.
fn layers<'d>(map: &'d Drawing, kind: &str) -> Vec<&'d str> {
    let mut names: Vec<&str> = map
        .layers
        .iter()
        .filter_map(|layer| layer.id.strip_prefix(kind))
        .collect();
    names.sort_unstable();
    names
}

fn connect() -> Live {
    let mut live = Live::new();
    live.create(&[("connect-offsets", 25), ("connect-status", 5), ("connect-configs", 1)]);
    live.create(&[("b.public.orders", 1), ("outbox.event.order", 1)]);
    live.write("connect-statuses", None, "connect-status", 90);
    live.write("connector-producer-orders-0", None, "b.public.orders", 40);
    live.write("connector-producer-outbox-0", None, "outbox.event.order", 41);
    live
}

fn streams() -> Live {
    let mut live = Live::new();
    let thread = "count-454c4d12-f0d1-4289-a581-5eb9cb9accd1-StreamThread-1";
    live.create(&[("clicks", 3)]);
    live.commit(&format!("{thread}-consumer"), "count", "clicks");
    live.create(&[(REPARTITION, 3), (CHANGELOG, 3), ("counts", 3), ("price-changelog", 1)]);
    live.commit(&format!("{thread}-consumer"), "count", REPARTITION);
    live.write("feed", None, "clicks", 8);
    for topic in [REPARTITION, CHANGELOG, "counts"] {
        live.write(&format!("{thread}-producer"), None, topic, 8);
    }
    live
}

#[test]
fn the_page_follows_the_busiest_topic_of_an_application_until_the_person_chooses() {
    let mut live = connect();
    assert_eq!(live.shown(), "outbox.event.order");
    live.write("shop", None, "b.public.orders", 2);
    assert_eq!(
        live.shown(),
        "outbox.event.order",
        "a small lead is not enough to turn again"
    );
    live.write("shop", None, "b.public.orders", 20);
    assert_eq!(live.shown(), "b.public.orders");
    let topic = Some("connect-configs".to_owned());
    live.page.execute(Intent::Show(Selection { topic, group: None }));
    live.write("shop", None, "outbox.event.order", 100);
    assert_eq!(live.shown(), "connect-configs");
}

#[test]
fn the_topics_of_a_framework_are_one_part_and_come_last() {
    let mut live = connect();
    live.create(&[("mm2-offsets.east.internal", 25), ("east.checkpoints.internal", 1)]);
    live.create(&[("heartbeats", 1), ("_schemas", 1), ("connection-status", 1)]);
    let map = live.map();
    let mut parts = layers(&map, "part-");
    parts.retain(|part| !part.starts_with("producers of") || part.contains("connect"));
    let expected = "b.public.orders, connection-status, outbox.event.order, \
                    topics of Connect, topics of MirrorMaker, topics of the registry";
    assert_eq!(parts.join(", "), expected);
    assert_eq!(
        live.tabs()[..3],
        ["b.public.orders", "outbox.event.order", "connection-status"]
    );
}

#[test]
fn a_framework_takes_no_room_from_an_application() {
    let mut live = connect();
    live.create(&[("wide", 117)]);
    (0..9).for_each(|number| live.create(&[(&format!("t{number}"), 1), (&format!("_tool{number}"), 1)]));
    let map = live.map();
    assert!(live.world.topics().all(|topic| topic.framework().is_none()));
    assert!(map.says("wide") && map.says("t8"));
}

#[test]
fn a_streams_application_is_one_part_that_reads_and_writes() {
    let mut live = streams();
    let map = live.map();
    assert_eq!(
        layers(&map, "edge-"),
        [
            "clicks-count",
            "count-counts",
            "count-topics of count",
            "producers of clicks-clicks"
        ]
    );
    assert!(map.says("price-changelog"), "no group has the start of that name");
    assert_eq!(live.tabs()[3..], ["count-…repartition", "count-KS…changelog"]);
}

#[test]
fn the_offsets_in_a_transaction_join_its_producer_to_a_group_also_if_all_have_one_client_id() {
    let mut live = Live::new();
    live.create(&[("a", 1), ("b", 1), ("c", 1)]);
    live.write("rdkafka", None, "a", 1);
    for (group, input, output) in [("first", "a", "b"), ("second", "b", "c")] {
        live.commit("rdkafka", group, input);
        live.write("rdkafka", Some(group), output, 1);
        let producer = transactional(group);
        let commit = live.offsets(group, input);
        let request = Box::new(TransactionalCommitRequest { producer, commit });
        live.ask("rdkafka", BrokerId(1), ExternalRequest::TxnOffsetCommit(request));
    }
    assert_eq!(
        layers(&live.map(), "edge-"),
        ["a-first", "b-second", "first-b", "producers of a-a", "second-c"]
    );
}

#[test]
fn the_log_claims_no_isolation_level_and_no_end_for_real_clients() {
    let mut live = streams();
    for thread in [1, 2] {
        let id = format!("count-454c4d12-f0d1-4289-a581-5eb9cb9accd1-{thread}");
        let find = ExternalRequest::FindTransactionCoordinator(id.as_str().into());
        live.ask("count", BrokerId(1), find);
        let coordinator = live.world.transaction_coordinator(&id).unwrap();
        let init = InitTransactionsRequest {
            id: id.as_str().into(),
            timeout_us: 10_000_000,
            current: None,
        };
        // At the first try, the coordinator may have no producer ids.
        for _ in 0..2 {
            live.ask("count", coordinator, ExternalRequest::InitTransactions(init.clone()));
        }
        let (_, state) = live.world.transactions().find(|(own, _)| ***own == *id).unwrap();
        let add = AddPartitionsRequest {
            producer: Transactional {
                producer_id: state.producer_id,
                epoch: state.epoch,
                ..transactional(&id)
            },
            partitions: vec![live.partition("counts")],
            verify_only: false,
        };
        live.ask("count", coordinator, ExternalRequest::AddPartitionsToTxn(add));
    }
    assert_eq!(live.shown(), "clicks");
    let log = drawing(&live.page, ViewId::Log, WIDE);
    assert!(log.says("count") && !log.says("read_uncommitted"));
    let writers = writers(live.page.run().focus());
    let is_gone = Vec::from_iter(writers.iter().map(|writer| writer.is_gone));
    assert_eq!(is_gone, [false, false]);
    assert!(log.says("count-454c4d12-f0…1") && log.says("count-454c4d12-f0…2"));
}

#[test]
fn clients_keep_the_part_that_differs_and_the_first_keys_get_a_letter() {
    let mut live = connect();
    live.shown();
    let narrow = drawing(&live.page, ViewId::System, (330.0, 600.0));
    assert!(narrow.says("connector-") && narrow.says("producer-orders-0") && narrow.says("producer-outbox-0"));
    let narrower = drawing(&live.page, ViewId::System, (280.0, 600.0)).texts();
    for word in ["orders", "outbox"] {
        let is_client = |text: &String| text.starts_with("conn") && text.contains(&format!("…{word}"));
        assert!(narrower.iter().any(is_client), "{narrower:?}");
    }
    let palette = live.moment().palette;
    let topic = live.page.run().focus();
    let labels: Vec<&str> = topic.real_keys().map(|key| palette.label(key)).collect();
    assert_eq!(super::client_name(&topic, "", 19), "no client.id");
    assert_eq!(labels.len(), 41);
    assert_eq!(labels[..26].concat(), "DABCEFGHIJKLMNOPQRSTUVWXYZ");
    assert_eq!(labels[26..].concat(), "");
}

#[test]
fn only_a_client_that_has_waited_is_said_to_wait() {
    let mut live = Live::new();
    live.create(&[("orders", 1)]);
    let said = |live: &Live| Verdict::new(&live.world, &live.moment().palette).clients.remove(0).1;
    live.write("shop", None, "orders", 2);
    assert_eq!(said(&live), "wrote 2 records");
    live.enter(JournalInput::Action("leader:pause".to_owned()), 0);
    live.write("shop", None, "orders", 1);
    assert_eq!(
        said(&live),
        "wrote 2 records, has got no acknowledgement in the last 0.5 s"
    );
    live.enter(JournalInput::Action("recover".to_owned()), 1_000);
    assert!(said(&live).starts_with("wrote 3 records, could not write for at most 0."));
}

#[test]
fn a_member_that_has_not_fetched_leaves_the_cursor_where_its_group_was() {
    let mut live = Live::new();
    live.create(&[("orders", 1)]);
    live.write("shop", None, "orders", 20);
    let orders = live.partition("orders");
    let is_behind = |live: &mut Live| {
        let map = live.map();
        let card = map.hotspot("part-orders");
        card.description.contains("not read yet") || card.metrics.contains("not read yet")
    };
    let member = live.join("first", "billing", orders);
    assert!(is_behind(&mut live));
    live.fetch("first", orders);
    assert!(!is_behind(&mut live));

    let leave = LeaveGroupRequest {
        group: "billing".into(),
        member,
        instance: None,
    };
    let coordinator = live.coordinator("first", "billing");
    live.ask("first", coordinator, ExternalRequest::LeaveGroup(leave));
    live.join("second", "billing", orders);
    assert!(!is_behind(&mut live));
    assert!(layers(&live.map(), "edge-").contains(&"orders-billing"));
}
