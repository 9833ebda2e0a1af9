//! Finds out how much the logs of the replicas will have to show in a clip, by playing a clone of the run to the clip's end.

use crate::Run;
use partitura_engine::base::{Micros, Offset, grown};
use partitura_lesson::Step;
use smart_default::SmartDefault;

/// The number of moments at which a clip is looked at.
const SAMPLES: u64 = 24;

/// The most that a log has to show during a clip.
#[derive(Debug, Clone, Copy, Default, PartialEq)]
pub struct LogLoad {
    /// The longest backlog, in records.
    pub backlog: u64,
    /// The mean number of new records in a second on the screen.
    pub per_s: f64,
}

#[derive(Debug, Clone, Copy, SmartDefault)]
struct PartitionLoad {
    /// The log end offset at the first look, and at the last.
    first_end: Option<Offset>,
    #[default(Offset::ZERO)]
    last_end: Offset,
    /// The most records that the shown group has not processed, and that lie between the last record of a running
    /// replica and the end of the log.
    lag: u64,
    replica_lag: u64,
}

/// The load on the partitions of the shown topic during a clip.
#[derive(Debug, Clone, Default)]
pub struct ClipLoad {
    partitions: Vec<PartitionLoad>,
    /// The time that the clip takes on the screen.
    viewing_us: u64,
}

impl ClipLoad {
    fn of(&self, partition: &PartitionLoad, backlog: u64) -> LogLoad {
        let records = partition.last_end.since(partition.first_end.unwrap_or(Offset::ZERO));
        LogLoad {
            backlog,
            per_s: records.offsets() as f64 * 1e6 / self.viewing_us.max(1) as f64,
        }
    }

    /// The load on the replicas of a partition. With `has_consumer`, the group's lag counts as a backlog, too.
    pub fn of_replicas(&self, index: u16, has_consumer: bool) -> LogLoad {
        let partition = self.partitions.get(usize::from(index)).copied().unwrap_or_default();
        let lag = if has_consumer { partition.lag } else { 0 };
        self.of(&partition, partition.replica_lag.max(lag))
    }
}

/// A clone of the run that is played to the end of a clip in the background.
pub(crate) struct Forecast {
    /// `None` once it has got there.
    run: Option<Box<Run>>,
    /// The moments that are still to be looked at, the next one last.
    moments: Vec<Micros>,
    load: ClipLoad,
}

impl Forecast {
    /// Starts to look at what is left of the clip of `step`.
    pub(crate) fn new(shown: &mut Run, step: &Step) -> Self {
        let clip = shown.now()..step.until_us();
        let moments = (0..=SAMPLES).rev();
        Self {
            moments: moments
                .map(|index| clip.start + (clip.end - clip.start) * index / SAMPLES)
                .collect(),
            run: Some(Box::new(shown.fork())),
            load: ClipLoad {
                partitions: Vec::new(),
                viewing_us: step.viewing_us(&clip),
            },
        }
    }

    /// The load, once it is known.
    pub(crate) fn load(&self) -> Option<&ClipLoad> {
        self.run.is_none().then_some(&self.load)
    }

    /// Plays the clone of the run as long as `may_go_on` returns true. At each of the `moments`, which are stored with
    /// the next one last, records the log ends and the highest lags so far. Drops the clone after the last moment.
    pub(crate) fn play(&mut self, may_go_on: &mut dyn FnMut() -> bool) {
        let Some(run) = &mut self.run else { return };
        while let Some(&at_us) = self.moments.last() {
            if !may_go_on() || !run.advance_to(at_us, &mut *may_go_on) {
                return;
            }
            self.moments.pop();

            let view = run.focus().view();
            for partition in &view.partitions {
                let replicas = view
                    .replicas
                    .iter()
                    .filter(|replica| replica.partition == partition.index);
                let running = replicas
                    .clone()
                    .filter(|replica| run.focus().is_running(replica.broker.into()));
                let load = grown(&mut self.load.partitions, partition.index.into());
                load.last_end = replicas.map(|replica| replica.log_end).max().unwrap_or(Offset::ZERO);
                load.first_end.get_or_insert(load.last_end);
                load.lag = load.lag.max(partition.progress.waiting);
                // A replica that is down is left out. If none runs, none lags.
                let shortest = running.map(|replica| replica.log_end).min().unwrap_or(load.last_end);
                // The 1 is for the shortest replica's last record, which must stay visible, too.
                load.replica_lag = load.replica_lag.max((load.last_end - shortest).offsets() + 1);
            }
        }
        self.run = None;
    }
}
