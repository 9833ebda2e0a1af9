//! Arranges connected nodes in columns, so that their edges lead to the right.
//!
//! A map has a handful of columns and few crossings. A library for layered graphs would add a twentieth to the download
//! size.

use tiny_sort::stable::sort_by;

/// The vertical space for an edge that passes below a column, in pixels.
const PASS: f64 = 16.0;

/// The indices of an edge's source and target node.
type Edge = (usize, usize);

/// The position and height of a node in a [`Band`].
#[derive(Debug)]
pub(super) struct BandNode {
    /// The node's index in the graph.
    pub(super) index: usize,
    /// The node's column, counted from the left.
    pub(super) column: usize,
    /// The y of the node's top edge within the band, in pixels.
    pub(super) top: f64,
    /// The node's height in pixels.
    pub(super) height: f64,
}

/// The layout of one connected component of the graph, before it is stretched to fill the picture.
#[derive(Debug, Default)]
pub(super) struct Band {
    pub(super) nodes: Vec<BandNode>,
    /// For each edge that skips a column: its index, and the y at which it passes below that column.
    pub(super) passes: Vec<(usize, f64)>,
    pub(super) height: f64,
}

impl Band {
    /// Lays out `members`, the nodes of one connected component, in columns from left to right. `heights` and `edges`
    /// cover the whole graph. `gap` is the space between two nodes of a column.
    pub(super) fn new(members: &[usize], heights: &[f64], edges: &[Edge], gap: f64) -> Self {
        let is_in_band = |(from, to): &Edge| members.contains(from) && members.contains(to);
        let forward = without_cycles(&Vec::from_iter(edges.iter().copied().filter(is_in_band)));
        let column_of = columns(heights.len(), &forward);
        let mut columns = vec![Vec::new(); column_of.iter().max().map_or(0, |last| last + 1)];
        members.iter().for_each(|node| columns[column_of[*node]].push(*node));
        untangle(&mut columns, &forward);

        // Each column is first centred on y = 0.
        let mut band = Self::default();
        // How far each column reaches below the centre line.
        let mut bottoms = Vec::new();
        for (column, nodes) in columns.iter().enumerate() {
            let height_with_gaps = nodes.iter().map(|node| heights[*node] + gap).sum::<f64>();
            // No gap follows the last node.
            let mut y = (gap - height_with_gaps) / 2.0;
            bottoms.push(-y);
            for node in nodes {
                band.nodes.push(BandNode {
                    index: *node,
                    column,
                    top: y,
                    height: heights[*node],
                });
                y += heights[*node] + gap;
            }
        }

        // Move all columns down, so that the tallest one begins at y = 0.
        let lowest = |bottoms: &[f64]| bottoms.iter().copied().fold(0.0, f64::max);
        let centre_y = lowest(&bottoms);
        band.nodes.iter_mut().for_each(|node| node.top += centre_y);

        // An edge that skips columns passes below them, and the next such edge passes below that one.
        for (index, (from, to)) in edges.iter().enumerate().filter(|(_, edge)| is_in_band(edge)) {
            if let Some(skipped @ [_, ..]) = bottoms.get_mut(column_of[*from] + 1..column_of[*to]) {
                skipped.fill(lowest(skipped) + PASS);
                band.passes.push((index, centre_y + skipped[0]));
            }
        }
        band.height = centre_y + lowest(&bottoms);
        band
    }
}

/// Returns the edges without those that close a cycle, by a depth-first search from the sources.
fn without_cycles(edges: &[Edge]) -> Vec<Edge> {
    /// Moves the edges that can be reached from `node` from `unvisited` to `kept`, and drops those that lead back to a
    /// node on `path`.
    fn follow(node: usize, path: &[usize], unvisited: &mut Vec<Edge>, kept: &mut Vec<Edge>) {
        let path = [path, &[node]].concat();
        while let Some(index) = unvisited.iter().position(|(from, _)| *from == node) {
            let (_, to) = unvisited.remove(index);
            if !path.contains(&to) {
                kept.push((node, to));
                follow(to, &path, unvisited, kept);
            }
        }
    }
    let mut unvisited = edges.to_vec();
    let mut kept = Vec::new();
    // A cycle that no source reaches is searched afterwards, from any of its edges.
    let sources = edges.iter().filter(|(from, _)| edges.iter().all(|(_, to)| to != from));
    sources
        .chain(edges)
        .for_each(|(from, _)| follow(*from, &[], &mut unvisited, &mut kept));
    kept
}

/// Returns the column of each of `count` nodes: to the right of all its predecessors, and close to its successors. The
/// edges must have no cycle.
fn columns(count: usize, edges: &[Edge]) -> Vec<usize> {
    let mut columns = vec![0; count];
    // Push nodes to the right until every edge points to the right.
    while let Some((from, to)) = edges.iter().find(|(from, to)| columns[*to] <= columns[*from]) {
        columns[*to] = columns[*from] + 1;
    }

    // A node moves towards its successors if that does not make its edges longer in total.
    let can_move_right = |columns: &[usize], node: usize| {
        let mut outgoing = edges.iter().filter(|(from, _)| *from == node);
        let incoming = edges.iter().filter(|(_, to)| *to == node).count();
        outgoing.clone().count() >= incoming && outgoing.all(|(_, to)| columns[*to] > columns[node] + 1)
    };
    while let Some((from, _)) = edges.iter().find(|(from, _)| can_move_right(&columns, *from)) {
        columns[*from] += 1;
    }
    columns
}

/// Reduces edge crossings. Sorts each column by the mean row of its nodes' neighbours in the adjacent column, in three
/// sweeps: right, left and right.
fn untangle(columns: &mut [Vec<usize>], edges: &[Edge]) {
    // Each pair is a column to sort, and the column that it is sorted by.
    let rightwards = (1..columns.len()).map(|column| (column, column - 1));
    let leftwards = rightwards.clone().rev().map(|(right, left)| (left, right));
    for (column, adjacent) in rightwards.clone().chain(leftwards).chain(rightwards) {
        let adjacent = columns[adjacent].clone();
        let mean_row = |node: usize| {
            let is_neighbour =
                |row: &usize| edges.contains(&(node, adjacent[*row])) || edges.contains(&(adjacent[*row], node));
            let rows: Vec<usize> = (0..adjacent.len()).filter(is_neighbour).collect();
            (!rows.is_empty()).then(|| rows.iter().sum::<usize>() as f64 / rows.len() as f64)
        };
        // A node without such a neighbour keeps its row.
        let mut moved: Vec<(f64, usize)> = columns[column]
            .iter()
            .filter_map(|node| Some((mean_row(*node)?, *node)))
            .collect();
        sort_by(&mut moved, |(mean_a, _), (mean_b, _)| mean_a.total_cmp(mean_b));
        let rows = columns[column].iter_mut().filter(|node| mean_row(**node).is_some());
        rows.zip(moved).for_each(|(row, (_, node))| *row = node);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn band(count: usize, edges: &[Edge]) -> Band {
        let mut band = Band::new(&Vec::from_iter(0..count), &vec![50.0; count], edges, 10.0);
        band.nodes.sort_by_key(|node| node.index);
        band
    }

    #[test]
    fn a_late_writer_stands_at_its_topic_and_a_way_back_moves_nothing() {
        let band = band(5, &[(2, 1), (0, 1), (1, 2), (2, 3), (4, 3)]);
        assert_eq!(
            Vec::from_iter(band.nodes.iter().map(|node| node.column)),
            [0, 1, 2, 3, 2]
        );
    }

    #[test]
    fn two_branches_do_not_cross() {
        let band = band(5, &[(0, 1), (0, 2), (1, 4), (2, 3)]);
        assert_eq!(
            Vec::from_iter(band.nodes.iter().map(|node| node.top)),
            [30.0, 0.0, 60.0, 60.0, 0.0]
        );
    }

    proptest! {
        #[test]
        fn no_edge_to_the_right_runs_through_a_node(edges in prop::collection::vec((0..8usize, 0..8usize), 0..16)) {
            let band = band(8, &edges);
            for (index, (from, to)) in edges.iter().enumerate() {
                let left = band.nodes[*from].column;
                let right = band.nodes[*to].column;
                prop_assert!(from == to || left != right);
                let pass = band.passes.iter().find(|(edge, _)| *edge == index);
                for node in band.nodes.iter().filter(|node| left < node.column && node.column < right) {
                    prop_assert!(pass.is_some_and(|(_, at)| node.top + node.height < *at && *at <= band.height));
                }
            }
        }
    }
}
