//! Infers which client's partitioner assigned the records of a file to their partitions.

use crate::distinct::distinct;
use crate::key_partitions::{KeyPartitions, MAX_PARTITIONS};
use crate::keys::{KeyIndex, Keys};
use partitura_engine::client::producer::key_hash::ClientHash;
use std::borrow::Cow;
use tiny_sort::stable::sort_by_key;

/// The partitioner and partition count inferred from the keys and partitions in a file.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct InferredPartitioning {
    /// The number of partitions that the topic seems to have.
    pub partitions: u32,
    /// The number of keys that were compared.
    pub keys: usize,
    /// The inferred partitioner, or the reason why it is unknown.
    pub by: PlacedBy,
}

/// The partitioner that explains the partitions of a file's keys, or the reason why none was identified.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum PlacedBy {
    /// One client with this partitioner. The number counts the keys that do not match it.
    Client(ClientHash, usize),
    /// Two clients with different partitioners.
    TwoClients(ClientHash, ClientHash),
    /// One client with this partitioner, before and after partitions were added. The number is the old partition count.
    BeforeAndAfter(ClientHash, u32),
    /// There are too few keys to decide: all these partitioners, and perhaps others, give the same partitions.
    TooFew(Vec<ClientHash>),
    /// All keys are in partition 0, and no partitioner explains that with more than one partition.
    OnlyPartitionZero,
    /// No record has a key.
    NoKeys,
    /// No known partitioner matches.
    Unknown,
}

impl PlacedBy {
    /// Whether known hashes lead from the keys to their partitions.
    pub(crate) fn explains_keys(&self) -> bool {
        matches!(self, Self::Client(..) | Self::TwoClients(..) | Self::BeforeAndAfter(..))
    }
}

impl InferredPartitioning {
    /// The partitioner, if exactly one was identified.
    #[must_use]
    pub fn client(&self) -> Option<ClientHash> {
        match self.by {
            PlacedBy::Client(client, _) | PlacedBy::BeforeAndAfter(client, _) => Some(client),
            _ => None,
        }
    }

    /// Explains the result in a sentence.
    #[must_use]
    pub fn sentence(&self) -> String {
        let partitions = self.partitions;
        let who = |client: ClientHash| match client.default_of() {
            "" => client.name().to_owned(),
            clients => format!("{}, the default of {clients}", client.name()),
        };
        match &self.by {
            PlacedBy::Client(client, 0) => format!("With {partitions} partitions, the file matches {}.", who(*client)),
            PlacedBy::Client(client, others) => format!(
                "With {partitions} partitions, the file matches {}, except for {others} of {} keys. Something else \
                 writes these, too.",
                who(*client),
                self.keys
            ),
            PlacedBy::TwoClients(one, other) => format!(
                "Two kinds of clients write here, and disagree about keys: {}; and {}.",
                who(*one),
                who(*other)
            ),
            PlacedBy::BeforeAndAfter(client, before) => format!(
                "The file matches {}, first with {before} and then with {partitions} partitions: some were added.",
                who(*client)
            ),
            PlacedBy::TooFew(_) => "There are too few keys to tell which client wrote them.".to_owned(),
            PlacedBy::OnlyPartitionZero if partitions == 1 => {
                "If the topic has more partitions, and all were read, then the producer ignores the key.".to_owned()
            }
            PlacedBy::OnlyPartitionZero => format!(
                "With {partitions} partitions, no hash puts all these keys there. The producer ignores the key, or \
                 names the partition itself."
            ),
            PlacedBy::NoKeys => "No record has a key, so no hash chose these partitions.".to_owned(),
            PlacedBy::Unknown => "No known client puts these keys into these partitions. The producer may have a \
                                  partitioner of its own or name the partition itself, partitions may have been \
                                  added, or the keys may not be text."
                .to_owned(),
        }
    }
}

/// The largest number of keys to compare.
const MAX_COMPARED: usize = 300;

/// The largest partition count that is tried without a sign of it in the file.
pub(crate) const MAX_GUESSED_PARTITIONS: u32 = 128;

/// Common numbers of partitions.
const USUAL: [u32; 20] = [
    3, 4, 6, 8, 9, 10, 12, 15, 16, 18, 20, 24, 30, 32, 36, 48, 50, 60, 64, 100,
];

/// The bytes of a key, and the partitions in which it was seen.
type Seen<'a> = (Cow<'a, [u8]>, Vec<u32>);

/// Infers the partitioner that matches the partitions of the keys; `None` if the file has no partitions. `asked` is the
/// partition count that the user entered. It is ignored if the file has a higher partition.
#[must_use]
pub fn placed(keys: &Keys, key_partitions: &KeyPartitions, asked: Option<u32>) -> Option<InferredPartitioning> {
    let highest = key_partitions.highest()?;
    let seen = |key: KeyIndex| -> Seen<'_> { (keys.bytes(key), key_partitions.of(key).collect()) };
    let seen: Vec<Seen<'_>> = keys
        .sample(MAX_COMPARED)
        .map(seen)
        .filter(|(_, partitions)| !partitions.is_empty())
        .collect();

    let candidates = candidate_partition_counts(highest, asked);
    let (inferred_count, inferred_by) = infer_partitioner(&seen, &candidates);
    let is_confirmed = asked == Some(inferred_count) && matches!(inferred_by, PlacedBy::Client(..));
    // Unless the user's count is confirmed, the file may hold only the first few partitions of a larger topic.
    let best = if is_confirmed {
        (inferred_count, inferred_by)
    } else {
        with_more_partitions(&seen, (inferred_count, inferred_by))
    };

    // `candidates[0]` is the likeliest count: the user's, or else the smallest that the file allows.
    let (partitions, by) = match best {
        _ if seen.is_empty() => (candidates[0], PlacedBy::NoKeys),
        // With one partition every partitioner matches, which says nothing about the producer. If the real count is
        // unknown, it may be as low as 2, and a few keys can all be in partition 0 by chance.
        (1, _) if candidates[0] > 1 || is_significant(2, seen.len(), 1) => (candidates[0], PlacedBy::OnlyPartitionZero),
        found => found,
    };
    Some(InferredPartitioning {
        partitions,
        keys: seen.len(),
        by,
    })
}

/// Returns whether some client's partitioner maps each key to the partition it is paired with, and the match is
/// unlikely to be chance, even if the caller makes `attempts` such tests.
pub(crate) fn is_placed(pairs: &[(&[u8], u32)], attempts: usize) -> bool {
    let mut pairs = distinct(pairs.iter().copied());
    pairs.truncate(MAX_COMPARED);
    let Some(highest) = pairs
        .iter()
        .map(|(_, partition)| *partition)
        .max()
        .filter(|highest| *highest < MAX_PARTITIONS)
    else {
        return false;
    };
    let clients = clients();
    (1..)
        .zip(candidate_partition_counts(highest, None))
        .any(|(tried, partition_count)| {
            let matches_all = |client: &ClientHash| {
                pairs
                    .iter()
                    .all(|(key, seen)| client.partition(key, partition_count) == Some(*seen))
            };
            // A rare client needs more evidence than a common one, so it counts as more attempts. `clients` has the
            // common ones first. Each partition count that was `tried` is a further attempt, too.
            let rank = clients.iter().position(matches_all).map(|index| index + 1);
            rank.is_some_and(|rank| is_significant(partition_count, pairs.len(), tried * rank * rank * attempts))
        })
}

/// Returns the candidates for the topic's partition count, the most likely first.
fn candidate_partition_counts(highest: u32, asked: Option<u32>) -> Vec<u32> {
    let min_partitions = highest.saturating_add(1);
    let first = asked.filter(|asked| *asked >= min_partitions);
    let usual = USUAL.into_iter().filter(|usual| *usual > min_partitions);
    let mut numbers: Vec<u32> = first.into_iter().chain([min_partitions]).chain(usual).collect();
    numbers.dedup();
    numbers
}

/// Returns all partitioners, starting with those that are the default of some client.
fn clients() -> Vec<ClientHash> {
    let mut clients = ClientHash::ALL.to_vec();
    sort_by_key(&mut clients, |client| client.default_of().is_empty());
    clients
}

/// Returns the partition count among `candidates` and the partitioner that explain the most keys. `seen` has each key
/// with the partitions in which it was found. The more counts are `tried`, the more keys must match to rule out chance.
fn infer_partitioner(seen: &[Seen<'_>], candidates: &[u32]) -> (u32, PlacedBy) {
    let clients = clients();
    // If several partitioners match the same number of keys, the first one wins.
    let mut best = None;
    let mut best_fits = 0;
    let mut tried = 0;
    for partition_count in candidates {
        tried += 1;
        for client in &clients {
            let fits = seen
                .iter()
                .filter(|key| matches_key(key, *client, *partition_count))
                .count();
            if fits > best_fits {
                best = Some((*partition_count, *client));
                best_fits = fits;
            }
        }
        if best_fits == seen.len() {
            break;
        }
    }

    let likeliest = candidates.first().copied().unwrap_or(1);
    let Some((partition_count, client)) = best else {
        return (likeliest, PlacedBy::Unknown);
    };
    let mismatches = seen.len() - best_fits;
    let by_client = PlacedBy::Client(client, mismatches);
    match mismatches {
        0 if is_significant(partition_count, seen.len(), tried) => (partition_count, by_client),
        0 => {
            let could_be = clients
                .into_iter()
                .filter(|client| seen.iter().all(|key| matches_key(key, *client, partition_count)));
            (partition_count, PlacedBy::TooFew(could_be.collect()))
        }
        // Up to a tenth of the keys may come from another producer, if the evidence is ten times as strong.
        _ if mismatches * 10 <= seen.len() && is_significant(partition_count, best_fits, 10 * tried) => {
            (partition_count, by_client)
        }
        // No single partitioner explains the keys, so try pairs of them, on at most 100 keys.
        _ => two_rules(&seen[..seen.len().min(100)], candidates, &clients).unwrap_or((likeliest, PlacedBy::Unknown)),
    }
}

/// Prefers a higher partition count if all keys match it, too, and chance cannot explain that. Keys from the first 2 of
/// 12 partitions also match 2 partitions, but few keys of a topic with 2 partitions match 12.
fn with_more_partitions(seen: &[Seen<'_>], (mut partitions, mut by): (u32, PlacedBy)) -> (u32, PlacedBy) {
    let clients = clients();
    for more in partitions + 1..=MAX_GUESSED_PARTITIONS {
        // A key matches by chance in one of this many cases. That is more likely if it already matches `partitions`.
        let odds = match by {
            PlacedBy::Client(..) | PlacedBy::TooFew(_) => more / partitions,
            _ => more,
        };
        let matches_all = |client: &&ClientHash| seen.iter().all(|key| matches_key(key, **client, more));
        if is_significant(odds, seen.len(), MAX_GUESSED_PARTITIONS as usize)
            && let Some(client) = clients.iter().find(matches_all)
        {
            partitions = more;
            // All keys match, so there are 0 mismatches.
            by = PlacedBy::Client(*client, 0);
        }
    }
    (partitions, by)
}

/// Returns whether a key was seen only where `client` puts it, given `n` partitions.
fn matches_key((key, partitions): &Seen<'_>, client: ClientHash, n: u32) -> bool {
    // With a random partition, any partition fits.
    client
        .partition(key, n)
        .is_none_or(|partition| *partitions == [partition])
}

/// Returns whether `keys` matching keys are too many to be chance (1 in 100 at most), given `n` partitions and `tried`
/// attempts.
fn is_significant(n: u32, keys: usize, tried: usize) -> bool {
    let ways = u64::from(n).saturating_pow(keys.try_into().unwrap_or(u32::MAX));
    ways / 100 >= tried as u64
}

/// Finds two mappings that together explain all partitions of all keys: two clients, or one client before and after
/// partitions were added.
fn two_rules(seen: &[Seen<'_>], candidates: &[u32], clients: &[ClientHash]) -> Option<(u32, PlacedBy)> {
    let partitions_by = |client: ClientHash, partition_count: u32| -> Vec<Option<u32>> {
        seen.iter()
            .map(|(key, _)| client.partition(key, partition_count))
            .collect()
    };
    let explain_together = |one: &[Option<u32>], other: &[Option<u32>]| {
        let mut only_by_one = 0;
        let mut only_by_other = 0;
        for ((one, other), (_, partitions)) in one.iter().zip(other).zip(seen) {
            if partitions
                .iter()
                .any(|partition| ![*one, *other].contains(&Some(*partition)))
            {
                return false;
            }
            only_by_one += usize::from(one != other && partitions.iter().any(|partition| Some(*partition) == *one));
            only_by_other += usize::from(one != other && partitions.iter().any(|partition| Some(*partition) == *other));
        }
        // Each mapping must explain at least one key, and a twentieth of all, that the other does not. Otherwise a few
        // keys could match by chance.
        only_by_one.min(only_by_other) * 20 >= seen.len().max(20)
    };

    // Try the three likeliest counts. With two mappings, a key matches by chance as often as with half the partitions.
    // There must be enough keys to rule out chance even in 1000 attempts, because many pairs are tried.
    for partition_count in candidates
        .iter()
        .take(3)
        .filter(|partition_count| is_significant(**partition_count / 2, seen.len(), 1000))
    {
        let by_client: Vec<_> = clients
            .iter()
            .map(|client| (*client, partitions_by(*client, *partition_count)))
            .collect();
        for (index, (one, of_one)) in by_client.iter().enumerate() {
            if let Some((other, _)) = by_client[index + 1..]
                .iter()
                .find(|(_, of_other)| explain_together(of_one, of_other))
            {
                return Some((*partition_count, PlacedBy::TwoClients(*one, *other)));
            }
            // The topic may have had any smaller, common number of partitions before.
            let mut before = [1, 2]
                .into_iter()
                .chain(USUAL)
                .filter(|before| before < partition_count);
            if let Some(before) = before.find(|before| explain_together(&partitions_by(*one, *before), of_one)) {
                return Some((*partition_count, PlacedBy::BeforeAndAfter(*one, before)));
            }
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::keys::ONE;

    /// Places keys with `place`, and finds the rule again.
    fn of(count: usize, asked: Option<u32>, place: impl Fn(usize, &[u8]) -> Vec<Option<u32>>) -> InferredPartitioning {
        let names: Vec<String> = (0..count).map(|i| format!("cart-{i}")).collect();
        let keys = Keys::weighted(names.iter().map(|name| (name.as_str(), ONE)));
        let mut partitions = KeyPartitions::default();
        for key in keys.ids() {
            for partition in place(key as usize, &keys.bytes(key)).into_iter().flatten() {
                partitions.count_row(Some(key), partition, 1);
            }
        }
        placed(&keys, &partitions, asked).unwrap()
    }

    #[test]
    fn the_rule_is_found_and_defaults_are_preferred() {
        for (client, n, told) in [
            (ClientHash::Java, 6, ClientHash::Java),
            (ClientHash::Murmur2, 12, ClientHash::Java),
            (ClientHash::ConsistentRandom, 6, ClientHash::ConsistentRandom),
            (ClientHash::Fnv1a, 8, ClientHash::Sarama),
            (ClientHash::SaramaReference, 12, ClientHash::SaramaReference),
        ] {
            let placed = of(40, None, |_, key| vec![client.partition(key, n)]);
            assert_eq!((placed.partitions, placed.client()), (n, Some(told)), "{client:?}");
            assert!(placed.sentence().contains(told.name()), "{}", placed.sentence());
        }
    }

    #[test]
    fn the_entered_number_of_partitions_is_used_if_the_file_has_no_higher_one() {
        let java = |_, key: &[u8]| vec![ClientHash::Java.partition(key, 12)];
        assert_eq!(of(40, Some(6), java).partitions, 12);
        // With few keys, the highest partition may have no record.
        let few = of(5, Some(12), java);
        assert_eq!((few.partitions, few.client()), (12, Some(ClientHash::Java)));
    }

    #[test]
    fn two_keys_are_too_few_to_say_anything() {
        let placed = of(2, None, |_, key| vec![ClientHash::Java.partition(key, 6)]);
        assert!(
            matches!(&placed.by, PlacedBy::TooFew(could_be) if could_be.contains(&ClientHash::Java)),
            "{placed:?}"
        );
    }

    #[test]
    fn a_few_keys_may_be_in_partition_zero_by_chance() {
        let by = |keys| of(keys, None, |_, _| vec![Some(0)]).by;
        assert!(matches!(by(1), PlacedBy::TooFew(_)));
        assert_eq!(by(20), PlacedBy::OnlyPartitionZero);
    }

    #[test]
    fn keys_in_other_partitions_are_counted() {
        let placed = of(100, None, |i, key| {
            vec![if i % 20 == 0 {
                Some(0)
            } else {
                ClientHash::Java.partition(key, 6)
            }]
        });
        assert!(
            matches!(placed.by, PlacedBy::Client(ClientHash::Java, 1..=5)),
            "{placed:?}"
        );
    }

    #[test]
    fn two_clients_differ_from_added_partitions() {
        let two = of(60, None, |i, key| {
            let client = if i % 2 == 0 {
                ClientHash::Java
            } else {
                ClientHash::ConsistentRandom
            };
            vec![client.partition(key, 12), ClientHash::Java.partition(key, 12)]
        });
        assert_eq!(
            two.by,
            PlacedBy::TwoClients(ClientHash::Java, ClientHash::ConsistentRandom)
        );
        let grown = of(60, None, |_, key| {
            vec![ClientHash::Java.partition(key, 8), ClientHash::Java.partition(key, 12)]
        });
        assert_eq!(grown.by, PlacedBy::BeforeAndAfter(ClientHash::Java, 8));
    }

    #[test]
    fn a_custom_partitioner_is_unknown() {
        let placed = of(60, None, |i, _| vec![Some(i as u32 % 6)]);
        assert_eq!((placed.by.clone(), placed.client()), (PlacedBy::Unknown, None));
        assert!(placed.sentence().contains("partitioner of its own"));
        assert_eq!(
            super::placed(&Keys::default(), &KeyPartitions::default(), Some(6)),
            None
        );
    }
}
