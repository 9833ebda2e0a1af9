//! Picks the failed records to draw: those in the retry topics and the DLQ, and those on their way there or back.

use crate::views::flow::record::Station;
use partitura_engine::apps::application::ConsumerRole;
use partitura_engine::base::{Micros, RecordId};
use partitura_engine::log::FailureWhy;
use partitura_engine::observe::FailedView;
use partitura_run::Run;
use std::collections::BTreeMap;

/// The number of records that are sampled from a retry topic or the DLQ.
const SAMPLED: u64 = 200;

/// Where a failed record is, or is being written to.
#[derive(Debug, Clone, Copy)]
pub(super) struct Detour {
    pub(super) station: Station,
    pub(super) from: Station,
    pub(super) since_us: Micros,
    /// The earliest time of the next attempt.
    pub(super) due_us: Micros,
    /// The record's partition in the main topic.
    pub(super) partition: u16,
    /// Whether the record only stays behind an earlier record of its key.
    pub(super) follows: bool,
}

/// Returns the station of the topic that the consumers with this role read.
pub(super) fn station_of(role: ConsumerRole) -> Station {
    match role {
        ConsumerRole::Main => Station::Lane,
        ConsumerRole::Retry(tier) => Station::Retry(tier),
        ConsumerRole::DeadLetter => Station::Dead,
    }
}

/// Reads a sample of the failed records from the logs. It includes all named records.
pub(super) fn detours(run: &Run) -> BTreeMap<RecordId, Detour> {
    let group = run.focus().group();
    let logs = run.focus().retry_logs();
    let mut found: Vec<(ConsumerRole, FailedView)> = Vec::new();
    for role in group.side_roles() {
        found.extend(logs.sample(role, SAMPLED).into_iter().map(|failed| (role, failed)));
    }
    let named = run.projections().traffic.named.all();
    found.extend(named.iter().filter_map(|record| logs.find(record.id)));
    found.extend(logs.in_flight().take(SAMPLED as usize));

    // A record has one tile, so a later entry replaces an earlier one.
    let mut detours = BTreeMap::new();
    for (role, failed) in found.iter().filter(|(_, failed)| !failed.is_sent_back) {
        detours.insert(failed.id(), Detour::new(*role, failed, group.application.tiers()));
    }
    detours
}

impl Detour {
    fn new(role: ConsumerRole, failed: &FailedView, tiers: u8) -> Self {
        let headers = failed.headers;
        let follows = headers.error == FailureWhy::Follows;
        let tier_before = match role {
            ConsumerRole::Retry(tier) => tier - 1,
            _ => headers.attempt.saturating_sub(1).min(tiers.into()) as u8,
        };
        let is_redriven = headers.attempt == 0 && !follows;
        Self {
            station: station_of(role),
            from: match tier_before {
                _ if is_redriven => Station::Dead,
                0 => Station::Lane,
                tier => Station::Retry(tier),
            },
            since_us: failed.since_us,
            due_us: headers.due_us,
            partition: headers.original_partition.index,
            follows,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_lesson::Scenario;
    use partitura_run::Plan;
    use std::rc::Rc;

    #[test]
    fn a_poison_pill_passes_each_retry_topic_and_comes_back() {
        use Station::{Dead, Lane, Retry};
        let mut run = Run::open(Plan::new(Rc::new(Scenario::built_in("retry-topics").unwrap()))).unwrap();
        let id = (run.world().dictionary().find_key("ben").unwrap(), 4);
        let mut moves = Vec::new();
        for at_us in (0..62_200_000).step_by(4_000) {
            run.advance_to(at_us, || true);
            moves.push(detours(&run).get(&id).map(|detour| [detour.from, detour.station]));
        }
        moves.dedup();

        let expected = [
            [Lane, Retry(1)],
            [Retry(1), Retry(2)],
            [Retry(2), Retry(3)],
            [Retry(3), Dead],
            [Dead, Lane],
        ];
        assert_eq!(moves[1..moves.len() - 1], expected.map(Some));
    }
}
