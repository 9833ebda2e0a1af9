//! How a broker process starts, stops and dies, as far as its replicas are concerned.

use super::share::SharePartitionManager;
use super::{Broker, Connections, Fetcher, Proposals, Purgatory, Quotas, Replicas};
use crate::base::ShortMap;
use crate::node::{Alarm, BrokerTimer, Ctx};
use crate::server::broker::producer_ids::ProducerIds;
use crate::server::coordinator::Coordinator;
use std::sync::Arc;

impl Broker {
    /// Loads all logs from the disk: removes deleted files, and rebuilds the producer state.
    #[inline(never)]
    pub(super) fn load_logs(&mut self, ctx: &Ctx) {
        let expiration_us = self.config.producer_id_expiration_us;
        for replica in self.replicas.values_mut() {
            replica.log.remove_deleted_files();
            replica
                .log
                .reload_producers(self.stopped_cleanly, ctx.now(), expiration_us);
            // A power cut may have lost the marker of a transaction, which is then open again.
            replica.log.producers_mut().on_high_watermark(replica.high_watermark);
        }
    }

    /// Starts the periodic tasks (`ReplicaManager.startup`).
    pub(super) fn start_tasks(&mut self, ctx: &mut Ctx) {
        self.arm_isr_check(ctx);
        self.arm_checkpoint(ctx);
        self.start_log_tasks(ctx);
        self.start_flusher(ctx);
    }

    fn arm_checkpoint(&mut self, ctx: &mut Ctx) {
        let at = ctx.now() + self.config.high_watermark_checkpoint_interval_us;
        self.checkpoint.arm(at, BrokerTimer::HighWatermarkCheckpoint, ctx);
    }

    pub(super) fn on_checkpoint_timer(&mut self, ctx: &mut Ctx) {
        if self.checkpoint.rang(ctx.now()) {
            self.checkpoint_high_watermarks();
            self.arm_checkpoint(ctx);
        }
    }

    fn checkpoint_high_watermarks(&mut self) {
        for replica in self.replicas.values_mut() {
            replica.checkpoint();
        }
    }

    /// Flushes the logs, writes the high watermark checkpoints and exits, once the controller has moved the leaderships
    /// away (`BrokerServer.shutdown`, `ReplicaManager.shutdown`).
    pub(super) fn on_may_stop(&mut self, ctx: &mut Ctx) {
        self.checkpoint_high_watermarks();
        self.flush_all(ctx.now());
        ctx.exit();
    }

    /// Resets the broker to what is on disk, after its process has ended. `clean` is whether it shut down, as opposed
    /// to being killed. The next input is [`crate::node::Input::Start`].
    ///
    /// The logs stay complete, because the page cache survives a killed process. The high watermarks are those of the
    /// last checkpoint.
    pub fn killed(&mut self, clean: bool) {
        self.replicas.restart();
        self.image = Arc::default();
        self.connections = Connections::default();
        self.purgatory = Purgatory::default();
        self.fetchers = ShortMap::<_, Fetcher>::new();
        self.behind.clear();
        self.proposals = Proposals::default();
        self.producer_ids = ProducerIds::default();
        self.disk = self.disk.restarted();
        self.quotas = Quotas::default();
        self.throttle_alarm = Alarm::default();
        self.controller = self.controller.restarted(clean);
        self.coordinator = Coordinator::new(self.config.groups.clone(), self.config.sharing.clone());
        self.sharing = SharePartitionManager::default();
        self.appended.clear();
        self.isr_check = Alarm::default();
        self.checkpoint = Alarm::default();
        self.log_tasks = super::log_manager::LogTasks::default();
        self.remote_reads = super::remote_read::RemoteReads::default();
        self.peers = super::peers::Peers::new(&self.config);
        self.has_caught_up = false;
        self.incarnations += 1;
        self.stopped_cleanly = clean;
    }

    /// Deletes the log directories. The metadata log has its own disk (`metadata.log.dir`) and stays.
    pub(crate) fn lose_disk(&mut self) {
        self.replicas = Replicas::default();
        self.disk.erase();
        self.controller.lose_disk();
    }

    /// Marks the broker as one that joins a running cluster, so it must catch up with the metadata before it accepts
    /// requests.
    #[must_use]
    pub(crate) fn joining_later(self) -> Self {
        Self {
            incarnations: 1,
            ..self
        }
    }

    /// Whether the broker accepts requests. A restarted process does so once it has caught up with the metadata
    /// (`SocketServer.enableRequestProcessing`). At the start of a run only a secured broker waits, because the users
    /// and their permissions are metadata.
    pub(super) fn is_open(&self) -> bool {
        self.has_caught_up || (self.incarnations == 0 && !self.config.is_secured)
    }
}
