//! Draws the alerts of a run as lamps, beside the views *Brokers* and *Disks*. Wires connect each lit lamp to the
//! elements that its alert concerns.

mod lamp;
mod panel;
#[cfg(test)]
mod tests;

pub(crate) use lamp::Lamp;
pub(crate) use panel::{draw_lamps, lamps_width};
