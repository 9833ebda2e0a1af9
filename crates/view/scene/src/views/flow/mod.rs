//! The view *Flow*, from left to right: keys, the hash, a strip for each partition, and consumers. Retry topics and the
//! dead-letter topic are further strips below. A record is a tile or a square, and a backlog is an area.

pub mod attempts;
mod axis;
mod consumers;
mod describe;
mod hash;
mod heads;
mod layout;
mod legend;
mod names;
mod output;
mod partitions;
mod retries;
mod scale;
mod sources;
#[cfg(test)]
mod tests;

pub(super) use legend::legend;

use crate::drawing::Sheet;
use layout::{Layout, Parts};
use output::Output;
use partitura_draw::Squares;
use partitura_engine::apps::application::NeverRead;
use partitura_engine::base::{KeyId, TopicId};
use partitura_engine::observe::{ClusterView, ShareGroupView};
use partitura_engine::sim::Focus;
use partitura_lesson::{Detail, ViewId};
use partitura_run::controls::stage::{KeyLoad, StageTab};
use partitura_run::derived::projections::system::Party;
use partitura_run::derived::projections::traffic::Traffic;
use partitura_run::derived::symptom::Symptoms;
use scale::Scale;
use std::rc::Rc;

/// With more partitions or groups than these, only the shown group is drawn.
const MAX_PARTITIONS_FOR_GROUPS: usize = 4;
const MAX_GROUPS: usize = 3;
/// The most squares that travel at once. More would only cover each other.
const MAX_TRAVELLING: f64 = 180.0;
/// The squares that travel between logs of tiles, if the records are too many to travel as tiles.
const SMALL_SQUARES: Squares = Squares {
    pitch: 8.0,
    per_column: 1,
    records: 1,
};

/// The state of the run, from which all parts of the picture are drawn.
struct Flow<'r> {
    topic: TopicId,
    /// The cluster, with the shown topic and group.
    view: Rc<ClusterView>,
    symptoms: Rc<Symptoms>,
    traffic: &'r Traffic,
    /// The records of each partition that the shown group has passed without processing them.
    never_read: Vec<NeverRead>,
    /// The groups that have cursors. The shown one is the first.
    groups: Vec<Group<'r>>,
    /// The share group that is drawn instead of the consumer group.
    share_group: Option<ShareGroupView>,
    /// Whether the keys and the hash are drawn. Without them, the producers have a card.
    has_keys: bool,
    /// Whether the tiles name their keys. That would distract in a step that is not about keys.
    names_keys: bool,
    /// Whether the step shows only the log, its writer and its readers, under their own names.
    is_close_up: bool,
    /// The keys that the stage has controls for. Each has a row, and all others share one.
    load: Option<KeyLoad>,
}

/// A group that reads the topic.
struct Group<'r> {
    focus: Focus<'r>,
    /// The cluster with this group's positions.
    view: Rc<ClusterView>,
    party: Party,
}

impl<'r> Flow<'r> {
    fn never_read(&self, partition: u16) -> u64 {
        let never_read = self.never_read.get(usize::from(partition));
        never_read.map_or(0, |never_read| never_read.records)
    }

    /// Collects what all parts of the picture of `topic` are drawn from, and decides which groups and details it shows.
    fn new(sheet: &Sheet<'r>, topic: TopicId) -> Self {
        let shown = sheet.shown;
        let focus = sheet.focus;
        // `shown.view` may be that of a retry topic's group, but this picture needs the run's own group.
        let view = shown.own_view(sheet.run);
        let share_group = chosen_share_group(sheet);
        // A lesson step's close-up applies only to the view that the step is written for.
        let is_own_step = sheet
            .style
            .step
            .is_some_and(|step| step.view == Some(ViewId::Flow.name()));
        let is_close_up = is_own_step && sheet.style.details.is_close_up();

        // The shown group comes first. Its `party` says whose reads are drawn: the share group's if one is chosen.
        let mut groups = vec![Group {
            focus,
            view: view.clone(),
            party: share_group
                .as_ref()
                .map_or(Party::Group(focus.group), |(party, _)| *party),
        }];
        // The other groups that read the topic get cursors too, if the picture is small enough.
        // A lesson step that restricts the details leaves them out, unless it is a close-up.
        let has_space = view.partitions.len() <= MAX_PARTITIONS_FOR_GROUPS && focus.groups().count() <= MAX_GROUPS;
        let is_about_groups = is_close_up || sheet.style.stage_tab == Some(StageTab::Consumers);
        if has_space && share_group.is_none() && (is_about_groups || sheet.style.details.is_unrestricted()) {
            let others = focus.groups().filter(|other| other.group != focus.group);
            // A group needs consumers: simulated ones, or real clients that have connected.
            let running = others.filter(|other| other.own_apps().next().is_some() || other.is_group_of_real_clients());
            groups.extend(running.map(|other| Group {
                focus: other,
                view: Rc::new(other.view()),
                party: Party::Group(other.group),
            }));
        }

        let wants_keys = sheet.style.details.has(Detail::Keys) || sheet.style.details.has(Detail::Hash);
        let follows_records = sheet.style.details.has(Detail::Order) || sheet.style.details.has(Detail::Effects);
        Self {
            topic,
            view,
            symptoms: shown.marked_symptoms(),
            traffic: &sheet.run.projections().traffic,
            never_read: focus.missed().partitions,
            groups,
            // A share group has no column of keys, because the many lines to its members need the space.
            has_keys: wants_keys && share_group.is_none(),
            names_keys: wants_keys || follows_records || is_close_up,
            share_group: share_group.map(|(_, group)| group),
            is_close_up,
            load: match sheet.style.stage_tab {
                Some(StageTab::Keys) => KeyLoad::new(focus),
                _ => None,
            },
        }
    }

    /// The key that the user has chosen on the stage.
    fn chosen_key(&self, sheet: &Sheet) -> Option<KeyId> {
        let named = &self.load.as_ref()?.named;
        let key = named.get(sheet.style.stage_key).or(named.last())?;
        sheet.focus.dictionary().find_key(&key.name)
    }

    /// The number of records that wait for a blocked `send()`.
    fn send_backlog(&self) -> u64 {
        self.view.producers.iter().map(|producer| producer.backlog).sum()
    }
}

/// Returns the share group that the user has chosen, or the first one if the step or the run is about share groups.
fn chosen_share_group(sheet: &Sheet) -> Option<(Party, ShareGroupView)> {
    let mut groups = sheet.focus.share_groups();
    let chosen = sheet.run.selection().group.as_ref();
    let is_needed = sheet.shown.pointed.share_groups || sheet.focus.has_only_share_groups();
    let index = match groups.iter().position(|group| Some(&group.id) == chosen) {
        Some(index) => index,
        None if is_needed && !groups.is_empty() => 0,
        None => return None,
    };
    Some((Party::ShareGroup(index as u8), groups.swap_remove(index)))
}

/// Draws the view *Flow*.
pub(super) fn draw(sheet: &mut Sheet) {
    // Use large text, and let each record travel if the rate is low enough.
    sheet.emphasise_logs();
    let topic = match sheet.focus.topic_id() {
        Some(topic) if !sheet.shown.view.partitions.is_empty() => topic,
        _ => return sheet.nothing_to_show("The topic does not exist."),
    };
    let flow = Flow::new(sheet, topic);
    // Choose the records that get a name, and the keys that are highlighted.
    names::choose(sheet, &flow);
    sheet.max_dots = MAX_TRAVELLING;
    sheet.lists_keys = flow.has_keys;

    // The optional parts determine the columns, and the space limits the rows.
    let output = Output::new(sheet, &flow);
    let side_topics = retries::side_topics(sheet, &flow);
    // A chain is one line that shows how a key leads to its partition.
    let chains = hash::chains(sheet, &flow);
    let parts = Parts {
        has_output: output.is_some(),
        side_names_width: retries::names_width(sheet, &side_topics),
        hash_lines: chains.len(),
        has_squares: scale::has_squares(sheet, &flow, &side_topics),
    };
    let layout = Layout::new(sheet, &flow, &parts, &side_topics);
    sheet.squares = Some(layout.scale.map_or(SMALL_SQUARES, Scale::travelling));
    sheet.follows_each_record &= layout.scale.is_none();
    let rows = partitions::lay_out(sheet, &flow, &layout);
    let cards = consumers::lay_out(sheet, &flow, &layout);

    // From back to front.
    axis::draw(sheet, &layout, &rows);
    let ribbons = sources::draw(sheet, &flow, &layout, &rows);
    let service = output.as_ref().and_then(|output| output.service(sheet, &layout));
    let lines = consumers::draw_lines(sheet, &flow, &layout, &rows, &cards, service);
    let redrives = retries::draw(sheet, &flow, &layout, &side_topics, &rows, &cards, service);
    partitions::draw(sheet, &flow, &layout, &rows, &ribbons, &lines, &redrives);
    if let Some(output) = &output {
        output.draw(sheet, &flow, &layout, &cards);
    }
    consumers::draw_cards(sheet, &flow, &cards, output.as_ref());
    heads::draw(sheet, &flow, &layout, output.as_ref());
    hash::draw(sheet, &layout, &chains);
    describe::describe(sheet, &flow, &side_topics, output.as_ref());
}
