//! Checks of the settings for reading from followers.

use super::{SetupProblem, problem};
use crate::base::GroupIndex;
use crate::command::Command;
use crate::setup::Setup;

pub(super) fn replica_selector(setup: &Setup) -> Result<(), SetupProblem> {
    if setup.broker.is_rack_aware && setup.racks.is_empty() {
        let message = "replica.selector.class has no effect while the brokers have no racks: set racks";
        return problem(["replica.selector.class", "racks"], message.to_owned());
    }
    Ok(())
}

pub(super) fn client_rack(setup: &Setup, group: GroupIndex) -> Result<(), SetupProblem> {
    let rack = &setup.groups[group].consumer.rack;
    if setup.is_client_rack(rack) {
        return Ok(());
    }
    let message = match &setup.rack_names()[..] {
        [] => "client.rack has no effect while the brokers have no racks: set racks".to_owned(),
        names => format!(
            "client.rack is {rack}, but no broker is there: write own, or one of {}",
            names.join(", ")
        ),
    };
    problem(["client.rack", "racks"], message)
}

/// Warns if `client.rack` is set without `replica.selector.class`. Kafka accepts this common mistake without a warning.
/// The setup can still be played, to show what it costs.
pub(super) fn rack_without_selector(setup: &Setup) -> Option<String> {
    let sets_rack = |command: &Command| matches!(command.split().1, Command::ClientRack(rack) if !rack.is_empty());
    let has_rack = setup.groups.iter().any(|group| !group.consumer.rack.is_empty())
        || setup.commands.iter().any(|(_, command)| sets_rack(command));
    if !has_rack || setup.broker.is_rack_aware {
        return None;
    }
    let note = "client.rack has no effect without replica.selector.class, here and in Kafka: all read from the leaders";
    Some(note.to_owned())
}
