//! `mutants`: a mutation test of the storms. It changes brokers, controllers, logs and coordinators in one place at a
//! time, and reports the changes that 500 storms do not notice. `.cargo/mutants.toml` has the settings.

use crate::Outcome;
use crate::run::{cargo, read, run, say, watch};
use crate::tools::{self, CARGO_MUTANTS};
use std::process::Command;
use std::time::Instant;

/// The number of changes, unless the command names one.
const COUNT: usize = 60;
/// The tests that `.cargo/mutants.toml` names: the sample of the storms, and their sweep.
const TEST: [&str; 5] = [
    "test",
    "--package=partitura-check",
    "--test=storm",
    "--",
    "every_storm_ends_without_a_violation",
];
/// A change with which the test takes this many times as long counts as noticed: it has made a run without an end.
const PATIENCE: u64 = 4;
/// The exit codes of cargo-mutants when it has tried all changes: all noticed, some missed, and some timed out.
const FINISHED: [i32; 3] = [0, 2, 3];

/// Tries a sample of changes. `arguments` are their number, and the number of the sample. The same code and the same
/// arguments give the same changes.
pub(crate) fn mutants(arguments: &[&str]) -> Outcome {
    let numbers: Result<Vec<usize>, _> = arguments.iter().map(|text| text.parse()).collect();
    let (count, number) = match numbers.as_deref() {
        Ok([]) => (COUNT, 0),
        Ok(&[count @ (1..)]) => (count, 0),
        Ok(&[count @ (1..), number]) => (count, number),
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
    let all = read(mutants().args(["--list", "--colors=never"])).ok_or("cargo-mutants cannot list the changes.")?;
    let all = all.lines().count();
    // A shard takes changes at equal distances. A filter by name would let further ones through: see `findings/`.
    let shards = all.div_ceil(count).max(1);

    say("The storms without a change");
    run(
        &mut cargo(TEST[..3].iter().chain(&["--no-run"])),
        "The storms cannot be built: see above.",
    )?;
    let began = Instant::now();
    run(
        &mut cargo(TEST),
        "The storms must pass before they can notice a change.",
    )?;
    let timeout = PATIENCE * began.elapsed().as_secs().max(30);

    say(&format!("One in {shards} of {all} possible changes"));
    let mut command = mutants();
    command.args([
        "--baseline=skip",
        "--caught",
        "--unviable",
        "--sharding=round-robin",
        &format!("--shard={}/{shards}", number % shards),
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
        let settings = include_str!("../../../.cargo/mutants.toml");
        assert!(settings.contains(TEST[2]) && settings.contains(TEST[4]));
    }
}
