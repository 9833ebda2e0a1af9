//! The one-liners of `awk` that tutorials use on Kafka's tables: a condition, columns, and a sum.

use super::filters::{regex, text};
use super::pattern;
use crate::call::Call;
use crate::thrown::{Outcome, Stop};
use regex_lite::Regex;
use std::cmp::Ordering;
use std::sync::LazyLock;

/// A regular expression for one term of awk: a string literal, a column such as `$1`, a number or a name.
const TERM: &str = r#""[^"]*"|\$NF|\$\d+|-?\d+|[A-Za-z_]+"#;

static PROGRAM: LazyLock<Regex> = LazyLock::new(|| {
    let each = r"\{\s*(?:print\b(?P<print>[^;}]*)|(?P<name>\w+)\s*\+=\s*(?P<added>[$\w]+))\s*;?\s*\}";
    let end = r"END\s*\{\s*print\b(?P<end>[^;}]*);?\s*\}";
    pattern(&format!(r"^\s*(?P<when>[^{{}}]*?)\s*(?:{each})??\s*(?:{end})?\s*$"))
});
static TERMS: LazyLock<Regex> = LazyLock::new(|| pattern(&format!(r"{TERM}|\S")));
static COMPARISON: LazyLock<Regex> = LazyLock::new(|| pattern(&format!(r"^({TERM})\s*(==|!=|>=|<=|>|<)\s*({TERM})$")));

fn refusal() -> Stop {
    let examples = "'{print $1, $3}', '/orders/ && NR > 1 && $6 > 0', and '{sum += $3} END {print sum}'";
    Stop::Unsupported(format!("This awk knows only -F, and programs such as {examples}."))
}

#[derive(Default)]
struct Row<'t> {
    line: &'t str,
    number: usize,
    columns: Vec<&'t str>,
    /// The name of the program's one variable, whose value is `sum`.
    sum_name: &'t str,
    /// `None` until something is added. awk prints such a variable as an empty text.
    sum: Option<f64>,
}

impl Row<'_> {
    /// Evaluates one term of awk: a column such as `$1`, the column count `NF`, the line number `NR`, the program's one
    /// variable, or a literal. A comma in `print` becomes a space.
    fn value(&self, term: &str) -> Outcome<String> {
        let column = |index: usize| self.columns.get(index).copied().unwrap_or_default().to_owned();
        Ok(match term {
            "," => " ".to_owned(),
            "$0" => self.line.to_owned(),
            "$NF" => column(self.columns.len().saturating_sub(1)),
            "NF" => self.columns.len().to_string(),
            "NR" => self.number.to_string(),
            _ if term == self.sum_name => self.sum.map_or_default(|sum| sum.to_string()),
            _ if let Some(Ok(number @ 1..)) = term.strip_prefix('$').map(str::parse::<usize>) => column(number - 1),
            _ if term.len() > 1 && term.starts_with('"') => term.trim_matches('"').replace("\\t", "\t"),
            _ if term.parse::<i64>().is_ok() => term.to_owned(),
            _ => return Err(refusal()),
        })
    }

    fn printed(&self, terms: &str) -> Outcome<String> {
        let terms = if terms.trim().is_empty() { "$0" } else { terms };
        TERMS.find_iter(terms).map(|term| self.value(term.as_str())).collect()
    }

    /// Evaluates a comparison such as `$6 > 0`. Compares numerically if both sides are numbers, and otherwise as text.
    fn holds(&self, comparison: &str) -> Outcome<bool> {
        let parts = COMPARISON.captures(comparison).ok_or_else(refusal)?;
        let left = self.value(&parts[1])?;
        let right = self.value(&parts[3])?;
        let numbers = left.parse::<f64>().ok().zip(right.parse::<f64>().ok());
        let order = numbers.map_or(left.cmp(&right), |(left, right)| left.total_cmp(&right));
        Ok(match order {
            Ordering::Less => matches!(&parts[2], "<" | "<=" | "!="),
            Ordering::Equal => matches!(&parts[2], "==" | "<=" | ">="),
            Ordering::Greater => matches!(&parts[2], ">" | ">=" | "!="),
        })
    }
}

/// Runs `awk [-F separator] program [files]`. The program has a condition, an action that prints or sums, and a final
/// `print`, as in `NR > 1 { sum += $3 } END { print sum }`. Each part is optional.
pub(super) fn awk(call: &mut Call) -> Outcome {
    let (separator, rest) = match &call.words[1..] {
        [option, separator, rest @ ..] if option == "-F" => (separator.as_str(), rest),
        [option, rest @ ..] if option.starts_with("-F") => (&option[2..], rest),
        rest => (" ", rest),
    };
    // As in awk, a space splits at any whitespace, one character is literal, and anything longer is a regex.
    let separator = match separator {
        " " => None,
        one if one.len() == 1 => Some(regex(&regex_lite::escape(one))?),
        several => Some(regex(several)?),
    };

    let (program, files) = rest.split_first().ok_or_else(refusal)?;
    let program = PROGRAM.captures(program).ok_or_else(refusal)?;
    // `PROGRAM` captures the condition as `when`, the printed terms as `print` and `end`, and a sum as `name += added`.
    let part = |name: &str| program.name(name).map(|found| found.as_str());
    // Each condition has its text, and a regex if it is `/pattern/` or `!/pattern/`.
    let mut conditions = Vec::new();
    for condition in program["when"].split("&&").map(str::trim).filter(|one| !one.is_empty()) {
        let after_slash = condition.trim_start_matches('!').strip_prefix('/');
        conditions.push((
            condition,
            after_slash
                .and_then(|rest| rest.strip_suffix('/'))
                .map(regex)
                .transpose()?,
        ));
    }

    let text = text(call, &files.iter().collect::<Vec<_>>())?;
    let mut row = Row {
        sum_name: part("name").unwrap_or_default(),
        ..Row::default()
    };
    'lines: for line in text.lines() {
        row.line = line;
        row.number += 1;
        row.columns = match &separator {
            Some(separator) => separator.split(line).collect(),
            None => line.split_whitespace().collect(),
        };
        for (condition, regex) in &conditions {
            let holds = match regex {
                Some(regex) => regex.is_match(line) != condition.starts_with('!'),
                None => row.holds(condition)?,
            };
            if !holds {
                continue 'lines;
            }
        }
        match (part("added"), part("print")) {
            // Text that is not a number, such as a header, adds 0.
            (Some(added), _) => *row.sum.get_or_insert_default() += row.value(added)?.parse().unwrap_or(0.0),
            // Without an action, a condition prints the whole line, and a program with only `END` prints nothing here.
            (_, None) if conditions.is_empty() => {}
            (_, terms) => call.out(&row.printed(terms.unwrap_or_default())?),
        }
    }
    if let Some(terms) = part("end") {
        call.out(&row.printed(terms)?);
    }
    Ok(())
}
