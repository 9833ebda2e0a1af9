//! The topology of the shown stream application: its topics, and the repartition step in front of it.

use partitura_engine::apps::application::StreamOperation;
use partitura_engine::setup::GroupSetup;
use partitura_engine::sim::Focus;

/// The role of a topic in the application's topology.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum TopicRole {
    /// The topic that the repartition step reads.
    Origin,
    /// The topic that the application reads as a stream.
    Input,
    /// The topic that the application reads as a table.
    Table,
}

/// An application that joins or counts.
#[derive(Clone, Copy)]
pub(super) struct Topology<'w> {
    /// The application's group, focused on the topic that it reads as a stream.
    pub(super) app: Focus<'w>,
    /// The application's group, focused on the topic that it reads as a table. `None` if the application counts instead
    /// of joining.
    pub(super) table: Option<Focus<'w>>,
    /// The application that repartitions the stream, if any, focused on its own input topic.
    pub(super) repartition: Option<Focus<'w>>,
}

pub(super) fn has_state_by_key(group: &GroupSetup) -> bool {
    let stream = &group.application.stream;
    stream.operation == StreamOperation::Join || (stream.operation == StreamOperation::Count && stream.window_us == 0)
}

impl<'w> Topology<'w> {
    /// Finds an application that joins, or counts by key. Tries the shown group, then the readers of its output, then
    /// all groups of the run.
    pub(super) fn find(shown: Focus<'w>) -> Option<Self> {
        // A `Focus` is one group on one topic, so a group occurs once for each topic that it reads.
        let all = || shown.world().topics().flat_map(Focus::groups);
        let readers = all().filter(|reader| shown.group().application.has_output_to(&reader.topic().name));
        let mut candidates = [shown].into_iter().chain(readers).chain(all());
        let group = candidates.find(|app| has_state_by_key(app.group()))?.group;
        let is_table = |app: &Focus| {
            let stream = &app.group().application.stream;
            stream.operation == StreamOperation::Join && stream.table == app.topic().name
        };
        let inputs = || all().filter(|app| app.group == group);
        // Of several streams, prefer the topic that is shown (`false` sorts first).
        let app = inputs()
            .filter(|app| !is_table(app))
            .min_by_key(|app| app.topic != shown.topic)?;
        let is_repartition = |other: &Focus| {
            let application = &other.group().application;
            application.stream.operation == StreamOperation::Repartition && application.has_output_to(&app.topic().name)
        };
        Some(Self {
            app,
            table: inputs().find(is_table),
            repartition: all().find(is_repartition),
        })
    }

    /// The application's topics, from left to right.
    pub(super) fn topics(&self) -> impl Iterator<Item = (TopicRole, Focus<'w>)> {
        let origin = self.repartition.map(|topic| (TopicRole::Origin, topic));
        let table = self.table.map(|topic| (TopicRole::Table, topic));
        origin.into_iter().chain([(TopicRole::Input, self.app)]).chain(table)
    }

    /// The number of tasks: one for each partition number of the stream or the table.
    pub(super) fn task_count(&self) -> u16 {
        partitions(self.app).max(self.table.map_or(0, partitions))
    }
}

/// The number of partitions, also before the topic is created.
pub(super) fn partitions(topic: Focus) -> u16 {
    match topic.partition_count() {
        0 => topic.topic().partitions,
        count => count,
    }
}
