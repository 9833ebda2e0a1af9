//! An application that sends its records in transactions: it commits `transaction.interval.ms` after the first record
//! of each, and begins the next one at once. With an interval of 0, the user makes the calls.

use super::State;
use crate::client::producer::{Caller, Producer};
use crate::local_call::{ProducerCall, ThrownException};
use crate::node::{Alarm, AppTimer, ClientTimer, Ctx};
use crate::wire::TransactionalId;

/// The state of an application that writes in transactions.
#[derive(Debug, Clone, Default)]
pub(in crate::client::producer) struct TransactionalSource {
    /// Whether the application's only thread is blocked in a producer call, so that it cannot send.
    pub(in crate::client::producer) is_calling: bool,
    /// Whether the next record has only waited for a blocking producer call, so that its `max.block.ms` has not begun.
    pub(in crate::client::producer) has_queued: bool,
    commit_alarm: Alarm,
    /// Producer calls made by the user, queued until the application's thread is free.
    waiting: Vec<ProducerCall>,
}

impl Producer {
    /// Makes a producer call on the application's thread, or queues it if another call is running.
    pub(in crate::client::producer) fn call_on_application_thread(&mut self, call: ProducerCall, ctx: &mut Ctx) {
        if self.source.is_calling {
            return self.source.waiting.push(call);
        }
        self.source.is_calling = true;
        self.source.commit_alarm = Alarm::default();
        self.call(call, ctx);
    }

    /// Makes the application open a producer with another id, when its current transaction has ended.
    pub(in crate::client::producer) fn change_transactional_id(&mut self, id: TransactionalId, ctx: &mut Ctx) {
        let Some(transactions) = &mut self.transactions else {
            return;
        };
        transactions.next_id = Some(id);
        let is_idle = match transactions.state {
            State::InTransaction => !transactions.is_started && transactions.unadded.is_empty(),
            state => state == State::Ready,
        };
        if is_idle && !self.source.is_calling {
            self.call_on_application_thread(ProducerCall::Reopen, ctx);
        }
    }

    /// Schedules the end of the transaction after a `send()`.
    pub(in crate::client::producer) fn on_sent_in_transaction(&mut self, ctx: &mut Ctx) {
        let interval_us = self.config.transaction_interval_us;
        if interval_us > 0 {
            self.source
                .commit_alarm
                .arm(ctx.now() + interval_us, ClientTimer::AutoCommit, ctx);
        }
    }

    /// Schedules the end of the transaction after a `send()` that has failed before its record got into a batch.
    pub(in crate::client::producer) fn on_send_failed(&mut self, ctx: &mut Ctx) {
        // The application learns of the failure from its commit. Without one, the transaction would stay open and
        // fail the next record, too.
        if matches!(self.transaction(), Some((_, State::InTransaction))) {
            self.on_sent_in_transaction(ctx);
        }
    }

    pub(in crate::client::producer) fn on_commit_timer(&mut self, ctx: &mut Ctx) {
        if self.source.commit_alarm.rang(ctx.now()) {
            let percent = self.config.abort_percent;
            let aborts = percent > 0 && ctx.random().below(100) < percent.into();
            let call = if aborts {
                ProducerCall::Abort
            } else {
                ProducerCall::Commit
            };
            self.call_on_application_thread(call, ctx);
        }
    }

    /// Continues the application after a producer call has returned or thrown. The records of a failed transaction are
    /// not sent again.
    pub(in crate::client::producer) fn on_returned(
        &mut self,
        call: ProducerCall,
        result: Result<(), ThrownException>,
        caller: &mut dyn Caller,
        ctx: &mut Ctx,
    ) {
        self.source.is_calling = false;
        // With an interval, the application begins and ends its transactions by itself. Otherwise the user does.
        let is_automatic = self.config.transaction_interval_us > 0;
        let is_ready = self.transaction().is_some_and(|(_, state)| state == State::Ready);
        let has_next_id = self
            .transactions
            .as_ref()
            .is_some_and(|manager| manager.next_id.is_some());

        let next = if is_automatic && let Err(thrown) = result {
            // The remedy is a retry, an abort or a new producer, depending on the exception.
            Some(thrown.remedy(call))
        } else if is_ready && has_next_id {
            // `transactional.id` has changed, which needs a new producer.
            Some(ProducerCall::Reopen)
        } else if is_ready && is_automatic {
            Some(ProducerCall::Begin)
        } else if self.source.waiting.is_empty() {
            None
        } else {
            // The user has made this call while the application's thread was busy.
            Some(self.source.waiting.remove(0))
        };
        match next {
            // Without a backoff, a producer that Kafka never accepts would be reopened in a busy loop.
            Some(ProducerCall::Reopen) => {
                self.source.is_calling = true;
                ctx.timer_in(self.config.retry_backoff_max_us, AppTimer::Reopen);
            }
            Some(next) => self.call_on_application_thread(next, ctx),
            None => self.send_blocked(caller, ctx),
        }
    }
}
