//! What a command does to others, for the code that explains an alert or a timeout.

use super::CommandFact;
use crate::base::BrokerId;

impl CommandFact {
    /// Whether the command makes consumers slower, or gives them more work. It can then be the cause of their lag.
    ///
    /// Each number is an amount, such as a rate or a delay. A command that sets it to 0 takes the load away.
    #[must_use]
    pub fn slows_consumers(&self) -> bool {
        matches!(
            self,
            Self::Rate(1..)
                | Self::Slow {
                    processing_us: Some(_),
                    ..
                }
                | Self::Stall { stalled: true, .. }
                | Self::Downstream { down: true }
                | Self::Poison(1..)
                | Self::SinkLock(1..)
                | Self::SinkDelay(1..)
                | Self::FailurePercent(1..)
                | Self::FailureTimes(1..)
        )
    }

    /// Returns the broker that the command changes without an event of the broker's own. *Show events* then lists the
    /// command for that broker.
    #[must_use]
    pub fn changed_broker(&self) -> Option<BrokerId> {
        match *self {
            Self::SlowDisk { broker, .. } => Some(broker),
            _ => None,
        }
    }

    /// Returns the broker that the command slows down. Others can then time out while they wait for it.
    #[must_use]
    pub fn slowed_broker(&self) -> Option<BrokerId> {
        match *self {
            Self::SlowDisk {
                broker,
                bytes_per_s: Some(_),
            } => Some(broker),
            _ => None,
        }
    }
}
