//! Renders the comparison table.

use crate::components::data_table::{DataTable, TableCell, TableRow, headings};
use crate::components::icon::{Icon, sign};
use crate::context::{Pace, use_run};
use partitura_run::Side;
use partitura_scene::compare::table::{ComparedRow, ComparedSection, ComparedValue, Comparison};
use yew::{Html, component, html};
use yewdux::{Store, use_store_value};

/// The ids of the only measures that the table shows. `None` means all.
#[derive(Default, Clone, PartialEq, Store)]
pub struct ChosenFigures(pub Option<Vec<String>>);

/// One row for each measure, with the values of both runs. A sign marks the better one.
#[component]
pub fn ComparisonTable() -> Html {
    let context = use_run(Pace::Table);
    let chosen = use_store_value::<ChosenFigures>();
    let page = context.read();
    let mut table = Comparison::from_runs(page.run(Side::Left), page.run(Side::Right));
    if let Some(measures) = &chosen.0 {
        table.keep_only(measures);
    }
    if table.groups.is_empty() {
        return Html::default();
    }
    html! {
        <section class="compared" aria-label="Comparison" data-screen-only="" data-testid="compared" tabindex="0">
            { for table.groups.iter().map(group) }
        </section>
    }
}

fn group(group: &ComparedSection) -> Html {
    let head = headings([group.title, Side::Left.word(), Side::Right.word()]);
    html! { <DataTable {head} rows={group.rows.iter().map(row).collect::<Vec<_>>()} /> }
}

fn row(row: &ComparedRow) -> TableRow {
    TableRow::new([
        TableCell::heading(row.name).title(row.about.clone()),
        cell(row, Side::Left, &row.left),
        cell(row, Side::Right, &row.right),
    ])
}

fn cell(row: &ComparedRow, side: Side, cell: &ComparedValue) -> TableCell {
    let is_better = row.better == Some(side);
    let content = html! {
        <>
            if is_better { { sign(Icon::Check) }<span class="visually-hidden">{ "better: " }</span> }
            { &cell.text }
        </>
    };
    TableCell::new(content)
        .class(if is_better { "mono better" } else { "mono" })
        .test_id(format!("{}-{}", side.word(), row.id))
        .title(cell.of.as_ref().unwrap_or(&cell.text).clone())
        .exact(cell.value)
}
