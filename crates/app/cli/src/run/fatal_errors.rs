//! Describes the processes that a fatal error has stopped, for the summary of a run.

use partitura_engine::base::{BrokerId, Micros, NodeId};
use partitura_engine::command::Region;
use partitura_engine::sim::World;
use partitura_engine::trace::{FatalError, FatalErrors};
use serde::Serialize;

/// A process that a fatal error has stopped, with one entry for each kind of error.
#[derive(Debug, Serialize)]
pub(super) struct EndedProcess {
    /// The name of the process in actions: `b1`, `c2`, `connect`.
    pub(super) process: String,
    /// The region of the process. `None` unless the run has two regions.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) region: Option<&'static str>,
    /// The time at which the fatal error first stopped the process.
    pub(super) at_us: Micros,
    pub(super) reason: String,
    pub(super) times: u64,
    /// Whether the process is running at the end of the run.
    pub(super) is_running: bool,
}

impl EndedProcess {
    /// The processes that a fatal error has ended in any region, the earliest first.
    pub(super) fn all_in(east: &World) -> Vec<Self> {
        let mut all = Vec::new();
        for region in Region::ALL {
            let Some(world) = east.region(region) else { continue };
            let has_two_regions = east.region(Region::West).is_some();
            let name = has_two_regions.then(|| region.name());
            all.extend(world.fatal_errors().iter().map(|errors| Self::new(errors, world, name)));
        }
        all.sort_by_key(|ended| ended.at_us);
        all
    }

    /// Describes the process that `errors` have stopped in `world`. `region` is `None` unless the run has two regions.
    fn new(errors: &FatalErrors, world: &World, region: Option<&'static str>) -> Self {
        let names = world.names();
        Self {
            process: match errors.node {
                // A broker is named by its configured id, which can differ from its number in the engine.
                NodeId::Broker(number) => format!("b{}", world.setup().broker_ids.of(BrokerId(number))),
                node => node.to_string(),
            },
            region,
            at_us: errors.first_us,
            reason: match errors.error {
                FatalError::DiskFull => "its disk is full".to_owned(),
                FatalError::VersionTooOld => "its version cannot read the metadata log".to_owned(),
                FatalError::TaskFailed => "its task has failed, because it could not write a record".to_owned(),
                FatalError::Record(partition, offset) => {
                    format!("it has failed at {}@{offset}", names.partition(partition))
                }
                FatalError::ResultRefused(exception) => format!("it could not write a result ({exception})"),
                FatalError::NoOffset(partition) => {
                    format!(
                        "it has no valid offset for {}, and auto.offset.reset is none",
                        names.partition(partition)
                    )
                }
                FatalError::Refused(error) if error.is_auth_error() => {
                    format!("a broker has refused its user ({error})")
                }
                FatalError::Refused(error) => format!("its group's coordinator has refused it ({})", error.name()),
                FatalError::NotCopartitioned => "its topics have different numbers of partitions".to_owned(),
            },
            times: errors.times,
            is_running: world.is_running(errors.node),
        }
    }
}
