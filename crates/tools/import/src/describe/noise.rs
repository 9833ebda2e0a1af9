//! The lines that a terminal has around a tool's output: prompts and warnings.

/// The characters with which the prompts of common shells end.
const PROMPT_ENDS: [char; 6] = ['$', '#', '%', '>', '❯', '➜'];
/// A prompt ends within this many words, as in `[appuser@kafka ~]$`.
const PROMPT_WORDS: usize = 4;
/// The level of a log message comes within this many words, behind a prefix and a timestamp.
const LEVEL_WORDS: usize = 6;
const LEVELS: [&str; 5] = ["debug", "info", "warn", "warning", "error"];
/// The beginnings of what Java, its logging libraries, kubectl and ssh print without a level.
const NOTICES: [&str; 9] = [
    "SLF4J",
    "log4j:",
    "Picked up ",
    "NOTE: ",
    "Defaulted container",
    "Defaulting container",
    "Connection to ",
    "Caused by: ",
    "```",
];

/// Whether the line at `index` is empty, or belongs to a prompt, a command or a warning.
pub(super) fn is_noise(lines: &[&str], index: usize) -> bool {
    let line = lines[index].trim();
    let before = index.checked_sub(1).map_or("", |before| lines[before].trim_end());
    let after = lines.get(index + 1).map_or("", |after| after.trim_start());

    let is_command = line.contains("kafka-topics") || line.ends_with('\\') || before.ends_with('\\');
    // Some shells print the directory in a line of its own, and then only the prompt's last character.
    let is_above_prompt = after.starts_with(['❯', '└', '╰']) || after == "$" || after.starts_with("$ ");
    line.is_empty() || is_command || is_prompt(line) || (is_above_prompt && !is_fragment(line)) || is_warning(line)
}

fn is_prompt(line: &str) -> bool {
    let mut words = line.split_whitespace().take(PROMPT_WORDS);
    words.any(|word| word.ends_with(PROMPT_ENDS))
}

/// Whether `line` may be the end of a line of the tool that a terminal has wrapped.
fn is_fragment(line: &str) -> bool {
    line.starts_with(|first: char| first == ',' || first.is_ascii_digit()) || line.contains('=')
}

/// Whether a line is a log message, a known notice of Java or another tool, or part of a stack trace.
fn is_warning(line: &str) -> bool {
    let is_level = |word: &str| {
        let word = word.trim_matches(['[', ']', ':']);
        LEVELS.iter().any(|level| level.eq_ignore_ascii_case(word))
    };
    let is_stack_trace = line.starts_with("at ")
        || line.starts_with("... ")
        || line
            .split([':', ' '])
            .next()
            .is_some_and(|class| class.ends_with("Exception"));
    line.split_whitespace().take(LEVEL_WORDS).any(is_level)
        || NOTICES.iter().any(|notice| line.starts_with(notice))
        || is_stack_trace
}
