//! The verdict of a server, for a person.

use partitura_engine::sim::{ExternalClientReport, ExternalRecordReport};
use partitura_run::real_client;
use partitura_serve::ServeVerdict;

/// The most records that are named in a line of their own.
const NAMED: usize = 5;

pub(super) fn of(verdict: &ServeVerdict) -> String {
    let (report, figures) = (&verdict.report, verdict.report.figures);
    let mut lines = vec![
        format!("acknowledged   {}", figures.acknowledged),
        format!("lost           {}", figures.lost),
    ];
    lines.extend(named(&report.lost_records, figures.lost));
    lines.push(format!("stored again   {}", figures.stored_again));
    lines.extend(named(&report.records_stored_again, figures.stored_again));
    lines.push(format!("never fetched  {}", figures.never_fetched));
    if figures.sent_without_acks > 0 {
        lines.push(format!(
            "with acks=0    {} sent, {} of them not stored",
            figures.sent_without_acks, figures.missing_without_acks
        ));
    }
    if verdict.refused_at_limit > 0 {
        lines.push(format!(
            "refused        {} at a limit of the server",
            verdict.refused_at_limit
        ));
    }
    lines.extend(report.clients.iter().map(client));
    if verdict.actions_played < verdict.actions_in_script {
        lines.push(format!(
            "note           the run ended after {} of the script's {} actions",
            verdict.actions_played, verdict.actions_in_script
        ));
    }
    lines.push(format!("digest         {}", verdict.digest));
    lines.join("\n")
}

fn named(records: &[ExternalRecordReport], all: u64) -> impl Iterator<Item = String> {
    let line = |record: &ExternalRecordReport| {
        let key = record
            .key
            .as_ref()
            .map(|key| format!(", key {key}"))
            .unwrap_or_default();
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
    format!("client         {id}: {}", real_client::summary(client))
}
