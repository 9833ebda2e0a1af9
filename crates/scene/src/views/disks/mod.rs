//! The view *Disks*: each broker as a machine, with the records of its copies in its memory and on its disk.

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
