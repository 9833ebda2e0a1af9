//! The user's choices of what the pictures show.

use crate::target::Target;
use partitura_engine::base::{BrokerId, PartitionId};
use partitura_engine::setup::Setup;
use partitura_run::RecordName;
use partitura_run::controls::chart::{ChartLanes, ChartWindow};

/// The user's choices of what the pictures show. The default gives the picture that a lesson step shows.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Choices {
    /// The record key that the user typed or clicked.
    pub key: Option<String>,
    /// A record to follow.
    pub record: Option<RecordName>,
    /// The partition whose replicas the view *Brokers* shows, instead of the overview.
    pub replicas: Option<u16>,
    /// The selected element in the view *Brokers*, whose events are listed. It keeps its position.
    pub selected: Option<Target>,
    /// How many times the user has paged to the next partitions, if not all of them fit.
    pub page: usize,
    /// The replica whose files the view *Log* lists.
    pub replica: Option<(PartitionId, BrokerId)>,
    /// The picture that the view *Clients* shows. If `None`, it is derived from the run's setup.
    pub clients: Option<ClientsPicture>,
    /// The kind of lanes in the chart of the view *Groups*, and how far back in time they go.
    pub chart: (ChartLanes, ChartWindow),
    /// Whether the picture is the preview on the start page, which has no hash steps and no links to other views.
    pub is_preview: bool,
}

/// One of the pictures that the view *Clients* can show.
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

    /// Returns the picture that is most relevant to a run with this setup.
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
