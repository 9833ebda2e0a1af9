//! The topic and the group that get most settings and faults of a storm. They are found by their names, because they
//! can be anywhere in their lists.

use partitura_engine::setup::{GroupSetup, Setup, TopicSetup};

pub(super) const TOPIC: &str = "storm";
/// The default `group.id`.
pub(super) const GROUP: &str = "readers";

const IS_THERE: &str = "invariant storm-has-its-topic-and-group";

/// Finds them in a setup.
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
