//! Further commands, recorded with Kafka 4.4.0 after the console was written: mostly mistakes and rare options.

use crate::cluster::{Cluster, SECOND};
use crate::recording::Recording;
use crate::{differences, mask};
use regex_lite::Regex;

/// Types those of a file, and returns how many differ that should not.
pub(crate) fn wrong(file: &str, shown: &[u64]) -> usize {
    let folder = std::path::Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/console"));
    let (description, recordings) = Recording::in_file(&folder.join(file));
    let mut cluster = Cluster::new(&description);
    let mut matched = 0;
    let mut wrong = 0;
    for recording in &recordings {
        let ours = cluster.play(recording);
        cluster.wait(SECOND);
        let loosen = differences::known(recording.number).and_then(|known| known.loosen);
        let loosen = loosen.unwrap_or(without_topic_ids);
        let [real, ours] = [&recording.printed, &ours].map(|printed| mask::masked(recording, printed, loosen));
        let is_wrong = !recording.differs && real != ours;
        matched += usize::from(!recording.differs && !is_wrong);
        wrong += usize::from(is_wrong);
        if is_wrong || shown.contains(&recording.number) {
            println!("\n{} {}", recording.number, recording.command);
            mask::print_difference(&real, &ours);
        }
    }
    println!("{matched} of {} commands in {file}", recordings.len());
    wrong
}

fn without_topic_ids(text: &str) -> String {
    let id = Regex::new(r"TopicId: \S+").expect("a pattern");
    id.replace_all(text, "TopicId").into_owned()
}
