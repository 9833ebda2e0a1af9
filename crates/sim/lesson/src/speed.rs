//! Playback speed of a step.

use partitura_engine::setup::decimal;
use std::fmt;
use std::str::FromStr;

/// The playback speed: the ratio of virtual time to wall-clock time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Speed {
    /// Thousandths of real time, from 10 (1/100) to 100 000 (100×).
    Permille(u32),
    /// As fast as the machine can simulate.
    Max,
}

impl Speed {
    /// Returns the ratio of virtual time to wall-clock time. `Max` counts as 100.
    #[must_use]
    pub fn virtual_per_wall(self) -> f64 {
        match self {
            Self::Permille(permille) => f64::from(permille.max(1)) / 1_000.0,
            Self::Max => 100.0,
        }
    }
}

impl FromStr for Speed {
    type Err = String;

    /// Parses `max`, a fraction such as `1/50`, or a factor such as `2.5x`, into thousandths of real time.
    fn from_str(text: &str) -> Result<Self, String> {
        let text = text.trim();
        if text == "max" {
            return Ok(Speed::Max);
        }
        // The second argument of `decimal::parse` is the number of decimals: with 3, it returns thousandths.
        let permille = if let Some(divisor) = text.strip_prefix("1/") {
            decimal::parse(divisor, 0)
                .ok()
                .filter(|divisor| *divisor > 0 && 1000_u64.is_multiple_of(*divisor))
                .map(|divisor| 1000 / divisor)
        } else {
            decimal::parse(text.trim_end_matches(['x', '×']), 3).ok()
        };
        // From 1/100 to 100 times real time.
        let in_range = permille.filter(|permille| (10..=100_000).contains(permille));
        in_range
            .and_then(|permille| u32::try_from(permille).ok())
            .map(Speed::Permille)
            .ok_or_else(|| {
                format!(
                    "speed must be a part of real time such as 1/50, 1/100 to 100×, or max, not {}",
                    decimal::shorten(text)
                )
            })
    }
}

/// Displays as `1/50`, `1×` or `max`.
impl fmt::Display for Speed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Speed::Max => f.write_str("max"),
            Speed::Permille(n) if (1..1000).contains(&n) && 1000 % n == 0 => write!(f, "1/{}", 1000 / n),
            Speed::Permille(n) => write!(f, "{}×", decimal::format(u64::from(n), 3)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn speeds_are_read_as_they_are_written() {
        for text in ["1/100", "1/50", "1/8", "1/2", "1×", "2.5×", "100×", "max"] {
            assert_eq!(text.parse::<Speed>().unwrap().to_string(), text);
        }
        assert_eq!("10".parse(), Ok(Speed::Permille(10_000)));
        assert_eq!("2x".parse(), Ok(Speed::Permille(2_000)));
        for wrong in ["", "0", "1/0", "1/3", "1/200", "101×", "fast", "-1", "1/-2"] {
            assert!(wrong.parse::<Speed>().is_err(), "{wrong}");
        }
    }
}
