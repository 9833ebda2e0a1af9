//! The verdict of a server.

use crate::ErrorOrder;
use partitura_engine::sim::{ExternalReport, World};
use serde::Serialize;

/// What became of the records of real clients, and whether the faults were played.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct ServeVerdict {
    /// The records, by topic and by client.
    #[serde(flatten)]
    pub report: ExternalReport,
    /// Number of the script's actions whose time has come.
    pub actions_played: usize,
    /// Number of all its actions.
    pub actions_in_script: usize,
    /// Records that the server has refused at one of its limits.
    pub refused_at_limit: u64,
    /// The ordered errors that no request has got. `times` is what is left of each.
    pub not_injected: Vec<ErrorOrder>,
    /// The digest of the trace, as 16 hexadecimal digits. A replay of the journal has the same.
    pub digest: String,
}

impl ServeVerdict {
    /// The verdict at this moment.
    pub fn from_world(world: &World) -> Self {
        Self {
            report: world.external_report(),
            actions_played: actions_played(world),
            actions_in_script: world.setup().commands.len(),
            refused_at_limit: 0,
            not_injected: Vec::new(),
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
