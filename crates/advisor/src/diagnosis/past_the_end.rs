//! Committed offsets that are past the end of the log. Kafka's tool prints a negative lag for them.

use super::{Cause, Diagnosis, Health, partitions};
use crate::load::GroupLoad;
use partitura_format::grouped;

pub(super) fn of(load: &GroupLoad) -> Option<Diagnosis> {
    let (indexes, distances): (Vec<u32>, Vec<u64>) = load.past_the_end().unzip();
    let records = grouped(distances.into_iter().reduce(u64::saturating_add)?);
    let text = format!(
        "The group {} has a negative lag in {} of {}: its committed offsets are {records} records past the end of the \
         log. A consumer that starts now is reset by auto.offset.reset. One that starts after the log has grown \
         skips those {records} records without an error.",
        load.label(),
        partitions(&indexes),
        load.topic,
    );
    let doubt = "The paste does not show why: the offsets may come from another cluster, the topic may have been \
                 created again, or an unclean leader election may have truncated the log. Stop the group, and reset \
                 its offsets with kafka-consumer-groups --reset-offsets.";
    Some(Diagnosis::new(Cause::NegativeLag, Health::Broken, load, indexes, text).with_doubt(doubt))
}
