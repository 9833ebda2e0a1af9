//! Draws the controllers above the brokers, the heartbeats in flight to them, and network cuts.

use super::{Cluster, descriptions};
use crate::drawing::{Click, Sheet};
use crate::process::ProcessStatus;
use crate::sessions::{Session, is_cut};
use crate::target::Target;
use partitura_draw::symbols::{self, Badge};
use partitura_draw::{Ink, PathData, Point, Rect, Shape, text_at};
use partitura_engine::base::Micros;
use partitura_lesson::Detail;

// The title of a flat card.
const MIN_FLAT_FONT: f64 = 10.5;
const MAX_FLAT_FONT: f64 = 13.0;

// The active controller's card. A tall one has a subtitle.
const CARD_HEIGHT_SHARE: f64 = 0.48;
const MIN_CARD_HEIGHT: f64 = 17.0;
const TALL_CARD: f64 = 40.0;
const TALL_CARD_WIDTH: f64 = 210.0;
const CARD_WIDTH_SHARE: f64 = 0.4;
const MAX_CARD_WIDTH: f64 = 180.0;
const TITLE_RISE: f64 = 7.0;
const TITLE_FONT: f64 = 15.0;
const SUBTITLE_DROP: f64 = 9.0;
const SMALL_FONT: f64 = 11.0;
const CARD_INSET: f64 = 8.0;
const WARNING_TOP: f64 = 8.0;
const WARNING_WIDTH_SHARE: f64 = 0.6;

const LARGE_HEART: f64 = 20.0;
const SMALL_HEART: f64 = 13.0;
const WIRE_OPACITY: f64 = 0.6;

/// How far a lost heartbeat travels, as a share of its wire.
const LOST_HEARTBEAT_REACH: f64 = 0.4;

// The badges of dedicated controllers spell out their name if there is room.
const WIDTH_PER_LONG_BADGE: f64 = 300.0;
const RIGHT_COLUMN_FOR_LONG_BADGES: f64 = 100.0;
const BADGE_TOP: f64 = 10.0;
const BADGE_GAP: f64 = 4.0;

/// The last heartbeat of a broker. Its real latency of milliseconds is too short to see, so it is drawn in flight until
/// the next one is due.
pub(super) struct Heartbeat {
    /// A quadratic curve from the broker to the controller: start, control point and end.
    curve: [Point; 3],
    sent_us: Micros,
    interval_us: Micros,
    /// The fraction of the curve that the heartbeat travels; less than 1 if it does not get through.
    reach: f64,
    width: f64,
}

impl Heartbeat {
    pub(super) fn shape(&self, now: Micros) -> Option<Shape> {
        let along = now.checked_sub(self.sent_us)? as f64 / self.interval_us.max(1) as f64;
        // The heartbeat stops short of the controller, so that it does not cover its label.
        let end = 1.0 - 0.5 * self.width / self.curve[0].distance(self.curve[2]).max(self.width);
        (along < self.reach).then(|| symbols::heart(point_on(&self.curve, along * end), self.width))
    }
}

/// The point of a quadratic curve at `t`, from 0 to 1.
fn point_on([from, pull, to]: &[Point; 3], t: f64) -> Point {
    let mix = |from: f64, pull: f64, to: f64| (1.0 - t) * (1.0 - t) * from + 2.0 * t * (1.0 - t) * pull + t * t * to;
    Point::new(mix(from.x, pull.x, to.x), mix(from.y, pull.y, to.y))
}

pub(super) fn draw(sheet: &mut Sheet, cluster: &Cluster) -> Vec<Heartbeat> {
    let view = cluster.view;
    let grid = &cluster.grid;
    if sheet.shown.details.has(Detail::Offices) {
        draw_dedicated_controllers(sheet, cluster);
    }

    let ring_x = |column: &Rect| Some(grid.ring(*column)?.0.x);
    let Some((first, last)) = grid
        .columns
        .first()
        .and_then(ring_x)
        .zip(grid.columns.last().and_then(ring_x))
    else {
        // Without session rings there is no card, but a lost quorum must still show.
        if view.active_controller.is_none() && !view.controllers.is_empty() {
            let label = |text| text_at(grid.columns[0].x, grid.above.y + WARNING_TOP, SMALL_FONT, text).strong();
            let label = label("no active controller: no new leaders")
                .or(label("no active controller"), WARNING_WIDTH_SHARE * grid.above.w);
            sheet.layer("quorum-lost", vec![Ink::Bad.text(label)]);
        }
        return Vec::new();
    };

    let height = (grid.above.h * CARD_HEIGHT_SHARE).max(MIN_CARD_HEIGHT).floor();
    let width = if height >= TALL_CARD {
        TALL_CARD_WIDTH
    } else {
        (grid.size.0 * CARD_WIDTH_SHARE).min(MAX_CARD_WIDTH)
    };
    let left = ((first + last - width) / 2.0).clamp(2.0, grid.size.0 - width - 2.0);
    let rect = Rect::new(left.floor(), grid.above.y + 2.0, width, height);

    let hearts = draw_wires(sheet, cluster, rect);
    draw_active(sheet, cluster, rect);
    hearts
}

fn draw_active(sheet: &mut Sheet, cluster: &Cluster, rect: Rect) {
    let view = cluster.view;
    let active = view
        .controllers
        .iter()
        .find(|one| Some(one.number) == view.active_controller);
    let (id, name, ink, subtitle) = match active {
        None => (
            "quorum-lost",
            "No active controller",
            Ink::Bad,
            "no new leaders".to_owned(),
        ),
        Some(active) => {
            let subtitle = match (active.with_broker, view.controllers.len()) {
                (Some(broker), _) => format!("runs on broker {}", view.broker_ids.of(broker)),
                (None, 1) => "picks the leaders".to_owned(),
                (None, all) => format!("number {} of {all}", active.number),
            };
            ("active-controller", "Controller", Ink::Text, subtitle)
        }
    };

    let line = |y: f64, size: f64, text: &str| text_at(rect.centre().x, rect.centre().y + y, size, text).middle();
    let mut shapes = symbols::card(rect, active.is_none(), None);
    if rect.h >= TALL_CARD {
        shapes.extend([
            ink.text(line(-TITLE_RISE, TITLE_FONT, name).strong()),
            Ink::Soft.text(line(SUBTITLE_DROP, SMALL_FONT, &subtitle)),
        ]);
    } else {
        shapes.push(
            ink.text(
                line(0.0, (rect.h * 0.5).clamp(MIN_FLAT_FONT, MAX_FLAT_FONT), name)
                    .strong()
                    .fit(rect.w - CARD_INSET),
            ),
        );
    }

    sheet.layer(id, shapes);
    sheet.keep_clear(rect);
}

fn draw_wires(sheet: &mut Sheet, cluster: &Cluster, controller: Rect) -> Vec<Heartbeat> {
    let mut shapes = Vec::new();
    let mut hearts = Vec::new();
    let width = if controller.h >= TALL_CARD {
        LARGE_HEART
    } else {
        SMALL_HEART
    };
    for (broker, column) in cluster.view.brokers.iter().zip(&cluster.grid.columns) {
        let Some((ring, _)) = cluster.grid.ring(*column) else {
            continue;
        };

        let from = Point::new(ring.x, column.y);
        let to = match from.x {
            x if x < controller.x + CARD_INSET => Point::new(controller.x, controller.centre().y),
            x if x > controller.right() - CARD_INSET => Point::new(controller.right(), controller.centre().y),
            x => Point::new(x, controller.bottom()),
        };
        let curve = [from, Point::new(from.x, to.y), to];
        let mut path = PathData::default();
        path.add('M', &[from.x, from.y]).add('Q', &[from.x, to.y, to.x, to.y]);

        let session = Session::of(broker, cluster.view, sheet.world);
        if session.is_heard {
            shapes.push(Ink::Ok.stroke(2.0).faded(WIRE_OPACITY).path(path));
        } else {
            shapes.push(Ink::Bad.stroke(2.0).dashed().path(path));
            shapes.extend(symbols::cross_symbol(point_on(&curve, 0.5), 0.5 * width, Ink::Bad));
        }

        hearts.extend(broker.heartbeats_us.first().map(|sent_us| {
            let has_arrived = session.silence_us.is_some_and(|silence| sent_us + silence <= sheet.now);
            Heartbeat {
                curve,
                sent_us: *sent_us,
                interval_us: sheet.world.setup().broker.heartbeat_interval_us,
                reach: if session.is_heard || has_arrived {
                    1.0
                } else {
                    LOST_HEARTBEAT_REACH
                },
                width,
            }
        }));
    }

    sheet.layer("wires", shapes);
    hearts
}

/// Draws badges for the controllers that have a process of their own, in the upper right corner.
fn draw_dedicated_controllers(sheet: &mut Sheet, cluster: &Cluster) {
    let view = cluster.view;
    let above = cluster.grid.above;
    let word = if above.w >= WIDTH_PER_LONG_BADGE * view.controllers.len() as f64
        && cluster.grid.right.w >= RIGHT_COLUMN_FOR_LONG_BADGES
    {
        "controller "
    } else {
        "K"
    };

    let mut shapes = Vec::new();
    let mut at = Point::new(above.right(), above.y + BADGE_TOP);
    for controller in view.controllers.iter().rev().filter(|one| one.with_broker.is_none()) {
        let number = controller.number;
        let runs = ProcessStatus::from(controller.process).runs();
        let badge = Badge {
            is_filled: runs && view.active_controller == Some(number),
            ..Badge::new(
                if runs {
                    format!("{word}{number}")
                } else {
                    format!("✕{number}")
                },
                if runs { Ink::Soft } else { Ink::Bad },
            )
        };

        at.x -= badge.width() + BADGE_GAP;
        shapes.extend(badge.shapes(at));
        let id = format!("controller-{number}");
        let click = Click::on(Target::Controller(number));
        sheet.hotspot(
            id,
            badge.frame(at).inset(-1.0),
            descriptions::of_controller(view, number),
            click,
        );
    }
    sheet.layer("seats", shapes);
}

/// Draws a zigzag line between neighbouring brokers that a network cut separates.
pub(super) fn draw_cuts(sheet: &mut Sheet, cluster: &Cluster) {
    const TOOTH: f64 = 11.0;
    const MIN_REACH: f64 = 2.5;
    const MAX_REACH: f64 = 6.0;

    let view = cluster.view;
    let mut path = PathData::default();
    let neighbours = view.brokers.windows(2).zip(cluster.grid.columns.windows(2));
    for (_, columns) in neighbours.filter(|(brokers, _)| is_cut(view, brokers[0].id.into(), brokers[1].id.into())) {
        let left = columns[0];
        let right = columns[1];
        let middle = left.right().midpoint(right.x);
        let reach = ((right.x - left.right()) / 2.0).clamp(MIN_REACH, MAX_REACH);
        let corner = |tooth: u32| {
            (
                middle + [-reach, reach][tooth as usize % 2],
                left.y + TOOTH * f64::from(tooth),
            )
        };
        path.add_lines(&(0..=(left.h / TOOTH) as u32).map(corner).collect::<Vec<_>>());
    }
    if !path.is_empty() {
        sheet.layer("cuts", vec![Ink::Bad.stroke(3.0).path(path)]);
    }
}
