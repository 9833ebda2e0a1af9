//! Wrong but well-formed requests get the answers of Kafka 4.4.0, which are in `kafka.txt`.
//!
//! A case is a valid request with one change. All errors of its response are compared, and a message if ours has one.
//! A `~` before its name allows a message in other words. A `!` marks a difference that the reference lists.
//! Where Kafka closes the connection or has no error of its own, any refusal will do.
//!
//! To record again, format and start a new node with `kafka.properties`, and run
//! `KAFKA=127.0.0.1:9092 KAFKA_SASL=127.0.0.1:9094 cargo test -p partitura-serve record_kafka -- --ignored`.

mod acls;
mod configs;
mod groups;
mod records;
mod share_groups;
mod tools;
mod topics;
mod transactions;
mod users;

use crate::client::{Cluster, frame};
use bytes::Bytes;
use kafka_protocol::ResponseError;
use kafka_protocol::messages::{FindCoordinatorRequest, ResponseHeader};
use kafka_protocol::protocol::{Decodable, HeaderVersion, Request, StrBytes};
use regex::Regex;
use std::fmt::Debug;
use std::io::{ErrorKind, Read, Write};
use std::net::TcpStream;
use std::sync::LazyLock;
use std::time::Duration;

/// A text, as any of the protocol's types for one.
fn s<T: From<StrBytes>>(text: &str) -> T {
    StrBytes::from(text.to_owned()).into()
}

/// Repeats the first item, and returns the copy.
fn twice<T: Clone>(items: &mut Vec<T>) -> &mut T {
    items.insert(1, items[0].clone());
    &mut items[1]
}

enum Broker {
    Ours(Box<Cluster>),
    Kafka(String),
}

/// A broker, and a line for each case that it has answered.
struct Probe {
    broker: Broker,
    /// The frames that each connection starts with.
    opening: Vec<Vec<u8>>,
    lines: Vec<String>,
}

impl Probe {
    fn new(broker: Broker) -> Self {
        let (opening, lines) = Default::default();
        Self { broker, opening, lines }
    }

    /// Sends a request on a new connection. `None` if the broker closes it.
    fn call<Q: Request>(&mut self, version: i16, request: &Q) -> Option<Q::Response> {
        let address = match &mut self.broker {
            Broker::Ours(cluster) => {
                let socket = cluster.connect(1);
                for frame in &self.opening {
                    cluster.exchange_on(socket, frame.clone());
                }
                let response = cluster.call_on(socket, request, version);
                cluster.gateway.close(socket, None);
                return response;
            }
            Broker::Kafka(address) => address,
        };
        let mut stream = TcpStream::connect(&*address).unwrap();
        let mut bytes = Vec::new();
        stream.set_read_timeout(Some(Duration::from_secs(20))).unwrap();
        for frame in self.opening.iter().chain([&frame(request, version).unwrap()]) {
            let mut size = (frame.len() as u32).to_be_bytes();
            stream.write_all(&[&size[..], frame].concat()).unwrap();
            if let Err(error) = stream.read_exact(&mut size) {
                assert_eq!(error.kind(), ErrorKind::UnexpectedEof, "after {:?}", self.lines.last());
                return None;
            }
            bytes = vec![0; u32::from_be_bytes(size) as usize];
            stream.read_exact(&mut bytes).unwrap();
        }
        let mut bytes = Bytes::from(bytes);
        ResponseHeader::decode(&mut bytes, Q::Response::header_version(version)).unwrap();
        Some(Q::Response::decode(&mut bytes, version).unwrap())
    }

    /// Sends a request that later cases build on, and waits for its effects.
    fn given<Q: Request>(&mut self, version: i16, request: &Q) -> Q::Response {
        let response = self.call(version, request).unwrap();
        match &mut self.broker {
            Broker::Ours(cluster) => cluster.wait_ms(600),
            Broker::Kafka(_) => std::thread::sleep(Duration::from_millis(600)),
        }
        response
    }

    /// Begins the cases that change this request.
    fn vary<Q>(&mut self, version: i16, valid: Q) -> Cases<'_, Q> {
        Cases {
            probe: self,
            version,
            valid,
            shown: &[],
        }
    }

    /// Plays all cases but those of ACLs and of authenticating.
    fn play(&mut self) {
        for key_type in [0, 1, 0, 1] {
            let request = FindCoordinatorRequest::default().with_key(s("g"));
            self.given(3, &request.with_key_type(key_type));
        }
        topics::play(self);
        configs::play(self);
        records::play(self);
        groups::play(self);
        transactions::play(self);
        tools::play(self);
        share_groups::play(self);
        users::play_credentials(self);
    }
}

struct Cases<'p, Q> {
    probe: &'p mut Probe,
    version: i16,
    valid: Q,
    shown: &'static [&'static str],
}

impl<Q: Request<Response: Debug> + Clone> Cases<'_, Q> {
    /// The version of the next cases.
    fn at(&mut self, version: i16) -> &mut Self {
        self.version = version;
        self
    }

    /// The next cases also compare these fields of the response.
    fn showing(&mut self, fields: &'static [&'static str]) -> &mut Self {
        self.shown = fields;
        self
    }

    fn case<T>(&mut self, name: &str, change: impl FnOnce(&mut Q) -> T) -> &mut Self {
        static FIELD: LazyLock<Regex> =
            LazyLock::new(|| Regex::new(r#"(\w+): (?:Some\()?("(?:[^"\\]|\\.)*"|[-\w]+)"#).unwrap());
        let mut request = self.valid.clone();
        change(&mut request);
        let response = self.probe.call(self.version, &request);
        let response = response.map_or("closed: true".to_owned(), |response| format!("{response:?}"));
        let mut fields = Vec::new();
        let mut messages = Vec::new();
        for (_, [field, value]) in FIELD.captures_iter(&response).map(|found| found.extract()) {
            if field.ends_with("error_code") && field != "topic_config_error_code" {
                let error = ResponseError::try_from_code(value.parse().unwrap());
                fields.push(error.map_or("ok".to_owned(), |error| format!("{error:?}")));
            } else if field == "error_message" && value.len() > "None".len() {
                messages.push(value);
            } else if field == "closed" || self.shown.contains(&field) {
                fields.push(format!("{field}={value}"));
            }
        }
        // The order of results is that of a hash table in Kafka.
        fields.sort();
        messages.sort_unstable();
        messages.dedup();
        let key = kafka_protocol::messages::ApiKey::try_from(Q::KEY).unwrap();
        let version = self.version;
        let fields = fields.join(" ");
        let messages = messages.join(" ");
        let line = format!("{key:?} {version} | {name} | {fields} | {messages}");
        self.probe.lines.push(line.trim_end().to_owned());
        self
    }
}

/// One broker with the settings of `kafka.properties`.
fn one_broker(more: &[(&str, &str)]) -> Cluster {
    let ones = [
        "brokers",
        "replica.assignment",
        "replication.factor",
        "min.insync.replicas",
        "default.replication.factor",
        "offsets.topic.replication.factor",
        "transaction.state.log.replication.factor",
        "transaction.state.log.min.isr",
    ];
    Cluster::new(&[&ones.map(|name| (name, "1")), more].concat())
}

#[test]
fn wrong_requests_get_the_answers_of_kafka() {
    let mut probe = Probe::new(Broker::Ours(one_broker(&[]).into()));
    probe.play();
    probe.broker = Broker::Ours(acls::secured().into());
    acls::play(&mut probe);
    probe.broker = Broker::Ours(crate::authentication::with_users(&[]).into());
    users::play_authentication(&mut probe);
    let recorded: Vec<&str> = include_str!("kafka.txt").lines().collect();
    assert_eq!(recorded.len(), probe.lines.len(), "record again");
    let parts = |line: &str| Vec::from_iter(line.splitn(4, '|').map(|part| part.trim().to_owned()));
    let differences = recorded.iter().zip(&probe.lines).filter(|(kafka, ours)| {
        let kafka = parts(kafka);
        let ours = parts(ours);
        let has_same_words = ours[3].is_empty() || ours[3] == kafka[3] || ours[1].starts_with('~');
        let is_same = match kafka[2].contains("UnknownServerError") || kafka[2].contains("closed") {
            true => ours[2].starts_with(char::is_uppercase) || ours[2].contains("closed"),
            false => kafka[2] == ours[2] && has_same_words,
        };
        kafka[..2] != ours[..2] || is_same == ours[1].starts_with('!')
    });
    let differences = Vec::from_iter(differences.map(|(kafka, ours)| format!("Kafka: {kafka}\n ours: {ours}")));
    assert!(differences.is_empty(), "\n{}", differences.join("\n"));
}

#[test]
#[ignore = "needs a new node of Kafka"]
fn record_kafka() {
    let listener = |name| Broker::Kafka(std::env::var(name).expect("KAFKA and KAFKA_SASL are a host and a port"));
    let mut probe = Probe::new(listener("KAFKA"));
    probe.play();
    acls::play(&mut probe);
    probe.broker = listener("KAFKA_SASL");
    users::play_authentication(&mut probe);
    std::fs::write("tests/gateway/wrong_input/kafka.txt", probe.lines.join("\n") + "\n").unwrap();
}
