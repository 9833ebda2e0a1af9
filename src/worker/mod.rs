//! Sends runs without a picture to a Web Worker (`src/bin/worker.rs`), so that the page stays responsive.
//!
//! Each task starts a worker of its own. So nothing is loaded before the first use, a task never waits for another
//! one, and a failure does not affect the next task.

mod actor;

use crate::browser::{file_bytes, file_text};
use actor::{JobActor, WorkerMessage};
use base64::prelude::{BASE64_STANDARD, Engine};
use futures::StreamExt;
use futures::future::{AbortHandle, Either, abortable, join, select};
use gloo::file::{Blob, ObjectUrl};
use gloo::timers::future::TimeoutFuture;
use gloo::worker::{Registrable, Spawnable, WorkerBridge};
use partitura_design::judge::{Objection, TestOutcome, TestRun};
use partitura_exam::{DesignMarks, MockRuns, Submission};
use partitura_jobs::{Job, JobReply, SentDesign};
use partitura_lesson::{Scenario, Solution};
use partitura_run::measure_change::MeasureChange;
use partitura_run::trial::{Trial, TrialOutcome};
use yew::platform::pinned::mpsc::{UnboundedReceiver, unbounded};
use yew::platform::spawn_local;

const MISSING: &str = "A part of the page did not arrive. Check the connection, then try again.";
const STOPPED: &str = "The run in the background has stopped with an error. Try again.";
/// The end of the worker's script. The way for older browsers is much slower.
const START: &str = "wasm_bindgen.initSync({ module: Uint8Array.fromBase64?.(wasm) ?? \
    Uint8Array.from(atob(wasm), (letter) => letter.charCodeAt(0)) });";
/// A worker that cannot start says nothing. Its code is there already, so starting takes a second at most.
const START_LIMIT_MS: u32 = 30_000;

/// Makes this program the worker.
pub fn register() {
    JobActor::registrar().register();
}

/// How many workers a task with many runs should start. More would only load more copies of the engine.
pub fn worker_count() -> usize {
    (gloo::utils::window().navigator().hardware_concurrency() as usize).clamp(1, 8)
}

/// A running worker. When this is dropped, it ends its job and closes.
pub struct JobWorker {
    bridge: WorkerBridge<JobActor>,
    messages: UnboundedReceiver<WorkerMessage>,
}

impl JobWorker {
    /// Loads and starts a worker. `Err` has a sentence for the visitor.
    pub async fn start() -> Result<Self, String> {
        // The page loads the code, so that the worker starts wherever the page does: also offline and from a disk.
        let (glue, wasm) = join(
            file_text("worker/partitura-worker.js"),
            file_bytes("worker/partitura-worker_bg.wasm"),
        )
        .await;
        // Some hosts answer with a page if a file is missing.
        let (glue, wasm) = glue
            .zip(wasm.filter(|wasm| wasm.starts_with(b"\0asm")))
            .ok_or(MISSING)?;
        // The wasm is inside the script, because a worker of a page from a disk cannot fetch the page's Blobs.
        let wasm = BASE64_STANDARD.encode(wasm);
        let loader = format!("{glue}\nconst wasm = '{wasm}';\n{START}");
        let loader = ObjectUrl::from(Blob::new_with_options(&*loader, Some("text/javascript")));

        let (sender, mut messages) = unbounded();
        let bridge = JobActor::spawner()
            .callback(move |message| _ = sender.send_now(message))
            .spawn_with_loader(&loader);
        match select(messages.next(), TimeoutFuture::new(START_LIMIT_MS)).await {
            Either::Left((Some(WorkerMessage::Started), _)) => Ok(Self { bridge, messages }),
            _ => Err(STOPPED.to_owned()),
        }
    }

    /// Sends a job, and waits for its reply. `Err` has a sentence for the visitor.
    pub async fn run(&mut self, job: Job) -> Result<JobReply, String> {
        self.bridge.send(job);
        match self.messages.next().await {
            Some(WorkerMessage::Reply(reply)) => *reply,
            _ => Err(STOPPED.to_owned()),
        }
    }

    /// Plays a trial. `Err` has a sentence for the visitor.
    pub async fn play(&mut self, trial: &Trial) -> TrialOutcome {
        match self.run(Job::Trial(trial.clone())).await? {
            JobReply::Readings(readings) => Ok(readings),
            _ => Err(STOPPED.to_owned()),
        }
    }

    /// Finds the objections to a design. `Err` has a sentence for the visitor.
    pub async fn object(&mut self, design: &SentDesign) -> Result<Vec<Objection>, String> {
        match self.run(Job::FindRisks(design.clone())).await? {
            JobReply::Objections(objections) => Ok(objections),
            _ => Err(STOPPED.to_owned()),
        }
    }

    /// Plays the file of a design for that challenge. The inner error is the design's, and the outer one the worker's.
    pub async fn mark(&mut self, challenge: &str, file: &str) -> Result<Result<DesignMarks, String>, String> {
        match self.run(Job::Mark(challenge.to_owned(), file.to_owned())).await {
            Ok(JobReply::Marks(marks)) => Ok(Ok(marks)),
            Err(problem) if problem != STOPPED => Ok(Err(problem)),
            _ => {
                // One design must not keep the others from being marked.
                *self = Self::start().await?;
                Ok(Err(STOPPED.to_owned()))
            }
        }
    }

    /// Fetches a built-in lesson, and plays it for its answers. `Err` has a sentence for the visitor.
    pub async fn solve(&mut self, id: &str) -> Result<(Scenario, Vec<Solution>), String> {
        let file = file_text(&format!("scenarios/{id}.toml")).await.ok_or(MISSING)?;
        let lesson = Scenario::parse(&file).map_err(|_| MISSING)?;
        match self.run(Job::Solve(file)).await? {
            JobReply::Solutions(solutions) => Ok((lesson, solutions)),
            _ => Err(STOPPED.to_owned()),
        }
    }

    /// Plays a design in one fault scenario. `Err` has a sentence for the visitor.
    pub async fn examine(&mut self, design: &SentDesign, run: TestRun) -> Result<TestOutcome, String> {
        match self.run(Job::Examine(design.clone(), run)).await? {
            JobReply::Outcome(outcome) => Ok(outcome),
            _ => Err(STOPPED.to_owned()),
        }
    }
}

/// A task that ends, with its worker, when this is dropped.
pub struct OwnedTask(AbortHandle);

impl Drop for OwnedTask {
    fn drop(&mut self) {
        self.0.abort();
    }
}

/// Starts a task whose result is wanted only while the returned value is kept.
pub fn spawn_until_dropped(task: impl Future<Output = ()> + 'static) -> OwnedTask {
    let (task, handle) = abortable(task);
    spawn_local(async move { _ = task.await });
    OwnedTask(handle)
}

/// Plays a lesson's file, and returns line, column and message of each mistake.
pub async fn check_lesson(file: String) -> Result<Vec<(usize, usize, String)>, String> {
    match JobWorker::start().await?.run(Job::CheckLesson(file)).await? {
        JobReply::Mistakes(mistakes) => Ok(mistakes),
        _ => Err(STOPPED.to_owned()),
    }
}

/// Plays a lesson's file, and returns what changes in its first step.
pub async fn find_changes(file: String) -> Result<Vec<MeasureChange>, String> {
    match JobWorker::start().await?.run(Job::FindChanges(file)).await? {
        JobReply::Changes(changes) => Ok(changes),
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

/// Plays the designs of a mock interview, and its follow-ups.
pub async fn follow_up(submission: Submission) -> Result<MockRuns, String> {
    match JobWorker::start().await?.run(Job::FollowUp(submission)).await? {
        JobReply::MockRuns(runs) => Ok(runs),
        _ => Err(STOPPED.to_owned()),
    }
}
