//! Tests of what a reader sees while the lessons play.

mod agreement;
mod controls;
mod motion;
mod terms;

use super::still::StepPictures;
use crate::shown::ShownRun;
use crate::status_line::StatusLine;
use partitura_draw::Shape;
use partitura_run::Side;

/// The room for the picture on a phone, and on a desk.
const SIZES: [(f64, f64); 2] = [(390.0, 330.0), super::still::USUAL_SIZE];

/// The line above the picture now.
fn line(pictures: &StepPictures) -> Option<StatusLine> {
    let playback = pictures.playback();
    let shown = ShownRun::from_playback(playback, Side::Left, true, &ShownRun::default());
    StatusLine::from_playback(playback, Side::Left, &shown.symptoms)
}

/// The texts in the picture now. A table has none.
fn texts(pictures: &StepPictures, size: (f64, f64)) -> Vec<String> {
    let shapes = pictures.picture(size).map_or_default(|still| still.shapes);
    let text = |shape| match shape {
        Shape::Text(label) => Some(label.text),
        _ => None,
    };
    shapes.into_iter().filter_map(text).collect()
}
