//! Incremental fetch sessions (KIP-227, `FetchManager`): a client lists only the partitions that have changed, and gets
//! only those with updates. The simulated broker always sees the full request. A session ends with its connection, and
//! the client then opens a new one, as it does after Kafka evicts a session.

use super::context::text;
use kafka_protocol::ResponseError;
use kafka_protocol::messages::fetch_request::{FetchPartition, FetchTopic};
use kafka_protocol::messages::fetch_response::PartitionData;
use kafka_protocol::messages::{FetchRequest, FetchResponse, TopicName};
use std::collections::BTreeMap;
use uuid::Uuid;

/// The session epoch that opens a fetch session. `FINAL_EPOCH` closes one.
const INITIAL_EPOCH: i32 = 0;
const FINAL_EPOCH: i32 = -1;
/// The maximum number of fetch sessions per connection. `MAX_PARTITIONS` limits their partitions in total. Beyond
/// either, a client gets no session.
const MAX_SESSIONS: usize = 16;
const MAX_PARTITIONS: usize = 1_000;
const LONGEST_TOPIC_NAME: usize = 249;

/// A partition in a fetch session: the topic name or, from version 13 on, the topic id, and the partition index.
type Key = (TopicName, Uuid, i32);

/// The sessions of one connection, by their ids.
#[derive(Debug, Default)]
pub(super) struct FetchSessions(BTreeMap<i32, Session>);

#[derive(Debug, Default)]
struct Session {
    next_epoch: i32,
    partitions: BTreeMap<Key, Cached>,
    last_fetch_order: u64,
}

#[derive(Debug, Default)]
struct Cached {
    wanted: FetchPartition,
    /// The high watermark and the log start offset last sent to the client.
    sent_offsets: Option<(i64, i64)>,
    /// The partition's sort key in the fetch order. A partition that returned records moves to the end, so that none
    /// starves.
    fetch_order: u64,
}

impl FetchSessions {
    /// Expands an incremental fetch request to all partitions of its session. Returns the session id, or 0 for a fetch
    /// without a session. A new session gets an id near `fresh_id`.
    ///
    /// # Errors
    /// Kafka's error for an unknown session or a wrong epoch.
    pub(super) fn expand_request(&mut self, request: &mut FetchRequest, fresh_id: i32) -> Result<i32, ResponseError> {
        // The session is put back only on success, so an error or the final epoch closes it.
        let earlier = self.0.remove(&request.session_id);
        let (id, mut session) = match (request.session_epoch, earlier) {
            (FINAL_EPOCH, _) => return Ok(0),
            (INITIAL_EPOCH, _) => {
                // Take the first free id from `fresh_id` on, and wrap around to 1. The id 0 means no session.
                let mut ids = (fresh_id.max(1)..=i32::MAX).chain(1..);
                (ids.find(|id| !self.0.contains_key(id)).unwrap_or(1), Session::default())
            }
            (_, None) => return Err(ResponseError::FetchSessionIdNotFound),
            (epoch, Some(existing)) if epoch != existing.next_epoch => {
                return Err(ResponseError::InvalidFetchSessionEpoch);
            }
            (_, Some(existing)) => (request.session_id, existing),
        };
        if !self.has_capacity_for(&session, request) {
            // Without room, a new client fetches without a session, and an existing session is evicted.
            return match request.session_epoch {
                INITIAL_EPOCH => Ok(0),
                _ => Err(ResponseError::FetchSessionIdNotFound),
            };
        }
        session.update(request);
        if request.session_epoch != INITIAL_EPOCH {
            request.topics = session.topics();
        }
        self.0.insert(id, session);
        Ok(id)
    }

    /// Whether `session`, which is not in the cache at the moment, fits into it with the request's new partitions.
    fn has_capacity_for(&self, session: &Session, request: &FetchRequest) -> bool {
        let cached: usize = self.0.values().chain([session]).map(|own| own.partitions.len()).sum();
        let is_new = |topic: &FetchTopic, own: &FetchPartition| {
            !session
                .partitions
                .contains_key(&(topic.topic.clone(), topic.topic_id, own.partition))
        };
        let topics = request.topics.iter();
        let new = topics.flat_map(|topic| topic.partitions.iter().filter(move |own| is_new(topic, own)));
        // The session keeps the topic names, so their length is limited too.
        let is_short = |topic: &FetchTopic| topic.topic.len() <= LONGEST_TOPIC_NAME;
        self.0.len() < MAX_SESSIONS && cached + new.count() <= MAX_PARTITIONS && request.topics.iter().all(is_short)
    }

    /// Caches the offsets in a fetch response, and removes the unchanged partitions from it unless it is the first
    /// response of the session. `id` is 0 for a fetch without a session.
    pub(super) fn trim_response(&mut self, id: i32, is_first: bool, response: &mut FetchResponse) {
        let Some(session) = self.0.get_mut(&id) else {
            // The client has closed the session while this fetch waited, and wants nothing more.
            if id != 0 && !is_first {
                response.session_id = id;
                response.responses.clear();
            }
            return;
        };
        // The client takes an empty first response as throttled, and keeps no session.
        if is_first && response.responses.is_empty() {
            self.0.remove(&id);
            return;
        }
        response.session_id = id;
        for topic in &mut response.responses {
            let name = &topic.topic;
            let topic_id = topic.topic_id;
            topic.partitions.retain(|data| {
                // This also caches the offsets, so it must run for the first response, too.
                let key = (name.clone(), topic_id, data.partition_index);
                session.maybe_update_response_data(&key, data) || is_first
            });
        }
        response.responses.retain(|topic| !topic.partitions.is_empty());
    }
}

impl Session {
    /// Advances the epoch, adds or updates the partitions that the request lists, and removes those that it forgets.
    fn update(&mut self, request: &FetchRequest) {
        // The epoch wraps around to 1, because 0 opens a session.
        self.next_epoch = self.next_epoch.checked_add(1).unwrap_or(1);
        for topic in &request.topics {
            // A copy, so that the session does not keep the bytes of the request alive.
            let name = TopicName(text(&topic.topic));
            for wanted in &topic.partitions {
                let key = (name.clone(), topic.topic_id, wanted.partition);
                // A new partition is fetched last.
                let cached = self.partitions.entry(key).or_insert_with(|| {
                    self.last_fetch_order += 1;
                    Cached {
                        fetch_order: self.last_fetch_order,
                        ..Cached::default()
                    }
                });
                // Unknown tagged fields would keep the request's bytes alive, too.
                cached.wanted = wanted.clone().with_unknown_tagged_fields(BTreeMap::new());
            }
        }
        for topic in &request.forgotten_topics_data {
            for index in &topic.partitions {
                self.partitions.remove(&(topic.topic.clone(), topic.topic_id, *index));
            }
        }
    }

    /// Returns all partitions of the session in fetch order, grouped into topics.
    fn topics(&self) -> Vec<FetchTopic> {
        let mut all = Vec::from_iter(&self.partitions);
        all.sort_by_key(|(_, cached)| cached.fetch_order);
        let topics = all.chunk_by(|(a, _), (b, _)| (&a.0, a.1) == (&b.0, b.1)).map(|own| {
            let (name, id, _) = own[0].0;
            FetchTopic::default()
                .with_topic(name.clone())
                .with_topic_id(*id)
                .with_partitions(own.iter().map(|(_, cached)| cached.wanted.clone()).collect())
        });
        topics.collect()
    }

    /// Updates the cached offsets of a partition, and returns whether the response must include it
    /// (`CachedPartition.maybeUpdateResponseData`).
    fn maybe_update_response_data(&mut self, key: &Key, data: &PartitionData) -> bool {
        // Nothing is known of a partition outside the session, so it counts as changed.
        let Some(cached) = self.partitions.get_mut(key) else {
            return true;
        };
        let has_records = data.records.as_ref().is_some_and(|records| !records.is_empty());
        // A partition that returns records is fetched last the next time, so that none starves.
        if has_records {
            self.last_fetch_order += 1;
            cached.fetch_order = self.last_fetch_order;
        }
        // An error clears the cached offsets, so the next response includes the partition again.
        let offsets = (data.error_code == 0).then_some((data.high_watermark, data.log_start_offset));
        let has_changed = std::mem::replace(&mut cached.sent_offsets, offsets) != offsets;
        let has_error = data.error_code != 0;
        let names_other_replica = data.preferred_read_replica.0 >= 0;
        let has_diverged = data.diverging_epoch.epoch >= 0;
        has_records || has_changed || has_error || names_other_replica || has_diverged
    }
}
