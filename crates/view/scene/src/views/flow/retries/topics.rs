//! The retry topics and the dead-letter topic, each with the partition that its strip shows.

use crate::drawing::Sheet;
use crate::views::flow::Flow;
use partitura_engine::apps::application::ConsumerRole;
use partitura_engine::base::Micros;
use partitura_engine::observe::SideLog;
use partitura_format::{counted, time_exact};
use partitura_lesson::Detail;
use std::cmp::Reverse;

/// With this many records in each partition, any partition shows what the topic does.
const BUSY: u64 = 8;

/// A retry topic or the dead-letter topic.
pub(in crate::views::flow) struct SideTopic<'r> {
    pub(super) role: ConsumerRole,
    pub(super) name: String,
    /// How long a record waits in a retry topic; `None` for the dead-letter topic.
    pub(super) delay_us: Option<Micros>,
    /// The partition that is drawn; `None` until the topic exists.
    pub(super) shown: Option<SideLog<'r>>,
    pub(super) partitions: usize,
    /// The number of records that wait in all partitions.
    pub(in crate::views::flow) waiting: u64,
    /// The number of records that have come to the topic.
    pub(super) entered: u64,
    /// The number of retries that have succeeded, or of dead letters that were redriven.
    pub(super) done: u64,
}

impl SideTopic<'_> {
    /// The id of the topic's row.
    pub(super) fn id(&self) -> String {
        match self.role {
            ConsumerRole::Retry(tier) => format!("retry-{tier}"),
            _ => "dead-letters".to_owned(),
        }
    }

    /// The number of offsets from the cursor of the drawn partition to its end.
    pub(in crate::views::flow) fn backlog(&self) -> u64 {
        self.shown.map_or(0, |side| side.log.end().since(side.next).offsets())
    }

    /// The instance of the topic's tiles.
    pub(super) fn instance(&self) -> u16 {
        match self.role {
            ConsumerRole::Retry(tier) => tier.into(),
            _ => u8::MAX.into(),
        }
    }

    /// Returns the topic's tooltip: what it holds, and what has come of its records.
    pub(in crate::views::flow) fn description(&self) -> String {
        let name = &self.name;
        // A retry topic has a delay, and the DLQ has none. `done` counts successful retries, or redriven records.
        match self.delay_us {
            Some(delay_us) => {
                let waiting = counted(self.waiting, "record");
                let delay = time_exact(delay_us);
                format!(
                    "{name} holds {waiting} for {delay} each: {} written, {} succeeded",
                    self.entered, self.done
                )
            }
            None if self.done == 0 => format!("{name} has {}", counted(self.waiting, "dead letter")),
            None => format!(
                "{name} has {}, and keeps {} that a redrive has read",
                counted(self.waiting, "dead letter"),
                self.done
            ),
        }
    }
}

/// Returns the shown group's retry topics and its DLQ, as far as the picture shows them.
pub(in crate::views::flow) fn side_topics<'r>(sheet: &Sheet<'r>, flow: &Flow) -> Vec<SideTopic<'r>> {
    let focus = sheet.focus;
    let roles = focus.group().side_roles();
    let is_chosen = |detail| sheet.style.details.is_chosen(detail);
    if roles.is_empty() || is_chosen(Detail::OneTopic) || flow.share_group.is_some() {
        return Vec::new();
    }

    let view = focus.retries();
    let retry_logs = focus.retry_logs();
    let topic = |role: ConsumerRole| {
        let logs = retry_logs.logs(role);
        let tier = view.tiers.iter().find(|tier| role == ConsumerRole::Retry(tier.tier));
        let counts = sheet.run.projections().retries.counts(role);
        let (waiting, entered, done) = match tier {
            Some(tier) => (tier.waiting, counts.written, counts.processed),
            // The only side topic that is not a retry tier is the DLQ.
            None => (view.dead, view.counters.sent_to_dead_letters, view.counters.redriven),
        };
        SideTopic {
            role,
            name: focus.topic_for(role),
            delay_us: tier.map(|tier| tier.delay_us),
            shown: choose_partition(sheet, flow, &logs),
            partitions: logs.len(),
            waiting,
            entered,
            done,
        }
    };
    // A step about the DLQ still shows the retry topics while records wait in them.
    let hides_retries = is_chosen(Detail::OnlyDlq) && view.tiers.iter().all(|tier| tier.waiting == 0);
    let is_needed = |role: &ConsumerRole| !hides_retries || !matches!(role, ConsumerRole::Retry(_));
    roles.into_iter().filter(is_needed).map(topic).collect()
}

/// Chooses the one partition of a retry topic or the DLQ that is drawn, preferably one with a named record. In a quiet
/// topic, the next best is one where records wait. A busy topic ignores that, or the choice would keep changing.
fn choose_partition<'r>(sheet: &Sheet, flow: &Flow, logs: &[SideLog<'r>]) -> Option<SideLog<'r>> {
    let is_busy = logs.iter().all(|side| side.log.end() >= BUSY);
    let first_named_partition = flow.traffic.named.all().first().map(|record| record.partition);
    logs.iter().copied().max_by_key(|side| {
        // A followed record that is on its way to or from the partition counts as named.
        let is_awaited = sheet.legs().iter().any(|leg| leg.partition == side.id);
        let has_named = is_awaited || !sheet.named_offsets(side.log).is_empty();
        // A simplified picture prefers the partition with the same index as the first named record's.
        let is_of_first_named =
            sheet.style.is_simplified && Some(side.id.index) == first_named_partition && side.log.records() > 0;
        // The criteria by priority. The lowest index breaks a tie.
        (
            has_named,
            is_of_first_named,
            !is_busy && side.waiting > 0,
            side.log.records() > 0,
            Reverse(side.id.index),
        )
    })
}
