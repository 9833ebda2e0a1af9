//! Lays out each part of a [`FlowModel`], and draws it as shapes.

mod backlog;
mod bands;
mod cards;
mod database;
mod entrance;
mod gate;
mod hash_chain;
mod heads;
mod keys;
mod lanes;
mod links;
mod marks;
mod piles;
mod read;
mod senders;
mod service;
mod side_lanes;
mod suffixes;
mod tags;
mod tail;

pub(super) use bands::PlacedBand;
pub(super) use cards::PlacedCard;
pub(super) use lanes::PlacedLane;
pub(super) use links::PlacedLink;
pub(super) use side_lanes::PlacedSideLane;

use super::columns::Columns;
use super::model::FlowModel;
use super::record::{FlowRecordId, PlacedRecord, Station};
use crate::drawing::{Click, Hotspot};
use crate::target::Target;
use crate::views::flow::mover::FlowPartId;
use partitura_draw::{Layer, Motion, RecordLook, Rect, Shape, Tile, draw_tiles};
use std::rc::Rc;

// Limits on the total width of all bands.
const MAX_FLOW_ROWS: f64 = 1.3;
const MAX_FLOW_SHARE: f64 = 0.3;
const MAX_KEYED_FLOW_PER_LANE: f64 = 34.0;
const MAX_FLOW_PER_LANE: f64 = 15.0;

const MIN_WIDTH_CHANGE: f64 = 0.7;

/// The laid-out picture of the view *Flow*, at one moment of the run and of its animations.
#[derive(Debug, Clone, PartialEq)]
pub(in crate::views::flow) struct FlowScene {
    /// The data that the picture shows.
    pub(in crate::views::flow) model: Rc<FlowModel>,
    pub(in crate::views::flow) columns: Columns,
    /// The hints that a heading can be clicked.
    pub(in crate::views::flow) hints: Vec<Shape>,
    /// The static shapes, from back to front.
    pub(in crate::views::flow) layers: Vec<Layer>,
    /// The labels of the current lesson step, drawn in front of everything.
    pub(in crate::views::flow) labels: Vec<Shape>,
    /// The clickable areas. A later one covers an earlier one.
    pub(in crate::views::flow) things: Vec<Hotspot>,
    pub(super) records: Vec<PlacedRecord>,
    /// The tile of each entry in `records`.
    pub(super) tiles: Vec<Tile>,
    pub(super) bands: Vec<PlacedBand>,
    pub(super) lanes: Vec<PlacedLane>,
    pub(super) cards: Vec<PlacedCard>,
    pub(super) links: Vec<PlacedLink>,
    pub(super) side_lanes: Vec<PlacedSideLane>,
    /// The bounds of the texts on the bands. Dots pass behind them.
    pub(super) covered: Vec<Rect>,
    /// The bounds of the symbols that a lesson step's labels should not cover.
    kept_clear: Vec<Rect>,
    /// The width of a band for one record per second.
    pub(super) width_per_rate: f64,
}

impl FlowScene {
    /// Lays out the model. `motion` remembers the previous layout, and animates each part from there.
    pub(in crate::views::flow) fn new(model: &Rc<FlowModel>, motion: &mut Motion) -> Self {
        let columns = model.columns;
        let height = columns.rows_height();
        let count = model.lanes.len().max(1) as f64;
        // A key with two thirds of all records fills the row of its lane.
        let max_per_lane = if model.has_keys {
            MAX_KEYED_FLOW_PER_LANE
        } else {
            MAX_FLOW_PER_LANE
        };
        let full_width = (MAX_FLOW_ROWS * height / count)
            .min(MAX_FLOW_SHARE * height)
            .min(max_per_lane * count);

        let mut scene = Self {
            model: model.clone(),
            columns,
            hints: Vec::new(),
            layers: Vec::new(),
            labels: Vec::new(),
            things: Vec::new(),
            records: Vec::new(),
            tiles: Vec::new(),
            bands: Vec::new(),
            lanes: Vec::new(),
            cards: Vec::new(),
            links: Vec::new(),
            side_lanes: Vec::new(),
            covered: Vec::new(),
            kept_clear: Vec::new(),
            width_per_rate: full_width / model.full_rate,
        };

        // Measured rates jitter, so a band keeps its width until the change would be visible.
        let bands = model.sources.iter().flat_map(|source| &source.bands);
        let min_change = MIN_WIDTH_CHANGE / scene.width_per_rate;
        let rates: Vec<f64> = bands
            .map(|band| motion.settle(FlowPartId::Band(band.id), band.per_s, min_change))
            .collect();
        scene.place_lanes(&rates, motion);
        scene.place_cards(motion);

        // Back to front. Tags follow the shapes and texts that they must avoid.
        scene.draw_bands(&rates, motion);
        scene.draw_links(motion);
        scene.draw_side_lanes();
        scene.draw_lanes();
        scene.draw_tail();
        scene.draw_cards(motion);
        scene.draw_tags();
        scene.add_records();
        scene.draw_heads();
        scene.draw_hash();
        if model.lanes.is_empty() {
            motion.forget();
        }
        scene
    }

    fn add_layer(&mut self, id: impl Into<String>, shapes: Vec<Shape>) {
        let id = id.into();
        let shapes = shapes.into();
        self.layers.push(Layer { id, shapes });
    }

    /// Adds the tiles of `records` to the scene, and returns the shapes of those that are not animated.
    fn add_tiles(&mut self, records: Vec<PlacedRecord>) -> Vec<Shape> {
        let first = self.tiles.len();
        self.tiles.extend(records.iter().map(PlacedRecord::tile));
        self.records.extend(records);
        draw_tiles(self.tiles[first..].iter().filter(|tile| tile.travel.is_none()))
    }

    fn add_hotspot(&mut self, id: String, click: Click, rect: Rect, description: String, value: Option<u64>) {
        self.things.push(Hotspot {
            id,
            click,
            rect,
            description,
            metrics: String::new(),
            value,
        });
    }

    /// Makes records clickable if there is more to show: the history of named and failed records, or the content of
    /// records from real clients.
    fn add_records(&mut self) {
        /// The minimum height of a clickable tile. Smaller tiles are too hard to hit, and too many for keyboard
        /// navigation.
        const MIN_HEIGHT: f64 = 16.0;
        let mut records = Vec::new();
        for PlacedRecord { record, rect, .. } in &self.records {
            let FlowRecordId::Record(id) = record.id else { continue };
            let has_failed = matches!(record.look, RecordLook::Failed | RecordLook::Dead | RecordLook::Skipped);
            let is_retried = matches!(record.station, Station::Retry(_) | Station::RetryDone(_));
            let has_history = record.title.is_some() || has_failed || is_retried || self.model.has_real_records;
            let is_too_small = rect.h < MIN_HEIGHT && record.look != RecordLook::Dead;
            if !has_history || is_too_small {
                continue;
            }

            let name = self.model.highlights.name(id);
            let title = record
                .title
                .as_ref()
                .map_or_else(|| name.label(), |title| title.text.clone());
            let description = format!("{title}: {}", super::describe::station_text(record));
            records.push((
                format!("record-{}", name.to_link()),
                Target::Record(id),
                rect.inset(-2.0),
                description,
            ));
        }

        for (id, record, rect, description) in records {
            if self.things.iter().all(|hotspot| hotspot.id != id) {
                self.add_hotspot(id, Click::on(record), rect, description, None);
            }
        }
    }
}
