//! The operations around a cluster: monitoring, rolling restarts, the granting of ACLs, and a second region.
//!
//! Each feature keeps its state in a type of its own, whose fields only its module can reach. [`World`] has one field
//! for all of them.

use super::monitor::Monitor;
use super::operator::Operator;
use super::regions::RegionLink;
use crate::setup::Setup;
use crate::sim::World;
use crate::sim::control::access::GrantedAcls;

/// The state of each feature.
#[derive(Debug, Clone, Default)]
pub(in crate::sim) struct Operations {
    pub(super) monitor: Monitor,
    pub(super) operator: Operator,
    pub(super) regions: RegionLink,
    pub(in crate::sim) granted_acls: GrantedAcls,
}

impl Operations {
    pub(in crate::sim) fn at_start(setup: &Setup) -> Self {
        Self {
            granted_acls: GrantedAcls::at_start(setup),
            ..Self::default()
        }
    }
}

/// Work that the world does itself at a set time, because no node owns it.
#[derive(Debug, Clone, Copy)]
pub(crate) enum ScheduledTask {
    /// The monitoring reads the metrics, and fires or resolves its alerts.
    Scrape,
    /// The operator takes the next step of a rolling restart.
    RollingRestart,
    /// Kafka Connect moves its task to another worker.
    ReassignConnectTask,
    /// The second region catches up, and both exchange the messages on their link.
    SyncRegions,
    /// A redeployment kills the old consumers that have not stopped in time.
    EndGracePeriods,
}

impl World {
    pub(in crate::sim) fn run_task(&mut self, task: ScheduledTask) {
        match task {
            ScheduledTask::Scrape => self.scrape(),
            ScheduledTask::RollingRestart => self.roll(),
            ScheduledTask::ReassignConnectTask => self.reassign_task(),
            ScheduledTask::SyncRegions => self.sync_with_west(),
            ScheduledTask::EndGracePeriods => self.end_grace_periods(),
        }
    }
}
