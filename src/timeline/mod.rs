//! The run over virtual time: throughput and lag, what happened when, and where the steps of the lesson are.

mod axis;
mod lanes;
mod tools;

use crate::context::{Pace, use_run};
use crate::panel::events::show_causes;
use axis::Axis;
use partitura_engine::base::Micros;
use partitura_run::view_id::ViewId;
use partitura_scene::timeline::layout::place;
use partitura_scene::timeline::scene::TimelineScene;
use std::cell::Cell;
use std::rc::Rc;
use web_sys::HtmlElement;
use yew::prelude::*;
use yewdux::{Store, use_store_value};

#[component]
pub fn Timeline() -> Html {
    let context = use_run(Pace::Controls);
    let playhead = use_store_value::<Playhead>();
    let page = context.read();
    let playback = &page.playback;
    let followed = page
        .layout
        .record
        .as_ref()
        .filter(|_| page.layout.view == ViewId::Retries);
    let steps = playback.run().scenario().steps.iter().enumerate();
    let steps = steps.map(|(index, step)| (step.at_us, Some(step.title.clone()).filter(|_| playback.is_told(index))));
    html! {
        <Axis
            shown={TimelineScene::from_playback(playback, followed)}
            steps={steps.collect::<Rc<[_]>>()}
            step={playback.step_number()}
            plain={!page.layout.is_lab}
            playing={playback.is_playing()}
            {playhead}
            on_intent={context.on_intent()}
            on_why={context.callback(|context, event| show_causes(context, &event))}
        />
    }
}

/// The frame loop moves it, without Yew.
#[derive(Default, Clone, PartialEq, Store)]
pub struct Playhead {
    pub node: NodeRef,
    /// The length of the axis as it is drawn.
    span_us: Cell<Micros>,
}

impl Playhead {
    pub fn move_to(&self, now: Micros) {
        if let Some(playhead) = self.node.cast::<HtmlElement>() {
            // In whole thousandths, because formatting a float in every frame would be slow.
            let thousandths = (place(now, self.span_us.get()) * 100_000.0) as u32;
            let percent = format!("translateX({}.{:03}%)", thousandths / 1000, thousandths % 1000);
            let _ = playhead.style().set_property("transform", &percent);
        }
    }
}
