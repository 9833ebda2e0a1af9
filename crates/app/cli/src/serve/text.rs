//! Formats the verdict of `partitura serve` as text: acknowledged, lost and duplicated records, and the clients.

use partitura_engine::sim::{ExternalClientReport, ExternalRecordReport};
use partitura_engine::trace::{DeliveryOutcome, DuplicateKind};
use partitura_format::counted;
use partitura_run::derived::real_client;
use partitura_serve::ServeVerdict;
use std::fmt::Display;

/// The maximum number of lost or duplicated records that are listed individually.
const NAMED: usize = 5;

/// Formats the verdict of `partitura serve`, one figure per line: what became of the clients' records, which errors
/// were injected, and which clients took part.
pub(super) fn of(verdict: &ServeVerdict) -> String {
    let report = &verdict.report;
    let metrics = verdict.report.metrics;
    let mut lines = vec![line("acknowledged", metrics.acknowledged)];
    // A duplicate comes from a producer's retry, or repeats an earlier record with the same or a new timestamp.
    let duplicates = |how: DuplicateKind| line(how.label(), format!("{} ({})", metrics.repeats(how), how.about()));
    lines.push(line(DeliveryOutcome::Lost.label(), metrics.outcomes.lost));
    lines.extend(named(&report.lost_records, metrics.outcomes.lost));
    lines.push(duplicates(DuplicateKind::Retry));
    lines.extend(named(&report.records_stored_twice, metrics.outcomes.stored_twice));
    lines.extend([DuplicateKind::SameTimestamp, DuplicateKind::NewTimestamp].map(duplicates));
    lines.push(line("never fetched", metrics.never_fetched));
    if metrics.sent_without_acks > 0 {
        let sent = metrics.sent_without_acks;
        let missing = metrics.missing_without_acks;
        lines.push(line(
            "with acks=0",
            format!("{sent} sent, {missing} of them not stored"),
        ));
    }
    if verdict.refused_at_limit > 0 {
        let refused = format!("{} at a limit of the server", verdict.refused_at_limit);
        lines.push(line(DeliveryOutcome::Refused.label(), refused));
    }
    for injection in &report.injected {
        let error = injection.error;
        let requests = counted(injection.times, &format!("{} request", injection.request));
        lines.push(line(
            "injected",
            format!("{error} for {requests} of {}", injection.client_id),
        ));
    }
    for injection in &verdict.not_injected {
        let error = &injection.error;
        let requests = counted(injection.times.into(), &format!("{} request", injection.request));
        lines.push(line(
            "not injected",
            format!("{error} for {requests} that did not come"),
        ));
    }
    for config in &verdict.configs_not_followed {
        lines.push(line(
            "not followed",
            format!("{config} is stored, but has no effect here"),
        ));
    }
    lines.extend(report.clients.iter().map(client));
    let played = verdict.actions_played;
    let actions = verdict.actions_in_script;
    if played < actions {
        lines.push(line(
            "note",
            format!("the run ended after {played} of the script's {actions} actions"),
        ));
    }
    lines.push(line("digest", &verdict.digest));
    lines.join("\n")
}

fn line(name: &str, value: impl Display) -> String {
    format!("{name:<21}  {value}")
}

/// Lists the first [`NAMED`] records, and says how many of `all` are left out.
fn named(records: &[ExternalRecordReport], all: u64) -> impl Iterator<Item = String> {
    let line = |record: &ExternalRecordReport| {
        let key = record.key.as_ref().map_or_default(|key| format!(", key {key}"));
        format!("  {}-{} offset {}{key}", record.topic, record.partition, record.offset)
    };
    let more = all.checked_sub(NAMED as u64).filter(|more| *more > 0);
    records
        .iter()
        .take(NAMED)
        .map(line)
        .chain(more.map(|more| format!("  and {more} more")))
}

fn client(client: &ExternalClientReport) -> String {
    let id = if client.client_id.is_empty() {
        "(no id)"
    } else {
        &client.client_id
    };
    line("client", format!("{id}: {}", real_client::summary(client)))
}
