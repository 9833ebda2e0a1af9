//! Works out the commands that a shell script would run, as far as its text shows. Handles variables, `for` loops and
//! functions.
//!
//! An unknown variable is left unexpanded, so a value that contains it triggers a caution.

use super::pair::Pair;
use regex_lite::{Captures, Regex};
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// The maximum total size of the expanded commands. Loops and functions multiply the work, so it needs a limit.
const MAX_BYTES: usize = 2_000_000;
const MAX_DEPTH: usize = 8;
const LONGEST_COMMAND: usize = 50_000;
/// The placeholder for a value that is only known when the script runs.
const NOT_KNOWN: &str = "${}";

fn pattern(text: &str) -> Regex {
    Regex::new(text).expect("the patterns are constants")
}

/// Matches words before a command that can be ignored, such as `then`, `export` or `sh -c`.
static LEAD: LazyLock<Regex> = LazyLock::new(|| {
    pattern(concat!(
        r#"^(?:\s+|["'{]\s|(?:do|then|else|export|local|readonly|declare)(?: -\w+)?\s"#,
        r#"|.*?\b(?:ba)?sh\s+-\w*c\s+["']?)+"#
    ))
});
static FUNCTION: LazyLock<Regex> =
    LazyLock::new(|| pattern(r"^(?:function\s+([\w-]+)(?:\s*\(\))?|([\w-]+)\s*\(\))\s*\{?"));
static ASSIGNMENT: LazyLock<Regex> = LazyLock::new(|| pattern(r#"^(\w+)=("[^"]*"|'[^']*'|\([^)]*\)|\S*)\s*"#));
static VARIABLE: LazyLock<Regex> = LazyLock::new(|| pattern(r"\$(\w+)|\$\{(\w+)(?:\[[@*]\])?(?::?[-=]([^{}]*))?\}"));

/// The line number (from 1) at which a command starts, and the command's text.
pub(super) type Command = (usize, String);

/// Returns the commands of a script in execution order, without quotes. The flag is false if a size or depth limit cut
/// the list short.
pub(super) fn commands(script: &str, environment: &[Pair]) -> (Vec<Command>, bool) {
    let statements = statements(script);
    let mut shell = Shell {
        variables: environment
            .iter()
            .map(|pair| (pair.key.clone(), pair.value.clone()))
            .collect(),
        ..Shell::default()
    };
    shell.run(&statements, 0);
    (shell.commands, !shell.is_cut)
}

/// Splits a script into statements: joins continued lines, then splits them at `;`, `&` and `|`.
fn statements(script: &str) -> Vec<Command> {
    let mut lines = Vec::<Command>::new();
    let mut is_open = false;
    let mut is_in_array = false;
    for (number, line) in (1..).zip(script.lines()) {
        let line = line.split(" #").next().unwrap_or_default().trim();
        if line.starts_with('#') {
            continue;
        }
        // Windows shells continue a line with `^` or a backtick.
        let text = line.trim_end_matches(['\\', '^', '`']);
        match lines
            .last_mut()
            .filter(|_| is_open || is_in_array || text.starts_with("--"))
        {
            Some((_, last)) => last.extend([" ", text]),
            None => lines.push((number, text.to_owned())),
        }
        is_open = text.len() < line.len() && text.matches('`').count() % 2 == 0;
        is_in_array = (is_in_array || text.contains("=(")) && !text.contains(')');
    }
    let mut statements = Vec::new();
    for (number, line) in &lines {
        for part in line.split([';', '&', '|']) {
            let part = part.trim();
            let (head, rest) = part.split_at(FUNCTION.find(part).map_or(0, |head| head.end()));
            let texts = [head, &rest[LEAD.find(rest).map_or(0, |lead| lead.end())..]];
            statements.extend(
                texts
                    .into_iter()
                    .filter(|text| !text.is_empty())
                    .map(|text| (*number, text.to_owned())),
            );
        }
    }
    statements
}

#[derive(Default)]
struct Shell<'s> {
    variables: BTreeMap<String, String>,
    functions: BTreeMap<String, &'s [Command]>,
    commands: Vec<Command>,
    /// The number of `if` and `case` blocks around the current command.
    branches: usize,
    bytes: usize,
    is_cut: bool,
}

fn first_word(text: &str) -> &str {
    let word = text.split_whitespace().next().unwrap_or_default();
    word.trim_end_matches(['"', '\''])
}

impl<'s> Shell<'s> {
    fn run(&mut self, mut ahead: &'s [Command], depth: usize) {
        while let Some(((line, text), rest)) = ahead.split_first() {
            self.is_cut |= depth > MAX_DEPTH || self.bytes > MAX_BYTES;
            if self.is_cut {
                return;
            }
            ahead = rest;
            let text = self.expand(text);
            self.bytes += text.len() + 10;
            if let Some(head) = FUNCTION.captures(&text) {
                let name = head.get(1).or(head.get(2)).map_or("", |name| name.as_str());
                self.functions.insert(name.to_owned(), take_block(&mut ahead, &[], "}"));
                continue;
            }
            let text = self.assign(&text);
            let plain = text.replace(['"', '\''], "");
            let words: Vec<&str> = plain.split_whitespace().collect();
            match words[..] {
                ["for", name, "in", ..] => {
                    let body = take_block(&mut ahead, &["for", "while", "until"], "done");
                    // The values of a command substitution or a range are unknown.
                    let is_known = !plain.contains(['$', '`', '{', '*']);
                    for value in if is_known { &words[3..] } else { &[NOT_KNOWN] } {
                        self.variables.insert(name.to_owned(), (*value).to_owned());
                        self.run(body, depth + 1);
                    }
                }
                [] | ["echo" | "printf", ..] => {}
                ["read", ..] => words.iter().for_each(|name| _ = self.variables.remove(*name)),
                ["fi" | "esac", ..] => self.branches = self.branches.saturating_sub(1),
                [name, ..] if self.functions.contains_key(name) => {
                    let arguments = shell_words::split(text).unwrap_or_default();
                    for index in 1..10 {
                        let value = arguments.get(index).cloned().unwrap_or_default();
                        self.variables.insert(index.to_string(), value);
                    }
                    self.run(self.functions[name], depth + 1);
                }
                [first, ..] => {
                    self.branches += usize::from(matches!(first, "if" | "case"));
                    self.commands.push((*line, plain.clone()));
                }
            }
        }
    }

    /// Applies the variable assignments at the start of a command, and returns the rest of it.
    fn assign<'t>(&mut self, mut text: &'t str) -> &'t str {
        while let Some(found) = ASSIGNMENT.captures(text) {
            let value = found[2].trim_matches(['(', ')']).replace(['"', '\''], "");
            // It is unknown which branch runs, so a value that changes inside one becomes unknown.
            let is_open = self.branches > 0 && self.variables.get(&found[1]).is_some_and(|old| *old != value);
            self.variables
                .insert(found[1].to_owned(), if is_open { NOT_KNOWN.to_owned() } else { value });
            text = &text[found[0].len()..];
        }
        text
    }

    fn expand(&mut self, text: &str) -> String {
        let mut length = 0;
        let expanded = VARIABLE.replace_all(text, |found: &Captures| {
            let name = found.get(1).or(found.get(2)).map_or("", |name| name.as_str());
            let default = found.get(3).map(|default| default.as_str());
            if let Some(default) = default.filter(|_| found[0].contains(":=")) {
                self.variables.entry(name.to_owned()).or_insert(default.to_owned());
            }
            let own = self.variables.get(name).map(String::as_str);
            let value = own
                .filter(|own| !own.is_empty())
                .or(default)
                .or(own)
                .unwrap_or(&found[0]);
            length += value.len();
            if length > LONGEST_COMMAND { NOT_KNOWN } else { value }.to_owned()
        });
        expanded.into_owned()
    }
}

/// Removes the commands before the word `end` that closes the current block from `ahead`, and returns them. Each word
/// in `opens` starts a nested block.
fn take_block<'s>(ahead: &mut &'s [Command], opens: &[&str], end: &str) -> &'s [Command] {
    let mut depth = 1;
    let length = ahead.iter().position(|(_, text)| {
        depth += i32::from(opens.contains(&first_word(text))) - i32::from(first_word(text) == end);
        depth == 0
    });
    let (block, rest) = ahead.split_at(length.unwrap_or(ahead.len()));
    *ahead = rest;
    block
}
