//! The card of a consumer of the run.

use crate::process::ProcessStatus;
use crate::real_clients::consumer_name;
use crate::symptom_marks::severity_ink;
use partitura_draw::symbols::{CardLayout, ConsumerCard, ConsumerStatus, ConsumerSymbol};
use partitura_draw::{Rect, Shape};
use partitura_engine::base::NodeId;
use partitura_run::symptom::{Heat, Severity};

/// The content of a consumer's card.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct ConsumerLook {
    /// The consumer. `None` for a card that represents several consumers, which uses `notice` as its name.
    pub(crate) node: Option<NodeId>,
    /// The label of a real client.
    pub(crate) real_name: Option<String>,
    pub(crate) status: ProcessStatus,
    pub(crate) has_partitions: bool,
    /// The fraction of time that the consumer is busy, from 0 to 1; `None` if processing takes no time.
    pub(crate) busy: Option<f64>,
    pub(crate) severity: Option<Severity>,
    /// A text to show instead of the status label.
    pub(crate) notice: Option<String>,
}

impl ConsumerLook {
    /// Draws the card with its load dial. Also returns the bounds of the strip that is left for the consumer's records.
    pub(crate) fn shapes(&self, rect: Rect) -> (Vec<Shape>, Rect) {
        let mood = self.status.mood(self.has_partitions);
        let of_status = || {
            if mood == ConsumerStatus::Spare {
                Some("no partition".to_owned())
            } else {
                self.status.short_notice()
            }
        };
        let (name, notice) = match self.node {
            Some(node) => (
                consumer_name(self.real_name.clone(), node),
                self.notice.clone().or_else(of_status),
            ),
            None => (self.notice.clone().unwrap_or_default(), None),
        };
        let symbol = ConsumerSymbol {
            number: self.node.map(NodeId::number),
            busy: self.busy.filter(|_| mood == ConsumerStatus::Works),
            is_hot: Heat::from_load(self.busy.map(|busy| (1_000.0 * busy) as u32)).is_hot(),
            symptom: self.severity.map(severity_ink),
            ..ConsumerSymbol::new(mood)
        };
        let card = ConsumerCard {
            symbol,
            name,
            notice,
            timeout: None,
        };
        let (shapes, right) = card.shapes(rect, mood == ConsumerStatus::Works && self.notice.is_none());
        (shapes, CardLayout(rect).strip(right))
    }
}
