//! The defaults of a client library that depend on other settings, as `acks` of aiokafka depends on idempotence.

use super::{ScopedSetting, Setting, SettingError};
use crate::base::TopicIndex;
use crate::client::defaults::ClientLibrary;
use crate::setup::Setup;

/// The settings on which a client library's other defaults depend.
const CAUSES: [&str; 3] = ["producer.client", "enable.idempotence", "transactional.id"];

/// Applies the library defaults that follow from the `chosen` settings, which must already be applied. Keeps values
/// that were chosen explicitly, or that differ from the library's default.
pub(super) fn apply_implied(chosen: &[(ScopedSetting, String)], setup: &mut Setup) -> Result<(), SettingError> {
    let is_chosen = |name: &str, topic: TopicIndex| {
        let mut named = chosen.iter().filter(|(scoped, _)| scoped.setting.name == name);
        named.any(|(scoped, _)| scoped.targets(setup).contains(&topic.0))
    };
    let mut changes = Vec::new();
    // Find the defaults to change. `CAUSES` are the settings on which other defaults depend.
    for topic in setup
        .topic_indexes()
        .filter(|topic| CAUSES.iter().any(|name| is_chosen(name, *topic)))
    {
        let producer = &setup.topics[topic].producer;
        let library = producer.library;
        let is_transactional = !producer.transactional_id.is_empty();
        let library_defaults = ClientLibrary::producer_defaults(library.name());
        for (name, value) in library.implied_defaults(producer.enable_idempotence, is_transactional) {
            let setting = Setting::named(name)?;
            let current = setting.read_of(Some(topic.0), setup);
            let is_library_default = library_defaults.contains(&(name, current.as_str()));
            if current != value && is_library_default && !is_chosen(name, topic) {
                changes.push((setting, value, topic));
            }
        }
    }

    for &(setting, value, topic) in &changes {
        // If all topics that inherit the setting get the same value, set it once instead of overriding it per topic.
        let inheriting_topics = setting.targets(None, setup);
        let is_shared = inheriting_topics.contains(&topic.0)
            && inheriting_topics
                .iter()
                .all(|other| changes.contains(&(setting, value, TopicIndex(*other))));
        let index = if is_shared { None } else { Some(topic.0) };
        setting.apply_to(index, value, setup)?;
    }
    Ok(())
}
