//! A map of partitions with lookup by index.

use crate::base::{PartitionId, TopicId};

/// A map sorted by partition. Topics and partitions are numbered from 0, so a lookup is an index into two lists.
/// Brokers look up about a dozen partitions for each batch.
#[derive(Debug, Clone)]
pub(crate) struct PartitionMap<V> {
    topics: Vec<Vec<Option<V>>>,
}

impl<V> Default for PartitionMap<V> {
    fn default() -> Self {
        Self { topics: Vec::new() }
    }
}

impl<V> PartitionMap<V> {
    /// The partition's value.
    #[inline]
    pub(crate) fn get(&self, id: PartitionId) -> Option<&V> {
        let topic = self.topics.get(usize::from(id.topic.0))?;
        topic.get(usize::from(id.index))?.as_ref()
    }

    /// The partition's value, mutable.
    #[inline]
    pub(crate) fn get_mut(&mut self, id: PartitionId) -> Option<&mut V> {
        let topic = self.topics.get_mut(usize::from(id.topic.0))?;
        topic.get_mut(usize::from(id.index))?.as_mut()
    }

    /// The partition's value. Inserts the default if there is none.
    pub(crate) fn or_default(&mut self, id: PartitionId) -> &mut V
    where
        V: Default,
    {
        let topic = usize::from(id.topic.0);
        let index = usize::from(id.index);
        if topic >= self.topics.len() {
            self.topics.resize_with(topic + 1, Vec::new);
        }
        let topic = &mut self.topics[topic];
        if index >= topic.len() {
            topic.resize_with(index + 1, || None);
        }
        topic[index].get_or_insert_default()
    }

    /// Removes the partition and returns its value.
    pub(crate) fn remove(&mut self, id: PartitionId) -> Option<V> {
        let topic = self.topics.get_mut(usize::from(id.topic.0))?;
        topic.get_mut(usize::from(id.index))?.take()
    }

    /// The partitions with their values, ascending.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (PartitionId, &V)> {
        self.topics.iter().zip(0..).flat_map(|(partitions, topic)| {
            let topic = TopicId(topic);
            let numbered = partitions.iter().zip(0..);
            numbered.filter_map(move |(value, index)| Some((PartitionId { topic, index }, value.as_ref()?)))
        })
    }

    /// The values, mutable.
    pub(crate) fn values_mut(&mut self) -> impl Iterator<Item = &mut V> {
        self.topics.iter_mut().flatten().flatten()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_are_sorted_by_partition() {
        let id = |(topic, index)| PartitionId {
            topic: TopicId(topic),
            index,
        };
        let mut map = PartitionMap::default();
        for (at, number) in [((2, 1), 1), ((0, 3), 2), ((2, 0), 3), ((0, 3), 4)] {
            *map.or_default(id(at)) += number;
        }
        let found = [(2, 1), (0, 3), (0, 0), (1, 0), (2, 5)].map(|at| map.get(id(at)).copied());
        assert_eq!(found, [Some(1), Some(6), None, None, None]);
        assert_eq!(map.remove(id((2, 1))), Some(1));
        *map.or_default(id((4, 0))) = 5;
        *map.or_default(id((4, 0))) = 7;
        assert_eq!(map.remove(id((9, 1))), None);
        map.values_mut().for_each(|value| *value *= 2);
        assert_eq!(
            map.iter().collect::<Vec<_>>(),
            [(id((0, 3)), &12), (id((2, 0)), &6), (id((4, 0)), &14)]
        );
    }
}
