//! The keys on the left, and the bands that lead from them to the lanes.

use super::{FlowHighlights, FlowLane, ModelInputs};
use crate::computation::known_partitions;
use crate::real_clients::producer_names;
use crate::views::flow::columns::Columns;
use crate::views::flow::hash::partitioners;
use crate::views::flow::record::{BandId, FlowRecord, FlowRecordId, Station};
use crate::worst_first::sort_by_cached_key;
use partitura_draw::{Colour, KeyMark, RecordLook};
use partitura_engine::base::murmur2::murmur2;
use partitura_engine::base::{KeyId, ShortMap};
use partitura_engine::client::producer::partitioner_class::PartitionerClass;
use partitura_format::{counted, shortened};
use partitura_run::projections::traffic::{Route, RouteKey};
use std::collections::BTreeSet;
use tiny_sort::stable::sort_by_key;

/// The highest playback speed at which the eye can follow the sticky partitioner from lane to lane.
const MAX_STICKY_SPEED: f64 = 0.2;

const WIDTH_FOR_LONG_KEYS: f64 = 900.0;

/// The start of one or more bands: a key, or several keys that share a row.
#[derive(Debug, Clone, PartialEq)]
pub(in crate::views::flow) struct FlowSource {
    /// The key without its salt or second part; `None` for all keys without a row of their own.
    pub(in crate::views::flow) subject: Option<KeyId>,
    pub(in crate::views::flow) name: String,
    pub(in crate::views::flow) mark: KeyMark,
    pub(in crate::views::flow) is_quiet: bool,
    /// The source's bands, in the order of their lanes.
    pub(in crate::views::flow) bands: Vec<FlowBand>,
}

#[derive(Debug, Clone, PartialEq)]
pub(in crate::views::flow) struct FlowBand {
    pub(in crate::views::flow) id: BandId,
    /// The index of the band's lane in `FlowModel::lanes`.
    pub(in crate::views::flow) lane: usize,
    pub(in crate::views::flow) per_s: f64,
    /// Whether the band carries keyless records and no producer is currently sending to its lane.
    pub(in crate::views::flow) is_idle: bool,
    /// The key's suffix after the subject: a salt such as `#3`, or a second part such as `region-3`.
    pub(in crate::views::flow) suffix: Option<String>,
    /// The key's partition before the partition count changed, if it differs from the current one.
    pub(in crate::views::flow) moved_from: Option<u16>,
}

/// A key that a person has typed.
#[derive(Debug, Clone, PartialEq)]
pub(in crate::views::flow) struct TypedKey {
    pub(in crate::views::flow) text: String,
    /// The id of the record subject (an unsalted key) with this text, if the run has one.
    pub(in crate::views::flow) subject: Option<KeyId>,
    pub(in crate::views::flow) record: FlowRecord,
}

/// The typed key, once for each partition that a producer would choose for it.
pub(super) fn typed_keys(moment: &ModelInputs) -> Vec<TypedKey> {
    let Some(key) = moment.request.choices.key.as_deref().filter(|key| !key.is_empty()) else {
        return Vec::new();
    };
    let classes = partitioners(moment.world, moment.view);
    let partitions = classes
        .iter()
        .filter_map(|class| partition_by(class, key, known_partitions(moment.view)));

    let typed = |partition| TypedKey {
        text: key.to_owned(),
        subject: moment.world.dictionary().find_key(key),
        record: FlowRecord {
            offset: None,
            id: FlowRecordId::Typed(murmur2(key.as_bytes()), partition),
            mark: KeyMark {
                letters: shortened(
                    key,
                    if moment.request.size.0 < WIDTH_FOR_LONG_KEYS {
                        10
                    } else {
                        16
                    },
                ),
                colour: Colour::NONE,
            },
            is_quiet: false,
            look: RecordLook::Typed,
            title: None,
            timer: None,
            key: Some(RouteKey::Own),
            partition,
            station: Station::Lane,
            came_from: (Station::Source, 0.0),
            travels: true,
        },
    };
    partitions.collect::<BTreeSet<u16>>().into_iter().map(typed).collect()
}

/// Returns the partition that the first producer chooses for `key`, or `None` if its partitioner does not hash keys.
pub(super) fn partition_of(moment: &ModelInputs, key: &str, partitions: u16) -> Option<u16> {
    partition_by(partitioners(moment.world, moment.view).first()?, key, partitions)
}

pub(super) fn partition_by(class: &PartitionerClass, key: &str, partitions: u16) -> Option<u16> {
    if partitions == 0 {
        return None;
    }
    let hash = class.by_key().hash()?;
    u16::try_from(hash.partition(class.part_of(key).as_bytes(), partitions.into())?).ok()
}

/// The topic's initial partition count. In a lesson, this is the scenario's count, even if a change has restarted the
/// run.
pub(super) fn first_partitions(moment: &ModelInputs) -> u16 {
    match moment.run.scenario().setup.topics.get(moment.world.topic.0) {
        Some(topic) if moment.is_lesson() => topic.partitions,
        _ => moment.world.topic().partitions,
    }
}

pub(super) fn sources(
    moment: &ModelInputs,
    highlights: &FlowHighlights,
    lanes: &[FlowLane],
    columns: &Columns,
    has_keys: bool,
) -> Vec<FlowSource> {
    let routes: Vec<Route> = moment.traffic.routes.all(moment.now).collect();
    let (subjects, left_out) = match has_keys {
        true => subjects(moment, highlights, &routes, columns.max_keys),
        false => (Vec::new(), 0),
    };

    // Routes without a row or a lane of their own merge into one band.
    let lane_of = |partition| {
        let dedicated = lanes.iter().position(|lane| lane.partition == Some(partition));
        dedicated.or_else(|| lanes.iter().position(|lane| lane.partition.is_none()))
    };
    let mut rates: ShortMap<(Option<KeyId>, usize, RouteKey), f64> = ShortMap::new();
    for route in &routes {
        let Some(lane) = lane_of(route.partition) else { continue };
        let subject = route.subject.filter(|subject| subjects.contains(subject));
        let key = match route.key {
            RouteKey::None => RouteKey::None,
            _ if subject.is_none() => RouteKey::Many,
            key => key,
        };
        *rates.or_default((subject, lane, key)) += route.per_s;
    }

    let last = moment.view.producers.iter().filter_map(|producer| producer.last);
    let current_lanes: Vec<Option<usize>> = last.map(|last| lane_of(last.partition)).collect();
    let source = |subject: Option<KeyId>| {
        let subject_rates = rates.iter().filter(|((of, ..), _)| *of == subject);
        let band = |(&(_, lane, key), &per_s): (&(Option<KeyId>, usize, RouteKey), &f64)| {
            let is_one_key = matches!(key, RouteKey::Own | RouteKey::Part(_));
            let is_alone = is_one_key && subject_rates.clone().filter(|((.., other), _)| *other == key).count() == 1;
            let name = subject.map_or("", |subject| highlights.palette.text(subject));
            let text = match key {
                RouteKey::Part(key) => highlights.palette.text(key),
                _ => name,
            };
            FlowBand {
                id: BandId {
                    source: subject,
                    key,
                    lane: (!is_alone).then_some(lanes[lane].partition),
                },
                lane,
                per_s,
                is_idle: key == RouteKey::None
                    && highlights.speed <= MAX_STICKY_SPEED
                    && !current_lanes.contains(&Some(lane)),
                suffix: suffix(name, text),
                moved_from: match lanes[lane].partition {
                    Some(now) if is_alone => moved_from(moment, text, now),
                    _ => None,
                },
            }
        };

        FlowSource {
            subject,
            name: match subject {
                Some(subject) => highlights.palette.text(subject).to_owned(),
                None if !has_keys => producer_names(moment.world)
                    .unwrap_or_else(|| counted(moment.view.producers.len() as u64, "producer")),
                None if left_out == 0 => "other keys".to_owned(),
                None => format!("{left_out} more"),
            },
            mark: subject.map_or_else(KeyMark::blank, |subject| highlights.palette.mark(subject)),
            is_quiet: subject.is_none_or(|subject| highlights.is_quiet(subject)),
            bands: subject_rates.clone().map(band).collect(),
        }
    };

    let has_rest = !has_keys || left_out > 0 || rates.keys().any(|(subject, ..)| subject.is_none());
    let rows = subjects.iter().copied().map(Some).chain(has_rest.then_some(None));
    rows.map(source).collect()
}

/// Returns the part of `key` after `subject`: `#3` for `ad-1#3`, and `region-3` for `ad-1|region-3`. `None` if there is
/// no such part.
pub(super) fn suffix(subject: &str, key: &str) -> Option<String> {
    let rest = key.strip_prefix(subject).filter(|rest| !rest.is_empty())?;
    Some(rest.trim_start_matches('|').to_owned())
}

fn moved_from(moment: &ModelInputs, key: &str, now: u16) -> Option<u16> {
    let first = first_partitions(moment);
    let count = moment.view.partitions.len() as u16;
    if first == count || partition_of(moment, key, count) != Some(now) {
        return None;
    }
    partition_of(moment, key, first).filter(|before| *before != now)
}

/// Returns the subjects (unsalted keys) that get a row, from top to bottom, and the number left out.
fn subjects(
    moment: &ModelInputs,
    highlights: &FlowHighlights,
    routes: &[Route],
    max_rows: usize,
) -> (Vec<KeyId>, usize) {
    let workload = moment.world.keys();
    let has_slot = |subject: &KeyId| moment.traffic.routes.index_of(*subject).is_some();
    let mut subjects: Vec<KeyId> = workload.iter().copied().take_while(has_slot).collect();
    let unplaced = workload.len() - subjects.len();
    for subject in routes.iter().filter_map(|route| route.subject) {
        if !subjects.contains(&subject) && (unplaced == 0 || highlights.keys.contains(&subject)) {
            subjects.push(subject);
        }
    }

    let all = subjects.len() + unplaced;
    let is_new = |key: &str| subjects.iter().all(|subject| highlights.palette.text(*subject) != key);
    // A typed key that the workload does not have takes a row, too.
    let max_rows = max_rows - usize::from(moment.request.choices.key.as_deref().is_some_and(is_new));
    if all > max_rows {
        // The workload lists its most frequent subjects first.
        sort_by_key(&mut subjects, |subject| !highlights.keys.contains(subject));
        subjects.truncate(max_rows - 1);
    }

    // Sort by initial partition, so that few bands cross at first and a key that moves later stands out.
    let first = first_partitions(moment);
    sort_by_cached_key(&mut subjects, |subject| {
        (partition_of(moment, highlights.palette.text(*subject), first), *subject)
    });
    let left_out = all - subjects.len();
    (subjects, left_out)
}
