//! [Symptoms](partitura_run::symptom) as the views mark them: a few words on the thing that they are about.

use partitura_draw::Ink;
use partitura_draw::symbols::Badge;
use partitura_engine::base::ShortMap;
use partitura_format::grouped;
use partitura_lesson::{IntendedSymptom, IntendedSymptoms};
use partitura_run::symptom::{Severity, Symptom, SymptomKind, Symptoms};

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

/// A badge on a thing that has a symptom.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SymptomMark {
    /// The mark's colour and its symbol.
    pub severity: Severity,
    /// A few words: `no leader`.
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
    /// The mark of a partition. Records that are stuck on their way to it are in no log, so the mark counts them.
    pub fn from_partition(symptoms: &Symptoms, index: u16) -> Option<Self> {
        let mark = Self::from(symptoms.of_partition(index)?);
        Some(mark.with_waiting(symptoms.waiting_for(index)))
    }

    /// The mark of a view as a whole: its worst symptom, which may be about a thing that the view does not draw.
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

    /// The mark of one topic among several. They share the brokers, so a symptom of its own partitions says more.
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

    /// The mark's symbol in a drawing. That of a fault is filled.
    pub(crate) fn badge(&self) -> Badge {
        Badge {
            is_filled: self.severity == Severity::Fault,
            ..Badge::new(
                format!("{} {}", self.severity.symbol(), self.label),
                severity_ink(self.severity),
            )
        }
    }

    /// The mark's badge, or only its symbol if the text needs more than `width`.
    pub(crate) fn badge_within(&self, width: f64) -> Badge {
        match self.badge() {
            whole if whole.width() <= width => whole,
            whole => Badge {
                text: self.severity.symbol().to_string(),
                ..whole
            },
        }
    }

    /// The mark's id among the things of a drawing: `trouble-bad` or `trouble-warn`.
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

/// The marks of a view that has a title, and a row for each partition.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct TopicMarks {
    /// Beside the title: the worst symptom, unless the rows show all of it.
    pub title: Option<SymptomMark>,
    /// By the index of the partition; only for the rows that are drawn.
    pub partitions: ShortMap<u16, SymptomMark>,
}

impl TopicMarks {
    /// The marks for these rows.
    pub fn new(symptoms: &Symptoms, rows: impl Iterator<Item = u16>) -> Self {
        let marks = rows.filter_map(|index| Some((index, SymptomMark::from_partition(symptoms, index)?)));
        let partitions: ShortMap<u16, SymptomMark> = marks.collect();
        let is_in_rows = |worst: &Symptom| {
            !worst.is_of_group
                && !worst.partitions.is_empty()
                && worst.partitions.iter().all(|index| partitions.contains_key(index))
        };
        Self {
            title: SymptomMark::from_worst(symptoms).filter(|_| !symptoms.worst().is_some_and(is_in_rows)),
            partitions,
        }
    }
}

#[cfg(test)]
mod tests;
