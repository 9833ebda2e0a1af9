//! Colours by their meaning, and how an outline is painted with them.

use crate::{Colour, Label, Outline, PathData, Point, Rect, Shape};

/// A colour of `theme.css`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Ink {
    /// The ground of the page.
    Paper,
    /// The ground of a consumer.
    Panel,
    /// The ground of a lane.
    Cell,
    /// The ground of what leads.
    Lead,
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
    /// The colour of something that needs attention.
    Warn,
    /// A fault.
    Bad,
    /// What a lesson or a person points at.
    Focus,
    /// The crown of a leader.
    Crown,
    /// Letters on the colour of a key.
    OnKey,
    /// The colour of a key.
    Key(Colour),
}

impl Ink {
    #[cfg(test)]
    pub(crate) fn all() -> impl Iterator<Item = Self> {
        use Ink::{Bad, Cell, Crown, Edge, Faint, Focus, Lead, Line, Ok, OnKey, Panel, Paper, Soft, Text, Warn};
        let named = [
            Paper, Panel, Cell, Lead, Line, Edge, Text, Soft, Faint, Ok, Warn, Bad, Focus, Crown, OnKey,
        ];
        named.into_iter().chain(Colour::all().map(Self::Key))
    }

    /// The colour's custom property: `--paper`.
    pub fn token(self) -> &'static str {
        match self {
            Self::Paper => "--paper",
            Self::Panel => "--panel",
            Self::Cell => "--cell",
            Self::Lead => "--lead",
            Self::Crown => "--crown",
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
    pub fn without_letters(colour: Colour) -> Self {
        if colour == Colour::NONE {
            Self::Edge
        } else {
            Self::Key(colour)
        }
    }

    /// The label in this colour.
    pub fn text(self, label: Label) -> Shape {
        Shape::Text(label.ink(self))
    }

    /// An area without an edge.
    pub fn fill(self) -> Paint {
        Paint {
            fill: Some(self),
            stroke: None,
            is_dashed: false,
            is_flat: false,
            opacity: 1.0,
        }
    }

    /// A line of that width.
    pub fn stroke(self, width: f64) -> Paint {
        Paint {
            fill: None,
            ..self.fill().edged(self, width)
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
    /// Whether a line ends flat at its last point. Otherwise its ends are round.
    pub is_flat: bool,
    /// From 0 to 1.
    pub opacity: f64,
}

impl Paint {
    /// The lengths of a dash and of a gap.
    pub const DASHES: [f64; 2] = [3.0, 5.0];

    /// With an edge of that width.
    pub fn edged(self, ink: Ink, width: f64) -> Self {
        let stroke = Some((ink, width));
        Self { stroke, ..self }
    }

    /// With a dashed edge, or not.
    pub fn dashed_if(self, is_dashed: bool) -> Self {
        Self { is_dashed, ..self }
    }

    /// With a dashed edge.
    pub fn dashed(self) -> Self {
        self.dashed_if(true)
    }

    /// With flat ends, for a band.
    pub fn flat(self) -> Self {
        Self { is_flat: true, ..self }
    }

    /// SVG's `stroke-dasharray`; `None` for a solid line.
    pub fn dash_array(&self) -> Option<String> {
        self.is_dashed
            .then(|| format!("{} {}", Self::DASHES[0], Self::DASHES[1]))
    }

    /// SVG's `opacity`; `None` if nothing shines through.
    pub fn opacity_text(&self) -> Option<String> {
        (self.opacity < 1.0).then(|| format!("0.{:02}", (100.0 * self.opacity) as u8))
    }

    /// With that opacity, from 0 to 1.
    pub fn faded(self, opacity: f64) -> Self {
        Self { opacity, ..self }
    }

    /// A rectangle whose corners have that radius.
    pub fn rect(self, rect: Rect, corner: f64) -> Shape {
        let (w, h) = (rect.w.max(0.0), rect.h.max(0.0));
        Shape::Figure(
            Outline::Rect(Rect { w, h, ..rect }, corner.min(w / 2.0).min(h / 2.0).max(0.0)),
            self,
        )
    }

    /// A circle.
    pub fn circle(self, centre: Point, radius: f64) -> Shape {
        Shape::Figure(Outline::Circle(centre, radius), self)
    }

    /// Any outline.
    pub fn path(self, path: PathData) -> Shape {
        Shape::Figure(Outline::Path(path.0), self)
    }
}
