//! What the page needs to move the records of a picture.

use partitura_draw::{Shape, Sprites, Tile, draw_tiles};
use std::rc::Rc;

/// A picture whose records travel: that of *Flow*, and each drawing of *System*.
pub trait Animated {
    /// Its width and height, in CSS pixels.
    fn size(&self) -> (f64, f64);

    /// Its tiles, each at its place.
    fn tiles(&self) -> &[Tile];

    /// Gives the sprites their new places and ways. While the run is paused, a new record is at its place at once.
    fn lead(&self, sprites: &mut Sprites, is_playing: bool);

    /// The chosen travellers at their places: first the records and their own names, then the labels of a lesson.
    fn draw_travellers(&self, is_chosen: impl Fn(&Tile) -> bool) -> [Rc<[Shape]>; 2] {
        let travellers = self.tiles().iter().filter(|tile| tile.travel.is_some());
        let tiles: Vec<&Tile> = travellers.filter(|tile| !tile.merges && is_chosen(tile)).collect();
        let names = |is_label: bool| {
            let named = tiles.iter().filter(move |tile| tile.has_label() == is_label);
            named.flat_map(|tile| tile.name_shapes())
        };
        let records = draw_tiles(tiles.iter().copied());
        [records.into_iter().chain(names(false)).collect(), names(true).collect()]
    }
}
