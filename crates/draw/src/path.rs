//! Paths in SVG's syntax.

use crate::length::write_length;
use crate::{Point, Rect, between};
use std::f64::consts::TAU;

/// A path in SVG's syntax, to a tenth of a unit.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct PathData(pub(crate) String);

impl PathData {
    /// Whether nothing was added.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Adds a command of SVG with its numbers.
    pub fn add(&mut self, command: char, numbers: &[f64]) -> &mut Self {
        self.0.push(command);
        for number in numbers {
            write_length(&mut self.0, *number);
            self.0.push(' ');
        }
        self
    }

    /// Creates a polyline through `points`.
    pub fn lines(points: &[(f64, f64)]) -> Self {
        let mut path = Self::default();
        path.add_lines(points);
        path
    }

    /// Adds straight lines through the points.
    pub fn add_lines(&mut self, points: &[(f64, f64)]) {
        for (index, (x, y)) in points.iter().enumerate() {
            self.add(if index == 0 { 'M' } else { 'L' }, &[*x, *y]);
        }
    }

    /// Creates a polyline through `points`, which are relative to `centre` and in units of `size`.
    pub fn scaled_lines(centre: Point, size: f64, points: &[(f64, f64)]) -> Self {
        let position = |(x, y): &(f64, f64)| (centre.x + x * size, centre.y + y * size);
        Self::lines(&points.iter().map(position).collect::<Vec<_>>())
    }

    /// Creates several polylines inside `rect`. Their points are given as fractions of its width and height.
    pub fn within(rect: Rect, lines: &[&[(f64, f64)]]) -> Self {
        let position = |(x, y): &(f64, f64)| (rect.x + x * rect.w, rect.y + y * rect.h);
        let mut path = Self::default();
        for line in lines {
            path.add_lines(&line.iter().map(position).collect::<Vec<_>>());
        }
        path
    }

    /// Closes the outline with a line back to its first point.
    pub fn closed(mut self) -> Self {
        self.add('z', &[]);
        self
    }

    /// Creates a polyline through `points` whose corners are rounded with `radius`.
    pub fn rounded(points: &[Point], radius: f64) -> Self {
        let mut path = Self::default();
        for (index, point) in points.iter().enumerate() {
            let (Some(before), Some(after)) = (index.checked_sub(1).map(|index| points[index]), points.get(index + 1))
            else {
                path.add(if index == 0 { 'M' } else { 'L' }, &[point.x, point.y]);
                continue;
            };
            let near = |other: Point| between(*point, other, (radius / point.distance(other).max(1e-6)).min(0.5));
            let from = near(before);
            let to = near(*after);
            path.add('L', &[from.x, from.y])
                .add('Q', &[point.x, point.y, to.x, to.y]);
        }
        path
    }

    /// Adds a Bézier curve that is horizontal at both ends.
    pub fn add_curve(&mut self, from: Point, to: Point) {
        let middle = (from.x + to.x) / 2.0;
        self.add('M', &[from.x, from.y])
            .add('C', &[middle, from.y, middle, to.y, to.x, to.y]);
    }

    /// Adds a rectangle with the corner radius `corner`.
    pub fn add_box(&mut self, rect: Rect, corner: f64) {
        let r = corner.min(rect.w / 2.0).min(rect.h / 2.0);
        let w = rect.w - 2.0 * r;
        let h = rect.h - 2.0 * r;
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

    /// Creates an arc that covers the fraction `share` of a circle, clockwise from its top.
    pub fn arc(centre: Point, radius: f64, share: f64) -> Self {
        let mut path = Self::default();
        path.add('M', &[centre.x, centre.y - radius]);
        // Two halves, because an arc cannot end where it begins.
        for angle in [0.5, 1.0].map(|part| part * share.clamp(0.0, 1.0) * TAU) {
            let x = centre.x + radius * angle.sin();
            let y = centre.y - radius * angle.cos();
            path.add('A', &[radius, radius, 0.0, 0.0, 1.0, x, y]);
        }
        path
    }

    /// Creates a diagonal cross that extends `radius` to each side of `centre`.
    pub fn cross(centre: Point, radius: f64) -> Self {
        let x = centre.x;
        let y = centre.y;
        let r = radius;
        let mut path = Self::lines(&[(x - r, y - r), (x + r, y + r)]);
        path.add_lines(&[(x + r, y - r), (x - r, y + r)]);
        path
    }

    /// Adds an arrowhead at `tip` that points away from `from`.
    pub fn add_arrow(&mut self, from: Point, tip: Point, size: f64) {
        let length = from.distance(tip).max(1e-6);
        let x = (tip.x - from.x) / length * size;
        let y = (tip.y - from.y) / length * size;
        let wing = |side: f64| (tip.x - x + side * y, tip.y - y - side * x);
        self.add_lines(&[wing(0.8), (tip.x, tip.y), wing(-0.8)]);
    }
}
