//! The symbol of a consumer: a person in a ring. The ring shows the fraction of time that the consumer is busy.

use crate::{Ink, PathData, Point, Shape, Sweep, around, text_at};

/// The status of a consumer, as its symbol shows it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ConsumerStatus {
    /// The consumer reads its partitions.
    Works,
    /// The consumer has no partition.
    Spare,
    /// The consumer waits for its group.
    Waits,
    /// The consumer's process is alive, but does not poll.
    Hangs,
    /// The consumer has shut down cleanly.
    Closed,
    /// The consumer's process was killed.
    Crashed,
}

/// The smallest ring radius, in pixels, that has space for both the person and the consumer's number.
const MIN_RADIUS_FOR_PERSON: f64 = 12.0;

/// The symbol of a consumer, with its number, status and utilisation.
#[derive(Debug, Clone, Copy, PartialEq)]
#[allow(missing_docs)] // Plain data.
pub struct ConsumerSymbol {
    /// The consumer's number. `None` if the symbol represents a group, or a consumer without a number.
    pub number: Option<u8>,
    pub status: ConsumerStatus,
    /// The consumer's utilisation, from 0 to 1, which fills the ring. `None` if there is nothing to measure.
    pub busy: Option<f64>,
    /// Whether the consumer is busy nearly all the time.
    pub is_hot: bool,
    /// The remaining fraction of a running timeout, from 0 to 1. If set, the ring shows it instead of `busy`.
    pub timeout: Option<f64>,
    /// The colour of the consumer's worst symptom, if it has any.
    pub symptom: Option<Ink>,
}

impl ConsumerSymbol {
    /// Creates a consumer symbol without a number, a utilisation or a symptom.
    pub fn new(status: ConsumerStatus) -> Self {
        Self {
            number: None,
            status,
            busy: None,
            is_hot: false,
            timeout: None,
            symptom: None,
        }
    }

    /// The colour of the consumer's ring, which depends on its status and symptom.
    pub fn ink(&self) -> Ink {
        match (self.status, self.symptom) {
            (ConsumerStatus::Crashed, _) => Ink::Bad,
            (_, Some(ink)) => ink,
            (ConsumerStatus::Waits | ConsumerStatus::Hangs, None) => Ink::Warn,
            _ if self.timeout.is_some() || self.is_hot => Ink::Warn,
            (ConsumerStatus::Works, None) => Ink::Ok,
            _ => Ink::Faint,
        }
    }

    /// The consumer's symbol.
    pub fn shapes(&self, centre: Point, radius: f64) -> Vec<Shape> {
        let mut shapes = self.ring(centre, radius, self.ink());
        shapes.extend(self.inside(centre, radius));
        shapes
    }

    fn ring(&self, centre: Point, radius: f64, ink: Ink) -> Vec<Shape> {
        let width = (0.26 * radius).max(2.0);
        let arc = |width: f64, share: f64| ink.stroke(width).path(PathData::arc(centre, radius, share));
        let track = match self.status {
            ConsumerStatus::Works => Ink::Panel.fill().edged(Ink::Line, width),
            _ => Ink::Paper.fill().edged(ink, 1.0).dashed(),
        };
        let full = match (self.timeout, self.busy) {
            (Some(left), _) => Some(arc(width, left)),
            _ if self.status != ConsumerStatus::Works => None,
            (None, Some(busy)) => (busy >= 0.005).then(|| arc(width, busy)),
            (None, None) => Some(arc(1.5, 1.0)),
        };
        [track.circle(centre, radius)].into_iter().chain(full).collect()
    }

    fn inside(&self, centre: Point, radius: f64) -> Vec<Shape> {
        let ink = self.ink();
        let symbol = 0.36 * radius;
        let own = if self.status == ConsumerStatus::Spare {
            Ink::Faint
        } else {
            Ink::Text
        };
        let number = |at: Point, size: f64| Some(text_at(at.x, at.y, size, self.number?.to_string()).strong().middle());
        let mut shapes = match self.status {
            ConsumerStatus::Crashed => vec![
                ink.stroke((0.2 * radius).max(1.5))
                    .path(PathData::cross(centre, symbol)),
            ],
            ConsumerStatus::Closed => vec![ink.fill().rect(around(centre, 1.8 * symbol, 1.8 * symbol), 1.0)],
            ConsumerStatus::Waits | ConsumerStatus::Hangs => {
                let bar = |side: f64| {
                    around(
                        Point::new(centre.x + side * 0.6 * symbol, centre.y),
                        0.65 * symbol,
                        2.2 * symbol,
                    )
                };
                vec![ink.fill().rect(bar(-1.0), 1.0), ink.fill().rect(bar(1.0), 1.0)]
            }
            _ if let Some(number) = number(centre, 10.0).filter(|_| radius < MIN_RADIUS_FOR_PERSON) => {
                vec![own.text(number)]
            }
            _ => person(
                centre,
                0.56 * radius,
                if self.status == ConsumerStatus::Spare {
                    own
                } else {
                    Ink::Soft
                },
            )
            .to_vec(),
        };
        let corner = Point::new(centre.x + 0.8 * radius, centre.y + 0.72 * radius);
        if let Some(number) = number(corner, 10.0).filter(|_| radius >= MIN_RADIUS_FOR_PERSON) {
            let tag = around(corner, (number.width() + 3.0).max(13.0), 13.0);
            shapes.extend([
                own.fill().edged(Ink::Panel, 1.0).rect(tag, 6.5),
                Ink::Paper.text(number),
            ]);
        }
        shapes
    }
}

pub(super) fn person(centre: Point, radius: f64, ink: Ink) -> [Shape; 2] {
    let bottom = centre.y + 0.9 * radius;
    let half = 0.85 * radius;
    let mut shoulders = PathData::default();
    shoulders.move_to(centre.x - half, bottom).arc_to(
        (half, 0.82 * radius),
        Sweep::Clockwise,
        Point::new(centre.x + half, bottom),
    );
    let head = Point::new(centre.x, centre.y - 0.52 * radius);
    [
        ink.fill().circle(head, 0.46 * radius),
        ink.fill().path(shoulders.closed()),
    ]
}
