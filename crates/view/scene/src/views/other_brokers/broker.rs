//! A broker that is compared with Kafka: RabbitMQ, SQS or Pulsar.

use super::MAX_LANES;
use super::jobs::Job;
use super::row::{ProductRow, SideJobs};
use crate::drawing::{Click, Sheet};
use crate::target::{SystemPart, Target};
use partitura_draw::{Ink, RecordLook, Rect};
use partitura_engine::apps::systems::OtherBroker;
use partitura_engine::base::{Micros, System};
use partitura_format::{counted, grouped};
use partitura_run::Run;
use partitura_run::derived::projections::other_brokers::OtherBrokerHistory;

/// How long a job that did not reach the broker stays in the picture.
const DROPPED_US: Micros = 30_000_000;

/// A broker other than Kafka, with its model and its history.
pub(super) struct ComparedBroker<'r> {
    pub(super) product: System,
    pub(super) model: &'r OtherBroker,
    pub(super) history: &'r OtherBrokerHistory,
}

impl<'r> ComparedBroker<'r> {
    /// Returns the broker `product` of a run, or `None` if the run does not have it.
    pub(super) fn from_run(run: &'r Run, product: System) -> Option<Self> {
        Some(Self {
            product,
            model: run.world().other_broker(product)?,
            history: run.projections().other_brokers.of(product)?,
        })
    }

    /// The lane of its row that has its queue or log. The exchange of RabbitMQ and the brokers of Pulsar are above that.
    pub(super) fn main_lane(&self) -> usize {
        match self.product {
            System::Sqs => 0,
            _ => 1,
        }
    }

    /// The number of lanes in its row. One lies below the queue or log, for the jobs that are set aside.
    pub(super) fn lanes(&self) -> usize {
        self.model.consumers().len().clamp(self.main_lane() + 2, MAX_LANES)
    }

    /// Draws the title of its row, and registers `rect` for a step to highlight. `about` begins its description.
    pub(super) fn introduce(&self, sheet: &mut Sheet, row: &ProductRow, note: &str, rect: Rect, about: &str) {
        row.draw_title(sheet, self.product.title(), self.model.waiting(), note);
        self.add_part(sheet, rect, about);
    }

    pub(super) fn add_part(&self, sheet: &mut Sheet, rect: Rect, about: &str) {
        let description = format!("{about} It has {} to do.", counted(self.model.waiting(), "job"));
        let click = match self.product {
            System::Pulsar => Click::on(Target::System(SystemPart::System(self.product), None)),
            _ => Click::NOTHING,
        };
        sheet.part(self.product.name(), rect, description, click);
    }

    /// Returns the groups of lost jobs to draw beside the broker's queue: its dead letters, and the jobs that have
    /// lately failed to reach it. A job is a record of the run. Empty groups are left out.
    pub(super) fn losses(&self, now: Micros) -> Vec<SideJobs> {
        let metrics = self.model.metrics();
        let dead = SideJobs {
            id: format!("dead-{}", self.product.name()),
            label: "DLQ".to_owned(),
            ink: Ink::Bad,
            look: RecordLook::Dead,
            // Neither kind of job has a timeout to draw.
            jobs: Vec::from_iter(self.history.dead.iter().map(|id| (Job::from(*id), None))),
            count: metrics.dead,
            description: format!("{} has {}.", self.product.title(), counted(metrics.dead, "dead letter")),
        };
        // The newest come first.
        let recent = self.history.dropped.iter();
        let recent = recent.take_while(|(_, at_us)| now.saturating_sub(*at_us) < DROPPED_US);
        let dropped = SideJobs {
            id: format!("dropped-{}", self.product.name()),
            label: format!("{} not sent", grouped(metrics.dropped)),
            ink: Ink::Bad,
            look: RecordLook::Failed,
            jobs: Vec::from_iter(recent.map(|(id, _)| (Job::from(*id), None))),
            count: metrics.dropped,
            description: format!(
                "{} did not reach {}.",
                counted(metrics.dropped, "job"),
                self.product.title()
            ),
        };
        Vec::from_iter([dead, dropped].into_iter().filter(|side| !side.jobs.is_empty()))
    }
}

/// Returns the share of a wait of `whole_us` that is left until `until_us`, from 0 to 1.
pub(super) fn share_left(until_us: Micros, whole_us: Micros, now: Micros) -> f64 {
    (until_us.saturating_sub(now) as f64 / whole_us.max(1) as f64).min(1.0)
}
