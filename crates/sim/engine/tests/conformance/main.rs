//! Replays recordings of real clusters, and compares the results.
//!
//! `cargo test --test conformance` plays the recordings in `recorded/`. With `PARTITURA_RECORDINGS=FOLDER` it plays every JSON
//! file below that folder instead. File names do not matter, because the content determines the kind of a recording. A word
//! after `--` selects the recordings with that word in their ids.

mod cluster;
mod connect;
mod elections;
mod file;
mod format;
mod log;
mod measured;
mod mirror;
mod nodes;
mod other_brokers;
mod program;
mod replication;
mod results;
mod security;
mod share;
mod streams;
mod transactions;

use file::{Kind, Recording};
use partitura_engine::apps::systems::{PulsarTopic, RabbitMqQueue};
use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::process::ExitCode;
use std::{env, thread};

/// The result of a recording.
#[derive(Debug, Clone, PartialEq, Eq)]
enum Played {
    /// The simulation matches the real cluster.
    Equal,
    /// The simulation differs from the real cluster. Each line describes one difference.
    Differs(Vec<String>),
    /// The recording needs a feature that is not simulated.
    Needs(String),
}

impl Played {
    fn from_differences(differences: Vec<String>) -> Self {
        if differences.is_empty() {
            Played::Equal
        } else {
            Played::Differs(differences)
        }
    }
}

fn main() -> ExitCode {
    let arguments: Vec<String> = env::args().skip(1).collect();
    if arguments.iter().any(|argument| argument == "--list") {
        return ExitCode::SUCCESS;
    }
    let wanted = arguments.iter().find(|argument| !argument.starts_with('-'));
    let own = env::var_os("PARTITURA_RECORDINGS").filter(|folder| !folder.is_empty());
    let folder = own.map_or_else(
        || PathBuf::from(concat!(env!("CARGO_MANIFEST_DIR"), "/conformance/recorded")),
        PathBuf::from,
    );
    let mut recordings = match file::read_all(&folder) {
        Ok(recordings) => recordings,
        Err(message) => {
            eprintln!("{message}");
            return ExitCode::FAILURE;
        }
    };
    if recordings.is_empty() {
        eprintln!("{} has no recordings.", folder.display());
        return ExitCode::FAILURE;
    }
    recordings.retain(|recording| wanted.is_none_or(|wanted| recording.id.contains(wanted.as_str())));
    let results = play_all(&recordings);
    assert_unknown_fields_are_named(&recordings, &results);
    if report(&recordings, &results) {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    }
}

fn play(recording: &Recording) -> Played {
    // A player names a missing feature better than the name of a field does.
    match (play_kind(recording), format::check(recording)) {
        (Played::Equal | Played::Differs(_), Err(what)) => Played::Needs(what),
        (played, _) => played,
    }
}

fn play_kind(recording: &Recording) -> Played {
    match recording.kind {
        Kind::Replication => replication::play(&recording.content),
        Kind::Share => share::play(&recording.content),
        Kind::Log => log::play(&recording.content),
        Kind::Transactions => transactions::play(&recording.content),
        Kind::Tiered | Kind::Upgrades => nodes::play(&recording.content),
        Kind::Streams => streams::play(&recording.content),
        Kind::Connect => connect::play(&recording.content),
        Kind::Mirror => mirror::play(&recording.content),
        Kind::RabbitMq => other_brokers::play::<RabbitMqQueue<_>>(&recording.content),
        Kind::Pulsar => other_brokers::play::<PulsarTopic<_>>(&recording.content),
        Kind::Security => security::play(&recording.content),
    }
}

/// Adds a field to one passing recording of each kind, and then to its last step. The player must name that field.
fn assert_unknown_fields_are_named(recordings: &[Recording], results: &[Played]) {
    let mut kinds = BTreeSet::new();
    for (recording, played) in recordings.iter().zip(results) {
        if *played != Played::Equal || !kinds.insert(recording.kind) {
            continue;
        }
        let last_step = program::items(&recording.content["steps"]).count().saturating_sub(1);
        for pointer in [String::new(), format!("/steps/{last_step}")] {
            let mut changed = recording.clone();
            let Some(object) = changed.content.pointer_mut(&pointer) else {
                continue;
            };
            object["unknown_field"] = true.into();
            let is_named = matches!(play(&changed), Played::Needs(what) if what.contains("unknown_field"));
            assert!(is_named, "{} passes over a field at \"{pointer}\"", recording.id);
        }
    }
}

/// Plays the recordings in parallel. The results are in the order of the recordings.
fn play_all(recordings: &[Recording]) -> Vec<Played> {
    let threads = thread::available_parallelism().map_or(1, usize::from);
    let mut results = vec![Played::Equal; recordings.len()];
    thread::scope(|scope| {
        let hands = (0..threads).map(|first| {
            scope.spawn(move || {
                let mine = recordings.iter().enumerate().skip(first).step_by(threads);
                mine.map(|(index, recording)| (index, play(recording)))
                    .collect::<Vec<_>>()
            })
        });
        for hand in hands.collect::<Vec<_>>() {
            for (index, played) in hand.join().expect("a recording must not end in a panic") {
                results[index] = played;
            }
        }
    });
    results
}

/// Prints a line for each kind, the differences, and a summary like that of other tests. Returns
/// whether all recordings match.
fn report(recordings: &[Recording], results: &[Played]) -> bool {
    let mut kinds: BTreeMap<Kind, (usize, usize)> = BTreeMap::new();
    let mut needs: BTreeMap<(Kind, &str), Vec<&str>> = BTreeMap::new();
    let mut failed = 0;
    for (recording, played) in recordings.iter().zip(results) {
        let (equal, all) = kinds.entry(recording.kind).or_default();
        *all += 1;
        match played {
            Played::Equal => *equal += 1,
            Played::Needs(what) => needs.entry((recording.kind, what)).or_default().push(&recording.id),
            Played::Differs(differences) => {
                failed += 1;
                println!("{} {}", recording.kind.name(), recording.id);
                for difference in differences {
                    println!("    {difference}");
                }
                println!("    To replay it: cargo test --test conformance {}", recording.id);
            }
        }
    }
    println!();
    for (kind, (equal, all)) in &kinds {
        println!("{}: {equal} of {all}", kind.name());
        for ((_, what), ids) in needs.iter().filter(|((of, _), _)| of == kind) {
            println!("    {} cannot be played without {what}: {}", ids.len(), ids.join(", "));
        }
        let of_kind = recordings.iter().filter(|recording| recording.kind == *kind);
        let not_compared: BTreeSet<&str> = of_kind.flat_map(format::not_compared).collect();
        if !not_compared.is_empty() {
            println!("    not compared: {}", Vec::from_iter(not_compared).join(", "));
        }
    }
    let passed = recordings.len() - failed - needs.values().map(Vec::len).sum::<usize>();
    let result = if failed == 0 { "ok" } else { "FAILED" };
    println!("\ntest result: {result}. {passed} passed; {failed} failed; 0 ignored; 0 measured; 0 filtered out\n");
    failed == 0
}
