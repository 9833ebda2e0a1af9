//! The outcome of the records, and trials of the same run with other settings.

use crate::palette::Palette;
use partitura_draw::KeyMark;
use partitura_engine::base::{EventId, Micros};
use partitura_engine::observe::{MergedSubject, Metric, Readings};
use partitura_engine::setup::{ScopedSetting, Setting};
use partitura_engine::sim::Focus;
use partitura_engine::trace::DeliveryOutcome::{InDeadLetters, Lost, ProcessedTwice, Refused, StoredTwice};
use partitura_engine::trace::LedgerColumn;
use partitura_format::{grouped, time_down};
use partitura_lesson::{IntendedSymptom, IntendedSymptoms, Span, Text};
use partitura_run::Run;
use partitura_run::derived::symptom::Bottleneck;
use partitura_run::{Action, Plan};
use std::rc::Rc;

/// A line of the ledger in the panel *Result*: a metric with its label and explanation.
pub struct ResultLine {
    /// The metric that the line shows.
    pub metric: &'static Metric,
    /// The label of the line.
    pub name: &'static str,
    /// A short explanation of the count.
    pub about: &'static str,
    /// The column whose records can be listed. `None` if the metric has no list of records.
    pub column: Option<LedgerColumn>,
    /// Whether a count above zero indicates a problem.
    pub is_bad: bool,
}

macro_rules! lines {
    ($($metric:ident $name:tt $about:tt $column:expr, $is_bad:literal;)*) => {
        /// The lines in display order: the outcome of the records, then records that the shown group
        /// processed never or twice, then those of two regions, then rare ones.
        pub const LINES: &[ResultLine] = &[$(ResultLine {
            metric: Metric::$metric,
            name: $name,
            about: $about,
            column: $column,
            is_bad: $is_bad,
        },)*];
    };
}

lines! {
    SENT "sent" "accepted by send()" Some(LedgerColumn::Sent), false;
    ACKNOWLEDGED "acknowledged" "the producer counts them as stored" Some(LedgerColumn::Acknowledged), false;
    REFUSED (Refused.label()) (Refused.about()) Some(LedgerColumn::Refused), true;
    ABANDONED "died with their producer" "no result, and no error. Some may be stored" None, true;
    WITHOUT_PRODUCER_ID "without a producer id" "producers that cannot send until a broker gives them one" None, false;
    RETRIED_RECORDS "retried by producers" "sent more than once, not counting consumers’ retries"
        Some(LedgerColumn::Retried), false;
    DUPLICATED (StoredTwice.label()) (StoredTwice.about()) Some(LedgerColumn::StoredTwice), true;
    LOST (Lost.label()) (Lost.about()) Some(LedgerColumn::Lost), true;
    LOST_BY_GROUP "never processed" "skipped by auto.offset.reset, or committed too early" None, true;
    SKIPPED "skipped" "the application could not process them" None, true;
    LOST_IN_RETRY "lost after a failure" "committed, but in no retry topic or DLQ" None, true;
    UNPROCESSED "lag" "stored, and not processed yet" None, false;
    P99_US "latency" "99 of 100 are processed this soon after send()" None, false;
    EFFECTS "took effect" "each counted once" None, false;
    REDELIVERED (ProcessedTwice.label()) (ProcessedTwice.about()) None, true;
    EFFECTS_REPEATED "took effect twice" "an idempotent consumer prevents this" None, true;
    IN_RETRY "in retry topics" "they wait for their next attempt" None, false;
    DEAD_LETTERS (InDeadLetters.label()) (InDeadLetters.about()) None, false;
    SHARE_PROCESSED "processed by share groups" "a duplicate counts again" None, false;
    SHARE_LAG "share lag" "not finished by share groups yet" None, false;
    SHARE_DEAD_LETTERED "in a share group’s DLQ" "rejected, or delivered too often" None, false;
    SHARE_DEAD_LETTERS_LOST "lost by a share group" "given up, but in no DLQ" None, true;
    SHARE_SKIPPED "skipped by a share group" "they failed, and got no dead letter" None, true;
    SHARE_NEVER_READ "never read by a share group" "before its start offset, or deleted too early" None, true;
    ABORTED_RECORDS "aborted" "read_committed consumers do not get them" None, false;
    ABORTED_PROCESSED "aborted, but processed" "read_committed prevents this" None, true;
    REMOVED "removed from the log" "by retention, compaction or DeleteRecords" None, false;
    PROCESSED_IN_BOTH "processed in both regions" "duplicates after a failover" None, true;
    NOT_MIRRORED "only in east" "MirrorMaker has not mirrored them yet" None, false;
    ABORTED_MIRRORED "aborted, but mirrored" "plain records in the other region" None, true;
    NOT_MIRRORED_FROM_WEST "only in west" "MirrorMaker has not mirrored them yet" None, false;
    NEVER_MIRRORED "never mirrored" "deleted before MirrorMaker mirrored them" None, true;
    MIRRORED_LOST "lost in the remote topic" "acknowledged to MirrorMaker, and not in the log" None, true;
    DELETED_UNREAD "deleted unread" "the group has not reached them yet" None, true;
    DROPPED_RECORDS "dropped by the stream" "late, or without a key or a value" None, true;
    UNJOINED "not joined" "the table had no row for them" None, true;
    MISSING_EVENTS "only in the database" "rows without an event in the topic" None, true;
    FAILED_COMMITS "failed commits" "the coordinator did not store the offsets" None, false;
    POLL_TIMEOUTS "poll timeouts" "no poll within max.poll.interval.ms" None, false;
    FATAL_ERRORS "ended by an error" "processes, for example with a full disk" None, true;
}

impl ResultLine {
    /// Whether `count` is drawn in red, because it shows a problem that the lesson does not intend.
    #[must_use]
    pub fn is_fault(&self, count: u64, intended: IntendedSymptoms) -> bool {
        self.is_bad && count > 0 && !intended.has(IntendedSymptom::of_metric(self.metric))
    }

    /// Formats a value of this line's metric, or a difference of two values, as a duration or a count.
    #[must_use]
    pub fn written(&self, value: u64) -> String {
        if self.metric == Metric::P99_US {
            time_down(value)
        } else {
            grouped(value)
        }
    }

    /// Whether the line's metric is known only for simulated applications.
    #[must_use]
    pub fn needs_application(&self) -> bool {
        [
            Metric::P99_US,
            Metric::EFFECTS,
            Metric::REDELIVERED,
            Metric::EFFECTS_REPEATED,
            Metric::LOST_BY_GROUP,
        ]
        .contains(&self.metric)
    }

    /// Whether the line is about the progress of the shown consumer group.
    #[must_use]
    pub fn is_about_group(&self) -> bool {
        self.metric == Metric::UNPROCESSED || self.needs_application()
    }

    /// Whether the line is shown although its count is 0.
    #[must_use]
    pub fn is_always_shown(&self, has_regions: bool) -> bool {
        let of_regions = [
            Metric::PROCESSED_IN_BOTH,
            Metric::NOT_MIRRORED,
            Metric::ABORTED_MIRRORED,
        ];
        if of_regions.contains(&self.metric) {
            return has_regions;
        }
        self.is_about_group() || self.column.is_some()
    }
}

/// The values of all [`LINES`], in the same order.
pub type ResultMetrics = [u64; LINES.len()];

/// Reads the current ledger values of a run. The lines about producing refer to the [origin](Focus::origin) of the
/// records.
#[must_use]
pub fn metrics(focus: Focus) -> ResultMetrics {
    let mut of_origin = Readings::new(focus.origin());
    let mut readings = Readings::new(focus);
    std::array::from_fn(|index| match &LINES[index] {
        line if line.column.is_some() => of_origin.value(line.metric, None),
        line => readings.value(line.metric, None),
    })
}

/// The maximum number of records listed for a ledger column.
pub const LISTED: usize = 200;

/// A record in the list for a ledger column, such as the lost records.
#[derive(Debug, Clone, PartialEq)]
pub struct LedgerRow {
    /// The letters and colour of the record's subject.
    pub key: KeyMark,
    /// The record's subject and its sequence number.
    pub subject: String,
    /// The record's own text, if it has one.
    pub value: Option<String>,
    /// Partition and offset, such as `P2 @ 41`.
    pub location: String,
    /// The time at which the record was sent.
    pub at_us: Micros,
    /// The event that put the record into the column.
    pub event: EventId,
}

/// The count for one subject, merged from all consumers.
#[derive(Debug, Clone, PartialEq)]
#[allow(missing_docs)] // Plain data.
pub struct MergedRow {
    /// The subject's letters and colour.
    pub key: KeyMark,
    pub subject: String,
    /// Records sent about the subject.
    pub sent: u64,
    /// The total of all partial counts.
    pub counted: u64,
    /// Number of partitions with a partial count.
    pub partitions: u32,
    /// Records processed after a later one about the same subject.
    pub late: u64,
}

/// Maximum number of subjects with a total.
const MERGED: usize = 5;

/// Returns the totals of the most frequent subjects, merged from their partial counts, as after salting. Empty while
/// there is nothing to merge: each subject has one count in one partition, and its records are in order.
#[must_use]
pub fn merged(run: &Run, palette: &Palette) -> Rc<[MergedRow]> {
    let subjects = run.focus().merged_subjects();
    let is_split_or_reordered =
        |subject: &MergedSubject| subject.partials > 1 || subject.partitions > 1 || subject.out_of_order > 0;
    if !subjects.iter().any(is_split_or_reordered) {
        return Rc::new([]);
    }
    let row = |merged: &MergedSubject| MergedRow {
        key: palette.mark(merged.subject),
        subject: palette.text(merged.subject).to_owned(),
        sent: merged.sent,
        counted: merged.aggregate,
        partitions: merged.partitions,
        late: merged.out_of_order,
    };
    subjects.iter().take(MERGED).map(row).collect()
}

/// Returns the first records of a ledger column, at most [`LISTED`].
#[must_use]
pub fn rows(run: &Run, column: LedgerColumn, palette: &Palette) -> Rc<[LedgerRow]> {
    let focus = run.focus();
    let texts = focus.dictionary();
    let lines = focus.ledger_lines(column, LISTED);
    let row = |line: &partitura_engine::trace::LedgerLine| {
        let record = line.offset.and_then(|offset| focus.record_at(line.partition, offset));
        LedgerRow {
            key: palette.mark(line.subject),
            subject: format!("{} #{}", texts.key_text(line.subject), line.sequence),
            value: record
                .and_then(|record| record.value)
                .map(|value| texts.value_text(value).to_string()),
            location: match line.offset {
                Some(offset) => format!("P{} @ {offset}", line.partition),
                None => format!("P{}", line.partition),
            },
            at_us: line.sent_us,
            event: line.event,
        }
    };
    lines.iter().map(row).collect()
}

/// The ledger of the first run, kept for comparison while the same run is played with other settings.
#[derive(Debug, Clone, PartialEq)]
pub struct KeptResult {
    /// The plan of the run whose result is kept.
    pub plan: Plan,
    /// The virtual time at which the metrics were read.
    pub at_us: Micros,
    /// The values of all ledger lines at `at_us`.
    pub metrics: ResultMetrics,
}

impl KeptResult {
    /// The current ledger of a run.
    #[must_use]
    pub fn from_run(run: &Run) -> Self {
        Self {
            plan: run.plan().clone(),
            at_us: run.now(),
            metrics: metrics(run.focus()),
        }
    }
}

/// The same run with other settings: one changed setting, or a variant from the scenario file.
#[derive(Debug, Clone, PartialEq)]
pub struct Trial {
    /// The title that names the difference: `acks=1`, or the variant's title.
    pub title: String,
    /// The value in the first run, such as `acks=all`.
    pub before: String,
    settings: Vec<(ScopedSetting, String)>,
    actions: Vec<Action>,
    /// The explanation of the scenario's author, or the trade-off of a remedy. It may be empty.
    pub about: String,
}

impl Trial {
    /// A trial with the given settings.
    #[must_use]
    pub fn new(title: &str, before: &str, settings: Vec<(ScopedSetting, String)>) -> Self {
        Self {
            title: title.to_owned(),
            before: before.to_owned(),
            settings,
            actions: Vec::new(),
            about: String::new(),
        }
    }

    /// The plan of the trial: the same seed and the same actions, with the trial's settings, from the start.
    ///
    /// # Errors
    ///
    /// Names the setting that does not accept its value.
    pub fn plan(&self, first: &Plan) -> Result<Plan, String> {
        let mut plan = first.clone();
        let setup = first.setup()?;
        for (setting, value) in &self.settings {
            // An action that changes the setting later would undo the trial.
            plan.actions
                .retain(|action| setting.value_of(&action.command, &setup).is_none());
            plan.set(setting.clone(), value)?;
        }
        for action in &self.actions {
            // Keep the actions in order of time. The trial's action goes after those at the same time.
            let index = plan.actions.partition_point(|other| other.at_us <= action.at_us);
            plan.insert(index, action.clone())?;
        }
        Ok(plan)
    }
}

/// The text without its markup.
fn plain(text: &Text) -> String {
    let content = |span: &Span| match span {
        Span::Text(content) | Span::Code(content) | Span::Emphasis(content) | Span::Term { shown: content, .. } => {
            content.clone()
        }
    };
    text.0.iter().map(content).collect()
}

/// Settings offered as trials, the best-known one first.
const TRIED: [(&Setting, &[&str]); 4] = [
    (Setting::ACKS, &["1", "0", "all"]),
    (Setting::MIN_INSYNC_REPLICAS, &["1", "2", "3"]),
    (Setting::UNCLEAN_LEADER_ELECTION_ENABLE, &["true", "false"]),
    (Setting::ENABLE_IDEMPOTENCE, &["false", "true"]),
];

/// Returns the variants of the plan's scenario as trials.
#[must_use]
pub fn variants(first: &Plan) -> Vec<Trial> {
    let variants = first.scenario.variants.iter().map(|variant| Trial {
        title: variant.title.clone(),
        before: first.scenario.title.clone(),
        settings: variant.settings.clone(),
        actions: variant
            .actions
            .iter()
            .map(|(at_us, command)| Action::new(*at_us, command.clone()))
            .collect(),
        about: plain(&variant.text),
    });
    variants.collect()
}

/// Returns the trials for a run: the variants of its scenario, then changes of single settings of the shown topic. If
/// the run has a `bottleneck`, its remedies replace those single changes. Each trial changes `first`, the original
/// plan, even if `shown` is a trial itself.
#[must_use]
pub fn trials(first: &Plan, shown: &Run, bottleneck: Option<&Bottleneck>) -> Vec<Trial> {
    let Ok(setup) = first.setup() else {
        return Vec::new();
    };
    let mut trials = variants(first);
    if let Some(bottleneck) = bottleneck {
        let is_playable = |trial: &Trial| trial.plan(first).is_ok_and(|plan| plan.setup().is_ok());
        trials.extend(
            super::remedies::remedies(shown, bottleneck)
                .into_iter()
                .filter(is_playable),
        );
        return trials;
    }

    for (setting, values) in TRIED {
        let scoped = shown.scoped(setting);
        let current = scoped.read(&setup);
        let is_alternative = |value: &&&str| **value != current && setting.canonical(value).is_ok();
        trials.extend(values.iter().filter(is_alternative).map(|value| Trial {
            title: setting.label_with(value),
            before: setting.label_with(&current),
            settings: vec![(scoped.clone(), (*value).to_owned())],
            actions: Vec::new(),
            about: String::new(),
        }));
    }
    trials
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_lesson::Scenario;

    fn run() -> Run {
        let scenario = Rc::new(Scenario::built_in("world-cup").unwrap());
        Run::open(Plan::new(scenario)).unwrap()
    }

    fn named(trials: &[Trial], title: &str) -> Trial {
        trials
            .iter()
            .find(|trial| trial.title == title)
            .expect("a trial")
            .clone()
    }

    #[test]
    fn the_current_value_is_not_offered_as_a_trial() {
        let trials = trials(run().plan(), &run(), None);
        let acks = named(&trials, "acks=1").before;
        assert!(trials.iter().all(|trial| trial.title != acks), "{trials:?}");
    }

    #[test]
    fn a_second_trial_is_compared_with_the_first_run() {
        let mut run = run();
        let first = KeptResult::from_run(&run);
        let trials = trials(&first.plan, &run, None);
        run.play(named(&trials, "acks=1").plan(&first.plan).unwrap()).unwrap();
        run.play(named(&trials, "min.insync.replicas=3").plan(&first.plan).unwrap())
            .unwrap();
        let acks = Setting::find("acks").unwrap();
        assert_eq!(
            run.value(acks),
            acks.read(&first.plan.setup().unwrap()),
            "only one setting differs"
        );
    }
}
