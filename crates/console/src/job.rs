//! Commands that run for a while.

use crate::call::Call;
use crate::thrown::Outcome;

/// A running command. It ends by returning [`Stop::Exit`](crate::thrown::Stop::Exit), or another error.
pub(crate) trait Job {
    /// Does what is possible at this moment.
    fn poll(&mut self, call: &mut Call) -> Outcome;

    /// Ctrl-C. The job has to end by itself, now or in a later poll.
    fn interrupt(&mut self, _call: &mut Call) -> Outcome {
        Err(crate::thrown::Stop::Exit(130))
    }

    /// Whether it reads lines that the person types.
    fn reads_input(&self) -> bool {
        false
    }

    /// Takes a typed line, or `None` for Ctrl-D.
    fn input(&mut self, _line: Option<String>) {}

    /// Whether nothing happens before the next typed line.
    fn is_idle(&self) -> bool {
        false
    }

    /// Whether only Ctrl-C ends it.
    fn is_endless(&self) -> bool {
        false
    }
}
