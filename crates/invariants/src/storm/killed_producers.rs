//! Producers that are killed in a storm, and start again. Drawn from a random stream of its own, so that the rest of the
//! storm does not change.

use super::Storm;
use super::draw::StormRng;
use super::redeployments::moment;
use partitura_engine::base::NodeId;
use partitura_engine::command::ProcessFault;
use partitura_engine::sim::Command;

/// Percentage of storms in which producers are killed.
const SHARE_PERCENT: u32 = 25;

pub(super) fn add(storm: &mut Storm) {
    let mut draw = StormRng::named(storm.calm_setup.seed, "storm kills producers");
    let producers = storm.calm_setup.producer_count();
    if producers == 0 || !draw.percent(SHARE_PERCENT) {
        return;
    }
    for _ in 0..draw.small(1, 3) {
        let node = NodeId::Producer(draw.small(1, producers));
        let process = |fault| Command::Process { node, fault };
        let at = moment(storm, &mut draw);
        storm.faults.push((at, process(ProcessFault::Crash)));
        storm.faults.push((at + draw.millis(0, 2_900), process(ProcessFault::Start)));
    }
    storm.faults.sort_by_key(|(at, _)| *at);
}
