//! The order in which each type of queue delivers its messages.

use std::cmp::Reverse;
use std::collections::{BTreeMap, VecDeque};

/// The lowest priority that counts as high in a quorum queue, which has only two levels.
const HIGH_PRIORITY: u8 = 5;
/// The length of a quorum queue's delivery cycle. The last delivery of each cycle takes the oldest message of either
/// priority.
const ROUND: u8 = 3;

#[derive(Debug, Clone, Copy)]
pub(super) struct QueuedMessage<T> {
    pub(super) body: T,
    pub(super) priority: u8,
    /// The message's sequence number in the order of arrival.
    pub(super) arrival: u64,
    /// The number of times that the message was requeued.
    pub(super) returns: u32,
}

/// The messages that no consumer has.
#[derive(Debug, Clone)]
pub(super) enum ReadyMessages<T> {
    /// A classic queue delivers strictly by priority, then by arrival. A requeued message gets its old position.
    Classic {
        max_priority: u8,
        messages: BTreeMap<(Reverse<u8>, u64), QueuedMessage<T>>,
    },
    /// A quorum queue delivers requeued messages first, in the order of their return. Then it delivers two
    /// high-priority messages before each normal one (`rabbit_fifo_q`).
    Quorum {
        returned: VecDeque<QueuedMessage<T>>,
        high: VecDeque<QueuedMessage<T>>,
        normal: VecDeque<QueuedMessage<T>>,
        /// The number of deliveries so far in the current [`ROUND`].
        turn: u8,
    },
}

impl<T> ReadyMessages<T> {
    pub(super) fn classic(max_priority: u8) -> Self {
        let messages = BTreeMap::new();
        Self::Classic { max_priority, messages }
    }

    pub(super) fn quorum() -> Self {
        Self::Quorum {
            returned: VecDeque::new(),
            high: VecDeque::new(),
            normal: VecDeque::new(),
            turn: 0,
        }
    }

    pub(super) fn push(&mut self, message: QueuedMessage<T>) {
        match self {
            Self::Classic { max_priority, messages } => {
                messages.insert((Reverse(message.priority.min(*max_priority)), message.arrival), message);
            }
            Self::Quorum { high, .. } if message.priority >= HIGH_PRIORITY => high.push_back(message),
            Self::Quorum { normal, .. } => normal.push_back(message),
        }
    }

    pub(super) fn put_back(&mut self, message: QueuedMessage<T>) {
        match self {
            Self::Classic { .. } => self.push(message),
            Self::Quorum { returned, .. } => returned.push_back(message),
        }
    }

    /// Removes and returns the next message to deliver.
    pub(super) fn pop(&mut self) -> Option<QueuedMessage<T>> {
        match self {
            Self::Classic { messages, .. } => messages.pop_first().map(|(_, message)| message),
            // A quorum queue delivers requeued messages first.
            Self::Quorum { returned, .. } if !returned.is_empty() => returned.pop_front(),
            Self::Quorum { high, normal, turn, .. } => {
                // High priority goes first, except for every `ROUND`th delivery, which takes the older message. So
                // normal messages do not starve.
                let is_high = match (high.front(), normal.front()) {
                    (None, None) => return None,
                    (Some(high), Some(normal)) => *turn + 1 < ROUND || high.arrival < normal.arrival,
                    (high, _) => high.is_some(),
                };
                *turn = (*turn + 1) % ROUND;
                if is_high { high.pop_front() } else { normal.pop_front() }
            }
        }
    }

    pub(super) fn len(&self) -> usize {
        match self {
            Self::Classic { messages, .. } => messages.len(),
            Self::Quorum {
                returned, high, normal, ..
            } => returned.len() + high.len() + normal.len(),
        }
    }

    /// All messages, the urgent ones first.
    pub(super) fn bodies(&self) -> Box<dyn Iterator<Item = &T> + '_> {
        match self {
            Self::Classic { messages, .. } => Box::new(messages.values().map(|message| &message.body)),
            Self::Quorum {
                returned, high, normal, ..
            } => Box::new(returned.iter().chain(high).chain(normal).map(|message| &message.body)),
        }
    }
}
