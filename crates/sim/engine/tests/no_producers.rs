//! Topics without producers of their own.

use crate::fixtures::one_partition;
use partitura_engine::base::{MS, SECOND};
use partitura_engine::observe::Metric;
use partitura_harness::{committed, metric};

#[test]
fn a_topic_without_producers_ignores_the_rate_of_the_others() {
    let settings = [("more.topics", "invoices,audit"), ("invoices/producers", "0")];
    let world = one_partition(1).settings(&settings).play(5 * SECOND);
    let rates: Vec<u32> = world.topics().map(partitura_engine::sim::Focus::rate).collect();
    assert_eq!(rates, [10, 0, 10]);
    let have_records = ["orders", "invoices", "audit"].map(|topic| !committed(&world, topic).is_empty());
    assert_eq!(have_records, [true, false, true]);
}

#[test]
fn a_run_without_any_producer_has_all_metrics_and_reports_what_it_cannot_send() {
    let actions = [
        (2 * SECOND, "rate:5"),
        (2_500 * MS, "send-to:0:anna:hello"),
        (3 * SECOND, "rate:0"),
    ];
    let world = one_partition(1)
        .set("producers=0 consumers=1")
        .actions(&actions)
        .play(5 * SECOND);
    let reasons: Vec<&str> = world.not_done().iter().map(|not_done| &*not_done.why).collect();
    assert_eq!(reasons, ["the topic has no producers"; 2]);
    assert_eq!((metric(&world, "sent"), world.first().rate()), (0, 0));
    let metrics = Metric::all().map(|metric| metric.read(world.first(), None, None));
    assert!(metrics.filter(|metric| *metric == 0).count() > 50);
}

#[test]
fn a_rate_of_its_own_and_a_fault_of_a_producer_are_refused() {
    assert_eq!(
        one_partition(1).set("producers=0 orders/rate=5").refusal(),
        "rate is 5, but producers is 0: the topic needs a producer to send records"
    );
    assert_eq!(
        one_partition(1).set("producers=0").at(SECOND, "cut:p1:b1").refusal(),
        "cut:p1:b1: there is no p1, and no other node of its kind"
    );
}
