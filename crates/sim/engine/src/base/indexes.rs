//! The positions of topics and groups in a setup. Each has its own type, so that one cannot be passed for the other.

use std::ops::{Index, IndexMut};

/// The position of a topic in a setup. Unlike its [`TopicId`](super::TopicId), it is known before the run.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct TopicIndex(pub usize);

/// The position of a consumer group in a setup.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct GroupIndex(pub usize);

impl TopicIndex {
    /// The topic that is meant where none is named.
    pub const FIRST: Self = Self(0);
}

impl GroupIndex {
    /// The group that is meant where none is named.
    pub const FIRST: Self = Self(0);
}

/// A value that exists once for each topic. A [`TopicIndex`] indexes a vector of them.
pub trait PerTopic {}

/// A value that exists once for each group. A [`GroupIndex`] indexes a vector of them.
pub trait PerGroup {}

impl<T: PerTopic> Index<TopicIndex> for Vec<T> {
    type Output = T;

    fn index(&self, topic: TopicIndex) -> &T {
        &self[topic.0]
    }
}

impl<T: PerTopic> IndexMut<TopicIndex> for Vec<T> {
    fn index_mut(&mut self, topic: TopicIndex) -> &mut T {
        &mut self[topic.0]
    }
}

impl<T: PerGroup> Index<GroupIndex> for Vec<T> {
    type Output = T;

    fn index(&self, group: GroupIndex) -> &T {
        &self[group.0]
    }
}

impl<T: PerGroup> IndexMut<GroupIndex> for Vec<T> {
    fn index_mut(&mut self, group: GroupIndex) -> &mut T {
        &mut self[group.0]
    }
}
