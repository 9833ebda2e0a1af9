//! A share consumer's settings.

use crate::client::consumer::ConsumerConfig;
use crate::server::share::AcknowledgementMode;
use crate::wire::AcquireMode;

/// A share consumer's settings: those that it shares with other consumers, and its own.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ShareConsumerConfig {
    /// Group, topic, and settings for fetching.
    pub consumer: ConsumerConfig,
    /// `share.acknowledgement.mode`.
    pub acknowledgement_mode: AcknowledgementMode,
    /// `share.acquire.mode`.
    pub acquire_mode: AcquireMode,
    /// Whether the application is driven from outside, call by call: see
    /// [`ShareCall`](crate::server::share::ShareCall).
    pub is_driven_manually: bool,
}
