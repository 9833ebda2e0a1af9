//! Draws [symptoms](partitura_run::derived::symptom) as badges: a short label on the element that they concern.

use partitura_draw::Ink;
use partitura_draw::symbols::Badge;
use partitura_engine::base::ShortMap;
use partitura_format::grouped;
use partitura_lesson::{IntendedSymptom, IntendedSymptoms};
use partitura_run::derived::symptom::{Severity, Symptom, SymptomKind, Symptoms};

/// Red for a fault, and amber for a warning.
pub(crate) fn severity_ink(severity: Severity) -> Ink {
    match severity {
        Severity::Fault => Ink::Bad,
        Severity::Warning => Ink::Warn,
    }
}

/// Red, or a quiet colour if the symptom is intended.
pub(crate) fn intended_symptom_ink(symptom: IntendedSymptom, intended: IntendedSymptoms) -> Ink {
    if intended.has(symptom) { Ink::Soft } else { Ink::Bad }
}

/// A badge on an element that has a symptom.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SymptomMark {
    /// The severity, which determines the badge's colour and symbol.
    pub severity: Severity,
    /// A short label, such as `no leader`.
    pub label: String,
    /// The whole sentence, for a tooltip and for screen readers.
    pub sentence: String,
}

impl From<&Symptom> for SymptomMark {
    fn from(symptom: &Symptom) -> Self {
        Self {
            severity: symptom.severity,
            label: symptom.kind.label().to_owned(),
            sentence: symptom.sentence.clone(),
        }
    }
}

impl SymptomMark {
    /// Returns the badge of a partition; `None` if it has no symptom. Records that are stuck in producers are in no
    /// log, so the label counts them.
    pub fn from_partition(symptoms: &Symptoms, index: u16) -> Option<Self> {
        let mark = Self::from(symptoms.of_partition(index)?);
        Some(mark.with_waiting(symptoms.waiting_for(index)))
    }

    /// Returns the badge of a whole view: the worst symptom, which may concern an element that the view does not draw.
    /// `None` if there are no symptoms.
    pub fn from_worst(symptoms: &Symptoms) -> Option<Self> {
        let worst = symptoms.worst()?;
        let stuck = symptoms
            .iter()
            .filter(|symptom| symptom.kind == SymptomKind::RecordsWait);
        let mark = Self {
            sentence: symptoms.summed_up(worst),
            ..Self::from(worst)
        };
        Some(mark.with_waiting(stuck.map(|symptom| symptom.size).sum()))
    }

    /// Returns the badge of one topic among several. Topics share the brokers, so a symptom of the topic's own
    /// partitions is preferred.
    pub fn from_topic(symptoms: &Symptoms) -> Option<Self> {
        let own = symptoms.iter().find(|symptom| !symptom.partitions.is_empty());
        own.map(Self::from).or_else(|| Self::from_worst(symptoms))
    }

    /// The worst symptom of what surrounds the brokers and the group: the network, other processes, another region,
    /// the remote store, and permissions.
    pub fn from_surroundings(symptoms: &Symptoms) -> Option<Self> {
        use SymptomKind::{NetworkCut, NetworkSlow, ProcessDown, Refused, RegionDown, StoreFails};
        let mut all = symptoms.iter();
        all.find(|symptom| {
            matches!(
                symptom.kind,
                NetworkCut | NetworkSlow | ProcessDown | RegionDown | StoreFails | Refused
            )
        })
        .map(Self::from)
    }

    fn with_waiting(mut self, records: u64) -> Self {
        match records {
            0 => {}
            1 => "1 waits in a producer".clone_into(&mut self.label),
            _ => self.label = format!("{} wait in producers", grouped(records)),
        }
        self
    }

    /// Returns the badge to draw, which is filled for a fault.
    pub(crate) fn badge(&self) -> Badge {
        Badge {
            is_filled: self.severity == Severity::Fault,
            ..Badge::new(
                format!("{} {}", self.severity.symbol(), self.label),
                severity_ink(self.severity),
            )
        }
    }

    /// The mark's badge with a font size of at least `min_font`, or only its symbol if the text needs more than `width`.
    pub(crate) fn badge_within(&self, width: f64, min_font: f64) -> Badge {
        let badge = self.badge();
        let font = badge.font.max(min_font);
        match badge.sized(font) {
            whole if whole.width() <= width => whole,
            whole => Badge {
                text: self.severity.symbol().to_string(),
                ..whole
            },
        }
    }

    /// The badge's id among the clickable elements of a drawing: `trouble-bad` or `trouble-warn`.
    pub(crate) fn id(&self) -> String {
        format!("trouble-{}", self.severity.class())
    }

    /// Returns this mark with its whole sentence as the label, for a picture that has the space.
    pub fn spelled_out(self) -> Self {
        Self {
            label: self.sentence.clone(),
            ..self
        }
    }
}

/// The symptom badges of a view that has a title and a row for each partition.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct TopicMarks {
    /// The badge beside the title: the worst symptom, unless the rows already show all of it.
    pub title: Option<SymptomMark>,
    /// The badges of the drawn rows, by partition index.
    pub partitions: ShortMap<u16, SymptomMark>,
}

impl TopicMarks {
    /// Builds the badges for a view that draws the partitions in `rows`.
    pub fn new(symptoms: &Symptoms, rows: impl Iterator<Item = u16>) -> Self {
        let marks = rows.filter_map(|index| Some((index, SymptomMark::from_partition(symptoms, index)?)));
        let partitions: ShortMap<u16, SymptomMark> = marks.collect();
        // The title gets a badge for the worst symptom, unless the badges of the rows already show all of it.
        let is_in_rows = |worst: &Symptom| {
            !worst.is_of_group
                && !worst.partitions.is_empty()
                && worst.partitions.iter().all(|index| partitions.contains_key(index))
        };
        let title = if symptoms.worst().is_some_and(is_in_rows) {
            None
        } else {
            SymptomMark::from_worst(symptoms)
        };
        Self { title, partitions }
    }
}

#[cfg(test)]
mod tests;
