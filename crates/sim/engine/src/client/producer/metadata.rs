//! The producer's cache of the cluster metadata.

use super::partitioner::PartitionAvailability;
use crate::base::{BrokerId, LeaderEpoch, Micros, PartitionId, TopicId};
use crate::client::common::RefreshSchedule;
use crate::wire::MetadataImage;
use std::sync::Arc;

/// The producer's view of the cluster: as old as its last Metadata response (`ProducerMetadata`).
#[derive(Debug, Clone)]
pub(super) struct ProducerMetadata {
    bootstrap: Arc<[BrokerId]>,
    /// The brokers that may get metadata and producer id requests: the bootstrap servers at first, then the live
    /// brokers.
    brokers: Vec<BrokerId>,
    topic: Option<TopicId>,
    /// The additional topics that a relay (a producer in a consumer's process) writes to. Each id is `None` until
    /// metadata has it.
    others: Vec<(Arc<str>, Option<TopicId>)>,
    /// The leader and epoch of each partition: those of the main topic, then those of the additional topics as they
    /// become known.
    partitions: Vec<Leadership>,
    /// The id of each entry of `partitions`, as used in requests.
    ids: Vec<PartitionId>,
    /// Order in which the sender visits the partitions: ascending. Kafka's client uses the order of a hash map.
    order: Vec<u32>,
    /// The index of each partition in `order`.
    ranks: Vec<u32>,
    /// The partitions that have a leader, sorted like `order`.
    available: Vec<u32>,
    /// Time at which the topic became known.
    known_since_us: Option<Micros>,
    pub(super) refresh: RefreshSchedule,
    /// The number of consecutive metadata responses without a new partition or leader epoch.
    equivalent_responses: u32,
    /// The number of consecutive metadata requests that were lost.
    failed: u32,
}

/// Leader and leader epoch of a partition.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Leadership {
    leader: Option<BrokerId>,
    epoch: LeaderEpoch,
}

impl ProducerMetadata {
    pub(super) fn new(bootstrap: Arc<[BrokerId]>, max_age_us: Micros) -> Self {
        let is_update_requested = true;
        Self {
            brokers: bootstrap.to_vec(),
            bootstrap,
            topic: None,
            others: Vec::new(),
            partitions: Vec::new(),
            ids: Vec::new(),
            order: Vec::new(),
            ranks: Vec::new(),
            available: Vec::new(),
            known_since_us: None,
            refresh: RefreshSchedule::new(is_update_requested, Some(max_age_us)),
            equivalent_responses: 0,
            failed: 0,
        }
    }

    /// The number of known partitions, over all the producer's topics. 0 before the first metadata.
    pub(super) fn partitions(&self) -> u32 {
        u32::try_from(self.partitions.len()).unwrap_or(0)
    }

    /// The partition count and the partitions with a leader, as input for a partitioner.
    pub(super) fn reachable(&self) -> PartitionAvailability<'_> {
        PartitionAvailability {
            available: &self.available,
            partitions: self.partitions(),
        }
    }

    /// Returns whether the topic's metadata arrived before `now`. Records that waited for the metadata get their
    /// partition at the moment it arrives, when librdkafka has not yet assigned the partitions to its broker threads.
    pub(super) fn is_settled(&self, now: Micros) -> bool {
        self.known_since_us.is_some_and(|since| since < now)
    }

    /// All partitions, in the order in which the sender visits them.
    pub(super) fn order(&self) -> &[u32] {
        &self.order
    }

    /// Returns the index of a partition in [`Self::order`].
    pub(super) fn rank(&self, partition: u32) -> usize {
        self.ranks[partition as usize] as usize
    }

    /// Changes the order in which the sender visits the partitions.
    #[cfg(test)]
    pub(super) fn set_order(&mut self, order: &[u32]) {
        self.order = order.to_vec();
        for (partition, rank) in order.iter().zip(0..) {
            self.ranks[*partition as usize] = rank;
        }
        self.find_available();
    }

    /// Returns whether every partition has a leader.
    pub(super) fn has_all_leaders(&self) -> bool {
        self.available.len() == self.partitions.len()
    }

    pub(super) fn leader(&self, partition: u32) -> Option<BrokerId> {
        self.partitions.get(partition as usize)?.leader
    }

    /// The last known leader epoch of the partition, or 0 if the partition is unknown.
    pub(super) fn leader_epoch(&self, partition: u32) -> LeaderEpoch {
        self.partitions.get(partition as usize).map_or(0, |known| known.epoch)
    }

    /// Converts the producer's own index of a partition to the id used in requests. `None` if the partition is unknown.
    pub(super) fn partition_id(&self, partition: u32) -> Option<PartitionId> {
        self.ids.get(partition as usize).copied()
    }

    /// Sets the topics that the producer writes to besides its main topic.
    pub(super) fn write_also(&mut self, topics: Vec<Arc<str>>) {
        self.others = topics.into_iter().map(|name| (name, None)).collect();
    }

    pub(super) fn other_topics(&self) -> impl Iterator<Item = &Arc<str>> {
        self.others.iter().map(|(name, _)| name)
    }

    /// Returns the producer's own index for partition `index` (modulo the partition count) of a topic. `topic` is 0 for
    /// the main topic, and from 1 for the additional ones. `None` if the topic is not known yet.
    pub(super) fn partition_index(&self, topic: usize, index: u32) -> Option<u32> {
        let topic = match topic.checked_sub(1) {
            None => self.topic,
            Some(other) => self.others.get(other).and_then(|(_, id)| *id),
        }?;
        let count = self.ids.iter().filter(|known| known.topic == topic).count();
        // An additional topic has as many partitions as the main topic had at first.
        let index = index.checked_rem(u32::try_from(count).ok()?)?;
        let index = u16::try_from(index).ok()?;
        let id = PartitionId { topic, index };
        let position = self.ids.iter().position(|known| *known == id)?;
        u32::try_from(position).ok()
    }

    pub(super) fn brokers(&self) -> &[BrokerId] {
        &self.brokers
    }

    pub(super) fn bootstrap(&self) -> &[BrokerId] {
        &self.bootstrap
    }

    /// Requests a metadata update (`Metadata.requestUpdate`).
    pub(super) fn request_update(&mut self) {
        self.refresh.is_requested = true;
    }

    /// Counts a failed metadata request. Returns the number of consecutive failures (`Metadata.failedUpdate`).
    pub(super) fn note_failure(&mut self) -> u32 {
        self.failed += 1;
        self.equivalent_responses = 0;
        self.failed
    }

    /// Applies a metadata response. Returns the number of consecutive responses without a new partition or leader epoch
    /// (`Metadata.update`).
    ///
    /// A partition keeps its state if the response has an older leader epoch, because that broker's metadata is stale
    /// (KIP-320, `Metadata.updateLatestMetadata`).
    pub(super) fn update(&mut self, image: &MetadataImage, topic_name: &str, now: Micros) -> u32 {
        self.refresh.updated(now);
        self.failed = 0;
        // `update_topic` resets this if the response has anything new.
        self.equivalent_responses += 1;

        let live = image.brokers.iter().filter(|(_, state)| !state.fenced);
        self.brokers.clear();
        self.brokers.extend(live.map(|(broker, _)| *broker));

        let Some((topic, _)) = image.topic(topic_name) else {
            self.request_update();
            return self.equivalent_responses;
        };
        self.known_since_us.get_or_insert(now);
        let known_count = self.partitions();
        self.topic = Some(self.update_topic(image, self.topic, topic));
        // A producer in a consumer's process may write to more topics, such as retry topics.
        for other in 0..self.others.len() {
            let (ref name, known_id) = self.others[other];
            match image.topic(name) {
                Some((topic, _)) => {
                    let newest_id = self.update_topic(image, known_id, topic);
                    let (_, stored_id) = &mut self.others[other];
                    *stored_id = Some(newest_id);
                }
                None => self.request_update(),
            }
        }

        // `order` lists the partitions as the sender visits them, and `ranks` has the position of each in that list.
        // New partitions come last, so both grow by the same numbers.
        self.order.extend(known_count..self.partitions());
        self.ranks.extend(known_count..self.partitions());
        self.find_available();
        if !self.has_all_leaders() {
            self.request_update();
        }
        self.equivalent_responses
    }

    /// Updates the partitions of one topic, and returns its newest id.
    ///
    /// Batches are queued by the topic's name. So if it was deleted and created again, they go to the new topic, whose
    /// leader epochs start again.
    fn update_topic(&mut self, image: &MetadataImage, known: Option<TopicId>, reported: TopicId) -> TopicId {
        match known {
            // Topic ids only grow, so a lower one comes from a broker with stale metadata.
            Some(known) if known > reported => return known,
            Some(known) if known < reported => {
                for (id, leadership) in self.ids.iter_mut().zip(&mut self.partitions) {
                    let successor = PartitionId { topic: reported, ..*id };
                    if id.topic == known && image.partitions.contains_key(&successor) {
                        *id = successor;
                        leadership.epoch = 0;
                    }
                }
            }
            _ => {}
        }
        self.update_partitions(image, reported);
        reported
    }

    /// Stores the leader of each partition of `topic`, unless its epoch is older than the known one.
    fn update_partitions(&mut self, image: &MetadataImage, topic: TopicId) {
        for (id, state) in image.partitions_of(topic) {
            let reported = Leadership {
                leader: state.leader,
                epoch: state.leader_epoch,
            };

            // `ids` has the partitions of all topics, usually those of the main topic first and in order. So try the
            // partition's own index before searching.
            let index = usize::from(id.index);
            let index = if self.ids.get(index) == Some(&id) {
                Some(index)
            } else {
                self.ids.iter().position(|known| *known == id)
            };

            match index.map(|index| &mut self.partitions[index]) {
                Some(known) => {
                    // `equivalent_responses` counts the responses in a row that had nothing new.
                    if reported.epoch > known.epoch {
                        self.equivalent_responses = 0;
                    }
                    if reported.epoch >= known.epoch {
                        *known = reported;
                    }
                }
                None => {
                    self.partitions.push(reported);
                    self.ids.push(id);
                    self.equivalent_responses = 0;
                }
            }
        }
    }

    fn find_available(&mut self) {
        self.available.clear();
        let with_leader = |index: &u32| self.partitions[*index as usize].leader.is_some();
        self.available.extend(self.order.iter().copied().filter(with_leader));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::wire::{MetadataRecord, PartitionState};

    fn image(leaders: &[(Option<u8>, LeaderEpoch)]) -> MetadataImage {
        let mut image = MetadataImage::default();
        let topic = TopicId(0);
        let name: Arc<str> = "orders".into();
        image.apply(&MetadataRecord::Topic { topic, name });
        for (index, (leader, epoch)) in (0..).zip(leaders) {
            let replicas: Arc<[BrokerId]> = [BrokerId(1), BrokerId(2)].into();
            let mut state = PartitionState::new(replicas.clone(), replicas, leader.map(BrokerId));
            state.leader_epoch = *epoch;
            let partition = PartitionId { topic, index };
            image.apply(&MetadataRecord::Partition {
                partition,
                state,
                because: 0,
            });
        }
        image
    }

    #[test]
    fn an_older_leader_epoch_is_ignored() {
        let mut metadata = ProducerMetadata::new([BrokerId(1)].into(), 1_000);
        metadata.update(&image(&[(Some(1), 0), (Some(2), 3)]), "orders", 0);
        metadata.update(&image(&[(Some(2), 1), (Some(1), 2)]), "orders", 1);
        assert_eq!(
            (metadata.leader(0), metadata.leader(1)),
            (Some(BrokerId(2)), Some(BrokerId(2)))
        );
        assert_eq!((metadata.leader_epoch(0), metadata.leader_epoch(1)), (1, 3));
    }

    #[test]
    fn metadata_of_a_lagging_broker_does_not_remove_partitions() {
        let mut metadata = ProducerMetadata::new([BrokerId(1)].into(), 1_000);
        metadata.update(&image(&[(Some(1), 0), (Some(1), 0)]), "orders", 0);
        metadata.update(&image(&[(Some(1), 0)]), "orders", 1);
        assert_eq!(metadata.partitions(), 2);
    }

    #[test]
    fn metadata_is_requested_with_backoff_while_a_partition_has_no_leader() {
        let mut metadata = ProducerMetadata::new([BrokerId(1)].into(), 1_000);
        assert_eq!(metadata.update(&image(&[(Some(1), 0)]), "orders", 0), 0);
        assert_eq!(metadata.refresh.due(), Some(1_000));
        assert_eq!(metadata.update(&image(&[(None, 1)]), "orders", 5), 0, "that is news");
        assert_eq!(metadata.refresh.due(), Some(5));
        assert_eq!(metadata.update(&image(&[(None, 1)]), "orders", 6), 1);
        assert_eq!(metadata.update(&image(&[(None, 1)]), "orders", 7), 2);
        assert_eq!((metadata.leader(0), metadata.reachable().available), (None, &[][..]));
    }
}
