//! The layout of the view *Controllers*: the controllers above the brokers, and the clients below them.

use crate::drawing::{ProducerCard, Sheet};
use partitura_draw::Rect;
use partitura_engine::base::BrokerId;
use partitura_engine::observe::{ClusterView, PartitionView};
use tiny_sort::stable::{sort, sort_by_key};

pub(super) struct ControllersLayout {
    /// The frame around all controllers.
    pub(super) quorum: Rect,
    /// The controllers' cards, in the order of `ClusterView::controllers`.
    pub(super) controllers: Vec<Rect>,
    /// The cards of as many brokers as fit. Brokers with a replica of the partition have priority.
    pub(super) brokers: Vec<(BrokerId, Rect)>,
    pub(super) producer: Rect,
    pub(super) consumer: Rect,
    /// The y at which the brokers' cards end.
    pub(super) brokers_bottom: f64,
    /// The number of entries that a log shows.
    pub(super) slots: usize,
}

const NARROWEST_BROKER: f64 = 62.0;
/// The width of a controller's card for each slot of its log.
const SLOT_WIDTH: f64 = 30.0;
/// The width of a client's card, in multiples of the font size.
const CLIENT_EMS: f64 = 8.2;

impl ControllersLayout {
    /// Divides the picture into three rows: the quorum, the brokers, and the clients.
    pub(super) fn new(sheet: &mut Sheet, view: &ClusterView, partition: &PartitionView) -> Self {
        const WIDEST_CONTROLLER: f64 = 320.0;
        const WIDEST_BROKER: f64 = 260.0;

        // The proportions are tuned by eye. The quorum takes the top 37 % of the height, and the brokers lie between
        // 47 % and 83 %.
        let margin = if sheet.is_narrow() { 5.0 } else { 14.0 };
        let bounds = Rect::new(margin, 6.0, sheet.size.0 - 2.0 * margin, sheet.size.1 - 12.0);
        let gap = (bounds.w * 0.022).clamp(4.0, 22.0);

        let quorum = Rect {
            h: bounds.h * 0.37,
            ..bounds
        };
        let controllers_row = Rect::new(
            bounds.x + gap,
            bounds.y + bounds.h * 0.1,
            bounds.w - 2.0 * gap,
            bounds.h * 0.245,
        );
        let controllers = row(controllers_row, view.controllers.len(), gap, WIDEST_CONTROLLER);

        // The brokers stay near the middle, so that an entry from the active controller has no long way.
        let indent = (bounds.w * 0.13).clamp(46.0, 130.0) + gap;
        let top = bounds.y + bounds.h * 0.47;
        let brokers_row = Rect::new(bounds.x + indent, top, bounds.w - 2.0 * indent, bounds.h * 0.36);

        // If not all brokers fit, the leader and the other replicas get the cards (`false` sorts first).
        let mut ids: Vec<BrokerId> = view.brokers.iter().map(|broker| broker.id).collect();
        sort_by_key(&mut ids, |id| {
            (partition.leader != Some(*id), !partition.replicas.contains(id))
        });
        let max_brokers = ((brokers_row.w + gap) / (NARROWEST_BROKER + gap)) as usize;
        ids.truncate(max_brokers.max(1));
        sort(&mut ids);
        let broker_cards = row(brokers_row, ids.len(), gap, WIDEST_BROKER);

        // The clients' cards have one line of text, and stand in the bottom corners.
        let width = CLIENT_EMS * sheet.font;
        let has_two_lines = false;
        let height = ProducerCard::height(sheet.font, has_two_lines);
        let client_at = |x: f64| Rect::new(x, bounds.bottom() - height, width, height);
        let narrowest = controllers.iter().map(|card| card.w).fold(bounds.w, f64::min);
        Self {
            quorum,
            // Every log shows the same number of entries: as many as fit on the narrowest controller.
            slots: ((narrowest / SLOT_WIDTH) as usize).clamp(3, 6),
            controllers,
            brokers: ids.into_iter().zip(broker_cards).collect(),
            producer: client_at(bounds.x),
            consumer: client_at(bounds.right() - width),
            brokers_bottom: brokers_row.bottom(),
        }
    }

    /// Returns the broker's card, or `None` if the broker is not drawn.
    pub(super) fn broker(&self, id: BrokerId) -> Option<Rect> {
        self.brokers.iter().find(|(own, _)| *own == id).map(|(_, rect)| *rect)
    }

    /// Returns the card of a controller. Controllers are numbered from 1.
    pub(super) fn controller(&self, number: u8) -> Option<Rect> {
        self.controllers.get(usize::from(number).wrapping_sub(1)).copied()
    }
}

/// Returns a row of `count` cards of equal width, centred in `bounds`.
fn row(bounds: Rect, count: usize, gap: f64, widest: f64) -> Vec<Rect> {
    let pitch = ((bounds.w + gap) / count.max(1) as f64).min(widest + gap);
    let left = bounds.centre().x - (pitch * count as f64 - gap) / 2.0;
    let card = |index: usize| Rect::new(left + pitch * index as f64, bounds.y, pitch - gap, bounds.h);
    (0..count).map(card).collect()
}

/// Returns a horizontal strip of a card. `from` and `to` are fractions of the card's height.
pub(super) fn strip(card: Rect, from: f64, to: f64) -> Rect {
    let pad = (card.w * 0.05).clamp(3.0, 10.0);
    Rect::new(
        card.x + pad,
        card.y + card.h * from,
        card.w - 2.0 * pad,
        card.h * (to - from),
    )
}
