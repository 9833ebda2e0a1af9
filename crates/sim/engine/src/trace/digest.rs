//! A digest of a whole trace.

use super::Event;
use std::hash::{Hash, Hasher};

/// An odd number, so that a multiplication loses no bit (Steele and Vigna, "Computationally easy, spectrally good
/// multipliers", 2021).
const MULTIPLIER: u64 = 0xf135_7aea_2e62_a9c5;

/// A hash chain over all events. It tells runs apart, but is not cryptographic.
///
/// Hashing is the most frequent operation of a run. The fast hashers on crates.io give different values in wasm and
/// natively, or need 128-bit products, which wasm lacks.
#[derive(Clone, Copy, Default)]
pub(super) struct Digest(u64);

impl Digest {
    /// Adds an event to the digest. Inlined, so that a caller that knows the fact hashes its fields in registers.
    #[inline(always)]
    pub(super) fn add(&mut self, event: &Event) {
        // The id is not hashed, because it follows from the event's position in the chain.
        let mut fields = Fields(0);
        event.at.hash(&mut fields);
        event.cause.hash(&mut fields);
        event.node.hash(&mut fields);
        event.fact.hash(&mut fields);
        self.0 = (self.0 ^ fields.0).wrapping_mul(MULTIPLIER).rotate_left(29);
    }

    pub(super) fn value(self) -> u64 {
        self.0
    }
}

impl std::fmt::Debug for Digest {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{:016x}", self.0)
    }
}

/// A polynomial hash of the fields of one event. Each number counts as 64 bits, so that wasm and native code agree.
struct Fields(u64);

impl Hasher for Fields {
    fn finish(&self) -> u64 {
        self.0
    }
    fn write(&mut self, bytes: &[u8]) {
        bytes.iter().for_each(|byte| self.write_u8(*byte));
    }
    fn write_u8(&mut self, n: u8) {
        self.write_u64(n.into());
    }
    fn write_u16(&mut self, n: u16) {
        self.write_u64(n.into());
    }
    fn write_u32(&mut self, n: u32) {
        self.write_u64(n.into());
    }
    fn write_u64(&mut self, n: u64) {
        self.0 = self.0.wrapping_add(n).wrapping_mul(MULTIPLIER);
    }
    fn write_usize(&mut self, n: usize) {
        self.write_u64(n as u64);
    }
    fn write_isize(&mut self, n: isize) {
        self.write_i64(n as i64);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::NodeId;
    use crate::trace::Fact;

    fn digest(events: &[Event]) -> u64 {
        let mut digest = Digest::default();
        events.iter().for_each(|event| digest.add(event));
        digest.value()
    }

    #[test]
    fn the_digest_depends_on_every_field_and_on_the_order() {
        let event = Event {
            id: 1,
            at: 2,
            node: NodeId::Broker(1),
            cause: 0,
            fact: Fact::SendBlocked,
        };
        let others = [
            Event { at: 3, ..event },
            Event {
                node: NodeId::Producer(1),
                ..event
            },
            Event {
                node: NodeId::Broker(2),
                ..event
            },
            Event { cause: 1, ..event },
            Event {
                fact: Fact::SendTimedOut,
                ..event
            },
        ];
        for other in others {
            assert_ne!(digest(&[event]), digest(&[other]), "{other:?}");
        }
        assert_ne!(digest(&[event, others[0]]), digest(&[others[0], event]));
    }

    #[test]
    fn the_digest_is_the_same_on_every_platform() {
        let event = Event {
            id: 1,
            at: 2,
            node: NodeId::Broker(1),
            cause: 0,
            fact: Fact::SendBlocked,
        };
        assert_eq!(format!("{:016x}", digest(&[event])), "c3e83065fa572c53");
    }
}
