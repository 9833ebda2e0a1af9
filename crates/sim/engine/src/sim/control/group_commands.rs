//! Executes the commands that address one consumer group, with its application.

use crate::base::{EventId, GroupIndex};
use crate::sim::{Command, World};

impl World {
    /// Carries out a command that the table of commands marks `for Group`.
    pub(super) fn execute_for_group(&mut self, command: &Command, group: GroupIndex, cause: EventId) {
        let (_, action) = command.split();
        match action {
            Command::Consumers(count) => self.resize(group, *count, command, cause),
            Command::RedeployConsumers(fields) => {
                self.redeploy_consumers(group, fields, command, cause)
                    .unwrap_or_else(|why| self.had_no_effect(command, why));
            }
            Command::ClientRack(rack) => self.set_client_rack(group, rack, command),
            Command::DeployConsumers(schema) => self.deploy_consumers(group, *schema),
            Command::Poison(rules) => {
                if self.is_past_all(group, rules) {
                    self.stored_without_effect(
                        command,
                        "the group is past that offset, so the record fails only in a replay",
                    );
                }
                // Store the rules in the setup now, because `execute` does not if the command has had no effect.
                self.adopt_value_of(command);
                self.set_poison(group, rules);
            }
            Command::FailurePercent(_)
            | Command::FailureTimes(_)
            | Command::Downstream { .. }
            | Command::SinkDelay(_)
            | Command::SinkLock(_) => {
                // The new value goes into the setup, from which the running downstream then takes its configuration.
                self.adopt_value_of(command);
                self.downstreams[group].config = self.setup.groups[group].downstream.clone();
            }
            Command::Redrive(only) => {
                self.redrive(group, *only, cause)
                    .unwrap_or_else(|why| self.had_no_effect(command, why));
            }
            _ => unreachable!("{action:?} is a command for a group, and needs an arm here"),
        }
    }
}
