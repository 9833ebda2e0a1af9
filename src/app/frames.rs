//! The frame loop: advances the run, draws what moves, and reports a few times a second what else is due.
//!
//! Yew has no part in a frame. It draws one part of the page at a time, as [`Turns`] decides.

use crate::browser::now_ms;
use crate::components::transport::ClockNodes;
use crate::context::RunContext;
use crate::timeline::Playhead;
use crate::views::brokers::FlightCanvases;
use gloo::render::{AnimationFrame, request_animation_frame};
use partitura_engine::base::Micros;
use partitura_engine::observe::Flight;
use partitura_lesson::Speed;
use partitura_run::format::clock;
use partitura_run::playback::Playback;
use partitura_run::turns::{FrameTimes, Turns};
use std::cell::RefCell;
use std::fmt::Display;
use std::rc::Rc;
use yew::NodeRef;
use yew::platform::spawn_local;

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
struct Targets {
    flights: Rc<FlightCanvases>,
    clock: Rc<ClockNodes>,
    playhead: Rc<Playhead>,
}

/// The loop ends when this is dropped.
pub(super) struct Frames {
    state: Rc<State>,
}

struct State {
    context: RunContext,
    targets: Targets,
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
    pub(super) fn start(context: &RunContext) -> Self {
        let state = State {
            context: context.clone(),
            targets: Targets {
                flights: context.dispatch().get(),
                clock: context.dispatch().get(),
                playhead: context.dispatch().get(),
            },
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
    let mut drawn = state.drawn.borrow_mut();
    let sum_up = wall_ms - drawn.summed_ms >= SUMMED_EVERY_MS;
    let due = state.context.advance(|page| {
        let playback = &mut page.playback;
        let leaps = playback.seek().is_some();
        let budget_ms = if leaps { SEEKING_BUDGET_MS } else { BUDGET_MS };
        let moving = playback.frame((wall_ms * 1000.0) as u64, || now_ms() - started < budget_ms);
        if leaps {
            // Flights of another moment say nothing about this one.
            state.targets.flights.clear();
        }
        draw(&state.targets, playback, &mut drawn);
        if sum_up {
            drawn.summed_ms = wall_ms;
            publish("data-keyframe-bytes", playback.run().keyframe_bytes());
            publish("data-scouting", playback.run().has_to_scout(playback.span()));
        }
        let due = drawn.turns.next(moving, playback.is_comparing(), wall_ms);
        if let Some(news) = playback.take_news() {
            page.say(news);
        }
        (due, due)
    });

    let times = state.times.clone();
    let took = move || {
        times.borrow_mut().add((now_ms() - started) as f32);
        if let Some(p95) = sum_up.then(|| times.borrow().p95()).flatten() {
            publish("data-frame-p95", format_args!("{:.1}", f64::from(p95)));
        }
    };
    match due {
        None => took(),
        // Yew draws after this call, and before the browser. What is spawned now runs after that.
        Some(_) => spawn_local(async move { took() }),
    }
}

/// Draws what moves in every frame.
fn draw(targets: &Targets, playback: &Playback, drawn: &mut Drawn) {
    let world = playback.run().focus();
    let now = world.now();
    if drawn.run_number != (playback.run_number(), playback.jumps()) {
        drawn.run_number = (playback.run_number(), playback.jumps());
        targets.flights.clear();
    }
    let latency_us = world.setup().network.client.latency_us;
    let wanted = wanted_flow(playback.speed_now(), latency_us);
    drawn.flow += (wanted - drawn.flow).clamp(-0.06, 0.06);
    for ((_, run), flights) in playback.runs().iter().zip(&targets.flights.0) {
        run.focus().flights(&mut drawn.flights);
        flights.draw(&drawn.flights, now as f64, drawn.flow);
    }
    // Clock and playhead come and go with the lab and with slides, also while the run stands still.
    let places = [&targets.clock.moment, &targets.playhead.node].map(NodeRef::get);
    if drawn.now != Some(now) || drawn.places != places {
        (drawn.now, drawn.places) = (Some(now), places);
        let (moment, micros) = clock(now);
        for (place, text) in [(&targets.clock.moment, &moment), (&targets.clock.micros, &micros)] {
            if let Some(node) = place.get() {
                node.set_text_content(Some(text));
            }
        }
        targets.playhead.move_to(now);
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
