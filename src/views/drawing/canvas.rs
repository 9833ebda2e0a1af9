//! The canvases of the pictures on the screen. The frame loop paints them, without Yew.
//!
//! **Invariant:** a frame is painted whenever its key differs from that of the frame on the canvas. The key depends only
//! on the drawings and the display time, so it does not matter when Yew runs an effect.

use super::pen::CanvasPen;
use crate::browser::{now_ms, wake_frames};
use crate::context::RunContext;
use gloo::events::EventListener;
use partitura_draw::{Backdrop, FrameKey};
use partitura_run::Side;
use partitura_scene::drawing::{Animator, Delayed};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use web_sys::{EventTarget, HtmlCanvasElement};
use yew::prelude::*;
use yewdux::Store;

/// How long the drawings of a picture that is gone are kept, in microseconds. The next view knows its size only a frame later.
const KEPT_US: u64 = 200_000;

/// The canvas of one picture, with the drawings that it blends.
pub(super) struct Canvas {
    /// `None` for a preview.
    side: Option<Side>,
    pub(super) animator: Animator,
    /// The size of the last drawing, in CSS pixels.
    pub(super) size: (f64, f64),
    /// The two canvas elements, from back to front.
    pub(super) elements: [NodeRef; 2],
    /// `None` while the elements are not on the page.
    painter: Option<Painter>,
    /// The time of the first frame in which no component had the canvas.
    dropped_us: Option<u64>,
}

/// Paints the moving shapes on one canvas, and the still ones on another behind it.
struct Painter {
    pen: CanvasPen,
    backdrop_pen: CanvasPen,
    backdrop: Backdrop,
    /// The frame that the canvases show.
    painted: Option<FrameKey>,
    /// Whether the font has arrived, or the browser has reset a canvas, as it does after it has lost the GPU.
    is_outdated: Rc<Cell<bool>>,
    _listeners: [EventListener; 3],
}

impl Painter {
    fn new(elements: &[HtmlCanvasElement; 2], size: (f64, f64)) -> Option<Self> {
        let is_outdated = Rc::<Cell<bool>>::default();
        let outdate_on = |target: &EventTarget, event: &'static str| {
            let is_outdated = is_outdated.clone();
            EventListener::new(target, event, move |_| {
                is_outdated.set(true);
                wake_frames();
            })
        };
        let [back, front] = elements;
        Some(Self {
            pen: CanvasPen::new(front, size)?,
            backdrop_pen: CanvasPen::new(back, size)?,
            backdrop: Backdrop::default(),
            painted: None,
            _listeners: [
                outdate_on(back, "contextrestored"),
                outdate_on(front, "contextrestored"),
                // `static/boot.js` sends this.
                outdate_on(&gloo::utils::window(), "font-loaded"),
            ],
            is_outdated,
        })
    }

    /// Paints the frame at `at_us`, unless the canvases show it already.
    fn paint(&mut self, animator: &Animator, at_us: u64) {
        let key = Some(animator.frame_key(at_us));
        if self.painted == key {
            return;
        }
        let frame = animator.frame(at_us);
        let repaint = self.backdrop.split(&frame, at_us);
        if let Some(shapes) = repaint.backdrop {
            self.backdrop_pen.paint(&shapes);
        }
        self.pen.paint(&repaint.foreground);
        self.painted = key;
    }
}

impl Canvas {
    /// Paints a canvas that is new or has another size, which would otherwise be wrong until the next frame.
    pub(super) fn paint_if_new(&mut self, at_us: u64) {
        self.renew_painter();
        if let Some(painter) = self.painter.as_mut().filter(|painter| painter.painted.is_none()) {
            painter.paint(&self.animator, at_us);
        }
    }

    fn paint(&mut self, at_us: u64) {
        self.renew_painter();
        if let Some(painter) = &mut self.painter {
            painter.paint(&self.animator, at_us);
        }
    }

    /// Replaces the painter if it was made for other elements, another size, theme or font, or has lost its pixels.
    fn renew_painter(&mut self) {
        let [Some(back), Some(front)] = self.elements.each_ref().map(NodeRef::cast::<HtmlCanvasElement>) else {
            self.painter = None;
            return;
        };
        let is_stale = |painter: &Painter| painter.is_outdated.get() || painter.pen.is_stale(&front, self.size);
        if self.painter.as_ref().is_none_or(is_stale) {
            self.painter = Painter::new(&[back, front], self.size);
        }
    }

    /// Whether the canvas shows the frame at which its picture comes to rest, or cannot be seen.
    fn is_finished(&self, at_us: u64) -> bool {
        let key = self.animator.frame_key(at_us);
        let is_painted = |painter: &Painter| key.is_at_rest() && painter.painted == Some(key);
        self.dropped_us.is_some() || self.painter.as_ref().is_none_or(is_painted)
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
            size: (0.0, 0.0),
            elements: Default::default(),
            painter: None,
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

    /// Whether each picture on the screen has come to rest by the display time `at_us`, and shows that.
    pub fn are_finished(&self, at_us: u64) -> bool {
        self.all
            .borrow()
            .iter()
            .all(|canvas| canvas.borrow().is_finished(at_us))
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
