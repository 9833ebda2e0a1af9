//! Operations on stored JSON that do not depend on its type.

use serde_json::{Map, Value};

/// Merges two values that were both derived from `base`. `None` is a missing value. Where both have changed the same
/// part, `ours` wins, and `has_conflict` is set.
pub(crate) fn merge(
    base: Option<&Value>,
    ours: Option<&Value>,
    theirs: Option<&Value>,
    has_conflict: &mut bool,
) -> Option<Value> {
    if ours == base {
        return theirs.cloned();
    }
    if theirs == base || theirs == ours {
        return ours.cloned();
    }
    let (Some(Value::Object(ours)), Some(Value::Object(theirs))) = (ours, theirs) else {
        *has_conflict = true;
        return ours.cloned();
    };
    let mut merged = Map::new();
    for key in ours.keys().chain(theirs.keys().filter(|key| !ours.contains_key(*key))) {
        let base = base.and_then(|base| base.get(key));
        if let Some(value) = merge(base, ours.get(key), theirs.get(key), has_conflict) {
            merged.insert(key.clone(), value);
        }
    }
    Some(merged.into())
}

/// Returns `value` without the members that keep it from fitting its type. `None` if nothing of it fits.
pub(crate) fn readable_part(value: &Value, fits: &dyn Fn(&Value) -> bool) -> Option<Value> {
    if fits(value) {
        return Some(value.clone());
    }
    let part = match value {
        Value::Object(members) => {
            let mut kept = Map::new();
            for (key, member) in members {
                if let Some(part) = readable_part(member, &|part| fits(&object(key, part.clone()))) {
                    kept.insert(key.clone(), part);
                }
            }
            Value::Object(kept)
        }
        Value::Array(items) => {
            let readable = |item| readable_part(item, &|part| fits(&Value::Array(vec![part.clone()])));
            Value::Array(items.iter().filter_map(readable).collect())
        }
        _ => return None,
    };
    fits(&part).then_some(part)
}

/// Returns an object with one member.
pub(crate) fn object(key: &str, value: Value) -> Value {
    let mut members = Map::new();
    members.insert(key.to_owned(), value);
    members.into()
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;
    use std::collections::BTreeMap;

    fn merged([base, ours, theirs]: [Value; 3]) -> (Value, bool) {
        let mut has_conflict = false;
        let value = merge(Some(&base), Some(&ours), Some(&theirs), &mut has_conflict);
        (value.unwrap(), has_conflict)
    }

    #[test]
    fn the_additions_changes_and_removals_of_both_sides_count() {
        let base = json!({ "a": { "x": 1, "y": 1 }, "b": 1, "c": 1 });
        let ours = json!({ "a": { "x": 2, "y": 1 }, "c": 1, "d": 1 });
        let theirs = json!({ "a": { "x": 1, "y": 3 }, "b": 1, "e": 1 });
        let both = json!({ "a": { "x": 2, "y": 3 }, "d": 1, "e": 1 });
        assert_eq!(merged([base, ours, theirs]), (both, false));
    }

    #[test]
    fn our_change_wins_a_conflict() {
        let sides = [json!({ "a": 1 }), json!({ "a": 2 }), json!({ "a": 3, "b": 1 })];
        assert_eq!(merged(sides), (json!({ "a": 2, "b": 1 }), true));
    }

    #[test]
    fn only_the_damaged_members_are_left_out() {
        let fits = |value: &Value| serde_json::from_value::<BTreeMap<String, Vec<u8>>>(value.clone()).is_ok();
        let damaged = json!({ "a": [1, "x", 3], "b": 7, "c": [] });
        assert_eq!(readable_part(&damaged, &fits), Some(json!({ "a": [1, 3], "c": [] })));
        assert_eq!(readable_part(&json!("text"), &fits), None);
    }
}
