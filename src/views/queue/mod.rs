//! Renders the view *Queue or stream*, about ten times per second.

pub mod band;
pub mod figures;
pub mod share;
pub mod topic;
pub mod work;

use figures::figures;
use partitura_run::intent::Intent;
use partitura_scene::queue::scene::QueueScene;
use share::shares;
use topic::topic;
use work::work;
use yew::{Callback, Html, html};

/// Renders the view. `points` is `true` if the current step of the lesson points at the share groups.
pub fn picture(scene: &QueueScene, points: bool, on: &Callback<Intent>) -> Html {
    html! {
        <section class="queues" role="group" aria-label="Queue or stream" data-testid="queues" tabindex="0">
            <h2 class="visually-hidden">{ "Queue or stream: the same records three times" }</h2>
            <p class="visually-hidden" data-testid="queue-summary">{ &scene.summary }</p>
            <div class="q-view">
                <div class="q-bands">
                    { work(scene.work.as_ref(), on) }
                    { topic(scene, on) }
                    { shares(&scene.shares, points, on) }
                </div>
                { figures(&scene.rows) }
            </div>
        </section>
    }
}
