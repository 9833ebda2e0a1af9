//! Plays a run without a picture, to read it or to write it as a file.

pub mod export;
pub mod trial;
