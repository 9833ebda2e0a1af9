//! The shapes of a scene on a canvas.

use crate::browser::{clear, context_of, theme_values};
use partitura_scene::brokers::label::Align;
use partitura_scene::flow::{Dot, Ink, Outline, Paint, Shape};
use std::collections::BTreeMap;
use std::f64::consts::TAU;
use wasm_bindgen::JsValue;
use web_sys::js_sys::{Array, parse_float};
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement, Path2d};

/// Draws with the colours of one theme.
pub(super) struct Pen {
    context: CanvasRenderingContext2d,
    /// Each is read from the styles when it is first used.
    colours: BTreeMap<Ink, String>,
    family: String,
    /// The font that the canvas has: its size, and whether it is strong. Setting a font is slow.
    font: Option<(f64, bool)>,
    /// How much a slide enlarges the picture.
    zoom: f64,
}

impl Pen {
    pub(super) fn new(canvas: &HtmlCanvasElement) -> Option<Self> {
        let read = theme_values();
        Some(Self {
            context: context_of(canvas)?,
            colours: BTreeMap::new(),
            family: read("--sans", "sans-serif"),
            font: None,
            zoom: Some(parse_float(&read("--zoom", "1")))
                .filter(|zoom| *zoom > 0.0)
                .unwrap_or(1.0),
        })
    }

    pub(super) fn clear(&mut self, size: (f64, f64)) {
        // A canvas with a new size has forgotten its font.
        if clear(&self.context, size, self.zoom) {
            self.font = None;
        }
    }

    fn use_ink(&mut self, ink: Ink, set: fn(&CanvasRenderingContext2d, &str)) {
        let colour = self
            .colours
            .entry(ink)
            .or_insert_with(|| theme_values()(ink.token(), "#999"));
        set(&self.context, colour);
    }

    /// All dots of one colour are one path.
    pub(super) fn dots(&mut self, dots: &mut [Dot]) {
        dots.sort_unstable_by_key(|dot| (!dot.is_quiet, dot.ink));
        for alike in dots.chunk_by(|a, b| (a.is_quiet, a.ink) == (b.is_quiet, b.ink)) {
            let (opacity, radius) = if alike[0].is_quiet { (0.85, 2.8) } else { (1.0, 3.4) };
            self.use_ink(alike[0].ink, CanvasRenderingContext2d::set_fill_style_str);
            self.context.set_global_alpha(opacity);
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
            Shape::Figure(outline, paint) => self.figure(outline, paint),
            Shape::Text(label, ink) => {
                self.begin_text(*ink, label.size, label.strong, label.align);
                let _ = self.context.fill_text(&label.text, label.at.x, label.at.y);
            }
            Shape::Letters { letters, y, size } => {
                self.begin_text(Ink::OnKey, *size, true, Align::Middle);
                for (letter, x) in letters {
                    let _ = self.context.fill_text(&letter.to_string(), *x, *y);
                }
            }
        }
    }

    fn begin_text(&mut self, ink: Ink, size: f64, is_strong: bool, align: Align) {
        self.use_ink(ink, CanvasRenderingContext2d::set_fill_style_str);
        self.context.set_global_alpha(1.0);
        if self.font.replace((size, is_strong)) != Some((size, is_strong)) {
            let weight = if is_strong { 600 } else { 400 };
            self.context.set_font(&format!("{weight} {size:.1}px {}", self.family));
        }
        self.context.set_text_align(match align {
            Align::Start => "start",
            Align::Middle => "center",
            Align::End => "end",
        });
    }

    fn figure(&mut self, outline: &Outline, paint: &Paint) {
        let Some(path) = path_of(outline) else { return };
        self.context.set_global_alpha(paint.opacity);
        if let Some(ink) = paint.fill {
            self.use_ink(ink, CanvasRenderingContext2d::set_fill_style_str);
            self.context.fill_with_path_2d(&path);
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
            self.context.stroke_with_path(&path);
        }
    }
}

fn path_of(outline: &Outline) -> Option<Path2d> {
    let path = match outline {
        Outline::Path(d) => return Path2d::new_with_path_string(d).ok(),
        _ => Path2d::new().ok()?,
    };
    match outline {
        Outline::Rect(rect, corner) => path.round_rect_with_f64(rect.x, rect.y, rect.w, rect.h, *corner).ok()?,
        Outline::Circle(centre, radius) => path.arc(centre.x, centre.y, *radius, 0.0, TAU).ok()?,
        Outline::Path(_) => {}
    }
    Some(path)
}
