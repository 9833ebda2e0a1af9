//! An application that is driven from outside, call by call, as a program drives a `ShareConsumer`. Used to compare
//! this client with real ones. All other applications poll and process by themselves.

use super::{Fetched, ShareConsumer};
use crate::base::{BrokerId, ErrorCode, Offset, PartitionId};
use crate::node::Ctx;
use crate::server::share::{AcknowledgementMode, ShareCall};
use crate::wire::{AcknowledgeType, ShareFetchResponse};

/// A call for which the share consumer throws an `IllegalStateException`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum IllegalCall {
    /// `acknowledge()` in implicit mode.
    AcknowledgeInImplicitMode,
    /// `poll()` in explicit mode, before all records are acknowledged.
    PollBeforeAllIsAcknowledged,
    /// `acknowledge()` of a record that the last poll has not returned, or whose acknowledgement was already sent.
    AcknowledgeOfAnotherRecord,
}

/// A record, as `poll()` returns it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs)] // Plain data.
pub struct Delivered {
    /// The index of the record's partition.
    pub partition: u16,
    pub offset: Offset,
    /// The number of times that the record has been delivered (`deliveryCount()`).
    pub delivery_count: u16,
}

/// The result of acknowledgements, for one partition.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Acknowledged {
    /// Index of the partition.
    pub partition: u16,
    /// The offsets of the acknowledged records.
    pub offsets: Vec<Offset>,
    /// [`ErrorCode::None`], or why the acknowledgements failed.
    pub error: ErrorCode,
}

/// The state of a share consumer's application that is driven from outside, call by call.
#[derive(Debug, Clone, Default)]
pub struct ShareByHand {
    pub(super) has_begun: bool,
    is_polling: bool,
    /// Records returned by `poll()` whose acknowledgements are not queued yet, each with its latest acknowledgement
    /// type, if any.
    held: Vec<(Fetched, Option<AcknowledgeType>)>,
    /// Acknowledgements to send.
    said: Vec<(Fetched, AcknowledgeType)>,
    /// Acknowledgements in flight.
    sent: Vec<(BrokerId, Fetched, AcknowledgeType)>,
    /// Records with renewed locks. The next poll returns these, and no others.
    renewed: Vec<Fetched>,
    /// Whether `poll()` has records to return.
    pub has_come: bool,
    /// The records that the last poll has returned.
    pub returned: Vec<Delivered>,
    /// Results that the acknowledgement callback has received, until the caller removes them.
    pub told: Vec<Acknowledged>,
    /// The exception that the last call threw, if any.
    pub thrown: Option<IllegalCall>,
    /// The fatal error with which the coordinator rejected the member. `poll()` throws it.
    pub refused: Option<ErrorCode>,
}

impl ShareByHand {
    /// Whether acknowledgements are still to be sent, or in flight.
    #[must_use]
    pub fn is_committing(&self) -> bool {
        !self.said.is_empty() || !self.sent.is_empty()
    }

    /// Accepts all returned records, as the next `poll()` or commit does in implicit mode.
    fn accept_all(&mut self) {
        for (_, said) in &mut self.held {
            *said = Some(AcknowledgeType::Accept);
        }
    }

    fn acknowledge(&mut self, partition: u16, offset: Offset, kind: AcknowledgeType) -> Result<(), IllegalCall> {
        let mut held = self.held.iter_mut();
        let record = held.find(|(record, _)| record.partition.index == partition && record.offset == offset);
        let (_, said) = record.ok_or(IllegalCall::AcknowledgeOfAnotherRecord)?;
        *said = Some(kind);
        Ok(())
    }
}

impl ShareConsumer {
    /// The state of the application if it is driven from outside, call by call. `None` otherwise.
    #[must_use]
    pub fn hand(&self) -> Option<&ShareByHand> {
        self.hand.as_deref()
    }

    /// Like [`ShareConsumer::hand`], but mutable, so that the caller can remove results.
    pub(crate) fn hand_mut(&mut self) -> Option<&mut ShareByHand> {
        self.hand.as_deref_mut()
    }

    pub(super) fn execute(&mut self, call: ShareCall, ctx: &mut Ctx) {
        let mode = self.config.acknowledgement_mode;
        let Some(hand) = &mut self.hand else { return };
        hand.thrown = None;
        if mode == AcknowledgementMode::Implicit && matches!(call, ShareCall::Poll | ShareCall::Commit) {
            hand.accept_all();
        }
        let done = match call {
            ShareCall::Acknowledge { .. } if mode == AcknowledgementMode::Implicit => {
                Err(IllegalCall::AcknowledgeInImplicitMode)
            }
            ShareCall::Acknowledge {
                partition,
                offset,
                kind,
            } => hand.acknowledge(partition, offset, kind),
            ShareCall::Commit => {
                self.say_all();
                Ok(())
            }
            ShareCall::Poll => self.begin_poll(),
            ShareCall::Return => {
                self.end_poll(ctx);
                Ok(())
            }
        };
        if let Some(hand) = &mut self.hand {
            hand.thrown = done.err();
        }
    }

    /// Queues all acknowledgements for the next request (`ShareFetch.takeAcknowledgedRecords`).
    pub(super) fn say_all(&mut self) {
        let Some(hand) = &mut self.hand else { return };
        let acknowledged = hand.held.extract_if(.., |(_, said)| said.is_some());
        let said: Vec<(Fetched, AcknowledgeType)> = acknowledged
            .filter_map(|(record, said)| Some((record, said?)))
            .collect();
        hand.said.extend(&said);
        for (record, kind) in said {
            self.say(&record, kind);
        }
    }

    fn begin_poll(&mut self) -> Result<(), IllegalCall> {
        self.say_all();
        let Some(hand) = &mut self.hand else { return Ok(()) };
        if !hand.held.is_empty() {
            return Err(IllegalCall::PollBeforeAllIsAcknowledged);
        }
        (hand.has_begun, hand.is_polling) = (true, true);
        hand.returned.clear();
        Ok(())
    }

    fn end_poll(&mut self, ctx: &mut Ctx) {
        let renewed = self.hand.as_mut().map(|hand| std::mem::take(&mut hand.renewed));
        let records = match renewed.filter(|renewed| !renewed.is_empty()) {
            Some(renewed) => renewed,
            None => self.take_buffered(ctx).into(),
        };
        let Some(hand) = &mut self.hand else { return };
        (hand.is_polling, hand.has_come) = (false, false);
        let delivered = records.iter().map(|record| Delivered {
            partition: record.partition.index,
            offset: record.offset,
            delivery_count: record.delivery_count,
        });
        hand.returned = delivered.collect();
        hand.held = records.into_iter().map(|record| (record, None)).collect();
    }

    /// Advances an externally driven application: sends its acknowledgements, and fetches while its `poll()` waits for
    /// records.
    pub(super) fn lead(&mut self, ctx: &mut Ctx) {
        let Some(hand) = &mut self.hand else { return };
        hand.has_come = hand.is_polling && !(hand.renewed.is_empty() && self.buffer.is_empty());
        let wants_more = hand.is_polling && !hand.has_come;
        if wants_more || hand.is_committing() {
            self.send_fetches(wants_more, ctx);
        }
    }

    /// Marks the acknowledgements for these partitions as sent.
    pub(super) fn note_sent(&mut self, to: BrokerId, partitions: &[PartitionId]) {
        if let Some(hand) = &mut self.hand {
            let said = hand
                .said
                .extract_if(.., |(record, _)| partitions.contains(&record.partition));
            hand.sent.extend(said.map(|(record, kind)| (to, record, kind)));
        }
    }

    /// Handles the results of the acknowledgements that were sent to a broker. `answer` is `None` if the connection was
    /// lost.
    pub(super) fn note_answered(&mut self, from: BrokerId, answer: Option<&ShareFetchResponse>) {
        let Some(hand) = &mut self.hand else { return };
        for (_, record, kind) in hand.sent.extract_if(.., |(to, ..)| *to == from) {
            let mut parts = answer.into_iter().flat_map(|answer| &answer.partitions);
            let part = parts.find(|part| part.partition == record.partition);
            let error = match answer {
                Some(_) => part.map_or(ErrorCode::None, |part| part.acknowledge_error),
                None => ErrorCode::NetworkException,
            };
            if kind == AcknowledgeType::Renew && error == ErrorCode::None {
                hand.renewed.push(record);
            }
            let partition = record.partition.index;
            match hand
                .told
                .iter_mut()
                .find(|told| told.partition == partition && told.error == error)
            {
                Some(told) => told.offsets.push(record.offset),
                None => hand.told.push(Acknowledged {
                    partition,
                    offsets: vec![record.offset],
                    error,
                }),
            }
        }
    }
}
