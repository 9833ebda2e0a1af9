//! Draws a rolling restart over the grid. The operator moves along a track above the brokers. Each broker shows its
//! version.

mod facts;
mod symbols;

pub(in crate::views::brokers) use facts::RollingFacts;
pub(super) use symbols::new_ink;

use super::Cluster;
use super::layout::Grid;
use crate::drawing::{CaptionStyle, Sheet};
use partitura_draw::symbols::tick_symbol;
use partitura_draw::{Ink, Label, PathData, Point, Rect, Shape, around, text_at};
use partitura_engine::base::BrokerId;
use partitura_engine::observe::ClusterView;
use partitura_engine::sim::BrokerRestartState;
use symbols::Barrier;

// The track, with a station for each broker.
const STATION_HEIGHT_SHARE: f64 = 0.42;
const STATION_WIDTH_SHARE: f64 = 0.3;
const TRACK_STROKE: f64 = 4.0;
const BARRIER_SCALE: f64 = 2.2;
const TICK_SCALE: f64 = 0.6;
const EMPTY_STATION_SCALE: f64 = 0.35;
const WEDGE_INSET: f64 = 8.0;

// The operator. Its distances are multiples of its radius, or pixels.
const WAITING_RADII: f64 = 1.1;
const HOURGLASS_COLUMN_RADII: f64 = 8.0;
const ACTION_GAP: f64 = 8.0;
const ACTION_RISE: f64 = 11.0;

// The version in a broker's header.
const UPGRADED_OPACITY: f64 = 0.16;
const CARD_RADIUS: f64 = 10.0;
const VERSION_RADIUS_SHARE: f64 = 0.38;
const VERSION_MARGIN: f64 = 12.0;
const VERSION_CENTRE_SHARE: f64 = 0.52;
const WORD_GAP: f64 = 6.0;
const WIDTH_FOR_VERSION: f64 = 170.0;
const WORD_FONT: f64 = 12.0;
const WIDTH_FOR_WORD: f64 = 200.0;

/// The data and the layout from which the track of a rolling restart is drawn.
struct Track<'a> {
    facts: &'a RollingFacts,
    view: &'a ClusterView,
    grid: &'a Grid,
    /// The y coordinate of the track's line.
    y: f64,
    radius: f64,
    font: f64,
}

/// Draws a rolling restart over the grid.
pub(super) fn draw(sheet: &mut Sheet, cluster: &Cluster, facts: &RollingFacts) {
    let view = cluster.view;
    let grid = &cluster.grid;
    let Some(band) = grid.track else { return };
    let track = Track {
        facts,
        view,
        grid,
        y: band.centre().y,
        font: WORD_FONT.max(sheet.min_font),
        radius: (band.h * STATION_HEIGHT_SHARE).min(grid.columns[0].w * STATION_WIDTH_SHARE),
    };

    let operators = track.operators();
    let line = |to: f64| PathData::lines(&[(band.x, track.y), (to, track.y)]);
    let reached = operators.last().map_or(band.right(), |at| at.x.max(band.x));
    let mut shapes = vec![
        Ink::Line.stroke(TRACK_STROKE).path(line(band.right())),
        Ink::Ok.stroke(TRACK_STROKE).path(line(reached)),
    ];
    for (barrier, pair) in track.barriers().into_iter().zip(grid.columns.windows(2)) {
        let centre = Point::new(f64::midpoint(pair[0].right(), pair[1].x), track.y);
        shapes.extend(barrier.shapes(centre, track.radius * BARRIER_SCALE));
    }

    let mut labels = Vec::new();
    let mut taken = vec![around(band.centre(), band.w, 2.0 * track.radius)];
    for (broker, column) in track.columns() {
        shapes.extend(track.station(broker, column));
        shapes.extend(track.version_in_head(broker, column, &mut labels, &mut taken));
    }
    track.draw_activity(&operators, &mut shapes, &mut labels);
    labels
        .into_iter()
        .for_each(|label| sheet.caption(CaptionStyle::Plain, [label]));

    for at in &operators {
        shapes.extend(symbols::operator(*at, track.radius));
    }
    sheet.layer("rolling", shapes);
    taken.into_iter().for_each(|rect| sheet.keep_clear(rect));
}

impl Track<'_> {
    fn columns(&self) -> impl Iterator<Item = (BrokerId, Rect)> + Clone {
        let brokers = self.view.brokers.iter().map(|broker| broker.id);
        brokers.zip(self.grid.columns.iter().copied())
    }

    fn is_in_sync(&self, broker: BrokerId) -> bool {
        let mut replicas = self.view.replicas.iter().filter(|replica| replica.broker == broker);
        replicas.all(|replica| replica.in_sync)
    }

    fn operators(&self) -> Vec<Point> {
        let facts = self.facts;
        let waits_after = self.facts.waits_after(self.view);
        let operator_x = |(broker, column): (BrokerId, Rect)| match broker {
            _ if facts.has_turn(broker) => Some(column.centre().x),
            _ if waits_after == Some(broker) => Some(column.right() - self.radius * WAITING_RADII),
            BrokerId(1) if facts.brokers.is_empty() => Some(column.x),
            _ => None,
        };
        self.columns()
            .filter_map(operator_x)
            .map(|x| Point::new(x, self.y))
            .collect()
    }

    fn barriers(&self) -> Vec<Barrier> {
        let facts = self.facts;
        let waits_after = self.facts.waits_after(self.view);
        let barrier = |before: BrokerId, next: BrokerId| match facts.of(next) {
            _ if facts.has_turn(next) && !self.is_in_sync(before) => Barrier::Broken,
            BrokerRestartState::Waiting if waits_after == Some(before) => Barrier::Holding,
            BrokerRestartState::Waiting => Barrier::Closed,
            _ => Barrier::Open,
        };
        let pairs = self.view.brokers.windows(2);
        pairs.map(|pair| barrier(pair[0].id, pair[1].id)).collect()
    }

    fn version(&self, broker: BrokerId, centre: Point, radius: f64) -> Vec<Shape> {
        let times = (self.view.now_us, self.facts.down_us);
        symbols::version(centre, radius, self.facts.version_of(broker), times)
    }

    fn has_version_in_head(&self, column: Rect) -> bool {
        self.facts.is_upgrade && !self.grid.parts.heartbeats && column.w >= WIDTH_FOR_VERSION
    }

    /// Draws a broker's stop on the track. A wedge connects the operator to the broker that is being restarted.
    fn station(&self, broker: BrokerId, column: Rect) -> Vec<Shape> {
        let centre = Point::new(column.centre().x, self.y);
        let radius = self.radius;
        if self.facts.has_turn(broker) {
            let left = (column.x + WEDGE_INSET, column.y);
            let right = (column.right() - WEDGE_INSET, column.y);
            let wedge = PathData::lines(&[(centre.x, centre.y), left, right]);
            vec![
                Ink::Text.fill().faded(0.16).path(wedge),
                Ink::Text.stroke(3.0).path(PathData::lines(&[left, right])),
            ]
        } else if self.facts.is_upgrade && !self.has_version_in_head(column) {
            self.version(broker, centre, radius)
        } else if self.facts.of(broker) == BrokerRestartState::Started && self.is_in_sync(broker) {
            tick_symbol(centre, radius * TICK_SCALE).to_vec()
        } else {
            vec![
                Ink::Paper
                    .fill()
                    .edged(Ink::Edge, 2.0)
                    .circle(centre, radius * EMPTY_STATION_SCALE),
            ]
        }
    }

    fn version_in_head(
        &self,
        broker: BrokerId,
        column: Rect,
        labels: &mut Vec<Label>,
        taken: &mut Vec<Rect>,
    ) -> Vec<Shape> {
        let state = self.facts.version_of(broker);
        let header = self.grid.header;
        let mut shapes = Vec::new();
        if self.facts.is_upgrade && state == BrokerRestartState::Started {
            let head = Rect::new(column.x, column.y, column.w, header);
            shapes.push(
                symbols::new_ink()
                    .fill()
                    .faded(UPGRADED_OPACITY)
                    .rect(head, CARD_RADIUS),
            );
            shapes.push(symbols::new_ink().stroke(2.0).rect(column, CARD_RADIUS));
        }

        if self.has_version_in_head(column) {
            let radius = header * VERSION_RADIUS_SHARE;
            let centre = Point::new(
                column.right() - radius - VERSION_MARGIN,
                column.y + header * VERSION_CENTRE_SHARE,
            );
            shapes.extend(self.version(broker, centre, radius));
            taken.push(around(centre, 2.0 * radius, 2.0 * radius));

            let word = match state {
                BrokerRestartState::Started => Some("new"),
                BrokerRestartState::Waiting => Some("old"),
                _ => None,
            };
            let label = |word| text_at(centre.x - radius - WORD_GAP, centre.y, self.font, word).end();
            if column.w >= WIDTH_FOR_WORD {
                labels.extend(word.map(label));
            }
        }
        shapes
    }

    /// Draws an hourglass while the operator waits, or a label of its current action if that fits.
    fn draw_activity(&self, operators: &[Point], shapes: &mut Vec<Shape>, labels: &mut Vec<Label>) {
        let Some((_, column)) = self.columns().next() else {
            return;
        };
        let is_waiting = self.facts.waits_after(self.view).is_some();
        if is_waiting
            && column.w >= HOURGLASS_COLUMN_RADII * self.radius
            && let [at] = operators
        {
            shapes.extend(symbols::hourglass(
                Point::new(at.x - 2.0 * self.radius, at.y),
                self.radius,
            ));
        }

        let Some((broker, column)) = self.columns().find(|(broker, _)| self.facts.has_turn(*broker)) else {
            return;
        };
        let word = match self.facts.of(broker) {
            BrokerRestartState::Stopping => "stops it",
            _ if self.facts.is_upgrade => "installs",
            _ => "restarts",
        };
        let label = text_at(
            column.centre().x + self.radius + ACTION_GAP,
            self.y - ACTION_RISE,
            self.font,
            word,
        )
        .ink(Ink::Soft);
        if label.width() + 2.0 * self.radius + ACTION_GAP <= column.w / 2.0 {
            labels.push(label);
        }
    }
}
