//! Turns a sizing result into a run that the simulator can play.

use crate::inputs::SizingInputs;
use crate::numbers::whole;
use crate::size::ClusterSize;
use partitura_engine::base::Limits;
use partitura_engine::setup::Setting;
use partitura_format::{bytes_rounded, counted, four_digits_rounded, grouped};
use partitura_run::headless::trial::Script;
use partitura_run::plan::link::Task;

/// The highest rate, in records per second, that a browser simulates with ease.
const LIGHT_RATE: f64 = 20_000.0;
/// The highest write throughput, in bytes per second, that a browser simulates with ease.
const LIGHT_WRITES: f64 = 50e6;
/// The largest record that fits Kafka's default limits of a request and a batch.
const LARGEST_RECORD_BYTES: f64 = 1e6;
/// The simulated time at which the link opens the run. The consumer group has formed by then.
const OPENS_AT_US: u64 = 10_000_000;

/// A sizing result scaled down so that the simulator can play it, with the average load and one consumer group.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct PlayableRun {
    /// The factor by which the record rate was divided to fit the simulator.
    pub factor: u64,
    /// The sizing result for the scaled-down rate.
    pub size: ClusterSize,
}

impl PlayableRun {
    /// Divides the rate by a whole factor, until the cluster for that rate fits the engine's limits.
    ///
    /// # Errors
    /// Sentences that say why no run fits.
    pub fn new(full: &ClusterSize) -> Result<Self, String> {
        let inputs = full.inputs;
        let refusal = |why: &str| format!("The simulator cannot play this. {why}");
        if inputs.record_bytes / inputs.compression > LARGEST_RECORD_BYTES {
            let max_size = bytes_rounded(LARGEST_RECORD_BYTES);
            return Err(refusal(&format!(
                "Records above {max_size} need higher limits than Kafka's defaults."
            )));
        }

        // Start with the smallest factor at which a browser simulates both the records and the bytes with ease.
        let mut factor = whole((inputs.rate / LIGHT_RATE).max(full.load.writes / LIGHT_WRITES)) as u64;
        while factor as f64 <= inputs.rate {
            let rate = (inputs.rate / factor as f64).floor();
            let size = ClusterSize::new(SizingInputs { rate, ..inputs });
            if size.brokers <= Limits::MAX_BROKERS.into()
                && size.partitions <= Limits::MAX_PARTITIONS.into()
                && size.consumers <= Limits::MAX_CONSUMERS.into()
            {
                return Ok(Self { factor, size });
            }
            if rate == 1.0 {
                break;
            }
            // Large factors grow in steps of a tenth, and the last try is one record per second.
            factor = (factor + (factor / 10).max(1)).min(inputs.rate as u64);
        }
        Err(refusal(
            "At a size that fits, it would send less than one record per second.",
        ))
    }

    /// Returns the number of brokers in the run. There are at least three, because three of them are also controllers.
    pub fn brokers(&self) -> u64 {
        self.size.brokers.max(3)
    }

    /// Says how large the run is.
    pub fn summary(&self) -> String {
        let size = &self.size;
        let scale = match self.factor {
            1 => "You can play it with".to_owned(),
            factor => format!("The simulator plays it {} times smaller:", grouped(factor)),
        };
        let group = if size.inputs.groups > 1.0 {
            " It plays one of the groups."
        } else {
            ""
        };
        format!(
            "{scale} {}, {}, {} and {}/s.{group}",
            counted(self.brokers(), "broker"),
            counted(size.partitions, "partition"),
            counted(size.consumers, "consumer"),
            counted(size.inputs.rate as u64, "record")
        )
    }

    /// Returns the URL fragment that opens the run, without the `#`.
    ///
    /// # Errors
    /// A message about the first setting that the simulator refuses.
    pub fn fragment(&self) -> Result<String, String> {
        let mut script = Script::default();
        for (setting, value) in self.settings() {
            script.set(setting, value);
        }
        script.link(None, OPENS_AT_US, &self.task())
    }

    /// Returns the settings of the scaled-down run, each with its value as text.
    fn settings(&self) -> [(&'static Setting, String); 12] {
        let inputs = &self.size.inputs;
        // Processing one poll takes about a second at most, so slow consumers stay far from `max.poll.interval.ms`. 500
        // is Kafka's default for `max.poll.records`.
        let poll_records = (1000.0 / inputs.processing_ms).clamp(1.0, 500.0).floor();
        [
            (Setting::BROKERS, self.brokers().to_string()),
            (Setting::PARTITIONS, self.size.partitions.to_string()),
            (Setting::CONSUMERS, self.size.consumers.to_string()),
            (Setting::RATE, inputs.rate.to_string()),
            (Setting::REPLICATION_FACTOR, inputs.copies.to_string()),
            // The usual 2, but lower if writes would otherwise stop when one replica fails.
            (
                Setting::MIN_INSYNC_REPLICAS,
                (inputs.copies - 1.0).clamp(1.0, 2.0).to_string(),
            ),
            (
                Setting::VALUE_BYTES,
                whole(inputs.record_bytes / inputs.compression).to_string(),
            ),
            // Rounded to whole microseconds.
            (
                Setting::PROCESSING_MS,
                ((inputs.processing_ms * 1000.0).round() / 1000.0).to_string(),
            ),
            (Setting::MAX_POLL_RECORDS, poll_records.to_string()),
            (
                Setting::BROKER_BYTES_PER_SECOND,
                (inputs.disk_mb_per_s * 1e6).round().to_string(),
            ),
            // The formulas assume an even load. Keys and sticky batches do not give one.
            (Setting::KEY, "none".to_owned()),
            (Setting::PARTITIONER_CLASS, "round-robin".to_owned()),
        ]
    }

    fn task(&self) -> Task {
        let scale = match self.factor {
            1 => String::new(),
            factor => format!("This run is {} times smaller than your result. ", grouped(factor)),
        };
        Task {
            title: "The cluster that you calculated".to_owned(),
            text: format!(
                "{scale}It has the average load, spread evenly over the partitions. \
                 Raise the rate to the peak of {}, remove consumers and watch the lag, or crash a broker.",
                four_digits_rounded(self.size.load.peak_rate.floor())
            ),
        }
    }
}
