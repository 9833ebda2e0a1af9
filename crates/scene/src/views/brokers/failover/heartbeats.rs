//! The heartbeats of the brokers, the controller that gets them, and the sessions that they extend (KIP-631).

use super::facts::FailoverFacts;
use crate::process::ProcessStatus;
use crate::views::brokers::grid::Grid;
use crate::views::brokers::label::seconds;
use partitura_draw::{Ink, Label, Point, Rect};
use partitura_engine::base::{BrokerId, Micros, NodeId};
use partitura_engine::observe::{BrokerView, ClusterView};
use partitura_engine::sim::CutView;

/// Whether a network cut stops the messages between two nodes, in either direction.
pub(crate) fn is_cut(view: &ClusterView, one: NodeId, other: NodeId) -> bool {
    let stops = |cut: &CutView, from, to| cut.from.contains(from) && cut.to.contains(to);
    view.cuts
        .iter()
        .any(|cut| stops(cut, one, other) || stops(cut, other, one))
}

/// Whether the broker's heartbeats reach an active controller.
fn is_heard(broker: &BrokerView, view: &ClusterView) -> bool {
    let reaches = |number| !is_cut(view, broker.id.into(), NodeId::Controller(number));
    ProcessStatus::from(broker.process).runs() && view.active_controller.is_some_and(reaches)
}

/// The active controller, above the brokers.
#[derive(Debug, Clone, PartialEq)]
pub struct ControllerBox {
    /// Its frame.
    pub rect: Rect,
    /// Its name, and where it runs.
    pub labels: Vec<Label>,
    /// `false` while the quorum has no leader.
    pub is_active: bool,
}

impl ControllerBox {
    /// `None` if the grid has no place for it.
    pub(super) fn new(view: &ClusterView, grid: &Grid) -> Option<Self> {
        let rect = grid.controller?;
        let active = view
            .controllers
            .iter()
            .find(|one| Some(one.number) == view.active_controller);
        let (name, tone, place) = match active {
            Some(active) => {
                let place = match active.with_broker {
                    Some(broker) => format!("runs on broker {}", view.broker_ids.of(broker)),
                    None if view.controllers.len() > 1 => {
                        format!("number {} of {}", active.number, view.controllers.len())
                    }
                    None => "picks the leaders".to_owned(),
                };
                ("Controller", Ink::Text, place)
            }
            None => ("No active controller", Ink::Bad, "no new leaders".to_owned()),
        };
        let (middle, space) = (rect.centre(), rect.w - 8.0);
        let line = |y: f64, size, tone, text: &str| Label::new(middle.x, middle.y + y, size, tone, text).middle();
        let labels = if rect.h >= 40.0 {
            vec![
                line(-2.0, 15.0, tone, name).strong(),
                line(13.0, 11.0, Ink::Soft, &place),
            ]
        } else {
            vec![line(4.0, (rect.h * 0.5).clamp(10.5, 13.0), tone, name).strong()]
        };
        Some(Self {
            rect,
            labels: labels.into_iter().map(|label| label.fit(space)).collect(),
            is_active: active.is_some(),
        })
    }
}

/// The way of one broker's heartbeats.
#[derive(Debug, Clone, PartialEq)]
pub struct HeartbeatWire {
    /// The sender.
    pub broker: BrokerId,
    /// A quadratic curve from the broker to the controller: start, control point and end.
    pub curve: [Point; 3],
    /// No heartbeat gets through: the broker does not run, it is cut off, or no controller is active.
    pub is_broken: bool,
    /// The last heartbeat: when it was sent, and where it is drawn. It takes milliseconds, which the eye cannot follow.
    /// So it is drawn on its way until the next one is due.
    pub heart: Option<(Micros, Point)>,
    /// Where the wire has its gap, once the last heartbeat has passed.
    pub gap: Option<Point>,
    /// Width of a heart.
    pub heart_size: f64,
}

impl HeartbeatWire {
    /// One for each broker. `controller` is the frame that they lead to.
    pub(super) fn all(view: &ClusterView, facts: &FailoverFacts, grid: &Grid, controller: Rect) -> Vec<Self> {
        let wire = |(broker, column): (&BrokerView, &Rect)| {
            let from = Point::new(grid.ring(column)?.0.x, column.y);
            let to = match from.x {
                x if x < controller.x + 8.0 => Point::new(controller.x, controller.centre().y),
                x if x > controller.right() - 8.0 => Point::new(controller.right(), controller.centre().y),
                x => Point::new(x, controller.bottom()),
            };
            let curve = [from, Point::new(from.x, to.y), to];
            let is_broken = !is_heard(broker, view);
            let heart = broker.heartbeats_us.first().and_then(|sent_us| {
                let age_us = view.now_us.saturating_sub(*sent_us);
                let along = age_us as f64 / facts.heartbeat_interval_us.max(1) as f64;
                let has_arrived = facts
                    .silence_us(broker.id, view.now_us)
                    .is_some_and(|silence| silence <= age_us);
                let end = if is_broken && !has_arrived { 0.4 } else { 1.0 };
                (along < end).then(|| (*sent_us, point_on(&curve, along)))
            });
            Some(Self {
                broker: broker.id,
                curve,
                is_broken,
                heart,
                gap: is_broken.then(|| point_on(&curve, 0.5)),
                heart_size: if controller.h >= 40.0 { 20.0 } else { 13.0 },
            })
        };
        view.brokers.iter().zip(&grid.columns).filter_map(wire).collect()
    }
}

/// The point of a quadratic curve at `t`, from 0 to 1.
pub(super) fn point_on([from, pull, to]: &[Point; 3], t: f64) -> Point {
    let mix = |from: f64, pull: f64, to: f64| (1.0 - t) * (1.0 - t) * from + 2.0 * t * (1.0 - t) * pull + t * t * to;
    Point::new(mix(from.x, pull.x, to.x), mix(from.y, pull.y, to.y))
}

partitura_run::table! {
    /// The state of a broker's session, with its CSS class.
    pub enum SessionState: &'static str {
        /// Heartbeats extend it.
        Alive = "alive",
        /// No heartbeat arrives, so its time runs out.
        Expiring = "expiring",
        /// The broker is fenced.
        Over = "over",
        /// No controller is active, so no session is counted.
        Unwatched = "unwatched",
    }
}

/// What is left of `broker.session.timeout.ms`, as a ring in the head of a broker. Each heartbeat fills it again.
#[derive(Debug, Clone, PartialEq)]
pub struct SessionRing {
    /// In the head of the column.
    pub centre: Point,
    /// To the outer edge.
    pub radius: f64,
    /// The part of the timeout that is left, from 0 to 1.
    pub left: f64,
    /// Decides its colour, and the sign in it.
    pub state: SessionState,
    /// The seconds that are left, while the session expires, if they are drawn.
    pub countdown: Option<Label>,
}

impl SessionRing {
    /// `None` if the grid has no place for rings.
    pub(crate) fn new(
        broker: &BrokerView,
        view: &ClusterView,
        facts: &FailoverFacts,
        grid: &Grid,
        column: &Rect,
    ) -> Option<Self> {
        let (centre, radius) = grid.ring(column)?;
        let silence_us = facts.silence_us(broker.id, view.now_us).filter(|_| broker.unfenced);
        // The controller looks at the sessions eight times in a timeout, so an empty ring can wait for a moment.
        let left_us = silence_us.map_or(0, |silence| facts.session_timeout_us.saturating_sub(silence));
        let is_late = silence_us.is_some_and(|silence| silence > facts.heartbeat_interval_us * 3 / 2);
        let state = match view.active_controller {
            _ if !broker.unfenced => SessionState::Over,
            None => SessionState::Unwatched,
            Some(_) if is_late || !is_heard(broker, view) => SessionState::Expiring,
            Some(_) => SessionState::Alive,
        };
        let countdown = (state == SessionState::Expiring && grid.parts.countdown).then(|| {
            let size = (radius * 0.44).max(10.0);
            let label = Label::new(centre.x, centre.y + size * 0.36, size, Ink::Bad, seconds(left_us));
            let (label, whole) = (label.strong().middle(), left_us.div_ceil(1_000_000));
            if label.width() <= 1.5 * radius {
                label
            } else {
                label.text(whole.to_string())
            }
        });
        Some(Self {
            centre,
            radius,
            left: left_us as f64 / facts.session_timeout_us.max(1) as f64,
            state,
            countdown,
        })
    }
}

/// The heartbeats of the last seconds as on a heart monitor: a line from the left of `space` to now, with a spike for
/// each. A silent broker has a flat line.
pub(crate) fn pulse(broker: &BrokerView, now_us: Micros, space: Rect) -> Vec<Point> {
    const SPAN_US: f64 = 12_000_000.0;
    /// The corners of a spike: to the right of its moment, and upwards in parts of the height.
    const SPIKE: [(f64, f64); 4] = [(-4.0, 0.0), (-1.5, 0.72), (1.5, -0.28), (4.0, 0.0)];
    let base = space.y + space.h * 0.72;
    let mut line = vec![Point::new(space.x, base)];
    for sent_us in broker.heartbeats_us.iter().rev() {
        let age = now_us.saturating_sub(*sent_us) as f64 / SPAN_US;
        let x = space.right() - 4.0 - age * (space.w - 8.0);
        if line.last().is_some_and(|last| last.x <= x - 4.0) {
            line.extend(SPIKE.map(|(right, up)| Point::new(x + right, base - up * space.h)));
        }
    }
    line.push(Point::new(space.right(), base));
    line
}
