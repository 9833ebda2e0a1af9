//! The options of `kafka-producer-perf-test`, read as argparse4j reads them.

use super::TOOL;
use crate::call::Call;
use crate::options::{Options, only_item, specs};
use crate::thrown::{Outcome, Stop};

const USAGE: &str = "usage: kafka-producer-perf-test
       [-h] [--bootstrap-server BOOTSTRAP-SERVER] --topic TOPIC
       --num-records NUM-RECORDS [--payload-delimiter PAYLOAD-DELIMITER]
       --throughput THROUGHPUT
       [--producer-props PROP-NAME=PROP-VALUE [PROP-NAME=PROP-VALUE ...]]
       [--command-property PROP-NAME=PROP-VALUE [PROP-NAME=PROP-VALUE ...]]
       [--producer.config CONFIG-FILE] [--command-config CONFIG-FILE]
       [--print-metrics] [--transactional-id TRANSACTIONAL-ID]
       [--transaction-duration-ms TRANSACTION-DURATION]
       [--warmup-records WARMUP-RECORDS] [--reporting-interval INTERVAL-MS]
       [--record-key-range KEY-RANGE] [--key-distribution KEY-DISTRIBUTION]
       [--random-seed RANDOM-SEED] (--record-size RECORD-SIZE |
       --payload-file PAYLOAD-FILE | --payload-monotonic)";

const PAYLOADS: &str = "record-size payload-file payload-monotonic";
const WIDTH: usize = 75;

/// Prints the usage and an error message, and exits with status 1. The message wraps after a space or after hyphens.
pub(super) fn error<T>(call: &Call, message: &str) -> Outcome<T> {
    call.err(USAGE);
    let text = format!("{}: error: {message}\n", TOOL.name);
    let mut line = String::new();
    // Each chunk ends where a line may break: after a run of spaces or hyphens, unless a space follows.
    let may_break = |before: u8, after: u8| matches!(before, b' ' | b'-') && after != b' ' && after != before;
    for part in text.as_bytes().chunk_by(|before, after| !may_break(*before, *after)) {
        if line.len() + part.len() > WIDTH {
            call.err(std::mem::take(&mut line).trim_end());
        }
        line += &String::from_utf8_lossy(part);
    }
    call.err(line.trim_end());
    Err(Stop::Exit(1))
}

/// Reads the words of the command into `call.options`. An option can be abbreviated to any unique prefix.
pub(super) fn parse(call: &mut Call) -> Outcome {
    let mut given = Options::default();
    let mut words = call.words[1..].iter().peekable();
    while let Some(word) = words.next() {
        // No option begins with `?`, so a word without dashes is reported as unrecognised.
        let option = word.strip_prefix("--").unwrap_or("?");
        let (option, value) = option
            .split_once('=')
            .map_or((option, None), |(name, value)| (name, Some(value)));
        // `Tool::start` has handled `--version`, so it is not matched here, not even by an abbreviation.
        let known = || specs(TOOL.options).filter(|spec| spec.name != "version");
        let abbreviated = only_item(known().filter(|spec| spec.name.starts_with(option)));
        let Some(spec) = known().find(|spec| spec.name == option).or(abbreviated) else {
            return error(call, &format!("unrecognized arguments: '{word}'"));
        };

        let name = spec.name;
        // `spec.value` is the placeholder in the help. It is empty for a flag, and ends with `…` for a list.
        let is_list = spec.value.ends_with('…');
        // The payload options exclude each other.
        if let Some(other) = given
            .among(PAYLOADS)
            .first()
            .filter(|other| PAYLOADS.contains(name) && **other != name)
        {
            return error(call, &format!("argument --{name}: not allowed with argument --{other}"));
        }
        // Only the last occurrence of an option counts, even if it takes a list.
        if is_list && given.has(name) {
            call.note(&format!(
                "The tool takes only the last --{name}. Write all properties after one."
            ));
        }
        given.0.retain(|(earlier, _)| *earlier != name);

        let mut values: Vec<&str> = value.into_iter().collect();
        // A list takes all words up to the next option. Another option takes one, unless it is a flag or had `=value`.
        while (is_list || (values.is_empty() && !spec.value.is_empty()))
            && let Some(next) = words.next_if(|next| !next.starts_with("--"))
        {
            values.push(next);
        }
        match values.first() {
            Some(value) => check_type(call, name, spec.value, value)?,
            None if spec.value.is_empty() => given.0.push((name, None)),
            None => return error(call, &format!("argument --{name}: expected one argument")),
        }
        given
            .0
            .extend(values.into_iter().map(|value| (name, Some(value.to_owned()))));
    }

    if let Some(missing) = ["topic", "num-records", "throughput"]
        .into_iter()
        .find(|name| !given.has(name))
    {
        return error(call, &format!("argument --{missing} is required"));
    }
    if given.among(PAYLOADS).is_empty() {
        return error(
            call,
            "one of the arguments --record-size --payload-file --payload-monotonic is required",
        );
    }
    call.options = given;
    check_together(call)
}

/// Refuses a value that does not parse as the Java type of its option. `kind` is the placeholder in the help, such as
/// `N`, or the choices with `|` between them.
fn check_type(call: &Call, name: &str, kind: &str, value: &str) -> Outcome {
    let class = match kind {
        "RATE" if !value.parse::<f64>().is_ok_and(f64::is_finite) => "Double",
        "BYTES" | "KEYS" if value.parse::<i32>().is_err() => "Integer",
        "N" | "MS" if value.parse::<i64>().is_err() => "Long",
        _ if kind.contains('|') && !kind.split('|').any(|choice| choice == value) => {
            let choices = kind.replace('|', ",");
            return error(
                call,
                &format!("argument --{name}: invalid choice: '{value}' (choose from {{{choices}}})"),
            );
        }
        _ => return Ok(()),
    };
    error(
        call,
        &format!("argument --{name}: could not convert '{value}' to {class} (For input string: \"{value}\")"),
    )
}

/// Validates the ranges and combinations of the options (`ProducerPerformance.ConfigPostProcessor`).
fn check_together(call: &Call) -> Outcome {
    let options = &call.options;
    for name in [
        "num-records",
        "record-size",
        "reporting-interval",
        "transaction-duration-ms",
        "record-key-range",
    ] {
        if options.number(name)?.is_some_and(|number| number <= 0) {
            return error(call, &format!("--{name} should be greater than zero."));
        }
    }
    for (old, new) in [
        ("producer-props", "command-property"),
        ("producer.config", "command-config"),
    ] {
        if options.has(old) && options.has(new) {
            return error(call, &format!("--{new} and --{old} cannot be specified together."));
        }
    }
    let has_keys = options.value("key-distribution")?.is_some_and(|kind| kind != "none");
    let message = if options
        .among("bootstrap-server command-property producer-props producer.config command-config")
        .is_empty()
    {
        "At least one of --bootstrap-server, --command-property, --producer-props, --producer.config or \
        --command-config must be specified."
    } else if options.number("warmup-records")? >= options.number("num-records")? {
        // `None` is less than any number, so a missing `--warmup-records` passes.
        "The value for --warmup-records must be strictly fewer than the number of records in the test, --num-records."
    } else if has_keys && !options.has("record-key-range") {
        "--record-key-range is required when --key-distribution is 'range' or 'random'."
    } else if !has_keys && options.has("record-key-range") {
        "--key-distribution must be 'range' or 'random' when --record-key-range is specified."
    } else {
        return Ok(());
    };
    error(call, message)
}
