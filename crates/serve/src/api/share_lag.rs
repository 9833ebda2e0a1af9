//! Version 1 of DescribeShareGroupOffsets, which the crate `kafka-protocol` lacks. The request is that of version 0,
//! and the response adds the lag of each partition.

use super::{Context, TranslatedRequest};
use bytes::{BufMut, Bytes};
use integer_encoding::VarInt;
use kafka_protocol::messages::DescribeShareGroupOffsetsResponse;
use kafka_protocol::protocol::Decodable;

/// The length of a response frame's size prefix.
const SIZE_BYTES: usize = 4;
/// The position of the body in a response frame: after the size, the correlation id and the header's tagged fields.
const BODY_START: usize = 9;
const NULL_TEXT: u8 = 0;
const NO_TAGGED_FIELDS: u8 = 0;

/// Makes a request that was translated as version 0 answer in version 1.
pub(super) fn in_version_1(mut call: TranslatedRequest) -> TranslatedRequest {
    let answer = call.answer;
    call.answer = Box::new(move |responses, cx| with_lag(answer(responses, cx)?, cx));
    call
}

fn with_lag(mut frame: Bytes, cx: &Context) -> Result<Bytes, String> {
    let mut out = frame.split_to(BODY_START).to_vec();
    let response = DescribeShareGroupOffsetsResponse::decode(&mut frame, 0).map_err(|error| format!("{error:#}"))?;

    out.put_i32(response.throttle_time_ms);
    put_length(&mut out, response.groups.len());
    for group in &response.groups {
        put_text(&mut out, &group.group_id);
        put_length(&mut out, group.topics.len());
        for topic in &group.topics {
            put_text(&mut out, &topic.topic_name);
            out.put_slice(topic.topic_id.as_bytes());
            put_length(&mut out, topic.partitions.len());
            for partition in &topic.partitions {
                let id = cx.partition(cx.topic(&topic.topic_name), partition.partition_index);
                let lag = match cx.world.share_offsets_in(&group.group_id, id) {
                    Some(offsets) if partition.error_code == 0 => offsets.lag.cast_signed(),
                    _ => -1,
                };
                out.put_i32(partition.partition_index);
                out.put_i64(partition.start_offset);
                out.put_i32(partition.leader_epoch);
                out.put_i64(lag);
                out.put_i16(partition.error_code);
                out.extend([NULL_TEXT, NO_TAGGED_FIELDS]);
            }
            out.push(NO_TAGGED_FIELDS);
        }
        out.put_i16(group.error_code);
        out.extend([NULL_TEXT, NO_TAGGED_FIELDS]);
    }
    out.push(NO_TAGGED_FIELDS);

    let size = (out.len() - SIZE_BYTES) as u32;
    out[..SIZE_BYTES].copy_from_slice(&size.to_be_bytes());
    Ok(out.into())
}

/// Writes the length of a compact array or string, where 0 would mean null.
fn put_length(out: &mut Vec<u8>, length: usize) {
    out.extend((length + 1).encode_var_vec());
}

fn put_text(out: &mut Vec<u8>, text: &str) {
    put_length(out, text.len());
    out.put_slice(text.as_bytes());
}
