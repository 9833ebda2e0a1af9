//! What holds for all inputs.

use crate::{BrokerResource, ClusterSize, InputSection, PartitionNeed, PlayableRun, SizingInput, SizingInputs};
use partitura_run::Run;
use partitura_run::plan::link::Link;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

/// Sets an input to a place from 0 to 1 in its range, on a logarithmic scale.
fn place(input: &SizingInput, inputs: &mut SizingInputs, at: f64) {
    let least = input.min.max(0.001);
    let value = if at == 0.0 {
        input.min
    } else {
        least * (input.max / least).powf(at)
    };
    input.set(inputs, value);
}

/// Each input is at its default, at an end of its range, or anywhere between.
fn any_inputs() -> impl Strategy<Value = SizingInputs> {
    let at = prop_oneof![6 => Just(None), 1 => Just(Some(0.0)), 1 => Just(Some(1.0)), 6 => (0.0..1.0).prop_map(Some)];
    prop::collection::vec(at, SizingInput::ALL.len()).prop_map(|indices| {
        let mut inputs = SizingInputs::default();
        for (input, at) in SizingInput::ALL.iter().zip(indices) {
            at.into_iter().for_each(|at| place(input, &mut inputs, at));
        }
        inputs
    })
}

fn config(cases: u32) -> ProptestConfig {
    ProptestConfig {
        cases,
        rng_seed: RngSeed::Fixed(1),
        max_shrink_iters: 50,
        failure_persistence: None,
        ..ProptestConfig::default()
    }
}

fn open(run: &PlayableRun) -> Run {
    let (link, problems) = Link::parse(&run.fragment().unwrap());
    assert!(problems.is_empty(), "{problems:?}");
    Run::open(link.plan(link.lesson())).unwrap()
}

proptest! {
    #![proptest_config(config(500))]

    #[test]
    fn more_load_never_needs_fewer_brokers(inputs in any_inputs(), times in 1.0..10.0) {
        for input in SizingInput::ALL {
            let mut more = inputs;
            input.set(&mut more, input.get(&inputs) * times);
            let before = ClusterSize::new(inputs).brokers;
            let after = ClusterSize::new(more).brokers;
            let is_load = input.section == InputSection::Load || ["peak", "free_disk_percent"].contains(&input.name);
            prop_assert!(if is_load { after >= before } else { after <= before }, "{}", input.name);
        }
    }

    #[test]
    fn the_cluster_carries_the_peak_with_a_broker_down(inputs in any_inputs()) {
        let size = ClusterSize::new(inputs);
        let fits = |need: f64, have: u64| need <= have as f64 * (1.0 + 1e-9);
        for resource in BrokerResource::ALL {
            prop_assert!(fits(size.brokers_for(resource), size.brokers - size.spare_brokers), "{resource:?}");
        }
        prop_assert!(fits(size.partitions_for(PartitionNeed::Writes), size.partitions));
        let of_the_busiest = size.partitions.div_ceil(size.consumers) as f64;
        for need in [PartitionNeed::Work, PartitionNeed::Reads] {
            prop_assert!(fits(size.partitions_for(need) * of_the_busiest, size.partitions), "{need:?}");
        }
    }

    #[test]
    fn each_result_can_be_shown(inputs in any_inputs()) {
        let size = ClusterSize::new(inputs);
        let bars = size.broker_bars();
        prop_assert_eq!(bars.iter().filter(|bar| bar.is_decisive).count(), 1);
        prop_assert!(bars.iter().all(|bar| (0.0..1.000_01).contains(&(bar.share + bar.spare_share))));
        let words = format!("{:?} {:?} {:?}", size.metrics(), size.formulas(), size.whiteboard());
        prop_assert!(!words.contains("NaN") && !words.contains("inf"), "{words}");
    }

    #[test]
    fn each_playable_link_opens_with_its_size(inputs in any_inputs()) {
        if let Ok(playable) = PlayableRun::new(&ClusterSize::new(inputs)) {
            let run = open(&playable);
            prop_assert_eq!(f64::from(run.focus().rate()), playable.size.inputs.rate);
            prop_assert_eq!(u64::from(run.focus().topic().partitions), playable.size.partitions);
        }
    }
}

/// The time per record is chosen so that the consumers are the limit, and have little room.
fn assert_runs_keep_up(cases: u32) {
    proptest!(config(cases), |(inputs in any_inputs(), rate in 50..5_000_u32, busy in 0.5..40.0)| {
        let rate = f64::from(rate);
        let inputs = SizingInputs { rate, peak: 1.0, processing_ms: busy * 1000.0 / rate, ..inputs };
        if let Ok(playable) = PlayableRun::new(&ClusterSize::new(inputs)) {
            let mut run = open(&playable);
            let [before, after] = [5, 15].map(|seconds| {
                run.advance_to(seconds * 1_000_000, || true);
                run.focus().reads().processed as f64
            });
            let sent = playable.size.inputs.rate * 10.0;
            // Records come at random moments.
            let chance = 4.0 * sent.sqrt();
            prop_assert!(after - before >= sent - chance, "{} of {sent}", after - before);
        }
    });
}

#[test]
fn a_playable_run_keeps_up_with_its_load() {
    assert_runs_keep_up(1);
}

mod sweep {
    #[test]
    fn each_playable_run_keeps_up_with_its_load() {
        super::assert_runs_keep_up(16);
    }
}
