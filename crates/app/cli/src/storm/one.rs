//! Plays a single storm, describes it, and can shrink it if it fails.

use super::coverage::CoverageSum;
use super::{Args, bug};
use crate::end::Failure;
use partitura_engine::node::Bug;
use partitura_engine::setup::decimal::format_seconds;
use partitura_engine::setup::{Scope, ScopedSetting};
use partitura_invariants::Storm;
use partitura_invariants::storm::shrink;
use std::fmt::Write as _;
use std::io::{self, Write as _};
use std::path::Path;

/// The maximum number of attempts to shrink a failing storm.
const TRIES: u32 = 600;

/// Plays the storm with that seed, after shrinking it if asked to, and prints the result. A shrunk storm, or any storm
/// with `--out`, is also written to a scenario file.
pub(super) fn play_one(seed: u64, args: &Args) -> Result<(), Failure> {
    let storm = match args.storm(seed) {
        Ok(storm) => storm,
        Err(panic) => {
            writeln!(io::stdout(), "{panic}").map_err(Failure::stdout)?;
            return Err(Failure::CheckFailed);
        }
    };
    let play = |storm: &Storm| args.play(storm);
    let out = args.out.as_deref();
    let mut shrunk = None;
    if args.shrink {
        shrunk = shrink(&storm, play, TRIES, |smaller| {
            eprintln!(
                "{} faults, until {} s",
                smaller.faults.len(),
                format_seconds(smaller.until_us)
            );
        });
    }
    let storm = shrunk.clone().unwrap_or(storm);
    let outcome = play(&storm);

    let mut text = describe(&storm, args.bug);
    // After a panic the counts may be missing, and are then not printed.
    if outcome.events > 0 {
        let mut coverage = CoverageSum::default();
        coverage.add(&outcome.coverage);
        let _ = write!(text, "\n{}", coverage.render());
        let _ = writeln!(
            text,
            "\n{} events, {} records, until {} s",
            outcome.events,
            outcome.records,
            format_seconds(outcome.ended_us)
        );
    }
    match &outcome.violation {
        None => text.push_str("OK\n"),
        Some(violation) => {
            let _ = writeln!(text, "{violation}");
        }
    }
    io::stdout().write_all(text.as_bytes()).map_err(Failure::stdout)?;

    if shrunk.is_some() || out.is_some() {
        write_scenario(&storm, outcome.violation.as_deref().map(|v| v.invariant), out)?;
    }
    if outcome.violation.is_some() {
        Err(Failure::CheckFailed)
    } else {
        Ok(())
    }
}

/// Describes a storm: its cluster, the main settings of each topic and group, and the timeline of its faults.
fn describe(storm: &Storm, bug: Option<Bug>) -> String {
    let setup = &storm.calm_setup;
    let mut text = format!(
        "seed {}, {}: {} brokers, {} controllers{}\n",
        setup.seed,
        storm.theme.name(),
        setup.brokers,
        setup.controllers,
        if setup.combined { " in them" } else { "" },
    );
    for (scope, setting_names) in [
        (
            Scope::Topic,
            "partitions replication.factor min.insync.replicas acks enable.idempotence share.groups",
        ),
        (
            Scope::Group,
            "group.topics consumers group.protocol commit failure.policy",
        ),
    ] {
        for name in setup.names(scope) {
            let written = |setting: &str| {
                let value = ScopedSetting::named(&format!("{name}/{setting}")).ok()?.read(setup);
                (!value.is_empty()).then(|| format!("{setting}={value}"))
            };
            let settings: Vec<String> = setting_names.split(' ').filter_map(written).collect();
            let _ = writeln!(text, "{} {name}: {}", scope.name(), settings.join(", "));
        }
    }
    if let Some(bug) = bug {
        let _ = writeln!(text, "with a mistake built in: {}", bug::name(bug));
    }
    for (at, command) in &storm.faults {
        let action = partitura_engine::setup::write_action(command).unwrap_or_default();
        let _ = writeln!(text, "{:>10}  {action}", format_seconds(*at));
    }
    let _ = writeln!(text, "{:>10}  calm", format_seconds(storm.calm_us));
    text
}

fn write_scenario(storm: &Storm, broken: Option<&str>, out: Option<&Path>) -> Result<(), Failure> {
    let seed = storm.calm_setup.seed;
    let default = format!("storm-{seed}.toml");
    let path = out.unwrap_or(Path::new(&default));
    let text = storm.scenario(broken).to_toml();
    std::fs::write(path, text).map_err(|error| Failure::writing(&path.display().to_string(), error))?;
    eprintln!("written to {}", path.display());
    Ok(())
}
