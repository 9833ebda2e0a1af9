//! The colour and the symbol for the state of a process.

use super::ProcessStatus;
use partitura_draw::Ink;
use partitura_draw::symbols::ConsumerStatus;

impl ProcessStatus {
    /// Returns the appearance of a consumer's symbol in this status.
    pub(crate) fn consumer_status(self, has_partitions: bool) -> ConsumerStatus {
        match self {
            Self::Crashed | Self::DiskLost | Self::PoweredOff => ConsumerStatus::Crashed,
            Self::Closed | Self::Stopped => ConsumerStatus::Closed,
            Self::Paused | Self::Stalled => ConsumerStatus::Hangs,
            Self::Joining(_) | Self::Leaving if !has_partitions => ConsumerStatus::Waits,
            _ if has_partitions => ConsumerStatus::Works,
            _ => ConsumerStatus::Spare,
        }
    }

    /// Returns the colour of the process's card and status label in a picture.
    pub(crate) fn ink(self) -> Ink {
        match self {
            Self::Running | Self::Closed | Self::Removed => Ink::Soft,
            Self::Fenced | Self::Crashed | Self::DiskLost | Self::PoweredOff => Ink::Bad,
            _ => Ink::Warn,
        }
    }
}
