//! A sketch of a cluster before KRaft, with ZooKeeper and Kafka as two systems. It is grey and static, because
//! ZooKeeper is not simulated.

use crate::drawing::{Click, Sheet};
use partitura_draw::symbols::{CrownState, crown};
use partitura_draw::{Ink, PathData, Point, Rect, Shape, around, text_at};
use std::f64::consts::PI;

const DESCRIPTION: &str = "Before Kafka 4.0, not played: ZooKeeper is a second system with servers of its own. It keeps the \
                     metadata as a tree, and a session for each broker. One of the brokers is the controller.";

pub(super) fn draw(sheet: &mut Sheet, bounds: Rect) {
    let is_upright = bounds.h > bounds.w;
    let size = sheet.small_font();
    let pad = if is_upright { 10.0 } else { 5.0 };
    let line = |down: f64, text: &str| text_at(bounds.centre().x, bounds.y + down * size, size, text).middle();
    let mut shapes = vec![Ink::Edge.stroke(1.5).dashed().rect(bounds, 14.0)];
    let head = if is_upright {
        shapes.push(Ink::Soft.text(line(1.2, "Before Kafka 4.0").strong()));
        shapes.push(Ink::Faint.text(line(2.4, "not played")));
        3.4 * size
    } else {
        shapes.push(Ink::Soft.text(line(0.9, "Before Kafka 4.0, not played").strong()));
        1.7 * size
    };
    let inner = Rect::new(
        bounds.x + pad,
        bounds.y + head,
        bounds.w - 2.0 * pad,
        bounds.h - head - pad,
    );
    let [keeper, kafka] = if is_upright {
        [(0.0, 0.5), (0.7, 0.3)]
            .map(|(from, part)| Rect::new(inner.x, inner.y + inner.h * from, inner.w, inner.h * part))
    } else {
        [0.0, 0.6].map(|from| Rect::new(inner.x + inner.w * from, inner.y, inner.w * 0.4, inner.h))
    };
    shapes.extend(sessions(keeper, kafka, is_upright, size));
    let (frame, below) = system(keeper, "ZooKeeper", size);
    shapes.extend(frame.into_iter().chain(ensemble(below, is_upright)));
    let (frame, below) = system(kafka, "Kafka", size);
    shapes.extend(frame.into_iter().chain(brokers(below)));
    sheet.layer("zookeeper", shapes);
    sheet.part("zookeeper", bounds, DESCRIPTION.to_owned(), Click::NOTHING);
}

/// Returns the shapes of a named frame, and the space inside it below the name.
fn system(rect: Rect, name: &str, size: f64) -> ([Shape; 2], Rect) {
    let label = text_at(rect.centre().x, rect.y + size, size, name).strong().middle();
    let bounds = Rect::new(
        rect.x + 5.0,
        rect.y + 1.8 * size,
        rect.w - 10.0,
        rect.h - 1.8 * size - 5.0,
    );
    (
        [
            Ink::Cell.fill().edged(Ink::Edge, 1.5).rect(rect, 8.0),
            Ink::Soft.text(label),
        ],
        bounds,
    )
}

fn thirds(bounds: Rect) -> [Point; 3] {
    [1.0, 3.0, 5.0].map(|sixths| Point::new(bounds.x + bounds.w * sixths / 6.0, bounds.centre().y))
}

/// Returns the shapes of three ZooKeeper servers and their tree of znodes.
fn ensemble(bounds: Rect, is_upright: bool) -> Vec<Shape> {
    let [servers, nodes] = if is_upright {
        [(0.0, 0.4), (0.48, 0.5)]
            .map(|(from, part)| Rect::new(bounds.x, bounds.y + bounds.h * from, bounds.w, bounds.h * part))
    } else {
        [(0.0, 0.55), (0.6, 0.4)]
            .map(|(from, part)| Rect::new(bounds.x + bounds.w * from, bounds.y, bounds.w * part, bounds.h))
    };
    let radius = (servers.h / 2.0).min(servers.w / 7.0);
    let hexagon = |centre: Point| {
        let corner = |index: u8| {
            let angle = f64::from(index) * PI / 3.0;
            (centre.x + radius * angle.cos(), centre.y + radius * angle.sin())
        };
        let outline = PathData::lines(&Vec::from_iter((0..=6).map(corner)));
        Ink::Paper.fill().edged(Ink::Soft, 1.5).path(outline)
    };
    thirds(servers).map(hexagon).into_iter().chain(tree(nodes)).collect()
}

fn tree(bounds: Rect) -> Vec<Shape> {
    /// The x and y of each node as fractions of the bounds, and the index of its parent.
    const NODES: [(f64, f64, usize); 8] = [
        (0.5, 0.1, 0),
        (0.28, 0.5, 0),
        (0.72, 0.5, 0),
        (0.12, 0.9, 1),
        (0.28, 0.9, 1),
        (0.44, 0.9, 1),
        (0.64, 0.9, 2),
        (0.82, 0.9, 2),
    ];
    let positions = NODES.map(|(x, y, _)| Point::new(bounds.x + bounds.w * x, bounds.y + bounds.h * y));
    let mut branches = PathData::default();
    for (position, (.., parent)) in positions.iter().zip(NODES) {
        branches.add_lines(&[(position.x, position.y), (positions[parent].x, positions[parent].y)]);
    }
    let nodes = positions.map(|position| Ink::Soft.fill().circle(position, (bounds.h * 0.08).clamp(2.0, 5.0)));
    [Ink::Edge.stroke(1.5).path(branches)]
        .into_iter()
        .chain(nodes)
        .collect()
}

/// Returns the shapes of three brokers, of which the first is the controller.
fn brokers(bounds: Rect) -> Vec<Shape> {
    let centres = thirds(bounds);
    let width = bounds.w * 0.27;
    let height = bounds.h.min(width * 1.2);
    let boxes = centres.map(|centre| {
        Ink::Paper
            .fill()
            .edged(Ink::Soft, 1.5)
            .rect(around(centre, width, height), 5.0)
    });
    let controller = crown(centres[0], width.min(height) * 0.7, CrownState::Former);
    boxes.into_iter().chain([controller]).collect()
}

/// A line for each broker's session, with `zookeeper.session.timeout.ms`.
fn sessions(keeper: Rect, kafka: Rect, is_upright: bool, size: f64) -> Vec<Shape> {
    let mut lines = PathData::default();
    for share in [0.17, 0.5, 0.83] {
        let x = keeper.x + keeper.w * share;
        let y = keeper.y + keeper.h * share;
        let upright = [(x, keeper.bottom()), (x, kafka.y)];
        lines.add_lines(&if is_upright {
            upright
        } else {
            [(keeper.right(), y), (kafka.x, y)]
        });
    }
    let (centre, gap) = if is_upright {
        (
            Point::new(keeper.centre().x, f64::midpoint(keeper.bottom(), kafka.y)),
            kafka.y - keeper.bottom(),
        )
    } else {
        (
            Point::new(f64::midpoint(keeper.right(), kafka.x), keeper.centre().y),
            keeper.h,
        )
    };
    vec![
        Ink::Edge.stroke(1.5).dashed().path(lines),
        Ink::Paper
            .fill()
            .edged(Ink::Edge, 3.0)
            .circle(centre, (gap * 0.36).clamp(17.0, 24.0)),
        Ink::Soft.text(text_at(centre.x, centre.y, size, "18 s").strong().middle()),
    ]
}
