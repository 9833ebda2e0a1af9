//! The lines above the data: the command that made a dump, or the title of a table.

use super::column::is_header;
use super::names;
use crate::import::sample_rows;
use crate::layout::SEPARATORS;

/// The largest number of lines that a title and the empty rows around it have.
const MAX_TITLE_LINES: usize = 10;
/// The number of lines that show the shape of a table.
const TABLE_LINES: usize = 20;
const TOOLS: [&str; 4] = ["kafka-console-consumer", "kcat ", "kafkacat ", "rpk "];
const LAUNCHERS: [&str; 6] = ["docker ", "kubectl ", "sudo ", "bin/", "./", "/"];
const PROMPT_ENDS: [&str; 5] = ["$ ", "# ", "% ", "> ", "❯ "];

/// Returns the number of lines of the command with which `lines` begin, and the shell's prompt in front of it.
pub(super) fn command<'a>(lines: &[&'a str]) -> (usize, Option<&'a str>) {
    let blank = lines.iter().take_while(|line| line.is_empty()).count();
    let rest = &lines[blank..];
    // Bash, PowerShell and cmd continue a line behind these characters.
    let length = 1 + rest.iter().take_while(|line| line.ends_with(['\\', '`', '^'])).count();
    let Some(command) = rest.get(..length) else {
        return (0, None);
    };
    let text = command.join(" ");
    let tool = TOOLS.iter().filter_map(|tool| text.find(tool)).min();
    // A record can have a command as its value, so only a prompt, a path or a launcher may come before the tool.
    let begins_command = |before: &str| {
        let is_prompted = PROMPT_ENDS.iter().any(|end| before.contains(end));
        let is_launched = LAUNCHERS.iter().any(|launcher| before.starts_with(launcher));
        before.is_empty() || ((is_prompted || is_launched) && !before.contains(['\t', '{', ',']))
    };
    let calls_tool = tool.is_some_and(|at| begins_command(&text[..at]) && text[at..].contains(" -"));
    let is_script =
        text.starts_with("$ ") && text[2..].starts_with(|first: char| first.is_alphabetic() || first == '.');
    let is_alone = !rest[length..]
        .iter()
        .any(|line| TOOLS.iter().any(|tool| line.contains(tool)));
    if !(calls_tool && is_alone) && !is_script {
        return (0, None);
    }
    let prompt_end = |end: &&str| Some(command[0].find(end)? + end.trim_end().len());
    let prompt_length = PROMPT_ENDS.iter().filter_map(prompt_end).min();
    let prompt_length = prompt_length.filter(|length| tool.is_none_or(|at| *length < at));
    (blank + length, prompt_length.map(|length| &command[0][..length]))
}

/// Returns the number of lines above the table or the list in `lines`, if they have a title. Otherwise 0.
pub(super) fn title(lines: &[&str]) -> usize {
    // Between records a tab alone is a record, but not below a title.
    let is_empty_row = |line: &str| is_empty_row(line.trim_matches('\t'));
    let starts_data = |index: &usize| {
        let (above, data) = lines.split_at(*index);
        let data = &data[..data.len().min(TABLE_LINES)];
        let has_gap = above.last().is_some_and(|line| is_empty_row(line));
        let title = Vec::from_iter(above.iter().copied().filter(|line| !is_empty_row(line)));
        let is_text = |line: &&str| line.contains(char::is_alphabetic) && !line.starts_with(['{', '[']);
        let is_above_table = |separator| is_above_table(&title, has_gap, data, separator);
        title.first().is_some_and(is_text)
            && !is_empty_row(data[0])
            && (SEPARATORS.into_iter().any(is_above_table) || is_above_list(&title, has_gap, data))
    };
    let last = MAX_TITLE_LINES.min(lines.len().saturating_sub(2));
    (1..=last).find(starts_data).unwrap_or(0)
}

/// Whether a line is empty, or is a spreadsheet's row without a value.
pub(super) fn is_empty_row(line: &str) -> bool {
    line.bytes().all(|byte| b" ,;".contains(&byte))
}

fn is_above_table(title: &[&str], has_gap: bool, data: &[&str], separator: u8) -> bool {
    let rows_of = |lines: &[&str]| sample_rows((lines.join("\n") + "\n").as_bytes(), separator, TABLE_LINES);
    let filled = |row: &Vec<String>| row.iter().filter(|cell| !cell.trim().is_empty()).count();
    let rows = rows_of(data);
    let Some(first) = rows.first().filter(|first| filled(first) > 1) else {
        return false;
    };
    if 5 * rows.iter().filter(|row| row.len() == first.len()).count() < 4 * rows.len() {
        return false;
    }
    let title_rows = rows_of(title);
    let title_width = title_rows.iter().map(filled).max().unwrap_or(0);
    let is_title_narrower = title_width < filled(first);
    if is_header(&rows) {
        // A line such as `Exported,2027-01-05` is as wide as the table. It must be set apart, and be no header itself.
        is_title_narrower || (has_gap && !title_rows.iter().any(|row| filled(row) > 1 && is_header_of(row, &rows)))
    } else {
        // Without a header, only the gap shows that the first line is not a record with an empty value.
        has_gap && title_width == 1
    }
}

fn is_header_of(row: &[String], table: &[Vec<String>]) -> bool {
    is_header(&[&[row.to_vec()], &table[1..]].concat())
}

fn is_above_list(title: &[&str], has_gap: bool, data: &[&str]) -> bool {
    let is_column_name = names::is_key(data[0]) && !data[1..].contains(&data[0]);
    let is_word = |line: &&str| !line.contains([' ', '\t']);
    // A title has three words or more, and the keys below it have one. Two words may well be a key: `New York`.
    let is_sentence = |line: &&str| line.split(' ').count() > 2 && !line.contains('\t');
    title.iter().all(is_sentence) && data.iter().all(is_word) && (has_gap || is_column_name)
}
