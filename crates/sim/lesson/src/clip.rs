//! Timing of a step's clip, the stretch of the run that the step plays.

use crate::file::error::FieldResult;
use crate::file::reader::Value;
use crate::{Speed, Step};
use partitura_engine::base::Micros;
use std::ops::Range;

/// Minimum viewing time before and after a step's event, in microseconds of wall time.
pub const MIN_VIEWING_US: u64 = 1_000_000;
/// The viewing time of a fast-forwarded part of a clip, in microseconds of wall-clock time. It is long enough to watch
/// a timeout.
const FAST_VIEWING_US: u64 = 2_500_000;

impl Step {
    /// The virtual time at which the step's clip ends.
    #[must_use]
    pub fn until_us(&self) -> Micros {
        self.at_us + self.run_us.unwrap_or(0)
    }

    /// The skipped part of the clip that contains `now`.
    #[must_use]
    pub fn skip_at(&self, now: Micros) -> Option<&Range<Micros>> {
        self.skips.iter().find(|skip| skip.contains(&now))
    }

    /// The next skipped part of the clip that starts at `now` or later.
    #[must_use]
    pub fn next_skip(&self, now: Micros) -> Option<&Range<Micros>> {
        self.skips.iter().find(|skip| skip.start >= now)
    }

    /// Returns the playback speed if `now` is in a fast-forwarded part of the clip. Such a part takes 2.5 seconds, or
    /// less if the clip's normal `speed` is already higher.
    #[must_use]
    pub fn fast_speed_at(&self, now: Micros, speed: Speed) -> Option<Speed> {
        let Speed::Permille(permille) = speed else { return None };
        let part = self.fast.iter().find(|part| part.contains(&now))?;
        Some(Speed::Permille(fast_permille(part, permille)))
    }

    /// The first moment after `now` at which a part that is played fast begins or ends.
    #[must_use]
    pub fn next_speed_change(&self, now: Micros) -> Option<Micros> {
        let mut changes = self.fast.iter().flat_map(|part| [part.start, part.end]);
        changes.find(|change| *change > now)
    }

    /// Viewing time of a part of the clip, in microseconds of wall time. 0 if the run plays at maximum speed.
    #[must_use]
    pub fn viewing_us(&self, of: &Range<Micros>) -> u64 {
        let Some(Speed::Permille(permille)) = self.speed else {
            return 0;
        };
        let played = of.start.max(self.at_us)..of.end.min(self.until_us());
        let played_us = played.end.saturating_sub(played.start);
        let overlap_us = |part: &Range<Micros>| part.end.min(played.end).saturating_sub(part.start.max(played.start));

        let skipped_or_fast_us: Micros = self.skips.iter().chain(&self.fast).map(overlap_us).sum();
        let normal_viewing_us = played_us.saturating_sub(skipped_or_fast_us) * 1000 / u64::from(permille);
        let fast_viewing_us = |part| overlap_us(part) * 1000 / u64::from(fast_permille(part, permille));
        normal_viewing_us + self.fast.iter().map(fast_viewing_us).sum::<u64>()
    }

    /// Returns whether an event at that time is visible in the clip, with enough viewing time before and after it. A clip
    /// that waits for the reader needs none before it, because its first picture has been on the screen.
    #[must_use]
    pub fn is_seen(&self, at: Micros) -> bool {
        let has_waited = self.button.is_some() || self.ask.is_some();
        (self.at_us..=self.until_us()).contains(&at)
            && self.skip_at(at).is_none()
            && (has_waited || self.viewing_us(&(self.at_us..at)) >= MIN_VIEWING_US)
            && self.viewing_us(&(at..self.until_us())) >= MIN_VIEWING_US
    }
}

/// Returns the speed of a fast-forwarded part, in thousandths of real time. It is never below the speed of the clip.
fn fast_permille(part: &Range<Micros>, clip_permille: u32) -> u32 {
    let permille = (part.end - part.start) / (FAST_VIEWING_US / 1000);
    u32::try_from(permille).unwrap_or(u32::MAX).max(clip_permille)
}

/// Reads the parts of a clip that are skipped or played fast: `[[6.5, 14.2]]`. They must not overlap `skips`.
pub(crate) fn read_parts(
    value: &Value,
    clip: &Range<Micros>,
    skips: &[Range<Micros>],
) -> FieldResult<Vec<Range<Micros>>> {
    let mut parts: Vec<Range<Micros>> = Vec::new();
    for pair in value.list()? {
        let [from, until] = &pair.list()?[..] else {
            return Err(pair.error("a part of a clip is written as [from, until], in seconds".to_owned()));
        };
        let part = from.seconds()?..until.seconds()?;
        let earliest = parts.last().map_or(clip.start, |last| last.end);
        if part.start < earliest || part.end <= part.start || part.end > clip.end {
            let message = "the parts lie inside the clip, one after the other, each with its end behind its start";
            return Err(pair.error(message.to_owned()));
        }
        if skips.iter().any(|skip| skip.start < part.end && part.start < skip.end) {
            return Err(pair.error("a part of a clip is either skipped or played fast, not both".to_owned()));
        }
        parts.push(part);
    }
    Ok(parts)
}

#[cfg(test)]
mod tests {
    use crate::{Scenario, Speed};

    fn step(more: &str) -> Result<super::Step, String> {
        let file = format!(
            "format = 1\nid = \"x\"\ntitle = \"X\"\nsummary = \"X.\"\nuntil = 60\n\
             [[step]]\nat = 10\ntitle = \"X\"\ntext = \"X.\"\nspeed = \"1/2\"\nrun = 10\n{more}"
        );
        let read = Scenario::parse(&file).map_err(|error| error.to_string());
        read.map(|scenario| scenario.steps[0].clone())
    }

    #[test]
    fn viewing_time_is_wall_time_without_the_skipped_parts() {
        let step = step("skip = [[12, 18]]").unwrap();
        assert_eq!(step.viewing_us(&(10_000_000..12_000_000)), 4_000_000);
        assert_eq!(step.viewing_us(&(0..60_000_000)), 8_000_000);
        assert!(step.is_seen(11_000_000) && step.is_seen(19_000_000));
        assert!(!step.is_seen(15_000_000), "it is skipped");
        assert!(!step.is_seen(10_400_000), "0.8 s are too short to see what was before");
        assert!(!step.is_seen(30_000_000), "the clip is over");
    }

    #[test]
    fn a_fast_part_takes_a_fixed_time_and_is_never_slower_than_its_clip() {
        let half = Speed::Permille(500);
        let step = step("fast = [[11, 19], [19.5, 20]]").unwrap();
        assert_eq!(step.fast_speed_at(11_000_000, half), Some(Speed::Permille(3_200)));
        assert_eq!(step.fast_speed_at(19_000_000, half), None);
        assert_eq!(step.fast_speed_at(19_600_000, half), Some(half));
        assert_eq!(step.viewing_us(&(10_000_000..19_000_000)), 4_500_000);
        assert_eq!(step.next_speed_change(11_000_000), Some(19_000_000));
        assert!(step.is_seen(15_000_000), "nothing is cut out");
    }

    #[test]
    fn a_part_cannot_be_both_skipped_and_fast() {
        let error = step("skip = [[12, 15]]\nfast = [[14, 16]]").unwrap_err();
        assert!(error.starts_with("13:") && error.contains("not both"), "{error}");
    }

    #[test]
    fn invalid_skips_are_reported() {
        for wrong in [
            "[[9, 12]]",
            "[[12, 11]]",
            "[[12, 21]]",
            "[[12, 15], [14, 16]]",
            "[12, 13]",
            "[[12]]",
        ] {
            assert!(
                step(&format!("skip = {wrong}")).unwrap_err().starts_with("12:"),
                "{wrong}"
            );
        }
    }
}
