//! The picture *Regions*. It has two arrangements: two clusters with MirrorMaker between them, and one cluster whose
//! brokers are in several sites.

mod mirrored;
mod stretched;
mod symbols;
#[cfg(test)]
mod tests;

use crate::drawing::Sheet;
use partitura_engine::command::Region;
use partitura_engine::sim::World;

/// Whether the run has a second region, or several racks.
pub(crate) fn applies(world: &World) -> bool {
    world.region(Region::West).is_some() || world.setup().rack_names().len() > 1
}

pub(crate) fn draw(sheet: &mut Sheet) {
    let world = sheet.run.world();
    if world.region(Region::West).is_some() {
        mirrored::draw(sheet);
    } else if applies(world) {
        stretched::draw(sheet);
    } else {
        sheet.nothing_to_show("There is one region. Set mirror.topic or racks.");
    }
}
