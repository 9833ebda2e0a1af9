//! The rooms of the page, which are its tabs.

use crate::link::Origin;
use partitura_engine::base::Micros;
use partitura_keys::KeyEncoding;
use std::rc::Rc;

table! {
    /// A room, with its names in links and in the header.
    #[derive(Default)]
    pub enum Room: [&'static str; 2] {
        /// The cluster: partitions, brokers and clients.
        #[default]
        Score = ["score", "Cluster"],
        /// All topics and groups, and the systems around Kafka.
        System = ["system", "System"],
        /// Segments, compaction and transactions in the partitions.
        Log = ["log", "Log"],
        /// Where keys go, and what that does to the partitions.
        Keys = ["keys", "Keys"],
        /// Who owns which partition over time, and the cost of each rebalance.
        Groups = ["groups", "Groups"],
        /// Retry topics, dead letters and blocked partitions.
        Retries = ["retries", "Retries"],
        /// The same records on a work queue, in the topic and in share groups.
        Queue = ["queue", "Queue"],
    }
}

/// What a link says about the page.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Place {
    pub room: Room,
    /// The key, record or group that is shown; empty for none.
    pub key: String,
    /// The encoding of the key in the room of the keys.
    pub encoding: KeyEncoding,
    /// Whether the lesson is one of those before an interview.
    pub before_interview: bool,
    /// Whether the link names a moment of a run, and no step of a lesson.
    pub is_moment: bool,
    /// The file or the task that the run starts from.
    pub origin: Option<Rc<Origin>>,
}

impl Room {
    pub fn name(self) -> &'static str {
        self.row()[0]
    }

    pub fn title(self) -> &'static str {
        self.row()[1]
    }

    /// Finds a room by its name in links.
    pub fn named(name: &str) -> Result<Self, String> {
        let found = Self::ALL.into_iter().find(|room| room.name() == name);
        found.ok_or_else(|| {
            let names: Vec<&str> = Self::ALL.iter().map(|room| room.name()).collect();
            format!("room must be one of {}; the cluster is shown", names.join(", "))
        })
    }

    /// Whether the reader, the panel and the timeline are around it, and two runs can be shown.
    pub fn is_of_the_run(self) -> bool {
        self != Room::Keys
    }
}

/// What the lanes are in the chart of the groups.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Reading {
    /// Members, and their partitions.
    #[default]
    Members,
    /// Partitions, and their owners.
    Partitions,
}

/// How far back the chart of the groups goes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Window {
    /// 20 seconds.
    Short,
    #[default]
    Minute,
    /// From the start of the run.
    All,
}

impl Window {
    pub const ALL: [(Window, &'static str); 3] =
        [(Window::Short, "20 s"), (Window::Minute, "60 s"), (Window::All, "all")];

    /// First and last moment of the chart. A young run leaves room at the right, so that not everything moves at its
    /// start; but never half of the chart for long.
    pub fn at(self, now: Micros) -> (Micros, Micros) {
        let long = match self {
            Window::Short => 20_000_000,
            Window::Minute => YOUNG.into_iter().find(|long| now < *long).unwrap_or(60_000_000),
            Window::All => return (0, now.max(20_000_000)),
        };
        let from = now.saturating_sub(long);
        (from, from + long)
    }
}

/// Lengths of the axis of a minute while the run is younger.
const YOUNG: [Micros; 3] = [20_000_000, 30_000_000, 40_000_000];
