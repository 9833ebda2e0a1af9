//! Draws the producer and the group of each region. In a failover they move to the other region, through the gap
//! between the columns.

use super::layout::{Layout, inner_edge, outer_edge};
use super::link::last_batches;
use super::model::{has_running_consumer, is_down};
use super::{Column, REGIONS, part_name};
use crate::drawing::{Click, Sheet};
use crate::target::{SystemPart, Target};
use crate::views::regions::symbols::{Client, arrow, client};
use partitura_draw::{Course, Ink, Point, Rect, Shape, symbols, text_at};
use partitura_engine::command::Region;
use partitura_engine::sim::{Focus, World};

const KINDS: [Client; 2] = [Client::Producer, Client::Consumer];

fn has_clients(topic: Focus) -> bool {
    topic.rate() > 0 || topic.own_apps().next().is_some()
}

/// Draws the clients of both regions. A region without clients gets empty cards, or the failover arrow if it had some.
pub(super) fn draw(sheet: &mut Sheet, layout: &Layout, columns: &[Column]) {
    let world = sheet.run.world();
    // Each region is a world of its own, with the topic that MirrorMaker copies.
    let topics = REGIONS.map(|region| world.region(region).and_then(World::mirrored));
    let [Some(east), Some(west)] = topics else { return };
    // The clients are at home in east, unless only west has any.
    let (home, away) = if has_clients(west) && !has_clients(east) {
        ((Region::West, west), (Region::East, east))
    } else {
        ((Region::East, east), (Region::West, west))
    };
    let (home_region, _) = home;
    let (away_region, away_topic) = away;

    if has_clients(away_topic) {
        for kind in KINDS {
            draw_client(sheet, columns, away, kind, layout.client(away_region, kind));
        }
    } else if away_topic.writes().sent > 0 {
        // The region has sent records earlier, so its clients have moved away.
        sheet.layer("way", failover_arrow(layout, away_region));
        let from = away_region.name();
        let to = home_region.name();
        sheet.say(format!("The clients have moved from {from} to {to}."));
    } else {
        let bounds = |kind| symbols::empty_card(layout.client(away_region, kind));
        sheet.layer("no-clients", KINDS.map(bounds).to_vec());
    }
    for kind in KINDS {
        draw_client(sheet, columns, home, kind, layout.client(home_region, kind));
    }
}

/// Draws the failover arrow from the region `from` to the other one. Its label is in the row that the clients have
/// left.
fn failover_arrow(layout: &Layout, from: Region) -> Vec<Shape> {
    // The arrow runs in the aisle, the gap between the two columns. The label goes into the right column, west's.
    let (aisle_x, aisle_width) = layout.aisle;
    let end = |region| Point::new(aisle_x, layout.title(region).y);
    let (left, right) = layout.column(Region::West);
    let label = |text: String| text_at(left, end(from).y, layout.font, text).strong();
    let whole = label(format!("clients moved to {}", from.other().name()));
    let has_right_column = left < right;
    let label = if has_right_column {
        whole.or(label("clients moved".to_owned()), right - left)
    } else {
        // With one column, the arrow is at the right edge.
        let baseline = whole.at.y;
        let (_, east_right) = layout.column(Region::East);
        whole.end().at(east_right, baseline)
    };
    vec![
        arrow(end(from), end(from.other()), 0.15 * aisle_width, Ink::Focus),
        Ink::Focus.text(label),
    ]
}

/// Draws the card of a region's producer or group in `rect`, with its lines to the logs.
fn draw_client(sheet: &mut Sheet, columns: &[Column], (region, topic): (Region, Focus), kind: Client, rect: Rect) {
    // The point on the card at which its lines begin.
    let port = inner_edge(rect, region, rect.centre().x);
    let group = topic.group().name();
    let region_name = region.name();
    // `title` is on the card, a lesson points at it by `name`, and `shapes` begins with the lines to the logs.
    let (title, name, description, is_down, mut shapes) = match kind {
        Client::Producer => {
            let own_column = columns.iter().find(|column| column.origin() == region);
            let edge = own_column.map_or_default(|column| write_edge(sheet, column, port));
            let name = format!("producers of {}", topic.topic().name);
            let description = format!("The producers in {region_name} send {} records a second.", topic.rate());
            ("producer", name, description, is_down(topic.world()), edge)
        }
        Client::Consumer => {
            let runs = has_running_consumer(topic);
            let description = format!(
                "The group “{group}” {} in {region_name}.",
                if runs { "runs" } else { "does not run" }
            );
            // A group that has no consumers in this region is not down.
            let is_down = !runs && topic.own_apps().next().is_some();
            (
                group,
                group.to_owned(),
                description,
                is_down,
                read_lines(columns, region, port),
            )
        }
    };
    shapes.extend(client(kind, rect, title, sheet.font, is_down));
    sheet.layer(format!("{kind:?}-{region_name}"), shapes);
    let click = Click::on(Target::System(SystemPart::Region(region), None));
    sheet.part(&part_name(region, &name), rect, description, click);
}

/// The edge from the producer to the end of its log.
fn write_edge(sheet: &mut Sheet, column: &Column, port: Point) -> Vec<Shape> {
    let source = &column.pair.source;
    let strip = &column.strips.source;
    let x = strip.slot(strip.end()).centre().x;
    let course = [Course::Vertical(port, outer_edge(column.source_lane, source.region, x))];
    let width = (2.0 * f64::from(source.topic.rate()).ln_1p()).min(16.0);
    sheet.stream(
        ("producer", source.region as u8),
        &course,
        width,
        last_batches(source.log),
    );
    sheet.edge(&course, width)
}

/// Returns a line from `port`, a point on the card of the group in `region`, to its position in each log that it reads.
fn read_lines(columns: &[Column], region: Region, port: Point) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for column in columns {
        for (log, lane) in column.logs() {
            if log.is_read
                && log.region == region
                && let Some(position) = log.group_at
            {
                let course = Course::Vertical(port, outer_edge(lane, region, column.strips.x(position)));
                shapes.push(Ink::Text.stroke(1.5).path(course.path()));
            }
        }
    }
    shapes
}
