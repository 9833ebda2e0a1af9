//! Replica placement for new partitions (`StripedReplicaPlacer`).
//!
//! Racks are used round-robin, and each partition starts with the next rack. The brokers within a rack rotate in the
//! same way. A fenced broker never leads, and is used only if its rack has no other broker left. The spread over racks
//! has priority: a rack with one broker gets as many replicas as a rack with ten.

use std::cmp::Ordering;
use std::fmt;
use std::sync::Arc;
use tiny_sort::stable::{sort, sort_by, sort_by_key};

use super::java_random::JavaRandom;
use crate::server::coordinator::partition_for::java_hash;

/// A registered broker, as input of the placement.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UsableBroker {
    /// `node.id`.
    pub id: u32,
    /// `broker.rack`; brokers without one form a rack of their own.
    pub rack: Option<Arc<str>>,
    /// Whether the broker is fenced.
    pub fenced: bool,
}

/// Why replicas cannot be placed. Kafka has one error for all of them, see [`PlacementError::name`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PlacementError {
    /// A replication factor of 0.
    NotPositive,
    /// No broker is unfenced.
    AllBrokersFenced,
    /// More replicas than registered brokers, fenced ones included.
    TooFewBrokers {
        /// The requested replication factor.
        replication_factor: u32,
        /// Number of registered brokers.
        registered: usize,
    },
}

impl PlacementError {
    /// Kafka's name of the error.
    pub fn name(self) -> &'static str {
        "INVALID_REPLICATION_FACTOR"
    }
}

impl fmt::Display for PlacementError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NotPositive => f.write_str("a partition needs at least one replica"),
            Self::AllBrokersFenced => f.write_str("no broker is unfenced, so none can lead"),
            Self::TooFewBrokers {
                replication_factor,
                registered,
            } => {
                write!(
                    f,
                    "{replication_factor} replicas do not fit on {registered} registered broker(s)"
                )
            }
        }
    }
}

impl std::error::Error for PlacementError {}

/// Places new partitions. Returns the broker ids of each partition's replicas, the
/// preferred leader first (`StripedReplicaPlacer.place`).
///
/// # Errors
/// If the replication factor is 0 or larger than the number of brokers, or if all brokers are fenced. As in Kafka, the
/// random numbers for the starting points have been drawn by then.
pub fn place(
    random: &mut JavaRandom,
    partitions: u32,
    replication_factor: u32,
    brokers: &[UsableBroker],
) -> Result<Vec<Vec<u32>>, PlacementError> {
    place_with_rack_order(random, partitions, replication_factor, brokers, &rack_order(brokers))
}

/// Like [`place`], but the caller gives the order in which racks draw random numbers.
///
/// Racks missing in `rack_order` follow in order of appearance. Racks without a broker are ignored.
///
/// # Errors
/// As [`place`].
pub fn place_with_rack_order(
    random: &mut JavaRandom,
    partitions: u32,
    replication_factor: u32,
    brokers: &[UsableBroker],
    rack_order: &[Option<&str>],
) -> Result<Vec<Vec<u32>>, PlacementError> {
    // This draws random numbers even if a check below fails, so the order affects later placements.
    let mut racks = RackList::new(random, brokers, rack_order);
    if replication_factor == 0 {
        return Err(PlacementError::NotPositive);
    }
    if racks.unfenced_brokers == 0 {
        return Err(PlacementError::AllBrokersFenced);
    }
    if replication_factor as usize > brokers.len() {
        return Err(PlacementError::TooFewBrokers {
            replication_factor,
            registered: brokers.len(),
        });
    }
    Ok((0..partitions)
        .map(|_| racks.place(random, replication_factor as usize))
        .collect())
}

/// Returns the order in which racks draw random numbers in Kafka: the iteration order of a `java.util.HashMap` keyed by
/// rack name.
///
/// Racks are sorted by bucket, then by first appearance. (Java turns a bucket with more than eight racks into a tree,
/// which is not reproduced.)
pub fn rack_order(brokers: &[UsableBroker]) -> Vec<Option<&str>> {
    let mut racks = distinct_racks(&[], brokers);
    let mut buckets = 16;
    while racks.len() > buckets / 4 * 3 {
        buckets *= 2;
    }
    sort_by_key(&mut racks, |rack| {
        let hash = rack.map_or(0, java_hash).cast_unsigned();
        (hash ^ hash >> 16) as usize & (buckets - 1)
    });
    racks
}

fn distinct_racks<'a>(first: &[Option<&'a str>], brokers: &'a [UsableBroker]) -> Vec<Option<&'a str>> {
    let mut racks = Vec::new();
    for &rack in first {
        if !racks.contains(&rack) && brokers.iter().any(|broker| broker.rack.as_deref() == rack) {
            racks.push(rack);
        }
    }
    for broker in brokers {
        if !racks.contains(&broker.rack.as_deref()) {
            racks.push(broker.rack.as_deref());
        }
    }
    racks
}

/// Compares rack names as Java does: no rack comes first, then names by UTF-16 code units (`OptionalStringComparator`).
fn compare_names(a: Option<&str>, b: Option<&str>) -> Ordering {
    let units = |name: Option<&'_ str>| name.unwrap_or_default().encode_utf16().collect::<Vec<_>>();
    a.is_some().cmp(&b.is_some()).then_with(|| units(a).cmp(&units(b)))
}

/// A round-robin list of brokers. Each round (`epoch`) uses every broker once, and starts one broker further than the
/// last round.
#[derive(Default)]
struct BrokerList {
    brokers: Vec<u32>,
    handed_out: usize,
    start: usize,
    epoch: u32,
}

impl BrokerList {
    fn initialize(&mut self, random: &mut JavaRandom) {
        sort(&mut self.brokers);
        self.start = random_index(random, self.brokers.len());
    }

    fn next(&mut self, epoch: u32) -> Option<u32> {
        let len = self.brokers.len();
        if self.epoch != epoch && len > 0 {
            self.epoch = epoch;
            self.handed_out = 0;
            self.start = (self.start + 1) % len;
        }
        if self.handed_out >= len {
            return None;
        }
        let broker = self.brokers[(self.start + self.handed_out) % len];
        self.handed_out += 1;
        Some(broker)
    }
}

#[derive(Default)]
struct Rack {
    fenced: BrokerList,
    unfenced: BrokerList,
}

impl Rack {
    fn next(&mut self, epoch: u32) -> Option<u32> {
        self.unfenced.next(epoch).or_else(|| self.fenced.next(epoch))
    }
}

struct RackList {
    /// The racks, in the order in which they draw random numbers.
    racks: Vec<Rack>,
    /// Indexes into `racks` in round-robin order, which is by name until the first shuffle.
    turns: Vec<usize>,
    unfenced_brokers: usize,
    epoch: u32,
    /// Index in `turns` of the rack for the next leader.
    offset: usize,
}

impl RackList {
    /// Groups the brokers by rack, and draws where the rotation starts in each broker list and among the racks.
    fn new(random: &mut JavaRandom, brokers: &[UsableBroker], rack_order: &[Option<&str>]) -> Self {
        let names = distinct_racks(rack_order, brokers);
        let mut racks: Vec<Rack> = names.iter().map(|_| Rack::default()).collect();
        for broker in brokers {
            for (name, rack) in names.iter().zip(&mut racks) {
                if *name == broker.rack.as_deref() {
                    let list = if broker.fenced {
                        &mut rack.fenced
                    } else {
                        &mut rack.unfenced
                    };
                    list.brokers.push(broker.id);
                }
            }
        }
        for rack in &mut racks {
            rack.fenced.initialize(random);
            rack.unfenced.initialize(random);
        }
        // The racks draw in the order of `rack_order`, but take their turns in the order of their names.
        let mut turns: Vec<usize> = (0..names.len()).collect();
        sort_by(&mut turns, |&a, &b| compare_names(names[a], names[b]));
        let unfenced_brokers = brokers.iter().filter(|broker| !broker.fenced).count();
        let offset = random_index(random, turns.len());
        Self {
            racks,
            turns,
            unfenced_brokers,
            epoch: 0,
            offset,
        }
    }

    /// Places the replicas of one partition. Needs an unfenced broker, and at least as many brokers as replicas.
    ///
    /// `epoch` counts the partitions since the last shuffle. In each epoch, a broker list hands out each of its brokers
    /// once, starting one broker further on. `offset` is the turn of the rack that should have the leader.
    ///
    /// The loops always end: a broker list returns `None` only after it was used up in this epoch, or was last used in
    /// an earlier epoch 0. The lists had enough brokers for the previous partition and start again for this one.
    fn place(&mut self, random: &mut JavaRandom, replication_factor: usize) -> Vec<u32> {
        // After as many partitions as there are unfenced brokers, the pattern would repeat, so the lists are shuffled.
        // A single broker has only one order.
        if self.epoch as usize == self.unfenced_brokers && self.unfenced_brokers > 1 {
            self.shuffle(random);
            self.epoch = 0;
        }
        if self.offset == self.turns.len() {
            self.offset = 0;
        }
        let mut replicas = Vec::with_capacity(replication_factor);

        // The leader is the next unfenced broker of the first rack that has one, starting at `offset`. A rack is named
        // by its index in `turns`, the round-robin order.
        let mut leader_rack = self.offset;
        loop {
            if let Some(broker) = self.racks[self.turns[leader_rack]].unfenced.next(self.epoch) {
                replicas.push(broker);
                break;
            }
            leader_rack = (leader_rack + 1) % self.turns.len();
        }

        // The racks supply the followers in turn, starting at `offset` again. The leader's rack has supplied a replica
        // already, so it is skipped once.
        let mut rack = self.offset;
        let mut has_skipped_leader_rack = false;
        while replicas.len() < replication_factor {
            if rack == leader_rack && !has_skipped_leader_rack {
                has_skipped_leader_rack = true;
            } else {
                replicas.extend(self.racks[self.turns[rack]].next(self.epoch));
            }
            rack = (rack + 1) % self.turns.len();
        }

        self.epoch += 1;
        self.offset += 1;
        replicas
    }

    fn shuffle(&mut self, random: &mut JavaRandom) {
        random.shuffle(&mut self.turns);
        for rack in &mut self.racks {
            random.shuffle(&mut rack.fenced.brokers);
            random.shuffle(&mut rack.unfenced.brokers);
        }
    }
}

fn random_index(random: &mut JavaRandom, len: usize) -> usize {
    random.next_int_bound(i32::try_from(len).unwrap_or(i32::MAX)) as usize
}

#[cfg(test)]
mod tests {
    use super::*;

    fn broker(id: u32, rack: Option<&str>, fenced: bool) -> UsableBroker {
        UsableBroker {
            id,
            rack: rack.map(Arc::from),
            fenced,
        }
    }

    #[test]
    fn a_fenced_broker_never_leads_but_may_follow() {
        let brokers = [broker(1, None, true), broker(2, None, false), broker(3, None, false)];
        for replicas in place(&mut JavaRandom::new(7), 20, 3, &brokers).unwrap() {
            assert_ne!(replicas[0], 1);
            assert_eq!(replicas[2], 1, "the fenced one comes last");
        }
    }

    #[test]
    fn two_replicas_on_two_racks_are_never_on_one() {
        let brokers: Vec<_> = (0..6)
            .map(|id| broker(id, Some(if id < 3 { "a" } else { "b" }), false))
            .collect();
        for replicas in place(&mut JavaRandom::new(3), 30, 2, &brokers).unwrap() {
            assert_ne!(replicas[0] < 3, replicas[1] < 3);
        }
    }

    #[test]
    fn impossible_placements_are_refused() {
        let alive = [broker(1, None, false)];
        let mut random = JavaRandom::new(1);
        let mut error = |rf, brokers: &[UsableBroker]| place(&mut random, 1, rf, brokers).unwrap_err();
        assert_eq!(error(0, &alive), PlacementError::NotPositive);
        assert_eq!(
            error(2, &alive),
            PlacementError::TooFewBrokers {
                replication_factor: 2,
                registered: 1
            }
        );
        assert_eq!(error(1, &[broker(1, None, true)]), PlacementError::AllBrokersFenced);
        assert_eq!(error(1, &[]), PlacementError::AllBrokersFenced);
        assert_eq!(place(&mut random, 0, 1, &alive), Ok(Vec::new()));
    }
}
