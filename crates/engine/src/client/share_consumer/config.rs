//! A share consumer's settings.

use crate::apps::application::ApplicationConfig;
use crate::client::consumer::ConsumerConfig;
use crate::server::share::AcknowledgementMode;
use crate::wire::AcquireMode;

/// A share consumer's settings: those that it shares with other consumers, and its own.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ShareConsumerConfig {
    /// Group, topic, and settings for fetching.
    pub consumer: ConsumerConfig,
    /// The processing time, and the handling of records that fail.
    pub application: ApplicationConfig,
    /// `share.acknowledgement.mode`.
    pub acknowledgement_mode: AcknowledgementMode,
    /// `share.acquire.mode`.
    pub acquire_mode: AcquireMode,
    /// Whether the application is driven from outside, call by call: see
    /// [`ShareCall`](crate::server::share::ShareCall).
    pub is_led: bool,
    /// Index of its group among the run's share groups, from 0.
    pub group_number: u8,
}
