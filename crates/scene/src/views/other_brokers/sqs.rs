//! The row of SQS: a cloud with the jobs that wait, and with those that it hides while a consumer has them.

use super::bin::Bin;
use super::consumers::{ComparedBroker, Deliveries};
use super::row::{Job, MIN_PILE, ProductRow, TileRole, pile_background};
use super::worker::Worker;
use super::{icons, producer, stack};
use crate::drawing::{Click, Sheet};
use partitura_draw::symbols::ring;
use partitura_draw::{Course, Ink, Point, RecordLook, Rect, Shape, around};
use partitura_engine::apps::systems::OtherConsumer;
use partitura_engine::base::{KeyId, Micros};
use partitura_format::{counted, seconds_down};

/// The maximum number of hidden jobs drawn that no consumer is processing.
const MAX_ABANDONED: usize = 6;

pub(super) fn draw(sheet: &mut Sheet, row: &mut ProductRow, side: &ComparedBroker) {
    side.draw_panel(sheet, row, "hides, then deletes");
    let bin = Bin::new(row);
    let unit = row.unit;
    let workers = side.workers(sheet, row, bin.workers_right(row));
    let left = row.body.x + 0.3 * unit;
    let right = bin.workers_right(row) - Worker::width(row) - 1.3 * unit;
    let has_losses = side.model.metrics().dead + side.model.metrics().dropped > 0;
    let height = row.body.h * if has_losses { 0.72 } else { 1.0 };
    let width = (right - left).min(2.5 * height);
    let cloud = Rect::new((left + right - width) / 2.0, row.body.y, width, height);
    let [gate, rim] = [row.body.x, cloud.x + 0.05 * cloud.h].map(|x| Point::new(x, cloud.centre().y));
    let inlet = [Course::Horizontal(row.source, gate), Course::Arc(gate, rim, 0.0)];
    let mut shapes = producer::edge(sheet, &inlet, true, None);
    shapes.push(icons::cloud(cloud));
    row.layer(sheet, "cloud", shapes);
    side.add_part(
        sheet,
        cloud.inset(4.0),
        "SQS hides a job while a consumer has it, until its visibility timeout is over.",
    );

    // The hidden job of each consumer is on the level of that consumer, as far as the cloud allows.
    let inside = Rect::new(
        cloud.x + 0.2 * cloud.h,
        cloud.y + 0.16 * cloud.h,
        cloud.w - 0.44 * cloud.h,
        0.68 * cloud.h,
    );
    let each = inside.h / workers.len().max(1) as f64;
    let radius = (0.42 * each).min(1.05 * unit);
    let centre = |index: usize| {
        Point::new(
            inside.right() - 0.16 * inside.w - radius,
            inside.y + (index as f64 + 0.5) * each,
        )
    };
    let entry: Vec<Point> = inlet[0].points().chain([cloud.centre()]).collect();
    let deliveries = Deliveries {
        workers: &workers,
        tray_width: 0.0,
        role: TileRole::Original,
        entry: &|_| entry.clone(),
        exit: &centre,
        limit: None,
    };
    deliveries.draw(sheet, row, side);
    bin.draw(sheet, row, side, &deliveries);
    let rest = Rect {
        w: 0.84 * inside.w - 2.4 * radius,
        ..inside
    };
    let rest = draw_hidden(sheet, row, side, (workers.len(), &centre, radius), rest);
    let pile = stack::draw(
        sheet,
        row,
        rest,
        side.model.queued().map(Job::from),
        RecordLook::Plain,
        &entry,
    );
    if let Some(pile) = pile.filter(|_| side.model.waiting() - side.model.in_flight() >= MIN_PILE) {
        row.layer(sheet, "pile", pile_background(pile.inset(-3.0), Ink::Warn).to_vec());
    }
    let below = Rect::new(
        cloud.x,
        cloud.bottom() + 3.0,
        0.45 * cloud.w,
        row.body.bottom() - cloud.bottom() - 3.0,
    );
    stack::draw_dropped(sheet, row, side, below);
    if !side.history.dead.is_empty() {
        let rect = Rect::new(cloud.right() - 0.3 * cloud.w, below.y, 0.25 * cloud.w, below.h);
        stack::draw_dead_letters(sheet, row, side, rect, below.y - 8.0);
    }
}

/// Draws the hidden jobs. Those of the first `count` consumers go to `centre(index)`, and abandoned ones to the right
/// end of `bounds`. Returns the part of `bounds` that is still free.
fn draw_hidden(
    sheet: &mut Sheet,
    row: &ProductRow,
    side: &ComparedBroker,
    (count, centre, radius): (usize, &dyn Fn(usize) -> Point, f64),
    bounds: Rect,
) -> Rect {
    let timeout_us = sheet.run.world().setup().systems.others.visibility_timeout_us;
    let now = sheet.now;
    let tasks: Vec<_> = side.model.consumers().iter().map(OtherConsumer::work).collect();
    let mut shapes = Vec::new();
    for (index, work) in tasks
        .iter()
        .take(count)
        .enumerate()
        .filter_map(|(index, work)| Some((index, (*work)?)))
    {
        let left_us = (work.since_us + timeout_us).saturating_sub(now);
        shapes.extend(hidden_job(
            sheet,
            work.delivery.body.subject,
            centre(index),
            radius,
            left_us,
            timeout_us,
        ));
        let description = match left_us {
            0 => format!("The job of consumer {} is not hidden any more.", index + 1),
            _ => format!(
                "The job of consumer {} is hidden for {} more.",
                index + 1,
                seconds_down(left_us)
            ),
        };
        let rect = around(centre(index), 2.0 * radius, 2.0 * radius);
        sheet
            .hotspot(format!("sqs-hidden-{}", index + 1), rect, description, Click::NOTHING)
            .value = Some(left_us);
    }
    let is_held = |tag| tasks.iter().flatten().any(|work| work.delivery.tag == tag);
    let abandoned: Vec<_> = side
        .model
        .hidden()
        .filter(|(tag, ..)| !is_held(*tag))
        .take(MAX_ABANDONED)
        .collect();
    let width = if abandoned.is_empty() {
        0.0
    } else {
        (0.5 * bounds.w).min(2.6 * radius * abandoned.len() as f64)
    };
    let own = Rect {
        x: bounds.right() - width,
        w: width,
        ..bounds
    };
    for ((_, item, until_us), rect) in abandoned.iter().zip(stack::slots(own, abandoned.len(), 2.6 * radius)) {
        let left_us = until_us.saturating_sub(now);
        shapes.extend(hidden_job(
            sheet,
            item.subject,
            rect.centre(),
            0.48 * rect.w,
            left_us,
            timeout_us,
        ));
    }
    row.layer(sheet, "hidden", shapes);
    sheet.say(format!("SQS hides {}.", counted(side.model.in_flight(), "job")));
    Rect {
        w: bounds.w - width,
        ..bounds
    }
}

/// Draws a hidden job as an outline inside the countdown ring of its visibility timeout. After the timeout, only an
/// empty circle is drawn.
fn hidden_job(
    sheet: &Sheet,
    key: KeyId,
    centre: Point,
    radius: f64,
    left_us: Micros,
    timeout_us: Micros,
) -> Vec<Shape> {
    let left = left_us as f64 / timeout_us.max(1) as f64;
    let outline = around(centre, 0.86 * radius, 1.08 * radius);
    let mut shapes = vec![Ink::Paper.fill().circle(centre, radius)];
    if left_us == 0 {
        shapes.push(Ink::Bad.stroke(2.0).dashed().circle(centre, radius));
        return shapes;
    }
    let ink = Ink::without_letters(sheet.shown.palette.colour(key));
    shapes.extend(ring(
        centre,
        radius,
        left,
        if left < 0.5 { Ink::Warn } else { Ink::Soft },
    ));
    shapes.push(ink.fill().faded(0.3).rect(outline, 0.16 * radius));
    shapes.push(ink.stroke(1.8).dashed().rect(outline, 0.16 * radius));
    shapes
}
