//! The trials that help against a bottleneck.

use super::result::Trial;
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::setup::{Scope, Setting};
use partitura_engine::sim::Focus;
use partitura_run::Run;
use partitura_run::trouble::{Bottleneck, BottleneckCause};

/// Settings, with their new values.
type Changes = Vec<(&'static Setting, String)>;

/// Enough keys for each subject that a hash spreads them evenly.
const SALT: &str = "salt:256";

/// The trials for that bottleneck. They may be beyond the limits of a run.
pub(super) fn cures(run: &Run, bottleneck: &Bottleneck) -> Vec<Trial> {
    let focus = run.world().on(bottleneck.topic, bottleneck.group);
    let changes = match bottleneck.cause {
        BottleneckCause::HotKey | BottleneckCause::TooFewPartitions => [spread(focus), faster(focus)],
        BottleneckCause::TooFewConsumers => {
            let topics = focus.setup().topics_of(focus.group).into_iter();
            let most = topics.map(|topic| focus.on_topic(topic).partition_count()).max();
            [
                most.map(|most| vec![(Setting::CONSUMERS, most.to_string())]),
                faster(focus),
            ]
        }
        BottleneckCause::Blocked | BottleneckCause::Retries => {
            [Some(vec![(Setting::FAILURE_POLICY, "retry-topics".to_owned())]), None]
        }
        BottleneckCause::Brokers => [more_brokers(focus), None],
        _ => [None, None],
    };
    let changes = changes.into_iter().flatten();
    changes.filter_map(|changes| trial(run, focus, changes)).collect()
}

/// The factor by which a load of that many thousandths needs more capacity, with a reserve. It is a power of two, so
/// that the trials stay the same while the run plays.
fn factor(heat_permille: u64) -> u64 {
    (heat_permille * 3 / 2).div_ceil(1_000).next_power_of_two()
}

/// The load of each consumer of the group, in thousandths.
fn heats(focus: Focus) -> impl Iterator<Item = u64> {
    let consumers = focus.view().consumers.into_iter();
    let own = consumers.filter(move |consumer| *consumer.group == *focus.group().name());
    own.filter_map(|consumer| consumer.heat_permille).map(u64::from)
}

/// As many partitions and consumers as the load needs, and keys that reach all of them.
fn spread(focus: Focus) -> Option<Changes> {
    // The keys of a topic that an application writes are not those of the setting.
    if focus.rate() == 0 {
        return None;
    }
    let count = factor(heats(focus).sum()).max(focus.partition_count().into());
    let salt = (*focus.key_rule() != KeyRule::None).then(|| (Setting::KEY, SALT.to_owned()));
    let sizes = [Setting::PARTITIONS, Setting::CONSUMERS].map(|setting| (setting, count.to_string()));
    Some(salt.into_iter().chain(sizes).collect())
}

fn faster(focus: Focus) -> Option<Changes> {
    let each_us = focus.group().application.processing_us / factor(heats(focus).max()?);
    Some(vec![(
        Setting::PROCESSING_MS,
        format!("{}.{:03}", each_us / 1_000, each_us % 1_000),
    )])
}

/// New brokers help only if they get partitions.
fn more_brokers(focus: Focus) -> Option<Changes> {
    let heat = focus
        .view()
        .brokers
        .iter()
        .filter_map(|broker| broker.heat_permille)
        .max()?;
    let brokers = u64::from(focus.setup().brokers) * factor(heat.into());
    let partitions = brokers.max(focus.partition_count().into());
    Some(vec![
        (Setting::BROKERS, brokers.to_string()),
        (Setting::PARTITIONS, partitions.to_string()),
    ])
}

/// `None` if it would change nothing.
fn trial(run: &Run, focus: Focus, changes: Changes) -> Option<Trial> {
    let is_shown = (run.focus().topic, run.focus().group) == (focus.topic, focus.group);
    let (mut settings, mut after, mut before) = (Vec::new(), Vec::new(), Vec::new());
    for (setting, value) in changes {
        let scoped = match setting.scope() {
            Scope::Topic if !is_shown => setting.of(&focus.topic().name),
            Scope::Group if !is_shown => setting.of(focus.group().name()),
            _ => run.scoped(setting),
        };
        let (value, now) = (setting.canonical(&value).ok()?, run.value_of(&scoped));
        if value != now {
            after.push(format!("{setting}={value}"));
            before.push(format!("{setting}={now}"));
            settings.push((scoped, value));
        }
    }
    (!settings.is_empty()).then(|| Trial::new(&after.join(", "), &before.join(", "), settings))
}

#[cfg(test)]
mod tests {
    use crate::panel::result::trials;
    use partitura_run::link::Link;
    use partitura_run::{Plan, Run};

    fn played(plan: Plan) -> Run {
        let mut run = Run::open(plan).unwrap();
        assert!(run.advance_to(12_000_000, || true));
        run
    }

    #[test]
    fn each_trial_that_is_offered_ends_the_bottleneck() {
        for parts in [
            "processing.ms=40;@3=rate:100;@3=keys:hot:60;@3=key:subject",
            "rate=120;processing.ms=33;consumers=6",
            "rate=60;processing.ms=25;consumers=1",
            "rate=20;poison=offset:1:5",
            "rate=160;broker.records.per.second=100;key=none;partitioner.class=round-robin",
            "rate=20;more.groups=billing:1:100",
        ] {
            let (link, problems) = Link::parse(&format!("v1;scenario=empty-cluster;{parts}"));
            assert_eq!(problems, []);
            let run = played(link.plan(link.lesson()));
            let offered = trials(run.plan(), &run, Some(&run.bottleneck().expect(parts)));
            assert!(!offered.is_empty(), "{parts}");
            for trial in offered {
                let cured = played(trial.plan(run.plan()).unwrap());
                assert_eq!(cured.bottleneck(), None, "{parts} with {}", trial.title);
            }
        }
    }
}
