//! Draws a broker's column with its name, state, session, load, and roles as coordinator or controller.

use super::Cluster;
use crate::drawing::Sheet;
use crate::views::brokers::broker::{BrokerLook, add_hotspot, role_badges};
use crate::views::brokers::descriptions;
use partitura_draw::{Ink, Label, Point, Rect, Shape, around, text_at};
use partitura_engine::observe::BrokerView;
use partitura_format::percent_rounded;
use partitura_lesson::Detail;

// The padding of the header, as a share of its width and in pixels.
const PADDING_SHARE: f64 = 0.06;
const MAX_PADDING: f64 = 16.0;

// The name grows with the header, as long as it fits.
const NAME_SHARE: f64 = 0.3;
const NAME_WIDTH_EMS: f64 = 5.2;
const MIN_NAME_FONT: f64 = 11.0;
const MAX_NAME_FONT: f64 = 19.0;
const STATUS_FONT_STEP: f64 = 5.0;
/// The positions of the name and the status, as shares of the header's height.
const LINES: [f64; 2] = [0.3, 0.73];

// The load gauge. Its track is longer than the capacity, so that it can show overload.
const GAUGE_GAP: f64 = 6.0;
const GAUGE_MARGIN: f64 = 4.0;
const GAUGE_HEIGHT: f64 = 5.0;
const MIN_GAUGE_WIDTH: f64 = 20.0;
const MAX_SHOWN_LOAD: f64 = 1.5;
const CAPACITY_MARK_WIDTH: f64 = 1.2;
const CAPACITY_MARK_HEIGHT: f64 = 10.0;

// The role badges on the column's upper edge.
const BADGES_SHARE: f64 = 0.9;
const BADGES_SHARE_WITH_HEARTBEATS: f64 = 0.7;
const BADGES_INSET_SHARE: f64 = 0.05;
const BADGE_RISE: f64 = 4.0;

/// Draws a broker's column with its header: the name, a line for its status, its badges and its session ring.
pub(super) fn draw(sheet: &mut Sheet, cluster: &Cluster, broker: &BrokerView) {
    let grid = &cluster.grid;
    let Some(rect) = cluster.column(broker.id).map(|index| grid.columns[index]) else {
        return;
    };
    let look = BrokerLook::new(sheet, broker);
    let mut shapes = look.frame(rect);

    // The text begins to the right of the session ring, if there is one.
    let ring = grid.ring(rect);
    let pad = (rect.w * PADDING_SHARE).clamp(2.0, MAX_PADDING);
    let left = ring.map_or(rect.x, |(centre, radius)| centre.x + radius) + pad;
    let space = rect.right() - pad / 2.0 - left;
    let font = (grid.header * NAME_SHARE).min(space / NAME_WIDTH_EMS);
    let font = font.clamp(MIN_NAME_FONT.max(sheet.min_font), MAX_NAME_FONT).floor();
    let [name_y, status_y] = LINES.map(|share| rect.y + grid.header * share);
    let name = text_at(left, name_y, font, "")
        .ink(look.ink.unwrap_or(Ink::Text))
        .strong();
    shapes.extend(name.fitting(&look.names, space).map(Shape::Text));

    // The second line has room for one fact. A fault comes first.
    let line = text_at(left, status_y, (font - STATUS_FONT_STEP).max(sheet.min_font), "").ink(Ink::Soft);

    if !look.faults.is_empty() {
        let line = line.ink(look.ink.unwrap_or(Ink::Soft)).strong();
        shapes.extend(line.fitting(&look.faults, space).map(Shape::Text));
    } else if let Some(version) = look.version {
        let variants = [format!("Kafka {version}"), version.to_owned()];
        shapes.extend(line.ink(Ink::Text).fitting(&variants, space).map(Shape::Text));
    } else if sheet.style.details.has(Detail::Load)
        && let Some(permille) = broker.heat_permille
    {
        shapes.extend(load_gauge(permille, &line, space));
    } else if let Some(rack) = &broker.rack {
        shapes.push(Shape::Text(line.text(descriptions::rack(rack)).fit(space)));
    }

    let badges_share = if grid.parts.heartbeats {
        BADGES_SHARE_WITH_HEARTBEATS
    } else {
        BADGES_SHARE
    };
    let corner = Point::new(rect.right() - BADGES_INSET_SHARE * rect.w, rect.y - BADGE_RISE);
    shapes.extend(role_badges(sheet, broker, corner, badges_share * rect.w));
    sheet.layer(format!("broker-{}", broker.id.0), shapes);
    if let Some((centre, radius)) = ring {
        look.draw_session(sheet, broker, centre, radius);
    }
    add_hotspot(sheet, broker, rect, Rect { h: grid.header, ..rect });
}

/// Draws a broker's write load relative to its capacity, at the position of `line`. A stroke marks the capacity.
fn load_gauge(permille: u32, line: &Label, space: f64) -> Vec<Shape> {
    let ink = descriptions::load_ink(permille);
    let percent = percent_rounded(permille.into());
    let label = line
        .clone()
        .text(format!("load {percent}"))
        .or(line.clone().text(percent), space);

    // The track starts after the widest label, so that it does not move as the load changes.
    let label_width = line.clone().text("load 100 %").width() + GAUGE_GAP;
    let y = label.bounds().centre().y;
    let track = Rect::new(
        line.at.x + label_width,
        y - GAUGE_HEIGHT / 2.0,
        space - label_width - GAUGE_MARGIN,
        GAUGE_HEIGHT,
    );
    let mut shapes = vec![ink.text(label)];
    if track.w >= MIN_GAUGE_WIDTH {
        let capacity_width = track.w / MAX_SHOWN_LOAD;
        let load_width = (capacity_width * f64::from(permille) / 1_000.0).min(track.w);
        shapes.extend([
            Ink::Line.fill().rect(track, GAUGE_HEIGHT / 2.0),
            ink.fill().rect(Rect { w: load_width, ..track }, GAUGE_HEIGHT / 2.0),
            Ink::Text.fill().rect(
                around(
                    Point::new(track.x + capacity_width, y),
                    CAPACITY_MARK_WIDTH,
                    CAPACITY_MARK_HEIGHT,
                ),
                0.0,
            ),
        ]);
    }
    shapes
}
