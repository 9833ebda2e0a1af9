//! The views of the page.

use partitura_engine::base::Micros;

table! {
    /// A view, with its names in links and in the header.
    #[derive(Default)]
    pub enum ViewId: [&'static str; 2] {
        /// All topics and groups, and the systems around Kafka.
        System = ["system", "System"],
        /// The way of records from their keys through the partitions to the consumers.
        Flow = ["flow", "Flow"],
        /// The cluster: partitions, brokers and clients.
        #[default]
        Brokers = ["brokers", "Brokers"],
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
        /// What each broker has in its memory and on its disk.
        Disks = ["disks", "Disks"],
        /// What follows from who a client is: its quota, its transactional id, and its zone.
        Clients = ["clients", "Clients"],
        /// The rows of the service's database, each beside its event.
        Outbox = ["outbox", "Outbox"],
        /// The fields of records, and whether they fit the registry and the reader.
        Schemas = ["schemas", "Schemas"],
        /// Two clusters with MirrorMaker between them, or one cluster in several sites.
        Regions = ["regions", "Regions"],
        /// A bucket for each window of a count, on a time axis.
        Windows = ["windows", "Windows"],
        /// Which consumer has the rows or the counts of a key, and which one gets its records.
        Join = ["join", "Join"],
        /// The same jobs in Kafka and in RabbitMQ, SQS or Pulsar.
        OtherBrokers = ["other-brokers", "Other brokers"],
        /// The quorum of the controllers, their metadata logs, and the brokers that fetch from it.
        Controllers = ["controllers", "Controllers"],
        /// The checks that each producer must pass on its way to its topic.
        Security = ["security", "Security"],
    }
}

impl ViewId {
    /// The views of the header, from far to near. Each other view is a detail of one of them.
    pub const MAIN: [Self; 4] = [Self::System, Self::Flow, Self::Brokers, Self::Log];

    /// The view that the header marks while this one is open.
    #[must_use]
    pub fn main_view(self) -> Self {
        match self {
            Self::Disks => Self::Brokers,
            Self::Keys | Self::Groups | Self::Retries | Self::Queue | Self::Clients => Self::Flow,
            _ if Self::MAIN.contains(&self) => self,
            _ => Self::System,
        }
    }

    /// The next view of the header: the nearer one, or else the farther one. After the last comes the first.
    #[must_use]
    pub fn neighbour(self, is_nearer: bool) -> Self {
        let (count, main_view) = (Self::MAIN.len(), self.main_view());
        let place = Self::MAIN.iter().position(|view| *view == main_view).unwrap_or(0);
        Self::MAIN[(place + if is_nearer { 1 } else { count - 1 }) % count]
    }

    /// Its name in links, in lower case: `brokers`.
    pub fn name(self) -> &'static str {
        self.row()[0]
    }

    /// Its name on the screen: `Brokers`.
    pub fn title(self) -> &'static str {
        self.row()[1]
    }

    /// Finds a view by its name in links.
    pub fn named(name: &str) -> Result<Self, String> {
        let found = Self::ALL.into_iter().find(|view_id| view_id.name() == name);
        // Its name in older links and lessons.
        let found = found.or((name == "score").then_some(Self::Brokers));
        found.ok_or_else(|| {
            let names: Vec<&str> = Self::ALL.iter().map(|view_id| view_id.name()).collect();
            format!("the view must be one of {}; it is left out", names.join(", "))
        })
    }

    /// Whether the lesson's text, the panel and the timeline are around it, and two runs can be shown.
    pub fn is_of_the_run(self) -> bool {
        self != ViewId::Keys
    }
}

/// What the lanes are in the chart of the groups.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum ChartLanes {
    /// Members, and their partitions.
    #[default]
    Members,
    /// Partitions, and their owners.
    Partitions,
}

/// How far back the chart of the groups goes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum ChartWindow {
    /// 20 seconds.
    Short,
    /// 60 seconds, or less while the run is young.
    #[default]
    Minute,
    /// From the start of the run.
    All,
}

impl ChartWindow {
    /// Each window with the text of its button, the shortest first.
    pub const ALL: [(ChartWindow, &'static str); 3] = [
        (ChartWindow::Short, "20 s"),
        (ChartWindow::Minute, "60 s"),
        (ChartWindow::All, "all"),
    ];

    /// First and last moment of the chart. A young run leaves space at the right, so that not everything moves at its
    /// start; but never half of the chart for long.
    pub fn at(self, now: Micros) -> (Micros, Micros) {
        let long = match self {
            ChartWindow::Short => 20_000_000,
            ChartWindow::Minute => YOUNG.into_iter().find(|long| now < *long).unwrap_or(60_000_000),
            ChartWindow::All => return (0, now.max(20_000_000)),
        };
        let from = now.saturating_sub(long);
        (from, from + long)
    }
}

/// Lengths of the axis of a minute while the run is younger.
const YOUNG: [Micros; 3] = [20_000_000, 30_000_000, 40_000_000];
