//! The picture as SVG, with the headings of its columns, and the canvas of the records in flight.

use super::animator::{Animator, DotSource};
use super::things::{Choice, Things};
use super::travellers::Travellers;
use crate::components::button::button;
use crate::components::trouble_badge::trouble_badge;
use crate::views::mark_area::mark_areas;
use partitura_scene::views::flow::{ColumnHead, FlowModel, FlowScene, FlowTarget, FlowThing, describe};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct FlowPictureProps {
    pub model: Rc<FlowModel>,
    pub is_playing: bool,
    /// It changes when the run restarts or jumps.
    pub jumps: (u64, u64),
    pub dots: DotSource<FlowScene>,
    /// `None` for a picture that is only looked at.
    #[prop_or_default]
    pub on_choice: Option<Callback<Choice>>,
    /// Whether the headings lead to other views.
    #[prop_or_default]
    pub has_links: bool,
    /// The id of the description, which differs between two pictures.
    pub summary: &'static str,
}

#[component]
pub fn FlowPicture(props: &FlowPictureProps) -> Html {
    let (animator, update) = (use_mut_ref(Animator::default), use_force_update());
    let make = |motion: &mut _| FlowScene::new(&props.model, motion);
    let scene = animator
        .borrow_mut()
        .lay_out(make, &props.dots, props.is_playing, props.jumps);
    let summary = use_description(props.is_playing, || Some(describe(&props.model)));
    html! {
        <div class="flow-sheet" style={format!("height:{}px", scene.columns.size.1)}>
            <p id={props.summary} class="visually-hidden" data-testid="stage-summary">{ summary }</p>
            <Travellers<FlowScene>
                scene={scene.clone()}
                layers={scene.layers.clone()}
                labels={scene.labels.clone()}
                {animator}
                redraw={Callback::from(move |()| update.force_update())}
            />
            if let Some(on_choice) = &props.on_choice {
                <Things
                    things={Rc::<[FlowThing]>::from(&*scene.things)}
                    size={scene.columns.size}
                    on_choice={on_choice.clone()}
                    label="from keys through partitions to consumers"
                    summary={props.summary}
                />
            }
            { mark_areas(&scene.mark_places()) }
            <Heads heads={scene.heads.clone()} on_choice={props.on_choice.clone().filter(|_| props.has_links)} />
        </div>
    }
}

/// The picture in words. It changes seldom while the run plays, because it is read aloud. `describe` returns
/// `None` while there is no picture.
#[hook]
pub fn use_description(is_playing: bool, describe: impl FnOnce() -> Option<String>) -> AttrValue {
    const EVERY_MS: f64 = 2_000.0;
    let (last, now_ms) = (
        use_mut_ref(|| (f64::NEG_INFINITY, AttrValue::default())),
        crate::browser::now_ms(),
    );
    let mut last = last.borrow_mut();
    if (!is_playing || now_ms - last.0 >= EVERY_MS)
        && let Some(words) = describe()
    {
        *last = (now_ms, words.into());
    }
    last.1.clone()
}

#[derive(Properties, PartialEq)]
struct HeadsProps {
    heads: Vec<ColumnHead>,
    on_choice: Option<Callback<Choice>>,
}

#[component]
fn Heads(props: &HeadsProps) -> Html {
    let head = |head: &ColumnHead| {
        let inner = match head.leads.clone().zip(props.on_choice.as_ref()) {
            None => html! { <span>{ &head.text }</span> },
            Some(((destination, about), on_choice)) => {
                let open = on_choice.reform(move |_| Choice {
                    target: FlowTarget::Elsewhere(destination.clone()),
                    rect: None,
                    at: (0.0, 0.0),
                    is_menu: false,
                });
                let text =
                    html! { <><span>{ &head.text }</span><i aria-hidden="true" data-screen-only="">{ "›" }</i></> };
                button("", format!("head-{}", head.name))
                    .title(about)
                    .on(open)
                    .html(text)
            }
        };
        let style = format!("left:{:.0}px;width:{:.0}px", head.span.0, head.span.1);
        html! { <div class="flow-head" {style}>{ inner }{ trouble_badge(head.mark.as_ref()) }</div> }
    };
    props.heads.iter().map(head).collect()
}
