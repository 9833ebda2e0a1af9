//! Reports of broken invariants.

use partitura_engine::base::{EventId, Micros};
use partitura_engine::sim::World;
use partitura_engine::trace::{Event, readable};
use std::fmt;

/// The error that an invariant returns: a message, and the event that shows the violation.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct InvariantError {
    /// A human-readable description of the violation.
    pub(super) message: String,
    /// The event that shows the violation. `None` means the last event of the step.
    pub(super) event: Option<EventId>,
}

impl InvariantError {
    /// Creates a violation that points to no particular event.
    pub(super) fn new(message: String) -> Self {
        Self { message, event: None }
    }

    /// Creates a violation that points to `event`.
    pub(super) fn at(event: EventId, message: String) -> Self {
        Self {
            message,
            event: Some(event),
        }
    }
}

/// A broken invariant with its causes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Violation {
    /// The name of the invariant.
    pub invariant: &'static str,
    /// The seed of the run.
    pub seed: u64,
    /// The virtual time. `None` after a panic that has taken the world with it.
    pub at: Option<Micros>,
    /// A human-readable description of the violation.
    pub message: String,
    /// The causal chain: the event that shows the violation, then its cause, and so on.
    pub chain: Vec<Event>,
    /// The events of `chain`, each as a readable line.
    pub lines: Vec<String>,
}

impl Violation {
    /// Builds the full report from an invariant's error, with the time, seed and causal chain from the world.
    pub(super) fn from_broken(invariant: &'static str, broken: InvariantError, world: &World) -> Self {
        let trace = world.trace();
        let chain = trace.chain(broken.event.unwrap_or(trace.count()));
        let names = world.names();
        Self {
            invariant,
            seed: world.setup().seed,
            at: Some(world.now()),
            message: broken.message,
            lines: chain.iter().map(|event| readable(event, &names)).collect(),
            chain,
        }
    }
}

/// The maximum number of lines of a causal chain that are printed.
const MAX_CHAIN_LINES: usize = 24;

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self {
            invariant,
            seed,
            at,
            message,
            lines,
            ..
        } = self;
        write!(f, "{invariant} is broken, seed {seed}")?;
        if let Some(at) = at {
            let seconds = at / 1_000_000;
            let micros = at % 1_000_000;
            write!(f, ", at {seconds}.{micros:06}")?;
        }
        write!(f, ": {message}")?;
        // `lines` is the chain of causes, from the violation backwards. A long chain is mostly polling, so its middle
        // is left out.
        let cut = lines.len() > MAX_CHAIN_LINES;
        for (index, line) in lines.iter().enumerate() {
            if cut && (MAX_CHAIN_LINES / 2..lines.len() - MAX_CHAIN_LINES / 2).contains(&index) {
                if index == MAX_CHAIN_LINES / 2 {
                    write!(f, "\n  … {} more …", lines.len() - MAX_CHAIN_LINES)?;
                }
                continue;
            }
            let because = if index == 0 { "" } else { "because " };
            write!(f, "\n  {because}{line}")?;
        }
        Ok(())
    }
}
