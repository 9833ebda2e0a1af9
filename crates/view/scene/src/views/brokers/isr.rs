//! The in-sync replicas of a partition as a set: one outline around its members.

use crate::drawing::{CaptionStyle, Sheet};
use partitura_draw::{Ink, PathData, Rect};
use partitura_engine::base::BrokerId;
use partitura_engine::observe::PartitionView;
use partitura_lesson::Detail;

const RADIUS: f64 = 14.0;
const BAR_INSET: f64 = 12.0;
const MAX_STROKE: f64 = 4.0;
const FILL_OPACITY: f64 = 0.16;

/// Draws an outline at a distance of `margin` around those `cells` whose broker is in the ISR. The cells lie in a row
/// or in a column. Returns `None` if nothing is drawn.
pub(super) fn draw(
    sheet: &mut Sheet,
    partition: &PartitionView,
    cells: &[(BrokerId, Rect)],
    margin: f64,
    has_label: bool,
) -> Option<()> {
    if !sheet.style.details.has(Detail::Sync) {
        return None;
    }

    // Each run of neighbouring members shares one box.
    let is_member = |(broker, _): &(BrokerId, Rect)| partition.isr.contains(broker);
    let runs = cells
        .chunk_by(|a, b| is_member(a) == is_member(b))
        .filter(|run| is_member(&run[0]));
    let bounds_of = |run: &[(BrokerId, Rect)]| {
        let (_, first_cell) = run[0];
        let (_, last_cell) = run[run.len() - 1];
        first_cell.union(&last_cell).inset(-margin)
    };
    let runs = Vec::from_iter(runs.map(bounds_of));
    let first = *runs.first()?;
    let last = *runs.last()?;

    let (left, top, right, bottom) = (first.x, first.y, last.right(), last.bottom());
    let mut union = PathData::default();
    for run in runs.iter().filter(|run| run.w > 0.0 && run.h > 0.0) {
        union.add_box(*run, RADIUS.min(run.h / 4.0));
    }
    // A thin bar joins replicas that are not neighbours.
    if runs.len() > 1 {
        let is_row = first.x < last.x;
        let bar = if is_row {
            Rect::new(left + BAR_INSET, top, right - left - 2.0 * BAR_INSET, margin / 2.0)
        } else {
            Rect::new(left, top + BAR_INSET, margin / 2.0, bottom - top - 2.0 * BAR_INSET)
        };
        union.add_box(bar, 0.0);
    }

    let (ink, texts) = if partition.under_min_isr {
        (Ink::Bad, ["ISR: too few in sync", "ISR: too few"])
    } else {
        (Ink::Ok, ["ISR: in sync", "ISR"])
    };
    // The boxes and the bar overlap. A fill in the background colour hides the strokes inside their union.
    let shapes = vec![
        ink.stroke(margin.clamp(2.0, MAX_STROKE)).path(union.clone()),
        Ink::Panel.fill().path(union.clone()),
        ink.fill().faded(FILL_OPACITY).path(union),
    ];
    sheet.layer(format!("isr-P{}", partition.index), shapes);
    if has_label {
        // The label sits on the lower or the upper edge, wherever no other text is.
        let mut variants = Vec::new();
        // In a narrow margin, a label on the lower edge would cover the records. It moves down if there is space.
        let space_below = sheet.size.1 - sheet.font - bottom;
        let bottom = bottom + (0.5 * sheet.font - margin).min(space_below).max(0.0);
        for text in texts {
            let label = |x, y| sheet.text(x, y, ink, text).strong();
            variants.extend([
                label(left + RADIUS, bottom),
                label(last.centre().x, bottom).middle(),
                label(right - RADIUS, bottom).end(),
                label(first.centre().x, top).middle(),
            ]);
        }
        sheet.caption(CaptionStyle::Filled, variants);
    }
    Some(())
}
