//! The remedies for a consumer group that lags, with values that fit the pasted output.

use super::Remedy;
use super::group_run::GroupRun;
use crate::diagnosis::{Cause, RootCause};
use crate::instructions::SERVER;
use crate::phrases::count;
use partitura_engine::setup::Setting;
use partitura_run::remedy::{self, RemedyKind, SettingChange};
use partitura_run::symptom::Heat;

/// The number of records per call in the batch processing remedy.
const BATCH_SIZE: u32 = 100;

impl GroupRun<'_> {
    /// Returns the remedies to simulate for the diagnosis. They include those that people try in vain, so that the runs
    /// can show that.
    pub(super) fn candidates(&self) -> Vec<Remedy> {
        let likeliest = self.diagnosis.root_causes.first();
        match self.diagnosis.cause {
            Cause::HotPartition | Cause::TooSlow | Cause::UnevenMembers | Cause::UnexplainedLag => self.for_overload(),
            // With spare consumers, chance would decide whether the slow one ends up idle.
            Cause::SlowMember if self.consumers >= self.partitions => vec![self.repair_members()],
            Cause::SlowMember => vec![self.repair_members(), self.more_consumers()],
            // A DLQ is no advice where something else is more likely than a failing record.
            Cause::StuckPartition if likeliest.is_some_and(|cause| *cause != RootCause::PoisonPill) => Vec::new(),
            Cause::StuckPartition => vec![dead_letter(), self.more_consumers()],
            // If members already own the partitions, starting more consumers does not help.
            Cause::NotReading if self.load.has_no_owner => vec![self.running_consumers()],
            Cause::NotReading
            | Cause::NoCommits
            | Cause::CommitWentBack
            | Cause::Rebalances
            | Cause::RetryDelay
            | Cause::NegativeLag
            | Cause::IdleConsumers
            | Cause::CatchingUp
            | Cause::UnevenLeaders => Vec::new(),
        }
    }

    /// The remedies for consumers that get too many records. Those that keep the topic as it is come first.
    fn for_overload(&self) -> Vec<Remedy> {
        let mut remedies = vec![self.more_consumers(), self.workers()];
        remedies.extend(self.key_remedies());
        remedies.extend([self.batches(), self.faster_work(), self.more_partitions()]);
        remedies.extend(
            self.key_remedies()
                .into_iter()
                .filter_map(|remedy| self.with_more_consumers(remedy)),
        );
        remedies
    }

    /// Returns the factor by which the busiest consumer must get faster, at least 2.
    fn speed_up(&self) -> usize {
        self.consumers_needed(self.busiest_consumer()).max(2)
    }

    fn number(&self, setting: &'static Setting, real: usize) -> SettingChange {
        (setting, self.in_run(real).to_string())
    }

    fn more_consumers(&self) -> Remedy {
        let (consumers, kind) = if self.consumers < self.partitions {
            (
                self.partitions.min(self.consumers * self.speed_up()),
                RemedyKind::MoreConsumers,
            )
        } else {
            (self.consumers + self.consumers.div_ceil(2), RemedyKind::IdleConsumers)
        };
        Remedy {
            label: format!("{consumers} consumers"),
            settings: vec![self.number(Setting::CONSUMERS, consumers)],
            ..Remedy::new(kind)
        }
    }

    fn workers(&self) -> Remedy {
        let workers = self.speed_up();
        Remedy {
            label: format!("{workers} workers in each consumer"),
            settings: vec![(Setting::WORKERS, workers.to_string())],
            ..Remedy::new(RemedyKind::Workers)
        }
    }

    fn more_partitions(&self) -> Remedy {
        let hottest = self.rates.iter().copied().fold(0.0, f64::max);
        let partitions = self.partitions * self.consumers_needed(hottest).max(2);
        let consumers = partitions.min(self.consumers * self.speed_up());
        Remedy {
            label: format!("{partitions} partitions and {consumers} consumers"),
            command: Some(self.add_partitions(partitions)),
            settings: vec![
                self.number(Setting::PARTITIONS, partitions),
                self.number(Setting::CONSUMERS, consumers),
            ],
            ..Remedy::new(RemedyKind::MorePartitions)
        }
    }

    fn add_partitions(&self, partitions: usize) -> String {
        let topic = shell_words::quote(&self.diagnosis.topic);
        format!("kafka-topics.sh {SERVER} --alter --topic {topic} --partitions {partitions}")
    }

    fn key_remedies(&self) -> [Remedy; 2] {
        let keyed = |label: &str, rule, kind| Remedy {
            label: label.to_owned(),
            settings: vec![rule],
            ..Remedy::new(kind)
        };
        [
            keyed(
                "a compound key",
                remedy::compound_key(self.key_count()),
                RemedyKind::CompoundKey,
            ),
            keyed("a salt", remedy::salt(self.key_count()), RemedyKind::Salt),
        ]
    }

    /// A new key only spreads the records. Adds consumers to `remedy`, or returns `None` if there are enough.
    fn with_more_consumers(&self, mut remedy: Remedy) -> Option<Remedy> {
        let of_each = self.rates.iter().sum::<f64>() / self.in_run(self.consumers) as f64;
        let load = self.limit.map(|limit| (1_000.0 * of_each / limit) as u32);
        if self.diagnosis.cause != Cause::HotPartition || !Heat::from_load(load).is_hot() {
            return None;
        }

        let consumers = self.consumers * self.consumers_needed(of_each);
        remedy.label += &format!(" with {consumers} consumers");
        remedy.settings.push(self.number(Setting::CONSUMERS, consumers));
        if consumers > self.partitions {
            remedy.label += " and partitions";
            remedy.settings.push(self.number(Setting::PARTITIONS, consumers));
            remedy.command = Some(self.add_partitions(consumers));
        }
        Some(remedy)
    }

    fn repair_members(&self) -> Remedy {
        let actions: Vec<String> = self
            .slow_consumers()
            .map(|(number, _)| format!("slow:c{number}:off"))
            .collect();
        let members = partitura_format::for_count(actions.len(), "that member", "those members");
        Remedy {
            label: format!("making {members} as fast as the others"),
            actions,
            ..Remedy::new(RemedyKind::RepairMember)
        }
    }

    fn batches(&self) -> Remedy {
        let work_ms = self.limit.map_or(0.0, |limit| 1_000.0 / limit) * self.factor();
        Remedy {
            label: format!("batches of up to {BATCH_SIZE} records"),
            settings: vec![
                (Setting::PROCESSING_MS, format!("{:.3}", 0.1 * work_ms)),
                (Setting::PROCESSING_CALL_MS, format!("{:.3}", 0.9 * work_ms)),
                (Setting::PROCESSING_BATCH_SIZE, BATCH_SIZE.to_string()),
            ],
            ..Remedy::new(RemedyKind::BatchProcessing)
        }
    }

    fn faster_work(&self) -> Remedy {
        let speed_up = self.speed_up();
        let work_ms = self.limit.map_or(0.0, |limit| 1_000.0 / limit / speed_up as f64);
        Remedy {
            label: format!("work that is {speed_up} times as fast"),
            settings: vec![(Setting::PROCESSING_MS, format!("{:.3}", work_ms * self.factor()))],
            ..Remedy::new(RemedyKind::FasterWork)
        }
    }

    fn running_consumers(&self) -> Remedy {
        let consumers = self.partitions.min(3);
        Remedy {
            label: format!("starting {}", count(consumers, "consumer")),
            settings: vec![self.number(Setting::CONSUMERS, consumers)],
            ..Remedy::new(RemedyKind::StartConsumers)
        }
    }
}

fn dead_letter() -> Remedy {
    Remedy {
        label: "a DLQ for the failing record".to_owned(),
        settings: vec![(Setting::RETRY_POISON, "off".to_owned())],
        ..Remedy::new(RemedyKind::DeadLetterQueue)
    }
}
