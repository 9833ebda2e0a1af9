//! Paints the frames of a picture on a canvas.

use crate::browser::{clear, context_of, theme_values};
use gloo::utils::{document_element, window};
use partitura_draw::{Align, FrameShape, Ink, Label, Outline, Paint, Rect, Segment, Shape};
use partitura_engine::base::ShortMap;
use std::f64::consts::TAU;
use wasm_bindgen::JsValue;
use web_sys::js_sys::{Array, Reflect, parse_float};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};

/// What a pen depends on, beside its canvas.
#[derive(PartialEq)]
struct Surroundings {
    size: (f64, f64),
    pixel_ratio: f64,
    /// The attributes of the root element that hold the theme and the zoom of a slide.
    attributes: [Option<String>; 2],
}

impl Surroundings {
    fn now(size: (f64, f64)) -> Self {
        Self {
            size,
            pixel_ratio: window().device_pixel_ratio(),
            attributes: ["data-theme", "style"].map(|name| document_element().get_attribute(name)),
        }
    }
}

/// A colour: an ink, mixed with this many percent of another.
type Mix = (Ink, Option<(Ink, u8)>);

/// What the canvas is set to. Each call that changes it is slow, so none is repeated.
#[derive(Default, Clone)]
struct Settings {
    fill: Option<Mix>,
    stroke: Option<Mix>,
    alpha: Option<f64>,
    line_width: Option<f64>,
    is_dashed: Option<bool>,
    is_flat: Option<bool>,
    /// The font size in quarters of a pixel, and whether it is bold, and monospace.
    font: Option<(u32, bool, bool)>,
    align: Option<Align>,
}

/// Stores `value`, and returns whether it is new.
fn changes<T: PartialEq + Copy>(setting: &mut Option<T>, value: T) -> bool {
    setting.replace(value) != Some(value)
}

/// Paints on one canvas, in the colours of one theme.
pub(super) struct CanvasPen {
    context: CanvasRenderingContext2d,
    surroundings: Surroundings,
    /// The theme's colours. Each is read from the styles on first use.
    colours: ShortMap<Ink, String>,
    /// The font families: the usual one, and the monospace one.
    families: [String; 2],
    settings: Settings,
}

impl CanvasPen {
    /// Gives `canvas` the size, in CSS pixels, and returns a pen for it.
    pub(super) fn new(canvas: &HtmlCanvasElement, size: (f64, f64)) -> Option<Self> {
        let read = theme_values();
        let context = context_of(canvas)?;
        let zoom = Some(parse_float(&read("--zoom", "1"))).filter(|zoom| *zoom > 0.0);
        clear(&context, size, zoom.unwrap_or(1.0));
        context.set_line_join("round");
        // Hinting would round each letter to whole pixels, and the layout has the font's own widths.
        let _ = Reflect::set(&context, &"textRendering".into(), &"geometricPrecision".into());
        Some(Self {
            context,
            surroundings: Surroundings::now(size),
            colours: ShortMap::new(),
            families: [read("--sans", "sans-serif"), read("--mono", "monospace")],
            settings: Settings::default(),
        })
    }

    /// Whether the pen was made for another canvas, size or theme.
    pub(super) fn is_stale(&self, canvas: &HtmlCanvasElement, size: (f64, f64)) -> bool {
        self.context.canvas().as_ref() != Some(canvas) || self.surroundings != Surroundings::now(size)
    }

    /// Replaces what the canvas shows with `frame`.
    pub(super) fn paint(&mut self, frame: &[&FrameShape]) {
        let (width, height) = self.surroundings.size;
        self.context.clear_rect(0.0, 0.0, width + 1.0, height + 1.0);
        // Consecutive shapes with the same clip rectangle are painted together, so that it is set only once.
        for shapes in frame.chunk_by(|a, b| a.clip == b.clip) {
            let Some(clip) = shapes[0].clip else {
                let left = 0.0;
                shapes.iter().for_each(|shape| self.shape(shape, left));
                continue;
            };
            // `restore` resets the canvas's settings, so their cache is reset with them.
            let outside = self.settings.clone();
            self.context.save();
            self.context.begin_path();
            // The clip is rounded to whole pixels. An edge between two pixels would need a mask, which is slow.
            let (left, right) = (clip.x.round(), clip.right().round());
            self.context.rect(left, clip.y.floor(), right - left, clip.h.ceil());
            self.context.clip();
            shapes
                .iter()
                .filter(|FrameShape { shape, .. }| !is_left_of(shape, left))
                .for_each(|shape| self.shape(shape, left));
            self.context.restore();
            self.settings = outside;
        }
    }

    /// Paints a shape. `left` is the left edge of the visible area, so what ends before it may be skipped.
    fn shape(&mut self, frame_shape: &FrameShape, left: f64) {
        // `inks()` lists the fill colour, then the stroke colour. While a shape changes colour, its own ink is mixed
        // with a percentage of the other one.
        let [fill, stroke] = [0, 1].map(|index| {
            let own = frame_shape.shape.inks()[index]?;
            let other = frame_shape
                .other_inks
                .as_ref()
                .and_then(|(shape, share)| Some((shape.inks()[index]?, (100.0 * share) as u8)));
            Some((own, other.filter(|(ink, _)| *ink != own)))
        });
        // `changes` caches what the canvas is set to, so that a style is set only if it differs.
        if let Some(mix) = fill
            && changes(&mut self.settings.fill, mix)
        {
            let colour = self.colour(mix);
            self.context.set_fill_style_str(&colour);
        }
        if let Some(mix) = stroke
            && changes(&mut self.settings.stroke, mix)
        {
            let colour = self.colour(mix);
            self.context.set_stroke_style_str(&colour);
        }
        match &*frame_shape.shape {
            Shape::Painted(outline, paint) => {
                self.set_alpha(frame_shape.opacity * paint.opacity);
                self.fill_and_stroke(outline, paint, left);
            }
            Shape::Text(label) => {
                self.set_alpha(frame_shape.opacity * frame_shape.clip.map_or(1.0, |clip| label.opacity_beside(clip.x)));
                self.write(label);
            }
            Shape::Group(_) => {}
        }
    }

    fn colour(&mut self, (ink, other): Mix) -> String {
        let mut of = |ink: Ink| {
            self.colours
                .or_insert_with(ink, || theme_values()(ink.token(), "#999"))
                .clone()
        };
        match other {
            Some((other, percent)) => format!("color-mix(in srgb, {}, {} {percent}%)", of(ink), of(other)),
            None => of(ink),
        }
    }

    fn set_alpha(&mut self, alpha: f64) {
        if changes(&mut self.settings.alpha, alpha) {
            self.context.set_global_alpha(alpha.clamp(0.0, 1.0));
        }
    }

    /// Paints a text. Sets the canvas's font and alignment only if they differ from those of the previous text.
    fn write(&mut self, label: &Label) {
        // The font size is rounded to quarter pixels, so that nearly equal sizes do not set the font again.
        let quarters = (4.0 * label.size).round() as u32;
        if changes(&mut self.settings.font, (quarters, label.strong, label.mono)) {
            let weight = label.weight().number();
            let (whole, hundredths) = (quarters / 4, quarters % 4 * 25);
            let [sans, mono] = &self.families;
            let family = if label.mono { mono } else { sans };
            self.context
                .set_font(&format!("{weight} {whole}.{hundredths}px {family}"));
        }
        if changes(&mut self.settings.align, label.align) {
            self.context.set_text_align(match label.align {
                Align::Start => "start",
                Align::Middle => "center",
                Align::End => "end",
            });
        }
        let _ = self.context.fill_text(&label.text, label.at.x, label.at.y);
    }

    /// Fills and strokes an outline, in the colours that are already set. `left` is the left edge of the visible area,
    /// so rectangles that end before it may be skipped.
    fn fill_and_stroke(&mut self, outline: &Outline, paint: &Paint, left: f64) {
        let context = &self.context;
        // Filling square-cornered rectangles one by one is much faster than filling one path with all of them.
        if let (Outline::Path(path), None) = (outline, paint.stroke)
            && path
                .segments()
                .iter()
                .all(|segment| matches!(segment, Segment::Box(_, 0.0)))
        {
            for segment in path.segments() {
                if let Segment::Box(rect, _) = segment
                    && rect.right() > left
                {
                    context.fill_rect(rect.x, rect.y, rect.w, rect.h);
                }
            }
            return;
        }

        context.begin_path();
        match outline {
            Outline::Rect(rect, corner) => self.trace(&Segment::Box(*rect, *corner)),
            Outline::Circle(centre, radius) => _ = context.arc(centre.x, centre.y, *radius, 0.0, TAU),
            Outline::Path(path) => path.segments().iter().for_each(|segment| self.trace(segment)),
        }
        if paint.fill.is_some() {
            context.fill();
        }

        let Some((_, width)) = paint.stroke.filter(|(_, width)| *width > 0.0) else {
            return;
        };
        if changes(&mut self.settings.line_width, width) {
            context.set_line_width(width);
        }
        if changes(&mut self.settings.is_flat, paint.is_flat) {
            context.set_line_cap(if paint.is_flat { "butt" } else { "round" });
        }
        if changes(&mut self.settings.is_dashed, paint.is_dashed) {
            let dashes = if paint.is_dashed {
                Paint::DASHES.into_iter().map(JsValue::from_f64).collect()
            } else {
                Array::new()
            };
            let _ = context.set_line_dash(&dashes);
        }
        context.stroke();
    }

    /// Adds `segment` to the canvas's path.
    fn trace(&self, segment: &Segment) {
        let context = &self.context;
        match *segment {
            Segment::Move(to) => context.move_to(to.x, to.y),
            Segment::Line(to) => context.line_to(to.x, to.y),
            Segment::Quadratic([control, to]) => context.quadratic_curve_to(control.x, control.y, to.x, to.y),
            Segment::Cubic([first, second, to]) => {
                context.bezier_curve_to(first.x, first.y, second.x, second.y, to.x, to.y);
            }
            Segment::Arc(arc) => {
                let (centre, end) = (arc.centre, arc.start + arc.sweep);
                let _ = context.ellipse_with_anticlockwise(
                    centre.x,
                    centre.y,
                    arc.radius_x,
                    arc.radius_y,
                    0.0, // The rotation of the ellipse.
                    arc.start,
                    end,
                    arc.sweep < 0.0,
                );
            }
            Segment::Box(Rect { x, y, w, h }, corner) if corner > 0.0 => {
                _ = context.round_rect_with_f64(x, y, w, h, corner);
            }
            Segment::Box(Rect { x, y, w, h }, _) => context.rect(x, y, w, h),
            Segment::Close => context.close_path(),
        }
    }
}

/// Whether a cell or its text has scrolled out of its strip, whose visible part begins at `left`.
fn is_left_of(shape: &Shape, left: f64) -> bool {
    match shape {
        Shape::Painted(Outline::Rect(rect, _), _) => rect.right() < left - 2.0,
        Shape::Text(label) => label.opacity_beside(left) == 0.0,
        _ => false,
    }
}
