//! Cases that were calculated by hand.

mod lessons;
mod properties;

use super::*;
use partitura_format::{THIN_SPACE, bytes_rounded, dollars_rounded, four_digits_rounded, round_to_digits};

/// The example of `docs/handbook/sizing.md`.
fn clicks() -> SizingInputs {
    SizingInputs {
        rate: 50_000.0,
        groups: 2.0,
        processing_ms: 2.0,
        ..SizingInputs::default()
    }
}

/// The size for the example with some changes.
fn size(change: impl FnOnce(&mut SizingInputs)) -> ClusterSize {
    let mut inputs = clicks();
    change(&mut inputs);
    ClusterSize::new(inputs)
}

fn plain(text: &str) -> String {
    text.replace(THIN_SPACE, " ")
}

#[test]
fn the_example_has_the_results_that_were_calculated_by_hand() {
    let size = size(|_| {});
    let load = size.load;
    assert_eq!(
        [load.writes, load.peak_writes, load.network_in, load.network_out],
        [50e6, 100e6, 300e6, 400e6]
    );
    // 50 MB/s × 604 800 s × 3 copies are 90.72 TB, or 60 % of 151.2 TB. That fills 18.9 disks of 8 TB.
    assert_eq!(
        [load.stored, load.disk, load.cost.round()],
        [90.72e12, 151.2e12, 12_096.0]
    );
    assert_eq!(
        (size.brokers, size.brokers_set_by()),
        (20, Some(BrokerResource::DiskSpace))
    );
    // 100 000 records/s × 2 ms
    assert_eq!(
        (size.partitions, size.consumers, size.partitions_set_by()),
        (200, 200, Some(PartitionNeed::Work))
    );
    assert_eq!(
        size.verdict(),
        "One broker is not enough. The disk space runs out first. With 20 brokers, one can fail."
    );
}

#[test]
fn the_handbook_has_the_formulas_and_the_whiteboard_of_the_example() {
    let handbook = include_str!("../../../../../docs/handbook/sizing.md");
    let size = size(|_| {});
    let formulas = size
        .formulas()
        .into_iter()
        .map(|step| format!("| {} | {} | {} |", step.name, step.words, step.value));
    let steps = size
        .whiteboard()
        .into_iter()
        .map(|step| format!("| {} | {} |", step.write, step.say));
    let missing: Vec<String> = formulas
        .chain(steps)
        .map(|row| plain(&row))
        .filter(|row| !handbook.contains(row))
        .collect();
    assert!(missing.is_empty(), "the handbook lacks:\n{}", missing.join("\n"));
}

#[test]
fn with_tiered_storage_the_disks_have_all_copies_of_the_local_days_and_the_store_one_of_all_days() {
    let year = size(|given| (given.retention_days, given.local_days) = (365.0, 7.0)).load;
    assert_eq!(
        [year.tiered_disk, year.remote],
        [size(|_| {}).load.disk, year.stored / 3.0]
    );
    let short = size(|given| given.retention_days = 0.5).load;
    assert_eq!([short.tiered_disk], [short.disk]);
}

#[test]
fn each_resource_can_set_the_number_of_brokers() {
    let brokers = |change: fn(&mut SizingInputs)| {
        let size = size(|given| {
            given.retention_days = 0.1;
            change(given);
        });
        (size.brokers, size.brokers_set_by().map(BrokerResource::name))
    };
    // (300 + 400 ÷ 4) MB/s ÷ (4 × 20) = 5
    assert_eq!(brokers(|given| given.vcpus = 4.0), (6, Some("CPU")));
    // 100 000 ÷ 30 000 = 3.3
    assert_eq!(brokers(|given| given.broker_rate = 30_000.0), (5, Some("record limit")));
    // 400 MB/s ÷ 125 = 3.2
    assert_eq!(brokers(|given| given.network_mb_per_s = 125.0), (5, Some("network")));
    // 300 MB/s ÷ 50 = 6
    assert_eq!(brokers(|given| given.disk_mb_per_s = 50.0), (7, Some("disk speed")));
    // 2.16 TB ÷ 0.5 = 4.32
    assert_eq!(brokers(|given| given.disk_tb = 0.5), (6, Some("disk space")));
    // 10 000 partitions × 3 ÷ 4 000 = 7.5
    assert_eq!(
        brokers(|given| given.processing_ms = 100.0),
        (9, Some("partition limit"))
    );
    assert_eq!(brokers(|_| {}), (3, None));
}

#[test]
fn many_small_records_need_more_than_one_broker() {
    let size = size(|given| {
        (
            given.rate,
            given.record_bytes,
            given.retention_days,
            given.processing_ms,
        ) = (5e6, 20.0, 0.5, 0.0);
    });
    // 10 000 000 records/s at peak ÷ 500 000
    assert_eq!((size.brokers, size.bottleneck), (21, BrokerResource::Records));
    assert!(size.verdict().starts_with("One broker is not enough."));
}

#[test]
fn a_consumer_has_a_network_limit() {
    let size = size(|given| (given.rate, given.retention_days, given.processing_ms) = (2e6, 0.1, 0.0));
    // 2 GB/s are 4 GB/s at peak. That is 32 times what one consumer receives.
    assert_eq!(size.partitions_for(PartitionNeed::Reads), 32.0);
    assert!((32..40).contains(&size.consumers), "{size:?}");
}

/// Google's formula is vCPUs = (writes + reads ÷ 4) ÷ 20 MB/s ÷ 50 %, for the average load.
#[test]
fn the_room_for_peaks_is_counted_once() {
    let size = size(|given| given.vcpus = 1.0);
    assert_eq!(
        size.brokers_for(BrokerResource::Cpu),
        (150.0 + 200.0 / 4.0) / 20.0 / 0.5
    );
}

#[test]
fn a_peak_fills_no_disk_and_a_steady_load_has_room_to_catch_up() {
    let steady = size(|given| given.peak = 1.0);
    let spiky = size(|given| given.peak = 10.0);
    assert_eq!(steady.load.disk, spiky.load.disk);
    assert_eq!([steady.load.peak_rate, spiky.load.peak_rate], [62_500.0, 500_000.0]);
}

#[test]
fn a_small_load_needs_three_brokers_only_for_failures() {
    let small = size(|given| (given.rate, given.record_bytes) = (1000.0, 100.0));
    assert_eq!(
        small.verdict(),
        "One broker would carry this load. You need 3 for failures, not for power."
    );
    let alone = ClusterSize::new(SizingInputs {
        copies: 1.0,
        ..small.inputs
    });
    assert_eq!(alone.brokers, 1);
    assert!(
        alone
            .verdict()
            .ends_with("a failed broker takes its partitions offline.")
    );
}

#[test]
fn brokers_and_consumers_get_whole_partitions() {
    let counts = |ms| {
        let size = size(|given| (given.retention_days, given.processing_ms) = (0.1, ms));
        (size.brokers, size.partitions, size.consumers)
    };
    // The writes need 10 partitions. The work needs 7 consumers, but one with two partitions would have too much.
    assert_eq!(counts(0.07), (3, 12, 12));
    assert_eq!(counts(0.06), (3, 12, 6));
    assert_eq!(counts(0.0), (3, 12, 1));
}

#[test]
fn the_whiteboard_has_round_numbers_that_stay_close() {
    let near = size(|given| (given.rate, given.record_bytes) = (48_300.0, 960.0));
    let rough = near.rough().load;
    assert_eq!(
        [rough.writes, rough.daily, rough.stored, rough.disk],
        [50e6, 5e12, 110e12, 180e12]
    );
    assert_eq!(near.whiteboard()[5].write, "180 TB ÷ 8 TB ≈ 22.5 → 24 brokers");
    let between = size(|given| (given.rate, given.retention_days) = (1_440.0, 14.0))
        .rough()
        .inputs;
    assert_eq!([between.rate, between.retention_days], [1_400.0, 14.0]);
}

#[test]
fn the_whiteboard_says_why_it_differs_from_the_exact_result() {
    let long = size(|given| (given.rate, given.retention_days) = (1000.0, 3650.0));
    assert_eq!((long.brokers, long.rough().inputs.retention_days), (199, 3700.0));
    let said = &long.whiteboard()[5].say;
    assert!(
        said.ends_with("more than the exact 199, because I took a longer day, and rounded."),
        "{said}"
    );
    assert!(!size(|given| given.rate = 100.0).whiteboard()[5].say.contains("exact"));
}

#[test]
fn groups_count_by_their_bytes_and_not_by_their_records() {
    let [one, many] = [1.0, 50.0].map(|groups| size(|given| given.groups = groups));
    let grows = |resource| many.brokers_for(resource) > one.brokers_for(resource);
    assert!(grows(BrokerResource::Network) && grows(BrokerResource::Cpu) && !grows(BrokerResource::Records));
}

#[test]
fn slow_work_that_sets_the_brokers_gets_another_answer() {
    let verdict = |ms| size(|given| (given.rate, given.processing_ms) = (100.0, ms)).verdict();
    assert!(verdict(3_600_000.0).contains("a share group, or parallel work"));
    assert!(!verdict(1000.0).contains("share group"));
}

#[test]
fn few_partitions_on_busy_brokers_get_a_warning() {
    let verdict = |ms| {
        size(|given| (given.retention_days, given.broker_rate, given.processing_ms) = (0.1, 10_500.0, ms)).verdict()
    };
    // 9.5 brokers are full. With 11 partitions on 11 brokers, one of the other ten gets two.
    assert!(verdict(0.0).contains("leads 2 partitions instead of 1"));
    assert!(verdict(2.0).ends_with("With 11 brokers, one can fail."));
}

#[test]
fn a_large_result_is_played_smaller() {
    let summary = |size| PlayableRun::new(&size).map(|run| plain(&run.summary()));
    assert_eq!(
        summary(size(|given| (given.rate, given.groups) = (1000.0, 1.0))).unwrap(),
        "You can play it with 3 brokers, 6 partitions, 6 consumers and 1 000 records/s."
    );
    // A quarter fills 4.7 disks, and needs 50 consumers.
    assert_eq!(
        summary(size(|_| {})).unwrap(),
        "The simulator plays it 4 times smaller: 6 brokers, 54 partitions, 54 consumers and 12 500 records/s. \
         It plays one of the groups."
    );
    let slow = summary(size(|given| (given.rate, given.processing_ms) = (1.0, 60_000.0)));
    assert!(slow.unwrap_err().ends_with("less than one record per second."));
    assert!(
        summary(size(|given| given.record_bytes = 2e6))
            .unwrap_err()
            .contains("Records above 1 MB")
    );
}

#[test]
fn an_input_takes_only_numbers_in_its_range() {
    let replication_factor = SizingInput::ALL.iter().find(|input| input.name == "copies").unwrap();
    assert_eq!(
        ["3", " 12 ", "1e1"].map(|text| replication_factor.parse(text)),
        [Ok(3.0), Ok(12.0), Ok(10.0)]
    );
    for text in ["", "2.5", "0", "13", "-1", "NaN", "inf", "three"] {
        assert_eq!(
            replication_factor.parse(text).unwrap_err(),
            "Enter a whole number from 1 to 12.",
            "{text}"
        );
    }
    for input in SizingInput::ALL {
        assert_eq!(
            input.parse(&input.default.to_string()),
            Ok(input.get(&SizingInputs::default())),
            "{}",
            input.name
        );
        assert_eq!(
            input.origin.is_empty(),
            input.section == InputSection::Load,
            "{}",
            input.name
        );
    }
}

#[test]
fn numbers_are_written_short() {
    let numbers = [0.0, 0.31256, 999.96, 7257.6].map(|value| plain(&four_digits_rounded(value)));
    assert_eq!(numbers, ["0", "0.3126", "1 000", "7 258"]);
    assert_eq!(
        [0.0, 999_990.0, 90.72e12, 2e16].map(bytes_rounded),
        ["0 B", "1 MB", "90.72 TB", "20 PB"]
    );
    assert_eq!(
        [0.0, 0.004, 4.838, 241.9].map(dollars_rounded),
        ["$0.00", "under $0.01", "$4.84", "$242"]
    );
    assert_eq!([round_to_digits(105.0, 2), round_to_digits(2.5, 1)], [110.0, 3.0]);
}
