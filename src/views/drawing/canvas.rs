//! The canvases of the pictures on the screen. The frame loop paints them, without Yew.

use super::pen::CanvasPen;
use crate::browser::now_ms;
use crate::context::RunContext;
use partitura_draw::{Animation, Backdrop, FrameShape};
use partitura_run::Side;
use partitura_scene::drawing::Animator;
use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::HtmlCanvasElement;
use yew::prelude::*;
use yewdux::Store;

/// The canvas of one picture, with the drawings that it blends.
pub(super) struct Canvas {
    /// `None` for a preview.
    side: Option<Side>,
    pub(super) animator: Animator,
    painter: Option<Painter>,
    /// Whether the canvas shows the frame at which the picture has come to rest.
    is_finished: bool,
}

/// Paints a canvas, and keeps its still shapes on a second one, which is not on the page.
struct Painter {
    pen: CanvasPen,
    backdrop_pen: CanvasPen,
    backdrop: Backdrop,
}

impl Painter {
    fn new(element: &HtmlCanvasElement, size: (f64, f64)) -> Option<Self> {
        let hidden = gloo::utils::document().create_element("canvas").ok()?;
        Some(Self {
            pen: CanvasPen::new(element, size)?,
            backdrop_pen: CanvasPen::new(hidden.unchecked_ref(), size)?,
            backdrop: Backdrop::default(),
        })
    }

    fn paint(&mut self, frame: &[FrameShape], at_us: u64) {
        let repaint = self.backdrop.split(frame, at_us);
        if let Some(shapes) = repaint.backdrop {
            self.backdrop_pen.paint(None, &shapes);
        }
        self.pen.paint(Some(&self.backdrop_pen), &repaint.foreground);
    }
}

impl Canvas {
    /// Prepares the canvas for a new drawing of that size. An empty canvas is painted at once.
    pub(super) fn show(&mut self, element: &HtmlCanvasElement, size: (f64, f64), at_us: u64) {
        let is_new = self
            .painter
            .as_ref()
            .is_none_or(|painter| painter.pen.is_stale(element, size));
        if is_new {
            self.painter = Painter::new(element, size);
        }
        self.is_finished &= !is_new && self.animator.is_at_rest(at_us) && !self.animator.is_motion_reduced;
        if is_new {
            self.paint(at_us);
        }
    }

    fn paint(&mut self, at_us: u64) {
        if let Some(painter) = self.painter.as_mut().filter(|_| !self.is_finished) {
            painter.paint(&self.animator.frame(at_us), at_us);
            self.is_finished = self.animator.is_at_rest(at_us);
        }
    }
}

/// All canvases on the screen.
#[derive(Default)]
pub struct Canvases {
    all: RefCell<Vec<Rc<RefCell<Canvas>>>>,
    /// The display time for which the page is being drawn, if the frame loop has asked for that.
    step_us: Cell<Option<u64>>,
}

impl Store for Canvases {
    fn new(_: &yewdux::Context) -> Self {
        Self::default()
    }

    fn should_notify(&self, _: &Self) -> bool {
        false
    }
}

impl Canvases {
    /// Adds the canvas of a new picture, which stays until its component drops it. It fades in from the picture that its
    /// side has had in the last frame.
    pub(super) fn add(&self, side: Option<Side>) -> Rc<RefCell<Canvas>> {
        let mut all = self.all.borrow_mut();
        let before = all
            .iter()
            .rfind(|canvas| side.is_some() && canvas.borrow().side == side);
        let canvas = Rc::new(RefCell::new(Canvas {
            side,
            animator: before
                .map(|canvas| canvas.borrow().animator.clone())
                .unwrap_or_default(),
            painter: None,
            is_finished: false,
        }));
        all.push(canvas.clone());
        canvas
    }

    /// The display time of a drawing that is made now, in microseconds.
    pub(super) fn drawing_time_us(&self) -> u64 {
        self.step_us.get().unwrap_or_else(|| (now_ms() * 1000.0) as u64)
    }

    /// Makes `step_us` the time of the drawings until the next frame is painted.
    pub fn draw_for(&self, step_us: u64) {
        self.step_us.set(Some(step_us));
    }

    /// Paints the frame at the display time `at_us`.
    pub fn paint(&self, at_us: u64) {
        self.step_us.set(None);
        let mut all = self.all.borrow_mut();
        all.retain(|canvas| Rc::strong_count(canvas) > 1);
        all.iter().for_each(|canvas| canvas.borrow_mut().paint(at_us));
    }
}

/// Returns the `html` of the moment that the picture shows. While the run plays, that is an earlier one, because a text in
/// the picture changes halfway through a blend.
#[hook]
pub fn use_with_picture(context: &RunContext, html: Html) -> Html {
    let recent = use_mut_ref(VecDeque::new);
    let mut recent = recent.borrow_mut();
    let step_us = context.dispatch::<Canvases>().get().step_us.get();
    let Some(step_us) = step_us.filter(|_| context.read().playback.is_playing()) else {
        // The reader's own change shows at once, and so does the end of a clip, after which nothing is drawn again.
        *recent = VecDeque::from([(0, html.clone())]);
        return html;
    };
    recent.push_back((step_us, html));
    while recent
        .get(1)
        .is_some_and(|(at_us, _)| at_us + Animation::BLEND_US / 2 <= step_us)
    {
        recent.pop_front();
    }
    recent[0].1.clone()
}
