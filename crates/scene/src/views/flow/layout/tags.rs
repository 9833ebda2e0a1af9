//! Positions the names of records and the labels of a lesson step so that they cover no other text.

use super::FlowScene;
use crate::marks::MarkBounds;
use crate::target::Target;
use crate::views::flow::columns::Columns;
use crate::views::flow::record::{PlacedRecord, Station};
use partitura_draw::{Ink, RecordLook, Rect, Shape, TAG_HEIGHT, TagLayout, Tile};
use partitura_engine::base::NodeId;

const CLEARANCE: f64 = 3.0;
const HEAD_OVERLAP: f64 = 4.0;
const OUTLINE_RADIUS: f64 = 12.0;
const THIN_LANE: f64 = 40.0;
const NARROW_INDENT: f64 = 30.0;
const INDENT: f64 = 56.0;
const TARGET_OVERLAP: f64 = 5.0;

impl FlowScene {
    /// Returns the bounding boxes of all texts in the layers and labels.
    fn text_rects(&self) -> Vec<Rect> {
        let shapes = self
            .layers
            .iter()
            .flat_map(|layer| layer.shapes.iter())
            .chain(&self.labels);
        shapes.filter_map(Shape::text_bounds).collect()
    }

    pub(super) fn draw_tags(&mut self) {
        let has_name = |tile: &Tile| tile.title.is_some() || tile.timer.is_some();
        let mut taken = self.text_rects();
        self.covered = taken
            .iter()
            .copied()
            .filter(|text| text.right() < self.columns.gate.left && text.x > self.columns.source)
            .collect();
        taken.extend(
            self.tiles
                .iter()
                .filter(|tile| has_name(tile))
                .map(|tile| tile.rect.inset(-CLEARANCE)),
        );

        let top = Columns::HEAD - HEAD_OVERLAP;
        let mut placer = TagLayout::new(
            Rect::new(0.0, top, self.columns.width, self.columns.height - top),
            taken,
        )
        .avoiding(self.kept_clear.clone());
        self.tag_records(&mut placer);
        self.tag_targets(&mut placer);
    }

    fn tag_records(&mut self, placer: &mut TagLayout) {
        // The read order list already names its records, so skip the tiles in it.
        let list = if self.model.tail.is_some() {
            self.columns.tail.left
        } else {
            self.columns.width
        };
        let placed = self.tiles.iter_mut().zip(&self.records);
        for (tile, PlacedRecord { record, .. }) in placed.filter(|(tile, _)| tile.rect.x < list) {
            let title = record.title.as_ref();
            let timer = record.timer.as_ref();
            let is_blocking = record.look == RecordLook::Failed && record.station == Station::Lane;
            let text = match (title, timer) {
                (Some(title), Some((_, left))) => format!("{} · {left}", title.text),
                (Some(title), None) => title.text.clone(),
                (None, Some((_, left))) if is_blocking => left.clone(),
                (None, _) => continue,
            };
            placer.call_out(tile, text);
        }
    }

    fn tag_targets(&mut self, placer: &mut TagLayout) {
        let model = self.model.clone();
        // Producer cards already show their labels as their names.
        let is_named = |target: &Target| *target == Target::Producers && !model.senders.is_empty();
        for (target, label) in model.pointed.iter().filter(|(target, _)| !is_named(target)) {
            let Some(rect) = self.target_rect(*target) else {
                continue;
            };
            let Some(text) = label else {
                // No outline is needed for a target with a symptom, which stands out already, or for a key, which has
                // its colour.
                let has_symptom = match *target {
                    Target::Partition(index) | Target::Leader(index) => model.symptoms.of_partition(index).is_some(),
                    Target::Consumer(number) => model.symptoms.of_consumer(number).is_some(),
                    _ => true,
                };
                if !has_symptom {
                    self.labels
                        .push(Ink::Focus.stroke(2.0).rect(rect.inset(-CLEARANCE), OUTLINE_RADIUS));
                }
                continue;
            };

            let width = placer.label_width(text);
            let is_thin_lane = rect.x == self.columns.lane.left && rect.h < THIN_LANE;
            // A thin lane has its label inside, because above it the label would cover the next lane.
            let inside = Rect::new(
                rect.x + if self.columns.is_narrow { NARROW_INDENT } else { INDENT },
                rect.centre().y + TAG_HEIGHT / 2.0,
                width,
                0.0,
            );
            self.labels.extend(placer.label(
                if is_thin_lane {
                    inside
                } else {
                    rect.inset(TARGET_OVERLAP)
                },
                text,
            ));
        }
    }

    /// Returns the bounds of everything that a lesson step can mark. Empty while nothing is marked.
    pub(in crate::views::flow) fn mark_bounds(&self) -> Vec<MarkBounds> {
        let pointed = &self.model.marks;
        let palette = &self.model.highlights.palette;
        if !pointed.is_marking && pointed.marks.is_empty() {
            return Vec::new();
        }
        let targets = pointed.targets.iter().chain(&[Target::Group, Target::Producers]);
        let targets = targets.filter_map(|target| Some((*target, self.target_rect(*target)?)));
        let hotspots = self
            .things
            .iter()
            .filter_map(|hotspot| Some((hotspot.click.target?, hotspot.rect)));
        let all = targets.chain(hotspots.filter(|(target, _)| !matches!(target, Target::Record(_))));
        let members = if self.model.is_shared {
            self.target_rect(Target::Group)
        } else {
            None
        };
        let named = all.filter_map(|(target, rect)| Some((target.mark_name(palette)?, rect)));
        named
            .chain(members.map(|rect| ("share groups".to_owned(), rect)))
            .collect()
    }

    fn target_rect(&self, target: Target) -> Option<Rect> {
        match target {
            Target::Partition(index)
            | Target::Leader(index)
            | Target::HighWatermark(index)
            | Target::Replica(index, _) => self.lane(index).map(|lane| lane.rect),
            Target::Consumer(number) => self.card(NodeId::Consumer(number)).map(|card| card.rect),
            Target::Group => self
                .cards
                .iter()
                .map(|card| card.rect)
                .reduce(|all, card| all.union(&card)),
            Target::Key(_) | Target::Producers | Target::Computation => self.source_rect(target),
            _ => None,
        }
    }
}
