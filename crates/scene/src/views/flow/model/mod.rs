//! The data that the picture shows of a run at one moment. The model knows how many rows fit, but does not position
//! them.

mod consumers;
mod detours;
mod highlights;
mod lanes;
mod retries;
mod senders;
mod sources;
mod tail;
mod titles;

pub(super) use consumers::{FlowConsumer, FlowLink};
pub(super) use highlights::FlowHighlights;
pub(super) use lanes::FlowLane;
pub(super) use retries::SideLane;
pub(super) use senders::FlowSender;
pub(super) use sources::{FlowBand, FlowSource, TypedKey};
pub(super) use tail::{FlowDatabase, FlowOutput, FlowSum};

use super::columns::{Columns, Extras};
use super::hash::{self, HashChain};
use crate::computation::known_partitions;
use crate::drawing::DrawingRequest;
use crate::marks::Highlights;
use crate::rates::usual_rate;
use crate::target::Target;
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::base::Micros;
use partitura_engine::base::RecordId;
use partitura_engine::observe::{ClusterView, ShareGroupView};
use partitura_engine::sim::Focus;
use partitura_lesson::{Detail, IntendedSymptoms};
use partitura_run::Run;
use partitura_run::projections::traffic::Traffic;
use partitura_run::symptom::{Symptom, Symptoms};
use std::collections::BTreeMap;
use std::rc::Rc;

/// The bands keep their scale until the rate exceeds the usual one by this factor.
const RESCALE_FACTOR: f64 = 1.3;

/// One moment of a run, as the view *Flow* shows it.
#[derive(Debug, Clone, PartialEq)]
pub(in crate::views::flow) struct FlowModel {
    pub(super) columns: Columns,
    pub(super) highlights: FlowHighlights,
    pub(super) topic: String,
    pub(super) partitions: u16,
    /// The partition count in the producers' metadata.
    known_partitions: u16,
    pub(super) group_name: String,
    /// The state of the group, unless it is stable.
    pub(super) group_notice: Option<&'static str>,
    pub(super) is_shared: bool,
    pub(super) is_lesson: bool,
    pub(super) has_keys: bool,
    pub(super) has_real_records: bool,
    /// Whether most records have no key.
    pub(super) is_keyless: bool,
    /// A placeholder for the second part of a compound key, such as `user-n`.
    pub(super) second_part: Option<String>,
    pub(super) sources: Vec<FlowSource>,
    /// The producer cards. If there are any, they are drawn instead of the only source.
    pub(super) senders: Vec<FlowSender>,
    pub(super) typed: Vec<TypedKey>,
    /// The number of records that wait for a blocked `send()`.
    pub(super) backlog: u64,
    pub(super) producers_symptom: Option<Symptom>,
    pub(super) lanes: Vec<FlowLane>,
    pub(super) consumers: Vec<FlowConsumer>,
    pub(super) links: Vec<FlowLink>,
    pub(super) side_lanes: Vec<SideLane>,
    pub(super) tail: Option<FlowOutput>,
    /// The rate at which a band has its full width, in records per second.
    pub(super) full_rate: f64,
    /// Whether the lanes reserve most of their length for a pile.
    pub(super) expects_lag: bool,
    /// The lag, in records, at which a pile reaches half of its maximum length.
    pub(super) half_lag: f64,
    /// The targets that the current lesson step highlights, each with its label.
    pub(super) pointed: Vec<(Target, Option<String>)>,
    pub(super) marks: Rc<Highlights>,
    pub(super) symptoms: Rc<Symptoms>,
    pub(super) intended: IntendedSymptoms,
    /// The steps from the highlighted keys to their partitions; empty if the keys are not drawn.
    pub(in crate::views::flow) hash: Vec<HashChain>,
    /// The height of the hash chains' area below the columns; 0 if it is not drawn.
    pub(super) hash_height: f64,
    pub(super) has_hash_steps: bool,
    pub(super) is_preview: bool,
}

/// The state of the run at one moment, from which the parts of the model are built.
struct ModelInputs<'a> {
    request: DrawingRequest<'a>,
    run: &'a Run,
    world: Focus<'a>,
    view: &'a ClusterView,
    symptoms: &'a Symptoms,
    traffic: &'a Traffic,
    detours: BTreeMap<RecordId, detours::Detour>,
    now: Micros,
    shared: Option<&'a ShareGroupView>,
}

impl ModelInputs<'_> {
    fn draws(&self, detail: Detail) -> bool {
        self.request.shown.details.has(detail)
    }

    fn draws_keys(&self) -> bool {
        self.draws(Detail::Keys) || self.draws(Detail::Hash)
    }

    fn is_lesson(&self) -> bool {
        self.request.playback.is_lesson()
    }
}

impl FlowModel {
    /// Builds the model from the current state of the requested run.
    pub(in crate::views::flow) fn new(request: DrawingRequest) -> Self {
        let shown = request.shown;
        let run = request.playback.runs().or_left(request.side);
        let world = run.focus();
        let view = shown.own_view(run);
        let share_groups = world.share_groups();
        let symptoms = shown.marked_symptoms();
        let shared = share_groups
            .iter()
            .find(|group| Some(&group.id) == request.choices.share_group.as_ref() && !request.playback.is_lesson());
        let needs_share_group = shown.pointed.share_groups || world.has_only_share_groups();
        let moment = ModelInputs {
            request,
            run,
            world,
            view: &view,
            symptoms: &symptoms,
            traffic: &run.projections().traffic,
            detours: detours::detours(run),
            now: run.now(),
            shared: if needs_share_group {
                shared.or(share_groups.first())
            } else {
                shared
            },
        };

        // The optional parts determine the columns, and the columns limit the number of rows.
        let rate: f64 = moment.traffic.routes.all(moment.now).map(|route| route.per_s).sum();
        let highlights = FlowHighlights::new(&moment, rate, request.playback.speed_now().virtual_per_wall());
        let tail = FlowOutput::new(&moment, &highlights);
        let side_lanes = retries::side_lanes(&moment, &highlights, tail.as_ref());
        let extras = extras(&moment, tail.as_ref(), side_lanes.len());
        let hash_height = if extras.keys { hash_height(&moment) } else { 0.0 };
        let space = (request.size.0, request.size.1 - hash_height);
        let columns = Columns::new(space, view.partitions.len(), extras);

        let mut lanes = lanes::lanes(&moment, &highlights, &columns);
        let (consumers, links) = consumers::consumers(&moment, &highlights, &lanes, &columns, tail.as_ref());
        lanes::add_travellers(&moment, &highlights, &mut lanes, &consumers);
        let sources = sources::sources(&moment, &highlights, &lanes, &columns, extras.keys);
        let senders = if extras.senders {
            senders::senders(&moment, &sources)
        } else {
            None
        };

        let mut hash = Vec::new();
        let mut typed = Vec::new();
        if extras.keys {
            hash = hash::chains(world, &view, &highlights, &sources, request.choices.key.as_deref());
            typed = sources::typed_keys(&moment);
        }
        if request.playback.is_asking() {
            hash.iter_mut().for_each(hash::conceal);
        }
        hash.dedup();

        let usual_rate = usual_rate(world);
        Self {
            columns,
            topic: world.topic().name.clone(),
            partitions: view.partitions.len() as u16,
            known_partitions: known_partitions(&view),
            group_name: moment.shared.map_or(&view.group.id, |group| &group.id).clone(),
            group_notice: match moment.shared {
                Some(_) => None,
                None => consumers::group_notice(&moment),
            },
            is_shared: moment.shared.is_some(),
            is_lesson: moment.is_lesson(),
            has_keys: extras.keys,
            has_real_records: world.real_producers().next().is_some(),
            second_part: match world.key_rule() {
                KeyRule::Compound { part, .. } => Some(format!("{part}-n")),
                _ => None,
            },
            is_keyless: hash::is_keyless(world, &sources),
            backlog: view.producers.iter().map(|producer| producer.backlog).sum(),
            producers_symptom: symptoms.of_producers().cloned(),
            full_rate: if rate > RESCALE_FACTOR * usual_rate {
                rate
            } else {
                usual_rate
            }
            .max(1.0),
            expects_lag: moment.draws(Detail::Lag) || world.group().application.processing_us > 0,
            half_lag: half_lag(&moment, usual_rate),
            pointed: if shown.details.is_free() {
                Vec::new()
            } else {
                pointed(&shown.pointed)
            },
            marks: shown.pointed.clone(),
            symptoms: symptoms.clone(),
            intended: shown.intended,
            hash,
            hash_height,
            has_hash_steps: request.choices.has_hash_steps,
            is_preview: request.choices.is_preview,
            highlights,
            senders: senders.unwrap_or_default(),
            sources,
            typed,
            lanes,
            consumers,
            links,
            side_lanes,
            tail,
        }
    }

    /// Returns a short label for how the producers choose a partition, such as `hash mod 6`.
    pub(super) fn partitioner(&self) -> String {
        match self.is_keyless {
            true => "no key".to_owned(),
            false if self.has_real_records => "partitioner".to_owned(),
            false => format!("hash mod {}", self.known_partitions),
        }
    }

    /// The x of the line from the hash down to its steps; `None` if the steps are not drawn or something is in the way.
    pub(in crate::views::flow) fn hash_stem(&self) -> Option<f64> {
        let is_free =
            self.hash_height > 0.0 && !self.hash.is_empty() && self.side_lanes.is_empty() && self.backlog == 0;
        is_free.then_some((self.columns.gate.left + self.columns.gate.right) / 2.0)
    }
}

/// Returns each highlighted target once: first those with a label, then the others.
fn pointed(pointed: &Highlights) -> Vec<(Target, Option<String>)> {
    let labelled = pointed
        .labels
        .iter()
        .map(|(target, label)| (*target, Some(label.clone())));
    let mut all: Vec<(Target, Option<String>)> = labelled.collect();
    for target in &pointed.targets {
        if all.iter().all(|(other, _)| other != target) {
            all.push((*target, None));
        }
    }
    all
}

fn extras(moment: &ModelInputs, tail: Option<&FlowOutput>, side_lanes: usize) -> Extras {
    let ModelInputs {
        request, world, view, ..
    } = moment;
    // A share group hides the keys, because its members need the space for their many links.
    let keys = moment.draws_keys() && moment.shared.is_none();
    let names = world
        .keys()
        .iter()
        .take(Columns::MAX_ROWS)
        .map(|key| request.shown.palette.text(*key))
        .chain(request.choices.key.as_deref());
    Extras {
        keys,
        senders: keys && senders::are_drawn(moment),
        longest_key: names.map(|key| key.chars().count()).max().unwrap_or(0),
        backlog: view.producers.iter().any(|producer| producer.backlog > 0),
        tail: tail.is_some(),
        sum: matches!(tail, Some(FlowOutput::Sum(_))),
        side_lanes,
        workers: moment.shared.is_none() && world.group().application.workers > 1,
    }
}

/// Returns the height of the hash steps. It does not depend on the key, so the picture does not jump between keys.
fn hash_height(moment: &ModelInputs) -> f64 {
    const ONE_LINE: f64 = 34.0;
    const TWO_LINES: f64 = 46.0;
    const WITH_BITS: f64 = 68.0;
    const LOW_PICTURE: f64 = 280.0;
    const TALL_PICTURE: f64 = 431.0;

    let request = moment.request;
    if !moment.draws(Detail::Hash) || request.playback.is_comparing() || request.choices.is_preview {
        return 0.0;
    }
    let (_, picture_height) = request.size;
    match picture_height {
        ..=LOW_PICTURE => ONE_LINE,
        TALL_PICTURE.. if request.choices.has_hash_steps => WITH_BITS,
        _ => TWO_LINES,
    }
}

/// Returns the lag at which a pile has half its full length: less than a second's worth of records, or several
/// seconds' worth at a low rate.
fn half_lag(moment: &ModelInputs, usual_rate: f64) -> f64 {
    const HIGH_RATE_SECONDS: f64 = 0.7;
    const LOW_RATE_SECONDS: f64 = 5.0;
    const MIN_RECORDS: f64 = 20.0;
    const MAX_LOW_RATE_RECORDS: f64 = 200.0;

    // A lesson's lag builds up within a short clip, so its piles must grow sooner.
    let seconds = if moment.is_lesson() { 1.0 } else { LOW_RATE_SECONDS };
    (HIGH_RATE_SECONDS * usual_rate).max((seconds * usual_rate).clamp(MIN_RECORDS, MAX_LOW_RATE_RECORDS))
}
