//! Recordings about MirrorMaker 2, which copies `orders` from east to west.
//!
//! The model translates the offsets of one group. So a recording with several groups is played once for each.

mod pairs;
mod player;
mod readings;

use crate::Played;
use crate::program::{Needs, fields, items};
use crate::results::agrees;
use player::Player;
use serde_json::Value;
use std::collections::BTreeMap;

/// The time between the regions decides how the two timers of the translation drift apart. A recording has one such
/// drift, and does not say which. So a recording with samples may be played with each of these.
const LATENCIES_MS: [u64; 3] = [80, 10, 400];

/// The results by name, each with the distance that it may have from the recording.
type Results = BTreeMap<String, (Value, f64)>;

pub(crate) fn play(recording: &Value) -> Played {
    let has_samples = items(&recording["steps"]).any(|step| step["do"] == "sample");
    let mut played = Played::Equal;
    for latency_ms in LATENCIES_MS {
        played = compare(recording, latency_ms).map_or_else(Played::Needs, Played::from_differences);
        if !(has_samples && matches!(played, Played::Differs(_))) {
            break;
        }
    }
    played
}

fn compare(recording: &Value, latency_ms: u64) -> Result<Vec<String>, Needs> {
    let mut results = Results::new();
    if items(&recording["steps"]).any(|step| step["do"] == "note-pairs") {
        results = pairs::play(recording)?;
    } else {
        let groups = items(&recording["steps"])
            .map(|step| items(&step["offsets"]).count())
            .max();
        // The first group comes last, so the results without a number are its.
        for group in (0..groups.unwrap_or(0).max(1)).rev() {
            results.extend(Player::new(recording, group, latency_ms)?.play()?);
        }
    }
    let mut differences = Vec::new();
    for (name, recorded) in fields(&recording["seen"]) {
        let (played, tolerance) = results.get(name).ok_or_else(|| format!("the result {name}"))?;
        if !agrees(played, recorded, *tolerance) && !pairs::may_be_lost(recording, name, played, recorded) {
            differences.push(format!("{name}: {played}, not {recorded}"));
        }
    }
    Ok(differences)
}
