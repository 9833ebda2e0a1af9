//! Maps slider positions to values of a setting. Small ranges are linear; wide ranges are
//! logarithmic and yield round numbers.

/// The highest slider position.
pub const MAX_POSITION: u32 = 1000;

/// The range of a slider, which maps its positions to the values of a setting.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Scale {
    /// The smallest value.
    pub min: u64,
    /// The largest value.
    pub max: u64,
}

impl Scale {
    fn is_linear(self) -> bool {
        self.max - self.min <= 100
    }

    fn log_span(self) -> f64 {
        ((self.max - self.min) as f64).ln_1p()
    }

    /// The slider position of a value, from 0 to [`MAX_POSITION`].
    #[must_use]
    pub fn position(self, value: u64) -> u32 {
        let above = value.clamp(self.min, self.max) - self.min;
        let part = if self.max == self.min {
            0.0
        } else if self.is_linear() {
            above as f64 / (self.max - self.min) as f64
        } else {
            (above as f64).ln_1p() / self.log_span()
        };
        (part * f64::from(MAX_POSITION)).round() as u32
    }

    /// The value at a slider position.
    #[must_use]
    pub fn value(self, index: u32) -> u64 {
        let part = f64::from(index.min(MAX_POSITION)) / f64::from(MAX_POSITION);
        if self.is_linear() {
            return self.min + (part * (self.max - self.min) as f64).round() as u64;
        }
        if index >= MAX_POSITION {
            return self.max;
        }
        round(self.min + (part * self.log_span()).exp_m1().round() as u64).clamp(self.min, self.max)
    }

    /// The slider distance for one press of an arrow key.
    #[must_use]
    pub fn step(self) -> u32 {
        if self.is_linear() {
            (MAX_POSITION / u32::try_from(self.max - self.min).unwrap_or(MAX_POSITION).max(1)).max(1)
        } else {
            MAX_POSITION / 100
        }
    }
}

/// Rounds to two significant digits.
fn round(value: u64) -> u64 {
    let mut unit = 1;
    while value / unit >= 100 {
        unit *= 10;
    }
    (value + unit / 2) / unit * unit
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_small_range_is_linear_and_every_value_can_be_reached() {
        let scale = Scale { min: 1, max: 64 };
        for value in 1..=64 {
            assert_eq!(scale.value(scale.position(value)), value);
        }
        assert_eq!(Scale { min: 3, max: 3 }.value(Scale { min: 3, max: 3 }.position(3)), 3);
    }

    #[test]
    fn a_wide_range_is_logarithmic_and_yields_round_numbers() {
        let scale = Scale { min: 0, max: 1_000_000 };
        assert_eq!((scale.value(0), scale.value(MAX_POSITION)), (0, 1_000_000));
        assert_eq!(scale.value(MAX_POSITION / 2), 1_000);
        for index in 0..=MAX_POSITION {
            let value = scale.value(index);
            assert_eq!(round(value), value);
            assert!(value <= scale.value(index + 1));
        }
    }

    #[test]
    fn values_out_of_range_are_clamped() {
        let scale = Scale { min: 5, max: 9 };
        assert_eq!((scale.position(0), scale.position(100)), (0, MAX_POSITION));
    }
}
