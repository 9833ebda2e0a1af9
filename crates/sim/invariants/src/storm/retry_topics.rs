//! Faults and config changes that hit retry topics and DLQs. Drawn from random streams of their own, so that the rest
//! of the storm does not change.

use super::Storm;
use super::draw::StormRng;
use super::removals::{action, speed_up_cleanup};
use super::retries::TOO_SMALL;
use partitura_engine::apps::application::{ConsumerRole, RetryDelays};
use partitura_engine::base::{GroupIndex, Micros, Offset};
use partitura_engine::setup::Setup;
use partitura_engine::sim::Command;

/// The percentage of retry topics and DLQs that lose records to retention or `delete-records`.
const REMOVAL_PERCENT: u32 = 30;
/// The percentage of retry topics and DLQs that get lasting damage, in a storm that allows it.
const DAMAGE_PERCENT: u32 = 30;
/// The time by which the topics exist.
const START_US: Micros = 3_000_000;

/// Removes records from some retry topics and DLQs before `calm_us`, and redrives dead letters in between.
pub(super) fn add(setup: &mut Setup, calm_us: Micros, faults: &mut Vec<(Micros, Command)>) {
    let mut draw = StormRng::named(setup.seed, "storm retry topics");
    for (group, role) in side_topics(setup) {
        let topic = setup.topic_for(group, role);
        faults.extend(removal(&topic, setup, calm_us, &mut draw));
        if role == ConsumerRole::DeadLetter {
            for _ in 0..draw.small(0, 4) {
                // One redrive in three sends all dead letters back (`None`), and the others only the one at this
                // partition and offset.
                let letter = (draw.small(0, 1).into(), Offset(draw.between(0, 8)));
                let redrive = Command::Redrive(draw.one_of(&[None, Some(letter), Some(letter)]));
                faults.push((
                    draw.between(calm_us / 2, calm_us - 1),
                    setup.addressed(redrive, group.0),
                ));
            }
        }
    }
    if let Some(topic) = setup.share_dead_letter_topic().map(|(name, _)| name.to_owned()) {
        faults.extend(removal(&topic, setup, calm_us, &mut draw));
    }
    faults.sort_by_key(|(at, _)| *at);
}

/// Sometimes returns a timed action that removes records from the topic before `calm_us`: a short retention, or a
/// `delete-records`. It then also makes the brokers clean their logs often.
fn removal(topic: &str, setup: &mut Setup, calm_us: Micros, draw: &mut StormRng) -> Option<(Micros, Command)> {
    if !draw.percent(REMOVAL_PERCENT) {
        return None;
    }

    speed_up_cleanup(setup, draw);
    let removal = if draw.percent(70) {
        let retention_ms = draw.between(100, 5_000);
        format!("alter-configs:topics/{topic}:retention.ms={retention_ms},segment.ms=500")
    } else {
        let partition = draw.below(2);
        format!("delete-records-of:{topic}-{partition}:offset={}", draw.between(1, 20))
    };
    Some((draw.between(START_US, calm_us - 1), action(&removal)))
}

/// Makes records fail in each group for a good part of the storm, and lets some retries wait for seconds.
pub(super) fn add_failures(storm: &mut Storm) {
    let setup = &mut storm.calm_setup;
    let mut draw = StormRng::named(setup.seed, "storm steady failures");
    for group in setup.group_indexes() {
        let failure = draw.one_of(&[
            "failure.percent:15",
            "failure.percent:60",
            "downstream:down",
            "poison:key:key-1",
        ]);
        let at = draw.between(START_US, storm.calm_us / 2);
        storm.faults.push((at, setup.addressed(action(failure), group.0)));

        let application = &mut setup.groups[group].application;
        if application.tiers() > 0 && draw.percent(50) {
            let delays = (0..application.tiers()).map(|_| draw.millis(500, 5_000));
            application.delays = RetryDelays::Listed(delays.collect());
        }
    }
    storm.faults.sort_by_key(|(at, _)| *at);
}

/// Deletes, compacts, grows or restricts some retry topics and DLQs, and changes where some redrives go.
pub(super) fn add_lasting_damage(storm: &mut Storm) {
    let setup = &mut storm.calm_setup;
    let mut draw = StormRng::named(setup.seed, "storm retry topic damage");
    for (group, role) in side_topics(setup) {
        let application = &mut setup.groups[group].application;
        if role == ConsumerRole::DeadLetter && application.tiers() > 0 {
            application.redrives_to_retry_topic |= draw.percent(25);
        }
        if !draw.percent(DAMAGE_PERCENT) {
            continue;
        }

        speed_up_cleanup(setup, &mut draw);
        let topic = setup.topic_for(group, role);
        let alter = |configs: &str| format!("alter-configs:topics/{topic}:{configs}");
        let delete = format!("delete-topic:{topic}");
        let actions = match draw.below(6) {
            0 => vec![delete],
            1 => vec![delete, format!("create-topic:{topic}:partitions=2")],
            2 => vec![format!("create-partitions:{topic}:partitions=9")],
            3 => vec![alter("cleanup.policy=compact,segment.ms=300")],
            4 => vec![alter(&format!("max.message.bytes={TOO_SMALL}"))],
            _ => vec![alter("min.insync.replicas=1,unclean.leader.election.enable=true")],
        };
        let mut at = START_US;
        for text in actions {
            at = draw.between(at, storm.calm_us - 1);
            storm.faults.push((at, action(&text)));
        }
    }
    storm.faults.sort_by_key(|(at, _)| *at);
}

/// Returns the group and the role of each retry topic and DLQ.
fn side_topics(setup: &Setup) -> Vec<(GroupIndex, ConsumerRole)> {
    let groups = setup.indexed_groups();
    groups
        .flat_map(|(index, group)| group.side_roles().into_iter().map(move |role| (index, role)))
        .collect()
}
