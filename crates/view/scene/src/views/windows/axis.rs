//! The time axis, and the clock that moves along it.

use super::model::{WINDOWS, WindowsModel};
use crate::drawing::Sheet;
use partitura_draw::{Ink, PathData, Point, text_at};
use partitura_engine::log::Timestamp;
use partitura_format::{clock_ms, clock_s};
use std::f64::consts::TAU;

/// The time axis, which maps timestamps to x positions.
pub(super) struct Axis {
    from: Timestamp,
    size_us: i64,
    /// The x of `from`.
    origin: f64,
    /// The width of a window.
    pub(super) span: f64,
    left: f64,
    right: f64,
    /// The y below the axis and its clock.
    bottom: f64,
}

impl Axis {
    pub(super) fn new(sheet: &mut Sheet, model: &WindowsModel, bottom: f64) -> Self {
        let left = if sheet.is_narrow() { 8.0 } else { 20.0 };
        // The last window needs space on its right for a late record.
        let span = (sheet.size.0 - 2.0 * left) / (WINDOWS as f64 + 0.08);
        Self {
            from: model.from,
            size_us: model.size_us,
            origin: left,
            span,
            left,
            right: sheet.size.0 - left,
            bottom,
        }
    }

    /// Returns the x of `time`, clamped to the ends of the axis.
    pub(super) fn x(&self, time: Timestamp) -> f64 {
        let windows = (time as f64 - self.from as f64) / self.size_us as f64;
        (self.origin + windows * self.span).clamp(self.left, self.right)
    }

    /// Returns the x of a window's start, which can be outside the axis while the axis scrolls.
    pub(super) fn start_x(&self, start: Timestamp) -> f64 {
        self.origin + ((start - self.from) / self.size_us) as f64 * self.span
    }

    /// Whether `time` is before the right end of the axis.
    pub(super) fn has(&self, time: Timestamp) -> bool {
        self.x(time) < self.right
    }

    /// Formats `time` like the timeline, but without a leading zero: `1:10`.
    pub(super) fn time_text(&self, time: Timestamp) -> String {
        let format_clock = if self.size_us % 1_000_000 == 0 {
            clock_s
        } else {
            clock_ms
        };
        let text = format_clock(time.unsigned_abs());
        let sign = if time < 0 { "−" } else { "" };
        format!("{sign}{}", text.strip_prefix('0').unwrap_or(&text))
    }

    /// Draws the time axis with its clock, and a labelled line at each window border that reaches down to `floor`.
    pub(super) fn draw(&self, sheet: &mut Sheet, model: &WindowsModel, floor: f64) {
        let font = sheet.font;
        let (sheet_width, _) = sheet.size;
        // The clock takes the height below the labels, and the axis runs through its centre.
        let radius = (self.bottom - font - 10.0) / 2.0;
        let y = self.bottom - radius - 1.0;
        let mut line = PathData::lines(&[(self.left, y), (self.right, y)]);
        line.add_arrow(Point::new(self.left, y), Point::new(self.right, y), 6.0);
        let mut borders = PathData::default();
        let mut shapes = Vec::new();
        for start in (0..=WINDOWS).map(|index| model.from + index * model.size_us) {
            let x = self.x(start);
            line.add_lines(&[(x, y - 6.0), (x, y + 6.0)]);
            borders.add_lines(&[(x, y), (x, floor)]);
            let label = text_at(x, 2.0 + font / 2.0, font, self.time_text(start)).middle();
            // `span` is the width of one window. The labels at both ends are moved into the picture.
            let label = label.fit(0.6 * self.span);
            let half = label.width() / 2.0 + 1.0;
            let baseline = label.at.y;
            shapes.push(Ink::Soft.text(label.at(x.min(sheet_width - half).max(half), baseline)));
        }
        shapes.extend([Ink::Line.stroke(1.5).path(borders), Ink::Edge.stroke(1.5).path(line)]);
        sheet.layer("axis", shapes);
        self.draw_clock(sheet, Point::new(self.x(sheet.now.cast_signed()), y), radius, floor);
    }

    /// Draws the clock at the current time, and below it the dashed line at which records arrive.
    fn draw_clock(&self, sheet: &mut Sheet, centre: Point, radius: f64, floor: f64) {
        let (sheet_width, _) = sheet.size;
        // The clock shrinks near the edges, so that it stays inside the picture.
        let radius = radius.min(centre.x).min(sheet_width - centre.x);
        let second_hand_angle = (sheet.now % 60_000_000) as f64 / 60e6 * TAU;
        // One line draws both hands: from the tip of a fixed short hand, through the centre, to the second hand.
        let hands = PathData::lines(&[
            (centre.x + 0.42 * radius, centre.y + 0.1 * radius),
            (centre.x, centre.y),
            (
                centre.x + 0.7 * radius * second_hand_angle.sin(),
                centre.y - 0.7 * radius * second_hand_angle.cos(),
            ),
        ]);
        let line = PathData::lines(&[(centre.x, centre.y), (centre.x, floor)]);

        let now = self.time_text(sheet.now.cast_signed());
        let label = text_at(0.0, centre.y - 0.8 * sheet.font, sheet.font, format!("now {now}")).strong();
        let baseline = label.at.y;
        // The label is right of the clock if it fits there, and otherwise left.
        let label_distance = radius + 5.0;
        let label = if centre.x + label_distance + label.width() < sheet_width {
            label.at(centre.x + label_distance, baseline)
        } else {
            label.end().at(centre.x - label_distance, baseline)
        };
        let shapes = vec![
            Ink::Edge.stroke(1.2).dashed().path(line),
            Ink::Panel.fill().edged(Ink::Text, 2.0).circle(centre, radius - 1.0),
            Ink::Text.stroke(2.0).path(hands),
            Ink::Text.text(label),
        ];
        sheet.layer("clock", shapes);
        sheet.say(format!("The clock is at {now}."));
    }
}
