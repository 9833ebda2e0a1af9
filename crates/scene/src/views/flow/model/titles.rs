//! Chooses the records whose tiles get a title: those that the lesson step or the user points at, and the latest ones
//! with a text value.

use super::ModelInputs;
use partitura_draw::RecordTitle;
use partitura_engine::base::Micros;
use partitura_lesson::Step;
use partitura_run::RecordName;
use partitura_run::projections::traffic::{NamedRecord, RecordId};

/// The maximum number of recent records that are named automatically.
const MAX_RECENT: usize = 5;
/// Outside a lesson, a processed record keeps its title until it is this old.
const RECENT_US: Micros = 20_000_000;

type Titles = Vec<(RecordId, RecordTitle)>;

/// Returns the current step, unless the user has left the lesson.
pub(super) fn lesson_step<'m>(moment: &'m ModelInputs) -> Option<&'m Step> {
    if moment.is_lesson() {
        moment.request.playback.step()
    } else {
        None
    }
}

pub(super) fn record_titles(moment: &ModelInputs) -> Titles {
    let playback = &moment.request.playback;
    if playback.has_sent_own_key() {
        let sent = playback.own_record();
        return Vec::from_iter(sent.and_then(|record| Some((record.id, value_title(moment, record.id)?))));
    }

    let step = lesson_step(moment);
    let pointers = step.iter().flat_map(|step| &step.highlight);
    let step_records: Vec<(RecordName, Option<String>)> = pointers
        .filter_map(|pointer| Some((RecordName::from_target(&pointer.target)?, pointer.label.clone())))
        .collect();
    let control_used_us = playback.control_use().map(|used| used.at_us);
    let mut titles = pointed_titles(moment, &step_records, control_used_us);

    // Other records would distract from those that the step names, until the user takes over.
    if step_records.is_empty() || control_used_us.is_some() {
        let since_us = control_used_us
            .or(step.map(|step| step.at_us))
            .unwrap_or(moment.now.saturating_sub(RECENT_US));
        let recent = recent_titles(moment, since_us, &titles);
        titles.extend(recent);
    }
    titles
}

/// Returns titles for the records that the lesson points at, and for the one that the user has selected.
fn pointed_titles(
    moment: &ModelInputs,
    step_records: &[(RecordName, Option<String>)],
    control_used_us: Option<Micros>,
) -> Titles {
    let request = moment.request;
    let id_of = |name: &RecordName| Some((moment.world.dictionary().find_key(&name.subject)?, name.sequence));

    // A record sent before the user operated a lesson control is still the same record, so it keeps the step's label.
    let predates_control = |name: &RecordName| {
        let record = id_of(name).and_then(|id| tracked(moment, id));
        record
            .zip(control_used_us)
            .is_some_and(|(record, used_us)| record.sent_us < used_us)
    };
    let still_valid = step_records.iter().filter(|(name, _)| predates_control(name));
    let labelled = request.shown.pointed.records.iter().chain(still_valid);
    let mut records: Vec<_> = labelled.map(|(name, label)| (name, label.clone())).collect();
    if !request.playback.is_asking()
        && let Some(selected) = &request.choices.record
    {
        records.push((selected, None));
    }

    // A record can be listed twice. A label from the lesson then wins over its value or its name.
    let mut titles = Titles::new();
    for (name, label) in records {
        let Some(id) = id_of(name) else { continue };
        let title = match label {
            Some(label) => RecordTitle {
                is_label: true,
                ..plain_title(label)
            },
            None => value_title(moment, id).unwrap_or_else(|| plain_title(name.label())),
        };
        match titles.iter_mut().find(|(other, _)| *other == id) {
            Some((_, earlier)) if title.is_label => *earlier = title,
            Some(_) => {}
            None => titles.push((id, title)),
        }
    }
    titles
}

/// Returns titles for the latest records with a text value that are unprocessed, or were sent after `since_us`.
fn recent_titles(moment: &ModelInputs, since_us: Micros, existing: &Titles) -> Titles {
    let newest_first = moment.traffic.named.all().iter().rev();
    newest_first
        .filter(|record| record.handled.is_none() || record.sent_us >= since_us)
        .filter(|record| !is_skipped(moment, record))
        .filter(|record| existing.iter().all(|(id, _)| *id != record.id))
        .filter_map(|record| Some((record.id, value_title(moment, record.id)?)))
        .take(MAX_RECENT)
        .collect()
}

/// Whether the group has passed a record without processing it. Such a record is only counted, and has no tile.
fn is_skipped(moment: &ModelInputs, record: &NamedRecord) -> bool {
    let partition = moment.view.partitions.get(usize::from(record.partition));
    let (Some(offset), Some(position)) = (record.offset, partition.and_then(|partition| partition.position)) else {
        return false;
    };
    record.handled.is_none() && offset < position && moment.traffic.work.skipped(record.partition) > 0
}

fn tracked<'m>(moment: &'m ModelInputs, id: RecordId) -> Option<&'m NamedRecord> {
    moment.traffic.named.all().iter().find(|record| record.id == id)
}

/// Returns a record's value as its title, if the value is a text.
fn value_title(moment: &ModelInputs, id: RecordId) -> Option<RecordTitle> {
    let value = tracked(moment, id)?.text.as_deref()?;
    Some(plain_title(value.to_owned()))
}

fn plain_title(text: String) -> RecordTitle {
    RecordTitle {
        text,
        is_label: false,
        rank: None,
    }
}
