//! A cluster in the process of a Rust test.

use super::control::Control;
use super::{ServeOptions, Server, ServerAddresses};
use crate::{Condition, ErrorInjection, ServeError, ServeVerdict};
use std::sync::mpsc;
use std::thread::JoinHandle;
use std::time::Duration;
use tokio::runtime::Handle;
use tokio::sync::oneshot;

/// Brokers on free ports, in a thread of their own. They end when this is dropped. Each call blocks until it is done,
/// and works inside of an asynchronous test, too.
///
/// ```
/// let cluster = partitura_serve::TestCluster::start()?;
/// run_my_application(cluster.bootstrap());
/// assert_eq!(cluster.verdict()?.report.metrics.outcomes.lost, 0);
/// ```
#[derive(Debug)]
pub struct TestCluster {
    ready: ServerAddresses,
    control: Control,
    runtime: Handle,
    running: Option<(oneshot::Sender<()>, JoinHandle<()>)>,
}

impl TestCluster {
    /// Starts three brokers without a topic.
    ///
    /// # Errors
    /// If the system has no free ports, or a temporary file cannot be created.
    pub fn start() -> Result<Self, ServeError> {
        Self::with_options(ServeOptions::for_test(&[])?)
    }

    /// Starts a cluster with other settings, with users or with TLS. `options.command` is ignored.
    ///
    /// # Errors
    /// The same as for [`crate::serve`].
    pub fn with_options(options: ServeOptions) -> Result<Self, ServeError> {
        let (report_start, started) = mpsc::channel();
        let (stop, stopped) = oneshot::channel();
        let runtime = super::runtime()?;
        let handle = runtime.handle().clone();
        let thread = std::thread::spawn(move || {
            runtime.block_on(async {
                match Server::open(options).await {
                    Err(why) => _ = report_start.send(Err(why)),
                    Ok(server) => {
                        _ = report_start.send(Ok((server.ready.clone(), server.control.clone())));
                        _ = server.run_until(stopped).await;
                    }
                }
            });
        });
        let (ready, control) = started.recv().map_err(|_| ServeError::Stopped)??;
        Ok(Self {
            ready,
            control,
            runtime: handle,
            running: Some((stop, thread)),
        })
    }

    /// The value for `bootstrap.servers`.
    pub fn bootstrap(&self) -> &str {
        &self.ready.bootstrap
    }

    /// The addresses of the cluster, and the file with its CA certificate.
    pub fn ready(&self) -> &ServerAddresses {
        &self.ready
    }

    /// Performs an action, such as `leader:crash`.
    ///
    /// # Errors
    /// If the action is invalid, is rejected or has no effect.
    pub fn act(&self, action: &str) -> Result<(), ServeError> {
        let control = self.control.clone();
        let action = action.to_owned();
        let done = self.call(async move { control.change(move |gateway| gateway.act(&action)).await })?;
        Ok(done?)
    }

    /// Injects an error into the next matching requests.
    ///
    /// # Errors
    /// If the injection is invalid, or too many are pending.
    pub fn inject_error(&self, injection: ErrorInjection) -> Result<(), ServeError> {
        let control = self.control.clone();
        self.call(async move { control.ask(|gateway, _| gateway.inject_error(injection)).await })?
    }

    /// Waits until a condition holds.
    ///
    /// # Errors
    /// [`ServeError::Timeout`] if it still does not hold after `limit`.
    pub fn wait(&self, condition: Condition, limit: Duration) -> Result<(), ServeError> {
        let control = self.control.clone();
        self.call(async move { control.wait(&condition, limit).await })?
    }

    /// The verdict so far.
    ///
    /// # Errors
    /// If the cluster's thread has ended.
    pub fn verdict(&self) -> Result<ServeVerdict, ServeError> {
        let control = self.control.clone();
        self.call(async move { control.ask(|gateway, _| gateway.verdict()).await })
    }

    /// Restarts the scenario on the same ports, and returns the final verdict of the old run.
    ///
    /// # Errors
    /// If a temporary file cannot be created.
    pub fn reset(&self) -> Result<ServeVerdict, ServeError> {
        let control = self.control.clone();
        self.call(async move { control.reset().await })?
    }

    fn call<R: Send + 'static>(&self, work: impl Future<Output = Option<R>> + Send + 'static) -> Result<R, ServeError> {
        let (reply, answer) = mpsc::channel();
        self.runtime.spawn(async move { _ = reply.send(work.await) });
        answer.recv().ok().flatten().ok_or(ServeError::Stopped)
    }
}

impl Drop for TestCluster {
    fn drop(&mut self) {
        if let Some((stop, thread)) = self.running.take() {
            drop(stop);
            _ = thread.join();
        }
    }
}
