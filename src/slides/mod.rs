//! Shows the run as a slide, in *Present* mode and with `?embed`.

mod parts;
mod slide;
mod window;

pub use slide::Slide;
pub use window::{SlideWindow, toggle_full_screen};

use crate::context::{Notices, PageState, RunContext, address};
use partitura_exam::ready_class;
use partitura_lesson::ListedLesson;
use partitura_lesson::practice::PathId;
use partitura_run::controls::intent::Intent;
use partitura_scene::lesson::order::{NextLesson, next_after};
use partitura_scene::slides::beat::{Beat, Move};
use yewdux::Store;

#[derive(Default, Clone, PartialEq, Store)]
struct SlidesState {
    /// The phase of the open step, and the intent count when it was set. The next intent resets the phase.
    beat: (Beat, u64),
    /// How often the user has switched the slide to its next metric.
    turns: usize,
    /// The lessons that the forward key has opened, the last one last, each with the address that was left for it.
    left_for: Vec<(&'static str, String)>,
}

impl SlidesState {
    fn beat(&self, page: &PageState) -> Beat {
        let (beat, intents) = self.beat;
        if intents == page.counts.intents {
            beat
        } else {
            Beat::Watch
        }
    }
}

#[derive(Clone)]
enum Msg {
    Intent(Intent),
    /// The forward or back key of a presentation remote was pressed.
    Turn {
        is_forward: bool,
    },
    NextNumber,
    BackToLesson,
    Share,
    FullScreen,
    Leave,
}

fn update(context: &RunContext, msg: Msg) {
    match msg {
        Msg::Intent(intent) => context.execute(intent),
        Msg::Turn { is_forward } => turn(context, is_forward),
        Msg::NextNumber => context
            .dispatch()
            .reduce_mut(|state: &mut SlidesState| state.turns += 1),
        Msg::BackToLesson => context.change(PageState::back_to_lesson),
        Msg::Share => crate::dialogs::share::open(context, false),
        Msg::FullScreen => window::toggle_full_screen(),
        Msg::Leave => toggle(context),
    }
}

/// Enters or leaves *Present* mode.
pub fn toggle(context: &RunContext) {
    context
        .dispatch()
        .reduce_mut(|notices: &mut Notices| notices.toast = None);
    context.change(|page| page.set_presenting(!page.layout.is_presenting));
}

/// Moves forward or back through the lesson, for the two keys of a presentation remote.
pub fn turn(context: &RunContext, is_forward: bool) {
    let dispatch = context.dispatch::<SlidesState>();
    // A beat is the phase of a step: its clip, its takeaway (`Point`), or the summary. It is stored with the number of
    // intents so far, so that the next intent resets it.
    let show = |beat| dispatch.reduce_mut(|state| state.beat = (beat, context.read().counts.intents));
    let page = context.read();
    let beat = dispatch.get().beat(&page);
    // The ready-made class is a series of parts, and this is the open one, if any. Turning past either end of its
    // lesson opens the neighbouring part.
    let part = class_part(&page);
    let is_first_step = page.playback.is_lesson() && page.playback.step_number() == 0;
    let next = match is_forward {
        true => beat.forward(&page.playback),
        false => beat.back(&page.playback),
    };
    let way_back = dispatch.get().left_for.last().cloned();
    let way_back = way_back.filter(|(id, _)| {
        let first_step = ListedLesson::step_after_recap(id).unwrap_or(1);
        *id == page.playback.run().scenario().id
            && page.playback.is_lesson()
            && page.playback.step_number() < first_step
    });
    // The moves below change the page, so its borrow must end.
    drop(page);
    match next {
        Move::Do(Intent::PreviousStep) if is_first_step && let Some(part) = part => {
            address::open_fragment(&ready_class::address_of(part.saturating_sub(1)));
        }
        Move::Do(Intent::PreviousStep) if let Some((_, fragment)) = way_back => {
            dispatch.reduce_mut(|state| state.left_for.pop());
            address::open_fragment(&fragment);
        }
        Move::NextLesson if let Some(part) = part => address::open_fragment(&ready_class::address_of(part + 1)),
        Move::Do(intent) => context.execute(intent),
        Move::Show(beat) => show(beat),
        Move::Finish(end_us) => {
            context.change(|page| {
                // The answer is only revealed if the clip is playing when it reaches its end.
                page.play();
                let keeps_playing = true;
                page.playback.go_to(end_us, keeps_playing);
            });
            show(Beat::Point);
        }
        Move::NextLesson => {
            let next = next_lesson(&context.read());
            let path = context.read().layout.path;
            if let Some(next) = next {
                let here = context.read().link().to_fragment();
                dispatch.reduce_mut(|state| state.left_for.extend(here.ok().map(|here| (next.id, here))));
                address::open_fragment(&next.address);
            } else if let Some([_, way_back, _]) = path.map(PathId::row) {
                address::open_fragment(way_back);
            } else {
                context.say("This is the end of the lesson.");
            }
        }
    }
}

/// Returns the index of the part of the ready-made class that is being presented, or `None` outside that class.
fn class_part(page: &PageState) -> Option<usize> {
    if page.layout.path != Some(PathId::Class) {
        return None;
    }
    ready_class::part_of(&page.playback.run().scenario().id)
}

fn next_lesson(page: &PageState) -> Option<NextLesson> {
    if page.layout.is_embedded || page.origin.is_some() {
        return None;
    }
    next_after(&page.playback.run().scenario().id, page.layout.path)
}
