//! The animated picture on the start page, which replaces the static picture in `index.html`.

use crate::browser::prefers_reduced_motion;
use crate::components::button::button;
use crate::components::size::use_size;
use crate::context::{Pace, PageState, address, use_run};
use crate::dialogs::import_cluster;
use crate::views::drawing::DrawnPicture;
use partitura_lesson::ViewId;
use partitura_run::Side;
use partitura_run::controls::intent::Intent;
use partitura_run::controls::preset::Preset;
use partitura_run::controls::stage::StageLink;
use partitura_run::plan::link::Link;
use partitura_scene::lesson::live;
use yew::prelude::*;

/// The animated picture on the start page, with its buttons and caption. It takes over from the static picture, and
/// starts over when nobody has pressed a button for a while.
#[partitura_component::component]
pub(super) fn Live() -> Html {
    let context = use_run(Pace::Picture(Side::Left));
    let container = use_node_ref();
    let size = use_size(container.clone());
    let page = context.read();
    let playback = &page.playback;
    // The static picture stays until the run's first seek has ended. Without a size, nothing is drawn here.
    let has_begun = use_mut_ref(|| false);
    *has_begun.borrow_mut() |= !playback.is_seeking();
    let size = if *has_begun.borrow() { size } else { None };
    // `data-live` lets the styles replace the still picture.
    use_effect_with(size.is_some(), |is_live| {
        if let Some(host) = gloo::utils::document().get_element_by_id("live") {
            let _ = host.toggle_attribute_with_force("data-live", *is_live);
        }
    });
    // Pause behind *Import a cluster*, where the animation would only slow down the results.
    let should_play = !import_cluster::use_is_open() && !prefers_reduced_motion();
    let toggle = context.on_change(|page, ()| _ = page.playback.execute(Intent::TogglePlay));
    use_effect_with(
        page.layout.is_at_start && playback.is_playing() != should_play,
        move |must_toggle| {
            if *must_toggle {
                toggle.emit(());
            }
        },
    );
    let start_over = context.on_change(|page, ()| page.playback = address::live().after(&page.playback));
    use_effect_with(page.layout.is_at_start && live::is_idle(playback), move |is_idle| {
        if *is_idle {
            start_over.emit(());
        }
    });

    // Only one of the buttons can be pressed at a time.
    let next = live::next_button(playback.run());
    let preset_button = |preset: Preset| {
        let press = context.on_change(move |page, _| live::press(&mut page.playback, preset, prefers_reduced_motion()));
        button("", "").disabled(preset != next).on(press).text(preset.name())
    };
    // The picture is the stage's run, which goes on there with all its controls.
    let open_stage = context.callback(|context, _| {
        let mut link = Link {
            stage: Some(StageLink::default()),
            ..context.read().playback.link()
        };
        // Without a moment or an action, the link opens the user's own tab.
        link.at_us.take_if(|_| link.actions.is_empty());
        if let Ok(fragment) = link.to_fragment() {
            address::push(&format!("{}#{fragment}", crate::browser::home()));
            context.open_address();
            // A link with a moment opens paused.
            if !prefers_reduced_motion() {
                context.change(PageState::play);
            }
        }
    });
    let caption = live::caption(playback.run());
    html! {
        <>
            <div class="live-picture moving" ref={container} style={size.map(|(width, _)| format!("--scale:{:.4}", live::scale(width)))}>
                if let Some(size) = size {
                    <DrawnPicture view={ViewId::Flow} side={Side::Left} size={live::size(size)} is_preview=true />
                    { button("live-open", "open-stage").label("Open this picture with its controls").on(open_stage).text("") }
                }
            </div>
            if size.is_some() {
                <p class="live-buttons moving">{ for live::BUTTONS.map(preset_button) }</p>
                <figcaption class={classes!("live-caption", "moving", caption.tone.name())}>
                    <span>{ caption.text }</span>
                </figcaption>
            }
        </>
    }
}
