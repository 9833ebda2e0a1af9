//! Dispatches each timer to the part of the broker that set it.

use super::Broker;
use crate::base::BrokerId;
use crate::node::{BrokerTimer, CoordinatorTimer, Ctx, Timer};
use crate::server::coordinator::CoordinatorEvent;

impl Broker {
    pub(super) fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx) {
        match timer {
            Timer::Broker(timer) => self.on_own_timer(timer, ctx),
            Timer::Client(_) => self.on_peer_timer(timer, ctx),
            Timer::Coordinator(timer) => {
                self.coordinate(CoordinatorEvent::Timer(timer), ctx);
                if timer != CoordinatorTimer::ShareSession {
                    self.drain_held(ctx);
                }
            }
            Timer::Controller(_) | Timer::App(_) => {}
        }
    }

    /// Passes one of the broker's own timers to its handler.
    #[inline(never)]
    fn on_own_timer(&mut self, timer: BrokerTimer, ctx: &mut Ctx) {
        match timer {
            BrokerTimer::Startup => self.contact_controller(ctx),
            BrokerTimer::ParkedProduce => self.on_produce_timeout(ctx),
            BrokerTimer::ParkedFetch => self.on_fetch_timeout(ctx),
            BrokerTimer::Fetcher(leader) => self.on_fetcher_timer(BrokerId(leader), ctx),
            BrokerTimer::BrokerHeartbeat => self.on_heartbeat_timer(ctx),
            BrokerTimer::ControllerLink => self.on_controller_link_timer(ctx),
            BrokerTimer::FetcherTimeout(leader) => self.on_fetcher_timeout(BrokerId(leader), ctx),
            BrokerTimer::IsrCheck => self.on_isr_check(ctx),
            BrokerTimer::AlterPartition => self.on_proposals_timer(ctx),
            BrokerTimer::Disk => self.on_disk_timer(ctx),
            BrokerTimer::Throttle => self.on_throttle_timer(ctx),
            BrokerTimer::HighWatermarkCheckpoint => self.on_checkpoint_timer(ctx),
            BrokerTimer::LogRetention => self.on_retention_timer(ctx),
            BrokerTimer::LogCleaner => self.on_cleaner_timer(ctx),
            BrokerTimer::LogFlusher => self.on_flusher_timer(ctx),
            BrokerTimer::RemoteLogTask => self.on_remote_log_timer(ctx),
            BrokerTimer::RemoteRead => self.on_remote_read_timer(ctx),
            BrokerTimer::OffsetsRetention => self.on_offsets_retention_timer(ctx),
            BrokerTimer::ParkedShareFetch => self.on_share_fetch_timeout(ctx),
            BrokerTimer::ShareLocks => self.on_share_locks(ctx),
            BrokerTimer::Peers => self.on_peer_timer(timer.into(), ctx),
        }
    }
}
