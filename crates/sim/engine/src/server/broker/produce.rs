//! Produce: appends batches, and answers when `acks` is satisfied.

use super::purgatory::{Completion, ParkedProduce};
use super::verification::Guards;
use super::{Appended, Broker, Replica};
use crate::base::{ErrorCode, Micros, NodeId, Offset, PartitionId};
use crate::log::{Batch, ProducerState};
use crate::node::{Bug, Ctx, ReplyTo};
use crate::server::coordinator::CoordinatorEvent;
use crate::trace::{Decision, Fact};
use crate::wire::{Acks, ProduceRequest, ProduceResponse, ProducedPartition};
use std::rc::Rc;

impl Broker {
    /// Validates and appends the batches of a produce request after its simulated disk write, then responds as `acks`
    /// requires (`ReplicaManager.appendRecords`).
    ///
    /// `guards` has, for each batch of a transactional write, the result of verifying its transaction with the
    /// coordinator. It is empty for other writes.
    pub(super) fn append_produced(&mut self, to: ReplyTo, request: ProduceRequest, guards: &Guards, ctx: &mut Ctx) {
        let bytes = request.wire_bytes();
        let mut partitions = Vec::with_capacity(request.batches.len());
        // For acks=all: the offset that the high watermark of each partition has to reach.
        let mut waits = Vec::with_capacity(request.batches.len());
        let mut record_errors = Vec::new();
        for (index, (partition, batch)) in request.batches.into_iter().enumerate() {
            let records = u64::from(batch.len());
            // The transaction was verified when the request arrived, but a marker may have ended it since.
            let verified = match (guards.get(index), batch.sequence()) {
                (Some(guard), Some(sequence)) if !ctx.has_bug(Bug::ProducerNotFenced) => {
                    self.check_verified(partition, sequence, *guard)
                }
                _ => Ok(()),
            };
            let admitted = verified.and_then(|()| self.admit(partition, &batch, request.acks, &mut record_errors, ctx));
            let appended = admitted.and_then(|batch| self.append(partition, batch, request.acks, ctx));
            let (error, base_offset) = match appended {
                Ok(base_offset) => (ErrorCode::None, base_offset),
                Err(error) => {
                    ctx.record(Fact::AppendRefused { partition, error });
                    (error, Offset::ZERO)
                }
            };

            if error == ErrorCode::None {
                waits.push((partition, base_offset + records));
            }
            partitions.push(ProducedPartition {
                partition,
                error,
                base_offset,
            });
        }

        let response = ProduceResponse {
            partitions,
            record_errors,
            throttle_ms: 0,
        };
        match request.acks {
            // acks=0 has no response. After an error the broker closes the connection instead
            // (`KafkaApis.sendResponseCallback`).
            Acks::None if response.partitions.iter().any(|p| p.error != ErrorCode::None) => self.hang_up(to, ctx),
            // Partitions that authorization has denied are errors too, but were removed from the request before.
            Acks::None if self.config.is_secured && self.has_refused_part(to) => self.hang_up(to, ctx),
            Acks::None => self.release_unanswered(to, bytes, ctx),
            Acks::Leader => self.answer_produce(to, response, bytes, ctx),
            Acks::All => {
                let completion = Completion::Produce(to, response, bytes);
                self.park_produce(waits, request.timeout_us, completion, ctx);
            }
        }
        // Wake the requests that waited for these appends, such as the fetches of followers.
        self.complete_delayed(ctx);
    }

    /// Checks that this broker leads the partition and, for acks=all, that the ISR is large enough. Kafka does this
    /// before it validates the batch (`Partition.appendRecordsToLeader`).
    fn check_min_isr(&mut self, partition: PartitionId, acks: Acks) -> Result<(), ErrorCode> {
        let min_insync = self.min_insync_replicas(partition);
        let replica = self.leader_of(partition)?;
        let in_sync = replica.isr().map_or(0, <[_]>::len);
        if acks == Acks::All && in_sync < replica.effective_min_isr(min_insync) {
            return Err(ErrorCode::NotEnoughReplicas);
        }
        Ok(())
    }

    /// Checks a producer's batch against the settings of its topic, and returns it as it will be stored. If single
    /// records are invalid, adds their indexes to `record_errors`.
    fn admit(
        &mut self,
        partition: PartitionId,
        batch: &Rc<Batch>,
        acks: Acks,
        record_errors: &mut Vec<(PartitionId, u32)>,
        ctx: &Ctx,
    ) -> Result<Rc<Batch>, ErrorCode> {
        // Real clients must not write to internal topics. Only a real client's batch has a payload.
        if batch.payload().is_some() && self.is_internal(partition) {
            return Err(ErrorCode::InvalidTopicException);
        }
        self.check_min_isr(partition, acks)?;

        let max_bytes = self.config.message_max_bytes;
        let now = ctx.now();
        let config = self.leader_of(partition)?.log.config();
        // A compressed record above `max.decompressed.message.bytes` fails the batch, and is not named in the response.
        if config.has_oversized_record(batch, ctx.dictionary()) {
            return Err(ErrorCode::InvalidRecord);
        }
        config.admit(batch.clone(), max_bytes, now).inspect_err(|error| {
            if matches!(error, ErrorCode::InvalidRecord | ErrorCode::InvalidTimestamp) {
                let refused = (0..batch.len()).filter(|index| config.refuses(batch, *index as usize, now).is_some());
                record_errors.extend(refused.map(|index| (partition, index)));
            }
        })
    }

    /// Completes requests that waited for this request's appends. Runs after all appends are done, so that a follower's
    /// fetch gets every partition at once (`ReplicaManager.addCompletePurgatoryAction`, `ActionQueue`).
    pub(super) fn complete_delayed(&mut self, ctx: &mut Ctx) {
        let cause = ctx.cause();
        let mut appended = std::mem::take(&mut self.appended);
        for append in appended.drain(..) {
            ctx.set_cause(append.cause);
            if append.is_committed {
                self.complete_produces(append.partition, ctx);
            }
            self.complete_fetches(append.partition, ctx);
        }
        // Put the emptied vector back, to reuse its allocation. But a completed request may have appended again, and
        // then the new entries must stay.
        if self.appended.is_empty() {
            self.appended = appended;
        }
        ctx.set_cause(cause);
    }

    /// Appends a batch as leader, and moves the high watermark if no follower holds it back. Returns the offset of the
    /// first record (`Partition.appendRecordsToLeader`). The caller then calls
    /// [`complete_delayed`](Self::complete_delayed).
    pub(super) fn append(
        &mut self,
        partition: PartitionId,
        batch: Rc<Batch>,
        acks: Acks,
        ctx: &mut Ctx,
    ) -> Result<Offset, ErrorCode> {
        let expiration_us = self.config.producer_id_expiration_us;
        self.check_min_isr(partition, acks)?;
        let replica = self.replicas.or_default(partition);
        debug_assert!(replica.is_leader(), "only a leader appends new records");
        debug_assert!(
            ctx.bug.is_some() || replica.log.latest_epoch() <= Some(replica.leader_epoch),
            "leader epochs in a log never fall"
        );

        // The retry of a batch that is already in the log gets the offset of the original.
        if let Some(base_offset) = replica.find_duplicate(partition, &batch, expiration_us, ctx)? {
            // A duplicate stores nothing, but the high watermark is recomputed as after any append. A follower outside
            // the ISR may have held it back, and no longer count as caught up.
            let cause = ctx.cause();
            if self.move_high_watermark(partition, ctx).is_some() {
                self.appended.push(Appended {
                    partition,
                    cause: ctx.cause(),
                    is_committed: true,
                });
            }
            ctx.set_cause(cause);
            return Ok(base_offset);
        }

        ctx.count_append(partition, &batch);
        let records = batch.offsets();
        let segments_before = replica.log.segments().len();
        let marker = batch.marker();
        if let Some(marker) = marker
            && let Some(first) = replica
                .log
                .producers()
                .get(marker.producer_id)
                .and_then(|state| state.open_from)
        {
            ctx.decided(Decision {
                partition,
                producer_id: marker.producer_id,
                offsets: first..replica.log.end(),
                leader_epoch: replica.leader_epoch,
                is_commit: marker.commit,
            });
        }
        let epoch = replica.leader_epoch;
        let base_offset = replica.write((self.id, &self.config), ctx.now(), |log| log.append(batch, epoch));
        if replica.log.segments().len() > segments_before {
            ctx.record(Fact::SegmentRolled { partition, base_offset });
        }

        // The append is the cause of the high watermark's advance, but not of what the caller does next.
        let cause = ctx.cause();
        ctx.record_as_cause(match marker {
            Some(marker) => Fact::MarkerWritten {
                partition,
                offset: base_offset,
                producer_id: marker.producer_id,
                commit: marker.commit,
            },
            None => Fact::Appended {
                partition,
                base_offset,
                records,
                as_leader: true,
            },
        });
        // A fetch in progress notices from this count that its read is stale.
        self.append_count += 1;
        let is_committed = self.move_high_watermark(partition, ctx).is_some();
        self.appended.push(Appended {
            partition,
            cause: ctx.cause(),
            is_committed,
        });
        ctx.set_cause(cause);
        Ok(base_offset)
    }

    /// Runs `completion` once the high watermark of each partition in `waits` has reached its offset. Until then, parks
    /// the request in the purgatory.
    pub(super) fn park_produce(
        &mut self,
        waits: Vec<(PartitionId, Offset)>,
        timeout_us: u64,
        completion: Completion,
        ctx: &mut Ctx,
    ) {
        let mut parked = ParkedProduce {
            waits,
            deadline_us: ctx.now() + timeout_us,
            completion,
            error: ErrorCode::None,
            cause: ctx.cause(),
        };
        if ctx.has_bug(Bug::AcksAllByLeaderAlone) {
            parked.waits.clear();
        }
        // Remove the partitions that already have a result from `waits`.
        parked.settle(|partition, until| self.is_replicated(partition, until));
        match parked.waits.first() {
            None => self.complete(parked, ctx),
            Some((partition, until)) => {
                ctx.record(Fact::ProduceParked {
                    partition: *partition,
                    until: *until,
                });
                self.purgatory.park_produce(parked, ctx);
            }
        }
    }

    /// The result for one partition of an acks=all produce; `None` while it waits. An error if the broker no longer
    /// leads, because only the new leader knows the outcome (`DelayedProduce.tryComplete`).
    fn is_replicated(&self, partition: PartitionId, until: Offset) -> Option<ErrorCode> {
        let Some(replica) = self.replicas.get(partition) else {
            return Some(ErrorCode::NotLeaderOrFollower);
        };
        replica.is_replicated(until, self.min_insync_replicas(partition))
    }

    /// Completes parked produce requests after the high watermark has moved or the leadership has changed
    /// (`DelayedProduce.tryComplete`).
    pub(super) fn complete_produces(&mut self, partition: PartitionId, ctx: &mut Ctx) {
        loop {
            let replica = self.replicas.get(partition);
            let min_insync = self.min_insync_replicas(partition);
            // The result of a write that ends at the offset `until`, or `None` while it still waits for the followers.
            let settled = |until| {
                replica.map_or(Some(ErrorCode::NotLeaderOrFollower), |replica| {
                    replica.is_replicated(until, min_insync)
                })
            };
            let Some(parked) = self.purgatory.settled_produce(partition, settled) else {
                return;
            };
            self.complete(parked, ctx);
        }
    }

    /// Answers produce requests that were parked too long. Their records stay in the log and may still be committed.
    pub(super) fn on_produce_timeout(&mut self, ctx: &mut Ctx) {
        for mut parked in self.purgatory.expired_produces(ctx) {
            ctx.set_cause(parked.cause);
            parked.settle(|_, _| Some(ErrorCode::RequestTimedOut));
            self.complete(parked, ctx);
        }
        self.drain_held(ctx);
    }

    /// Reports the result of an acks=all write to whoever waits for it: a producer, a transaction coordinator, or this
    /// broker's own coordinator.
    fn complete(&mut self, parked: ParkedProduce, ctx: &mut Ctx) {
        debug_assert!(
            parked.waits.is_empty(),
            "a write is answered when each of its partitions has a result"
        );
        match parked.completion {
            Completion::Produce(to, response, bytes) => self.answer_produce(to, response, bytes, ctx),
            Completion::Markers(to, marker, results) => self.answer_markers(to, marker, results, ctx),
            Completion::Stored(token) => {
                let result = match parked.error {
                    ErrorCode::None => Ok(()),
                    error => Err(error),
                };
                self.coordinate(CoordinatorEvent::Stored(token, result), ctx);
            }
        }
    }
}

impl Replica {
    /// Checks a batch's epoch and sequence numbers, and returns the original's offset if it is a duplicate. The
    /// producer gets the same response as for a new append (`UnifiedLog.analyzeAndValidateProducerState`).
    ///
    /// Kafka removes expired producers every ten minutes; here they are removed when one of them writes.
    pub(super) fn find_duplicate(
        &mut self,
        partition: PartitionId,
        batch: &Batch,
        expiration_us: Micros,
        ctx: &mut Ctx,
    ) -> Result<Option<Offset>, ErrorCode> {
        // A broker's own batches, such as markers, have no sequence numbers. An injected bug can skip the check too.
        if matches!(batch.producer, NodeId::Broker(_)) || self.has_sequence_bug(batch, ctx) {
            return Ok(None);
        }
        // Nor have those of a producer that is not idempotent.
        let Some(sequence) = batch.sequence() else {
            return Ok(None);
        };

        if self
            .log
            .producers()
            .is_expired(sequence.producer_id, ctx.now(), expiration_us)
        {
            self.log.producers_mut().expire(ctx.now(), expiration_us);
        }
        let duplicate = self
            .log
            .producers()
            .check(sequence, batch.len(), batch.transaction().is_some())?;
        let Some(original) = duplicate else {
            return Ok(None);
        };

        if ctx.has_bug(Bug::DuplicatesAppended) {
            return Ok(None);
        }
        // With this injected bug, only the producer's last batch is recognised once a segment has rolled.
        if ctx.has_bug(Bug::RollForgetsBatches) && self.log.segments().len() > 1 {
            let known = self.log.producers().get(sequence.producer_id);
            if known.and_then(ProducerState::last) != Some(original) {
                return Err(ErrorCode::OutOfOrderSequenceNumber);
            }
        }

        ctx.record(Fact::DuplicateDropped {
            partition,
            base_offset: original.base_offset,
            records: batch.len(),
        });
        Ok(Some(original.base_offset))
    }

    /// Whether an injected bug skips the sequence check for this batch.
    fn has_sequence_bug(&self, batch: &Batch, ctx: &Ctx) -> bool {
        let is_fenced = || {
            let known = batch.transaction().and_then(|id| self.log.producers().get(id));
            known.is_some_and(|known| Some(known.epoch) > batch.sequence().map(|sequence| sequence.epoch))
        };
        ctx.has_bug(Bug::NoSequenceCheck) || (ctx.has_bug(Bug::ProducerNotFenced) && is_fenced())
    }
}
