//! `grant-rights.sh`: the required ACLs of a design. It has only comments and commands, so that it can be pasted.

use crate::DesignFile;
use crate::lines::CommentedFile;
use partitura_engine::apps::application::StreamOperation;
use partitura_engine::base::{GroupIndex, System};
use partitura_engine::setup::Setup;
use partitura_engine::wire::{Acl, AclOperation, ResourceType};

/// Generates the shell script that grants each user of the design the ACLs that it needs.
pub(crate) fn script(setup: &Setup) -> DesignFile {
    let mut lines = CommentedFile::new(
        "#!/bin/sh\n",
        "Grants the ACLs that this design needs, and no more.".to_owned(),
    );
    lines.comment("It is for a cluster with an authorizer and these users. Authenticate as an administrator:");
    lines.comment("export BOOTSTRAP=\"kafka-1:9092 --command-config admin.properties\"");

    // Consecutive ACLs with the same user and purpose share one comment.
    let mut last_sentence = String::new();
    for permission in setup.permissions_of_design() {
        let sentence = format!("The user {} {}.", permission.acl.user(), permission.purpose);
        if sentence != last_sentence {
            lines.paragraph(&sentence);
            last_sentence = sentence;
        }
        lines.line(permission.acl.command());
    }
    setup
        .group_indexes()
        .for_each(|group| of_kafka_streams(&mut lines, setup, group));

    if setup.systems.has(System::Connect) || setup.systems.has_registry {
        lines.paragraph("A real Connect or registry also needs ACLs for its group, and for its other topics.");
    }
    if setup.systems.has(System::Link) {
        lines.paragraph("MirrorMaker needs ACLs in both regions. They are not here.");
    }
    lines.into_file("grant-rights.sh".to_owned())
}

/// Writes the ACLs that a Kafka Streams application needs for its changelog and repartition topics (see the recording
/// `streams-internal-topics`).
fn of_kafka_streams(lines: &mut CommentedFile, setup: &Setup, group: GroupIndex) {
    let group_setup = &setup.groups[group];
    let user = setup.user_of_group(group);
    let stream = &group_setup.application.stream;
    let has_internal_topics = stream.is_stateful() || stream.operation == StreamOperation::Repartition;
    if group_setup.consumers > 0 && stream.is_kafka_streams() && has_internal_topics {
        lines.paragraph(&format!(
            "A real Kafka Streams creates topics of its own for {}. The simulation has none.",
            group_setup.name()
        ));
        for operation in [AclOperation::Read, AclOperation::Write, AclOperation::Create] {
            let acl = Acl::allow(
                user,
                operation,
                ResourceType::Topic,
                &format!("{}-", group_setup.name()),
            );
            lines.line(acl.prefixed().command());
        }
    }
}
