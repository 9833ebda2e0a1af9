//! Reads the results of a recording from both regions.

use super::player::{COPY, GROUP, Player, SOURCE};
use crate::program::fields;
use partitura_engine::base::Offset;
use partitura_engine::command::Region::{self, East, West};
use partitura_engine::log::{Log, LogEntry, Record};
use partitura_engine::server::broker::Replica;
use partitura_engine::sim::{Focus, World};
use serde_json::{Value, json};

impl Player<'_> {
    fn region(&self, region: Region) -> &World {
        self.world.region(region).expect("the setup has two regions")
    }

    /// The log of each partition of a topic.
    pub(super) fn logs(&self, region: Region, topic: &str) -> Vec<&Log> {
        let mut topics = self.region(region).topics();
        let focus = topics.find(|focus| focus.topic().name == topic);
        let replicas = focus.into_iter().flat_map(Focus::leaders_or_longest);
        replicas.map(Replica::log).collect()
    }

    fn records_by_partition(&self, region: Region, topic: &str, skips_aborted: bool) -> Vec<u64> {
        let count = |log: &Log| {
            let entries = log
                .entries_from(Offset::ZERO)
                .filter(|entry| !(skips_aborted && log.is_aborted(entry)));
            entries.flat_map(LogEntry::records).count() as u64
        };
        self.logs(region, topic).into_iter().map(count).collect()
    }

    pub(super) fn records(&self, region: Region, topic: &str, skips_aborted: bool) -> u64 {
        self.records_by_partition(region, topic, skips_aborted)
            .into_iter()
            .sum()
    }

    /// The group's offset in the first partition of a topic.
    pub(super) fn committed(&self, region: Region, topic: &str) -> Option<Offset> {
        let world = self.region(region);
        let (id, _) = world.authoritative_image().topic(topic)?;
        world.committed_offset(GROUP, id.partition_at(0))?
    }

    /// The records of the first partition that the group has not read yet.
    fn unread(&self, region: Region, topic: &str) -> Option<Vec<Record>> {
        let log = *self.logs(region, topic).first()?;
        let from = self.committed(region, topic)?;
        let records = log.entries_from(from).flat_map(LogEntry::records);
        Some(
            records
                .filter(|(offset, _)| *offset >= from)
                .map(|(_, record)| *record)
                .collect(),
        )
    }

    /// The records that only one of both regions has not read yet: those that a failover skips, and those it repeats.
    fn failover(&self) -> Option<(usize, usize)> {
        let east = self.unread(East, SOURCE)?;
        let west = self.unread(West, COPY)?;
        let identity = |record: &Record| (record.subject, record.sequence);
        let in_west: std::collections::BTreeSet<_> = west.iter().map(identity).collect();
        let both = east.iter().filter(|record| in_west.contains(&identity(record))).count();
        Some((east.len() - both, west.len() - both))
    }

    /// Notes all results. Their names begin with `prefix`.
    pub(super) fn look(&mut self, prefix: &str) {
        let end = |region, topic| self.logs(region, topic).iter().map(|log| log.end().0).sum::<u64>();
        let settings = self.region(West).authoritative_image().configs.of("topics/east.orders");
        let names = |region| self.region(region).authoritative_image().topics.values();
        let twice_copied = names(East)
            .chain(names(West))
            .filter(|topic| topic.name.matches('.').count() > 1);
        let in_copy = self.records(West, COPY, false);
        let mut results = json!({
            "copy.settings": settings.map(|(name, value)| (name.to_owned(), json!(value))).collect::<Value>(),
            "copies_of_copies": twice_copied.count(),
            "new_records_in_copy": in_copy.saturating_sub(self.old_in_copy),
            "skipped_after_failover": self.failover().map(|(skipped, _)| skipped),
            "repeated_after_failover": self.failover().map(|(_, repeated)| repeated),
        });
        for (name, region, topic) in [("source", East, SOURCE), ("copy", West, COPY)] {
            results[format!("in_{name}")] = json!(self.records(region, topic, false));
            results[format!("read_committed_in_{name}")] = json!(self.records(region, topic, true));
            results[format!("records_by_partition_in_{name}")] = json!(self.records_by_partition(region, topic, false));
            results[format!("end_of_{name}")] = json!(end(region, topic));
        }
        for (region, topic) in [(East, SOURCE), (East, "west.orders"), (West, SOURCE), (West, COPY)] {
            results[format!("offset_in_{}:{topic}", region.name())] = json!(self.committed(region, topic));
        }
        if let Some(offset) = self.commits.last() {
            results[format!("translated:{offset}")] = json!(self.committed(West, COPY));
        }
        // A real sender with a rate falls a little behind. A kill repeats anything up to the records of one flush.
        let unsent = self.sent_at_a_rate as f64 / 100.0;
        for (name, value) in fields(&results) {
            let tolerance = match name.as_str() {
                "in_source" | "end_of_source" => unsent,
                "in_copy" | "end_of_copy" => unsent + self.unflushed,
                _ => 0.0,
            };
            self.results
                .insert(format!("{prefix}{name}"), (value.clone(), tolerance));
        }
    }
}
