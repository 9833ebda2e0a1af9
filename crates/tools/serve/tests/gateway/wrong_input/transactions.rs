//! Producer ids and transactions.

use super::records::old;
use super::{Probe, s, twice};
use crate::client::{batch, produce, topic};
use crate::samples::with;
use kafka_protocol::messages as m;
use kafka_protocol::protocol::StrBytes;
use kafka_protocol::records::Record;

#[rustfmt::skip] // One case in each line.
pub(super) fn play(probe: &mut Probe) {
    let x = m::TransactionalId(StrBytes::from("x"));
    let init = with!(m::InitProducerIdRequest { transactional_id: x.clone(), transaction_timeout_ms: 600_000 });
    probe.given(5, &init);
    probe.given(5, &init);
    let given = probe.given(5, &init);
    let id = given.producer_id;
    let epoch = given.producer_epoch;

    probe.vary(5, init)
        .case("an empty id", |r| r.transactional_id = Some(s("")))
        .case("no timeout", |r| r.transaction_timeout_ms = 0)
        .case("a long timeout", |r| r.transaction_timeout_ms = i32::MAX)
        .case("a producer id without an epoch", |r| (r.transactional_id, r.producer_id) = (Some(s("y")), id))
        .case("an epoch without a producer id", |r| (r.transactional_id, r.producer_epoch) = (None, 0))
        .case("another producer id", |r| (r.producer_id, r.producer_epoch) = (900.into(), epoch))
        .case("a future epoch", |r| (r.producer_id, r.producer_epoch) = (id, 9))
        .case("a producer id for a new id", |r| (r.transactional_id, r.producer_id, r.producer_epoch) = (Some(s("z")), 900.into(), 9))
        .at(3).case("a future epoch", |r| (r.producer_id, r.producer_epoch) = (id, 9));

    let end = with!(m::EndTxnRequest { transactional_id: x.clone(), producer_id: id, producer_epoch: epoch, committed: true });
    probe.vary(4, end.clone())
        .case("an empty id", |r| r.transactional_id = s(""))
        .case("an unknown id", |r| r.transactional_id = s("nope"))
        .case("another producer id", |r| r.producer_id = 900.into())
        .case("a future epoch", |r| r.producer_epoch = 9)
        .case("a commit of nothing", |_| ())
        .case("an abort of nothing", |r| r.committed = false)
        .at(5).case("a commit of nothing", |_| ())
        .at(1).case("a negative epoch", |r| r.producer_epoch = -1);

    let write = |id: i64, epoch| batch(&[Record { transactional: true, producer_id: id, producer_epoch: epoch, sequence: 0, ..old() }]);
    probe.vary(11, produce(-1, write(id.0, epoch)).with_transactional_id(Some(x.clone())))
        .case("a partition that was not added", |_| ())
        .case("an unknown transactional id", |r| r.transactional_id = Some(s("nope")))
        .case("a future epoch of a transaction", |r| r.topic_data[0].partition_data[0].records = Some(write(id.0, 9)))
        .at(9).case("a partition that was not added", |_| ());

    let commit = with!(m::TxnOffsetCommitRequest { transactional_id: x.clone(), group_id: StrBytes::from("idle"), producer_id: id, producer_epoch: epoch, topics: [with!(m::txn_offset_commit_request::TxnOffsetCommitRequestTopic { name: topic(), partitions: [Default::default()] })] });
    probe.vary(4, commit.clone())
        .case("a group that was not added", |_| ())
        .at(3).case("a group that was not added", |_| ());

    probe.vary(3, with!(m::AddPartitionsToTxnRequest { v3_and_below_transactional_id: x.clone(), v3_and_below_producer_id: id, v3_and_below_producer_epoch: epoch, v3_and_below_topics: [with!(m::add_partitions_to_txn_request::AddPartitionsToTxnTopic { name: topic(), partitions: [0] })] }))
        .case("an empty id", |r| r.v3_and_below_transactional_id = s(""))
        .case("an unknown id", |r| r.v3_and_below_transactional_id = s("nope"))
        .case("an older epoch", |r| r.v3_and_below_producer_epoch -= 1)
        .case("an unknown partition, and a known one", |r| r.v3_and_below_topics[0].partitions.push(9))
        .case("an internal topic", |r| r.v3_and_below_topics[0].name = s("__transaction_state"))
        .case("a partition twice", |r| _ = twice(&mut r.v3_and_below_topics[0].partitions));

    probe.vary(4, with!(m::AddOffsetsToTxnRequest { transactional_id: x, producer_id: id, producer_epoch: epoch, group_id: StrBytes::from("idle") }))
        .case("an empty id", |r| r.transactional_id = s(""))
        .case("another producer id", |r| r.producer_id = (-1).into())
        .case("a future epoch", |r| r.producer_epoch = 9)
        .case("an empty group id", |r| r.group_id = s(""));

    probe.vary(4, commit)
        .case("an empty group id", |r| r.group_id = s(""))
        .case("an empty transactional id", |r| r.transactional_id = s(""))
        .case("another producer id", |r| r.producer_id = 900.into())
        .case("a future epoch", |r| r.producer_epoch = 9)
        .case("an unknown topic", |r| r.topics[0].name = s("nope"))
        .case("a generation in an unknown group", |r| (r.group_id, r.generation_id_or_member_epoch) = (s("nope"), 1))
        .case("an unknown member", |r| (r.group_id, r.member_id, r.generation_id_or_member_epoch) = (s("g"), s("nope"), 1))
        .case("a future epoch of a member", |r| (r.group_id, r.member_id, r.generation_id_or_member_epoch) = (s("h"), s("m"), 9))
        .case("no member of a group with members", |r| r.group_id = s("g"));

    probe.given(4, &end);
    probe.vary(4, end)
        .case("a commit again", |_| ())
        .case("an abort after the commit", |r| r.committed = false);
}
