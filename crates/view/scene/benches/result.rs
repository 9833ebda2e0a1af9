//! Measures what the numbers of *Result* cost for one frame, as the backlog grows. Run with `cargo bench -p
//! partitura-scene`.

use divan::Bencher;
use partitura_lesson::Scenario;
use partitura_run::{Plan, Run};
use partitura_scene::panel::result::metrics;
use std::cell::RefCell;
use std::rc::Rc;

const BACKLOGS: [u64; 3] = [3_000, 30_000, 300_000];
const RECORDS_PER_S: u64 = 2_000;
const FRAME_US: u64 = 100_000;

fn main() {
    divan::main();
}

#[divan::bench(args = BACKLOGS, sample_count = 10, sample_size = 1)]
fn waiting_retries(bencher: Bencher, records: u64) {
    let settings = r#"
        consumers = 3
        failure.policy = "retry-topics"
        retry.delays.ms = "3600000""#;
    bench_frames(bencher, settings, records);
}

#[divan::bench(args = BACKLOGS, sample_count = 10, sample_size = 1)]
fn dead_letters(bencher: Bencher, records: u64) {
    let settings = r#"
        consumers = 3
        failure.policy = "retry-topics"
        retry.delays.ms = "1""#;
    bench_frames(bencher, settings, records);
}

#[divan::bench(args = BACKLOGS, sample_count = 10, sample_size = 1)]
fn dead_letters_of_a_share_group(bencher: Bencher, records: u64) {
    let settings = r#"
        consumers = 0
        share.groups = "workers:3"
        share.acknowledgement.mode = "explicit"
        errors.deadletterqueue.topic.name = "dlq.jobs""#;
    bench_frames(bencher, settings, records);
}

/// Plays a run in which every record fails until there are that many. Then measures the frames that follow, without
/// the simulation between them.
fn bench_frames(bencher: Bencher, settings: &str, records: u64) {
    let file = format!(
        r#"
        format = 1
        id = "backlog"
        title = "Backlog"
        summary = "Every record fails."
        until = 600
        [script]
        actions = [{{ at = 0, do = "downstream:down" }}]
        [settings]
        partitions = 3
        rate = {RECORDS_PER_S}
        processing.ms = 0
        {settings}"#
    );
    let scenario = Scenario::parse(&file).expect("the scenario is valid");
    let mut run = Run::open(Plan::new(Rc::new(scenario))).expect("the scenario can be played");
    run.advance_to(records * 1_000_000 / RECORDS_PER_S, || true);
    // The first frame builds the indexes.
    _ = metrics(run.focus());

    let run = RefCell::new(run);
    bencher
        .with_inputs(|| {
            let mut run = run.borrow_mut();
            let next_us = run.now() + FRAME_US;
            run.advance_to(next_us, || true);
        })
        .bench_local_values(|()| metrics(run.borrow().focus()));
}
