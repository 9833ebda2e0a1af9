//! The metrics of the performance tests follow from the simulated cluster.

use crate::Typist;

/// The number before these words in the summary.
fn metric(printed: &str, words: &str) -> f64 {
    let summary = printed.lines().find(|line| line.ends_with("99.9th.")).expect(printed);
    let (before, _) = summary.split_once(words).expect(summary);
    before.split_whitespace().last().unwrap().parse().unwrap()
}

fn test(typist: &mut Typist, options: &str) -> String {
    typist.paste(&format!(
        "kafka-producer-perf-test $B --topic orders --record-size 100 {options}"
    ))
}

#[test]
fn the_records_are_sent_at_the_rate_and_are_in_the_log() {
    let mut typist = Typist::new();
    let printed = test(&mut typist, "--num-records 1200 --throughput 100");
    assert!((99.0..101.0).contains(&metric(&printed, "records/sec")), "{printed}");
    assert_eq!(printed.matches("ms max latency.\n").count(), 2, "{printed}");
    assert!(
        typist
            .paste("kafka-get-offsets $B --topic orders")
            .starts_with("orders:0:1202\n")
    );
    let printed = typist.paste("kafka-consumer-perf-test $B --topic orders --num-records 1202");
    assert!(
        printed.contains(", 0.1144, ") && printed.contains(", 1202, "),
        "{printed}"
    );
}

#[test]
fn latency_follows_acks_and_linger() {
    let mut typist = Typist::new();
    let [none, leader, all, lingering] = ["acks=0", "acks=1", "acks=all", "linger.ms=200"].map(|property| {
        let options = format!("--num-records 200 --throughput 100 --command-property {property}");
        metric(&test(&mut typist, &options), "ms avg")
    });
    assert!(
        none < leader && leader < all && all < 50.0 && lingering > 90.0,
        "{none} {leader} {all} {lingering}"
    );
}

#[test]
fn a_small_buffer_holds_the_thread_back() {
    let mut typist = Typist::new();
    let [small, large] = [40_000, 33_554_432].map(|bytes| {
        let printed = test(
            &mut typist,
            &format!("--num-records 50000 --throughput -1 --command-property buffer.memory={bytes}"),
        );
        assert_eq!(metric(&printed, "records sent") as u32, 50_000);
        metric(&printed, "ms avg")
    });
    assert!(small * 5.0 < large, "{small} {large}");
}

#[test]
fn a_dead_leader_shows_in_the_latency() {
    let mut typist = Typist::new();
    typist
        .terminal
        .enter("kafka-producer-perf-test $B --topic orders --record-size 9 --num-records 300 --throughput 100");
    typist.terminal.poll(&mut typist.world);
    typist.world.run_until(typist.world.now() + 1_000_000);
    let mut other = partitura_console::Terminal::default();
    other.enter("docker kill kafka1");
    other.poll(&mut typist.world);
    let printed = typist.paste("");
    assert!(metric(&printed, "ms max") > 5_000.0, "{printed}");
    assert_eq!(metric(&printed, "records sent") as u32, 300);
}

#[test]
fn a_huge_test_is_cut_and_says_so() {
    let printed = test(&mut Typist::new(), "--num-records 50000000 --throughput -1");
    assert!(
        printed.contains("This test sends 1000000 of the 50000000 records"),
        "{printed}"
    );
    assert_eq!(metric(&printed, "records sent") as u32, 1_000_000);
}

#[test]
fn transactions_are_committed_while_it_runs() {
    let mut typist = Typist::new();
    test(
        &mut typist,
        "--num-records 100 --throughput 100 --transaction-duration-ms 300",
    );
    let dump = typist.paste("kafka-dump-log --files /data/orders-0/00000000000000000000.log --deep-iteration");
    assert!(
        (3..=4).contains(&dump.matches("endTxnMarker: COMMIT").count()),
        "{dump}"
    );
    assert!(
        typist
            .paste("kcat -b localhost -C -t orders -e -q | wc -l")
            .ends_with("\n102\nstatus 0")
    );
}
