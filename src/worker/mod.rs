//! Sends runs without a picture to a Web Worker (`src/bin/worker.rs`), so that the page stays responsive.
//!
//! Each task starts a worker of its own. So nothing is loaded before the first use, a task never waits for another
//! one, and a failure does not affect the next task.

mod actor;

use crate::browser::thrown_message;
use actor::JobActor;
use futures::StreamExt;
use gloo::events::EventListener;
use gloo::worker::{Spawnable, WorkerBridge};
use partitura_run::job::{Job, JobReply};
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};
use web_sys::Worker;
use yew::platform::pinned::mpsc::{UnboundedReceiver, unbounded};

const STOPPED: &str = "The run in the background has stopped with an error. Try again.";

// `static/boot.js` defines these.
#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(catch, js_namespace = partitura, js_name = loadWorker)]
    async fn load_worker() -> Result<JsValue, JsValue>;
    #[wasm_bindgen(catch, js_namespace = partitura, js_name = startWorker)]
    fn start_worker(code: &JsValue, spawn: &mut dyn FnMut()) -> Result<Worker, JsValue>;
}

/// A running worker. It is stopped when this is dropped.
pub struct JobWorker {
    worker: Worker,
    bridge: WorkerBridge<JobActor>,
    replies: UnboundedReceiver<Result<JobReply, String>>,
    _errors: EventListener,
}

impl JobWorker {
    /// Loads and starts a worker. `Err` has a sentence for the visitor.
    pub async fn start() -> Result<Self, String> {
        let code = load_worker().await.map_err(|thrown| thrown_message(&thrown))?;
        let (sender, replies) = unbounded();
        let on_error = sender.clone();
        let (mut spawner, mut bridge) = (JobActor::spawner(), None);
        spawner.callback(move |reply| _ = sender.send_now(reply));
        // `gloo-worker` hides the worker that it makes, so that one could neither see it fail nor stop it.
        let worker = start_worker(&code, &mut || bridge = Some(spawner.spawn_with_loader("")));
        let worker = worker.map_err(|thrown| format!("The browser starts no worker. {}", thrown_message(&thrown)))?;
        let errors = EventListener::new(&worker, "error", move |_| {
            let _ = on_error.send_now(Err(STOPPED.to_owned()));
        });
        Ok(Self {
            bridge: bridge.ok_or(STOPPED)?,
            worker,
            replies,
            _errors: errors,
        })
    }

    /// Sends a job, and waits for its reply. `Err` has a sentence for the visitor.
    pub async fn run(&mut self, job: Job) -> Result<JobReply, String> {
        self.bridge.send(job);
        self.replies.next().await.ok_or(STOPPED)?
    }
}

impl Drop for JobWorker {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

/// Plays a lesson's file, and returns line, column and message of each mistake.
pub async fn check_lesson(file: String) -> Result<Vec<(usize, usize, String)>, String> {
    match JobWorker::start().await?.run(Job::CheckLesson(file)).await? {
        JobReply::Mistakes(mistakes) => Ok(mistakes),
        _ => Err(STOPPED.to_owned()),
    }
}

/// Plays a lesson's file, and returns the number that its first step asks for.
pub async fn answer_question(file: String) -> Result<u64, String> {
    match JobWorker::start().await?.run(Job::AnswerQuestion(file)).await? {
        JobReply::Number(number) => Ok(number),
        _ => Err(STOPPED.to_owned()),
    }
}
