//! The line along which a tile, a dot or a message travels.

use crate::{Course, Placement, Point, Shape, Transit, between};
use std::rc::Rc;

/// A polyline, with the distances along it.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Route {
    /// Each point with its distance from the first, in pixels.
    points: Vec<(Point, f64)>,
}

impl Route {
    /// Creates the route through `points`.
    pub fn new(points: impl IntoIterator<Item = Point>) -> Self {
        let mut route = Self::default();
        points.into_iter().for_each(|point| route.push(point));
        route
    }

    /// Creates the route along `courses`.
    pub fn along(courses: &[Course]) -> Self {
        Self::new(courses.iter().flat_map(|course| course.points()))
    }

    fn push(&mut self, point: Point) {
        let distance = self
            .points
            .last()
            .map_or(0.0, |(last, distance)| distance + last.distance(point));
        self.points.push((point, distance));
    }

    /// The length in pixels.
    pub fn length(&self) -> f64 {
        self.points.last().map_or(0.0, |(_, distance)| *distance)
    }

    /// Returns the point at `distance` pixels from the start, or the nearer end if there is none.
    pub fn at(&self, distance: f64) -> Point {
        let next = self.points.partition_point(|(_, own)| *own <= distance);
        match (self.points[..next].last(), self.points.get(next)) {
            (Some(&(from, start)), Some(&(to, end))) => between(from, to, (distance - start) / (end - start)),
            (Some(&(end, _)), None) | (None, Some(&(end, _))) => end,
            (None, None) => Point::default(),
        }
    }

    /// Returns the unit vector that points across the route at `distance`. It turns gradually at a corner.
    pub fn across(&self, distance: f64) -> Point {
        const REACH: f64 = 12.0;
        let (from, to) = (self.at(distance - REACH), self.at(distance + REACH));
        let length = from.distance(to).max(1e-9);
        Point::new((from.y - to.y) / length, (to.x - from.x) / length)
    }

    /// Returns the thing `id` at `distance` along `route`. `draw` gets its position.
    pub fn traveller(route: &Rc<Self>, id: u64, distance: f64, draw: &dyn Fn(Point) -> Vec<Shape>) -> Shape {
        let transit = Transit {
            route: route.clone(),
            distance,
            is_departing: false,
        };
        Shape::group(id, Placement::Route(transit), draw(route.at(distance)))
    }
}
