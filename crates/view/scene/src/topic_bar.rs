//! The bar of topics. If there are many topics, only those with the worst symptoms get a button, and the rest are
//! summarised.

use crate::shown::ShownRun;
use crate::symptom_marks::SymptomMark;
use partitura_engine::base::Scope;
use partitura_format::{counted, shortened, shortened_among};
use partitura_run::Run;
use tiny_sort::stable::sort_by_key;

/// The maximum number of buttons. If there are more topics, the last slot opens the list of the others.
const MAX_BUTTONS: usize = 5;
/// About this many characters fit on a button.
const LABEL: usize = 18;

/// A topic in the bar of topics, with its worst symptom.
#[derive(Debug, Clone, PartialEq)]
pub struct TopicEntry {
    /// The topic's full name.
    pub name: String,
    /// The name on the topic's button. It is shortened if the button would otherwise hide the part that tells it from
    /// other topics.
    pub label: String,
    /// Whether a framework, such as Connect, keeps its own data in the topic.
    is_internal: bool,
    /// Whether this is the topic that the page shows.
    pub is_shown: bool,
    /// The topic's worst symptom.
    pub mark: Option<SymptomMark>,
    /// The partition count as text, such as `3 partitions`.
    pub size: String,
}

/// All topics of a run.
#[derive(Debug, Clone, PartialEq)]
pub struct TopicBar {
    /// The topics that have a button. The shown topic always has one.
    pub buttons: Vec<TopicEntry>,
    /// The topics without a button, the worst symptom first.
    pub others: Vec<TopicEntry>,
}

impl TopicBar {
    /// Orders the topics as in the setup, or by their worst symptom if there are too many for the buttons. The internal
    /// topics of frameworks come last.
    pub fn new(run: &Run, shown_run: &ShownRun) -> Self {
        let shown = run.focus();
        let names = run.world().setup().names(Scope::Topic);
        let entries = shown
            .topics()
            .filter(|topic| topic.topic == shown.topic || !topic.is_deleted())
            .map(|topic| {
                let is_shown = topic.topic == shown.topic;
                // `shown` also has the selected group, whose symptoms count for the shown topic.
                let symptoms = shown_run.marked_symptoms_of(run, if is_shown { shown } else { topic });
                let name = &topic.topic().name;
                let short = shortened_among(name, &names, LABEL);
                // `short` keeps the part of a long name that tells it from the others. If that is its start, the full name
                // will do, because the button cuts it off by itself.
                let is_cut_at_end = short == shortened(name, LABEL);
                TopicEntry {
                    name: name.clone(),
                    label: if is_cut_at_end { name.clone() } else { short },
                    is_internal: topic.framework().is_some(),
                    is_shown,
                    mark: SymptomMark::from_topic(&symptoms),
                    size: counted(topic.partition_count().into(), "partition"),
                }
            });
        Self::from_entries(entries.collect())
    }

    /// Sorts the topics, and moves those that get no button to `others`. The shown topic always gets a button.
    fn from_entries(mut buttons: Vec<TopicEntry>) -> Self {
        let mut others = Vec::new();
        let is_crowded = buttons.len() > MAX_BUTTONS;
        sort_by_key(&mut buttons, |entry| {
            let severity = if is_crowded {
                entry.mark.as_ref().map(|mark| mark.severity)
            } else {
                None
            };
            // Internal topics go last. Before that, topics with a symptom come first, faults before warnings.
            (entry.is_internal, severity.is_none(), severity)
        });
        if is_crowded {
            // The last button opens the list of the other topics, so this is the index of the last topic with a button.
            let last = MAX_BUTTONS - 2;
            if let Some(shown) = buttons.iter().position(|entry| entry.is_shown)
                && shown > last
            {
                // Move the shown topic to the last button.
                buttons[last..=shown].rotate_right(1);
            }
            others = buttons.split_off(last + 1);
        }
        Self { buttons, others }
    }

    /// Summarises the topics without a button: `8 more topics, 2 with a problem`. `None` if there are none.
    pub fn summary(&self) -> Option<String> {
        if self.others.is_empty() {
            return None;
        }
        let more = counted(self.others.len() as u64, "more topic");
        match self.others.iter().filter(|entry| entry.mark.is_some()).count() {
            0 => Some(more),
            affected => Some(format!("{more}, {affected} with a problem")),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_run::derived::symptom::Severity;

    fn bar(count: usize, shown: usize, affected: &[(usize, Severity)]) -> TopicBar {
        let entry = |number: usize| TopicEntry {
            name: number.to_string(),
            label: String::new(),
            is_internal: false,
            is_shown: number == shown,
            mark: affected
                .iter()
                .find(|(of, _)| *of == number)
                .map(|(_, severity)| SymptomMark {
                    severity: *severity,
                    label: String::new(),
                    sentence: String::new(),
                }),
            size: String::new(),
        };
        TopicBar::from_entries((0..count).map(entry).collect())
    }

    fn names(bar: &TopicBar) -> Vec<&str> {
        bar.buttons.iter().map(|entry| entry.name.as_str()).collect()
    }

    #[test]
    fn few_topics_keep_their_order() {
        let bar = bar(5, 0, &[(4, Severity::Fault)]);
        assert_eq!((names(&bar), bar.summary()), (vec!["0", "1", "2", "3", "4"], None));
    }

    #[test]
    fn of_many_topics_the_worst_come_first_and_the_shown_one_keeps_a_button() {
        let fault = Severity::Fault;
        let warning = Severity::Warning;
        let bar = bar(12, 7, &[(2, warning), (3, warning), (9, fault), (11, fault)]);
        assert_eq!(names(&bar), ["9", "11", "2", "7"]);
        assert_eq!(bar.summary().unwrap(), "8 more topics, 1 with a problem");
    }
}
