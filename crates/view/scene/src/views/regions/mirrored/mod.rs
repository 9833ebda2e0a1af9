//! Draws two clusters: each source log above or below its remote topic, MirrorMaker between them, and the clients of
//! each region.

mod clients;
mod group;
mod layout;
mod link;
mod logs;
mod model;
mod offsets;
mod strips;

use super::symbols::Client;
use crate::drawing::{CaptionStyle, Click, Sheet};
use crate::target::{SystemPart, Target};
use layout::Layout;
use model::{LogPair, RegionLog, is_down};
use partitura_draw::symbols::cross_symbol;
use partitura_draw::{Ink, Label, Point, Rect, symbols, text_at};
use partitura_engine::command::Region;
use partitura_format::{capitalised, grouped};
use partitura_lesson::Detail;
use strips::Strips;

const REGIONS: [Region; 2] = [Region::East, Region::West];

/// A source log and its remote log, with their lanes on screen.
struct Column<'w> {
    pair: LogPair<'w>,
    strips: Strips,
    source_lane: Rect,
    remote_lane: Rect,
    /// Whether the translated offset and the records processed in both regions are drawn.
    shows_offsets: bool,
}

impl<'w> Column<'w> {
    /// Lays out a source log and its remote log, each in a lane of its region.
    fn new(sheet: &mut Sheet, layout: &Layout, pair: LogPair<'w>) -> Self {
        let origin = pair.source.region;
        let source_lane = layout.lane(origin, origin);
        let remote_lane = layout.lane(origin.other(), origin);
        let is_about_offsets = sheet.style.details.has(Detail::Offsets);
        Self {
            // In a lesson step about offsets, both logs zoom out to their whole length, so that they can be compared.
            strips: Strips::new(
                sheet,
                &pair,
                [source_lane, remote_lane],
                is_about_offsets && !sheet.style.details.is_unrestricted(),
            ),
            pair,
            source_lane,
            remote_lane,
            shows_offsets: is_about_offsets && !sheet.style.hides_results,
        }
    }

    /// The region in which the column's records were produced.
    fn origin(&self) -> Region {
        self.pair.source.region
    }

    /// The source log and the remote log, each with its lane.
    fn logs(&self) -> [(&RegionLog<'w>, Rect); 2] {
        [
            (&self.pair.source, self.source_lane),
            (&self.pair.remote, self.remote_lane),
        ]
    }

    /// The column's left and its right edge.
    fn edges(&self) -> (f64, f64) {
        (self.source_lane.x, self.source_lane.right())
    }

    /// Writes `label` within the column, in the first of `rows` that has space, and as near to its own x as possible.
    /// Each row is a y coordinate, which is added to that of the label.
    fn caption(&self, sheet: &mut Sheet, label: Label, rows: &[f64]) {
        /// The horizontal offsets to try in each row, in pixels.
        const SHIFTS: [f64; 9] = [0.0, -15.0, 15.0, -30.0, 30.0, -50.0, 50.0, -75.0, 75.0];
        let (left, right) = self.edges();
        let label = label.fit(right - left);
        let bounds = label.bounds();
        let moved = |shift: f64, y: f64| {
            let shift = shift.min(right - bounds.right()).max(left - bounds.x);
            label.clone().at(label.at.x + shift, label.at.y + y)
        };
        // The strong labels are counts. They can lie on the arrow to a translated offset, so they get a background.
        let style = if label.strong {
            CaptionStyle::Patched
        } else {
            CaptionStyle::Plain
        };
        sheet.caption(style, rows.iter().flat_map(|y| SHIFTS.map(|shift| moved(shift, *y))));
    }

    /// Formats a count of records for the whole topic. With several partitions it says `in all`, because the picture
    /// shows only one.
    fn count(&self, records: u64) -> String {
        match self.pair.source.topic.partition_count() {
            1 => grouped(records),
            _ => format!("in all {}", grouped(records)),
        }
    }
}

/// Returns the name by which a lesson refers to a part of a region. Parts in west get the prefix `west`.
fn part_name(region: Region, name: &str) -> String {
    match region {
        Region::East => name.to_owned(),
        Region::West => format!("west {name}"),
    }
}

/// Draws two regions that MirrorMaker connects. The records produced in east have a column with their source log and
/// their remote log. Those produced in west have a second one, if there are any.
pub(super) fn draw(sheet: &mut Sheet) {
    let world = sheet.run.world();
    let Some(of_east) = LogPair::from_world(world, Region::East) else {
        return sheet.nothing_to_show("The topic or its remote topic does not exist now.");
    };
    // A step about the offsets of east needs the whole width for them.
    let is_about_offsets = sheet.style.details.has(Detail::Offsets) && !sheet.style.details.is_unrestricted();
    let of_west = LogPair::from_world(world, Region::West).filter(|pair| pair.metrics.written > 0 && !is_about_offsets);
    let shows_west = world
        .remote_topic()
        .is_some_and(|remote| remote.topic == sheet.focus.topic);
    // The records of the topic in focus get the wider column.
    let main = if shows_west { Region::West } else { Region::East };
    let layout = Layout::new(sheet, of_west.is_some().then_some(main));
    let pairs = [of_east].into_iter().chain(of_west);
    let columns: Vec<Column> = pairs.map(|pair| Column::new(sheet, &layout, pair)).collect();

    sheet.lists_keys = true;
    for region in REGIONS {
        draw_band(sheet, &layout, region);
    }
    for column in &columns {
        let mirror = link::draw_channel(sheet, &layout, column);
        logs::draw(sheet, &layout, column);
        group::draw(sheet, &layout, column);
        if let Some(rect) = mirror {
            link::draw_mirror(sheet, column, rect);
        }
    }
    clients::draw(sheet, &layout, &columns);
}

/// Draws the background of a region, with its machines and its name.
fn draw_band(sheet: &mut Sheet, layout: &Layout, region: Region) {
    let rect = layout.band(region);
    let name = region.name();
    let is_down = sheet.run.world().region(region).is_some_and(is_down);
    let mut shapes = symbols::card(rect, is_down, None);
    let title = layout.title(region);
    let symbol_size = 0.2 * rect.h;
    let [producer_x, consumer_x] = [Client::Producer, Client::Consumer].map(|kind| layout.client(region, kind).x);
    let mut x = title.x;
    // The symbol and the name must end before the first client's card.
    let clients_x = producer_x.min(consumer_x);
    // The name has priority if there is no space for both the name and the symbol, a stack of three servers.
    if clients_x - x > 1.25 * symbol_size + 3.5 * layout.font {
        let centre = Point::new(x + symbol_size / 2.0, title.y);
        shapes.extend(symbols::machines(
            centre,
            symbol_size,
            3,
            if is_down { Ink::Bad } else { Ink::Soft },
        ));
        if is_down {
            shapes.extend(cross_symbol(centre, 0.42 * symbol_size, Ink::Bad));
        }
        x += 1.25 * symbol_size;
    }

    let label = |text: String| text_at(x, title.y, 1.25 * layout.font, text).strong();
    let (ink, state) = if is_down {
        (Ink::Bad, " is down")
    } else {
        (Ink::Text, "")
    };
    let long = label(format!("{}{state}", capitalised(name)));
    shapes.push(ink.text(long.or(label(capitalised(name)).size(layout.font), clients_x - x)));
    sheet.layer(format!("region-{name}"), shapes);
    let description = format!("The region {name} is {}.", if is_down { "down" } else { "up" });
    sheet.part(
        name,
        rect,
        description,
        Click::on(Target::System(SystemPart::Region(region), None)),
    );
}
