//! The moments at which the stage stops for its milestones.

use super::holds::HOLD_US;
use crate::Run;
use crate::derived::milestone::{About, Milestone, MilestoneStep};
use partitura_engine::base::Micros;
use std::mem::discriminant;
use tiny_sort::stable::sort_by_key;

/// A milestone, with the moment at which the picture shows it: the last of its hold, if it has one.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct MilestoneStop {
    pub at_us: Micros,
    pub milestone: Milestone,
}

impl MilestoneStop {
    /// Returns a stop for each milestone of `run`, in their order. No two have the same moment.
    pub fn all(run: &Run) -> Vec<Self> {
        let milestones = Vec::from_iter(run.projections().milestones.all());
        let mut stops = Vec::new();
        for (index, &milestone) in milestones.iter().enumerate() {
            let holds_among = |others: &[&Milestone]| {
                let is_alike = |one: &&&Milestone| {
                    one.at_us == milestone.at_us && discriminant(&one.about) == discriminant(&milestone.about)
                };
                HOLD_US * others.iter().filter(is_alike).count() as u64
            };
            let at_us = match milestone.about {
                About::Failover { .. } => milestone.at_us - holds_among(&milestones[index + 1..]) - 1,
                About::Salt { .. } => milestone.at_us + holds_among(&milestones[..=index]) - 1,
                About::Record {
                    step: MilestoneStep::Failed | MilestoneStep::Processed,
                    ..
                } => milestone.at_us - 1,
                _ => milestone.at_us,
            };
            let milestone = milestone.clone();
            stops.push(Self { at_us, milestone });
        }
        sort_by_key(&mut stops, |stop| stop.at_us);
        for index in 1..stops.len() {
            stops[index].at_us = stops[index].at_us.max(stops[index - 1].at_us + 1);
        }
        stops
    }
}
