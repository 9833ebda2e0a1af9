//! Version 2 of ShareFetch and ShareAcknowledge (KIP-1206, KIP-1222), which the crate `kafka-protocol` lacks. It is
//! version 1 with a few more bytes at known positions. A client needs it to renew a lock, and for `share.acquire.mode`.

use super::{Context, TranslatedRequest};
use bytes::{BufMut, Bytes};
use integer_encoding::VarInt;
use kafka_protocol::messages::ApiKey;
use partitura_engine::wire::{AcquireMode, ExternalRequest};

/// The byte position at which the lock timeout goes into a ShareAcknowledge response frame. It follows `ErrorMessage`,
/// which is always null.
const BEFORE_LOCK_TIMEOUT: usize = 16;

/// Translates the body of a version 2 request: removes the new fields, and passes the rest to `as_version_1`.
pub(super) fn translate(
    key: ApiKey,
    body: &[u8],
    cx: &mut Context,
    as_version_1: impl FnOnce(Bytes, &mut Context) -> Option<Result<TranslatedRequest, String>>,
) -> Option<Result<TranslatedRequest, String>> {
    // After two strings and some integers, a fetch has `ShareAcquireMode`, and both APIs have `IsRenewAck`. That flag
    // is redundant: such a request has renew acknowledgements and requests no records.
    let is_fetch = key == ApiKey::ShareFetch;
    let (numbers, added) = if is_fetch { (24, 2) } else { (4, 1) };
    let rest = after_text(body).and_then(after_text);
    let Some((added, rest)) = rest.and_then(|rest| rest.get(numbers..)?.split_at_checked(added)) else {
        return Some(Err("it ends too early".to_owned()));
    };
    cx.version = 1;
    let before = &body[..body.len() - rest.len() - added.len()];
    Some(as_version_1([before, rest].concat().into(), cx)?.map(|mut call| {
        let mut lock_us = 0;
        if let [ExternalRequest::ShareFetch(fetch)] = &mut call.requests[..] {
            lock_us = cx.world.share_group_config(&fetch.group).record_lock_duration_us;
            if is_fetch && added[0] == 1 {
                fetch.acquire_mode = AcquireMode::RecordLimit;
            }
        }
        if !is_fetch {
            let answer = call.answer;
            call.answer = Box::new(move |responses, cx| Ok(with_lock_timeout(&answer(responses, cx)?, lock_us)));
        }
        call
    }))
}

/// Skips a nullable compact string, and returns the bytes after it. `None` if the input is too short.
fn after_text(bytes: &[u8]) -> Option<&[u8]> {
    let (length, own) = u32::decode_var(bytes)?;
    bytes.get(own..)?.get(length.saturating_sub(1) as usize..)
}

fn with_lock_timeout(frame: &[u8], lock_us: u64) -> Bytes {
    let mut longer = Vec::new();
    // The size prefix does not count its own 4 bytes, so after adding 4 bytes it equals the old frame length.
    longer.put_u32(frame.len() as u32);
    longer.put_slice(&frame[4..BEFORE_LOCK_TIMEOUT]);
    longer.put_u32((lock_us / 1_000) as u32);
    longer.put_slice(&frame[BEFORE_LOCK_TIMEOUT..]);
    longer.into()
}
