//! The view *Flow*: keys, the hash, a lane for each partition, consumers.

mod attempts;
mod tools;

use super::ViewProps;
use crate::context::{Pace, use_run};
use attempts::AttemptList;
use partitura_engine::setup::Setting;
use partitura_scene::real_clients::has_only_real_producers;
use tools::FlowTools;
use yew::prelude::*;

/// What the view *Flow* has beside its picture: the attempts of the selected record, and the toolbar.
#[partitura_component::component]
pub fn FlowParts(&ViewProps { side }: &ViewProps) -> Html {
    let context = use_run(Pace::Controls);
    let page = context.read();
    let focus = page.run(side).focus();
    // Without a consumer group, the picture shows the first share group anyway, so that one needs no button.
    let shown_anyway = usize::from(focus.has_only_share_groups());
    let share_groups = focus.topic().share_groups.iter().skip(shown_anyway);
    // Of two compared runs, the list is about the one that the panel shows.
    let record = if page.layout.side == side {
        page.layout.record.clone()
    } else {
        None
    };

    html! {
        <>
            if let Some(name) = record {
                <AttemptList {side} {name} />
            }
            // The tools only work with simulated clients.
            if page.has_picture_tools() && !has_only_real_producers(focus) {
                <FlowTools
                    share_groups={share_groups.map(|group| group.name.clone()).collect::<Vec<_>>()}
                    chosen_group={page.run(side).selection().group.clone()}
                    dead_letters={focus.retries().dead}
                    has_poison={page.run(side).value(Setting::POISON) != "none"}
                />
            }
        </>
    }
}
