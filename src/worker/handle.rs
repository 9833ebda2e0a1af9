//! The page's side of one worker: starts it, and exchanges messages with it.

use super::message;
use crate::browser::{compiled_wasm, file_text};
use futures::StreamExt;
use futures::future::join;
use gloo::events::{EventListener, EventListenerOptions};
use gloo::file::{Blob, ObjectUrl};
use partitura_worker_jobs::{Job, JobReply};
use web_sys::Worker;
use yew::platform::pinned::mpsc::{UnboundedReceiver, unbounded};

pub(super) const MISSING: &str = "A part of the page did not arrive. Check the connection, then try again.";
pub(super) const STOPPED: &str = "The run in the background has stopped with an error. Try again.";
/// The end of the worker's script. Its first message is the compiled wasm, whose `main` listens for all others.
const START: &str = "addEventListener('message', ({ data }) => wasm_bindgen.initSync({ module: data }), { once: true });\
    addEventListener('messageerror', () => { throw new Error('The wasm did not reach the worker.'); });";

/// A running Web Worker. Dropping this handle ends it, also in the middle of a job.
pub struct JobWorker {
    worker: Worker,
    replies: UnboundedReceiver<Result<JobReply, String>>,
    _listeners: [EventListener; 2],
    _script: ObjectUrl,
}

impl JobWorker {
    /// Loads and starts a worker. `Err` holds a message for the user.
    pub(super) async fn load() -> Result<Self, String> {
        // The page fetches the code, so that the worker starts wherever the page does, including offline and from a
        // local file. All workers share one module, and so all that the browser has optimised in it.
        let (glue, module) = join(
            file_text("worker/partitura-worker.js"),
            compiled_wasm("worker/partitura-worker_bg.wasm"),
        )
        .await;
        let (glue, module) = glue.zip(module).ok_or(MISSING)?;
        let script = format!("{glue}\n{START}");
        let script = ObjectUrl::from(Blob::new_with_options(&*script, Some("text/javascript")));
        let worker = Worker::new(&script).map_err(|_| STOPPED)?;

        let (sender, replies) = unbounded();
        let on_reply = EventListener::new(&worker, "message", {
            let sender = sender.clone();
            move |event| _ = sender.send_now(message::read(event))
        });
        // The worker has failed to start, has panicked, or has run out of memory.
        let options = EventListenerOptions::enable_prevent_default();
        let on_error = EventListener::new_with_options(&worker, "error", options, move |event| {
            // The task reports it, so it is no error of the page.
            event.prevent_default();
            sender.close_now();
        });
        let started = Self {
            worker,
            replies,
            _listeners: [on_reply, on_error],
            _script: script,
        };
        started.worker.post_message(&module).map_err(|_| STOPPED)?;
        Ok(started)
    }

    /// Sends a job to the worker, and waits for its reply. `Err` holds a message for the user.
    pub async fn run(&mut self, job: Job) -> Result<JobReply, String> {
        self.worker.post_message(&message::write(&job)).map_err(|_| STOPPED)?;
        self.replies.next().await.ok_or(STOPPED)?
    }
}

impl Drop for JobWorker {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}
