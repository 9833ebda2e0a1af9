//! The elements of a picture. SVG and the canvas both read these, so a record looks the same in both.

use crate::{Ink, Label, Paint, PathData, Point, Rect, Route, Segment};
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher, Hash};
use std::rc::Rc;

/// The geometry of a shape, without its paint.
#[derive(Debug, Clone, PartialEq)]
pub enum Outline {
    /// A rectangle, with its corner radius.
    Rect(Rect, f64),
    /// A circle, with its centre and radius.
    Circle(Point, f64),
    /// Any other outline.
    Path(PathData),
}

/// One element of the picture.
#[derive(Debug, Clone, PartialEq)]
pub enum Shape {
    /// An area or a line.
    Painted(Outline, Paint),
    /// A line of text.
    Text(Label),
    /// The shapes of one thing, such as a tile.
    Group(Group),
}

/// The shapes of one thing. An [`Animation`](crate::Animation) blends them only with those of the same thing.
#[derive(Debug, Clone, PartialEq)]
pub struct Group {
    /// Identifies the thing within its layer, in every drawing: see [`id_of`].
    pub id: u64,
    /// The shapes in drawing order, from back to front.
    pub shapes: Vec<Shape>,
    /// What the thing's position follows from.
    pub placement: Placement,
}

/// What the position of a [`Group`] follows from. Its shapes are at that position already, so only an animation needs it.
#[derive(Debug, Clone, PartialEq)]
pub enum Placement {
    /// The layout.
    Layout,
    /// The group's progress along a route.
    Route(Transit),
    /// The scale of a strip. The shapes reach beyond its visible part, because they may still be scrolling out.
    Strip(Scale),
    /// The scale of the strip around it. The shapes stand for records that never change, so a drawing only adds to them.
    Band,
    /// The scale of the strip around it. The shapes are paths of squares, which appear when their travellers have landed.
    Squares,
}

/// How far a thing has come on its route.
#[derive(Debug, Clone, PartialEq)]
pub struct Transit {
    #[allow(missing_docs)] // Plain data.
    pub route: Rc<Route>,
    /// The distance from the route's start, in pixels.
    pub distance: f64,
    /// Whether the thing has only just set off, however far it has come.
    pub is_departing: bool,
}

impl Transit {
    /// Whether the thing is at the end of its route.
    pub fn has_arrived(&self) -> bool {
        self.distance >= self.route.length()
    }
}

/// Where a strip has its offsets.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Scale {
    /// The part of the strip that is visible.
    pub clip: Rect,
    /// The x of offset 0, which can be far outside the picture.
    pub origin: f64,
    /// The distance from one offset to the next.
    pub pitch: f64,
}

/// Returns the id of the thing that `name` identifies.
pub fn id_of(name: impl Hash) -> u64 {
    BuildHasherDefault::<DefaultHasher>::default().hash_one(name)
}

impl Shape {
    /// Creates the group of the thing that `name` identifies.
    pub fn group(name: impl Hash, placement: Placement, shapes: Vec<Self>) -> Self {
        Self::Group(Group {
            id: id_of(name),
            shapes,
            placement,
        })
    }

    /// The colours of the shape: of its area or its letters, and of its stroke.
    pub fn inks(&self) -> [Option<Ink>; 2] {
        match self {
            Self::Painted(_, paint) => [paint.fill, paint.stroke.map(|(ink, _)| ink)],
            Self::Text(label) => [Some(label.ink), None],
            Self::Group(_) => [None, None],
        }
    }

    /// Returns the bounding box of a text. `None` for an empty text and for all other shapes.
    pub fn text_bounds(&self) -> Option<Rect> {
        match self {
            Self::Text(label) if !label.text.is_empty() => Some(label.bounds()),
            _ => None,
        }
    }

    /// Returns the part of the shape between the left and the right edge of `clip`. Only boxes can be cut, so any other
    /// shape is kept or dropped whole.
    fn clipped(mut self, clip: Rect) -> Option<Self> {
        let cut = |rect: &mut Rect| {
            let left = rect.x.max(clip.x);
            let right = rect.right().min(clip.right());
            rect.x = left;
            rect.w = right - left;
            left < right
        };
        let is_inside = |point: Point| (clip.x..=clip.right()).contains(&point.x);
        let is_visible = match &mut self {
            Self::Painted(Outline::Rect(rect, _), _) => cut(rect),
            Self::Painted(Outline::Circle(centre, _), _) => is_inside(*centre),
            Self::Painted(Outline::Path(path), _) => {
                path.0.retain_mut(|segment| match segment {
                    Segment::Box(rect, _) => cut(rect),
                    _ => true,
                });
                path.start().is_some_and(is_inside)
            }
            Self::Text(label) => label.opacity_beside(clip.x) > 0.9,
            Self::Group(_) => true,
        };
        is_visible.then_some(self)
    }
}

/// Returns the visible shapes among `shapes`, with each group replaced by the shapes in it. The shapes of a strip are
/// clipped to its visible part.
pub fn ungrouped<'s>(shapes: impl IntoIterator<Item = &'s Shape>) -> Vec<Shape> {
    fn add(all: &mut Vec<Shape>, shape: &Shape, clip: Option<Rect>) {
        match (shape, clip) {
            (Shape::Group(group), _) => {
                let clip = match group.placement {
                    Placement::Strip(scale) => Some(scale.clip),
                    _ => clip,
                };
                group.shapes.iter().for_each(|shape| add(all, shape, clip));
            }
            (_, Some(clip)) => all.extend(shape.clone().clipped(clip)),
            (_, None) => all.push(shape.clone()),
        }
    }
    let mut all = Vec::new();
    shapes.into_iter().for_each(|shape| add(&mut all, shape, None));
    all
}

/// A part of a picture, such as the ribbons of one key.
#[derive(Debug, Clone, PartialEq)]
pub struct Layer {
    /// An id that is the same in every drawing, such as `lane-3`.
    pub id: String,
    /// The shapes in drawing order, from back to front.
    pub shapes: Vec<Shape>,
}
