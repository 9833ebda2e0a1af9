//! What the interviewer of a mock interview says about a challenge: the table `[challenge.interviewer]`.

use crate::file::error_collector::{ErrorCollector, ErrorReported};
use crate::file::reader::Table;

const FIELDS: [&str; 9] = [
    "opening",
    "traffic",
    "latency",
    "durability",
    "duplicates",
    "ordering",
    "outage",
    "poison_pill",
    "budget",
];

/// The interviewer's opening, and one spoken answer for each clarifying question. All are plain text.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[allow(missing_docs)] // Each answer is named after its question.
pub struct Interviewer {
    /// The task, without its requirements.
    pub opening: String,
    pub traffic: String,
    pub latency: String,
    pub durability: String,
    pub duplicates: String,
    pub ordering: String,
    pub outage: String,
    pub poison_pill: String,
    pub budget: String,
}

/// Reads the interviewer from the table `[challenge]`. Without one, all texts are empty.
pub(super) fn read(challenge: &Table, errors: &mut ErrorCollector) -> Result<Interviewer, ErrorReported> {
    let Some(mut table) = challenge.read_if_there("interviewer", errors, |value| value.table("an interviewer"))? else {
        return Ok(Interviewer::default());
    };
    table.only(&FIELDS, errors);
    let [
        opening,
        traffic,
        latency,
        durability,
        duplicates,
        ordering,
        outage,
        poison_pill,
        budget,
    ] = FIELDS.map(|name| table.read(name, errors, |text| text.line().map(str::to_owned)));
    Ok(Interviewer {
        opening: opening?,
        traffic: traffic?,
        latency: latency?,
        durability: durability?,
        duplicates: duplicates?,
        ordering: ordering?,
        outage: outage?,
        poison_pill: poison_pill?,
        budget: budget?,
    })
}
