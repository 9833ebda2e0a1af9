//! The world, a discrete-event simulation of all nodes in virtual time.
//!
//! - `event_loop` runs the nodes: the queue, the network, processes and their faults.
//! - `accounting` follows what happens to the records and the partitions, and `progress` how far each group is.
//! - `control` carries out commands, `apps` wires up the applications, and `external` serves real clients.
//!
//! **Invariant:** only `observe` depends on the world; a node sees only a [`Ctx`](crate::node::Ctx).

pub(crate) mod accounting;
mod apps;
mod authority;
mod control;
mod corrupt;
pub(crate) mod event_loop;
mod external;
mod focus;
mod inspect;
mod lookup;
pub(crate) mod progress;
mod settings_history;
mod start;

pub(crate) use accounting::ledger::AuthoritativeReplica;
pub(crate) use accounting::progress::ReadableLog;
pub use apps::monitor::{Alert, AlertMetric};
pub use apps::operator::BrokerRestartState;
pub use apps::regions::MirroringCounts;
pub use control::not_done::FailedCommand;
pub use control::share_by_hand::ShareGroupDescription;
pub use event_loop::network::CutView;
pub use event_loop::processes::ProcessState;
pub use external::{
    ExternalClientReport, ExternalMetrics, ExternalRecordReport, ExternalReport, ExternalTopicReport,
    InjectedErrorReport, RealMember, RealRecordLocation,
};
pub use focus::{Focus, Selection};

pub use crate::command::Command;

use crate::apps::application::Downstream;
use crate::base::{Dictionary, EventId, Micros, NodeSet, PerGroup, PerTopic, QuorumEpoch};
use crate::log::RemoteStore;
use crate::node::{Outbox, Shortcuts};
use crate::server::share::ShareStates;
use crate::setup::Setup;
use crate::trace::{Names, Trace};
use crate::wire::MetadataImage;
use accounting::availability::Availability;
use accounting::ledger::Audit;
use apps::operations::Operations;
use apps::source::Source;
use control::not_done::FailedCommandLog;
use control::redeploy::PendingRedeployment;
use event_loop::network::Network;
use event_loop::nodes::{Node, Nodes};
use event_loop::processes::Processes;
use event_loop::queue::Queue;
use external::Externals;
use progress::ProgressSamples;
use settings_history::SettingsHistory;
use std::sync::Arc;

/// A run: all nodes, the messages between them, and the trace.
///
/// A clone shares batches and full log chunks with the original, and then runs independently.
#[derive(Debug, Clone)]
pub struct World {
    pub(crate) setup: Arc<Setup>,
    settings_history: SettingsHistory,
    shortcuts: Shortcuts,
    pub(crate) now: Micros,
    pub(crate) queue: Queue,
    pub(crate) network: Network,
    pub(crate) processes: Processes,
    pub(crate) nodes: Nodes,
    pub(crate) dictionary: Arc<Dictionary>,
    /// The current state of each topic's workload, by topic index.
    pub(crate) sources: Vec<Source>,
    pub(crate) share_states: ShareStates,
    pub(crate) remote_store: RemoteStore,
    /// The downstream service and sink of each group, by group index.
    pub(crate) downstreams: Vec<Downstream>,
    not_done: FailedCommandLog,
    outbox: Outbox,
    pub(crate) trace: Trace,
    /// The names of all topics that exist, by id.
    topic_names: Vec<Arc<str>>,
    /// The numbers of the consumers that should run, by group index.
    pub(crate) members: Vec<Vec<u8>>,
    /// Consumers that were closed because their group was made smaller, or no longer has their retry topic.
    retired: Vec<u8>,
    redeployments: Vec<PendingRedeployment>,
    /// The brokers to unregister as soon as they have stopped, each with the event of the command that removes it.
    leaving: Vec<(crate::base::BrokerId, EventId)>,
    /// The time from which the scenario's remaining actions are skipped.
    script_held_us: Option<Micros>,
    next_log_shrink_us: Micros,
    /// The time to which the script's times are relative. `None` while the script waits for the first write.
    script_start_us: Option<Micros>,
    /// Whether the producers have stopped at the record limit.
    is_stopped: bool,
    /// The audit of each topic's records, by topic index.
    audits: Vec<Audit>,
    /// Where the failed records of each group are. Filled when something asks for them.
    pub(crate) unread: accounting::unread::UnreadIndexes,
    pub(crate) progress_samples: ProgressSamples,
    touched: NodeSet,
    availability: Availability,
    /// The metadata image saved when a controller died or was paused, with the epoch of its last record.
    last_image: Option<(QuorumEpoch, Arc<MetadataImage>)>,
    /// Disk throughput limit of each broker, in bytes per second; `None` for no limit.
    disks: Vec<Option<u64>>,
    /// When each controller last received a heartbeat or registration from each broker. Indexed by controller, then by
    /// broker.
    last_heartbeat_us: Vec<Vec<Option<Micros>>>,
    externals: Box<Externals>,
    operations: Box<Operations>,
}

impl PerTopic for Source {}
impl PerTopic for Audit {}
impl PerGroup for Downstream {}
impl PerGroup for Vec<u8> {}

impl World {
    /// The current virtual time.
    #[must_use]
    pub fn now(&self) -> Micros {
        self.now
    }

    /// The setup that the run started from, with the topics and groups that were created since, and the settings of
    /// redeployed clients.
    #[must_use]
    pub fn setup(&self) -> &Setup {
        &self.setup
    }

    /// The trace of the run: its events and the statistics computed from them.
    #[must_use]
    pub fn trace(&self) -> &Trace {
        &self.trace
    }

    /// The dictionary that holds the texts of keys and values.
    #[must_use]
    pub fn dictionary(&self) -> &Dictionary {
        &self.dictionary
    }

    /// The names of keys and topics, needed to print the trace.
    #[must_use]
    pub fn names(&self) -> Names<'_> {
        Names {
            dictionary: &self.dictionary,
            topics: &self.topic_names,
            brokers: &self.setup.broker_ids,
        }
    }
}
