//! Resolves which topic or group a command or a setting is for. A name prefix selects it: `payments/acks`. Without a
//! prefix it is the first of the list, so that a run with one topic and one group needs no names.

use super::Setup;
use crate::base::{GroupIndex, Micros, Scope, TopicIndex};
use crate::command::Command;

impl Setup {
    /// Returns the index of the topic or group that a name prefix selects, or 0 without a prefix. `None` if the name is
    /// unknown.
    #[must_use]
    pub fn addressee(&self, scope: Scope, name: Option<&str>) -> Option<usize> {
        name.map_or(Some(0), |name| {
            self.names(scope).iter().position(|known| *known == name)
        })
    }

    /// The [addressee](Self::addressee) among the topics.
    #[must_use]
    pub fn addressed_topic(&self, name: Option<&str>) -> Option<TopicIndex> {
        self.addressee(Scope::Topic, name).map(TopicIndex)
    }

    /// The [addressee](Self::addressee) among the groups.
    #[must_use]
    pub fn addressed_group(&self, name: Option<&str>) -> Option<GroupIndex> {
        self.addressee(Scope::Group, name).map(GroupIndex)
    }

    /// Returns the name prefix that selects the topic or group at `index`. `None` for the first, which needs no prefix.
    #[must_use]
    pub fn address(&self, scope: Scope, index: usize) -> Option<&str> {
        (index > 0).then(|| self.names(scope)[index])
    }

    /// Returns the name of the first topic or group, which is selected when there is no name prefix.
    #[must_use]
    pub fn default_name(&self, scope: Scope) -> &str {
        self.names(scope)[0]
    }

    /// Returns `command` addressed to the topic or group at `index`.
    #[must_use]
    pub fn addressed(&self, command: Command, index: usize) -> Command {
        match self.address(command.fact().scope(), index) {
            Some(name) => command.given_to(name),
            None => command,
        }
    }

    /// Returns the script's commands for this topic, with their times and without their name prefix. Commands without a
    /// prefix count for the first topic.
    pub fn commands_for(&self, topic: TopicIndex) -> impl Iterator<Item = (Micros, &Command)> {
        self.commands.iter().filter_map(move |(at, command)| {
            let (name, command) = command.split();
            (self.addressed_topic(name) == Some(topic)).then_some((*at, command))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_leads_back_to_its_topic() {
        let mut setup = Setup::new(1, "orders");
        setup.topics.add("payments");
        for topic in 0..2 {
            let command = setup.addressed(Command::Rate(topic as u32), topic);
            assert_eq!(setup.addressee(Scope::Topic, command.split().0), Some(topic));
            setup.commands.push((5, command));
        }
        assert_eq!(setup.addressee(Scope::Topic, Some("orders")), Some(0));
        assert_eq!(setup.addressee(Scope::Topic, Some("refunds")), None);
        assert!(setup.commands_for(TopicIndex(1)).eq([(5, &Command::Rate(1))]));
    }
}
