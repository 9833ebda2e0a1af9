//! The figures that the stage always shows.

use partitura_engine::observe::Metric;
use partitura_engine::wire::Acks;
use partitura_run::Run;
use partitura_run::controls::stage::{FixOutcome, KeyLoad, StageTab};
use partitura_run::derived::milestone::HarmKind;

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
    let bad = |id, label, value| Counter {
        is_bad: value > 0,
        ..plain(id, label, value)
    };
    let watch = &run.projections().harm;
    let harm = |kind: HarmKind, label| bad(kind.row(), label, watch.count(kind, focus));
    let out_of_order = || harm(HarmKind::Overtaken, "out of order");
    match tab {
        StageTab::Keys => {
            let mut all = vec![plain("lag", "lag", read(Metric::UNPROCESSED)), out_of_order()];
            let named = KeyLoad::new(focus).map_or_default(|load| load.named);
            if let Some(key) = named.iter().find(|key| key.rule.spreads()) {
                let total = Metric::AGGREGATE.read(focus, None, Some(&key.name));
                all.push(plain("total", &format!("merged total of {}", key.name), total));
            }
            if named.iter().any(|key| key.limit.is_some()) {
                all.push(bad("at-source", "at source", read(Metric::BACKLOG)));
            }
            all
        }
        StageTab::Consumers => {
            let mut all = vec![
                plain("processed", "processed", read(Metric::PROCESSED)),
                harm(HarmKind::Repeated, "twice"),
                harm(HarmKind::NeverProcessed, "never"),
                plain("lag", "lag", read(Metric::UNPROCESSED)),
            ];
            let replayed = watch.replayed(focus);
            all.extend((replayed > 0).then(|| plain("replayed", "replayed", replayed)));
            all
        }
        StageTab::Failover => {
            let writes = focus.writes();
            let unacknowledged = watch.unacknowledged();
            let mut all = vec![
                plain(
                    "acknowledged",
                    "acknowledged",
                    read(Metric::ACKNOWLEDGED) - unacknowledged,
                ),
                plain(
                    "pending",
                    "waiting",
                    writes
                        .sent
                        .saturating_sub(writes.acknowledged + read(Metric::REFUSED) + writes.abandoned),
                ),
                harm(HarmKind::Lost, "lost"),
                harm(HarmKind::Refused, "refused"),
            ];
            if unacknowledged > 0 || focus.acks() == Acks::None {
                all.insert(1, plain("unacknowledged", "with acks=0", unacknowledged));
            }
            all.extend((writes.abandoned > 0).then(|| bad("abandoned", "lost with a producer", writes.abandoned)));
            all
        }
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
                plain(
                    "waiting",
                    "waiting",
                    read(Metric::UNPROCESSED).saturating_sub(in_place.len() as u64),
                ),
                harm(HarmKind::Skipped, "skipped"),
                harm(HarmKind::Dead, "dead"),
                out_of_order(),
            ]
        }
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
