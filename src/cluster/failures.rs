//! The section *If this fails*: a table of failures, and the simulation of the chosen one.

use super::parts::{partition_names, scrolling, section};
use super::store::SectionProps;
use super::what_if::{Played, use_question};
use crate::components::button::button;
use crate::components::data_table::{DataTable, TableCell, TableRow, headings};
use crate::components::form::note;
use partitura_advisor::failure::{FAILURE_COLUMNS, FailureColumn, FailureRow};
use partitura_advisor::question::Question;
use partitura_format::grouped;
use yew::prelude::*;

#[partitura_component::component]
pub fn Failures(SectionProps { report, on_leave }: &SectionProps) -> Html {
    let (asked, ask) = use_question(report);
    let table = &report.table;
    if table.rows.is_empty() && table.notes.is_empty() {
        return Html::default();
    }
    let row = |row: &FailureRow| {
        let name = TableCell::heading(row.label.clone());
        if row.is_down {
            return TableRow::new([
                name,
                TableCell::new("It is down already.").span(FAILURE_COLUMNS.len() + 1),
            ]);
        }
        let play = Question::from_row(row).map(|question| {
            let label = format!("Play: {}", question.label);
            button("quiet", "")
                .label(label)
                .on(ask.reform(move |_| question.clone()))
                .text("Play")
        });
        let cells = FAILURE_COLUMNS.iter().map(|column| cell(row, column));
        TableRow::new(
            [name]
                .into_iter()
                .chain(cells)
                .chain([TableCell::new(play.unwrap_or_default())]),
        )
    };
    let head = headings(
        ["Fails"]
            .into_iter()
            .chain(FAILURE_COLUMNS.iter().map(|column| column.name))
            .chain(["Run"]),
    );
    let rows: Vec<TableRow> = table.rows.iter().map(row).collect();
    let inside = html! {
        <>
            if !rows.is_empty() {
                { note("Each figure is a number of partitions, counted from the replicas that are in sync now. Play \
                        shows the topic that is hit hardest.") }
                { scrolling("Partitions", html! { <DataTable {head} {rows} test_id="cluster-failures" /> }) }
            }
            { for report.about_placement().into_iter().chain(table.notes.iter().cloned()).map(note) }
            <Played {report} question={asked} {on_leave} />
        </>
    };
    section("If this fails", inside)
}

fn cell(row: &FailureRow, column: &FailureColumn) -> TableCell {
    let list = (column.cell)(row);
    let is_harmed = column.is_harm && !list.is_empty();
    let content = html! { <><b>{ grouped(list.len() as u64) }</b>if is_harmed { { partition_names(list) } }</> };
    let class = [(is_harmed, "cluster-harm"), (list.is_empty(), "cluster-none")];
    TableCell::new(content)
        .column_name(column.name)
        .class(class.into_iter().find_map(|(is, class)| is.then_some(class)))
}
