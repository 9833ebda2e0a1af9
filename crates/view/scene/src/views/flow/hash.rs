//! The calculation that gives a key its partition, in a line below the picture. The numbers come from the engine's hash
//! functions.

use super::layout::Layout;
use super::sources::{is_keyless, listed_keys, newest_key, partition_by, partitioners};
use super::{Flow, names};
use crate::computation;
use crate::drawing::{Click, Sheet};
use partitura_draw::{Colour, Ink, Label, PathData, Point, Rect, Shape};
use partitura_engine::base::KeyId;
use partitura_engine::client::producer::key_hash::Algorithm;
use partitura_engine::client::producer::partitioner_class::PartitionerClass;
use partitura_format::{counted, grouped, joined, shortened_among, time_up};
use partitura_lesson::{Detail, ViewId};
use partitura_run::derived::milestone::MilestoneStep;
use partitura_run::derived::projections::traffic::{NamedRecord, Routes};
use partitura_run::time::legs::{Leg, Stop};

const MIN_LETTERS: usize = 5;
const MAX_LETTERS: usize = 22;
/// The width of the arrow between two steps, and the padding of the key and the partition.
const ARROW_WIDTH: f64 = 13.0;
const PADDING: f64 = 5.0;

/// The steps from one key to its partition.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct HashChain {
    colour: Colour,
    key: String,
    /// The keys that a shortened `key` must not be taken for, in the same notation.
    alike: Vec<String>,
    /// The variants of each step between the key and the partition, the longest first.
    steps: Vec<Vec<String>>,
    partition: String,
}

impl HashChain {
    /// Returns the steps with their variant `level`, or with their shortest.
    fn texts(&self, level: usize) -> Vec<&str> {
        let steps = self
            .steps
            .iter()
            .map(|variants| &*variants[level.min(variants.len() - 1)]);
        [&*self.key]
            .into_iter()
            .chain(steps)
            .chain([&*self.partition])
            .collect()
    }

    /// Returns the chain as a sentence: `"anna", murmur2: 1 234, mod 6 = 4, P4.`
    pub(super) fn description(&self) -> String {
        self.texts(0).join(", ") + "."
    }
}

/// The height of the line of one chain.
pub(super) fn line_height(sheet: &Sheet) -> f64 {
    (sheet.font + 0.04 * sheet.size.1).min(2.4 * sheet.font).round()
}

/// Returns the lines that show the steps from a key to its partition (chains): usually one, or two to compare two
/// salted records or two partitioners. On the stage, the second adds up the counts of a split key.
pub(super) fn chains(sheet: &mut Sheet, flow: &Flow) -> Vec<HashChain> {
    let choices = sheet.request.choices;
    let is_wanted = flow.has_keys && sheet.style.details.has(Detail::Hash);
    if !is_wanted || sheet.style.is_side_by_side || choices.is_preview {
        return Vec::new();
    }

    let palette = &sheet.shown.palette;
    // A key that the user has typed need not be in the run, and then has no id.
    let keys: Vec<(Option<KeyId>, &str)> = match choices.key.as_deref().filter(|key| !key.is_empty()) {
        Some(key) => vec![(sheet.focus.dictionary().find_key(key), key)],
        None if is_keyless(sheet, flow) => Vec::new(),
        None => Vec::from_iter(
            keys_to_explain(sheet, flow)
                .into_iter()
                .map(|key| (Some(key), palette.text(key))),
        ),
    };

    // There is space for two chains: two keys, or one key under two partitioners.
    let ignores_keys = sheet.focus.topic().producer.partitioner_ignore_keys;
    let mut classes = partitioners(sheet, flow);
    // `partitioner.ignore.keys` makes the built-in partitioner skip the hash. Other partitioners do not support it.
    classes.retain(|class| !(ignores_keys && class.is_built_in()));
    classes.truncate(if keys.len() == 1 { 2 } else { 1 });
    let mut chains = Vec::new();
    for (id, key) in keys {
        let colour = id.map_or(Colour::NONE, |id| palette.colour(id));
        let shown = id.map_or(Revealed::Remainder, |id| revealed(sheet, id));
        for mut chain in classes.iter().filter_map(|class| chain(flow, class, key, colour)) {
            chain.alike = alike_keys(sheet, flow, key, id);
            if shown < Revealed::Remainder {
                chain.steps.truncate(usize::from(shown == Revealed::Hash));
                "?".clone_into(&mut chain.partition);
            }
            chains.push(chain);
        }
    }

    // Without a hash, show the rule that picks the partition instead. An empty chain keeps its line free.
    if chains.is_empty() {
        // The first line is the rule, such as `no key: round-robin`. The second is an arrow and the partition.
        let lines = computation::lines(sheet.focus, &flow.view, None);
        let line = |index: usize| {
            lines
                .get(index)
                .map_or("", |line| line.trim_start_matches("→ "))
                .to_owned()
        };
        chains.push(HashChain {
            colour: Colour::NONE,
            key: if sheet.is_narrow() {
                // A narrow picture has only the part before the colon.
                line(0).split(':').next().unwrap_or_default().to_owned()
            } else {
                line(0)
            },
            alike: Vec::new(),
            steps: Vec::new(),
            partition: line(1),
        });
    }
    chains.extend(partial_counts(sheet, flow));

    // The partition may be the answer to the open question.
    if sheet.style.hides_results {
        for chain in &mut chains {
            chain.steps = Vec::new();
            chain.partition = "?".to_owned();
        }
    }
    chains.dedup();
    chains
}

fn quoted(key: &str) -> String {
    format!("\"{key}\"")
}

/// Returns the keys that `key` must differ from when it is shortened: the others in the picture, and its other salts.
fn alike_keys(sheet: &Sheet, flow: &Flow, key: &str, id: Option<KeyId>) -> Vec<String> {
    if key.chars().count() <= MIN_LETTERS {
        return Vec::new();
    }
    let mut keys = Vec::from_iter(listed_keys(sheet, flow).into_iter().map(quoted));
    let rule = sheet.focus.key_rule();
    if let Some(id) = id.filter(|_| rule.keys_per_subject() <= Routes::PARTS) {
        let subject = sheet.shown.palette.text(sheet.focus.dictionary().plain(id));
        keys.extend(rule.salted_keys(subject).iter().map(|salted| quoted(salted)));
    }
    keys
}

/// Returns the line that adds up the partial counts of the stage's chosen key, if that is split.
fn partial_counts(sheet: &Sheet, flow: &Flow) -> Option<HashChain> {
    /// More numbers than these fit into no picture.
    const MAX_LISTED: u32 = 12;
    let subject = flow.chosen_key(sheet)?;
    let name = sheet.shown.palette.text(subject);
    if !sheet.focus.key_rule().of_subject(name).spreads() {
        return None;
    }
    let reads = sheet.focus.reads();
    let (total, parts) = reads.total_about(subject);
    let mut variants = Vec::new();
    if (1..=MAX_LISTED).contains(&parts) {
        let mut counts = Vec::from_iter(reads.partial_counts(subject).map(|part| part.count));
        let before_split = total - counts.iter().sum::<u64>();
        if before_split > 0 {
            counts.insert(0, before_split);
        }
        let sum = joined(counts.into_iter().map(grouped), " + ");
        variants = vec![format!("partial counts: {sum}"), sum];
    }
    variants.push(counted(parts.into(), "partial count"));
    Some(HashChain {
        colour: sheet.shown.palette.colour(subject),
        key: name.to_owned(),
        alike: Vec::from_iter(listed_keys(sheet, flow).into_iter().map(str::to_owned)),
        steps: vec![variants],
        partition: format!("total {}", grouped(total)),
    })
}

/// Returns the keys whose hashing is shown: those of the named records, else of the first highlighted subject, else of
/// the most frequent one.
fn keys_to_explain(sheet: &mut Sheet, flow: &Flow) -> Vec<KeyId> {
    /// How long each key of a subject with several keys is shown, in wall-clock time.
    const EACH_MS: f64 = 2_500.0;
    let now = sheet.now;
    let routes = || flow.traffic.routes.all(now);

    // A record sent before the key rule changed has a key that no ribbon carries any more. It is left out once it has
    // been processed.
    let is_current = |record: &&NamedRecord| {
        record.handled.is_none() || routes().any(|route| (route.subject, route.key) == (Some(record.id.0), record.key))
    };
    let named = names::named(sheet, flow).into_iter().filter(is_current);
    // `id.0` is the record's subject, and `hashed` returns the key that was hashed for it. At most two keys are shown.
    let mut keys: Vec<KeyId> = named.filter_map(|record| record.key.hashed(record.id.0)).collect();
    keys.dedup();
    keys.truncate(2);
    if !keys.is_empty() {
        return keys;
    }

    // A salted subject shows its salted keys in turn.
    let first = sheet.highlighted_keys.first().or(sheet.focus.known_keys().first());
    let Some(subject) = flow.chosen_key(sheet).or(first.copied()) else {
        return Vec::new();
    };
    let routes_of_subject = || routes().filter(|route| route.subject == Some(subject));
    let mut keys: Vec<KeyId> = routes_of_subject()
        .filter_map(|route| route.key.hashed(subject))
        .collect();
    // Once a subject has salted keys, its plain key is left out.
    if keys.iter().any(|key| *key != subject) {
        keys.retain(|key| *key != subject);
    }
    // The measured routes lag behind a new salt.
    let rule = sheet.focus.key_rule();
    if rule.keys_per_subject() <= Routes::PARTS {
        let salted = rule.salted_keys(sheet.shown.palette.text(subject));
        if !salted.is_empty() {
            keys = Vec::from_iter(salted.iter().filter_map(|key| sheet.focus.dictionary().find_key(key)));
        }
    }
    // A subject that has no traffic yet shows its plain key.
    if routes_of_subject().count() == 0 {
        keys.push(subject);
    }

    // The turns count from the start of the run.
    let turn = (sheet.age_ms(0) / EACH_MS) as usize;
    // A subject with very many keys has no route for each. The newest key of a turn then stays until the next.
    if keys.is_empty()
        && let Some(newest) = newest_key(flow)
    {
        // `first` remembers the value from the first frame of this turn.
        let index = sheet.state.first(("explained key", turn), newest.index() as f64);
        keys.extend(sheet.focus.dictionary().key_at(index as usize));
    }
    Vec::from_iter(keys.get(turn % keys.len().max(1)).copied())
}

/// Returns the hash of `key` as a text, or `None` if the partitioner does not hash keys.
pub(super) fn digits(class: &PartitionerClass, key: &str) -> Option<String> {
    let rule = class.by_key().hash()?;
    Some(match rule.algorithm {
        // The modulo is taken of the whole SHA-1 hash, whose 49 digits would not help the reader.
        Algorithm::Sha1 => "160 bits".to_owned(),
        algorithm => grouped(rule.sign.of(algorithm.hash(class.part_of(key).as_bytes())).into()),
    })
}

/// How much of a key's calculation the picture shows.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Revealed {
    Nothing,
    Hash,
    Remainder,
}

/// Returns how much is shown for `subject`. While one of its records is on its way into the hash, the results appear only
/// in its holds.
pub(super) fn revealed(sheet: &Sheet, subject: KeyId) -> Revealed {
    let is_coming = |leg: &&Leg| leg.stop == Stop::Hash && leg.record.0 == subject && sheet.now < leg.held_until_us();
    match sheet
        .run
        .legs()
        .iter()
        .find(is_coming)
        .map(|leg| leg.held_at(sheet.now))
    {
        Some(None) => Revealed::Nothing,
        Some(Some(MilestoneStep::Hashed)) => Revealed::Hash,
        _ => Revealed::Remainder,
    }
}

/// Returns the steps from `key` to its partition, or `None` if the partitioner does not hash keys.
fn chain(flow: &Flow, class: &PartitionerClass, key: &str, colour: Colour) -> Option<HashChain> {
    let partitions = flow.view.routing.partitions;
    let partition = partition_by(class, key, partitions)?;
    let rule = class.by_key().hash()?;
    let hash = digits(class, key)?;
    let named_hash = format!("{}: {hash}", rule.algorithm.name());
    let modulo = format!("mod {partitions}");
    // The producers hash modulo the partition count that they know, which can be out of date.
    let stale = match flow.view.routing.stale_for_us {
        Some(stale_for_us) => format!(", stale metadata for {}", time_up(stale_for_us)),
        None => String::new(),
    };
    Some(HashChain {
        colour,
        key: quoted(key),
        alike: Vec::new(),
        steps: vec![
            // Each step has its variants, the longest first. If the line is too long, all steps take their next
            // variant together. `named_hash` is repeated so that the algorithm's name is the last thing to go.
            vec![named_hash.clone(), named_hash.clone(), named_hash, hash],
            vec![
                format!("{modulo} = {partition}{stale}"),
                format!("{modulo} = {partition}"),
                modulo,
            ],
        ],
        partition: format!("P{partition}"),
    })
}

/// Draws the chains, which each show how a key leads to its partition, one below the other in a frame.
pub(super) fn draw(sheet: &mut Sheet, layout: &Layout, chains: &[HashChain]) {
    // A chain without a key only keeps its line free.
    let Some(first) = chains.first().filter(|chain| !chain.key.is_empty()) else {
        return;
    };

    let pitch = layout.hash.h / chains.len() as f64;
    let mut shapes = Vec::new();
    let mut right = layout.gate.right() + PADDING;
    for (index, chain) in (0..).zip(chains) {
        let line = Rect::new(
            layout.hash.x,
            layout.hash.y + pitch * f64::from(index),
            layout.hash.w,
            pitch,
        );
        right = right.max(draw_chain(sheet, chain, line.inset((0.1 * pitch).floor()), &mut shapes));
    }

    // A stem ties the calculation to the gate, which stands for the hash in the picture.
    let frame = Rect {
        w: (right + (0.1 * pitch).floor() - layout.hash.x).min(layout.hash.w),
        ..layout.hash
    };
    let x = layout.gate.centre().x;
    let stem = PathData::lines(&[(x, layout.gate.bottom() - 2.0), (x, frame.y)]);
    // The stem would cross the rows of the retry and dead-letter topics.
    if layout.side_rows.is_empty() {
        shapes.insert(0, Ink::Edge.stroke(1.5).path(stem));
    }
    shapes.insert(0, Ink::Panel.fill().edged(Ink::Edge, 1.0).rect(frame, 9.0));
    sheet.layer(Sheet::CALCULATION, shapes);

    let description = Vec::from_iter(chains.iter().map(HashChain::description)).join(" ");
    // Only a calculation links to the view *Keys*. A chain without steps shows a rule, or hides its result.
    let click = if first.steps.is_empty() {
        Click::NOTHING
    } else {
        Click::to(ViewId::Keys.into())
    };
    sheet.hotspot("flow-hash".to_owned(), frame, description, click);
}

/// Adds the shapes of a chain to `shapes`, and returns the x at which it ends.
fn draw_chain(sheet: &Sheet, chain: &HashChain, line: Rect, shapes: &mut Vec<Shape>) -> f64 {
    /// The most variants that a step has.
    const LEVELS: usize = 4;
    let y = line.centre().y;
    let alike = Vec::from_iter(chain.alike.iter().map(String::as_str));
    let key_within = |letters: usize| shortened_among(&chain.key, &alike, letters);
    // Returns the labels with each step's variant `level`, where 0 is the longest. The first and the last are bold.
    let labels_at = |level: usize| {
        let texts = chain.texts(level);
        let is_end = |index: usize| index == 0 || index + 1 == texts.len();
        let label = |(index, text): (usize, &&str)| sheet.text(0.0, y, Ink::Text, *text).strong_if(is_end(index));
        let mut labels = Vec::from_iter(texts.iter().enumerate().map(label));
        // A chain without steps has a rule in the place of its key.
        if !chain.steps.is_empty() || chain.key.starts_with('"') {
            labels[0].text = key_within(MAX_LETTERS);
        }
        labels
    };
    // The number of pixels by which the chain is too long. The key and the partition are padded on both sides.
    let overflow = |labels: &[Label]| {
        let texts: f64 = labels.iter().map(Label::width).sum();
        texts + 4.0 * PADDING + ARROW_WIDTH * (labels.len() - 1) as f64 - line.w
    };

    // If even the shortest variant is too long, the key is truncated, but never a number.
    let mut labels = (0..LEVELS)
        .map(labels_at)
        .find(|labels| overflow(labels) <= 0.0)
        .unwrap_or_else(|| labels_at(LEVELS));
    for letters in (MIN_LETTERS..labels[0].text.chars().count()).rev() {
        if overflow(&labels) > 0.0 {
            labels[0].text = key_within(letters);
        }
    }

    let mut x = line.x;
    for (index, mut label) in labels.into_iter().enumerate() {
        if index > 0 {
            let tip = [(-0.5, -1.0), (0.7, 0.0), (-0.5, 1.0)];
            let arrow = PathData::scaled_lines(Point::new(x + ARROW_WIDTH / 2.0, y), 0.3 * ARROW_WIDTH, &tip);
            shapes.push(Ink::Edge.fill().path(arrow));
            x += ARROW_WIDTH;
        }
        // The key and the partition, which are bold, stand on the colour of the key.
        let width = label.width() + if label.strong { 2.0 * PADDING } else { 0.0 };
        if label.strong {
            shapes.push(Ink::Key(chain.colour).fill().rect(Rect { x, w: width, ..line }, 6.0));
            label.ink = Ink::OnKey;
        }
        label.at.x = x + width / 2.0;
        shapes.push(Shape::Text(label.middle()));
        x += width;
    }
    x
}
