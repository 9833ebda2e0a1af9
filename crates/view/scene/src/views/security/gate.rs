//! The three security checks of a broker, each with its verdict on each application.

use super::layout::{ApplicationRow, SecurityLayout};
use super::model::Application;
use crate::drawing::{Click, Sheet};
use crate::target::Target;
use partitura_draw::symbols::{cross_symbol, no_entry_symbol, tick_symbol};
use partitura_draw::{Ink, Point, Rect, Shape};
use partitura_format::capitalised;
use partitura_run::derived::why::PermissionStatus;

/// A security check of a broker. The variants are in the order in which a client goes through them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Gate {
    Tls,
    Sasl,
    Acl,
}

impl Gate {
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Tls => "TLS",
            Self::Sasl => "SASL",
            Self::Acl => "ACL",
        }
    }
}

/// Draws each gate as a band across all rows, with its name on top.
pub(super) fn draw_columns(sheet: &mut Sheet, layout: &SecurityLayout) {
    for &(gate, x) in &layout.gates {
        let w = 0.9 * sheet.font;
        let band = Rect::new(x - w / 2.0, layout.top, w, layout.bottom - layout.top);
        let name = sheet.text(x, layout.top - 0.5 * layout.line, Ink::Text, gate.name());
        let shapes = vec![Ink::Line.fill().rect(band, 4.0), Shape::Text(name.strong().middle())];
        sheet.layer(gate.name(), shapes);
    }
}

/// Draws the results of an application's security checks, the gates. TLS and SASL each get a tick, a cross, or an empty
/// circle if not reached. The ACLs get a badge for each permission that the application needs.
pub(super) fn draw_verdicts(
    sheet: &mut Sheet,
    application: &Application,
    row: &ApplicationRow,
    layout: &SecurityLayout,
) {
    let radius = 0.72 * sheet.font;
    let y = row.card.centre().y;
    let mut shapes = Vec::new();
    for &(gate, x) in layout.gates.iter().filter(|(gate, _)| *gate != Gate::Acl) {
        let centre = Point::new(x, y);
        // `closed` is the gate that refuses the application, if any.
        if application.closed == Some(gate) {
            shapes.extend(cross_symbol(centre, 1.15 * radius, Ink::Bad));
            let badge = sheet.badge(application.note, Ink::Bad);
            let left = (x - badge.width() / 2.0).max(row.card.right() + 2.0);
            shapes.extend(badge.shapes(Point::new(left, row.card.bottom() + 0.6 * layout.line)));
        } else if application.has_connected && application.passes(gate) {
            shapes.extend(tick_symbol(centre, radius));
        } else {
            shapes.push(Ink::Paper.fill().edged(Ink::Edge, 1.2).circle(centre, radius));
        }
    }
    for ((index, permission), lane) in application.permissions.iter().zip(&row.lanes) {
        let is_refused = application.closed == Some(Gate::Acl);
        // The records pass behind the badges.
        let badge = permission_badge(sheet, permission, is_refused, lane.badge);
        sheet.drawing.labels.extend(badge);
        let description = capitalised(&permission.sentence()) + ".";
        sheet.say(description.clone());
        sheet.keep_clear(lane.badge);
        let id = format!("right-{index}-{}", application.name);
        sheet.hotspot(id, lane.badge, description, Click::on(Target::Permission(*index)));
    }
    sheet.layer(format!("{}-verdicts", application.name), shapes);
}

/// Draws the badge of a permission. Its corner has a tick if it is granted, a cross if it is missing, and a no-entry sign
/// for a Deny ACL. A missing permission is red only if `is_refused`: the ACLs currently stop the application.
fn permission_badge(sheet: &Sheet, permission: &PermissionStatus, is_refused: bool, rect: Rect) -> Vec<Shape> {
    let ink = match (permission.is_held, is_refused) {
        (true, _) => Ink::Ok,
        (false, true) => Ink::Bad,
        (false, false) => Ink::Soft,
    };
    let frame = Ink::Panel.fill().edged(ink, 1.5).dashed_if(!permission.is_held);
    let label = sheet.text(rect.centre().x, rect.centre().y, ink, permission.acl.operation.name());
    let mut shapes = vec![frame.rect(rect, 6.0), Shape::Text(label.strong().middle().fit(rect.w))];
    let corner = Point::new(rect.right() - 1.0, rect.y + 2.0);
    let radius = 0.55 * sheet.font;
    shapes.extend(match (permission.is_held, &permission.deny) {
        (true, _) => tick_symbol(corner, radius),
        (false, Some(_)) => no_entry_symbol(corner, radius),
        (false, None) => cross_symbol(corner, radius, ink),
    });
    shapes
}
