//! The view *Clients*: quotas, transactional ids, and zones.

use super::ViewProps;
use super::drawing::{DrawingHeader, DrawingView, PictureChoices, use_choices};
use crate::components::button::button;
use crate::context::{Pace, use_run};
use partitura_lesson::ViewId;
use partitura_scene::choices::ClientsPicture;
use yew::prelude::*;

/// The view *Clients*, with buttons that choose one of its pictures. Until the user does, the run's setup decides.
#[partitura_component::component]
pub fn ClientsView(&ViewProps { side }: &ViewProps) -> Html {
    let context = use_run(Pace::Controls);
    let is_preview = false;
    let chosen = use_choices(is_preview).clients;
    let page = context.read();
    let choices = context.dispatch::<PictureChoices>();
    let shown = chosen.unwrap_or_else(|| ClientsPicture::from_setup(page.run(side).focus().setup()));
    let choice = |(picture, name): (ClientsPicture, &'static str)| {
        button("quiet", format!("clients-{}", name.to_lowercase().replace(' ', "-")))
            .pressed(shown == picture)
            .on(choices.reduce_mut_callback(move |own| own.choices.clients = Some(picture)))
            .text(name)
    };
    html! {
        <div class="drawing" data-testid="clients">
            if page.has_picture_tools() {
                <DrawingHeader {side}>{ for ClientsPicture::ALL.into_iter().map(choice) }</DrawingHeader>
            }
            <DrawingView view={ViewId::Clients} {side} />
        </div>
    }
}
