//! The elements of a picture that can be clicked or have a tooltip.

use crate::destination::Destination;
use crate::target::Target;
use partitura_draw::Rect;

/// The effect of a click on an element of a picture.
#[derive(Debug, Clone, PartialEq)]
pub struct Click {
    /// The clicked element. For most elements, the click opens their menu.
    pub target: Option<Target>,
    /// The view that a click opens instead of the menu. A right click still opens the menu.
    pub leads: Option<Destination>,
}

impl Click {
    /// A click that does nothing, for an element that only has a tooltip.
    pub const NOTHING: Self = Self {
        target: None,
        leads: None,
    };

    /// Creates a click that opens the menu of `target`. Instead of a menu, a key shows its path to a partition, a
    /// record its history, and an alert its cause.
    pub fn on(target: Target) -> Self {
        Self {
            target: Some(target),
            leads: None,
        }
    }

    /// Creates a click that opens another view.
    pub fn to(destination: Destination) -> Self {
        Self {
            target: None,
            leads: Some(destination),
        }
    }

    /// Creates a click that opens `destination`, while a right click opens the menu of `target`.
    pub fn inside(target: Target, destination: Destination) -> Self {
        Self {
            target: Some(target),
            leads: Some(destination),
        }
    }
}

/// An element of a picture that can be clicked, or selected with the keyboard.
#[derive(Debug, Clone, PartialEq)]
#[allow(missing_docs)] // Plain data.
pub struct Hotspot {
    /// An id that is stable from one layout to the next, such as `lane-3`.
    pub id: String,
    pub click: Click,
    /// The element's bounding box.
    pub rect: Rect,
    /// A description of the element and its state, for the tooltip and for screen readers.
    pub description: String,
    /// Additional text that changes with each record. A screen reader gets it only during a pause, because it restarts
    /// whenever an element's name changes.
    pub metrics: String,
    /// The quantity that the element's size represents, such as the number of records in a pile.
    pub value: Option<u64>,
}
