//! The keys and records that the picture highlights. Highlighted records get a name, and the others are dimmed.

use super::ModelInputs;

use crate::palette::Palette;
use crate::views::flow::record::{FlowRecord, FlowRecordId, Station};
use partitura_draw::{KeyMark, RecordLook, RecordTitle};
use partitura_engine::base::{KeyId, Micros};
use partitura_lesson::Detail;
use partitura_run::RecordName;
use partitura_run::projections::traffic::{NamedRecord, RecordId};
use std::rc::Rc;

/// The highest rate, in records per wall-clock second, at which the eye can follow each record.
const FOLLOWED_PER_S: f64 = 16.0;
/// The maximum number of recent records that are named automatically.
const MAX_NAMED: usize = 5;

#[derive(Debug, Clone, PartialEq)]
pub(in crate::views::flow) struct FlowHighlights {
    pub(in crate::views::flow) palette: Rc<Palette>,
    /// The highlighted keys. If there are none, no key is dimmed.
    pub(in crate::views::flow) keys: Vec<KeyId>,
    /// Whether records that are read out of order are marked.
    pub(super) shows_order: bool,
    /// Whether tiles have the letters of their keys. They would distract in a step that is not about keys.
    has_letters: bool,
    /// The records that are shown with a name, in the order in which they were sent.
    pub(in crate::views::flow) named: Vec<NamedRecord>,
    titles: Vec<(RecordId, RecordTitle)>,
    pub(in crate::views::flow) now: Micros,
    /// The playback speed: simulated time per unit of wall-clock time.
    pub(in crate::views::flow) speed: f64,
    /// Whether the rate is low enough to animate each record as a tile. Otherwise a sample is shown as dots.
    pub(in crate::views::flow) is_slow: bool,
}

/// Whether the group has passed a record without processing it. Such a record is only counted, and has no tile.
fn is_skipped(moment: &ModelInputs, record: &NamedRecord) -> bool {
    let partition = moment.view.partitions.get(usize::from(record.partition));
    let (Some(offset), Some(position)) = (record.offset, partition.and_then(|partition| partition.position)) else {
        return false;
    };
    record.handled.is_none() && offset < position && moment.traffic.work.skipped(record.partition) > 0
}

impl FlowHighlights {
    pub(super) fn new(moment: &ModelInputs, rate: f64, speed: f64) -> Self {
        let request = moment.request;
        let texts = moment.world.dictionary();
        let pointed = &request.shown.pointed;
        let palette = &request.shown.palette;
        let id = |name: &RecordName| Some((texts.find_key(&name.subject)?, name.sequence));
        let title = |caption: String, is_label| RecordTitle {
            text: caption,
            is_label,
            rank: None,
        };
        let all = moment.traffic.named.all();
        let text = |id| {
            all.iter()
                .find(|record| record.id == id)?
                .text
                .as_deref()
                .map(str::to_owned)
        };
        let mut titles: Vec<(RecordId, RecordTitle)> = Vec::new();
        let chosen = request
            .choices
            .record
            .as_ref()
            .filter(|_| !request.playback.is_asking());
        let step = request.playback.step().filter(|_| moment.is_lesson());
        let pointers = step.iter().flat_map(|step| &step.highlight);
        let of_step: Vec<_> = pointers
            .filter_map(|pointer| Some((RecordName::from_target(&pointer.target)?, pointer.label.clone())))
            .collect();
        // A record sent before the user operated a lesson control is still the same record, so it keeps the step's
        // label.
        let used_us = request.playback.control_use().map(|used| used.at_us);
        let is_older = |name: &RecordName| {
            all.iter()
                .any(|record| Some(record.id) == id(name) && Some(record.sent_us) < used_us)
        };
        let labels = pointed
            .records
            .iter()
            .chain(of_step.iter().filter(|(name, _)| is_older(name)));
        let labels = labels.map(|(name, label)| (name, label.clone()));
        for (name, label) in labels.chain(chosen.map(|name| (name, None))) {
            let Some(id) = id(name) else { continue };
            let candidate = match label {
                Some(label) => title(label, true),
                None => title(text(id).unwrap_or_else(|| name.label()), false),
            };
            match titles.iter_mut().find(|(other, _)| *other == id) {
                Some((_, title)) if candidate.is_label => *title = candidate,
                Some(_) => {}
                None => titles.push((id, candidate)),
            }
        }
        if request.playback.has_sent_own_key() {
            let user_record = request.playback.own_record();
            titles = Vec::from_iter(user_record.and_then(|record| Some((record.id, title(text(record.id)?, false)))));
        } else if of_step.is_empty() || used_us.is_some() {
            let since_us = used_us
                .or(step.map(|step| step.at_us))
                .unwrap_or(moment.now.saturating_sub(20_000_000));
            let is_new = |record: &&NamedRecord| record.handled.is_none() || record.sent_us >= since_us;
            let with_text = all
                .iter()
                .rev()
                .filter(is_new)
                .filter(|record| !is_skipped(moment, record))
                .filter(|record| titles.iter().all(|(id, _)| *id != record.id));
            let with_text = with_text.filter_map(|record| Some((record.id, title(text(record.id)?, false))));
            let with_text: Vec<_> = with_text.take(MAX_NAMED).collect();
            titles.extend(with_text);
        }
        let has_title = |record: &&NamedRecord| titles.iter().any(|(id, _)| *id == record.id);
        let named: Vec<NamedRecord> = all.iter().filter(has_title).cloned().collect();
        if moment.draws(Detail::Order) && titles.len() > 1 {
            for (id, title) in &mut titles {
                title.rank = named.iter().position(|record| record.id == *id).map(|index| index + 1);
            }
        }

        let has_keys = moment.draws_keys();
        let typed = request
            .choices
            .key
            .as_deref()
            .filter(|_| has_keys)
            .and_then(|key| texts.find_key(key));
        let pointers = step.iter().flat_map(|step| &step.highlight);
        let of_step = pointers.filter_map(|pointer| texts.find_key(pointer.target.key()?));
        let mut keys: Vec<KeyId> = match typed {
            Some(key) => vec![key],
            None if moment.is_lesson() => of_step.chain(titles.iter().map(|(id, _)| id.0)).collect(),
            None => Vec::new(),
        };
        if keys.is_empty() && moment.is_lesson() && request.choices.key.as_deref().is_none() {
            keys = palette.highlighted_keys().to_vec();
        }
        // The configured rate is steady, unlike the measured one. It is too low only if other parts of the run write to
        // the topic.
        let steady_rate = f64::from(moment.world.rate()).max(0.5 * rate);
        Self {
            palette: palette.clone(),
            keys,
            shows_order: moment.draws(Detail::Order),
            has_letters: has_keys || moment.draws(Detail::Order) || moment.draws(Detail::Effects),
            named,
            titles,
            now: moment.now,
            speed,
            is_slow: steady_rate * speed <= FOLLOWED_PER_S,
        }
    }

    pub(in crate::views::flow) fn is_quiet(&self, subject: KeyId) -> bool {
        !self.keys.is_empty() && !self.keys.contains(&subject)
    }

    pub(in crate::views::flow) fn name(&self, (subject, sequence): RecordId) -> RecordName {
        let subject = self.palette.text(subject).to_owned();
        RecordName { subject, sequence }
    }

    /// Returns the time since `at_us`, in wall-clock milliseconds at the current playback speed.
    pub(in crate::views::flow) fn age_ms(&self, at_us: Micros) -> f64 {
        self.now.saturating_sub(at_us) as f64 / self.speed / 1_000.0
    }

    /// Returns the colour of a record's tile, and its letters if they are shown.
    pub(super) fn mark(&self, id: RecordId) -> KeyMark {
        let mut mark = self.palette.record_mark(id);
        if !self.has_letters {
            mark.letters.clear();
        }
        mark
    }

    /// Builds a record with the plain look at `station`, which left its source at `sent_us`.
    pub(super) fn record(&self, id: RecordId, partition: u16, station: Station, sent_us: Micros) -> FlowRecord {
        let title = self.titles.iter().find(|(other, _)| *other == id);
        FlowRecord {
            id: FlowRecordId::Record(id),
            mark: self.mark(id),
            offset: None,
            is_quiet: title.is_none() && self.is_quiet(id.0),
            look: RecordLook::Plain,
            travels: self.is_slow || title.is_some(),
            title: title.map(|(_, title)| title.clone()),
            timer: None,
            key: self
                .named
                .iter()
                .find(|record| record.id == id)
                .map(|record| record.key),
            partition,
            station,
            came_from: (Station::Source, self.age_ms(sent_us)),
        }
    }
}
