//! How each product delivers its messages.

use super::{OtherBrokersConfig, PulsarSubscription, SqsQueue};
use crate::base::{Micros, System};

/// Which consumer may get a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Dispatch {
    /// Each in turn.
    Any,
    /// Each in turn, and the message need not be the oldest.
    Unordered,
    /// Any, but not while another message of its key is in flight.
    OnePerKey,
    /// The one that its key belongs to, once no other one has a message of that key (PIP-379).
    ByKey,
    /// The first that runs.
    FirstRunning,
    /// The first.
    First,
}

/// The differences between the products.
#[derive(Debug, Clone, Copy)]
pub(super) struct Rules {
    pub(super) dispatch: Dispatch,
    /// The most messages of one consumer.
    pub(super) prefetch: usize,
    /// A delivered message comes back after this time, and for no other reason. Without one, it comes back when its
    /// consumer rejects it or dies.
    pub(super) visibility_us: Option<Micros>,
    /// The wait after a rejection.
    pub(super) redelivery_us: Micros,
    /// A message that comes back after this many deliveries is a dead letter.
    pub(super) most_deliveries: u32,
    pub(super) most_in_flight: usize,
    pub(super) most_per_second: u32,
    /// The wait before the first delivery.
    pub(super) delay_us: Micros,
    /// Whether acknowledged messages can be read again.
    pub(super) retains: bool,
}

impl Rules {
    pub(super) fn for_product(product: System, config: &OtherBrokersConfig) -> Self {
        let rabbitmq = Self {
            dispatch: Dispatch::Any,
            prefetch: if config.prefetch == 0 {
                usize::MAX
            } else {
                config.prefetch as usize
            },
            visibility_us: None,
            redelivery_us: 1_000,
            most_deliveries: config.delivery_limit + 1,
            most_in_flight: usize::MAX,
            most_per_second: u32::MAX,
            delay_us: 0,
            retains: false,
        };
        let is_fifo = config.sqs == Some(SqsQueue::Fifo);
        let is_shared = matches!(
            config.pulsar,
            Some(PulsarSubscription::Shared | PulsarSubscription::KeyShared)
        );
        match product {
            System::Sqs => Self {
                dispatch: if is_fifo {
                    Dispatch::OnePerKey
                } else {
                    Dispatch::Unordered
                },
                prefetch: 1,
                visibility_us: Some(config.visibility_timeout_us),
                most_deliveries: if config.max_receive_count == 0 {
                    u32::MAX
                } else {
                    config.max_receive_count
                },
                most_in_flight: config.in_flight_max as usize,
                most_per_second: if is_fifo { 300 } else { u32::MAX },
                delay_us: config.delay_us,
                ..rabbitmq
            },
            System::Pulsar => Self {
                dispatch: match config.pulsar {
                    Some(PulsarSubscription::Exclusive) => Dispatch::First,
                    Some(PulsarSubscription::Failover) => Dispatch::FirstRunning,
                    Some(PulsarSubscription::KeyShared) => Dispatch::ByKey,
                    Some(PulsarSubscription::Shared) | None => Dispatch::Any,
                },
                prefetch: config.receiver_queue_size as usize,
                redelivery_us: config.negative_ack_delay_us,
                most_deliveries: u32::MAX,
                delay_us: if is_shared { config.delay_us } else { 0 },
                retains: config.has_retention,
                ..rabbitmq
            },
            _ => rabbitmq,
        }
    }
}
