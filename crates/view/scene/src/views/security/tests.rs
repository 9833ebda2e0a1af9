//! Each mistake is refused at its own gate, a click gives or takes a right, and *Why?* names the one that is missing.

use crate::drawing::Drawing;
use crate::drawing::tests::drawing;
use crate::menu::{MenuAction, menu_of};
use crate::panel::events::{Explanation, explain};
use crate::playing::{SIZES, WIDE, go_to, open, open_scenario};
use partitura_engine::base::SECOND;
use partitura_engine::trace::Fact;
use partitura_lesson::ViewId;
use partitura_run::Side;
use partitura_run::controls::intent::Intent;
use partitura_run::derived::symptom::{SymptomKind, Symptoms};
use partitura_run::derived::why::ChainLink;
use partitura_run::playback::Playback;

const SECURED: &str =
    "empty-cluster;security.protocol=SASL_SSL;rate=4;topic=orders;sasl.username=shop;group.id=billing";

fn stored(drawing: &Drawing, topic: &str) -> usize {
    let lane = drawing.bounds_of(&format!("part {topic}")).unwrap();
    drawing
        .logs
        .iter()
        .filter(|log| log.rect == lane)
        .map(|log| log.cells.len())
        .sum()
}

#[test]
fn runs_of_other_shapes_are_legible() {
    for link in [
        "empty-cluster",
        "empty-cluster;security.protocol=SASL_SSL;rate=2000",
        "empty-cluster;security.protocol=SASL_SSL;rate=200;credentials=read-only;enable.idempotence=false",
        "empty-cluster;security.protocol=SASL_SSL;rate=5;more.topics=a,b,c,d,e,f,g;g/credentials=wrong-password",
        "empty-cluster;security.protocol=SASL_SSL;rate=5;transactional.id=pay;share.groups=workers:2",
    ] {
        let playback = open(link, 5 * SECOND);
        for size in SIZES {
            let drawing = drawing(&playback, ViewId::Security, size);
            assert!(
                drawing.faults().is_empty(),
                "{link} at {size:?}: {:?}",
                drawing.faults()
            );
        }
    }
}

/// The explanation of the last event of a kind.
fn why_last(playback: &Playback, is_wanted: fn(&Fact) -> bool) -> Explanation {
    let run = playback.runs().or_left(Side::Left);
    let events = run.world().trace().since(0);
    explain(run, events.rev().find(|event| is_wanted(&event.fact)).unwrap())
}

fn is_exception(fact: &Fact) -> bool {
    matches!(fact, Fact::NotAuthorized { .. })
}

fn refusal(playback: &Playback) -> Option<String> {
    let symptoms = Symptoms::from_run(playback.runs().or_left(Side::Left));
    symptoms.of_kind(SymptomKind::Refused).map(|own| own.sentence.clone())
}

#[test]
fn each_mistake_has_its_gate_and_its_exception_until_it_is_fixed() {
    let fixes = ["photos", "emails", "scores", "invoices"].map(|topic| format!(";@29.000={topic}/fix-credentials"));
    let mut playback = open(&format!("security{}", fixes.concat()), 26 * SECOND);
    let refused = drawing(&playback, ViewId::Security, WIDE);
    go_to(&mut playback, 38 * SECOND);
    let fixed = drawing(&playback, ViewId::Security, WIDE);
    assert!(stored(&refused, "logins") > 0);
    for (topic, gate, exception) in [
        ("photos", "TLS", "SslAuthenticationException"),
        ("emails", "SASL", "SaslAuthenticationException"),
        ("scores", "SASL", "TimeoutException"),
        ("invoices", "ACL", "ClusterAuthorizationException"),
    ] {
        let [before, after] =
            [&refused, &fixed].map(|one| &one.hotspot(&format!("part-producers of {topic}")).description);
        assert!(before.contains(&format!("The gate {gate} refuses")), "{before}");
        let thrown = &refused.hotspot(&format!("exception-producers of {topic}")).description;
        assert!(thrown.starts_with(exception), "{thrown}");
        assert!(!after.contains("refuses"), "{after}");
        assert!(stored(&refused, topic) == 0 && stored(&fixed, topic) > 0, "{topic}");
    }
}

#[test]
fn the_menu_of_each_right_takes_it_and_gives_it_back() {
    for (user, right) in [
        ("shop", "Write on the topic orders"),
        ("billing", "Read on the topic orders"),
        ("billing", "Read on the group billing"),
    ] {
        let mut playback = open(SECURED, 6 * SECOND);
        for (state, label, until_s) in [("has", "Take it away", 10), ("lacks", "Give it", 14)] {
            let description = format!("The user {user} {state} {right}");
            assert_eq!(refusal(&playback), (state == "lacks").then(|| description.clone()));
            let hotspots = drawing(&playback, ViewId::Security, WIDE).hotspots;
            let hotspot = hotspots
                .iter()
                .find(|hotspot| hotspot.description.starts_with(&description))
                .expect(&description);
            let world = playback.runs().or_left(Side::Left).focus();
            let mut entries = menu_of(hotspot.click.target.unwrap(), &world.view(), world)
                .unwrap()
                .entries;
            assert_eq!((entries.len(), &*entries[0].label), (1, label));
            let MenuAction::Act(command) = entries.remove(0).does else {
                panic!("{label} is no action")
            };
            playback.execute(Intent::Act(command));
            go_to(&mut playback, until_s * SECOND);
        }
        assert_eq!(refusal(&playback), None);
    }
}

#[test]
fn why_names_the_right_that_helps_and_not_the_one_that_the_broker_has_asked_for() {
    let playback = open(&format!("{SECURED};credentials=read-only"), 4 * SECOND);
    let kinds: [fn(&Fact) -> bool; 2] = [is_exception, |fact| matches!(fact, Fact::Denied { .. })];
    for kind in kinds {
        let (sentence, command) = why_last(&playback, kind).permission.unwrap().remedy();
        assert!(
            sentence.starts_with("The user shop lacks Write on the topic orders"),
            "{sentence}"
        );
        assert!(
            command.ends_with("--add --allow-principal User:shop --operation Write --topic orders"),
            "{command}"
        );
    }
}

#[test]
fn why_leads_from_a_failed_record_to_the_removal_of_its_right() {
    let playback = open(
        &format!("{SECURED};@5.000=remove-acl:shop:operation=Write,topic=orders"),
        7 * SECOND,
    );
    let explanation = why_last(&playback, |fact| matches!(fact, Fact::RecordsFailed { .. }));
    assert_eq!(
        explanation.permission.unwrap().sentence(),
        "the user shop lacks Write on the topic orders"
    );
    let is_removal =
        |link: &ChainLink| matches!(link, ChainLink::Cause(cause) if cause.sentence.contains("took from shop"));
    assert!(explanation.why.links.iter().any(is_removal), "{:?}", explanation.why);
}

#[test]
fn why_says_that_a_deny_is_the_reason() {
    let playback = open(
        &format!("{SECURED};@5.000=add-acl:billing:operation=All,topic=ord,prefixed,deny"),
        8 * SECOND,
    );
    let (sentence, command) = why_last(&playback, is_exception).permission.unwrap().remedy();
    assert!(sentence.starts_with("A Deny forbids the user billing"), "{sentence}");
    assert!(
        command.contains("--remove --force --deny-principal User:billing --operation All --topic ord "),
        "{command}"
    );
}

#[test]
fn the_leader_of_a_shared_group_lacks_a_right_on_the_other_topic() {
    let playback = open_scenario("missing-acls", None, 80 * SECOND);
    let missing = "The user alice lacks Describe on the topic payments";
    assert_eq!(refusal(&playback).as_deref(), Some(missing));
    let sentences = drawing(&playback, ViewId::Security, WIDE).sentences;
    assert!(sentences.contains(&format!("{missing}.")), "{sentences:?}");
}
