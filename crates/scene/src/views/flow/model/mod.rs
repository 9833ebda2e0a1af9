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

/// One moment of a run, as the view *Flow* shows it.
#[derive(Debug, Clone, PartialEq)]
pub(in crate::views::flow) struct FlowModel {
    pub(super) columns: Columns,
    pub(super) highlights: FlowHighlights,
    pub(super) topic: String,
    pub(super) partitions: u16,
    /// The partition count in the producers' metadata.
    known_partitions: u16,
    /// The name of the group, and its state unless that is stable.
    pub(super) group: (String, Option<&'static str>),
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
            shared: shared.or(share_groups.first().filter(|_| needs_share_group)),
        };
        let rate: f64 = moment.traffic.routes.all(moment.now).map(|route| route.per_s).sum();
        let highlights = FlowHighlights::new(&moment, rate, request.playback.speed_now().virtual_per_wall());
        let tail = FlowOutput::new(&moment, &highlights);
        let side_lanes = retries::side_lanes(&moment, &highlights, tail.as_ref());
        // A share group hides the keys, because its members need the space for their many links.
        let keys = moment.draws_keys() && moment.shared.is_none();
        let extras = Extras {
            keys,
            senders: keys && senders::are_drawn(&moment),
            longest_key: world
                .keys()
                .iter()
                .take(16)
                .map(|key| shown.palette.text(*key))
                .chain(request.choices.key.as_deref())
                .map(|key| key.chars().count())
                .max()
                .unwrap_or(0),
            backlog: view.producers.iter().any(|producer| producer.backlog > 0),
            tail: tail.is_some(),
            sum: matches!(tail, Some(FlowOutput::Sum(_))),
            side_lanes: side_lanes.len(),
            workers: moment.shared.is_none() && world.group().application.workers > 1,
        };
        // The height does not depend on the key, so that the picture does not jump when the key changes.
        let hash_height = match (
            extras.keys
                && moment.draws(Detail::Hash)
                && !request.playback.is_comparing()
                && !request.choices.is_preview,
            request.size.1,
        ) {
            (false, _) => 0.0,
            (true, ..=280.0) => 34.0,
            (true, 431.0..) if request.choices.has_hash_steps => 68.0,
            (true, _) => 46.0,
        };
        let space = (request.size.0, request.size.1 - hash_height);
        let columns = Columns::new(space, view.partitions.len(), extras);
        let usual_rate = usual_rate(world);
        // Less than a second's worth of records; at a low rate, several seconds' worth.
        // A lesson's lag builds up within a short clip, so its piles must grow sooner.
        let half_lag_s = if moment.is_lesson() { 1.0 } else { 5.0 };
        let half_lag = (0.7 * usual_rate).max((half_lag_s * usual_rate).clamp(20.0, 200.0));
        let mut lanes = lanes::lanes(&moment, &highlights, &columns);
        let (consumers, links) = consumers::consumers(&moment, &highlights, &lanes, &columns, tail.as_ref());
        lanes::add_travellers(&moment, &highlights, &mut lanes, &consumers);
        let sources = sources::sources(&moment, &highlights, &lanes, &columns, extras.keys);
        let senders = extras.senders.then(|| senders::senders(&moment, &sources)).flatten();
        let hash = extras
            .keys
            .then(|| hash::chains(world, &view, &highlights, &sources, request.choices.key.as_deref()));
        let mut hash = hash.unwrap_or_default();
        hash.iter_mut()
            .filter(|_| request.playback.is_asking())
            .for_each(hash::conceal);
        hash.dedup();
        let typed = if extras.keys {
            sources::typed_keys(&moment)
        } else {
            Vec::new()
        };
        Self {
            columns,
            topic: world.topic().name.clone(),
            partitions: view.partitions.len() as u16,
            known_partitions: known_partitions(&view),
            group: match moment.shared {
                Some(group) => (group.id.clone(), None),
                None => (view.group.id.clone(), consumers::group_notice(&moment)),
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
            full_rate: if rate > 1.3 * usual_rate { rate } else { usual_rate }.max(1.0),
            expects_lag: moment.draws(Detail::Lag) || world.group().application.processing_us > 0,
            half_lag,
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
        is_free.then_some((self.columns.gate.0 + self.columns.gate.1) / 2.0)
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
