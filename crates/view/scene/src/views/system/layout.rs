//! Positions the nodes so that the map fills the available space.
//!
//! A [`Band`] holds the connected nodes of one region. The bands are stacked and stretched to fit. If they are too
//! tall, the nodes get fewer rows.

use super::band::Band;
use super::graph::{Graph, Node, Part};
use partitura_draw::Rect;
use partitura_engine::base::System;
use partitura_engine::command::Region;
use std::cell::RefCell;
use std::rc::Rc;
use tiny_sort::stable::sort_by_key;

/// The heights in pixels of a heading, a row and a state store, before the map is stretched.
const HEAD: f64 = 46.0;
const ROW: f64 = 36.0;
pub(super) const STORE: f64 = 96.0;
// The factor by which heights are scaled.
const MIN_STRETCH: f64 = 0.64;
const MAX_STRETCH: f64 = 2.1;
/// The width of the gap between two columns, in layout units. A topic is 12 units wide.
const GAP: f64 = 4.4;
// The number of pixels for one layout unit of width.
const MIN_UNIT: f64 = 5.6;
const MAX_UNIT: f64 = 27.0;
const MARGIN: f64 = 10.0;

/// The properties of a node that affect the layout.
#[derive(Debug, Clone, Copy, PartialEq)]
struct Footprint {
    /// The width in layout units, as for [`GAP`].
    width: f64,
    /// The width in pixels that the node's name needs; 0 if the name may be shortened.
    min_width_px: f64,
    /// The preferred number of rows; `None` for a node of a fixed height.
    rows: Option<usize>,
    has_store: bool,
    region: Region,
}

impl Footprint {
    /// Returns the footprint of `node`, whose width depends on its kind.
    fn new(node: &Node, min_width_px: f64) -> Self {
        // The widths are in layout units, which are scaled to fill the picture. A row shows a partition or a consumer.
        let (width, has_rows) = match node.part {
            Part::Topic => (12.0, true),
            Part::Group | Part::ShareGroup(..) | Part::ConsumersOf(_) => (11.0, true),
            Part::System(system) if System::OTHER_BROKERS.contains(&system) => (12.0, true),
            Part::Retries | Part::DeadLetters | Part::Internal => (9.0, true),
            Part::Producers | Part::Sink | Part::System(_) => (7.5, false),
            Part::Loose(_) => (8.5, false),
        };
        Self {
            width,
            min_width_px,
            rows: has_rows.then(|| node.rows()),
            has_store: node.has_counts(),
            region: node.region,
        }
    }

    fn height(self, max_rows: usize) -> f64 {
        match self.rows {
            _ if max_rows == 1 => 62.0,
            Some(rows) => HEAD + ROW * rows.min(max_rows) as f64 + if self.has_store { STORE } else { 0.0 },
            None => HEAD + 2.0 * ROW,
        }
    }
}

/// The input of a layout, which is also its cache key.
#[derive(Debug, Clone, PartialEq)]
struct LayoutInput {
    nodes: Vec<Footprint>,
    edges: Vec<(usize, usize)>,
    available: (f64, f64),
}

/// The positions of the nodes and edges of the map.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct MapLayout {
    /// The bounds of each node, in the order of the graph's nodes.
    pub(super) nodes: Vec<Rect>,
    /// For each edge of the graph: the y at which it passes the columns between its ends, or `None` if it skips none.
    pub(super) passes: Vec<Option<f64>>,
    /// The maximum number of rows (partitions or consumers) in one node.
    pub(super) max_rows: usize,
    /// The width of the gap between two columns.
    pub(super) gap: f64,
    /// The width and height of the map. They exceed the available space if even the smallest nodes do not fit.
    pub(super) size: (f64, f64),
}

impl MapLayout {
    /// Whether each node has only a single row. The map then omits details that would only flicker.
    pub(super) fn is_overview(&self) -> bool {
        self.max_rows == 1
    }

    /// Returns the layout of `graph` for the available size. The last layouts are cached, because the graph seldom
    /// changes and the map is drawn ten times a second.
    /// `min_widths` has the width in pixels that each node needs.
    pub(super) fn of(graph: &Graph, min_widths: &[f64], available: (f64, f64)) -> Rc<Self> {
        const KEPT: usize = 8;
        thread_local!(static LAST: RefCell<Vec<(LayoutInput, Rc<MapLayout>)>> = const { RefCell::new(Vec::new()) });
        let footprint = |(node, min_width): (&Node, &f64)| Footprint::new(node, *min_width);
        let request = LayoutInput {
            nodes: graph.nodes.iter().zip(min_widths).map(footprint).collect(),
            edges: [&graph.edges[..], &graph.neighbours].concat(),
            available,
        };
        LAST.with_borrow_mut(|last| {
            if let Some((_, layout)) = last.iter().find(|(other, _)| *other == request) {
                return layout.clone();
            }
            let layout = Rc::new(request.lay_out());
            last.truncate(KEPT - 1);
            last.insert(0, (request, layout.clone()));
            layout
        })
    }
}

impl LayoutInput {
    /// Returns the layout with the most rows that fits. Many small bands may be split into two blocks, side by side.
    fn lay_out(&self) -> MapLayout {
        let tries = [(12, 1), (8, 1), (6, 1), (4, 1), (4, 2), (3, 1), (3, 2), (1, 1), (1, 2)];
        let fitting = tries.into_iter().find_map(|(max_rows, blocks)| {
            let layout = self.stacked(max_rows, blocks);
            let is_wide_enough = blocks == 1 || layout.gap >= 1.3 * MIN_UNIT * GAP;
            (is_wide_enough && layout.size.1 <= self.available.1).then_some(layout)
        });
        fitting.unwrap_or_else(|| self.stacked(1, 1))
    }

    /// Returns the node indices of each band, east first. A band is a connected component within one region.
    fn members(&self) -> Vec<Vec<usize>> {
        // Each node starts as its own band. An edge merges two bands, and the lower index names the result.
        let mut band_of: Vec<usize> = (0..self.nodes.len()).collect();
        let edges_in_region = self
            .edges
            .iter()
            .filter(|(from, to)| self.nodes[*from].region == self.nodes[*to].region);
        for (from, to) in edges_in_region {
            let kept = band_of[*from].min(band_of[*to]);
            let merged = band_of[*from].max(band_of[*to]);
            band_of
                .iter_mut()
                .filter(|band| **band == merged)
                .for_each(|band| *band = kept);
        }
        let members = |band| (0..band_of.len()).filter(|node| band_of[*node] == band).collect();
        let mut bands: Vec<Vec<usize>> = (0..band_of.len())
            .filter(|node| band_of[*node] == *node)
            .map(members)
            .collect();
        sort_by_key(&mut bands, |band| self.nodes[band[0]].region == Region::West);
        bands
    }

    fn band(&self, members: &[usize], max_rows: usize) -> Band {
        let heights: Vec<f64> = self.nodes.iter().map(|node| node.height(max_rows)).collect();
        Band::new(members, &heights, &self.edges, if max_rows == 1 { 8.0 } else { 16.0 })
    }

    /// Stacks the bands (the connected components of the graph) in up to `max_blocks` blocks, which stand side by side.
    /// A node has at most `max_rows` rows.
    fn stacked(&self, max_rows: usize, max_blocks: usize) -> MapLayout {
        let (available_w, available_h) = self.available;
        let bands: Vec<Band> = self
            .members()
            .iter()
            .map(|members| self.band(members, max_rows))
            .collect();
        let has_regions = self.nodes.iter().any(|node| node.region == Region::West);
        // The frame of a region needs space for its name.
        let (band_gap, margin) = match max_rows {
            _ if has_regions => (62.0, 2.0 * MARGIN),
            1 => (8.0, MARGIN),
            _ => (20.0, MARGIN),
        };
        // The frame of a region spans the whole width, so regions cannot stand side by side.
        let max_blocks = if has_regions { 1 } else { max_blocks };
        let blocks: Vec<&[Band]> = bands.chunks(bands.len().div_ceil(max_blocks).max(1)).collect();

        let height_of = |block: &[Band]| block.iter().map(|band| band.height + band_gap).sum::<f64>() - band_gap;
        let height = blocks.iter().map(|block| height_of(block)).fold(1.0, f64::max);
        let region_label_height = if has_regions { 16.0 } else { 0.0 };
        // Widths are scaled by `unit` and heights by `stretch`, to fill the available space. A narrow map is stretched
        // less, so that its nodes do not get tall and thin. The limits are tuned by eye.
        let unit = self.unit_for(&blocks, available_w - 2.0 * margin);
        let width = self.width(&blocks, unit);
        let max_stretch = MAX_STRETCH.min(0.16 * unit).max(1.4);
        let stretch = ((available_h - 2.0 * margin - region_label_height) / height).clamp(MIN_STRETCH, max_stretch);
        // The map outgrows the available space if it cannot shrink enough.
        let map_w = available_w.max((unit * width + 2.0 * margin).round());
        let map_h = available_h.max((stretch * height + 2.0 * margin + region_label_height).round());
        let mut layout = MapLayout {
            nodes: vec![Rect::default(); self.nodes.len()],
            passes: vec![None; self.edges.len()],
            max_rows,
            gap: unit * GAP,
            size: (map_w, map_h),
        };

        // The blocks are centred in the picture.
        let mut left = (map_w - unit * width) / 2.0;
        for block in &blocks {
            let columns = self.columns(block, unit);
            let x_of = |column: usize| left + unit * columns[..column].iter().map(|width| width + GAP).sum::<f64>();
            let mut top = (map_h + region_label_height - stretch * height) / 2.0;
            for band in *block {
                for node in &band.nodes {
                    let x = x_of(node.column).round();
                    let width = (unit * columns[node.column]).round();
                    // A node without rows has nothing to fill more height with.
                    let max_height = if self.nodes[node.index].rows.is_some() {
                        f64::MAX
                    } else {
                        (1.35 * width + 20.0).min(200.0)
                    };
                    let middle = top + stretch * (node.top + node.height / 2.0);
                    let height = (stretch * node.height).min(max_height).round();
                    layout.nodes[node.index] = Rect::new(x, (middle - height / 2.0).round(), width, height);
                }
                // An edge that skips a column passes below it, at this height.
                for (edge, y) in &band.passes {
                    layout.passes[*edge] = Some(top + stretch * y);
                }
                top += stretch * (band.height + band_gap);
            }
            left = x_of(columns.len());
        }
        layout
    }

    /// Returns the pixels per layout unit with which the blocks fill `available_px`, from `MIN_UNIT` to `MAX_UNIT`.
    fn unit_for(&self, blocks: &[&[Band]], available_px: f64) -> f64 {
        const STEP: f64 = 0.05;
        let mut unit = (available_px / self.width(blocks, MAX_UNIT)).min(MAX_UNIT);
        // A column with a long name cannot shrink, so the others must shrink more.
        while unit > MIN_UNIT && unit > available_px / self.width(blocks, unit) {
            unit -= STEP;
        }
        unit.max(MIN_UNIT)
    }

    /// Returns the width of the blocks, side by side, in layout units.
    fn width(&self, blocks: &[&[Band]], unit: f64) -> f64 {
        let columns = blocks.iter().flat_map(|block| self.columns(block, unit));
        columns.map(|width| width + GAP).sum::<f64>() - GAP
    }

    /// Returns the width of each column of a block, which is that of its widest node, in layout units.
    fn columns(&self, block: &[Band], unit: f64) -> Vec<f64> {
        let mut columns: Vec<f64> = Vec::new();
        for node in block.iter().flat_map(|band| &band.nodes) {
            columns.resize(columns.len().max(node.column + 1), 0.0);
            let Footprint {
                width, min_width_px, ..
            } = self.nodes[node.index];
            columns[node.column] = columns[node.column].max(width).max(min_width_px / unit);
        }
        columns
    }
}
