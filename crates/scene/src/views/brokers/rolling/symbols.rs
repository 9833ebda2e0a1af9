//! The shapes of a rolling restart: a version, a barrier, an hourglass.

use partitura_draw::symbols::{cross_symbol, ring};
use partitura_draw::{Colour, Ink, PathData, Point, Shape, around};
use partitura_engine::base::Micros;
use partitura_engine::sim::BrokerRestartState;
use std::f64::consts::PI;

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
        BrokerRestartState::Started => vec![new_ink().fill().path(star(centre, radius * 1.15))],
        BrokerRestartState::Down(until_us) => {
            let left = until_us.saturating_sub(now_us) as f64 / down_us.max(1) as f64;
            let mut shapes = ring(centre, radius * 0.9, left, new_ink()).to_vec();
            shapes.push(new_ink().stroke(1.2).path(star(centre, radius * 0.55)));
            shapes
        }
        BrokerRestartState::Waiting | BrokerRestartState::Stopping => {
            vec![Ink::Edge.fill().circle(centre, radius * 0.75)]
        }
        BrokerRestartState::Removed => Vec::new(),
    }
}

fn star(centre: Point, radius: f64) -> PathData {
    let corner = |index: u8| {
        let angle = f64::from(index) * PI / 5.0;
        let reach = [radius, radius * 0.48][usize::from(index % 2)];
        (centre.x + reach * angle.sin(), centre.y - reach * angle.cos())
    };
    let mut path = PathData::lines(&Vec::from_iter((0..10).map(corner)));
    path.add('z', &[]);
    path
}

impl Barrier {
    /// Draws the barrier across the track, centred on `centre` and `height` pixels high.
    pub(super) fn shapes(self, centre: Point, height: f64) -> Vec<Shape> {
        let width = height * 0.2;
        let half = height / 2.0;
        let arms = |ink: Ink, from: f64, bent: f64| {
            let mut path = PathData::default();
            for side in [-1.0, 1.0] {
                let tip = (centre.x + bent, centre.y + side * from);
                path.add_lines(&[(centre.x, centre.y + side * (half - width / 3.0)), tip]);
            }
            ink.stroke(width * 0.7).path(path)
        };
        let striped = |ink: Ink| {
            let stripe =
                |position: f64| around(Point::new(centre.x, centre.y + position * height), width, height * 0.16);
            let stripes = [-0.2, 0.2].map(|position| Ink::Paper.fill().faded(0.75).rect(stripe(position), 0.0));
            let bar = ink.fill().rect(around(centre, width, height), 2.0);
            [bar].into_iter().chain(stripes).collect()
        };
        match self {
            Self::Closed => striped(Ink::Edge),
            Self::Holding => striped(Ink::Warn),
            Self::Open => vec![arms(Ink::Ok, half * 0.7, half * 0.7)],
            Self::Broken => {
                let cross = cross_symbol(centre, half * 0.55, Ink::Bad);
                [arms(Ink::Bad, half * 0.4, half)].into_iter().chain(cross).collect()
            }
        }
    }
}

pub(super) fn hourglass(centre: Point, radius: f64) -> [Shape; 2] {
    let at = |x: f64, y: f64| (centre.x + x * radius, centre.y + y * radius);
    let mut glass = PathData::lines(&[at(-0.6, -0.85), at(0.6, -0.85), at(-0.6, 0.85), at(0.6, 0.85)]);
    glass.add('z', &[]);
    let sand = PathData::lines(&[at(0.0, 0.15), at(0.55, 0.85), at(-0.55, 0.85)]);
    [
        Ink::Paper.fill().edged(Ink::Warn, 2.0).path(glass),
        Ink::Warn.fill().path(sand),
    ]
}

/// Draws the operator of a rolling restart as a wrench in a disc.
pub(super) fn operator(centre: Point, radius: f64) -> [Shape; 2] {
    let unit = radius / 8.0;
    let mut wrench = PathData::scaled_lines(centre, radius, &[(-0.48, 0.48), (0.0, 0.0)]);
    wrench.add('M', &[centre.x + 4.6 * unit, centre.y - 1.7 * unit]).add(
        'A',
        &[
            2.7 * unit,
            2.7 * unit,
            0.0,
            1.0,
            1.0,
            centre.x + 1.7 * unit,
            centre.y - 4.6 * unit,
        ],
    );
    [
        Ink::Text.fill().circle(centre, radius),
        Ink::Paper.stroke(2.0 * unit).path(wrench),
    ]
}
