//! The rules of the strip hold in each drawing that a test checks, and in random runs.

use super::{LogPicture, StoredRecord};
use crate::drawing::Drawing;
use crate::drawing::tests::drawing;
use crate::lesson::still::{PHONE_SIZE, PROJECTOR_SIZE};
use crate::playing::{go_to, open};
use partitura_draw::{RecordLook, Rect, Strip};
use partitura_engine::base::Offset;
use partitura_engine::log::LogEntry;
use partitura_lesson::ViewId;
use partitura_run::derived::projections::traffic::RecordId;
use proptest::prelude::*;
use std::collections::BTreeMap;

/// A log, and what its strip shows of it.
#[derive(Clone)]
pub(crate) struct DrawnLog {
    pub(crate) id: String,
    pub(crate) rect: Rect,
    pub(crate) strip: Strip,
    pub(crate) cells: Vec<(StoredRecord, Rect)>,
    pub(crate) squares: Vec<(StoredRecord, Rect, RecordLook)>,
    /// The state that each cell shows.
    pub(crate) looks: Vec<RecordLook>,
    /// The records of the log that the strip could show, by offset. They are not looked up as the strip does it.
    stored: BTreeMap<Offset, RecordId>,
    has_records: bool,
}

impl DrawnLog {
    pub(super) fn new(picture: &LogPicture) -> Self {
        let LogPicture { log, strip, .. } = *picture;
        let drawn = strip.drawn(picture.end.0);
        let start = drawn
            .clone()
            .map(Offset)
            .find_map(picture.own_offset)
            .unwrap_or(Offset::ZERO);
        let length = if strip.has_cells() {
            drawn.end.saturating_sub(drawn.start)
        } else {
            0
        };
        let stored = log
            .entries_between(start, start + length + 1_000)
            .flat_map(LogEntry::records);
        let named = picture
            .named
            .into_iter()
            .flatten()
            .copied()
            .filter_map(picture.own_offset);
        let named = named.chain((!strip.has_cells() || strip.has_more).then(|| log.end().saturating_sub(200)));
        let stored = stored
            .chain(named.flat_map(|offset| log.entries_between(offset, offset + 200).flat_map(LogEntry::records)));
        let stored = stored.filter(|(offset, _)| *offset >= log.start());
        // The newest records may still be drawn on their way to the strip.
        let mut all = log
            .entries_between(log.start(), Offset(strip.end_offset()))
            .flat_map(LogEntry::records);
        Self {
            id: picture.id.to_owned(),
            rect: strip.rect,
            strip: strip.clone(),
            cells: Vec::new(),
            squares: Vec::new(),
            looks: Vec::new(),
            stored: stored.map(|(offset, record)| (offset, record.id())).collect(),
            has_records: all.any(|(offset, _)| offset >= log.start()),
        }
    }

    /// Returns the rules that the strip breaks in `drawing`.
    pub(in crate::drawing) fn faults(&self, drawing: &Drawing) -> impl Iterator<Item = String> {
        let mut cells = self.cells.clone();
        cells.sort_by_key(|(record, _)| record.offset);
        // A named record that has docked or keeps its size lies on its neighbours.
        let is_in_scale = |(record, rect): &(StoredRecord, Rect)| {
            self.strip.shows(record.strip_offset.0) && rect.w <= self.strip.pitch.record
        };
        cells.retain(is_in_scale);
        let rises = cells.is_sorted_by(|(a, left), (b, right)| a.offset < b.offset && left.right() <= right.x);
        let is_stored = |(record, _): &(StoredRecord, Rect)| self.stored.get(&record.offset) == Some(&record.id);
        let has_shapes = !drawing.shapes_of(&format!("{}-records", self.id)).is_empty();
        let rules = [
            (rises, "its offsets do not rise to the right"),
            (
                self.cells.iter().all(is_stored),
                "it shows a record that its log does not have",
            ),
            (
                !self.has_records || has_shapes || !self.cells.is_empty(),
                "it is drawn empty",
            ),
        ];
        let broken = rules.into_iter().filter(|(holds, _)| !holds);
        broken.map(|(_, fault)| format!("{}: {fault}", self.id))
    }
}

/// The link of a random run, with faults in its first 12 seconds.
fn random_run() -> impl Strategy<Value = String> {
    let one_of = |options: &'static [&'static str]| prop::sample::select(options);
    let settings = [
        one_of(&["partitions=1", "partitions=3", "partitions=12", "partitions=40"]),
        one_of(&["rate=1", "rate=20", "rate=300"]),
        one_of(&["consumers=0", "consumers=1", "consumers=5"]),
        one_of(&["keys=hot:70", "key=none", "key=salt:4", "acks=1"]),
        one_of(&[
            "processing.ms=1",
            "processing.ms=60",
            "failure.policy=retry-topics;dead.letters=on;failure.percent=40",
        ]),
        one_of(&[
            "racks=3",
            "controllers=3",
            "retention.ms=3000;segment.ms=1000;log.retention.check.interval.ms=1000;log.initial.task.delay.ms=1000",
            "cleanup.policy=compact;segment.ms=1000;log.cleaner.backoff.ms=1000",
            "transactional.id=shop",
        ]),
    ];
    let action = one_of(&[
        "crash:b1",
        "crash:b2",
        "pause:b3",
        "cut:b1:all",
        "start:b1",
        "add-partitions:41",
        "group:shipping:1",
        "send:anna:hello",
        "crash:c1",
    ]);
    let actions = prop::collection::vec(
        (1..12, action).prop_map(|(at, action)| format!(";@{at}={action}")),
        0..4,
    );
    (settings, actions, 1..1_000).prop_map(|(settings, actions, seed)| {
        format!("empty-cluster;seed={seed};{}{}", settings.join(";"), actions.concat())
    })
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 36,
        max_shrink_iters: 0,
        rng_seed: prop::test_runner::RngSeed::Fixed(1),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn the_strips_of_random_runs_are_true(link in random_run()) {
        let mut playback = open(&link, 0);
        for at_us in [3_000_000, 11_000_000, 24_000_000] {
            go_to(&mut playback, at_us);
            for view in [ViewId::Flow, ViewId::Brokers, ViewId::System, ViewId::Controllers, ViewId::Regions] {
                for size in [PHONE_SIZE, PROJECTOR_SIZE] {
                    let faults = drawing(&playback, view, size).faults();
                    prop_assert!(faults.is_empty(), "{view:?} at {at_us}, {size:?}: {faults:?}");
                }
            }
        }
    }
}
