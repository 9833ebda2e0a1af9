//! Labels and explanations for the state of a process.

use super::ProcessStatus;
use partitura_engine::observe::BrokerView;
use partitura_format::time_exact;

impl ProcessStatus {
    /// The state in a word or two: `crashed`, `200 ms each`.
    pub fn label(self) -> String {
        let label = match self {
            Self::Running => "runs",
            Self::Unassigned => "has no partition",
            Self::Joining(state) => state,
            Self::Slow(us) => return time_exact(us) + " each",
            Self::Stalled => "no poll()",
            Self::Leaving => "leaving",
            Self::Starting => "starting",
            Self::Stopping => "stopping",
            Self::CutOff => "cut off",
            Self::Fenced => "fenced",
            Self::Paused => "paused",
            Self::Closed => "closed",
            Self::Stopped => "stopped",
            Self::Crashed => "crashed",
            Self::DiskLost => "disk lost",
            Self::PoweredOff => "no power",
            Self::Removed => "removed",
        };
        label.to_owned()
    }

    /// Returns the status label of a broker, such as `cut off, fenced`. Fencing is listed separately, because the
    /// controller fences a broker only once it notices the failure.
    pub fn broker_text(self, broker: &BrokerView) -> String {
        if broker.unfenced || matches!(self, Self::Fenced | Self::Removed) {
            self.label()
        } else {
            self.label() + ", fenced"
        }
    }

    /// Returns the status label, with `down` for a process that has ended for any reason except removal.
    pub fn simple_label(self) -> String {
        if self.is_gone() && self != Self::Removed {
            "down".to_owned()
        } else {
            self.label()
        }
    }

    /// Returns the [status label](Self::label); `None` if there is nothing to report.
    pub fn notice(self) -> Option<String> {
        (self != Self::Running).then(|| self.label())
    }

    /// Returns a status label for a narrow box; `None` if there is nothing to report.
    pub(crate) fn short_notice(self) -> Option<String> {
        match self {
            Self::Stalled => Some("hangs".to_owned()),
            Self::Joining(state) if state.len() > 8 => Some("waiting".to_owned()),
            Self::Slow(us) => Some(time_exact(us)),
            _ => self.notice(),
        }
    }

    /// What the state means for a consumer, in sentences; `None` if it does its work.
    pub(crate) fn consumer_meaning(self) -> Option<&'static str> {
        Some(match self {
            Self::Crashed => "Its partitions wait until session.timeout.ms is over.",
            Self::Closed => "It can be started again.",
            Self::Leaving => "It commits what it has processed, and leaves the group.",
            Self::Paused => "Its process is frozen, and sends no heartbeats.",
            Self::Stalled => {
                "Its application hangs in a record. It sends heartbeats until max.poll.interval.ms is over."
            }
            Self::Joining(_) => "It waits for its partitions.",
            _ => return None,
        })
    }
}
