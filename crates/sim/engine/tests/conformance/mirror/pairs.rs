//! Recordings about the store of offset syncs alone, and the pairs that a fast copy loses.

use super::Results;
use crate::program::{Needs, fields, items};
use partitura_engine::apps::systems::OffsetSyncStore;
use partitura_engine::base::{Offset, Random};
use serde_json::{Value, json};

/// The most pairs that real MirrorMaker has in flight. A further one waits, and the next replaces it
/// (`OffsetSyncWriter.MAX_OUTSTANDING_OFFSET_SYNCS`).
const IN_FLIGHT: u64 = 10;
/// About as many of the recordings' small records fit into a batch of 16 KB.
const BATCH_RECORDS: u64 = 1_300;
/// How many copies with lost pairs are tried.
const DRAWS: u32 = 200;

pub(super) fn play(recording: &Value) -> Result<Results, Needs> {
    let mut store = OffsetSyncStore::default();
    for step in items(&recording["steps"]) {
        let numbers = step["every"].as_u64().zip(step["below"].as_u64());
        let (every, below) = numbers.ok_or_else(|| format!("the step {step}"))?;
        (0..below)
            .step_by(every.max(1) as usize)
            .for_each(|at| store.add(Offset(at), Offset(at)));
    }
    let asked = fields(&recording["seen"]).filter_map(|(name, _)| Some((name.clone(), offset_in(name)?)));
    let mut results: Results = asked
        .map(|(name, at)| (name, (json!(store.translate(at)), 0.0)))
        .collect();
    results.insert("kept".to_owned(), (json!(store.kept()), 0.0));
    Ok(results)
}

/// The `N` of `translated:N`.
fn offset_in(name: &str) -> Option<Offset> {
    name.rsplit_once("translated:")?.1.parse().ok().map(Offset)
}

/// Whether lost pairs explain a translated offset after one large `send`.
///
/// Real MirrorMaker loses some pairs during a fast copy, others in each run. So both offsets must be in the range of
/// stores that lack up to half of them, or up to all but ten of each batch if that is more.
pub(super) fn may_be_lost(recording: &Value, name: &str, played: &Value, recorded: &Value) -> bool {
    let every = recording["setup"]["offset.lag.max"].as_u64().unwrap_or(100) + 1;
    let sent: u64 = items(&recording["steps"])
        .filter_map(|step| step["count"].as_u64())
        .sum();
    let Some(committed) = offset_in(name).filter(|_| sent > IN_FLIGHT * every) else {
        return false;
    };
    let mut random = Random::named(1, "lost pairs");
    let mut translate = |lost_percent: u32| {
        let mut store = OffsetSyncStore::default();
        let pairs = (0..sent).step_by(every as usize);
        let written = pairs.filter(|at| *at < IN_FLIGHT * every || random.below(100) >= lost_percent);
        written.for_each(|at| store.add(Offset(at), Offset(at)));
        if store.kept().last() != Some(&Offset(sent - 1)) {
            store.add(Offset(sent - 1), Offset(sent - 1));
        }
        store.translate(committed)
    };
    let most_lost = 100 - (100 * IN_FLIGHT * every / BATCH_RECORDS).min(50) as u32;
    let drawn: Vec<Offset> = (0..DRAWS).filter_map(|draw| translate(draw % most_lost)).collect();
    let range = json!({ "min": drawn.iter().min(), "max": drawn.iter().max() });
    let ends = [recorded, &recorded["min"], &recorded["max"]];
    let mut numbers = ends.into_iter().filter(|end| end.is_number()).peekable();
    numbers.peek().is_some()
        && numbers
            .chain([played])
            .all(|end| crate::results::agrees(end, &range, 0.0))
}
