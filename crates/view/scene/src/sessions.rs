//! The session that the active controller keeps for a broker, and that its heartbeats extend (KIP-631).

use crate::process::ProcessStatus;
use partitura_draw::symbols::SessionState;
use partitura_engine::base::{Micros, NodeId};
use partitura_engine::observe::{BrokerView, ClusterView};
use partitura_engine::sim::{CutView, Focus};

/// The current state of one broker's session with the active controller.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Session {
    pub(crate) state: SessionState,
    /// The time that is left of `broker.session.timeout.ms`.
    pub(crate) left_us: Micros,
    /// The share of `broker.session.timeout.ms` that is left, from 0 to 1.
    pub(crate) left: f64,
    /// The time since a heartbeat last extended the session; `None` if no session is open.
    pub(crate) silence_us: Option<Micros>,
    /// Whether the broker's heartbeats reach an active controller.
    pub(crate) is_heard: bool,
}

impl Session {
    /// Returns the state of the broker's heartbeat session with the active controller. A fenced broker has none left.
    pub(crate) fn of(broker: &BrokerView, view: &ClusterView, focus: Focus) -> Self {
        let active = focus
            .controllers()
            .find(|one| Some(one.number()) == view.active_controller);
        let heard_us = if broker.unfenced {
            active.and_then(|active| active.heard_us(broker.id))
        } else {
            None
        };
        let silence_us = heard_us.map(|heard_us| view.now_us.saturating_sub(heard_us));
        let setup = focus.setup();
        let runs = ProcessStatus::from(broker.process).runs();
        let timeout_us = setup.controller.broker_session_timeout_us;
        // The controller checks the sessions eight times per timeout, so a session can reach 0 shortly before its
        // broker is fenced.
        let left_us = silence_us.map_or(0, |silence| timeout_us.saturating_sub(silence));
        // A heartbeat is late once it is overdue by half an interval.
        let is_late = silence_us.is_some_and(|silence| silence > setup.broker.heartbeat_interval_us * 3 / 2);
        let reaches = |number| !is_cut(view, broker.id.into(), NodeId::Controller(number));
        let is_heard = runs && view.active_controller.is_some_and(reaches);

        let state = if !broker.unfenced {
            SessionState::Over
        } else if view.active_controller.is_none() || !focus.controllers_have_majority() {
            // No controller could fence the broker and elect new leaders, so a countdown would mislead.
            SessionState::Unwatched
        } else if is_late || !is_heard {
            SessionState::Expiring
        } else {
            SessionState::Alive
        };
        Self {
            state,
            left_us,
            left: left_us as f64 / timeout_us.max(1) as f64,
            silence_us,
            is_heard,
        }
    }
}

/// Whether a network cut stops the messages between two nodes, in either direction.
pub(crate) fn is_cut(view: &ClusterView, one: NodeId, other: NodeId) -> bool {
    let stops = |cut: &CutView, from, to| cut.from.contains(from) && cut.to.contains(to);
    view.cuts
        .iter()
        .any(|cut| stops(cut, one, other) || stops(cut, other, one))
}
