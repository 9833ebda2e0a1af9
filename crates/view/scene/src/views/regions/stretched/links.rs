//! The links between the sites, and the round trip of the last write on them.

use super::layout::Layout;
use super::model::Stretched;
use crate::drawing::{CaptionStyle, Sheet};
use crate::views::regions::symbols::arrow;
use partitura_draw::symbols::tick_symbol;
use partitura_draw::{Course, Ink, PathData, Point, Shape, between, text_at};
use partitura_format::time_down;

/// Draws a dashed line with its latency between each two sites, and the round trips to the followers.
pub(super) fn draw(sheet: &mut Sheet, layout: &Layout, model: &Stretched) {
    let mut shapes = Vec::new();
    // The sites form a triangle that stands on its tip.
    let [low, left, right] = layout.sites.map(|site| site.centre());
    let middle = between(low, between(left, right, 0.5), 0.6);
    for (one, other) in model.pairs() {
        let (from, to) = layout.link(one, other);
        let line = PathData::lines(&[(from.x, from.y), (to.x, to.y)]);
        shapes.push(Ink::Edge.stroke(1.5).dashed().path(line));
        let on_line = between(from, to, 0.5);
        let latency = time_down(model.latency_us(one, other)).replace(".0 ", " ");

        // The label stands beside the link, towards the middle of the triangle.
        // The distance is in multiples of the font size. A label is wider than high, so a slanted link needs more.
        let distance_ems = if from.y == to.y {
            2.2
        } else if sheet.is_narrow() {
            2.8
        } else {
            4.2
        };
        let distance = distance_ems * sheet.font;
        let at = between(on_line, middle, distance / on_line.distance(middle).max(1.0));
        let label = text_at(at.x, at.y, 1.1 * sheet.font, &latency).middle();
        let is_free = layout
            .sites
            .iter()
            .chain([&layout.producer])
            .all(|rect| !rect.inset(-layout.ground).overlaps(&label.painted_bounds()));
        sheet.caption(
            CaptionStyle::On(Ink::Paper, None),
            is_free.then(|| label.ink(Ink::Soft)),
        );
        let [one, other] = [one, other].map(|index| model.sites[index].rack);
        sheet.say(format!("The racks {one} and {other} are {latency} apart."));
    }
    for follower in 0..model.sites.len() {
        shapes.extend(round_trip(sheet, layout, model, follower).unwrap_or_default());
    }
    sheet.layer("links", shapes);
}

/// Draws the round trip to a follower: one arrow for the last record sent to it, and one for the fetch that confirms
/// the record to the leader.
fn round_trip(sheet: &Sheet, layout: &Layout, model: &Stretched, follower: usize) -> Option<Vec<Shape>> {
    let leader = model.leader.filter(|leader| *leader != follower)?;
    let follower_site = &model.sites[follower];
    let leader_site = &model.sites[leader];
    if follower_site.is_down || leader_site.is_down {
        return None;
    }
    let (from, to) = layout.link(leader, follower);
    let length = from.distance(to);
    let width = 0.25 * sheet.font;
    // The sites are too close for arrows between them.
    if length < 2.5 * sheet.font {
        return None;
    }

    // Moves a point at a right angle to the link, so that the two arrows run side by side.
    let aside = |point: Point, distance: f64| {
        let scale = distance / length;
        Point::new(point.x + scale * (to.y - from.y), point.y - scale * (to.x - from.x))
    };
    let [out_from, out_to] = [from, to].map(|end| aside(end, 2.0 * width));
    if let Some((_, progress)) = follower_site.incoming {
        // The record is still on its way. Its tile is drawn at the end of this straight line, in place of an arrowhead.
        let course = Course::Arc(out_from, between(out_from, out_to, progress), 0.0);
        return Some(vec![Ink::Soft.stroke(width).path(course.path())]);
    }

    // Only a follower that has caught up confirms the last record.
    if follower_site.log.end() < leader_site.log.end() {
        return None;
    }
    // The returning arrow grows for one latency, from the time at which the follower stored the record.
    let copied_us = model.round_trips.replicated_us(model.partition, follower_site.broker)?;
    let since_us = sheet.now.saturating_sub(copied_us);
    let progress = (since_us as f64 / model.latency_us(leader, follower).max(1) as f64).min(1.0);
    let start = aside(to, -2.0 * width);
    let tip = aside(between(to, from, progress), -2.0 * width);
    let mut shapes = vec![
        arrow(out_from, out_to, width, Ink::Soft),
        arrow(start, tip, width, Ink::Ok),
    ];
    let radius = 0.85 * sheet.font;
    if length > 5.0 * radius {
        // The tick follows a little behind the tip of the returning arrow.
        let behind = (progress - 2.4 * radius / length).max(0.0);
        shapes.extend(tick_symbol(aside(between(to, from, behind), -2.0 * width), radius));
    }
    Some(shapes)
}
