//! Replays recordings of real clusters, and compares the results.
//!
//! `cargo test --test stories` plays the recordings in `recorded/`. With `PARTITURA_STORIES=FOLDER` it plays every JSON
//! file below that folder instead. File names do not matter, because the content determines the kind of a story. A word
//! after `--` selects the stories with that word in their ids.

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

use file::{Kind, Recorded};
use partitura_engine::apps::systems::{PulsarTopic, RabbitMqQueue};
use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::process::ExitCode;
use std::{env, thread};

/// The result of a story.
#[derive(Debug, Clone, PartialEq, Eq)]
enum Played {
    /// The simulation matches the real cluster.
    Equal,
    /// The simulation differs from the real cluster. Each line describes one difference.
    Differs(Vec<String>),
    /// The story needs a feature that is not simulated.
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
    let own = env::var_os("PARTITURA_STORIES").filter(|folder| !folder.is_empty());
    let folder = own.map_or_else(
        || PathBuf::from(concat!(env!("CARGO_MANIFEST_DIR"), "/stories/recorded")),
        PathBuf::from,
    );
    let mut stories = match file::read_all(&folder) {
        Ok(stories) => stories,
        Err(message) => {
            eprintln!("{message}");
            return ExitCode::FAILURE;
        }
    };
    if stories.is_empty() {
        eprintln!("{} has no stories.", folder.display());
        return ExitCode::FAILURE;
    }
    stories.retain(|story| wanted.is_none_or(|wanted| story.id.contains(wanted.as_str())));
    let results = play_all(&stories);
    assert_unknown_fields_are_named(&stories, &results);
    if report(&stories, &results) {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    }
}

fn play(story: &Recorded) -> Played {
    // A player names a missing feature better than the name of a field does.
    match (play_kind(story), format::check(story)) {
        (Played::Equal | Played::Differs(_), Err(what)) => Played::Needs(what),
        (played, _) => played,
    }
}

fn play_kind(story: &Recorded) -> Played {
    match story.kind {
        Kind::Replication => replication::play(&story.content),
        Kind::Share => share::play(&story.content),
        Kind::Log => log::play(&story.content),
        Kind::Transactions => transactions::play(&story.content),
        Kind::Tiered | Kind::Upgrades => nodes::play(&story.content),
        Kind::Streams => streams::play(&story.content),
        Kind::Connect => connect::play(&story.content),
        Kind::Mirror => mirror::play(&story.content),
        Kind::RabbitMq => other_brokers::play::<RabbitMqQueue<_>>(&story.content),
        Kind::Pulsar => other_brokers::play::<PulsarTopic<_>>(&story.content),
        Kind::Security => security::play(&story.content),
    }
}

/// Adds a field to one passing story of each kind, and then to its last step. The player must name that field.
fn assert_unknown_fields_are_named(stories: &[Recorded], results: &[Played]) {
    let mut kinds = BTreeSet::new();
    for (story, played) in stories.iter().zip(results) {
        if *played != Played::Equal || !kinds.insert(story.kind) {
            continue;
        }
        let last_step = program::items(&story.content["steps"]).count().saturating_sub(1);
        for pointer in [String::new(), format!("/steps/{last_step}")] {
            let mut changed = story.clone();
            let Some(object) = changed.content.pointer_mut(&pointer) else {
                continue;
            };
            object["unknown_field"] = true.into();
            let is_named = matches!(play(&changed), Played::Needs(what) if what.contains("unknown_field"));
            assert!(is_named, "{} passes over a field at \"{pointer}\"", story.id);
        }
    }
}

/// Plays the stories in parallel. The results are in the order of the stories.
fn play_all(stories: &[Recorded]) -> Vec<Played> {
    let threads = thread::available_parallelism().map_or(1, usize::from);
    let mut results = vec![Played::Equal; stories.len()];
    thread::scope(|scope| {
        let hands = (0..threads).map(|first| {
            scope.spawn(move || {
                let mine = stories.iter().enumerate().skip(first).step_by(threads);
                mine.map(|(index, story)| (index, play(story))).collect::<Vec<_>>()
            })
        });
        for hand in hands.collect::<Vec<_>>() {
            for (index, played) in hand.join().expect("a story must not end in a panic") {
                results[index] = played;
            }
        }
    });
    results
}

/// Prints a line for each kind, the differences, and a summary like that of other tests. Returns
/// whether all stories match.
fn report(stories: &[Recorded], results: &[Played]) -> bool {
    let mut kinds: BTreeMap<Kind, (usize, usize)> = BTreeMap::new();
    let mut needs: BTreeMap<(Kind, &str), Vec<&str>> = BTreeMap::new();
    let mut failed = 0;
    for (story, played) in stories.iter().zip(results) {
        let (equal, all) = kinds.entry(story.kind).or_default();
        *all += 1;
        match played {
            Played::Equal => *equal += 1,
            Played::Needs(what) => needs.entry((story.kind, what)).or_default().push(&story.id),
            Played::Differs(differences) => {
                failed += 1;
                println!("{} {}", story.kind.name(), story.id);
                for difference in differences {
                    println!("    {difference}");
                }
                println!("    To replay it: cargo test --test stories {}", story.id);
            }
        }
    }
    println!();
    for (kind, (equal, all)) in &kinds {
        println!("{}: {equal} of {all}", kind.name());
        for ((_, what), ids) in needs.iter().filter(|((of, _), _)| of == kind) {
            println!("    {} cannot be played without {what}: {}", ids.len(), ids.join(", "));
        }
        let of_kind = stories.iter().filter(|story| story.kind == *kind);
        let not_compared: BTreeSet<&str> = of_kind.flat_map(format::not_compared).collect();
        if !not_compared.is_empty() {
            println!("    not compared: {}", Vec::from_iter(not_compared).join(", "));
        }
    }
    let passed = stories.len() - failed - needs.values().map(Vec::len).sum::<usize>();
    let result = if failed == 0 { "ok" } else { "FAILED" };
    println!("\ntest result: {result}. {passed} passed; {failed} failed; 0 ignored; 0 measured; 0 filtered out\n");
    failed == 0
}
