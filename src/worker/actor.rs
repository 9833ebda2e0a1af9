//! The implementation of `gloo-worker`'s `Worker` trait, which runs jobs inside the Web Worker.

use gloo::events::EventListener;
use gloo::worker::{HandlerId, Worker, WorkerScope};
use partitura_jobs::{Job, JobReply, JobRunner};
use serde::{Deserialize, Serialize};
use wasm_bindgen::JsCast;
use web_sys::{DedicatedWorkerGlobalScope, js_sys};

#[derive(Serialize, Deserialize)]
pub(crate) enum WorkerMessage {
    Started,
    /// The outcome of a job. `Err` holds a message for the user.
    Reply(Box<Result<JobReply, String>>),
    /// The worker has panicked or run out of memory, and has closed itself.
    Died,
}

pub(crate) struct JobActor {
    runner: JobRunner,
    on_error: Option<EventListener>,
}

impl Worker for JobActor {
    type Message = ();
    type Input = Job;
    type Output = WorkerMessage;

    fn create(_: &WorkerScope<Self>) -> Self {
        Self {
            runner: JobRunner::default(),
            on_error: None,
        }
    }

    fn update(&mut self, _: &WorkerScope<Self>, (): ()) {}

    fn connected(&mut self, scope: &WorkerScope<Self>, page: HandlerId) {
        scope.respond(page, WorkerMessage::Started);
        // `gloo-worker` does not give the page the errors of a worker.
        let scope = scope.clone();
        let global = js_sys::global().unchecked_into::<DedicatedWorkerGlobalScope>();
        self.on_error = Some(EventListener::once(&global.clone(), "error", move |_| {
            scope.respond(page, WorkerMessage::Died);
            global.close();
        }));
    }

    fn received(&mut self, scope: &WorkerScope<Self>, job: Job, page: HandlerId) {
        scope.respond(page, WorkerMessage::Reply(Box::new(self.runner.run(&job))));
    }
}
