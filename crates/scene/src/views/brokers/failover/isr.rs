//! The in-sync replicas of a partition as a set: one outline around its members.

use crate::views::brokers::grid::Grid;
use partitura_draw::{Ink, Label, Rect};
use partitura_engine::observe::{ClusterView, PartitionView};

/// The outline of one ISR. It is the union of its rectangles.
#[derive(Debug, Clone, PartialEq)]
pub struct IsrOutline {
    /// The index of the partition.
    pub partition: u16,
    /// One rectangle around each run of neighbouring members, from left to right.
    pub runs: Vec<Rect>,
    /// Joins the runs, above the cells between them; `None` with one run.
    pub bridge: Option<Rect>,
    /// `in sync`, in a frame on the lower edge; `None` without space.
    pub name: Option<(Rect, Label)>,
    /// It has fewer members than `min.insync.replicas`.
    pub is_too_small: bool,
}

impl IsrOutline {
    /// `None` if the ISR is empty, or if the grid does not draw it.
    pub(super) fn new(view: &ClusterView, partition: &PartitionView, row: usize, grid: &Grid) -> Option<Self> {
        let margin = grid.isr_margin()?;
        let members = view.brokers.iter().enumerate();
        let members = members.filter(|(_, broker)| partition.isr.contains(&broker.id));
        let columns: Vec<usize> = members.map(|(column, _)| column).collect();
        let around = |run: &[usize]| {
            let cells = grid.cell(row, run[0]).union(&grid.cell(row, run[run.len() - 1]));
            cells.inset(-margin)
        };
        let runs: Vec<Rect> = columns.chunk_by(|a, b| a + 1 == *b).map(around).collect();
        let whole = runs.first()?.union(runs.last()?);
        let name = (margin >= 6.0).then(|| {
            let (tone, text) = if partition.under_min_isr {
                (Ink::Bad, "too few")
            } else {
                (Ink::Ok, "in sync")
            };
            let label = Label::new(0.0, 0.0, 12.0, tone, text).strong().middle();
            let width = label.width() + 12.0;
            let frame = Rect::new(whole.right() - width - 16.0, whole.bottom() - 10.0, width, 18.0);
            (frame, label.at(frame.centre().x, frame.y + 13.0))
        });
        Some(Self {
            partition: partition.index,
            bridge: (runs.len() > 1).then(|| Rect::new(whole.x + 12.0, whole.y, whole.w - 24.0, margin / 2.0)),
            runs,
            name,
            is_too_small: partition.under_min_isr,
        })
    }
}
