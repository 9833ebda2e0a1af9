//! Prepares for a task that is likely to come. A browser compiles a function at its first call, and optimises it only
//! after many, which would be most of the time of a first task.

use super::{AbortOnDrop, JobWorker, spawn_until_dropped};
use partitura_worker_jobs::Job;
use std::cell::RefCell;

enum WarmUp {
    NotStarted,
    Running {
        _task: AbortOnDrop,
    },
    /// This worker has had no job yet.
    Ready(JobWorker),
    /// A real task has come, which warms the code up itself.
    Over,
}

thread_local! {
    static WARM_UP: RefCell<WarmUp> = const { RefCell::new(WarmUp::NotStarted) };
}

/// Lets a worker run the engine for a moment, unless one has done so on this page. A failure is left to the real task.
pub fn warm_up() {
    WARM_UP.with_borrow_mut(|state| {
        if matches!(state, WarmUp::NotStarted) {
            let task = spawn_until_dropped(async { _ = run().await });
            *state = WarmUp::Running { _task: task };
        }
    });
}

async fn run() -> Result<(), String> {
    JobWorker::load().await?.run(Job::WarmUp).await?;
    // That worker has ended, because the memory of a wasm module never shrinks.
    let ready = JobWorker::load().await?;
    WARM_UP.set(WarmUp::Ready(ready));
    Ok(())
}

impl JobWorker {
    /// Returns a worker for a task. `Err` holds a message for the user.
    pub async fn start() -> Result<Self, String> {
        match WARM_UP.replace(WarmUp::Over) {
            WarmUp::Ready(worker) => return Ok(worker),
            // A running warm-up would take a core from the task.
            other => drop(other),
        }
        Self::load().await
    }
}
