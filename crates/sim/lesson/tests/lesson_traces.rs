//! Compares the lessons with the traces in `tests/traces`. A trace has one line for each important event
//! of the cluster, and for each effect on the clients. This command rewrites the files:
//!
//!     UPDATE=1 cargo test -p partitura-lesson --test all lesson_traces
//!
//! The traces leave out messages, records, the group and the topic `__consumer_offsets`. Consecutive lines of the same
//! kind may be counted instead of repeated.

use partitura_engine::base::NodeId;
use partitura_engine::sim::World;
use partitura_engine::trace::{Event, Fact, readable};
use partitura_lesson::{BUILT_IN, Scenario};
use rayon::prelude::*;
use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::fs;
use std::path::Path;

/// The names of the facts that belong in a summary.
const SUMMARISED: &str = "\
    Commanded ProcessCrashed ProcessStopped ProcessPaused ProcessResumed DiskLost BrokerStarted \
    PowerLost UnflushedLost \
    ControlledShutdownStarted BrokerRegistered BrokerUnfenced BrokerFenced BrokerShuttingDown QuorumChanged \
    TopicConfigured AdminRefused ConnectionLost ProducerIdAssigned ProducerEpochBumped QuotaAltered Throttled \
    FeatureChanged MinimumTakenOver VersionTooOld \
    SendBlocked SendTimedOut SourceQueued SourceDropped LeaderElected LeaderLost IsrChanged AlterPartitionRefused \
    BecameLeader BecameFollower BecameLeaderless IsrProposed IsrUpdated Diverged Truncated AppendRefused \
    DuplicateDropped BatchRetried RecordsFailed LogTruncationDetected \
    SegmentsDeleted LogCleaned TransactionChanged ProducerFenced MarkerWritten CallThrew KilledAfter \
    SegmentsFreed RemoteSegmentDeleted FollowsAfterStore ReadsFromFollower LeftFollower";

/// The lines of a summary. For some facts, consecutive events at the same node are counted after the first one. Of
/// repeated connection failures, only the first one appears until the next command.
#[derive(Default)]
struct TraceSummary {
    text: String,
    lost: BTreeSet<(NodeId, NodeId)>,
    last: Option<(std::mem::Discriminant<Fact>, Event)>,
    more: u32,
}

impl TraceSummary {
    fn add(&mut self, event: &Event, line: &str) {
        match event.fact {
            Fact::Commanded(_) => self.lost.clear(),
            Fact::ConnectionLost { with } if !self.lost.insert((event.node, with)) => return,
            _ => {}
        }
        let kind = std::mem::discriminant(&event.fact);
        let same = self
            .last
            .as_ref()
            .is_some_and(|(last_kind, last)| *last_kind == kind && last.node == event.node);
        let counted = matches!(
            event.fact,
            Fact::AppendRefused { .. }
                | Fact::BatchRetried { .. }
                | Fact::DuplicateDropped { .. }
                | Fact::RecordsFailed { .. }
                | Fact::Throttled { .. }
                | Fact::SendBlocked
        );
        if same && counted {
            self.more += 1;
        } else {
            self.close();
            let _ = writeln!(self.text, "{line}");
        }
        self.last = Some((kind, *event));
    }

    fn close(&mut self) {
        if self.more > 0 {
            let _ = writeln!(self.text, "         … and {} more of this kind", self.more);
            self.more = 0;
        }
    }
}

fn tell(scenario: &Scenario) -> String {
    let mut world = World::new(&scenario.setup);
    let mut summary = TraceSummary::default();
    let mut seen = 0;
    let mut step = 0;
    let told: BTreeSet<&str> = SUMMARISED.split(' ').collect();
    while world.now() < scenario.until_us {
        world.run_until((world.now() + 50_000).min(scenario.until_us));
        while scenario.steps.get(step).is_some_and(|s| s.at_us <= world.now()) {
            summary.close();
            summary.last = None;
            let _ = writeln!(summary.text, "# {}. {}", step + 1, scenario.steps[step].title);
            step += 1;
        }
        let topic = world.first().topic_id();
        for event in world.trace().since(seen) {
            seen = event.id;
            let tells = told.contains(event.fact.name());
            if tells
                && event
                    .fact
                    .partition()
                    .is_none_or(|partition| Some(partition.topic) == topic)
            {
                summary.add(event, &readable(event, &world.names()));
            }
        }
    }
    summary.close();
    let ledger = world.first().ledger();
    let metrics = [
        ("sent", ledger.sent),
        ("acknowledged", ledger.acknowledged),
        ("refused", ledger.outcomes.refused),
        ("retried", ledger.retried),
        ("duplicated", ledger.outcomes.stored_twice),
        ("lost", ledger.outcomes.lost),
        ("lost_relayed", ledger.lost_relayed),
    ];
    let metrics = metrics.map(|(name, count)| format!("    {name}: {count},\n")).concat();
    let _ = writeln!(summary.text, "----\nLedgerFigures {{\n{metrics}}}");
    summary.text
}

#[test]
fn the_lessons_match_the_files() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/traces");
    let update = std::env::var_os("UPDATE").is_some();
    let mut different = Vec::new();
    let ids = BUILT_IN.map(|(id, _)| id);
    let summaries: Vec<String> = ids
        .par_iter()
        .map(|id| tell(&Scenario::built_in(id).unwrap()))
        .collect();
    for (id, told) in ids.iter().zip(summaries).filter(|(id, _)| **id != "world-cup") {
        let file = folder.join(format!("{id}.txt"));
        if update {
            fs::create_dir_all(&folder).unwrap();
            fs::write(&file, told).unwrap();
        } else if fs::read_to_string(&file).ok().as_ref() != Some(&told) {
            different.push(*id);
        }
    }
    assert!(
        different.is_empty(),
        "other than on file: {different:?}; UPDATE=1 rewrites the files, for those who can explain the difference"
    );
}
