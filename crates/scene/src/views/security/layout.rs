//! The layout of the *Security* view: the applications on the left, a wall across all rows for each security check, and
//! the resources on the right.

use super::gate::Gate;
use super::model::Application;
use crate::drawing::Sheet;
use partitura_draw::{Course, Point, Rect};
use partitura_engine::wire::Acl;
use partitura_lesson::Detail;
use tiny_sort::stable::sort_by_key;

pub(super) struct SecurityLayout<'a> {
    /// One row for each application, in the same order.
    pub(super) rows: Vec<ApplicationRow>,
    /// The bounds of each resource, with an ACL that names the resource.
    pub(super) resources: Vec<(&'a Acl, Rect)>,
    pub(super) walls: Vec<(Gate, Rect)>,
    /// The size of the symbol on top of each wall. A wall stands for one security check of the broker.
    pub(super) symbol: f64,
    /// The side length of a record's tile.
    pub(super) tile: f64,
    /// The font size of names.
    pub(super) font: f64,
}

/// The layout of one application: its card and the lines to its resources. Its exception is drawn above the card.
pub(super) struct ApplicationRow {
    pub(super) card: Rect,
    /// One line for each of the application's permissions, in the same order.
    pub(super) roads: Vec<Road>,
}

/// The line from an application to a resource, through the security checks.
pub(super) struct Road {
    pub(super) start: Point,
    /// The point where the lines of one application fan out.
    pub(super) fork: Point,
    /// The bounds of the permission's badge, in front of its door in the ACL wall.
    pub(super) badge: Rect,
    pub(super) door: Point,
    /// The index of the resource in [`SecurityLayout::resources`].
    pub(super) resource: usize,
    pub(super) end: Point,
}

impl Road {
    /// Returns the line's segments: from the application to the permission's badge, and on to the resource.
    pub(super) fn courses(&self) -> [Course; 4] {
        let badge = Point::new(self.badge.x, self.door.y);
        [
            Course::Arc(self.start, self.fork, 0.0),
            Course::Horizontal(self.fork, badge),
            Course::Arc(badge, self.door, 0.0),
            Course::Horizontal(self.door, self.end),
        ]
    }

    /// The points that a record passes on its way to the resource.
    pub(super) fn route(&self) -> [Point; 5] {
        let badge = Point::new(self.badge.x, self.door.y);
        [self.start, self.fork, badge, self.door, self.end]
    }
}

/// The minimum and maximum height of one permission, in pixels.
const PITCH: (f64, f64) = (26.0, 130.0);

impl<'a> SecurityLayout<'a> {
    pub(super) fn new(sheet: &mut Sheet, applications: &'a [Application]) -> Self {
        let (width, height) = sheet.size;
        let margin = if sheet.is_narrow() { 6.0 } else { 16.0 };
        let symbol = (height * 0.08).min(width * 0.07).clamp(18.0, 46.0);
        let top = symbol + sheet.font + 10.0;
        let head = sheet.font + 12.0;
        // A card needs more height than one permission.
        let units = |application: &Application| (application.permissions.len() as f64).max(1.8);
        let all = applications.iter().map(units).sum::<f64>();
        let heads = head * applications.len() as f64;
        let pitch = ((height - top - heads - 8.0) / all).clamp(PITCH.0, PITCH.1);
        let needed = top + heads + pitch * all + 8.0;
        if needed > height + 0.5 {
            sheet.grow_to(needed);
        }
        let bottom = height.max(needed) - 4.0;

        let is_shut_out = |application: &Application| !application.passes(Gate::Password);
        let authenticates = sheet.style.details.has(Detail::Authentication) || applications.iter().any(is_shut_out);
        let [side, fork, acl, right] = match authenticates {
            true => [0.25, 0.445, 0.7, 0.77],
            false => [0.29, 0.31, 0.6, 0.705],
        }
        .map(|share| share * width);
        let thickness = (width * 0.02).clamp(9.0, 20.0);
        let wall = |x: f64| Rect::new(x - thickness / 2.0, top, thickness, bottom - top);
        let mut walls = vec![(Gate::Acl, wall(acl))];
        if authenticates {
            walls.extend([(Gate::Tls, wall(0.3 * width)), (Gate::Password, wall(0.425 * width))]);
        }

        let font = (width / 52.0).min(pitch * 0.42).clamp(sheet.badge_font(), 18.0);
        let badge = (
            font * if authenticates { 6.4 } else { 7.5 },
            (font * 2.1).min(pitch - 4.0),
        );
        let mut y = top + (height - needed).max(0.0) / 2.0;
        let mut rows = Vec::new();
        let mut resources = Vec::<(&Acl, f64, f64)>::new();
        for application in applications {
            let card = Rect::new(margin, y + head, side - margin, pitch * units(application));
            y = card.bottom();
            let mut roads = Vec::new();
            for (index, (_, right)) in application.permissions.iter().enumerate() {
                let y = card.y + card.h * (index as f64 + 0.5) / application.permissions.len() as f64;
                let is_same =
                    |other: &Acl| (other.resource_type, &other.name) == (right.acl.resource_type, &right.acl.name);
                let resource = resources
                    .iter()
                    .position(|(other, ..)| is_same(other))
                    .unwrap_or_else(|| {
                        resources.push((&right.acl, 0.0, 0.0));
                        resources.len() - 1
                    });
                resources[resource].1 += y;
                resources[resource].2 += 1.0;
                let x = acl - thickness / 2.0 - font * 0.7 - badge.0;
                roads.push(Road {
                    start: Point::new(card.right(), card.centre().y),
                    fork: Point::new(fork, card.centre().y),
                    badge: Rect::new(x, y - badge.1 / 2.0, badge.0, badge.1),
                    door: Point::new(acl, y),
                    resource,
                    end: Point::default(),
                });
            }
            rows.push(ApplicationRow { card, roads });
        }

        // The resources share the height of all cards, in the order in which the roads cross least.
        let mut order: Vec<usize> = (0..resources.len()).collect();
        sort_by_key(&mut order, |index| (resources[*index].1 / resources[*index].2) as usize);
        let first = rows[0].card.y;
        let gap = head.min(pitch * 0.3);
        let each = (y - first + gap) / resources.len() as f64;
        let mut resources: Vec<_> = resources.iter().map(|(acl, ..)| (*acl, Rect::default())).collect();
        for (rank, index) in order.into_iter().enumerate() {
            resources[index].1 = Rect::new(right, first + each * rank as f64, width - margin - right, each - gap);
        }
        for row in &mut rows {
            // Sort the doors of an application in the vertical order of their resources.
            let heights: Vec<f64> = row.roads.iter().map(|road| road.door.y).collect();
            let mut order: Vec<usize> = (0..heights.len()).collect();
            sort_by_key(&mut order, |index| resources[row.roads[*index].resource].1.y as usize);
            for (index, y) in order.into_iter().zip(heights) {
                let road = &mut row.roads[index];
                let rect = resources[road.resource].1;
                (road.door.y, road.badge.y) = (y, y - badge.1 / 2.0);
                road.end = Point::new(rect.x, y.clamp(rect.y + 0.2 * rect.h, rect.y + 0.8 * rect.h));
            }
        }
        Self {
            rows,
            resources,
            walls,
            symbol,
            tile: (width * 0.04).min(pitch * 0.36).clamp(13.0, 28.0),
            font,
        }
    }

    /// Returns the point on `road` at which `gate` stops a client.
    pub(super) fn stop(&self, gate: Gate, road: &Road) -> Point {
        match self.walls.iter().find(|(own, _)| *own == gate) {
            Some((_, wall)) if gate != Gate::Acl => Point::new(wall.x, road.start.y),
            _ => road.door,
        }
    }
}
