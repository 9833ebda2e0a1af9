//! The section *Now*: the brokers with their replicas, current faults, and the consumer groups.

use super::parts::{partition_names, scrolling, section};
use super::store::SectionProps;
use crate::components::data_table::{DataTable, TableCell, TableRow, headings};
use partitura_advisor::Report;
use partitura_advisor::load::GroupLoad;
use partitura_advisor::now::{BrokerReplicas, Finding, Health};
use partitura_format::grouped;
use yew::prelude::*;

/// The number of replica squares in a row of a broker. If the replicas do not fit in its rows, a square stands for
/// several. In a large cluster, each broker gets one row.
const SQUARES_IN_A_ROW: usize = 10;
const MAX_ROWS: usize = 6;
const FEW_BROKERS: usize = 12;

#[partitura_component::component]
pub fn NowSection(SectionProps { report, .. }: &SectionProps) -> Html {
    if report.now.findings.is_empty() && report.groups.is_empty() {
        return Html::default();
    }
    let brokers = BrokerReplicas::all(&report.state);
    let max_replicas = brokers.iter().map(BrokerReplicas::total).max().unwrap_or(0);
    let per_square = max_replicas
        .div_ceil(SQUARES_IN_A_ROW * if brokers.len() > FEW_BROKERS { 1 } else { MAX_ROWS })
        .max(1);
    let inside = html! {
        <>
            <ul role="list" class="cluster-findings" data-testid="cluster-now">
                { for report.now.findings.iter().map(finding) }
            </ul>
            if !brokers.is_empty() {
                <div class="cluster-brokers">{ for brokers.iter().map(|one| broker(one, per_square)) }</div>
                { legend(&brokers, per_square) }
            }
            if !report.groups.is_empty() { { groups(report) } }
        </>
    };
    section("Now", inside)
}

fn finding(finding: &Finding) -> Html {
    let (class, symbol) = match finding.health {
        Health::Broken => ("broken", "✕"),
        Health::Warning => ("warning", "!"),
        Health::Note => ("note", "i"),
        Health::Well => ("well", "✓"),
    };
    html! {
        <li data-health={class}>
            <span aria-hidden="true">{ symbol }</span>
            <div><p>{ &finding.text }</p>{ partition_names(&finding.partitions) }</div>
        </li>
    }
}

fn broker(broker: &BrokerReplicas, per_square: usize) -> Html {
    // Rounds up, so that a single unhealthy replica gets a square however many are healthy.
    let squares = broker
        .kinds()
        .into_iter()
        .flat_map(|(kind, replicas)| std::iter::repeat_n(kind, replicas.div_ceil(per_square)));
    let kinds = broker.kinds().into_iter().filter(|(_, replicas)| *replicas > 0);
    let kinds: Vec<String> = kinds
        .map(|(kind, replicas)| format!("{} {kind}", grouped(replicas as u64)))
        .collect();
    let state = [(broker.is_down, "down"), (broker.is_controller, "controller")];
    let state: Vec<&str> = state.into_iter().filter_map(|(is, word)| is.then_some(word)).collect();
    let label = format!(
        "Broker {} {}. Its replicas: {}",
        broker.id,
        state.join(", "),
        kinds.join(", ")
    );
    let class = classes!("cluster-broker", broker.is_down.then_some("down"));
    html! {
        <div {class} role="img" title={label.clone()} aria-label={label}>
            <b>{ format!("Broker {}", broker.id) }<small>{ state.join(", ") }</small></b>
            <div>{ for squares.map(square) }</div>
        </div>
    }
}

fn square(kind: &'static str) -> Html {
    html! { <i class="cluster-replica" data-kind={kind} /> }
}

fn legend(brokers: &[BrokerReplicas], per_square: usize) -> Html {
    let is_shown = |index: &usize| brokers.iter().any(|broker| broker.kinds()[*index].1 > 0);
    let kinds = (0..BrokerReplicas::KINDS.len())
        .filter(is_shown)
        .map(|index| BrokerReplicas::KINDS[index]);
    let scale = match per_square {
        1 => "A square is one replica:".to_owned(),
        _ => format!("A square is up to {} replicas:", grouped(per_square as u64)),
    };
    html! {
        <p class="form-note cluster-legend">
            { scale }{ for kinds.map(|kind| html! { <span>{ square(kind) }{ kind }</span> }) }
        </p>
    }
}

fn groups(report: &Report) -> Html {
    let row = |(load, sentences): (&GroupLoad, String)| {
        let [name, others @ ..] = load.cells();

        let name = TableCell::heading(html! { <>{ name }<small>{ sentences }</small></> });
        let cell = |(text, column): (String, &&'static str)| TableCell::new(text).column_name(*column);
        TableRow::new(
            [name]
                .into_iter()
                .chain(others.into_iter().zip(&GroupLoad::COLUMNS[1..]).map(cell)),
        )
    };
    let rows: Vec<TableRow> = report.groups.iter().zip(report.about_groups()).map(row).collect();
    scrolling(
        "Groups",
        html! { <DataTable head={headings(GroupLoad::COLUMNS)} {rows} test_id="cluster-groups" /> },
    )
}
