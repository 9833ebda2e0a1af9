//! Renders the bands of the share groups.

use super::band::{band, cell, missing_feature, more_partitions, times, workers};
use crate::views::mark_area::mark_area;
use partitura_engine::setup::Setting;
use partitura_format::grouped;
use partitura_run::intent::Intent;
use partitura_scene::views::queue::sharing::{ShareBand, ShareCell, ShareCellState, ShareRow};
use yew::{Callback, Html, html};

const ABOUT: &str = "KIP-932: members share partitions, and acknowledge record by record.";
const NOTHING_READ: &str = "It has read nothing yet. A new group gets its partitions after 5 s, with the second \
                            heartbeat of its first member.";
const LEGEND: [&str; 5] = [
    "s1 acquired",
    "✓ acknowledged",
    "✕ archived",
    "no mark: available",
    "×2 delivered twice",
];

pub(super) fn shares(bands: &[ShareBand], points: bool, on: &Callback<Intent>) -> Html {
    if bands.is_empty() {
        let content = missing_feature(
            "This run has no share group, Kafka’s own answer to a queue.",
            Setting::SHARE_GROUPS,
            "workers:3",
            on,
        );
        return band("share", "Share groups", ABOUT, content);
    }
    let first = |index: usize| points && index == 0;
    html! { <>{ for bands.iter().enumerate().map(|(index, one)| share(one, first(index), on)) }</> }
}

fn share(group: &ShareBand, points: bool, on: &Callback<Intent>) -> Html {
    let content = html! {
        <>
            if points { { mark_area("share groups") } }
            { for group.rows.iter().map(row) }
            if group.rows.is_empty() { <p class="band-note">{ NOTHING_READ }</p> }
            { more_partitions(group.partitions - group.rows.len()) }
            { workers("Members of the share group", &group.members, on) }
            <p class="band-legend" aria-hidden="true">
                { for LEGEND.map(|sign| html! { <span>{ sign }</span> }) }
            </p>
        </>
    };
    band("share", &format!("Share group {}", group.id), ABOUT, content)
}

fn row(row: &ShareRow) -> Html {
    let (waits, out, finished) = row.counts;
    html! {
        <div class="q-row" data-testid={format!("share-P{}", row.index)} data-start={row.start.to_string()}>
            <span class="visually-hidden">{ row.description() }</span>
            <span class="q-p" aria-hidden="true">
                <b>{ "P" }{ row.index }</b><small class="tabular">{ "start " }{ grouped(row.start) }</small>
            </span>
            <span class="q-cells" aria-hidden="true">{ for row.cells.iter().map(|one| record(one, row.start)) }</span>
            <span class="q-end tabular" aria-hidden="true">
                <span>{ grouped(waits) }{ " available" }</span><span>{ grouped(out.into()) }{ " acquired" }</span>
                if finished > 0 { <span>{ grouped(finished.into()) }{ " done early" }</span> }
            </span>
        </div>
    }
}

fn record(cell_of: &ShareCell, start: u64) -> Html {
    let is_start = cell_of.offset == start;
    let (class, sign) = match cell_of.state {
        ShareCellState::Passed => ("passed", "✓".to_owned()),
        ShareCellState::Available if is_start => ("available at-start", String::new()),
        ShareCellState::Available => ("available", String::new()),
        ShareCellState::Acquired(member, _) => {
            let class = if is_start { "acquired at-start" } else { "acquired" };
            (class, format!("s{member}"))
        }
        ShareCellState::Acknowledged => ("acknowledged", "✓".to_owned()),
        ShareCellState::Archived => ("archived", "✕".to_owned()),
    };
    let below = html! { <>{ times(cell_of.delivered.into(), 2) }<small>{ sign }</small></> };
    cell(Some(&cell_of.tile), class, cell_of.description(), below)
}
