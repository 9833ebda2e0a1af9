//! The views of the page.

partitura_format::table! {
    /// A view, with its names in links and in the header.
    #[derive(Default)]
    pub enum ViewId: [&'static str; 2] {
        /// All topics and groups, and the systems around Kafka.
        System = ["system", "System"],
        /// The path of records from their keys through the partitions to the consumers.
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
        /// What each broker has in its memory and on its disk.
        Disks = ["disks", "Disks"],
        /// Everything that depends on a client's identity: its quota, its transactional id, and its zone.
        Clients = ["clients", "Clients"],
        /// The rows of the service's database, each beside its event.
        Outbox = ["outbox", "Outbox"],
        /// The fields of records, and whether they fit the registry and the reader.
        Schemas = ["schemas", "Schemas"],
        /// Two clusters with MirrorMaker between them, or one cluster in several sites.
        Regions = ["regions", "Regions"],
        /// The windows of a windowed count, as buckets on a time axis.
        Windows = ["windows", "Windows"],
        /// Which consumer has the rows or the counts of a key, and which one gets its records.
        Join = ["join", "Join"],
        /// The same jobs in Kafka and in RabbitMQ, SQS or Pulsar.
        OtherBrokers = ["other-brokers", "Other brokers"],
        /// The quorum of the controllers, their metadata logs, and the brokers that fetch from it.
        Controllers = ["controllers", "Controllers"],
        /// The checks that a producer must pass before it can write to its topic.
        Security = ["security", "Security"],
    }
}

impl ViewId {
    /// The views in the page header, from the broadest to the most detailed. Every other view belongs to one of them.
    pub const MAIN: [Self; 4] = [Self::System, Self::Flow, Self::Brokers, Self::Log];

    /// Returns the main view that the header highlights while this view is open.
    #[must_use]
    pub fn main_view(self) -> Self {
        match self {
            Self::Disks => Self::Brokers,
            Self::Keys | Self::Groups | Self::Clients => Self::Flow,
            _ if Self::MAIN.contains(&self) => self,
            _ => Self::System,
        }
    }

    /// Returns the adjacent view in the header: the more detailed one if `is_nearer`, or else the broader one. Wraps
    /// around at both ends.
    #[must_use]
    pub fn neighbour(self, is_nearer: bool) -> Self {
        let count = Self::MAIN.len();
        let main_view = self.main_view();
        let index = Self::MAIN.iter().position(|view| *view == main_view).unwrap_or(0);
        Self::MAIN[(index + if is_nearer { 1 } else { count - 1 }) % count]
    }

    /// The view's name in links, in lower case: `brokers`.
    pub fn name(self) -> &'static str {
        self.row()[0]
    }

    /// The view's name on the screen: `Brokers`.
    pub fn title(self) -> &'static str {
        self.row()[1]
    }

    /// Finds a view by its name in links.
    pub fn named(name: &str) -> Result<Self, String> {
        let found = Self::ALL.into_iter().find(|view_id| view_id.name() == name);
        found.ok_or_else(|| {
            let names: Vec<&str> = Self::ALL.iter().map(|view_id| view_id.name()).collect();
            format!("the view must be one of {}; it is left out", names.join(", "))
        })
    }

    /// The views that a lesson can open.
    pub fn of_the_run() -> impl Iterator<Item = Self> {
        Self::ALL.into_iter().filter(|view| view.is_of_the_run())
    }

    /// Whether the view shows a run, with the lesson text, the panel and the timeline around it, and can show two runs
    /// at once.
    pub fn is_of_the_run(self) -> bool {
        self != ViewId::Keys
    }
}
