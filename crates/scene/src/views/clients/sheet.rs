//! What the three pictures are drawn from, and the shapes that they share.

use super::ClientsScene;
use crate::shown::ShownRun;
use crate::target::Target;
use crate::views::brokers::Tagged;
use partitura_draw::{Colour, Course, Ink, PathData, Point, Rect, around, words_at};
use partitura_engine::base::{BrokerId, Micros, NodeId};
use partitura_engine::client::consumer::Consumer;
use partitura_engine::observe::Unit;
use partitura_engine::sim::{Command, Focus};
use partitura_lesson::Speed;
use partitura_run::Run;
use partitura_run::account::clients::{ClientActivity, Transfers};
use partitura_run::format::with_unit;

/// The time on the screen in which a parcel travels along its band.
const TRAVEL_US: Micros = 900_000;

/// A scene while it is drawn.
pub(super) struct Sheet<'r> {
    pub(super) scene: ClientsScene,
    pub(super) world: Focus<'r>,
    pub(super) activity: &'r ClientActivity,
    pub(super) shown: &'r ShownRun,
    pub(super) now: Micros,
    /// The font size of details. Names are a little larger.
    pub(super) font: f64,
    /// [`TRAVEL_US`] in virtual time.
    travel_us: Micros,
}

impl<'r> Sheet<'r> {
    pub(super) fn new(scene: ClientsScene, run: &'r Run, shown: &'r ShownRun, speed: Speed) -> Self {
        let travel_us = match speed {
            Speed::Permille(permille) => TRAVEL_US * u64::from(permille) / 1_000,
            Speed::Max => Transfers::KEPT_US,
        };
        Self {
            font: (scene.size.0 / 60.0).min(scene.size.1 / 30.0).clamp(11.0, 15.0),
            scene,
            world: run.focus(),
            activity: &run.account().clients,
            shown,
            now: run.now(),
            travel_us: travel_us.clamp(1, Transfers::KEPT_US),
        }
    }

    /// The colour of a producer's topic.
    pub(super) fn topic_ink(&self, producer: NodeId) -> Ink {
        let topic = self.world.topic_of(producer);
        topic.map_or(Ink::Edge, |topic| Ink::Key(Colour::from_rank(topic + 1)))
    }

    /// `Broker 2`, `Producer 1` or `Consumer 3`.
    pub(super) fn name(&self, node: NodeId) -> String {
        match node {
            NodeId::Broker(number) => format!("Broker {}", self.world.setup().broker_ids.of(BrokerId(number))),
            NodeId::Producer(number) => format!("Producer {number}"),
            _ => format!("Consumer {}", node.number()),
        }
    }

    /// The topic of a producer, or the group of a consumer.
    pub(super) fn purpose(&self, node: NodeId) -> String {
        let topic = || Some(self.world.setup().topics[self.world.topic_of(node)?].name.clone());
        let group = self.world.group_of(node).map(ToString::to_string);
        group.or_else(topic).unwrap_or_default()
    }

    /// A text that is centred on a point, and cut to a width.
    pub(super) fn text(&mut self, ink: Ink, centre: Point, width: f64, text: impl Into<String>) {
        let label = words_at(centre.x, centre.y, self.font, text).middle().fit(width);
        self.scene.shapes.push(ink.text(label));
    }

    /// The same in bold, for a name.
    pub(super) fn title(&mut self, centre: Point, width: f64, text: impl Into<String>) {
        let label = words_at(centre.x, centre.y, self.font + 1.0, text).middle().strong();
        self.scene.shapes.push(Ink::Text.text(label.fit(width)));
    }

    /// A sentence in place of the picture.
    pub(super) fn nothing_to_show(&mut self, sentence: &str) {
        let (width, height) = self.scene.size;
        self.text(Ink::Soft, Point::new(width / 2.0, height / 2.0), width, sentence);
        self.scene.sentences.push(sentence.to_owned());
    }

    /// The box of a node, with what the step says about it. A process that has ended is crossed out.
    pub(super) fn card(&mut self, node: NodeId, rect: Rect, edge: Ink) {
        let is_down = !self.world.is_there(node);
        let paint = Ink::Panel.fill().edged(if is_down { Ink::Bad } else { edge }, 2.0);
        self.scene.shapes.push(paint.dashed_if(is_down).rect(rect, 8.0));
        if is_down {
            let corner = Point::new(rect.right() - 10.0, rect.y + 10.0);
            self.scene
                .shapes
                .push(Ink::Bad.stroke(2.5).path(PathData::cross(corner, 5.0)));
            self.scene.sentences.push(format!("{} is down.", self.name(node)));
        }
        let target = match node {
            NodeId::Broker(number) => Target::Broker(BrokerId(number)),
            NodeId::Consumer(number) => Target::Consumer(number),
            _ => Target::Producers,
        };
        self.scene
            .targets
            .extend(target.mark_name(&self.shown.palette).zip(Some(rect)));
        let pointed = &self.shown.pointed;
        if pointed.ringed.contains(&target) {
            self.scene
                .labels
                .push(Ink::Focus.stroke(2.0).rect(rect.inset(-4.0), 11.0));
        }
        if let Some((_, text)) = pointed
            .labels
            .iter()
            .find(|(tagged, _)| *tagged == Tagged::Thing(target))
        {
            let label = words_at(0.0, rect.y - 8.0, self.font, text).middle().strong();
            let half = label.width() / 2.0 + 6.0;
            let centre = Point::new(rect.centre().x.min(self.scene.size.0 - half).max(half), rect.y - 8.0);
            let baseline = label.at.y;
            self.scene.labels.extend([
                Ink::Focus
                    .fill()
                    .rect(around(centre, 2.0 * half, self.font + 8.0), 10.0),
                Ink::Paper.text(label.at(centre.x, baseline)),
            ]);
        }
    }

    /// A band whose width is a rate, over these courses, with a parcel for each recent transfer.
    pub(super) fn band(&mut self, courses: &[Course], width: f64, ink: Ink, transfers: &Transfers) {
        for course in courses {
            self.scene.bands.push(ink.stroke(width).faded(0.45).path(course.path()));
        }
        let (mut parcels, mut last_age_us) = (PathData::default(), None);
        for (age_us, _) in transfers.recent(self.now, self.travel_us) {
            // Parcels that would cover each other are one.
            if last_age_us.is_some_and(|last: Micros| last - age_us < self.travel_us / 12) {
                continue;
            }
            last_age_us = Some(age_us);
            let along = courses.len() as f64 * age_us as f64 / self.travel_us as f64;
            let side = (0.6 * width).clamp(7.0, 16.0);
            parcels.add_box(around(courses[along as usize].at(along.fract()), side, side), 2.0);
        }
        if !parcels.is_empty() {
            self.scene.parcels.push(ink.fill().edged(Ink::Paper, 1.0).path(parcels));
        }
    }

    /// A pile whose area is a number of records, until it fills its place. It stands at the bottom right of that.
    pub(super) fn pile(&mut self, place: Rect, records: u64, ink: Ink) {
        const TILE: f64 = 7.0;
        let (columns, rows) = ((place.w / TILE).floor().max(1.0), (place.h / TILE).floor().max(1.0));
        let tiles = (records as f64).min(columns * rows);
        let high = tiles.sqrt().ceil().max((tiles / columns).ceil()).min(rows).max(1.0);
        let mut path = PathData::default();
        for tile in 0..tiles as u32 {
            let (column, row) = ((f64::from(tile) / high).floor(), f64::from(tile) % high);
            let (x, y) = (
                place.right() - (column + 1.0) * TILE,
                place.bottom() - (row + 1.0) * TILE,
            );
            path.add_box(Rect::new(x, y, TILE - 1.5, TILE - 1.5), 0.0);
        }
        if !path.is_empty() {
            self.scene.shapes.push(ink.fill().path(path));
        }
    }

    /// The committed records that a consumer has not processed, in its partitions.
    pub(super) fn unread(&self, consumer: u8) -> u64 {
        let owned = self.world.consumer(consumer).into_iter().flat_map(Consumer::owned);
        let unread = owned.filter(|owned| owned.is_placed).filter_map(|owned| {
            let leader = self.world.authoritative_image().leader(owned.partition)?;
            let replica = self.world.broker_of(leader)?.replica(owned.partition)?;
            Some(replica.high_watermark().saturating_sub(owned.processed))
        });
        unread.sum()
    }
}

/// `12.5 kB/s`
pub(super) fn per_second(bytes: u64) -> String {
    format!("{}/s", with_unit(bytes, Unit::Bytes).replace(".0 ", " "))
}

/// The bytes per second that the producers of a topic have to send at the highest rate of the scenario. Widths are
/// measured against it, so that a band which gets thinner stays thinner.
pub(super) fn highest_load(world: Focus) -> u64 {
    let setup = world.setup();
    let workload = &setup.topics[world.topic].workload;
    let commanded = setup
        .commands_for(world.topic)
        .filter_map(|(_, command)| match command {
            Command::Rate(per_second) => Some(*per_second),
            _ => None,
        });
    let rate = commanded.fold(workload.rate.per_second, u32::max);
    u64::from(rate) * u64::from(workload.value_bytes)
}
