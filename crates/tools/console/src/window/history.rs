//! The earlier commands, which the arrow keys recall.

/// The commands that were typed, the oldest first.
#[derive(Debug, Default)]
pub struct CommandHistory {
    lines: Vec<String>,
    /// How many commands the user has gone back with the arrow keys. 0 means a new line.
    steps_back: usize,
    /// The line that the person was typing, kept while an earlier line is shown.
    draft: String,
}

impl CommandHistory {
    /// Adds a command, unless it is empty or repeats the last one.
    pub(super) fn add(&mut self, line: &str) {
        if !line.trim().is_empty() && self.lines.last().is_none_or(|last| last != line) {
            self.lines.push(line.to_owned());
        }
    }

    /// Resets the position in the history, so that the next ↑ recalls the last command.
    pub(super) fn rewind(&mut self) {
        self.steps_back = 0;
    }

    /// Returns the previous command, for ↑. `typed` is the current content of the input field.
    pub fn earlier(&mut self, typed: &str) -> &str {
        self.recall(typed, (self.steps_back + 1).min(self.lines.len()))
    }

    /// Returns the next command, for ↓. After the last command comes the line that was being typed.
    pub fn later(&mut self, typed: &str) -> &str {
        self.recall(typed, self.steps_back.saturating_sub(1))
    }

    fn recall(&mut self, typed: &str, steps_back: usize) -> &str {
        if self.steps_back == 0 {
            typed.clone_into(&mut self.draft);
        }
        self.steps_back = steps_back;
        self.lines.get(self.lines.len() - steps_back).unwrap_or(&self.draft)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_arrows_stop_at_both_ends_and_keep_the_line_that_was_being_typed() {
        let mut history = CommandHistory::default();
        assert_eq!(history.earlier("dr"), "dr");
        for line in ["ls", " ", "date", "date"] {
            history.add(line);
        }
        let mut field = "draft".to_owned();
        let shown = "↑↑↑↓↓↓".chars().map(|key| {
            let line = if key == '↑' {
                history.earlier(&field)
            } else {
                history.later(&field)
            };
            field = line.to_owned();
            field.clone()
        });
        assert_eq!(
            shown.collect::<Vec<_>>(),
            ["date", "ls", "ls", "date", "draft", "draft"]
        );
    }
}
