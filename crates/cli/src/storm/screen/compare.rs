//! Holds the report, *Result*, *Retries*, *Flow* and the headline against the independent counts.

use super::events::EventCounts;
use super::logs::{self, TopicBacklog};
use crate::run::outcome::Outcome;
use partitura_draw::Motion;
use partitura_engine::apps::application::{ConsumerRole, FailurePolicy};
use partitura_engine::base::{Micros, RecordId};
use partitura_engine::observe::Measure;
use partitura_engine::setup::decimal::format_seconds;
use partitura_engine::sim::Focus;
use partitura_invariants::Coverage;
use partitura_lesson::ViewId;
use partitura_run::Side;
use partitura_run::headline::HeadlineTone;
use partitura_run::playback::Playback;
use partitura_scene::choices::Choices;
use partitura_scene::drawing::DrawingRequest;
use partitura_scene::lesson::still::USUAL_SIZE;
use partitura_scene::panel::result::{LINES, metrics};
use partitura_scene::shown::ShownRun;
use partitura_scene::status_line::StatusLine;
use partitura_scene::style::Style;
use partitura_scene::views::DrawnView;
use partitura_scene::views::retries::RetriesScene;
use partitura_scene::views::retries::flow::ColumnKind;
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

/// A record that has been failing for this long is stuck.
const STUCK_US: Micros = 1_000_000;
/// A retry that has been due for this long is stuck.
const OVERDUE_US: Micros = 10_000_000;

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

    /// Counts the forwarded records that are neither finished nor in reach of the group. The count is a range while the
    /// group holds records in memory, which the logs cannot show.
    fn gone(&self) -> RangeInclusive<u64> {
        let is_stored = |id| self.backlogs.values().any(|backlog| backlog.uncommitted.contains(id));
        let forwarded = self.events.forwarded.iter();
        let gone = forwarded.filter(|id| !self.is_finished(id) && !is_stored(*id)).count() as u64;

        let holds_records = self.backlogs.keys().any(|role| {
            let group = self.focus.group().name_for(*role);
            let mut consumers = self.focus.consumers_of(&group);
            consumers.any(|(_, consumer)| consumer.is_busy() || consumer.owned().any(|owned| owned.buffered > 0))
        });
        if holds_records || self.events.has_writes_in_flight() || !self.has_one_region() {
            0..=gone
        } else {
            gone..=gone
        }
    }

    /// Whether this region's trace has all that the group has processed.
    fn has_one_region(&self) -> bool {
        self.focus.in_both_regions().is_none()
    }
}

impl Comparison {
    pub(super) fn compare(&mut self, playback: &Playback, events: &EventCounts) {
        // The page draws at any moment, and what it has cached then must not spoil a later count.
        let shown = ShownRun::from_playback(playback, Side::Left, false, &ShownRun::default());
        let focus = playback.run().focus();
        self.now_us = focus.now();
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
        let scene = RetriesScene::from_run(
            playback.run(),
            &moment.shown.view,
            &moment.shown.palette,
            &moment.shown.symptoms,
            None,
        );
        self.report(&moment);
        self.result(&moment);
        self.retry_columns(&moment, &scene);
        self.retry_lists(&moment, &scene);
        self.flow(&moment, &scene);
        self.headline(&moment);
    }

    fn equal(&mut self, name: &'static str, shown: u64, counted: u64) {
        self.within(name, shown, counted..=counted);
    }

    fn within(&mut self, name: &'static str, shown: u64, counted: RangeInclusive<u64>) {
        self.coverage.entry(name).or_default().applied += u64::from(*counted.start() > 0);
        if !counted.contains(&shown) && !self.mismatches.iter().any(|known| known.starts_with(name)) {
            let at = format_seconds(self.now_us);
            self.mismatches
                .push(format!("{name} is {shown} at {at} s, expected {counted:?}"));
        }
    }

    fn report(&mut self, moment: &Moment) {
        let Moment { focus, events, .. } = moment;
        let outcome = Outcome::of(*focus);
        if let [_] = outcome.groups[..] {
            self.equal(
                "report: in the DLQ",
                outcome.outcomes.dead_letters,
                moment.waiting(ConsumerRole::DeadLetter),
            );
            self.equal("report: skipped", outcome.skipped, events.skipped.len() as u64);
        }

        if moment.has_overdue_retries() {
            self.equal(
                "report: warnings of overdue retries",
                (!outcome.overdue_retries.is_empty()).into(),
                1,
            );
        }

        let group = outcome.groups.iter().find(|group| group.group == focus.group().name());
        let Some(balance) = group.and_then(|group| group.balance) else {
            return;
        };
        if !moment.has_one_region() {
            return;
        }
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
        let name = &focus.topic().name;
        let has_other_writers = focus.setup().systems.service_topic == *name
            || focus
                .setup()
                .groups
                .iter()
                .any(|group| group.application.written_topics().any(|topic| topic == name));
        if !has_other_writers {
            self.within("balance: sum", balance.total(), writes.acknowledged..=writes.sent);
        }
    }

    fn result(&mut self, moment: &Moment) {
        let values = metrics(moment.focus);
        let line = |measure| {
            LINES
                .iter()
                .position(|line| line.measure == measure)
                .map_or(0, |index| values[index])
        };

        let in_retry = moment.retry_topics().map(|backlog| backlog.waiting).sum();
        self.equal("Result: in retry topics", line(Measure::IN_RETRY), in_retry);
        self.equal(
            "Result: in the DLQ",
            line(Measure::DEAD_LETTERS),
            moment.waiting(ConsumerRole::DeadLetter),
        );
        self.equal(
            "Result: skipped",
            line(Measure::SKIPPED),
            moment.events.skipped.len() as u64,
        );

        // A record that a retry group has passed over is in the line "never processed" instead.
        let (min, max) = moment.gone().into_inner();
        let min = min.saturating_sub(line(Measure::LOST_BY_GROUP));
        self.within("Result: lost after a failure", line(Measure::LOST_IN_RETRY), min..=max);
    }

    fn retry_columns(&mut self, moment: &Moment, scene: &RetriesScene) {
        for column in &scene.columns {
            let role = match column.of {
                ColumnKind::Main => ConsumerRole::Main,
                ColumnKind::Tier(tier) => ConsumerRole::Retry(tier),
                ColumnKind::DeadLetters => ConsumerRole::DeadLetter,
            };
            let counts = moment.events.topic(role);
            let exit = |id| {
                column
                    .ends
                    .iter()
                    .find(|exit| exit.id == id)
                    .map_or(0, |exit| exit.count)
            };

            self.equal("Retries: processed", exit("processed"), counts.processed);
            self.equal("Retries: skipped", exit("skipped"), counts.skipped);
            if let Some(arrow) = &column.arrow {
                self.equal("Retries: waiting", column.waiting, moment.waiting(role));
                self.equal("Retries: failed", arrow.failed, counts.failed_in);
                self.equal("Retries: followed", arrow.followed, counts.followed_in);
            }
            if role == ConsumerRole::DeadLetter {
                self.equal("Retries: sent back", exit("redriven"), moment.events.redriven);
            }
        }
    }

    fn retry_lists(&mut self, moment: &Moment, scene: &RetriesScene) {
        let dead = moment.waiting(ConsumerRole::DeadLetter);
        self.within(
            "Retries: listed dead letters",
            scene.letters.len() as u64,
            dead.min(1)..=dead,
        );

        // A dead letter may be older than the last redeployment.
        let applications = || moment.focus.group_so_far().map(|group| &group.application);
        if applications()
            .all(|it| it.policy == FailurePolicy::RetryTopics && it.retries_poison && !it.shares_retry_topics)
        {
            let attempts = || applications().map(|it| u64::from(it.tiers()) + 1);
            let expected = attempts().min().unwrap_or(0)..=attempts().max().unwrap_or(0);
            for letter in &scene.letters {
                self.within(
                    "Retries: attempts of a dead letter",
                    letter.attempts.into(),
                    expected.clone(),
                );
            }
        }

        for record in &moment.events.failing {
            if moment.focus.now() >= record.since_us + STUCK_US {
                let location = format!("{} @ {}", record.partition.index, record.offset);
                let is_listed = scene.blocking.iter().any(|row| row.location.ends_with(&location));
                self.equal("Retries: rows of a blocking record", is_listed.into(), 1);
            }
        }
    }

    fn flow(&mut self, moment: &Moment, scene: &RetriesScene) {
        let Some(view) = DrawnView::of(ViewId::Flow) else {
            return;
        };
        let request = DrawingRequest {
            run: moment.playback.run(),
            style: Style::from_playback(moment.playback),
            shown: &moment.shown,
            size: USUAL_SIZE,
            choices: &Choices::default(),
            wants_description: false,
        };
        let hotspots = view.draw(request, Motion::default().at(0.0, true, false)).hotspots;

        for role in moment.focus.group().side_roles() {
            let topic = moment.focus.topic_for(role) + " ";
            let lane = hotspots.iter().find(|hotspot| hotspot.description.starts_with(&topic));
            let counter = lane.and_then(|lane| lane.value).unwrap_or(0);
            self.equal("Flow: waiting", counter, moment.waiting(role));
        }
        if !moment.events.has_writes_in_flight() && scene.letters.iter().all(|letter| !letter.is_leaving) {
            // The strip shows some of the dead letters, among them those that were redriven.
            let strip = hotspots.iter().find(|hotspot| hotspot.id == "dead-letters");
            let records = hotspots.iter().filter(|hotspot| hotspot.id.starts_with("record"));
            let tiles = records.filter(|record| strip.is_some_and(|strip| strip.rect.overlaps(&record.rect)));
            let logs = moment.focus.retry_logs().logs(ConsumerRole::DeadLetter);
            let stored = logs.iter().map(|side| side.log.records()).max().unwrap_or(0);
            let dead = moment.waiting(ConsumerRole::DeadLetter);
            self.within("Flow: tiles in the DLQ", tiles.count() as u64, dead.min(1)..=stored);
        }
    }

    fn headline(&mut self, moment: &Moment) {
        let line = StatusLine::from_playback(moment.playback, Side::Left, &moment.shown.symptoms);
        let is_alarming = line.is_some_and(|line| matches!(line.tone, HeadlineTone::Bad | HeadlineTone::Warn));
        let warns = is_alarming && !moment.shown.symptoms.is_empty();

        let now = moment.focus.now();
        let is_blocked = moment
            .events
            .failing
            .iter()
            .any(|record| now >= record.since_us + STUCK_US);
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
