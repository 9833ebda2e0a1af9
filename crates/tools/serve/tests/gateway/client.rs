//! A gateway, and the least of a client for it.

use bytes::{Bytes, BytesMut};
use kafka_protocol::messages::fetch_request::{FetchPartition, FetchTopic};
use kafka_protocol::messages::produce_request::{PartitionProduceData, TopicProduceData};
use kafka_protocol::messages::produce_response::PartitionProduceResponse;
use kafka_protocol::messages::{
    FetchRequest, FindCoordinatorRequest, ProduceRequest, RequestHeader, ResponseHeader, TopicName,
};
use kafka_protocol::protocol::{Decodable, Encodable, HeaderVersion, Request, StrBytes};
use kafka_protocol::records::{
    Compression, Record, RecordBatchDecoder, RecordBatchEncoder, RecordEncodeOptions, TimestampType,
};
use partitura_engine::base::BrokerId;
use partitura_engine::wire::SocketId;
use partitura_lesson::journal::Replay;
use partitura_serve::{Endpoint, Gateway, Outgoing, ServeLimits, ServeVerdict};

pub(crate) const START_MS: i64 = 1_800_000_000_000;
const SCENARIO: &str = r#"
format = 1
id = "test"
title = "Test"
summary = "One topic."
until = 60

[settings]
topic = "t"
partitions = 1
replica.assignment = "1:2:3"
producers = 0
consumers = 0
min.insync.replicas = 2
group.initial.rebalance.delay.ms = 0
offsets.topic.num.partitions = 1
transaction.state.log.num.partitions = 1
"#;

pub(crate) fn topic() -> TopicName {
    StrBytes::from("t").into()
}

pub(crate) struct Cluster {
    pub(crate) gateway: Gateway,
    last_socket: u32,
}

impl Cluster {
    pub(crate) fn new(settings: &[(&str, &str)]) -> Self {
        Self::with_limits(settings, ServeLimits::default())
    }

    pub(crate) fn with_limits(settings: &[(&str, &str)], limits: ServeLimits) -> Self {
        let settings = settings
            .iter()
            .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()))
            .collect();
        let gateway = Gateway::new((SCENARIO.to_owned(), settings), START_MS, None, limits).unwrap();
        Self {
            gateway,
            last_socket: 0,
        }
    }

    pub(crate) fn connect(&mut self, broker: u8) -> SocketId {
        self.last_socket += 1;
        let endpoint = Endpoint {
            broker: BrokerId(broker),
            host: "localhost".to_owned(),
            first_port: 9092,
        };
        self.gateway.connect(SocketId(self.last_socket), endpoint);
        SocketId(self.last_socket)
    }

    pub(crate) fn wait_ms(&mut self, ms: u64) {
        self.gateway.advance_to(self.gateway.world().now() + ms * 1_000);
    }

    /// Sends a frame on a new connection, and waits a second for what comes of it.
    pub(crate) fn exchange(&mut self, broker: u8, frame: Vec<u8>) -> Option<Outgoing> {
        let socket = self.connect(broker);
        let outgoing = self.exchange_on(socket, frame);
        self.gateway.close(socket, None);
        outgoing
    }

    pub(crate) fn exchange_on(&mut self, socket: SocketId, frame: Vec<u8>) -> Option<Outgoing> {
        self.gateway.receive(socket, frame.into());
        let outgoing = (0..200).find_map(|_| {
            self.wait_ms(5);
            self.gateway.take_outgoing().into_iter().find(|(to, _)| *to == socket)
        });
        outgoing.map(|(_, outgoing)| outgoing)
    }

    /// `None` if there is no response.
    pub(crate) fn call<Q: Request>(&mut self, broker: u8, request: &Q, version: i16) -> Option<Q::Response> {
        let socket = self.connect(broker);
        let response = self.call_on(socket, request, version);
        self.gateway.close(socket, None);
        response
    }

    pub(crate) fn call_on<Q: Request>(&mut self, socket: SocketId, request: &Q, version: i16) -> Option<Q::Response> {
        let Outgoing::Response(response) = self.exchange_on(socket, frame(request, version).unwrap())? else {
            return None;
        };
        let mut bytes = response.slice(4..);
        ResponseHeader::decode(&mut bytes, Q::Response::header_version(version)).unwrap();
        Some(Q::Response::decode(&mut bytes, version).unwrap())
    }

    /// The coordinator of a group (0) or of a transactional id (1). The first request creates its topic.
    pub(crate) fn coordinator(&mut self, key_type: i8, key: &StrBytes) -> u8 {
        let request = FindCoordinatorRequest::default()
            .with_key_type(key_type)
            .with_key(key.clone());
        self.call(1, &request, 3);
        self.wait_ms(2_000);
        self.call(1, &request, 3).unwrap().node_id.0.try_into().unwrap()
    }

    pub(crate) fn write(&mut self, broker: u8, acks: i16, records: &[Record]) -> Option<PartitionProduceResponse> {
        Some(
            self.call(broker, &produce(acks, batch(records)), 9)?
                .responses
                .remove(0)
                .partition_responses
                .remove(0),
        )
    }

    pub(crate) fn fetch_bytes(&mut self, broker: u8, offset: i64) -> Bytes {
        let mut request = fetch();
        request.topics[0].partitions[0].fetch_offset = offset;
        self.call(broker, &request, 12)
            .unwrap()
            .responses
            .remove(0)
            .partitions
            .remove(0)
            .records
            .unwrap()
    }

    pub(crate) fn read(&mut self, broker: u8) -> Vec<Record> {
        self.read_from(broker, 0)
    }

    pub(crate) fn read_from(&mut self, broker: u8, offset: i64) -> Vec<Record> {
        RecordBatchDecoder::decode_all(&mut self.fetch_bytes(broker, offset))
            .unwrap()
            .into_iter()
            .flat_map(|set| set.records)
            .collect()
    }

    /// Ends the run, and checks that its journal replays to the same verdict, in small pieces.
    pub(crate) fn finish(mut self) -> ServeVerdict {
        let verdict = self.gateway.finish();
        let mut replay = Replay::default();
        self.gateway
            .journal(0, u64::MAX)
            .unwrap()
            .chunks(977)
            .for_each(|piece| replay.play(piece).unwrap());
        let replayed = ServeVerdict::from_world(&replay.finish().unwrap());
        assert_eq!((&replayed.digest, &replayed.report), (&verdict.digest, &verdict.report));
        verdict
    }
}

/// `None` if the version lacks a field of the request.
pub(crate) fn frame<Q: Request>(request: &Q, version: i16) -> Option<Vec<u8>> {
    let header = RequestHeader::default()
        .with_request_api_key(Q::KEY)
        .with_request_api_version(version)
        .with_client_id(Some("test".into()));
    let mut bytes = Vec::new();
    header.encode(&mut bytes, Q::header_version(version)).unwrap();
    request.encode(&mut bytes, version).ok().map(|()| bytes)
}

pub(crate) fn record(key: &[u8], value: &str, after_ms: i64) -> Record {
    Record {
        transactional: false,
        control: false,
        delete_horizon: false,
        partition_leader_epoch: 0,
        producer_id: -1,
        producer_epoch: -1,
        timestamp_type: TimestampType::Creation,
        offset: 0,
        sequence: -1,
        timestamp: START_MS + after_ms,
        key: Some(Bytes::copy_from_slice(key)),
        value: Some(value.to_owned().into()),
        headers: [("trace".into(), Some("7".into()))].into_iter().collect(),
    }
}

pub(crate) fn batch(records: &[Record]) -> Bytes {
    let numbered = records.iter().zip(0..).map(|(record, index)| Record {
        offset: index.into(),
        sequence: record.sequence + index,
        ..record.clone()
    });
    let mut bytes = BytesMut::new();
    RecordBatchEncoder::encode(
        &mut bytes,
        &Vec::from_iter(numbered),
        &RecordEncodeOptions {
            version: 2,
            compression: Compression::None,
        },
    )
    .unwrap();
    bytes.freeze()
}

pub(crate) fn produce(acks: i16, batch: Bytes) -> ProduceRequest {
    let data = TopicProduceData::default()
        .with_name(topic())
        .with_partition_data(vec![PartitionProduceData::default().with_records(Some(batch))]);
    ProduceRequest::default()
        .with_acks(acks)
        .with_timeout_ms(30_000)
        .with_topic_data(vec![data])
}

pub(crate) fn fetch() -> FetchRequest {
    let partition = FetchPartition::default().with_partition_max_bytes(8_000_000);
    FetchRequest::default().with_topics(vec![
        FetchTopic::default()
            .with_topic(topic())
            .with_partitions(vec![partition]),
    ])
}
