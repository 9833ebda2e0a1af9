//! Draws a sample of the records as dots that move along the bands and links, when there are too many to follow one by
//! one.

use super::layout::FlowScene;
use partitura_draw::{Dot, Point, on_curve};
use partitura_engine::base::Micros;
use partitura_run::projections::traffic::{Sample, Samples, Traffic};

/// A narrower picture has fewer dots.
const FULL_WIDTH: f64 = 900.0;

const PILE_GAP: f64 = 5.0;
const LINK_SPREAD: f64 = 0.7;
const SHOWN_SAMPLES_SHARE: f64 = 0.7;

/// The wall-clock time that a dot takes to cross the picture.
const CROSSING_MS: f64 = 2_600.0;
/// The target number of dots on the bands and in the lanes of a wide picture.
const WANTED: f64 = SHOWN_SAMPLES_SHARE * Samples::KEPT as f64;

/// Adds the dots for the time `now`, which may be later than the scene's. A dot's position follows from when its record
/// was sent or processed.
pub(super) fn dots(scene: &FlowScene, traffic: &Traffic, now: Micros, dots: &mut Vec<Dot>) {
    let highlights = &scene.model.highlights;
    let columns = &scene.columns;
    if highlights.is_slow {
        return;
    }

    // Each sampling level halves the dots, so their number stays about the same at any rate.
    let per_us = columns.width / (1_000.0 * CROSSING_MS * highlights.speed);
    let longest = columns.lane.right - columns.source;
    let on_the_way = scene.model.full_rate / 1e6 * longest / per_us;
    let level = (on_the_way / WANTED / (columns.width / FULL_WIDTH).min(1.0))
        .log2()
        .ceil()
        .max(0.0) as u32;

    let travelled = |sample: &Sample| now.saturating_sub(sample.at_us) as f64 * per_us;
    let mut add = |sample: &Sample, on_line: Point, width: f64| {
        let (subject, sequence) = sample.id;
        dots.push(Dot::on_band(
            on_line,
            width,
            sequence,
            highlights.palette.colour(subject),
            highlights.is_quiet(subject),
        ));
    };

    // From the keys into the lanes.
    for sample in traffic
        .sent
        .newest(level)
        .take_while(|sample| travelled(sample) < longest)
    {
        let Some(band) = scene.band_of(Some(sample.id.0), Some(sample.key), sample.partition) else {
            continue;
        };
        let x = columns.source + travelled(sample);
        let [start, .., end] = band.points;
        let lane = &scene.lanes[band.lane];
        if x < end.x {
            add(sample, band.at((x - start.x) / (end.x - start.x)), band.width);
        } else if lane.free.left < x && x < lane.free.right - PILE_GAP && scene.model.lanes[band.lane].stuck == 0 {
            add(sample, Point::new(x, end.y), band.width);
        }
    }

    // From the lanes to the consumers.
    let length = columns.card.left - columns.lane.right;
    for sample in traffic
        .processed
        .newest(level)
        .take_while(|sample| travelled(sample) < length)
    {
        let link = scene
            .links
            .iter()
            .find(|link| (link.partition, link.node) == (sample.partition, sample.node));
        if let Some(link) = link {
            add(
                sample,
                on_curve(link.ends[0], link.ends[1], travelled(sample) / length),
                LINK_SPREAD * link.width,
            );
        }
    }
}
