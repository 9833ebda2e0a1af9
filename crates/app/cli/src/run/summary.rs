//! The summary of a run, as data. `docs/reference/run.md` explains each field, and a test checks that no field is
//! missing there.

use super::outcome::{Outcome, Unwritable};
use super::played::Run;
use super::questions::Question;
use partitura_engine::base::{Micros, OffsetSpan};
use partitura_engine::observe::{Metric, Readings};
use partitura_engine::setup::notes_with_actions;
use partitura_engine::sim::{Focus, World};
use serde::Serialize;
use std::collections::BTreeMap;

/// The summary of a run.
#[derive(Debug, Serialize)]
pub(super) struct Summary {
    pub(super) scenario: String,
    pub(super) seed: u64,
    /// The virtual time at the end.
    pub(super) until_us: Micros,
    /// Effects of the settings that are not obvious, and slow redeployments.
    pub(super) notes: Vec<String>,
    pub(super) events: u64,
    /// The digest of the trace. A hexadecimal string, because JavaScript would round such a large number.
    pub(super) digest: String,
    #[serde(flatten)]
    pub(super) first: Topic,
    pub(super) more_topics: Vec<Topic>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) title: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) task: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) questions: Option<Vec<Question>>,
    /// The summary of the right-hand run, if a link compares two runs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) right: Option<Box<Summary>>,
}

/// The summary of a topic and its first group. For the remote topic that mirrors a topic of the region west, the totals
/// are those of the source topic.
#[derive(Debug, Serialize)]
pub(crate) struct Topic {
    pub(super) topic: String,
    /// Records that `send()` accepted.
    pub(super) produced: u64,
    pub(super) acknowledged: u64,
    pub(super) failed: u64,
    /// Batches that were sent again.
    pub(super) retried: u64,
    /// Records that the applications of the consumers have processed.
    pub(super) consumed: u64,
    /// Processed records that came after a later record about the same subject.
    pub(super) out_of_order: u64,
    /// Offsets between the committed offsets and the high watermarks.
    pub(super) lag: u64,
    /// The number of records that applications have written to the topic. Like `stored`, it is not serialized, because
    /// the JSON has a metric of the same name.
    #[serde(skip)]
    pub(super) written_by_applications: u64,
    #[serde(skip)]
    pub(super) stored: u64,
    /// Whether only other groups read the topic, so that the first group's totals mean nothing.
    #[serde(skip)]
    pub(super) is_first_group_unused: bool,
    pub(crate) partitions: Vec<Partition>,

    #[serde(flatten)]
    pub(crate) outcome: Outcome,
    /// All metrics that a checkpoint can use, with the names from `docs/reference/metrics.md`.
    pub(super) observables: BTreeMap<&'static str, u64>,
}

/// A partition of the topic.
#[derive(Debug, Serialize)]
pub(crate) struct Partition {
    pub(super) partition: u16,
    pub(super) leader: Option<u32>,
    pub(super) records: u64,
    pub(super) share_permille: u64,
    /// The two offsets of the leader; `None` unless one runs.
    pub(super) log_end: Option<u64>,
    pub(super) high_watermark: Option<u64>,
    pub(super) consumed: u64,
    /// `None` if no broker has the log.
    pub(crate) lag: Option<u64>,
    pub(super) lost: u64,
    pub(super) stored_twice: u64,
    /// Records sent to this partition that were refused.
    pub(super) refused: u64,
    pub(super) longest_unwritable: Option<Unwritable>,
}

impl Summary {
    /// Summarises a run. The caller adds the title, the task, the questions and the second run of a comparison.
    pub(super) fn of(run: &Run, world: &World) -> Self {
        let scenario = &run.scenario;
        let mut topics = world.topics().map(Topic::of);
        Self {
            scenario: scenario.id.clone(),
            seed: scenario.setup.seed,
            until_us: world.now(),
            // Remarks on the settings, on slow redeployments, and on retry topics or DLQs with too few partitions.
            notes: [
                notes_with_actions(&scenario.setup, run.actions.iter().cloned()),
                world.slow_redeployments(),
                world.narrow_side_topics(),
            ]
            .concat(),
            events: world.trace().count(),
            digest: format!("{:016x}", world.trace().digest()),
            first: topics.next().expect("invariant a-run-has-a-topic"),
            more_topics: topics.collect(),
            title: None,
            task: None,
            questions: None,
            right: None,
        }
    }
}

impl Topic {
    /// Summarises the topic in `focus`: its totals, a row for each partition, and what became of its records.
    pub(crate) fn of(focus: Focus) -> Self {
        // For a topic that MirrorMaker has copied, the counts are those of its source in the other region.
        let origin = focus.origin();
        let mut readings = Readings::new(origin);
        let partitions = origin.view().partitions.into_iter().map(|row| {
            let [log_end, high_watermark] =
                [Metric::LOG_END, Metric::HIGH_WATERMARK].map(|metric| readings.get(metric, Some(row.index), None));
            let mut read = |metric| readings.value(metric, Some(row.index));
            Partition {
                partition: row.index,
                leader: row.leader.map(|broker| focus.setup().broker_ids.of(broker)),
                records: read(Metric::SENT) + read(Metric::WRITTEN_BY_APPLICATIONS),
                share_permille: read(Metric::SHARE),
                log_end,
                high_watermark,
                consumed: read(Metric::PROCESSED),
                lag: row.progress.committed_lag.map(OffsetSpan::offsets),
                lost: read(Metric::LOST),
                stored_twice: read(Metric::DUPLICATED),
                refused: read(Metric::REFUSED),
                longest_unwritable: Unwritable::of(origin, row.index),
            }
        });
        let mut partitions: Vec<Partition> = partitions.collect();
        let is_written_by_applications = origin.writes().relayed > 0;
        if is_written_by_applications {
            // The metric `share` counts only the records of producers, so compute it again, rounded to the nearest.
            let all: u64 = partitions.iter().map(|partition| partition.records).sum();
            for partition in &mut partitions {
                partition.share_permille = (partition.records * 1_000 + all / 2) / all.max(1);
            }
        }

        let observables: BTreeMap<&str, u64> = Metric::of_run(focus).into_iter().collect();
        // Counting the stored records reads all logs, so reuse the count in `observables`. For a mirrored topic, that
        // count is of the wrong region.
        let is_own_origin = std::ptr::eq(origin.world(), focus.world());
        let stored = if is_own_origin {
            observables.get(Metric::STORED.name)
        } else {
            None
        };
        let mut read = |metric| readings.value(metric, None);
        Self {
            topic: focus.topic().name.clone(),
            produced: read(Metric::SENT),
            acknowledged: read(Metric::ACKNOWLEDGED),
            failed: read(Metric::FAILED),
            retried: read(Metric::RETRIED),
            consumed: read(Metric::PROCESSED),
            out_of_order: read(Metric::OUT_OF_ORDER),
            lag: read(Metric::LAG),
            written_by_applications: read(Metric::WRITTEN_BY_APPLICATIONS),
            stored: stored.copied().unwrap_or_else(|| read(Metric::STORED)),
            is_first_group_unused: origin.is_unused_group(),
            partitions,

            outcome: Outcome::of(focus),
            observables,
        }
    }
}
