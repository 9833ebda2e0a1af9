//! What can be clicked in the picture, and how the arrow keys move between these things.

use crate::destination::Destination;
use crate::menu::parts::SystemPart;
use crate::views::brokers::focus::FocusStep;
use partitura_draw::Rect;
use partitura_engine::base::BrokerId;
use partitura_run::RecordName;
use partitura_run::view_id::ViewId;

/// What a click does.
#[derive(Debug, Clone, PartialEq)]
pub enum FlowTarget {
    /// Shows how this key finds its partition.
    Key(String),
    /// Leads into the log of the partition.
    Lane(u16),
    /// Opens the menu of the consumer with that number.
    Consumer(u8),
    /// Shows the history of the record.
    Record(RecordName),
    /// Leads to another view.
    Elsewhere(Destination),
    /// Opens the menu of the broker.
    Broker(BrokerId),
    /// Opens the menu of the controller with that number.
    Controller(u8),
    /// Opens the menu of a part around Kafka. Its first entry leads to the view, if there is one.
    Part(SystemPart, Option<ViewId>),
    /// The thing only has a tooltip.
    Nothing,
}

/// A thing that can be clicked, or chosen with the keyboard.
#[derive(Debug, Clone, PartialEq)]
pub struct FlowThing {
    /// It is the same from one layout to the next: `lane-3`.
    pub id: String,
    /// What a click does.
    pub target: FlowTarget,
    /// Where it is.
    pub rect: Rect,
    /// What it is and how it is doing, for a tooltip and for screen readers.
    pub words: String,
    /// The number that its size shows, such as the records in a pile.
    pub value: Option<u64>,
}

/// The thing that gets the focus after an arrow key; `None` at an edge.
pub fn next_thing<'t>(things: &'t [FlowThing], from: &str, step: FocusStep) -> Option<&'t FlowThing> {
    let from = things.iter().find(|thing| thing.id == from)?.rect.centre();
    let cost = |thing: &'t FlowThing| {
        let (dx, dy) = (thing.rect.centre().x - from.x, thing.rect.centre().y - from.y);
        let (ahead, aside) = match step {
            FocusStep::Up => (-dy, dx),
            FocusStep::Down => (dy, dx),
            FocusStep::Left | FocusStep::First => (-dx, dy),
            FocusStep::Right | FocusStep::Last => (dx, dy),
        };
        let is_to_the_end = matches!(step, FocusStep::First | FocusStep::Last);
        (ahead > 1.0).then(|| (if is_to_the_end { -ahead } else { ahead } + 3.0 * aside.abs(), thing))
    };
    let nearest = things.iter().filter_map(cost).min_by(|a, b| a.0.total_cmp(&b.0));
    nearest.map(|(_, thing)| thing)
}
