//! The stage around its picture: the tabs, the controls and the table of fixes.

mod fields;
mod fixes;
mod stepper;
mod widget;

pub use fixes::FixesTable;

use crate::components::button::button;
use crate::context::{Pace, use_run};
use partitura_draw::Rect;
use partitura_run::Side;
use partitura_run::controls::intent::Intent;
use partitura_run::controls::stage::StageTab;
use partitura_scene::drawing::Slot;
use partitura_scene::stage::{Control, Fallback, controls};
use yew::prelude::*;
use yewdux::{Store, use_store_value};

/// The slots that the picture on the screen has. The bar shows the controls of all others.
#[derive(Default, Clone, PartialEq, Store)]
struct PlacedSlots(Vec<Slot>);

/// The tabs.
#[partitura_component::component]
pub fn StageTabs() -> Html {
    let context = use_run(Pace::Controls);
    let open = context.read().playback.stage_tab();
    let tab_button = |tab: StageTab| {
        let (first_word, rest) = tab.title().split_once(' ').unwrap_or((tab.title(), ""));
        let button = button("choice", format!("tab-{}", tab.id())).pressed(tab == open);
        let open_tab = context.callback(move |context, _| {
            context.execute(Intent::OpenTab(tab));
            context.open_view(tab.view());
        });
        button.on(open_tab).html(html! {
            <>{ first_word }<span class="rest">{ " " }{ rest }</span></>
        })
    };
    html! {
        <div class="stage-tabs choices" role="group" aria-label="Subjects" data-screen-only="">
            { for StageTab::ALL.map(tab_button) }
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub struct SlotControlsProps {
    pub slots: Vec<(Slot, Rect)>,
}

/// The controls that stand in the picture.
#[partitura_component::component]
pub fn SlotControls(props: &SlotControlsProps) -> Html {
    let context = use_run(Pace::Controls);
    let placed = context.dispatch::<PlacedSlots>();
    let slots = Vec::from_iter(props.slots.iter().map(|(slot, _)| slot.clone()));
    use_effect_with(slots, move |slots| {
        placed.set(PlacedSlots(slots.clone()));
        move || placed.set(PlacedSlots::default())
    });

    let all = controls(&context.read().playback, &context.shown(Side::Left));
    let slot = |(slot, rect): &(Slot, Rect)| {
        let class = match slot {
            Slot::Key(_) | Slot::Tail => "of-key",
            Slot::Group | Slot::Service | Slot::Isr => "at-end",
            Slot::Broker(_) | Slot::Consumer(_) => "of-process",
            Slot::TopicName | Slot::GroupName => "in-heading",
            Slot::NewKey | Slot::Topic | Slot::Producer => "",
        };
        let Rect { x, y, w, h } = rect;
        let own = all.iter().filter(|control| control.slot.as_ref() == Some(slot));
        html! {
            <div class={classes!("slot", class)} style={format!("left:{x:.0}px;top:{y:.0}px;width:{w:.0}px;height:{h:.0}px")}>
                { for own.map(|control| widget::view(&context, control)) }
            </div>
        }
    };
    html! { <div class="stage-controls slots" data-screen-only="">{ for props.slots.iter().map(slot) }</div> }
}

/// The controls below the picture. Where there is little space, the rare ones are behind *More*.
#[partitura_component::component]
pub fn StageBar() -> Html {
    let context = use_run(Pace::Controls);
    let placed = use_store_value::<PlacedSlots>();
    let is_open = use_state_eq(|| false);
    stepper::use_last_press(&context);
    let page = context.read();
    let tab = page.playback.stage_tab();
    // The panel would cover the table of fixes, or the picture of another tab.
    use_effect_with((tab, page.playback.fixes_us()), {
        let is_open = is_open.clone();
        move |_| is_open.set(false)
    });

    let all = controls(&page.playback, &context.shown(Side::Left));
    let unplaced = |fallback: Fallback| {
        let is_placed = |control: &Control| control.slot.as_ref().is_some_and(|slot| placed.0.contains(slot));
        let own = all
            .iter()
            .filter(|control| control.fallback == fallback && !is_placed(control));
        Html::from_iter(own.map(|control| widget::view(&context, control)))
    };
    let toggle = {
        let is_open = is_open.clone();
        Callback::from(move |_| is_open.set(!*is_open))
    };
    html! {
        <div class="stage-controls stage-bar" role="group" aria-label="Controls" data-tab={tab.id()} data-screen-only="">
            <>{ unplaced(Fallback::Bar) }</>
            { button("quiet more-controls", "more-controls").pressed(*is_open).on(toggle).text("More") }
            <div class={classes!("rare", is_open.then_some("is-open"))}>{ unplaced(Fallback::More) }</div>
        </div>
    }
}
