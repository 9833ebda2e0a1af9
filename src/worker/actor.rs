//! The worker as `gloo-worker` sees it. Both binaries have this file, so they agree on the messages.

use gloo::worker::{HandlerId, Worker, WorkerScope};
use partitura_run::job::{Job, JobReply, JobRunner};

pub(crate) struct JobActor(JobRunner);

impl Worker for JobActor {
    type Message = ();
    type Input = Job;
    type Output = Result<JobReply, String>;

    fn create(_: &WorkerScope<Self>) -> Self {
        Self(JobRunner::default())
    }

    fn update(&mut self, _: &WorkerScope<Self>, (): ()) {}

    fn received(&mut self, scope: &WorkerScope<Self>, job: Job, page: HandlerId) {
        scope.respond(page, self.0.run(&job));
    }
}
