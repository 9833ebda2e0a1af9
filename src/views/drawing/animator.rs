//! Animates the picture once per frame: the records on the canvas, and layout transitions.
//!
//! Frames are requested only while the run plays or something is still moving.

use super::pen::CanvasPen;
use crate::browser::{now_ms, prefers_reduced_motion};
use gloo::render::{AnimationFrame, request_animation_frame};
use partitura_draw::{Motion, Sprites, Tile};
use partitura_scene::drawing::{Drawing, MovingShapes};
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::HtmlCanvasElement;
use yew::Callback;

/// A callback that collects the dots and messages that are in flight in a drawing, at the current time of its run.
pub(super) type FindUnderWay = Rc<dyn Fn(&Drawing, &mut MovingShapes)>;

/// The animation state of one picture.
#[derive(Default)]
pub(super) struct Animator {
    motion: Motion,
    sprites: Sprites,
    drawing: Option<(Rc<Drawing>, FindUnderWay)>,
    /// The canvas pen, with the theme and the zoom that it was created for.
    pen: Option<(CanvasPen, [Option<String>; 2])>,
    under_way: MovingShapes,
    jumps: (u64, u64),
    is_playing: bool,
    /// Whether the canvas keeps its last frame, because the run is seeking.
    pub(super) is_frozen: bool,
    /// Whether `prefers-reduced-motion` is set. If so, records are drawn at their destinations, and there are no dots.
    is_still: bool,
    /// Whether records are in flight, or may start to move.
    has_travellers: bool,
    is_blank: bool,
    /// Whether the canvas has been sized since the last render.
    is_fitted: bool,
    last_frame_ms: Option<f64>,
    next_frame: Option<AnimationFrame>,
}

impl Animator {
    /// Builds the drawing of the current moment with `make`, and animates the records towards it. `jumps` changes when
    /// the run jumps, which resets the animation.
    pub(super) fn lay_out(
        &mut self,
        make: impl FnOnce(&mut Motion) -> Drawing,
        source: &FindUnderWay,
        is_playing: bool,
        jumps: (u64, u64),
    ) -> Rc<Drawing> {
        (self.is_playing, self.is_still) = (is_playing, prefers_reduced_motion());
        let drawing = Rc::new(make(self.motion.at(now_ms(), self.is_still, is_playing)));
        if std::mem::replace(&mut self.jumps, jumps) != jumps || self.is_still {
            self.sprites.clear();
        }
        if !self.is_still {
            drawing.update_sprites(&mut self.sprites, is_playing);
        }
        self.has_travellers = !self.is_still && (is_playing || self.sprites.is_moving());
        self.drawing = Some((drawing.clone(), source.clone()));
        drawing
    }

    /// Whether the record `tile` of the last layout is in flight, and so drawn on the canvas. Records at rest are SVG.
    pub(super) fn is_in_flight(&self, tile: &Tile) -> bool {
        self.sprites.is_in_flight(tile)
    }

    /// Draws the canvas, and requests a frame if anything moves. Call this after each render. `redraw` renders the
    /// picture again.
    pub(super) fn show(shared: &Rc<RefCell<Self>>, canvas: &HtmlCanvasElement, redraw: Callback<()>) {
        let mut animator = shared.borrow_mut();
        let root = gloo::utils::document_element();
        let made_for = ["data-theme", "style"].map(|name| root.get_attribute(name));
        if animator.pen.as_ref().is_none_or(|(_, old)| *old != made_for) {
            animator.pen = CanvasPen::new(canvas).map(|pen| (pen, made_for));
        }
        animator.is_fitted = false;
        // Some records have just changed between the canvas and the SVG.
        animator.draw();
        if animator.next_frame.is_none() && animator.is_busy() {
            animator.last_frame_ms = None;
            animator.next_frame = Some(request_frame(shared, redraw));
        }
    }

    fn is_busy(&self) -> bool {
        !self.is_frozen && (self.has_travellers || self.motion.is_moving())
    }

    fn draw(&mut self) {
        let (Some((drawing, source)), Some((pen, _)), false) = (&self.drawing, &mut self.pen, self.is_frozen) else {
            return;
        };
        self.under_way.clear();
        if !self.is_still {
            source(drawing, &mut self.under_way);
        }
        let tiles = self.sprites.in_flight();
        let is_blank = self.under_way.dots.is_empty() && self.under_way.shapes.is_empty() && tiles.is_empty();
        if std::mem::replace(&mut self.is_blank, is_blank) && is_blank {
            return;
        }
        if std::mem::replace(&mut self.is_fitted, true) {
            pen.clear(drawing.size);
        } else {
            pen.fit(drawing.size);
        }
        pen.dots(&mut self.under_way.dots);
        self.under_way.shapes.iter().for_each(|shape| pen.shape(shape));
        let shapes = tiles.iter().flat_map(Tile::shapes);
        let names = tiles.iter().flat_map(Tile::name_shapes);
        shapes.chain(names).for_each(|shape| pen.shape(&shape));
    }
}

fn request_frame(shared: &Rc<RefCell<Animator>>, redraw: Callback<()>) -> AnimationFrame {
    /// The largest time step of one frame. A hidden tab gets no frames, so its records would otherwise jump when it is
    /// shown again.
    const LONGEST_FRAME_MS: f64 = 100.0;
    let weak = Rc::downgrade(shared);
    request_animation_frame(move |wall_ms| {
        let Some(shared) = weak.upgrade() else { return };
        let mut animator = shared.borrow_mut();
        let passed_ms = wall_ms - animator.last_frame_ms.replace(wall_ms).unwrap_or(wall_ms - 16.0);
        animator.sprites.advance(passed_ms.min(LONGEST_FRAME_MS));
        animator.draw();
        let has_settled = animator.has_travellers && !animator.is_playing && !animator.sprites.is_moving();
        let is_due = has_settled || animator.motion.is_moving();
        animator.next_frame = animator.is_busy().then(|| request_frame(&shared, redraw.clone()));
        drop(animator);
        if is_due {
            redraw.emit(());
        }
    })
}
