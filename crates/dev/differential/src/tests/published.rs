//! Writes the results that learners see: `scenarios/recorded.json` for *Why?*, and a page of the handbook.

use super::load;
use super::recordings::known_differences;
use crate::experiment::{Experiment, SECOND};
use crate::metric::{ComparedMetric, Quantity, metrics_of};
use crate::plan::Plan;
use crate::recording::Recording;
use crate::simulated::SimulatedRun;
use crate::source;
use partitura_lesson::{RecordedLesson, RecordedResult, Scenario};
use rayon::prelude::*;
use std::io::Write as _;
use std::path::Path;

const RESULTS_PER_LESSON: usize = 3;
const REASONS_PER_LESSON: usize = 2;

/// The quantities that can be shown, the most telling first. Each has its label, and the simulated value from which it
/// is worth showing. The choice never depends on how well the two sides agree.
const SHOWN: [(Quantity, &str, u64); 13] = [
    (Quantity::Lost, "Acknowledged records lost", 1),
    (Quantity::FailedSends, "Failed sends", 1),
    (Quantity::Redelivered, "Records processed again", 1),
    (Quantity::FailedAttempts, "Failed attempts", 1),
    (Quantity::Redriven, "Dead letters redriven", 1),
    (Quantity::SlowestAck, "Slowest acknowledgement", 2 * SECOND),
    (Quantity::SourceBacklog, "Most records waiting to be sent", 100),
    (Quantity::Backlog, "Largest backlog", 100),
    (Quantity::Stored, "Records left in the log", 0),
    (Quantity::OutOfOrder, "Records out of order", 1),
    (Quantity::Processed, "Records processed", 0),
    (Quantity::LongestLatency, "Longest wait of a record", SECOND),
    (Quantity::Acknowledged, "Records acknowledged", 0),
];

const INTRODUCTION: &str = "# The lessons on real Kafka

Is the simulation true to Kafka? We played these lessons on real brokers with the Java client. Both sides got the same records
at the same times, and the same faults. The numbers cover the whole run, and a few quiet seconds after it.

Losses, duplicates and waits depend on timing, so two real runs differ, too. [What is simplified](simplified.md) lists the
differences that remain.

## Recorded lessons

| Result | Simulated | Real |
| --- | --- | --- |
";

const NOT_RECORDED: &str = "
## Lessons without a recording

The test cluster plays crashes, stops, freezes, admin calls, and consumers with retries. These lessons need more.

| Lesson | What is missing |
| --- | --- |
";

fn summarize(experiment: &Experiment, recording: &Recording) -> RecordedLesson {
    let mut world = experiment.start(0);
    world.run_until(experiment.end_us);
    let metrics = metrics_of(&world);
    let run = SimulatedRun::play(experiment, 0, &metrics);

    let result = |(quantity, label, minimum): (Quantity, &str, u64)| {
        let peak = |index| {
            experiment
                .sample_times(quantity)
                .flat_map(|at_us| run.around(index, at_us, 0))
                .max()
        };
        let candidates: Vec<usize> = (0..metrics.len())
            .filter(|index| metrics[*index].quantity == quantity)
            .collect();
        let index = candidates.iter().copied().rev().max_by_key(|index| peak(*index))?;
        let simulated = peak(index).filter(|value| *value >= minimum)?;
        let real = recording.metrics[&metrics[index].name(world.setup())]
            .iter()
            .flatten()
            .max()?;
        let label = match metrics[index] {
            _ if candidates.len() == 1 => label.to_owned(),
            ComparedMetric { group: Some(group), .. } => format!("{label} ({})", world.setup().groups[group].name()),
            ComparedMetric { topic, .. } => format!("{label} ({})", world.setup().topics[topic].name),
        };
        Some(RecordedResult {
            label,
            simulated: quantity.kind().format(simulated),
            real: quantity.kind().format(*real),
        })
    };
    RecordedLesson {
        id: experiment.id().to_owned(),
        fingerprint: experiment.scenario.fingerprint(),
        kafka_version: recording.kafka_version.clone(),
        results: SHOWN.into_iter().filter_map(result).take(RESULTS_PER_LESSON).collect(),
    }
}

fn why_not_recorded(lesson: &Scenario) -> String {
    match Plan::new(&Experiment::new(lesson.clone())) {
        Ok(_) if lesson.id == "no-key-at-all" => {
            "a faster machine: 3,000 records a second overload two cores".to_owned()
        }
        Ok(_) => "nothing: it has yet to be recorded".to_owned(),
        Err(unsupported) if unsupported.0.len() > REASONS_PER_LESSON => {
            format!("{}, and more", unsupported.0[..REASONS_PER_LESSON].join(", "))
        }
        Err(unsupported) => unsupported.0.join(", "),
    }
}

fn handbook_page(lessons: &[Scenario], recorded: &[RecordedLesson]) -> String {
    let mut page = INTRODUCTION.to_owned();
    let mut missing = NOT_RECORDED.to_owned();
    for lesson in lessons {
        let Some(summary) = recorded.iter().find(|summary| summary.id == lesson.id) else {
            missing += &format!("| {} | {} |\n", lesson.title, why_not_recorded(lesson));
            continue;
        };
        let differs = known_differences().any(|known| known.starts_with(&format!("{}: ", lesson.id)));
        page += &format!(
            "| **{}**{} | | |\n",
            lesson.title,
            if differs { " (with a known difference)" } else { "" }
        );
        for RecordedResult { label, simulated, real } in &summary.results {
            page += &format!("| {label} | {simulated} | {real} |\n");
        }
    }
    page += &format!(
        "\nThese are {} lessons, on Apache Kafka {}.\n",
        recorded.len(),
        recorded[0].kafka_version
    );
    page + &missing
}

fn assert_file_has(path: &str, expected: &str) {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..").join(path);
    let is_current = std::fs::read_to_string(&file).is_ok_and(|text| text == expected);
    if !is_current {
        assert!(
            std::env::var_os("UPDATE").is_some(),
            "{path} is out of date: run this test with UPDATE=1"
        );
        std::fs::write(file, expected).unwrap();
    }
}

#[test]
fn the_published_results_are_those_of_the_recordings() {
    let lessons: Vec<Scenario> = source::lessons().collect();
    let summary = |lesson: &Scenario| {
        let (experiment, recording) = load(&lesson.id)?;
        if experiment.scenario.fingerprint() != lesson.fingerprint() {
            // Unlike `eprintln!`, this also shows when the test passes.
            let id = &lesson.id;
            writeln!(
                std::io::stderr(),
                "note: {id} has changed since its recording: cargo xtask test kafka --record {id}"
            )
            .unwrap();
        }
        Some(summarize(&experiment, &recording))
    };
    let recorded: Vec<RecordedLesson> = lessons.par_iter().filter_map(summary).collect();
    assert!(recorded.iter().all(|lesson| lesson.results.len() >= 2));

    let lines: Vec<String> = recorded
        .iter()
        .map(|lesson| serde_json::to_string(lesson).unwrap())
        .collect();
    assert_file_has("scenarios/recorded.json", &format!("[\n{}\n]\n", lines.join(",\n")));
    assert_file_has("docs/handbook/real-kafka.md", &handbook_page(&lessons, &recorded));
}

#[test]
fn a_lesson_keeps_its_results_until_its_run_changes() {
    let mut lesson = load("broker-dies").unwrap().0.scenario;
    lesson.title.push('!');
    lesson.revision = Scenario::built_in("broker-dies").unwrap().revision;
    assert!(lesson.recorded().is_some());

    let mut other_script = lesson.clone();
    other_script.setup.commands[0].0 += 1;
    assert_eq!(other_script.recorded(), None);
    lesson.setup.topics[0].partitions += 1;
    assert_eq!(lesson.recorded(), None);
}
