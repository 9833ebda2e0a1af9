//! The view *Disks*: each broker as a machine, with the records of its copies in its memory and on its disk.

mod blocks;
mod describe;
mod lamps;
mod level;
mod machine;
mod scene;
#[cfg(test)]
mod tests;

pub use blocks::{BlockState, RecordBlock};
pub use level::{DiskLevel, Stratum};
pub use machine::{CopyLane, CopyRole, Machine, MachinePlaces, WayToDisk};
pub use scene::{DisksScene, RackFrame, Receipts};
