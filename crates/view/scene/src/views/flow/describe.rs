//! Text descriptions of the picture, for screen readers and tooltips.

use super::Flow;
use super::output::Output;
use super::partitions::Row;
use super::retries::SideTopic;
use crate::drawing::{Click, Sheet};
use crate::palette::record_of;
use crate::rates::rate_text;
use crate::target::Target;
use partitura_draw::Rect;
use partitura_engine::base::{KeyId, ShortMap};
use partitura_format::{counted, grouped, percent_rounded};
use partitura_run::RecordName;
use partitura_run::derived::projections::traffic::RecordId;
use tiny_sort::stable::sort_by;

/// The minimum height of a clickable tile. Smaller tiles are too hard to hit, and too many for keyboard navigation.
const MIN_CLICKABLE_HEIGHT: f64 = 14.0;

/// Describes the whole picture in a few sentences, and makes its records clickable. The page prepends the symptoms.
pub(super) fn describe(sheet: &mut Sheet, flow: &Flow, side_topics: &[SideTopic], output: Option<&Output>) {
    add_record_hotspots(sheet);
    if !sheet.request.wants_description {
        return;
    }

    let partitions = counted(flow.view.partitions.len() as u64, "partition");
    let reader = match &flow.share_group {
        Some(group) => format!("share group “{}”", group.id),
        None if sheet.focus.group().is_stand_in => "consumers".to_owned(),
        None => format!("group “{}”", flow.view.group.id),
    };
    let topic = &sheet.focus.topic().name;
    let mut sentences = vec![format!(
        "Records flow through {partitions} of “{topic}” to the {reader}, and stay there."
    )];
    sentences.extend(crate::computation::stale_metadata(flow.view.routing));
    sentences.extend(busiest_key(sheet, flow));
    // What the parts of the picture have said while they were drawn follows the introduction.
    sentences.append(&mut sheet.drawing.sentences);

    let highest_lag = match &flow.share_group {
        Some(group) => group.partitions.iter().map(|state| (state.lag, state.partition)).max(),
        None => flow
            .view
            .partitions
            .iter()
            .map(|partition| (partition.progress.waiting, partition.index))
            .max(),
    };
    match highest_lag {
        Some((0, _)) => sentences.push("No record waits for a consumer.".to_owned()),
        Some((lag, index)) => sentences.push(format!("The highest lag is in P{index}: {}.", counted(lag, "record"))),
        // A share group has no known lag before its first fetch, or without a leader.
        None => {}
    }
    let waiting = side_topics.iter().filter(|topic| topic.waiting > 0);
    sentences.extend(waiting.map(|topic| topic.description() + "."));
    sentences.extend(output.and_then(Output::description));
    sheet.drawing.sentences = sentences;
}

/// Returns a sentence that names the key with the largest share of the records, and where they go. `None` if keys are
/// not drawn or nothing is sent.
fn busiest_key(sheet: &Sheet, flow: &Flow) -> Option<String> {
    if !flow.has_keys {
        return None;
    }

    let routes = || flow.traffic.routes.all(sheet.now).filter(|route| route.per_s > 0.0);
    let mut rates: ShortMap<KeyId, f64> = ShortMap::new();
    for (subject, per_s) in routes().filter_map(|route| Some((route.subject?, route.per_s))) {
        *rates.or_default(subject) += per_s;
    }
    let (subject, per_s) = rates.into_iter().max_by(|(_, a), (_, b)| a.total_cmp(b))?;

    let mut partitions = Vec::from_iter(
        routes()
            .filter(|route| route.subject == Some(subject))
            .map(|route| route.partition),
    );
    // A subject's routes are sorted by partition, so equal ones are neighbours.
    partitions.dedup();
    let destination = match partitions[..] {
        [only] => format!("P{only}"),
        _ => counted(partitions.len() as u64, "partition"),
    };
    let total_per_s: f64 = routes().map(|route| route.per_s).sum();
    let per_mille = (1_000.0 * per_s / total_per_s) as u64;
    let share = percent_rounded(per_mille);
    Some(format!(
        "The busiest key is {}: {share} of the records, which go to {destination}.",
        sheet.shown.palette.text(subject)
    ))
}

/// Returns the tooltip of a partition's strip: its rate, its backlog and its symptoms.
pub(super) fn partition(row: &Row) -> String {
    let rate = rate_text(row.partition.progress.rates.in_per_s);
    let mut text = format!(
        "P{}: {rate} come, {} waiting",
        row.partition.index,
        grouped(row.waiting)
    );
    // The first cursor is the next offset that the shown group will process.
    match row.committed.zip(row.cursors[0]) {
        Some((committed, cursor)) if committed < cursor => {
            text += &format!(
                ", {} processed but not committed",
                grouped(row.records_in(committed..cursor))
            );
        }
        Some((committed, cursor)) if committed > cursor => {
            text += &format!(
                ", {} committed but not processed",
                grouped(row.records_in(cursor..committed))
            );
        }
        _ => {}
    }
    if row.expired > 0 {
        text += &format!(", {} deleted unread", grouped(row.expired));
    }
    for symptom in [row.write_symptom, row.read_symptom, row.replica_symptom]
        .into_iter()
        .flatten()
    {
        text += &format!(". {}", symptom.sentence);
    }
    text
}

/// Makes records clickable if there is more to show: the attempts of named and failed records, or the content of records
/// from real clients.
fn add_record_hotspots(sheet: &mut Sheet) {
    // Named records are those that a lesson step points at, or that the user follows.
    let named = sheet.drawing.tiles.iter().filter(|tile| tile.is_named());
    let named = named.filter_map(|tile| Some((record_of(tile)?, tile.rect)));
    let has_real_clients = sheet.run.is_live();
    let stored = sheet
        .stored_records
        .iter()
        .filter(|(record, _)| has_real_clients || record.is_forwarded);
    let mut clickable: Vec<(RecordId, Rect)> = named.chain(stored.map(|(record, rect)| (record.id, *rect))).collect();

    // A record that is in several strips gets one hotspot, in the lowest, which is the last on its way to the DLQ. So
    // go from the bottom up, and skip a record that has its hotspot already.
    sort_by(&mut clickable, |(_, a), (_, b)| a.y.total_cmp(&b.y));
    for (id, rect) in clickable
        .into_iter()
        .rev()
        .filter(|(_, rect)| rect.h >= MIN_CLICKABLE_HEIGHT)
    {
        let (subject, sequence) = id;
        let name = RecordName {
            subject: sheet.shown.palette.text(subject).to_owned(),
            sequence,
        };
        let hotspot_id = format!("record-{}", name.to_link());
        if sheet.drawing.hotspots.iter().all(|other| other.id != hotspot_id) {
            let label = sheet
                .named
                .iter()
                .find(|(other, _)| *other == id)
                .and_then(|(_, label)| label.clone());
            sheet.hotspot(
                hotspot_id,
                rect,
                label.unwrap_or_else(|| name.label()),
                Click::on(Target::Record(id)),
            );
        }
    }
}
