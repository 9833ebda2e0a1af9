//! The display options of the chart of consumer groups.

use partitura_engine::base::Micros;

/// Whether the chart of consumer groups has a row per member or per partition.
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
    /// 60 seconds, or less early in the run.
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

    /// Returns the start and the end of the chart's time axis. Early in a run, the axis extends beyond `now` so that
    /// the chart does not scroll yet, but half of it never stays empty for long.
    pub fn at(self, now: Micros) -> (Micros, Micros) {
        let long = match self {
            ChartWindow::Short => 20_000_000,
            ChartWindow::Minute => EARLY_WINDOWS_US
                .into_iter()
                .find(|long| now < *long)
                .unwrap_or(60_000_000),
            ChartWindow::All => return (0, now.max(20_000_000)),
        };
        let from = now.saturating_sub(long);
        (from, from + long)
    }
}

/// The shorter axis lengths that `ChartWindow::Minute` uses early in a run.
const EARLY_WINDOWS_US: [Micros; 3] = [20_000_000, 30_000_000, 40_000_000];
