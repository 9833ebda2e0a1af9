//! How far a real value may be from the simulated ones. Each kind of metric has one rule, for all scenarios.

use crate::experiment::SECOND;
use partitura_engine::base::Micros;
use partitura_format::{grouped, time_down};

/// A session ends up to one broker heartbeat sooner or later, depending on when the last one was sent.
const TIME_SLACK_US: Micros = 2 * SECOND;
/// A change of state can also wait for a consumer's heartbeat.
const STATE_SLACK_US: Micros = TIME_SLACK_US + 3 * SECOND;
const SLACK_PERCENT: u64 = 20;
/// How much traffic can pile up while a real JVM collects garbage, or waits for a processor.
const PAUSE_US: Micros = SECOND;

/// A kind of metric.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind {
    /// A part of the workload. The records that are *not* in it are compared as a [`Kind::Count`].
    Total,
    /// A count must be equal if all seeds agree on it, as they do on a promised zero. Otherwise it may be outside their
    /// range by half the range's width, or by 20 %.
    Count,
    /// A duration in µs, within 2 s or 20 % of the seeds' range.
    Time,
    /// A share in thousandths, within 20 % of the seeds' range.
    Share,
    /// A number of waiting records, compared with those 2 s before and after. It may differ by 20 %, or by one second
    /// of traffic.
    Backlog,
    /// A leader, an owner or the size of a set. A simulated run must have the same value within 5 s.
    State,
}

impl Kind {
    /// How long before and after a real sample the simulated values count.
    pub(crate) fn window_us(self) -> Micros {
        match self {
            Self::Backlog => TIME_SLACK_US,
            Self::State => STATE_SLACK_US,
            Self::Total | Self::Count | Self::Time | Self::Share => 0,
        }
    }

    /// Whether `real` agrees with the simulated values, for a topic with `workload` records in `duration_us`.
    pub(crate) fn accepts(self, real: u64, simulated: &[u64], workload: u64, duration_us: Micros) -> bool {
        let (Some(&min), Some(&max)) = (simulated.iter().min(), simulated.iter().max()) else {
            return false;
        };
        // `simulated` has the values of all seeds. `real` may be outside their range by this slack, or by
        // `SLACK_PERCENT` if that is more.
        let absolute_slack = match self {
            Self::State => return simulated.contains(&real),
            // A total is close to the workload, so the comparison is of the records that it lacks.
            Self::Total => {
                let missing: Vec<u64> = simulated.iter().map(|total| workload.saturating_sub(*total)).collect();
                return real <= workload && Self::Count.accepts(workload - real, &missing, workload, duration_us);
            }
            // A count on which all seeds agree, such as zero lost records, must be exact. Otherwise the slack is half
            // the width of their range.
            Self::Count if min == max => return real == min,
            Self::Count => (max - min).div_ceil(2),
            Self::Time => TIME_SLACK_US,
            Self::Share => 0,
            // The records that arrive while a real JVM pauses.
            Self::Backlog => (workload * PAUSE_US).div_ceil(duration_us),
        };
        let nearest = real.clamp(min, max);
        real.abs_diff(nearest) <= absolute_slack.max(nearest * SLACK_PERCENT / 100)
    }

    pub(crate) fn format(self, value: u64) -> String {
        match self {
            Self::Time => time_down(value),
            Self::Share => format!("{}.{} %", value / 10, value % 10),
            Self::Total | Self::Count | Self::Backlog | Self::State => grouped(value),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_kind_accepts_values_up_to_its_limit() {
        #[rustfmt::skip]
        let table: [(Kind, &[u64], u64, u64); 10] = [
            // kind, simulated, accepted, refused
            (Kind::Total,   &[1_000, 1_000], 1_000,       999),
            (Kind::Total,   &[990, 1_000],   985,         984),
            (Kind::Count,   &[0, 0],         0,           1),
            (Kind::Count,   &[0, 10],        15,          16),
            (Kind::Time,    &[SECOND],       3 * SECOND,  3 * SECOND + 1),
            (Kind::Time,    &[30 * SECOND],  24 * SECOND, 24 * SECOND - 1),
            (Kind::Share,   &[500],          600,         601),
            (Kind::Backlog, &[0],            100,         101),
            (Kind::Backlog, &[500, 600],     400,         399),
            (Kind::State,   &[1, 3],         3,           2),
        ];
        for (kind, simulated, accepted, refused) in table {
            let accepts = |real| kind.accepts(real, simulated, 1_000, 10 * SECOND);
            assert!(accepts(accepted) && !accepts(refused), "{kind:?} {simulated:?}");
        }
    }
}
