//! The signals that end a server.

use std::io;
use tokio::process::Child;

/// Why a server ends before its command.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Interruption {
    /// A terminal sends it to the command, too.
    CtrlC,
    /// `docker stop` and `timeout` send SIGTERM only to the server.
    #[cfg(unix)]
    Terminate,
}

#[cfg(unix)]
impl Interruption {
    /// Catches the signals from this call on.
    pub(super) fn catch() -> io::Result<impl Future<Output = Self>> {
        use tokio::signal::unix::{SignalKind, signal};
        let (mut interrupt, mut terminate) = (signal(SignalKind::interrupt())?, signal(SignalKind::terminate())?);
        Ok(async move {
            tokio::select! {
                _ = interrupt.recv() => Self::CtrlC,
                _ = terminate.recv() => Self::Terminate,
            }
        })
    }

    /// Tells the command, so that it can end its own children.
    pub(super) fn pass_on(self, command: &Child) {
        use nix::sys::signal::{Signal, kill};
        if let Some(id) = command.id().filter(|_| self == Self::Terminate) {
            _ = kill(nix::unistd::Pid::from_raw(id.cast_signed()), Signal::SIGTERM);
        }
    }
}

#[cfg(not(unix))]
impl Interruption {
    /// Catches Ctrl+C from this call on.
    pub(super) fn catch() -> io::Result<impl Future<Output = Self>> {
        let mut interrupt = tokio::signal::windows::ctrl_c()?;
        Ok(async move {
            interrupt.recv().await;
            Self::CtrlC
        })
    }

    pub(super) fn pass_on(self, _: &Child) {}
}
