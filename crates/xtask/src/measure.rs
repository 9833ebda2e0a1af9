//! `measure`: the structure of the code, the size of the download, and the speed.

use crate::modules::Modules;
use crate::run::say;
use crate::source::{self, Source};
use crate::{Outcome, build, size, speed};
use std::fmt::Display;
use std::path::Path;

/// The commit that the speed is compared with: the last one before facts, commands and settings became tables.
pub(crate) const BASELINE: &str = "568fd56";

/// The ways in which code picks the first topic or group of a run.
const FIRST: [&str; 3] = [".topics[0]", ".groups[0]", "world.first()"];

/// Builds what is needed, and then prints all figures.
pub(crate) fn all(commit: &str) -> Outcome {
    let times = speed::against(commit)?;
    build::production_build()?;
    let download = size::weigh(Path::new(build::DIST))?;
    say("Figures");
    structure()?;
    tell(
        "download, KB",
        download.div_ceil(1000),
        "wasm, js and css of the production build, with brotli",
    );
    let speed::Times {
        earlier,
        native,
        chromium,
    } = times;
    let runs = format!("the best of {} alternating rounds of five runs", speed::ROUNDS);
    tell(
        "a million records, native",
        format!("{:.2}", earlier / native),
        &format!("times as fast as {commit}: {native:.0} ms against {earlier:.0} ms, {runs}"),
    );
    tell(
        "the same in Chromium",
        format!("{:.2}", native / chromium),
        &format!("of the native speed: {chromium:.0} ms, in the same rounds"),
    );
    Ok(())
}

/// Prints the figures that need no build, each with its way of counting.
pub(crate) fn structure() -> Outcome {
    let sources = source::all()?;
    let code: Vec<&Source> = sources.iter().filter(|source| !source.is_test()).collect();
    let lines: usize = code.iter().map(|source| source.text.lines().count()).sum();
    tell("lines of Rust", lines, "in files that are not for tests or benchmarks");
    let before_tests: usize = code.iter().map(|source| source.before_tests().lines().count()).sum();
    tell(
        "  of them inline tests",
        lines - before_tests,
        "from `mod tests {` to the end of such a file",
    );

    let texts: Vec<(&str, String)> = code.iter().map(|source| (&*source.path, source.code())).collect();
    for table in TABLES {
        let mut counts = Vec::new();
        for (file, text) in texts.iter().filter(|(path, _)| path.starts_with(table.within)) {
            for name in (table.entries)(text) {
                let name = format!("{}{name}", table.named);
                let others = texts
                    .iter()
                    .filter(|(path, text)| path != file && names_it(text, &name));
                counts.push(others.count() + 1);
            }
        }
        counts.sort_unstable();
        let Table {
            what, within, named, ..
        } = table;
        let median = counts.get(counts.len() / 2);
        let median = median.ok_or_else(|| format!("No {what} is declared in {within}."))?;
        tell(
            &format!("files for a new {what}"),
            median,
            &format!(
                "that declare one or contain `{named}name`: the median of {}",
                counts.len()
            ),
        );
    }

    let picks_first = |text: &str| FIRST.iter().any(|first| text.contains(first));
    tell(
        "files with a special topic",
        texts.iter().filter(|(_, text)| picks_first(text)).count(),
        &format!("or group: they contain {}", FIRST.join(" or ")),
    );

    for (folder, crate_name) in [("crates/engine/src", "engine"), ("src", "app")] {
        let modules = Modules::read(folder)?;
        let tied: usize = modules.cycles().iter().map(std::collections::BTreeSet::len).sum();
        tell(
            &format!("modules in cycles, {crate_name}"),
            tied,
            "that use each other, over however many steps",
        );
    }
    Ok(())
}

/// The declarations of all items of one kind.
struct Table {
    what: &'static str,
    /// A file or a folder.
    within: &'static str,
    /// Returns the names that a file declares.
    entries: fn(&str) -> Vec<&str>,
    /// The prefix of the name in other files.
    named: &'static str,
}

const TABLES: &[Table] = &[
    Table {
        what: "setting",
        within: "crates/engine/src",
        entries: setting_fields,
        named: ".",
    },
    Table {
        what: "fact",
        within: "crates/engine/src/trace/fact.rs",
        entries: |code| code.lines().filter_map(numbered).collect(),
        named: "Fact::",
    },
    Table {
        what: "action",
        within: "crates/engine/src/trace/command/table.rs",
        entries: |code| code.lines().filter_map(numbered).collect(),
        named: "Command::",
    },
];

/// Returns the fields that follow a `#[setting(…)]`.
fn setting_fields(code: &str) -> Vec<&str> {
    let settings = code.split(" #[setting(").skip(1);
    settings
        .filter_map(|rest| Some(rest.split_once("pub ")?.1.split_once(':')?.0))
        .collect()
}

/// Returns the name in an entry, such as `Appended` in `    40 Appended { partition: … }`.
fn numbered(line: &str) -> Option<&str> {
    let (number, rest) = line.strip_prefix("    ")?.split_once(' ')?;
    number.parse::<u8>().ok()?;
    let end = rest.find(|c: char| !c.is_alphanumeric()).unwrap_or(rest.len());
    rest.get(..end).filter(|name| !name.is_empty())
}

/// Returns whether the code contains this name, and not only a longer name that begins with it.
fn names_it(code: &str, name: &str) -> bool {
    let mut places = code.match_indices(name);
    places.any(|(at, _)| !code[at + name.len()..].starts_with(|next: char| next.is_alphanumeric() || next == '_'))
}

fn tell(what: &str, figure: impl Display, counted: &str) {
    println!("  {what:<28} {figure:>7}  {counted}");
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_entry_begins_with_its_number() {
        assert_eq!(
            numbered("    40 Appended { partition: PartitionId } =>"),
            Some("Appended")
        );
        assert_eq!(numbered("    7 Heal;"), Some("Heal"));
        assert_eq!(numbered("        trace \"40 records\","), None);
    }

    #[test]
    fn only_a_field_with_the_attribute_is_a_setting() {
        let code = " pub a: u8 = 1,\n #[setting(620, \"linger.ms\")]\n pub linger_us: Micros = 5,\n pub b: u8 = 2,";
        assert_eq!(setting_fields(code), ["linger_us"]);
    }

    #[test]
    fn a_longer_name_does_not_count() {
        assert!(names_it("Fact::Sent(sent)", "Fact::Sent"));
        assert!(!names_it("Fact::SentOn { .. }", "Fact::Sent"));
    }
}
