//! Records in flight, on one canvas above the picture, once a frame.

use crate::browser::{clear, context_of, now_ms, theme_values, wake_frames};
use gloo::utils::window;
use partitura_draw::{Colour, Point};
use partitura_engine::base::KeyId;
use partitura_engine::observe::{Flight, FlightKind};
use partitura_scene::palette::Palette;
use partitura_scene::views::brokers::journey::{Journey, Rates, in_line};
use partitura_scene::views::brokers::layout::Layout;
use std::cell::RefCell;
use std::f64::consts::TAU;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use web_sys::js_sys::Array;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

/// The canvas of a picture, for the frame loop. Clones draw on the same picture.
#[derive(Clone, Default)]
pub struct FlightHandle(Rc<RefCell<FlightCanvas>>);

impl PartialEq for FlightHandle {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl FlightHandle {
    /// Draws one frame at that virtual time. `flow` 0 shows records, 1 shows rates, and values between fade over. Does
    /// nothing while no picture is on the page.
    pub fn draw(&self, flights: &[Flight], now_us: f64, flow: f32) {
        self.with(|canvas| canvas.draw(flights, now_us, f64::from(flow)));
    }

    /// Forgets rates, for a run that restarts or jumps.
    pub fn clear(&self) {
        self.with(|canvas| {
            canvas.rates = Rates::default();
            canvas.last = None;
        });
    }

    pub(super) fn place(&self, canvas: Option<&HtmlCanvasElement>, layout: &Rc<Layout>, palette: &Rc<Palette>) {
        wake_frames();
        self.with(|flights| flights.place(canvas, layout.clone(), palette.clone()));
    }

    pub(super) fn theme_changed(&self) {
        wake_frames();
        self.with(|canvas| {
            let context = canvas.pen.as_ref().map(|pen| pen.context.clone());
            (canvas.pen, canvas.drawn) = (context.map(Pen::new), None);
        });
    }

    pub(super) fn set_still(&self, still: bool) {
        wake_frames();
        self.with(|canvas| (canvas.still, canvas.drawn) = (still, None));
    }

    fn with(&self, change: impl FnOnce(&mut FlightCanvas)) {
        if let Ok(mut canvas) = self.0.try_borrow_mut() {
            change(&mut canvas);
        }
    }
}

#[derive(Default)]
struct FlightCanvas {
    pen: Option<Rc<Pen>>,
    scene: Option<(Rc<Layout>, Rc<Palette>)>,
    dots: Dots,
    rates: Rates,
    /// With `prefers-reduced-motion`: counts instead of moving records.
    still: bool,
    /// Virtual and wall-clock time of the last frame.
    last: Option<(f64, f64)>,
    /// Offset of the moving dashes.
    phase: f64,
    /// When counts were last drawn.
    counted_ms: f64,
    /// The frame on the canvas. An equal one is not drawn again, so that a paused run costs nothing.
    drawn: Option<Frame>,
}

/// What a frame depends on, besides layout, palette and theme.
#[derive(PartialEq)]
struct Frame {
    now_us: f64,
    flow: f64,
    flights: usize,
    pixel_ratio: f64,
}

impl FlightCanvas {
    fn place(&mut self, canvas: Option<&HtmlCanvasElement>, layout: Rc<Layout>, palette: Rc<Palette>) {
        let shown = self.pen.as_ref().and_then(|pen| pen.context.canvas());
        if shown.as_ref() != canvas {
            self.pen = canvas.and_then(context_of).map(Pen::new);
        }
        self.scene = Some((layout, palette));
        self.drawn = None;
    }

    fn draw(&mut self, flights: &[Flight], now_us: f64, flow: f64) {
        let (Some((layout, palette)), Some(pen)) = (self.scene.clone(), self.pen.clone()) else {
            return;
        };
        let zoom = layout.scale * pen.inks.zoom.unwrap_or(1.0);
        let clear = || clear(&pen.context, layout.grid.size, zoom);
        let real_ms = now_ms();
        let moved = self.observe(flights, now_us, real_ms);
        if self.still {
            if real_ms - self.counted_ms >= 250.0 {
                clear();
                self.counted_ms = real_ms;
                pen.flow(&self.rates, &layout, smooth(flow) * 0.5, None);
                pen.counts(&self.rates, &layout);
            }
            return;
        }
        let pixel_ratio = window().device_pixel_ratio();
        let frame = Frame {
            now_us,
            flow,
            flights: flights.len(),
            pixel_ratio,
        };
        if self.drawn.as_ref() == Some(&frame) {
            return;
        }
        clear();
        self.drawn = Some(frame);
        if moved {
            self.phase = (self.phase + 0.045 * (real_ms - self.last.map_or(real_ms, |last| last.1)).min(100.0)) % 24.0;
        }
        self.last = Some((now_us, real_ms));
        let rates = smooth(flow);
        if rates > 0.0 {
            pen.flow(&self.rates, &layout, rates, Some(self.phase));
        }
        if rates < 1.0 {
            self.dots.find(flights, now_us, &layout, &palette);
            self.dots.draw(&pen, &layout, &palette, 1.0 - rates);
        }
    }

    /// Updates the rates while time moves. Returns whether it does.
    fn observe(&mut self, flights: &[Flight], now_us: f64, real_ms: f64) -> bool {
        let Some((last_us, last_ms)) = self.last else {
            self.last = Some((now_us, real_ms));
            return false;
        };
        if now_us < last_us {
            self.rates = Rates::default();
        }
        let moved = (now_us - last_us).abs() > f64::EPSILON;
        if moved {
            self.rates.observe(flights, (real_ms - last_ms) / 1000.0);
        }
        if self.still {
            self.last = Some((now_us, real_ms));
        }
        moved
    }
}

/// 0 … 1 with calm ends.
fn smooth(flow: f64) -> f64 {
    let x = flow.clamp(0.0, 1.0);
    x * x * (3.0 - 2.0 * x)
}

#[derive(Clone, Copy)]
struct Dot {
    at: Point,
    key: KeyId,
}

/// Dots by colour: discs for records from and to clients, rings for copies to followers. Kept from frame to frame.
#[derive(Default)]
struct Dots {
    whole: [Vec<Dot>; Colour::COUNT + 1],
    rings: [Vec<Dot>; Colour::COUNT + 1],
    more: Vec<(Point, u32)>,
}

impl Dots {
    /// Places the records at that time.
    fn find(&mut self, flights: &[Flight], now_us: f64, layout: &Layout, palette: &Palette) {
        let Dots { whole, rings, more } = self;
        whole.iter_mut().chain(rings.iter_mut()).for_each(Vec::clear);
        more.clear();
        let radius = layout.grid.record_radius();
        for flight in flights {
            let duration = flight.arrives_us.saturating_sub(flight.sent_us).max(1) as f64;
            let progress = (now_us - flight.sent_us as f64) / duration;
            if !(0.0..=1.0).contains(&progress) {
                continue;
            }
            let Some(way) = layout.journey(flight.kind, flight.from, flight.to, flight.partition.index) else {
                continue;
            };
            let into = if flight.kind == FlightKind::Replicate {
                &mut *rings
            } else {
                &mut *whole
            };
            let count = flight.subjects.len();
            for (i, along) in in_line(progress, way.length(), 2.0 * radius + 2.0, count) {
                let key = flight.subjects[i];
                let at = way.rounded(along, 1.6 * radius);
                let colour = if layout.grid.parts.close_up {
                    Colour::NONE
                } else {
                    palette.colour(key)
                };
                into[colour.index()].push(Dot { at, key });
                let behind = along - 3.2 * radius;
                if i + 1 == count && flight.records as usize > count && behind > 0.0 {
                    more.push((way.rounded(behind, 1.6 * radius), flight.records - count as u32));
                }
            }
        }
    }

    /// Draws the dots, one path for each colour and kind.
    fn draw(&self, pen: &Pen, layout: &Layout, palette: &Palette, alpha: f64) {
        let (context, inks) = (&pen.context, &pen.inks);
        let radius = layout.grid.record_radius();
        // A close-up has no keys: all its records have one colour.
        let close_up = layout.grid.parts.close_up;
        let colours = || inks.keys.iter().map(|key| if close_up { &inks.produce } else { key });
        let letters = radius >= 6.0 && !close_up;
        context.set_global_alpha(alpha);
        context.set_text_align("center");
        if letters {
            context.set_fill_style_str(&inks.soft);
            context.set_font(&format!("600 {}px {}", inks.small(9.0), inks.mono));
            for (at, count) in &self.more {
                let _ = context.fill_text(&format!("+{count}"), at.x, at.y + 3.2);
            }
        }
        for (dots, colour) in self.whole.iter().zip(colours()).filter(|(dots, _)| !dots.is_empty()) {
            circles(context, dots, radius);
            context.set_fill_style_str(colour);
            context.fill();
        }
        let ring = (radius * 0.27).max(1.0);
        context.set_line_width(ring);
        for (dots, colour) in self.rings.iter().zip(colours()).filter(|(dots, _)| !dots.is_empty()) {
            circles(context, dots, radius - ring / 2.0 - 0.25);
            context.set_fill_style_str(&inks.paper);
            context.fill();
            context.set_stroke_style_str(colour);
            context.stroke();
        }
        if !letters {
            return;
        }
        let size = inks.small(if radius > 7.0 { 9.0 } else { 7.5 });
        context.set_font(&format!("700 {size}px {}", inks.sans));
        for (kind, ink) in [(&self.whole, &inks.on_key), (&self.rings, &inks.ink)] {
            context.set_fill_style_str(ink);
            for dot in kind.iter().flatten() {
                let _ = context.fill_text(palette.label(dot.key), dot.at.x, dot.at.y + size * 0.35);
            }
        }
    }
}

fn circles(context: &CanvasRenderingContext2d, dots: &[Dot], radius: f64) {
    context.begin_path();
    for Dot { at, .. } in dots {
        context.move_to(at.x + radius, at.y);
        let _ = context.arc(at.x, at.y, radius, 0.0, TAU);
    }
}

fn trace(context: &CanvasRenderingContext2d, way: &Journey) {
    context.begin_path();
    let points = way.points();
    for (i, at) in points.iter().enumerate() {
        match points.get(i + 1) {
            _ if i == 0 => context.move_to(at.x, at.y),
            Some(next) => {
                let radius = (at.distance(points[i - 1]) / 2.0)
                    .min(at.distance(*next) / 2.0)
                    .min(8.0);
                let _ = context.arc_to(at.x, at.y, next.x, next.y, radius);
            }
            None => context.line_to(at.x, at.y),
        }
    }
}

/// A lane's count stands on the lane, near its end.
fn lane_label(way: &Journey, kind: FlightKind) -> Point {
    let points = way.points();
    let back = if kind == FlightKind::Consume { 2 } else { 1 };
    let corner = points[points.len().saturating_sub(1 + back)];
    let before = points[points.len().saturating_sub(2 + back)];
    let step = (corner.distance(before) / 2.0).min(14.0);
    Point::new(corner.x - step * (corner.x - before.x).signum(), corner.y)
}

/// What draws on the canvas.
struct Pen {
    context: CanvasRenderingContext2d,
    inks: Inks,
    /// Line patterns: moving dashes, and a solid line.
    dashes: JsValue,
    solid: JsValue,
}

impl Pen {
    fn new(context: CanvasRenderingContext2d) -> Rc<Self> {
        let pattern = |line: f64, gap: f64| Array::of2(&line.into(), &gap.into()).into();
        Rc::new(Self {
            context,
            inks: Inks::from_theme(),
            dashes: pattern(9.0, 15.0),
            solid: Array::new().into(),
        })
    }

    /// The busiest lane is the widest. Dashes move by `phase`; without a phase, nothing moves.
    fn flow(&self, rates: &Rates, layout: &Layout, alpha: f64, phase: Option<f64>) {
        let (context, inks) = (&self.context, &self.inks);
        let most = rates.most_per_s().max(1.0);
        let widest = (layout.grid.record_radius() * 0.75).max(1.6);
        context.set_line_join("round");
        context.set_line_cap("butt");
        for lane in rates.lanes() {
            let Some(way) = layout.journey(lane.kind, lane.from, lane.to, lane.partition) else {
                continue;
            };
            let strength = (lane.per_s / most).sqrt();
            // A lane whose traffic has stopped fades away.
            let alpha = alpha * (strength * 5.0 - 0.25).clamp(0.0, 1.0);
            context.set_stroke_style_str(inks.of(lane.kind));
            trace(context, &way);
            context.set_line_width(1.0 + (widest - 1.0) * strength);
            context.set_global_alpha(alpha * (0.16 + 0.26 * strength));
            context.stroke();
            if let Some(phase) = phase {
                let _ = context.set_line_dash(&self.dashes);
                context.set_line_dash_offset(-phase);
                context.set_line_width((0.8 + (widest - 1.0) * 0.6 * strength).max(1.0));
                context.set_global_alpha(alpha * (0.3 + 0.65 * strength));
                context.stroke();
                let _ = context.set_line_dash(&self.solid);
            }
        }
        context.set_global_alpha(1.0);
    }

    /// `12` on each lane with records in flight, beneath the arrow's head.
    fn counts(&self, rates: &Rates, layout: &Layout) {
        let (context, inks) = (&self.context, &self.inks);
        context.set_text_align("center");
        context.set_font(&format!("600 10px {}", inks.mono));
        for lane in rates.lanes().iter().filter(|lane| lane.in_flight > 0) {
            let Some(way) = layout.journey(lane.kind, lane.from, lane.to, lane.partition) else {
                continue;
            };
            let at = lane_label(&way, lane.kind);
            let text = lane.in_flight.to_string();
            let width = 8.0 + 6.2 * text.len() as f64;
            context.set_fill_style_str(inks.of(lane.kind));
            context.fill_rect(at.x - width / 2.0, at.y - 6.5, width, 13.0);
            context.set_fill_style_str(&inks.paper);
            let _ = context.fill_text(&text, at.x, at.y + 3.5);
        }
    }
}

/// Colours and fonts from `theme.css`.
struct Inks {
    /// By the index of the key's colour; the neutral one is last.
    keys: [String; Colour::COUNT + 1],
    on_key: String,
    ink: String,
    soft: String,
    paper: String,
    /// Records from producers.
    produce: String,
    /// Records to consumers.
    consume: String,
    sans: String,
    mono: String,
    /// How much a slide is enlarged; `None` on the usual page.
    zoom: Option<f64>,
}

impl Inks {
    fn from_theme() -> Self {
        let read = theme_values();
        Self {
            keys: Colour::all().map(|colour| read(colour.token(), "#999")),
            on_key: read("--on-key", "#000"),
            ink: read("--ink", "#777"),
            soft: read("--soft", "#777"),
            paper: read("--paper", "#fff"),
            produce: read("--focus", "#777"),
            consume: read("--ok", "#777"),
            sans: read("--sans", "sans-serif"),
            mono: read("--mono", "monospace"),
            zoom: Some(web_sys::js_sys::parse_float(&read("--zoom", ""))).filter(|zoom| *zoom > 0.0),
        }
    }

    /// The size of small type. A slide has none below 10.
    fn small(&self, size: f64) -> f64 {
        self.zoom.map_or(size, |_| 10.0)
    }

    fn of(&self, kind: FlightKind) -> &str {
        match kind {
            FlightKind::Produce => &self.produce,
            FlightKind::Replicate => &self.soft,
            FlightKind::Consume => &self.consume,
        }
    }
}
