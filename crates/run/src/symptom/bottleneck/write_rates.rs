//! Measures the rates of a topic that applications or external systems write to. The engine's rates count only the
//! topic's own producers.

use partitura_engine::base::Micros;
use partitura_engine::log::Log;
use partitura_engine::observe::ClusterView;
use partitura_engine::sim::Focus;

const WINDOW_US: Micros = 5_000_000;

/// Returns a snapshot of the topic in which the rates and the consumers' load include the records of all writers.
pub(super) fn view_with_all_writers(focus: Focus) -> ClusterView {
    let mut view = focus.view();
    let setup = focus.setup();
    // If neither an application nor the service writes to the topic, the rates are complete already.
    if setup.writers_of(focus.topic).next().is_none() && setup.systems.service_topic != focus.topic().name {
        return view;
    }
    // The view measures only the topic's own producers, but the leader's log has the records of every writer.
    for row in &mut view.partitions {
        let appended_per_s = focus
            .leader_of(row.index)
            .map(|leader| per_second(leader.log(), view.now_us));
        row.in_per_s = row.in_per_s.max(appended_per_s.unwrap_or(0));
    }
    for consumer in &mut view.consumers {
        let rows = consumer
            .owned
            .iter()
            .filter_map(|own| view.partitions.get(usize::from(own.partition)));
        let per_s: u64 = rows.map(|row| u64::from(row.in_per_s)).sum();
        let each_us = focus
            .consumer_app(consumer.node.number())
            .map_or(0, |app| app.processing_us() / u64::from(app.parallelism()));
        // The load in thousandths: the microseconds of work that arrive each second, divided by 1,000.
        let heat = u32::try_from(per_s * each_us / 1_000).unwrap_or(u32::MAX);
        consumer.heat_permille = consumer.heat_permille.map(|known| known.max(heat));
    }
    view
}

/// Returns the log's write rate over the last `WINDOW_US`, in offsets per second.
fn per_second(log: &Log, now: Micros) -> u32 {
    // An offset is as old as the first record of its batch. A batch without records has no send time, so the next one
    // decides.
    let is_recent = |offset| {
        let entry = log.entries_from(offset).find(|entry| !entry.batch.records().is_empty());
        entry.is_none_or(|entry| entry.batch.sent_us(0) + WINDOW_US > now)
    };
    // A binary search finds the first offset that was sent within the window.
    let mut first = log.start();
    let mut last = log.end();
    while first < last {
        let middle = first + (last - first).offsets() / 2;
        if is_recent(middle) {
            last = middle;
        } else {
            first = middle + 1;
        }
    }
    u32::try_from((log.end() - first).offsets() * 1_000_000 / WINDOW_US).unwrap_or(u32::MAX)
}
