//! The headline of the stage: the consequence of the last action, and its cause. Other faults become badges.

use super::StatusLine;
use crate::symptom_marks::SymptomMark;
use partitura_engine::base::{BrokerId, NodeId};
use partitura_engine::observe::{ClusterView, Measure};
use partitura_engine::setup::Setting;
use partitura_engine::sim::Command;
use partitura_run::headline::HeadlineTone::{self, Bad, Good, Plain, Warn};
use partitura_run::preset::{Preset, Trouble, first_key};
use partitura_run::symptom::{Symptom, SymptomArea, SymptomKind, Symptoms};
use partitura_run::{Action, Run};

/// More badges than these would push the picture aside.
const MAX_BADGES: usize = 2;

type Sentence = (HeadlineTone, String);

/// The run after an action.
struct Aftermath<'a> {
    run: &'a Run,
    action: &'a Action,
    symptoms: &'a Symptoms,
}

impl StatusLine {
    /// Builds the headline of the stage. `None` unless the last action is one that the stage has a button for.
    pub(super) fn from_last_action(run: &Run, symptoms: &Symptoms) -> Option<Self> {
        let (preset, action) = Preset::last(run.plan(), run.now())?;
        let after = Aftermath { run, action, symptoms };
        let (tone, text) = match preset {
            Preset::HotKey => after.hot_key()?,
            Preset::AddConsumer => after.added_consumer(),
            Preset::Salt => after.salt()?,
            Preset::CrashLeader => after.crash()?,
            Preset::RestartBroker => after.restart()?,
            Preset::PoisonPill => after.poison_pill(),
            Preset::RetryTopics => after.retry_topics(),
            Preset::FixBug => after.fix(),
            Preset::Redrive => after.redrive(),
        };
        let badges = badges(symptoms, preset);
        let faults = badges.iter().map(|badge| format!(" Also: {}.", badge.label));
        Some(Self {
            tone: if tone == Good && !badges.is_empty() {
                Plain
            } else {
                tone
            },
            announcement: [format!("{text}.")].into_iter().chain(faults).collect(),
            badges,
            ..Self::plain(&text)
        })
    }
}

/// Returns the badges of the worst faults that the headline of `preset` does not explain.
fn badges(symptoms: &Symptoms, preset: Preset) -> Vec<SymptomMark> {
    let blocked = symptoms.of_kind(SymptomKind::PartitionBlocked);
    let is_explained = |symptom: &Symptom| match preset.trouble() {
        _ if preset == Preset::AddConsumer => false,
        Trouble::Load => symptom.kind == SymptomKind::LagGrows,
        Trouble::Failover => matches!(symptom.kind.area(), SymptomArea::Writing | SymptomArea::Cluster),
        Trouble::Retries => blocked.is_some_and(|blocked| {
            symptom.kind.area() == SymptomArea::Reading && symptom.partitions == blocked.partitions
        }),
    };
    // No headline of an action speaks of a loss.
    let stands = |one: &&Symptom| one.kind == SymptomKind::RecordsLost || one.is_fault() && !is_explained(one);
    let mut faults = Vec::from_iter(symptoms.iter().filter(stands));
    faults.dedup_by_key(|symptom| symptom.kind);
    let badge = |symptom: &Symptom| SymptomMark {
        label: symptoms.without_count(symptom),
        ..symptom.into()
    };
    faults.into_iter().take(MAX_BADGES).map(badge).collect()
}

impl Aftermath<'_> {
    fn has(&self, measure: &Measure) -> bool {
        measure.read(self.run.focus(), None, None) > 0
    }

    /// The first partition that has a symptom of this kind.
    fn partition_with(&self, kind: SymptomKind) -> Option<u16> {
        self.symptoms.of_kind(kind)?.partitions.first().copied()
    }

    fn hot_key(&self) -> Option<Sentence> {
        let key = first_key(self.run).ok()?;
        Some(match self.partition_with(SymptomKind::LagGrows) {
            Some(index) => (Bad, format!("P{index} falls behind, because it gets the hot key {key}")),
            None => (Warn, format!("The key {key} is hot: most records go to one partition")),
        })
    }

    fn added_consumer(&self) -> Sentence {
        let focus = self.run.focus();
        let view = focus.view();
        let has_joined = view.group.members == u32::from(focus.desired_consumers()) && self.has(Measure::GROUP_STABLE);
        let (tone, text) = match has_joined {
            false => (Plain, "A consumer is added, so the group rebalances"),
            true if view.group.members as usize > view.partitions.len() => {
                (Warn, "The added consumer does not help: a partition has one reader")
            }
            true => (Good, "A consumer was added, and takes a share of the partitions"),
        };
        (tone, text.to_owned())
    }

    fn salt(&self) -> Option<Sentence> {
        let cause = format!("The salt spreads {} over the partitions", first_key(self.run).ok()?);
        let is_behind = self.symptoms.iter().any(|one| one.kind.area() == SymptomArea::Reading);
        Some(match self.partition_with(SymptomKind::LagDrains) {
            Some(index) => (Plain, format!("{cause}, so P{index} catches up")),
            None if is_behind => (Plain, cause),
            None => (Good, format!("{cause}, so all consumers keep up")),
        })
    }

    /// The broker that the action has crashed or started.
    fn broker(&self) -> Option<BrokerId> {
        match self.action.command {
            Command::Process {
                node: NodeId::Broker(broker),
                ..
            } => Some(BrokerId(broker)),
            _ => None,
        }
    }

    fn name_of(&self, broker: BrokerId) -> u32 {
        self.run.world().names().brokers.of(broker)
    }

    fn crash(&self) -> Option<Sentence> {
        let (broker, view) = (self.broker()?, self.run.focus().view());
        let crashed = format!("Broker {} crashed", self.name_of(broker));
        if view.brokers.iter().any(|one| one.id == broker && one.unfenced) {
            let waits = self.symptoms.iter().any(|one| one.kind.area() == SymptomArea::Writing);
            let consequence = match waits {
                true => "writes wait until the controller notices",
                false => "the controller gets no heartbeats",
            };
            return Some((Bad, format!("{crashed}, so {consequence}")));
        }

        let has_changed = |index: u16| {
            let election = self.run.projections().election(index);
            election.is_some_and(|event| event.at >= self.action.at_us)
        };
        Some(match view.partitions.iter().find(|one| has_changed(one.index)) {
            Some(partition) => match partition.leader.map(|leader| self.name_of(leader)) {
                Some(leader) => (
                    Warn,
                    format!("{crashed}, so broker {leader} now leads P{}", partition.index),
                ),
                None => (Bad, format!("{crashed}, so P{} has no leader", partition.index)),
            },
            None => (Warn, format!("{crashed}, so it is out of the ISR")),
        })
    }

    fn restart(&self) -> Option<Sentence> {
        let broker = self.broker()?;
        let name = self.name_of(broker);
        Some(match is_in_sync(&self.run.focus().view(), broker) {
            true if self.has(Measure::UNDER_REPLICATED) => (Plain, format!("Broker {name} has restarted")),
            true => (Good, format!("Broker {name} has restarted, and is back in the ISR")),
            false => (
                Plain,
                format!("Broker {name} restarts, and must fetch what it has missed"),
            ),
        })
    }

    fn poison_pill(&self) -> Sentence {
        if let Some(index) = self.partition_with(SymptomKind::PartitionBlocked) {
            return (
                Bad,
                format!("A poison pill blocks P{index}, because it fails again and again"),
            );
        }
        let text = if self.has(Measure::IN_RETRY) {
            "A poison pill has failed, so it waits in a retry topic"
        } else if self.has(Measure::DEAD_LETTERS) {
            "A poison pill has failed each attempt, so it is in the DLQ"
        } else if self.has(Measure::SKIPPED) {
            "A poison pill has failed, so its consumer has skipped it"
        } else {
            "A poison pill is sent: a record that always fails"
        };
        (Warn, text.to_owned())
    }

    fn retry_topics(&self) -> Sentence {
        let text = if self.has(Measure::IN_RETRY) {
            "A retry topic holds the pill, so its partition continues"
        } else if self.has(Measure::DEAD_LETTERS) {
            "The retry topics led the pill to the DLQ, so its partition continues"
        } else {
            "The consumers restart with retry topics and a DLQ"
        };
        (Plain, text.to_owned())
    }

    fn fix(&self) -> Sentence {
        let (tone, text) = match self.has(Measure::DEAD_LETTERS) {
            true => (Warn, "The bug is fixed, but the dead letter still waits in the DLQ"),
            false => (Good, "The bug is fixed, so the pill no longer fails"),
        };
        (tone, text.to_owned())
    }

    fn redrive(&self) -> Sentence {
        let is_fixed = self.run.value(Setting::POISON) == "none";
        let (tone, text) = if !is_fixed {
            (Warn, "The redrive does not help, because the bug is not fixed")
        } else if self.has(Measure::DEAD_LETTERS) {
            (Plain, "The redrive reads the DLQ")
        } else {
            (Good, "The redrive has copied the dead letter back to its topic")
        };
        (tone, text.to_owned())
    }
}

/// Whether `broker` is in service, and in the ISR of each of its partitions.
fn is_in_sync(view: &ClusterView, broker: BrokerId) -> bool {
    let mut own = view.partitions.iter().filter(|one| one.replicas.contains(&broker));
    let serves = view
        .brokers
        .iter()
        .any(|one| one.id == broker && one.unfenced && !one.is_starting);
    serves && own.all(|partition| partition.isr.contains(&broker))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::drawing::tests::drawing;
    use crate::playing::{go_to, open};
    use partitura_run::Side;
    use partitura_run::intent::Intent;
    use partitura_run::playback::Playback;

    /// The picture on a slide of 1280 × 720, and on a phone.
    const SIZES: [(f64, f64); 2] = [(711.0, 300.0), (390.0, 420.0)];

    fn stage() -> Playback {
        let mut playback = open("empty-cluster;rate=20;processing.ms=8", 5_000_000);
        playback.enter_stage();
        playback
    }

    fn after(playback: &mut Playback, preset: Preset, seconds: u64) -> StatusLine {
        assert!(preset.is_offered(playback.run()), "{preset:?}");
        playback.execute(Intent::Try(preset));
        go_to(playback, playback.moment() + seconds * 1_000_000);
        for size in SIZES {
            let picture = drawing(playback, playback.stage_view(), size);
            assert_eq!((picture.faults(), picture.size), (vec![], size), "{preset:?}");
        }
        StatusLine::from_playback(playback, Side::Left, &Symptoms::from_run(playback.run())).unwrap()
    }

    #[test]
    fn each_headline_gives_the_consequence_of_the_last_action() {
        let expected = [
            (5, "P1 falls behind, because it gets the hot key anna"),
            (6, "The added consumer does not help: a partition has one reader"),
            (
                25,
                "The salt spreads anna over the partitions, so all consumers keep up",
            ),
            (12, "Broker 3 crashed, so broker 1 now leads P0"),
            (10, "Broker 3 has restarted, and is back in the ISR"),
            (4, "A poison pill blocks P0, because it fails again and again"),
            (
                12,
                "The retry topics led the pill to the DLQ, so its partition continues",
            ),
            (2, "The bug is fixed, but the dead letter still waits in the DLQ"),
            (3, "The redrive has copied the dead letter back to its topic"),
        ];
        let mut playback = stage();
        for (preset, (seconds, text)) in Preset::ALL.into_iter().zip(expected) {
            assert_eq!(after(&mut playback, preset, seconds).text, text);
        }
    }

    #[test]
    fn a_fault_that_stands_becomes_a_badge_and_no_election_is_announced() {
        let mut playback = stage();
        let crash = after(&mut playback, Preset::CrashLeader, 4);
        assert_eq!(
            crash.text,
            "Broker 3 crashed, so writes wait until the controller notices"
        );
        assert_eq!(crash.badges, []);

        let pill = after(&mut playback, Preset::PoisonPill, 15);
        assert!(pill.text.starts_with("A poison pill blocks P0"));
        assert!(
            pill.badges.len() == 1 && pill.badges[0].label.starts_with("Broker 3"),
            "{pill:?}"
        );
    }

    #[test]
    fn the_retry_topics_fold_away_when_another_subject_follows() {
        let mut playback = stage();
        let logs = [Preset::PoisonPill, Preset::RetryTopics, Preset::FixBug, Preset::HotKey].map(|preset| {
            after(&mut playback, preset, 8);
            drawing(&playback, playback.stage_view(), SIZES[0]).logs.len()
        });
        assert_eq!(logs, [3, 6, 4, 3]);
    }
}
