//! The view *Flow*, from left to right: keys, the hash, a lane for each partition, consumers. Retry topics and the
//! dead-letter topic are further lanes. Throughput is drawn as width, and lag as length.
//!
//! A `FlowModel` holds the run's data at one moment. A `FlowScene` lays it out, and knows the paths of the records in
//! flight.

mod columns;
mod describe;
mod dots;
mod hash;
mod layout;
mod legend;
mod model;
mod mover;
mod record;
#[cfg(test)]
mod tests;
mod way;

pub(super) use legend::legend;

use crate::drawing::{Movement, MovingShapes, Sheet};
use layout::FlowScene;
use model::FlowModel;
use partitura_draw::{Point, Tile};
use partitura_run::Run;
use std::mem::take;
use std::rc::Rc;

pub(super) fn draw(sheet: &mut Sheet) {
    let model = Rc::new(FlowModel::new(sheet.request));
    let mut scene = FlowScene::new(&model, sheet.motion);
    if sheet.request.wants_description {
        sheet.say(describe::describe(&model));
    }
    sheet.has_own_marks = true;
    let drawing = &mut sheet.drawing;
    drawing.size = (model.columns.width, model.columns.height + model.hash_height);
    drawing.targets = scene.mark_bounds();
    (drawing.layers, drawing.hints) = (take(&mut scene.layers), take(&mut scene.hints));
    (drawing.labels, drawing.hotspots) = (take(&mut scene.labels), take(&mut scene.things));
    (drawing.tiles, drawing.before_dots) = (take(&mut scene.tiles), take(&mut scene.covered));
    drawing.movement = Some(Rc::new(scene));
}

impl Movement for FlowScene {
    fn add_under_way(&self, run: &Run, under_way: &mut MovingShapes) {
        dots::dots(self, &run.projections().traffic, run.now(), &mut under_way.dots);
    }

    fn way(&self, from: usize, tile: &Tile) -> Vec<Point> {
        self.path_from(from, tile)
    }
}
