//! The shapes of a rolling restart: a version, a barrier, an hourglass.

use partitura_draw::symbols::{cross_symbol, ring};
use partitura_draw::{Colour, Ink, PathData, Point, Shape, Sweep, around};
use partitura_engine::base::Micros;
use partitura_engine::sim::BrokerRestartState;
use std::f64::consts::PI;

// The version symbols, as multiples of their radius.
const STAR_SCALE: f64 = 1.15;
const EMPTY_STAR_SCALE: f64 = 0.55;
const RING_SCALE: f64 = 0.9;
const CIRCLE_SCALE: f64 = 0.75;
const STAR_INNER_SCALE: f64 = 0.48;
const STAR_POINTS: u8 = 5;

// A barrier, as shares of its height.
const BAR_WIDTH: f64 = 0.2;
const STRIPE_HEIGHT: f64 = 0.16;
const STRIPE_CENTRES: [f64; 2] = [-0.2, 0.2];

// Its arms when it is open or broken, as shares of half its height or of the width of the bar.
const ARM_WIDTH: f64 = 0.7;
const OPEN_ARM_TIP: f64 = 0.7;
const BROKEN_ARM_TIP: f64 = 0.4;
const CROSS_SIZE: f64 = 0.55;

// The corners of the hourglass and the handle of the wrench, in a circle of radius 1.
const GLASS: [(f64, f64); 4] = [(-0.6, -0.85), (0.6, -0.85), (-0.6, 0.85), (0.6, 0.85)];
const SAND: [(f64, f64); 3] = [(0.0, 0.15), (0.55, 0.85), (-0.55, 0.85)];
const WRENCH_HANDLE: [(f64, f64); 2] = [(-0.48, 0.48), (0.0, 0.0)];

// The jaw of the wrench is an arc, on a grid of 8 units to the radius.
const WRENCH_UNITS: f64 = 8.0;
const JAW_RADIUS: f64 = 2.7;
const JAW_NEAR: f64 = 1.7;
const JAW_FAR: f64 = 4.6;

/// The state of the barrier that is drawn between two brokers on the track of a rolling restart.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Barrier {
    /// The operator has not reached the barrier yet.
    Closed,
    /// The operator waits at the barrier.
    Holding,
    /// The operator has passed the barrier, and the previous broker is in sync.
    Open,
    /// The next broker is being restarted, although the previous one is not in sync.
    Broken,
}

/// The colour of the new version.
pub(in crate::views::brokers) fn new_ink() -> Ink {
    Ink::Key(Colour::from_rank(6))
}

/// Draws a circle for the old version, or a star for the new one. While the broker is down, a ring counts down around
/// an empty star.
pub(super) fn version(
    centre: Point,
    radius: f64,
    state: BrokerRestartState,
    (now_us, down_us): (Micros, Micros),
) -> Vec<Shape> {
    match state {
        BrokerRestartState::Started => vec![new_ink().fill().path(star(centre, radius * STAR_SCALE))],
        BrokerRestartState::Down(until_us) => {
            let left = until_us.saturating_sub(now_us) as f64 / down_us.max(1) as f64;
            let mut shapes = ring(centre, radius * RING_SCALE, left, new_ink()).to_vec();
            shapes.push(new_ink().stroke(1.2).path(star(centre, radius * EMPTY_STAR_SCALE)));
            shapes
        }
        BrokerRestartState::Waiting | BrokerRestartState::Stopping => {
            vec![Ink::Edge.fill().circle(centre, radius * CIRCLE_SCALE)]
        }
        BrokerRestartState::Removed => Vec::new(),
    }
}

fn star(centre: Point, radius: f64) -> PathData {
    let corner = |index: u8| {
        let angle = f64::from(index) * PI / f64::from(STAR_POINTS);
        let reach = [radius, radius * STAR_INNER_SCALE][usize::from(index % 2)];
        (centre.x + reach * angle.sin(), centre.y - reach * angle.cos())
    };
    let mut path = PathData::lines(&Vec::from_iter((0..2 * STAR_POINTS).map(corner)));
    path.close();
    path
}

impl Barrier {
    /// Draws the barrier across the track, centred on `centre` and `height` pixels high.
    pub(super) fn shapes(self, centre: Point, height: f64) -> Vec<Shape> {
        let half = height / 2.0;
        match self {
            Self::Closed => striped_bar(centre, height, Ink::Edge),
            Self::Holding => striped_bar(centre, height, Ink::Warn),
            Self::Open => vec![open_arms(
                centre,
                height,
                Point::new(half * OPEN_ARM_TIP, half * OPEN_ARM_TIP),
                Ink::Ok,
            )],
            Self::Broken => {
                let arms = open_arms(centre, height, Point::new(half, half * BROKEN_ARM_TIP), Ink::Bad);
                [arms]
                    .into_iter()
                    .chain(cross_symbol(centre, half * CROSS_SIZE, Ink::Bad))
                    .collect()
            }
        }
    }
}

fn striped_bar(centre: Point, height: f64, ink: Ink) -> Vec<Shape> {
    let width = height * BAR_WIDTH;
    let mut shapes = vec![ink.fill().rect(around(centre, width, height), 2.0)];
    for share in STRIPE_CENTRES {
        let stripe = around(
            Point::new(centre.x, centre.y + share * height),
            width,
            height * STRIPE_HEIGHT,
        );
        shapes.push(Ink::Paper.fill().faded(0.75).rect(stripe, 0.0));
    }
    shapes
}

/// Draws the two halves of a barrier, swung open. `tip` is the offset of the lower half's free end from `centre`.
fn open_arms(centre: Point, height: f64, tip: Point, ink: Ink) -> Shape {
    let width = height * BAR_WIDTH;
    let hinge_y = height / 2.0 - width / 3.0;
    let mut path = PathData::default();
    for side in [-1.0, 1.0] {
        path.add_lines(&[
            (centre.x, centre.y + side * hinge_y),
            (centre.x + tip.x, centre.y + side * tip.y),
        ]);
    }
    ink.stroke(width * ARM_WIDTH).path(path)
}

pub(super) fn hourglass(centre: Point, radius: f64) -> [Shape; 2] {
    let mut glass = PathData::scaled_lines(centre, radius, &GLASS);
    glass.close();
    let sand = PathData::scaled_lines(centre, radius, &SAND);
    [
        Ink::Paper.fill().edged(Ink::Warn, 2.0).path(glass),
        Ink::Warn.fill().path(sand),
    ]
}

/// Draws the operator of a rolling restart as a wrench in a disc.
pub(super) fn operator(centre: Point, radius: f64) -> [Shape; 2] {
    let unit = radius / WRENCH_UNITS;
    let jaw = (JAW_RADIUS * unit, JAW_RADIUS * unit);
    // The jaw goes the long way around, past the point where the handle joins it.
    let back = Point::new(
        centre.x + WRENCH_HANDLE[1].0 * radius,
        centre.y + WRENCH_HANDLE[1].1 * radius,
    );
    let mut wrench = PathData::scaled_lines(centre, radius, &WRENCH_HANDLE);
    wrench
        .move_to(centre.x + JAW_FAR * unit, centre.y - JAW_NEAR * unit)
        .arc_to(jaw, Sweep::Clockwise, back)
        .arc_to(
            jaw,
            Sweep::Clockwise,
            Point::new(centre.x + JAW_NEAR * unit, centre.y - JAW_FAR * unit),
        );
    [
        Ink::Text.fill().circle(centre, radius),
        Ink::Paper.stroke(2.0 * unit).path(wrench),
    ]
}
