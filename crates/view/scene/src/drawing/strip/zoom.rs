//! Chooses the pitch of strips. It is as large as it can be while the backlog fits and the strip scrolls slowly.
//!
//! A log begins with cells of the full size, and zooms out once they fill its strip. A clip has one pitch for all that it
//! will show. A run that plays freely zooms when it must.

use super::StripContent;
use crate::drawing::Sheet;
use partitura_draw::{Pitch, id_of};
use partitura_engine::base::Offset;
use partitura_run::time::forecast::LogLoad;
use std::hash::Hash;

/// The highest speed at which a strip scrolls, in pixels per second on the screen.
const MAX_SCROLL: f64 = 200.0;
/// In a lesson, a backlog of up to this many records is no reason to give up the names on the cells.
const SHORT_BACKLOG: u64 = 8;
/// The shares of those limits that a zoom aims at, so that the next one is not needed soon.
const SCROLL_HEADROOM: f64 = 0.75;
const BACKLOG_HEADROOM: f64 = 0.55;
const FORECAST_HEADROOM: f64 = 0.92;
/// A strip zooms in once it could have been this much larger for this long, in milliseconds on the screen.
const ZOOM_IN_FACTOR: f64 = 2.0;
const ZOOM_IN_AFTER_MS: f64 = 3_000.0;
/// The time on the screen in which a zoom halves or doubles the pitch, in milliseconds.
const HALVING_MS: f64 = 350.0;
/// The pitch of a strip that is not zoomed out, whatever the size of its cells.
const FULL: f64 = f64::INFINITY;

impl Sheet<'_> {
    /// Returns the pitch that the strips of `part` share. `cells` is their pitch unless they zoom out. `forecast` is the
    /// most that one of their logs will have to show in the open clip.
    pub(crate) fn zoom(
        &mut self,
        part: impl Hash,
        cells: Pitch,
        contents: &[StripContent],
        forecast: Option<LogLoad>,
    ) -> Pitch {
        let record = self.zoomed(id_of(part), cells, contents, forecast).min(cells.cell);
        Pitch { record, ..cells }
    }

    /// Moves the pitch (pixels per record) of the strips with the id `part` one step towards its goal, and returns it.
    /// `FULL` (infinity) means that they are not zoomed out, and have the pitch `cells`.
    fn zoomed(&mut self, part: u64, cells: Pitch, contents: &[StripContent], forecast: Option<LogLoad>) -> f64 {
        // Strips that share a part take only one step in a drawing.
        if self.state.has_used(part, "pitch") {
            return *self.state.value(part, "pitch", FULL);
        }

        let goal = self.goal(part, cells, contents, forecast);
        // A strip keeps its full cells until a log no longer fits.
        let all_fit = contents
            .iter()
            .all(|log| cells.fits(log.offsets.end.since(log.offsets.start).offsets()));
        // After a jump, and at the end of a clip, the zoom reaches its goal at once.
        let step_ms = match self.state.step_ms {
            Some(ms) if !self.style.is_at_rest => ms,
            _ => f64::INFINITY,
        };
        // `value` returns the pitch that the last drawing has kept, or else its last argument.
        let pitch = self.state.value(part, "pitch", if all_fit { FULL } else { goal });
        if *pitch == FULL && all_fit {
            return FULL;
        }

        // The pitch doubles or halves at most once in `HALVING_MS`.
        let current = pitch.min(cells.cell);
        let max_factor = (step_ms / HALVING_MS).exp2();
        let next = goal.min(current * max_factor).max(current / max_factor);
        *pitch = if next >= cells.cell { FULL } else { next };
        *pitch
    }

    /// Returns the pitch that a zoom leads to: the pixels per record, or `FULL` (infinity) for no zoom. `forecast` is
    /// the highest load in the open clip.
    fn goal(&mut self, part: u64, cells: Pitch, contents: &[StripContent], forecast: Option<LogLoad>) -> f64 {
        // In a lesson, a short backlog is no reason to zoom out, which would hide the names on the cells.
        let short_backlog = if self.style.is_simplified { SHORT_BACKLOG } else { 0 };
        let pitch_to_show = |records: u64| {
            if records > short_backlog {
                cells.room / records as f64
            } else {
                FULL
            }
        };
        // An empty sum of rates is -0.0, and a division by that would give a pitch of minus infinity.
        let pitch_to_scroll = |per_s: f64| if per_s > 0.0 { MAX_SCROLL / per_s } else { FULL };
        // A log without a cursor has no backlog.
        let backlog = |log: &StripContent| {
            log.offsets
                .end
                .since(log.cursor.unwrap_or(Offset::MAX).max(log.offsets.start))
                .offsets()
        };

        // The largest pitches at which the backlog is in view, and at which the strip scrolls slowly enough. With a
        // forecast, the scrolling is limited by its mean rate instead, in `planned`.
        let backlog_limit = pitch_to_show(contents.iter().map(backlog).max().unwrap_or(0));
        let per_s = contents.iter().map(|log| log.per_s).fold(0.0, f64::max) * self.speed;
        let scroll_limit = if forecast.is_some() {
            FULL
        } else {
            pitch_to_scroll(per_s)
        };

        // The pitch for the whole clip, and the pitch for this moment. Each leaves some headroom.
        let planned = forecast.map_or(FULL, |load| {
            FORECAST_HEADROOM * pitch_to_show(load.backlog).min(pitch_to_scroll(load.per_s))
        });
        let wanted = (SCROLL_HEADROOM * scroll_limit)
            .min(BACKLOG_HEADROOM * backlog_limit)
            .min(planned);
        let fits = |pitch: f64| pitch.min(cells.cell) <= backlog_limit.min(scroll_limit);
        let initial = if fits(planned) { planned } else { wanted };

        // `state.value` returns what the last drawing has kept under that name, or else its last argument.
        let has_new_plan = std::mem::replace(self.state.value(part, "planned", planned), planned) != planned;
        let goal = *self.state.value(part, "goal", initial);
        let has_space = forecast.is_none() && wanted >= (ZOOM_IN_FACTOR * goal).min(cells.cell);
        // The strip zooms in only if it has had the space for that during all of the last `ZOOM_IN_AFTER_MS`.
        let zooms_in = !self.state.has_held((part, "is tight"), !has_space, ZOOM_IN_AFTER_MS);

        // The goal stays until there is a new forecast, it breaks a limit, or it has long been too small.
        let goal = if has_new_plan && forecast.is_some() {
            initial
        } else if !fits(goal) || zooms_in {
            wanted
        } else {
            goal
        };
        *self.state.value(part, "goal", goal) = goal;
        goal
    }
}
