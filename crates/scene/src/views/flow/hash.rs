//! The steps by which a key is hashed to its partition, as a chain of boxes below the picture. The numbers come from
//! the engine's hash functions.

use super::model::{FlowBand, FlowHighlights, FlowSource};
use crate::computation;
use partitura_draw::Colour;
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::base::{KeyId, NodeId};
use partitura_engine::client::producer::key_hash::Algorithm;
use partitura_engine::client::producer::murmur2_steps::Murmur2Steps;
use partitura_engine::client::producer::partitioner_class::PartitionerClass;
use partitura_engine::observe::ClusterView;
use partitura_engine::sim::Focus;
use partitura_format::{grouped, shortened};
use partitura_run::projections::traffic::{NamedRecord, RouteKey};

/// The steps from one key to its partition.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct HashChain {
    /// The colour of the key.
    pub(super) colour: Colour,
    /// The steps, from the key to the partition.
    pub(super) boxes: Vec<HashBox>,
}

/// One step in the computation of a key's partition.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct HashBox {
    /// The operation, such as `mod 6`.
    pub(super) step: String,
    /// The result of the operation.
    pub(super) result: String,
    /// The hash as 32 bits, so that one sees how much a single letter changes.
    pub(super) bits: Option<u32>,
    /// Whether this is a step inside the hash function. Such steps are only shown after a click.
    pub(super) is_inner: bool,
}

impl HashChain {
    /// Returns the chain as a sentence, without the hash function's inner steps:
    /// `key: "anna", murmur2: 1 234, mod 6: P4.`
    pub(super) fn description(&self) -> String {
        let outer = self.boxes.iter().filter(|one| !one.is_inner);
        let steps: Vec<String> = outer.map(|one| format!("{}: {}", one.step, one.result)).collect();
        steps.join(", ") + "."
    }
}

impl HashBox {
    fn new(step: impl Into<String>, result: impl Into<String>) -> Self {
        Self {
            step: step.into(),
            result: result.into(),
            bits: None,
            is_inner: false,
        }
    }

    fn word(step: impl Into<String>, word: u32) -> Self {
        Self {
            bits: Some(word),
            is_inner: true,
            ..Self::new(step, format!("{word:08x}"))
        }
    }
}

const MAX_LETTERS: usize = 20;

/// Returns the distinct partitioners that the producers use.
pub(super) fn partitioners(world: Focus, view: &ClusterView) -> Vec<PartitionerClass> {
    let mut classes = Vec::new();
    for producer in &view.producers {
        if let NodeId::Producer(number) = producer.node
            && let class = world.partitioner_of(number)
            && !classes.contains(&class)
        {
            classes.push(class);
        }
    }
    classes
}

pub(super) fn is_keyless(world: Focus, sources: &[FlowSource]) -> bool {
    let bands = sources.iter().flat_map(|source| &source.bands);
    let (without, with): (Vec<_>, Vec<_>) = bands.partition(|band| band.id.key == RouteKey::None);
    let rate = |bands: &[&FlowBand]| bands.iter().map(|band| band.per_s).sum::<f64>();
    // The measured rates lag behind a change of the key rule.
    !without.is_empty() && (matches!(world.key_rule(), KeyRule::None) || rate(&without) >= rate(&with))
}

/// Returns the hash chains to draw: one, or two to compare two salted records or two partitioners.
pub(super) fn chains(
    world: Focus,
    view: &ClusterView,
    highlights: &FlowHighlights,
    sources: &[FlowSource],
    typed: Option<&str>,
) -> Vec<HashChain> {
    let palette = &highlights.palette;
    let typed = typed.filter(|key| !key.is_empty());
    let keys: Vec<(Option<KeyId>, &str)> = match typed {
        Some(key) => vec![(world.dictionary().find_key(key), key)],
        None if is_keyless(world, sources) => Vec::new(),
        None => {
            let keys = keys_to_explain(highlights, sources).into_iter();
            keys.map(|(subject, key)| (Some(subject), palette.text(key))).collect()
        }
    };

    // There is space for two chains: two keys, or one key under two partitioners.
    let ignores_keys = world.topic().producer.partitioner_ignore_keys;
    let mut classes = partitioners(world, view);
    classes.retain(|class| !(ignores_keys && class.is_built_in()));
    classes.truncate(if keys.len() == 1 { 2 } else { 1 });
    let is_alone = keys.len() * classes.len() == 1;

    let partitions = computation::known_partitions(view);
    let mut chains = Vec::new();
    for (subject, key) in keys {
        let colour = subject.map_or(Colour::NONE, |subject| highlights.palette.colour(subject));
        let name = subject.map(|subject| palette.text(subject)).filter(|name| *name != key);
        let all = classes
            .iter()
            .filter_map(|class| boxes(class, name, key, partitions.into(), is_alone));
        chains.extend(all.map(|boxes| HashChain { colour, boxes }));
    }

    if usize::from(partitions) < view.partitions.len() {
        for modulo in chains.iter_mut().filter_map(|chain| chain.boxes.last_mut()) {
            modulo.step += ", stale metadata";
        }
    }

    // Without a hash, show the rule that picks the partition instead.
    if chains.is_empty()
        && let [rule, result] = &computation::lines(world, view, None)[..]
    {
        let boxes = vec![
            HashBox::new("partitioner", rule),
            HashBox::new("partition", result.trim_start_matches("→ ")),
        ];
        chains.push(HashChain {
            colour: Colour::NONE,
            boxes,
        });
    }
    chains
}

/// Cuts a chain off after its key while a lesson question is open, because the partition may be the answer.
pub(super) fn conceal(chain: &mut HashChain) {
    chain.boxes.truncate(1);
    chain.boxes.push(HashBox::new("partition", "?"));
}

/// Returns the (subject, key) pairs whose hashing is shown: those of the named records, else the first highlighted key,
/// else the most frequent one.
fn keys_to_explain(highlights: &FlowHighlights, sources: &[FlowSource]) -> Vec<(KeyId, KeyId)> {
    /// How long each key of a subject with several keys is shown, in wall-clock time.
    const EACH_MS: f64 = 2_500.0;
    // Pairs a subject with the key that is hashed for it: itself, or a salted or compound form.
    let hashed_key = |subject, key| match key {
        RouteKey::Own => Some((subject, subject)),
        RouteKey::Part(key) => Some((subject, key)),
        RouteKey::Many | RouteKey::None => None,
    };
    // A record sent before the key rule changed has a key that no band carries any more.
    // It is left out once it has been processed.
    let is_current = |record: &&NamedRecord| {
        let mut bands = sources.iter().flat_map(|source| &source.bands);
        record.handled.is_none() || bands.any(|band| (band.id.source, band.id.key) == (Some(record.id.0), record.key))
    };
    let named = highlights.named.iter().filter(is_current);
    let mut named: Vec<(KeyId, KeyId)> = named.filter_map(|record| hashed_key(record.id.0, record.key)).collect();
    named.dedup();
    named.truncate(2);
    if !named.is_empty() {
        return named;
    }

    let keyed = sources.iter().filter(|source| source.subject.is_some());
    let highlighted = keyed
        .clone()
        .find(|source| source.subject == highlights.keys.first().copied());
    // Subject ids are ordered by frequency, most frequent first.
    let Some(source) = highlighted.or_else(|| keyed.min_by_key(|source| source.subject)) else {
        return Vec::new();
    };

    // A salted subject shows its salted keys in turn.
    let keys = source
        .bands
        .iter()
        .filter_map(|band| hashed_key(source.subject?, band.id.key));
    let mut keys: Vec<(KeyId, KeyId)> = keys.collect();
    if keys.iter().any(|(subject, key)| subject != key) {
        keys.retain(|(subject, key)| subject != key);
    }
    if source.bands.is_empty() {
        keys.extend(source.subject.map(|subject| (subject, subject)));
    }

    let turn = (highlights.age_ms(0) / EACH_MS) as usize;
    keys.get(turn % keys.len().max(1)).copied().into_iter().collect()
}

/// Returns the steps from `key` to its partition, or `None` if the partitioner does not hash keys or there are no
/// partitions.
fn boxes(
    class: &PartitionerClass,
    subject: Option<&str>,
    key: &str,
    partitions: u32,
    with_inner: bool,
) -> Option<Vec<HashBox>> {
    let rule = class.by_key().hash()?;
    let part = class.part_of(key).as_bytes();
    let partition = rule.partition(part, Some(partitions).filter(|count| *count > 0)?)?;
    let origin = subject.map_or_else(|| "key".to_owned(), |name| format!("key for {}", shortened(name, 10)));
    let mut boxes = vec![HashBox::new(origin, format!("\"{}\"", shortened(key, MAX_LETTERS)))];

    let hash = rule.algorithm.hash(part);
    if with_inner && rule.algorithm == Algorithm::Murmur2 {
        let steps = Murmur2Steps::new(part, partitions);
        boxes.push(HashBox::word("seed ^ length", steps.start));
        if let Some(last) = steps.words.last() {
            boxes.push(HashBox::word(format!("mix {} bytes", 4 * steps.words.len()), last.h));
        }
        if let Some(tail) = &steps.tail {
            boxes.push(HashBox::word(format!("mix the last {}", tail.bytes.len()), tail.h));
        }
        boxes.push(HashBox::word("final mix", hash));
    }

    boxes.push(match rule.algorithm {
        // The modulo is taken of the whole SHA-1 hash, whose 49 digits would not help the reader.
        Algorithm::Sha1 => HashBox::new(rule.algorithm.name(), "160 bits"),
        algorithm => HashBox {
            bits: Some(rule.sign.of(hash)),
            ..HashBox::new(
                format!("{}{}", algorithm.name(), if with_inner { ", positive" } else { "" }),
                grouped(rule.sign.of(hash).into()),
            )
        },
    });
    boxes.push(HashBox::new(format!("mod {partitions}"), format!("P{partition}")));
    Some(boxes)
}
