//! The path of a record from one station to another, along the bands, the links and the retry arrows.

use super::layout::{FlowScene, PlacedBand};
use super::record::{FlowRecord, FlowRecordId, Station};
use partitura_draw::{Point, Tile, on_curve};
use partitura_engine::base::{KeyId, NodeId};
use partitura_run::projections::traffic::RouteKey;

/// How far a record moves straight into its lane.
const ENTRY_DEPTH: f64 = 16.0;

// The number of straight segments that stand for a curve.
const STEPS: u8 = 14;
const LINK_STEPS: u8 = 6;

impl FlowScene {
    /// Returns the band that carries a record. If no band has its key, falls back to any band from its subject to its
    /// lane.
    pub(super) fn band_of(&self, subject: Option<KeyId>, key: Option<RouteKey>, partition: u16) -> Option<&PlacedBand> {
        let dedicated = self.lanes.iter().position(|lane| lane.partition == Some(partition));
        let lane = dedicated.or_else(|| self.lanes.iter().position(|lane| lane.partition.is_none()))?;
        let has_row = self.model.sources.iter().any(|source| source.subject == subject);
        let source = if has_row { subject } else { None };
        let mut bands = self
            .bands
            .iter()
            .filter(|band| band.lane == lane && band.id.is_some_and(|id| id.source == source));
        bands
            .clone()
            .find(|band| band.id.map(|id| id.key) == key)
            .or_else(|| bands.next())
    }

    /// Returns the waypoints of a tile from the station numbered `from` (see `Station::stop`) to its current one,
    /// excluding its final position.
    pub(super) fn path_from(&self, from: usize, tile: &Tile) -> Vec<Point> {
        let Some(record) = self.record(tile) else {
            return Vec::new();
        };
        let to = record.station;
        // No path begins at a consumer.
        let starts = [to, Station::Source, Station::Producer, Station::Lane, Station::Dead];
        let mut starts = starts
            .into_iter()
            .chain(self.side_lanes.iter().map(|lane| lane.station));
        let mut at = starts.find(|station| station.stop() == from);

        // A record can pass several stations between two frames. Each leg below moves `at` on by one.
        let lane = self.lane(record.partition).map(|lane| lane.rect);
        let mut way = Vec::new();
        if at == Some(Station::Source) {
            let band = match record.id {
                FlowRecordId::Typed(..) => self
                    .bands
                    .iter()
                    .find(|band| band.id.is_none() && self.lanes[band.lane].partition == Some(record.partition)),
                _ => self.band_of(record.subject(), record.key, record.partition),
            };
            let points = band
                .into_iter()
                .flat_map(|band| (0..=STEPS).map(|step| band.at(f64::from(step) / f64::from(STEPS))));
            way.extend(points.filter(|point| to != Station::Producer || point.x < tile.rect.x));
            at = Some(Station::Producer);
        }

        if at == Some(Station::Producer) && at != Some(to) {
            way.extend(lane.map(|lane| Point::new(lane.x + ENTRY_DEPTH, lane.centre().y)));
            at = Some(Station::Lane);
        }

        if at == Some(Station::Dead) && at != Some(to) {
            let retry = self.redrive_lane();
            let goal = retry.map(|retry| retry.rect).or(lane);
            way.extend(goal.into_iter().flat_map(|goal| self.redrive_path(goal.centre().y)));
            at = Some(retry.map_or(Station::Lane, |retry| retry.station));
        }

        if at == Some(Station::Lane)
            && !matches!(to, Station::Lane | Station::Producer)
            && let Some(node) = self.reader(record)
        {
            let link = self
                .links
                .iter()
                .find(|link| (link.partition, link.node) == (record.partition, node));
            if let Some([from, to]) = link.map(|link| link.ends) {
                way.extend((0..=LINK_STEPS).map(|step| on_curve(from, to, f64::from(step) / f64::from(LINK_STEPS))));
            }
            way.extend(self.card(node).map(|card| card.layout().dial().0));
        }

        let side_lane = |station| self.side_lanes.iter().find(|lane| lane.station == station);
        if at == Some(to) {
            return way;
        }
        if let Some(card) = at.and_then(side_lane).and_then(|lane| lane.card) {
            way.push(card.layout().dial().0);
        }
        if let Some(lane) = side_lane(to) {
            let exit = way.last().map(|last| Point::new(lane.chute[0].x, last.y));
            way.extend(exit.into_iter().chain(lane.chute));
        }

        if let Station::Listed(node) = to
            && let Some(card) = self.card(node)
        {
            way.push(Point::new(card.rect.right(), card.rect.centre().y));
        }
        way
    }

    /// The record of a tile.
    pub(super) fn record(&self, tile: &Tile) -> Option<&FlowRecord> {
        let mut records = self.records.iter().map(|placed| &placed.record);
        let stop = tile.travel.as_ref().map(|travel| travel.stop);
        records.find(|record| record.id.of_tile() == tile.id && stop.is_none_or(|stop| stop == record.station.stop()))
    }

    /// The consumer that a record passes.
    fn reader(&self, record: &FlowRecord) -> Option<NodeId> {
        match record.station {
            Station::Consumer(node) | Station::Listed(node) => Some(node),
            Station::Source | Station::Producer | Station::Lane => None,
            _ => self
                .links
                .iter()
                .find(|link| link.partition == record.partition)
                .map(|link| link.node),
        }
    }
}
