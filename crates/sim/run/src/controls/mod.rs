//! What a person can do with a run, as plain values. The [`playback`](crate::playback) carries them out.

pub(crate) mod attempt_result;
pub(crate) mod busiest_key;
pub mod chart;
pub mod guess;
pub mod intent;
pub mod intent_properties;
pub mod preset;
pub mod stage;
