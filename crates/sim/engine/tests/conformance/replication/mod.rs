//! Recordings about elections, failures and rejected settings. The family of a recording determines how it is read.

mod clients;
mod cluster_changes;
mod consumers;
mod leaders;
mod no_quorum;
mod outages;

use crate::cluster::setup_of;
use crate::measured::Results;
use crate::{Played, elections};
use partitura_engine::setup::Setup;
use serde_json::Value;

/// Plays a recording and adds the results that it contains.
type Reader = fn(&Value, &Setup, &mut Results) -> Result<(), String>;

pub(crate) fn play(recording: &Value) -> Played {
    let family = recording["family"].as_str().unwrap_or_default();
    if family == "all replicas go and come back" {
        return elections::play(recording);
    }
    let read: Reader = match family {
        "producer and consumers in a failure" => clients::play,
        "close() without a coordinator" => consumers::close,
        "no coordinator" if when(recording, "stop:c1").is_ok() => consumers::reads_without_coordinator,
        "no coordinator" => consumers::commit_sync,
        "auto-commit" => consumers::auto_commit,
        "auto.offset.reset=none" => consumers::reset_none,
        "max.poll.interval.ms" => consumers::poll_expiry,
        "adding partitions" => cluster_changes::adding_partitions,
        "min.insync.replicas" if !steps(recording).any(|(_, what)| what.contains("record")) => leaders::minimum_changes,
        "min.insync.replicas" => cluster_changes::minimum,
        "reassignment" => cluster_changes::reassignment,
        "unclean election" => cluster_changes::unclean,
        "power cut" => outages::power_cut,
        "preferred leader" => leaders::preferred_leader,
        "no quorum of controllers" if when(recording, "crash:ctrl").is_err() => no_quorum::combined_nodes_gone,
        "no quorum of controllers" => no_quorum::controllers_gone,
        other => return Played::Needs(format!("a reader for the family \"{other}\"")),
    };
    let is_known = |what: &str| known_steps(family).iter().any(|start| what.starts_with(start));
    if let Some((_, what)) = steps(recording).find(|(_, what)| !is_known(what)) {
        return Played::Needs(format!("the step \"{what}\" in the family \"{family}\""));
    }
    let Some(mut results) = Results::from_recording(recording) else {
        return Played::Needs("another form of results".to_owned());
    };
    match setup_of(recording).and_then(|setup| read(recording, &setup, &mut results)) {
        Ok(()) => Played::from_differences(results.close()),
        Err(what) => Played::Needs(what),
    }
}

/// How the steps of a family begin. Its reader looks for these steps, and would pass over any other.
fn known_steps(family: &str) -> &'static [&'static str] {
    match family {
        "close() without a coordinator" => &["crash:the coordinator", "stop:c1"],
        "no coordinator" => &["crash:the coordinator", "stop:c1", "commitSync("],
        "auto-commit" => &["crash:the coordinator", "stall:c1", "consumers:"],
        "auto.offset.reset=none" => &["start:c1", "stop:c1"],
        "max.poll.interval.ms" => &["stall:c1"],
        "adding partitions" => &["add-partitions:", "a second producer starts"],
        "no quorum of controllers" => &["crash:", "start:"],
        "producer and consumers in a failure" => &["crash:", "pause:", "resume:", "start:", "stop:", "the disk of b1"],
        "min.insync.replicas" => &["min.insync.replicas:", "crash:", "start:", "stop:", "5 records", "one "],
        "unclean election" => &["100 records", "crash:", "start:", "stop:", "elect:", "unclean."],
        "power cut" => &["100 records", "crash:b", "lose-disk:b", "start:b"],
        // The other readers carry out each step, or refuse it.
        _ => &[""],
    }
}

/// The steps of a recording with their times.
fn steps(recording: &Value) -> impl Iterator<Item = (partitura_engine::base::Micros, &str)> {
    let steps = recording["steps"].as_array().into_iter().flatten();
    steps.filter_map(|step| Some((crate::cluster::moment(&step["at"])?, step["do"].as_str()?)))
}

/// The time of the first step that starts with `words`.
fn when(recording: &Value, words: &str) -> Result<partitura_engine::base::Micros, String> {
    let mut steps = steps(recording);
    let step = steps.find(|(_, what)| what.starts_with(words));
    step.map(|(at, _)| at).ok_or_else(|| format!("a step \"{words}\""))
}

fn seconds(us: partitura_engine::base::Micros) -> f64 {
    us as f64 / 1e6
}
