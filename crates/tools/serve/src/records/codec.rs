//! Decompresses the records of a batch, up to a size limit.

use partitura_engine::log::Codec;
use std::borrow::Cow;
use std::io::Read;

/// The magic bytes of snappy-java's own framing. Two version numbers follow. Other clients send one raw snappy block.
const XERIAL_MAGIC: &[u8] = b"\x82SNAPPY\0";

/// Why the records of a batch cannot be decompressed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum UnpackError {
    Damaged,
    TooLarge,
}

/// Decompresses the records of a batch. Fails if the data is corrupt or the result would exceed `max_bytes`.
pub(super) fn unpack(codec: Codec, packed: &[u8], max_bytes: usize) -> Result<Cow<'_, [u8]>, UnpackError> {
    let mut plain = Vec::new();
    match codec {
        Codec::None if packed.len() > max_bytes => return Err(UnpackError::TooLarge),
        Codec::None => return Ok(Cow::Borrowed(packed)),
        Codec::Gzip => read(flate2::bufread::MultiGzDecoder::new(packed), max_bytes, &mut plain)?,
        Codec::Lz4 => read(lz4_flex::frame::FrameDecoder::new(packed), max_bytes, &mut plain)?,
        Codec::Zstd => {
            // The decoder reads one frame, but the data may have several.
            let mut frames = packed;
            while !frames.is_empty() {
                let frame = ruzstd::decoding::StreamingDecoder::new(&mut frames).map_err(|_| UnpackError::Damaged)?;
                read(frame, max_bytes, &mut plain)?;
            }
        }
        // snappy-java writes its magic bytes, two 4-byte versions, and then blocks that each begin with their length.
        // Other clients send one raw block.
        Codec::Snappy => match packed.strip_prefix(XERIAL_MAGIC).and_then(|rest| rest.get(8..)) {
            None => snappy_block(packed, max_bytes, &mut plain)?,
            Some(mut blocks) => {
                while let Some((length, rest)) = blocks.split_first_chunk() {
                    let block = rest.split_at_checked(u32::from_be_bytes(*length) as usize);
                    let (block, later) = block.ok_or(UnpackError::Damaged)?;
                    snappy_block(block, max_bytes, &mut plain)?;
                    blocks = later;
                }
            }
        },
    }
    Ok(Cow::Owned(plain))
}

fn read(decoder: impl Read, max_bytes: usize, plain: &mut Vec<u8>) -> Result<(), UnpackError> {
    let capacity = max_bytes - plain.len();
    match decoder.take(capacity as u64 + 1).read_to_end(plain) {
        Ok(bytes) if bytes > capacity => Err(UnpackError::TooLarge),
        Ok(_) => Ok(()),
        Err(_) => Err(UnpackError::Damaged),
    }
}

fn snappy_block(block: &[u8], max_bytes: usize, plain: &mut Vec<u8>) -> Result<(), UnpackError> {
    let start = plain.len();
    let length = snap::raw::decompress_len(block).map_err(|_| UnpackError::Damaged)?;
    if length > max_bytes - start {
        return Err(UnpackError::TooLarge);
    }
    plain.resize(start + length, 0);
    let unpacked = snap::raw::Decoder::new().decompress(block, &mut plain[start..]);
    unpacked.map(|_| ()).map_err(|_| UnpackError::Damaged)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::Write;

    fn packed(plain: &[u8]) -> Vec<(Codec, Vec<u8>)> {
        let mut gzip = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
        gzip.write_all(plain).unwrap();
        let mut lz4 = lz4_flex::frame::FrameEncoder::new(Vec::new());
        lz4.write_all(plain).unwrap();
        let snappy = |plain| snap::raw::Encoder::new().compress_vec(plain).unwrap();
        let zstd = |plain| ruzstd::encoding::compress_to_vec(plain, ruzstd::encoding::CompressionLevel::Fastest);
        let mut xerial = [XERIAL_MAGIC, &[0, 0, 0, 1, 0, 0, 0, 1]].concat();
        for block in plain.chunks(400).map(snappy) {
            xerial.extend((block.len() as u32).to_be_bytes());
            xerial.extend(block);
        }
        vec![
            (Codec::None, plain.to_vec()),
            (Codec::Gzip, gzip.finish().unwrap()),
            (Codec::Lz4, lz4.finish().unwrap()),
            (Codec::Snappy, snappy(plain)),
            (Codec::Snappy, xerial),
            (Codec::Zstd, plain.chunks(400).flat_map(zstd).collect()),
        ]
    }

    #[test]
    fn each_codec_unpacks_up_to_the_limit() {
        let plain = b"ten bytes ".repeat(100);
        for (codec, packed) in packed(&plain) {
            assert_eq!(unpack(codec, &packed, 1_000).as_deref(), Ok(&plain[..]), "{codec:?}");
            assert_eq!(unpack(codec, &packed, 999), Err(UnpackError::TooLarge), "{codec:?}");
        }
    }

    #[test]
    fn plain_text_is_damaged_for_each_codec() {
        for codec in &Codec::ALL[1..] {
            assert_eq!(
                unpack(*codec, b"these are no packed bytes", 1_000),
                Err(UnpackError::Damaged)
            );
        }
    }
}
