//! Renders the comparison table.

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
    let mut table = Comparison::of(page.run(Side::Left), page.run(Side::Right));
    if let Some(measures) = &chosen.0 {
        table.keep_only(measures);
    }
    if table.groups.is_empty() {
        return Html::default();
    }
    html! {
        <section class="compared" aria-label="Comparison" data-testid="compared" tabindex="0">
            { for table.groups.iter().map(group) }
        </section>
    }
}

fn group(group: &ComparedSection) -> Html {
    html! {
        <table>
            <thead>
                <tr>
                    <th scope="col">{ group.title }</th>
                    <th scope="col">{ Side::Left.word() }</th>
                    <th scope="col">{ Side::Right.word() }</th>
                </tr>
            </thead>
            <tbody>{ for group.rows.iter().map(row) }</tbody>
        </table>
    }
}

fn row(row: &ComparedRow) -> Html {
    html! {
        <tr>
            <th scope="row" title={row.about.clone()}>{ row.name }</th>
            { cell(row, Side::Left, &row.left) }
            { cell(row, Side::Right, &row.right) }
        </tr>
    }
}

fn cell(row: &ComparedRow, side: Side, cell: &ComparedValue) -> Html {
    let better = row.better == Some(side);
    html! {
        <td
            class={if better { "mono better" } else { "mono" }}
            data-testid={format!("{}-{}", side.word(), row.id)}
            title={cell.of.as_ref().unwrap_or(&cell.text).clone()}
            data-value={cell.value.map(|value| value.to_string())}
        >
            if better { { sign(Icon::Check) }<span class="visually-hidden">{ "better: " }</span> }
            { cell.text.clone() }
        </td>
    }
}
