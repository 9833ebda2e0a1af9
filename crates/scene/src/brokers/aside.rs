//! Figures and signs that a lesson hides until its text speaks of them.

use partitura_lesson::{Answers, Step};

partitura_run::table! {
    /// Something that an expert looks for and that confuses a newcomer: the CSS class that hides it
    /// (`static/css/brokers.css`), and the words, in small letters, by which a text speaks of it.
    pub enum Aside: [&'static str; 2] {
        /// The offsets of the first and the last record in a cell.
        Offsets = ["of-offsets", "offset"],
        /// The lag of each consumer, and when it is gone.
        Lag = ["of-lag", "lag|behind|too slow|keep up"],
        /// The name and the offset of the high watermark.
        Watermark = ["of-watermark", "high watermark"],
        /// The leader epoch in a cell.
        Epoch = ["of-epoch", "epoch"],
        /// Whether a follower is in sync, and Kafka's metrics about that.
        Sync = ["of-sync", "in sync|out of sync|isr|catches up|caught up|underreplicated"],
        /// How traffic is shared, and how busy a client is.
        Load = ["of-load", "load|busy|busiest| %|traffic|capacity|quota"],
        /// Committed offset and position of a group.
        Commits = ["of-commits", "commit"],
        /// Assignor, generation and state of a group.
        Group = ["of-group", "rebalance|generation|assignor|shares out"],
        /// Controller and coordinator.
        Offices = ["of-offices", "controller|coordinator"],
        /// The heartbeats of a broker, and the length of its silence.
        Heartbeats = ["of-heartbeats", "heartbeat|fence"],
        /// Records without an acknowledgement.
        Acks = ["of-acks", "acknowledg|acks|sent again|sends again"],
        /// How a key finds its partition.
        Hash = ["of-hash", "hash|murmur2|key"],
    }
}

impl Aside {
    /// Its CSS class.
    pub fn name(self) -> &'static str {
        self.row()[0]
    }
}

/// What a step speaks of in its text, its question and its labels, as class names with spaces between them.
pub fn spoken_of(step: &Step) -> String {
    let mut text = step.title.clone();
    let mut add = |more: &dyn std::fmt::Display| text.push_str(&format!(" {more}"));
    step.paragraphs.iter().chain(&step.say).for_each(|said| add(said));
    let labels = step.highlight.iter().filter_map(|pointer| pointer.label.as_ref());
    labels.for_each(|label| add(label));
    if let Some(ask) = &step.ask {
        add(&ask.question);
        if let Answers::Choices(choices) = &ask.answers {
            choices.iter().for_each(|choice| add(&choice.answer));
        }
    }
    text.make_ascii_lowercase();
    let is_spoken_of = |aside: &Aside| aside.row()[1].split('|').any(|word| text.contains(word));
    let names = Aside::ALL.into_iter().filter(is_spoken_of).map(Aside::name);
    names.collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_lesson::{BUILT_IN, Scenario};

    #[test]
    fn a_step_shows_what_its_text_speaks_of() {
        let lesson = Scenario::built_in("broker-dies").unwrap();
        assert_eq!(spoken_of(&lesson.steps[1]), "of-offices of-heartbeats");
    }

    #[test]
    fn no_sign_is_in_most_steps() {
        let lessons = BUILT_IN.iter().filter_map(|(id, _)| Scenario::built_in(id));
        let steps: Vec<String> = lessons
            .flat_map(|lesson| lesson.steps)
            .map(|step| spoken_of(&step))
            .collect();
        for aside in Aside::ALL {
            let speaks = |names: &&String| names.split(' ').any(|name| name == aside.name());
            let count = steps.iter().filter(speaks).count();
            assert!(count * 2 < steps.len(), "{aside:?} in {count} of {} steps", steps.len());
        }
    }
}
