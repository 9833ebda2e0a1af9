//! Prints a share group like `kafka-share-groups.sh --describe` (`ShareGroupCommand`).
//!
//! The simulation has no addresses. A host has the name of its process, and a broker the name of its node.

use partitura_engine::base::LeaderEpoch;
use partitura_engine::server::share::ShareOffsets;
use partitura_engine::sim::ShareGroupDescription;

/// A table of the tool. The recordings compare its words, and not the widths of its columns.
pub(super) struct Printed {
    pub(super) columns: &'static [&'static str],
    pub(super) rows: Vec<Vec<String>>,
    pub(super) warning: Option<String>,
}

/// The placeholder for a missing value.
const MISSING: &str = "-";

const OFFSETS: &[&str] = &["GROUP", "TOPIC", "PARTITION", "START-OFFSET", "LAG"];
const OFFSETS_VERBOSE: &[&str] = &["GROUP", "TOPIC", "PARTITION", "LEADER-EPOCH", "START-OFFSET", "LAG"];
const MEMBERS: &[&str] = &["GROUP", "CONSUMER-ID", "HOST", "CLIENT-ID", "#PARTITIONS", "ASSIGNMENT"];
const MEMBERS_VERBOSE: &[&str] = &[
    "GROUP",
    "CONSUMER-ID",
    "HOST",
    "CLIENT-ID",
    "#PARTITIONS",
    "MEMBER-EPOCH",
    "ASSIGNMENT",
];
const STATE: &[&str] = &["GROUP", "COORDINATOR (ID)", "STATE", "#MEMBERS"];
const STATE_VERBOSE: &[&str] = &[
    "GROUP",
    "COORDINATOR (ID)",
    "STATE",
    "GROUP-EPOCH",
    "ASSIGNMENT-EPOCH",
    "#MEMBERS",
];

/// The group's progress in each partition. Leader epochs are included for `--verbose`.
pub(super) fn offsets(
    group: &str,
    topic: &str,
    offsets: &[(u16, Option<ShareOffsets>)],
    leader_epochs: Option<&[LeaderEpoch]>,
) -> Printed {
    let number = |n: Option<u64>| n.map_or_else(|| MISSING.to_owned(), |n| n.to_string());
    let row = |(partition, offsets): &(u16, Option<ShareOffsets>)| {
        let mut row = vec![group.to_owned(), topic.to_owned(), partition.to_string()];
        row.extend(leader_epochs.map(|epochs| number(epochs.get(usize::from(*partition)).map(|n| u64::from(*n)))));
        row.extend([number(offsets.map(|o| o.start.0)), number(offsets.map(|o| o.lag))]);
        row
    };
    Printed {
        columns: if leader_epochs.is_some() {
            OFFSETS_VERBOSE
        } else {
            OFFSETS
        },
        rows: offsets.iter().map(row).collect(),
        warning: offsets.is_empty().then(|| said_of(group, "has no offset information.")),
    }
}

/// The members with their assigned partitions.
pub(super) fn members(group: &str, topic: &str, found: &ShareGroupDescription, verbose: bool) -> Printed {
    let row = |(node, partitions): &(partitura_engine::base::NodeId, Vec<u16>)| {
        let listed: Vec<String> = partitions.iter().map(u16::to_string).collect();
        let mut row = vec![
            group.to_owned(),
            node.to_string(),
            ["/", &node.to_string()].concat(),
            ["consumer-", group, "-1"].concat(),
            partitions.len().to_string(),
        ];
        row.extend(verbose.then(|| found.assignment_epoch.to_string()));
        row.push(if listed.is_empty() {
            MISSING.to_owned()
        } else {
            [topic, ":", &listed.join(",")].concat()
        });
        row
    };
    Printed {
        columns: if verbose { MEMBERS_VERBOSE } else { MEMBERS },
        rows: found.members.iter().map(row).collect(),
        warning: without_members(group, found),
    }
}

/// The group's state, coordinator and number of members.
pub(super) fn state(group: &str, found: &ShareGroupDescription, verbose: bool) -> Printed {
    let count = found.members.len();
    let coordinator = found.coordinator;
    let mut row = vec![
        group.to_owned(),
        [
            "broker",
            &coordinator.0.to_string(),
            ":9092  (",
            &coordinator.0.to_string(),
            ")",
        ]
        .concat(),
        if count == 0 { "Empty" } else { "Stable" }.to_owned(),
    ];
    if verbose {
        row.extend([found.epoch, found.assignment_epoch].map(|epoch| epoch.to_string()));
    }
    row.push(count.to_string());
    Printed {
        columns: if verbose { STATE_VERBOSE } else { STATE },
        rows: vec![row],
        warning: without_members(group, found),
    }
}

fn without_members(group: &str, found: &ShareGroupDescription) -> Option<String> {
    let is_empty = found.members.is_empty();
    is_empty.then(|| said_of(group, "has no active members."))
}

fn said_of(group: &str, what: &str) -> String {
    ["Share group '", group, "' ", what].concat()
}
