//! The controls of the tab *Keys and load*.

use super::{Control, Fallback, Slot, Widget, count_stepper, set, stepper};
use crate::shown::ShownRun;
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::setup::Setting;
use partitura_format::time_exact;
use partitura_run::Run;
use partitura_run::controls::intent::Intent;
use partitura_run::controls::stage::{KeyChange, KeyLoad, NamedKey, StageChange, consumer_speed};
use partitura_run::plan::live_change::can_change;
use partitura_run::playback::Playback;
use std::rc::Rc;

/// The most partitions, consumers and salts that the picture can show well.
const MAX_COUNT: u32 = 12;
const MAX_SALTS: u32 = 8;
/// The speeds of a consumer, in records per second.
const SPEEDS: [f64; 9] = [1.0, 2.0, 4.0, 8.0, 16.0, 32.0, 64.0, 125.0, 250.0];
/// A slider reaches this multiple of a consumer's speed, within these rates.
const SLIDER_SPEEDS: f64 = 2.5;
const SLIDER_RATES: (f64, f64) = (40.0, 400.0);

pub(super) fn controls(playback: &Playback, shown: &ShownRun) -> Vec<Control> {
    let run = playback.run();
    let load = KeyLoad::new(run.focus());
    let mut controls = Vec::new();
    if let Some(load) = &load {
        let chosen = playback.stage_key().min(load.named.len() - 1);
        controls.extend(rows(run, shown, load, chosen));
        controls.extend(of_chosen_key(run, load, chosen));
    }
    if load.is_some() && run.focus().rate() == 0 {
        let start = Widget::Button(Some(Intent::Adjust(StageChange::Stream(true))));
        controls.push(Control::new("start-stream", "Start the stream", start));
    }
    controls.extend(of_topic(run));
    controls.extend(of_group(run));
    if let Some(load) = &load {
        let is_on = load.is_keyless;
        let toggle = Some(Intent::Adjust(StageChange::Keyless(!is_on)));
        let keyless = Control::new("no-key", "No key", Widget::Switch { is_on, toggle }).rare();
        controls.push(keyless.hint("All records are sent without a key"));
        let compare = Widget::Button(Some(Intent::CompareFixes(true)));
        controls.push(Control::new("compare-fixes", "Compare the fixes", compare).rare());
    }
    controls
}

fn change_key(index: usize, change: KeyChange) -> Intent {
    Intent::Adjust(StageChange::Key(index, change))
}

/// Returns the name and the rate of each key, the rate of the long tail, and the field for a new key.
fn rows(run: &Run, shown: &ShownRun, load: &KeyLoad, chosen: usize) -> Vec<Control> {
    let speed = consumer_speed(run.focus()).unwrap_or(0.0);
    let max = (SLIDER_SPEEDS * speed).clamp(SLIDER_RATES.0, SLIDER_RATES.1) as u32;
    let slider = |value: u32, set| Widget::Slider {
        value,
        max: max.max(value),
        set,
    };
    let mut controls = Vec::new();
    for (index, key) in load.named.iter().enumerate() {
        let id = run.world().dictionary().find_key(&key.name);
        let name = Widget::Name {
            value: key.name.clone(),
            colour: id.map(|id| shown.palette.colour(id)),
            set: Rc::new(move |name| change_key(index, KeyChange::Rename(name))),
            focus: (index != chosen).then_some(Intent::ChooseKey(index)),
        };
        let rate = slider(key.rate, Rc::new(move |rate| change_key(index, KeyChange::Rate(rate))));
        let number = index + 1;
        let pair = [
            Control::new(format!("key-name-{number}"), format!("Name of key {number}"), name),
            Control::new(format!("rate-{number}"), format!("Rate of {}", key.name), rate),
        ];
        controls.extend(pair.map(|control| Control {
            fallback: if index == chosen {
                Fallback::Bar
            } else {
                Fallback::Hidden
            },
            ..control.on(Slot::Key(key.name.clone()))
        }));
    }

    let tail = slider(
        load.tail_rate,
        Rc::new(|rate| Intent::Adjust(StageChange::TailRate(rate))),
    );
    let tail = Control::new("tail", "Long tail", tail).on(Slot::Tail).rare();
    let new_key = Widget::Name {
        value: String::new(),
        colour: None,
        set: Rc::new(|name| Intent::Adjust(StageChange::AddKey(name))),
        focus: None,
    };
    controls.push(tail.hint("Many keys with few records each"));
    controls.push(Control::new("add-key", "Add a key", new_key).on(Slot::NewKey).rare());
    controls
}

fn of_chosen_key(run: &Run, load: &KeyLoad, index: usize) -> [Control; 4] {
    let NamedKey { name, rule, limit, .. } = &load.named[index];
    let salts = if rule.has_salt() { rule.keys_per_subject() } else { 1 };
    let salts = count_stepper(salts, 1, MAX_SALTS, &|salts| change_key(index, KeyChange::Salts(salts)));
    let is_compound = matches!(rule, KeyRule::Compound { .. });
    let compound = Widget::Switch {
        is_on: is_compound,
        toggle: Some(change_key(index, KeyChange::Compound(!is_compound))),
    };
    let can_throttle = limit.is_some() || consumer_speed(run.focus()).is_some();
    let throttle = Widget::Switch {
        is_on: limit.is_some(),
        toggle: can_throttle.then(|| change_key(index, KeyChange::Throttle(limit.is_none()))),
    };
    let throttled = match limit {
        Some(limit) => format!("The producer sends at most {limit} records of {name} a second"),
        None => format!("The producer holds back the records of {name} that one consumer cannot take"),
    };
    let remove = Widget::Button((load.named.len() > 1).then(|| change_key(index, KeyChange::Remove)));
    [
        Control::new("salts", format!("Salts of {name}"), salts).hint(format!("Adds a random number to {name}")),
        Control::new("compound", "Compound key", compound)
            .rare()
            .hint(format!("Adds a country to {name}")),
        Control::new("throttle", "Throttle", throttle).rare().hint(throttled),
        Control::new("remove-key", "Remove", remove)
            .rare()
            .hint(format!("Removes the key {name}")),
    ]
}

/// Returns the field for a name that only a new run can change, if this run can start again.
fn name(run: &Run, id: &str, label: &str, setting: &'static Setting, slot: Slot) -> Option<Control> {
    let name = Widget::Name {
        value: run.value(setting),
        colour: None,
        set: Rc::new(move |name| set(setting, name)),
        focus: None,
    };
    run.is_continuous()
        .then(|| Control::new(id, label, name).on(slot).rare())
}

/// Returns the field for the topic's name, which each tab has.
pub(super) fn topic_name(run: &Run) -> Option<Control> {
    name(run, "topic-name", "Topic", Setting::TOPIC, Slot::TopicName)
}

fn of_topic(run: &Run) -> impl Iterator<Item = Control> {
    let focus = run.focus();
    let count = u32::from(focus.partition_count().max(focus.topic().partitions));
    // Fewer partitions need a new run.
    let min = if run.is_continuous() { 1 } else { count };
    let partitions = count_stepper(count, min, MAX_COUNT, &|count| set(Setting::PARTITIONS, count));
    let hint = format!(
        "Producers notice new partitions within {}. Kafka's default is 5 minutes (metadata.max.age.ms).",
        time_exact(focus.topic().producer.metadata_max_age_us)
    );
    let partitions = Control::new("partitions", "Partitions", partitions).hint(hint);
    topic_name(run).into_iter().chain([partitions.on(Slot::Topic)])
}

/// Returns the stepper for the number of consumers.
pub(super) fn consumers(run: &Run) -> Control {
    let count = run.focus().desired_consumers().into();
    let consumers = count_stepper(count, 0, MAX_COUNT, &|count| set(Setting::CONSUMERS, count));
    Control::new("consumers", "Consumers", consumers).on(Slot::Group)
}

fn of_group(run: &Run) -> Vec<Control> {
    let focus = run.focus();
    if focus.group().is_stand_in {
        return Vec::new();
    }
    let mut controls = Vec::from_iter(name(run, "group-name", "Group", Setting::GROUP_ID, Slot::GroupName));
    controls.push(consumers(run));
    if can_change(focus, Setting::PROCESSING_MS) {
        let (text, speed) = match consumer_speed(focus) {
            Some(speed) => (format!("{}/s", (10.0 * speed).round() / 10.0), speed),
            None => ("no limit".to_owned(), f64::INFINITY),
        };
        let speed = stepper(
            text,
            speed,
            &SPEEDS,
            &|speed| (format!("{speed}/s"), set(Setting::PROCESSING_MS, 1e3 / speed)),
            None,
        );
        let speed = Control::new("speed", "Speed", speed).on(Slot::Group).rare();
        controls.push(speed.hint("The records that one consumer can process. A change restarts the consumers."));
    }
    controls
}
