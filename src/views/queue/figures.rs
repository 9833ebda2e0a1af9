//! Renders the comparison.

use crate::components::band::Band;
use crate::components::data_table::{DataTable, TableCell, TableRow, headings};
use crate::components::figure::{Figure, FigureForm};
use partitura_scene::views::queue::figures::{QueueFigure, QueueFigureRow};
use std::iter::once;
use yew::{Html, html};

pub(super) fn figures(rows: &[QueueFigureRow]) -> Html {
    let head: Vec<_> = once(TableCell::default())
        .chain(headings(QueueFigureRow::columns()))
        .collect();
    let title = Html::from("This run in figures");
    html! {
        <Band class="q-compare" label="Comparison" {title} test_id="queue-figures">
            <DataTable ruled=true {head} rows={rows.iter().map(row).collect::<Vec<_>>()} />
        </Band>
    }
}

fn row(row: &QueueFigureRow) -> TableRow {
    let name = TableCell::heading(html! { <>{ row.name }<small>{ row.why }</small></> });
    let figures = row.figures.iter().zip(QueueFigureRow::columns());
    let figures = figures.map(|(one, column)| TableCell::new(figure(one.as_ref())).column_name(column));
    TableRow::new(once(name).chain(figures)).test_id(format!("figure-{}", row.id))
}

fn figure(figure: Option<&QueueFigure>) -> Html {
    match figure.cloned() {
        None => html! { <span class="q-none">{ "not in this run" }</span> },
        Some(QueueFigure { text, note, warns }) => {
            html! { <Figure form={FigureForm::ValueFirst} value={text} {note} {warns} /> }
        }
    }
}
