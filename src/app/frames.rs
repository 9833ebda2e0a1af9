//! The frame loop: advances the run, draws what moves, and reports a few times a second what else is due.
//!
//! Yew has no part in a frame. It draws one part of the page at a time, as [`DuePart`] says.

use crate::browser::now_ms;
use crate::timeline::move_playhead;
use crate::views::brokers::FlightHandle;
use gloo::render::{AnimationFrame, request_animation_frame};
use partitura_engine::base::Micros;
use partitura_engine::observe::Flight;
use partitura_lesson::Speed;
use partitura_run::format::clock;
use partitura_run::playback::Playback;
use partitura_run::turns::{DuePart, FrameTimes, Turns};
use std::cell::{Cell, RefCell};
use std::fmt::Display;
use std::rc::Rc;
use yew::platform::spawn_local;
use yew::{Callback, NodeRef};

/// Time that the run may take in each frame, in milliseconds.
const BUDGET_MS: f64 = 6.0;
/// The same while it runs ahead to a moment.
const SEEKING_BUDGET_MS: f64 = 12.0;
/// How often frame times are summed up.
const SUMMED_EVERY_MS: f64 = 1_000.0;
/// Flights that last this long on the wall clock are drawn one by one; those that last `UNSEEN_MS` as rates.
const SEEN_MS: f64 = 160.0;
const UNSEEN_MS: f64 = 50.0;

/// What the frame loop writes to.
#[derive(Clone, Default)]
pub(crate) struct Refs {
    /// Records in flight, on the left and the right stage.
    pub(super) flights: [FlightHandle; 2],
    /// The virtual time: up to milliseconds, and the microseconds.
    pub(super) clock: (NodeRef, NodeRef),
    pub(super) playhead: NodeRef,
    /// Length of the timeline.
    pub(super) span: Rc<Cell<Micros>>,
}

/// The loop ends when this is dropped.
pub(super) struct Frames {
    state: Rc<State>,
}

struct State {
    playback: Rc<RefCell<Playback>>,
    refs: Refs,
    on_due: Callback<DuePart>,
    next: RefCell<Option<AnimationFrame>>,
    drawn: RefCell<Drawn>,
    times: Rc<RefCell<FrameTimes>>,
}

/// What was drawn last, and when.
#[derive(Default)]
struct Drawn {
    turns: Turns,
    summed_ms: f64,
    now: Option<Micros>,
    /// The numbers of the run and of the last jump.
    run_number: (u64, u64),
    flow: f32,
    flights: Vec<Flight>,
    places: [Option<web_sys::Node>; 2],
}

impl Frames {
    pub(super) fn start(playback: Rc<RefCell<Playback>>, refs: Refs, on_due: Callback<DuePart>) -> Self {
        let state = State {
            playback,
            refs,
            on_due,
            next: RefCell::default(),
            drawn: RefCell::default(),
            times: Rc::default(),
        };
        let state = Rc::new(state);
        ask(&state);
        Self { state }
    }
}

impl Drop for Frames {
    fn drop(&mut self) {
        self.state.next.replace(None);
    }
}

fn ask(state: &Rc<State>) {
    let weak = Rc::downgrade(state);
    let next = request_animation_frame(move |wall_ms| {
        if let Some(state) = weak.upgrade() {
            frame(&state, wall_ms);
            ask(&state);
        }
    });
    state.next.replace(Some(next));
}

fn frame(state: &Rc<State>, wall_ms: f64) {
    let started = now_ms();
    let refs = &state.refs;
    let Ok(mut playback) = state.playback.try_borrow_mut() else {
        return;
    };
    let leaps = playback.seek().is_some();
    let budget_ms = if leaps { SEEKING_BUDGET_MS } else { BUDGET_MS };
    let moving = playback.frame((wall_ms * 1000.0) as u64, || now_ms() - started < budget_ms);
    let mut drawn = state.drawn.borrow_mut();
    if leaps {
        // Flights of another moment say nothing about this one.
        refs.flights.iter().for_each(FlightHandle::clear);
    }
    draw(refs, &playback, &mut drawn);
    let due = drawn.turns.next(moving, playback.is_comparing(), wall_ms);
    let sum_up = wall_ms - drawn.summed_ms >= SUMMED_EVERY_MS;
    if sum_up {
        drawn.summed_ms = wall_ms;
        publish("data-keyframe-bytes", playback.run().keyframe_bytes());
        publish("data-scouting", playback.run().has_to_scout(playback.span()));
    }
    drop((playback, drawn));

    let times = state.times.clone();
    let took = move || {
        times.borrow_mut().add((now_ms() - started) as f32);
        if let Some(p95) = sum_up.then(|| times.borrow().p95()).flatten() {
            publish("data-frame-p95", format_args!("{:.1}", f64::from(p95)));
        }
    };
    match due {
        None => took(),
        Some(due) => {
            state.on_due.emit(due);
            // Yew draws after this call, and before the browser. What is spawned now runs after that.
            spawn_local(async move { took() });
        }
    }
}

/// Draws what moves in every frame.
fn draw(refs: &Refs, playback: &Playback, drawn: &mut Drawn) {
    let world = playback.run().focus();
    let now = world.now();
    if drawn.run_number != (playback.run_number(), playback.jumps()) {
        drawn.run_number = (playback.run_number(), playback.jumps());
        refs.flights.iter().for_each(FlightHandle::clear);
    }
    let latency_us = world.setup().network.client.latency_us;
    let wanted = wanted_flow(playback.speed(), latency_us);
    drawn.flow += (wanted - drawn.flow).clamp(-0.06, 0.06);
    for ((_, run), flights) in playback.runs().iter().zip(&refs.flights) {
        run.focus().flights(&mut drawn.flights);
        flights.draw(&drawn.flights, now as f64, drawn.flow);
    }
    // Clock and playhead come and go with the lab and with slides, also while the run stands still.
    let places = [&refs.clock.0, &refs.playhead].map(NodeRef::get);
    if drawn.now != Some(now) || drawn.places != places {
        (drawn.now, drawn.places) = (Some(now), places);
        let (moment, micros) = clock(now);
        for (place, text) in [(&refs.clock.0, &moment), (&refs.clock.1, &micros)] {
            if let Some(node) = place.get() {
                node.set_text_content(Some(text));
            }
        }
        move_playhead(&refs.playhead, now, refs.span.get());
    }
}

/// 0 if the eye can follow single records, 1 if it cannot.
fn wanted_flow(speed: Speed, latency_us: Micros) -> f32 {
    let Speed::Permille(permille) = speed else { return 1.0 };
    let lasts_ms = latency_us as f64 / f64::from(permille.max(1));
    (1.0 - (lasts_ms - UNSEEN_MS) / (SEEN_MS - UNSEEN_MS)).clamp(0.0, 1.0) as f32
}

/// Writes a figure on the root element, for measurements. The frame time is in milliseconds.
fn publish(name: &str, figure: impl Display) {
    let _ = gloo::utils::document_element().set_attribute(name, &figure.to_string());
}
