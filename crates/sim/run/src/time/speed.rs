//! The stops of the speed slider: a 1–2–5 scale, which is even on a logarithmic axis.

use partitura_lesson::Speed;

/// The speeds of the slider's stops, in thousandths of real time, the slowest first. Full speed follows as the last
/// stop.
const STOPS: [u32; 13] = [
    10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000,
];
/// The last stop of the slider, which is full speed. Stops count from 0.
pub const LAST: usize = STOPS.len();

/// Returns the index of the slider stop that is nearest to `speed` on the logarithmic axis.
pub fn notch(speed: Speed) -> usize {
    let Speed::Permille(permille) = speed else {
        return LAST;
    };
    let log = f64::from(permille.max(1)).ln();
    let distance = |stop: u32| (f64::from(stop).ln() - log).abs();
    let nearest = (0..LAST).min_by(|a, b| distance(STOPS[*a]).total_cmp(&distance(STOPS[*b])));
    nearest.unwrap_or(0)
}

/// The speed at a stop of the slider. From [`LAST`] on, it is full speed.
pub fn at_notch(notch: usize) -> Speed {
    STOPS.get(notch).map_or(Speed::Max, |stop| Speed::Permille(*stop))
}

/// Returns the speed one slider stop faster, or full speed if there is none.
pub fn faster(speed: Speed) -> Speed {
    at_notch(notch(speed) + 1)
}

/// Returns the speed one slider stop slower, or the slowest if there is none.
pub fn slower(speed: Speed) -> Speed {
    at_notch(notch(speed).saturating_sub(1))
}

/// Describes a speed for screen readers, such as `1/20 of real time`.
pub fn spoken(speed: Speed) -> String {
    let written = speed.to_string();
    match speed {
        Speed::Max => "as fast as possible".to_owned(),
        Speed::Permille(1000) => "real time".to_owned(),
        Speed::Permille(n) if n > 1000 => format!("{} times real time", written.trim_end_matches('×')),
        Speed::Permille(_) => format!("{} of real time", written.trim_end_matches('×')),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_stop_is_written_and_found_again() {
        let written: Vec<String> = (0..=LAST).map(|stop| at_notch(stop).to_string()).collect();
        assert_eq!(
            written.join(" "),
            "1/100 1/50 1/20 1/10 1/5 1/2 1× 2× 5× 10× 20× 50× 100× max"
        );
        (0..=LAST).for_each(|stop| assert_eq!(notch(at_notch(stop)), stop));
        assert_eq!(notch(Speed::Permille(250)), 4, "1/4 lies nearest to 1/5");
    }

    #[test]
    fn the_first_and_the_last_stop_are_the_ends() {
        assert_eq!(faster(Speed::Max), Speed::Max);
        assert_eq!(slower(Speed::Permille(10)), Speed::Permille(10));
        assert_eq!(spoken(slower(Speed::Permille(1_000))), "1/2 of real time");
    }
}
