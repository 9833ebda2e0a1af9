//! Long-running commands of the terminal.

use crate::call::Call;
use crate::thrown::Outcome;

/// A running command. It ends by returning [`Stop::Exit`](crate::thrown::Stop::Exit), or another error.
pub(crate) trait Job {
    /// Advances the job as far as it can at the current simulated time.
    fn poll(&mut self, call: &mut Call) -> Outcome;

    /// Handles Ctrl-C. The job must end by itself, now or in a later poll.
    fn interrupt(&mut self, _call: &mut Call) -> Outcome {
        Err(crate::thrown::Stop::Exit(130))
    }

    /// Whether the job reads lines that the user types.
    fn reads_input(&self) -> bool {
        false
    }

    /// Takes a typed line, or `None` for Ctrl-D.
    fn input(&mut self, _line: Option<String>) {}

    /// Whether the job has nothing to do until the user types another line.
    fn is_idle(&self) -> bool {
        false
    }

    /// Whether the job runs until Ctrl-C.
    fn is_endless(&self) -> bool {
        false
    }
}
