//! Draws the lines from the applications to their resources. A line is highlighted as far as its application gets.

use super::gate::Gate;
use super::layout::SecurityLayout;
use super::model::Application;
use crate::drawing::Sheet;
use partitura_draw::{Course, Ink, PathData, Point};
use partitura_engine::wire::{AclOperation, ResourceType};

pub(super) fn draw(sheet: &mut Sheet, applications: &[Application], layout: &SecurityLayout) {
    let mut idle = PathData::default();
    let mut live = PathData::default();
    let mut stopped = PathData::default();
    let mut arrows = PathData::default();
    let mut barred = PathData::default();
    for (application, row) in applications.iter().zip(&layout.rows) {
        for ((_, permission), road) in application.permissions.iter().zip(&row.roads) {
            let courses = road.courses();
            let passes =
                application.is_at_work && permission.is_held && permission.acl.operation != AclOperation::Describe;
            let is_barred = application.closed == Some(Gate::Acl) && !permission.is_held;
            let path = match (passes, is_barred) {
                (true, _) => &mut live,
                (_, true) => &mut barred,
                _ => &mut idle,
            };
            courses.iter().for_each(|course| course.add_to(path));
            match application.closed {
                Some(Gate::Acl) if permission.is_held => {}
                Some(Gate::Acl) => courses[..3].iter().for_each(|course| course.add_to(&mut stopped)),
                Some(gate) => Course::Arc(road.start, layout.stop(gate, road), 0.0).add_to(&mut stopped),
                None => {}
            }
            if passes && permission.acl.resource_type == ResourceType::Topic {
                let (tip, back) = match permission.acl.operation {
                    AclOperation::Read => (road.start, 1.0),
                    _ => (road.end, -1.0),
                };
                let tip = Point::new(tip.x + 2.0 * back, tip.y);
                arrows.add_arrow(Point::new(tip.x + back, tip.y), tip, layout.tile * 0.6);
            }
        }
    }
    let width = layout.tile * 0.55;
    let paths = [
        (Ink::Edge.stroke(1.2).dashed(), idle),
        (Ink::Bad.stroke(1.8).dashed(), barred),
        (Ink::Bad.stroke(width).faded(0.4), stopped),
        (Ink::Ok.stroke(width).faded(0.45), live),
        (Ink::Ok.stroke(width * 0.4), arrows),
    ];
    let drawn = paths.into_iter().filter(|(_, path)| !path.is_empty());
    sheet.layer("roads", drawn.map(|(paint, path)| paint.path(path)).collect());
}
