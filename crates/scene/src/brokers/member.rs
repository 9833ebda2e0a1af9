//! The state of a consumer, in words and signs.

use super::label::LabelTone;
use partitura_engine::base::Micros;
use partitura_engine::observe::ConsumerView;
use partitura_engine::sim::ProcessState;

/// The state of a consumer. The state of its process comes first, then that of its application, then its membership.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Member {
    /// Its process was killed.
    Crashed,
    /// It left the group, and its process has ended.
    Closed,
    /// It commits what it has processed, and leaves the group.
    Leaving,
    /// Its process is frozen: no heartbeats.
    Paused,
    /// Its application hangs: heartbeats, but no `poll()`.
    Stalled,
    /// It has no assignment yet: it starts, or the group rebalances.
    Waiting(&'static str),
    /// The user has slowed it down to this time per record.
    Slow(Micros),
    /// It runs, and its membership is stable.
    Well,
}

impl Member {
    /// The most important thing to report about a consumer.
    pub fn of(consumer: &ConsumerView) -> Self {
        match consumer.process {
            ProcessState::Crashed | ProcessState::DiskLost => Member::Crashed,
            ProcessState::Stopped => Member::Closed,
            ProcessState::Paused => Member::Paused,
            ProcessState::ShuttingDown => Member::Leaving,
            ProcessState::Running if consumer.stalled => Member::Stalled,
            ProcessState::Running => match (consumer.state, consumer.slow_us) {
                ("closing" | "closed", _) => Member::Leaving,
                ("stable", None) => Member::Well,
                ("stable", Some(us)) => Member::Slow(us),
                (state, _) => Member::Waiting(state),
            },
        }
    }

    /// There is no process.
    pub fn is_gone(self) -> bool {
        matches!(self, Member::Crashed | Member::Closed)
    }

    /// Its state in a word, as a sign, as a CSS class, and in a sentence.
    fn look(self) -> (&'static str, Option<&'static str>, Option<&'static str>, &'static str) {
        match self {
            Member::Well | Member::Slow(_) => ("", None, None, ""),
            Member::Crashed => (
                "crashed",
                Some("✕"),
                Some("gone crashed"),
                " Its partitions wait until session.timeout.ms is over.",
            ),
            Member::Closed => ("closed", Some("■"), Some("gone"), " It can be started again."),
            Member::Leaving => (
                "leaving",
                Some("…"),
                Some("waiting"),
                " It commits what it has processed, and leaves the group.",
            ),
            Member::Paused => (
                "paused",
                Some("‖"),
                Some("paused"),
                " Its process is frozen, and sends no heartbeats.",
            ),
            Member::Stalled => (
                "no poll()",
                Some("…"),
                Some("stalled"),
                " Its application hangs in a record. It sends heartbeats until max.poll.interval.ms is over.",
            ),
            Member::Waiting(state) => (state, Some("…"), Some("waiting"), " It waits for its partitions."),
        }
    }

    /// In a few words; `None` if there is nothing to report.
    pub fn words(self) -> Option<String> {
        match self {
            Member::Well => None,
            Member::Slow(us) => Some(format!("{} ms each", us / 1_000)),
            _ => Some(self.look().0.to_owned()),
        }
    }

    /// In one short word.
    pub fn short(self) -> Option<String> {
        match self {
            Member::Stalled => Some("hangs".to_owned()),
            Member::Waiting(state) if state.len() > 8 => Some("waiting".to_owned()),
            _ => self.words().map(|words| words.replace(" each", "")),
        }
    }

    /// One character for a box without space for a word; `None` if it works.
    pub fn sign(self) -> Option<&'static str> {
        self.look().1
    }

    /// The explanation of its state.
    pub fn meaning(self) -> &'static str {
        self.look().3
    }

    /// The colour of its words.
    pub fn tone(self) -> LabelTone {
        match self {
            Member::Crashed => LabelTone::Bad,
            Member::Closed | Member::Well => LabelTone::Soft,
            _ => LabelTone::Warn,
        }
    }

    /// The CSS classes of its box; `None` if it works.
    pub fn class(self) -> Option<&'static str> {
        self.look().2
    }
}

#[cfg(test)]
mod tests {
    use super::super::sample;
    use super::*;

    #[test]
    fn the_process_comes_first_then_the_application_then_the_group() {
        let mut one = sample::view(2, 2, 1, 2).consumers.remove(0);
        assert_eq!(Member::of(&one), Member::Well);
        one.slow_us = Some(200_000);
        assert_eq!(Member::of(&one).words().as_deref(), Some("200 ms each"));
        one.state = "joining";
        assert_eq!(Member::of(&one), Member::Waiting("joining"));
        one.stalled = true;
        assert_eq!(Member::of(&one), Member::Stalled);
        one.process = ProcessState::Paused;
        assert_eq!(Member::of(&one), Member::Paused);
        one.process = ProcessState::Crashed;
        assert!(Member::of(&one).is_gone());
    }
}
