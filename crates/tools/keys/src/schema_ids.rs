//! The schemas with which the keys of a file were written.

use crate::distinct::distinct;
use crate::keys::Keys;
use crate::schema_id::schema_id;
use partitura_engine::base::KeyEncoding;

/// The number of keys to check.
const LOOKED_AT: usize = 1000;

/// Returns the ids of the schemas with which these keys were written, in ascending order; empty if there was no
/// registry.
#[must_use]
pub fn schema_ids(keys: &Keys) -> Vec<u32> {
    let looked_at = keys.ids().take(LOOKED_AT);
    // These keys are left out, because they may begin with a zero byte just as a schema id does.
    let is_number_or_uuid = |key: &u32| {
        matches!(
            keys.encoding_of(*key),
            KeyEncoding::Int | KeyEncoding::Long | KeyEncoding::Uuid
        )
    };
    let found: Option<Vec<u32>> = looked_at
        .filter(|key| !is_number_or_uuid(key))
        .map(|key| schema_id(&keys.bytes(key)))
        .collect();
    // A single key without an id shows that there was no registry.
    let ids = found.unwrap_or_default();
    let count = ids.len();
    let ids = distinct(ids);
    // A topic has few versions of a schema. If most keys have different ids, these bytes are not schema ids.
    if ids.len() > 1 && ids.len() * 2 > count {
        Vec::new()
    } else {
        ids
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Importer, KeyForm, Layout};

    fn ids(encoding: KeyEncoding, text: &str) -> Vec<u32> {
        let mut importer = Importer::new(Layout {
            key_form: KeyForm {
                encoding,
                ..KeyForm::default()
            },
            ..Layout::list()
        });
        importer.push(text.as_bytes());
        schema_ids(&importer.finish().keys)
    }

    #[test]
    fn schema_ids_are_found_in_each_encoding() {
        assert_eq!(
            ids(KeyEncoding::Hex, "000000002a0c636172742d31\n000000002a0c636172742d32\n"),
            [42]
        );
        assert_eq!(ids(KeyEncoding::Base64, "AAAAACoMY2FydC0x\n"), [42]);
        assert_eq!(ids(KeyEncoding::Text, "\0\0\0\0\u{2a}\u{c}cart-1\n"), [42]);
        let two = "000000000101\n000000000102\n000000000201\n000000000202\n";
        assert_eq!(ids(KeyEncoding::Hex, two), [1, 2]);
    }

    #[test]
    fn other_keys_have_no_schema_id() {
        assert_eq!(ids(KeyEncoding::Text, "cart-1\n"), [0; 0]);
        assert_eq!(ids(KeyEncoding::Long, "5000000000\n"), [0; 0]);
        assert_eq!(ids(KeyEncoding::Hex, "000000000000002a\n"), [0; 0]);
        assert_eq!(ids(KeyEncoding::Hex, "000000002a0c\ncart\n"), [42]);
        assert_eq!(ids(KeyEncoding::Text, ""), [0; 0]);
    }
}
