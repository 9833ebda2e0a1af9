//! The run over virtual time: throughput and lag, what happened when, and where the steps of the lesson are.

mod axis;
mod lanes;
mod scrubber;
mod tools;

pub use scrubber::Scrubber;
pub use tools::revert_button;

use crate::components::button::button;
use crate::context::{Pace, use_run};
use crate::panel::events::show_causes;
use axis::Axis;
use partitura_engine::base::Micros;
use partitura_scene::timeline::layout::position;
use partitura_scene::timeline::scene::TimelineScene;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use web_sys::HtmlElement;
use yew::prelude::*;
use yewdux::{Store, use_store_value};

/// The timeline below the picture. In a lesson, it is reduced to the steps and a play button.
#[partitura_component::component]
pub fn Timeline() -> Html {
    let context = use_run(Pace::Controls);
    let playhead = use_store_value::<Playhead>();
    let page = context.read();
    let playback = &page.playback;
    let steps = playback.run().scenario().steps.iter().enumerate();
    let steps = steps.map(|(index, step)| (step.at_us, playback.title_of(index).map(str::to_owned)));
    html! {
        <Axis
            shown={TimelineScene::from_playback(playback)}
            steps={steps.collect::<Rc<[_]>>()}
            step={playback.step_number()}
            plain={page.playback.is_lesson()}
            playing={playback.is_playing()}
            {playhead}
            on_intent={context.on_intent()}
            on_why={context.callback(|context, event| show_causes(context, &event))}
        />
    }
}

#[partitura_component::component]
fn RunDetailsButton() -> Html {
    let context = use_run(Pace::Still);
    let is_open = context.read().layout.has_run_details;
    button("ghost", "run-details")
        .title("The seed, the digest, the last event, and microseconds")
        .pressed(is_open)
        .on(context.on_change(|page, _| page.layout.has_run_details ^= true))
        .text("Details")
}

/// The marker of the current time on the timeline. The frame loop moves it directly, bypassing Yew.
#[derive(Default, Clone, PartialEq, Store)]
pub struct Playhead {
    pub node: NodeRef,
    /// The time span that the axis covers.
    span_us: Cell<Micros>,
    /// The element that was moved last, and its position in hundredths of a percent.
    moved: RefCell<Option<(HtmlElement, u32)>>,
}

impl Playhead {
    pub fn move_to(&self, now: Micros) {
        // A hundredth of a percent is less than a pixel. A slow run takes many frames to move that far.
        let hundredths = (position(now, self.span_us.get()) * 10_000.0).round() as u32;
        let moved = self.node.cast::<HtmlElement>().map(|node| (node, hundredths));
        if self.moved.replace(moved.clone()) != moved
            && let Some((playhead, _)) = moved
        {
            let percent = format!("translateX({}.{:02}%)", hundredths / 100, hundredths % 100);
            let _ = playhead.style().set_property("transform", &percent);
        }
    }
}
