//! The view *Flow*: keys, the hash, a lane for each partition, consumers.

mod animator;
mod hash;
mod pen;
mod picture;
mod things;
mod tools;
mod travellers;

pub use animator::{Animator, DotSource};
pub use picture::{FlowPicture, use_description};
pub use things::{Choice, Things};
pub use travellers::Travellers;

use super::ViewProps;
use super::retries::RecordHistory;
use crate::components::size::use_size;
use crate::context::{MenuOf, Pace, RunContext, use_run};
use hash::HashStrip;
use partitura_keys::KeyEncoding;
use partitura_lesson::Detail;
use partitura_run::{RecordName, Side};
use partitura_scene::destination::Destination;
use partitura_scene::real_clients::has_only_real_producers;
use partitura_scene::views::brokers::Target;
use partitura_scene::views::flow::{FlowModel, FlowRequest, FlowScene, FlowTarget, dots};
use std::rc::Rc;
use tools::FlowTools;
use yew::prelude::*;
use yewdux::{Store, use_store_value};

/// What a person has chosen in the view. It holds for both of two runs.
#[derive(Default, Clone, PartialEq, Store)]
struct FlowChoices {
    /// The record whose history is open, and the number of its run.
    record: Option<(RecordName, u64)>,
    share_group: Option<String>,
}

#[component]
pub fn FlowView(&ViewProps { side }: &ViewProps) -> Html {
    let context = use_run(Pace::Picture(side));
    let choices = use_store_value::<FlowChoices>();
    let room = use_node_ref();
    let size = use_size(room.clone());
    let on_choice = use_memo(side, |side| context.callback_of(*side, choose));
    let source = use_dots(side);
    let on_close = use_memo((), |()| {
        context
            .dispatch::<FlowChoices>()
            .reduce_mut_callback(|choices| choices.record = None)
    });

    let (page, shown) = (context.read(), context.shown(side));
    let playback = &page.playback;
    let key = page
        .layout
        .key
        .as_ref()
        .filter(|(_, encoding)| *encoding == KeyEncoding::Text);
    let record = choices.record.as_ref().filter(|(_, run)| *run == playback.run_number());
    let record = record.map(|(name, _)| name);
    let model = size.map(|size| {
        Rc::new(FlowModel::new(FlowRequest {
            playback,
            side,
            shown: &shown,
            size,
            key: key.map(|(key, _)| key.as_str()),
            record,
            share_group: choices.share_group.as_deref().filter(|_| !playback.is_lesson()),
        }))
    });
    // The tools try things with simulated clients.
    let is_simulated = !has_only_real_producers(page.run(side).focus());
    let has_tools = is_simulated && page.layout.is_lab && !page.layout.is_presenting && !playback.is_comparing();
    let has_hash = shown.details.has(Detail::Hash) && !playback.is_comparing();
    html! {
        <div class="flow-view" data-testid="flow">
            <div class="flow-room" ref={room} data-picture="">
                if let Some(model) = &model {
                    <FlowPicture
                        model={model.clone()}
                        is_playing={playback.is_playing() && !playback.is_seeking()}
                        jumps={(playback.run_number(), playback.jumps())}
                        dots={source}
                        on_choice={(*on_choice).clone()}
                        has_links={!page.layout.is_presenting}
                        summary={if side == Side::Left { "stage-summary" } else { "stage-summary-right" }}
                    />
                }
            </div>
            if has_hash || has_tools {
                <div class="flow-foot" data-picture="">
                    <HashStrip
                        chains={model.as_ref().map(|model| model.hash.clone()).unwrap_or_default()}
                        stem={model.as_ref().and_then(|model| model.hash_stem())}
                    />
                    if has_tools {
                        <FlowTools
                            share_groups={model.as_ref().map(|model| model.share_groups.clone()).unwrap_or_default()}
                            dead_letters={model.as_ref().map_or(0, |model| model.dead_letters())}
                        />
                    }
                </div>
            }
            if let Some(name) = record.filter(|_| page.layout.side == side) {
                <div class="flow-history" data-screen-only="" tabindex="0" role="group" aria-label="History">
                    <h2 class="visually-hidden">{ "History" }</h2>
                    <RecordHistory {side} name={name.clone()} on_close={(*on_close).clone()} />
                </div>
            }
        </div>
    }
}

/// The dots of that side's run.
#[hook]
pub fn use_dots(side: Side) -> DotSource<FlowScene> {
    let context = use_run(Pace::Still);
    let source = use_memo(side, |&side| {
        let context = context.clone();
        DotSource::new(move |scene, found| {
            let page = context.read();
            let run = page.run(side);
            dots(scene, &run.account().traffic, run.now(), found);
        })
    });
    (*source).clone()
}

fn choose(
    context: &RunContext,
    Choice {
        target, at, is_menu, ..
    }: Choice,
) {
    let menu = |target| context.change(|page| page.layout.menu = Some((MenuOf::Thing(target), at)));
    let is_presenting = context.read().layout.is_presenting;
    match target {
        FlowTarget::Key(key) => context.change(|page| {
            let key = Some((key, KeyEncoding::Text));
            page.layout.key = key.filter(|key| page.layout.key.as_ref() != Some(key));
        }),
        FlowTarget::Lane(index) if is_menu => menu(Target::Partition(index)),
        // On a slide, a click only points.
        FlowTarget::Lane(_) | FlowTarget::Consumer(_) | FlowTarget::Elsewhere(_) if is_presenting && !is_menu => {}
        FlowTarget::Lane(index) => context.open_view(Destination::PartitionLog(index)),
        FlowTarget::Consumer(number) => menu(Target::Consumer(number)),
        FlowTarget::Record(name) if context.change(|page| page.open_real_record(&name)) => {}
        FlowTarget::Record(name) => {
            let record = Some((name, context.read().playback.run_number()));
            let toggle =
                |choices: &mut FlowChoices| choices.record = record.filter(|new| choices.record.as_ref() != Some(new));
            context.dispatch::<FlowChoices>().reduce_mut(toggle);
        }
        FlowTarget::Elsewhere(destination) => context.open_view(destination),
        FlowTarget::Broker(_) | FlowTarget::Controller(_) | FlowTarget::Part(..) | FlowTarget::Nothing => {}
    }
}
