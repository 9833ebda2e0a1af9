//! Clients that a secured cluster refuses.

use super::{Observed, Severity, Symptom, SymptomKind};
use crate::derived::why::PermissionStatus;
use partitura_engine::base::NodeId;

/// Adds a symptom for each shown, running client that cannot authenticate, or still lacks a permission that it was
/// denied.
pub(super) fn find(observed: &Observed, list: &mut Vec<Symptom>) {
    let focus = observed.focus;
    let refusals = &observed.watch().refusals;
    let is_shown = |client: &NodeId| focus.shows(*client) && focus.is_running(*client);
    let mut add = |client: NodeId, sentence: String| {
        let symptom = Symptom::new(SymptomKind::Refused, Severity::Fault, &sentence);
        list.push(symptom.at_nodes([client]));
    };
    for client in refusals.unauthenticated(observed.view.now_us).filter(is_shown) {
        add(client, format!("{} cannot authenticate", observed.name(client)));
    }
    for (client, denied) in refusals.denied().filter(|(client, _)| is_shown(client)) {
        let permission = PermissionStatus::for_denied(denied, focus.world());
        if !permission.is_held {
            add(client, permission.sentence());
        }
    }
}
