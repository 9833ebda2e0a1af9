//! The scene *Security*: the producers of each topic pass three gates, or bounce at the one that refuses them.

mod gate;
mod model;
mod places;
#[cfg(test)]
mod tests;
mod walls;
mod way;

use crate::drawing::Sheet;
use model::Client;
use places::Places;

pub(crate) fn draw(sheet: &mut Sheet) {
    if !sheet.world.setup().broker.is_secured {
        return sheet.nothing_to_show("No gates: security.protocol is PLAINTEXT.");
    }
    let clients = Client::shown(sheet);
    if clients.is_empty() {
        return sheet.nothing_to_show("The run has no producers.");
    }
    let places = Places::new(sheet, &clients);
    for (client, row) in clients.iter().zip(&places.rows) {
        way::draw_road(sheet, client, row, &places);
    }
    walls::draw(sheet, &clients, &places);
    for (client, row) in clients.iter().zip(&places.rows) {
        way::draw(sheet, client, row, &places);
    }
}
