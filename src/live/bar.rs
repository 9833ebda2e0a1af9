//! The status bar above the picture of a live server, and the placeholder shown until the first topic exists.

use super::connection::ServerState;
use crate::components::button::button;
use crate::context::{Pace, PageState, address, use_run};
use partitura_engine::base::Micros;
use partitura_format::{counted, seconds_down};
use partitura_run::controls::intent::Intent;
use partitura_run::time::live::Feed;
use yew::prelude::*;
use yewdux::prelude::*;

/// If the picture lags the server by more than this, the bar says *Catching up*.
const MAX_LIVE_LAG_US: Micros = 2_000_000;

/// Whether the page follows a live server, but has nothing to draw yet.
pub fn awaits_picture(page: &PageState) -> bool {
    let run = page.playback.run();
    if run.is_live() {
        run.world().awaits_first_topic()
    } else {
        address::is_live()
    }
}

/// Shows the state of the connection to a live server. Renders nothing on other pages.
#[partitura_component::component]
pub fn LiveBar() -> Html {
    let context = use_run(Pace::Controls);
    let server = use_store_value::<ServerState>();
    let page = context.read();
    let playback = &page.playback;
    // The feed is the journal of the server's inputs, which the page replays. Its horizon is the time up to which it
    // has arrived. A disagreement says how the replay differs from the server's run.
    let feed = page.playback.run().feed();
    if feed.is_none() && !address::is_live() {
        return Html::default();
    }
    let behind_us = feed.map_or(0, |feed| feed.horizon_us().saturating_sub(playback.run().now()));
    let differs = feed.and_then(Feed::disagreement);
    let problem = differs
        .map(|why| format!("The picture may be wrong: {why}."))
        .or(server.problem.clone());
    let (state, title, message) = match problem {
        Some(problem) => ("broken", "Not live", problem),
        None if feed.is_none() => ("connecting", "Connecting", String::new()),
        None if !playback.is_at_present() => ("past", "Earlier", "Your clients carry on.".to_owned()),
        None if behind_us > MAX_LIVE_LAG_US => ("behind", "Catching up", format!("{} behind", seconds_down(behind_us))),
        None => ("now", "Live", "Real clients. Pause stops only the picture.".to_owned()),
    };
    let to_now = button("quiet", "live-now").on(context.on_intent().reform(|_| Intent::GoToPresent));
    let bootstrap = if server.problem.is_none() {
        server.bootstrap.as_ref()
    } else {
        None
    };
    // Waits for the first topic. A picture that lags the server cannot know yet whether there is one.
    let is_waiting = feed.is_some() && behind_us <= MAX_LIVE_LAG_US && awaits_picture(&page);
    let undrawn_topics = if feed.is_some() {
        playback.run().world().undrawn_topics()
    } else {
        0
    };
    html! {
        <>
            <div
                class="live-bar"
                data-testid="live"
                data-state={state}
                data-agreed-us={feed.and_then(Feed::agreed_us).map(|us| us.to_string())}
            >
                <b role="status">{ title }</b>
                <span>{ message }</span>
                if address::read_only_token().is_some() {
                    <b title="With this link you can watch, but not change the cluster.">{ "Read-only" }</b>
                }
                if undrawn_topics > 0 {
                    <b title="The picture has room for 12 topics and 128 partitions. The result counts them all.">
                        { format!("No room to draw {}.", counted(undrawn_topics as u64, "more topic")) }
                    </b>
                }
                if feed.is_some() && !playback.is_at_present() { { to_now.text("Back to now") } }
                if let Some(bootstrap) = bootstrap { <code translate="no" title="bootstrap.servers">{ bootstrap }</code> }
            </div>
            if is_waiting && let Some(bootstrap) = bootstrap {
                <section class="live-waiting" data-testid="live-waiting">
                    <h2>{ "The brokers wait for your first topic" }</h2>
                    <p>{ "Connect any Kafka client to" }</p>
                    <code translate="no">{ format!("bootstrap.servers={bootstrap}") }</code>
                    <p>{ "The picture begins when it creates a topic of at most 128 partitions, or writes to one." }</p>
                </section>
            }
        </>
    }
}
