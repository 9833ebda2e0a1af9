//! What a person can try against a lag, and the price of each.

use super::Remedy;
use super::group_run::GroupRun;
use crate::diagnosis::Cause;
use crate::instructions::SERVER;
use crate::words::count;
use partitura_engine::setup::Setting;
use partitura_run::symptom::Heat;

/// The keys that a salt or a second field makes of one key. A hash spreads that many about evenly.
const KEYS_OF_ONE: usize = 64;

/// The records in one call, with batch processing.
const BATCH_SIZE: u32 = 100;

impl GroupRun<'_> {
    /// Also those that people try in vain: the runs say so.
    pub(super) fn cures(&self) -> Vec<Remedy> {
        match self.diagnosis.cause {
            Cause::HotPartition | Cause::TooSlow | Cause::UnevenMembers | Cause::UnexplainedLag => vec![
                self.more_consumers(),
                self.workers(),
                self.more_partitions(),
                self.compound_key(),
                self.salt(),
                self.batches(),
                self.faster_work(),
            ],
            Cause::SlowMember => vec![sound_member(), self.more_consumers()],
            Cause::StuckPartition => vec![dead_letter(), self.more_consumers()],
            // A group whose members own the partitions gains nothing from further ones.
            Cause::NotReading if self.load.has_no_owner => vec![self.running_consumers()],
            Cause::NotReading
            | Cause::RetryDelay
            | Cause::NegativeLag
            | Cause::IdleConsumers
            | Cause::CatchingUp
            | Cause::UnevenLeaders => Vec::new(),
        }
    }

    /// By how much the busiest consumer must get faster. It is at least 2.
    fn speed_up(&self) -> usize {
        self.needs(self.busiest_consumer()).max(2)
    }

    fn number(&self, setting: &'static Setting, real: usize) -> (&'static Setting, String) {
        (setting, self.in_run(real).to_string())
    }

    fn more_consumers(&self) -> Remedy {
        let (consumers, price) = if self.consumers < self.partitions {
            (
                self.partitions.min(self.consumers * self.speed_up()),
                "More processes, and one rebalance. Each key keeps its order.",
            )
        } else {
            (
                self.consumers + self.consumers.div_ceil(2),
                "Each partition has a consumer already, so the new ones are idle.",
            )
        };
        Remedy {
            label: format!("{consumers} consumers"),
            price,
            settings: vec![self.number(Setting::CONSUMERS, consumers)],
            ..Remedy::default()
        }
    }

    fn workers(&self) -> Remedy {
        let workers = self.speed_up();
        Remedy {
            label: format!("{workers} workers in each consumer"),
            price: "More code in the consumer. A key keeps its order, but a partition does not. Commit only up to the \
                    first unfinished record: with enable.auto.commit=true, a crash loses records.",
            settings: vec![(Setting::WORKERS, workers.to_string())],
            ..Remedy::default()
        }
    }

    fn more_partitions(&self) -> Remedy {
        let hottest = self.rates.iter().copied().fold(0.0, f64::max);
        let partitions = self.partitions * self.needs(hottest).max(2);
        let consumers = partitions.min(self.consumers * self.speed_up());
        Remedy {
            label: format!("{partitions} partitions and {consumers} consumers"),
            price: "It cannot be undone. Keys move, so new records can overtake those that wait. These stay in their \
                    old partition.",
            command: Some(self.add_partitions(partitions)),
            settings: vec![
                self.number(Setting::PARTITIONS, partitions),
                self.number(Setting::CONSUMERS, consumers),
            ],
            ..Remedy::default()
        }
    }

    fn add_partitions(&self, partitions: usize) -> String {
        let topic = shell_words::quote(&self.diagnosis.topic);
        format!("kafka-topics.sh {SERVER} --alter --topic {topic} --partitions {partitions}")
    }

    fn compound_key(&self) -> Remedy {
        let price = "The producers change, and need a second field with many values, such as a user. Only records with \
                     the same two fields keep their order. Records that wait stay in their partition.";
        self.other_key("a compound key", format!("compound:field:{KEYS_OF_ONE}"), price)
    }

    fn salt(&self) -> Remedy {
        let price = "The producers change. A salted key loses its order, and its totals must be merged from several \
                     partitions. So salt only the hot key. Records that wait stay in their partition.";
        self.other_key("a salt", format!("salt:{KEYS_OF_ONE}"), price)
    }

    /// A new key only spreads the records. If the consumers were still hot then, it comes with more of them.
    fn other_key(&self, name: &str, rule: String, price: &'static str) -> Remedy {
        let mut remedy = Remedy {
            label: name.to_owned(),
            price,
            settings: vec![(Setting::KEY, rule)],
            ..Remedy::default()
        };
        let of_each = self.rates.iter().sum::<f64>() / self.in_run(self.consumers) as f64;
        let load = self.limit.map(|limit| (1_000.0 * of_each / limit) as u32);
        if self.diagnosis.cause == Cause::HotPartition && Heat::from_load(load).is_hot() {
            let consumers = self.consumers * self.needs(of_each);
            remedy.label += &format!(" with {consumers} consumers");
            remedy.settings.push(self.number(Setting::CONSUMERS, consumers));
            if consumers > self.partitions {
                remedy.label += " and partitions";
                remedy.settings.push(self.number(Setting::PARTITIONS, consumers));
                remedy.command = Some(self.add_partitions(consumers));
            }
        }
        remedy
    }

    fn batches(&self) -> Remedy {
        let work_ms = self.limit.map_or(0.0, |limit| 1_000.0 / limit) * self.factor();
        Remedy {
            label: format!("batches of up to {BATCH_SIZE} records"),
            price: "The consumer changes: it makes one call to its database for many records. The run assumes that \
                    nine tenths of the work is the fixed cost of that call. If one record fails, its whole batch fails.",
            settings: vec![
                (Setting::PROCESSING_MS, format!("{:.3}", 0.1 * work_ms)),
                (Setting::PROCESSING_CALL_MS, format!("{:.3}", 0.9 * work_ms)),
                (Setting::PROCESSING_BATCH_SIZE, BATCH_SIZE.to_string()),
            ],
            ..Remedy::default()
        }
    }

    fn faster_work(&self) -> Remedy {
        let speed_up = self.speed_up();
        let work_ms = self.limit.map_or(0.0, |limit| 1_000.0 / limit / speed_up as f64);
        Remedy {
            label: format!("work that is {speed_up} times as fast"),
            price: "You must find what is slow, for example with a profiler.",
            settings: vec![(Setting::PROCESSING_MS, format!("{:.3}", work_ms * self.factor()))],
            ..Remedy::default()
        }
    }

    fn running_consumers(&self) -> Remedy {
        let consumers = self.partitions.min(3);
        Remedy {
            label: format!("starting {}", count(consumers, "consumer")),
            price: "They continue at the committed offsets, and must work off the lag. Records that retention has \
                    deleted since are lost to the group.",
            settings: vec![self.number(Setting::CONSUMERS, consumers)],
            ..Remedy::default()
        }
    }
}

fn sound_member() -> Remedy {
    Remedy {
        label: "making that member as fast as the others".to_owned(),
        price: "You must find what is different: its machine, or the records of its partitions. A restart costs a \
                rebalance.",
        actions: vec!["slow:c1:off".to_owned()],
        ..Remedy::default()
    }
}

fn dead_letter() -> Remedy {
    Remedy {
        label: "a DLQ for the failing record".to_owned(),
        price: "The consumer changes. Later records overtake that record, and a person must look at it.",
        settings: vec![(Setting::RETRY_POISON, "off".to_owned())],
        ..Remedy::default()
    }
}
