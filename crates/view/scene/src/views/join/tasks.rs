//! The card of each task, with the consumer that runs it.

use super::journey::Stop;
use super::lines::{Line, LineKind, lines};
use super::topics::heading;
use super::{Scene, counts, rows};
use crate::drawing::{Click, Sheet};
use crate::target::Target;
use partitura_draw::symbols::{ConsumerStatus, ConsumerSymbol, card};
use partitura_draw::{Ink, Point, Rect, symbols, text_at};
use partitura_engine::apps::consumer_app::ConsumerApp;
use partitura_engine::base::{KeyId, NodeId};
use partitura_engine::client::consumer::Protocol;
use partitura_engine::sim::Focus;
use partitura_format::{counted, grouped};
use tiny_sort::stable::sort_by_key;

/// The limits of the height of a line.
const MIN_LINE_HEIGHT: f64 = 17.0;
const MAX_LINE_HEIGHT: f64 = 54.0;

/// A line on a task's card, with its position on screen.
pub(super) struct PlacedLine<'j> {
    pub(super) kind: LineKind,
    pub(super) key: KeyId,
    pub(super) line: Line<'j>,
    pub(super) rect: Rect,
}

/// A stream task, which processes the partitions with one number, as laid out in the picture.
pub(super) struct Task<'j> {
    pub(super) index: u16,
    pub(super) rect: Rect,
    /// The number of the consumer that runs the task.
    consumer: Option<u8>,
    /// The number of keys in the task's state store.
    keys: usize,
    /// The lines that fit on the task's card.
    pub(super) lines: Vec<PlacedLine<'j>>,
}

impl<'j> Task<'j> {
    pub(super) fn line(&self, kind: LineKind, key: KeyId) -> Option<&PlacedLine<'j>> {
        self.lines.iter().find(|line| (line.kind, line.key) == (kind, key))
    }
}

/// Lays out the card of each stream task that is drawn, with a line for each of its keys that fits.
pub(super) fn all<'j>(sheet: &Sheet, scene: &'j Scene) -> Vec<Task<'j>> {
    let stored_kind = if scene.topology.table.is_some() {
        LineKind::Row
    } else {
        LineKind::Count
    };
    let task = |index: u16| {
        let rect = scene.layout.bounds(Stop::Task(index))?;
        let owner = owner(scene.topology.app, index);
        let store = owner.and_then(|(_, app)| app.stores().iter().find(|store| store.partition.index == index));
        // A task without a consumer shows no records, because its state was lost with the consumer.
        let processed = if owner.is_some() {
            scene.journeys.of_task(index)
        } else {
            Vec::new()
        };
        let mut task_lines: Vec<_> = lines(store, stored_kind, &processed).into_iter().collect();

        // The lines fill the card below its title.
        let top = sheet.font + (0.06 * rect.h).clamp(5.0, 12.0);
        let margin = (0.03 * rect.w).min(12.0);
        let bounds = Rect::new(rect.x + margin, rect.y + top, rect.w - 2.0 * margin, rect.h - top - 2.0);

        // Keep the most interesting lines that fit, and then restore their order, so that they do not jump. Highlighted
        // keys come first, then lines with a stream record, and among those the ones that found no row.
        sort_by_key(&mut task_lines, |((kind, key), line)| {
            (sheet.is_dimmed(*key), line.record.is_none(), *kind != LineKind::Miss)
        });
        task_lines.truncate(((bounds.h / MIN_LINE_HEIGHT) as usize).clamp(1, 8));
        sort_by_key(&mut task_lines, |(id, _)| *id);
        // A line takes at most a third of the card, and the gaps shrink to leave space for its text.
        let height = (bounds.h / task_lines.len().max(3) as f64).clamp(MIN_LINE_HEIGHT, MAX_LINE_HEIGHT);
        let gap = (0.2 * height).min(height - sheet.min_font - 2.0).max(1.5);
        let placed = task_lines
            .into_iter()
            .enumerate()
            .map(|(line_index, ((kind, key), line))| PlacedLine {
                kind,
                key,
                line,
                rect: Rect::new(
                    bounds.x,
                    bounds.y + line_index as f64 * height + gap / 2.0,
                    bounds.w,
                    height - gap,
                ),
            });
        Some(Task {
            index,
            rect,
            consumer: owner.map(|(number, _)| number),
            keys: store.map_or(0, |store| store.counts.len()),
            lines: placed.collect(),
        })
    };
    (0..scene.layout.tasks).filter_map(task).collect()
}

/// The running consumer that has a partition with that number.
fn owner(app: Focus<'_>, index: u16) -> Option<(u8, &ConsumerApp)> {
    app.own_apps().find(|(number, own)| {
        app.is_alive(NodeId::Consumer(*number)) && own.consumer().owned().any(|owned| owned.partition.index == index)
    })
}

/// Draws the stream application: its heading, a card for each task, and the joined rows or the counts on the cards.
pub(super) fn draw(sheet: &mut Sheet, scene: &Scene, tasks: &[Task]) {
    let app = scene.topology.app;
    let is_join = scene.topology.table.is_some();
    let Some(bounds) = tasks.iter().map(|task| task.rect).reduce(|all, rect| all.union(&rect)) else {
        return;
    };
    let name = app.group().name();
    let metrics = app.stream();
    let verb = if is_join { "joins" } else { "counts" };
    let shapes = heading(sheet, scene, (bounds.centre().x, bounds.w - 20.0), name, verb);
    sheet.layer("application", shapes);
    let description = match metrics.refusal {
        Some(refusal) => {
            let exception = refusal.exception(app.group().consumer.protocol == Protocol::Classic);
            format!("{name} has refused its topics with a {exception}.")
        }
        None if is_join => {
            let joined = counted(metrics.joined, "record");
            let missed = grouped(metrics.unjoined);
            format!("{name} has joined {joined}, and found no row for {missed}.")
        }
        // Without a key, `counts` returns the total of each state store.
        None => format!("{name} has counted {}.", counted(app.counts(None).sum(), "record")),
    };
    sheet.part(name, bounds, description, Click::NOTHING);
    sheet.target(Target::Group, bounds);
    for task in tasks {
        draw_card(sheet, task, is_join, metrics.refusal.is_some());
    }
    rows::draw(sheet, tasks);
    counts::draw(sheet, app, tasks);
}

/// Draws the card of a task. `is_refused` says that the application has refused its topics, so that a task without a
/// consumer is drawn as down.
fn draw_card(sheet: &mut Sheet, task: &Task, is_join: bool, is_refused: bool) {
    let rect = task.rect;
    let font = sheet.font;
    let mut shapes = if task.consumer.is_none() && !is_refused {
        vec![symbols::empty_card(rect)]
    } else {
        let is_down = task.consumer.is_none();
        card(rect, is_down, None)
    };

    // The title line has the consumer's symbol, and its name right of that.
    let name = task
        .consumer
        .map_or("no consumer".to_owned(), |number| format!("consumer {number}"));
    let y = rect.y + font / 2.0 + (0.035 * rect.h).clamp(3.0, 8.0);
    let status = if task.consumer.is_some() {
        ConsumerStatus::Works
    } else {
        ConsumerStatus::Spare
    };
    let radius = 0.56 * font;
    shapes.extend(ConsumerSymbol::new(status).shapes(Point::new(rect.x + 8.0 + radius, y + 1.0), radius));
    let indent = 13.0 + 2.0 * radius;
    let title = text_at(rect.x + indent, y, font, &name)
        .strong()
        .fit(rect.w - indent - 6.0);
    let keys = counted(task.keys as u64, if is_join { "row" } else { "count" });
    // If not all keys of the state store have a line, the heading counts the others, as in `+3`.
    let is_stored = |line: &&PlacedLine| matches!(line.kind, LineKind::Row | LineKind::Count);
    let drawn = task.lines.iter().filter(is_stored).count();
    if drawn < task.keys {
        let more = text_at(rect.right() - 10.0, y, font, format!("+{}", task.keys - drawn)).end();
        shapes.push(Ink::Soft.text(more.fit(rect.w - indent - 16.0 - title.width())));
    }
    shapes.push(Ink::Text.text(title));
    sheet.layer(format!("task-{}", task.index), shapes);

    let description = format!("P{} has {name}, with {keys}.", task.index);
    sheet.say(description.clone());
    if let Some(number) = task.consumer {
        sheet.target(Target::Consumer(number), rect);
    }
    let click = task
        .consumer
        .map_or(Click::NOTHING, |number| Click::on(Target::Consumer(number)));
    sheet
        .hotspot(format!("task-{}", task.index), rect, description, click)
        .value = Some(task.keys as u64);
}
