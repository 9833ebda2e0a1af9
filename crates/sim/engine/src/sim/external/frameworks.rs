//! Distinguishes the internal topics of frameworks from the topics of applications, by their names alone.

use crate::sim::{Focus, World};

/// The suffixes of the internal topics of Kafka Streams. They follow the `application.id` and the name of a store.
const STREAMS_ENDINGS: [&str; 4] = [
    "-changelog",
    "-repartition",
    "-subscription-registration-topic",
    "-subscription-response-topic",
];

impl World {
    /// Returns the framework that owns a topic of that name, or `None` for an application's topic. For Kafka Streams,
    /// returns the name of the application's group.
    pub(super) fn framework_of<'n>(&self, name: &'n str) -> Option<&'n str> {
        let words = || name.split(['-', '_', '.']);
        let last = words().next_back().unwrap_or_default();
        let is_mm2_topic = |name: &str| {
            name.ends_with(".checkpoints.internal") || name.starts_with("mm2-") && name.ends_with(".internal")
        };
        let has_mm2_topics = || self.image().topics.values().any(|topic| is_mm2_topic(&topic.name));
        let has_connect_suffix = ["config", "configs", "offset", "offsets", "status", "statuses"].contains(&last);
        // An application may call a topic `heartbeats`, too, so that name counts only beside other MirrorMaker topics.
        let is_heartbeats = name.rsplit('.').next() == Some("heartbeats");
        if is_mm2_topic(name) || (is_heartbeats && has_mm2_topics()) {
            Some("MirrorMaker")
        } else if has_connect_suffix && words().any(|word| word == "connect") {
            Some("Connect")
        } else if name.starts_with("_schemas") {
            Some("the registry")
        } else if name.starts_with('_') {
            Some("tools")
        } else if name.starts_with("changelog__") || name.starts_with("repartition__") {
            Some("Quix Streams")
        } else if STREAMS_ENDINGS.iter().any(|ending| name.ends_with(ending)) {
            // The name starts with that of the application's group, so try each prefix, the longest first. The
            // dictionary keeps the name of a group while its coordinator is down.
            let mut starts = name.rmatch_indices('-').map(|(end, _)| &name[..end]);
            starts.find(|start| self.externals.names.has_group(self.group_key(start)))
        } else {
            None
        }
    }
}

impl<'w> Focus<'w> {
    /// The framework that created the topic for its internal data, such as `Connect`. For Kafka Streams, that is the
    /// name of the application's group. `None` for the topic of an application, and for each topic of a scenario.
    #[must_use]
    pub fn framework(self) -> Option<&'w str> {
        let topic = self.topic();
        if !topic.is_created_by_client {
            return None;
        }
        self.framework_of(&topic.name)
    }
}
