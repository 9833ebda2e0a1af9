//! The optional parts of the picture that need space of their own.

use partitura_lesson::{Detail, Details};

/// What the picture keeps space for. The grid leaves out a part that does not fit.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct GridParts {
    /// Only the brokers and their copies, drawn large: no keys, no load and no consumers.
    pub close_up: bool,
    /// The controller above the brokers, the heartbeats to it, and a ring for each session.
    pub heartbeats: bool,
    /// The seconds that are left of a session that expires.
    pub countdown: bool,
    /// An outline around the in-sync replicas of each partition.
    pub isr: bool,
    /// The producers' buffer, left of the rows.
    pub buffer: bool,
    /// In a close-up: the length of each log, and the lost records right of the rows.
    pub lost: bool,
    /// The track of a rolling restart, above the columns.
    pub rolling: bool,
    /// The lamps of the alerts, right of all else.
    pub lamps: bool,
}

impl GridParts {
    /// The parts outside of a lesson.
    pub const FREE: Self = Self {
        close_up: false,
        heartbeats: true,
        countdown: true,
        isr: true,
        buffer: true,
        lost: false,
        rolling: false,
        lamps: false,
    };

    /// The parts for a step that draws these details.
    pub fn from_details(details: Details) -> Self {
        Self {
            close_up: details.has(Detail::CloseUp),
            heartbeats: details.has(Detail::Heartbeats),
            countdown: details.has(Detail::Countdown),
            isr: details.has(Detail::Sync),
            buffer: details.has(Detail::Buffer),
            lost: details.has(Detail::CloseUp) && details.has(Detail::Lost),
            ..Self::default()
        }
    }
}
