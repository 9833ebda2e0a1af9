//! The shell's `[ … ]` command: a single test of a string, a number or a file.

use super::find_file;
use crate::call::Call;
use crate::thrown::{Outcome, Stop};

/// Runs `[ … ]` or `[[ … ]]`. The status is 0 if the test holds, and 1 if it does not.
pub(super) fn test(call: &mut Call) -> Outcome {
    let words: Vec<&str> = call.words.iter().map(String::as_str).collect();
    let result = match &words[..] {
        ["[", "!", inner @ .., "]"] | ["[[", "!", inner @ .., "]]"] => holds(call, inner).map(|holds| !holds),
        // In `[[ … ]]`, the right side of a comparison is a glob pattern, which is not supported.
        ["[[", _, _, pattern, "]]"] if pattern.contains(['*', '?', '[']) => None,
        ["[", inner @ .., "]"] | ["[[", inner @ .., "]]"] => holds(call, inner),
        _ => None,
    };
    let refusal = "This [ … ] takes one test: -z, -n, -f, -e or -s; = or != between texts; or -eq, -ne, -lt, -le, -gt or \
                   -ge between whole numbers.";
    let holds = result.ok_or_else(|| Stop::Unsupported(refusal.to_owned()))?;
    Err(Stop::Exit(i32::from(!holds)))
}

/// Evaluates the words between the brackets. Returns `None` if the test is not supported, or a number is invalid.
fn holds(call: &Call, words: &[&str]) -> Option<bool> {
    Some(match *words {
        [] => false,
        [text] | ["-n", text] => !text.is_empty(),
        ["-z", text] => text.is_empty(),
        ["-f" | "-e", name] => find_file(call.files, name).is_some(),
        ["-s", name] => find_file(call.files, name).is_some_and(|text| !text.is_empty()),
        [left, "=" | "==", right] => left == right,
        [left, "!=", right] => left != right,
        [left, operator, right] => {
            let order = left.trim().parse::<i64>().ok()?.cmp(&right.trim().parse().ok()?);
            match operator {
                "-eq" => order.is_eq(),
                "-ne" => order.is_ne(),
                "-lt" => order.is_lt(),
                "-le" => order.is_le(),
                "-gt" => order.is_gt(),
                "-ge" => order.is_ge(),
                _ => return None,
            }
        }
        _ => return None,
    })
}
