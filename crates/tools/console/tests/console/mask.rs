//! Hides what is not the same in two runs of the real tools.

use crate::recording::{Printed, Recording};
use regex_lite::Regex;
use std::sync::LazyLock;

static MASKS: LazyLock<Vec<(Regex, &str)>> = LazyLock::new(|| {
    let masks = [
        (r"\[\d{4}-\d\d-\d\d [\d:,]+\]", "[date]"),
        (r"\b\d{13}\b", "time"),
        // Offsets of internal topics, also those of the metadata log.
        (r"(?m)^(__\w+:\d+):\d+$", "$1"),
        (r"(?m)^(\d+ *\t[\w-]{22}\t)\d+ *\t", "${1}offset\t"),
        (r"\b(Epoch|LeaderEpoch|HighWatermark): *\d+", "$1"),
        (r"console-consumer-\d+ *", "console-consumer "),
        // Each simulated cluster has had other producers before.
        (r"producerId: \d+", "producerId"),
        // The batches have no bytes, and the real test has measured a real machine.
        (r"crc: \d+", "crc"),
        (r"\d+(\.\d+)? (records/sec|MB/sec|ms (avg|max|\d))", "figure $2"),
        (
            r"(?m)^[\d :-]{23}, [\d :-]{23}, ([\d.]+), [\d.]+, (\d+)(, [\d.]+){5}$",
            "times, $1 MB, $2 records",
        ),
        // Member ids are random.
        (r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "uuid"),
        (r" [\w-]{22} /127", " id /127"),
    ];
    masks
        .map(|(pattern, with)| (Regex::new(pattern).expect("a pattern"), with))
        .into()
});

/// All that a tool has printed, as one text. `loosen` hides more in each stream.
pub(crate) fn masked(recording: &Recording, printed: &Printed, loosen: fn(&str) -> String) -> String {
    let mask = |text: &str| {
        let text = MASKS.iter().fold(text.to_owned(), |text, (regex, with)| {
            regex.replace_all(&text, *with).into_owned()
        });
        loosen(&text)
    };
    let mut out = mask(&printed.stdout);
    let err = mask(&printed.stderr);
    if recording.command.contains("-groups") {
        out = in_any_order_of_groups_and_members(&out, recording.command.contains("--list"));
    }
    // argparse4j fills its lines with spaces at random places.
    let err = match err.split_once("kafka-producer-perf-test:") {
        Some((usage, message)) => {
            let words = |line: &str| line.split_whitespace().collect::<Vec<_>>().join(" ") + "\n";
            usage.to_owned() + &message.lines().map(words).collect::<String>()
        }
        None => err,
    };
    let err: String = err.split_inclusive('\n').map(in_any_order_of_names).collect();
    format!(
        "status {}, help {}\n{out}\n-- standard error\n{err}",
        printed.status,
        printed.usage.is_some()
    )
}

/// Sorts a list by its lines, and a table by its client ids. The rows of one member keep their order.
fn in_any_order_of_groups_and_members(text: &str, is_list: bool) -> String {
    let mut lines: Vec<&str> = text.split('\n').collect();
    let client = |line: &str| line.split_once("/127.0.0.1").map(|(_, rest)| rest.trim().to_owned());
    for rows in lines.chunk_by_mut(|a, b| is_list || client(a).is_some() && client(b).is_some()) {
        rows.sort_by_key(|line| {
            if is_list {
                Some((*line).to_owned())
            } else {
                client(line)
            }
        });
    }
    lines.join("\n")
}

fn in_any_order_of_names(line: &str) -> String {
    let Some((start, names)) = line.split_once(" are: ").or(line.split_once("scenarios: ")) else {
        return line.to_owned();
    };
    let mut names: Vec<&str> = names
        .split([',', '[', ']', ' ', '\n'])
        .filter(|name| !name.is_empty())
        .collect();
    names.sort_unstable();
    format!("{start} {}\n", names.join(" "))
}

/// Prints both texts from the first line in which they differ.
pub(crate) fn print_difference(real: &str, ours: &str) {
    let same = real.lines().zip(ours.lines()).take_while(|(a, b)| a == b).count();
    for (name, text) in [("real", real), ("ours", ours)] {
        text.lines()
            .skip(same)
            .take(3)
            .for_each(|line| println!("  {name} | {line}|"));
    }
}
