//! Each mistake is refused at its own gate, until it is fixed.

use crate::drawing::Drawing;
use crate::drawing::tests::{assert_steps_are_legible, drawing};
use crate::playing::{SIZES, WIDE, go_to, open};
use partitura_lesson::ViewId;

const SECOND: u64 = 1_000_000;

fn stored(drawing: &Drawing, topic: &str) -> usize {
    let lane = drawing.place_of(&format!("part {topic}")).unwrap();
    drawing.tiles.iter().filter(|tile| lane.contains(&tile.rect)).count()
}

#[test]
fn each_step_is_legible() {
    assert_steps_are_legible(ViewId::Security);
}

#[test]
fn runs_of_other_shapes_are_legible() {
    for link in [
        "empty-cluster",
        "empty-cluster;security.protocol=SASL_SSL;rate=2000",
        "empty-cluster;security.protocol=SASL_SSL;rate=200;credentials=read-only;enable.idempotence=false",
        "empty-cluster;security.protocol=SASL_SSL;rate=5;more.topics=a,b,c,d,e,f,g;g/credentials=wrong-password",
    ] {
        let playback = open(link, 5 * SECOND);
        for size in SIZES {
            let drawing = drawing(&playback, ViewId::Security, size);
            assert!(
                drawing.faults().is_empty(),
                "{link} at {size:?}: {:?}",
                drawing.faults()
            );
            assert!(drawing.tiles.len() < 150, "{link} at {size:?}");
        }
    }
}

#[test]
fn each_mistake_has_its_gate_and_its_exception_until_it_is_fixed() {
    let mut playback = open("security", 26 * SECOND);
    let refused = drawing(&playback, ViewId::Security, WIDE);
    go_to(&mut playback, 38 * SECOND);
    let fixed = drawing(&playback, ViewId::Security, WIDE);
    assert!(stored(&refused, "logins") > 0);
    for (topic, gate, exception) in [
        ("photos", "TLS", "SslAuthenticationException"),
        ("emails", "Password", "SaslAuthenticationException"),
        ("scores", "Password", "TimeoutException"),
        ("invoices", "ACL", "ClusterAuthorizationException"),
    ] {
        let [before, after] = [&refused, &fixed].map(|one| &one.thing(&format!("part-producers of {topic}")).words);
        assert!(
            before.contains(&format!("The gate {gate} refuses")) && before.contains(exception),
            "{before}"
        );
        assert!(!after.contains("refuses"), "{after}");
        assert!(stored(&refused, topic) == 0 && stored(&fixed, topic) > 0, "{topic}");
    }
}
