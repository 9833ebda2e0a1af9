//! `grep`, `head`, `tail`, `sort` and `wc`, for standard input or files.

use crate::call::Call;
use crate::hash_order::sorted;
use crate::thrown::{Outcome, Stop};
use regex_lite::Regex;

/// The text of these files, or else standard input.
pub(super) fn text(call: &Call, files: &[&String]) -> Outcome<String> {
    if files.is_empty() {
        return Ok(call.input.unwrap_or_default().to_owned());
    }
    let read = |name: &&String| {
        call.read(name).map_err(|_| {
            call.err(&format!("{}: {name}: No such file or directory", call.words[0]));
            Stop::Exit(1)
        })
    };
    files.iter().map(read).collect()
}

pub(super) fn filter(call: &mut Call) -> Outcome {
    let (flags, mut rest): (Vec<&String>, Vec<&String>) =
        call.words[1..].iter().partition(|word| word.starts_with('-'));
    let flags: String = flags.iter().map(|flag| &flag[1..]).collect();
    let name = call.words[0].as_str();
    let known = match name {
        "grep" => "ivcE",
        "wc" => "l",
        "sort" => "u",
        _ => "n0123456789",
    };
    if let Some(flag) = flags.chars().find(|flag| !known.contains(*flag)) {
        return Err(Stop::Ours(format!(
            "This {name} has no -{flag}. Type help to see what it has."
        )));
    }
    let first = ((name == "grep" || flags == "n") && !rest.is_empty()).then(|| rest.remove(0).as_str());
    let text = text(call, &rest)?;
    let mut lines: Vec<&str> = text.lines().collect();
    let count = first
        .unwrap_or(flags.trim_start_matches('n'))
        .parse()
        .unwrap_or(10)
        .min(lines.len());
    match name {
        "grep" => {
            let pattern = first.unwrap_or_default().replace("\\|", "|");
            let regex = Regex::new(&format!("{}{pattern}", if flags.contains('i') { "(?i)" } else { "" }));
            let regex = regex.map_err(|error| Stop::Ours(format!("grep cannot read the pattern: {error}.")))?;
            lines.retain(|line| regex.is_match(line) != flags.contains('v'));
        }
        "head" => lines.truncate(count),
        "tail" => _ = lines.drain(..lines.len() - count),
        "sort" if flags.contains('u') => lines = sorted(lines),
        "sort" => lines.sort(),
        _ => {}
    }
    if name == "wc" || flags.contains('c') {
        call.out(&lines.len().to_string());
    } else {
        lines.iter().for_each(|line| call.out(line));
    }
    if name == "grep" && lines.is_empty() {
        Err(Stop::Exit(1))
    } else {
        Ok(())
    }
}
