//! What can be clicked in a picture, or has a tooltip.

use crate::destination::Destination;
use crate::target::Target;
use partitura_draw::Rect;

/// What a click does.
#[derive(Debug, Clone, PartialEq)]
pub struct Click {
    /// The thing that it is about. Most things open their menu.
    pub target: Option<Target>,
    /// Where it leads instead. The other button of the mouse still opens the menu.
    pub leads: Option<Destination>,
}

impl Click {
    /// The thing only has a tooltip.
    pub const NOTHING: Self = Self {
        target: None,
        leads: None,
    };

    /// Opens the menu of that thing. A key shows its way, a record its history, and an alert its cause.
    pub fn on(target: Target) -> Self {
        Self {
            target: Some(target),
            leads: None,
        }
    }

    /// Leads to another view.
    pub fn to(destination: Destination) -> Self {
        Self {
            target: None,
            leads: Some(destination),
        }
    }

    /// Leads into a thing that also has a menu.
    pub fn inside(target: Target, destination: Destination) -> Self {
        Self {
            target: Some(target),
            leads: Some(destination),
        }
    }
}

/// A thing that can be clicked, or chosen with the keyboard.
#[derive(Debug, Clone, PartialEq)]
pub struct Thing {
    /// The id is the same from one layout to the next: `lane-3`.
    pub id: String,
    /// What a click does.
    pub click: Click,
    /// Where it is.
    pub rect: Rect,
    /// What it is and how it is doing, for a tooltip and for screen readers.
    pub words: String,
    /// Further words, which change with each record. A screen reader gets them only during a pause, because it begins
    /// again whenever a name changes.
    pub metrics: String,
    /// The number that its size shows, such as the records in a pile.
    pub value: Option<u64>,
}
