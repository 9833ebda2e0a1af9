//! The view *Clients*: quotas, transactional ids, and zones.

use super::ViewProps;
use crate::components::button::button;
use crate::components::shapes::Shapes;
use crate::components::size::use_size;
use crate::components::svg::px;
use crate::components::trouble_badge::trouble_badge;
use crate::context::{Pace, use_run};
use crate::views::mark_area::mark_areas;
use partitura_draw::Shape;
use partitura_run::Side;
use partitura_scene::choices::ClientsPicture;
use partitura_scene::marks::Pointed;
use partitura_scene::views::clients::ClientsScene;
use std::rc::Rc;
use yew::prelude::*;
use yewdux::{Store, use_store};

/// The picture that a person has chosen. It holds for both of two runs.
#[derive(Default, Clone, PartialEq, Store)]
struct ChosenPicture(Option<ClientsPicture>);

#[component]
pub fn ClientsView(&ViewProps { side }: &ViewProps) -> Html {
    let context = use_run(Pace::Picture(side));
    let (chosen, dispatch) = use_store::<ChosenPicture>();
    let room = use_node_ref();
    let size = use_size(room.clone());
    let (page, shown) = (context.read(), context.shown(side));
    let has_choice = !page.playback.is_lesson() && !page.layout.is_presenting;
    let chosen = chosen.0.filter(|_| has_choice);
    let scene = size.map(|size| ClientsScene::new(&page.playback, side, &shown, chosen, size));
    let choice = |(picture, name): (ClientsPicture, &'static str)| {
        button("quiet", format!("clients-{}", name.to_lowercase().replace(' ', "-")))
            .pressed(scene.as_ref().is_some_and(|scene| scene.picture == picture))
            .screen_only()
            .on(dispatch.reduce_mut_callback(move |chosen| chosen.0 = Some(picture)))
            .text(name)
    };
    html! {
        <section class="clients-view" role="group" aria-label="Clients" data-testid="clients" data-picture="">
            <header>
                if has_choice { { for ClientsPicture::ALL.into_iter().map(choice) } }
                { trouble_badge(scene.as_ref().and_then(|scene| scene.mark.as_ref())) }
            </header>
            <div class="clients-room" ref={room} tabindex="0" role="group" aria-label="The picture of the clients">
                if let Some(scene) = scene { { picture(scene, &shown.pointed, side) } }
            </div>
        </section>
    }
}

fn picture(scene: ClientsScene, pointed: &Pointed, side: Side) -> Html {
    let (width, height) = scene.size;
    let layer =
        |name: &'static str, shapes: Vec<Shape>| html! { <Shapes {name} shapes={Rc::<[Shape]>::from(shapes)} /> };
    let summary = if side == Side::Left {
        "stage-summary"
    } else {
        "stage-summary-right"
    };
    html! {
        <>
            <p id={summary} class="visually-hidden" data-testid="stage-summary">{ scene.sentences.join(" ") }</p>
            <svg
                class="drawing-picture"
                width={px(width)}
                height={px(height)}
                viewBox={format!("0 0 {width} {height}")}
                aria-hidden="true"
            >
                { layer("bands", scene.bands) }
                { layer("parcels", scene.parcels) }
                { layer("shapes", scene.shapes) }
                <g data-lesson-label="" data-testid="tags">{ layer("labels", scene.labels) }</g>
            </svg>
            { mark_areas(&pointed.places(&scene.targets)) }
        </>
    }
}
