//! Detects keys that a serializer with a schema registry wrote.

/// Returns the schema id of a key in the registry's wire format: a zero byte, the id in four bytes, and the key in
/// Avro, Protobuf or JSON. `None` if the bytes cannot have that format.
///
/// Other keys may begin with a zero, too, such as a whole number of eight bytes. So use this only for keys of which
/// nothing but the bytes is known. Ids begin with 1.
#[must_use]
pub fn schema_id(key: &[u8]) -> Option<u32> {
    let (id, key) = key.strip_prefix(&[0])?.split_first_chunk::<4>()?;
    let id = u32::from_be_bytes(*id);
    (id > 0 && !key.is_empty()).then_some(id)
}

/// Explains in a sentence why the schema id matters.
#[must_use]
pub fn about_schema_id(id: u32) -> String {
    format!(
        "With a schema registry, the first five bytes are a zero and the id of the schema, {id}. They are hashed, too, \
         so a new schema id moves nearly every key to another partition. With the id in a header, no key moves."
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ClientHash;

    #[test]
    fn the_schema_id_is_behind_a_zero_byte() {
        assert_eq!(schema_id(&[0, 0, 0, 0, 7, 12, b'u']), Some(7));
        assert_eq!(schema_id(&[0, 0, 1, 0, 0, 1]), Some(65_536));
        for other in [
            &b""[..],
            b"user-1",
            &[0, 0, 0, 42],
            &[0, 0, 0, 0, 7],
            &[0, 0, 0, 0, 0, 0, 0, 42],
        ] {
            assert_eq!(schema_id(other), None, "{other:?}");
        }
    }

    #[test]
    fn a_new_schema_id_moves_most_keys() {
        let at = |id, key| ClientHash::Java.partition(&[0, 0, 0, 0, id, 2, key], 12);
        let moved = (0..100).filter(|key| at(7, *key) != at(8, *key)).count();
        assert!(moved > 80, "{moved} of 100");
    }
}
