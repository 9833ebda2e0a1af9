//! The default keys for a topic that has traffic but no configured keys.

use super::{Setting, SettingError};
use crate::command::Command;
use crate::setup::Setup;

pub(crate) const DEFAULT_KEYS: &str = "key-1,key-2,key-3,key-4,key-5,key-6,key-7,key-8,key-9,key-10,key-11,key-12";

/// Gives the default keys to each topic that has no keys, but a rate: from the start, in a burst, or by its script.
///
/// # Errors
///
/// Fails if the keys do not fit the topic's other settings.
pub fn apply_default_keys(setup: &mut Setup) -> Result<(), SettingError> {
    for index in setup.topic_indexes() {
        let topic = &setup.topics[index];
        let rate = &topic.workload.rate;
        let commands = || setup.commands_for(index).map(|(_, command)| command);
        // A script that sets keys of its own needs no default ones.
        let has_scripted_rate = commands().any(|command| matches!(command, Command::Rate(1..)))
            && !commands().any(|command| matches!(command, Command::Keys(_)));
        let has_traffic = rate.per_second > 0 || !rate.bursts.is_empty() || has_scripted_rate;
        if topic.producers > 0 && has_traffic && topic.workload.keys.is_empty() {
            // With a single topic, the keys are set for the whole run, and not as an override of that topic.
            let only_topic = (setup.topics.len() > 1).then_some(index.0);
            Setting::OWN_KEYS.apply_to(only_topic, DEFAULT_KEYS, setup)?;
        }
    }
    Ok(())
}
