//! The *Security* view: a line leads from each application through three gates to each resource that it needs. TLS and SASL
//! authenticate the application, and the ACLs hold a permission for each line.

mod applications;
mod gate;
mod layout;
mod model;
mod resources;
#[cfg(test)]
mod tests;

use crate::drawing::Sheet;
use layout::SecurityLayout;
use model::Application;

/// Draws a row for each application, with a line through the security checks (TLS, SASL and ACLs) to each resource
/// that it needs.
pub(crate) fn draw(sheet: &mut Sheet) {
    if !sheet.focus.setup().broker.is_secured {
        return sheet.nothing_to_show("No gates: security.protocol is PLAINTEXT.");
    }
    let applications = Application::shown(sheet);
    if applications.is_empty() {
        return sheet.nothing_to_show("The run has no clients.");
    }
    sheet.use_large_text();
    let layout = SecurityLayout::new(sheet, &applications);
    gate::draw_columns(sheet, &layout);
    for (application, row) in applications.iter().zip(&layout.rows) {
        resources::draw(sheet, application, row, &layout);
        applications::draw(sheet, application, row, &layout);
        gate::draw_verdicts(sheet, application, row, &layout);
    }
}
