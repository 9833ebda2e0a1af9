//! Resolves `${NAME:default}` and similar placeholders. One that cannot be resolved and has no default is left in
//! place, so its value is unknown.

use super::pair::Pair;
use crate::cluster::ValueOrigin;

/// The maximum number of substitutions in one value, because keys can refer to each other in a cycle.
const MAX_STEPS: usize = 16;
/// The length in bytes above which a value is no longer expanded. No value that is kept is that long.
const LONGEST_VALUE: usize = 2_000;

/// Replaces the placeholders of Spring, Micronaut and Quarkus. `find` gives the value of another key.
pub(super) fn resolve<'a>(pair: &Pair, find: impl Fn(&str) -> Option<&'a str>) -> Pair {
    let mut pair = pair.clone();
    for _ in 0..MAX_STEPS {
        let Some((start, end)) = first_placeholder(&pair.value).filter(|_| pair.value.len() <= LONGEST_VALUE) else {
            break;
        };
        let inner = &pair.value[start + 2..end];
        let (name, default) = inner
            .split_once(':')
            .map_or((inner, None), |(name, default)| (name, Some(default)));
        let replacement = match (find(name), default) {
            (Some(value), _) => value,
            (None, Some(default)) => {
                pair.origin = ValueOrigin::Placeholder;
                default.trim_matches('`')
            }
            (None, None) => break,
        };
        pair.value = format!("{}{replacement}{}", &pair.value[..start], &pair.value[end + 1..]);
    }
    pair
}

/// Replaces `${NAME:-default}` and `${NAME-default}` of compose and the shell.
pub(super) fn interpolate(pair: &Pair) -> Pair {
    let mut pair = pair.clone();
    let mut done = String::new();
    for _ in 0..MAX_STEPS * 16 {
        let Some((start, end)) = first_placeholder(&pair.value) else {
            break;
        };
        let after_name = pair.value[start + 2..end].trim_start_matches(|c: char| c.is_ascii_alphanumeric() || c == '_');
        match after_name.strip_prefix(":-").or(after_name.strip_prefix('-')) {
            Some(default) => {
                done += &pair.value[..start];
                pair.value = format!("{default}{}", &pair.value[end + 1..]);
                pair.origin = ValueOrigin::Placeholder;
            }
            None => done.extend(pair.value.drain(..=end)),
        }
    }
    pair.value.insert_str(0, &done);
    pair
}

/// Replaces placeholders such as `${NAME:-default}` in a text that is no setting.
pub(super) fn interpolate_text(text: &str) -> String {
    interpolate(&Pair::new("", text, 0)).value
}

/// Returns the byte offsets of the first `${` and of its matching `}`.
fn first_placeholder(text: &str) -> Option<(usize, usize)> {
    let start = text.find("${")?;
    let mut depth = 0;
    let length = text[start + 1..].find(|letter| {
        depth += i32::from(letter == '{') - i32::from(letter == '}');
        depth == 0
    })?;
    Some((start, start + 1 + length))
}

/// Applies [`interpolate`] if `pair` is an environment variable. Returns any other pair unchanged.
pub(super) fn interpolate_if_variable(pair: &Pair) -> Pair {
    if super::key_path::is_variable(&pair.key) {
        interpolate(pair)
    } else {
        pair.clone()
    }
}
