//! The *Security* view: each application authenticates at two gates (TLS and SASL). The third gate (ACL) has a door for
//! each permission that the application needs.

mod cards;
mod gate;
mod layout;
mod model;
mod roads;
#[cfg(test)]
mod tests;
mod walls;

use crate::drawing::Sheet;
use layout::SecurityLayout;
use model::Application;

pub(crate) fn draw(sheet: &mut Sheet) {
    if !sheet.world.setup().broker.is_secured {
        return sheet.nothing_to_show("No gates: security.protocol is PLAINTEXT.");
    }
    let applications = Application::shown(sheet);
    if applications.is_empty() {
        return sheet.nothing_to_show("The run has no clients.");
    }
    let layout = SecurityLayout::new(sheet, &applications);
    roads::draw(sheet, &applications, &layout);
    walls::draw(sheet, &applications, &layout);
    cards::draw(sheet, &applications, &layout);
}
