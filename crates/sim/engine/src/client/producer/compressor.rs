//! The time that a producer needs to compress its batches.

use crate::base::Micros;
use crate::log::Codec;

/// Compresses one record after the other, as `send()` does in the application's thread (`MemoryRecordsBuilder.append`).
/// So a slow codec limits the bytes per second of one producer.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Compressor {
    busy_until_ns: u64,
}

impl Compressor {
    /// Queues `bytes` for compression and returns the time at which it is done, or 0 if there is no codec. A new batch
    /// costs extra time.
    #[inline]
    pub(super) fn compress(&mut self, codec: Codec, bytes: u32, opens_batch: bool, now: Micros) -> Micros {
        if codec == Codec::None {
            return 0;
        }
        let (per_batch, per_byte) = codec.cost_ns();
        let setup = if opens_batch { per_batch } else { 0 };
        let cost = setup + u64::from(bytes) * per_byte;
        self.busy_until_ns = self.busy_until_ns.max(now.saturating_mul(1_000)).saturating_add(cost);
        self.busy_until_ns / 1_000
    }
}
