//! The column right of the consumers: the sum of their counts, their database, the service that they call, or the order
//! in which they have read the named records.

mod database;
mod order;
mod sum;

use super::consumers::Card;
use super::layout::Layout;
use super::{Flow, names};
use crate::drawing::Sheet;
use database::Database;
use order::ReadRecord;
use partitura_draw::{Ink, PathData, Point, Rect, Shape, symbols};
use partitura_engine::base::NodeId;
use partitura_lesson::Detail;
use partitura_run::derived::projections::traffic::RouteKey;
use sum::Sum;

/// The width of the picture from which the sum is drawn outside a lesson.
const WIDTH_FOR_SUM: f64 = 760.0;
/// The width of the column's boxes in multiples of the font size, in a narrow and in a wide picture.
const NARROW_BOX_EMS: f64 = 5.1;
const WIDE_BOX_EMS: f64 = 7.2;
/// The width of the lines that lead to them, as a share of the picture's.
const NARROW_LINES_SHARE: f64 = 0.035;
const WIDE_LINES_SHARE: f64 = 0.065;
/// The height of a database or a service, in multiples of the font size.
const HEIGHT_EMS: f64 = 7.0;

/// What comes of the consumers' work.
pub(super) enum Output {
    Sum(Sum),
    Database(Database),
    Service {
        is_down: bool,
    },
    /// The named records that were read, in the order of reading.
    Order(Vec<ReadRecord>),
}

impl Output {
    /// Chooses what the column right of the consumers shows as the result of their work; `None` if it needs no such
    /// column. By priority: a database, a service that they call, the order of reading, or the sum of their counts.
    pub(super) fn new(sheet: &Sheet, flow: &Flow) -> Option<Self> {
        if flow.share_group.is_some() {
            return None;
        }

        let details = sheet.style.details;
        // `details.has` says that a detail is allowed, and `is_chosen` that it was asked for, which takes priority.
        let is_asked = |detail| details.is_chosen(detail);
        let is_down = sheet.focus.is_sink_down();
        let has_records_to_order = details.has(Detail::Order) && names::named(sheet, flow).len() > 1;
        if is_asked(Detail::Effects) {
            return Some(Self::Database(Database::new(sheet)));
        }
        // A step about the order shows the service only while that is down.
        if is_down || (is_asked(Detail::Service) && !is_asked(Detail::Order)) {
            return Some(Self::Service { is_down });
        }
        if !is_asked(Detail::Sum) && (is_asked(Detail::Order) || has_records_to_order) {
            return Some(Self::Order(order::read_records(sheet, flow)));
        }
        if !details.has(Detail::Sum) {
            return None;
        }

        // The sum is about one subject. It matters most for one whose records are split over several keys, as by a
        // salt. A beginner's picture shows a sum even without such a subject.
        let routes = flow.traffic.routes.all(sheet.now);
        let mut split_routes = routes.filter(|route| matches!(route.key, RouteKey::Part(_) | RouteKey::Many));
        let split_subject = split_routes.find_map(|route| route.subject);
        let subject = if sheet.style.is_simplified {
            let highlighted = sheet.highlighted_keys.first().copied();
            highlighted.or(split_subject).or(sheet.focus.keys().first().copied())
        } else if sheet.size.0 >= WIDTH_FOR_SUM {
            split_subject
        } else {
            // Beside the settings panel, a small window needs its space for the strips.
            None
        };
        Some(Self::Sum(Sum::new(sheet, flow, subject?)))
    }

    fn box_width(sheet: &Sheet) -> f64 {
        let ems = if sheet.is_narrow() {
            NARROW_BOX_EMS
        } else {
            WIDE_BOX_EMS
        };
        ems * sheet.font
    }

    /// The width of the column, with the lines that lead to its boxes.
    pub(super) fn width(sheet: &Sheet) -> f64 {
        let lines_share = if sheet.is_narrow() {
            NARROW_LINES_SHARE
        } else {
            WIDE_LINES_SHARE
        };
        Self::box_width(sheet) + lines_share * sheet.size.0
    }

    /// The column of the boxes.
    pub(super) fn boxes(sheet: &Sheet, layout: &Layout) -> Rect {
        let w = Self::box_width(sheet);
        Rect {
            x: layout.output.right() - w,
            w,
            ..layout.output
        }
    }

    pub(super) fn heading(&self, sheet: &Sheet) -> &'static str {
        match self {
            Self::Sum(_) => "Total",
            Self::Database(_) => "Database",
            Self::Service { .. } => "Service",
            Self::Order(_) if sheet.is_narrow() => "Read",
            Self::Order(_) => "Read in order",
        }
    }

    /// Returns the variants of the note on a consumer's card, if the output gives it one.
    pub(super) fn notes_of(&self, node: NodeId) -> Option<Vec<String>> {
        match self {
            Self::Sum(sum) => sum.notes_of(node),
            _ => None,
        }
    }

    pub(super) fn description(&self) -> Option<String> {
        match self {
            Self::Sum(sum) => sum.description(),
            Self::Database(database) => Some(database.description()),
            Self::Service { is_down } => is_down.then(|| "The service that they call is down.".to_owned()),
            Self::Order(records) => order::description(records),
        }
    }

    /// The bounds of a sum, a database or a service.
    fn body(sheet: &Sheet, layout: &Layout) -> Rect {
        let column = Self::boxes(sheet, layout);
        let height = (HEIGHT_EMS * sheet.font).min(0.42 * column.h).max(3.6 * sheet.font);
        Rect {
            y: column.centre().y - height / 2.0,
            h: height,
            ..column
        }
    }

    /// The point at which a record waits for the answer of the service; `None` if the output is something else.
    pub(super) fn service(&self, sheet: &Sheet, layout: &Layout) -> Option<Point> {
        let body = Self::body(sheet, layout);
        matches!(self, Self::Service { .. }).then(|| Point::new(body.x, body.centre().y))
    }

    /// Draws the output, with the lines that lead to it from the consumers' `cards`.
    pub(super) fn draw(&self, sheet: &mut Sheet, flow: &Flow, layout: &Layout, cards: &[Card]) {
        let column = Self::boxes(sheet, layout);
        let body = Self::body(sheet, layout);
        // A line from each consumer, for a database or a service. The sum and the order draw their own.
        let mut calls = PathData::default();
        // Each group has an output of its own, and only that of the shown one is drawn.
        cards
            .iter()
            .filter(|card| card.is_of_shown_group())
            .for_each(|card| calls.add_curve(card.exit(), Point::new(body.x, body.centre().y)));

        let shapes = match self {
            Self::Sum(sum) => sum.shapes(sheet, body, cards),
            Self::Database(database) => {
                [vec![Ink::Edge.stroke(1.5).path(calls)], database.shapes(sheet, body)].concat()
            }
            Self::Service { is_down } => service(sheet, body, calls, *is_down),
            Self::Order(records) => order::shapes(sheet, flow, column, records, cards),
        };
        sheet.layer("output", shapes);
    }
}

/// Draws the service that the consumers call for each record, in `body`. `calls` are the lines from their cards.
fn service(sheet: &Sheet, body: Rect, calls: PathData, is_down: bool) -> Vec<Shape> {
    let (ink, pen, state) = if is_down {
        (Ink::Bad, Ink::Bad.stroke(1.5).dashed(), "down")
    } else {
        (Ink::Soft, Ink::Edge.stroke(1.5), "up")
    };
    let x = body.centre().x;
    let above_text = body.h - 1.5 * sheet.font;
    let size = (0.6 * above_text).min(0.5 * body.w);
    let mut shapes = vec![pen.path(calls)];
    shapes.extend(symbols::card(body, is_down, None));
    // A stack of two servers, above the text.
    shapes.extend(symbols::machines(
        Point::new(x, body.y + 0.55 * above_text),
        size,
        2,
        ink,
    ));
    shapes.push(Shape::Text(
        sheet.text(x, body.bottom() - sheet.font, ink, state).strong().middle(),
    ));
    shapes
}
