//! The layout of the *Security* view: a row for each application, and a column for each gate.

use super::gate::Gate;
use super::model::Application;
use crate::drawing::{ProducerCard, Sheet};
use partitura_draw::{Point, Rect, around};
use partitura_lesson::Detail;

const MARGIN: f64 = 5.0;
/// The limits of the height of one permission's lane, in multiples of the font size.
const MIN_LANE_EMS: f64 = 4.4;
const MAX_LANE_EMS: f64 = 8.0;
/// The width of a permission's badge, which has space for "Describe".
const BADGE_EMS: f64 = 5.7;

pub(super) struct SecurityLayout {
    /// One row for each application, in the same order.
    pub(super) rows: Vec<ApplicationRow>,
    /// The x of each gate that is drawn.
    pub(super) gates: Vec<(Gate, f64)>,
    /// The top and the bottom of all rows.
    pub(super) top: f64,
    pub(super) bottom: f64,
    /// The height of a line of text.
    pub(super) line: f64,
}

/// The layout of one application.
pub(super) struct ApplicationRow {
    pub(super) card: Rect,
    /// One lane for each of the application's permissions, in the same order.
    pub(super) lanes: Vec<PermissionLane>,
}

/// The layout of one permission.
pub(super) struct PermissionLane {
    pub(super) badge: Rect,
    /// The space for the resource.
    pub(super) resource: Rect,
}

impl SecurityLayout {
    /// Lays out a row for each application, with a lane for each permission that it needs, and a column for each gate,
    /// or security check. The sheet grows if the rows do not fit.
    pub(super) fn new(sheet: &mut Sheet, applications: &[Application]) -> Self {
        let (width, height) = sheet.size;
        let font = sheet.font;
        let line = 1.35 * font;
        let lane_count: usize = applications.iter().map(|one| one.permissions.len()).sum();
        // One line of text is above all rows, and each row has one above its lanes, for an exception.
        let text_height = line * (1 + applications.len()) as f64;
        let lane_height =
            ((height - text_height - MARGIN) / lane_count as f64).clamp(MIN_LANE_EMS * font, MAX_LANE_EMS * font);
        let needed_height = text_height + lane_height * lane_count as f64;
        sheet.grow_to((needed_height + MARGIN).floor());

        // From left to right: the card, the gates for TLS and SASL if they matter, the ACL badge, and the resource.
        // `pitch` is the distance between two gates.
        let card_width = if sheet.is_narrow() { 6.8 * font } else { 0.17 * width };
        let pitch = if sheet.is_narrow() { 3.0 * font } else { 0.12 * width };
        let mut x = MARGIN + card_width + 0.5 * pitch;
        let mut gates = Vec::new();
        let is_shut_out = |application: &Application| !application.passes(Gate::Sasl);
        if sheet.style.details.has(Detail::Authentication) || applications.iter().any(is_shut_out) {
            gates.extend([(Gate::Tls, x), (Gate::Sasl, x + pitch)]);
            x += 1.5 * pitch;
        }
        let badge_width = BADGE_EMS * font;
        let acl_x = x + badge_width / 2.0;
        gates.push((Gate::Acl, acl_x));
        let resource_x = x + badge_width + 0.15 * pitch;

        let top = ((height - needed_height) / 2.0).max(0.0) + line;
        let mut y = top;
        let mut rows = Vec::new();
        for application in applications {
            y += line;
            let has_two_lines = false;
            let card_height = ProducerCard::height(font, has_two_lines) + 4.0;
            // A line leads from the card through the badges to the topic's strip. A writer's line must pass above the
            // strip, so its card and badges are raised.
            let rise = if application.writes() {
                0.5 * lane_height - 0.5 * card_height - 2.0
            } else {
                0.0
            };
            let card = Rect::new(
                MARGIN,
                y + (lane_height - card_height) / 2.0 - rise,
                card_width,
                card_height,
            );
            let mut lanes = Vec::new();
            for _ in &application.permissions {
                lanes.push(PermissionLane {
                    badge: around(Point::new(acl_x, y + lane_height / 2.0 - rise), badge_width, 1.7 * font),
                    resource: Rect::new(resource_x, y, width - MARGIN - resource_x, lane_height),
                });
                y += lane_height;
            }
            rows.push(ApplicationRow { card, lanes });
        }
        Self {
            rows,
            gates,
            top,
            bottom: y,
            line,
        }
    }
}
