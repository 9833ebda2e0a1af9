//! A link as a QR code that a class can scan. `docs/guide/handouts.md` has the calculation behind the two limits.

use qrcode::bits::Bits;
use qrcode::{Color, EcLevel, QrCode, Version};
use std::fmt::Write as _;

/// The white margin that the standard asks for, in squares.
const QUIET_ZONE: usize = 4;

/// How well the back row of a classroom can scan a projected QR code.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum QrReach {
    /// The code can be scanned from the back row without zooming.
    BackRow,
    /// The back row has to zoom to 2×.
    WithZoom,
}

/// A QR code, ready for an SVG.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct QrPicture {
    /// Width and height in squares, with the margin.
    pub size: usize,
    /// The dark squares as the `d` of a `<path>`, with one unit for each square.
    pub path: String,
    /// How well the back row of a classroom can scan the code.
    pub reach: QrReach,
}

impl QrPicture {
    /// The longest link, in bytes, whose code the back row can scan without zooming: 77 × 77 squares.
    const MAX_FOR_BACK_ROW: usize = 520;
    /// The longest link that gets a code, in bytes: 117 × 117 squares.
    pub const MAX_BYTES: usize = 1273;

    /// The smallest code for a link. `None` if the link is longer than [`QrPicture::MAX_BYTES`].
    #[must_use]
    pub fn new(link: &str) -> Option<Self> {
        if link.len() > Self::MAX_BYTES {
            return None;
        }
        // A screen has no stains, so larger squares help more than error correction does. So take the smallest of the
        // 40 versions (sizes) that fits, and only then the highest level of correction.
        let levels = [EcLevel::H, EcLevel::Q, EcLevel::M, EcLevel::L];
        let code = (1..=40).find_map(|version| levels.iter().find_map(|level| encode(link, version, *level)))?;
        let mut path = String::new();
        for (y, row) in (QUIET_ZONE..).zip(code.to_colors().chunks(code.width())) {
            let mut x = QUIET_ZONE;
            for squares in row.chunk_by(Color::eq) {
                let width = squares.len();
                if squares[0] == Color::Dark {
                    // In SVG path syntax, this is one rectangle for the whole run of dark squares.
                    let _ = write!(path, "M{x} {y}h{width}v1h-{width}z");
                }
                x += width;
            }
        }
        let is_short = link.len() <= Self::MAX_FOR_BACK_ROW;
        Some(Self {
            size: code.width() + 2 * QUIET_ZONE,
            path,
            reach: if is_short { QrReach::BackRow } else { QrReach::WithZoom },
        })
    }
}

/// Encodes the link in byte mode only, so that the size of the code depends only on the link's length. Returns `None`
/// if the link does not fit that version and level.
fn encode(link: &str, version: i16, level: EcLevel) -> Option<QrCode> {
    let mut bits = Bits::new(Version::Normal(version));
    bits.push_byte_data(link.as_bytes()).ok()?;
    bits.push_terminator(level).ok()?;
    QrCode::with_bits(bits, level).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_limit_is_the_longest_link_for_its_size() {
        let code = |length| QrPicture::new(&"aB1".repeat(500)[..length]).map(|code| (code.size - 8, code.reach));
        assert_eq!(code(520), Some((77, QrReach::BackRow)));
        assert_eq!(code(521), Some((81, QrReach::WithZoom)));
        assert_eq!(code(1273), Some((117, QrReach::WithZoom)));
        assert_eq!(code(1274), None);
    }

    #[test]
    fn the_path_starts_with_the_corner_mark_inside_the_margin() {
        assert!(
            QrPicture::new("https://example.org")
                .unwrap()
                .path
                .starts_with("M4 4h7v1h-7z")
        );
    }
}
