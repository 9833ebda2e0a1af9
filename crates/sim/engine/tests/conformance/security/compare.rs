//! Compares who works, which errors come, and what is lost or read twice. The recorded machine was busy, so counts and
//! seconds are not compared.

use super::application::{Application, Role};
use super::{Player, partition};
use crate::program::{Needs, SECOND, fields, items, text};
use partitura_engine::base::{Micros, Offset};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;

/// An act can take this long to show.
const DELAY_US: Micros = 2 * SECOND;
/// More errors than these come "again and again".
const FEW: u64 = 3;
/// So many records can lie between a consumer and its last commit, or the end of the log.
const BEHIND: u64 = 10;

/// Errors of one kind in one watch.
struct Errors {
    first_us: Micros,
    times: u64,
}

/// The numbers of records, as far as they are compared.
#[derive(Debug, PartialEq)]
struct Shape {
    starts_at_zero: bool,
    /// The stretches without a gap.
    stretches: usize,
    has_repeats: bool,
}

impl Shape {
    fn of_values(values: &[u64]) -> Self {
        let all: BTreeSet<u64> = values.iter().copied().collect();
        Self {
            starts_at_zero: all.contains(&0),
            stretches: all.iter().filter(|value| !all.contains(&(**value + 1))).count(),
            has_repeats: all.len() < values.len(),
        }
    }

    fn of_ranges(ranges: &Value, twice: &Value) -> Self {
        Self {
            has_repeats: twice.as_u64() > Some(0),
            ..Self::of_values(&values(ranges))
        }
    }
}

fn values(ranges: &Value) -> Vec<u64> {
    let range = |ends: &Value| ends[0].as_u64().unwrap_or(0)..=ends[1].as_u64().unwrap_or(0);
    items(ranges).flat_map(range).collect()
}

fn micros(seconds: &Value) -> Option<Micros> {
    crate::cluster::moment(seconds)
}

/// The class of the innermost cause in `Class: message <- Class: message`.
fn class(error: &Value) -> &str {
    let cause = text(&error["text"]).rsplit(" <- ").next().unwrap_or_default();
    cause.split(':').next().unwrap_or_default()
}

impl Player<'_> {
    fn expect<T: PartialEq + Debug>(&mut self, what: &str, played: &T, recorded: &T) {
        if played != recorded {
            self.differences
                .push(format!("{what}: {played:?}, recorded {recorded:?}"));
        }
    }

    pub(super) fn compare_watch(&mut self, name: &str, recorded: &Value, start: Micros) -> Result<(), Needs> {
        let world = &self.world;
        let is_java = self.library == "java";
        let application = self
            .applications
            .get_mut(name)
            .ok_or("an application that has stopped")?;
        let late_us = (world.now() - start).saturating_sub(DELAY_US);
        let done = application.done(world);
        let works = [
            micros(&recorded["last_s"]).is_some_and(|last_us| last_us >= late_us),
            done.iter().any(|one| one.at > start + late_us),
        ];

        // The other libraries have words of their own for an error.
        let mut errors: [BTreeMap<String, Errors>; 2] = Default::default();
        let mut add = |side: usize, class: &str, first_us: Micros, times: u64| {
            let kind = if is_java { class } else { "an error" };
            let entry = errors[side].entry(kind.to_owned());
            entry.or_insert(Errors { first_us, times: 0 }).times += times;
        };
        for error in items(&recorded["errors"]) {
            let first_us = micros(&error["first_s"]).unwrap_or(0);
            add(0, class(error), first_us, error["times"].as_u64().unwrap_or(1));
        }
        let watched_us = std::mem::replace(&mut application.watched_us, world.now());
        for (at, class) in application
            .errors(world)
            .into_iter()
            .filter(|(at, _)| *at >= watched_us)
        {
            add(1, class, at.saturating_sub(start), 1);
        }
        let [real, played] = [0, 1].map(|side| {
            let now = errors[side].keys().cloned().collect();
            let before = std::mem::replace(&mut application.errors_before[side], now);
            let is_left_over = |kind: &String, errors: &Errors| {
                before.contains(kind) && errors.first_us < DELAY_US && (works[side] || errors.times <= FEW)
            };
            let new = errors[side].iter().filter(|(kind, errors)| !is_left_over(kind, errors));
            let counted = |errors: &Errors| {
                if is_java && errors.times > FEW {
                    ", again and again"
                } else {
                    ""
                }
            };
            new.map(|(kind, errors)| format!("{kind}{}", counted(errors)))
                .collect::<Vec<_>>()
        });

        let read = done.iter().filter(|one| one.at >= start);
        let topics: BTreeSet<_> = read
            .map(|one| world.metadata().topics[&one.partition.topic].name.to_string())
            .collect();
        let has_ended = world
            .fatal_errors()
            .iter()
            .any(|errors| errors.node == application.node);
        self.expect(&format!("{name} works at the end"), &works[1], &works[0]);
        self.expect(&format!("errors of {name}"), &played, &real);
        if works[0] && recorded["records"].is_object() {
            let real = fields(&recorded["records"]).map(|(topic, _)| topic.clone());
            self.expect(&format!("topics of {name}"), &topics, &real.collect());
        }
        if recorded.get("ended").is_some() {
            self.expect(&format!("{name} has given up"), &has_ended, &true);
        }
        Ok(())
    }

    pub(super) fn compare_look(&mut self, look: &Value) -> Result<(), Needs> {
        let mut shapes = Vec::new();
        let mut has_read = Vec::new();
        for (name, application) in self.applications.iter().filter(|(_, own)| !own.writes()) {
            let done = application.done(&self.world);
            for topic in &application.topics {
                let id = partition(&self.world, topic)?;
                let real = &look["read"][*name][&**topic];
                let read: Vec<u64> = done
                    .iter()
                    .filter(|one| one.partition == id)
                    .map(|one| one.value)
                    .collect();
                let what = format!("what {name} has read of {topic}");
                let shape = Shape::of_ranges(&real["offsets"], &real["twice"]);
                shapes.push((what, Shape::of_values(&read), shape, real["twice"].as_u64()));
                if let Some(group) = application.step["group"]
                    .as_str()
                    .filter(|_| application.role != Role::Share)
                {
                    let committed = self.world.committed_offset(group, id).flatten().unwrap_or(Offset::ZERO);
                    has_read.push((topic.clone(), committed, read.iter().max().map_or(0, |last| last + 1)));
                }
            }
        }
        for (what, played, mut real, twice) in shapes {
            // A few repeats depend on the moment of the last commit.
            real.has_repeats &= played.has_repeats || twice > Some(BEHIND);
            self.expect(&what, &played, &real);
        }
        for (topic, committed, read) in has_read {
            let skips = committed > read + BEHIND;
            self.expect(
                &format!("the committed offset of {topic} skips records"),
                &skips,
                &false,
            );
        }

        let writer = self.applications.values().find(|own| own.writes());
        let turns = writer.map_or(1, |own| own.topics.len() as u64);
        let succeeded: Vec<u64> = writer
            .iter()
            .flat_map(|own| own.done(&self.world))
            .map(|one| one.value)
            .collect();
        if writer.is_some() {
            let real = Shape::of_ranges(&look["succeeded"], &Value::Null);
            self.expect("the records that succeeded", &Shape::of_values(&succeeded), &real);
        }
        let mut stored: [Vec<u64>; 2] = Default::default();
        for (topic, real) in fields(&look["log"]) {
            let reader = Application::of_operator(Role::Consumer, topic, &mut self.world)?;
            self.feeders.push(reader);
            self.wait(SECOND / 2);
            let done = self
                .feeders
                .pop()
                .into_iter()
                .flat_map(|reader| reader.done(&self.world));
            let log: Vec<u64> = done.map(|one| one.value).collect();
            // A producer with several topics writes every second or third number to each.
            let shape_of =
                |values: &[u64]| Shape::of_values(&values.iter().map(|value| value / turns).collect::<Vec<_>>());
            let shape = Shape {
                has_repeats: real["twice"].as_u64() > Some(0),
                ..shape_of(&values(&real["values"]))
            };
            self.expect(&format!("the log of {topic}"), &shape_of(&log), &shape);
            stored[0].extend(values(&real["values"]));
            stored[1].extend(log);
        }
        if look["log"].is_object() {
            let loses = |succeeded: &[u64], stored: &[u64]| succeeded.iter().any(|value| !stored.contains(value));
            let real = loses(&values(&look["succeeded"]), &stored[0]);
            self.expect("records that succeeded are lost", &loses(&succeeded, &stored[1]), &real);
        }
        Ok(())
    }
}
