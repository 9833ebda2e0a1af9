//! Short ways to read texts, and to state what was read.

use crate::invariants;
use partitura_advisor::cluster::{Cluster, Leader, NodeNumber, Topic};
use partitura_advisor::read::{Paste, Refusal, read};

/// The bytes of a file, by its path from `tests`.
pub(crate) fn bytes(path: &str) -> Vec<u8> {
    std::fs::read(format!("{}/tests/{path}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

pub(crate) fn file(path: &str) -> String {
    String::from_utf8(bytes(path)).unwrap()
}

/// Reads a text that may have lines that are not read.
#[track_caller]
pub(crate) fn paste(text: &str) -> Paste {
    let paste = read(text.as_bytes(), None).unwrap_or_else(|refusal| panic!("{refusal:?} for\n{text}"));
    invariants::check(&paste.cluster);
    paste
}

/// Reads texts of which each line must be read, and merges them.
#[track_caller]
pub(crate) fn cluster(texts: &[&str]) -> Cluster {
    let mut cluster = Cluster::default();
    for text in texts {
        let paste = paste(text);
        assert_eq!((paste.unread_lines, paste.cautions), (vec![], vec![]), "{text}");
        cluster.merge(paste.cluster);
    }
    invariants::check(&cluster);
    cluster
}

#[track_caller]
pub(crate) fn refusal(text: &str) -> Refusal {
    read(text.as_bytes(), None).map(|paste| paste.format).expect_err(text)
}

/// Each partition as `index leader replicas isr`, such as `0 1 1,2,3 1,2`. A `?` is not known, and `-` is no leader.
pub(crate) fn partitions(topic: &Topic) -> Vec<String> {
    let list = |nodes: &[NodeNumber]| nodes.iter().map(u32::to_string).collect::<Vec<_>>().join(",");
    let rows = topic.partitions.iter().map(|partition| {
        let leader = match partition.leader {
            Leader::Unknown => "?".to_owned(),
            Leader::None => "-".to_owned(),
            Leader::Broker(leader) => leader.to_string(),
        };
        let isr = partition.isr.as_deref().map_or("?".to_owned(), list);
        format!("{} {leader} {} {isr}", partition.index, list(&partition.replicas))
    });
    rows.collect()
}

/// Each named broker with whether it runs.
pub(crate) fn brokers(cluster: &Cluster) -> Vec<(NodeNumber, Option<bool>)> {
    cluster
        .brokers
        .named
        .iter()
        .map(|(id, broker)| (*id, broker.is_up))
        .collect()
}

pub(crate) fn says(sentences: &[String], expected: &str) -> bool {
    sentences.iter().any(|sentence| sentence.contains(expected))
}

/// Puts a prefix in front of each line. A `@` in it becomes the number of the line.
pub(crate) fn prefixed(prefix: &str, text: &str) -> String {
    let line = |(number, line): (usize, &str)| format!("{}{line}\n", prefix.replace('@', &(number + 8).to_string()));
    text.lines().enumerate().map(line).collect()
}
