//! Polls the server for its journal while the URL fragment is `#live`.

use super::server::{self, JournalChunk, RequestFailure};
use super::token;
use crate::context::{Pace, RunContext, address, use_run};
use futures::future::abortable;
use gloo::timers::future::TimeoutFuture;
use partitura_run::playback::Playback;
use partitura_run::time::live::Feed;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;
use yewdux::prelude::*;

const POLL_INTERVAL_MS: u32 = 100;
/// The backoff after a failed request.
const RETRY_MS: u32 = 1_000;

/// The state of the connection to the server.
#[derive(Default, Clone, PartialEq, Store)]
pub(super) struct ServerState {
    pub(super) bootstrap: Option<String>,
    /// Why the picture does not follow the server.
    pub(super) problem: Option<String>,
}

/// Follows the server's journal, and sends it the user's actions, while the URL is `#live`. Draws nothing.
#[partitura_component::component]
pub fn Connection() -> Html {
    let context = use_run(Pace::Still);
    // The token is part of the fragment, so a new token restarts the polling.
    let fragment = address::is_live().then(address::fragment);
    use_effect_with(fragment, move |fragment| {
        let (following, handle) = abortable(follow(context));
        // If the address changes, this effect runs again.
        if fragment.is_some() && !token::move_out_of_address() {
            spawn_local(async { _ = following.await });
        }
        move || handle.abort()
    });
    Html::default()
}

/// Sends the user's actions to the server and polls its journal, until the future is dropped. A failure is shown, and
/// the poll is retried.
async fn follow(context: RunContext) {
    let state = context.dispatch::<ServerState>();
    state.set(ServerState::default());
    let mut follower = JournalFollower::default();
    loop {
        // Takes the queued actions out of the page's state. `None` says that no part of the page needs a redraw.
        for action in context.advance(|page| (page.playback.take_outgoing(), None)) {
            if let Err(why) = server::act(action).await {
                context.change(|page| page.say(why.message()));
            }
        }
        let pause_ms = follower.poll(&context).await;
        let problem = pause_ms.as_ref().err().cloned();
        state.reduce_mut(|state| state.problem = problem);
        TimeoutFuture::new(pause_ms.unwrap_or(RETRY_MS)).await;
    }
}

/// Polls `partitura serve` for the journal of its run, and starts over when the server has begun another run.
#[derive(Default)]
struct JournalFollower {
    /// The id of the server's run. `None` before the first response.
    run: Option<String>,
    feed: Feed,
    is_shown: bool,
    /// The reason why the rest of this run's journal cannot be used.
    stopped: Option<String>,
}

impl JournalFollower {
    /// Fetches and applies the next chunk of the journal. Returns the delay before the next poll in milliseconds, or
    /// why the picture has stopped.
    async fn poll(&mut self, context: &RunContext) -> Result<u32, String> {
        // After a failure, checks from offset 0 whether the server has restarted, because its new journal may end
        // before the next offset.
        let has_failed = context.dispatch::<ServerState>().get().problem.is_some();
        if has_failed && self.run.is_some() && self.is_of_another_run(&self.fetch(0).await?) {
            self.start_again(context);
        }
        // A journal that could not be applied stays stopped until the server begins another run.
        if let Some(why) = &self.stopped {
            return Err(why.clone());
        }
        let chunk = self.fetch(self.feed.bytes()).await?;
        if self.is_of_another_run(&chunk) {
            self.start_again(context);
            return Ok(0);
        }
        // With the first chunk of a run, fetch the address that clients connect to.
        if self.run.replace(chunk.run.clone()).is_none() {
            let bootstrap = server::bootstrap().await;
            context
                .dispatch()
                .reduce_mut(|state: &mut ServerState| state.bootstrap = bootstrap);
        }
        self.stopped = self.take(&chunk, context).err();
        if let Some(why) = &self.stopped {
            return Err(why.clone());
        }
        // While the server has more of the journal, the next chunk is fetched at once. Only a chunk that reaches the
        // journal's end has `complete_until_us`.
        let is_at_end = chunk.complete_until_us.is_some() || chunk.bytes.is_empty();
        Ok(if is_at_end { POLL_INTERVAL_MS } else { 0 })
    }

    async fn fetch(&self, from: u64) -> Result<JournalChunk, String> {
        server::journal(from).await.map_err(|failure| match failure {
            RequestFailure::Other(why) if self.is_shown => {
                format!("{why} The picture keeps the run so far, and follows a server that starts again.")
            }
            RequestFailure::Other(why) => format!("{why} Start partitura serve, and open the address that it prints."),
            RequestFailure::NoToken | RequestFailure::ReadOnly => failure.message(),
        })
    }

    fn is_of_another_run(&self, chunk: &JournalChunk) -> bool {
        self.run.as_ref().is_some_and(|run| *run != chunk.run)
    }

    fn start_again(&mut self, context: &RunContext) {
        *self = Self::default();
        context.change(|page| page.say("The server has started again. This is its new run."));
    }

    /// Adds a chunk to the feed, and shows the run once it can be opened. `Err` says why the picture ends here.
    fn take(&mut self, chunk: &JournalChunk, context: &RunContext) -> Result<(), String> {
        const GOES_ON: &str = "The clients carry on. Start the server again for a new picture.";
        let unreadable = |why| format!("The page cannot play this run: {why}.");
        self.feed
            .receive(&chunk.bytes, chunk.complete_until_us)
            .map_err(unreadable)?;
        if !self.is_shown
            && let Some(run) = self.feed.open().map_err(unreadable)?
        {
            self.is_shown = true;
            context.change(|page| page.open_live(Playback::following(run)));
        }

        if self.feed.bytes() > Feed::MAX_BYTES {
            return Err(format!(
                "The picture ends here: the journal has more than {} MB. {GOES_ON}",
                Feed::MAX_BYTES / 1_000_000
            ));
        }
        // The server sets `complete_until_us` only in a chunk that reaches the journal's end.
        let is_at_end = chunk.complete_until_us.is_some() || chunk.bytes.is_empty();
        if is_at_end && let Some(why) = &chunk.ended {
            return Err(format!("The picture ends here: {why}. {GOES_ON}"));
        }
        Ok(())
    }
}
