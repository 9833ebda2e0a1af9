//! Notes on the consequences of a design choice, so that the user need not run a test to learn them.

use super::choice::Chooser;
use partitura_engine::apps::application::FailurePolicy;
use partitura_engine::base::{GroupIndex, Micros};
use partitura_engine::setup::Setting;
use partitura_format::{counted, grouped, time_exact};

impl Chooser<'_> {
    /// Returns a note on the consequences of the current value of `setting`. Empty for most settings.
    pub(super) fn note(&self, setting: &Setting) -> String {
        if setting == Setting::KEY {
            self.on_key()
        } else if setting == Setting::CONSUMERS {
            self.on_consumers()
        } else if setting == Setting::WORKERS {
            self.on_workers().unwrap_or_default()
        } else if setting == Setting::SINK_DEDUP {
            self.on_dedup().unwrap_or_default()
        } else if setting == Setting::RETRY_DELAYS_MS {
            self.on_waits().unwrap_or_default()
        } else {
            String::new()
        }
    }

    fn on_key(&self) -> String {
        let subject = self.challenge.map_or("subject", |challenge| &challenge.subject);
        match self.value(Setting::KEY).as_str() {
            "subject" => format!("One {subject} stays in one partition, and in order."),
            "none" => "Producers fill one partition after the other, so there is no order. A record still says \
                             what it is about, but a stream step counts only by key."
                .to_owned(),
            _ => format!("One {subject} spreads over several keys, and loses its order. Its counts need a merge."),
        }
    }

    /// Says how fast each consumer of the part's group works, and how many get no partition.
    fn on_consumers(&self) -> String {
        let group = &self.setup.groups[self.home];
        let inputs = self.setup.topics_of(GroupIndex(self.home)).into_iter();
        let partitions: u64 = inputs.map(|topic| u64::from(self.setup.topics[topic].partitions)).sum();
        let each = if group.application.workers > 1 {
            "Each of their workers"
        } else {
            "Each"
        };
        let pace = pace(group.record_us()).map(|pace| format!("{each} handles {pace}. "));
        let idle = match u64::from(group.consumers).saturating_sub(partitions) {
            0 => ".".to_owned(),
            1 => ", so one has no work.".to_owned(),
            idle => format!(", so {idle} have no work."),
        };
        format!(
            "{}They share {}{idle}",
            pace.unwrap_or_default(),
            counted(partitions, "partition")
        )
    }

    fn on_workers(&self) -> Option<String> {
        if self.setup.groups[self.home].application.workers <= 1 {
            return None;
        }
        let price = self.challenge.map_or(String::new(), |challenge| {
            format!(" Each extra thread costs ${} a month.", challenge.prices.worker)
        });
        Some(format!("They need no partition of their own.{price}"))
    }

    fn on_dedup(&self) -> Option<String> {
        let database = self
            .challenge?
            .database(&self.setup.groups[self.home].downstream.name)?;
        let plain = pace(database.write_us)?;
        let with_dedup = pace(database.write_us + database.dedup_us)?;
        (plain != with_dedup)
            .then(|| format!("To recognise it takes time: a consumer then handles {with_dedup}, not {plain}."))
    }

    fn on_waits(&self) -> Option<String> {
        let application = &self.setup.groups[self.home].application;
        if !application.forwards_records() || application.policy == FailurePolicy::Stop {
            return None;
        }
        let waits = (1..=application.delays.count()).filter_map(|attempt| application.delay_after(attempt.into()));
        let total = time_exact(waits.sum());
        let blocking = if application.policy.blocks_consumer() {
            " Its consumer does nothing else meanwhile."
        } else {
            ""
        };
        Some(format!("A record is given up after {total}.{blocking}"))
    }
}

/// Formats the throughput for a processing time of `each_us` per record: `330 a second`, `one in 2 s`. `None` if
/// `each_us` is 0.
fn pace(each_us: Micros) -> Option<String> {
    Some(match 1_000_000_u64.checked_div(each_us)? {
        0 | 1 => format!("one in {}", time_exact(each_us)),
        per_s => format!("{} a second", grouped(per_s)),
    })
}
