//! The brokers as an operator sees them, and the alerts.

use super::card::{Card, CardTone};
use crate::process::ProcessStatus;
use partitura_engine::base::EventId;
use partitura_engine::sim::{Command, Focus, Metric, Rolled};
use partitura_run::format::counted;
use partitura_run::view_id::ViewId;

/// An alert, whether it fires or not.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Lamp {
    /// The name of the metric that it watches.
    pub metric: &'static str,
    /// The words behind the value: `without a leader`.
    pub meaning: &'static str,
    /// The value of the alert; 0 unless it fires.
    pub value: u64,
    /// The event with which it fired, while it does.
    pub fired: Option<EventId>,
}

/// The alerts of a run that has them.
pub(super) fn lamps(world: Focus) -> Vec<Lamp> {
    let setup = world.setup();
    let is_watched =
        |metric: &Metric| setup.systems.has_alerts && (*metric != Metric::Disk || setup.broker.disk_bytes > 0);
    let lamp = |metric: Metric| {
        let alert = world.alerts().iter().find(|alert| alert.metric == metric);
        Lamp {
            metric: metric.name(),
            meaning: match metric {
                Metric::UnderReplicated => "with a copy missing",
                Metric::AtMinIsr => "one failure from an outage",
                Metric::UnderMinIsr => "without writes",
                Metric::Offline => "without a leader",
                Metric::Lag => "records behind",
                Metric::Disk => "% of a disk is used",
            },
            value: alert.map_or(0, |alert| alert.value),
            fired: alert.map(|alert| alert.event),
        }
    };
    Metric::ALL.into_iter().filter(is_watched).map(lamp).collect()
}

/// Whether the run is about running the cluster.
pub(super) fn matter(world: Focus) -> bool {
    let setup = world.setup();
    let rolls = setup
        .commands
        .iter()
        .any(|(_, command)| matches!(command, Command::Roll { .. }));
    rolls || world.rolling().is_some() || setup.systems.has_alerts || setup.broker.disk_bytes > 0
}

pub(super) fn brokers(world: Focus) -> Vec<Card> {
    let view = world.view();
    let cards = view.brokers.iter().enumerate().map(|(place, broker)| {
        let id = view.broker_ids.of(broker.id);
        let mut card = Card::new(&format!("broker {}", broker.id.0), "", &format!("Broker {id}"));
        card.inside = Some(ViewId::Brokers.into());
        card.run_by(broker.id.into(), &world);
        // The topics of the setup, without Kafka's own.
        let partitions = || {
            let all = world.authoritative_image().partitions.iter();
            all.filter(|(id, _)| world.is_listed(id.topic)).map(|(_, state)| state)
        };
        let is_behind =
            partitions().any(|state| state.replicas.contains(&broker.id) && !state.isr.contains(&broker.id));
        let status = ProcessStatus::from_broker(broker, &view);
        card.status = None;
        match status {
            ProcessStatus::Running if is_behind => card.say(CardTone::Warn, "not in sync"),
            ProcessStatus::Running => {
                let leads = partitions().filter(|state| state.leader == Some(broker.id)).count();
                card.say(
                    CardTone::Plain,
                    &format!("leads {}", counted(leads as u64, "partition")),
                );
            }
            ProcessStatus::Removed => {
                card.is_down = false;
                card.say(CardTone::Plain, &status.words());
            }
            ProcessStatus::Stopping | ProcessStatus::Stopped | ProcessStatus::Fenced => {
                card.say(CardTone::Warn, &status.broker_words(broker));
            }
            _ => card.say(CardTone::Bad, &status.broker_words(broker)),
        }
        match world
            .rolling()
            .map(|rolling| (rolling.brokers.get(place), rolling.is_upgrade))
        {
            Some((Some(Rolled::Started), true)) => card.say(CardTone::Good, "new version"),
            Some((Some(Rolled::Started), false)) => card.say(CardTone::Good, "restarted"),
            Some((_, true)) => card.say(CardTone::Plain, "old version"),
            _ => {}
        }
        card.bar = world.disk_percent(broker.id);
        if let Some(percent) = card.bar {
            card.say(
                if percent >= 80 { CardTone::Bad } else { CardTone::Plain },
                &format!("disk: {percent} % used"),
            );
        }
        card
    });
    cards.collect()
}
