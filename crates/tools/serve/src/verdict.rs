//! The final report of a server: the outcome of the records and of the scripted faults.

use crate::ErrorInjection;
use partitura_engine::sim::{ExternalReport, World};
use serde::Serialize;

/// What became of the records of real clients, and whether the faults were played.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ServeVerdict {
    /// The outcome of the records, by topic and by client.
    #[serde(flatten)]
    pub report: ExternalReport,
    /// Number of the script's actions whose time has come.
    pub actions_played: usize,
    /// The total number of actions in the script.
    pub actions_in_script: usize,
    /// Records that the server has refused at one of its limits.
    pub refused_at_limit: u64,
    /// The requested error injections that were not used up. `times` is the remaining count of each.
    pub not_injected: Vec<ErrorInjection>,
    /// The configs that the cluster has stored, but that the simulation does not follow, such as
    /// `brokers/3: cordoned.log.dirs`.
    pub configs_not_followed: Vec<String>,
    /// The digest of the trace, as 16 hexadecimal digits. A replay of the journal gives the same digest.
    pub digest: String,
}

impl ServeVerdict {
    /// Returns the verdict for the current state of `world`. `refused_at_limit` and `not_injected` are left empty.
    pub fn from_world(world: &World) -> Self {
        Self {
            report: world.external_report(),
            actions_played: actions_played(world),
            actions_in_script: world.setup().commands.len(),
            refused_at_limit: 0,
            not_injected: Vec::new(),
            configs_not_followed: World::configs_not_simulated(world.authoritative_image().configs.all())
                .map(|entry| format!("{}: {}", entry.resource, entry.name))
                .collect(),
            digest: format!("{:016x}", world.trace().digest()),
        }
    }
}

/// Number of the script's actions whose time has come.
pub(crate) fn actions_played(world: &World) -> usize {
    let is_played = |at_us| (world.script_start_us()).is_some_and(|start| start + at_us <= world.script_end_us());
    let actions = world.setup().commands.iter();
    actions.filter(|(at_us, _)| is_played(*at_us)).count()
}
