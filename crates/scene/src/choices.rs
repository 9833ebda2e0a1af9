//! What a person has chosen to see in the pictures.

use crate::target::Target;
use partitura_engine::base::{BrokerId, PartitionId};
use partitura_engine::setup::Setup;
use partitura_run::RecordName;
use partitura_run::chart::{ChartLanes, ChartWindow};

/// What a person has chosen. The default is the picture as a step of a lesson has it.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Choices {
    /// A key that was typed or clicked.
    pub key: Option<String>,
    /// A record to follow.
    pub record: Option<RecordName>,
    /// In *Flow*: the share group that takes the place of the consumer group.
    pub share_group: Option<String>,
    /// In *Flow*: whether the steps inside murmur2 are open.
    pub has_hash_steps: bool,
    /// In *Brokers*: the thing whose events are listed. It keeps its place.
    pub selected: Option<Target>,
    /// If not all partitions fit: how many times the next ones were asked for.
    pub page: usize,
    /// In *Log*: the copy whose files are listed.
    pub copy: Option<(PartitionId, BrokerId)>,
    /// In *Clients*: the picture. Without one, the run chooses.
    pub clients: Option<ClientsPicture>,
    /// In *Groups*: what the lanes are, and how far back they go.
    pub chart: (ChartLanes, ChartWindow),
    /// The picture is only looked at, on the start page. It has no steps of the hash, and leads nowhere.
    pub is_preview: bool,
}

/// A picture of the view.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ClientsPicture {
    /// A gate for each `client.id`, between the clients and the brokers.
    Quotas,
    /// The transactions of each producer over time, and who holds each id.
    TransactionalIds,
    /// The zones, and the records that travel within and between them.
    Zones,
}

impl ClientsPicture {
    /// Each picture with the text of its button.
    pub const ALL: [(Self, &str); 3] = [
        (Self::Quotas, "Quotas"),
        (Self::TransactionalIds, "Transactional ids"),
        (Self::Zones, "Zones"),
    ];

    /// The picture that says the most about a run.
    pub fn from_setup(setup: &Setup) -> Self {
        let mut producers = setup.topics.iter().map(|topic| &topic.producer);
        if setup.broker.is_rack_aware {
            Self::Zones
        } else if producers.any(|producer| !producer.transactional_id.is_empty()) {
            Self::TransactionalIds
        } else if setup.racks.is_empty() {
            Self::Quotas
        } else {
            Self::Zones
        }
    }
}
