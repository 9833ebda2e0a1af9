//! Transaction markers: the coordinator's broker sends them (`TransactionMarkerChannelManager`), and partition leaders
//! write them (`KafkaApis.handleWriteTxnMarkersRequest`).

use super::Broker;
use super::purgatory::Completion;
use crate::base::{BrokerId, ErrorCode, EventId, Micros, Offset, PartitionId};
use crate::log::{Batch, Marker};
use crate::node::{Bug, Ctx, ReplyTo};
use crate::server::coordinator::CoordinatorEvent;
use crate::trace::Fact;
use crate::wire::{Acks, Channel, ProducedPartition, RequestBody, ResponseBody, TransactionalId, WriteMarkersRequest};
use std::collections::BTreeMap;

/// The backoff before a marker is sent again. Kafka retries at once, which would flood the trace.
const RETRY_US: Micros = 100_000;

/// A WriteTxnMarkers request for one transaction to one leader, in flight or waiting for a retry.
#[derive(Debug, Clone)]
pub(super) struct SentMarkers {
    /// The correlation id of the request in flight; `None` during the backoff after a failure.
    pub(super) correlation: Option<u32>,
    /// When the backoff ends. Unused while a request is in flight.
    pub(super) retry_at_us: Micros,
    id: TransactionalId,
    decision: EventId,
    partitions: Vec<PartitionId>,
}

impl Broker {
    /// Sends the commit or abort markers of the decided transactions to the leaders of their partitions. The
    /// coordinator tries until every partition has its marker or is deleted.
    pub(super) fn send_markers(&mut self, ctx: &mut Ctx) {
        let cause = ctx.cause();
        let now = ctx.now();
        let peers = &mut self.peers;
        let mut deleted = Vec::new();

        for decided in self.coordinator.transactions.decided() {
            // Send only while this broker leads the transaction's partition of `__transaction_state`. This can run
            // between the loss of that leadership and the coordinator's resignation. The replica then has the
            // successor's epoch already, and a marker with that epoch would not be fenced.
            let replica = self.replicas.get(decided.partition);
            let Some(leading) = replica.filter(|replica| replica.is_leader()) else {
                continue;
            };

            // Group the partitions by leader, except those whose marker is in flight or waits for a retry. A decision
            // is identified by its trace event.
            let is_sent = |partition: &PartitionId| {
                let mut of_decision = peers.markers.iter().filter(|sent| sent.decision == decided.event);
                of_decision.any(|sent| sent.partitions.contains(partition))
            };
            let mut by_leader = BTreeMap::<BrokerId, Vec<PartitionId>>::new();
            let mut needs_retry = false;
            for partition in decided
                .metadata
                .partitions
                .iter()
                .filter(|partition| !is_sent(partition))
            {
                match self.image.leader(*partition) {
                    Some(leader) if peers.client.can_send(leader, Channel::Markers, now) => {
                        by_leader.entry(leader).or_default().push(*partition);
                    }
                    None if self.image.is_deleted(partition.topic) => {
                        deleted.push((decided.id.clone(), decided.event, *partition));
                    }
                    _ => needs_retry = true,
                }
            }

            if needs_retry {
                peers.wake_at(now + RETRY_US, ctx);
            }

            let marker = Marker {
                producer_id: decided.metadata.producer_id,
                epoch: decided.metadata.epoch,
                commit: decided.metadata.decision() == Some(true),
                coordinator_epoch: leading.leader_epoch,
            };
            ctx.set_cause(decided.event);
            for (leader, partitions) in by_leader {
                let request = WriteMarkersRequest {
                    marker,
                    bumps_epoch: decided.metadata.bumps_epoch,
                    partitions: partitions.clone(),
                };
                // Responses are matched by their correlation id alone, so the `round` argument is always 0.
                peers.markers.push(SentMarkers {
                    correlation: Some(peers.client.send(leader, 0, RequestBody::WriteTxnMarkers(request), ctx)),
                    retry_at_us: 0,
                    id: decided.id.clone(),
                    decision: decided.event,
                    partitions,
                });
            }
        }
        ctx.set_cause(cause);

        // A deleted partition needs no marker, so it is reported as done. One at a time is enough: `coordinate` calls
        // this function again, which takes the next one.
        if let Some((id, decision, partition)) = deleted.pop() {
            self.coordinate(CoordinatorEvent::Marked(id, decision, vec![partition]), ctx);
        }
    }

    /// Handles a leader's WriteTxnMarkers response; `results` is empty if the request was lost. A marker rejected for a
    /// stale producer epoch counts as done, because a later marker has ended its transaction.
    pub(super) fn on_markers_written(&mut self, mut sent: SentMarkers, results: &[ProducedPartition], ctx: &mut Ctx) {
        let is_done = |result: &&ProducedPartition| {
            matches!(result.error, ErrorCode::None | ErrorCode::InvalidProducerEpoch)
                || ctx.has_bug(Bug::MarkerNotRetried)
        };
        let done: Vec<PartitionId> = results.iter().filter(is_done).map(|result| result.partition).collect();
        sent.partitions.retain(|partition| !done.contains(partition));
        let marked = CoordinatorEvent::Marked(sent.id.clone(), sent.decision, done);
        // The other partitions wait for a backoff, after which `send_markers` sends their markers again.
        if !sent.partitions.is_empty() {
            sent.correlation = None;
            sent.retry_at_us = ctx.now() + RETRY_US;
            self.peers.wake_at(sent.retry_at_us, ctx);
            self.peers.markers.push(sent);
        }
        self.coordinate(marked, ctx);
    }

    /// Handles WriteTxnMarkers. Markers are appended with acks=all, so a partition below `min.insync.replicas` rejects
    /// its marker.
    #[inline(never)]
    pub(super) fn write_markers(&mut self, to: ReplyTo, request: &WriteMarkersRequest, ctx: &mut Ctx) {
        let mut results = Vec::new();
        let mut waits = Vec::new();
        for &partition in &request.partitions {
            let appended = self.append_marker(partition, request.marker, request.bumps_epoch, ctx);
            if let Ok(offset) = appended {
                waits.push((partition, offset + 1));
            }
            results.push(ProducedPartition {
                partition,
                error: appended.err().unwrap_or(ErrorCode::None),
                base_offset: appended.unwrap_or(Offset::ZERO),
            });
        }
        // Answer once each high watermark has passed its marker. Then wake the requests that waited for these appends,
        // such as the fetches of followers.
        let completion = Completion::Markers(to, request.marker, results);
        self.park_produce(waits, self.config.replica_socket_timeout_us, completion, ctx);
        self.complete_delayed(ctx);
    }

    /// Validates a transaction marker, appends it as leader, and returns its offset. `bumps_epoch` is set with
    /// `transaction.version` 2, in which each marker has a new producer epoch.
    pub(super) fn append_marker(
        &mut self,
        partition: PartitionId,
        marker: Marker,
        bumps_epoch: bool,
        ctx: &mut Ctx,
    ) -> Result<Offset, ErrorCode> {
        self.leader_of(partition)?
            .log
            .producers()
            .check_marker(marker, bumps_epoch)?;
        let offset = self.append(partition, Batch::of_marker(marker, ctx.me(), ctx.now()), Acks::All, ctx)?;
        // In `__consumer_offsets`, the marker also decides the offsets that were committed in the transaction.
        self.coordinator.groups.on_marker_appended(partition, marker);
        Ok(offset)
    }

    /// Answers the coordinator once the markers are committed, or have failed.
    pub(super) fn answer_markers(
        &mut self,
        to: ReplyTo,
        marker: Marker,
        results: Vec<ProducedPartition>,
        ctx: &mut Ctx,
    ) {
        // Tell this broker's group coordinator first, which may hold offsets of the transaction as pending.
        for result in results.iter().filter(|result| result.error == ErrorCode::None) {
            self.coordinate(
                CoordinatorEvent::MarkerCommitted(result.partition, marker.producer_id),
                ctx,
            );
        }
        self.answer(to, ResponseBody::WriteTxnMarkers(results), ctx);
    }

    /// Aborts the transaction that begins at offset `from`, in this partition only, like `kafka-transactions abort`.
    /// The coordinator does not learn of it (KIP-664).
    pub(super) fn abort_transaction(&mut self, partition: PartitionId, from: Offset, ctx: &mut Ctx) {
        let marker = self.leader_of(partition).and_then(|replica| {
            let found = replica
                .log
                .producers()
                .iter()
                .find(|(_, state)| state.open_from == Some(from));
            let (producer_id, state) = found.ok_or(ErrorCode::InvalidTxnState)?;
            Ok(Marker {
                producer_id,
                epoch: state.epoch,
                commit: false,
                // Only an epoch below that of the last marker is fenced. Before the first marker, any is valid.
                coordinator_epoch: state.coordinator_epoch.unwrap_or(0),
            })
        });
        // The marker keeps the producer's current epoch.
        let bumps_epoch = false;
        if let Err(error) = marker.and_then(|marker| self.append_marker(partition, marker, bumps_epoch, ctx)) {
            ctx.record(Fact::AdminRefused { error });
        }
        // Wake the requests that waited for the append, and then those queued behind them on their connections.
        self.complete_delayed(ctx);
        self.drain_held(ctx);
    }
}
