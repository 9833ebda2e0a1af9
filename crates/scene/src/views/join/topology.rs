//! The application of the scene, with the topics and the repartition in front of it.

use partitura_engine::apps::application::Operation;
use partitura_engine::setup::GroupSetup;
use partitura_engine::sim::Focus;

/// What a topic is for the application.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum TopicRole {
    /// The repartition reads it.
    Origin,
    /// The application reads it as a stream.
    Input,
    /// The application reads it as a table.
    Table,
}

/// An application that joins or counts.
#[derive(Clone, Copy)]
pub(super) struct Topology<'w> {
    /// The application, on the topic of its stream.
    pub(super) app: Focus<'w>,
    /// The application, on the topic of its table. `None` if it counts.
    pub(super) table: Option<Focus<'w>>,
    /// The application that writes the stream again, on the topic that it reads.
    pub(super) repartition: Option<Focus<'w>>,
}

pub(super) fn has_state_by_key(group: &GroupSetup) -> bool {
    let stream = &group.application.stream;
    stream.operation == Operation::Join || stream.operation == Operation::Count && stream.window_us == 0
}

impl<'w> Topology<'w> {
    /// The topology of the shown group, or of the group that it writes for, or else the first one of the run.
    pub(super) fn find(shown: Focus<'w>) -> Option<Self> {
        let all = || shown.world().topics().flat_map(Focus::groups);
        let readers = all().filter(|reader| shown.group().application.has_output_to(&reader.topic().name));
        let mut candidates = [shown].into_iter().chain(readers).chain(all());
        let group = candidates.find(|app| has_state_by_key(app.group()))?.group;
        let is_table = |app: &Focus| {
            let stream = &app.group().application.stream;
            stream.operation == Operation::Join && stream.table == app.topic().name
        };
        let own = || all().filter(|app| app.group == group);
        let app = own()
            .filter(|app| !is_table(app))
            .min_by_key(|app| app.topic != shown.topic)?;
        let writes_again = |other: &Focus| {
            let application = &other.group().application;
            application.stream.operation == Operation::Repartition && application.has_output_to(&app.topic().name)
        };
        Some(Self {
            app,
            table: own().find(is_table),
            repartition: all().find(writes_again),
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
