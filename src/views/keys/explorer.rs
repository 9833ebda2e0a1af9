//! The state of the *Keys* view: the typed key, the user's imported data, and the metrics.

use super::feed::{FinishedImport, ImportTask, ImportUpdate, LayoutChoice, RowSource};
use super::import_check::FirstRecord;
use crate::components::never_empty;
use partitura_engine::base::KeyEncoding;
use partitura_engine::setup::Setting;
use partitura_engine::sim::Command;
use partitura_keys::{
    ClientHash, Guess, Import, InferredPartitioning, KeyIndex, KeyPartitions, Keys, Layout, Partitioner,
    PartitionerSource, Refusal, SampleBias, placed,
};
use partitura_run::controls::intent::Intent;
use partitura_scene::palette::mark_of_rank;
use partitura_scene::views::keys::change::{PartitionCountChange, change, partitions_before_and_after};
use partitura_scene::views::keys::metrics::{LoadMetrics, metrics};
use partitura_scene::views::keys::run_load::RunLoad;
use partitura_scene::views::keys::{MAX_PARTITIONS, use_own};
use std::rc::Rc;
use yew::{Callback, Component, Context, DragEvent, Html, Properties, html};

#[derive(PartialEq, Properties)]
pub struct ExplorerProps {
    /// Whether the view is open. The view keeps its data while it is closed.
    pub open: bool,
    pub run: Rc<RunLoad>,
    /// A file to import, which is taken out.
    pub dropped: Rc<std::cell::RefCell<Option<web_sys::File>>>,
    /// The key whose partitioning is shown, and its encoding.
    pub typed: (String, KeyEncoding),
    /// Called when the user changes the key or its encoding.
    pub on_key: Callback<(String, KeyEncoding)>,
    /// Executes an intent, switches to the *Flow* view and plays the run.
    pub on_play: Callback<Intent>,
    /// Plays the run from its start with these settings.
    pub on_use: Callback<Vec<(&'static Setting, String)>>,
}

pub enum ExplorerMsg {
    Key(String),
    WrittenAs(KeyEncoding),
    FindClient(String),
    Partitions(u32),
    /// Resets the partition count to that of the run.
    AsInRun,
    /// Sets the target partition count of the what-if change.
    To(u32),
    /// Shows the user's imported data if `true`, or else the run's load.
    Own(bool),
    /// Sets the partitioner for the imported data. With `None`, it is inferred from the file.
    Partitioner(Option<ClientHash>),
    /// The user has pasted or typed a text to import.
    Text(String),
    /// The user has dropped or chosen a file to import.
    File(web_sys::File),
    /// Parses the data again with another layout.
    Read(LayoutChoice),
    FeedUpdate(ImportUpdate),
    /// A message about wrong input.
    Problem(String),
    /// Cancels the import in progress.
    Stop,
    /// Removes the imported data.
    Clear,
    /// Uses the imported keys as the workload of the run.
    Use,
    /// Adds partitions to the run's topic, up to the target count.
    Play,
}

pub(super) struct ImportedData {
    /// Empty if the data were refused, so that no metric rests on a misreading.
    pub(super) import: Import,
    pub(super) layout: Layout,
    pub(super) refusal: Option<Refusal>,
    pub(super) first_records: Vec<FirstRecord>,
    /// The topics that the records name.
    pub(super) topics: Vec<String>,
    pub(super) bias: Option<SampleBias>,
    /// Sentences that explain the effects of using these keys in a run.
    pub(super) effects: Vec<String>,
    /// Sentences about which clients wrote the data.
    pub(super) writers: Vec<String>,
    /// The partition count and the partitioner inferred from the data.
    placed: Option<InferredPartitioning>,
    /// The partitioner of the what-if metrics.
    pub(super) partitioner: Partitioner,
}

impl ImportedData {
    /// Analyses an import. `refusal` says why it cannot be trusted, if so. `chosen` is the partitioner that the user
    /// has chosen, if any.
    fn new(import: Import, layout: Layout, refusal: Option<Refusal>, chosen: Option<ClientHash>) -> Self {
        let first_records = FirstRecord::all(&import);
        let topics = import.topics.clone();
        // Refused data is dropped, so that no metric rests on a misreading.
        let import = if refusal.is_some() { Import::default() } else { import };
        // Infer the partitioner and the partition count from the partitions in the file alone.
        let placed = placed(&import.keys, &import.key_partitions, None);
        let mut own = Self {
            refusal,
            first_records,
            topics,
            bias: SampleBias::find(&import, placed.as_ref()),
            effects: Vec::new(),
            writers: use_own::writers(&import, placed.as_ref()),
            partitioner: Partitioner::new(chosen, placed.as_ref()),
            placed,
            import,
            layout,
        };
        // Applies the partitioner to the keys, and fills in `effects`.
        own.choose(chosen);
        own
    }

    fn choose(&mut self, chosen: Option<ClientHash>) {
        self.partitioner = Partitioner::new(chosen, self.placed.as_ref());
        self.import.keys.set_partitioner(self.partitioner.hash);
        self.effects = use_own::describe_workload(&self.import);
    }

    fn partitions(&self) -> Option<u32> {
        self.placed.as_ref().map(|placed| placed.partitions)
    }

    /// Returns the partitions recorded in the file, if the bars should show those for `partition_count` partitions;
    /// `None` if the bars are computed. If no partitioner explains the file, a higher `partition_count` only adds empty
    /// partitions, because computed bars would hide the hot one.
    fn in_file(&self, partition_count: u32) -> Option<&KeyPartitions> {
        let partitions = &self.import.key_partitions;
        let is_shown = match self.partitioner.source {
            PartitionerSource::Chosen => false,
            PartitionerSource::Recognised => self.partitions() == Some(partition_count),
            PartitionerSource::Assumed => partitions.highest().is_some_and(|highest| highest < partition_count),
        };
        is_shown.then_some(partitions)
    }
}

#[derive(Default)]
pub struct Explorer {
    pub(super) key: String,
    pub(super) encoding: KeyEncoding,
    pub(super) wanted_client: String,
    /// The partition count that the user has chosen. `None` means the count of the imported data, or else of the run.
    pub(super) partitions: Option<u32>,
    pub(super) to: Option<u32>,
    /// The partitioner that the person has chosen for their own data.
    pub(super) partitioner: Option<ClientHash>,
    /// Whether the person's own data are shown.
    pub(super) is_own: bool,
    pub(super) origin: Option<(RowSource, String)>,
    pub(super) guess: Option<Guess>,
    pub(super) own: Option<ImportedData>,
    pub(super) reading: Option<ImportTask>,
    pub(super) progress: (u64, u64, u64),
    pub(super) problem: Option<String>,
    pub(super) metrics: Rc<LoadMetrics>,
    pub(super) change: Rc<PartitionCountChange>,
    /// A sentence about how much of the load two client libraries would put on different partitions.
    pub(super) apart: Option<String>,
}

impl Explorer {
    pub(super) fn partition_count(&self, props: &ExplorerProps) -> u32 {
        self.partitions
            .unwrap_or_else(|| self.default_partition_count(props))
            .clamp(1, MAX_PARTITIONS)
    }

    /// Returns the partition count of the imported data if it is shown and has one, or else that of the run.
    pub(super) fn default_partition_count(&self, props: &ExplorerProps) -> u32 {
        let of_file = self.shown_own().and_then(ImportedData::partitions);
        of_file.unwrap_or(props.run.partitions)
    }

    /// Sets the partition count. The default count is stored as no choice, so that it follows the run or the data.
    fn choose_partition_count(&mut self, count: u32, props: &ExplorerProps) {
        self.partitions = (count != self.default_partition_count(props)).then_some(count);
    }

    /// Returns the target partition count of the what-if change. The default is twice the current count.
    pub(super) fn target_partition_count(&self, props: &ExplorerProps) -> u32 {
        self.to
            .unwrap_or(self.partition_count(props) * 2)
            .clamp(1, 2 * MAX_PARTITIONS)
    }

    /// The person's own data, if they are shown.
    fn shown_own(&self) -> Option<&ImportedData> {
        if self.is_own { self.own.as_ref() } else { None }
    }

    /// Returns a sentence that names the source of the load bars.
    pub(super) fn about_bars(&self, props: &ExplorerProps) -> String {
        match self.shown_own() {
            None => "The keys of this run.".to_owned(),
            Some(_) if !self.has_metrics() => "No keys were read from your data.".to_owned(),
            Some(own) if own.bias.is_some() && own.in_file(self.partition_count(props)).is_some() => {
                "Your data, in the partitions that the file names. It may not be a fair sample.".to_owned()
            }
            Some(own) if own.in_file(self.partition_count(props)).is_some() => {
                "Your data, in the partitions that the file names.".to_owned()
            }
            Some(own) => format!("Your data. {}", own.partitioner.sentence(&own.import.keys)),
        }
    }

    /// Returns the partition of the typed key before and after a change from `from` to `to` partitions. `None` if the
    /// key is not valid in its encoding, or if the partitioner treats it as no key.
    pub(super) fn key_move(&self, props: &ExplorerProps, from: u32, to: u32) -> Option<(u32, u32)> {
        partitions_before_and_after(&self.bytes().ok()?, self.keys(props).partitioner(), from, to)
    }

    /// Returns the user's imported keys if they are selected and loaded, or else the run's keys.
    pub(super) fn keys<'a>(&'a self, props: &'a ExplorerProps) -> &'a Keys {
        match &self.own {
            Some(own) if self.is_own => &own.import.keys,
            _ => &props.run.keys,
        }
    }

    /// Computes the load of each partition again, and the effect of the what-if change.
    fn refresh(&mut self, props: &ExplorerProps) {
        if !props.open {
            return;
        }
        let partitions = self.partition_count(props);
        let target = self.target_partition_count(props);
        let shows_import = self.is_own && self.own.is_some();
        let tile = |key: KeyIndex, rank: usize| {
            // A key of the run keeps the tile that it has in the pictures.
            let of_run = if shows_import {
                None
            } else {
                props.run.tiles.get(key as usize).cloned()
            };
            of_run.unwrap_or_else(|| mark_of_rank(rank))
        };
        let keys = self.keys(props);
        // The partitions that the imported file records for its keys, if those are shown instead of computed ones.
        let in_file = self.shown_own().and_then(|own| own.in_file(partitions));
        let metrics = metrics(keys, in_file, partitions, &tile);
        let change = change(keys, partitions, target, &tile);
        self.apart = partitura_scene::views::keys::clients::disagreement_text(keys, partitions);
        self.metrics = Rc::new(metrics);
        self.change = Rc::new(change);
    }

    fn read_keys(&mut self, ctx: &Context<Self>, choice: LayoutChoice) {
        let Some((origin, _)) = &self.origin else { return };
        self.problem = None;
        self.progress = (0, 0, 0);
        self.is_own = true;
        let on_update = ctx.link().callback(ExplorerMsg::FeedUpdate);
        self.reading = Some(ImportTask::start(origin.clone(), choice, on_update));
    }

    /// Stores the progress of the running import, or ends it with its error or its data.
    fn on_import_update(&mut self, update: ImportUpdate) {
        match update {
            ImportUpdate::Progress(read_bytes, total_bytes, rows) => self.progress = (read_bytes, total_bytes, rows),
            ImportUpdate::Failed(problem) => {
                self.reading = None;
                self.own = None;
                self.guess = None;
                self.problem = Some(problem);
            }
            ImportUpdate::Done(done) => {
                let FinishedImport {
                    import,
                    layout,
                    guess,
                    refusal,
                } = *done;
                self.reading = None;
                // An import with a given layout makes no guess, so the earlier guess stays.
                self.guess = guess.or(self.guess.take());
                // A refusal is shown with its own reason.
                self.problem = if refusal.is_none() {
                    use_own::problem(&import, &layout)
                } else {
                    None
                };
                self.own = Some(ImportedData::new(import, layout, refusal, self.partitioner));
            }
        }
    }
}

/// Returns the message for a dropped file or text. `None` for a scenario file, which the page handles.
fn dropped(event: &DragEvent) -> Option<ExplorerMsg> {
    let data = event.data_transfer()?;
    let file = data.files().and_then(|files| files.get(0));
    let msg = match file {
        Some(file) if file.name().ends_with(".toml") => return None,
        Some(file) => ExplorerMsg::File(file),
        None => ExplorerMsg::Text(data.get_data("text/plain").ok()?),
    };
    event.prevent_default();
    event.stop_propagation();
    Some(msg)
}

fn take_dropped_file(ctx: &Context<Explorer>) {
    if let Some(file) = ctx.props().dropped.take() {
        ctx.link().send_message(ExplorerMsg::File(file));
    }
}

impl Component for Explorer {
    type Message = ExplorerMsg;
    type Properties = ExplorerProps;

    fn create(ctx: &Context<Self>) -> Self {
        let mut explorer = Self::default();
        (explorer.key, explorer.encoding) = ctx.props().typed.clone();
        explorer.refresh(ctx.props());
        take_dropped_file(ctx);
        explorer
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &ExplorerProps) -> bool {
        let props = ctx.props();
        (self.key, self.encoding) = props.typed.clone();
        take_dropped_file(ctx);
        let is_other_load = props.run != old.run || props.open != old.open;
        if is_other_load {
            self.refresh(props);
        }
        // The callbacks are new after each refresh of the page, but their effect is the same.
        is_other_load || props.typed != old.typed
    }

    /// Handles a message, recomputes the load of the partitions, and returns whether to render again. `own` is the data
    /// that the user has imported. A closed view is not rendered.
    fn update(&mut self, ctx: &Context<Self>, msg: ExplorerMsg) -> bool {
        let props = ctx.props();
        // An arm returns early if it leaves the load as it is. The typed key only goes to the parent, which owns it.
        match msg {
            ExplorerMsg::Key(key) => {
                props.on_key.emit((key, self.encoding));
                return false;
            }
            ExplorerMsg::WrittenAs(encoding) => {
                props.on_key.emit((self.key.clone(), encoding));
                return false;
            }
            ExplorerMsg::FindClient(text) => {
                self.wanted_client = text;
                return true;
            }
            ExplorerMsg::Partitions(count) => {
                self.choose_partition_count(count.clamp(1, MAX_PARTITIONS), props);
            }
            ExplorerMsg::AsInRun => self.choose_partition_count(props.run.partitions, props),
            // The target of the what-if change defaults to twice the count, so its limit is twice as high.
            ExplorerMsg::To(target) => self.to = Some(target.clamp(1, 2 * MAX_PARTITIONS)),
            ExplorerMsg::Own(is_own) => self.is_own = is_own,
            ExplorerMsg::Partitioner(chosen) => {
                self.partitioner = chosen;
                if let Some(own) = &mut self.own {
                    own.choose(chosen);
                }
            }
            ExplorerMsg::Text(text) if text.trim().is_empty() => {
                ctx.link().send_message(ExplorerMsg::Clear);
                return false;
            }
            ExplorerMsg::Text(text) => {
                self.origin = Some((RowSource::Text(text.into()), "the pasted text".to_owned()));
                self.guess = None;
                self.read_keys(ctx, LayoutChoice::Guess);
            }
            ExplorerMsg::File(file) => {
                let name = file.name();
                self.origin = Some((RowSource::File(file), name));
                self.guess = None;
                self.read_keys(ctx, LayoutChoice::Guess);
            }
            ExplorerMsg::Read(choice) => self.read_keys(ctx, choice),
            ExplorerMsg::FeedUpdate(update @ ImportUpdate::Progress(..)) => {
                self.on_import_update(update);
                return props.open;
            }
            ExplorerMsg::FeedUpdate(update) => self.on_import_update(update),
            ExplorerMsg::Problem(problem) => self.problem = Some(problem),
            ExplorerMsg::Stop => self.reading = None,
            ExplorerMsg::Clear => {
                self.partitioner = None;
                self.reading = None;
                self.own = None;
                self.guess = None;
                self.origin = None;
                self.problem = None;
            }
            // Makes the imported keys the workload of the run.
            ExplorerMsg::Use => {
                if let Some(own) = &self.own {
                    let partitions = self.partitions.or(own.partitions());
                    props.on_use.emit(use_own::settings(&own.import, partitions));
                }
                return false;
            }
            // Carries out the what-if change in the run.
            ExplorerMsg::Play => {
                let to = self.target_partition_count(props) as u16;
                props.on_play.emit(Intent::Act(Command::AddPartitions(to)));
                return false;
            }
        }
        self.refresh(props);
        props.open
    }

    /// Renders the three columns of *Keys*, which accept a dropped file or text. Renders nothing while it is closed.
    fn view(&self, ctx: &Context<Self>) -> Html {
        if !ctx.props().open {
            return never_empty(Html::default());
        }
        // A browser allows a drop only if `dragover` is cancelled.
        let over = Callback::from(|event: DragEvent| event.prevent_default());
        html! {
            <div
                class="keys-view"
                tabindex="-1"
                data-testid="keys-view"
                ondragover={over}
                ondrop={ctx.link().batch_callback(|event: DragEvent| dropped(&event))}
            >
                { self.key_panel(ctx) }
                { self.middle(ctx) }
                { self.load_panel(ctx) }
            </div>
        }
    }
}
