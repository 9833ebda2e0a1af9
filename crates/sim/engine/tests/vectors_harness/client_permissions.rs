//! The permissions that the calls of a producer and of a consumer need, and the exception without each of them.

use partitura_engine::apps::ConsumerCall;
use partitura_engine::base::{ErrorCode, NodeId, Offset, PartitionId, SECOND};
use partitura_engine::client::consumer::{ConsumerConfig, Protocol};
use partitura_engine::client::producer::ProducerConfig;
use partitura_engine::local_call::{Destination, Exception, LocalCall, Partitioning, ProducerCall, RelayedRecord};
use partitura_engine::log::Record;
use partitura_engine::setup::{Setting, Setup, parse_action};
use partitura_engine::sim::{Command, World};
use partitura_engine::trace::FatalError;
use partitura_engine::wire::{Acl, AclOperation, Login, OffsetCommitRequest, ResourceType, SeekTo};
use serde::Deserialize;

use crate::files;
use crate::tally::{Tally, say};

/// Kafka's table of errors. The last column has the class.
const ERRORS: &str = include_str!("../measured/errors.csv");

#[derive(Deserialize)]
struct Call {
    call: String,
    cases: Vec<Case>,
}

#[derive(Deserialize)]
struct Case {
    has: Vec<String>,
    throws: Option<String>,
}

/// A secured cluster in which `orders` has records, `shop` has committed offset 1, and alice has no permission.
fn cluster() -> World {
    let mut setup = Setup::new(1, "orders");
    for (name, value) in [
        ("security.protocol", "SASL_SSL"),
        ("partitions", "1"),
        ("producers", "1"),
        ("rate", "2"),
        ("own.keys", "anna"),
        ("start.producers.ms", "2000"),
        ("consumers", "0"),
        ("group.initial.rebalance.delay.ms", "0"),
    ] {
        Setting::find(name).unwrap().apply(value, &mut setup).unwrap();
    }
    let mut world = World::new(&setup);
    world.run_until(3 * SECOND);
    let actions = [
        "commit-offsets:shop:orders-0=1",
        "alter-configs:users/alice:SCRAM-SHA-256=secret",
    ];
    for action in actions {
        world.command(&parse_action(action).unwrap());
    }
    world.run_until(6 * SECOND);
    world
}

/// A client of alice.
struct Client {
    world: World,
    number: u8,
    partition: PartitionId,
}

impl Client {
    fn open(mut world: World, call: &str, permissions: &[String]) -> Self {
        for permission in permissions {
            let words: Vec<&str> = permission.split(' ').collect();
            let operation = AclOperation::ALL.into_iter().find(|one| one.name() == words[0]);
            let resource_type = ResourceType::ALL.into_iter().find(|one| one.name() == words[1]);
            let name = words.get(2).unwrap_or(&Acl::CLUSTER);
            let acl = Acl::allow("alice", operation.unwrap(), resource_type.unwrap(), name);
            world.command(&Command::for_acl(&acl, true));
        }
        world.run_until(world.now() + SECOND / 2);
        let mut consumer = ConsumerConfig::new("orders");
        let mut producer = ProducerConfig::new("orders");
        let login = Some(Login::new("alice", Login::PASSWORD));
        if call.starts_with("producer") {
            producer.login = login;
        } else {
            (consumer.group, consumer.login) = ("shop".into(), login);
        }
        producer.enable_idempotence = !call.contains("not idempotent");
        if call.contains("transaction") {
            producer.transactional_id = "pay".into();
        }
        if call.contains("KIP-848") {
            consumer.protocol = Protocol::Consumer;
        }
        Self {
            partition: world.metadata().topic("orders").unwrap().0.partition_at(0),
            number: world.open_client(consumer, producer, Vec::new()).unwrap(),
            world,
        }
    }

    /// Runs until the call has a result.
    fn result(&mut self, has_returned: fn(&mut World, u8) -> bool) -> Result<(), Exception> {
        for _ in 0..2_000 {
            self.world.run_until(self.world.now() + SECOND / 100);
            let node = NodeId::Consumer(self.number);
            let end = self.world.fatal_errors().iter().find(|errors| errors.node == node);
            if let Some(FatalError::Refused(error)) = end.map(|errors| errors.error) {
                return Err(Exception::Of(error));
            }
            let mut results = std::mem::take(self.world.client(self.number).unwrap().results().unwrap());
            let of_call = results
                .returned
                .pop()
                .map(|(_, result)| result.map_err(|thrown| thrown.class));
            let of_send = results.sent.pop().map(|(_, stored)| stored.map(|_| ()));
            if let Some(result) = results.thrown.map(Err).or(of_call).or(of_send) {
                return result;
            } else if has_returned(&mut self.world, self.number) {
                return Ok(());
            }
        }
        Err(Exception::Of(ErrorCode::RequestTimedOut))
    }

    fn call_producer(&mut self, call: ProducerCall) -> Result<(), Exception> {
        self.world.call_producer(self.number, LocalCall::Call(call));
        self.result(|_, _| false)
    }

    fn send(&mut self) -> Result<(), Exception> {
        let record = Record {
            key: None,
            subject: self.world.dictionary_mut().key("by hand").unwrap(),
            sequence: 1,
            value: None,
            value_bytes: 1,
            timestamp_delta_us: 0,
        };
        let relayed = RelayedRecord {
            ticket: 1,
            to: Destination::Main,
            partition: Partitioning::Index(0),
            record,
            headers: None,
            timestamp: None,
            source: None,
        };
        self.world.call_producer(self.number, LocalCall::Send(relayed.into()));
        self.result(|_, _| false)
    }

    fn transaction(&mut self, work: fn(&mut Self) -> Result<(), Exception>) -> Result<(), Exception> {
        self.call_producer(ProducerCall::Init)?;
        self.call_producer(ProducerCall::Begin)?;
        work(self)?;
        self.call_producer(ProducerCall::Commit)
    }

    fn send_offsets(&mut self) -> Result<(), Exception> {
        self.call_producer(ProducerCall::SendOffsets(Box::new(OffsetCommitRequest {
            group: "shop".into(),
            member: "".into(),
            instance: None,
            generation: None,
            offsets: vec![(self.partition, Offset(2).into())],
        })))
    }

    /// Makes the calls, and waits for the last one. `position()` has returned when there is a position.
    fn call_consumer(&mut self, calls: &[ConsumerCall]) -> Result<(), Exception> {
        for call in calls {
            self.world.call_consumer(self.number, call.clone());
        }
        if matches!(calls.last(), Some(ConsumerCall::Position)) {
            let has_position =
                |world: &mut World, number| world.consumer(number).unwrap().owned().all(|own| own.has_position);
            let result = self.result(has_position);
            // The consumer then fetches ahead, which is no part of the call.
            return result.or_else(|thrown| has_position(&mut self.world, self.number).then_some(()).ok_or(thrown));
        }
        self.result(|world, number| !world.client(number).unwrap().is_in_call())
    }

    /// `None` for a call of the admin client, or another one that the engine does not have.
    fn make(mut self, call: &str) -> Option<Result<(), Exception>> {
        use ConsumerCall::{Assign, Commit, Poll, Position, Seek, Subscribe};
        let topics = vec!["orders".into()];
        let partition = self.partition;
        let assign = Assign(topics.clone(), vec![partition]);
        let start = SeekTo::Offset {
            partition: 0,
            offset: Offset::ZERO,
        };
        Some(match call {
            "producer: send" | "producer: send, not idempotent" => self.send(),
            "producer: transaction with a record" => self.transaction(Self::send),
            "producer: transaction with offsets" => self.transaction(Self::send_offsets),
            "consumer: subscribe, poll" | "consumer: subscribe, poll (KIP-848)" => {
                self.call_consumer(&[Subscribe(topics), Poll])
            }
            "consumer: assign, poll" => self.call_consumer(&[assign, Poll]),
            "consumer: assign, seek, poll" => self.call_consumer(&[assign, Seek(start, partition.topic), Poll]),
            "consumer: commitSync" => self.call_consumer(&[Commit(Some(vec![(partition, Offset(2))]))]),
            // It makes the same requests as `position()` after `seekToEnd()`.
            "consumer: endOffsets" => self.call_consumer(&[assign, Seek(SeekTo::Latest, partition.topic), Position]),
            _ => return None,
        })
    }
}

fn class(exception: Exception) -> &'static str {
    let row = ERRORS
        .lines()
        .find(|row| row.split(',').nth(1) == Some(exception.name()));
    row.and_then(|row| row.rsplit(',').next()).unwrap_or(exception.name())
}

#[test]
fn each_call_of_a_client_needs_the_recorded_permissions() {
    const FILE: &str = "requests.json";
    if files::is_left_out(FILE) {
        return;
    }
    let mut tally = Tally::new("rights of clients");
    let world = cluster();
    let mut calls = files::json::<Call>(FILE);
    calls.retain(|one| one.call.starts_with("producer: ") || one.call.starts_with("consumer: "));
    let mut played = false;
    for Call { call, cases } in &calls {
        for case in cases {
            let Some(result) = Client::open(world.clone(), call, &case.has).make(call) else {
                say(&format!("not simulated: {call}\n"));
                break;
            };
            played = true;
            let recorded = case.throws.as_deref().and_then(|text| text.split(':').next());
            tally.case(
                &format!("{call} with {:?}", case.has),
                &recorded,
                &result.err().map(class),
            );
        }
    }
    if played {
        tally.finish();
    }
}
