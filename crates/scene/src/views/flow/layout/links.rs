//! Draws the links from the lanes to their consumers. In a rebalance, a link retracts from its consumer and extends to
//! another one.

use super::FlowScene;
use crate::views::flow::model::FlowLink;
use crate::views::flow::mover::FlowPartId;
use partitura_draw::{Ink, Motion, PathData, Point, between, on_curve};
use partitura_engine::base::NodeId;
use tiny_sort::stable::sort;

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
        let partitions = self.lanes.iter().filter_map(|lane| lane.partition);
        let nodes = || self.cards.iter().filter_map(|card| card.node);
        let pairs = partitions.flat_map(|partition| nodes().map(move |node| (partition, node)));
        let was_linked =
            |(partition, node): &(u16, NodeId)| motion.last(FlowPartId::Link(*partition, *node), "reach").is_some();
        let mut ids: Vec<_> = pairs.filter(was_linked).collect();
        ids.extend(model.links.iter().map(|link| (link.partition, link.node)));
        sort(&mut ids);
        ids.dedup();
        let mut shapes = Vec::new();
        let mut flowing = PathData::default();
        let mut thin = PathData::default();
        for (partition, node) in ids {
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
            if link.is_none() && motion.last(mover, "reach").is_none_or(|reach| reach < 1.0) {
                continue;
            }
            let reach = motion.ease_from(mover, "reach", 0.0, if link.is_some() { WHOLE } else { 0.0 }) / WHOLE;
            let per_s = motion.settle(mover, link.map_or(0.0, |link| link.per_s), 1.0 / self.width_per_rate);
            // Without a backlog, a lane's outflow cannot exceed its inflow.
            let placed = self
                .lane(partition)
                .filter(|placed| placed.pile <= placed.scale.length(placed.scale.tiles));
            let width = (per_s * self.width_per_rate).min(placed.map_or(lane.h - 6.0, |placed| placed.inflow));
            // The links of a consumer lie side by side, and so do those of a lane in a share group.
            let beside = |all: Vec<bool>, height: f64| {
                let index = all
                    .iter()
                    .position(|is_this| *is_this)
                    .map_or(0.0, |index| index as f64 - (all.len() as f64 - 1.0) / 2.0);
                index * ((height - 14.0) / all.len().max(1) as f64).min(12.0)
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
            let part = |from_share: f64, to_share: f64| {
                let points = (0..=12)
                    .map(|step| on_curve(from, to, from_share + (to_share - from_share) * f64::from(step) / 12.0));
                PathData::lines(&points.map(|point| (point.x, point.y)).collect::<Vec<_>>())
            };
            if link.is_some_and(|link| link.is_broken) {
                let middle = between(from, to, 0.5);
                shapes.push(Ink::Bad.stroke(2.0).dashed().path(part(0.0, 1.0)));
                shapes.extend([
                    Ink::Paper.fill().circle(middle, 8.0),
                    Ink::Bad.stroke(2.5).path(PathData::cross(middle, 4.5)),
                ]);
            } else if reach < 0.99 {
                let plug = Ink::Focus.fill().circle(on_curve(from, to, reach), 4.5);
                shapes.extend([Ink::Focus.stroke(2.5).path(part(0.0, reach)), plug]);
            } else {
                if width > 2.5 {
                    flowing.add_ribbon(&[(from, width), (to, width.min(card.h - 14.0))]);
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
                let x = lane.rect.right();
                let y = lane.rect.centre().y;
                let reach = 0.3 * (self.columns.card.0 - lane.rect.right());
                let mut loose = PathData::default();
                loose.add('M', &[x, y]).add('q', &[reach, 0.0, reach, 9.0]);
                let plug = Ink::Paper
                    .fill()
                    .edged(Ink::Warn, 2.0)
                    .circle(Point::new(x + reach, y + 12.0), 4.0);
                shapes.extend([Ink::Warn.stroke(2.0).path(loose), plug]);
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
}
