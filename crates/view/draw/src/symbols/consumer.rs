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

    /// Draws the ring, with an arc for the time left of a timeout, or else for the utilisation.
    fn ring(&self, centre: Point, radius: f64, ink: Ink) -> Vec<Shape> {
        let width = (0.26 * radius).max(2.0);
        let arc = |width: f64, share: f64| ink.stroke(width).path(PathData::arc(centre, radius, share));
        let track = match self.status {
            ConsumerStatus::Works => Ink::Panel.fill().edged(Ink::Line, width),
            _ => Ink::Paper.fill().edged(ink, 1.0).dashed(),
        };
        let filled = if let Some(left) = self.timeout {
            Some(arc(width, left))
        } else if self.status == ConsumerStatus::Works {
            match self.busy {
                // Below half a percent there is no arc, because its round end would show as a dot.
                Some(busy) => (busy >= 0.005).then(|| arc(width, busy)),
                // Without a utilisation to show, the ring is a thin full circle.
                None => Some(arc(1.5, 1.0)),
            }
        } else {
            None
        };
        [track.circle(centre, radius)].into_iter().chain(filled).collect()
    }

    /// Draws what is inside the ring: a cross, a stop or pause sign, or a person. It also draws the consumer's number.
    fn inside(&self, centre: Point, radius: f64) -> Vec<Shape> {
        let ink = self.ink();
        // The proportions are tuned by eye.
        let sign_radius = 0.36 * radius;
        let is_spare = self.status == ConsumerStatus::Spare;
        let number_ink = if is_spare { Ink::Faint } else { Ink::Text };
        let person_ink = if is_spare { Ink::Faint } else { Ink::Soft };
        let has_space_for_both = radius >= MIN_RADIUS_FOR_PERSON;
        let number = |at: Point, size: f64| Some(text_at(at.x, at.y, size, self.number?.to_string()).strong().middle());

        // A crashed consumer gets a cross, and a closed one a stop sign. In a small ring, the number replaces the
        // person.
        let mut shapes = match self.status {
            ConsumerStatus::Crashed => vec![
                ink.stroke((0.2 * radius).max(1.5))
                    .path(PathData::cross(centre, sign_radius)),
            ],
            ConsumerStatus::Closed => vec![
                ink.fill()
                    .rect(around(centre, 1.8 * sign_radius, 1.8 * sign_radius), 1.0),
            ],
            ConsumerStatus::Waits | ConsumerStatus::Hangs => {
                // A pause sign has one bar on the left (-1) and one on the right (1).
                let bar = |side: f64| {
                    around(
                        Point::new(centre.x + side * 0.6 * sign_radius, centre.y),
                        0.65 * sign_radius,
                        2.2 * sign_radius,
                    )
                };
                vec![ink.fill().rect(bar(-1.0), 1.0), ink.fill().rect(bar(1.0), 1.0)]
            }
            ConsumerStatus::Works | ConsumerStatus::Spare => {
                if !has_space_for_both && let Some(number) = number(centre, 10.0) {
                    vec![number_ink.text(number)]
                } else {
                    person(centre, 0.56 * radius, person_ink).to_vec()
                }
            }
        };

        // In a large ring, the number is a tag at the lower right.
        let corner = Point::new(centre.x + 0.8 * radius, centre.y + 0.72 * radius);
        if has_space_for_both && let Some(number) = number(corner, 10.0) {
            let tag = around(corner, (number.width() + 3.0).max(13.0), 13.0);
            shapes.extend([
                number_ink.fill().edged(Ink::Panel, 1.0).rect(tag, 6.5),
                Ink::Paper.text(number),
            ]);
        }
        shapes
    }
}

/// Draws a head and shoulders that reach about `radius` from `centre`. The proportions are tuned by eye.
pub(super) fn person(centre: Point, radius: f64, ink: Ink) -> [Shape; 2] {
    let bottom = centre.y + 0.9 * radius;
    let half_width = 0.85 * radius;
    let mut shoulders = PathData::default();
    shoulders.move_to(centre.x - half_width, bottom).arc_to(
        (half_width, 0.82 * radius),
        Sweep::Clockwise,
        Point::new(centre.x + half_width, bottom),
    );
    let head = Point::new(centre.x, centre.y - 0.52 * radius);
    [
        ink.fill().circle(head, 0.46 * radius),
        ink.fill().path(shoulders.closed()),
    ]
}
