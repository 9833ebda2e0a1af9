//! Reads the fields of the layout from a row of JSON, without parsing the rest.

use super::bad::BadKind;
use super::row::{RawKey, RowFields};
use crate::detect::is_key;
use crate::layout::{Field, Layout};
use serde::de::{DeserializeSeed, Deserializer as _, Error as _, IgnoredAny, MapAccess, Visitor};
use serde_json::Deserializer;
use serde_json::value::RawValue;
use std::borrow::Cow;
use std::fmt;

/// The largest depth of a path.
const MAX_DEPTH: usize = 16;

/// The number of fields in a layout: key, weight, timestamp, partition, value and topic.
const FIELDS: usize = 6;

/// The raw JSON of the fields in that order, each if it was found.
type RawFields<'a> = [Option<&'a str>; FIELDS];

/// Reads the fields of the layout from a row.
pub(super) fn pick<'a>(line: &'a str, layout: &Layout) -> Result<RowFields<'a>, BadKind> {
    let fields = [
        Some(&layout.key),
        layout.weight.as_ref(),
        layout.timestamp.as_ref(),
        layout.partition.as_ref(),
        layout.value.as_ref(),
        layout.topic.as_ref(),
    ];
    let paths = fields.map(|field| match field {
        Some(Field::Path(path)) => Some(path.as_str()),
        Some(Field::Column(_)) | None => None,
    });
    let [key, weight, timestamp, partition, value, topic] = find(line, &paths)?;
    // Each value is still raw JSON. `text` unquotes it, and fails with the given kind for an object or an array.
    let is_not_null = |written: &&str| *written != "null";
    // If the layout has a weight, each row must have one. The other fields may be missing or null.
    let weight = match (&layout.weight, weight.filter(is_not_null)) {
        (Some(_), None) => return Err(BadKind::MissingField),
        (_, weight) => weight.map(|written| text(written, BadKind::BadWeight)).transpose()?,
    };
    let timestamp = timestamp
        .filter(is_not_null)
        .map(|written| text(written, BadKind::BadTimestamp));
    Ok(RowFields {
        key: key
            .filter(is_not_null)
            .map(|key| text(key, BadKind::NotAKey).map(RawKey::Text))
            .transpose()?,
        weight,
        timestamp: timestamp.transpose()?,
        // A row still counts if its partition or topic cannot be read.
        partition: partition.and_then(|written| text(written, BadKind::NotJson).ok()),
        topic: topic
            .filter(is_not_null)
            .and_then(|written| text(written, BadKind::NotJson).ok()),
        value_bytes: value
            .filter(is_not_null)
            .map_or(0, |value| value.trim_matches('"').len() as u64),
    })
}

/// Finds the values at these paths. The line must be an object, unless the path of the key is empty.
fn find<'a>(line: &'a str, paths: &[Option<&str>; FIELDS]) -> Result<RawFields<'a>, BadKind> {
    // The first path is that of the key. If it is empty, the whole line is the key, and there are no other fields.
    if paths[0] == Some("") {
        let whole: &RawValue = serde_json::from_str(line).map_err(|_| BadKind::NotJson)?;
        return Ok([Some(whole.get()), None, None, None, None, None]);
    }
    if !line.trim_start().starts_with('{') {
        let is_json = serde_json::from_str::<IgnoredAny>(line).is_ok();
        return Err(if is_json {
            BadKind::MissingField
        } else {
            BadKind::NotJson
        });
    }
    find_in(
        line,
        Wanted {
            paths: *paths,
            depth: 0,
        },
    )
    .map_err(|_| BadKind::NotJson)
}

fn find_in<'a>(object: &'a str, wanted: Wanted<'_>) -> serde_json::Result<RawFields<'a>> {
    let mut deserializer = Deserializer::from_str(object);
    let found = deserializer.deserialize_map(wanted)?;
    deserializer.end()?;
    Ok(found)
}

/// Returns the content of a JSON string, or the JSON text of a number or boolean. Fails with `otherwise` for an object
/// or array.
fn text(written: &str, otherwise: BadKind) -> Result<Cow<'_, str>, BadKind> {
    let Some(quoted) = written.strip_prefix('"') else {
        return if written.starts_with(['{', '[']) {
            Err(otherwise)
        } else {
            Ok(Cow::Borrowed(written))
        };
    };
    if quoted.contains('\\') {
        return serde_json::from_str(written)
            .map(Cow::Owned)
            .map_err(|_| BadKind::NotJson);
    }
    Ok(Cow::Borrowed(quoted.strip_suffix('"').unwrap_or(quoted)))
}

/// The paths to find in an object, relative to that object.
#[derive(Clone, Copy)]
struct Wanted<'p> {
    paths: [Option<&'p str>; FIELDS],
    depth: usize,
}

/// The relation of an object's field to a path.
#[derive(Clone, Copy)]
enum Step<'p> {
    /// The path does not lead through this field.
    Aside,
    /// The path ends at this field.
    There,
    /// The path leads through this field. Contains the rest of the path.
    Inside(&'p str),
}

impl<'p> Step<'p> {
    fn new(name: &str, path: Option<&'p str>) -> Self {
        match path.and_then(|path| path.strip_prefix(name)) {
            Some("") => Step::There,
            Some(rest) => rest.strip_prefix('.').map_or(Step::Aside, Step::Inside),
            None => Step::Aside,
        }
    }
}

impl<'de> Visitor<'de> for Wanted<'_> {
    type Value = RawFields<'de>;

    fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut object: A) -> Result<RawFields<'de>, A::Error> {
        let mut found = [None; FIELDS];
        // Each field's name is read as one `Step` per wanted path: the path ends there, leads inside, or passes it by.
        while let Some(steps) = object.next_key_seed(Name(self.paths))? {
            if steps.iter().all(|step| matches!(step, Step::Aside)) {
                object.next_value::<IgnoredAny>()?;
                continue;
            }

            // Some paths may lead into this value, and others may end at it.
            let value = object.next_value::<&RawValue>()?.get();
            let inside = steps.map(|step| {
                if let Step::Inside(rest) = step {
                    Some(rest)
                } else {
                    None
                }
            });
            if inside.iter().any(Option::is_some) && value.starts_with('{') && self.depth < MAX_DEPTH {
                let wanted = Wanted {
                    paths: inside,
                    depth: self.depth + 1,
                };
                let found_inside = find_in(value, wanted).map_err(A::Error::custom)?;
                for (field, inside) in found.iter_mut().zip(found_inside) {
                    *field = inside.or(*field);
                }
            }
            for (field, step) in found.iter_mut().zip(steps) {
                if matches!(step, Step::There) {
                    *field = Some(value);
                }
            }
        }
        Ok(found)
    }
}

/// Matches the name of a field against the paths, without allocating the name.
struct Name<'p>([Option<&'p str>; FIELDS]);

impl<'de, 'p> DeserializeSeed<'de> for Name<'p> {
    type Value = [Step<'p>; FIELDS];

    fn deserialize<D: serde::Deserializer<'de>>(self, deserializer: D) -> Result<Self::Value, D::Error> {
        deserializer.deserialize_str(self)
    }
}

impl<'p> Visitor<'_> for Name<'p> {
    type Value = [Step<'p>; FIELDS];

    fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("a name")
    }

    fn visit_str<E>(self, name: &str) -> Result<Self::Value, E> {
        Ok(self.0.map(|path| Step::new(name, path)))
    }
}

/// Lists up to `max_fields` scalar fields of a JSON value, with their paths and texts. The text of null is `None`. A
/// bare string or number is one field with the empty path. A key is listed even if it is an object or array, so that no
/// other field is taken for it. Returns `None` if the value is an array, or is not JSON.
pub(crate) fn fields(line: &str, max_fields: usize) -> Option<Vec<(String, Option<String>)>> {
    if !line.trim_start().starts_with('{') {
        let whole: &RawValue = serde_json::from_str(line).ok()?;
        return Some(vec![(String::new(), scalar_text(whole.get())?)]);
    }
    let mut fields = Vec::new();
    let listing = Listing {
        prefix: "",
        fields: &mut fields,
        max_fields,
        depth: 0,
    };
    list_in(line, listing).ok()?;
    Some(fields)
}

/// Returns the text of a JSON value: `Some(None)` for null, and `None` for an object or array.
fn scalar_text(value: &str) -> Option<Option<String>> {
    let text = text(value, BadKind::NotAKey).ok()?;
    Some((value != "null").then(|| text.into_owned()))
}

fn list_in(object: &str, listing: Listing<'_>) -> serde_json::Result<()> {
    let mut deserializer = Deserializer::from_str(object);
    deserializer.deserialize_map(listing)?;
    deserializer.end()
}

struct Listing<'l> {
    prefix: &'l str,
    fields: &'l mut Vec<(String, Option<String>)>,
    max_fields: usize,
    depth: usize,
}

impl<'de> Visitor<'de> for Listing<'_> {
    type Value = ();

    fn expecting(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut object: A) -> Result<(), A::Error> {
        while let Some((name, value)) = object.next_entry::<String, &RawValue>()? {
            let path = if self.prefix.is_empty() {
                name
            } else {
                [self.prefix, &name].join(".")
            };
            let value = value.get();
            // A record key is listed even if it is an object or an array, so that no other field is taken for it.
            if value.starts_with(['{', '[']) && is_key(&path) && self.fields.len() < self.max_fields {
                self.fields.push((path.clone(), Some(value.to_owned())));
            }
            if value.starts_with('{') && self.depth < MAX_DEPTH {
                let listing = Listing {
                    prefix: &path,
                    fields: self.fields,
                    max_fields: self.max_fields,
                    depth: self.depth + 1,
                };
                list_in(value, listing).map_err(A::Error::custom)?;
            } else if let Some(text) = scalar_text(value)
                && self.fields.len() < self.max_fields
            {
                self.fields.push((path, text));
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn layout(key: &str) -> Layout {
        Layout {
            key: Field::Path(key.to_owned()),
            ..Layout::list()
        }
    }

    fn key(line: &str, path: &str) -> Result<Option<String>, BadKind> {
        let text = |key| match key {
            RawKey::Text(text) => text.into_owned(),
            RawKey::Bytes(_) => unreachable!("JSON is text"),
        };
        pick(line, &layout(path)).map(|picked| picked.key.map(text))
    }

    #[test]
    fn a_path_leads_into_objects_and_names_may_have_dots() {
        let some = |text: &str| Ok(Some(text.to_owned()));
        assert_eq!(key(r#"{"a":1,"user":{"x":[{}],"id":"u1"}}"#, "user.id"), some("u1"));
        assert_eq!(key(r#"{"user.id":"u2"}"#, "user.id"), some("u2"));
        assert_eq!(key(r#"{"a":{"b.c":{"d":7}}}"#, "a.b.c.d"), some("7"));
        assert_eq!(key(r#"{"users":"no","user":"yes"}"#, "user"), some("yes"));
        assert_eq!(key(r#" {"k":"a\u00e4\n\"b"} "#, "k"), some("aä\n\"b"));
        assert_eq!(key(r#"{"\u006b":true}"#, "k"), some("true"));
        assert_eq!(key("\"whole\"", ""), some("whole"));
    }

    #[test]
    fn null_and_missing_are_no_key_but_an_empty_text_is() {
        assert_eq!(key(r#"{"k":null}"#, "k"), Ok(None));
        assert_eq!(key(r#"{"j":1}"#, "k"), Ok(None));
        assert_eq!(key(r#"{"k":{}}"#, "k.j"), Ok(None));
        assert_eq!(key(r#"{"k":5}"#, "k.j"), Ok(None));
        assert_eq!(key(r#"{"k":""}"#, "k"), Ok(Some(String::new())));
    }

    #[test]
    fn each_error_has_its_own_kind() {
        assert_eq!(key(r#"{"k":{}}"#, "k"), Err(BadKind::NotAKey));
        assert_eq!(key(r#"{"k":[1]}"#, "k"), Err(BadKind::NotAKey));
        assert_eq!(key(r#"{"k":"a""#, "k"), Err(BadKind::NotJson));
        assert_eq!(key(r#"{"k":"a"} x"#, "k"), Err(BadKind::NotJson));
        assert_eq!(key(r#"{"k":"\ud800"}"#, "k"), Err(BadKind::NotJson));
        assert_eq!(key("[1]", "k"), Err(BadKind::MissingField));
        assert_eq!(key("nonsense", "k"), Err(BadKind::NotJson));
    }

    #[test]
    fn weights_may_be_numbers_or_texts() {
        let layout = Layout {
            weight: Some(Field::Path("n".to_owned())),
            ..layout("k")
        };
        let weight = |line: &'static str| pick(line, &layout).map(|picked| picked.weight.map(Cow::into_owned));
        assert_eq!(weight(r#"{"k":1,"n":2.5e3}"#), Ok(Some("2.5e3".to_owned())));
        assert_eq!(weight(r#"{"k":1,"n":"3"}"#), Ok(Some("3".to_owned())));
        assert_eq!(weight(r#"{"k":1,"n":null}"#), Err(BadKind::MissingField));
        assert_eq!(weight(r#"{"k":1}"#), Err(BadKind::MissingField));
        assert_eq!(weight(r#"{"k":1,"n":[]}"#), Err(BadKind::BadWeight));
    }

    #[test]
    fn deep_lines_and_long_paths_do_not_exhaust_the_stack() {
        let deep = r#"{"a":"#.repeat(100_000) + "1" + &"}".repeat(100_000);
        assert_eq!(key(&deep, &vec!["a"; 100_000].join(".")), Ok(None));
        assert_eq!(fields(&deep, 10), Some(vec![]));
    }

    #[test]
    fn fields_are_listed_with_their_paths() {
        let listed = fields(r#"{"a":{"b":1,"c":[1]},"d":"x"}"#, 10).unwrap();
        let pair = |path: &str, text: &str| (path.to_owned(), Some(text.to_owned()));
        assert_eq!(listed, [pair("a.b", "1"), pair("d", "x")]);
        assert_eq!(fields(r#"{"a":null}"#, 10).unwrap(), [("a".to_owned(), None)]);
        assert_eq!(fields("\"x\"", 10).unwrap(), [pair("", "x")]);
        assert_eq!(fields("[1]", 10), None);
    }
}
