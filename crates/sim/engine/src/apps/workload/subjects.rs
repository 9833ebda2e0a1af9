//! The sequence numbers of subjects.

use crate::base::KeyId;

/// Numbers the records of each subject. The numbers stand for the order of events outside the system, which all
/// producers know without talking to each other.
#[derive(Debug, Clone, Default)]
pub(crate) struct Subjects {
    last_sequences: Vec<u32>,
}

impl Subjects {
    /// The next sequence number of the subject, from 1.
    pub(crate) fn next(&mut self, subject: KeyId) -> u32 {
        let last = self.last(subject);
        *last += 1;
        *last
    }

    /// Returns the number of records of all subjects together.
    pub(crate) fn total(&self) -> u64 {
        self.last_sequences.iter().copied().map(u64::from).sum()
    }

    /// The subject's last sequence number; 0 before its first record.
    #[inline(always)]
    pub(crate) fn last(&mut self, subject: KeyId) -> &mut u32 {
        let index = subject.index();
        if index >= self.last_sequences.len() {
            self.last_sequences.resize(index + 1, 0);
        }
        &mut self.last_sequences[index]
    }
}
