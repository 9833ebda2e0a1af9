//! Plays runs, and asks the picture what it shows.

mod lessons;
mod motion;
mod quantities;

use super::*;
use crate::choices::Choices;
use crate::drawing::DrawingRequest;
use crate::playing::{SIZES, WIDE, go_to, open, open_step};
use crate::shown::ShownRun;
use partitura_draw::{Motion, Shape};
use partitura_engine::base::Micros;
use partitura_run::Side;
use partitura_run::playback::Playback;
use std::rc::Rc;

fn model_with(playback: &Playback, size: (f64, f64), key: Option<&str>) -> Rc<FlowModel> {
    let shown = ShownRun::from_playback(playback, Side::Left, playback.is_lesson(), &ShownRun::default());
    Rc::new(FlowModel::new(DrawingRequest {
        playback,
        side: Side::Left,
        shown: &shown,
        size,
        choices: &Choices {
            key: key.map(str::to_owned),
            ..Choices::default()
        },
        wants_description: true,
    }))
}

fn laid_out(model: &Rc<FlowModel>) -> FlowScene {
    let mut motion = Motion::default();
    motion.begin((model.columns.width, model.columns.height), 0, 1.0);
    FlowScene::new(model, &mut motion)
}

fn scene_in(playback: &Playback, size: (f64, f64)) -> FlowScene {
    laid_out(&model_with(playback, size, None))
}

fn scene(playback: &Playback) -> FlowScene {
    scene_in(playback, WIDE)
}

#[test]
fn a_run_without_producers_has_its_pictures() {
    let playback = open("empty-cluster;producers=0;rate=20;racks=3", 5_000_000);
    for size in SIZES {
        let model = model_with(&playback, size, Some("anna"));
        assert_eq!(model.lanes.len(), usize::from(playback.run().focus().partition_count()));
        laid_out(&model);
        for (picture, _) in crate::choices::ClientsPicture::ALL {
            let choices = Choices {
                clients: Some(picture),
                ..Choices::default()
            };
            crate::drawing::tests::drawing_with(&playback, partitura_lesson::ViewId::Clients, size, &choices);
        }
        for view in crate::views::DRAWN_VIEWS {
            crate::drawing::tests::drawing(&playback, view.id, size);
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

#[test]
fn the_lane_counts_all_records_that_workers_have_lost() {
    for at_us in [43_000_000, 51_000_000] {
        let texts = texts(&scene(&open_step("many-workers", 3, at_us)));
        assert!(texts.contains(&"29 never processed".to_owned()), "{texts:?}");
    }
}

#[test]
fn the_arrow_of_a_redrive_leads_where_the_dead_letters_go() {
    let goals = |to: &str| {
        let scene = scene(&open(&format!("retry-topics;redrive.to={to}"), 64_000_000));
        let arrows = scene.layers.iter().find(|layer| layer.id == "redrive").unwrap();
        (scene.redrive_lane().map(|lane| lane.station), arrows.shapes.len())
    };
    assert_eq!(goals("topic"), (None, 3));
    assert_eq!(goals("retry-topic"), (Some(record::Station::Retry(1)), 1));
}

#[test]
fn keys_are_hashed_with_the_partition_count_that_the_producers_know() {
    let link = "empty-cluster;rate=20;metadata.max.age.ms=20000;@5=add-partitions:4";
    for (at_us, count, ending) in [
        (10_000_000, 3, "mod 3, stale metadata: P1."),
        (30_000_000, 4, "mod 4: P3."),
    ] {
        let model = model_with(&open(link, at_us), WIDE, Some("anna"));
        assert_eq!(model.partitioner(), format!("hash mod {count}"));
        let chain = model.hash[0].description();
        assert!(chain.ends_with(ending), "{chain}");
    }
}
