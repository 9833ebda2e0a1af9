//! Which records were sent without a key. Most events name a record only by its subject and its number.

use super::traffic::RecordId;
use partitura_engine::base::grown;

/// The maximum number of switches between keyed and keyless that are kept per subject. Only producers that disagree
/// about the key cause more.
const MAX_SWITCHES: usize = 32;

/// The set of records sent without a key, stored as the sequence numbers at which each subject switches between keyed
/// and keyless.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct KeylessRecords {
    /// By the index of the subject: the number of the first record after each switch, ascending. A subject begins
    /// with a key.
    switches: Vec<Vec<u32>>,
}

impl KeylessRecords {
    /// Whether the record was sent without a key.
    pub fn contains(&self, (subject, sequence): RecordId) -> bool {
        let switches = self.switches.get(subject.index());
        switches.is_some_and(|switches| switches.partition_point(|from| *from <= sequence) % 2 == 1)
    }

    /// Notes a record that is sent. A record that is sent again, as to a retry topic, changes nothing.
    #[inline]
    pub(super) fn add(&mut self, id @ (subject, sequence): RecordId, has_key: bool) {
        let is_switch = self.contains(id) == has_key;
        if !is_switch {
            return;
        }
        let switches = grown(&mut self.switches, subject.index());
        if switches.last().is_none_or(|last| *last < sequence) {
            switches.push(sequence);
        }
        if switches.len() > MAX_SWITCHES {
            // Switches go in pairs, so that an odd count still means keyless.
            switches.drain(..2);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_engine::base::KeyId;

    #[test]
    fn each_record_is_remembered_as_it_was_sent() {
        let [subject, other] = [1, 2].map(|index| KeyId::from_index(index).unwrap());
        let mut keyless = KeylessRecords::default();
        let keys = [true, false, false, true, false];
        for (sequence, has_key) in (1..).zip(keys) {
            keyless.add((subject, sequence), has_key);
        }
        assert_eq!([1, 2, 3, 4, 5].map(|number| !keyless.contains((subject, number))), keys);
        assert!(!keyless.contains((other, 2)));
    }
}
