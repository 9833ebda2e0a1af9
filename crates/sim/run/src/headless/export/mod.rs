//! A whole run as a file: its events as JSON Lines, or its metrics as CSV. The columns of the CSV are the
//! engine's [`Metric`]s.
//!
//! The run on the page keeps only its latest events. So an export plays the run again, and gives out the file in
//! pieces.

mod event_json;
use crate::Plan;
pub use event_json::event_json;
use partitura_engine::base::{EventId, Micros};
use partitura_engine::observe::{Metric, MetricScope};
use partitura_engine::sim::{Selection, World};
use serde::{Deserialize, Serialize};

/// The file format of an export.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum ExportFormat {
    /// One event a line, as `partitura run --trace` writes them.
    Trace,
    /// CSV with a column per metric, and a row for each second, for the moment shown on the page, and for the end.
    Metrics,
}

impl ExportFormat {
    /// The file name extension, without the dot.
    #[must_use]
    pub fn extension(self) -> &'static str {
        match self {
            Self::Trace => "jsonl",
            Self::Metrics => "csv",
        }
    }

    /// The number of inputs handled per piece.
    fn inputs_per_piece(self) -> u32 {
        match self {
            // That many never cause more events than the trace keeps.
            Self::Trace => 100,
            // Metrics need no events, and each piece that the page must ask for can cost it a frame.
            Self::Metrics => 2_000,
        }
    }

    /// The media type of a download.
    #[must_use]
    pub fn media_type(self) -> &'static str {
        match self {
            Self::Trace => "application/jsonl",
            Self::Metrics => "text/csv",
        }
    }
}

/// An export in progress, which replays a run and yields the file in pieces.
pub struct Export {
    format: ExportFormat,
    plan: Plan,
    selection: Selection,
    world: World,
    /// Number of the plan's actions that are done.
    done: usize,
    /// The last event in the file.
    written: EventId,
    shown_us: Micros,
    end_us: Micros,
    /// The moment of the next line of metrics; `None` when the file is complete.
    line_us: Option<Micros>,
}

const LINE_EVERY_US: Micros = 1_000_000;

impl Export {
    /// Starts an export from the start to the end of the scenario, or further if the user has played (`furthest_us`) or
    /// acted beyond that. `shown_us` is the moment on the page, and `selection` the topic and group of the metrics.
    /// Fails if the run cannot be played.
    pub fn new(
        plan: Plan,
        selection: Selection,
        shown_us: Micros,
        furthest_us: Micros,
        format: ExportFormat,
    ) -> Result<Self, String> {
        let acted_us = plan.actions.last().map_or(0, |action| action.at_us);
        Ok(Self {
            format,
            selection,
            world: World::new(&plan.setup()?),
            done: 0,
            written: 0,
            shown_us,
            end_us: plan.scenario.until_us.max(furthest_us).max(acted_us),
            line_us: Some(0),
            plan,
        })
    }

    /// How much of the run is written, from 0 to 1.
    pub fn progress(&self) -> f64 {
        self.world.now() as f64 / self.end_us.max(1) as f64
    }

    /// Plays a little further, and returns the next piece of the file, which may be empty. `None` when the file is
    /// complete. `line_us` is the time of the next line of metrics. An export of the trace advances in the same steps.
    pub fn piece(&mut self) -> Option<String> {
        let line_us = self.line_us?;
        let mut text = String::new();

        // Play towards the next action, or towards the next line if that comes first.
        let next_action = self.plan.actions.get(self.done);
        let action = next_action.filter(|action| action.at_us <= line_us);
        let stop_us = action.map_or(line_us, |action| action.at_us);
        let is_there = self.world.run_some(stop_us, self.format.inputs_per_piece());
        if is_there && let Some(action) = action {
            self.world.command(&action.command);
            self.done += 1;
        } else if is_there {
            if self.format == ExportFormat::Metrics {
                text = self.metrics();
            }
            // The moment on the page and the end each get a line, even between two whole seconds.
            let goal_us = if line_us < self.shown_us {
                self.shown_us
            } else {
                self.end_us
            };
            let next_second_us = (line_us + 1).next_multiple_of(LINE_EVERY_US);
            self.line_us = (line_us < goal_us).then_some(next_second_us.min(goal_us));
        }

        if self.format == ExportFormat::Trace {
            for event in self.world.trace().since(self.written) {
                text += &event_json(event, &self.world.names());
                text.push('\n');
                self.written = event.id;
            }
        }
        Some(text)
    }

    /// Returns the CSV row for the current time, preceded by the header at time 0.
    fn metrics(&self) -> String {
        let metrics: Vec<&Metric> = Metric::all()
            .filter(|metric| !matches!(metric.of, MetricScope::Partition | MetricScope::Key))
            .collect();
        let line = Metric::csv_line(&metrics, self.world.focus(&self.selection));
        match self.world.now() {
            0 => Metric::csv_head(&metrics) + &line,
            _ => line,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Run;
    use partitura_engine::setup::parse_action;
    use partitura_lesson::Scenario;
    use std::rc::Rc;

    /// A run of 40 s with a crash by hand, at that moment.
    fn changed_run(now_us: Micros) -> Run {
        let mut run = Run::open(Plan::new(Rc::new(Scenario::built_in("broker-dies").unwrap()))).unwrap();
        run.advance_to(4_000_000, || true);
        run.act(parse_action("rate:240").unwrap()).unwrap();
        run.act(parse_action("crash:b2").unwrap()).unwrap();
        run.advance_to(now_us, || true);
        run
    }

    fn file(run: &Run, format: ExportFormat) -> String {
        let mut export = Export::new(
            run.plan().clone(),
            run.selection().clone(),
            run.now(),
            run.now(),
            format,
        )
        .unwrap();
        std::iter::from_fn(|| export.piece()).collect()
    }

    #[test]
    fn the_metrics_have_each_second_and_the_moment_on_the_page() {
        let run = changed_run(7_250_000);
        let file = file(&run, ExportFormat::Metrics);
        let mut reader = csv::Reader::from_reader(file.as_bytes());
        let lines: Vec<Vec<u64>> = reader.deserialize().map(Result::unwrap).collect();
        assert_eq!((lines.len(), lines[8][0], lines[56][0]), (57, 7_250_000, 55_000_000));
        let named = reader.headers().unwrap().iter().zip(lines[8].iter().copied());
        assert_eq!(named.skip(1).collect::<Vec<_>>(), Metric::of_run(run.focus()));
    }

    mod sweep {
        use super::*;

        #[test]
        fn the_trace_has_all_events_although_the_run_has_forgotten_the_first() {
            let run = changed_run(60_500_000);
            let trace = run.world().trace();
            let names = run.world().names();
            assert!(trace.get(1).is_none());
            let file = file(&run, ExportFormat::Trace);
            assert_eq!(file.lines().count() as u64, trace.count());
            for (line, event) in file.lines().rev().zip(trace.since(0).rev()) {
                assert_eq!(line, event_json(event, &names));
            }
        }
    }
}
