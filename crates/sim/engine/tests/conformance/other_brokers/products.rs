//! The settings and the steps that only one of the two brokers has.

use super::{MessageName, Needed, Stage, lacking, number};
use partitura_engine::apps::systems::{
    DeliveryLimit, DeliveryRules, OtherBrokersConfig, PulsarSubscription, PulsarTopic, RabbitMqQueue, RabbitMqQueueType,
};
use partitura_engine::base::Micros;
use serde_json::Value;

/// The rules of a broker, as a recording drives them.
pub(crate) trait RecordedBroker<'s>: DeliveryRules<MessageName<'s>> + Sized {
    /// After each step, the recording has waited until nothing came for about this long.
    const QUIET_US: Micros;
    /// The fields of `publish` that the broker has.
    const PUBLISH_FIELDS: &'static [&'static str];

    /// The broker of a recording, and the prefetch of a consumer that names none.
    fn from_recording(recording: &Value) -> Needed<(Self, u32)>;

    /// Plays a step that the other broker does not have.
    fn play_own(stage: &mut Stage<'s, Self>, step: &'s Value) -> Needed<()>;
}

fn settings(recording: &Value) -> impl Iterator<Item = (&str, &Value)> {
    let fields = recording["setup"].as_object().into_iter().flatten();
    fields.map(|(name, value)| (name.as_str(), value))
}

impl<'s> RecordedBroker<'s> for RabbitMqQueue<MessageName<'s>> {
    const QUIET_US: Micros = 400_000;
    const PUBLISH_FIELDS: &'static [&'static str] = &["messages", "priority"];

    fn from_recording(recording: &Value) -> Needed<(Self, u32)> {
        let mut config = OtherBrokersConfig::default();
        for (name, value) in settings(recording) {
            match (name, value.as_str()) {
                ("queue", Some("classic")) => config.queue_type = RabbitMqQueueType::Classic,
                ("queue", Some("quorum")) => config.queue_type = RabbitMqQueueType::Quorum,
                ("queue", _) => return Err(format!("a queue of the type {value}")),
                ("x-max-priority", _) => config.max_priority = number(value).unwrap_or(0),
                ("x-delivery-limit", _) => config.delivery_limit = DeliveryLimit(number(value)),
                _ => return Err(lacking(name)),
            }
        }
        Ok((Self::new(&config), config.prefetch))
    }

    fn play_own(stage: &mut Stage<'s, Self>, step: &'s Value) -> Needed<()> {
        match step["do"].as_str().unwrap_or_default() {
            "cancel" => {
                let consumer = stage.consumer(step);
                stage.broker.cancel(consumer);
            }
            "nack" | "reject" => stage.answer(step, |queue, consumer, tag, _| queue.discard(consumer, tag)),
            other => return Err(lacking(other)),
        }
        Ok(())
    }
}

impl<'s> RecordedBroker<'s> for PulsarTopic<MessageName<'s>> {
    const QUIET_US: Micros = 1_100_000;
    const PUBLISH_FIELDS: &'static [&'static str] = &["messages", "delay_ms"];

    fn from_recording(recording: &Value) -> Needed<(Self, u32)> {
        let mut config = OtherBrokersConfig::default();
        for (name, value) in settings(recording) {
            match name {
                "subscription" => {
                    let kind = PulsarSubscription::ALL.into_iter().find(|kind| value == kind.name());
                    config.pulsar = Some(kind.ok_or_else(|| format!("a subscription of the type {value}"))?);
                }
                "nack_delay_ms" => config.negative_ack_delay_us = number::<u64>(value).unwrap_or(0) * 1_000,
                "partitions" if value == 1 => {}
                "subscription_exists" if value == true => {}
                _ => return Err(lacking(name)),
            }
        }
        let is_failover = config.pulsar == Some(PulsarSubscription::Failover);
        if is_failover && recording["setup"]["partitions"].is_null() && has_two_consumers_at_once(recording) {
            return Err("the name of the topic, whose hash chooses the active consumer".to_owned());
        }
        Ok((Self::new(&config), config.receiver_queue_size))
    }

    fn play_own(stage: &mut Stage<'s, Self>, step: &'s Value) -> Needed<()> {
        match step["do"].as_str().unwrap_or_default() {
            "unload" => stage.broker.unload(stage.now),
            "rewind" => _ = stage.broker.rewind(stage.now),
            other => return Err(lacking(other)),
        }
        Ok(())
    }
}

fn has_two_consumers_at_once(recording: &Value) -> bool {
    let mut connected = 0;
    recording["steps"].as_array().into_iter().flatten().any(|step| {
        connected += match step["do"].as_str() {
            Some("subscribe") => 1,
            Some("close" | "kill") => -1,
            _ => 0,
        };
        connected > 1
    })
}
