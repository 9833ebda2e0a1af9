//! Whether the group keeps up, and why not.

use super::{key_name, partition_names};
use crate::derived::headline::HeadlineTone::{self, Bad, Good, Plain, Warn};
use crate::derived::why::Labels;
use partitura_engine::base::KeyId;

/// How the shown group copes with the records that come in.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub enum Load {
    KeepsUp,
    FallsBehind { partition: u16, cause: LagCause },
    StaysBehind { partition: u16 },
    CatchesUp { partition: u16 },
    CaughtUp { partition: u16 },
}

/// Why a lag grows.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub enum LagCause {
    /// One or two keys, each with its partition.
    HotKeys(Vec<(KeyId, u16)>),
    /// The partition's consumer gets more than it can process, whatever the keys.
    Overload,
    /// A fault, such as a crash or a record that fails.
    Fault,
}

impl Load {
    pub(super) fn words(&self, labels: &Labels) -> (HeadlineTone, String) {
        match self {
            Self::KeepsUp => (Good, "No partition falls behind".to_owned()),
            Self::FallsBehind { partition, cause } => (Bad, falls_behind(*partition, cause, labels)),
            Self::StaysBehind { partition } => (Warn, format!("P{partition} stays behind")),
            Self::CatchesUp { partition } => (Plain, format!("P{partition} catches up")),
            Self::CaughtUp { partition } => (Good, format!("P{partition} has caught up")),
        }
    }
}

fn falls_behind(partition: u16, cause: &LagCause, labels: &Labels) -> String {
    let hot = match cause {
        LagCause::HotKeys(hot) => hot,
        LagCause::Overload => return format!("P{partition} falls behind, because its consumer gets too much"),
        LagCause::Fault => return format!("P{partition} falls behind"),
    };
    let names = Vec::from_iter(hot.iter().map(|(key, _)| key_name(*key, labels))).join(" and ");
    match hot[..] {
        [(_, first), (_, second)] if first != second => {
            let partitions = partition_names(&[first, second]);
            format!("{partitions} fall behind, because they get the hot keys {names}")
        }
        [_, _] => format!("P{partition} falls behind, because it gets the hot keys {names}"),
        _ => format!("P{partition} falls behind, because it gets the hot key {names}"),
    }
}
