//! Renders the table that compares the work queue, the topic and the share groups.

use crate::components::band::Band;
use crate::components::data_table::{DataTable, TableCell, TableRow, headings};
use crate::components::metric::{Metric, MetricForm};
use partitura_scene::views::queue::metrics::{QueueMetric, QueueMetricRow};
use std::iter::once;
use yew::{Html, html};

pub(super) fn metrics(rows: &[QueueMetricRow]) -> Html {
    let head: Vec<_> = once(TableCell::default())
        .chain(headings(QueueMetricRow::columns()))
        .collect();
    let title = Html::from("This run in metrics");
    html! {
        <Band class="q-compare" label="Comparison" {title} test_id="queue-figures">
            <DataTable ruled=true {head} rows={rows.iter().map(row).collect::<Vec<_>>()} />
        </Band>
    }
}

fn row(row: &QueueMetricRow) -> TableRow {
    let name = TableCell::heading(html! { <>{ row.name }<small>{ row.why }</small></> });
    let metrics = row.metrics.iter().zip(QueueMetricRow::columns());
    let metrics = metrics.map(|(one, column)| TableCell::new(metric(one.as_ref())).column_name(column));
    TableRow::new(once(name).chain(metrics)).test_id(format!("figure-{}", row.id))
}

fn metric(metric: Option<&QueueMetric>) -> Html {
    match metric.cloned() {
        None => html! { <span class="q-none">{ "not in this run" }</span> },
        Some(QueueMetric { text, note, warns }) => {
            html! { <Metric form={MetricForm::ValueFirst} value={text} {note} {warns} /> }
        }
    }
}
