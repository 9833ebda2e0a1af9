//! Renders the table of lags.

use crate::components::data_table::{DataTable, TableCell, TableRow, headings};
use partitura_engine::observe::PartitionProgress;
use partitura_scene::panel::lag::{LagRow, remedies, rows, sum};
use std::iter::once;
use yew::{Html, html};

/// Renders the consumer lag of each partition. The table can be long, so it starts collapsed and shows only the total.
pub fn lag_table(partitions: &[PartitionProgress]) -> Html {
    if partitions.is_empty() {
        return Html::default();
    }
    // `sum.gone` is the time until the total lag is gone, as text. A dash means that there is no lag.
    let sum = sum(partitions);
    let mut head = headings(["committed lag", "in/s", "out/s", "done in"]);
    head.insert(
        0,
        TableCell::heading(html! { <span class="visually-hidden">{ "Partition" }</span> }),
    );
    // A row for each partition, and the sum as the last one.
    let rows: Vec<_> = rows(partitions).iter().chain([&sum]).flat_map(lines).collect();
    html! {
        <details class="lag" data-testid="lag">
            <summary>
                <span>{ "Committed lag" }</span>
                <span class="mono">{ &sum.lag }</span>
                <span class={if sum.gone == "never" { "never" } else { "" }} data-testid="lag-gone">
                    { match sum.gone.as_str() {
                        "never" => "never catches up".to_owned(),
                        "–" => "caught up".to_owned(),
                        gone => format!("catches up in {gone}"),
                    } }
                </span>
            </summary>
            <DataTable ruled=true {head} {rows} />
            { for remedies(partitions).iter().map(|remedy| html! { <p class="lag-remedy">{ *remedy }</p> }) }
        </details>
    }
}

/// Returns the table rows for one `LagRow`: its metrics and, if the lag never partitions, the reason below them.
fn lines(row: &LagRow) -> impl Iterator<Item = TableRow> + use<> {
    let metrics = [&row.lag, &row.in_per_s, &row.out_per_s, &row.gone].map(TableCell::new);
    let metrics = TableRow::new(once(TableCell::heading(&row.name)).chain(metrics))
        .class(row.reason.map(|_| "never"))
        .test_id(format!("lag-{}", row.name));
    let reason = row
        .reason
        .map(|reason| TableRow::new([TableCell::new(reason).span(5)]).class("reason"));
    once(metrics).chain(reason)
}
