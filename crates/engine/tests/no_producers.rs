//! Topics without producers of their own.

use crate::played::{committed, metric, play, refusal};
use partitura_engine::observe::Metric;

#[test]
fn a_topic_without_producers_ignores_the_rate_of_the_others() {
    let settings = [("more.topics", "invoices,audit"), ("invoices/producers", "0")];
    let world = play(1, &settings, &[], 5_000);
    let rates: Vec<u32> = world.topics().map(partitura_engine::sim::Focus::rate).collect();
    assert_eq!(rates, [10, 0, 10]);
    let have_records = ["orders", "invoices", "audit"].map(|topic| !committed(&world, topic).is_empty());
    assert_eq!(have_records, [true, false, true]);
}

#[test]
fn a_run_without_any_producer_has_all_metrics_and_reports_what_it_cannot_send() {
    let actions = [(2_000, "rate:5"), (2_500, "send-to:0:anna:hello"), (3_000, "rate:0")];
    let world = play(1, &[("producers", "0"), ("consumers", "1")], &actions, 5_000);
    let reasons: Vec<&str> = world.not_done().iter().map(|not_done| &*not_done.why).collect();
    assert_eq!(reasons, ["the topic has no producers"; 2]);
    assert_eq!((metric(&world, "sent"), world.first().rate()), (0, 0));
    let metrics = Metric::all().map(|metric| metric.read(world.first(), None, None));
    assert!(metrics.filter(|metric| *metric == 0).count() > 50);
}

#[test]
fn a_rate_of_its_own_and_a_fault_of_a_producer_are_refused() {
    assert_eq!(
        refusal(&[("producers", "0"), ("orders/rate", "5")], &[]),
        "rate is 5, but producers is 0: the topic needs a producer to send records"
    );
    assert_eq!(
        refusal(&[("producers", "0")], &[(1_000, "cut:p1:b1")]),
        "cut:p1:b1: there is no p1, and no other node of its kind"
    );
}
