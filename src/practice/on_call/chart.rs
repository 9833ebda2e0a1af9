//! The chart of the lag, with one curve for each partition.

use crate::browser::is_phone;
use crate::components::svg::px;
use partitura_exam::LagChart;
use partitura_format::{grouped, joined, listed};
use tiny_sort::stable::sort_by_key;
use yew::prelude::*;

/// The chart's width on a phone and elsewhere, and its height, in CSS pixels. The page scales it to fit.
const PHONE_WIDTH: f64 = 354.0;
const DESK_WIDTH: f64 = 760.0;
const HEIGHT: f64 = 180.0;
/// The y of the highest lag and of none.
const TOP: f64 = 24.0;
const BOTTOM: f64 = HEIGHT - 22.0;
/// The space at the right for the names of the partitions, and the distance between two of them.
const NAME_WIDTH: f64 = 66.0;
const NAME_PITCH: f64 = 14.0;
const COLOURS: usize = 8;

/// Renders the lag of each partition over time as an SVG chart, with markers at the alert and the fix.
pub(super) fn lag_chart(chart: &LagChart) -> Html {
    let width = if is_phone() { PHONE_WIDTH } else { DESK_WIDTH };
    let curves = &chart.curves;
    // At least 1, because the y axis divides by it.
    let highest = curves.iter().flatten().flatten().copied().max().unwrap_or(0).max(1);
    let right = width - NAME_WIDTH;
    let x = |second: u64| right * second as f64 / chart.end_s as f64;
    let y = |lag: u64| BOTTOM - (BOTTOM - TOP) * lag as f64 / highest as f64;
    let last_lag = |index: usize| curves[index].last().copied().flatten();
    let colour = |index: usize| format!("var(--key-{})", index % COLOURS);

    // The names stand at the ends of their curves, and are pushed apart where those are close.
    let mut order = Vec::from_iter(0..curves.len());
    sort_by_key(&mut order, |index| last_lag(*index));
    let mut name_y = BOTTOM + NAME_PITCH;
    let names = order.iter().enumerate().map(|(rank, &index)| {
        // The names are placed from the bottom up, and each leaves space for those above it.
        let ceiling = NAME_PITCH * (order.len() - rank) as f64;
        let curve_end_y = y(last_lag(index).unwrap_or(0));
        name_y = curve_end_y.min(name_y - NAME_PITCH).max(ceiling);
        let name = format!("P{index} {}", or_dash(last_lag(index)));
        html! {
            <>
                // A dot in the curve's colour, and beside it the name, whose baseline is a little below the dot's
                // centre.
                <circle cx={px(right + 7.0)} cy={px(name_y)} r="3" fill={colour(index)} />
                <text x={px(right + 13.0)} y={px(name_y + 4.0)}>{ name }</text>
            </>
        }
    });
    let lines = curves.iter().enumerate().map(|(index, curve)| {
        // A scrape is one reading of the lag. One without a value leaves a gap in the line.
        let scrapes = Vec::from_iter((0..).zip(curve.iter().copied()));
        let parts = scrapes.split(|(_, lag)| lag.is_none()).map(|part| {
            let point = |(scrape, lag): &(u64, Option<u64>)| {
                Some(format!(
                    "{},{}",
                    px(x(scrape * LagChart::SCRAPE_INTERVAL_S)),
                    px(y((*lag)?))
                ))
            };
            html! { <polyline points={joined(part.iter().filter_map(point), " ")} stroke={colour(index)} /> }
        });
        parts.collect::<Html>()
    });

    let labels_y = px(HEIGHT - 4.0);
    let marker = |second: u64, name: &'static str| {
        html! {
            <>
                <path d={format!("M{} {TOP}V{BOTTOM}", px(x(second)))} />
                <text x={px(x(second))} y={labels_y.clone()} text-anchor="middle">{ name }</text>
            </>
        }
    };
    html! {
        <svg class="lag-chart" viewBox={format!("0 0 {width} {HEIGHT}")} role="img" aria-label={description(curves)}>
            <text y="13">{ format!("Lag of each partition, up to {}", grouped(highest)) }</text>
            <path d={format!("M0 {BOTTOM}H{right}")} />
            <text y={labels_y.clone()}>{ format!("−{} s", chart.alert_s) }</text>
            { marker(chart.alert_s, "alert") }
            { chart.fix_s.map(|second| marker(second, "fix")) }
            { for lines }
            { for names }
        </svg>
    }
}

/// Describes each curve by its value halfway and at the end, which says no more than the chart.
fn description(curves: &[Vec<Option<u64>>]) -> String {
    let values = curves.iter().enumerate().filter_map(|(index, curve)| {
        Some(format!(
            "P{index} from {} to {}",
            or_dash(*curve.get(curve.len() / 2)?),
            or_dash(*curve.last()?)
        ))
    });
    format!("The lag in the second half of the chart: {}.", listed(values))
}

fn or_dash(lag: Option<u64>) -> String {
    lag.map_or("–".to_owned(), |lag| lag.to_string())
}
