//! Serialises a [`ShortMap`] as a JSON object, for `#[serde(with = …)]`. A `BTreeMap` could do that by itself, but each
//! instantiation of it adds kilobytes to the page's download.

use partitura_engine::base::ShortMap;
use serde::de::{MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::fmt;

pub(crate) fn serialize<V: Serialize, S: Serializer>(map: &ShortMap<String, V>, to: S) -> Result<S::Ok, S::Error> {
    to.collect_map(map.iter())
}

pub(crate) fn deserialize<'de, V: Deserialize<'de>, D: Deserializer<'de>>(
    from: D,
) -> Result<ShortMap<String, V>, D::Error> {
    from.deserialize_map(Entries(ShortMap::new()))
}

struct Entries<V>(ShortMap<String, V>);

impl<'de, V: Deserialize<'de>> Visitor<'de> for Entries<V> {
    type Value = ShortMap<String, V>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(mut self, mut entries: A) -> Result<Self::Value, A::Error> {
        while let Some((key, value)) = entries.next_entry()? {
            self.0.insert(key, value);
        }
        Ok(self.0)
    }
}
