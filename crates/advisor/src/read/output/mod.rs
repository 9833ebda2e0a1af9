//! Reads the output of Kafka's tools, kcat, rpk and kafkactl. One paste can contain several outputs, with commands and
//! logs in between.
//!
//! Terminals turn tabs into spaces, so only the words count. A line that identifies its tool, such as a table header,
//! is recognised after any prefix. The same prefix is stripped from the lines below it.

mod command;
mod configs;
mod describe;
mod found;
mod group_readings;
mod group_tables;
mod json;
mod kcat;
mod lines;
mod nodes;
mod table;
mod topic_drafts;
mod topic_tables;
mod values;

use super::{Paste, Refusal, file};
use crate::cluster::Cluster;
use command::Command;
use found::PasteBuilder;
use lines::{Line, Prefix};
use std::cell::OnceCell;
use table::Header;
use tiny_sort::stable::sort;

/// Reads all tool outputs in a text, and the settings between them. Returns `None` if the text has no tool output.
pub(super) fn read(text: &str) -> Option<Result<Paste, Refusal>> {
    let lines = lines::split(text)?;
    let mut reader = OutputReader {
        text,
        names_zookeeper: OnceCell::new(),
        ahead: &lines,
        prefix: Prefix::default(),
        section: Section::None,
        command: Command::default(),
        found: PasteBuilder::default(),
        json_search: json::JsonSearch::new(text),
        other_lines: Vec::new(),
    };
    let mut last_read = 0;
    while let Some((line, ahead)) = reader.ahead.split_first() {
        reader.ahead = ahead;
        if reader.read_line(line) {
            last_read = line.number;
        } else {
            reader.other_lines.push((line, reader.prefix.strip(&line.text)));
        }
        // A line with escape sequences is split into several pieces. Drop those around the output, which only wrap it.
        while reader
            .other_lines
            .last()
            .is_some_and(|(line, _)| line.number == last_read)
        {
            reader.other_lines.pop();
        }
    }
    reader.close_section();
    let paste = reader.found.finish()?;
    Some(paste.map(|paste| with_other_lines(paste, &reader.other_lines)))
}

/// The state of reading one text.
struct OutputReader<'a> {
    text: &'a str,
    /// Whether the text has `--zookeeper` anywhere.
    names_zookeeper: OnceCell<bool>,
    /// The lines after the one that is being read.
    ahead: &'a [Line<'a>],
    prefix: Prefix<'a>,
    section: Section,
    /// The most recent command line in the text, to which the following output belongs.
    command: Command,
    found: PasteBuilder,
    json_search: json::JsonSearch<'a>,
    /// The lines that belong to no tool output, each with its text after the prefix.
    other_lines: Vec<(&'a Line<'a>, &'a str)>,
}

/// The kind of output that is being read, as identified by the last header.
enum Section {
    None,
    Configs(configs::ConfigList),
    Kcat(kcat::Metadata),
    Groups(group_tables::GroupTable),
    Topics(topic_tables::TopicTable),
    Nodes(nodes::NodeTable),
    /// A table whose rows are skipped, because they hold nothing useful.
    LeftOut,
}

impl<'a> OutputReader<'a> {
    /// Reads one line, and returns whether it belongs to a tool's output.
    fn read_line(&mut self, line: &'a Line<'a>) -> bool {
        self.found.is_in_comment = line.text.trim_ascii_start().starts_with('#');
        if self.read_describe(line) {
            return true;
        }
        let body = self.prefix.strip(&line.text);
        if body.trim().is_empty() || self.command.continue_with(body) || self.read_json(line) {
            return true;
        }
        // Skip single-word lines early: no tool prints them, and lists of keys are long.
        if !body.trim().contains([' ', '\t', '=']) {
            return false;
        }
        self.read_kcat(line)
            || self.read_configs(line, body)
            || self.read_nodes(line)
            || self.read_group_notice(line)
            || self.read_group_summary(line)
            || self.read_topic_summary(line)
            || self.read_header(line)
            || self.read_command(body)
            || self.read_row(line.number, body.trim())
    }

    fn read_header(&mut self, line: &'a Line<'a>) -> bool {
        let Some((front, header)) = Header::find(&line.text) else {
            return false;
        };
        let section = self
            .group_table(&header)
            .or_else(|| self.topic_table(&header))
            .or_else(|| nodes::table(&header));
        section.map(|section| self.begin(front, section)).is_some()
    }

    fn read_command(&mut self, body: &str) -> bool {
        self.found.sleep_seconds = command::sleep_seconds(body).or(self.found.sleep_seconds);
        let Some(command) = Command::parse(body) else {
            return false;
        };
        self.close_section();
        self.found.groups.close();
        self.found.topics.current = None;
        self.command = command;
        true
    }

    fn read_row(&mut self, number: usize, row: &str) -> bool {
        match &mut self.section {
            Section::Groups(table) => table.read_row(row, &mut self.found),
            Section::Topics(table) => table.read_row(number, row, &mut self.found),
            Section::Nodes(table) => table.read_row(row, &mut self.found),
            Section::LeftOut => !row.contains('=') && !row.contains(": "),
            _ => group_tables::read_row_without_header(row, &self.command, &mut self.found),
        }
    }

    /// Closes the current section and starts `section`. `front` is the prefix before the tool's output on the section's
    /// first line.
    fn begin(&mut self, front: &'a str, section: Section) {
        self.close_section();
        self.prefix = Prefix::new(front);
        self.section = section;
    }

    fn close_section(&mut self) {
        match std::mem::replace(&mut self.section, Section::None) {
            Section::Configs(list) => list.close(&mut self.found),
            Section::Kcat(metadata) => metadata.close(&mut self.found),
            Section::Topics(table) => table.close(&mut self.found),
            Section::Nodes(table) => table.close(&mut self.found),
            Section::None | Section::Groups(_) | Section::LeftOut => {}
        }
    }

    /// Consumes the name-value lines of an rpk summary, for as long as `is_name` accepts the name.
    fn take_summary(&mut self, prefix: Prefix<'a>, is_name: fn(&str) -> bool) -> Vec<(String, &'a str)> {
        let pair = |line: &'a Line<'a>| {
            let (name, value) = values::first_word(prefix.strip(&line.text));
            let name = name.to_ascii_uppercase();
            is_name(&name).then_some((name, value))
        };
        let pairs: Vec<_> = self.ahead.iter().map_while(pair).collect();
        self.ahead = &self.ahead[pairs.len()..];
        pairs
    }
}

/// Adds to `paste` the settings found in the `lines` that no tool printed. The remaining lines are reported as unread.
fn with_other_lines(mut paste: Paste, lines: &[(&Line, &str)]) -> Paste {
    let mut rest = String::new();
    let mut line_number = 1;
    let mut unread = Vec::new();
    for (line, body) in lines {
        let is_noise = lines::is_noise(body.trim());
        // Keep `---` and `Config values` lines, because they divide a file or a log into its parts.
        if !is_noise || body.trim() == "---" || body.contains("Config values") {
            rest.extend(std::iter::repeat_n('\n', line.number - line_number));
            rest.push_str(body);
            line_number = line.number;
        }
        unread.extend((!is_noise).then_some(line.number));
    }
    let settings = if unread.is_empty() {
        None
    } else {
        file::read(&rest, None)
    };
    if let Some(Ok(mut file)) = settings.filter(|file| !matches!(file, Ok(file) if says_nothing(file))) {
        file.cluster.merge(paste.cluster);
        paste.cluster = file.cluster;
        paste.format = format!("{}, and {}", paste.format, file.format);
        paste.remarks.extend(file.remarks);
        paste.cautions.extend(file.cautions);
        // A damaged row of tool output is not a setting, however the file reader has parsed it.
        let is_no_setting = |(line, body): &&(&Line, &str)| {
            !body.contains(['=', ':', '{', '}'])
                && !body.trim().starts_with('-')
                && unread.binary_search(&line.number).is_ok()
        };
        file.unread_lines
            .extend(lines.iter().filter(is_no_setting).map(|(line, _)| line.number));
        unread = file.unread_lines;
    }
    paste.unread_lines.extend(unread);
    sort(&mut paste.unread_lines);
    paste.unread_lines.dedup();
    paste
}

fn says_nothing(paste: &Paste) -> bool {
    paste.cluster == Cluster::default() && paste.cautions.iter().all(|caution| caution == file::NOTHING_CHECKED)
}
