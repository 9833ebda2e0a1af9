//! The card of a consumer of the run.

use super::sheet::Sheet;
use crate::process::ProcessStatus;
use crate::real_clients::consumer_name;
use crate::symptom_marks::severity_ink;
use partitura_draw::Rect;
use partitura_draw::symbols::{ConsumerCard, ConsumerStatus, ConsumerSymbol};
use partitura_engine::base::NodeId;
use partitura_format::percent_rounded;
use partitura_run::derived::symptom::{Heat, Severity};

/// The change of a utilization that is too small to redraw a card for.
const MIN_BUSY_CHANGE: f64 = 0.04;
/// The font size of a card in a picture that does not use large text.
const FONT: f64 = 12.0;

/// What the card of a consumer shows.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct ConsumerLook {
    /// The consumer. `None` for a card that represents several consumers.
    pub(crate) node: Option<NodeId>,
    /// The name of a real client or of several consumers. By default, a consumer is named by its number.
    pub(crate) name: Option<String>,
    /// What the card says below the name of a service.
    pub(crate) role: Option<String>,
    pub(crate) status: ProcessStatus,
    pub(crate) has_partitions: bool,
    /// The consumer's utilization, from 0 to 1; `None` if processing takes no time.
    pub(crate) busy: Option<f64>,
    /// Whether the card has the utilization as a number, too.
    pub(crate) shows_busy: bool,
    pub(crate) severity: Option<Severity>,
    /// The variants of a note that replaces the status, the longest first.
    pub(crate) notes: Vec<String>,
}

impl ConsumerLook {
    /// Creates the look of a consumer without a symptom or a utilization.
    pub(crate) fn new(node: Option<NodeId>, status: ProcessStatus, has_partitions: bool) -> Self {
        Self {
            node,
            name: None,
            role: None,
            status,
            has_partitions,
            busy: None,
            shows_busy: false,
            severity: None,
            notes: Vec::new(),
        }
    }

    /// Creates the look of a card that stands for several consumers.
    pub(crate) fn several(name: String) -> Self {
        Self {
            name: Some(name),
            ..Self::new(None, ProcessStatus::Running, true)
        }
    }

    /// Gives the card the name of its service, which is that of its group. The consumer's own name becomes its role.
    pub(crate) fn named_after(self, group: &str) -> Self {
        Self {
            role: Some(self.card(0.0).name),
            name: Some(group.to_owned()),
            ..self
        }
    }

    pub(crate) fn consumer_status(&self) -> ConsumerStatus {
        self.status.consumer_status(self.has_partitions)
    }

    /// Returns the card, with texts in the size `font`.
    pub(crate) fn card(&self, font: f64) -> ConsumerCard {
        let status = self.consumer_status();
        // `busy` is the utilization from 0 to 1. Only a working consumer shows it.
        let busy = if status == ConsumerStatus::Works {
            self.busy
        } else {
            None
        };
        let permille = busy.map(|busy| (1_000.0 * busy) as u32);
        // The notes are variants of one text, the longest first. Notes that the view has set replace the status.
        let notes = if !self.notes.is_empty() {
            self.notes.clone()
        } else if status == ConsumerStatus::Spare {
            vec!["no partition".to_owned(), "idle".to_owned()]
        } else if status == ConsumerStatus::Waits {
            vec!["waits".to_owned()]
        } else if let Some(notice) = self.status.short_notice() {
            vec![notice]
        } else if self.shows_busy
            && let Some(permille) = permille
        {
            let percent = percent_rounded(permille.into());
            vec![format!("{percent} busy"), percent]
        } else {
            Vec::new()
        };

        ConsumerCard {
            symbol: ConsumerSymbol {
                number: self.node.map(NodeId::number),
                busy,
                is_hot: Heat::from_load(permille).is_hot(),
                symptom: self.severity.map(severity_ink),
                ..ConsumerSymbol::new(status)
            },
            name: match self.node {
                Some(node) => consumer_name(self.name.clone(), node),
                None => self.name.clone().unwrap_or_default(),
            },
            notes,
            role: self.role.clone(),
            font,
        }
    }
}

impl Sheet<'_> {
    /// Returns the card of a consumer. It ignores jitter in the utilization, but shows saturation at once.
    pub(crate) fn consumer_card(&mut self, look: &ConsumerLook) -> ConsumerCard {
        let min_change = if look.busy < Some(1.0) { MIN_BUSY_CHANGE } else { 0.0 };
        let busy = look.busy.map(|busy| self.settle(("busy", look.node), busy, min_change));
        ConsumerLook { busy, ..look.clone() }.card(FONT.max(self.min_font))
    }

    /// Draws the card of a consumer as the layer `id`.
    pub(crate) fn consumer(&mut self, id: &str, look: &ConsumerLook, rect: Rect) {
        let shapes = self.consumer_card(look).shapes(rect);
        self.layer(id, shapes);
        self.keep_clear(rect);
    }
}
