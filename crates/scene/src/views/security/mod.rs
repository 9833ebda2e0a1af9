//! The *Security* view: each application authenticates at two gates (TLS and SASL). The third gate (ACL) has a door for
//! each permission that the application needs.

mod cards;
mod gate;
mod model;
mod places;
mod roads;
#[cfg(test)]
mod tests;
mod walls;

use crate::drawing::Sheet;
use model::Application;
use places::Places;

pub(crate) fn draw(sheet: &mut Sheet) {
    if !sheet.world.setup().broker.is_secured {
        return sheet.nothing_to_show("No gates: security.protocol is PLAINTEXT.");
    }
    let applications = Application::shown(sheet);
    if applications.is_empty() {
        return sheet.nothing_to_show("The run has no clients.");
    }
    let places = Places::new(sheet, &applications);
    roads::draw(sheet, &applications, &places);
    walls::draw(sheet, &applications, &places);
    cards::draw(sheet, &applications, &places);
}
