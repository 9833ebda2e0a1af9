//! What explains a failover, as SVG: heartbeats, sessions, ISRs, crowns, and records that wait or are lost.

use crate::components::svg::{boxes, outline, path, polyline, px, rect, text};
use partitura_draw::{Point, Rect};
use partitura_scene::views::brokers::close_up::LogLength;
use partitura_scene::views::brokers::failover::crown::{Crown, CrownTrail};
use partitura_scene::views::brokers::failover::heartbeats::{ControllerBox, HeartbeatWire, SessionRing, SessionState};
use partitura_scene::views::brokers::failover::isr::IsrOutline;
use partitura_scene::views::brokers::failover::piles::{LostPile, Pile, ProducerBuffer, Vessel};
use partitura_scene::views::brokers::layout::Layout;
use std::f64::consts::TAU;
use std::fmt::Write;
use yew::prelude::*;

/// Signs around the origin, each [`SIGN_WIDTH`] wide.
const CROWN: &str = "M-6 4.5 -7.6 -3.4 -3.4 -.6 0 -6.2 3.4 -.6 7.6 -3.4 6 4.5Z M-5.8 6.4H5.8";
const HEART: &str = "M0 7C-5 3.2-8 .4-8-3A4.2 4.2 0 0 1 0-4.4 4.2 4.2 0 0 1 8-3C8 .4 5 3.2 0 7Z";
const BROKEN_HEART: &str =
    "M0 7C-5 3.2-8 .4-8-3A4.2 4.2 0 0 1 0-4.4 4.2 4.2 0 0 1 8-3C8 .4 5 3.2 0 7ZM0-4.4-1.6-1.4 1.6 1.2 0 4";
const CROSS: &str = "M-6 -6 6 6M6 -6-6 6";
const QUESTION: &str = "M-4 -3.5C-4-9 4.5-9 4.5-3.5 4.5-.5 0-.5 0 3M0 7v.1";
const SIGN_WIDTH: f64 = 16.0;

fn placed(at: Point, width: f64) -> String {
    format!("translate({} {}) scale({:.2})", px(at.x), px(at.y), width / SIGN_WIDTH)
}

fn sign(class: &'static str, d: &'static str, at: Point, width: f64) -> Html {
    html! { <path {class} {d} transform={placed(at, width)} /> }
}

/// A sign that glides to its next place. Only a style is sure to do that, and only an attribute is exported.
pub(super) fn gliding(key: String, class: Classes, inner: Html, at: Point, width: f64) -> Html {
    let style = format!(
        "transform:translate({}px,{}px) scale({:.2})",
        px(at.x),
        px(at.y),
        width / SIGN_WIDTH
    );
    html! { <g {key} {class} {style} transform={placed(at, width)}>{ inner }</g> }
}

fn curve([from, pull, to]: &[Point; 3]) -> String {
    let [x0, y0, x1, y1, x2, y2] = [from.x, from.y, pull.x, pull.y, to.x, to.y].map(px);
    format!("M{x0} {y0}Q{x1} {y1} {x2} {y2}")
}

/// Adds a cross in the middle of a rectangle to a path.
pub(super) fn cross(path: &mut String, within: &Rect) {
    let (centre, reach) = (within.centre(), within.w.min(within.h) * 0.27);
    let [left, top, right, bottom] = [centre.x - reach, centre.y - reach, centre.x + reach, centre.y + reach].map(px);
    let _ = write!(path, "M{left} {top}L{right} {bottom}M{right} {top}L{left} {bottom}");
}

/// The controller with its wires, and the outlines of the ISRs.
pub(super) fn below_cells(layout: &Layout) -> Html {
    let failover = &layout.failover;
    html! {
        <g class="failover" aria-hidden="true">
            <g>{ for failover.wires.iter().map(wire) }</g>
            { for failover.controller.iter().map(controller) }
            <g>{ for failover.isr.iter().map(isr_outline) }</g>
        </g>
    }
}

/// Crowns, names of ISRs, barriers, lost records and cuts.
pub(super) fn above_cells(layout: &Layout) -> Html {
    let failover = &layout.failover;
    let vessels = layout.strip.vessels.iter().flat_map(|buffer| &buffer.vessels);
    let trails = failover
        .crowns
        .iter()
        .filter_map(|crown| Some(trail(crown.trail.as_ref()?, crown.width)));
    html! {
        <g class="failover" aria-hidden="true">
            { for failover.cuts.iter().map(|cut| path("network-cut", polyline(cut))) }
            { for vessels.map(|vessel| blocked_way(vessel, layout.grid.record_radius())) }
            { for failover.isr.iter().map(isr_name) }
            { for failover.lost.iter().map(lost_pile) }
            { for trails }
            <g>{ for failover.crowns.iter().map(|one| crown(one, layout.grid.size.0)) }</g>
        </g>
    }
}

fn controller(controller: &ControllerBox) -> Html {
    let id = if controller.is_active {
        "active-controller"
    } else {
        "quorum-lost"
    };
    html! {
        <g class={classes!("controller", (!controller.is_active).then_some("missing-quorum"))} data-testid={id}>
            { outline("frame", &controller.rect, (controller.rect.h / 2.0).min(14.0)) }
            { for controller.labels.iter().map(text) }
        </g>
    }
}

fn wire(wire: &HeartbeatWire) -> Html {
    let heart = wire.heart.map(|(sent_us, at)| {
        let inner = html! { <path d={HEART} /> };
        gliding(sent_us.to_string(), classes!("heart"), inner, at, wire.heart_size)
    });
    html! {
        <g class={classes!("wire", wire.is_broken.then_some("broken"))} data-testid={format!("wire-B{}", wire.broker.0)}>
            <path class="line" d={curve(&wire.curve)} />
            if let Some(at) = wire.gap {
                <circle class="gap" cx={px(at.x)} cy={px(at.y)} r={px(wire.heart_size * 0.55)} />
                { sign("cross", CROSS, at, wire.heart_size * 0.8) }
            }
            <g>{ for heart }</g>
        </g>
    }
}

pub(super) fn session_ring(ring: &SessionRing) -> Html {
    let SessionRing { centre, radius, .. } = *ring;
    let thickness = (radius * 0.22).max(3.5);
    let middle = radius - thickness / 2.0;
    let (cx, cy, r, width) = (px(centre.x), px(centre.y), px(middle), px(thickness));
    let dashes = format!("{} {}", px(TAU * middle * ring.left), px(TAU * middle));
    let inside = match ring.state {
        SessionState::Alive => sign("heart", HEART, centre, radius * 0.8),
        SessionState::Expiring => ring
            .countdown
            .as_ref()
            .map_or_else(|| sign("broken-heart", BROKEN_HEART, centre, radius * 0.8), text),
        SessionState::Over => sign("cross", CROSS, centre, radius * 0.9),
        SessionState::Unwatched => sign("cross", QUESTION, centre, radius * 0.9),
    };
    html! {
        <g class={classes!("session", ring.state.row())} data-testid="session">
            <circle class="track" cx={cx.clone()} cy={cy.clone()} r={r.clone()} stroke-width={width.clone()} />
            <circle class="left" transform={format!("rotate(-90 {cx} {cy})")} {cx} {cy} {r} stroke-width={width}
                stroke-dasharray={dashes} />
            { inside }
        </g>
    }
}

/// The rectangles are drawn twice: the second time without an edge, which hides the edges inside their union.
fn isr_outline(isr: &IsrOutline) -> Html {
    let layer = |class: &'static str| {
        let corner = |run: &Rect| (run.h / 5.0).min(14.0);
        let runs = isr.runs.iter().map(|run| rect(class, run, corner(run)));
        html! { <g>{ for runs }{ for isr.bridge.iter().map(|bridge| rect(class, bridge, 0.0)) }</g> }
    };
    let class = classes!("isr", isr.is_too_small.then_some("too-small"));
    html! {
        <g key={isr.partition} {class} data-testid={format!("isr-P{}", isr.partition)}>
            { layer("edge") }
            { layer("ground") }
        </g>
    }
}

fn isr_name(isr: &IsrOutline) -> Html {
    let Some((frame, label)) = &isr.name else {
        return Html::default();
    };
    let class = classes!("isr", isr.is_too_small.then_some("too-small"));
    html! { <g {class}>{ rect("frame", frame, frame.h / 2.0) }{ text(label) }</g> }
}

/// A crown glides along its row. In another row or at another size it is a new one, which does not.
fn crown(crown: &Crown, sheet_width: f64) -> Html {
    let key = format!("{} {} {sheet_width}", crown.partition, crown.centre.y);
    let id = format!("crown-P{}", crown.partition);
    let inner = html! { <path d={CROWN} transform={crown.is_toppled.then_some("rotate(-24)")} data-testid={id} /> };
    let class = classes!("crown", crown.is_toppled.then_some("toppled"));
    gliding(key, class, inner, crown.centre, crown.width)
}

fn trail(trail: &CrownTrail, width: f64) -> Html {
    html! {
        <g class="crown-trail" stroke-width={px((width * 0.09).max(1.5))}>
            { sign(if trail.is_claimed { "old claimed" } else { "old" }, CROWN, trail.origin, width) }
            <path class="way" d={curve(&trail.curve)} />
            <path d={polyline(&trail.head)} />
        </g>
    }
}

fn squares(class: &'static str, pile: &Pile) -> Html {
    let mut d = String::new();
    pile.squares().for_each(|square| boxes(&mut d, &square));
    path(class, d)
}

/// The column of the buffer. If the producers have a strip, too, both are one shape.
pub(super) fn buffer(buffer: &ProducerBuffer, strip: &Rect) -> Html {
    html! {
        <>
            if buffer.rect != *strip {
                { outline("outline", &buffer.rect, 10.0) }
                { rect("joint", &strip.inset(1.5), 9.0) }
            }
            { for buffer.labels.iter().map(text) }
            { for buffer.vessels.iter().map(vessel) }
        </>
    }
}

fn vessel(vessel: &Vessel) -> Html {
    let Rect { x, y, w, h } = vessel.rect;
    let [x, y, across, down] = [x, y, w - 8.0, h - 4.0].map(px);
    let walls = format!("M{x} {y}v{down}q0 4 4 4h{across}q4 0 4-4v-{down}");
    let class = classes!("vessel", vessel.is_stuck.then_some("stuck"));
    html! {
        <g {class} data-testid={format!("vessel-P{}", vessel.partition)}>
            <path class="walls" d={walls} />
            { squares("waiting", &vessel.pile) }
            { for vessel.count.iter().map(text) }
        </g>
    }
}

/// The way of stuck records ends at a "no entry" sign.
fn blocked_way(vessel: &Vessel, radius: f64) -> Html {
    let Some(end) = vessel.blocked_way.last() else {
        return Html::default();
    };
    let radius = radius * 1.5;
    let bar = Rect::new(
        end.x - radius * 0.62,
        end.y - radius * 0.19,
        radius * 1.24,
        radius * 0.38,
    );
    html! {
        <g class="blocked">
            <path d={polyline(&vessel.blocked_way)} />
            <circle cx={px(end.x)} cy={px(end.y)} r={px(radius)} />
            { rect("barrier", &bar, 0.5) }
        </g>
    }
}

fn lost_pile(lost: &LostPile) -> Html {
    let Some(label) = &lost.label else {
        return Html::default();
    };
    let mut crosses = String::new();
    let large = lost.pile.squares().filter(|square| square.w >= 10.0);
    large.for_each(|square| cross(&mut crosses, &square));
    html! {
        <g class="lost-pile" data-testid="lost-pile">
            { rect("frame", &lost.rect, 8.0) }
            <g class="dropped">{ squares("lost-record", &lost.pile) }{ path("lost-cross", crosses) }</g>
            { text(label) }
        </g>
    }
}

pub(super) fn log_length(length: &LogLength) -> Html {
    html! {
        <g class="log-length">
            { rect("track", &length.track, 2.0) }
            { rect("shared", &length.shared, 2.0) }
            { for length.diverged.iter().map(|part| rect("diverged", part, 2.0)) }
        </g>
    }
}
