//! The clip that a step plays, and its viewing time.

use crate::file::error::FieldResult;
use crate::file::reader::Value;
use crate::{Speed, Step};
use partitura_engine::base::Micros;
use std::ops::Range;

/// Minimum viewing time before and after a step's event, in microseconds of wall time.
pub const LEAST_VIEWING_US: u64 = 1_000_000;

impl Step {
    /// End of the clip.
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

    /// Viewing time of a part of the clip, in microseconds of wall time. 0 if the run plays at maximum speed.
    #[must_use]
    pub fn viewing_us(&self, of: &Range<Micros>) -> u64 {
        let Some(Speed::Permille(permille)) = self.speed else {
            return 0;
        };
        let played = of.start.max(self.at_us)..of.end.min(self.until_us());
        let whole = played.end.saturating_sub(played.start);
        let left_out = self.skips.iter().map(|skip| {
            let (from, until) = (skip.start.max(played.start), skip.end.min(played.end));
            until.saturating_sub(from)
        });
        (whole - left_out.sum::<Micros>().min(whole)) * 1000 / u64::from(permille)
    }

    /// Returns whether an event at that time is visible in the clip, with enough viewing time before and after it.
    #[must_use]
    pub fn is_seen(&self, at: Micros) -> bool {
        (self.at_us..=self.until_us()).contains(&at)
            && self.skip_at(at).is_none()
            && self.viewing_us(&(self.at_us..at)) >= LEAST_VIEWING_US
            && self.viewing_us(&(at..self.until_us())) >= LEAST_VIEWING_US
    }
}

/// Reads the skipped parts of a clip: `[[6.5, 14.2]]`.
pub(crate) fn read_skips(value: &Value, clip: &Range<Micros>) -> FieldResult<Vec<Range<Micros>>> {
    let mut skips: Vec<Range<Micros>> = Vec::new();
    for pair in value.list()? {
        let [from, until] = &pair.list()?[..] else {
            return Err(pair.error("what is skipped is written as [from, until], in seconds".to_owned()));
        };
        let skip = from.seconds()?..until.seconds()?;
        let earliest = skips.last().map_or(clip.start, |last| last.end);
        if skip.start < earliest || skip.end <= skip.start || skip.end > clip.end {
            let message = "skips lie inside the clip, one after the other, each with its end behind its start";
            return Err(pair.error(message.to_owned()));
        }
        skips.push(skip);
    }
    Ok(skips)
}

#[cfg(test)]
mod tests {
    use crate::Scenario;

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
