//! The card of a consumer beside the brokers.

use super::descriptions;
use crate::drains;
use crate::drawing::{Click, ConsumerLook, Sheet};
use crate::process::ProcessStatus;
use crate::rates::utilization;
use crate::real_clients::{SHORT_NAME, client_name};
use crate::target::Target;
use partitura_draw::Rect;
use partitura_engine::observe::{ClusterView, ConsumerView, PartitionProgress};
use partitura_format::{compact_down, grouped};
use partitura_lesson::Detail;

/// Draws the card of `consumer` in `rect`, with its state, its symptom and its lag, and makes it clickable.
pub(super) fn draw(sheet: &mut Sheet, consumer: &ConsumerView, rect: Rect) {
    let number = consumer.node.number();
    let symptoms = sheet.shown.marked_symptoms();
    // A consumer without a symptom of its own shows a fault of its whole group.
    let group_fault = symptoms
        .iter()
        .find(|symptom| symptom.is_of_group && symptom.is_fault());
    // Its partitions may all be in topics other than the one shown.
    let has_partitions = !consumer.owned.is_empty() || consumer.owned_elsewhere > 0;

    let mut look = ConsumerLook {
        name: consumer
            .client_id
            .as_ref()
            .map(|id| client_name(&sheet.focus, id, SHORT_NAME)),
        busy: utilization(sheet.focus, number),
        severity: symptoms
            .of_consumer(number)
            .or(group_fault)
            .map(|symptom| symptom.severity),
        ..ConsumerLook::new(
            Some(consumer.node),
            ProcessStatus::from_consumer(consumer),
            has_partitions,
        )
    };
    // A close-up names the card after its service, which is its group, and shows no figures.
    if sheet.style.details.is_close_up() {
        look = look.named_after(&consumer.group);
        look.busy = None;
    } else if sheet.style.details.has(Detail::Lag) && look.status == ProcessStatus::Running && has_partitions {
        look.notes = lag(sheet, consumer);
    }

    let id = format!("consumer-{number}");
    sheet.consumer(&id, &look, rect);
    sheet.target(Target::Consumer(number), rect);
    let description = descriptions::of_consumer(sheet, consumer);
    sheet
        .hotspot(id, rect, description, Click::on(Target::Consumer(number)))
        .value = Some(unprocessed(&sheet.shown.view, consumer));
}

/// The progress in each partition that a consumer owns.
pub(super) fn progress<'v>(
    view: &'v ClusterView,
    consumer: &ConsumerView,
) -> impl Iterator<Item = &'v PartitionProgress> {
    let is_owned = |row: &&PartitionProgress| consumer.owned.iter().any(|owned| owned.partition == row.partition);
    view.group.partitions.iter().filter(is_owned)
}

/// The lag of a consumer: the records in its partitions that it has not processed yet.
pub(super) fn unprocessed(view: &ClusterView, consumer: &ConsumerView) -> u64 {
    progress(view, consumer).map(|progress| progress.waiting).sum()
}

/// Returns the variants of a consumer's lag: with the time to catch up, as `lag 412`, and as a number.
fn lag(sheet: &Sheet, consumer: &ConsumerView) -> Vec<String> {
    let slowest = drains::longest(progress(&sheet.shown.view, consumer).map(|progress| progress.drain));
    let records = unprocessed(&sheet.shown.view, consumer);
    let lag = format!("lag {}", grouped(records));
    let with_time = drains::short(slowest).map(|when| format!("{lag} · {when}"));
    with_time
        .into_iter()
        .chain([lag, format!("lag {}", compact_down(records))])
        .collect()
}
