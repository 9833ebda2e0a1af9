//! An application that is driven from outside, call by call, as a program drives a `ShareConsumer`. Used to compare
//! this client with real ones. All other applications poll and process by themselves.

use super::{AcquiredRecord, ShareConsumer};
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
pub struct ShareDriver {
    pub(super) has_begun: bool,
    is_polling: bool,
    /// Records returned by `poll()` whose acknowledgements are not queued yet, each with its latest acknowledgement
    /// type, if any.
    held: Vec<(AcquiredRecord, Option<AcknowledgeType>)>,
    /// Acknowledgements to send.
    unsent: Vec<(AcquiredRecord, AcknowledgeType)>,
    /// Acknowledgements in flight.
    sent: Vec<(BrokerId, AcquiredRecord, AcknowledgeType)>,
    /// Records with renewed locks. The next poll returns these, and no others.
    renewed: Vec<AcquiredRecord>,
    /// Whether `poll()` has records to return.
    pub has_records: bool,
    /// The records that the last poll has returned.
    pub returned: Vec<Delivered>,
    /// Results that the acknowledgement callback has received, until the caller removes them.
    pub callback_results: Vec<Acknowledged>,
    /// The exception that the last call threw, if any.
    pub thrown: Option<IllegalCall>,
    /// The fatal error with which the coordinator rejected the member. `poll()` throws it.
    pub refused: Option<ErrorCode>,
}

impl ShareDriver {
    /// Whether acknowledgements are still to be sent, or in flight.
    #[must_use]
    pub fn is_committing(&self) -> bool {
        !self.unsent.is_empty() || !self.sent.is_empty()
    }

    /// Accepts all returned records, as the next `poll()` or commit does in implicit mode.
    fn accept_all(&mut self) {
        for (_, kind) in &mut self.held {
            *kind = Some(AcknowledgeType::Accept);
        }
    }

    fn acknowledge(&mut self, partition: u16, offset: Offset, kind: AcknowledgeType) -> Result<(), IllegalCall> {
        let mut held = self.held.iter_mut();
        let record = held.find(|(record, _)| record.partition.index == partition && record.offset == offset);
        let (_, latest) = record.ok_or(IllegalCall::AcknowledgeOfAnotherRecord)?;
        *latest = Some(kind);
        Ok(())
    }
}

impl ShareConsumer {
    /// The state of the application if it is driven from outside, call by call. `None` otherwise.
    #[must_use]
    pub fn driver(&self) -> Option<&ShareDriver> {
        self.driver.as_deref()
    }

    /// Like [`ShareConsumer::driver`], but mutable, so that the caller can remove results.
    pub(crate) fn driver_mut(&mut self) -> Option<&mut ShareDriver> {
        self.driver.as_deref_mut()
    }

    /// Makes one API call for an application that is driven from outside, whose state is `driver`. Keeps the call's
    /// exception in `thrown`. A `poll()` takes two calls: `Poll` begins it, and `Return` ends it.
    pub(super) fn execute(&mut self, call: ShareCall, ctx: &mut Ctx) {
        let mode = self.config.acknowledgement_mode;
        let Some(driver) = &mut self.driver else { return };
        driver.thrown = None;
        // In implicit mode, polling or committing accepts the records of the previous poll.
        if mode == AcknowledgementMode::Implicit && matches!(call, ShareCall::Poll | ShareCall::Commit) {
            driver.accept_all();
        }
        let done = match call {
            ShareCall::Acknowledge { .. } if mode == AcknowledgementMode::Implicit => {
                Err(IllegalCall::AcknowledgeInImplicitMode)
            }
            ShareCall::Acknowledge {
                partition,
                offset,
                kind,
            } => driver.acknowledge(partition, offset, kind),
            ShareCall::Commit => {
                self.queue_all_acknowledgements();
                Ok(())
            }
            ShareCall::Poll => self.begin_poll(),
            ShareCall::Return => {
                self.end_poll(ctx);
                Ok(())
            }
        };
        if let Some(driver) = &mut self.driver {
            driver.thrown = done.err();
        }
    }

    /// Queues all acknowledgements for the next request (`ShareFetch.takeAcknowledgedRecords`).
    pub(super) fn queue_all_acknowledgements(&mut self) {
        let Some(driver) = &mut self.driver else { return };
        let acknowledged = driver.held.extract_if(.., |(_, kind)| kind.is_some());
        let acknowledgements: Vec<(AcquiredRecord, AcknowledgeType)> = acknowledged
            .filter_map(|(record, kind)| Some((record, kind?)))
            .collect();
        driver.unsent.extend(&acknowledgements);
        for (record, kind) in acknowledgements {
            self.queue_acknowledgement(&record, kind);
        }
    }

    fn begin_poll(&mut self) -> Result<(), IllegalCall> {
        self.queue_all_acknowledgements();
        let Some(driver) = &mut self.driver else { return Ok(()) };
        if !driver.held.is_empty() {
            return Err(IllegalCall::PollBeforeAllIsAcknowledged);
        }
        driver.has_begun = true;
        driver.is_polling = true;
        driver.returned.clear();
        Ok(())
    }

    /// Returns from `poll()`: with the records whose locks were renewed if there are any, and else with the fetched
    /// ones.
    fn end_poll(&mut self, ctx: &mut Ctx) {
        let renewed = self.driver.as_mut().map(|driver| std::mem::take(&mut driver.renewed));
        let records = match renewed.filter(|renewed| !renewed.is_empty()) {
            Some(renewed) => renewed,
            None => self.take_buffered(ctx).into(),
        };
        let Some(driver) = &mut self.driver else { return };
        driver.is_polling = false;
        driver.has_records = false;
        let delivered = records.iter().map(|record| Delivered {
            partition: record.partition.index,
            offset: record.offset,
            delivery_count: record.delivery_count,
        });
        driver.returned = delivered.collect();
        // None of the records is acknowledged yet.
        driver.held = records.into_iter().map(|record| (record, None)).collect();
    }

    /// Advances an externally driven application: sends its acknowledgements, and fetches while its `poll()` waits for
    /// records.
    pub(super) fn advance_driver(&mut self, ctx: &mut Ctx) {
        let Some(driver) = &mut self.driver else { return };
        driver.has_records = driver.is_polling && !(driver.renewed.is_empty() && self.buffer.is_empty());
        let wants_more = driver.is_polling && !driver.has_records;
        if wants_more || driver.is_committing() {
            self.send_fetches(wants_more, ctx);
        }
    }

    /// Marks the acknowledgements for these partitions as sent.
    pub(super) fn note_sent(&mut self, to: BrokerId, partitions: &[PartitionId]) {
        if let Some(driver) = &mut self.driver {
            let sent = driver
                .unsent
                .extract_if(.., |(record, _)| partitions.contains(&record.partition));
            driver.sent.extend(sent.map(|(record, kind)| (to, record, kind)));
        }
    }

    /// Handles the results of the acknowledgements that were sent to a broker. `answer` is `None` if the connection was
    /// lost.
    pub(super) fn note_answered(&mut self, from: BrokerId, answer: Option<&ShareFetchResponse>) {
        let Some(driver) = &mut self.driver else { return };
        for (_, record, kind) in driver.sent.extract_if(.., |(to, ..)| *to == from) {
            let mut parts = answer.into_iter().flat_map(|answer| &answer.partitions);
            let part = parts.find(|part| part.partition == record.partition);
            let error = match answer {
                Some(_) => part.map_or(ErrorCode::None, |part| part.acknowledge_error),
                None => ErrorCode::NetworkException,
            };
            // The next `poll()` returns a record again if its lock was renewed.
            if kind == AcknowledgeType::Renew && error == ErrorCode::None {
                driver.renewed.push(record);
            }

            // The acknowledgement callback gets the offsets grouped by partition and error.
            let partition = record.partition.index;
            match driver
                .callback_results
                .iter_mut()
                .find(|result| result.partition == partition && result.error == error)
            {
                Some(result) => result.offsets.push(record.offset),
                None => driver.callback_results.push(Acknowledged {
                    partition,
                    offsets: vec![record.offset],
                    error,
                }),
            }
        }
    }
}
