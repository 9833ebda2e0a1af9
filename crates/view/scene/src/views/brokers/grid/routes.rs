//! The lines on which records travel through the gap below each row.

use super::Cluster;
use super::consumers::ConsumerSlot;
use crate::drawing::Sheet;
use crate::views::brokers::partition::PartitionRow;
use crate::views::brokers::traffic;
use partitura_draw::{Course, Ink, PathData, Point, Rect, Shape};
use partitura_engine::base::{BrokerId, NodeId};
use partitura_engine::observe::FlightKind;

// Where routes enter and leave a cell, as shares of its width.
pub(super) const PRODUCE_PORT: f64 = 0.75;
const REPLICATION_PORT: f64 = 0.55;
const CONSUME_PORT: f64 = 0.88;

// The lines of the routes.
const STROKE_SHARE: f64 = 0.09;
const MIN_STROKE: f64 = 1.2;
const MAX_STROKE: f64 = 3.5;
const ARROWHEAD_START: f64 = 0.9;
const OPACITY: f64 = 0.55;

// The records in flight.
const TILE_GAP_SHARE: f64 = 0.36;
const TILE_WIDTH_SHARE: f64 = 0.02;
const MIN_TILE_SIDE: f64 = 7.0;

/// Draws each row's routes, solid while records pass and else dashed, and then the messages in flight.
/// `readers` are the consumers with their cards, and `hearts` the shapes of the heartbeats in flight.
pub(super) fn draw(sheet: &mut Sheet, cluster: &Cluster, readers: &[ConsumerSlot], hearts: Vec<Shape>) {
    let width = (STROKE_SHARE * cluster.grid.gap()).clamp(MIN_STROKE, MAX_STROKE);
    let mut all_routes = Vec::new();
    for row in &cluster.rows {
        let routes = traffic::routes(sheet, row, &|kind, leader, to| {
            courses(cluster, row, readers, kind, leader, to)
        });
        let mut live = PathData::default();
        let mut idle = PathData::default();
        for route in &routes {
            let is_live = route.is_live(sheet.now);
            let path = if is_live { &mut live } else { &mut idle };
            route.courses.iter().for_each(|course| course.add_to(path));
            if is_live && let Some(last) = route.courses.last() {
                path.add_arrow(last.at(ARROWHEAD_START), last.at(1.0), 2.0 + width);
            }
        }
        let shapes = vec![
            Ink::Edge.stroke(1.0).dashed().faded(OPACITY).path(idle),
            Ink::Edge.stroke(width).faded(OPACITY).path(live),
        ];
        sheet.layer(format!("ways-P{}", row.partition.index), shapes);
        all_routes.extend(routes);
    }

    let tile_side = (TILE_GAP_SHARE * cluster.grid.gap()).min(TILE_WIDTH_SHARE * sheet.size.0);
    traffic::draw_messages(sheet, &all_routes, hearts, tile_side.max(MIN_TILE_SIDE));
}

/// Returns the line on which a row's records reach the node `to`: from the producers for `FlightKind::Produce`, and
/// else from the `leader`. `None` if one of its ends is not drawn.
fn courses(
    cluster: &Cluster,
    row: &PartitionRow,
    readers: &[ConsumerSlot],
    kind: FlightKind,
    leader: BrokerId,
    to: NodeId,
) -> Option<Vec<Course>> {
    let grid = &cluster.grid;
    let (client_y, replica_y) = grid.route_ys(row.index);
    let source = cluster.cell(row, leader)?;
    // A route enters and leaves a cell at its lower edge, `share` of the way across. This returns the point below that
    // on the route's line `y`, and the point on the edge.
    let port =
        |cell: Rect, share: f64, y: f64| [y, cell.bottom() + 1.0].map(|y| Point::new(cell.x + share * cell.w, y));
    let turn_radius = 0.0;

    // The route to a consumer passes below the remaining columns, and then curves to the consumer's card.
    let NodeId::Broker(broker) = to else {
        let (_, card) = readers
            .iter()
            .find(|(consumer, _)| consumer.is_some_and(|one| one.node == to))?;
        let [down, outlet] = port(source, CONSUME_PORT, client_y);
        let end = Point::new(grid.columns.last()?.right(), client_y);
        let to_the_card = Course::Horizontal(end, Point::new(card.x - 1.0, card.centre().y));
        return Some([Course::through(&[outlet, down, end], turn_radius), vec![to_the_card]].concat());
    };

    let target = cluster.cell(row, BrokerId(broker))?;
    let points = if kind == FlightKind::Produce {
        let [corner, inlet] = port(target, PRODUCE_PORT, client_y);
        vec![Point::new(grid.producers.right(), client_y), corner, inlet]
    } else {
        let [down, outlet] = port(source, REPLICATION_PORT, replica_y);
        let [corner, inlet] = port(target, REPLICATION_PORT, replica_y);
        vec![outlet, down, corner, inlet]
    };
    Some(Course::through(&points, turn_radius))
}
