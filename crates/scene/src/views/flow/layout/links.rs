//! Draws the links from the lanes to their consumers. In a rebalance, a link retracts from its consumer and extends to
//! another one.

use super::FlowScene;
use crate::views::flow::model::FlowLink;
use crate::views::flow::mover::FlowPartId;
use partitura_draw::{Ink, Motion, PathData, Point, Rect, Shape, between, on_curve};
use partitura_engine::base::NodeId;
use tiny_sort::stable::sort;

const LANE_MARGIN: f64 = 6.0;
const END_MARGIN: f64 = 14.0;
const MAX_PITCH: f64 = 12.0;
const MIN_RIBBON_WIDTH: f64 = 2.5;
const PLUG_RADIUS: f64 = 4.5;
const CROSS_RADIUS: f64 = 4.5;
const CROSS_HALO: f64 = 8.0;
/// A growing link counts as connected once it has covered this share of the way.
const CONNECTED_REACH: f64 = 0.99;

// The loose end of a lane without a consumer hangs down.
const LOOSE_REACH_SHARE: f64 = 0.3;
const LOOSE_DROP: f64 = 9.0;
const LOOSE_PLUG_DROP: f64 = 12.0;
const LOOSE_PLUG_RADIUS: f64 = 4.0;

/// A fully extended link from a lane to its consumer, with its position on screen.
#[derive(Debug, Clone, PartialEq)]
pub(in crate::views::flow) struct PlacedLink {
    pub(in crate::views::flow) partition: u16,
    pub(in crate::views::flow) node: NodeId,
    pub(in crate::views::flow) ends: [Point; 2],
    pub(in crate::views::flow) width: f64,
}

/// The animated value of a fully extended link. It is not 1, because `Motion` ignores small changes.
const WHOLE: f64 = 100.0;

impl FlowScene {
    pub(super) fn draw_links(&mut self, motion: &mut Motion) {
        let model = self.model.clone();
        let mut shapes = Vec::new();
        let mut flowing = PathData::default();
        let mut thin = PathData::default();
        for (partition, node) in self.link_ids(motion) {
            let mover = FlowPartId::Link(partition, node);
            let link = model
                .links
                .iter()
                .find(|link| (link.partition, link.node) == (partition, node));
            let (Some(lane), Some(card)) = (
                self.lane(partition).map(|lane| lane.rect),
                self.card(node).map(|card| card.rect),
            ) else {
                continue;
            };

            // A new link grows out of its lane, and a revoked one shrinks back until it is gone.
            if link.is_none() && motion.last(mover, "reach").is_none_or(|reach| reach < 1.0) {
                continue;
            }
            let reach = motion.ease_from(mover, "reach", 0.0, if link.is_some() { WHOLE } else { 0.0 }) / WHOLE;
            let per_s = motion.settle(mover, link.map_or(0.0, |link| link.per_s), 1.0 / self.width_per_rate);
            // Without a backlog, a lane's outflow cannot exceed its inflow.
            let placed = self
                .lane(partition)
                .filter(|placed| placed.pile <= placed.scale.length(placed.scale.tiles));
            let width = (per_s * self.width_per_rate).min(placed.map_or(lane.h - LANE_MARGIN, |placed| placed.inflow));
            let [from, to] = self.link_ends(partition, node, lane, card);

            if link.is_some_and(|link| link.is_broken) {
                let middle = between(from, to, 0.5);
                shapes.push(Ink::Bad.stroke(2.0).dashed().path(partial_curve(from, to, 1.0)));
                shapes.extend([
                    Ink::Paper.fill().circle(middle, CROSS_HALO),
                    Ink::Bad.stroke(2.5).path(PathData::cross(middle, CROSS_RADIUS)),
                ]);
            } else if reach < CONNECTED_REACH {
                let plug = Ink::Focus.fill().circle(on_curve(from, to, reach), PLUG_RADIUS);
                shapes.extend([Ink::Focus.stroke(2.5).path(partial_curve(from, to, reach)), plug]);
            } else {
                if width > MIN_RIBBON_WIDTH {
                    flowing.add_ribbon(&[(from, width), (to, width.min(card.h - END_MARGIN))]);
                } else {
                    thin.add_curve(from, to);
                }
                let ends = [from, to];
                self.links.push(PlacedLink {
                    partition,
                    node,
                    ends,
                    width,
                });
            }
        }

        // A lane without a consumer has a loose end.
        for lane in self.lanes.iter().filter(|lane| lane.partition.is_some()) {
            if model.links.iter().all(|link| Some(link.partition) != lane.partition) {
                shapes.extend(self.loose_end(lane.rect));
            }
        }
        if let (Some(lane), Some(card)) = (
            self.lanes.last().filter(|lane| lane.partition.is_none()),
            self.cards.last(),
        ) {
            thin.add_curve(
                Point::new(lane.rect.right(), lane.rect.centre().y),
                Point::new(card.rect.x, card.rect.centre().y),
            );
        }
        shapes.splice(
            0..0,
            [
                Ink::Edge.fill().faded(0.5).path(flowing),
                Ink::Edge.stroke(1.5).faded(0.8).path(thin),
            ],
        );
        self.add_layer("links", shapes);
    }

    /// Returns the current links, and those that are still being animated away.
    fn link_ids(&self, motion: &Motion) -> Vec<(u16, NodeId)> {
        let partitions = self.lanes.iter().filter_map(|lane| lane.partition);
        let nodes = || self.cards.iter().filter_map(|card| card.node);
        let pairs = partitions.flat_map(|partition| nodes().map(move |node| (partition, node)));
        let was_linked =
            |(partition, node): &(u16, NodeId)| motion.last(FlowPartId::Link(*partition, *node), "reach").is_some();
        let mut ids: Vec<_> = pairs.filter(was_linked).collect();
        ids.extend(self.model.links.iter().map(|link| (link.partition, link.node)));
        sort(&mut ids);
        ids.dedup();
        ids
    }

    fn link_ends(&self, partition: u16, node: NodeId, lane: Rect, card: Rect) -> [Point; 2] {
        let model = &self.model;
        // The links of a consumer lie side by side, and so do those of a lane in a share group.
        let beside = |all: Vec<bool>, height: f64| {
            let index = all
                .iter()
                .position(|is_this| *is_this)
                .map_or(0.0, |index| index as f64 - (all.len() as f64 - 1.0) / 2.0);
            index * ((height - END_MARGIN) / all.len().max(1) as f64).min(MAX_PITCH)
        };

        let is_this = |other: &FlowLink| (other.partition, other.node) == (partition, node);
        let of_card = model
            .links
            .iter()
            .filter(|other| other.node == node)
            .map(is_this)
            .collect();
        let of_lane = model
            .links
            .iter()
            .filter(|other| other.partition == partition)
            .map(is_this)
            .collect();
        let from = Point::new(lane.right(), lane.centre().y + beside(of_lane, lane.h));
        let to = Point::new(card.x, card.centre().y + beside(of_card, card.h));
        [from, to]
    }

    fn loose_end(&self, lane: Rect) -> [Shape; 2] {
        let x = lane.right();
        let y = lane.centre().y;
        let reach = LOOSE_REACH_SHARE * (self.columns.card.left - x);
        let mut loose = PathData::default();
        loose.add('M', &[x, y]).add('q', &[reach, 0.0, reach, LOOSE_DROP]);
        let plug = Ink::Paper
            .fill()
            .edged(Ink::Warn, 2.0)
            .circle(Point::new(x + reach, y + LOOSE_PLUG_DROP), LOOSE_PLUG_RADIUS);
        [Ink::Warn.stroke(2.0).path(loose), plug]
    }
}

/// Returns the first `share` of the curve between two points.
fn partial_curve(from: Point, to: Point, share: f64) -> PathData {
    const SEGMENTS: u8 = 12;
    let points = (0..=SEGMENTS).map(|step| on_curve(from, to, share * f64::from(step) / f64::from(SEGMENTS)));
    PathData::lines(&points.map(|point| (point.x, point.y)).collect::<Vec<_>>())
}
