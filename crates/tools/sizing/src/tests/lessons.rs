//! The calculator takes its inputs from a run, and agrees with what the lessons say.

use crate::{ClusterSize, SizingInput, SizingInputs};
use partitura_engine::apps::workload::Burst;
use partitura_format::{bytes_rounded, round_to_digits};
use partitura_lesson::practice::QuestionSubject;
use partitura_lesson::{BUILT_IN, Scenario};
use partitura_run::plan::link::Link;
use partitura_run::{Plan, Run};
use std::rc::Rc;

fn inputs_at(fragment: &str) -> (SizingInputs, Vec<&'static str>) {
    let (link, problems) = Link::parse(fragment);
    assert!(problems.is_empty(), "{problems:?}");
    let mut run = Run::open(link.plan(link.lesson())).unwrap();
    run.advance_to(link.at_us.unwrap_or(0), || true);
    SizingInputs::from_run(&run)
}

#[test]
fn the_lesson_and_the_practice_question_agree_with_the_calculator() {
    let (inputs, remarks) = inputs_at("v1;scenario=empty-cluster;rate=1000;value.bytes=1000;processing.ms=5");
    assert_eq!(remarks, [""; 0]);
    let size = ClusterSize::new(inputs);
    assert_eq!(
        (size.brokers, size.partitions, size.is_one_broker_enough()),
        (3, 12, true)
    );
    assert!(size.load.disk > size.load.stored);

    let (_, lesson) = BUILT_IN.into_iter().find(|(id, _)| *id == "how-big").unwrap();
    let file = include_str!("../../../../../scenarios/questions/running.json");
    let subject = QuestionSubject::parse("running", file).unwrap();
    let answer = subject.questions[subject.position("size-a-cluster").unwrap()]
        .answer
        .join(" ");
    let [daily, stored] = [size.load.daily, size.load.stored].map(|value| bytes_rounded(round_to_digits(value, 2)));
    for text in [lesson, &answer] {
        assert!(text.contains(&format!("{daily} a day")), "{daily}: {text}");
        assert!(text.contains(&format!("{stored}, plus free space")), "{stored}: {text}");
        assert!(text.to_lowercase().contains("twelve partitions"), "{text}");
    }
}

#[test]
fn the_inputs_are_those_of_the_run() {
    let settings = "rate=200;value.bytes=500;processing.ms=10;retention.ms=172800000;replication.factor=2";
    let expected = SizingInputs {
        rate: 200.0,
        record_bytes: 500.0,
        retention_days: 2.0,
        copies: 2.0,
        processing_ms: 10.0,
        ..SizingInputs::default()
    };
    assert_eq!(
        inputs_at(&format!("v1;scenario=empty-cluster;{settings}")),
        (expected, Vec::new())
    );

    let (inputs, remarks) = inputs_at("v1;scenario=empty-cluster;retention.ms=-1;value.bytes=0");
    assert_eq!(
        [inputs.rate, inputs.retention_days, inputs.record_bytes],
        [1000.0, 365.0, 1.0]
    );
    assert_eq!(remarks.len(), 3, "{remarks:?}");
}

#[test]
fn a_burst_is_the_peak() {
    let mut scenario = Scenario::built_in("empty-cluster").unwrap();
    let rate = &mut scenario.setup.topics[0].workload.rate;
    rate.per_second = 100;
    rate.bursts.push(Burst {
        from_us: 1_000_000,
        until_us: 2_000_000,
        per_second: 500,
    });
    let mut run = Run::open(Plan::new(Rc::new(scenario))).unwrap();
    let seen = [500_000, 1_500_000].map(|at_us| {
        run.advance_to(at_us, || true);
        let (inputs, _) = SizingInputs::from_run(&run);
        (inputs.rate, inputs.peak)
    });
    assert_eq!(seen, [(100.0, 2.0), (100.0, 5.0)]);
}

#[test]
fn each_lesson_fills_in_valid_inputs() {
    for (id, _) in BUILT_IN {
        let (inputs, _) = inputs_at(&format!("v1;scenario={id}"));
        for input in SizingInput::ALL {
            assert!(
                input.parse(&input.get(&inputs).to_string()).is_ok(),
                "{id}: {}",
                input.name
            );
        }
    }
}
