//! The retry topics and the dead-letter topic, as lanes below those of the topic.

use super::consumers::{handled, last_handled};
use super::detours::{Detour, station_of};
use super::{FlowHighlights, FlowOutput, ModelInputs};
use crate::views::flow::record::{FlowRecord, Station};
use partitura_draw::RecordLook;
use partitura_engine::apps::application::ConsumerRole;
use partitura_engine::base::Micros;
use partitura_format::seconds_down;
use partitura_run::projections::traffic::{Handler, RecordId};
use tiny_sort::stable::sort_by_key;

/// A retry topic or the dead-letter topic, with all its partitions.
#[derive(Debug, Clone, PartialEq)]
pub(in crate::views::flow) struct SideLane {
    /// The number of a retry topic, from 1, and how long a record waits in it. `None` for the dead-letter topic.
    pub(in crate::views::flow) tier: Option<(u8, Micros)>,
    pub(in crate::views::flow) topic: String,
    pub(in crate::views::flow) waiting: u64,
    /// The waiting records, oldest first, each with the fraction of its delay that has elapsed.
    pub(in crate::views::flow) records: Vec<(f64, FlowRecord)>,
    /// The last records that were processed successfully from this retry topic, newest first.
    pub(in crate::views::flow) handled: Vec<FlowRecord>,
    /// The number of records that have entered this topic during the run.
    pub(in crate::views::flow) entered: u64,
    /// The number of records processed successfully from this retry topic, or of dead letters redriven.
    pub(in crate::views::flow) departed: u64,
    /// Whether dead letters are redriven to this retry topic instead of the main topic (`redrive.to`).
    pub(in crate::views::flow) takes_redrives: bool,
}

impl SideLane {
    /// The maximum number of records that are all drawn large. With more, only the named ones are.
    pub(in crate::views::flow) const LARGE: usize = 7;

    pub(in crate::views::flow) fn station(&self) -> Station {
        self.tier.map_or(Station::Dead, |(tier, _)| Station::Retry(tier))
    }
}

pub(super) fn side_lanes(
    moment: &ModelInputs,
    highlights: &FlowHighlights,
    tail: Option<&FlowOutput>,
) -> Vec<SideLane> {
    let roles = moment.world.group().side_roles();
    if roles.is_empty() || moment.shared.is_some() {
        return Vec::new();
    }

    let view = moment.world.retries();
    let tally = &moment.run.projections().retries;
    let lane = |role: ConsumerRole| {
        let tier = view.tiers.iter().find(|tier| role == ConsumerRole::Retry(tier.tier));
        let mut here: Vec<_> = moment
            .detours
            .iter()
            .filter(|(_, detour)| detour.station == station_of(role))
            .collect();
        sort_by_key(&mut here, |(_, detour)| detour.since_us);
        let is_few = here.len() <= SideLane::LARGE;
        let shown = here
            .iter()
            .map(|(id, detour)| waiting(highlights, **id, detour, is_few));

        let mut lane = SideLane {
            tier: tier.map(|tier| (tier.tier, tier.delay_us)),
            topic: moment.world.topic_for(role),
            waiting: tier.map_or(view.dead, |tier| tier.waiting),
            records: shown.collect(),
            handled: Vec::new(),
            entered: view.counters.sent_to_dead_letters,
            departed: view.counters.redriven,
            takes_redrives: role == moment.world.group().application.redrives_to(),
        };

        // The counters above are those of the dead-letter topic. A retry topic has its own, and a consumer.
        if let ConsumerRole::Retry(tier) = role {
            let counts = tally.counts(role);
            (lane.entered, lane.departed) = (counts.failed_in + counts.followed_in, counts.processed);
            for record in last_handled(moment, Handler::Tier(tier), tail) {
                let mut shown = handled(highlights, record, Station::RetryDone(tier));
                shown.came_from = (Station::Retry(tier), highlights.age_ms(record.at_us));
                shown.travels |= is_few;
                lane.handled.push(shown);
            }
        }
        lane
    };
    roles.into_iter().map(lane).collect()
}

fn waiting(highlights: &FlowHighlights, id: RecordId, detour: &Detour, is_few: bool) -> (f64, FlowRecord) {
    let mut record = highlights.record(id, detour.partition, detour.station, detour.since_us);
    record.came_from = (detour.from, highlights.age_ms(detour.since_us));
    (record.travels, record.is_quiet) = (true, record.title.is_none() && !highlights.named.is_empty());
    record.look = match detour.station {
        Station::Dead => RecordLook::Dead,
        _ if detour.follows => RecordLook::Plain,
        _ => RecordLook::Failed,
    };
    let whole = detour.due_us.saturating_sub(detour.since_us);
    let left = detour.due_us.saturating_sub(highlights.now);
    let share_left = left as f64 / whole.max(1) as f64;
    if detour.station != Station::Dead && (is_few || record.title.is_some()) {
        record.timer = Some((share_left, seconds_down(left)));
    }
    (1.0 - share_left, record)
}
