//! Diagnoses a group that lags while its members change.

use super::root_cause::{Explanation, RootCause};
use super::{Cause, Diagnosis, Health};
use crate::load::GroupLoad;
use partitura_format::grouped;

const MEMBERS_CHANGE: Explanation = Explanation {
    causes: &[RootCause::RebalanceLoop, RootCause::StoppedConsumers],
    check: "Take another reading in five minutes. If the CONSUMER-ID column has changed again, it is a loop: members \
            crash, perhaps on a poison pill, or a poll takes longer than max.poll.interval.ms. If it has not, paste the \
            last two readings.",
};

/// Replaces the diagnoses that depend on the members' speed, because readings across a rebalance do not show it.
pub(super) fn explain(found: &mut Vec<Diagnosis>, load: &GroupLoad) {
    if !load.has_rebalanced {
        return;
    }
    let depends_on_speed = |one: &mut Diagnosis| one.health != Health::Note && one.cause != Cause::HotPartition;
    let Some(health) = found.extract_if(.., depends_on_speed).map(|one| one.health).min() else {
        return;
    };

    let effect = if load.commits {
        "does not keep up with"
    } else {
        "has committed nothing in"
    };
    let lag = load.lag().map(|lag| format!(" Its lag is {}.", grouped(lag)));
    let text = format!(
        "The group {} has rebalanced or lost members between its two readings, and {effect} {}.{}",
        load.label(),
        load.topic,
        lag.unwrap_or_default(),
    );
    found.insert(
        0,
        Diagnosis::new(Cause::Rebalances, health, load, Vec::new(), text).explained(&MEMBERS_CHANGE),
    );
}
