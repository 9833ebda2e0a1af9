//! What the picture is drawn with. SVG and the canvas both read these, so a record looks the same in both.

use crate::palette::Colour;
use crate::views::brokers::geometry::{Point, Rect};
use crate::views::brokers::label::{Label, LabelTone};
use partitura_lesson::{Symptom, Symptoms};
use partitura_run::trouble::Severity;
use std::f64::consts::TAU;
use std::fmt::Write;

/// A colour of `theme.css`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Ink {
    /// The ground of the page.
    Paper,
    /// The ground of a consumer.
    Panel,
    /// The ground of a lane.
    Cell,
    /// A hairline.
    Line,
    /// A line that must be seen.
    Edge,
    /// Names.
    Text,
    /// Details.
    Soft,
    /// Captions.
    Faint,
    /// All is well.
    Ok,
    /// It needs attention.
    Warn,
    /// A fault.
    Bad,
    /// What a lesson or a person points at.
    Focus,
    /// Letters on the colour of a key.
    OnKey,
    /// The colour of a key.
    Key(Colour),
}

impl Ink {
    /// Red, or a quiet colour if the symptom is intended.
    pub(crate) fn of_symptom(symptom: Symptom, intended: Symptoms) -> Self {
        if intended.has(symptom) { Self::Soft } else { Self::Bad }
    }

    /// Its custom property: `--paper`.
    pub fn token(self) -> &'static str {
        match self {
            Self::Paper => "--paper",
            Self::Panel => "--panel",
            Self::Cell => "--cell",
            Self::Line => "--line",
            Self::Edge => "--edge",
            Self::Text => "--ink",
            Self::Soft => "--soft",
            Self::Faint => "--faint",
            Self::Ok => "--ok",
            Self::Warn => "--warn",
            Self::Bad => "--bad",
            Self::Focus => "--focus",
            Self::OnKey => "--on-key",
            Self::Key(colour) => colour.token(),
        }
    }

    /// The colour of a key for a band or a bar. The neutral colour of a tile is too pale for them.
    pub(crate) fn without_letters(colour: Colour) -> Self {
        if colour == Colour::NONE {
            Self::Edge
        } else {
            Self::Key(colour)
        }
    }

    pub(crate) fn fill(self) -> Paint {
        Paint {
            fill: Some(self),
            stroke: None,
            is_dashed: false,
            opacity: 1.0,
        }
    }

    pub(crate) fn stroke(self, width: f64) -> Paint {
        Paint {
            fill: None,
            ..self.fill().edged(self, width)
        }
    }
}

impl From<Severity> for Ink {
    fn from(severity: Severity) -> Self {
        match severity {
            Severity::Fault => Self::Bad,
            Severity::Warning => Self::Warn,
        }
    }
}

/// How an outline is filled and stroked.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Paint {
    /// `None` leaves it empty.
    pub fill: Option<Ink>,
    /// The colour and the width of its edge.
    pub stroke: Option<(Ink, f64)>,
    /// Whether the edge has the dashes [`Paint::DASHES`].
    pub is_dashed: bool,
    /// From 0 to 1.
    pub opacity: f64,
}

impl Paint {
    /// The lengths of a dash and of a gap.
    pub const DASHES: [f64; 2] = [3.0, 5.0];

    pub(crate) fn edged(self, ink: Ink, width: f64) -> Self {
        let stroke = Some((ink, width));
        Self { stroke, ..self }
    }

    pub(crate) fn dashed_if(self, is_dashed: bool) -> Self {
        Self { is_dashed, ..self }
    }

    pub(crate) fn dashed(self) -> Self {
        self.dashed_if(true)
    }

    pub(crate) fn faded(self, opacity: f64) -> Self {
        Self { opacity, ..self }
    }

    pub(crate) fn rect(self, rect: Rect, corner: f64) -> Shape {
        Shape::Figure(Outline::Rect(rect, corner.min(rect.w / 2.0).min(rect.h / 2.0)), self)
    }

    pub(crate) fn circle(self, centre: Point, radius: f64) -> Shape {
        Shape::Figure(Outline::Circle(centre, radius), self)
    }

    pub(crate) fn path(self, path: PathData) -> Shape {
        Shape::Figure(Outline::Path(path.0), self)
    }
}

/// The form of a figure.
#[derive(Debug, Clone, PartialEq)]
pub enum Outline {
    /// With the radius of its corners.
    Rect(Rect, f64),
    /// With its radius.
    Circle(Point, f64),
    /// In SVG's path syntax.
    Path(String),
}

/// One element of the picture.
#[derive(Debug, Clone, PartialEq)]
pub enum Shape {
    /// An area or a line.
    Figure(Outline, Paint),
    /// A line of text. The ink takes the place of the label's tone.
    Text(Label, Ink),
    /// The letters of a row of tiles, each at its own centre.
    Letters {
        /// Each letter with its x.
        letters: Vec<(char, f64)>,
        /// Their baseline.
        y: f64,
        /// Their font size.
        size: f64,
    },
}

impl Shape {
    /// The place of a text; `None` for all other shapes.
    pub(crate) fn text_bounds(&self) -> Option<Rect> {
        match self {
            Self::Text(label, _) if !label.text.is_empty() => Some(label.bounds()),
            _ => None,
        }
    }
}

/// A text on the baseline `y`.
pub(crate) fn words(x: f64, y: f64, size: f64, text: impl Into<String>) -> Label {
    Label::new(x, y, size, LabelTone::Ink, text)
}

/// A text whose small letters are centred on `y`.
pub(crate) fn words_at(x: f64, y: f64, size: f64, text: impl Into<String>) -> Label {
    words(x, y + 0.36 * size, size, text)
}

impl Ink {
    pub(crate) fn text(self, label: Label) -> Shape {
        Shape::Text(label, self)
    }
}

/// A path in SVG's syntax, to a tenth of a unit.
#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct PathData(String);

impl PathData {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn add(&mut self, command: char, numbers: &[f64]) -> &mut Self {
        self.0.push(command);
        for number in numbers {
            // Whole numbers are written much faster than floats.
            let tenths = (number * 10.0).round() as i64;
            let sign = if tenths < 0 { "-" } else { "" };
            let _ = match tenths.abs() % 10 {
                0 => write!(self.0, "{} ", tenths / 10),
                rest => write!(self.0, "{sign}{}.{rest} ", tenths.abs() / 10),
            };
        }
        self
    }

    pub(crate) fn lines(points: &[(f64, f64)]) -> Self {
        let mut path = Self::default();
        path.add_lines(points);
        path
    }

    pub(crate) fn add_lines(&mut self, points: &[(f64, f64)]) {
        for (place, (x, y)) in points.iter().enumerate() {
            self.add(if place == 0 { 'M' } else { 'L' }, &[*x, *y]);
        }
    }

    /// Lines with round corners.
    pub(crate) fn rounded(points: &[Point], radius: f64) -> Self {
        let mut path = Self::default();
        for (place, point) in points.iter().enumerate() {
            let (Some(before), Some(after)) = (place.checked_sub(1).map(|place| points[place]), points.get(place + 1))
            else {
                path.add(if place == 0 { 'M' } else { 'L' }, &[point.x, point.y]);
                continue;
            };
            let near = |other: Point| between(*point, other, (radius / point.distance(other).max(1e-6)).min(0.5));
            let (from, to) = (near(before), near(*after));
            path.add('L', &[from.x, from.y])
                .add('Q', &[point.x, point.y, to.x, to.y]);
        }
        path
    }

    /// A curve that leaves and arrives level.
    pub(crate) fn add_curve(&mut self, from: Point, to: Point) {
        let middle = (from.x + to.x) / 2.0;
        self.add('M', &[from.x, from.y])
            .add('C', &[middle, from.y, middle, to.y, to.x, to.y]);
    }

    /// An area along level curves through these points. Each has the width of the area there.
    pub(crate) fn add_ribbon(&mut self, points: &[(Point, f64)]) {
        for side in [-0.5, 0.5] {
            let along = |place: usize| points[if side < 0.0 { place } else { points.len() - 1 - place }];
            let (first, width) = along(0);
            self.add(if side < 0.0 { 'M' } else { 'L' }, &[first.x, first.y + side * width]);
            for place in 1..points.len() {
                let ((from, from_width), (to, to_width)) = (along(place - 1), along(place));
                // On a slope the two edges move apart sideways, so that the ribbon keeps its width.
                let slope = ((to.y - from.y) / (to.x - from.x)).clamp(-1.1, 1.1);
                let most = (to.x - from.x).abs() / 4.0;
                let shift = (-side * from_width.min(to_width) * slope).clamp(-most, most);
                let middle = (from.x + to.x) / 2.0 + if shift.is_finite() { shift } else { 0.0 };
                let (from_y, to_y) = (from.y + side * from_width, to.y + side * to_width);
                self.add('C', &[middle, from_y, middle, to_y, to.x, to_y]);
            }
        }
        self.add('z', &[]);
    }

    pub(crate) fn add_box(&mut self, rect: Rect, corner: f64) {
        let r = corner.min(rect.w / 2.0).min(rect.h / 2.0);
        let (w, h) = (rect.w - 2.0 * r, rect.h - 2.0 * r);
        self.add('M', &[rect.x + r, rect.y]).add('h', &[w]);
        if r > 0.0 {
            self.add('q', &[r, 0.0, r, r]).add('v', &[h]).add('q', &[0.0, r, -r, r]);
            self.add('h', &[-w]).add('q', &[-r, 0.0, -r, -r]).add('v', &[-h]);
            self.add('q', &[0.0, -r, r, -r]);
        } else {
            self.add('v', &[h]).add('h', &[-w]);
        }
        self.add('z', &[]);
    }

    /// That share of a circle, clockwise from its top.
    pub(crate) fn arc(centre: Point, radius: f64, share: f64) -> Self {
        let mut path = Self::default();
        path.add('M', &[centre.x, centre.y - radius]);
        // Two halves, because an arc cannot end where it begins.
        for angle in [0.5, 1.0].map(|part| part * share.clamp(0.0, 1.0) * TAU) {
            let (x, y) = (centre.x + radius * angle.sin(), centre.y - radius * angle.cos());
            path.add('A', &[radius, radius, 0.0, 0.0, 1.0, x, y]);
        }
        path
    }

    pub(crate) fn cross(centre: Point, radius: f64) -> Self {
        let (x, y, r) = (centre.x, centre.y, radius);
        let mut path = Self::lines(&[(x - r, y - r), (x + r, y + r)]);
        path.add_lines(&[(x + r, y - r), (x - r, y + r)]);
        path
    }

    /// The head of an arrow at `tip`, which comes from the direction of `from`.
    pub(crate) fn add_arrow(&mut self, from: Point, tip: Point, size: f64) {
        let length = from.distance(tip).max(1e-6);
        let (x, y) = ((tip.x - from.x) / length * size, (tip.y - from.y) / length * size);
        let wing = |side: f64| (tip.x - x + side * y, tip.y - y - side * x);
        self.add_lines(&[wing(0.8), (tip.x, tip.y), wing(-0.8)]);
    }
}

pub(crate) fn between(from: Point, to: Point, share: f64) -> Point {
    Point::new(from.x + (to.x - from.x) * share, from.y + (to.y - from.y) * share)
}

/// The point of [`PathData::add_curve`] at that share of its way.
pub(crate) fn on_curve(from: Point, to: Point, share: f64) -> Point {
    let t = share;
    let (along, across) = (t * (1.5 - 1.5 * t + t * t), t * t * (3.0 - 2.0 * t));
    Point::new(from.x + (to.x - from.x) * along, from.y + (to.y - from.y) * across)
}

pub(crate) fn around(centre: Point, width: f64, height: f64) -> Rect {
    Rect::new(centre.x - width / 2.0, centre.y - height / 2.0, width, height)
}
