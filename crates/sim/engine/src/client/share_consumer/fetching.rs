//! ShareFetch: sends acknowledgements and fetches records (`ShareConsumeRequestManager`).

use super::{AcquiredRecord, ShareConsumer};
use crate::base::{BrokerId, ErrorCode, Micros, PartitionId, ShortMap};
use crate::node::Ctx;
use crate::trace::Fact;
use crate::wire::{
    AcquireMode, Api, RequestBody, ShareFetchRequest, ShareFetchResponse, SharePartitionRequest, SharePartitionResponse,
};

/// The backoff after a ShareFetch response with an error. Metadata is refreshed meanwhile.
const FETCH_RETRY_MS: u64 = 100;

impl ShareConsumer {
    /// Sends one request to each available broker, with the acknowledgements of its records. With `wants_more`, the
    /// request also fetches from the assigned partitions that the broker leads.
    ///
    /// With `record_limit`, only one broker at a time is asked for records, or together they could exceed the limit. So
    /// each idle broker holds the consumer up for `fetch.max.wait.ms`.
    pub(super) fn send_fetches(&mut self, wants_more: bool, ctx: &mut Ctx) {
        let asks_all = self.config.acquire_mode == AcquireMode::BatchOptimized;
        // `fetch_target` is that one broker. Once its request has ended, the next one has its turn.
        if let Some(broker) = self.fetch_target
            && self.requests.in_flight_to(broker, Api::ShareFetch) == 0
        {
            self.fetch_target = None;
        }
        if wants_more && !asks_all && self.fetch_target.is_none() {
            self.fetch_target = self.next_fetch_target(ctx.now());
        }

        for (broker, partitions) in self.by_leader(wants_more) {
            let fetches = wants_more && (asks_all || self.fetch_target == Some(broker));
            let acknowledges = partitions.iter().any(|id| self.acknowledgements.contains_key(id));
            if (fetches || acknowledges) && self.requests.can_send_request(broker, Api::ShareFetch, ctx.now()) {
                let is_final = false;
                self.send_fetch(broker, &partitions, fetches, is_final, ctx);
            }
        }
    }

    /// Picks the available leader whose partition has waited longest for its turn (`ShareConsumeRequestManager.poll`).
    fn next_fetch_target(&mut self, now: Micros) -> Option<BrokerId> {
        let image = self.metadata.image()?;
        // A partition that has never had a turn has no position, and `None` sorts first.
        let (partition, leader) = (self.assignment().iter())
            .filter_map(|partition| Some((*partition, image.leader(*partition)?)))
            .filter(|(_, leader)| self.requests.can_send_request(*leader, Api::ShareFetch, now))
            .min_by_key(|(partition, _)| self.fetch_order.iter().position(|asked| asked == partition))?;

        self.fetch_order.retain(|asked| *asked != partition);
        self.fetch_order.push(partition);
        Some(leader)
    }

    /// Requests new metadata while an assigned partition has no known leader (`ShareConsumeRequestManager.poll`:
    /// `metadata.requestUpdate`).
    pub(crate) fn look_for_leaders(&mut self, ctx: &mut Ctx) {
        let Some(image) = self.metadata.image() else { return };
        let is_leaderless = |partition: &PartitionId| image.leader(*partition).is_none();
        if !self.metadata.is_update_requested() && self.assignment().iter().any(is_leaderless) {
            self.metadata.request_update();
            self.metadata.refresh(&mut self.requests, ctx);
        }
    }

    /// Sends the last request of each share session, which closes the session.
    pub(super) fn send_final(&mut self, ctx: &mut Ctx) {
        for (broker, partitions) in self.by_leader(true) {
            self.send_fetch(broker, &partitions, false, true, ctx);
        }
    }

    /// The partitions with acknowledgements to send, by leader. With `wants_more`, also all assigned partitions.
    fn by_leader(&self, wants_more: bool) -> ShortMap<BrokerId, Vec<PartitionId>> {
        let mut leaders: ShortMap<BrokerId, Vec<PartitionId>> = ShortMap::new();
        let Some(image) = self.metadata.image() else {
            return leaders;
        };
        let assigned: &[PartitionId] = if wants_more { self.assignment() } else { &[] };
        for partition in self.acknowledgements.keys().chain(assigned) {
            if let Some(leader) = image.leader(*partition) {
                let partitions = leaders.or_default(leader);
                if !partitions.contains(partition) {
                    partitions.push(*partition);
                }
            }
        }
        leaders
    }

    /// Sends the queued acknowledgements of `partitions`. With `wants_more`, also fetches from those that are assigned.
    /// With `is_final`, closes the share session.
    fn send_fetch(
        &mut self,
        to: BrokerId,
        partitions: &[PartitionId],
        wants_more: bool,
        is_final: bool,
        ctx: &mut Ctx,
    ) {
        let assigned = self.membership.assignment();
        let queued = &mut self.acknowledgements;
        let requests = partitions.iter().map(|partition| SharePartitionRequest {
            partition: *partition,
            acknowledgements: queued.remove(partition).unwrap_or_default(),
            fetch: wants_more && assigned.contains(partition),
        });
        let requests = requests.collect();
        self.note_sent(to, partitions);

        let config = &self.config.consumer;
        let body = RequestBody::ShareFetch(ShareFetchRequest {
            group: config.group.clone(),
            member: self.me,
            is_final,
            max_wait_us: if wants_more { config.fetch_max_wait_us } else { 0 },
            max_bytes: config.fetch_max_bytes,
            max_records: config.max_poll_records,
            acquire_mode: self.config.acquire_mode,
            partitions: requests,
        });
        // The 0 is the round by which other consumers recognise stale responses. A share consumer has no rounds.
        self.requests.send(to, 0, body, ctx);
    }

    /// Handles a ShareFetch response: notes the results of the acknowledgements, and buffers the acquired records.
    pub(super) fn on_fetched(&mut self, from: BrokerId, fetched: &ShareFetchResponse, ctx: &mut Ctx) {
        self.note_answered(from, Some(fetched));
        let mut failed = false;
        for part in &fetched.partitions {
            failed |= part.error != ErrorCode::None || part.acknowledge_error == ErrorCode::NotLeaderOrFollower;
            // A missing permission on the group is reported by the next heartbeat.
            if part.error == ErrorCode::TopicAuthorizationFailed {
                self.throw_if_refused(part.error, ctx);
            }
            self.take(part, ctx);
        }
        if failed {
            // The leader may have changed. The throttle serves as the backoff before the next fetch.
            self.metadata.request_update();
            self.requests.throttle(from, FETCH_RETRY_MS, ctx);
        }
    }

    /// Buffers the acquired records. The batches may contain others, which this consumer has not acquired.
    fn take(&mut self, part: &SharePartitionResponse, ctx: &mut Ctx) {
        let mut records = 0;
        for range in &part.acquired {
            let entries = part.entries.iter();
            for entry in entries.filter(|entry| entry.base_offset <= range.last && entry.end_offset() > range.first) {
                for (offset, record) in entry.records() {
                    if (range.first..=range.last).contains(&offset) {
                        let index = entry.index_of(offset);
                        let headers = entry.batch.headers().get(index);
                        records += 1;
                        self.buffer.push_back(AcquiredRecord {
                            partition: part.partition,
                            offset,
                            delivery_count: range.delivery_count,
                            subject: record.subject,
                            sequence: record.sequence,
                            // Retry headers have the time at which the record was first sent.
                            sent_us: headers.map_or_else(|| entry.batch.sent_us(index), |headers| headers.sent_us),
                            // `poll()` returns whole batches. One also ends where the acquired range does.
                            ends_batch: offset + 1 == entry.end_offset() || offset == range.last,
                        });
                    }
                }
            }
        }
        if let Some(first) = part.acquired.first() {
            ctx.record(Fact::RecordsFetched {
                partition: part.partition,
                base_offset: first.first,
                records,
            });
        }
    }
}
