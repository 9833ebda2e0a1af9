//! The keys and records that the picture highlights. Highlighted records get a name, and the others are dimmed.

use super::ModelInputs;
use super::titles::{lesson_step, record_titles};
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

/// Returns the key that the user has chosen, or else the keys that the lesson step is about.
fn highlighted_keys(moment: &ModelInputs, titles: &[(RecordId, RecordTitle)]) -> Vec<KeyId> {
    let dictionary = moment.world.dictionary();
    let chosen = moment.request.choices.key.as_deref();
    if moment.draws_keys()
        && let Some(key) = chosen.and_then(|key| dictionary.find_key(key))
    {
        return vec![key];
    }
    if !moment.is_lesson() {
        return Vec::new();
    }

    let pointers = lesson_step(moment).into_iter().flat_map(|step| &step.highlight);
    let pointed_at = pointers.filter_map(|pointer| dictionary.find_key(pointer.target.key()?));
    let keys: Vec<KeyId> = pointed_at
        .chain(titles.iter().map(|((subject, _), _)| *subject))
        .collect();
    if keys.is_empty() && chosen.is_none() {
        // A step without highlights keeps those of the whole lesson.
        return moment.request.shown.palette.highlighted_keys().to_vec();
    }
    keys
}

impl FlowHighlights {
    pub(super) fn new(moment: &ModelInputs, measured_rate: f64, speed: f64) -> Self {
        let mut titles = record_titles(moment);
        let has_title = |record: &&NamedRecord| titles.iter().any(|(id, _)| *id == record.id);
        let named: Vec<NamedRecord> = moment.traffic.named.all().iter().filter(has_title).cloned().collect();

        // In a step about ordering, each title also shows the order in which the records were sent.
        let shows_order = moment.draws(Detail::Order);
        if shows_order && titles.len() > 1 {
            for (id, title) in &mut titles {
                title.rank = named.iter().position(|record| record.id == *id).map(|index| index + 1);
            }
        }

        // The configured rate is steady, unlike the measured one. It is too low only if other parts of the run write to
        // the topic.
        let steady_rate = f64::from(moment.world.rate()).max(0.5 * measured_rate);
        Self {
            palette: moment.request.shown.palette.clone(),
            keys: highlighted_keys(moment, &titles),
            shows_order,
            has_letters: moment.draws_keys() || shows_order || moment.draws(Detail::Effects),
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
