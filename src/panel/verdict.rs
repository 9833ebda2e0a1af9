//! The panel *Result* of a run with real clients: the server's verdict, and the records behind it.

use super::events::show_causes_by_id;
use crate::components::button::button;
use crate::components::data_table::{DataTable, TableCell, TableRow, headings};
use crate::components::record_chip::RecordChip;
use crate::context::{Pace, RunContext, use_run};
use partitura_engine::sim::ExternalTopicReport;
use partitura_engine::trace::DeliveryOutcome;
use partitura_format::counted;
use partitura_scene::panel::verdict::{Verdict, VerdictLine, VerdictRecord};
use yew::prelude::*;

/// Shows what has become of the records of real clients: their counts, a summary of each client, and the records that
/// were lost or duplicated.
#[partitura_component::component]
pub(super) fn VerdictPanel() -> Html {
    let context = use_run(Pace::Panel);
    let page = context.read();
    let verdict = Verdict::new(page.panel_run().world(), &context.shown(page.layout.side).palette);
    let rows: Vec<_> = verdict.lines.iter().map(row).collect();
    html! {
        <div class="panel-body live-verdict" data-testid="live-verdict">
            <DataTable ruled=true head={headings(["Records of real clients", "so far"])} {rows} />
            { topics(&verdict.topics) }
            if !verdict.clients.is_empty() {
                <dl data-testid="verdict-clients">
                    for (name, summary) in &verdict.clients { <dt>{ name }</dt><dd>{ summary }</dd> }
                </dl>
            }
            { for verdict.lines.iter().filter(|line| !line.records.is_empty()).map(|line| list(&context, line)) }
            <p class="verdict-note">
                { "Click a broker for a fault. Your clients have their own settings. To change the cluster, use an \
                   admin client, or start the server with " }<code translate="no">{ "--set NAME=VALUE" }</code>{ "." }
            </p>
        </div>
    }
}

fn row(line: &VerdictLine) -> TableRow {
    let count = TableCell::count(line.count).test_id(format!("verdict-{}", line.id));
    TableRow::new([
        TableCell::heading(html! { <>{ line.name }<small>{ line.about }</small></> }),
        count.class("plain").class(line.is_fault.then_some("bad")),
    ])
}

/// Renders a table with the number of lost and duplicated records in each topic of real clients.
fn topics(topics: &[ExternalTopicReport]) -> Html {
    if topics.is_empty() {
        return Html::default();
    }
    let row = |report: &ExternalTopicReport| {
        let fault = |count| {
            TableCell::count(count)
                .class("plain")
                .class((count > 0).then_some("bad"))
        };
        TableRow::new([
            TableCell::heading(report.topic.clone()),
            fault(report.metrics.outcomes.lost),
            fault(report.metrics.outcomes.stored_twice),
        ])
    };
    let rows: Vec<_> = topics.iter().map(row).collect();
    let head = headings([
        "Topic",
        DeliveryOutcome::Lost.label(),
        DeliveryOutcome::StoredTwice.label(),
    ]);
    html! { <DataTable ruled=true class="verdict-topics" {head} {rows} /> }
}

fn list(context: &RunContext, line: &VerdictLine) -> Html {
    let more = line.count.saturating_sub(line.records.len() as u64);
    html! {
        <section class="ledger-rows" aria-label={format!("Records {}", line.name)}>
            <h3>{ line.name }</h3>
            <ol data-testid={format!("verdict-rows-{}", line.id)}>
                { for line.records.iter().map(|one| record(context, one)) }
            </ol>
            if more > 0 { <p class="empty">{ format!("and {}", counted(more, "more record")) }</p> }
        </section>
    }
}

/// Renders a lost or duplicated record. A click shows its content, if the log still has it.
fn record(context: &RunContext, record: &VerdictRecord) -> Html {
    let content = record.content;
    let onclick = context.on_change(move |page, _| page.layout.real_records = content.into_iter().collect());
    let why = |event| {
        let show = context.callback(move |context, _| show_causes_by_id(context, event));
        button("ghost verdict-why", "verdict-why").on(show).text("Why?")
    };
    html! {
        <li>
            <button type="button" title="Show its value" disabled={content.is_none()} {onclick}>
                if let Some(mark) = record.mark.clone() { <RecordChip {mark} round=true /> } else { <span /> }
                <span class="ledger-what"><strong>{ &record.key }</strong></span>
                <span class="mono" translate="no">{ &record.location }</span>
            </button>
            { record.lost_by.map(why) }
        </li>
    }
}
