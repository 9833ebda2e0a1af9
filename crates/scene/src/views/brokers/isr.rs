//! The in-sync replicas of a partition as a set: one outline around its members.

use super::Cluster;
use super::rows::GridRow;
use crate::drawing::Sheet;
use partitura_draw::symbols::Badge;
use partitura_draw::{Ink, PathData, Point, Rect};
use partitura_lesson::Detail;

// The outline around the ISR.
const HEIGHT_PER_RADIUS: f64 = 5.0;
const MAX_RADIUS: f64 = 14.0;
const BAR_INSET: f64 = 12.0;
const MAX_STROKE: f64 = 4.0;
const FILL_OPACITY: f64 = 0.14;

// Its label.
const MARGIN_FOR_LABEL: f64 = 6.0;
const LABEL_INSET: f64 = 16.0;

/// Returns one rectangle around each sequence of adjacent ISR members, from left to right.
fn runs(cluster: &Cluster, row: &GridRow) -> Vec<Rect> {
    let grid = &cluster.grid;
    let brokers = cluster.view.brokers.iter().enumerate();
    let members = brokers.filter(|(_, broker)| row.partition.isr.contains(&broker.id));
    let columns: Vec<usize> = members.map(|(column, _)| column).collect();
    let around = |run: &[usize]| {
        grid.cell(row.index, run[0])
            .union(&grid.cell(row.index, run[run.len() - 1]))
    };
    columns
        .chunk_by(|a, b| a + 1 == *b)
        .map(|run| around(run).inset(-grid.margin()))
        .collect()
}

fn ink(row: &GridRow) -> Ink {
    if row.partition.under_min_isr { Ink::Bad } else { Ink::Ok }
}

pub(super) fn draw_outlines(sheet: &mut Sheet, cluster: &Cluster) {
    if !sheet.shown.details.has(Detail::Sync) {
        return;
    }

    for row in &cluster.rows {
        let index = row.partition.index;
        let margin = cluster.grid.margin();
        let mut runs = runs(cluster, row);
        let Some(whole) = runs.iter().copied().reduce(|all, run| all.union(&run)) else {
            continue;
        };

        // Animate the outline when the ISR shrinks or expands.
        let left = sheet.ease(("isr", index), "left", whole.x);
        let right = sheet.ease(("isr", index), "right", whole.right());
        let last = runs.len() - 1;
        runs[0] = Rect::new(left, whole.y, runs[0].right() - left, whole.h);
        runs[last].w = right - runs[last].x;

        let mut union = PathData::default();
        runs.iter()
            .filter(|run| run.w > 0.0)
            .for_each(|run| union.add_box(*run, (run.h / HEIGHT_PER_RADIUS).min(MAX_RADIUS)));
        // A thin bar joins replicas that are not neighbours.
        if last > 0 {
            union.add_box(
                Rect::new(left + BAR_INSET, whole.y, right - left - 2.0 * BAR_INSET, margin / 2.0),
                0.0,
            );
        }

        // A fill in the background colour hides the edges inside the union.
        let shapes = vec![
            ink(row).stroke(margin.clamp(2.0, MAX_STROKE)).path(union.clone()),
            Ink::Panel.fill().path(union.clone()),
            ink(row).fill().faded(FILL_OPACITY).path(union),
        ];
        sheet.layer(format!("isr-P{index}"), shapes);
    }
}

/// Draws the label `in sync` or `too few` on the lower edge of each ISR outline, if the rows have space for it.
pub(super) fn draw_names(sheet: &mut Sheet, cluster: &Cluster) {
    let mut shapes = Vec::new();
    if sheet.shown.details.has(Detail::Sync) && cluster.grid.margin() >= MARGIN_FOR_LABEL {
        for row in &cluster.rows {
            let Some(outline) = runs(cluster, row).pop() else {
                continue;
            };
            let text = if row.partition.under_min_isr {
                "too few"
            } else {
                "in sync"
            };
            let badge = Badge::new(text, ink(row));
            let left = outline.right() - badge.width() - LABEL_INSET;
            shapes.extend(badge.shapes(Point::new(left, outline.bottom() - 1.0)));
        }
    }
    sheet.layer("isr-names", shapes);
}
