//! Randomises the timing and the target nodes of a fault scenario's faults.

use super::pick;
use partitura_engine::base::{Micros, Random};
use partitura_engine::setup::Setting;
use partitura_engine::sim::World;
use partitura_judge::Design;
use partitura_lesson::challenge::{FaultAction, FaultRole, FaultScenario};

/// The calls after which a consumer can crash.
const CALLS: [&str; 5] = ["poll", "process", "send", "send-offsets", "commit"];
/// The largest delay of a fault. It is more than the default of `auto.commit.interval.ms`, so a fault can come at any
/// phase of that timer.
const MAX_SHIFT_US: Micros = 6_000_000;

/// Whether something fails in the fault scenario. The other fault scenarios only bring more load.
pub(super) fn has_fault(fault_scenario: &FaultScenario) -> bool {
    let is_load = |action: &FaultAction| matches!(action, FaultAction::Set(setting, _) if ![Setting::DOWNSTREAM, Setting::FAILURE_PERCENT].contains(setting));
    fault_scenario.steps.iter().any(|step| !is_load(&step.action))
}

/// Returns the fault scenario with its faults delayed and their spacing scaled at random. Half of the time they hit
/// random nodes.
pub(super) fn at_random(fault_scenario: &FaultScenario, design: &Design, random: &mut Random) -> FaultScenario {
    let mut moved = fault_scenario.clone();
    let shift_us = random.below_u64(MAX_SHIFT_US);
    let first_us = fault_scenario.steps.first().map_or(0, |step| step.at_us);
    let last_us = fault_scenario.steps.last().map_or(0, |step| step.at_us);
    // A requirement fixes the length of an outage, so an outage may only get shorter. A stall or a network cut may also
    // get longer.
    let span_us = (last_us - first_us).max(1);
    let new_span_us = 1 + random.below_u64(span_us + if fault_scenario.has_faults() { MAX_SHIFT_US } else { 0 });
    let moment = |at_us: Micros| shift_us + first_us + (at_us - first_us) * new_span_us / span_us;
    moved.lasts_us = moment(last_us) + fault_scenario.lasts_us - last_us;

    let mut victims = Victims::draw(design, random);
    if victims.is_some() && random.below(2) != 0 {
        victims = None;
    }
    for step in &mut moved.steps {
        step.at_us = moment(step.at_us);
        if let (FaultAction::Do(action), Some(victims)) = (&mut step.action, &victims) {
            // The action now names one consumer, so it is no longer limited to the group of one database.
            if FaultRole::Consumer.is_in(action) {
                step.database = None;
            }
            // Replaces roles such as `leader` by the nodes that were drawn.
            *action = victims.name_in(action);
        }
    }
    moved
}

/// The randomly chosen nodes that fill the roles of a fault scenario.
struct Victims {
    consumer: u32,
    call: &'static str,
    leader: String,
    followers: Vec<String>,
}

impl Victims {
    /// Picks the nodes at random. Returns `None` for a design without consumers.
    fn draw(design: &Design, random: &mut Random) -> Option<Self> {
        let consumers = World::new(&design.setup).consumer_count() as u32;
        let mut followers: Vec<String> = (1..=design.setup.brokers).map(|id| format!("b{id}")).collect();
        let leader = followers.remove(random.below(design.setup.brokers.into()) as usize);
        if consumers == 0 {
            return None;
        }
        Some(Self {
            consumer: 1 + random.below(consumers),
            call: pick::<&str>(&CALLS, random),
            leader,
            followers,
        })
    }

    fn name_in(&self, action: &str) -> String {
        let named = |word: &str| match word {
            "consumer" => format!("c{}", self.consumer),
            "process" => self.call.to_owned(),
            "leader" => self.leader.clone(),
            "followers" => self.followers.join(","),
            _ => word.to_owned(),
        };
        action.split(':').map(named).collect::<Vec<_>>().join(":")
    }
}
