//! The builder of a drawing: its inputs, and the methods with which a view adds to it.

use super::{Drawing, DrawingRequest};
use crate::drawing::{Click, Hotspot};
use crate::palette::tile_id;
use crate::shown::ShownRun;
use crate::symptom_marks::SymptomMark;
use crate::target::Target;
use partitura_board::PartId;
use partitura_draw::{Ink, Layer, Motion, Point, Rect, Shape, Tile, text_at};
use partitura_engine::base::{KeyId, Micros};
use partitura_engine::sim::Focus;
use partitura_run::playback::Playback;
use partitura_run::projections::traffic::RecordId;
use partitura_run::{RecordName, Run};
use std::hash::Hash;
use std::mem::take;

/// The builder of a drawing. All coordinates are in CSS pixels.
pub(crate) struct Sheet<'r> {
    pub(crate) request: DrawingRequest<'r>,
    pub(crate) playback: &'r Playback,
    pub(crate) run: &'r Run,
    /// The topic and the group that are shown.
    pub(crate) world: Focus<'r>,
    pub(crate) shown: &'r ShownRun,
    pub(crate) now: Micros,
    /// The playback speed, as virtual time per unit of wall-clock time.
    pub(crate) speed: f64,
    /// The space available for the picture, in CSS pixels.
    pub(crate) size: (f64, f64),
    /// The font size of details. Names are a little larger.
    pub(crate) font: f64,
    /// The approximate maximum number of dots in the picture. Each dot is redrawn in every frame.
    pub(crate) max_dots: f64,
    /// The speed of a dot, in pixels per second of wall-clock time.
    pub(crate) dot_speed: f64,
    /// The records that are highlighted or followed, each with its label if that is currently shown.
    pub(crate) named: Vec<(RecordId, Option<String>)>,
    /// The highlighted keys. If there are none, no key is dimmed.
    highlighted_keys: Vec<KeyId>,
    /// The shapes behind all layers (`back`) and in front of them (`front`), for a picture that changes as a whole.
    pub(crate) back: Vec<Shape>,
    pub(crate) front: Vec<Shape>,
    /// Areas without text that the labels of a lesson step must not cover.
    pub(super) kept_clear: Vec<Rect>,
    /// The step's labels for elements that are out of sight, each with the position where its element left the picture.
    pub(crate) notes: Vec<(Rect, String)>,
    /// Whether the view has placed the names of its records and the labels of the step itself.
    pub(crate) has_own_marks: bool,
    pub(crate) drawing: Drawing,
    pub(crate) motion: &'r mut Motion,
}

impl<'r> Sheet<'r> {
    pub(crate) fn new(request: DrawingRequest<'r>, motion: &'r mut Motion) -> Self {
        let DrawingRequest {
            playback, shown, size, ..
        } = request;
        let run = playback.runs().or_left(request.side);
        let speed = playback.speed_now().virtual_per_wall();
        let texts = run.focus().world().dictionary();
        motion.begin(size, run.now(), speed);
        let id = |name: &RecordName| Some((texts.find_key(&name.subject)?, name.sequence));
        let followed = request.choices.record.as_ref().filter(|_| !playback.is_asking());
        let followed = followed.map(|name| (name, Some(name.label())));
        let pointed = shown.pointed.records.iter().map(|(name, label)| (name, label.clone()));
        let mut named: Vec<(RecordId, Option<String>)> = Vec::new();
        for (id, label) in pointed
            .chain(followed)
            .filter_map(|(name, label)| Some((id(name)?, label)))
        {
            // A step can give a record one label after the other.
            match named.iter_mut().find(|(other, _)| *other == id) {
                Some((_, known)) => *known = known.take().or(label),
                None => named.push((id, label)),
            }
        }
        let on_its_way = run
            .projections()
            .system
            .trails
            .followed()
            .filter(|id| named.iter().all(|(other, _)| other != id));
        named.extend(on_its_way.map(|(key, sequence)| {
            let subject = shown.palette.text(key).to_owned();
            ((key, sequence), Some(RecordName { subject, sequence }.label()))
        }));
        let step = playback.step().filter(|_| playback.is_lesson());
        let of_step = step.into_iter().flat_map(|step| &step.highlight);
        let of_step = of_step.filter_map(|pointer| texts.find_key(pointer.target.key()?));
        Self {
            request,
            playback,
            run,
            world: run.focus(),
            shown,
            now: run.now(),
            speed,
            size,
            font: (size.0 / 62.0).min(size.1 / 32.0).clamp(11.0, 15.0),
            max_dots: 96.0,
            dot_speed: 110.0,
            notes: Vec::new(),
            back: Vec::new(),
            front: Vec::new(),
            highlighted_keys: of_step.chain(named.iter().map(|(id, _)| id.0)).collect(),
            named,
            kept_clear: Vec::new(),
            has_own_marks: false,
            drawing: Drawing {
                size,
                has_jumped: motion.has_jumped(),
                ..Drawing::default()
            },
            motion,
        }
    }

    pub(crate) fn finish(mut self) -> Drawing {
        let layer = |id: &str, shapes: Vec<Shape>| Layer {
            id: id.to_owned(),
            shapes: shapes.into(),
        };
        self.drawing.layers.insert(0, layer("back", take(&mut self.back)));
        self.drawing.layers.push(layer("front", take(&mut self.front)));
        self.thin_out_dots();
        self.draw_marks();
        self.motion.end();
        self.drawing
    }

    /// Whether the picture is as narrow as a phone's screen.
    pub(crate) fn is_narrow(&self) -> bool {
        self.size.0 < 560.0
    }

    /// Makes the picture at least `height` pixels high. The page scrolls if the viewport is lower.
    pub(crate) fn grow_to(&mut self, height: f64) {
        self.drawing.size.1 = self.drawing.size.1.max(height.ceil());
    }

    /// Whether `per_s` records per second of virtual time are too many to follow by eye at the current playback speed.
    pub(crate) fn is_too_fast(&self, per_s: u32) -> bool {
        f64::from(per_s) * self.speed > 4.0
    }

    /// Makes the drawing at least this wide.
    pub(crate) fn widen_to(&mut self, width: f64) {
        self.drawing.size.0 = self.drawing.size.0.max(width.ceil());
    }

    /// Whether `subject` is dimmed because other keys are highlighted.
    pub(crate) fn is_quiet(&self, subject: KeyId) -> bool {
        !self.highlighted_keys.is_empty() && !self.highlighted_keys.contains(&subject)
    }

    /// Adds a layer in front of all earlier ones. `id` must be unique, and stable from one drawing to the next. An
    /// unchanged layer is not redrawn.
    pub(crate) fn layer(&mut self, id: impl Into<String>, shapes: Vec<Shape>) {
        let id = id.into();
        let shapes = shapes.into();
        self.drawing.layers.push(Layer { id, shapes });
    }

    /// Registers the bounds of `target`, so that a lesson step can highlight it.
    pub(crate) fn target(&mut self, target: Target, rect: Rect) {
        let name = target.mark_name(&self.shown.palette);
        self.drawing.targets.extend(name.map(|name| (name, rect)));
    }

    /// Registers `rect` so that a lesson step can highlight it as `part NAME`.
    pub(crate) fn part_bounds(&mut self, name: &str, rect: Rect) {
        self.drawing.targets.push((format!("part {name}"), rect));
    }

    /// Keeps the labels of a lesson step from covering `rect`.
    pub(crate) fn keep_clear(&mut self, rect: Rect) {
        self.kept_clear.push(rect);
    }

    /// Adds a clickable element with the id `part-NAME`, which a step can highlight as `part NAME`. `description` is a
    /// sentence for its tooltip and for the picture's description.
    pub(crate) fn part(&mut self, name: &str, rect: Rect, description: String, click: Click) {
        self.part_bounds(name, rect);
        self.say(description.clone());
        self.hotspot(format!("part-{name}"), rect, description, click);
    }

    /// Adds an element that can be clicked, or only has a tooltip. `id` must be unique in the drawing.
    pub(crate) fn hotspot(&mut self, id: String, rect: Rect, description: String, click: Click) -> &mut Hotspot {
        let index = self.drawing.hotspots.len();
        self.drawing.hotspots.push(Hotspot {
            id,
            click,
            rect,
            description,
            metrics: String::new(),
            value: None,
        });
        &mut self.drawing.hotspots[index]
    }

    /// Makes a click on `rect` select the part `id` of the design board.
    pub(crate) fn board_bounds(&mut self, id: PartId, rect: Rect) {
        self.drawing.board_bounds.push((id, rect));
    }

    /// Adds a sentence to the picture's text description.
    pub(crate) fn say(&mut self, sentence: impl Into<String>) {
        self.drawing.sentences.push(sentence.into());
    }

    /// Creates the tile of a record, with the letter and colour of its key. A highlighted or followed record gets a
    /// frame and a name. `instance` tells apart several tiles of one record, such as its row and its event.
    pub(crate) fn tile(&self, record: RecordId, instance: u16, rect: Rect) -> Tile {
        let tile = Tile::new(tile_id(record, instance), self.shown.palette.record_mark(record), rect);
        match self.named.iter().find(|(id, _)| *id == record) {
            Some((_, label)) => tile.named(label.clone().unwrap_or_default()),
            None => tile.quiet_if(self.is_quiet(record.0)),
        }
    }

    /// Adds a tile that keeps its identity: it travels along its route, and glides when its position changes. Tiles
    /// that never move are cheaper in a layer (`draw_tiles`), but have no name there.
    pub(crate) fn record(&mut self, tile: Tile) {
        self.drawing.tiles.push(tile);
    }

    /// Eases the value `name` of `part` towards `to`, and returns its current value. This animates changes of the
    /// layout.
    pub(crate) fn ease(&mut self, part: impl Hash, name: &'static str, to: f64) -> f64 {
        self.motion.ease(part, name, to)
    }

    /// Applies hysteresis to a measured value: returns the previous value, unless the new one differs by more than 7 %
    /// and by more than `min_change`.
    pub(crate) fn settle(&mut self, part: impl Hash, value: f64, min_change: f64) -> f64 {
        self.motion.settle(part, value, min_change)
    }

    /// Returns the progress of an element's entry animation, from 0 to 1. After a jump in time it is 1 at once.
    pub(crate) fn arrival(&mut self, hotspot: impl Hash) -> f64 {
        // The motion ignores small changes.
        self.motion.ease_from(hotspot, "arrival", 0.0, 100.0) / 100.0
    }

    /// Draws the badge of a symptom that has no shape of its own in the picture. `left` is the middle of the badge's
    /// left edge.
    pub(crate) fn symptom_badge(&mut self, mark: Option<SymptomMark>, left: Point) {
        if let Some(mark) = mark {
            let badge = mark.badge();
            self.layer("trouble", badge.shapes(left).to_vec());
            self.hotspot(mark.id(), badge.frame(left), mark.sentence, Click::NOTHING);
        }
    }

    /// Shows a sentence instead of the picture.
    pub(crate) fn nothing_to_show(&mut self, sentence: &str) {
        let centre = Point::new(self.size.0 / 2.0, self.size.1 / 2.0);
        let label = text_at(centre.x, centre.y, self.font, sentence).middle();
        self.layer("nothing", vec![Ink::Soft.text(label.fit(self.size.0 - 8.0))]);
        self.say(sentence);
    }
}
