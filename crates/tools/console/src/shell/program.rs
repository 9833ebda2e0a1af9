//! The commands that a subshell runs: the text after `bash -c`, the iterations of a loop, or the commands of `xargs`.

use super::Input;
use partitura_engine::base::Micros;
use partitura_format::joined;
use std::collections::VecDeque;
use std::rc::Rc;

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Program {
    pub(crate) iterations: VecDeque<Iteration>,
    /// Whether the last iteration repeats until Ctrl-C.
    pub(crate) repeats: bool,
    /// Set for a `while read` loop, in which each input line starts one iteration.
    pub(crate) reads: Option<Read>,
    /// Whether the commands were built from standard input, which is therefore not passed on to them.
    pub(crate) takes_input: bool,
    /// The time after which the program is interrupted as if by Ctrl-C (`timeout`).
    pub(crate) timeout_us: Option<Micros>,
    /// The branch to follow after `iterations`, if those are the condition of an `if`, `while` or `until`.
    pub(crate) branch: Option<Branch>,
}

/// The `read` command of a loop.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Read {
    /// The variables, which get one word of the line each. The last one gets the rest.
    pub(crate) names: Vec<String>,
    /// Whether `IFS` is empty, so that the line is one word.
    pub(crate) keeps_spaces: bool,
    /// Whether it has `-r`, so that a backslash is no escape.
    pub(crate) is_raw: bool,
}

impl Read {
    fn variables(&self, line: &str) -> Vec<(String, String)> {
        let spaces: &[char] = if self.keeps_spaces { &[] } else { &[' ', '\t'] };
        let mut rest = line.trim_matches(spaces);
        let mut variables = Vec::new();
        for (index, name) in self.names.iter().enumerate() {
            let (word, after) = match rest.split_once(spaces) {
                Some(parts) if index + 1 < self.names.len() => parts,
                _ => (rest, ""),
            };
            variables.push((name.clone(), word.to_owned()));
            rest = after.trim_start_matches(spaces);
        }
        variables
    }
}

/// The commands that an `if`, `while` or `until` runs, depending on the exit status of its condition.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Branch {
    pub(crate) on_success: Option<String>,
    pub(crate) on_failure: Option<String>,
    /// The condition of a loop, which runs again after the body. `None` for an `if`.
    pub(crate) again: Option<String>,
}

/// One iteration of a program: its commands, and the variables that are set before they run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Iteration {
    pub(crate) variables: Vec<(String, String)>,
    pub(crate) text: Rc<str>,
}

impl Program {
    /// Creates a program that runs each command line once.
    pub(crate) fn from_texts(texts: impl IntoIterator<Item = String>) -> Self {
        let round = |text: String| Iteration {
            variables: Vec::new(),
            text: text.into(),
        };
        Self {
            iterations: texts.into_iter().map(round).collect(),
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

    /// Replaces the program with the commands that `branch` selects for the exit status of the condition. Returns
    /// `false` if there are none.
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

    /// Creates a loop that runs `text` once with each set of variables.
    pub(crate) fn for_each(rounds: impl Iterator<Item = Vec<(String, String)>>, text: &str) -> Self {
        let text: Rc<str> = text.into();
        let round = |variables| Iteration {
            variables,
            text: text.clone(),
        };
        Self {
            iterations: rounds.map(round).collect(),
            ..Self::default()
        }
    }

    /// Returns the commands of the first iteration, and those of the branches.
    pub(crate) fn texts(&self) -> impl Iterator<Item = &str> {
        let branches = self
            .branch
            .iter()
            .flat_map(|branch| [&branch.on_success, &branch.on_failure]);
        let first = self.iterations.front().map(|iteration| &*iteration.text);
        first.into_iter().chain(branches.flatten().map(String::as_str))
    }

    /// Whether this block sets `$?` to 0 before any of its commands runs. `while true` and `while read` do, because
    /// their condition has succeeded. A loop without iterations succeeds, too.
    pub(crate) fn resets_status(&self) -> bool {
        self.repeats || self.reads.is_some() || self.iterations.is_empty()
    }

    pub(crate) fn made_of_input(self) -> Self {
        Self {
            takes_input: true,
            ..self
        }
    }

    /// Returns this program with the iterations that `while read` makes of this input, or the reason to refuse it.
    pub(crate) fn reading(self, input: Option<&Input>) -> Result<Self, &'static str> {
        let (Some(read), Some(round)) = (&self.reads, self.iterations.front()) else {
            return Ok(self);
        };
        let text = Input::read(input)?;
        if !read.is_raw && text.contains('\\') {
            return Err("This read takes a backslash only with -r.");
        }
        // `read` fails at a last line without a line break.
        let lines = text.rfind('\n').map_or("", |end| &text[..=end]).lines();
        Ok(Self::for_each(lines.map(|line| read.variables(line)), &round.text))
    }
}

/// Quotes and joins words into a command line that parses back into exactly these words.
pub(super) fn quoted(words: &[String]) -> String {
    let quote = |word: &String| format!("'{}'", word.replace('\'', r"'\''"));
    joined(words.iter().map(quote), " ")
}
