//! Partitura's simulated Kafka: brokers, controllers, producers and consumers as pure state machines that run in
//! virtual time. The engine uses no clocks, sockets, threads or browser APIs, so the same setup and seed
//! give the same trace everywhere.
//!
//! # A run in four steps
//!
//! 1. **Build a world.** A [`Setup`](setup::Setup) describes the cluster, its topics and its clients. Configure it with
//!    Kafka's settings, and [`validate`](setup::validate()) it. [`World::new`](sim::World::new) starts all nodes.
//! 2. **Drive it.** [`World::run_until`](sim::World::run_until) handles all inputs up to a point in virtual time, in
//!    microseconds. [`World::step`](sim::World::step) handles one. Nothing happens between calls.
//! 3. **Inject a fault.** A [`Command`](sim::Command) crashes a process, cuts a link or changes a setting.
//!    [`World::command`](sim::World::command) applies one now, and [`World::schedule`](sim::World::schedule) later.
//!    [`parse_action`](setup::parse_action) parses one from scenario file syntax.
//! 4. **Read the result.** A [`Focus`](sim::Focus) is a topic and one group that reads it. It provides snapshots and
//!    the value of each [`Metric`](observe::Metric). [`World::trace`](sim::World::trace) returns the events, each
//!    with its cause.
//!
//! In this example the leader of a partition crashes. The controller fences it and elects a replica from the ISR, so
//! no acknowledged record is lost.
//!
//! ```
//! use partitura_engine::base::SECOND;
//! use partitura_engine::observe::Metric;
//! use partitura_engine::setup::{Setting, Setup, parse_action, validate};
//! use partitura_engine::sim::World;
//!
//! let seed = 7;
//! let mut setup = Setup::new(seed, "orders");
//! for (setting, value) in [
//!     (Setting::OWN_KEYS, "anna,ben,cleo"),
//!     (Setting::RATE, "20"),
//!     (Setting::ACKS, "all"),
//!     (Setting::MIN_INSYNC_REPLICAS, "2"),
//! ] {
//!     setting.apply(value, &mut setup).unwrap();
//! }
//! validate(&setup).unwrap();
//!
//! let mut world = World::new(&setup);
//! world.run_until(5 * SECOND);
//! let leader = |world: &World| world.first().view().partitions[0].leader.unwrap();
//! let old_leader = leader(&world);
//!
//! world.command(&parse_action(&format!("crash:{old_leader}")).unwrap());
//! world.run_until(30 * SECOND);
//!
//! assert_ne!(leader(&world), old_leader);
//! let read = |metric: &Metric| metric.read(world.first(), None, None);
//! assert!(read(Metric::ACKNOWLEDGED) > 400);
//! assert_eq!(read(Metric::LOST), 0);
//! ```
//!
//! A [`World`](sim::World) is `Clone`, and a clone runs independently. That is how the page goes back in time.
//! `ARCHITECTURE.md` follows one record through the modules.
//!
//! **Invariant:** the engine exports only what other crates use. The `pub use` lines in each module's `mod.rs` list the
//! exports. Everything else is at most `pub(crate)`, so the compiler can detect dead code.

#![allow(rustdoc::private_intra_doc_links)] // The crate is read with its private items.

// The modules that set up a run, drive it and read its results.
pub mod base;
pub mod command;
pub mod observe;
pub mod setup;
pub mod sim;
mod text;
pub mod trace;

// The components of a run. They export their settings, their state for the pictures and the invariants, and the rules
// that tests compare with Kafka's own classes.
pub mod apps;
pub mod assignor;
pub mod client;
pub mod log;
pub mod server;

// The messages and calls between the components, and between them and the `World`.
pub mod local_call;
pub mod node;
pub mod wire;
