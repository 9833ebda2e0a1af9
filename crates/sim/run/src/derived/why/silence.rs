//! Finds the fault behind a timeout. A controller that fences a broker, or a client that closes a connection, only
//! notices the missing messages. The trace of the whole run shows the fault itself.

use partitura_engine::base::{ErrorCode, NodeId};
use partitura_engine::command::CommandFact;
use partitura_engine::trace::{Event, Fact, FenceWhy, Trace};

/// The chain of causes of `event`, starting with `event`. At a timeout, the chain continues with the fault that caused
/// it, if the trace still holds the fault.
#[must_use]
pub fn chain(trace: &Trace, event: &Event) -> Vec<Event> {
    let mut chain = trace.chain(event.id);
    // The trace may have dropped the event itself.
    if chain.is_empty() {
        chain.push(*event);
    }
    // Find the first event that a node's silence has caused, and replace the rest of the chain with the causes of that
    // silence. A fault that is in the chain already needs no such detour.
    for index in 0..chain.len() {
        let direct_cause = chain.get(index + 1);
        let fault = silent_nodes(&chain[index], direct_cause)
            .into_iter()
            .find_map(|node| what_broke(trace, &chain[index], node));
        if let Some(fault) = fault
            && !chain.iter().any(|link| link.id == fault.id)
        {
            chain.truncate(index + 1);
            chain.extend(trace.chain(fault.id));
            break;
        }
    }
    chain
}

/// The nodes whose silence caused the event. For a request that has timed out, `direct_cause` is its sending, which
/// names the node.
fn silent_nodes(event: &Event, direct_cause: Option<&Event>) -> Vec<NodeId> {
    match event.fact {
        Fact::BrokerFenced {
            broker,
            why: FenceWhy::SessionExpired,
        } => vec![broker.into()],
        Fact::IsrProposed { from, to, .. } => {
            let gone = from.iter().filter(|broker| !to.contains(*broker));
            gone.map(NodeId::from).collect()
        }
        Fact::MemberRemoved { consumer, .. } => vec![consumer],
        Fact::Disconnected { from } => vec![from],
        Fact::ConnectionLost { with } => vec![with],
        Fact::BatchRetried {
            error: ErrorCode::RequestTimedOut | ErrorCode::NetworkException,
            ..
        }
        | Fact::RecordsFailed {
            error: ErrorCode::RequestTimedOut | ErrorCode::NetworkException,
            ..
        } => match direct_cause.map(|event| event.fact) {
            Some(Fact::Sent(sent)) => vec![sent.to],
            _ => Vec::new(),
        },
        _ => Vec::new(),
    }
}

/// Returns the fault that keeps the messages of `node` from reaching the node of `event`, or `None` if the fault has
/// ended.
fn what_broke<'t>(trace: &'t Trace, event: &Event, node: NodeId) -> Option<&'t Event> {
    // The search goes back in time, so it meets the end of a fault before the fault.
    let mut is_running = false;
    let mut is_disk_fast = false;
    let mut is_healed = false;
    for other in trace.before(event.id).rev() {
        match other.fact {
            Fact::ProcessCrashed | Fact::ProcessStopped | Fact::ProcessPaused | Fact::DiskLost
                if other.node == node && !is_running =>
            {
                return Some(other);
            }
            // A controller has no event for its start, but only one that runs changes its role.
            Fact::BrokerStarted | Fact::SystemStarted | Fact::ProcessResumed | Fact::QuorumChanged { .. }
                if other.node == node =>
            {
                is_running = true;
            }
            // A restarted consumer joins as a new member. The session of the old one still expires because of the crash.
            // So a start ends the fault only if it came before the event's direct cause.
            Fact::ConsumerStarted if other.node == node && other.id <= event.cause => is_running = true,
            Fact::Commanded(command) if command.slowed_broker().map(NodeId::from) == Some(node) && !is_disk_fast => {
                return Some(other);
            }
            Fact::Commanded(command) => match command {
                CommandFact::SlowDisk {
                    broker,
                    bytes_per_s: None,
                } if node == broker.into() => is_disk_fast = true,
                CommandFact::Cut { from, to, .. } | CommandFact::Impair { from, to, .. } if !is_healed => {
                    let apart = |a: NodeId, b: NodeId| from.contains(a) && to.contains(b);
                    if apart(node, event.node) || apart(event.node, node) {
                        return Some(other);
                    }
                }
                CommandFact::Heal => is_healed = true,
                _ => {}
            },
            _ => {}
        }
    }
    None
}
