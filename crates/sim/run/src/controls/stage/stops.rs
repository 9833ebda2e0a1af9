//! The moments at which the stage stops for the milestones of its partition, its salt or its record.

use super::StageTab;
use crate::Run;
use crate::derived::projections::milestones::{Milestone, MilestoneKind};
use crate::time::holds::HOLD_US;
use partitura_engine::base::Micros;
use tiny_sort::stable::sort_by_key;

/// A milestone, with the moment at which the picture shows it: the last of its hold, if it has one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct MilestoneStop {
    pub at_us: Micros,
    pub milestone: Milestone,
}

impl MilestoneStop {
    /// Returns the stops of what `tab` shows, as far as `run` has come, in their order.
    pub fn all(run: &Run, tab: StageTab) -> Vec<Self> {
        use MilestoneKind::{Failed, Forwarded, Processed, Stored};
        let milestones = &run.projections().milestones;
        let mut stops = Vec::new();
        let mut add = |milestone: Milestone, at_us: Micros| stops.push(Self { at_us, milestone });
        match tab {
            StageTab::Keys => {
                for (holds, salt) in (1..).zip(milestones.of_salt()) {
                    add(*salt, salt.at_us + holds * HOLD_US - 1);
                }
            }
            StageTab::Failover => {
                for simultaneous in milestones.of_failover(0).chunk_by(|a, b| a.at_us == b.at_us) {
                    for (later, step) in (0..).zip(simultaneous.iter().rev()) {
                        add(*step, step.at_us - later * HOLD_US - 1);
                    }
                }
            }
            StageTab::Retries => {}
        }

        let named = run.projections().traffic.named.all();
        let newest = named.iter().rfind(|record| record.text.is_some());
        for step in newest.map_or(&[][..], |record| milestones.of_record(record.id)) {
            match (tab, step.kind) {
                (StageTab::Failover | StageTab::Retries, Stored) | (StageTab::Retries, Forwarded) => {
                    add(*step, step.at_us);
                }
                (StageTab::Retries, Failed | Processed) => add(*step, step.at_us - 1),
                _ => {}
            }
        }
        sort_by_key(&mut stops, |stop| stop.at_us);
        stops
    }
}
