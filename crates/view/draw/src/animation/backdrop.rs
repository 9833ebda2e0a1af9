//! Finds the shapes of a frame that stand still, so that a painter can keep them as an image. Large outlines, and above all
//! dashed ones, take most of the time of a frame, and rarely change.
//!
//! **Invariant:** the backdrop and then the other shapes give the same picture as all shapes in their order.

use super::FrameShape;
use crate::{Outline, Rect, Shape, around};
use std::rc::Rc;
use tiny_sort::stable::sort_by_key;

/// The least time between two additions to a backdrop, in microseconds. Each makes the painter paint it again.
const GROWS_EVERY_US: u64 = 1_000_000;

/// The shapes that a painter has as an image.
#[derive(Debug, Default)]
pub struct Backdrop {
    /// From back to front.
    shapes: Vec<Rc<Shape>>,
    /// Their ids, sorted.
    ids: Vec<u64>,
    /// The display time at which shapes were last allowed to join.
    grown_us: u64,
}

/// What a painter has to do for a frame. Both lists go from back to front.
#[derive(Debug)]
pub struct Repaint<'f> {
    /// The shapes of the backdrop, if it has changed.
    pub backdrop: Option<Vec<&'f FrameShape>>,
    /// The shapes to paint on top of it.
    pub foreground: Vec<&'f FrameShape>,
}

impl Backdrop {
    /// Splits the frame of the display time `at_us` into a backdrop, which has the shapes that stand still, and a
    /// foreground. Remembers the backdrop, because the painter keeps it as an image until it changes.
    pub fn split<'f>(&mut self, frame: &'f [FrameShape], at_us: u64) -> Repaint<'f> {
        // Each addition makes the painter paint the backdrop again, so new shapes join it only now and then.
        let may_grow = at_us >= self.grown_us + GROWS_EVERY_US;
        if may_grow {
            self.grown_us = at_us;
        }

        let mut backdrop = Vec::new();
        let mut foreground = Vec::new();
        let mut foreground_bounds: Vec<Rect> = Vec::new();
        for item in frame {
            // A shape without bounds paints nothing.
            let Some(bounds) = item.clip.or_else(|| bounds(&item.shape)) else {
                continue;
            };
            // `self.ids` has the shapes that are in the backdrop already.
            let is_candidate = item.is_still && (may_grow || self.ids.binary_search(&item.id).is_ok());
            // The backdrop is painted first, so it cannot take a shape that lies in front of one of the foreground.
            if is_candidate && !foreground_bounds.iter().any(|other| other.overlaps(&bounds)) {
                backdrop.push(item);
            } else {
                foreground.push(item);
                // The cells of a strip all have its clip as their bounds. One copy keeps the list short.
                foreground_bounds.pop_if(|last| *last == bounds);
                foreground_bounds.push(bounds);
            }
        }

        let is_kept = |(item, kept): (&&FrameShape, &Rc<Shape>)| Rc::ptr_eq(&item.shape, kept);
        let is_same = backdrop.len() == self.shapes.len() && backdrop.iter().zip(&self.shapes).all(is_kept);
        if !is_same {
            self.shapes = backdrop.iter().map(|item| item.shape.clone()).collect();
            self.ids = backdrop.iter().map(|item| item.id).collect();
            sort_by_key(&mut self.ids, |id| *id);
        }
        Repaint {
            // `None` tells the painter to keep its image.
            backdrop: (!is_same).then_some(backdrop),
            foreground,
        }
    }
}

/// Returns a box around all that `shape` paints; `None` if that is nothing.
fn bounds(shape: &Shape) -> Option<Rect> {
    let Shape::Painted(outline, paint) = shape else {
        return shape.text_bounds();
    };
    let bounds = match outline {
        Outline::Rect(rect, _) => *rect,
        Outline::Circle(centre, radius) => around(*centre, 2.0 * radius, 2.0 * radius),
        Outline::Path(path) => path.bounds()?,
    };
    Some(bounds.inset(-paint.stroke.map_or(0.0, |(_, width)| width / 2.0)))
}
