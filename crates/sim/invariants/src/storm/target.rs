//! The main topic and group of a storm, which get most of its settings and faults. They are looked up by name, because
//! they can be at any index in the setup.

use partitura_engine::setup::{GroupSetup, Setup, TopicSetup};

pub(super) const TOPIC: &str = "storm";
/// The default `group.id`.
pub(super) const GROUP: &str = "readers";

const IS_THERE: &str = "invariant storm-has-its-topic-and-group";

/// Finds the storm's main topic and group in a setup.
pub(super) trait StormTarget {
    fn stormy_topic(&self) -> &TopicSetup;
    fn stormy_topic_mut(&mut self) -> &mut TopicSetup;
    fn stormy_group(&self) -> &GroupSetup;
    fn stormy_group_mut(&mut self) -> &mut GroupSetup;
}

impl StormTarget for Setup {
    fn stormy_topic(&self) -> &TopicSetup {
        &self.topics[self.find_topic(TOPIC).expect(IS_THERE)]
    }

    fn stormy_topic_mut(&mut self) -> &mut TopicSetup {
        let index = self.find_topic(TOPIC).expect(IS_THERE);
        &mut self.topics[index]
    }

    fn stormy_group(&self) -> &GroupSetup {
        &self.groups[self.find_group(GROUP).expect(IS_THERE)]
    }

    fn stormy_group_mut(&mut self) -> &mut GroupSetup {
        let index = self.find_group(GROUP).expect(IS_THERE);
        &mut self.groups[index]
    }
}
