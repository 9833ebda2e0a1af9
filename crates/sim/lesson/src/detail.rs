//! The details of the picture that a step draws: `draw = ["lag", "hash"]`.

use crate::file::error::FieldResult;
use crate::file::reader::Value;
use partitura_engine::setup::{decimal, did_you_mean};
use std::fmt;
use std::str::FromStr;

macro_rules! details {
    ($($variant:ident = $name:literal, $meaning:literal;)*) => {
        /// A part of the picture that an expert looks for, and that confuses a newcomer. A lesson draws it only in the
        /// steps that name it.
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub enum Detail {
            $(#[doc = $meaning] $variant,)*
        }

        impl Detail {
            /// All details, in the order in which files and the editor list them.
            pub const ALL: [Self; [$($name),*].len()] = [$(Self::$variant),*];

            /// The detail's name in files: `lag`.
            #[must_use]
            pub fn name(self) -> &'static str {
                [$($name),*][self as usize]
            }

            /// A sentence that describes what the detail adds to the picture.
            #[must_use]
            pub fn meaning(self) -> &'static str {
                [$($meaning),*][self as usize]
            }
        }
    };
}

details! {
    Offsets = "offsets", "The offsets of the first and the last record of a replica. In Flow: large tiles with \
                          offsets, in a lesson that has squares.";
    Lag = "lag", "The lag of each consumer, and when it is gone.";
    Watermark = "watermark", "The high watermark.";
    Epoch = "epoch", "The leader epoch.";
    Sync = "sync", "Whether a follower is in sync, and an outline around the ISR.";
    Load = "load", "How traffic is shared, and how busy a client is.";
    Commits = "commits", "The committed offset and the position of a group.";
    Group = "group", "The assignor, the generation and the state of a group.";
    Offices = "offices", "Which broker is the controller, and which the coordinator.";
    Heartbeats = "heartbeats", "The heartbeats of each broker, and what is left of its session.";
    Countdown = "countdown", "The seconds that are left of the session of a silent broker, in its ring.";
    Acks = "acks", "Records without an acknowledgement.";
    Buffer = "buffer", "The records that wait in the producers, by partition.";
    CloseUp = "close-up", "In Brokers: only the marked partitions, and consumers only with lag. In Flow: each group \
                           under its own name. In Log: the records without their broker.";
    Lost = "lost", "In a close-up: a square for each lost record.";
    Segments = "segments", "In Log: the segments of each log.";
    Timestamps = "timestamps", "In Log: a bar on each record for the time that retention leaves it, and wrong \
                                timestamps.";
    Bytes = "bytes", "In Log: the size of each log, and the bytes of a record as its width.";
    PageCache = "page-cache", "In Disks: the memory of each machine, with the records that are not on its disk yet.";
    Keys = "keys", "In Flow: the keys, each with a ribbon to its partition.";
    Hash = "hash", "The keys, and the calculation that gives each its partition.";
    Sum = "sum", "How the consumers' counts of a key add up to one total.";
    Effects = "effects", "The database that the consumers write to, and what it gets twice.";
    Service = "service", "In Flow: the service that the consumers call, also while it is up.";
    OneGroup = "one-group", "In System: only the step's group, with its topic and all that it writes.";
    OneTopic = "one-topic", "In Flow and Log: only the step's topic, without its retry topics and its DLQ.";
    OnlyDlq = "only-dlq", "In Flow: the DLQ without the retry topics, while no record waits in them.";
    Authentication = "sign-in", "In Security: the gates for TLS and for the password, also while they refuse no client.";
    Order = "order", "What each consumer has handled last, and what has overtaken what.";
}

impl FromStr for Detail {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let names = Self::ALL.map(Self::name);
        let found = Self::ALL.into_iter().find(|detail| detail.name() == text);
        found.ok_or_else(|| {
            let wrong = decimal::shorten(text);
            let hint = did_you_mean(text, names);
            format!("there is no detail \"{wrong}\"{hint} (one of: {})", names.join(", "))
        })
    }
}

/// A set of [`Detail`]s. It displays as their names, with spaces between them.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Details(u32);

impl Details {
    /// The empty set.
    pub const NONE: Self = Self(0);
    /// The details that a lesson draws until one of its steps has `draw`. They show the most common symptoms.
    pub const USUAL: Self = Self::NONE.with(Detail::Lag).with(Detail::Sync).with(Detail::Load);

    /// Whether the set has that detail.
    #[must_use]
    pub const fn has(self, detail: Detail) -> bool {
        self.0 & 1 << detail as u32 != 0
    }

    /// Returns the set with `detail` added.
    #[must_use]
    pub const fn with(self, detail: Detail) -> Self {
        Self(self.0 | 1 << detail as u32)
    }

    /// The set's details, in the order of [`Detail::ALL`].
    pub fn iter(self) -> impl Iterator<Item = Detail> {
        Detail::ALL.into_iter().filter(move |detail| self.has(*detail))
    }

    /// Reads the list `draw`.
    pub(crate) fn read(list: &Value) -> FieldResult<Self> {
        let read = |item: &Value| item.line()?.parse::<Detail>().map_err(|message| item.error(message));
        list.list()?.iter().map(read).collect()
    }
}

impl FromIterator<Detail> for Details {
    fn from_iter<I: IntoIterator<Item = Detail>>(details: I) -> Self {
        details.into_iter().fold(Self::NONE, Self::with)
    }
}

impl fmt::Display for Details {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.iter().map(Detail::name).collect::<Vec<_>>().join(" "))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{BUILT_IN, Scenario};

    /// What each step draws, given further lines for each.
    fn drawn(steps: &[&str]) -> Result<Vec<String>, String> {
        let mut file = "format = 1\nid = 'x'\ntitle = 'X'\nsummary = 'X.'\nuntil = 9\n".to_owned();
        for more in steps {
            file += &format!("[[step]]\nat = 1\ntitle = 'Heartbeats'\ntext = 'The key has a hash.'\n{more}\n");
        }
        let scenario = Scenario::parse(&file).map_err(|error| error.to_string())?;
        Ok(scenario.steps.iter().map(|step| step.details.to_string()).collect())
    }

    #[test]
    fn a_step_keeps_what_the_step_before_has_drawn_whatever_its_text_says() {
        let steps = drawn(&["", "draw = ['sum', 'epoch']", "", "draw = []", ""]).unwrap();
        assert_eq!(steps, ["lag sync load", "epoch sum", "epoch sum", "", ""]);
    }

    #[test]
    fn an_unknown_detail_is_reported_with_its_place() {
        let error = drawn(&["draw = ['lag', 'hashs']"]).unwrap_err();
        assert!(
            error.starts_with("10:16: there is no detail \"hashs\"; did you mean hash?"),
            "{error}"
        );
    }

    #[test]
    fn no_detail_is_in_most_steps() {
        let lessons = BUILT_IN.iter().filter_map(|(id, _)| Scenario::built_in(id));
        let steps: Vec<Details> = lessons
            .flat_map(|lesson| lesson.steps)
            .map(|step| step.details)
            .collect();
        for detail in Detail::ALL {
            let count = steps.iter().filter(|details| details.has(detail)).count();
            assert!(
                count * 2 < steps.len(),
                "{detail:?} in {count} of {} steps",
                steps.len()
            );
        }
    }
}
