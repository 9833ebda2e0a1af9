//! Types the commands that were recorded with Kafka 4.4.0 into the console, and compares the output and the exit status.
//! `README.md` describes the recordings. `cargo test --test console -- 193` also prints both outputs of number 193.

mod cluster;
mod differences;
mod further;
mod mask;
mod recording;
mod security;
mod states;

use cluster::Cluster;
use recording::Recording;
use std::process::ExitCode;

/// The share of the recordings that must match, in percent.
const MIN_PERCENT: usize = 90;

fn main() -> ExitCode {
    let shown: Vec<u64> = std::env::args().filter_map(|word| word.parse().ok()).collect();
    if std::env::args().any(|word| word == "security") {
        return ExitCode::from(u8::from(security::wrong() > 0));
    }
    // The whole program is one test, named `console`. Like any other, it does not run if a filter excludes it.
    let is_other_filter = |word: &String| !word.starts_with('-') && !"console".contains(word.as_str());
    if shown.is_empty() && std::env::args().skip(1).any(|word| is_other_filter(&word)) {
        return ExitCode::SUCCESS;
    }
    let mut all = 0;
    let mut matched = 0;
    let mut wrong = 0;
    for (name, recordings) in Recording::by_cluster() {
        let mut cluster = Cluster::new(&name);
        for recording in recordings {
            states::prepare(recording.number, &mut cluster);
            let ours = cluster.play(&recording);
            let real = &recording.printed;
            let is_same = |loosen: fn(&str) -> String| {
                mask::masked(&recording, &ours, loosen) == mask::masked(&recording, real, loosen)
            };
            let problem = match (is_same(str::to_owned), differences::known(recording.number)) {
                (true, None) => None,
                (true, Some(known)) if known.is_chance => None,
                (true, Some(_)) => Some("it matches, but is listed as a difference"),
                (false, Some(known)) if known.loosen.is_none_or(is_same) => {
                    println!("{} differs: {}", recording.number, known.reason);
                    None
                }
                (false, _) => Some("it differs"),
            };
            all += 1;
            matched += usize::from(is_same(str::to_owned));
            wrong += usize::from(problem.is_some());
            if problem.is_some() || shown.contains(&recording.number) {
                println!(
                    "\n{} {}\n{}",
                    recording.number,
                    recording.command,
                    problem.unwrap_or_default()
                );
                mask::print_difference(
                    &mask::masked(&recording, real, str::to_owned),
                    &mask::masked(&recording, &ours, str::to_owned),
                );
            }
        }
    }
    wrong += further::wrong("further.json", &shown) + further::wrong("one-node.json", &shown);
    wrong += security::wrong();
    println!("{matched} of {all} recordings");
    let failed = wrong + usize::from(matched * 100 < all * MIN_PERCENT);
    let verdict = if failed == 0 { "ok" } else { "FAILED" };
    println!(
        "test result: {verdict}. {} passed; {failed} failed",
        usize::from(failed == 0)
    );
    ExitCode::from(u8::from(failed > 0))
}
