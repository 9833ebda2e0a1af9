//! Delta encoding of rows of numbers, for data that is kept long and rarely read.
//!
//! A row starts with a bit mask of the fields that differ from the previous row. Each difference follows as a zigzag
//! varint, as in Kafka's record format. The mask of the first seven fields takes one byte, so fields that rarely change
//! should come last.

/// Writes or reads a sequence of rows with `N` fields each. Several sequences can be interleaved in one buffer.
pub(super) struct DeltaCodec<const N: usize> {
    previous: [u64; N],
}

impl<const N: usize> DeltaCodec<N> {
    pub(super) fn new() -> Self {
        Self { previous: [0; N] }
    }

    #[inline]
    pub(super) fn write(&mut self, row: [u64; N], bytes: &mut Vec<u8>) {
        let changed = (0..N).fold(0, |mask, index| {
            mask | u64::from(row[index] != self.previous[index]) << index
        });
        write_varint(changed, bytes);

        for (field, previous) in row.iter().zip(&self.previous) {
            let delta = field.wrapping_sub(*previous).cast_signed();
            if delta != 0 {
                write_varint(((delta << 1) ^ (delta >> 63)).cast_unsigned(), bytes);
            }
        }
        self.previous = row;
    }

    /// Reads the next row, and advances `bytes` past it.
    #[inline]
    pub(super) fn read(&mut self, bytes: &mut &[u8]) -> [u64; N] {
        let changed = read_varint(bytes);
        for (index, field) in self.previous.iter_mut().enumerate() {
            if changed & (1 << index) != 0 {
                let zigzag = read_varint(bytes);
                *field = field.wrapping_add((zigzag >> 1) ^ (zigzag & 1).wrapping_neg());
            }
        }
        self.previous
    }
}

#[inline]
fn write_varint(mut number: u64, bytes: &mut Vec<u8>) {
    while number >= 0x80 {
        bytes.push(number as u8 | 0x80);
        number >>= 7;
    }
    bytes.push(number as u8);
}

#[inline]
fn read_varint(bytes: &mut &[u8]) -> u64 {
    let mut number = 0;
    let mut shift = 0;
    while let Some(byte) = bytes.split_off_first() {
        number |= u64::from(byte & 0x7f) << shift;
        if *byte < 0x80 {
            break;
        }
        shift += 7;
    }
    number
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn rows_round_trip(rows in prop::collection::vec(prop::array::uniform9(prop_oneof![0..2_u64, any::<u64>()]), 0..6)) {
            let (mut writer, mut reader, mut bytes) = (DeltaCodec::new(), DeltaCodec::new(), Vec::new());
            rows.iter().for_each(|row| writer.write(*row, &mut bytes));
            let mut unread = bytes.as_slice();
            for row in rows {
                prop_assert_eq!(reader.read(&mut unread), row);
            }
            prop_assert!(unread.is_empty());
        }
    }
}
