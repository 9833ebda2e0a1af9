//! The captions of a lesson whose events have happened.

use crate::derived::headline::Headline;
use partitura_engine::base::{Micros, TopicId};
use partitura_engine::sim::Focus;
use partitura_engine::trace::Event;
use partitura_lesson::Step;

/// The captions of a lesson whose events have happened. Each entry of a step's `shows` gives one caption, at its first
/// matching event in the clip. So the captions do not depend on how the run got to a moment, and none reappears after a
/// later one.
#[derive(Debug, Clone, Default)]
pub struct Captions {
    /// The captions in event order, each with the indices of its step and of its entry in `shows`.
    happened: Vec<((usize, usize), Headline)>,
}

impl Captions {
    /// Adds the captions that an event gives to the step with that index. The event must lie in the step's clip.
    pub(super) fn absorb(
        &mut self,
        event: &Event,
        focus: Focus,
        topic: Option<TopicId>,
        (index, step): (usize, &Step),
    ) {
        for (entry, shown) in step.shows.iter().enumerate() {
            let id = (index, entry);
            // Each event that the step explains gets one caption, from its first occurrence.
            if shown.is(event, focus) && self.happened.iter().all(|(other, _)| *other != id) {
                let caption = Headline::from_shown_event(event, focus, topic, shown);
                self.happened.extend(caption.map(|caption| (id, caption)));
            }
        }
    }

    /// Returns the caption of the step with that index at `now`. A caption stays for at least `min_us` of virtual time,
    /// so simultaneous events are shown one after the other.
    pub fn at(&self, step: usize, now: Micros, min_us: Micros) -> Option<&Headline> {
        let own = self.happened.iter().filter(|((other, _), _)| *other == step);
        let timed = own.scan(0, |free_us, (_, caption)| {
            let from_us = caption.at_us.max(*free_us);
            *free_us = from_us + min_us;
            Some((from_us, caption))
        });
        let (_, caption) = timed.take_while(|(from_us, _)| *from_us <= now).last()?;
        Some(caption)
    }
}
