//! Each number in a step's title, text or question must be a setting of its lesson, or have a line in `stated_numbers.txt`
//! that ties it to the run.

use partitura_engine::observe::{Metric, Unit};
use partitura_engine::setup::decimal::parse_seconds;
use partitura_engine::setup::{Setting, write_action};
use partitura_engine::sim::{Selection, World};
use partitura_lesson::{Answers, BUILT_IN, Scenario, Span, Step, Text};
use rayon::prelude::*;

/// After one of these words, a number is a name, as in "broker 3".
const NAMED: [&str; 8] = [
    "broker",
    "consumer",
    "producer",
    "controller",
    "partition",
    "server",
    "step",
    "kafka",
];
/// The numbers that texts spell out. The first three are left out, because they mostly count what the picture shows.
#[rustfmt::skip]
const SPELLED: [(&str, u16); 13] = [
    ("four", 4), ("five", 5), ("six", 6), ("seven", 7), ("eight", 8), ("nine", 9), ("ten", 10), ("eleven", 11),
    ("twelve", 12), ("fifteen", 15), ("twenty", 20), ("hundred", 100), ("thousand", 1_000),
];
/// How far a number marked with `~` may be from the run's.
const ROUNDING: f64 = 0.1;

fn parse_number(word: &str) -> Option<f64> {
    let word = word.trim_matches(|letter: char| !letter.is_alphanumeric());
    if let Some((_, number)) = SPELLED.iter().find(|(spelled, _)| *spelled == word) {
        return Some(f64::from(*number));
    }
    word.starts_with(|letter: char| letter.is_ascii_digit())
        .then(|| word.replace(',', "").parse().ok())?
}

fn numbers_in(text: &Text) -> Vec<f64> {
    let prose = Text(
        text.0
            .iter()
            .filter(|span| !matches!(span, Span::Code(_)))
            .cloned()
            .collect(),
    );
    let mut numbers = Vec::new();
    let mut is_name = false;
    for word in prose.to_string().to_lowercase().split_whitespace() {
        match parse_number(word) {
            Some(_) if is_name => is_name = !word.ends_with(['.', ':', '?']),
            Some(number) => numbers.push(number),
            None => is_name = NAMED.contains(&word.trim_end_matches('s')) || is_name && ["and", "or"].contains(&word),
        }
    }
    numbers
}

fn stated_in(step: &Step) -> Vec<f64> {
    let title = Text(vec![Span::Text(step.title.clone())]);
    let mut texts: Vec<&Text> = step.paragraphs.iter().chain([&title]).collect();
    texts.extend(step.situation.iter().map(|situation| &situation.text));
    if let Some(ask) = &step.ask {
        texts.push(&ask.question);
        match &ask.answers {
            Answers::Choices(choices) => texts.extend(choices.iter().map(|choice| &choice.why)),
            Answers::Number(number) => texts.push(&number.why),
        }
    }
    texts.into_iter().flat_map(numbers_in).collect()
}

/// The numbers in the lesson's settings and actions. A text may give milliseconds as seconds.
fn inputs_of(lesson: &Scenario) -> Vec<f64> {
    let setup = &lesson.setup;
    let mut values: Vec<String> = setup
        .commands
        .iter()
        .filter_map(|(_, command)| write_action(command))
        .collect();
    for setting in Setting::all() {
        let all = (0..setup.names(setting.scope()).len()).map(|index| setting.read_of(Some(index), setup));
        let is_size = [Setting::BROKERS, Setting::PARTITIONS, Setting::REPLICATION_FACTOR].contains(&setting);
        values.extend(all.filter(|value| is_size || *value != setting.default()));
    }
    let numbers = values
        .iter()
        .flat_map(|value| value.split([':', ',', '-', '=', '\n']))
        .filter_map(parse_number);
    numbers.flat_map(|number| [number, number / 1_000.0]).collect()
}

/// Reads `METRIC [FILTER…] TIME`, where the time is a moment, or a span whose increase counts.
fn metric(lesson: &Scenario, words: &[&str]) -> f64 {
    if let Some(minus) = words.iter().position(|word| *word == "minus") {
        return metric(lesson, &words[..minus]) - metric(lesson, &words[minus + 1..]);
    }
    match words {
        ["wait", condition @ .., from] => return wait_ms(lesson, condition, from),
        ["setting", name] => return setting_in_seconds(lesson, name),
        ["actions", span] => return between_actions(lesson, span),
        _ => {}
    }
    let [name, filters @ .., time] = words else {
        panic!("{words:?} needs a measure and a time")
    };
    let filter = |prefix| filters.iter().find_map(|filter| filter.strip_prefix(prefix));
    let selection = Selection {
        topic: filter("topic=").map(str::to_owned),
        group: filter("group=").map(str::to_owned),
    };
    let partition = filter("partition=").map(|index| index.parse().unwrap());
    let metric = Metric::named(name).unwrap();

    let mut world = World::new(&lesson.setup);
    let mut read_at = |seconds: &str| {
        world.run_until(parse_seconds(seconds).unwrap());
        let value = metric.read(world.focus(&selection), partition, filter("key=")) as f64;
        if metric.unit == Unit::Ms {
            value / 1_000.0
        } else {
            value
        }
    };
    let Some((from, until)) = time.split_once("..") else {
        return read_at(time);
    };
    let before = read_at(from);
    let seconds = until.parse::<f64>().unwrap() - from.parse::<f64>().unwrap();
    (read_at(until) - before) / if filters.contains(&"per-second") { seconds } else { 1.0 }
}

/// Reads `setting NAME`: the first number of a setting in milliseconds, in seconds.
fn setting_in_seconds(lesson: &Scenario, name: &str) -> f64 {
    let value = Setting::named(name).unwrap().read(&lesson.setup);
    value.split(',').find_map(parse_number).unwrap() / 1_000.0
}

/// Reads `actions A..B`: the seconds between two actions of the script.
fn between_actions(lesson: &Scenario, span: &str) -> f64 {
    let (from, until) = span.split_once("..").unwrap();
    let [from_us, until_us] = [from, until].map(|seconds| parse_seconds(seconds).unwrap());
    let has_action = |time_us| lesson.setup.commands.iter().any(|(at_us, _)| *at_us == time_us);
    assert!(
        has_action(from_us) && has_action(until_us),
        "{}: no actions at {span}",
        lesson.id
    );
    (until_us - from_us) as f64 / 1_000_000.0
}

/// Reads `wait METRIC VALUE TIME`: the milliseconds from that time until the metric reaches the value.
fn wait_ms(lesson: &Scenario, condition: &[&str], from: &str) -> f64 {
    let metric = Metric::named(condition[0]).unwrap();
    let target: u64 = condition[1].parse().unwrap();
    let from_us = parse_seconds(from).unwrap();
    let mut world = World::new(&lesson.setup);
    world.run_until(from_us);
    while metric.read(world.first(), None, None) < target && world.now() < lesson.until_us {
        world.step();
    }
    (world.now() - from_us) as f64 / 1_000.0
}

fn problems_of(id: &str, table: &str) -> Vec<String> {
    let lesson = Scenario::built_in(id).unwrap();
    let stated: Vec<f64> = lesson.steps.iter().flat_map(stated_in).collect();
    let mut explained = inputs_of(&lesson);
    let mut problems = Vec::new();
    for line in table.lines().filter(|line| line.split(' ').next() == Some(id)) {
        let words: Vec<&str> = line.split_whitespace().collect();
        let number = parse_number(words[1]).unwrap();
        explained.push(number);
        if !stated.contains(&number) {
            problems.push(format!("{line}: no text has this number"));
        }
        if words[2] != "given:" {
            let actual = metric(&lesson, &words[2..]);
            let allowed = if words[1].starts_with('~') {
                number * ROUNDING
            } else {
                0.0
            };
            if (actual - number).abs() > allowed {
                problems.push(format!("{line}: the run has {actual}"));
            }
        }
    }

    let unexplained = stated.iter().filter(|number| !explained.contains(number));
    problems.extend(unexplained.map(|number| format!("{id}: {number} needs a line in stated_numbers.txt")));
    problems.dedup();
    problems
}

fn assert_numbers_are_those_of_the_runs(ids: &[&str]) {
    let table = std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/stated_numbers.txt")).unwrap();
    let problems: Vec<String> = ids.par_iter().flat_map_iter(|id| problems_of(id, &table)).collect();
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn each_number_in_a_lesson_is_that_of_its_run() {
    assert_numbers_are_those_of_the_runs(&["broker-dies"]);
}

mod sweep {
    #[test]
    fn each_number_in_each_lesson_is_that_of_its_run() {
        super::assert_numbers_are_those_of_the_runs(&Vec::from_iter(super::BUILT_IN.iter().map(|(id, _)| *id)));
    }
}
