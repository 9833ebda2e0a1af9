//! `mutants`: a mutation test of the storms (the deterministic simulation tests). It mutates brokers, controllers, logs
//! and coordinators one change at a time, and reports the mutants that 500 storms do not catch. `.cargo/mutants.toml`
//! has the settings.

use crate::Outcome;
use crate::run::{cargo, read, run, say, watch};
use crate::tools::{self, CARGO_MUTANTS};
use std::process::Command;
use std::time::Instant;

/// The default number of mutants to test.
const COUNT: usize = 60;
/// The cargo arguments for the tests that `.cargo/mutants.toml` names: the sample of the storms, and their full sweep.
const TEST: [&str; 5] = [
    "test",
    "--package=partitura-invariants",
    "--test=storm",
    "--",
    "every_storm_ends_without_a_violation",
];
/// The test timeout, as a multiple of the time without a mutation. A mutant that times out counts as caught, because it
/// has caused an endless run.
const TIMEOUT_FACTOR: u64 = 4;
/// The exit codes of cargo-mutants after it has tested all mutants: all caught, some missed, and some timed out.
const FINISHED: [i32; 3] = [0, 2, 3];

/// Tests a sample of mutants. `arguments` are the sample's size and its index. The same code and arguments give the
/// same mutants.
pub(crate) fn mutants(arguments: &[&str]) -> Outcome {
    let numbers: Result<Vec<usize>, _> = arguments.iter().map(|text| text.parse()).collect();
    let (count, sample_index) = match numbers.as_deref() {
        Ok([]) => (COUNT, 0),
        Ok(&[count @ (1..)]) => (count, 0),
        Ok(&[count @ (1..), sample_index]) => (count, sample_index),
        _ => {
            return Err("Write `cargo xtask mutants [COUNT [SAMPLE]]`, with whole numbers and a COUNT above 0.".into());
        }
    };

    let program = tools::ensure(&CARGO_MUTANTS)?;
    let mutants = || {
        let mut command = Command::new(&program);
        command.args(["mutants", "--package=partitura-engine", "--no-shuffle"]);
        command
    };
    let list = read(mutants().args(["--list", "--colors=never"])).ok_or("cargo-mutants cannot list the changes.")?;
    let total = list.lines().count();
    // The sample is one shard, which takes evenly spaced mutants. A filter by name would let extra ones through: see
    // `docs/findings/tooling/cargo-mutants-ignores-its-filter-for-fields.sh`.
    let shards = total.div_ceil(count).max(1);

    // The build comes first and by itself, so that the timeout is based on the time of the tests alone.
    say("The storms without a change");
    // The first three arguments select the test program, and the rest filters its tests.
    run(
        &mut cargo(TEST[..3].iter().chain(&["--no-run"])),
        "The storms cannot be built: see above.",
    )?;
    let began = Instant::now();
    run(
        &mut cargo(TEST),
        "The storms must pass before they can notice a change.",
    )?;
    let timeout = TIMEOUT_FACTOR * began.elapsed().as_secs().max(30);

    say(&format!("One in {shards} of {total} possible changes"));
    let mut command = mutants();
    command.args([
        "--baseline=skip",
        "--caught",
        "--unviable",
        "--sharding=round-robin",
        &format!("--shard={}/{shards}", sample_index % shards),
        &format!("--timeout={timeout}"),
    ]);
    let status = watch(&mut command, |_| {})?;
    if !status.code().is_some_and(|code| FINISHED.contains(&code)) {
        return Err("cargo-mutants has failed: see above.".into());
    }
    println!("The changes that no storm has noticed are in target/mutants.out/missed.txt.");
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_settings_name_the_same_test() {
        let settings = include_str!("../../../../.cargo/mutants.toml");
        assert!(settings.contains(TEST[2]) && settings.contains(TEST[4]));
    }
}
