//! Plays runs, and asks the picture what it shows.

mod lessons;
mod motion;
mod quantities;

use super::*;
use crate::shown::ShownRun;
use partitura_draw::{Motion, Shape};
use partitura_engine::base::Micros;
use partitura_run::intent::Intent;
use partitura_run::link::Link;
use partitura_run::playback::Playback;
use partitura_run::{Run, Side};
use std::rc::Rc;

/// The room for the picture in a window of 1440 × 900.
pub(crate) const WIDE: (f64, f64) = (1050.0, 600.0);
/// The room for the picture in windows of 1440 × 900, 1280 × 720 and 390 × 844, and on a slide.
pub(crate) const SIZES: [(f64, f64); 4] = [WIDE, (890.0, 430.0), (390.0, 320.0), (700.0, 270.0)];

/// The run of a link, outside of its lesson.
pub(crate) fn open(link: &str, at_us: Micros) -> Playback {
    let (link, problems) = Link::parse(&format!("v1;scenario={link}"));
    assert_eq!(problems, []);
    let mut playback = Playback::at(Run::open(link.plan(link.lesson())).unwrap(), None, Some(0));
    playback.set_lesson(false);
    go_to(&mut playback, at_us);
    playback
}

/// The same in its lesson, with that step open. Steps count from 1.
pub(crate) fn open_step(id: &str, step: usize, at_us: Micros) -> Playback {
    let link = Link::parse(&format!("v1;scenario={id}")).0;
    let mut playback = Playback::at(
        Run::open(link.plan(link.lesson())).unwrap(),
        Some(step - 1),
        Some(at_us),
    );
    playback.set_lesson(true);
    arrive(&mut playback);
    playback
}

pub(crate) fn go_to(playback: &mut Playback, at_us: Micros) {
    arrive(playback);
    playback.execute(Intent::GoTo(at_us));
    arrive(playback);
}

fn arrive(playback: &mut Playback) {
    while playback.seek().is_some() {
        playback.frame(0, || true);
    }
}

fn model_with(playback: &Playback, size: (f64, f64), key: Option<&str>) -> Rc<FlowModel> {
    let shown = ShownRun::from_playback(playback, Side::Left, playback.is_lesson(), &ShownRun::default());
    Rc::new(FlowModel::new(FlowRequest {
        playback,
        side: Side::Left,
        shown: &shown,
        size,
        key,
        record: None,
        share_group: None,
    }))
}

fn scene_in(playback: &Playback, size: (f64, f64)) -> FlowScene {
    FlowScene::new(&model_with(playback, size, None), &mut Motion::default())
}

fn scene(playback: &Playback) -> FlowScene {
    scene_in(playback, WIDE)
}

#[test]
fn a_run_without_producers_has_its_pictures() {
    let playback = open("empty-cluster;producers=0;rate=20;racks=3", 5_000_000);
    let shown = ShownRun::from_playback(&playback, Side::Left, false, &ShownRun::default());
    assert_eq!(shown.captions.producers, "0 producers · 0 records/s");
    for size in SIZES {
        let model = model_with(&playback, size, Some("anna"));
        assert_eq!(model.lanes.len(), usize::from(playback.run().focus().partition_count()));
        FlowScene::new(&model, &mut Motion::default());
        crate::views::brokers::layout::Layout::from_view(&shown.view, &shown.palette, &shown.captions, size);
        for (picture, _) in crate::views::clients::ClientsPicture::ALL {
            crate::views::clients::ClientsScene::new(&playback, Side::Left, &shown, Some(picture), size);
        }
    }
}

/// All texts of the picture.
fn texts(scene: &FlowScene) -> Vec<String> {
    let shapes = scene.layers.iter().flat_map(|layer| layer.shapes.iter());
    let text = |shape: &Shape| match shape {
        Shape::Text(label) => Some(label.text.replace(['\u{a0}', '\u{202f}'], " ")),
        _ => None,
    };
    shapes.chain(&scene.labels).filter_map(text).collect()
}
