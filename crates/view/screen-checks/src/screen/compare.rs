//! Holds the report, *Result*, *Flow*, its lists of attempts and the headline against the independent counts.

use super::events::{EventCounts, FailingRecord};
use super::logs::{self, TopicBacklog};
use super::report::Report;
use partitura_engine::apps::application::{ConsumerRole, FailurePolicy};
use partitura_engine::base::{Micros, RecordId};
use partitura_engine::observe::Metric;
use partitura_engine::setup::decimal::format_seconds;
use partitura_engine::sim::Focus;
use partitura_invariants::Coverage;
use partitura_lesson::ViewId;
use partitura_run::RecordName;
use partitura_run::Side;
use partitura_run::derived::headline::HeadlineTone;
use partitura_run::derived::symptom::SymptomKind;
use partitura_run::playback::Playback;
use partitura_scene::choices::Choices;
use partitura_scene::destination::Destination;
use partitura_scene::drawing::{DrawingRequest, Hotspot, ViewState};
use partitura_scene::lesson::still::USUAL_SIZE;
use partitura_scene::menu::{MenuAction, menu_of};
use partitura_scene::panel::result::{LINES, metrics};
use partitura_scene::shown::ShownRun;
use partitura_scene::status_line::StatusLine;
use partitura_scene::style::Style;
use partitura_scene::target::Target;
use partitura_scene::views::DrawnView;
use partitura_scene::views::flow::attempts::{AttemptResult, RecordAttempts, RecordState};
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

/// A record that has been failing for this long is stuck.
const STUCK_US: Micros = 1_000_000;
/// A retry that has been due for this long is stuck.
const OVERDUE_US: Micros = 10_000_000;
/// With up to this many failed and forwarded records, the trace has the history of each.
const KEPT_HISTORIES: usize = 1_000;

/// The comparisons of a run so far.
#[derive(Debug, Default)]
pub(super) struct Comparison {
    /// How often each number was compared with a count above 0.
    pub(super) coverage: Coverage,
    /// The first mismatch of each number, in order of time.
    pub(super) mismatches: Vec<String>,
    now_us: Micros,
}

/// One moment of a run: what the page has, and what the trace and the logs say.
struct Moment<'a> {
    playback: &'a Playback,
    shown: ShownRun,
    focus: Focus<'a>,
    events: &'a EventCounts,
    backlogs: BTreeMap<ConsumerRole, TopicBacklog>,
}

impl Moment<'_> {
    fn waiting(&self, role: ConsumerRole) -> u64 {
        self.backlogs.get(&role).map_or(0, |backlog| backlog.waiting)
    }

    fn retry_topics(&self) -> impl Iterator<Item = &TopicBacklog> {
        let tiers = ConsumerRole::Retry(1)..ConsumerRole::DeadLetter;
        self.backlogs.range(tiers).map(|(_, backlog)| backlog)
    }

    fn has_overdue_retries(&self) -> bool {
        self.retry_topics().any(|backlog| backlog.overdue_us >= OVERDUE_US)
    }

    fn is_finished(&self, id: &RecordId) -> bool {
        self.events.processed.contains(id) || self.events.skipped.contains(id)
    }

    /// Counts the records that were lost after a failure: forwarded to a retry topic or the DLQ, but neither finished
    /// nor in a log where the group would still read them. The count is a range while the group holds records in
    /// memory, which the logs cannot show.
    fn gone(&self) -> RangeInclusive<u64> {
        let is_stored = |id| self.backlogs.values().any(|backlog| backlog.uncommitted.contains(id));
        let forwarded = self.events.forwarded.iter();
        let gone = forwarded.filter(|id| !self.is_finished(id) && !is_stored(*id)).count() as u64;

        let holds_records = self.backlogs.keys().any(|role| {
            let group = self.focus.group().name_for(*role);
            let mut consumers = self.focus.consumers_of(&group);
            consumers.any(|(_, consumer)| consumer.is_busy() || consumer.owned().any(|owned| owned.buffered > 0))
        });
        // A record may also be on its way to the log, or have been processed in the other region.
        if holds_records || self.events.has_writes_in_flight() || !self.has_one_region() {
            0..=gone
        } else {
            gone..=gone
        }
    }

    /// Returns the records that have been failing for so long that the screen must show them.
    fn stuck_records(&self) -> impl Iterator<Item = &FailingRecord> {
        let failing = self.events.failing.iter();
        failing.filter(|record| self.focus.now() >= record.since_us + STUCK_US)
    }

    /// Returns the list that a click on the record opens.
    fn attempts(&self, (subject, sequence): RecordId) -> RecordAttempts {
        let subject = self.shown.palette.text(subject).to_owned();
        RecordAttempts::from_run(self.playback.run(), &self.shown.view, &RecordName { subject, sequence })
    }

    /// Returns the dead letters that the menu of the DLQ lists.
    fn listed_dead_letters(&self) -> Vec<RecordId> {
        let menu = menu_of(Target::DeadLetterQueue, &self.shown.view, self.focus);
        let entries = menu.into_iter().flat_map(|menu| menu.entries);
        let ids = entries.filter_map(|entry| match entry.does {
            MenuAction::OpenView(Destination::Record(name)) => {
                Some((self.focus.dictionary().find_key(&name.subject)?, name.sequence))
            }
            _ => None,
        });
        ids.collect()
    }

    /// Whether this region's trace has all that the group has processed.
    fn has_one_region(&self) -> bool {
        self.focus.in_both_regions().is_none()
    }
}

impl Comparison {
    /// Checks all that the page shows against `events` and the logs, unless a leader or a coordinator is missing.
    pub(super) fn compare(&mut self, playback: &Playback, report: &Report, events: &EventCounts) {
        // No lesson step highlights anything in the snapshot.
        let may_point = false;
        // The snapshot is taken even if nothing can be compared now: the page draws at any moment, and what it has
        // cached then must not spoil a later count.
        let shown = ShownRun::from_playback(playback, Side::Left, may_point, &ShownRun::default());
        let focus = playback.run().focus();
        self.now_us = focus.now();
        self.lags(playback, &shown, report, events);
        let Some(backlogs) = logs::read(focus, events) else {
            return;
        };

        let moment = Moment {
            playback,
            shown,
            focus,
            events,
            backlogs,
        };
        self.report(report, &moment);
        self.result(&moment);
        self.flow(&moment);
        self.dead_letters(&moment);
        self.blocking_records(&moment);
        self.headline(&moment);
    }

    /// Compares only the lags.
    pub(super) fn compare_lags(&mut self, playback: &Playback, report: &Report, events: &EventCounts) {
        let shown = ShownRun::from_playback(playback, Side::Left, false, &ShownRun::default());
        self.now_us = playback.run().now();
        self.lags(playback, &shown, report, events);
    }

    /// Counts how often a circumstance was met, to show that the storms reach it.
    pub(super) fn cover(&mut self, name: &'static str, is_met: bool) {
        self.coverage.entry(name).or_default().applied += u64::from(is_met);
    }

    pub(super) fn equal(&mut self, name: &'static str, shown: u64, counted: u64) {
        self.within(name, shown, counted..=counted);
    }

    /// Records a mismatch, unless the `shown` number is within the `counted` range. Keeps only the first for each name.
    pub(super) fn within(&mut self, name: &'static str, shown: u64, counted: RangeInclusive<u64>) {
        self.coverage.entry(name).or_default().applied += u64::from(*counted.start() > 0);
        if !counted.contains(&shown) && !self.mismatches.iter().any(|known| known.starts_with(name)) {
            let at = format_seconds(self.now_us);
            self.mismatches
                .push(format!("{name} is {shown} at {at} s, expected {counted:?}"));
        }
    }

    /// Checks the report of `partitura run`.
    fn report(&mut self, report: &Report, moment: &Moment) {
        let Moment { focus, events, .. } = moment;
        // The counts are those of the shown group, so they equal the totals only if it is the only one.
        if let [_] = report.groups[..] {
            self.equal(
                "report: in the DLQ",
                report.dead_letters,
                moment.waiting(ConsumerRole::DeadLetter),
            );
            self.equal("report: skipped", report.skipped, events.skipped.len() as u64);
        }

        if moment.has_overdue_retries() {
            self.equal(
                "report: warnings of overdue retries",
                report.has_overdue_retries.into(),
                1,
            );
        }

        let group = report.groups.iter().find(|(name, _)| name == focus.group().name());
        let Some(balance) = group.and_then(|(_, balance)| *balance) else {
            return;
        };
        // With two regions, this region's events lack a part of what the group has processed.
        if !moment.has_one_region() {
            return;
        }
        // The balance counts each record once, so one that was processed is neither skipped nor in the DLQ.
        let skipped = events.skipped.difference(&events.processed).count();
        let dlq = moment.backlogs.get(&ConsumerRole::DeadLetter);
        let dead = dlq
            .iter()
            .flat_map(|dlq| &dlq.uncommitted)
            .filter(|id| !moment.is_finished(id));
        self.equal("balance: processed", balance.processed, events.processed.len() as u64);
        self.equal("balance: skipped", balance.skipped, skipped as u64);
        self.equal("balance: in the DLQ", balance.in_dlq, dead.count() as u64);

        // The balance has each acknowledged record. One without an acknowledgement may be stored, too.
        let writes = focus.writes();
        if !logs::has_other_writers(*focus) {
            self.within("balance: sum", balance.total(), writes.acknowledged..=writes.sent);
        }
    }

    /// Checks the lines of the panel *Result*.
    fn result(&mut self, moment: &Moment) {
        let values = metrics(moment.focus);
        let line = |metric| {
            LINES
                .iter()
                .position(|line| line.metric == metric)
                .map_or(0, |index| values[index])
        };

        let in_retry = moment.retry_topics().map(|backlog| backlog.waiting).sum();
        self.equal("Result: in retry topics", line(Metric::IN_RETRY), in_retry);
        self.equal(
            "Result: in the DLQ",
            line(Metric::DEAD_LETTERS),
            moment.waiting(ConsumerRole::DeadLetter),
        );
        self.equal(
            "Result: skipped",
            line(Metric::SKIPPED),
            moment.events.skipped.len() as u64,
        );

        // The logs give a range for the records that were lost after a failure. Those that a retry group has passed
        // over are in the line "never processed" instead, which lowers the minimum.
        let (min, max) = moment.gone().into_inner();
        let min = min.saturating_sub(line(Metric::LOST_BY_GROUP));
        self.within("Result: lost after a failure", line(Metric::LOST_IN_RETRY), min..=max);
    }

    /// Checks the menu of the DLQ, and the list of attempts of each dead letter in it.
    fn dead_letters(&mut self, moment: &Moment) {
        let listed = moment.listed_dead_letters();
        let dead = moment.waiting(ConsumerRole::DeadLetter);
        // The menu need not list all dead letters, but it must list one if there are any.
        self.within("menu: listed dead letters", listed.len() as u64, dead.min(1)..=dead);

        // A dead letter may be older than the last redeployment.
        let applications = || moment.focus.group_so_far().map(|group| &group.application);
        // The number of attempts is known only if every failed record passes through all of the group's own retry
        // topics. It then fails once in each of these tiers, and once in the main topic.
        let tries_each_topic = applications()
            .all(|it| it.policy == FailurePolicy::RetryTopics && it.retries_poison && !it.shares_retry_topics);
        let attempts_per_deployment = || applications().map(|it| u64::from(it.tiers()) + 1);
        let expected_attempts =
            attempts_per_deployment().min().unwrap_or(0)..=attempts_per_deployment().max().unwrap_or(0);

        for id in listed {
            let list = moment.attempts(id);
            let is_in_dlq = matches!(list.state, RecordState::DeadLetter { .. } | RecordState::BeingRedriven);
            self.equal("attempts: dead letters in the DLQ", is_in_dlq.into(), 1);
            if tries_each_topic && let Some((ConsumerRole::DeadLetter, letter)) = moment.focus.retry_logs().find(id) {
                self.within(
                    "attempts: header of a dead letter",
                    letter.headers.attempt.into(),
                    expected_attempts.clone(),
                );
            }
            self.failed_attempts(moment, id, &list);
        }
    }

    /// Checks that each stuck record is shown as blocking, and that its partition is marked.
    fn blocking_records(&mut self, moment: &Moment) {
        for record in moment.stuck_records() {
            let list = moment.attempts(record.id);
            // The list of a record that is in the DLQ as well offers its redrive instead.
            let is_shown = matches!(
                list.state,
                RecordState::Blocking(_) | RecordState::DeadLetter { .. } | RecordState::BeingRedriven
            );
            self.equal("attempts: blocking records", is_shown.into(), 1);
            self.failed_attempts(moment, record.id, &list);

            // A blocked partition of the main topic must be marked by its index. A mark for a retry topic has no index,
            // so any mark will do.
            let is_in_main_topic = Some(record.partition.topic) == moment.focus.topic_id();
            let mut symptoms = moment.shown.symptoms.iter();
            let is_marked = symptoms.any(|symptom| {
                let is_there = !is_in_main_topic || symptom.partitions.contains(&record.partition.index);
                symptom.kind == SymptomKind::PartitionBlocked && is_there
            });
            self.equal("Flow: marks of a blocked partition", is_marked.into(), 1);
        }
    }

    /// Checks the time and the topic of each failed attempt in the list of a record.
    fn failed_attempts(&mut self, moment: &Moment, id: RecordId, list: &RecordAttempts) {
        let names = moment.playback.run().world().names();
        let counted = moment.events.failed_attempts.get(&id).map_or(&[][..], Vec::as_slice);
        let is_counted = |at_us, topic: &str| {
            let mut attempts = counted.iter();
            attempts.any(|(failed_us, partition)| *failed_us == at_us && names.topic(partition.topic) == topic)
        };

        let mut listed = 0;
        for attempt in &list.attempts {
            if matches!(attempt.result, AttemptResult::Failed(_)) {
                listed += 1;
                let is_right = is_counted(attempt.at_us, &attempt.topic);
                self.equal("attempts: rows with the right time and topic", is_right.into(), 1);
            }
        }

        // The trace keeps the history of a bounded number of records.
        let may_be_dropped = moment.events.failed_attempts.len() + moment.events.forwarded.len() > KEPT_HISTORIES;
        if !list.is_cut_off && !may_be_dropped {
            self.equal("attempts: failures", listed, counted.len() as u64);
        }
    }

    /// Draws *Flow*, and checks the counters and tiles of the retry topics and the DLQ.
    fn flow(&mut self, moment: &Moment) {
        let hotspots = flow_hotspots(moment.playback, &moment.shown);

        for role in moment.focus.group().side_roles() {
            // The numbers are read from the tooltip of each strip, which begins with its topic's name.
            let topic = moment.focus.topic_for(role) + " ";
            let lane = hotspots.iter().find(|hotspot| hotspot.description.starts_with(&topic));
            let counter = lane.and_then(|lane| lane.value).unwrap_or(0);
            self.equal("Flow: waiting", counter, moment.waiting(role));

            let description = lane.map_or("", |lane| &lane.description);
            let counts = moment.events.topic(role);
            if role == ConsumerRole::DeadLetter {
                let redriven = number_before(" that a redrive has read", description);
                self.equal("Flow: redriven", redriven, moment.events.redriven);
            } else {
                self.equal("Flow: written", number_before(" written", description), counts.written);
                self.equal(
                    "Flow: succeeded",
                    number_before(" succeeded", description),
                    counts.processed,
                );
            }
        }

        // Check the DLQ's tiles only while no record is on its way in or out.
        let is_redriving = moment
            .focus
            .retries()
            .dead_letters
            .iter()
            .any(|letter| letter.is_leaving);
        if !moment.events.has_writes_in_flight() && !is_redriving {
            // The strip must show a tile if a dead letter waits. It may also show redriven ones that are still stored.
            let strip = hotspots.iter().find(|hotspot| hotspot.id == "dead-letters");
            let records = hotspots.iter().filter(|hotspot| hotspot.id.starts_with("record"));
            let tiles = records.filter(|record| strip.is_some_and(|strip| strip.rect.overlaps(&record.rect)));
            let logs = moment.focus.retry_logs().logs(ConsumerRole::DeadLetter);
            let stored = logs.iter().map(|side| side.log.records()).max().unwrap_or(0);
            let dead = moment.waiting(ConsumerRole::DeadLetter);
            self.within("Flow: tiles in the DLQ", tiles.count() as u64, dead.min(1)..=stored);
        }
    }

    /// Checks that the headline warns while the counts show a problem.
    fn headline(&mut self, moment: &Moment) {
        let line = StatusLine::from_playback(moment.playback, Side::Left, &moment.shown.symptoms);
        let is_alarming = line.is_some_and(|line| matches!(line.tone, HeadlineTone::Bad | HeadlineTone::Warn));
        let warns = is_alarming && !moment.shown.symptoms.is_empty();

        let is_blocked = moment.stuck_records().next().is_some();
        let problems = [
            ("headline: warnings of a blocking record", is_blocked),
            ("headline: warnings of overdue retries", moment.has_overdue_retries()),
            ("headline: warnings of lost records", *moment.gone().start() > 0),
            (
                "headline: warnings of skipped records",
                !moment.events.skipped.is_subset(&moment.events.processed),
            ),
        ];
        for (name, is_present) in problems {
            if is_present {
                self.equal(name, warns.into(), 1);
            }
        }
    }
}

/// Returns the number that stands before `words` in `text`, or 0 if there is none.
pub(super) fn number_before(words: &str, text: &str) -> u64 {
    let before = text.split_once(words).map_or("", |(before, _)| before);
    before
        .rsplit(' ')
        .next()
        .and_then(|number| number.replace('\u{202f}', "").parse().ok())
        .unwrap_or(0)
}

/// Draws *Flow*, and returns the parts that have a tooltip.
pub(super) fn flow_hotspots(playback: &Playback, shown: &ShownRun) -> Vec<Hotspot> {
    let request = DrawingRequest {
        run: playback.run(),
        style: Style::from_playback(playback),
        shown,
        size: USUAL_SIZE,
        choices: &Choices::default(),
        wants_description: false,
    };
    let view = DrawnView::of(ViewId::Flow).expect("invariant flow-is-drawn");
    view.draw(request, &mut ViewState::default()).hotspots
}
