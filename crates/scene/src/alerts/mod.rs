//! The alerts of a run as lamps, beside the views *Brokers* and *Disks*. A wire ties each lamp that is lit to what it
//! is about.

mod lamp;
mod panel;
#[cfg(test)]
mod tests;

pub(crate) use lamp::Lamp;
pub(crate) use panel::{draw_lamps, lamps_width};
