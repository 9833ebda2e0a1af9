//! Chooses the keys that stand out, and the records that get a name: those that the lesson step or the user points at,
//! and the latest ones with a text value.

use super::Flow;
use crate::drawing::Sheet;
use crate::style::OwnRecord;
use partitura_engine::base::{KeyId, Micros};
use partitura_run::RecordName;
use partitura_run::derived::projections::traffic::{NamedRecord, RecordId};

/// The maximum number of recent records that are named automatically.
const MAX_RECENT: usize = 5;
/// The height that a picture needs for each of them, in pixels.
const HEIGHT_PER_RECENT: f64 = 100.0;
/// Outside a lesson, a processed record keeps its name until it is this old.
const RECENT_US: Micros = 20_000_000;

type Names = Vec<(RecordId, Option<String>)>;

/// Sets the named records and the highlighted keys of the sheet.
pub(super) fn choose(sheet: &mut Sheet, flow: &Flow) {
    sheet.named = record_names(sheet, flow);
    sheet.highlighted_keys = highlighted_keys(sheet, flow);
}

/// Returns the progress of the named records, in the order in which they were sent.
pub(super) fn named<'r>(sheet: &Sheet, flow: &Flow<'r>) -> Vec<&'r NamedRecord> {
    let all = flow.traffic.named.all().iter();
    all.filter(|record| sheet.is_named(record.id)).collect()
}

/// Returns the key that the user has chosen, or else the keys that the lesson step is about.
fn highlighted_keys(sheet: &Sheet, flow: &Flow) -> Vec<KeyId> {
    let dictionary = sheet.focus.dictionary();
    let chosen = sheet.request.choices.key.as_deref();
    if flow.has_keys
        && let Some(key) = chosen.and_then(|key| dictionary.find_key(key))
    {
        return vec![key];
    }
    // While the run plays freely, outside a scripted clip, only the user highlights a key.
    if sheet.style.clip_start_us.is_none() {
        return Vec::new();
    }

    // The keys that the step points at, and those of the records that are named in the picture.
    let pointers = sheet.style.highlights.iter();
    let pointed_at = pointers.filter_map(|pointer| dictionary.find_key(pointer.target.key()?));
    let keys: Vec<KeyId> = pointed_at
        .chain(sheet.named.iter().map(|((subject, _), _)| *subject))
        .collect();
    if keys.is_empty() && chosen.is_none() {
        // A step without highlights keeps those of the whole lesson.
        return sheet.shown.palette.highlighted_keys().to_vec();
    }
    keys
}

/// Returns the records that stand out with a frame, each with its label if it has one: those that the lesson step or
/// the user points at, the latest ones with a text value, and the followed ones.
fn record_names(sheet: &Sheet, flow: &Flow) -> Names {
    // Once the user has sent a record of their own, no other has a name.
    match sheet.style.own_record {
        OwnRecord::NotSent => {}
        OwnRecord::InFlight => return Names::new(),
        OwnRecord::Stored(record) => {
            return Vec::from_iter(value(flow, record.id).map(|value| (record.id, Some(value))));
        }
    }

    let pointers = sheet.style.highlights.iter();
    let of_step: Vec<(RecordName, Option<String>)> = pointers
        .filter_map(|pointer| Some((RecordName::from_target(&pointer.target)?, pointer.label.clone())))
        .collect();
    // When the user last operated the step's control, and so took over from the script. `None` if they have not.
    let control_used_us = sheet.style.control_used_us;
    let mut names = pointed_names(sheet, flow, &of_step, control_used_us);

    // Other records would distract from those that the step names, until the user takes over. In a close-up, each tile
    // has its name on it.
    if (of_step.is_empty() && !flow.is_close_up) || control_used_us.is_some() {
        let since_us = control_used_us.or(sheet.style.clip_start_us);
        let since_us = since_us.unwrap_or(sheet.now.saturating_sub(RECENT_US));
        let recent = flow.traffic.named.all().iter().rev();
        // Name the records that are not handled yet or were sent lately, if they have a text value and no name.
        let recent = recent
            .filter(|record| record.handled.is_none() || record.sent_us >= since_us)
            .filter(|record| !is_skipped(flow, record) && names.iter().all(|(id, _)| *id != record.id))
            .filter_map(|record| Some((record.id, Some(value(flow, record.id)?))));
        // The stage steps through the way of the last record, and a phone has no room beside it.
        let is_crowded = sheet.style.stage_tab.is_some() && sheet.is_narrow();
        let max_recent =
            ((sheet.size.1 / HEIGHT_PER_RECENT) as usize).clamp(1, if is_crowded { 1 } else { MAX_RECENT });
        let recent: Names = recent.take(max_recent).collect();
        names.extend(recent);
    }

    // Add the followed records that have no name yet, while they are on their way or the step names records. Their
    // label comes from their leg (the animated part of their way), because they set off before the run knows their
    // value, and because the step's labels do not apply after a wrong answer.
    for leg in sheet.legs() {
        let is_pointed_at = !of_step.is_empty() && control_used_us.is_none();
        if (leg.time.end > sheet.now || is_pointed_at) && names.iter().all(|(id, _)| *id != leg.record) {
            let has_label = is_pointed_at || !flow.is_close_up;
            let text = if has_label { leg.text.as_deref() } else { None };
            names.push((leg.record, text.map(str::to_owned)));
        }
    }
    names
}

/// Returns the names of the records that the lesson points at, and of the one that the user has selected. `of_step` has
/// all records that the step highlights at any time, and `control_used_us` is when the user last operated its control.
fn pointed_names(
    sheet: &Sheet,
    flow: &Flow,
    of_step: &[(RecordName, Option<String>)],
    control_used_us: Option<Micros>,
) -> Names {
    let id_of = |name: &RecordName| Some((sheet.focus.dictionary().find_key(&name.subject)?, name.sequence));

    // A record sent before the user operated a lesson control is still the same record, so it keeps the step's label.
    let predates_control = |(name, _): &&(RecordName, Option<String>)| {
        let record = id_of(name).and_then(|id| tracked(flow, id));
        record
            .zip(control_used_us)
            .is_some_and(|(record, used_us)| record.sent_us < used_us)
    };
    let labelled = sheet
        .shown
        .pointed
        .records
        .iter()
        .chain(of_step.iter().filter(predates_control));
    // The selection is not shown while results are hidden, as during an open question.
    let selected = if sheet.style.hides_results {
        None
    } else {
        sheet.request.choices.record.as_ref()
    };
    let all = labelled
        .map(|(name, label)| (name, label.clone()))
        .chain(selected.map(|name| (name, None)));

    // A record can be listed twice. A label from the lesson then wins over its value or its name.
    let mut names = Names::new();
    for (name, label) in all {
        let Some(id) = id_of(name) else { continue };
        match names.iter_mut().find(|(other, _)| *other == id) {
            Some((_, earlier)) => *earlier = label.or(earlier.take()),
            None => names.push((id, label.or_else(|| value(flow, id)).or(Some(name.label())))),
        }
    }
    names
}

/// Whether the group has passed a record without processing it. Such a record is only counted.
fn is_skipped(flow: &Flow, record: &NamedRecord) -> bool {
    let partition = flow.view.partitions.get(usize::from(record.partition));
    let is_passed =
        record.offset.is_some() && record.offset < partition.and_then(|partition| partition.progress.position);
    is_passed && record.handled.is_none() && flow.never_read(record.partition) > 0
}

fn tracked<'r>(flow: &Flow<'r>, id: RecordId) -> Option<&'r NamedRecord> {
    flow.traffic.named.all().iter().find(|record| record.id == id)
}

/// Returns a record's value, if it is a text.
fn value(flow: &Flow, id: RecordId) -> Option<String> {
    tracked(flow, id)?.text.as_deref().map(str::to_owned)
}
