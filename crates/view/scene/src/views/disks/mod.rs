//! The view *Disks*: each broker as a machine, with the records of its replicas in memory and on disk.

mod blocks;
mod describe;
mod lamps;
mod level;
mod machine;
mod picture;
mod scene;
#[cfg(test)]
mod tests;

pub(super) use picture::draw;
