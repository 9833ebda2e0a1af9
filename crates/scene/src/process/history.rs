//! The states of a group's member over time, in the chart of the view *Groups*.

use partitura_engine::trace::MemberDoes;

/// Returns the name of a member's state, which is also its CSS class, and an explanation of the state.
pub fn member_state(does: MemberDoes) -> (&'static str, &'static str) {
    match does {
        MemberDoes::Gone => ("gone", "not running"),
        MemberDoes::Waiting => ("waiting", "waits: it joins, the group rebalances, or no broker runs"),
        MemberDoes::Working => ("working", "reads its partitions"),
        MemberDoes::Idle => ("idle", "has no partition: there are more members than partitions"),
        MemberDoes::Paused => ("paused", "its process is frozen: no heartbeats"),
        MemberDoes::Stalled => ("stalled", "its application hangs: heartbeats, but no poll()"),
    }
}
