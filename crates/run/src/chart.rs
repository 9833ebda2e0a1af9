//! The choices in the chart of the groups.

use partitura_engine::base::Micros;

/// What the lanes are in the chart of the groups.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum ChartLanes {
    /// Members, and their partitions.
    #[default]
    Members,
    /// Partitions, and their owners.
    Partitions,
}

/// How far back the chart of the groups goes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum ChartWindow {
    /// 20 seconds.
    Short,
    /// 60 seconds, or less while the run is young.
    #[default]
    Minute,
    /// From the start of the run.
    All,
}

impl ChartWindow {
    /// Each window with the text of its button, the shortest first.
    pub const ALL: [(ChartWindow, &'static str); 3] = [
        (ChartWindow::Short, "20 s"),
        (ChartWindow::Minute, "60 s"),
        (ChartWindow::All, "all"),
    ];

    /// First and last moment of the chart. A young run leaves space at the right, so that not everything moves at its
    /// start; but never half of the chart for long.
    pub fn at(self, now: Micros) -> (Micros, Micros) {
        let long = match self {
            ChartWindow::Short => 20_000_000,
            ChartWindow::Minute => YOUNG.into_iter().find(|long| now < *long).unwrap_or(60_000_000),
            ChartWindow::All => return (0, now.max(20_000_000)),
        };
        let from = now.saturating_sub(long);
        (from, from + long)
    }
}

/// Lengths of the axis of a minute while the run is younger.
const YOUNG: [Micros; 3] = [20_000_000, 30_000_000, 40_000_000];
