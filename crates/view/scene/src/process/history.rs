//! The states of a group's member over time, in the chart of the view *Groups*.

use partitura_engine::trace::MemberActivity;

/// Returns the name of a member's state, which is also its CSS class, and an explanation of the state.
pub fn member_state(does: MemberActivity) -> (&'static str, &'static str) {
    match does {
        MemberActivity::Gone => ("gone", "not running"),
        MemberActivity::Waiting => ("waiting", "waits: it joins, the group rebalances, or no broker runs"),
        MemberActivity::Working => ("working", "reads its partitions"),
        MemberActivity::Idle => ("idle", "has no partition: there are more members than partitions"),
        MemberActivity::Paused => ("paused", "its process is frozen: no heartbeats"),
        MemberActivity::Stalled => ("stalled", "its application hangs: heartbeats, but no poll()"),
    }
}
