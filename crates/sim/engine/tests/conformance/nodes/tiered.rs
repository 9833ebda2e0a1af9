//! The steps of recordings about tiered storage.

use super::Player;
use super::clients::error;
use crate::program::{MS, Needs, Program, SECOND, fields, items, text};
use crate::results::written;
use partitura_engine::base::{BrokerId, ErrorCode, Micros, Offset, PartitionId};
use partitura_engine::command::ProcessFault;
use partitura_engine::local_call::Exception;
use partitura_engine::log::{StoreCall, timestamp_from_millis};
use partitura_engine::sim::Command;
use partitura_engine::trace::{Event, Fact};
use partitura_engine::wire::{
    ExternalInput, ExternalOutput, ExternalRequest, FetchPartition, FetchRequest, FetchedPartition, IsolationLevel,
    ListOffsetsRequest, OffsetSpec, ResponseBody, SocketId, UNKNOWN_OFFSET,
};
use serde_json::{Value, json};
use std::collections::BTreeSet;

const OFFSETS: [(&str, OffsetSpec); 6] = [
    ("earliest", OffsetSpec::Earliest),
    ("earliest-local", OffsetSpec::EarliestLocal),
    ("latest-tiered", OffsetSpec::LatestTiered),
    ("earliest-pending-upload", OffsetSpec::EarliestPendingUpload),
    ("latest", OffsetSpec::Latest),
    ("max-timestamp", OffsetSpec::MaxTimestamp),
];

/// What the steps remember.
#[derive(Default)]
pub(super) struct Seen {
    /// The partition of the last `state`. A deleted topic has no name any more.
    partition: Option<PartitionId>,
    /// The time of the last `store_calls`.
    calls_us: Micros,
    sockets: u32,
}

fn spec_named(name: &str) -> Option<OffsetSpec> {
    OFFSETS.iter().find(|(known, _)| *known == name).map(|(_, spec)| *spec)
}

fn signed(offset: Offset) -> i64 {
    if offset == UNKNOWN_OFFSET { -1 } else { offset.signed() }
}

/// Kafka 4.4.0 remembers the last copied offset when tiering is turned off and on again, and then frees segments that
/// it never copies. That looks like a fault, so the engine does not follow it.
pub(super) fn check_not_off_and_on(recording: &Value) -> Result<(), Needs> {
    let sets = |step: &Value, value: &str| {
        step["config"]["remote.storage.enable"] == value && step["result"] == "ok"
            || text(&step["line"]).contains(&format!("remote.storage.enable={value}")) && step["result"]["exit"] == 0
    };
    let mut later = items(&recording["steps"]).skip_while(|step| !sets(step, "false"));
    if later.any(|step| sets(step, "true")) {
        return Err("Kafka's loss of records after tiering is turned off and on again".to_owned());
    }
    Ok(())
}

impl<'a> Player<'a> {
    /// Carries out a step. Returns its result, if that is still to be compared.
    pub(super) fn act_on_tiers(&mut self, step: &'a Value) -> Result<Option<Value>, Needs> {
        Ok(Some(match text(&step["do"]) {
            "state" => self.state(step)?,
            "store" => self.set_store(step),
            "store_calls" => {
                let recorded = fields(&step["result"]).filter_map(|(call, _)| comparable_call(call));
                let played = self.store_calls();
                self.compare(step, &json!(played), &json!(recorded.collect::<BTreeSet<_>>()));
                return Ok(None);
            }
            "fetch" => {
                let recorded = fields(&step["result"]).filter(|(name, _)| *name != "answer_ms");
                let recorded = recorded.map(|(name, value)| (name.clone(), value.clone())).collect();
                let played = self.fetch(step)?;
                self.compare(step, &played, &recorded);
                return Ok(None);
            }
            "offsets" => {
                let listed = items(&step["at"]).map(|at| Ok((written(at), self.list_offset(step, at)?)));
                listed.collect::<Result<Value, Needs>>()?
            }
            "offsetsForTimes" => match self.list_offset(step, &step["time"])? {
                // The client asks again until its time is over.
                Value::String(_) => error(Exception::Of(ErrorCode::RequestTimedOut)),
                offset => offset,
            },
            "deleteRecords" => {
                let partition = self.partition(step)?;
                let before = step["before"].as_u64().unwrap_or(0);
                let start = self.program.delete_records(partition, Offset(before))?;
                start.map_or_else(
                    |code| error(Exception::Of(code)),
                    |start| json!({ "low_watermark": start }),
                )
            }
            _ => {
                self.program.fault(self.node(&step["node"])?, ProcessFault::LoseDisk);
                Value::Null
            }
        }))
    }

    /// Waits for `latest-tiered is 19`, or for `earliest-local of partition 2 is 15`. `None` for any other text.
    pub(super) fn wait_for_offset(&mut self, step: &'a Value) -> Option<bool> {
        let (what, offset) = text(&step["what"]).split_once(" is ")?;
        let (name, index) = what.split_once(" of partition ").unwrap_or((what, "0"));
        let partition = self.program.partition(self.topic_of(step), index.parse().ok()?).ok()?;
        let (spec, offset): (_, i64) = (spec_named(name)?, offset.parse().ok()?);
        let is_there = |program: &mut Program| {
            let listed = program.list_offset(partition, spec, IsolationLevel::ReadUncommitted);
            listed.is_ok_and(|listed| signed(Offset(listed)) == offset)
        };
        Some(self.program.until(60 * SECOND, is_there))
    }

    fn state(&mut self, step: &'a Value) -> Result<Value, Needs> {
        let partition = self.partition(step).or_else(|needs| self.seen.partition.ok_or(needs))?;
        self.seen.partition = Some(partition);
        let world = &self.program.world;
        let local = world.brokers().filter_map(|broker| {
            let segments = broker.replica(partition)?.log().segments().iter();
            let sizes: Value = segments
                .map(|segment| (segment.base.to_string(), segment.bytes))
                .collect();
            Some((self.id_of(broker.id()).to_string(), sizes))
        });
        let remote = world.remote_store().segments(partition).iter().map(|remote| {
            let offsets = remote.entries.first().zip(remote.entries.last());
            offsets.map_or(json!([-1, -1]), |(first, last)| {
                json!([first.base_offset, last.end_offset() - 1])
            })
        });
        let mut state = json!({ "local": local.collect::<Value>(), "remote": remote.collect::<Value>() });
        for (name, spec) in &OFFSETS[..5] {
            if let Ok(offset) = self
                .program
                .list_offset(partition, *spec, IsolationLevel::ReadUncommitted)
            {
                state[name] = signed(Offset(offset)).into();
            }
        }
        Ok(state)
    }

    fn set_store(&mut self, step: &Value) -> Value {
        let world = &mut self.program.world;
        let fails = |call: &StoreCall| match step[call.name()].as_str() {
            Some(state) => state == "fails",
            None => world.remote_store().refuses(*call),
        };
        let failing: Vec<StoreCall> = StoreCall::ALL.into_iter().filter(fails).collect();
        world.command(&Command::StoreWorks);
        for call in failing {
            world.command(&Command::StoreFails(Some(call)));
        }
        if let Some(ms) = step["read_takes_ms"].as_u64() {
            world.command(&Command::SlowStore(ms.max(1) * MS));
        }
        Value::Null
    }

    /// The calls since the last such step, as [`comparable_call`] writes them.
    fn store_calls(&mut self) -> BTreeSet<String> {
        let since_us = std::mem::replace(&mut self.seen.calls_us, self.program.now());
        let calls = |event: &Event| {
            let (first, last, calls): (_, _, &[&str]) = match event.fact {
                Fact::SegmentCopied { first, last, .. } => (first, last, &["copy"]),
                Fact::RemoteRead { first, last, .. } => (first, last, &["read"]),
                Fact::RemoteSegmentDeleted { first, last, .. } => (first, last, &["delete"]),
                Fact::FollowsAfterStore { first, last, .. } => (first, last, &["state"]),
                Fact::StoreRefused { first, last, call, .. } => match call {
                    // Kafka deletes what a failed copy may have left.
                    StoreCall::Write => (first, last, &["copy FAILS", "delete"]),
                    StoreCall::Read => (first, last, &["read FAILS"]),
                    StoreCall::Delete => (first, last, &["delete FAILS"]),
                },
                _ => return Vec::new(),
            };
            let broker = self.id_of(BrokerId(event.node.number()));
            let index = event.fact.partition().map_or(0, |partition| partition.index);
            let line = |call| format!("broker {broker}, partition {index}, segment {first}-{last}: {call}");
            calls.iter().filter_map(|call| comparable_call(&line(call))).collect()
        };
        let events = self.program.world.trace().since(0);
        events.filter(|event| event.at > since_us).flat_map(calls).collect()
    }

    /// Sends one request on a new connection, as a real client does.
    fn request(&mut self, broker: BrokerId, request: ExternalRequest) -> Result<ResponseBody, Needs> {
        self.seen.sockets += 1;
        let socket = SocketId(self.seen.sockets);
        let client_id = "story".into();
        let world = &mut self.program.world;
        world.take_output();
        world.inject(&ExternalInput::Open {
            socket,
            broker,
            client_id,
        });
        world.inject(&ExternalInput::Request(socket, request));
        let mut output = Vec::new();
        self.program.until(60 * SECOND, |program| {
            output = program.world.take_output();
            !output.is_empty()
        });
        self.program.world.inject(&ExternalInput::Close(socket));
        match output.pop() {
            Some(ExternalOutput::Response(_, body)) => Ok(body),
            _ => Err("a broker that answers".to_owned()),
        }
    }

    /// The offset with that name, or for that time in ms since 1970. An error is its name.
    fn list_offset(&mut self, step: &'a Value, at: &Value) -> Result<Value, Needs> {
        let ms = written(at).parse().ok();
        let by_time = ms.map(|ms| OffsetSpec::Since(timestamp_from_millis(ms)));
        let spec = by_time
            .or(spec_named(text(at)))
            .ok_or_else(|| format!("the offset {at}"))?;
        let partition = self.partition(step)?;
        let leader = self.program.world.metadata().leader(partition).ok_or("a leader")?;
        let request = ListOffsetsRequest::new(spec, IsolationLevel::ReadUncommitted, &[partition]);
        let ResponseBody::ListOffsets(response) = self.request(leader, ExternalRequest::ListOffsets(request))? else {
            return Err("an answer to ListOffsets".to_owned());
        };
        Ok(match response.partitions[0] {
            listed if listed.error == ErrorCode::None => signed(listed.offset).into(),
            listed => listed.error.name().into(),
        })
    }

    fn fetch(&mut self, step: &'a Value) -> Result<Value, Needs> {
        let number = |name: &str, default: u64| step[name].as_u64().unwrap_or(default);
        let max_bytes = number("partition_max_bytes", 1 << 20) as u32;
        let wanted = |(index, offset): (&String, &Value)| {
            Ok(FetchPartition {
                partition: self
                    .program
                    .partition(self.topic_of(step), index.parse().unwrap_or(0))?,
                fetch_offset: Offset(offset.as_u64().unwrap_or(0)),
                current_leader_epoch: None,
                last_fetched_epoch: None,
                log_start: Offset::ZERO,
                max_bytes,
                is_idle: false,
            })
        };
        let request = FetchRequest {
            replica: None,
            rack: None,
            isolation: IsolationLevel::ReadUncommitted,
            max_wait_us: number("max_wait_ms", 500) * MS,
            min_bytes: number("min_bytes", 1) as u32,
            max_bytes: number("max_bytes", 50 << 20) as u32,
            partitions: fields(&step["offsets"]).map(wanted).collect::<Result<_, Needs>>()?,
            is_incremental: false,
        };
        let broker = self.broker(&step["broker"])?;
        let ResponseBody::Fetch(response) = self.request(broker, ExternalRequest::Fetch(request))? else {
            return Err("an answer to Fetch".to_owned());
        };
        let described = response.partitions.iter().map(|fetched| {
            let index = fetched.partition.index.to_string();
            let described = describe(fetched, max_bytes, &step["result"][&index]);
            (index, described)
        });
        Ok(described.collect())
    }
}

/// A real broker fills the limit of a partition with a part of the next batch. The engine sends whole batches.
fn describe(fetched: &FetchedPartition, max_bytes: u32, recorded: &Value) -> Value {
    if fetched.error != ErrorCode::None {
        return json!({ "error": fetched.error.name() });
    }
    let bytes: u32 = fetched.entries.iter().map(|entry| entry.batch.size_bytes()).sum();
    let is_cut = recorded["bytes"] == max_bytes && bytes < max_bytes;
    let offsets = fetched.entries.first().zip(fetched.entries.last());
    json!({
        "bytes": if is_cut { max_bytes } else { bytes },
        "offsets": offsets.map(|(first, last)| [first.base_offset, last.end_offset() - 1]),
        "log_start": fetched.log_start,
        "high_watermark": fetched.high_watermark,
    })
}

/// A call such as `broker 1, partition 0, segment 0-4: read from byte 0`, without what the engine does not have. It has
/// no indexes in the store, so a read is one call. Kafka deletes in any order, so a refused delete has no segment.
fn comparable_call(line: &str) -> Option<String> {
    let (location, call) = line.split_once(": ")?;
    let word = call.split(' ').next()?;
    let fails = call.ends_with("FAILS");
    Some(match (word, fails) {
        ("delete", true) => format!("{}: delete FAILS", location.split(", segment").next()?),
        ("index" | "read", true) => format!("{location}: read FAILS"),
        ("index", false) if call.contains("LEADER_EPOCH") || call.contains("PRODUCER") => format!("{location}: state"),
        ("index", false) => return None,
        ("read", false) => format!("{location}: read"),
        _ => line.to_owned(),
    })
}
