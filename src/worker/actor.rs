//! The worker's side: runs each job that arrives, and sends its reply.

use super::message;
use gloo::events::EventListener;
use partitura_worker_jobs::JobRunner;
use wasm_bindgen::JsCast;
use web_sys::{DedicatedWorkerGlobalScope, js_sys};

/// Makes this program the Web Worker that runs the jobs.
pub fn register() {
    let scope = js_sys::global().unchecked_into::<DedicatedWorkerGlobalScope>();
    let mut runner = JobRunner::default();
    let listener = EventListener::new(&scope.clone(), "message", move |event| {
        let reply = runner.run(&message::read(event));
        _ = scope.post_message(&message::write(&reply));
    });
    listener.forget();
}
