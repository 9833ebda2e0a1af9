//! A length that grows with the picture.

/// A share of another length, limited to a range of whole pixels.
#[derive(Debug, Clone, Copy)]
pub(super) struct Extent {
    share: f64,
    min: f64,
    max: f64,
}

impl Extent {
    pub(super) const fn new(share: f64, min: f64, max: f64) -> Self {
        Self { share, min, max }
    }

    /// Returns this share of `whole`, in pixels.
    pub(super) fn of(self, whole: f64) -> f64 {
        (whole * self.share).clamp(self.min, self.max).floor()
    }
}
