//! How each view looks: the worst mark or tone in its scene. Counts of what has happened in the past are left out.

use crate::drawing::Drawing;
use crate::drawing::tests::drawing;
use crate::shown::ShownRun;
use crate::symptom_marks::{SymptomMark, TopicMarks};
use crate::views::groups::GroupsScene;
use crate::views::groups::chart::Chart;
use crate::views::groups::scene::ChartHistory;
use crate::views::log::scene::LogScene;
use partitura_draw::{Ink, Shape};
use partitura_lesson::ViewId;
use partitura_run::Run;
use partitura_run::controls::chart::{ChartLanes, ChartWindow};
use partitura_run::derived::symptom::Severity;
use partitura_run::playback::Playback;

/// The worst thing that a view draws; `None` if it looks healthy.
type Alarm = fn(&Moment) -> Option<Severity>;

/// A new view gets a line here.
pub(super) const VIEWS: &[(&str, Alarm)] = &[
    ("System", system),
    ("Flow", flow),
    ("Brokers", brokers),
    ("Log", |moment| {
        moment
            .log()
            .topics
            .iter()
            .filter_map(|topic| of_topic(&topic.marks))
            .min()
    }),
    ("Groups", groups),
    ("Disks", |moment| {
        badges(&drawing(moment.playback, ViewId::Disks, (1000.0, 600.0)))
    }),
    ("Keys, Clients and the bar of topics", |moment| {
        worst(&SymptomMark::from_worst(&moment.shown.marked_symptoms()))
    }),
];

/// What the page makes its scenes from.
pub(super) struct Moment<'r> {
    pub(super) playback: &'r Playback,
    pub(super) run: &'r Run,
    pub(super) shown: ShownRun,
}

impl Moment<'_> {
    pub(super) fn system(&self) -> Drawing {
        drawing(self.playback, ViewId::System, (1000.0, 600.0))
    }

    pub(super) fn log(&self) -> LogScene {
        let run = self.run;
        let shown = &self.shown;
        LogScene::from_world(run.focus(), &shown.palette, &shown.pointed, &shown.symptoms, None)
            .with_intended(shown.intended)
            .with_symptoms(run.focus(), &|other| shown.marked_symptoms_of(run, other))
    }

    pub(super) fn groups(&self) -> GroupsScene {
        let view = &self.shown.view;
        let symptoms = self.shown.marked_symptoms();
        GroupsScene::from_run(self.run, view, &symptoms)
    }

    pub(super) fn past(&self) -> ChartHistory {
        ChartHistory::from_run(
            self.run,
            &self.shown.view,
            &self.shown.marked_symptoms(),
            ChartWindow::default(),
        )
    }
}

fn worst<'m>(marks: impl IntoIterator<Item = &'m SymptomMark>) -> Option<Severity> {
    marks.into_iter().map(|mark| mark.severity).min()
}

fn of_topic(marks: &TopicMarks) -> Option<Severity> {
    worst(marks.title.iter().chain(marks.partitions.values()))
}

fn system(moment: &Moment) -> Option<Severity> {
    let map = moment.system();
    let shapes = map.layers.iter().flat_map(|layer| layer.shapes.iter());
    // The page shows the worst symptom above the map.
    let mark = SymptomMark::from_worst(&moment.shown.marked_symptoms());
    shapes.filter_map(edge_severity).chain(worst(&mark)).min()
}

fn edge_severity(shape: &Shape) -> Option<Severity> {
    match shape {
        Shape::Painted(_, paint) => match paint.stroke?.0 {
            Ink::Bad => Some(Severity::Fault),
            Ink::Warn => Some(Severity::Warning),
            _ => None,
        },
        _ => None,
    }
}

fn flow(moment: &Moment) -> Option<Severity> {
    let frames = drawing(moment.playback, ViewId::Flow, (1000.0, 600.0));
    let frames = frames
        .layers
        .iter()
        .filter(|layer| !layer.id.ends_with("-pile") && !layer.id.ends_with("-records"));
    let edges = frames.flat_map(|layer| layer.shapes.iter()).filter_map(edge_severity);
    edges.min()
}

fn groups(moment: &Moment) -> Option<Severity> {
    let scene = moment.groups();
    let chart = Chart::new(&moment.past(), ChartLanes::Members, 800.0);
    worst(
        chart
            .lanes
            .iter()
            .filter_map(|lane| lane.mark.as_ref())
            .chain(&scene.mark),
    )
}

fn badges(picture: &Drawing) -> Option<Severity> {
    let has = |severity: &Severity| {
        picture
            .hotspots
            .iter()
            .any(|hotspot| hotspot.id == format!("trouble-{}", severity.class()))
    };
    [Severity::Fault, Severity::Warning].into_iter().find(has)
}

fn brokers(moment: &Moment) -> Option<Severity> {
    let picture = drawing(moment.playback, ViewId::Brokers, (1000.0, 600.0));
    let shapes = picture.layers.iter().flat_map(|layer| layer.shapes.iter());
    shapes.filter_map(edge_severity).chain(badges(&picture)).min()
}
