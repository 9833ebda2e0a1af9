//! The frames of the topics, the repartition, and the edges between them.

use super::Scene;
use super::journey::{Journey, Stop};
use super::topology::{TopicRole, partitions};
use crate::destination::Destination;
use crate::drawing::{Click, Sheet};
use crate::target::Target;
use partitura_draw::symbols::card;
use partitura_draw::{Ink, PathData, Point, Rect, Shape, text_at, text_on_baseline};
use partitura_engine::sim::Focus;
use partitura_format::counted;

/// Whether the record is a stream record that the lesson's step points at or that the user follows.
pub(super) fn is_named(sheet: &Sheet, journey: &Journey) -> bool {
    !journey.is_row && sheet.named.iter().any(|(id, _)| *id == journey.id)
}

/// Draws an edge into each partition and out of it. An edge is wider the more records are moving along it, and dashed
/// if there are none.
pub(super) fn draw_edges(sheet: &mut Sheet, scene: &Scene) {
    let traffic = scene.journeys.traffic();
    let mut shapes = Vec::new();
    for (role, _) in scene.topology.topics() {
        let from = match role {
            TopicRole::Input if scene.topology.repartition.is_some() => Stop::Repartition,
            _ => Stop::Source(role),
        };
        for index in 0..scene.layout.lanes(role) {
            // The repartition step reads the origin topic, and writes the input topic.
            let to = if role == TopicRole::Origin {
                Stop::Repartition
            } else {
                Stop::Task(index)
            };
            for (start, end) in [(from, Stop::Lane(role, index)), (Stop::Lane(role, index), to)] {
                let width = traffic
                    .get(&(start, end))
                    .map_or(0.0, |count| (3.0 * f64::from(*count).sqrt()).min(14.0));
                let course = scene.layout.course(start, end);
                shapes.extend(course.into_iter().flat_map(|course| sheet.edge(&[course], width)));
            }
        }
    }
    sheet.layer("edges", shapes);
}

/// Draws the frame of each topic, and the card of the application that repartitions the stream, if there is one.
pub(super) fn draw(sheet: &mut Sheet, scene: &Scene) {
    for (role, topic) in scene.topology.topics() {
        if let Some(frame) = scene.layout.frame(role) {
            draw_topic(sheet, scene, role, topic, frame);
        }
    }
    if let Some((app, rect)) = scene.topology.repartition.zip(scene.layout.bounds(Stop::Repartition)) {
        let name = app.group().name();
        let (is_down, symptom) = (false, None);
        let shapes = [card(rect, is_down, symptom), vec![crossing(rect)]].concat();
        sheet.layer("repartition", shapes);
        let from = &app.topic().name;
        let to = &scene.topology.app.topic().name;
        let description = format!("{name} writes each record of {from} to {to}, by its key.");
        sheet.part(name, rect, description, Click::to(Destination::flow(app)));
    }
}

/// Two arrows that cross.
fn crossing(rect: Rect) -> Shape {
    let inner = rect.inset(0.22 * rect.w);
    let mut path = PathData::default();
    let upper = inner.y + 0.15 * inner.h;
    let lower = inner.bottom() - 0.15 * inner.h;
    for (from, to) in [(upper, lower), (lower, upper)] {
        let tip = Point::new(inner.right(), to);
        path.add_curve(Point::new(inner.x, from), tip);
        path.add_arrow(Point::new(inner.x, to), tip, 0.1 * rect.w);
    }
    Ink::Text.stroke((0.045 * rect.w).max(1.4)).path(path)
}

/// Draws the frame of a topic, with its name and a label for each partition that is shown.
fn draw_topic(sheet: &mut Sheet, scene: &Scene, role: TopicRole, topic: Focus, frame: Rect) {
    let name = &topic.topic().name;
    let all = partitions(topic);
    let drawn = scene.layout.lanes(role);
    let mut shapes = vec![Ink::Edge.stroke(1.0).faded(0.6).rect(frame, 12.0)];
    for index in 0..drawn {
        let Some(rect) = scene.layout.bounds(Stop::Lane(role, index)) else {
            continue;
        };
        let size = sheet.small_font();
        let label = text_at(
            rect.x + 1.0,
            rect.centre().y - scene.layout.tile / 2.0 - 0.85 * size,
            size,
            format!("P{index}"),
        );
        shapes.push(Ink::Text.text(label.strong()));
        // A partition target has no topic, so it always means one of the shown topic.
        if topic.topic == sheet.focus.topic {
            sheet.target(Target::Partition(index), rect);
        }
    }

    let count = if drawn < all {
        format!("{drawn} of {all} shown")
    } else {
        counted(all.into(), "partition")
    };
    // The heading may be a little wider than the frame.
    let max_width = frame.w + if sheet.is_narrow() { 40.0 } else { 50.0 };
    shapes.extend(heading(sheet, scene, (frame.centre().x, max_width), name, &count));
    sheet.layer(format!("topic-{role:?}"), shapes);
    let kind = if role == TopicRole::Table { "table" } else { "stream" };
    let description = format!("The {kind} {name} has {}.", counted(all.into(), "partition"));
    sheet.part(name, frame, description, Click::to(Destination::flow(topic)));
}

/// Draws the name above a column, with `detail` as a second line if it fits. `column` is the column's centre x and its
/// width.
pub(super) fn heading(sheet: &Sheet, scene: &Scene, column: (f64, f64), name: &str, detail: &str) -> Vec<Shape> {
    let font = sheet.font;
    let (centre_x, width) = column;
    let bottom = scene.layout.body.y - 9.0;
    let line = |y: f64, text: &str, is_name: bool| {
        let label = text_on_baseline(0.0, y, font, text)
            .strong_if(is_name)
            .middle()
            .fit(width);
        // Centre the text above the column, but keep it inside the picture.
        let half = label.width() / 2.0 + 1.0;
        let label = label.at(centre_x.min(sheet.size.0 - half).max(half), y);
        if is_name { Ink::Text } else { Ink::Soft }.text(label)
    };
    let name_line = |y: f64| line(y, name, true);
    let lacks_second_line = bottom < 2.0 * font + 3.0 || sheet.is_narrow();
    if lacks_second_line {
        return vec![name_line(bottom)];
    }
    vec![name_line(bottom - font - 3.0), line(bottom, detail, false)]
}
