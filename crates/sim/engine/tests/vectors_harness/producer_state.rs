//! What a log knows of its producers: duplicates, gaps, epochs, transactions, expiry, truncation.

use partitura_engine::base::{ErrorCode, Micros, NodeId, Offset};
use partitura_engine::log::{Batch, BatchFormat, Log};
use serde_json::{Value, json};

use crate::files;
use crate::records::{builder, marker, sequence};
use crate::tally::Tally;

/// `producer.id.expiration.ms`, Kafka's default.
const EXPIRATION_US: Micros = 86_400_000_000;

#[test]
fn a_log_knows_its_producers_as_kafkas_does() {
    if files::is_left_out("producer_state.json") {
        return;
    }
    let mut tally = Tally::new("producer_state");
    for scenario in files::json::<Value>("producer_state.json") {
        let mut leader = Leader::default();
        for (index, op) in scenario["ops"].as_array().expect("a list").iter().enumerate() {
            let mut expected = op["result"].clone();
            if let Some(fields) = expected.as_object_mut() {
                fields.retain(|field, _| !["code", "retriable", "exception"].contains(&field.as_str()));
            }
            let got = leader.replay(op, index as u64);
            let got = got.unwrap_or_else(|error| json!({ "outcome": "error", "error": error.name() }));
            let id = format!("{} step {index}", scenario["id"]);
            tally.case(&id, &(expected, &op["state"]), &(got, &leader.state()));
        }
    }
    tally.finish_with(" steps");
}

#[derive(Default)]
struct Leader {
    now_us: Micros,
    log: Log,
    high_watermark: u64,
}

impl Leader {
    fn replay(&mut self, op: &Value, number: u64) -> Result<Value, ErrorCode> {
        let number_in = |field: &str| op[field].as_u64().expect("a number");
        match op["op"].as_str().expect("a name") {
            "append" => return self.append(op, number),
            "end_txn_marker" => {
                self.log
                    .producers()
                    .check_marker(marker(op), op["transaction_version"] == 2)?;
                let base_offset = self
                    .log
                    .append(Batch::of_marker(marker(op), NodeId::Broker(1), self.now_us), 0);
                return Ok(json!({ "outcome": "appended", "base_offset": base_offset }));
            }
            "set_hw" => self.set_high_watermark(number_in("to")),
            "advance_ms_then_expire_idle_producers" => {
                self.now_us += number_in("ms") * 1000;
                self.log.producers_mut().expire(self.now_us, EXPIRATION_US);
            }
            "truncate_to" => {
                self.log.truncate_to(Offset(number_in("offset")));
                if self.high_watermark >= self.log.end().0 {
                    self.set_high_watermark(self.log.end().0);
                }
            }
            other => panic!("no such step: {other}"),
        }
        Ok(Value::Null)
    }

    fn set_high_watermark(&mut self, to: u64) {
        self.high_watermark = to;
        self.log.producers_mut().on_high_watermark(Offset(to));
    }

    fn append(&mut self, op: &Value, number: u64) -> Result<Value, ErrorCode> {
        let records = op["records"].as_u64().expect("a count");
        let format = BatchFormat {
            is_transactional: op["transactional"] == true,
            ..BatchFormat::default()
        };
        let done =
            |outcome, base: u64| json!({ "outcome": outcome, "base_offset": base, "last_offset": base + records - 1 });
        if let Some(sequence) = sequence(op) {
            let producers = self.log.producers_mut();
            let guard = match op["verification"].as_str() {
                None | Some("not verified") => None,
                Some(how) => {
                    // A refused verification leaves the write without a guard.
                    let started = producers.start_verification(sequence, how.contains("supports epoch bump"), number);
                    started.unwrap_or(None)
                }
            };
            if let Some(kept) = producers.duplicate(sequence, records as u32) {
                return Ok(done("duplicate", kept.base_offset.0));
            }
            if format.is_transactional && op["verification"].is_string() {
                producers.check_verified(sequence, guard)?;
            }
            producers.check(sequence, records as u32, format.is_transactional)?;
        }
        let batch = builder(records as u32, self.now_us, format).build(NodeId::Producer(1), 0, sequence(op));
        Ok(done("appended", self.log.append(batch, 0).0))
    }

    fn state(&self) -> Value {
        let producers = self.log.producers().iter().map(|(pid, state)| {
            let mut fields = json!({
                "pid": pid,
                "epoch": state.epoch,
                "last_seq": state.last().map_or(-1, |last| i64::from(last.last_sequence)),
                "last_data_offset": state.last().map_or(-1, |last| last.last_offset.signed()),
                "cached_batches": state.kept().len(),
                "coordinator_epoch": state.coordinator_epoch.map_or(-1, i64::from),
            });
            if let Some(offset) = state.open_from {
                fields["txn_first_offset"] = offset.0.into();
            }
            fields
        });
        json!({
            "leo": self.log.end(),
            "hw": self.high_watermark,
            "lso": self.log.last_stable(Offset(self.high_watermark)),
            "log_start": self.log.start(),
            "producers": producers.collect::<Value>(),
        })
    }
}
