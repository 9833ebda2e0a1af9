//! The canvases of the pictures on the screen. The frame loop paints them, without Yew.

use super::pen::CanvasPen;
use crate::browser::{now_ms, wake_frames};
use crate::context::RunContext;
use gloo::events::EventListener;
use partitura_draw::{Backdrop, FrameShape};
use partitura_run::Side;
use partitura_scene::drawing::{Animator, Delayed};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use web_sys::HtmlCanvasElement;
use yew::prelude::*;
use yewdux::Store;

/// How long the drawings of a picture that is gone are kept, in microseconds. The next view knows its size only a frame later.
const KEPT_US: u64 = 200_000;

/// The canvas of one picture, with the drawings that it blends.
pub(super) struct Canvas {
    /// `None` for a preview.
    side: Option<Side>,
    pub(super) animator: Animator,
    painter: Option<Painter>,
    /// Whether the canvas shows the frame at which the picture has come to rest.
    is_finished: bool,
    /// The time of the first frame in which no component had the canvas.
    dropped_us: Option<u64>,
}

/// Paints the moving shapes on one canvas, and the still ones on another behind it.
struct Painter {
    pen: CanvasPen,
    backdrop_pen: CanvasPen,
    backdrop: Backdrop,
    elements: [HtmlCanvasElement; 2],
    size: (f64, f64),
    /// Whether the browser has reset a canvas, as it does after it has lost the GPU. Its pixels and its scale are then gone.
    is_reset: Rc<Cell<bool>>,
    _on_reset: [EventListener; 2],
}

impl Painter {
    fn new(elements: &[HtmlCanvasElement; 2], size: (f64, f64)) -> Option<Self> {
        let is_reset = Rc::<Cell<bool>>::default();
        let on_reset = |element: &HtmlCanvasElement| {
            let is_reset = is_reset.clone();
            EventListener::new(element, "contextrestored", move |_| {
                is_reset.set(true);
                wake_frames();
            })
        };
        let [back, front] = elements;
        Some(Self {
            pen: CanvasPen::new(front, size)?,
            backdrop_pen: CanvasPen::new(back, size)?,
            backdrop: Backdrop::default(),
            elements: elements.clone(),
            size,
            _on_reset: [on_reset(back), on_reset(front)],
            is_reset,
        })
    }

    fn paint(&mut self, frame: &[FrameShape], at_us: u64) {
        let repaint = self.backdrop.split(frame, at_us);
        if let Some(shapes) = repaint.backdrop {
            self.backdrop_pen.paint(&shapes);
        }
        self.pen.paint(&repaint.foreground);
    }
}

impl Canvas {
    /// Prepares the canvas for a new drawing of that size. Its `elements` go from back to front. An empty canvas is
    /// painted at once.
    pub(super) fn show(&mut self, elements: &[HtmlCanvasElement; 2], size: (f64, f64), at_us: u64) {
        let is_new = self
            .painter
            .as_ref()
            .is_none_or(|painter| painter.pen.is_stale(&elements[1], size));
        if is_new {
            self.painter = Painter::new(elements, size);
        }
        self.is_finished &= !is_new && self.animator.is_at_rest(at_us) && !self.animator.is_motion_reduced;
        if is_new {
            self.paint(at_us);
        }
    }

    fn paint(&mut self, at_us: u64) {
        if let Some(reset) = self.painter.take_if(|painter| painter.is_reset.get()) {
            self.painter = Painter::new(&reset.elements, reset.size);
            self.is_finished = false;
        }
        if !self.is_finished
            && let Some(painter) = &mut self.painter
        {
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
    /// side has had a moment ago.
    pub(super) fn add(&self, side: Option<Side>) -> Rc<RefCell<Canvas>> {
        let mut all = self.all.borrow_mut();
        // The newest canvas of the same side. A preview has no side, and does not fade in.
        let before = all
            .iter()
            .rfind(|canvas| side.is_some() && canvas.borrow().side == side);
        let canvas = Rc::new(RefCell::new(Canvas {
            side,
            animator: before.map_or_default(|canvas| canvas.borrow().animator.clone()),
            painter: None,
            is_finished: false,
            dropped_us: None,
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

    /// Whether each picture on the screen shows the frame at which it comes to rest.
    pub fn are_finished(&self) -> bool {
        self.all.borrow().iter().all(|canvas| {
            let canvas = canvas.borrow();
            canvas.is_finished || canvas.painter.is_none() || canvas.dropped_us.is_some()
        })
    }

    /// Paints the frame at the display time `at_us`.
    pub fn paint(&self, at_us: u64) {
        self.step_us.set(None);
        let mut all = self.all.borrow_mut();
        all.retain(|shared| {
            let mut canvas = shared.borrow_mut();
            // Any other reference is that of the picture's component.
            if Rc::strong_count(shared) > 1 {
                canvas.paint(at_us);
                return true;
            }
            at_us < *canvas.dropped_us.get_or_insert(at_us) + KEPT_US
        });
    }
}

/// Returns the `html` of the moment that the picture shows, which has `text`. While the run plays, that is an earlier one.
#[hook]
pub fn use_with_picture(context: &RunContext, text: &str, html: Html) -> Html {
    let delayed = use_mut_ref(Delayed::<Html>::default);
    let canvases = context.dispatch::<Canvases>().get();
    // The reader's own change shows at once.
    let is_playing = canvases.step_us.get().is_some() && context.read().playback.is_playing();
    let mut delayed = delayed.borrow_mut();
    delayed
        .update(canvases.drawing_time_us(), is_playing, text, html)
        .clone()
}
