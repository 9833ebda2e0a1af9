//! The operations with which a test controls a running server. The HTTP API and the in-process test cluster both use
//! them.

use super::cluster::{ClusterMessage, now_us};
use super::ports::Ports;
use crate::{Condition, Gateway, ServeError, ServeVerdict};
use std::time::Duration;
use tokio::sync::{mpsc, oneshot};
use tokio::time::Instant;

/// The interval at which a condition is polled.
const POLL_INTERVAL: Duration = Duration::from_millis(5);

/// A handle for running calls in the cluster's event loop. Each method returns `None` if the server has stopped.
#[derive(Debug, Clone)]
pub(super) struct Control(pub(super) mpsc::Sender<ClusterMessage>);

impl Control {
    /// Runs `call` in the loop of the cluster.
    pub(super) async fn ask<R: Send + 'static>(
        &self,
        call: impl FnOnce(&mut Gateway, &Ports) -> R + Send + 'static,
    ) -> Option<R> {
        let (reply, answer) = oneshot::channel();
        let message = ClusterMessage::Call(Box::new(|gateway, ports| _ = reply.send(call(gateway, ports))));
        self.0.send(message).await.ok()?;
        answer.await.ok()
    }

    /// Runs a call that may start or stop a broker in the cluster's event loop. Returns once the ports are opened or
    /// closed to match.
    pub(super) async fn change<R: Send + 'static>(
        &self,
        call: impl FnOnce(&mut Gateway) -> R + Send + 'static,
    ) -> Option<R> {
        let result = self.ask(|gateway, _| call(gateway)).await;
        // The loop updates the ports between two messages, so an empty call waits for that.
        self.ask(|_, _| ()).await.and(result)
    }

    pub(super) async fn reset(&self) -> Option<Result<ServeVerdict, ServeError>> {
        self.change(|gateway| gateway.reset(now_us().cast_signed() / 1_000))
            .await
    }

    /// Waits until a condition holds. Once `limit` has passed, fails with a description of the actual state.
    pub(super) async fn wait(&self, condition: &Condition, limit: Duration) -> Option<Result<(), ServeError>> {
        let began = Instant::now();
        loop {
            let condition = condition.clone();
            match self.ask(move |gateway, _| gateway.check(&condition)).await? {
                Err(_) if began.elapsed() < limit => tokio::time::sleep(POLL_INTERVAL).await,
                result => return Some(result.map_err(|state| ServeError::Timeout { limit, state })),
            }
        }
    }
}
