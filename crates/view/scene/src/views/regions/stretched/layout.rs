//! The sites are the corners of a triangle, which grows with the latency between them. The bars for the write latencies
//! are below it.

use super::model::{MAX_SITES, Stretched};
use crate::drawing::Sheet;
use crate::views::regions::symbols::client_size;
use partitura_draw::{Point, Rect, around, between};

/// The latency between sites at which the triangle fills the picture.
const FARTHEST_US: f64 = 80_000.0;

/// The layout of the stretched cluster at one moment.
pub(super) struct Layout {
    pub(super) sites: [Rect; MAX_SITES],
    /// The margin of the background around a site.
    pub(super) ground: f64,
    pub(super) producer: Rect,
    /// The lower right corner of the area for the sites.
    pub(super) corner: Point,
    pub(super) waits: Rect,
}

impl Layout {
    /// Lays out a stretched cluster: three sites in a triangle that stands on its tip, the producer beside the leader,
    /// and the write latencies below them.
    pub(super) fn new(sheet: &mut Sheet, model: &Stretched) -> Self {
        let (width, height) = sheet.size;
        // `ground` is the margin of the background around a site, and `w` and `h` are the size of a site.
        let ground = (0.022 * height).min(0.018 * width);
        // The bars for the write latencies take the bottom of the sheet, and the map takes the rest.
        let waits_height = (0.25 * height).clamp(70.0, 150.0);
        let map = Rect::new(0.0, 0.0, width, height - waits_height - 4.0).inset(ground + 5.0);
        let w = (0.26 * width).clamp(122.0, 280.0);
        let h = (0.28 * map.h).clamp(54.0, 112.0);

        // The sites move apart with the latency, from side by side (a `spread` of 0) to the edges of the map (1). `dx`
        // and `dy` are their distances from the centre.
        let spread = (model.farthest_us() as f64 / FARTHEST_US).min(1.0).sqrt();
        let distance = |near: f64, far: f64| near + (far - near).max(0.0) * spread;
        let dx = distance(w / 2.0 + 0.5 * ground, (map.w - w) / 2.0);
        let dy = distance(h / 2.0 + 0.5 * ground, (map.h - h) / 2.0);
        let Point { x, y } = map.centre();
        let sites = [(x, y + dy), (x - dx, y - dy), (x + dx, y - dy)].map(|(x, y)| around(Point::new(x, y), w, h));

        let producer = beside(
            &sites,
            model.leader.unwrap_or(0),
            client_size(sheet.font, 0.45 * h),
            0.06 * width,
        );
        // Keep the producer inside the map.
        let x = producer.x.min(map.right() - producer.w).max(map.x);
        let y = producer.y;
        Self {
            sites,
            ground,
            producer: Rect::new(x, y, producer.w, producer.h),
            corner: Point::new(map.right(), map.bottom()),
            waits: Rect::new(map.x, height - waits_height, map.w, waits_height - 5.0),
        }
    }

    /// Returns the two ends of the link between two sites, at the edges of their backgrounds.
    pub(super) fn link(&self, from: usize, to: usize) -> (Point, Point) {
        let [from, to] = [from, to].map(|index| self.sites[index].inset(-0.7 * self.ground));
        (edge_towards(from, to.centre()), edge_towards(to, from.centre()))
    }
}

/// Returns the bounds of the producer, close to the leader: beside the lower site, or below an upper one.
fn beside(sites: &[Rect; MAX_SITES], leader: usize, (w, h): (f64, f64), gap: f64) -> Rect {
    let lower_site = sites[0];
    let leader_site = sites[leader];
    let below = (leader_site.bottom() + 0.6 * h).min(lower_site.bottom() - h);
    match leader {
        0 => Rect::new(lower_site.x - gap - w, lower_site.centre().y - h / 2.0, w, h),
        1 => Rect::new(leader_site.x.min(lower_site.x - gap - w), below, w, h),
        _ => Rect::new((leader_site.right() - w).max(lower_site.right() + gap), below, w, h),
    }
}

/// Returns the point at which the line from the centre of `rect` to `point` leaves the rectangle.
pub(super) fn edge_towards(rect: Rect, point: Point) -> Point {
    let centre = rect.centre();
    let share = (rect.w / (point.x - centre.x).abs()).min(rect.h / (point.y - centre.y).abs()) / 2.0;
    between(centre, point, share.min(1.0))
}
