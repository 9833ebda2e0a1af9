//! Writing, reading and deleting records.

use super::topics::NO_TOPIC;
use super::{Probe, s, twice};
use crate::client::{batch, fetch, produce, record, topic};
use crate::samples::with;
use kafka_protocol::messages as m;
use kafka_protocol::records::Record;

/// A record whose time is in the past of each recording.
pub(super) fn old() -> Record {
    record(b"k", "v", -100_000_000_000)
}

fn put(request: &mut m::ProduceRequest, records: &[Record]) {
    request.topic_data[0].partition_data[0].records = Some(batch(records));
}

/// Changes bytes of the batch's header, and keeps its checksum right.
fn patch(request: &mut m::ProduceRequest, index: usize, new: &[u8]) {
    let mut bytes = batch(&[old()]).to_vec();
    bytes[index..index + new.len()].copy_from_slice(new);
    let checksum = crc32c::crc32c(&bytes[21..]);
    bytes[17..21].copy_from_slice(&checksum.to_be_bytes());
    request.topic_data[0].partition_data[0].records = Some(bytes.into());
}

#[rustfmt::skip] // One case in each line.
pub(super) fn play(probe: &mut Probe) {
    probe.given(9, &produce(-1, batch(&[old(), old(), old()])));

    probe.vary(12, fetch()).showing(&["high_watermark"])
        .case("an unknown topic", |r| r.topics[0].topic = s("nope"))
        .case("a negative partition", |r| r.topics[0].partitions[0].partition = -1)
        .case("a partition twice", |r| twice(&mut r.topics[0].partitions).fetch_offset = 9)
        .case("an offset after the end", |r| r.topics[0].partitions[0].fetch_offset = 9)
        .case("a negative offset", |r| r.topics[0].partitions[0].fetch_offset = -1)
        .case("a future leader epoch", |r| r.topics[0].partitions[0].current_leader_epoch = 9)
        .case("leader epoch -2", |r| r.topics[0].partitions[0].current_leader_epoch = -2)
        .case("a future epoch of the last record", |r| r.topics[0].partitions[0].last_fetched_epoch = 9)
        .case("negative sizes and times", |r| (r.max_bytes, r.min_bytes, r.max_wait_ms) = (-1, -1, -1))
        .case("a negative size of a partition", |r| r.topics[0].partitions[0].partition_max_bytes = -1)
        .case("an unknown isolation level", |r| r.isolation_level = 7)
        .case("an unknown session", |r| (r.session_id, r.session_epoch) = (7, 1))
        .case("an epoch without a session", |r| r.session_epoch = 1)
        .case("as a replica that is none", |r| r.replica_id = 7.into())
        .at(13).case("an unknown id", |r| r.topics[0].topic_id = NO_TOPIC);

    probe.vary(10, with!(m::ListOffsetsRequest { replica_id: -1, topics: [with!(m::list_offsets_request::ListOffsetsTopic { name: topic(), partitions: [with!(m::list_offsets_request::ListOffsetsPartition { timestamp: -1 })] })] }))
        .showing(&["offset"])
        .case("an unknown topic", |r| r.topics[0].name = s("nope"))
        .case("a partition twice", |r| twice(&mut r.topics[0].partitions).timestamp = -2)
        .case("a future leader epoch", |r| r.topics[0].partitions[0].current_leader_epoch = 9)
        .case("the latest time", |r| r.topics[0].partitions[0].timestamp = i64::MAX)
        .case("an unknown negative time", |r| r.topics[0].partitions[0].timestamp = -9)
        .case("a time of version 11", |r| r.topics[0].partitions[0].timestamp = -6)
        .case("an unknown isolation level", |r| r.isolation_level = 7)
        .at(6).case("a time of version 7", |r| r.topics[0].partitions[0].timestamp = -3);

    probe.vary(4, with!(m::OffsetForLeaderEpochRequest { replica_id: -1, topics: [with!(m::offset_for_leader_epoch_request::OffsetForLeaderTopic { topic: topic(), partitions: [Default::default()] })] }))
        .showing(&["end_offset", "leader_epoch"])
        .case("an unknown topic", |r| r.topics[0].topic = s("nope"))
        .case("a partition twice", |r| _ = twice(&mut r.topics[0].partitions))
        .case("a future epoch", |r| r.topics[0].partitions[0].leader_epoch = 9)
        .case("no epoch", |r| r.topics[0].partitions[0].leader_epoch = -1)
        .case("a future leader epoch", |r| r.topics[0].partitions[0].current_leader_epoch = 9);

    probe.vary(2, with!(m::DeleteRecordsRequest { timeout_ms: 500, topics: [with!(m::delete_records_request::DeleteRecordsTopic { name: topic(), partitions: [Default::default()] })] }))
        .showing(&["low_watermark"])
        .case("an unknown topic", |r| r.topics[0].name = s("nope"))
        .case("an offset after the end", |r| r.topics[0].partitions[0].offset = 9)
        .case("offset -2", |r| r.topics[0].partitions[0].offset = -2)
        .case("a compacted topic", |r| r.topics[0].name = s("keys"))
        .case("an internal topic", |r| r.topics[0].name = s("__consumer_offsets"))
        .case("a partition twice", |r| { r.topics[0].partitions[0].offset = 2; twice(&mut r.topics[0].partitions).offset = 1 });

    let of = |id, epoch, sequence| [Record { producer_id: id, producer_epoch: epoch, sequence, ..old() }];
    probe.vary(9, produce(-1, batch(&[old()])))
        .case("~acks=2", |r| r.acks = 2)
        .case("a negative timeout", |r| r.timeout_ms = -1)
        .case("~an unknown topic", |r| r.topic_data[0].name = s("nope"))
        .case("~an invalid topic", |r| r.topic_data[0].name = s("a b"))
        .case("~a negative partition", |r| r.topic_data[0].partition_data[0].index = -1)
        .case("an internal topic", |r| r.topic_data[0].name = s("__consumer_offsets"))
        .case("!a partition twice", |r| _ = twice(&mut r.topic_data[0].partition_data))
        .case("~no bytes", |r| r.topic_data[0].partition_data[0].records = Some(Vec::new().into()))
        .case("~two batches", |r| r.topic_data[0].partition_data[0].records = Some(batch(&[old()]).repeat(2).into()))
        .case("~a base offset", |r| patch(r, 7, &[5]))
        .case("~an unknown codec", |r| patch(r, 22, &[7]))
        .case("!the time of the broker", |r| patch(r, 22, &[8]))
        .case("~a wrong last offset", |r| patch(r, 26, &[5]))
        .case("~a control record", |r| put(r, &[Record { control: true, ..old() }]))
        .case("a time in the far future", |r| put(r, &[Record { timestamp: 9_000_000_000_000, ..old() }]))
        .case("a negative time", |r| put(r, &[Record { timestamp: -5, ..old() }]))
        .case("a record that is too large", |r| put(r, &[Record { value: Some(vec![0; 1_100_000].into()), ..old() }]))
        .case("no key for a compacted topic", |r| { r.topic_data[0].name = s("keys"); put(r, &[Record { key: None, ..old() }]) })
        .case("a producer id that was never given", |r| put(r, &of(900, 3, 5)))
        .case("a gap in the sequence", |r| put(r, &of(900, 3, 9)))
        .case("an older epoch", |r| put(r, &of(900, 2, 6)))
        .case("a new epoch that does not begin at 0", |r| put(r, &of(900, 4, 6)))
        .case("~a producer id without a sequence", |r| put(r, &of(901, 0, -1)))
        .case("~a transaction without its id", |r| put(r, &[Record { transactional: true, ..of(902, 0, 0)[0].clone() }]))
        .case("a transactional id without a transaction", |r| r.transactional_id = Some(s("nope")))
        .at(13).case("~an unknown id", |r| r.topic_data[0].topic_id = NO_TOPIC);
}
