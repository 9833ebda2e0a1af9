//! The space that compression saves and the CPU time that it costs. The simulation has no bytes to compress, so both
//! come from measurements.

use super::size::RECORD_BATCH_OVERHEAD;
use partitura_format::table;
use serde::{Deserialize, Serialize};

table! {
    /// `compression.type` of a producer, each codec at its default level.
    #[derive(Default, Serialize, Deserialize)]
    pub enum Codec {
        /// No compression.
        #[default]
        None = "none",
        /// gzip: compresses well, but is slow.
        Gzip = "gzip",
        /// Snappy: fast, but compresses less than gzip.
        Snappy = "snappy",
        /// LZ4: fast, but compresses less than gzip.
        Lz4 = "lz4",
        /// Zstandard: compresses as well as gzip, and is faster.
        Zstd = "zstd",
    }
}

table! {
    /// What the values of records look like, which decides how well they compress.
    #[derive(Default)]
    pub enum Content {
        /// Small JSON events of about 105 bytes.
        #[default]
        Event = "event",
        /// JSON orders of about 960 bytes.
        Order = "order",
        /// Lines of an access log.
        Log = "log",
        /// Random bytes, like encrypted or compressed data.
        Random = "random",
        /// One letter, repeated.
        Repeated = "repeated",
    }
}

impl Content {
    /// The measured sizes in bytes of batches with this content, built by the Java client 4.4.0. Each inner array is
    /// one batch, from small to large, with its size under each [`Codec`]: none, gzip, snappy, lz4 and zstd.
    #[rustfmt::skip]
    fn measured(self) -> &'static [[u32; 5]] {
        match self {
            Self::Event => &[
                [182, 183, 201, 197, 189], [304, 228, 257, 247, 226],
                [673, 340, 407, 399, 339], [1_283, 468, 622, 612, 462],
                [6_208, 1_461, 2_243, 2_201, 1_294], [12_435, 2_706, 4_264, 4_188, 2_357],
                [62_485, 12_713, 21_056, 19_912, 11_583], [125_051, 25_191, 42_110, 39_809, 23_875],
            ],
            Self::Order => &[
                [1_034, 503, 687, 671, 519], [2_014, 779, 1_108, 1_111, 787],
                [4_945, 1_558, 2_294, 2_391, 1_551], [9_843, 2_801, 4_269, 4_479, 2_746],
                [48_921, 12_067, 20_049, 20_548, 12_084], [97_823, 23_398, 39_694, 41_115, 23_683],
                [489_294, 113_781, 198_178, 204_419, 117_313], [978_904, 226_821, 395_997, 407_983, 235_276],
            ],
            Self::Log => &[
                [201, 215, 225, 216, 213], [333, 255, 275, 271, 250],
                [735, 360, 417, 416, 365], [1_402, 487, 620, 624, 502],
                [6_777, 1_420, 2_068, 2_107, 1_412], [13_546, 2_606, 3_901, 3_986, 2_645],
                [68_125, 11_721, 18_861, 18_838, 12_440], [136_517, 23_131, 37_477, 37_473, 25_046],
            ],
            Self::Random => &[
                [279, 302, 303, 294, 291], [497, 520, 519, 512, 509],
                [1_151, 1_174, 1_174, 1_157, 1_163], [2_241, 2_259, 2_264, 2_231, 2_209],
                [10_961, 10_705, 10_991, 10_819, 10_572], [21_933, 21_354, 21_958, 21_587, 21_110],
                [109_933, 106_337, 109_987, 107_861, 105_599], [219_933, 212_544, 219_898, 215_671, 211_148],
            ],
            Self::Repeated => &[
                [571, 96, 120, 97, 91], [5_161, 156, 356, 155, 125],
                [51_097, 616, 2_723, 700, 322], [510_997, 4_750, 26_430, 6_333, 2_219],
            ],
        }
    }
}

impl Codec {
    /// Returns the compressed size of a batch whose uncompressed size is `plain_bytes`. Interpolates linearly between
    /// the measured batches, and extrapolates from the last two beyond the largest.
    pub fn batch_bytes(self, content: Content, plain_bytes: u32) -> u32 {
        if self == Self::None {
            return plain_bytes;
        }
        // Each row has the size of one batch with each codec. Column 0 is the uncompressed size.
        let rows = content.measured();
        let next = rows.partition_point(|row| row[0] < plain_bytes).min(rows.len() - 1);
        // Below the smallest measured batch, the line starts at an empty batch, whose header is never compressed.
        let empty = [RECORD_BATCH_OVERHEAD; 5];
        let previous = if next == 0 { &empty } else { &rows[next - 1] };

        let sizes = |row: &[u32; 5]| (u64::from(row[0]), u64::from(row[self as usize]));
        let (from_plain, from_compressed) = sizes(previous);
        let (to_plain, to_compressed) = sizes(&rows[next]);
        let more_plain = u64::from(plain_bytes).saturating_sub(from_plain);
        let more = more_plain * (to_compressed - from_compressed) / (to_plain - from_plain);
        u32::try_from(from_compressed + more).unwrap_or(u32::MAX)
    }

    /// Like [`Codec::batch_bytes`], but also considers the number of records. With a repeated letter as content, the
    /// compressed size is mostly overhead per record, so longer values add far less than further records would.
    pub(super) fn bytes_of_records(self, content: Content, plain_bytes: u32, records: usize) -> u32 {
        /// The size of a measured record with a repeated letter.
        const RECORD_BYTES: u64 = 512;
        /// The bytes that two million further repeated letters in one value add to a batch, for each [`Codec`].
        /// Measured with the Java client 4.4.0.
        const LONG_VALUE: [u64; 5] = [2_000_000, 1_952, 94_282, 8_265, 73];
        if content != Content::Repeated {
            return self.batch_bytes(content, plain_bytes);
        }
        let measured = u64::from(RECORD_BATCH_OVERHEAD) + records as u64 * RECORD_BYTES;
        let beyond = u64::from(plain_bytes).saturating_sub(measured);
        self.batch_bytes(content, plain_bytes - beyond as u32)
            + (beyond * LONG_VALUE[self as usize] / LONG_VALUE[0]) as u32
    }

    /// The CPU time of compression in nanoseconds, as (per batch, per byte). Measured with the Java client 4.4.0 on one
    /// core, for batches of 1 and of 132 small JSON events, and rounded.
    pub(crate) fn cost_ns(self) -> (u64, u64) {
        match self {
            Self::None => (0, 0),
            Self::Gzip => (11_000, 11),
            Self::Snappy => (2_000, 4),
            Self::Lz4 => (9_000, 1),
            Self::Zstd => (30_000, 3),
        }
    }
}

/// A producer's estimate of its compression ratio (`CompressionRatioEstimator`). The estimate starts at no compression
/// and improves slowly, so the first batches are far smaller than `batch.size`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CompressionEstimate {
    permille: u32,
}

impl Default for CompressionEstimate {
    fn default() -> Self {
        Self { permille: 1_000 }
    }
}

impl CompressionEstimate {
    /// How many uncompressed bytes are expected to fit into `bytes`. Kafka keeps a reserve of 5 %
    /// (`MemoryRecordsBuilder.estimatedBytesWritten`).
    pub(super) fn plain_bytes_in(self, bytes: u32) -> u32 {
        u32::try_from(u64::from(bytes) * 100_000 / (u64::from(self.permille) * 105)).unwrap_or(u32::MAX)
    }

    /// Updates the estimated ratio from a finished batch: down by at most 0.5 % if the batch is smaller than expected,
    /// and up by at least 5 % if it is larger.
    pub fn update(&mut self, plain_bytes: u32, compressed_bytes: u32) {
        let records = |bytes: u32| u64::from(bytes.saturating_sub(RECORD_BATCH_OVERHEAD)).max(1);
        let seen = (records(compressed_bytes) * 1_000 / records(plain_bytes)).clamp(1, 10_000) as u32;
        self.permille = if seen > self.permille {
            seen.max(self.permille + 50)
        } else {
            seen.max(self.permille.saturating_sub(5))
        };
    }
}
