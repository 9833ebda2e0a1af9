//! The chart of the lag, as a monitoring system would have it.

use super::run::FIX_S;
use super::{ALERT_S, CHART_FROM_S, INSPECTION_S, IncidentRun};

/// The lag of each partition over time. Times are in seconds from the chart's start.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LagChart {
    /// For each partition, its lag at each scrape so far. `None` while it has no leader, or does not exist.
    pub curves: Vec<Vec<Option<u64>>>,
    /// The time of the alert.
    pub alert_s: u64,
    /// The time of the fix, once one is chosen.
    pub fix_s: Option<u64>,
    /// The end of the time axis.
    pub end_s: u64,
}

impl LagChart {
    /// The time between two readings, in seconds.
    pub const SCRAPE_INTERVAL_S: u64 = 10;
}

impl IncidentRun {
    /// Returns the chart that came with the alert. With a fix, it continues as far as that has been played.
    #[must_use]
    pub fn chart(&self) -> LagChart {
        let last_s = if self.fix.is_some() {
            INSPECTION_S + FIX_S
        } else {
            ALERT_S
        };
        let seconds = (CHART_FROM_S..=last_s).step_by(LagChart::SCRAPE_INTERVAL_S as usize);
        // There is one sample per second, starting at second 1.
        let scrapes = seconds.filter_map(|second| self.samples.get(second as usize - 1));
        let curve = |index| Vec::from_iter(scrapes.clone().map(|sample| sample.reported_lag(index)));
        LagChart {
            curves: (0..self.world().first().partition_count().into()).map(curve).collect(),
            alert_s: ALERT_S - CHART_FROM_S,
            fix_s: self.fix.map(|_| INSPECTION_S - CHART_FROM_S),
            end_s: last_s - CHART_FROM_S,
        }
    }
}
