//! The figures that the stage always shows, and the tab to which a symptom belongs.

use partitura_engine::observe::Metric;
use partitura_run::Run;
use partitura_run::controls::stage::{FixOutcome, KeyLoad, StageTab};
use partitura_run::derived::symptom::{Symptom, SymptomArea, SymptomKind};

/// A figure of the run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Counter {
    /// Identifies the counter: `lag`.
    pub id: &'static str,
    #[allow(missing_docs)] // Plain data.
    pub label: String,
    #[allow(missing_docs)] // Plain data.
    pub value: u64,
    /// Whether it counts harm, and is not 0.
    pub is_bad: bool,
}

/// Returns the counters of a tab.
pub fn counters(run: &Run, tab: StageTab) -> Vec<Counter> {
    let focus = run.focus();
    let read = |metric: &Metric| metric.read(focus, None, None);
    let plain = |id, label: &str, value| Counter {
        id,
        label: label.to_owned(),
        value,
        is_bad: false,
    };
    let harm = |id, label, value| Counter {
        is_bad: value > 0,
        ..plain(id, label, value)
    };
    let out_of_order = || harm("out-of-order", "out of order", read(Metric::OUT_OF_ORDER));
    match tab {
        StageTab::Keys => {
            let mut all = vec![plain("lag", "lag", read(Metric::UNPROCESSED)), out_of_order()];
            let named = KeyLoad::new(focus).map_or_default(|load| load.named);
            if let Some(key) = named.iter().find(|key| key.rule.spreads()) {
                let total = Metric::AGGREGATE.read(focus, None, Some(&key.name));
                all.push(plain("total", &format!("merged total of {}", key.name), total));
            }
            if named.iter().any(|key| key.limit.is_some()) {
                all.push(harm("at-source", "at source", read(Metric::BACKLOG)));
            }
            all
        }
        StageTab::Failover => vec![
            plain("acknowledged", "acknowledged", read(Metric::ACKNOWLEDGED)),
            harm("lost", "lost", read(Metric::LOST)),
            harm("refused", "refused", read(Metric::REFUSED)),
        ],
        StageTab::Retries => {
            let retries = focus.retries();
            // A record that is retried in place waits in its own partition.
            let in_place = run.blockages(&focus.view()).into_iter();
            let mut in_place = Vec::from_iter(in_place.map(|one| (one.record.partition, one.record.offset)));
            in_place.retain(|(partition, _)| Some(partition.topic) == focus.topic_id());
            // A former owner of the partition may still try the same record.
            in_place.dedup();
            vec![
                plain("processed", "processed", read(Metric::PROCESSED)),
                plain("in-retry", "in retry", retries.in_retry() + in_place.len() as u64),
                harm("dead", "dead", retries.dead),
                out_of_order(),
            ]
        }
    }
}

/// Returns the tab whose picture shows a symptom.
pub fn tab_of(symptom: &Symptom) -> StageTab {
    match (symptom.kind, symptom.kind.area()) {
        (
            SymptomKind::PartitionBlocked
            | SymptomKind::SinkDown
            | SymptomKind::RetriesOverdue
            | SymptomKind::LostAfterFailure,
            _,
        )
        | (_, SymptomArea::Systems) => StageTab::Retries,
        (_, SymptomArea::Reading) => StageTab::Keys,
        (_, SymptomArea::Writing | SymptomArea::Cluster) => StageTab::Failover,
    }
}

/// Returns the table of fixes with tabs between its cells, as a spreadsheet reads it. It has no text of the user.
pub fn fixes_as_text(outcomes: &[FixOutcome]) -> String {
    let row = |one: &FixOutcome| {
        let FixOutcome {
            lag,
            out_of_order,
            partitions,
            at_source,
            ..
        } = one;
        format!(
            "{}\t{lag}\t{}\t{out_of_order}\t{partitions}\t{at_source}\n",
            one.fix.row(),
            one.trend
        )
    };
    let head = "Fix\tLag\tTrend\tOut of order\tPartitions for a total\tWaiting at source\n".to_owned();
    [head].into_iter().chain(outcomes.iter().map(row)).collect()
}
