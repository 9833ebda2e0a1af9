//! The data of the view *Queue* at one moment.

use super::metrics::{QueueMetricRow, rows, summary};
use super::sharing::{ShareBand, bands};
use super::topic::TopicBand;
use super::work::WorkBand;
use crate::palette::Palette;
use partitura_engine::observe::ClusterView;
use partitura_engine::setup::{Limits, Setup};
use partitura_run::Run;
use partitura_run::symptom::Symptoms;

/// The content of the view *Queue* at one moment.
#[derive(Debug, Clone, PartialEq)]
pub struct QueueScene {
    /// The plain work queue, if the run has one.
    pub work: Option<WorkBand>,
    /// The topic and its groups.
    pub topic: TopicBand,
    /// The share groups.
    pub shares: Vec<ShareBand>,
    /// The rows that compare the work queue, the topic and the share groups by their metrics.
    pub rows: Vec<QueueMetricRow>,
    /// A summary in a few sentences.
    pub summary: String,
    /// A free name for another group. `None` if no further group can be added.
    pub next_group: Option<&'static str>,
}

impl QueueScene {
    /// The current data of the view. `view` must be the view of the shown group.
    #[must_use]
    pub fn from_run(run: &Run, view: &ClusterView, palette: &Palette, symptoms: &Symptoms) -> Self {
        let world = run.focus();
        let work = WorkBand::from_world(world, palette);
        let topic = TopicBand::from_run(run, view, palette, symptoms);
        let shares = bands(world, palette);
        Self {
            rows: rows(run, work.as_ref(), &topic, &shares),
            summary: summary(work.as_ref(), &topic, &shares),
            next_group: next_group(world.setup()),
            work,
            topic,
            shares,
        }
    }
}

/// The first suggested name that no group has.
fn next_group(setup: &Setup) -> Option<&'static str> {
    const NAMES: [&str; 4] = ["billing", "audit", "search", "reports"];
    let is_free = |name: &&str| setup.find_group(name).is_none();
    NAMES
        .into_iter()
        .find(is_free)
        .filter(|_| setup.groups.len() < Limits::MAX_GROUPS)
}

#[cfg(test)]
mod tests;
