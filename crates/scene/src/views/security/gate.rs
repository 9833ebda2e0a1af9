//! The three checks, and their signs: a padlock, a key and a list.

use partitura_draw::{Ink, PathData, Point, Rect, Shape, around};
use partitura_engine::wire::Credentials;

/// A check of a broker, in the order in which a client meets them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Gate {
    Tls,
    Password,
    Acl,
}

impl Gate {
    pub(super) const ALL: [Self; 3] = [Self::Tls, Self::Password, Self::Acl];

    /// The check that is about this mistake.
    pub(super) fn about(credentials: Credentials) -> Option<Self> {
        match credentials {
            Credentials::Valid => None,
            Credentials::ExpiredCertificate => Some(Self::Tls),
            Credentials::NoPassword | Credentials::WrongPassword => Some(Self::Password),
            Credentials::ReadOnly => Some(Self::Acl),
        }
    }

    /// From long to short.
    pub(super) fn names(self) -> [&'static str; 2] {
        [["TLS", "TLS"], ["Password", "SASL"], ["ACL", "ACL"]][self as usize]
    }

    /// Its sign, in a square of that size.
    pub(super) fn sign(self, centre: Point, size: f64, ink: Ink) -> Vec<Shape> {
        let at = |x: f64, y: f64| (centre.x + x * size, centre.y + y * size);
        let point = |x: f64, y: f64| Point::new(centre.x + x * size, centre.y + y * size);
        let pen = ink.stroke((size * 0.1).max(1.3));
        match self {
            Self::Tls => {
                let (mut shackle, end) = (PathData::lines(&[at(-0.22, 0.0), at(-0.22, -0.2)]), at(0.22, -0.2));
                shackle.add('A', &[0.22 * size, 0.22 * size, 0.0, 0.0, 1.0, end.0, end.1]);
                shackle.add('V', &[centre.y]);
                let body = Rect::new(centre.x - 0.36 * size, centre.y - 0.05 * size, 0.72 * size, 0.52 * size);
                let hole = Ink::Paper.fill().circle(body.centre(), size * 0.08);
                vec![pen.path(shackle), ink.fill().rect(body, size * 0.08), hole]
            }
            Self::Password => {
                let mut blade = PathData::lines(&[at(-0.08, 0.0), at(0.46, 0.0), at(0.46, 0.22)]);
                blade.add_lines(&[at(0.25, 0.0), at(0.25, 0.18)]);
                vec![pen.circle(point(-0.28, 0.0), size * 0.19), pen.path(blade)]
            }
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
