//! Records and keys in SVG. However many records a cell has, they are one path for each colour and one text.

use crate::components::svg::{path, px};
use partitura_draw::Colour;
use partitura_scene::views::brokers::cells::RecordTile;
use partitura_scene::views::brokers::rows::Chip;
use std::fmt::Write;
use yew::{Classes, Html, classes, html};

/// The radius of a tile's corners. A path cannot take it from `--corner` in `static/css/record-chip.css`.
const CORNER: f64 = 3.0;

/// A key as a dot, like a round [`RecordChip`](super::RecordChip).
pub fn key_dot(chip: &Chip) -> Html {
    let size = if chip.radius > 7.5 { 10.0 } else { 9.0 };
    let (x, y) = (chip.centre.x, chip.centre.y);
    html! {
        <>
            <circle class={chip.colour.class()} cx={px(x)} cy={px(y)} r={px(chip.radius)} />
            <text class="on-key" x={px(x)} y={px(y + size * 0.36)} font-size={px(size)} text-anchor="middle">
                { &chip.label }
            </text>
        </>
    }
}

/// The tiles below the high watermark are filled, those above it are outlines. `letters` is the font size.
pub fn tiles(all: &[RecordTile], letters: Option<f64>) -> Html {
    html! { <>{ tiles_if(all, letters, true) }{ tiles_if(all, letters, false) }</> }
}

fn tiles_if(all: &[RecordTile], size: Option<f64>, committed: bool) -> Html {
    const INDEX_SIZE: f64 = 7.5;
    let open = (!committed).then_some("open");
    let tiles = || all.iter().filter(|tile| tile.committed == committed);
    let Some(first) = tiles().next() else {
        return Html::default();
    };
    let mut paths: [String; Colour::COUNT + 1] = Default::default();
    tiles().for_each(|tile| rounded(&mut paths[tile.colour.index()], tile, committed));
    let paths = Colour::all().into_iter().zip(paths);
    let paths = paths.map(|(colour, d)| path(classes!("record", colour.class(), open), d));
    // If one tile has an index beneath its letter, all letters make space for it.
    let lift = if all.iter().any(|tile| tile.shard.is_some()) {
        3.0
    } else {
        0.0
    };
    let letters = size.map(|size| {
        let step = |tile: &RecordTile| size.min(tile.rect.w / (0.62 * tile.label.chars().count() as f64)) * 0.62;
        let mut words = tiles().map(|tile| (tile.label.as_str(), tile.rect.centre().x, step(tile)));
        let baseline = first.rect.centre().y - lift + size * 0.36;
        let mut indices = tiles().filter_map(|tile| {
            let shard = tile.shard.as_deref()?;
            Some((shard, tile.rect.centre().x, INDEX_SIZE * 0.6))
        });
        html! {
            <>
                { spaced(classes!("letters", open), &mut words, baseline, size) }
                { spaced(classes!("letters", "index", open), &mut indices, first.rect.bottom() - 2.5, INDEX_SIZE) }
            </>
        }
    });
    html! { <>{ for paths }{ for letters }</> }
}

/// Words in one element, each with its centre and the distance of its letters.
fn spaced(class: Classes, words: &mut dyn Iterator<Item = (&str, f64, f64)>, baseline: f64, size: f64) -> Html {
    let (mut all, mut places) = (String::new(), String::new());
    for (word, centre, step) in words {
        let middle = (word.chars().count() as f64 - 1.0) / 2.0;
        for (i, letter) in word.chars().enumerate() {
            let _ = write!(places, "{} ", px(centre + (i as f64 - middle) * step));
            all.push(letter);
        }
    }
    if all.is_empty() {
        return Html::default();
    }
    html! { <text {class} x={places} y={px(baseline)} font-size={px(size)} text-anchor="middle">{ all }</text> }
}

/// An outline is drawn within the edge of the tile.
fn rounded(path: &mut String, tile: &RecordTile, filled: bool) {
    let inset = if filled { 0.0 } else { 0.5_f64.min(tile.rect.w / 4.0) };
    let rect = tile.rect.inset(inset);
    let r = (rect.w / 4.0).min(rect.h / 4.0).min(CORNER);
    let (w, h) = (rect.w - 2.0 * r, rect.h - 2.0 * r);
    let _ = write!(
        path,
        "M{} {}h{w:.1}a{r:.1} {r:.1} 0 0 1 {r:.1} {r:.1}v{h:.1}a{r:.1} {r:.1} 0 0 1 -{r:.1} {r:.1}h-{w:.1}\
         a{r:.1} {r:.1} 0 0 1 -{r:.1} -{r:.1}v-{h:.1}a{r:.1} {r:.1} 0 0 1 {r:.1} -{r:.1}z",
        px(rect.x + r),
        px(rect.y),
    );
}
