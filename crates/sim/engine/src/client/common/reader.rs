//! A minimal consumer without a group. It reads partitions of one topic with `read_committed`, as the restore consumer
//! of Kafka Streams does, and as Connect and a schema registry read their topics (`KafkaBasedLog`). MirrorMaker chooses
//! its own isolation level.
//!
//! If the log is truncated below its position, it seeks back to where the logs diverge (KIP-320), as a `KafkaConsumer`
//! with `auto.offset.reset=earliest` does. An owner that must not continue from there checks
//! [`TopicReader::take_truncated`].

use super::{divergent_offset, is_stale_leader};
use crate::base::{BrokerId, ErrorCode, LeaderEpoch, Micros, Offset, PartitionId, TopicId};
use crate::log::{Record, Timestamp};
use crate::node::{Alarm, ClientTimer, Ctx};
use crate::wire::{
    Channel, FetchPartition, FetchRequest, FetchedPartition, IsolationLevel, Login, Message, MetadataImage, Request,
    RequestBody, ResponseBody,
};
use std::sync::Arc;

/// `fetch.max.wait.ms`.
const MAX_WAIT_US: Micros = 500_000;
/// The request timeout: a request that has no response after this time is abandoned.
const TIMEOUT_US: Micros = 3_000_000;
/// `retry.backoff.ms`.
const BACKOFF_US: Micros = 100_000;

/// A minimal consumer without a group, which reads partitions of one topic. It has at most one request in flight to
/// each broker.
#[derive(Debug, Clone)]
pub(crate) struct TopicReader {
    topic: Arc<str>,
    bootstrap: Arc<[BrokerId]>,
    login: Option<Arc<Login>>,
    isolation: IsolationLevel,
    /// Whether the reader tails its partitions for ever, instead of stopping at the end offset of each cursor.
    follows: bool,
    /// Whether the reader's brokers are in the other region.
    is_remote: bool,
    max_bytes: u32,
    image: Option<Arc<MetadataImage>>,
    is_stale: bool,
    pub(crate) cursors: Vec<Cursor>,
    /// The broker, correlation id and deadline of each request in flight.
    in_flight: Vec<(BrokerId, u32, Micros)>,
    correlation: u32,
    /// No request is sent before this time.
    pub(crate) not_before_us: Micros,
    alarm: Alarm,
}

/// A reader's position in one partition.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Cursor {
    pub(crate) index: u16,
    pub(crate) position: Offset,
    /// The offset at which to stop. If `None`, the first response sets it to the log end offset.
    pub(crate) end: Option<Offset>,
    /// The leader epoch of the record before the position, if it was read.
    last_epoch: Option<LeaderEpoch>,
    /// Whether log truncation has moved the position back since the last call of `take_truncated`.
    is_truncated: bool,
}

impl Cursor {
    pub(crate) fn is_at_end(&self) -> bool {
        self.end.is_some_and(|end| self.position >= end)
    }
}

/// A record that was read.
#[derive(Debug, Clone, Copy)]
pub(crate) struct ReadRecord {
    pub(crate) partition: PartitionId,
    pub(crate) offset: Offset,
    pub(crate) record: Record,
    pub(crate) timestamp: Timestamp,
}

impl TopicReader {
    /// Creates a reader that stops at the end offset of each partition that it is given. `max_bytes` is
    /// `max.partition.fetch.bytes`.
    pub(crate) fn new(topic: Arc<str>, bootstrap: Arc<[BrokerId]>, max_bytes: u32) -> Self {
        Self {
            topic,
            bootstrap,
            login: None,
            isolation: IsolationLevel::ReadCommitted,
            follows: false,
            is_remote: false,
            max_bytes,
            image: None,
            is_stale: true,
            cursors: Vec::new(),
            in_flight: Vec::new(),
            correlation: 0,
            not_before_us: 0,
            alarm: Alarm::default(),
        }
    }

    /// Creates a reader for a topic with a single partition, which reads from the start to the current log end offset.
    pub(crate) fn to_the_end_of(topic: &str, bootstrap: Arc<[BrokerId]>) -> Self {
        let mut reader = Self::new(topic.into(), bootstrap, 1 << 20);
        reader.read(0, Offset::ZERO, None);
        reader
    }

    /// Creates a reader that tails a topic in the other region for ever.
    pub(crate) fn remote(topic: Arc<str>, bootstrap: Arc<[BrokerId]>, isolation: IsolationLevel) -> Self {
        Self {
            isolation,
            follows: true,
            is_remote: true,
            ..Self::new(topic, bootstrap, 1 << 20)
        }
    }

    /// Returns this reader with the login of its owner.
    pub(crate) fn with_login(mut self, login: Option<&Arc<Login>>) -> Self {
        self.login = login.cloned();
        self
    }

    /// Starts reading a partition at `position`, up to `end` or else the log end offset. Like `seek()`, this leaves the
    /// position without a leader epoch.
    pub(crate) fn read(&mut self, index: u16, position: Offset, end: Option<Offset>) {
        self.cursors.retain(|cursor| cursor.index != index);
        self.cursors.push(Cursor {
            index,
            position,
            end,
            last_epoch: None,
            is_truncated: false,
        });
    }

    /// Returns the partitions in which the reader has detected log truncation since the last call, each with its new
    /// position.
    pub(crate) fn take_truncated(&mut self) -> Vec<(u16, Offset)> {
        let cursors = self.cursors.iter_mut();
        cursors
            .filter_map(|cursor| std::mem::take(&mut cursor.is_truncated).then_some((cursor.index, cursor.position)))
            .collect()
    }

    pub(crate) fn image(&self) -> Option<&MetadataImage> {
        self.image.as_deref()
    }

    pub(crate) fn topic_id(&self) -> Option<TopicId> {
        Some(self.image()?.topic(&self.topic)?.0)
    }

    pub(crate) fn is_done(&self) -> bool {
        !self.follows && self.cursors.iter().all(Cursor::is_at_end)
    }

    /// Sends the requests that are due. Call it after each input: it sets [`ClientTimer::Reader`] for its next round.
    pub(crate) fn poll(&mut self, ctx: &mut Ctx) {
        let now = ctx.now();
        // Clear the alarm if it is due, so that it can be set again.
        self.alarm.rang(now);
        if now < self.not_before_us {
            return self.alarm.arm(self.not_before_us, ClientTimer::Reader, ctx);
        }
        if self.is_done() {
            return;
        }

        // A request that has timed out may have gone to a former leader, so the metadata is refreshed.
        let before = self.in_flight.len();
        self.in_flight.retain(|(.., deadline)| *deadline > now);
        self.is_stale |= self.in_flight.len() < before;
        if !self.is_stale {
            self.fetch(ctx);
        }

        // The metadata request waits for the requests in flight, unless they are late. A broker parks a fetch for at
        // most `MAX_WAIT_US`, so a request is late at twice that age. Its deadline is `TIMEOUT_US` after its send.
        let is_late = |deadline: Micros| deadline <= now + TIMEOUT_US - 2 * MAX_WAIT_US;
        if self.is_stale && self.in_flight.iter().all(|(.., deadline)| is_late(*deadline)) {
            // The correlation id counts the requests, so a retry goes to the next bootstrap server.
            let broker = self.bootstrap[self.correlation as usize % self.bootstrap.len()];
            self.send(broker, RequestBody::Metadata, ctx);
        }
        self.alarm.arm(now + MAX_WAIT_US, ClientTimer::Reader, ctx);
    }

    /// Sends one Fetch to each leader that has no request in flight. Marks the metadata as stale if a leader is
    /// unknown.
    fn fetch(&mut self, ctx: &mut Ctx) {
        let (Some(image), Some(topic)) = (self.image.clone(), self.topic_id()) else {
            self.is_stale = true;
            return;
        };

        // A cursor is the position in one partition. A reader that `follows` the log also fetches at its end.
        let open = self.cursors.iter().filter(|cursor| self.follows || !cursor.is_at_end());
        let mut wanted: Vec<(BrokerId, FetchPartition)> = Vec::new();
        for cursor in open {
            let partition = topic.partition_at(cursor.index);
            let state = image.partitions.get(&partition);
            let Some((leader, state)) = state.and_then(|state| Some((state.leader?, state))) else {
                self.is_stale = true;
                continue;
            };
            let fetch = FetchPartition {
                partition,
                fetch_offset: cursor.position,
                current_leader_epoch: Some(state.leader_epoch),
                last_fetched_epoch: cursor.last_epoch,
                max_bytes: self.max_bytes,
                log_start: Offset::ZERO,
                is_idle: false,
            };
            wanted.push((leader, fetch));
        }

        // Group the partitions by leader. Those of a busy leader are left for a later round.
        while let Some(&(leader, _)) = wanted.first() {
            let partitions = wanted.extract_if(.., |(of, _)| *of == leader);
            let request = FetchRequest {
                replica: None,
                rack: None,
                isolation: self.isolation,
                max_wait_us: if self.follows { MAX_WAIT_US } else { BACKOFF_US },
                min_bytes: 1,
                max_bytes: u32::MAX,
                partitions: partitions.map(|(_, fetch)| fetch).collect(),
                is_incremental: false,
            };
            if self.in_flight.iter().all(|(broker, ..)| *broker != leader) {
                self.send(leader, RequestBody::Fetch(request), ctx);
            }
        }
    }

    /// Sends a request to a broker, in this region or in the other one, and tracks it with its deadline.
    fn send(&mut self, to: BrokerId, body: RequestBody, ctx: &mut Ctx) {
        self.correlation = self.correlation.wrapping_add(1);
        self.in_flight.push((to, self.correlation, ctx.now() + TIMEOUT_US));
        if self.is_remote {
            ctx.request_remotely(to, Channel::Reader, self.correlation, body);
        } else {
            let request = Request {
                correlation: self.correlation,
                channel: Channel::Reader,
                login: self.login.clone(),
                client_id: None,
                body,
            };
            ctx.send(to.into(), Message::from(request));
        }
    }

    /// Whether a message belongs to a reader's connection.
    pub(crate) fn owns(message: &Message) -> bool {
        match message {
            Message::Disconnect(channel) => *channel == Channel::Reader,
            Message::Response(response) => response.channel == Channel::Reader,
            Message::Request(_) | Message::Accepted(_) | Message::Work(_) => false,
        }
    }

    /// Handles a response or a disconnect on the reader's connection. Returns the fetched records, without transaction
    /// markers and aborted records.
    pub(crate) fn receive(&mut self, from: BrokerId, message: Message, now: Micros) -> Vec<ReadRecord> {
        let mut records = Vec::new();
        // Any other message is a disconnect, which loses the requests to that broker.
        let Message::Response(response) = message else {
            self.in_flight.retain(|(broker, ..)| *broker != from);
            self.back_off(now);
            return records;
        };
        let is_answered = |(broker, correlation, _): &(BrokerId, u32, Micros)| {
            (*broker, *correlation) == (from, response.correlation)
        };
        let Some(index) = self.in_flight.iter().position(is_answered) else {
            return records;
        };
        self.in_flight.remove(index);

        match response.body {
            // This response is sent only if authentication has failed.
            ResponseBody::SaslAuthenticate(_) => self.back_off(now),
            ResponseBody::Metadata(image) if image.is_unauthorized(&self.topic) => self.back_off(now),
            ResponseBody::Metadata(image) => {
                let before = self.topic_id();
                self.image = Some(image);
                self.is_stale = false;
                // The leader epochs of a recreated topic say nothing about the old positions.
                if self.topic_id() != before {
                    self.cursors.iter_mut().for_each(|cursor| cursor.last_epoch = None);
                }
                // Pause briefly, because the next request would follow at once if the topic or a leader is missing.
                self.not_before_us = self.not_before_us.max(now + BACKOFF_US / 10);
            }
            ResponseBody::Fetch(response) => {
                for fetched in &response.partitions {
                    self.take(fetched, &mut records, now);
                }
            }
            _ => {}
        }
        records
    }

    /// Adds the fetched records of one partition to `records`, and moves its cursor.
    fn take(&mut self, fetched: &FetchedPartition, records: &mut Vec<ReadRecord>, now: Micros) {
        // A response is stale if the cursor has moved since its request.
        let is_at_fetch_offset =
            |cursor: &&mut Cursor| (cursor.index, cursor.position) == (fetched.partition.index, fetched.fetch_offset);
        let Some(cursor) = self.cursors.iter_mut().find(is_at_fetch_offset) else {
            return;
        };

        match fetched.error {
            ErrorCode::None => {}
            ErrorCode::OffsetOutOfRange => {
                let state = self
                    .image
                    .as_ref()
                    .and_then(|image| image.partitions.get(&fetched.partition));
                let is_former_leader = state.is_none_or(|state| is_stale_leader(state.leader_epoch, cursor.last_epoch));
                // Retry with fresh metadata if the broker's answer cannot be trusted, or if its log does have the
                // position.
                if is_former_leader || (fetched.log_start..=fetched.log_end).contains(&cursor.position) {
                    return self.back_off(now);
                }
                // The position is before the log start (retention) or beyond its end (truncation). Either way the
                // reader starts again at the log start, as with `auto.offset.reset=earliest`.
                cursor.is_truncated |= cursor.position > fetched.log_end;
                cursor.position = fetched.log_start;
                cursor.last_epoch = None;
                return;
            }
            _ => return self.back_off(now),
        }
        // The log was truncated behind the reader, which goes back to where the logs diverge.
        if let Some(to) = divergent_offset(fetched) {
            cursor.position = to.offset;
            cursor.last_epoch = to.leader_epoch;
            cursor.is_truncated = true;
            return;
        }

        // Unless it was given, the cursor's end is the log end offset of the first response. The high watermark would
        // not do: on a new leader it can be behind acknowledged records (KIP-207). A truncation lowers the end, which
        // would otherwise never be reached.
        let end = cursor.end.map_or(fetched.log_end, |end| end.min(fetched.log_end));
        cursor.end = Some(end);

        // A reader that `follows` the log never stops. Batches can begin before the position and reach beyond the end,
        // so only their wanted records are taken.
        let stop = if self.follows { Offset::MAX } else { end };
        let wanted = cursor.position..stop;
        for entry in &fetched.entries {
            cursor.position = cursor.position.max(entry.end_offset().min(wanted.end));
            if entry.base_offset < wanted.end {
                cursor.last_epoch = Some(entry.leader_epoch);
            }
            if !fetched.aborted.iter().any(|aborted| aborted.contains(entry)) {
                let all = entry.records().enumerate();
                let new = all.filter(|(_, (offset, _))| wanted.contains(offset));
                records.extend(new.map(|(index, (offset, record))| ReadRecord {
                    partition: fetched.partition,
                    offset,
                    record: *record,
                    timestamp: entry.batch.timestamp_at(index),
                }));
            }
        }
    }

    fn back_off(&mut self, now: Micros) {
        self.is_stale = true;
        self.not_before_us = self.not_before_us.max(now + BACKOFF_US);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn without_records(high_watermark: Offset, log_end: Offset) -> FetchedPartition {
        FetchedPartition {
            partition: TopicId(1).partition_at(0),
            fetch_offset: Offset::ZERO,
            error: ErrorCode::None,
            high_watermark,
            last_stable: high_watermark,
            aborted: Vec::new(),
            log_start: Offset::ZERO,
            log_end,
            entries: Vec::new(),
            diverging: None,
            served_by: crate::wire::ServedBy::Leader,
        }
    }

    #[test]
    fn it_waits_for_the_high_watermark_of_a_new_leader_but_not_for_lost_records() {
        let mut reader = TopicReader::to_the_end_of("changelog", [BrokerId(1)].into());
        reader.take(&without_records(Offset::ZERO, Offset(26)), &mut Vec::new(), 0);
        assert!(!reader.is_done());
        reader.take(&without_records(Offset::ZERO, Offset::ZERO), &mut Vec::new(), 0);
        assert!(reader.is_done());
    }

    #[test]
    fn it_goes_back_to_where_the_logs_diverge_and_reports_that_once() {
        let mut reader = TopicReader::to_the_end_of("changelog", [BrokerId(1)].into());
        reader.read(0, Offset(20), None);
        let cut = FetchedPartition {
            fetch_offset: Offset(20),
            diverging: Some(crate::log::EpochEnd {
                epoch: 0,
                end_offset: Offset(10),
            }),
            ..without_records(Offset(30), Offset(30))
        };
        reader.take(&cut, &mut Vec::new(), 0);
        assert_eq!(reader.take_truncated(), [(0, Offset(10))]);
        assert_eq!(reader.take_truncated(), []);
    }
}
