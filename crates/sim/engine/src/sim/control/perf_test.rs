//! Starts the process of `kafka-producer-perf-test`.

use super::console_clients::{set_producer_properties, set_time};
use crate::apps::systems::{PerfLoad, PerfTest};
use crate::base::{ErrorCode, EventId, KeyId, Limits, ValueId};
use crate::client::producer::ProducerConfig;
use crate::command::Fields;
use crate::log::Content;
use crate::sim::World;
use std::sync::Arc;

/// The slowest test sends one record in this time: a day.
const LONGEST_INTERVAL_NS: f64 = 86_400e9;

impl World {
    /// Starts a test in place of the console producer. The table of commands describes the fields.
    pub(crate) fn start_perf_test(&mut self, topic: &str, fields: &Fields, cause: EventId) -> Result<(), ErrorCode> {
        let count = |name: &str, most: u32| fields.number(name).unwrap_or(0).min(most.into()) as u32;
        let records = count("num.records", PerfTest::MAX_RECORDS);
        let mut config = ProducerConfig::new(topic);
        config.client_id = "perf-producer-client".into();
        set_producer_properties(&mut config, fields);
        config.login = self.console_login(fields);
        // The tool's values are random capital letters.
        config.content = Content::Random;
        config.transactional_id = fields.get("transactional.id").unwrap_or_default().into();
        config.transaction_interval_us = 3_000_000;
        set_time(
            fields,
            "transaction.duration.ms",
            &mut config.transaction_interval_us,
            1,
        );
        let keys = (0..count("key.range", PerfTest::MAX_TEXTS)).map(|key| self.intern_key(&key.to_string()));
        let keys: Option<Arc<[KeyId]>> = keys.collect();
        let (keys, values) = keys
            .zip(self.payloads(fields, records))
            .ok_or(ErrorCode::PolicyViolation)?;
        let subject = self.intern_key("perf-test").ok_or(ErrorCode::PolicyViolation)?;
        let first_sequence = self.next_sequence(topic, subject, false);
        if let Some(topic) = self.setup.find_topic(topic) {
            *self.sources[topic].subjects.last(subject) += records.saturating_sub(1);
        }
        let throughput = fields.get("throughput").and_then(|text| text.parse::<f64>().ok());
        let throughput = throughput.filter(|per_second| *per_second > 0.0);
        let mut load = PerfLoad {
            records,
            interval_ns: throughput.map_or(0, |per_second| (1e9 / per_second).min(LONGEST_INTERVAL_NS) as u64),
            value_bytes: count("record.size", Limits::MAX_VALUE_BYTES),
            values,
            keys: (keys, fields.get("key.distribution") == Some("random")),
            subject,
            first_sequence,
            warmup_records: count("warmup.records", records),
            reporting_interval_us: 5_000_000,
            is_transactional: !config.transactional_id.is_empty(),
        };
        set_time(fields, "reporting.interval", &mut load.reporting_interval_us, 1);
        self.start_console(config, cause);
        self.visit_console(cause, &mut |console, ctx| console.start_test(load.clone(), ctx));
        Ok(())
    }

    /// The texts of the values, and whether they are drawn at random. `None` if the dictionary is full.
    fn payloads(&mut self, fields: &Fields, records: u32) -> Option<(Arc<[ValueId]>, bool)> {
        let is_monotonic = fields.iter().any(|(name, _)| name == "monotonic");
        let texts: Vec<String> = if is_monotonic {
            let numbers = 0..records.min(PerfTest::MAX_TEXTS);
            numbers.map(|number| number.to_string()).collect()
        } else {
            let given = fields.iter().filter(|(name, _)| *name == "value");
            given.filter_map(|(_, text)| text.map(str::to_owned)).collect()
        };
        let dictionary = Arc::make_mut(&mut self.dictionary);
        let values = texts.iter().map(|text| dictionary.value_with_headers(Some(text), None));
        Some((values.collect::<Option<_>>()?, !is_monotonic))
    }
}
