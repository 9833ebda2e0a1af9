//! The signs of the parts that hold no records.

use partitura_draw::signs::plug;
use partitura_draw::{Ink, PathData, Point, Rect, Shape, around};
use partitura_engine::base::System;

/// A small machine for each process, as many as fit.
pub(super) fn servers(room: Rect, count: usize) -> Vec<Shape> {
    let count = count.min(12).min((room.w * room.h / 220.0).max(1.0) as usize);
    let width_with = |columns: usize| (room.w / columns as f64).min(2.2 * room.h / count.div_ceil(columns) as f64);
    let columns = (1..=count)
        .max_by(|a, b| width_with(*a).total_cmp(&width_with(*b)))
        .unwrap_or(1);
    let pitch = width_with(columns).min(96.0);
    let all = around(
        room.centre(),
        pitch * columns as f64,
        pitch / 2.2 * count.div_ceil(columns) as f64,
    );
    let (mut boxes, mut details) = (PathData::default(), PathData::default());
    for place in 0..count {
        let (x, y) = (
            all.x + (place % columns) as f64 * pitch,
            all.y + (place / columns) as f64 * pitch / 2.2,
        );
        let one = Rect::new(x, y, pitch, pitch / 2.2).inset(0.05 * pitch);
        boxes.add_box(one, 0.2 * one.h);
        let at = |share: f64| (one.x + share * one.w, one.centre().y);
        details.add_lines(&[at(0.18), at(0.19)]);
        details.add_lines(&[at(0.45), at(0.82)]);
    }
    let line = (0.04 * pitch).clamp(1.2, 3.5);
    vec![
        Ink::Cell.fill().edged(Ink::Soft, 1.2).path(boxes),
        Ink::Soft.stroke(line).path(details),
    ]
}

/// The sign of a system, in the middle of the room.
pub(super) fn system(system: System, room: Rect) -> Vec<Shape> {
    let (centre, size) = (room.centre(), (0.42 * room.w.min(room.h)).min(34.0));
    let at = |x: f64, y: f64| (centre.x + x * size, centre.y + y * size);
    let point = |x: f64, y: f64| Point::new(at(x, y).0, at(x, y).1);
    let mut path = PathData::default();
    match system {
        System::Connect => path = plug(centre, size),
        // A sheet with fields.
        System::Registry => {
            path.add_box(around(centre, 1.4 * size, 1.8 * size), 0.15 * size);
            [-0.45, 0.0, 0.45]
                .into_iter()
                .for_each(|y| path.add_lines(&[at(-0.4, y), at(0.4, y)]));
        }
        // A thing and its copy.
        System::Mirror => {
            path.add_box(around(point(-0.8, 0.0), 0.7 * size, 0.9 * size), 0.12 * size);
            path.add_box(around(point(0.8, 0.0), 0.7 * size, 0.9 * size), 0.12 * size);
            path.add_lines(&[at(-0.25, 0.0), at(0.25, 0.0)]);
            path.add_arrow(point(0.0, 0.0), point(0.25, 0.0), 0.2 * size);
        }
        _ => return servers(room, 1),
    }
    vec![Ink::Soft.stroke((0.09 * size).max(1.2)).path(path)]
}
