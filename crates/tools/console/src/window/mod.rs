//! The window around a terminal. On the command line, the person's own terminal and `rustyline` do this work.

mod examples;
mod history;
mod scrollback;

pub use examples::examples;
pub use history::CommandHistory;
pub use scrollback::{OutputKind, OutputPart, Scrollback};

use crate::prompt::Prompt;
use crate::screen::Stream;
use crate::shell::MAX_BYTES;
use crate::terminal::Terminal;
use partitura_engine::sim::World;

const GREETING: &str = "Kafka's own tools work here, on the cluster above. Type help, or begin with an example.\n";

/// A terminal with its scrollback and its command history.
#[derive(Default)]
pub struct TerminalWindow {
    /// Runs the commands. After a poll, [`TerminalWindow::collect_output`] shows what they have printed.
    pub terminal: Terminal,
    /// The output that the window shows.
    pub output: Scrollback,
    /// The earlier commands, which the arrow keys recall.
    pub history: CommandHistory,
}

/// Whether the window stays open or closes after the user enters a line.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AfterLine {
    /// The window stays open.
    Stay,
    /// The line was `exit`.
    Close,
}

/// A file that was dropped on the window.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum DroppedFile {
    /// The file's content.
    Text(String),
    /// The file has more than [`DroppedFile::MAX_BYTES`], and was not read.
    TooLarge,
    /// The browser could not read the file, for example because it is a folder.
    Unreadable,
}

impl DroppedFile {
    /// The size of the largest file that a terminal keeps.
    pub const MAX_BYTES: u64 = MAX_BYTES as u64;
}

impl TerminalWindow {
    /// Prints a greeting that explains the console, if the window is empty.
    pub fn greet(&mut self) {
        if self.output.parts().next().is_none() {
            self.note(GREETING);
        }
    }

    /// Handles a typed line. The window itself runs `clear` and `exit`. Only commands enter the history, not records
    /// typed into a producer.
    #[must_use]
    pub fn enter(&mut self, line: &str) -> AfterLine {
        let is_command = self.terminal.prompt() == Prompt::Command;
        if is_command {
            self.history.add(line);
        }
        self.history.rewind();
        match line.trim() {
            "clear" if is_command => self.output.clear(),
            "exit" if is_command && !self.terminal.is_in_container() => return AfterLine::Close,
            _ => self.terminal.enter(line),
        }
        AfterLine::Stay
    }

    /// Handles Tab: returns the completed text before the cursor. If the text cannot be extended, shows the candidates.
    pub fn complete(&mut self, before_cursor: &str, world: &World) -> String {
        let completion = self.terminal.complete(before_cursor, world);
        if completion.line == before_cursor && !completion.choices.is_empty() {
            self.output
                .add(OutputKind::Choices, &(completion.choices.join("  ") + "\n"));
        }
        completion.line
    }

    /// Makes a dropped file readable for commands, and prints whether that worked.
    pub fn add_file(&mut self, name: &str, file: DroppedFile) {
        let text = match file {
            DroppedFile::Text(text) => text,
            DroppedFile::TooLarge => return self.note(&format!("{name} is larger than 2 MB.\n")),
            DroppedFile::Unreadable => return self.note(&format!("{name} could not be read.\n")),
        };
        self.terminal.write_file(name, text);
        self.collect_output();
        if self.terminal.has_file(name) {
            self.note(&format!("Commands can read {name} now.\n"));
        }
    }

    /// Moves the terminal's new output to the scrollback. Returns whether there was any.
    pub fn collect_output(&mut self) -> bool {
        let printed = self.terminal.take_output();
        for (stream, text) in &printed {
            match stream {
                Stream::Clear => self.output.clear(),
                _ => self.output.add(OutputKind::Printed(*stream), text),
            }
        }
        !printed.is_empty()
    }

    fn note(&mut self, text: &str) {
        self.output.add(OutputKind::Printed(Stream::Note), text);
    }
}

/// Splits pasted text into the complete lines, which are run, and the rest, which stays in the input field.
#[must_use]
pub fn whole_lines(text: &str) -> (Vec<&str>, &str) {
    let (whole, rest) = text.split_at(text.rfind('\n').map_or(0, |end| end + 1));
    (whole.lines().collect(), rest)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shown(window: &TerminalWindow) -> String {
        window.output.parts().map(|part| &*part.text).collect()
    }

    #[test]
    fn clear_and_exit_belong_to_the_window() {
        let mut window = TerminalWindow::default();
        window.greet();
        window.greet();
        assert_eq!(shown(&window), GREETING);
        assert_eq!(window.enter(" clear "), AfterLine::Stay);
        assert_eq!(window.enter("exit"), AfterLine::Close);
        assert_eq!((shown(&window).as_str(), window.terminal.is_busy()), ("", false));
        assert_eq!(window.history.earlier(""), "exit");
    }

    #[test]
    fn a_paste_runs_only_its_whole_lines() {
        assert_eq!(whole_lines("ls\r\n\ndate\nech"), (vec!["ls", "", "date"], "ech"));
        assert_eq!(whole_lines("ls\n"), (vec!["ls"], ""));
        assert_eq!(whole_lines("ls"), (vec![], "ls"));
    }

    #[test]
    fn the_window_says_what_became_of_a_dropped_file() {
        let mut window = TerminalWindow::default();
        window.add_file("a.txt", DroppedFile::Text("a".to_owned()));
        window.add_file("b.txt", DroppedFile::TooLarge);
        window.add_file("folder", DroppedFile::Unreadable);
        let said = "Commands can read a.txt now.\nb.txt is larger than 2 MB.\nfolder could not be read.\n";
        assert_eq!(shown(&window), said);

        (0..100).for_each(|number| window.add_file(&number.to_string(), DroppedFile::Text(String::new())));
        assert!(shown(&window).ends_with("99 was not written: this terminal keeps 100 files of up to 2 MB.\n"));
    }
}
