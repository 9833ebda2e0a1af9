//! The builder of a drawing: its inputs, and the methods with which a view adds to it.

use super::captions::Caption;
use super::edge::Dot;
use super::{Drawing, DrawingRequest, ViewState};
use crate::drawing::{Click, Hotspot, StoredRecord};
use crate::palette::tile_id;
use crate::shown::ShownRun;
use crate::style::Style;
use crate::symptom_marks::SymptomMark;
use crate::target::Target;
use partitura_design_board::PartId;
use partitura_draw::symbols::Badge;
use partitura_draw::{Ink, Label, Layer, Point, Rect, Shape, Squares, Tile, Tween, text_at};
use partitura_engine::base::{KeyId, Micros};
use partitura_engine::sim::Focus;
use partitura_run::derived::projections::traffic::RecordId;
use partitura_run::{RecordName, Run};
use std::hash::Hash;
use std::mem::take;

/// The number of keys, the most frequent first, whose names decide how wide a cell must be.
const FREQUENT_KEYS: usize = 8;

/// The builder of a drawing. All coordinates are in CSS pixels.
pub(crate) struct Sheet<'r> {
    pub(crate) request: DrawingRequest<'r>,
    pub(crate) style: Style<'r>,
    pub(crate) run: &'r Run,
    /// The topic and the group that are shown.
    pub(crate) focus: Focus<'r>,
    pub(crate) shown: &'r ShownRun,
    pub(crate) now: Micros,
    /// The playback speed, as virtual time per unit of wall-clock time.
    pub(crate) speed: f64,
    /// The space available for the picture, in CSS pixels.
    pub(crate) size: (f64, f64),
    /// The font size of details. Names are a little larger.
    pub(crate) font: f64,
    /// The smallest font size on a tile or a badge.
    pub(crate) min_font: f64,
    /// Whether the records are few enough for each to travel as a tile. Otherwise a sample is shown as dots.
    pub(crate) follows_each_record: bool,
    /// The longest name among the frequent keys.
    pub(super) longest_key: &'r str,
    /// Whether the picture lists the names of the keys, so that an initial on a tile can be looked up.
    pub(crate) lists_keys: bool,
    /// The approximate maximum number of dots in the picture. Each dot is redrawn in every frame.
    pub(crate) max_dots: f64,
    /// The speed of a dot, in pixels per second of wall-clock time.
    pub(crate) dot_speed: f64,
    /// The squares that travel in place of dots, if any.
    pub(crate) squares: Option<Squares>,
    /// The records that are highlighted or followed, each with its label if that is currently shown.
    pub(crate) named: Vec<(RecordId, Option<String>)>,
    /// The highlighted keys. If there are none, no key is dimmed.
    pub(crate) highlighted_keys: Vec<KeyId>,
    /// The shapes behind all layers (`back`) and in front of them (`front`), for a picture that changes as a whole.
    pub(crate) back: Vec<Shape>,
    pub(crate) front: Vec<Shape>,
    /// Areas without text that the labels of a lesson step must not cover.
    pub(super) kept_clear: Vec<Rect>,
    /// The step's labels for elements that are out of sight, each with the position where its element left the picture.
    pub(crate) notes: Vec<(Rect, String)>,
    /// The targets whose shapes carry the step's label themselves, by their names.
    pub(super) unmarked: Vec<String>,
    pub(super) captions: Vec<Caption>,
    /// The cells of strips that have the name of a key on them, which a label should not cover.
    pub(super) named_cells: Vec<Rect>,
    /// The records in the cells of strips.
    pub(crate) stored_records: Vec<(StoredRecord, Rect)>,
    pub(crate) drawing: Drawing,
    pub(super) dots: Vec<Dot>,
    /// The tiles of the records that are on an edge, and are not followed.
    pub(super) passing: Vec<Shape>,
    pub(crate) state: &'r mut ViewState,
}

impl<'r> Sheet<'r> {
    /// Begins an empty drawing, and works out which records have names and which keys are highlighted.
    pub(crate) fn new(request: DrawingRequest<'r>, state: &'r mut ViewState) -> Self {
        let DrawingRequest {
            run,
            style,
            shown,
            size,
            ..
        } = request;
        let speed = style.speed;
        let dictionary = run.focus().world().dictionary();

        let id_of_name = |name: &RecordName| Some((dictionary.find_key(&name.subject)?, name.sequence));
        // The named records are those that the step points at, the one that the user has selected, and those that are
        // followed. The selection is left out while it could give away an answer.
        let selected = if style.hides_results {
            None
        } else {
            request.choices.record.as_ref()
        };
        let selected = selected.map(|name| (name, Some(name.label())));
        let pointed = shown.pointed.records.iter().map(|(name, label)| (name, label.clone()));
        let mut named: Vec<(RecordId, Option<String>)> = Vec::new();
        for (id, label) in pointed
            .chain(selected)
            .filter_map(|(name, label)| Some((id_of_name(name)?, label)))
        {
            // A record can be named several times, and keeps its first label.
            match named.iter_mut().find(|(other, _)| *other == id) {
                Some((_, known)) => *known = known.take().or(label),
                None => named.push((id, label)),
            }
        }
        let followed = run
            .projections()
            .system
            .trails
            .followed()
            .filter(|id| named.iter().all(|(other, _)| other != id));
        named.extend(followed.map(|(key, sequence)| {
            let subject = shown.palette.text(key).to_owned();
            ((key, sequence), Some(RecordName { subject, sequence }.label()))
        }));

        // The highlighted keys are those that the step points at, and those of the named records.
        let step_keys = style
            .highlights
            .iter()
            .filter_map(|pointer| dictionary.find_key(pointer.target.key()?));
        // The widest name among the frequent keys decides whether tiles show names or initials.
        let frequent = run.focus().known_keys().iter().take(FREQUENT_KEYS);
        let frequent = frequent.map(|key| shown.palette.text(*key));
        let mut sheet = Self {
            request,
            style,
            run,
            focus: run.focus(),
            shown,
            now: run.now(),
            speed,
            size,
            // The font grows with the picture, which is about 62 ems wide or 32 ems high.
            font: (size.0 / 62.0).min(size.1 / 32.0).clamp(11.0, 15.0),
            min_font: Tile::MIN_FONT,
            follows_each_record: false,
            longest_key: frequent
                // Only the order matters. A large font keeps the widths apart as integers.
                .max_by_key(|name| Tile::width_for(name, 100.0) as u32)
                .unwrap_or_default(),
            lists_keys: false,
            max_dots: 96.0,
            dot_speed: 110.0,
            squares: None,
            notes: Vec::new(),
            back: Vec::new(),
            front: Vec::new(),
            highlighted_keys: step_keys
                .chain(named.iter().map(|((subject, _), _)| *subject))
                .collect(),
            named,
            kept_clear: Vec::new(),
            unmarked: Vec::new(),
            captions: Vec::new(),
            named_cells: Vec::new(),
            stored_records: Vec::new(),
            drawing: Drawing {
                size,
                ..Drawing::default()
            },
            dots: Vec::new(),
            passing: Vec::new(),
            state,
        };
        if style.has_large_text {
            sheet.use_large_text();
        }
        sheet
    }

    /// Adds the layers that depend on the whole picture, and returns the drawing.
    pub(crate) fn finish(mut self) -> Drawing {
        let back = take(&mut self.back);
        let front = take(&mut self.front);
        self.layer("back", back);
        // A layer is added in front, and this one belongs behind all others.
        self.drawing.layers.rotate_right(1);
        self.layer("front", front);
        self.draw_dots();
        self.keep_last_callouts();
        self.draw_marks();
        self.state.end();
        self.drawing
    }

    /// Gives all text one size, which can be read on a phone and on a projector. Each picture of a lesson has it.
    pub(crate) fn use_large_text(&mut self) {
        const WIDTH_FOR_LARGER_TEXT: f64 = 760.0;
        self.font = if self.size.0 < WIDTH_FOR_LARGER_TEXT {
            13.0
        } else {
            15.0
        };
        self.min_font = self.font;
    }

    /// Sets up a view whose subject is the logs: its text is large, and each record travels if the eye can follow it.
    pub(crate) fn emphasise_logs(&mut self) {
        self.use_large_text();
        // The configured rate is steady, unlike the measured one. It is too low only if other parts of the run write to
        // the topic, or if it has just fallen. A few records in a row raise the measured one, so only half of it counts.
        let measured: u32 = self
            .shown
            .view
            .partitions
            .iter()
            .map(|partition| partition.sent_per_s)
            .sum();
        let rate = self.focus.rate().max(self.run.coming_rate());
        self.follows_each_record = !self.is_too_fast(rate.max(measured / 2));
    }

    /// The font size of a detail. It is below the usual one, unless that is the smallest.
    pub(crate) fn small_font(&self) -> f64 {
        (self.font - 1.0).max(self.min_font)
    }

    /// Creates a label in the picture's font size, whose lowercase letters are vertically centred on `y`.
    pub(crate) fn text(&self, x: f64, y: f64, ink: Ink, text: impl Into<String>) -> Label {
        text_at(x, y, self.font, text).ink(ink)
    }

    /// The font size of a badge.
    pub(crate) fn badge_font(&self) -> f64 {
        self.min_font.max(Badge::FONT)
    }

    /// Creates a badge that is not filled.
    pub(crate) fn badge(&self, text: impl Into<String>, ink: Ink) -> Badge {
        Badge::new(text, ink).sized(self.badge_font())
    }

    /// Returns the time since `at_us`, in milliseconds on the screen at the present speed.
    pub(crate) fn age_ms(&self, at_us: Micros) -> f64 {
        self.now.saturating_sub(at_us) as f64 / self.speed / 1_000.0
    }

    /// Returns the virtual time that passes in `ms` milliseconds on the screen at the present speed.
    pub(crate) fn virtual_us(&self, ms: f64) -> Micros {
        (1e3 * ms * self.speed) as Micros
    }

    /// Returns the progress, from 0 to 1, of a record that sets off at `start_us` and travels for `duration_us`.
    pub(crate) fn tween(&self, start_us: Micros, duration_us: Micros) -> f64 {
        Tween { start_us, duration_us }.progress(self.now)
    }

    /// Returns how far a slow change of `part` has come, from 0 to 1. It begins when the time `changed_us` of its last
    /// event changes, and takes `ms` on the screen.
    pub(crate) fn progress(&mut self, part: impl Hash, changed_us: Micros, ms: f64) -> f64 {
        let share = self.state.ms_since_change(part, changed_us as f64) / ms;
        if self.style.is_at_rest { 1.0 } else { share.min(1.0) }
    }

    /// Whether the record is highlighted or followed.
    pub(crate) fn is_named(&self, record: RecordId) -> bool {
        self.named.iter().any(|(id, _)| *id == record)
    }

    /// Whether the picture is as narrow as a phone's screen.
    pub(crate) fn is_narrow(&self) -> bool {
        self.size.0 < 620.0
    }

    /// Makes the picture at least `height` pixels high. The page scrolls if the viewport is lower.
    pub(crate) fn grow_to(&mut self, height: f64) {
        self.drawing.size.1 = self.drawing.size.1.max(height.ceil());
    }

    /// Whether `per_s` records per second of virtual time are too many to follow by eye at the current playback speed.
    pub(crate) fn is_too_fast(&self, per_s: u32) -> bool {
        const MAX_PER_SCREEN_SECOND: f64 = 4.0;
        f64::from(per_s) * self.speed > MAX_PER_SCREEN_SECOND
    }

    /// Makes the drawing at least this wide.
    pub(crate) fn widen_to(&mut self, width: f64) {
        self.drawing.size.0 = self.drawing.size.0.max(width.ceil());
    }

    /// Whether `subject` is dimmed because other keys are highlighted.
    pub(crate) fn is_dimmed(&self, subject: KeyId) -> bool {
        !self.highlighted_keys.is_empty() && !self.highlighted_keys.contains(&subject)
    }

    /// Adds a layer in front of all earlier ones. `id` must be unique, and the same in each drawing, so that the layer's
    /// shapes move from one drawing to the next.
    pub(crate) fn layer(&mut self, id: impl Into<String>, shapes: Vec<Shape>) {
        self.drawing.layers.push(Layer { id: id.into(), shapes });
    }

    /// Leaves out the ring and the label that a lesson step has for `target`, because its shape shows that label.
    pub(crate) fn needs_no_mark(&mut self, target: Target) {
        self.unmarked.extend(target.mark_name(&self.shown.palette));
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
        let mut tile = Tile::new(tile_id(record, instance), self.shown.palette.record_mark(record), rect);
        tile.min_font = self.min_font;
        match self.named.iter().find(|(id, _)| *id == record) {
            Some((_, label)) => tile.named(label.clone().unwrap_or_default()),
            None => tile.quiet_if(self.is_dimmed(record.0)),
        }
    }

    /// Adds a tile that travels along its route. Tiles without one are cheaper in a layer (`draw_tiles`), but have no name
    /// there.
    pub(crate) fn record(&mut self, tile: Tile) {
        self.drawing.tiles.push(tile);
    }

    /// Applies hysteresis to a measured value: returns the previous value, unless the new one differs by more than 7 %
    /// and by more than `min_change`.
    pub(crate) fn settle(&mut self, part: impl Hash, value: f64, min_change: f64) -> f64 {
        self.state.settle(part, value, min_change)
    }

    /// Returns a recent `value` of a measured average, so that its text does not flicker between two numbers. The end of a
    /// clip has the exact one.
    pub(crate) fn steady(&mut self, part: impl Hash, value: f64) -> f64 {
        let sample = self.state.sample(part, value);
        if self.style.is_at_rest { value } else { sample }
    }

    /// Draws the badge of a symptom that has no shape of its own in the picture. `left` is the middle of the badge's
    /// left edge.
    pub(crate) fn symptom_badge(&mut self, mark: Option<SymptomMark>, left: Point) {
        if let Some(mark) = mark {
            let badge = mark.badge_within(f64::INFINITY, self.min_font);
            let left = Point::new(left.x, left.y.max(badge.frame(left).h / 2.0));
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
