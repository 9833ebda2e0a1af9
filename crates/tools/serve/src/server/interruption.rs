//! The signals that end a server.

use std::io;
use tokio::process::Child;

/// A signal that stops the server before the command under test has exited.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Interruption {
    /// Ctrl+C, which the terminal also sends to the command under test.
    CtrlC,
    /// SIGTERM, which `docker stop` and `timeout` send only to the server.
    #[cfg(unix)]
    Terminate,
}

#[cfg(unix)]
impl Interruption {
    /// Installs the signal handlers at once, and returns a future that resolves at the first SIGINT or SIGTERM.
    pub(super) fn catch() -> io::Result<impl Future<Output = Self>> {
        use tokio::signal::unix::{SignalKind, signal};
        let mut interrupt = signal(SignalKind::interrupt())?;
        let mut terminate = signal(SignalKind::terminate())?;
        Ok(async move {
            tokio::select! {
                _ = interrupt.recv() => Self::CtrlC,
                _ = terminate.recv() => Self::Terminate,
            }
        })
    }

    /// Forwards SIGTERM to the command under test, so that it can stop its own child processes.
    pub(super) fn pass_on(self, command: &Child) {
        use nix::sys::signal::{Signal, kill};
        if self == Self::Terminate
            && let Some(id) = command.id()
        {
            _ = kill(nix::unistd::Pid::from_raw(id.cast_signed()), Signal::SIGTERM);
        }
    }
}

#[cfg(not(unix))]
impl Interruption {
    /// Installs the Ctrl+C handler at once, and returns a future that resolves at the first Ctrl+C.
    pub(super) fn catch() -> io::Result<impl Future<Output = Self>> {
        let mut interrupt = tokio::signal::windows::ctrl_c()?;
        Ok(async move {
            interrupt.recv().await;
            Self::CtrlC
        })
    }

    pub(super) fn pass_on(self, _: &Child) {}
}
