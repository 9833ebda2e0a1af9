//! Collects the mistakes in a file. Reading continues after each mistake, so that one run reports all of them.

use super::error::{FieldResult, ScenarioError, ScenarioErrors};

/// Proof that a mistake was reported. Values that are missing because of it need no report of their own.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct ErrorReported(());

/// Collects the mistakes found while a file is read.
#[derive(Debug, Default)]
pub(crate) struct ErrorCollector {
    found: Vec<ScenarioError>,
    unread: Option<&'static str>,
}

impl ErrorCollector {
    /// Maximum number of reported mistakes. A file with more is probably not a scenario.
    pub(crate) const MAX: usize = 1_000;

    /// Adds a mistake from a [`FieldResult`].
    #[expect(clippy::boxed_local, reason = "every mistake comes in a box: results stay small")]
    pub(crate) fn add(&mut self, error: Box<ScenarioError>) -> ErrorReported {
        if self.is_full() {
            self.unread = Some("there are more mistakes: the rest of the file was not looked at");
        } else {
            self.found.push(*error);
        }
        ErrorReported(())
    }

    /// Adds a mistake that prevents the rest of the file from being read, with the reason.
    pub(crate) fn stop(&mut self, error: Box<ScenarioError>, why: &'static str) -> ErrorReported {
        let reported = self.add(error);
        self.unread = Some(why);
        reported
    }

    /// Records the mistake of a [`FieldResult`], if it has one, and returns the value or the proof that it was
    /// reported.
    pub(crate) fn take<T>(&mut self, read: FieldResult<T>) -> Result<T, ErrorReported> {
        read.map_err(|error| self.add(error))
    }

    /// Reads every item of a list, also after a mistake.
    pub(crate) fn each<T, R>(
        &mut self,
        items: impl IntoIterator<Item = T>,
        mut read: impl FnMut(T, &mut Self) -> Result<R, ErrorReported>,
    ) -> Result<Vec<R>, ErrorReported> {
        let mut all = Vec::new();
        let mut wrong = None;
        for item in items {
            match read(item, self) {
                Ok(read) => all.push(read),
                Err(reported) => wrong = Some(reported),
            }
            if self.is_full() {
                break;
            }
        }
        match wrong {
            Some(reported) => Err(reported),
            None => Ok(all),
        }
    }

    /// Whether the maximum number of mistakes is reached, so that long lists need not be read to the end.
    pub(crate) fn is_full(&self) -> bool {
        self.found.len() >= Self::MAX
    }

    /// Returns the result, or all mistakes if there are any.
    pub(crate) fn end<T>(self, read: Result<T, ErrorReported>) -> Result<T, ScenarioErrors> {
        match read {
            Ok(read) if self.found.is_empty() => Ok(read),
            _ => Err(ScenarioErrors::new(self.found, self.unread)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::FilePosition;

    fn mistake(line: usize) -> Box<ScenarioError> {
        FilePosition { line, column: 1 }.error(format!("mistake {line}"))
    }

    #[test]
    fn mistakes_are_reported_in_the_order_of_the_file() {
        let mut collector = ErrorCollector::default();
        collector.add(mistake(7));
        let read = collector.take::<()>(Err(mistake(3)));
        let errors = collector.end(read).unwrap_err();
        assert_eq!(errors.to_string(), "3:1: mistake 3\n7:1: mistake 7");
        assert_eq!(ErrorCollector::default().end(Ok(5)), Ok(5));
    }

    #[test]
    fn a_file_full_of_mistakes_is_not_read_to_the_end() {
        let mut collector = ErrorCollector::default();
        for line in 1..=ErrorCollector::MAX + 5 {
            let reported = collector.add(mistake(line));
            assert_eq!(reported, ErrorReported(()));
        }
        let errors = collector.end(Ok(())).unwrap_err();
        assert_eq!(errors.iter().count(), ErrorCollector::MAX);
        assert!(errors.unread().unwrap().contains("there are more mistakes"));
    }
}
