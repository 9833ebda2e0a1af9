//! Plays every kind of fault, and checks that no view looks healthy. Each view answers from what its scene draws.

mod intended;
mod looks;

use crate::playing::open_link;
use crate::shown::ShownRun;
use looks::{Moment, VIEWS};
use partitura_draw::{Layer, Shape};
use partitura_engine::base::{Micros, SECOND};
use partitura_engine::command::ActionForm;
use partitura_engine::setup::parse_action;
use partitura_engine::trace::MemberActivity;
use partitura_run::Side;
use partitura_run::derived::symptom::SymptomKind::{self, *};
use partitura_run::playback::Playback;

const TWO_REGIONS: &str = "more.topics=west.events;group.topics=events,west.events;mirror.topic=events;";

/// Settings, the fault at 5 s, the symptom at 12 s, and the actions at 13 s that end it.
const FAULTS: &[(&str, &str, SymptomKind, &str)] = &[
    ("", "crash:b1", BrokerDown, "start:b1"),
    ("", "stop:b1", BrokerDown, "start:b1"),
    ("", "pause:b1", RecordsWait, "resume:b1"),
    ("", "lose-disk:b1", BrokerDown, "start:b1"),
    ("", "power-cut:b1", RecordsWait, "start:b1"),
    ("racks=3;", "rack:a:power-cut", BrokerDown, "rack:a:start"),
    ("", "slow-disk:b1:200", DiskLimited, "slow-disk:b1:off"),
    ("", "full-disk:b1", DiskLimited, "slow-disk:b1:off start:b1"),
    ("", "cut:b1:all", BrokerCutOff, "heal"),
    ("", "cut:p:b", RecordsWait, "heal"),
    ("", "cut:c2:all", NetworkCut, "heal"),
    ("", "cut-one-way:b1:p1", RecordsWait, "heal"),
    ("", "impair:b1:b2:50:20", NetworkSlow, "heal"),
    ("", "crash:b1 crash:b2", NoController, "start:b1 start:b2"),
    (
        "",
        "crash:b1 crash:b2 crash:b3",
        ClusterDown,
        "start:b1 start:b2 start:b3",
    ),
    (
        "replication.factor=1;min.insync.replicas=1;",
        "stop:b1",
        NoLeader,
        "start:b1",
    ),
    (
        "process.roles=controller;",
        "crash:ctrl2",
        ControllerDown,
        "start:ctrl2",
    ),
    ("", "crash:c2", ConsumerDown, "start:c2"),
    ("", "pause:c2", ConsumerDown, "resume:c2"),
    ("", "stall:c2", ConsumerDown, "go-on:c2"),
    ("", "slow:c2:500", LagGrows, "slow:c2:off"),
    ("", "stop:c1 stop:c2 stop:c3", NoOwner, "start:c1 start:c2 start:c3"),
    (
        "failure.policy=stop;",
        "failure.percent:100",
        PartitionBlocked,
        "failure.percent:0",
    ),
    ("", "downstream:down", SinkDown, "downstream:up"),
    (
        "remote.log.storage.system.enable=true;",
        "store:down",
        SymptomKind::StoreFails,
        "store:up",
    ),
    (
        "security.protocol=SASL_SSL;",
        "remove-acl:app:operation=Read,topic=events",
        SymptomKind::Refused,
        "add-acl:app:operation=Read,topic=events",
    ),
    (
        TWO_REGIONS,
        "region:east:down",
        ClusterDown,
        "region:east:up failover:east",
    ),
    (TWO_REGIONS, "region:west:down", RegionDown, "region:west:up"),
];

/// Keys of which five go to P1.
const UNEVEN: &str = "own.keys=anna,ben,carla,dora,emil,fred";

/// The empty cluster with traffic and these parts of a link, at that time.
fn with_traffic(parts: &str, at_us: Micros) -> Playback {
    let link = format!("v1;scenario=empty-cluster;events/rate=20;{parts}");
    open_link(&link, None, Some(at_us))
}

fn moment(playback: &Playback) -> Moment<'_> {
    Moment {
        playback,
        run: playback.run(),
        shown: ShownRun::from_playback(playback, Side::Left, true, &ShownRun::default()),
    }
}

/// Actions with spaces between them, as parts of a link.
fn at(second: u64, actions: &str) -> String {
    let parts: Vec<String> = actions.split(' ').map(|action| format!("@{second}={action}")).collect();
    parts.join(";")
}

/// The views that look healthy, and those that do not.
fn views(moment: &Moment) -> (Vec<&'static str>, Vec<&'static str>) {
    let (healthy, affected): (Vec<_>, Vec<_>) = VIEWS.iter().partition(|(_, alarm)| alarm(moment).is_none());
    let names = |views: Vec<&(&'static str, _)>| views.into_iter().map(|(name, _)| *name).collect();
    (names(healthy), names(affected))
}

#[test]
fn every_fault_in_the_table_of_commands_is_played() {
    let name = |action: &'static str| action.split(':').next();
    let faults = ActionForm::all().filter(|form| parse_action(form.example).unwrap().fact().is_fault());
    let faults: Vec<_> = faults.map(|form| name(form.example)).collect();
    assert!(faults.len() >= 10, "{faults:?}");
    for fault in faults {
        assert!(
            FAULTS.iter().any(|(_, played, ..)| name(played) == fault),
            "add {fault:?} to FAULTS"
        );
    }
}

#[test]
fn no_view_looks_healthy_during_a_fault() {
    for (settings, fault, kind, _) in FAULTS {
        let playback = with_traffic(&format!("{settings}{}", at(5, fault)), 12 * SECOND);
        let moment = moment(&playback);
        let symptoms = &moment.shown.symptoms;
        assert!(symptoms.of_kind(*kind).is_some(), "{fault}: {symptoms:#?}");
        assert_eq!(views(&moment).0, [""; 0], "{fault}: these views look healthy");
    }
}

#[test]
fn stuck_records_are_marked_at_their_partition_and_their_producers() {
    let playback = with_traffic(&format!("{UNEVEN};@18=cut:b1:all"), 42 * SECOND);
    let moment = moment(&playback);
    let waiting = moment.shown.symptoms.waiting_for(1);
    let label = format!("{waiting} wait in producers");
    assert!(waiting > 300);
    assert_eq!(moment.log().topics[0].marks.partitions[&1].label, label);
    let system = moment.system();
    let description = |part: &str| system.hotspot(&format!("part-{part}")).description.clone();
    assert!(description("producers of events").contains(&format!("{waiting} records wait for broker 1")));
    assert_eq!(description("broker 1"), "Broker 1: cut off, fenced.");
    assert!(system.says("✕ not writable"));
}

#[test]
fn without_brokers_the_consumers_wait() {
    let crashes = format!("{UNEVEN};{}", at(10, "crash:b1 crash:b2 crash:b3"));
    let playback = with_traffic(&crashes, 40 * SECOND);
    let moment = moment(&playback);
    let groups = moment.groups();
    assert_eq!(groups.mark.unwrap().label, "595 wait in producers");
    assert_eq!(groups.metrics[0].note, "no coordinator");
    let past = moment.past();
    let states: Vec<&str> = past.members.iter().map(|person| &*person.state).collect();
    assert_eq!(states, ["no broker"; 3]);
    let working = past
        .state_periods
        .iter()
        .filter(|spell| spell.activity == MemberActivity::Working);
    assert_eq!(working.map(|spell| spell.until_us).max(), Some(10 * SECOND));
}

#[test]
fn system_counts_the_leaders_of_all_topics_and_marks_each_topic_with_its_own_symptom() {
    let parts =
        "more.topics=payments;payments/rate=20;more.groups=sink:1;sink/group.topics=payments;sink/processing.ms=500";
    let playback = with_traffic(parts, 12 * SECOND);
    let moment = moment(&playback);
    let system = moment.system();
    assert!((1..=3).all(|broker| system.says(&format!("Broker {broker}: leads 2 partitions"))));
    let is_marked = |layer: &&Layer| {
        let is_mark = |shape: &Shape| matches!(shape, Shape::Text(label) if label.text == "✕ lag grows");
        layer.shapes.iter().any(is_mark)
    };
    let marked: Vec<&str> = system.layers.iter().filter(is_marked).map(|layer| &*layer.id).collect();
    assert_eq!(marked, ["part-sink"]);
}

mod sweep {
    use super::*;

    #[test]
    fn all_views_look_healthy_without_a_fault_and_after_its_end() {
        let healed = FAULTS
            .iter()
            .map(|(settings, fault, _, remedy)| format!("{settings}{};{}", at(5, fault), at(13, remedy)));
        for parts in healed.chain(["linger.ms=100".to_owned()]) {
            // A group waits for 45 s before it gives up on a member.
            let playback = with_traffic(&parts, 90 * SECOND);
            let moment = moment(&playback);
            assert!(
                moment.shown.symptoms.is_empty(),
                "{parts}: {:#?}",
                moment.shown.symptoms
            );
            assert_eq!(views(&moment).1, [""; 0], "{parts}: these views show a trouble");
        }
    }
}
