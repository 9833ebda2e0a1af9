//! Semantic colours, and the fill and stroke of shapes.

use crate::{Colour, Label, Outline, PathData, Point, Rect, Shape};

/// A colour of `theme.css`, named by its purpose.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Ink {
    /// The background of the page.
    Paper,
    /// The background of a consumer.
    Panel,
    /// The background of a partition's lane.
    Cell,
    /// A background tint, used for closed log segments.
    Lead,
    /// The colour of hairlines.
    Line,
    /// The colour of lines that must be clearly visible.
    Edge,
    /// The main text colour, used for names.
    Text,
    /// The secondary text colour, used for details.
    Soft,
    /// The faintest text colour, used for captions.
    Faint,
    /// The colour of a healthy state.
    Ok,
    /// The colour of something that needs attention.
    Warn,
    /// The colour of a fault.
    Bad,
    /// The highlight colour for an element that a lesson or the user points at.
    Focus,
    /// The colour of a leader's crown.
    Crown,
    /// The colour of letters on a key-coloured background.
    OnKey,
    /// The colour of a key.
    Key(Colour),
    /// The colour of a key's record that has been read.
    Read(Colour),
}

impl Ink {
    /// Draws a text on a patch of this colour, which hides the lines behind it.
    pub fn behind(self, label: Label) -> [Shape; 2] {
        [self.fill().rect(label.bounds().inset(-1.0), 2.0), Shape::Text(label)]
    }

    #[cfg(test)]
    pub(crate) fn all() -> impl Iterator<Item = Self> {
        use Ink::{Bad, Cell, Crown, Edge, Faint, Focus, Lead, Line, Ok, OnKey, Panel, Paper, Soft, Text, Warn};
        let named = [
            Paper, Panel, Cell, Lead, Line, Edge, Text, Soft, Faint, Ok, Warn, Bad, Focus, Crown, OnKey,
        ];
        named
            .into_iter()
            .chain(Colour::all().map(Self::Key))
            .chain(Colour::all().map(Self::Read))
    }

    /// The colour's CSS custom property, such as `--paper`.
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
            Self::Read(colour) => colour.read_token(),
        }
    }

    /// Returns the ink for a key's colour on a band or a bar. The neutral colour becomes `Edge`, because it is too pale
    /// for these shapes.
    pub fn without_letters(colour: Colour) -> Self {
        if colour == Colour::NONE {
            Self::Edge
        } else {
            Self::Key(colour)
        }
    }

    /// Returns a shape that draws `label` in this colour.
    pub fn text(self, label: Label) -> Shape {
        Shape::Text(label.ink(self))
    }

    /// Returns a paint that fills with this colour and has no stroke.
    pub fn fill(self) -> Paint {
        Paint {
            fill: Some(self),
            stroke: None,
            is_dashed: false,
            is_flat: false,
            opacity: 1.0,
        }
    }

    /// Returns a paint that strokes a line of `width` pixels in this colour and has no fill.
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
    /// The fill colour. `None` leaves the shape unfilled.
    pub fill: Option<Ink>,
    /// The colour and width of the stroke. `None` draws no stroke.
    pub stroke: Option<(Ink, f64)>,
    /// Whether the stroke is dashed, with the pattern [`Paint::DASHES`].
    pub is_dashed: bool,
    /// Whether a line ends flat at its last point. Otherwise its ends are round.
    pub is_flat: bool,
    /// The opacity, from 0 (transparent) to 1 (opaque).
    pub opacity: f64,
}

impl Paint {
    /// The dash pattern: the lengths of a dash and of a gap, in pixels.
    pub const DASHES: [f64; 2] = [3.0, 5.0];

    /// Adds a stroke of the given colour and width.
    pub fn edged(self, ink: Ink, width: f64) -> Self {
        let stroke = Some((ink, width));
        Self { stroke, ..self }
    }

    /// Sets whether the stroke is dashed.
    pub fn dashed_if(self, is_dashed: bool) -> Self {
        Self { is_dashed, ..self }
    }

    /// Makes the stroke dashed.
    pub fn dashed(self) -> Self {
        self.dashed_if(true)
    }

    /// Gives a line flat ends instead of round ones, as needed for a band.
    pub fn flat(self) -> Self {
        Self { is_flat: true, ..self }
    }

    /// SVG's `stroke-dasharray`; `None` for a solid line.
    pub fn dash_array(&self) -> Option<String> {
        self.is_dashed
            .then(|| format!("{} {}", Self::DASHES[0], Self::DASHES[1]))
    }

    /// The value of SVG's `opacity` attribute. `None` if the paint is opaque.
    pub fn opacity_text(&self) -> Option<String> {
        (self.opacity < 1.0).then(|| format!("0.{:02}", (100.0 * self.opacity) as u8))
    }

    /// Sets the opacity, from 0 to 1.
    pub fn faded(self, opacity: f64) -> Self {
        Self { opacity, ..self }
    }

    /// Returns a rectangle with this paint and the corner radius `corner`.
    pub fn rect(self, rect: Rect, corner: f64) -> Shape {
        let w = rect.w.max(0.0);
        let h = rect.h.max(0.0);
        Shape::Painted(
            Outline::Rect(Rect { w, h, ..rect }, corner.min(w / 2.0).min(h / 2.0).max(0.0)),
            self,
        )
    }

    /// Returns a circle with this paint.
    pub fn circle(self, centre: Point, radius: f64) -> Shape {
        Shape::Painted(Outline::Circle(centre, radius), self)
    }

    /// Returns a shape that draws `path` with this paint.
    pub fn path(self, path: PathData) -> Shape {
        Shape::Painted(Outline::Path(path), self)
    }
}
