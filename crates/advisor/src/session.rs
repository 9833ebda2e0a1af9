//! A session of *Your cluster*: everything that the user has pasted and chosen.

use crate::cluster::Cluster;
use crate::phrases::{and_list, count};
use crate::read::{Paste, Refusal, read};
use crate::report::{Choices, Receipt, Report};
use partitura_format::for_count;
use std::sync::Arc;

/// The read-only commands whose output tells the advisor the most about a cluster.
pub const COMMANDS: &str = r#"K="--bootstrap-server $BOOTSTRAP"
kafka-topics.sh $K --describe
kafka-metadata-quorum.sh $K describe --replication
kafka-consumer-groups.sh $K --describe --all-groups; sleep 60
kafka-consumer-groups.sh $K --describe --all-groups"#;

/// The texts pasted so far, merged into one cluster. Where two describe the same thing, the later one wins.
#[derive(Debug, Clone, Default)]
pub struct Session {
    cluster: Arc<Cluster>,
    /// The result of parsing each text, in the order in which they were added.
    pub receipts: Vec<Receipt>,
    /// The options that the user has chosen for the report.
    pub choices: Choices,
}

impl Session {
    /// Parses a pasted text or a file, merges it into the cluster and adds a receipt. `file` is the file's name, or
    /// `None` for a paste.
    pub fn add(&mut self, bytes: &[u8], file: Option<&str>) {
        let mut receipt = Receipt {
            file: file.map(str::to_owned),
            sentences: Vec::new(),
            cautions: Vec::new(),
            refusal: None,
        };
        match read(bytes, file) {
            Ok(mut paste) => {
                receipt.sentences.push(summary(&paste));
                receipt.sentences.append(&mut paste.remarks);
                receipt.cautions = paste.cautions;
                let lines = paste.unread_lines.len();
                let line = for_count(lines, "Line", "Lines");
                let was = for_count(lines, "was", "were");
                receipt
                    .cautions
                    .extend((lines > 0).then(|| format!("{line} {} {was} not read.", and_list(&paste.unread_lines))));
                Arc::make_mut(&mut self.cluster).merge(paste.cluster);
            }
            Err(refusal) => receipt.refusal = Some(refusal),
        }
        self.receipts.push(receipt);
    }

    /// Records that a file could not be opened. `reason` is a whole sentence.
    pub fn add_unreadable(&mut self, file: &str, reason: &str) {
        self.receipts.push(Receipt {
            file: Some(file.to_owned()),
            sentences: Vec::new(),
            cautions: Vec::new(),
            refusal: Some(Refusal::new(reason)),
        });
    }

    /// Selects the Spring or Quarkus profile.
    ///
    /// # Errors
    /// If no file has that profile: a sentence that lists the available ones.
    pub fn choose_profile(&mut self, profile: &str) -> Result<(), String> {
        Arc::make_mut(&mut self.cluster).clients.choose_profile(profile)
    }

    /// Builds the report, which has all results that need no simulation.
    pub fn report(&self) -> Report {
        Report::new(self.cluster.clone(), self.choices.clone(), self.receipts.clone())
    }
}

fn summary(paste: &Paste) -> String {
    let cluster = &paste.cluster;
    let topics = cluster.topics.values();
    let partitions = topics.map(|topic| {
        topic
            .partitions
            .len()
            .max(usize::from(topic.partitions.is_empty()) * topic.partition_count.unwrap_or(0) as usize)
    });
    let partitions = partitions.fold(0, usize::saturating_add);
    let topics = match (cluster.topics.len(), partitions) {
        (0, _) => None,
        (topics, 0) => Some(count(topics, "topic")),
        (topics, _) => Some(format!(
            "{} with {}",
            count(topics, "topic"),
            count(partitions, "partition")
        )),
    };
    let numbers = [
        (cluster.brokers.count.unwrap_or(0) as usize, "broker"),
        (
            cluster
                .controllers
                .as_ref()
                .map_or(0, |controllers| controllers.count as usize),
            "controller",
        ),
        (cluster.groups.len(), "group"),
        (cluster.clients.iter().count(), "client"),
        (cluster.quotas.len(), "quota"),
        (cluster.keys.as_ref().map_or(0, |keys| keys.hashes.len()), "key"),
    ];
    let others = numbers
        .into_iter()
        .filter(|(number, _)| *number > 0)
        .map(|(number, word)| count(number, word));
    let found = and_list(topics.into_iter().chain(others));
    format!(
        "Read as {}{}{found}.",
        paste.format,
        if found.is_empty() { "" } else { ": " }
    )
}
