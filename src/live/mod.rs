//! The page of a running `partitura serve`: it replays the server's journal, and sends it the person's actions.

mod bar;
mod connection;
mod record;
mod server;
mod token;

pub use bar::{LiveBar, awaits_picture};
pub use connection::Connection;
pub use record::RealRecordDialog;
