//! Renders the band of the work queue.

use super::band::{band, cell, lane, missing_feature, times, workers};
use crate::components::metric::Metric;
use partitura_engine::setup::Setting;
use partitura_format::{grouped, seconds_down};
use partitura_run::intent::Intent;
use partitura_scene::views::queue::work::{Queued, ReceivedQueueMessage, WorkBand};
use yew::{Callback, Html, html};

pub(super) fn work(queue: Option<&WorkBand>, on: &Callback<Intent>) -> Html {
    let content = match queue {
        Some(queue) => lanes(queue, on),
        None => missing_feature("This run has no work queue.", Setting::QUEUE_WORKERS, "3", on),
    };
    let about = "Each message goes to one worker, and is deleted when that worker acknowledges it.";
    band("work", "Work queue", about, content)
}

fn lanes(queue: &WorkBand, on: &Callback<Intent>) -> Html {
    let more = |all: u64, shown: usize| match all.saturating_sub(shown as u64) {
        0 => Html::default(),
        more => html! { <span class="q-more tabular">{ "+" }{ grouped(more) }</span> },
    };
    let first = queue.next.first().map(|next| format!("next: {}", next.description()));
    let held: Vec<String> = queue.held.iter().map(ReceivedQueueMessage::description).collect();
    html! {
        <>
            { lane("ready", "waits", queue.ready, first.unwrap_or_default(), html! {
                <>{ for queue.next.iter().map(queued) }{ more(queue.ready, queue.next.len()) }</>
            }) }
            { lane("in-flight", "in flight", queue.in_flight, held.join("; "), html! {
                <>{ for queue.held.iter().map(in_flight) }{ more(queue.in_flight, queue.held.len()) }</>
            }) }
            <div class="q-foot">
                { workers("Workers", &queue.workers, on) }
                { sums(queue) }
            </div>
            if !queue.dead.is_empty() {
                <span class="q-cells q-dead" aria-hidden="true">{ for queue.dead.iter().map(queued) }</span>
            }
        </>
    }
}

fn sums(queue: &WorkBand) -> Html {
    html! {
        <dl class="q-sums">
            <Metric name="deleted" value={queue.deleted} value_id="queue-deleted" title="they cannot be read again" />
            <Metric
                name="came back"
                value={queue.reappeared}
                value_id="queue-reappeared"
                title="not acknowledged within the visibility timeout"
            />
            <Metric name="visibility timeout" value={seconds_down(queue.timeout_us)} title={Setting::QUEUE_VISIBILITY_TIMEOUT_MS.name} />
            if queue.max_receives > 0 || queue.dead_all > 0 {
                <Metric
                    name="dead letters"
                    value={queue.dead_all}
                    value_id="queue-dead"
                    title="delivered too often: queue.max.receives"
                />
            }
        </dl>
    }
}

fn queued(message: &Queued) -> Html {
    let class = if message.receives > 0 { "back" } else { "" };
    cell(
        Some(&message.tile),
        class,
        message.description(),
        times(message.receives.into(), 1),
    )
}

fn in_flight(held: &ReceivedQueueMessage) -> Html {
    let class = if held.stuck { "held stuck" } else { "held" };
    let left = format!("--left:{}%", held.left_percent);
    let below = html! {
        <>
            { times(held.message.receives.into(), 2) }
            <small>
                { "w" }{ held.worker }
                if held.stuck { { " " }<em class="tabular">{ seconds_down(held.left_us) }</em> }
            </small>
            <u style={left}></u>
        </>
    };
    cell(Some(&held.message.tile), class, held.description(), below)
}
