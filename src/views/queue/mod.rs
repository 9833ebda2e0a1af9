//! The view *Queue*: the same records in a work queue, in the topic, and in share groups.

mod band;
mod metrics;
mod share;
mod topic;
mod work;

use super::ViewProps;
use crate::components::band::BandView;
use crate::context::{Pace, use_run, use_unless_seeking};
use metrics::metrics;
use partitura_run::TargetSides;
use partitura_run::intent::Intent;
use partitura_scene::views::queue::scene::QueueScene;
use share::shares;
use topic::topic;
use work::work;
use yew::{Callback, Html, html};

#[partitura_component::component]
pub fn QueueView(&ViewProps { side }: &ViewProps) -> Html {
    let context = use_run(Pace::Picture(side));
    let page = context.read();
    let shown = context.shown(side);
    let run = page.run(side);
    let on_intent = context.callback_of(side, move |context, intent| {
        // When two runs are compared, a setting changes only the run whose picture was clicked.
        if matches!(intent, Intent::Set(..)) && context.read().playback.is_comparing() {
            context.execute(Intent::On(TargetSides::from(side)));
        }
        context.execute(intent);
    });
    use_unless_seeking(&page.playback, || {
        let scene = QueueScene::from_run(run, &shown.own_view(run), &shown.palette, &shown.marked_symptoms());
        picture(&scene, shown.pointed.needs("share groups"), &on_intent)
    })
}

/// Renders the view. `points` is `true` if the current step of the lesson points at the share groups.
fn picture(scene: &QueueScene, points: bool, on: &Callback<Intent>) -> Html {
    html! {
        <BandView name="queues" label="Queue or stream" heading="Queue or stream: the same records three times">
            <p class="visually-hidden" data-testid="queue-summary">{ &scene.summary }</p>
            <div class="q-view">
                <div class="bands">
                    { work(scene.work.as_ref(), on) }
                    { topic(scene, on) }
                    { shares(&scene.shares, points, on) }
                </div>
                { metrics(&scene.rows) }
            </div>
        </BandView>
    }
}
