//! The configs of a topic, a group or a broker, as seen by the broker that the tool is connected to.

use crate::call::Call;
use partitura_engine::observe::{ConfigSources, DescribedConfig};

fn sources<'a>(call: &'a Call) -> ConfigSources<'a> {
    ConfigSources {
        image: call.image(),
        setup: call.world().setup(),
    }
}

/// All configs of a topic, in the order in which a broker returns them.
pub(crate) fn topic_configs(call: &Call, topic: &str) -> Vec<DescribedConfig> {
    sources(call).of_topic(topic, &call.id(call.broker).to_string())
}

pub(super) fn group_configs(call: &Call, group: &str) -> Vec<DescribedConfig> {
    sources(call).of_group(group)
}

/// Returns the dynamically updatable configs of a broker, or the cluster-wide defaults if `broker` is empty.
pub(super) fn broker_configs(call: &Call, broker: &str) -> Vec<DescribedConfig> {
    [sources(call).of_broker(broker), super::listeners::stored(call, broker)].concat()
}
