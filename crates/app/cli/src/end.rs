//! The ways in which a command can end, with their exit statuses.

use std::io;
use std::process::ExitCode;

/// The reason why a command failed.
#[derive(Debug)]
pub(crate) enum Failure {
    /// The input is wrong. Exit status 2.
    BadInput(String),
    /// A check has failed, such as a checkpoint of a scenario or an invariant in a storm, and the command has already
    /// reported it. Exit status 1.
    CheckFailed,
    /// The last command of the console has ended with this status.
    Status(u8),
    /// The output could not be written. Exit status 1.
    CannotWrite { what: String, error: io::Error },
    /// The reader has closed the output, as in `partitura … | head`. This is not an error.
    BrokenPipe,
}

impl Failure {
    /// The failure for an error while writing to standard output.
    pub(crate) fn stdout(error: io::Error) -> Self {
        Self::writing("standard output", error)
    }

    /// The failure for an error while writing to `what`.
    pub(crate) fn writing(what: &str, error: io::Error) -> Self {
        if error.kind() == io::ErrorKind::BrokenPipe {
            Failure::BrokenPipe
        } else {
            Failure::CannotWrite {
                what: what.to_owned(),
                error,
            }
        }
    }
}

/// Prints the reason of a failure, and returns the exit status: 1 for a failed check or write, and 2 for bad input.
pub(crate) fn exit_code(done: Result<(), Failure>) -> ExitCode {
    match done {
        // A reader that closes the pipe early, such as `head`, is not an error.
        Ok(()) | Err(Failure::BrokenPipe) => ExitCode::SUCCESS,
        Err(Failure::Status(status)) => ExitCode::from(status),
        Err(Failure::CheckFailed) => ExitCode::from(1),
        Err(Failure::CannotWrite { what, error }) => {
            eprintln!("partitura: cannot write to {what}: {error}");
            ExitCode::from(1)
        }
        Err(Failure::BadInput(message)) => {
            eprintln!("partitura: {message}");
            ExitCode::from(2)
        }
    }
}
