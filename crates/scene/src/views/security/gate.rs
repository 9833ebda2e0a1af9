//! The three security checks and their symbols: a padlock for TLS, a key for SASL, and a list for ACLs.

use partitura_draw::{Ink, PathData, Point, Shape, around, symbols};

/// A security check of a broker. The variants are in the order in which a client goes through them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Gate {
    Tls,
    Password,
    Acl,
}

impl Gate {
    /// The long and the short label of the gate.
    pub(super) fn names(self) -> [&'static str; 2] {
        [["TLS", "TLS"], ["SASL", "SASL"], ["ACL", "ACL"]][self as usize]
    }

    /// Draws the gate's symbol in a square whose side is `size`.
    pub(super) fn symbol(self, centre: Point, size: f64, ink: Ink) -> Vec<Shape> {
        let at = |x: f64, y: f64| (centre.x + x * size, centre.y + y * size);
        let point = |x: f64, y: f64| Point::new(centre.x + x * size, centre.y + y * size);
        let pen = ink.stroke((size * 0.1).max(1.3));
        match self {
            Self::Tls => symbols::padlock(point(0.0, 0.47), 0.92 * size, ink).to_vec(),
            Self::Password => symbols::door_key(point(-0.28, 0.0), 0.19 * size, pen).to_vec(),
            Self::Acl => {
                let mut lines = PathData::default();
                for y in [-0.22, 0.0, 0.22] {
                    lines.add_lines(&[at(-0.19, y), at(-0.17, y)]);
                    lines.add_lines(&[at(-0.02, y), at(0.19, y)]);
                }
                let thin = ink.stroke((size * 0.08).max(1.1));
                vec![
                    thin.rect(around(centre, size * 0.7, size * 0.88), size * 0.08),
                    thin.path(lines),
                ]
            }
        }
    }
}
