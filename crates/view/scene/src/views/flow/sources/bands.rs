//! Which key sends how many records to which row.

use super::{first_partitions, partition_by, partition_of, partitioners};
use crate::drawing::Sheet;
use crate::real_clients::producer_names;
use crate::views::flow::Flow;
use crate::views::flow::layout::Layout;
use partitura_engine::base::{KeyId, ShortMap};
use partitura_format::counted;
use partitura_lesson::Target;
use partitura_run::derived::projections::traffic::{Route, RouteKey, Routes};
use tiny_sort::stable::sort_by_key;

/// The highest playback speed at which the eye can follow the sticky partitioner from row to row.
const MAX_STICKY_SPEED: f64 = 0.2;
/// The least distance between two keys, in multiples of the font size.
const MIN_PITCH_EMS: f64 = 1.8;
/// The most keys that get a row.
pub(super) const MAX_KEYS: usize = 12;

/// The start of one or more ribbons: a key, a producer, or several keys that share a row.
pub(super) struct Source {
    /// The key without its salt or second part; `None` for all keys without a row of their own.
    pub(super) subject: Option<KeyId>,
    pub(super) name: String,
    /// Whether this is one of two producers that write the same key, and are drawn instead of it.
    pub(super) is_producer: bool,
    /// The source's bands, in the order of their keys, so that the hash visibly scatters the salts.
    pub(super) bands: Vec<Band>,
}

impl Source {
    /// The keys of the bands, each once. Each has its own line through the hash.
    pub(super) fn keys(&self) -> Vec<RouteKey> {
        let mut keys = Vec::from_iter(self.bands.iter().map(|band| band.key));
        keys.dedup();
        keys
    }
}

/// The records of a source that have one key, and go to one row.
pub(super) struct Band {
    pub(super) key: RouteKey,
    /// The index of the row in the layout. The overview comes after the others.
    pub(super) row: usize,
    pub(super) per_s: f64,
    /// Whether the records have no key, and no producer is currently sending to the row.
    pub(super) is_idle: bool,
    /// The key's partition before the partition count changed, if it differs from the current one.
    pub(super) moved_from: Option<u16>,
}

/// Returns the sources of the ribbons from top to bottom: one for each subject that gets a row, and one for the rest.
/// Without keys, the producers are the only one. A source has a band for each key and row that its records go to.
pub(super) fn sources(sheet: &Sheet, flow: &Flow, layout: &Layout) -> Vec<Source> {
    let mut routes: Vec<Route> = flow.traffic.routes.all(sheet.now).collect();
    add_coming_routes(sheet, flow, &mut routes);
    let (subjects, left_out) = if flow.has_keys {
        subjects(sheet, flow, &routes, layout)
    } else {
        (Vec::new(), 0)
    };
    for subject in &subjects {
        salt(sheet, flow, *subject, &mut routes);
    }

    // Routes without a source or a row of their own merge into one band.
    let row_of = |partition| {
        let own_row = layout.rows.iter().position(|(index, _)| *index == partition);
        let overview_row = layout.rows.len();
        own_row.unwrap_or(overview_row)
    };
    // The records per second of each band, by subject, row and key. `None` stands for all subjects without a row.
    let mut rates: ShortMap<(Option<KeyId>, usize, RouteKey), f64> = ShortMap::new();
    let row_count = layout.rows.len() + usize::from(layout.overview.is_some());
    let merged_key = if super::is_keyless(sheet, flow) {
        RouteKey::None
    } else {
        RouteKey::Many
    };
    if !flow.has_keys {
        // The producers' card has a ribbon to each row, even to one that gets nothing.
        for row in 0..row_count {
            rates.or_default((None, row, merged_key));
        }
    }
    for route in routes.iter().filter(|route| row_of(route.partition) < row_count) {
        let subject = route.subject.filter(|subject| subjects.contains(subject));
        let key = if subject.is_some() { route.key } else { merged_key };
        *rates.or_default((subject, row_of(route.partition), key)) += route.per_s;
    }

    // Records without a key stick to one partition at a time. At a slow speed, the bands to the others are shown idle.
    let last_records = flow.view.producers.iter().filter_map(|producer| producer.last);
    let current_rows: Vec<usize> = last_records.map(|last| row_of(last.partition)).collect();
    let band = |(&(subject, row, key), &per_s): (&(Option<KeyId>, usize, RouteKey), &f64)| {
        let partition = layout.rows.get(row).map(|(index, _)| *index);
        let hashed = subject.and_then(|subject| key.hashed(subject)).zip(partition);
        Band {
            key,
            row,
            per_s,
            is_idle: key == RouteKey::None && sheet.speed <= MAX_STICKY_SPEED && !current_rows.contains(&row),
            moved_from: hashed
                .and_then(|(key, partition)| moved_from(sheet, flow, sheet.shown.palette.text(key), partition)),
        }
    };
    let bands = |subject: Option<KeyId>| {
        let mut bands = Vec::from_iter(rates.iter().filter(|((other, ..), _)| *other == subject).map(band));
        // Sort by the text of the key, and by its length first, so that salt 10 comes after salt 9.
        sort_by_key(&mut bands, |band| {
            let hashed = subject.and_then(|subject| band.key.hashed(subject));
            hashed
                .map(|key| sheet.shown.palette.text(key))
                .map(|text| (text.len(), text))
        });
        bands
    };
    let source = |subject: Option<KeyId>| Source {
        subject,
        name: match subject {
            Some(subject) => sheet.shown.palette.text(subject).to_owned(),
            None if !flow.has_keys => {
                producer_names(sheet.focus).unwrap_or_else(|| counted(flow.view.producers.len() as u64, "producer"))
            }
            None if flow.load.is_some() => if super::has_sliders(sheet, flow) {
                "long tail"
            } else {
                "tail"
            }
            .to_owned(),
            None if left_out == 0 => "others".to_owned(),
            None => format!("+{left_out}"),
        },
        is_producer: false,
        bands: bands(subject),
    };

    let has_rest = left_out > 0 || flow.load.is_some() || rates.keys().any(|(subject, ..)| subject.is_none());
    let all = subjects.iter().copied().map(Some).chain(has_rest.then_some(None));
    let sources: Vec<Source> = all.map(source).collect();
    match &sources[..] {
        // A single key that two partitioners place is shown as one source for each of them.
        [only] if flow.has_keys => two_producers(sheet, flow, only, &row_of).unwrap_or(sources),
        _ => sources,
    }
}

/// Adds a route with a rate of 0 for each record that is on its way to a partition to which its subject has no route
/// yet. The record needs a ribbon to travel on before it is counted.
fn add_coming_routes(sheet: &Sheet, flow: &Flow, routes: &mut Vec<Route>) {
    for arrival in sheet.run.arrivals().unwrap_or_default() {
        let (subject, _) = arrival.record;
        // A subject that is neither followed nor tracked separately shares the route of all others.
        let has_own_route = sheet.is_followed(arrival.record) || flow.traffic.routes.index_of(subject).is_some();
        let subject = has_own_route.then_some(subject);
        let has_route = |route: &Route| (route.subject, route.partition) == (subject, arrival.partition);
        // The record comes from the lookahead, so the shown run may not have the name of its key yet.
        if sheet.knows(arrival.record, arrival.key) && !routes.iter().any(has_route) {
            routes.push(Route {
                subject,
                key: arrival.key,
                partition: arrival.partition,
                per_s: 0.0,
            });
        }
    }
}

/// If the key rule salts `subject`, gives it one route for each salt, and no other. The measured routes lag behind a
/// change of the rule.
fn salt(sheet: &Sheet, flow: &Flow, subject: KeyId, routes: &mut Vec<Route>) {
    let rule = sheet.focus.key_rule();
    let is_own = |route: &Route| route.subject == Some(subject);
    if rule.keys_per_subject() > Routes::PARTS || !routes.iter().any(is_own) {
        return;
    }
    let keys = rule.salted_keys(sheet.shown.palette.text(subject));
    let total_per_s: f64 = routes
        .iter()
        .filter(|route| is_own(route))
        .map(|route| route.per_s)
        .sum();
    let route = |key: &String| {
        Some(Route {
            subject: Some(subject),
            key: RouteKey::Part(sheet.focus.dictionary().find_key(key)?),
            partition: partition_of(sheet, flow, key, flow.view.routing.partitions)?,
            per_s: total_per_s / keys.len() as f64,
        })
    };
    // Producers that hash in several ways, or not at all, keep their measured routes.
    let is_predictable = partitioners(sheet, flow).len() == 1 && !sheet.focus.topic().producer.partitioner_ignore_keys;
    let salted: Option<Vec<Route>> = keys.iter().map(route).collect();
    if let Some(salted) = salted.filter(|salted| is_predictable && !salted.is_empty()) {
        routes.retain(|route| !is_own(route));
        routes.extend(salted);
    }
}

/// Returns the names of two producers that write the topic's only key with different partitioners: their labels in the
/// current lesson step, or else their numbers. Empty in any other run.
pub(super) fn producer_labels(sheet: &Sheet, flow: &Flow) -> Vec<String> {
    let producers = &flow.view.producers;
    if sheet.focus.keys().len() != 1 || producers.len() != 2 || partitioners(sheet, flow).len() != 2 {
        return Vec::new();
    }
    let label = |number: u8| {
        let mut pointers = sheet.style.step.into_iter().flat_map(|step| &step.highlight);
        let pointer = pointers.find(|pointer| pointer.target == Target::Producer(number));
        pointer
            .and_then(|pointer| pointer.label.clone())
            .unwrap_or_else(|| format!("producer {number}"))
    };
    producers.iter().map(|producer| label(producer.node.number())).collect()
}

/// Returns a source for each of the two producers that write the topic's only `key`. `None` unless their partitioners
/// differ, and both hash the key. `row_of` returns the row of a partition.
fn two_producers(sheet: &Sheet, flow: &Flow, key: &Source, row_of: &dyn Fn(u16) -> usize) -> Option<Vec<Source>> {
    // Each producer is drawn with half of the rate.
    let per_s = key.bands.iter().map(|band| band.per_s).sum::<f64>() / 2.0;
    let source = |(name, class)| {
        let partition = partition_by(&class, &key.name, flow.view.routing.partitions)?;
        let band = Band {
            key: RouteKey::Own,
            row: row_of(partition),
            per_s,
            is_idle: false,
            moved_from: None,
        };
        Some(Source {
            subject: key.subject,
            name,
            is_producer: true,
            // Until a record is sent, the band would give away the answer to the lesson's open question.
            bands: if per_s == 0.0 && sheet.style.hides_results {
                Vec::new()
            } else {
                vec![band]
            },
        })
    };
    // `producer_labels` is empty unless there are exactly two producers with different partitioners.
    let both = producer_labels(sheet, flow).into_iter().zip(partitioners(sheet, flow));
    both.map(source)
        .collect::<Option<Vec<_>>>()
        .filter(|sources| !sources.is_empty())
}

/// Returns the partition that `key` had with the initial partition count, if that is not its `current` one.
fn moved_from(sheet: &Sheet, flow: &Flow, key: &str, current: u16) -> Option<u16> {
    let initial_count = first_partitions(sheet);
    let count = flow.view.partitions.len() as u16;
    if initial_count == count || partition_of(sheet, flow, key, count) != Some(current) {
        return None;
    }
    partition_of(sheet, flow, key, initial_count).filter(|before| *before != current)
}

/// Returns the subjects (unsalted keys) that get a row, and the number left out. They keep the order of the workload, so
/// that the hash visibly scatters them.
fn subjects(sheet: &Sheet, flow: &Flow, routes: &[Route], layout: &Layout) -> (Vec<KeyId>, usize) {
    if let Some(load) = &flow.load {
        let ids = load
            .named
            .iter()
            .filter_map(|key| sheet.focus.dictionary().find_key(&key.name));
        return (ids.collect(), 0);
    }
    // A topic that was created during the run has keys only in case it gets a rate.
    let is_silent = sheet.focus.rate() == 0 && sheet.run.setup().find_topic(&sheet.focus.topic().name).is_none();
    let workload = if is_silent { &[] } else { sheet.focus.keys() };
    let highlighted = &sheet.highlighted_keys;
    // Rates are tracked separately only for a limited number of subjects.
    let is_tracked = |subject: &KeyId| flow.traffic.routes.index_of(*subject).is_some();
    let mut subjects: Vec<KeyId> = workload.iter().copied().take_while(is_tracked).collect();
    let untracked = workload.len() - subjects.len();
    // Any other subject is added if the whole workload is tracked, or if it is highlighted.
    for subject in routes.iter().filter_map(|route| route.subject) {
        if !subjects.contains(&subject) && (untracked == 0 || highlighted.contains(&subject)) {
            subjects.push(subject);
        }
    }

    // A typed key that the workload does not have takes a row, too.
    let is_new = |key: &str| subjects.iter().all(|subject| sheet.shown.palette.text(*subject) != key);
    let typed_rows = usize::from(sheet.request.choices.key.as_deref().is_some_and(is_new));
    let fitting_rows = (layout.keys.h / (MIN_PITCH_EMS * sheet.font)) as usize;
    let max_rows = fitting_rows.saturating_sub(typed_rows).clamp(1, MAX_KEYS);
    let total = subjects.len() + untracked;
    if total > max_rows {
        // Keep the highlighted subjects, and then the most frequent, which the workload lists first.
        let mut kept = subjects.clone();
        sort_by_key(&mut kept, |subject| !highlighted.contains(subject));
        // The last row stands for those that are left out.
        kept.truncate(max_rows - 1);
        subjects.retain(|subject| kept.contains(subject));
    }
    let left_out = total - subjects.len();
    (subjects, left_out)
}
