//! Sends headless runs to a Web Worker (`src/bin/worker.rs`), so that the page stays responsive.
//!
//! Each task starts a worker of its own. So a task never waits for another one, and a failure does not affect the next
//! task.

mod actor;
mod handle;
mod message;
mod warm_up;

#[cfg(target_arch = "wasm32")]
pub use actor::register;
pub use handle::JobWorker;
pub use warm_up::warm_up;

use crate::browser::file_text;
use futures::future::{AbortHandle, abortable};
use handle::{MISSING, STOPPED};
use partitura_exam::{DesignMarks, MockRuns, MockSubmission};
use partitura_import::Report;
use partitura_judge::{Objection, TestOutcome, TestRun};
use partitura_lesson::{Revision, Scenario, Solution};
use partitura_run::controls::stage::FixTable;
use partitura_run::derived::metric_change::MetricChange;
use partitura_worker_jobs::{Job, JobReply, SentDesign, SentRun};
use yew::platform::spawn_local;

/// Returns how many workers a task with many runs should start: one per core, up to 8. More would only load more
/// instances of the engine.
pub fn worker_count() -> usize {
    (gloo::utils::window().navigator().hardware_concurrency() as usize).clamp(1, 8)
}

impl JobWorker {
    /// Finds the risks of a design, and returns them as objections. `Err` holds a message for the user.
    pub async fn find_objections(&mut self, design: &SentDesign) -> Result<Vec<Objection>, String> {
        match self.run(Job::FindRisks(design.clone())).await? {
            JobReply::Objections(objections) => Ok(objections),
            _ => Err(STOPPED.to_owned()),
        }
    }

    /// Grades the design in `file` against `challenge`. The inner error is a problem with this design; the outer one
    /// means that the worker could not be restarted.
    pub async fn mark(&mut self, challenge: Revision, file: &str) -> Result<Result<DesignMarks, String>, String> {
        let job = Job::Mark(challenge.id().to_owned(), challenge.number(), file.to_owned());
        match self.run(job).await {
            Ok(JobReply::Marks(marks)) => Ok(Ok(marks)),
            Err(problem) if problem != STOPPED => Ok(Err(problem)),
            _ => {
                // Restart the worker, so that one design cannot keep the others from being graded.
                *self = Self::start().await?;
                Ok(Err(STOPPED.to_owned()))
            }
        }
    }

    /// Fetches a built-in lesson, and simulates it to get the answers to its questions. `Err` holds a message for the
    /// user.
    pub async fn solve(&mut self, revision: Revision) -> Result<(Scenario, Vec<Solution>), String> {
        let file = file_text(&revision.path()).await.ok_or(MISSING)?;
        let lesson = Scenario::parse(&file).map_err(|_| MISSING)?;
        // Another file would leave the revision unsolved, and the marking would ask for it again and again.
        if Revision::find(&lesson.id, lesson.revision) != Some(revision) {
            return Err(MISSING.to_owned());
        }
        match self.run(Job::Solve(file)).await? {
            JobReply::Solutions(solutions) => Ok((lesson, solutions)),
            _ => Err(STOPPED.to_owned()),
        }
    }

    /// Plays each fix for the hot key of `run`. `Err` holds a message for the user.
    pub async fn compare_fixes(&mut self, run: SentRun) -> Result<FixTable, String> {
        match self.run(Job::CompareFixes(run)).await? {
            JobReply::Fixes(table) => Ok(table),
            _ => Err(STOPPED.to_owned()),
        }
    }

    /// Simulates a design in one fault scenario. `Err` holds a message for the user.
    pub async fn examine(&mut self, design: &SentDesign, run: TestRun) -> Result<TestOutcome, String> {
        match self.run(Job::Examine(design.clone(), run)).await? {
            JobReply::Outcome(outcome) => Ok(outcome),
            _ => Err(STOPPED.to_owned()),
        }
    }
}

/// A handle to a spawned task. Dropping it aborts the task, and with it the task's worker.
pub struct AbortOnDrop(AbortHandle);

impl Drop for AbortOnDrop {
    fn drop(&mut self) {
        self.0.abort();
    }
}

/// Spawns a task that is aborted when the returned handle is dropped.
pub fn spawn_until_dropped(task: impl Future<Output = ()> + 'static) -> AbortOnDrop {
    let (task, handle) = abortable(task);
    spawn_local(async move { _ = task.await });
    AbortOnDrop(handle)
}

/// Simulates the lesson in `file` in a worker, and returns the line, column and message of each mistake.
pub async fn check_lesson(file: String) -> Result<Vec<(usize, usize, String)>, String> {
    match JobWorker::start().await?.run(Job::CheckLesson(file)).await? {
        JobReply::Mistakes(mistakes) => Ok(mistakes),
        _ => Err(STOPPED.to_owned()),
    }
}

/// Simulates the lesson in `file` in a worker, and returns the metrics that change during its first step.
pub async fn find_changes(file: String) -> Result<Vec<MetricChange>, String> {
    match JobWorker::start().await?.run(Job::FindChanges(file)).await? {
        JobReply::Changes(changes) => Ok(changes),
        _ => Err(STOPPED.to_owned()),
    }
}

/// Simulates the lesson in `file` in a worker, and returns the numeric answer to the question of its first step.
pub async fn answer_question(file: String) -> Result<u64, String> {
    match JobWorker::start().await?.run(Job::AnswerQuestion(file)).await? {
        JobReply::Number(number) => Ok(number),
        _ => Err(STOPPED.to_owned()),
    }
}

/// Simulates the designs of a mock interview and its follow-up questions in a worker.
pub async fn follow_up(submission: MockSubmission) -> Result<MockRuns, String> {
    match JobWorker::start().await?.run(Job::FollowUp(submission)).await? {
        JobReply::MockRuns(runs) => Ok(runs),
        _ => Err(STOPPED.to_owned()),
    }
}

/// Reads the output of `kafka-topics --describe` in a worker. `Err` holds a message for the user.
pub async fn import_cluster(text: Vec<u8>) -> Result<Report, String> {
    match JobWorker::start().await?.run(Job::Import(text)).await? {
        JobReply::Report(report) => Ok(report),
        _ => Err(STOPPED.to_owned()),
    }
}

/// Recreates a topic of that output in a worker, and returns the URL fragment of its run.
pub async fn link_to_topic(text: Vec<u8>, topic: String) -> Result<String, String> {
    match JobWorker::start().await?.run(Job::OpenTopic(text, topic)).await? {
        JobReply::Link(fragment) => Ok(fragment),
        _ => Err(STOPPED.to_owned()),
    }
}
