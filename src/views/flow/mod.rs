//! The view *Flow*: keys, the hash, a lane for each partition, consumers.

mod tools;

use super::ViewProps;
use super::drawing::{DrawingView, PictureChoices, use_choices};
use super::retries::RecordHistory;
use crate::context::{Pace, use_run};
use partitura_engine::setup::Setting;
use partitura_lesson::ViewId;
use partitura_scene::real_clients::has_only_real_producers;
use tools::FlowTools;
use yew::prelude::*;

#[partitura_component::component]
pub fn FlowView(&ViewProps { side }: &ViewProps) -> Html {
    let context = use_run(Pace::Controls);
    let record = use_choices(false).record;
    let on_close = use_memo((), |()| {
        let choices = context.dispatch::<PictureChoices>();
        choices.reduce_mut_callback(|picture| picture.choices.record = None)
    });

    let page = context.read();
    let world = page.run(side).focus();
    // Without a consumer group, the picture shows the first share group anyway, so that one needs no button.
    let shown_anyway = usize::from(world.has_only_share_groups());
    let share_groups = world.topic().share_groups.iter().skip(shown_anyway);

    html! {
        <div class="drawing" data-testid="flow">
            <DrawingView view={ViewId::Flow} {side} />
            // The tools only work with simulated clients.
            if page.has_picture_tools() && !has_only_real_producers(world) {
                <FlowTools
                    share_groups={share_groups.map(|group| group.name.clone()).collect::<Vec<_>>()}
                    chosen_group={page.run(side).selection().group.clone()}
                    dead_letters={world.retries().dead}
                    has_poison={page.run(side).value(Setting::POISON) != "none"}
                />
            }
            if let Some(name) = record.filter(|_| page.layout.side == side) {
                <div class="flow-history" tabindex="0" role="group" aria-label="History">
                    <h2 class="visually-hidden">{ "History" }</h2>
                    <RecordHistory {side} {name} on_close={(*on_close).clone()} />
                </div>
            }
        </div>
    }
}
