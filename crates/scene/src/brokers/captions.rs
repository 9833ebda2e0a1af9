//! Captions beside the picture: how much the producers send, how the partition of the last key was found,
//! and how the lags develop.

use super::computation::lines;
use crate::brokers::Captions;
use partitura_engine::base::KeyId;
use partitura_engine::observe::ClusterView;
use partitura_engine::sim::Focus;
use partitura_run::format::{counted, grouped};

/// The captions at one moment. They explain the partition of `about`, or of the last key if `about` is `None`.
#[must_use]
pub fn captions(world: Focus, view: &ClusterView, about: Option<KeyId>) -> Captions {
    let producers = counted(view.producers.len() as u64, "producer");
    let limit = world.setup().limits.records;
    Captions {
        producers: if world.is_record_limit_reached() {
            format!("stopped at {} records", grouped(limit))
        } else {
            format!("{producers} · {} records/s", grouped(u64::from(world.rate())))
        },
        computation: lines(world, view, about),
        no_computation: false,
        assignor: match (view.group.protocol, world.group().consumer.strategies.first()) {
            ("consumer", _) => "consumer protocol".to_owned(),
            (_, strategy) => strategy.map_or("", |strategy| strategy.name()).to_owned(),
        },
        drains: world.drain(),
        buffer_memory: world.topic().producer.buffer_memory,
    }
}

/// Formats a number with thousands separators and a minus sign if it is negative.
pub fn signed(number: i32) -> String {
    let minus = if number < 0 { "−" } else { "" };
    format!("{minus}{}", grouped(u64::from(number.unsigned_abs())))
}
