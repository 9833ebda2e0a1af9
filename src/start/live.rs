//! The animated picture on the start page, which replaces the static picture in `index.html`.

use crate::browser::prefers_reduced_motion;
use crate::components::size::use_size;
use crate::context::{Pace, PageState, use_run};
use crate::dialogs::your_cluster;
use crate::views::drawing::DrawnPicture;
use gloo::timers::callback::Timeout;
use partitura_lesson::ViewId;
use partitura_run::Side;
use partitura_run::intent::Intent;
use partitura_scene::lesson::live;
use yew::prelude::*;

/// The pause before the clip is played again.
const PAUSE_MS: u32 = 2_000;

#[partitura_component::component]
pub(super) fn Live() -> Html {
    let context = use_run(Pace::Picture(Side::Left));
    let container = use_node_ref();
    let size = use_size(container.clone());
    let page = context.read();
    let shown = context.shown(Side::Left);
    let playback = &page.playback;
    // The still picture stays until the run has reached the clip.
    let has_begun = use_mut_ref(|| false);
    *has_begun.borrow_mut() |= !playback.is_seeking();
    let size = size.filter(|_| *has_begun.borrow());
    use_effect_with(size.is_some(), |is_live| {
        if let Some(host) = gloo::utils::document().get_element_by_id("live") {
            let _ = host.toggle_attribute_with_force("data-live", *is_live);
        }
    });
    // Pause behind *Your cluster*, where the animation would only slow down the results.
    let is_covered = your_cluster::use_is_open();
    let pause = context.callback(|context, ()| context.execute(Intent::TogglePlay));
    use_effect_with(is_covered && playback.is_playing(), move |must_pause| {
        if *must_pause {
            pause.emit(());
        }
    });
    let is_at_rest = !is_covered && !playback.is_playing() && playback.seek().is_none();
    let play_again = context.on_change(|page, ()| play_again(page));
    use_effect_with((is_at_rest, page.counts.subjects), move |(is_at_rest, _)| {
        let may_move = *is_at_rest && !prefers_reduced_motion();
        let timer = may_move.then(|| Timeout::new(PAUSE_MS, move || play_again.emit(())));
        move || drop(timer)
    });
    let caption = live::caption(playback, &shown);
    html! {
        <>
            <div class="live-picture moving" ref={container} style={size.map(|(width, _)| format!("--scale:{:.4}", live::scale(width)))}>
                if let Some(size) = size {
                    <DrawnPicture view={ViewId::Flow} side={Side::Left} size={live::size(size)} is_preview=true />
                }
            </div>
            if size.is_some() {
                <figcaption class={classes!("live-caption", "moving", caption.tone.name())}>
                    <span>{ caption.text }</span>
                </figcaption>
            }
        </>
    }
}

fn play_again(PageState { playback, .. }: &mut PageState) {
    playback.execute(Intent::GoToStep(0));
    playback.forget_versions();
}
