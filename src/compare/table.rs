//! Renders the comparison table.

use crate::components::button::button;
use crate::components::data_table::{DataTable, TableCell, TableRow, headings};
use crate::components::icon::{Icon, icon_svg};
use crate::context::{Pace, use_run};
use partitura_run::Side;
use partitura_scene::compare::table::{ComparedRow, ComparedSection, ComparedValue, Comparison};
use yew::{Html, html};
use yewdux::{Store, use_store};

/// The rows that the table shows.
#[derive(Default, Clone, PartialEq, Store)]
pub enum ChosenMetrics {
    #[default]
    Differing,
    /// Only the metrics with these ids.
    Only(Vec<String>),
    All,
}

/// Renders a row for each metric, with the values of both runs. A tick marks the better value.
#[partitura_component::component]
pub fn ComparisonTable() -> Html {
    let context = use_run(Pace::Table);
    let (chosen, dispatch) = use_store::<ChosenMetrics>();
    let page = context.read();
    let mut table = Comparison::from_runs(page.run(Side::Left), page.run(Side::Right));
    // A printout shows this table even for a single run.
    let is_alone = !page.playback.is_comparing();
    match &*chosen {
        ChosenMetrics::Differing if !is_alone => table.keep_differences(),
        ChosenMetrics::Only(metrics) => table.keep_only(|row| metrics.iter().any(|id| id == row.id)),
        ChosenMetrics::Differing | ChosenMetrics::All => {}
    }
    let switch = |text, rows: ChosenMetrics| {
        button("ghost", "equal-figures")
            .on(dispatch.set_callback(move |_| rows.clone()))
            .text(text)
    };
    let switch = match *chosen {
        ChosenMetrics::Differing => switch("Show equal metrics, too", ChosenMetrics::All),
        ChosenMetrics::All => switch("Show only what differs", ChosenMetrics::Differing),
        // A fixed list of metrics has no switch. If it matches no row, the whole table is left out.
        ChosenMetrics::Only(_) if table.groups.is_empty() => return Html::default(),
        ChosenMetrics::Only(_) => Html::default(),
    };
    html! {
        <section class="compared" aria-label="Comparison" data-screen-only="" data-testid="compared" tabindex="0">
            if table.groups.is_empty() { <p class="empty">{ "No metric differs so far." }</p> }
            <>{ for table.groups.iter().map(group) }</>
            { switch }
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
            if is_better { { icon_svg(Icon::Check) }<span class="visually-hidden">{ "better: " }</span> }
            { &cell.text }
        </>
    };
    TableCell::new(content)
        .class(if is_better { "mono better" } else { "mono" })
        .test_id(format!("{}-{}", side.word(), row.id))
        .title(cell.of.as_ref().unwrap_or(&cell.text).clone())
        .exact(cell.value)
}
