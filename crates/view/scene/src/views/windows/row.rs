//! Draws the row of one state store: its buckets, and below them the windows as bars, and the stream time.

use super::axis::Axis;
use super::bucket::Bucket;
use super::model::{Window, WindowRow};
use super::records::WindowRecords;
use crate::drawing::{Click, Sheet};
use partitura_draw::{Ink, PathData, Point, Rect, Shape, symbols, text_at};
use partitura_format::{counted, grouped, time_exact};

/// The fraction of a window's width that its bucket takes. The rest is for the dropped records beside it.
const MOUTH: f64 = 0.82;

/// The vertical layout of the row of one state store.
struct RowLayout {
    /// The y of the top of the row. Records travel between it and the openings of the buckets.
    top: f64,
    mouth: f64,
    floor: f64,
    /// The height of a window's bar. The bars of adjacent windows alternate between two lines.
    bar: f64,
    /// The y of the centre of the last line, which shows the stream time.
    caption: f64,
}

impl RowLayout {
    fn new(rect: Rect, font: f64) -> Self {
        let bar = (0.045 * rect.h).clamp(6.0, 20.0);
        let floor = rect.bottom() - font - 2.0 * bar - 16.0;
        Self {
            top: rect.y + 2.0,
            mouth: rect.y + (0.4 * (floor - rect.y)).clamp(font + 22.0, 170.0),
            floor,
            bar,
            caption: rect.bottom() - font / 2.0 - 3.0,
        }
    }

    fn bar_y(&self, window: &Window) -> f64 {
        self.floor + 5.0 + window.number().rem_euclid(2) as f64 * (self.bar + 2.0)
    }
}

/// Draws the row of one state store. `index` is the row's index, and `capacity` is the number of records that fill a
/// bucket.
pub(super) fn draw(sheet: &mut Sheet, axis: &Axis, row: &WindowRow, index: usize, rect: Rect, capacity: u64) {
    let layout = RowLayout::new(rect, sheet.font);
    for window in &row.windows {
        // The bucket is centred in its window, and takes the share `MOUTH` of the window's width, `axis.span`.
        let x = axis.start_x(window.start) + (1.0 - MOUTH) / 2.0 * axis.span;
        let bounds = Rect::new(x, layout.mouth, MOUTH * axis.span, layout.floor - layout.mouth);
        let records = WindowRecords {
            axis,
            window,
            bucket: &Bucket::new(bounds, capacity),
            row: index,
            top: layout.top,
        };
        draw_window(sheet, &records, row, &layout);
    }
    draw_stream_time(sheet, axis, row, index, &layout);
}

/// Draws a window as a bucket with its count and its records. A closed window gets a shut lid and a padlock.
fn draw_window(sheet: &mut Sheet, records: &WindowRecords, row: &WindowRow, layout: &RowLayout) {
    let WindowRecords {
        axis, window, bucket, ..
    } = *records;
    let number = window.number();
    let id = format!("window-{}-{number}", records.row);
    // The lid waits for the records that were counted, and are still on their way.
    let is_shut = window.is_closed && records.on_their_way(sheet) == 0;
    // How far the lid is shut, from 0 to 1.
    let shut_share = f64::from(is_shut);
    let has_begun = window.count > 0 || window.is_closed || window.start <= sheet.now.cast_signed();
    let rect = bucket.rect;
    let space_above = layout.mouth - layout.top;

    let mut shapes = bucket.body(has_begun, shut_share);
    shapes.extend(bars(axis, window, row, layout, sheet.font));
    if has_begun {
        shapes.push(bucket.lid(shut_share, (0.7 * space_above).min(0.2 * axis.span)));
    }
    let padlock_size = (0.3 * space_above).clamp(15.0, 38.0);
    let padlock_foot = Point::new(rect.x + 0.14 * rect.w, rect.y - bucket.lid_width() / 2.0);
    if is_shut {
        shapes.extend(symbols::padlock(padlock_foot, padlock_size, Ink::Text));
    }
    if has_begun {
        // The count stands right of the padlock, and includes only the records that have landed.
        let count = grouped(window.count.saturating_sub(records.on_their_way(sheet)));
        let label = text_at(
            padlock_foot.x + 0.6 * padlock_size,
            padlock_foot.y - 0.42 * padlock_size,
            (0.72 * padlock_size).max(sheet.min_font),
            count,
        )
        .strong();
        let ink = if is_shut { Ink::Text } else { Ink::Soft };
        shapes.extend(Ink::Paper.behind(label.fit(0.7 * rect.w).ink(ink)));
    }
    sheet.layer(id.clone(), shapes);
    sheet.keep_clear(rect);

    let state = if window.is_closed { "closed" } else { "open" };
    let from = axis.time_text(window.start);
    let to = axis.time_text(window.end);
    let description = format!(
        "The window from {from} to {to} is {state}, and has {}.",
        counted(window.count, "record")
    );
    if has_begun {
        sheet.say(format!("{}: {description}", name(row)));
    }
    sheet.hotspot(id.clone(), rect, description, Click::NOTHING).value = Some(window.count);

    // If a step highlights the application, it points at the grace period of the oldest open window.
    let oldest_open = row
        .windows
        .iter()
        .find(|window| !window.is_closed)
        .or(row.windows.last());
    if oldest_open.is_some_and(|oldest_open| oldest_open.start == window.start) {
        let end = axis.x(window.end);
        let closes = axis.x(window.closes_at) + layout.bar + 6.0;
        let grace = Rect::new(
            end,
            layout.bar_y(window),
            closes.min(sheet.size.0 - 4.0) - end,
            layout.bar,
        );
        sheet.part_bounds(&row.group, grace.inset(-1.0));
    }
    records.draw(sheet, &id);
}

/// Draws the window and its grace period as bars, which are solid up to the stream time.
fn bars(axis: &Axis, window: &Window, row: &WindowRow, layout: &RowLayout, font: f64) -> Vec<Shape> {
    let y = layout.bar_y(window);
    let stream_time_x = row.stream_time.map_or(0.0, |time| axis.x(time));
    let [start, end, closes] = [window.start, window.end, window.closes_at].map(|time| axis.x(time));
    let mut shapes = Vec::new();
    for (from, to, ink) in [(start, end, Ink::Edge), (end, closes, Ink::Warn)] {
        let part = |to: f64| (to > from).then(|| Rect::new(from, y, to - from, layout.bar));
        shapes.extend(part(to).map(|whole| ink.fill().faded(0.25).rect(whole, 2.0)));
        shapes.extend(part(to.min(stream_time_x)).map(|passed| ink.fill().rect(passed, 2.0)));
    }
    // A padlock marks the end of the grace period, if that is on the axis.
    if axis.has(window.closes_at) {
        let size = layout.bar + 3.0;
        let ink = if window.is_closed { Ink::Text } else { Ink::Edge };
        shapes.extend(symbols::padlock(
            Point::new(closes + 0.4 * size + 3.0, y + layout.bar),
            size,
            ink,
        ));
        let label = text_at(closes + size + 12.0, y + layout.bar / 2.0, font, "grace ends");
        let bounds = label.bounds();
        // The label must fit the line of the bar, end before the next window does, and lie ahead of the stream time.
        let size_us = window.end - window.start;
        let next_end = axis.x(window.end + size_us);
        let fits = layout.bar + 3.0 >= font && bounds.right() < next_end && stream_time_x < bounds.x;
        if fits {
            shapes.push(Ink::Soft.text(label));
        }
    }
    shapes
}

/// Draws an arrow at the row's stream time, and the row's title with its grace period.
fn draw_stream_time(sheet: &mut Sheet, axis: &Axis, row: &WindowRow, index: usize, layout: &RowLayout) {
    let font = sheet.font;
    let width = sheet.size.0;
    let grace = time_exact(row.grace_us);
    let title = text_at(
        8.0,
        layout.top + font / 2.0,
        font,
        format!("{} · grace {grace}", name(row)),
    );
    let title = title.strong().fit(0.6 * width);
    let mut shapes = Vec::new();
    if let Some(time) = row.stream_time {
        let x = axis.x(time);
        let tip = layout.caption - 0.5 * font;
        let side = 0.55 * font;
        let mut head = PathData::lines(&[(x, tip - 2.0), (x + side, tip + font), (x - side, tip + font)]);
        head.close();
        let stem = PathData::lines(&[(x, layout.floor + 2.0), (x, tip)]);
        shapes.extend([Ink::Focus.stroke(2.5).path(stem), Ink::Focus.fill().path(head)]);
        let label = |away: f64| {
            text_at(
                x + away,
                layout.caption,
                font,
                format!("stream time {}", axis.time_text(time)),
            )
        };
        let sides = [label(side + 4.0).strong(), label(-side - 4.0).strong().end()];
        let free = sides.into_iter().find(|label| {
            let bounds = label.bounds();
            bounds.x > 0.0 && bounds.right() < width
        });
        shapes.extend(
            free.into_iter()
                .flat_map(|label| Ink::Paper.behind(label.ink(Ink::Focus))),
        );
    }

    let time = row
        .stream_time
        .map_or("not known yet".to_owned(), |time| axis.time_text(time));
    let mut description = format!(
        "{} has a grace period of {grace}. Its stream time is {time}.",
        name(row)
    );
    if row.late > 0 {
        description += &format!(" The application has dropped {}.", counted(row.late, "late record"));
    }
    sheet.say(description.clone());
    let hotspot = sheet.hotspot(format!("store-{index}"), title.bounds(), description, Click::NOTHING);
    hotspot.value = Some(row.late);
    // The title gets a background, because the trail of a late record can cross it.
    shapes.extend(Ink::Paper.behind(title));
    sheet.layer(format!("stream-time-{index}"), shapes);
}

fn name(row: &WindowRow) -> String {
    match row.partition {
        Some(partition) => format!("{} P{partition}", row.group),
        None => row.group.clone(),
    }
}
