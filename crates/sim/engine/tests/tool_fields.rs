//! An action of a tool is refused if it has a field or a value that would be ignored.

use crate::fixtures::one_partition;
use partitura_engine::base::{ErrorCode, SECOND};
use partitura_engine::trace::FatalError;
use partitura_harness::fatal_errors;

#[test]
fn an_unknown_field_or_value_is_refused_by_name() {
    for (action, expected) in [
        (
            "console-consumer:g:topic=orders,partition.assignment.strategy=fair",
            "not fair",
        ),
        (
            "console-consumer:g:topic=orders,auto.offset.reset=oldest",
            "Invalid value oldest",
        ),
        (
            "console-consumer:g:topic=orders,enable.auto.commit=no",
            "Invalid value no",
        ),
        (
            "console-consumer:g:topic=orders,sesion.timeout.ms=6000",
            "session.timeout.ms",
        ),
        (
            "console-consumer:g:topic=orders,partition=0,offset=first",
            "Invalid value first",
        ),
        ("console-producer:orders:acks=2", "Invalid value 2"),
        (
            "console-producer:orders:compression.type=brotli",
            "Invalid value brotli",
        ),
        ("console-producer:orders:acks", "acks needs a value"),
        ("console-send:orders:value=a,partition=first", "Invalid value first"),
        ("perf-test:orders:num.records=many", "Invalid value many"),
        ("delete-topic:orders:force", "there is no field force"),
        ("elect-leaders:dirty", "preferred or unclean, not dirty"),
    ] {
        let message = one_partition(1).at(5 * SECOND, action).refusal();
        let (tool, _) = action.split_once(':').unwrap();
        assert!(
            message.starts_with(tool) && message.contains(expected),
            "{action}: {message}"
        );
    }
}

/// Kafka 4.4.0 refused such a member, too.
#[test]
fn an_assignor_counts_by_the_name_of_its_class() {
    let action = "console-consumer:readers:topic=orders,\
                  partition.assignment.strategy=org.apache.kafka.clients.consumer.CooperativeStickyAssignor";
    let settings = [("consumers", "2"), ("partition.assignment.strategy", "range")];
    let world = one_partition(1)
        .settings(&settings)
        .at(10 * SECOND, action)
        .play(20 * SECOND);
    let errors = fatal_errors(&world);
    assert_eq!(errors, [FatalError::Refused(ErrorCode::InconsistentGroupProtocol)]);
    assert_eq!(world.first().view().group.members, 2);
}
