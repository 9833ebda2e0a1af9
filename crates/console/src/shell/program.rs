//! What a shell inside the shell runs: the text after `bash -c`, the rounds of a loop, the commands of `xargs`.

use partitura_engine::base::Micros;
use partitura_format::joined;
use std::collections::VecDeque;
use std::rc::Rc;

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Program {
    pub(crate) rounds: VecDeque<Round>,
    /// Whether the last round is repeated until Ctrl-C.
    pub(crate) repeats: bool,
    /// The variables that each line of the input is read into, for a round of its own (`while read`).
    pub(crate) reads: Vec<String>,
    /// Whether its commands were made of the input, so that they do not get it again.
    pub(crate) takes_input: bool,
    /// After this time it gets Ctrl-C (`timeout`).
    pub(crate) timeout_us: Option<Micros>,
    /// What follows the rounds, which are a condition then.
    pub(crate) branch: Option<Branch>,
}

/// The commands that the status of a condition chooses from: those of `if`, `while` or `until`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Branch {
    pub(crate) on_success: Option<String>,
    pub(crate) on_failure: Option<String>,
    /// The condition of a loop. It runs again after the chosen commands.
    pub(crate) again: Option<String>,
}

/// Commands, and the variables that are set before them.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Round {
    pub(crate) variables: Vec<(String, String)>,
    pub(crate) text: Rc<str>,
}

impl Program {
    /// Runs each text once.
    pub(crate) fn from_texts(texts: impl IntoIterator<Item = String>) -> Self {
        let round = |text: String| Round {
            variables: Vec::new(),
            text: text.into(),
        };
        Self {
            rounds: texts.into_iter().map(round).collect(),
            ..Self::default()
        }
    }

    pub(crate) fn once(text: &str) -> Self {
        Self::from_texts([text.to_owned()])
    }

    pub(crate) fn branching(condition: &str, branch: Branch) -> Self {
        Self {
            branch: Some(branch),
            ..Self::once(condition)
        }
    }

    /// Continues after a condition with this status. Returns whether there are commands for that.
    pub(crate) fn choose(&mut self, branch: Branch, status: i32) -> bool {
        let chosen = if status == 0 {
            &branch.on_success
        } else {
            &branch.on_failure
        };
        let Some(text) = chosen.clone() else { return false };
        *self = Self::from_texts([text].into_iter().chain(branch.again.clone()));
        self.branch = branch.again.is_some().then_some(branch);
        true
    }

    pub(crate) fn forever(text: &str) -> Self {
        Self {
            repeats: true,
            ..Self::once(text)
        }
    }

    /// Runs the text for each value. The names get its words, and the last name gets the rest.
    pub(crate) fn for_each<'v>(names: &[String], values: impl Iterator<Item = &'v str>, text: &str) -> Self {
        let text: Rc<str> = text.into();
        let round = |value: &str| {
            let words = value
                .splitn(names.len(), char::is_whitespace)
                .chain(std::iter::repeat(""));
            Round {
                variables: names.iter().cloned().zip(words.map(str::to_owned)).collect(),
                text: text.clone(),
            }
        };
        Self {
            rounds: values.map(round).collect(),
            ..Self::default()
        }
    }

    pub(crate) fn made_of_input(self) -> Self {
        Self {
            takes_input: true,
            ..self
        }
    }

    /// Returns this program with the iterations that `while read` makes of this input.
    pub(crate) fn reading(self, input: &str) -> Self {
        match self.rounds.front() {
            Some(round) if !self.reads.is_empty() => Self::for_each(&self.reads, input.lines(), &round.text),
            _ => self,
        }
    }
}

/// A command line that gives exactly these words.
pub(super) fn quoted(words: &[String]) -> String {
    let quote = |word: &String| format!("'{}'", word.replace('\'', r"'\''"));
    joined(words.iter().map(quote), " ")
}
