//! The job that prints the measurements of the simulated producer while a performance test runs
//! (`ProducerPerformance.Stats`).

use crate::call::Call;
use crate::job::Job;
use crate::thrown::{JavaException, Outcome, Stop};
use crate::tools::producer::too_large;
use partitura_engine::apps::systems::{ConsoleProducer, PerfReport, PerfStats};
use partitura_engine::base::ErrorCode;
use partitura_engine::command::{AdminCall, Fields};

/// The maximum number of exceptions printed per error code. The real tool prints one for every failed record.
const MAX_EXCEPTIONS: u64 = 10;

pub(super) struct PerfTestJob {
    topic: String,
    fields: Fields,
    /// The number of reporting intervals printed so far. `exceptions` counts the printed exceptions per error code.
    windows: usize,
    exceptions: Vec<u64>,
}

impl PerfTestJob {
    pub(super) fn new(topic: String, fields: Fields) -> Self {
        Self {
            topic,
            fields,
            windows: 0,
            exceptions: Vec::new(),
        }
    }

    /// Prints the reporting intervals and the exceptions that are new since the last call. `self.windows` and
    /// `self.exceptions` count those that are printed.
    fn print_news(&mut self, call: &Call, report: &PerfReport) {
        for window in report.windows.iter().skip(self.windows) {
            let [rate, megabytes, mean, max_ms] = metrics(window);
            call.out(&format!(
                "{} records sent, {rate:.1} records/sec ({megabytes:.2} MB/sec), {mean:.1} ms avg latency, {max_ms:.1} \
                ms max latency.",
                window.records
            ));
        }
        self.windows = report.windows.len();

        // `report.failed` counts the records of each error. Each prints an exception, up to `MAX_EXCEPTIONS` per error.
        self.exceptions.resize(report.failed.len(), 0);
        for (index, (error, count)) in report.failed.iter().enumerate() {
            let due = MAX_EXCEPTIONS.min(*count);
            for _ in self.exceptions[index]..due {
                call.err(&self.exception(*error).to_string());
            }
            self.exceptions[index] = due;
        }
    }

    fn exception(&self, error: ErrorCode) -> JavaException {
        let value_bytes = self.fields.number("record.size").unwrap_or(0);
        if error == ErrorCode::MessageTooLarge
            && let Some(thrown) = too_large(None, value_bytes.try_into().unwrap_or(u32::MAX), &self.fields)
        {
            return thrown;
        }
        JavaException::from_error(error)
    }

    /// Prints the summary of all records, a second one without the warm-up if there was one, and a note on how to read
    /// them.
    fn print_end(&self, call: &Call, report: &PerfReport) {
        call.out(&summary(&report.total, ""));
        if self.fields.get("warmup.records").is_some() && report.steady.records > 0 {
            call.out(&summary(&report.steady, "steady state "));
        }
        let failed: u64 = report.failed.iter().map(|(_, count)| count).sum();
        if failed > 0 {
            call.note(&format!(
                "The exit status is 0, although {failed} records were not stored."
            ));
        } else if call.world().trace().counters().sent >= call.world().setup().limits.records {
            call.note("The test has ended early, because the run has reached records.max.");
        } else {
            call.note(
                "These figures are those of the simulated network and disks. They say nothing about your hardware.",
            );
        }
    }

    fn close(&self, call: &mut Call, end: Stop) -> Outcome {
        // A run that is at its limit rejects the action. The test then runs to its end.
        _ = call.admin(AdminCall::CloseProducer, &self.topic, Fields::default());
        Err(end)
    }
}

impl Job for PerfTestJob {
    /// Prints the progress of the simulated test, and closes its producer once it has ended or a transaction has
    /// failed. Returns `Ok` while the test continues.
    fn poll(&mut self, call: &mut Call) -> Outcome {
        let Some(test) = call.world().console_producer().and_then(ConsoleProducer::test) else {
            return Err(Stop::Unsupported(
                "The test has ended. The timeline says why.".to_owned(),
            ));
        };
        let report = test.report();
        self.print_news(call, report);
        let end = match report.thrown {
            Some(exception) => Stop::Unsupported(format!(
                "A transaction of the test has failed with {}.",
                exception.name()
            )),
            None if report.has_ended => {
                self.print_end(call, report);
                Stop::Exit(0)
            }
            None => return Ok(()),
        };
        self.close(call, end)
    }

    fn interrupt(&mut self, call: &mut Call) -> Outcome {
        self.close(call, Stop::Exit(130))
    }
}

/// Returns records per second, MiB per second, and the mean and maximum latency in ms.
fn metrics(stats: &PerfStats) -> [f64; 4] {
    let seconds = (stats.until_us / 1_000).saturating_sub(stats.from_us / 1_000).max(1) as f64 / 1_000.0;
    let sum_ms: u64 = stats.latencies.iter().map(|(ms, records)| ms * records).sum();
    [
        stats.records as f64 / seconds,
        stats.bytes as f64 / 1_048_576.0 / seconds,
        sum_ms as f64 / stats.records as f64,
        stats.latencies.keys().last().map_or(0.0, |ms| *ms as f64),
    ]
}

/// Returns a latency percentile in ms. A `permille` of 990 gives p99.
fn percentile(stats: &PerfStats, permille: u64) -> u64 {
    let mut seen = 0;
    let found = stats.latencies.iter().find(|(_, records)| {
        seen += **records;
        seen > stats.records * permille / 1_000
    });
    found.map_or(0, |(ms, _)| *ms)
}

fn summary(stats: &PerfStats, kind: &str) -> String {
    let [rate, megabytes, mean, max_ms] = metrics(stats);
    let [p50, p95, p99, p999] = [500, 950, 990, 999].map(|permille| percentile(stats, permille));
    format!(
        "{} {kind}records sent, {rate:.6} records/sec ({megabytes:.2} MB/sec), {mean:.2} ms avg latency, \
        {max_ms:.2} ms max latency, {p50} ms 50th, {p95} ms 95th, {p99} ms 99th, {p999} ms 99.9th.",
        stats.records
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_summary_follows_from_the_latencies() {
        let stats = PerfStats {
            from_us: 1_000_000,
            until_us: 3_000_000,
            records: 100,
            bytes: 1 << 20,
            latencies: [(2, 50), (4, 49), (104, 1)].into(),
        };
        assert_eq!(
            summary(&stats, ""),
            "100 records sent, 50.000000 records/sec (0.50 MB/sec), 4.00 ms avg latency, 104.00 ms max latency, \
            4 ms 50th, 4 ms 95th, 104 ms 99th, 104 ms 99.9th."
        );
    }
}
