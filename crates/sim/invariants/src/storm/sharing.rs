//! Share groups in a storm. Drawn from a random stream of its own, so that the rest of the storm does not change.

use super::draw::StormRng;
use super::target::StormTarget;
use partitura_engine::base::{Micros, NodeId};
use partitura_engine::command::ProcessFault;
use partitura_engine::server::share::{AcknowledgementMode, ShareGroupSetup};
use partitura_engine::setup::Setup;
use partitura_engine::sim::Command;
use partitura_engine::wire::{AcquireMode, OffsetSpec};

/// Percentage of storms with share groups.
const STORM_PERCENT: u32 = 30;

/// The share groups of a storm.
pub(super) struct Sharing {
    draw: StormRng,
}

impl Sharing {
    /// Draws share groups for the storm with that seed, and adds them to `setup`. Returns `None` if it gets none.
    pub(super) fn draw(seed: u64, setup: &mut Setup) -> Option<Self> {
        let mut draw = StormRng::named(seed, "storm sharing");
        if !draw.percent(STORM_PERCENT) {
            return None;
        }
        share_groups(setup, &mut draw);
        Some(Self { draw })
    }

    /// Adds the faults of share consumers before `calm_us`.
    pub(super) fn add_faults(mut self, setup: &Setup, calm_us: Micros, faults: &mut Vec<(Micros, Command)>) {
        let share_consumers = setup.share_consumer_count();
        for _ in 0..self.draw.small(0, 6) {
            // A fault lasts less than three seconds, so it is over by `calm_us`.
            let at = self.draw.between(2_000_000, calm_us - 3_000_000);
            let until = at + self.draw.millis(0, 2_900);
            let node = NodeId::ShareConsumer(self.draw.small(1, share_consumers));
            let (begins, ends) = match self.draw.below(3) {
                0 => (ProcessFault::Crash, ProcessFault::Start),
                1 => (ProcessFault::Stop, ProcessFault::Start),
                _ => (ProcessFault::Pause, ProcessFault::Resume),
            };
            faults.push((at, Command::Process { node, fault: begins }));
            faults.push((until, Command::Process { node, fault: ends }));
        }
        faults.sort_by_key(|(at, _)| *at);
    }
}

/// Gives the storm's topic one or two share groups, and draws their settings.
fn share_groups(setup: &mut Setup, draw: &mut StormRng) {
    for name in ["workers", "helpers"] {
        if name == "workers" || draw.percent(30) {
            setup.stormy_topic_mut().share_groups.push(ShareGroupSetup {
                name: name.to_owned(),
                consumers: draw.small(1, 3),
            });
        }
    }
    setup.stormy_topic_mut().acknowledgement_mode =
        draw.one_of(&[AcknowledgementMode::Implicit, AcknowledgementMode::Explicit]);
    let sharing = &mut setup.broker.sharing;
    sharing.record_lock_duration_us = draw.millis(500, 4_000);
    sharing.delivery_count_limit = draw.one_of(&[2, 3, 5]);
    sharing.auto_offset_reset = draw.one_of(&[OffsetSpec::Earliest, OffsetSpec::Earliest, OffsetSpec::Latest]);

    // These options have another stream, so that they do not shift the draws of the faults.
    let mut draw = StormRng::named(setup.seed, "storm share options");
    if draw.percent(60) {
        sharing.dead_letter_topic = "dlq.shared".into();
        // Implicit mode accepts failed records, so it would hardly ever make a dead letter.
        setup.stormy_topic_mut().acknowledgement_mode = AcknowledgementMode::Explicit;
    }
    if draw.percent(30) {
        setup.stormy_topic_mut().acquire_mode = AcquireMode::RecordLimit;
    }
}
