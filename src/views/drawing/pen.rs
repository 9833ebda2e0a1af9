//! Draws the shapes of a scene on a canvas.

use crate::browser::{clear, context_of, theme_values};
use partitura_draw::{Align, Dot, Ink, Outline, Paint, Shape};
use partitura_engine::base::ShortMap;
use std::f64::consts::TAU;
use tiny_sort::stable::sort_by_key;
use wasm_bindgen::JsValue;
use web_sys::js_sys::{Array, parse_float};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, Path2d};

/// The size of the canvas's font. Each text is scaled from it, because setting a font is slow, and tiles have many
/// sizes.
const FONT_PX: f64 = 12.0;

/// Draws shapes on a canvas, in the colours of one theme.
pub(super) struct CanvasPen {
    context: CanvasRenderingContext2d,
    /// A cache of the theme's colours. Each is read from the styles on first use.
    colours: ShortMap<Ink, String>,
    family: String,
    /// The current text style of the canvas: whether it is bold, and its alignment.
    style: (Option<bool>, Option<Align>),
    /// How much a slide enlarges the picture.
    zoom: f64,
}

impl CanvasPen {
    pub(super) fn new(canvas: &HtmlCanvasElement) -> Option<Self> {
        let read = theme_values();
        Some(Self {
            context: context_of(canvas)?,
            colours: ShortMap::new(),
            family: read("--sans", "sans-serif"),
            style: (None, None),
            zoom: Some(parse_float(&read("--zoom", "1")))
                .filter(|zoom| *zoom > 0.0)
                .unwrap_or(1.0),
        })
    }

    pub(super) fn clear(&self, (width, height): (f64, f64)) {
        self.context.clear_rect(0.0, 0.0, width, height);
    }

    /// Resizes the canvas to `size`, and clears it.
    pub(super) fn fit(&mut self, size: (f64, f64)) {
        // Resizing a canvas resets its font.
        if clear(&self.context, size, self.zoom) {
            self.style = (None, None);
        }
    }

    fn use_ink(&mut self, ink: Ink, set: fn(&CanvasRenderingContext2d, &str)) {
        let colour = self.colours.or_insert_with(ink, || theme_values()(ink.token(), "#999"));
        set(&self.context, colour);
    }

    /// Draws the dots, with one path for all dots of the same colour.
    pub(super) fn dots(&mut self, dots: &mut [Dot]) {
        sort_by_key(dots, |dot| (!dot.is_quiet, dot.ink));
        for alike in dots.chunk_by(|a, b| (a.is_quiet, a.ink) == (b.is_quiet, b.ink)) {
            let (paint, radius) = alike[0].look();
            self.use_ink(alike[0].ink, CanvasRenderingContext2d::set_fill_style_str);
            self.context.set_global_alpha(paint.opacity);
            self.context.begin_path();
            for Dot { centre, .. } in alike {
                self.context.move_to(centre.x + radius, centre.y);
                let _ = self.context.arc(centre.x, centre.y, radius, 0.0, TAU);
            }
            self.context.fill();
        }
    }

    pub(super) fn shape(&mut self, shape: &Shape) {
        match shape {
            Shape::Painted(outline, paint) => self.fill_and_stroke(outline, paint),
            Shape::Text(label) => {
                self.begin_text(label.ink, label.strong, label.align);
                self.write(&label.text, (label.at.x, label.at.y), label.size);
            }
            Shape::Letters { letters, y, size, ink } => {
                self.begin_text(*ink, true, Align::Middle);
                for (letter, x) in letters {
                    self.write(letter.encode_utf8(&mut [0; 4]), (*x, *y), *size);
                }
            }
        }
    }

    fn begin_text(&mut self, ink: Ink, is_strong: bool, align: Align) {
        self.use_ink(ink, CanvasRenderingContext2d::set_fill_style_str);
        self.context.set_global_alpha(1.0);
        if self.style.0.replace(is_strong) != Some(is_strong) {
            let weight = if is_strong { 600 } else { 400 };
            self.context.set_font(&format!("{weight} {FONT_PX}px {}", self.family));
        }
        if self.style.1.replace(align) != Some(align) {
            self.context.set_text_align(match align {
                Align::Start => "start",
                Align::Middle => "center",
                Align::End => "end",
            });
        }
    }

    fn write(&self, text: &str, (x, y): (f64, f64), size: f64) {
        let scale = size / FONT_PX;
        self.context.save();
        let _ = self.context.transform(scale, 0.0, 0.0, scale, x, y);
        let _ = self.context.fill_text(text, 0.0, 0.0);
        self.context.restore();
    }

    fn fill_and_stroke(&mut self, outline: &Outline, paint: &Paint) {
        let path = self.trace(outline);
        self.context.set_global_alpha(paint.opacity);
        if let Some(ink) = paint.fill {
            self.use_ink(ink, CanvasRenderingContext2d::set_fill_style_str);
            match &path {
                Some(path) => self.context.fill_with_path_2d(path),
                None => self.context.fill(),
            }
        }
        if let Some((ink, width)) = paint.stroke {
            self.use_ink(ink, CanvasRenderingContext2d::set_stroke_style_str);
            let dashes = Paint::DASHES
                .into_iter()
                .filter(|_| paint.is_dashed)
                .map(JsValue::from_f64);
            let _ = self.context.set_line_dash(&dashes.collect::<Array>());
            self.context.set_line_width(width);
            self.context.set_line_cap("round");
            match &path {
                Some(path) => self.context.stroke_with_path(path),
                None => self.context.stroke(),
            }
        }
    }

    /// Sets `outline` as the current path of the canvas. An outline in SVG syntax needs a slower `Path2d`, which is
    /// returned instead.
    fn trace(&self, outline: &Outline) -> Option<Path2d> {
        self.context.begin_path();
        let _ = match outline {
            Outline::Rect(rect, corner) => self
                .context
                .round_rect_with_f64(rect.x, rect.y, rect.w, rect.h, *corner),
            Outline::Circle(centre, radius) => self.context.arc(centre.x, centre.y, *radius, 0.0, TAU),
            Outline::Path(d) => return Path2d::new_with_path_string(&d.to_svg()).ok(),
        };
        None
    }
}
