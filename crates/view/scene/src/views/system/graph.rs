//! The parts of a run, and which one feeds which. Each part is there once.

use crate::drawing::Sheet;
use partitura_design_board::{Board, PartId};
use partitura_engine::apps::application::ConsumerRole;
use partitura_engine::base::{NodeId, System};
use partitura_engine::command::Region;
use partitura_engine::observe::ShareGroupView;
use partitura_engine::sim::{Command, Focus, World};
use partitura_lesson::Detail;

/// The kind of a node of the map.
#[derive(Debug, Clone)]
pub(super) enum Part {
    /// All producers of a topic.
    Producers,
    Topic,
    /// All internal topics of one framework. The node's focus is one of them.
    Internal,
    /// A consumer group with its application, which may be a stream step.
    Group,
    /// A share group, with its index among the topic's share groups.
    ShareGroup(u8, ShareGroupView),
    /// All retry topics of a group.
    Retries,
    DeadLetters,
    /// The database or service that a group's application writes to.
    Sink,
    System(System),
    /// The consumers of a message broker other than Kafka.
    ConsumersOf(System),
    /// A part of the board that no record reaches yet.
    Loose(PartId),
}

/// A part of the run.
pub(super) struct Node<'w> {
    /// The name by which a lesson refers to the node, after the keyword `part`.
    pub(super) name: String,
    pub(super) part: Part,
    /// The part's topic and its group, in the world of its region.
    pub(super) focus: Focus<'w>,
    /// The region of the part. A run with one region has only east.
    pub(super) region: Region,
}

impl<'w> Node<'w> {
    /// The topics that a [`Part::Internal`] stands for.
    pub(super) fn internal_topics(&self) -> impl Iterator<Item = Focus<'w>> {
        let all = self.focus.world().topics();
        let framework = self.focus.framework();
        all.filter(move |topic| topic.framework() == framework)
    }

    /// Returns the preferred number of rows of the node's card, at least 1.
    pub(super) fn rows(&self) -> usize {
        match &self.part {
            Part::Topic => self.focus.partition_count().max(self.focus.topic().partitions).into(),
            Part::Group => self.focus.own_apps().count() + self.focus.own_real_members().len(),
            Part::ShareGroup(_, group) => group.members.len(),
            Part::Retries => self.focus.group().application.tiers().into(),
            Part::ConsumersOf(system) => self
                .focus
                .other_broker(*system)
                .map_or(0, |other| other.consumers().len()),
            _ => 1,
        }
        .max(1)
    }

    /// Whether `topic` is the first output of this node's application. Only the first output can be a changelog.
    pub(super) fn writes_first(&self, topic: &Self) -> bool {
        self.focus.setup().outputs_of(self.focus.group).next() == Some(topic.focus.topic)
    }

    /// Whether the node is an application that keeps a count for each key, without windows.
    pub(super) fn has_counts(&self) -> bool {
        let stream = self.focus.setup().stream_of(self.focus.group);
        matches!(self.part, Part::Group) && stream.has_counts() && stream.window_us == 0
    }
}

/// The parts that the map shows.
#[derive(Default)]
pub(super) struct Graph<'w> {
    pub(super) nodes: Vec<Node<'w>>,
    /// The edges, each as the index of a node and the index of the node that it feeds.
    pub(super) edges: Vec<(usize, usize)>,
    /// Pairs that are laid out like the ends of an edge, but are not connected.
    pub(super) neighbours: Vec<(usize, usize)>,
    /// For each node: the part of the design board that a click on it selects. Empty in a lesson.
    pub(super) part_ids: Vec<Option<PartId>>,
}

impl<'w> Graph<'w> {
    /// Collects the parts of the run: both regions, the other message brokers, and the design board. A lesson step
    /// about one group gets only that group and its topic. A run with one region has only east.
    pub(super) fn new(sheet: &Sheet<'w>) -> Self {
        let mut graph = Self::default();
        let shown = sheet.focus;
        let is_chosen = |detail| sheet.style.details.is_chosen(detail);
        if is_chosen(Detail::OneGroup) {
            let topic = graph.add_topic(shown, Region::East);
            let group = graph.add_group(shown, Region::East);
            graph.connect(topic, group);
            return graph;
        }
        let east = shown.world();
        graph.add_region(east, Region::East);
        if let Some(west) = east.region(Region::West) {
            graph.add_region(west, Region::West);
            graph.add_mirrors(east);
        }
        graph.add_other_brokers(east);
        // A lesson has no design board, and neither has a run that follows a server.
        if !sheet.style.is_simplified && !sheet.run.is_live() {
            graph.add_board(&Board::from_run(sheet.run), east);
        }
        graph
    }

    /// Returns the nodes that the node at `index` feeds, with their indices.
    pub(super) fn fed_by(&self, index: usize) -> impl Iterator<Item = (usize, &Node<'w>)> {
        let own = self.edges.iter().filter(move |(from, _)| *from == index);
        own.map(|(_, to)| (*to, &self.nodes[*to]))
    }

    /// The groups and share groups that read the topic at that index.
    pub(super) fn readers_of(&self, index: usize) -> Vec<&Node<'w>> {
        let is_reader = |node: &&Node| matches!(node.part, Part::Group | Part::ShareGroup(..));
        self.fed_by(index).map(|(_, node)| node).filter(is_reader).collect()
    }

    /// Returns the group whose first output is the topic at `index`, so that the topic may be its changelog.
    pub(super) fn writer_of(&self, index: usize) -> Option<&Node<'w>> {
        let writers = self.edges.iter().filter(|(_, to)| *to == index);
        writers
            .map(|(from, _)| &self.nodes[*from])
            .find(|node| matches!(node.part, Part::Group) && node.writes_first(&self.nodes[index]))
    }

    /// Whether the group at that index reads a topic that others read, too.
    pub(super) fn shares_a_topic(&self, index: usize) -> bool {
        self.edges
            .iter()
            .any(|(from, to)| *to == index && self.readers_of(*from).len() > 1)
    }

    /// Returns the index of a node, and adds the node if it is new.
    pub(super) fn node(&mut self, name: &str, part: Part, focus: Focus<'w>, region: Region) -> usize {
        let is_same = |node: &Node| node.name == name_in(region, name) && node.part.is_like(&part);
        self.nodes.iter().position(is_same).unwrap_or_else(|| {
            let mut name = name_in(region, name);
            // Node names must be unique, but a group can have the name of a topic.
            if self.nodes.iter().any(|node| node.name == name) {
                name = format!("{name} {}", self.nodes.len());
            }
            self.nodes.push(Node {
                name,
                part,
                focus,
                region,
            });
            self.nodes.len() - 1
        })
    }

    pub(super) fn connect(&mut self, from: usize, to: usize) {
        if !self.edges.contains(&(from, to)) {
            self.edges.push((from, to));
        }
    }

    /// Adds a node that the one at `from` feeds.
    fn feed(&mut self, from: usize, name: &str, part: Part, focus: Focus<'w>) -> usize {
        let to = self.node(name, part, focus, self.nodes[from].region);
        self.connect(from, to);
        to
    }

    /// Adds the topics of one region, with their writers and their readers.
    fn add_region(&mut self, world: &'w World, region: Region) {
        let regions = &world.setup().systems.regions;
        for topic in world
            .topics()
            .filter(|topic| topic.framework().is_none() && !topic.is_deleted())
        {
            let name = &topic.topic().name;
            // `concerns` is true for the mirrored topic, and for the remote topic that MirrorMaker copies into.
            let is_in_mirroring = regions.concerns(name);
            // Only east is active at first, so two topics would be empty boxes: the remote topic in the east, and the
            // mirrored topic in the west. They are left out until they are used.
            let is_spare = match region {
                Region::East => regions.is_remote_topic(name),
                Region::West => is_in_mirroring && !regions.is_remote_topic(name),
            };
            let is_empty = || topic.rate() == 0 && topic.leaders_or_longest().all(|replica| replica.log().end() == 0);
            let is_east_only = region == Region::West && !is_in_mirroring;
            if is_east_only || (is_spare && is_empty()) {
                continue;
            }
            let index = self.add_topic(topic, region);
            for group in topic.groups().filter(|group| is_used(*group)) {
                let reader = self.add_group(group, region);
                self.connect(index, reader);
            }
            for (number, group) in (0..).zip(topic.share_groups()) {
                let name = group.id.clone();
                self.feed(index, &name, Part::ShareGroup(number, group), topic);
            }
        }

        // The internal topics of frameworks, such as Connect and Kafka Streams, come last.
        for topic in world.topics().filter(|topic| topic.framework().is_some()) {
            let index = self.topic_node(topic, region);
            for group in topic.groups().filter(|group| is_used(*group)) {
                let reader = self.add_group(group, region);
                // A stream application reads back what it has written. One edge is enough for that.
                if topic.framework() == Some(group.group().name()) {
                    self.connect(reader, index);
                } else {
                    self.connect(index, reader);
                }
            }
        }
    }

    /// Returns the index of the topic's node, and adds it if needed. The internal topics of a framework share one node.
    fn topic_node(&mut self, topic: Focus<'w>, region: Region) -> usize {
        match topic.framework() {
            Some(framework) => self.node(&format!("topics of {framework}"), Part::Internal, topic, region),
            None => self.node(&topic.topic().name, Part::Topic, topic, region),
        }
    }

    /// Adds a topic and everything that writes to it, except applications and MirrorMaker. Returns the index of the
    /// topic's node.
    fn add_topic(&mut self, topic: Focus<'w>, region: Region) -> usize {
        let name = &topic.topic().name;
        let setup = topic.setup();
        let index = self.node(name, Part::Topic, topic, region);

        // A topic that a service, an application or MirrorMaker fills may have no producers of its own.
        let is_served = *name == setup.systems.service_topic && topic.service().is_some();
        let is_output = (setup.groups.iter()).any(|group| group.application.written_topics().any(|own| own == name));
        let is_derived = is_served || is_output || setup.systems.regions.is_remote_topic(name);
        let has_own_records = !is_derived || topic.rate() > 0 || setup.has_own_records(topic.topic);
        let has_simulated_producers = topic.topic().producers > 0 && has_own_records;
        // `None` selects the real producers that write on behalf of no known group.
        if has_simulated_producers || topic.real_producers_for(None).next().is_some() {
            let producers = self.node(&format!("producers of {name}"), Part::Producers, topic, region);
            self.connect(producers, index);
        }

        // The service writes to the topic directly, or through its database and Connect.
        if is_served {
            let service = self.node(System::Service.name(), Part::System(System::Service), topic, region);
            // Adds `system` after the node `from` if the run has it, and returns its index.
            let mut add_after = |from, system: System| {
                let exists = setup.systems.has(system);
                exists.then(|| self.feed(from, system.name(), Part::System(system), topic))
            };
            add_after(service, System::Registry);
            let connect =
                add_after(service, System::Database).and_then(|database| add_after(database, System::Connect));
            self.connect(connect.unwrap_or(service), index);
        }
        index
    }

    /// Adds a group and everything that its application writes to. Returns the index of the group's node.
    pub(super) fn add_group(&mut self, group: Focus<'w>, region: Region) -> usize {
        let name = group.group().name();
        let application = &group.group().application;
        let index = self.node(name, Part::Group, group, region);
        let written = application.written_topics();
        for output in written.filter_map(|name| group.setup().find_topic(name)) {
            let output = group.world().on_topic(output);
            self.feed(index, &output.topic().name, Part::Topic, output);
        }
        for output in real_outputs(group) {
            let output = self.topic_node(output, region);
            self.connect(index, output);
        }
        if has_sink(group) {
            self.feed(index, &format!("sink of {name}"), Part::Sink, group);
        }
        // The dead-letter topic comes after the retry topics, if there are any.
        let mut last = index;
        if application.tiers() > 0 {
            last = self.feed(index, &format!("retries of {name}"), Part::Retries, group);
        }
        if application.has_dead_letters() {
            self.feed(
                last,
                &group.topic_for(ConsumerRole::DeadLetter),
                Part::DeadLetters,
                group,
            );
        }
        index
    }

    /// Adds each MirrorMaker between its source topic and its remote topic, in the region that it writes to.
    fn add_mirrors(&mut self, east: &'w World) {
        for region in Region::ALL {
            // Returns the index of the node of the topic that `topic_of` picks in `region`.
            let find_node = |graph: &Self, region: Region, topic_of: fn(&'w World) -> Option<Focus<'w>>| {
                let name = name_in(region, &topic_of(east.region(region)?)?.topic().name);
                graph.nodes.iter().position(|node| node.name == name)
            };
            let source = find_node(self, region.other(), World::mirrored);
            let remote = find_node(self, region, World::remote_topic);
            // The remote topic can exist without a MirrorMaker in its region.
            if let Some((source, remote)) = source.zip(remote)
                && self.nodes[remote].focus.mirror().is_some()
            {
                let mirror = self.node(
                    System::Mirror.name(),
                    Part::System(System::Mirror),
                    self.nodes[remote].focus,
                    region,
                );
                self.connect(source, mirror);
                self.connect(mirror, remote);
            }
        }
    }

    /// Adds each message broker other than Kafka, between the producers that feed it and its consumers.
    fn add_other_brokers(&mut self, world: &'w World) {
        for system in System::OTHER_BROKERS
            .into_iter()
            .filter(|system| world.other_broker(*system).is_some())
        {
            // The Kafka topic whose records the other brokers get, too.
            let topic = world.beside_other_brokers();
            let producers = self.node(
                &format!("producers of {}", topic.topic().name),
                Part::Producers,
                topic,
                Region::East,
            );
            let broker = self.feed(producers, system.name(), Part::System(system), topic);
            self.feed(
                broker,
                &format!("consumers of {}", system.name()),
                Part::ConsumersOf(system),
                topic,
            );
        }
    }
}

impl Part {
    pub(super) fn is_like(&self, other: &Self) -> bool {
        std::mem::discriminant(self) == std::mem::discriminant(other)
    }
}

/// Returns `name`, prefixed with `west` for a part of the west region.
fn name_in(region: Region, name: &str) -> String {
    if region == Region::West {
        format!("west {name}")
    } else {
        name.to_owned()
    }
}

/// Whether a group has consumers, or has had some.
fn is_used(group: Focus) -> bool {
    let is_real = group.has_external_clients() && group.group_named(group.group().name()).is_some();
    group.own_apps().next().is_some() || group.reads().processed > 0 || is_real || real_outputs(group).next().is_some()
}

/// Returns the topics that real producers, outside the simulation, write to on behalf of `group`.
pub(super) fn real_outputs(group: Focus<'_>) -> impl Iterator<Item = Focus<'_>> {
    let topics = group.has_external_clients().then(|| group.world().topics());
    let topics = topics.into_iter().flatten();
    topics.filter(move |topic| topic.real_producers_for(Some(group.group)).next().is_some())
}

/// Whether the group's sink is drawn. Every application has a sink, but it is shown only if it has a name,
/// deduplicates, is down, or is the target of an action.
fn has_sink(group: Focus) -> bool {
    let is_switched = |(_, command): &(_, Command)| {
        let (name, command) = command.split();
        let addressee = group.setup().addressed_group(name);
        matches!(command, Command::Downstream { .. }) && addressee == Some(group.group)
    };
    let sink = &group.group().downstream;
    group.is_sink_down() || sink.dedup || !sink.name.is_empty() || group.setup().commands.iter().any(is_switched)
}

/// Whether any broker of that world runs.
pub(super) fn is_up(world: &World) -> bool {
    (1..=world.setup().brokers).any(|number| world.is_alive(NodeId::Broker(number)))
}
