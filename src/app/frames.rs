//! The frame loop: advances the run, paints the pictures, and a few times a second signals which parts of the page are
//! due for a redraw.
//!
//! Yew takes part only in those frames, as [`RedrawSchedule`] decides.
//!
//! The loop sleeps while the run is paused, until [`crate::browser::wake_frames`] is called. The run's background work
//! continues on a timer, which draws nothing.

use crate::browser::{media, now_ms, render_now, set_frame_waker, wake_frames};
use crate::components::transport::ClockNodes;
use crate::context::{PageState, RunContext};
use crate::timeline::Playhead;
use crate::views::drawing::Canvases;
use gloo::render::{AnimationFrame, request_animation_frame};
use gloo::timers::callback::Timeout;
use partitura_engine::base::Micros;
use partitura_format::clock_us;
use partitura_run::playback::Playback;
use partitura_run::time::heap;
use partitura_run::time::redraw::{DuePart, FrameTimes, Motion, RedrawSchedule, Timestep, drawing_time_us, play_steps};
use std::cell::{Cell, RefCell};
use std::fmt::Display;
use std::rc::Rc;
use yew::Callback;

/// Time that the run may take in each frame, in milliseconds.
const BUDGET_MS: f64 = 6.0;
/// Time that the run may take in each frame while it seeks, in milliseconds. The page still answers a click within 100
/// ms.
const SEEKING_BUDGET_MS: f64 = 90.0;
/// How long frames continue after a change at least, so that the page can settle into its new layout.
const AWAKE_MS: f64 = 700.0;
/// The pause between two slices of background work.
const SPARE_PAUSE_MS: u32 = 8;
/// How often the frame time and the keyframe metrics are published.
const METRICS_EVERY_MS: f64 = 1_000.0;
/// The heap size at which a run pauses on a phone or a tablet, in bytes. The wasm memory is somewhat larger.
const MOBILE_MEMORY_BYTES: usize = 180_000_000;
const DESKTOP_MEMORY_BYTES: usize = 1_000_000_000;

/// The elements that the frame loop updates directly, without Yew.
struct Targets {
    clock: Rc<ClockNodes>,
    playhead: Rc<Playhead>,
    canvases: Rc<Canvases>,
}

/// The handle of the frame loop, which ends when this is dropped.
pub(super) struct Frames {
    state: Rc<State>,
}

struct State {
    context: RunContext,
    targets: Targets,
    next_frame: RefCell<Option<AnimationFrame>>,
    next_spare_work: RefCell<Option<Timeout>>,
    /// The wall-clock time at which the loop goes to sleep. `None` right after a wake-up: the time counts from the next
    /// frame, which a hidden tab gets late.
    awake_until_ms: Cell<Option<f64>>,
    drawn: RefCell<Drawn>,
    times: RefCell<FrameTimes>,
    memory_budget_bytes: usize,
}

impl State {
    /// Plays until the wall clock reaches `deadline_ms`, or the memory runs out. Returns whether the run may have moved.
    fn play(&self, playback: &mut Playback, step_us: u64, deadline_ms: f64) -> bool {
        // A server's run cannot be restarted from the page.
        let has_budget = !playback.run().is_live();
        let is_over_budget = || has_budget && heap::allocated() > self.memory_budget_bytes;
        // A paused run may still have to replay its last events, which takes memory only for a moment.
        let is_moving = playback.is_playing() || playback.seek().is_some();
        let may_go_on = || now_ms() < deadline_ms && !(is_moving && is_over_budget());

        let has_moved = playback.frame(step_us, may_go_on);
        playback.enforce_memory_budget(is_over_budget);
        has_moved
    }
}

/// What was drawn last, and when.
#[derive(Default)]
struct Drawn {
    timestep: Timestep,
    turns: RedrawSchedule,
    metrics_published_ms: f64,
    /// The virtual time that the clock shows.
    now: Option<Micros>,
    clock: Option<web_sys::Node>,
}

impl Frames {
    /// Starts the frame loop, and lets `wake_frames` wake it whenever it has gone to sleep.
    pub(super) fn start(context: &RunContext) -> Self {
        // A touch screen suggests a phone or a tablet, which gets a smaller memory budget.
        let is_mobile = media("(pointer: coarse)").is_some_and(|query| query.matches());
        let state = State {
            context: context.clone(),
            targets: Targets {
                clock: context.dispatch().get(),
                playhead: context.dispatch().get(),
                canvases: context.dispatch().get(),
            },
            next_frame: RefCell::default(),
            next_spare_work: RefCell::default(),
            awake_until_ms: Cell::default(),
            drawn: RefCell::default(),
            times: RefCell::default(),
            memory_budget_bytes: if is_mobile {
                MOBILE_MEMORY_BYTES
            } else {
                DESKTOP_MEMORY_BYTES
            },
        };
        let state = Rc::new(state);
        let weak = Rc::downgrade(&state);
        set_frame_waker(Callback::from(move |()| weak.upgrade().iter().for_each(wake)));
        wake(&state);
        Self { state }
    }
}

impl Drop for Frames {
    fn drop(&mut self) {
        self.state.next_frame.take();
        self.state.next_spare_work.take();
    }
}

fn wake(state: &Rc<State>) {
    state.awake_until_ms.set(None);
    if state.next_frame.borrow().is_none() {
        ask_for_frame(state);
    }
}

/// Requests the next animation frame. Each frame requests another, until the loop has been awake for `AWAKE_MS` and
/// the pictures have come to rest. On a slow device, that time can pass before the last drawing has been painted.
fn ask_for_frame(state: &Rc<State>) {
    let weak = Rc::downgrade(state);
    let next = request_animation_frame(move |wall_ms| {
        let Some(state) = weak.upgrade() else { return };
        let until_ms = state.awake_until_ms.get().unwrap_or(wall_ms + AWAKE_MS);
        state.awake_until_ms.set(Some(until_ms));
        frame(&state, wall_ms);
        // The deadline is read again, because a wake-up during the frame has cleared it.
        let is_awake = state.awake_until_ms.get().is_none_or(|until_ms| wall_ms < until_ms);
        if is_awake || !state.targets.canvases.are_finished((wall_ms * 1000.0) as u64) {
            ask_for_frame(&state);
        } else {
            state.next_frame.take();
            sleep(&state);
        }
    });
    state.next_frame.replace(Some(next));
    // Dropping the timer cancels the background work that was planned while the loop slept.
    state.next_spare_work.take();
}

/// Schedules the next slice of background work, if there is any.
fn sleep(state: &Rc<State>) {
    let playback = &state.context.read().playback;
    publish_keyframes(playback);
    let weak = Rc::downgrade(state);
    let work = move || weak.upgrade().iter().for_each(spare_work);
    let next = playback.has_spare_work().then(|| Timeout::new(SPARE_PAUSE_MS, work));
    state.next_spare_work.replace(next);
}

fn spare_work(state: &Rc<State>) {
    let started = now_ms();
    let has_news = state.context.advance(|page| {
        (
            state.play(&mut page.playback, (started * 1000.0) as u64, started + BUDGET_MS),
            None,
        )
    });
    if has_news {
        state.context.redraw();
    } else {
        sleep(state);
    }
}

/// Handles one animation frame: advances the run, has Yew render the parts that are due, and paints the canvases.
fn frame(state: &Rc<State>, wall_ms: f64) {
    let started = now_ms();
    let now_us = (wall_ms * 1000.0) as u64;
    let mut drawn = state.drawn.borrow_mut();
    let are_metrics_due = wall_ms - drawn.metrics_published_ms >= METRICS_EVERY_MS;
    if are_metrics_due {
        drawn.metrics_published_ms = wall_ms;
        publish_keyframes(&state.context.read().playback);
    }
    // The run advances in fixed steps of display time. `advance` changes the page, and redraws the part that is the
    // second value of its closure. Nothing is redrawn here, because the time of the drawings must be set first.
    let steps = drawn.timestep.due(now_us);
    let due = state
        .context
        .advance(|page| (take_steps(state, page, &steps, started, &mut drawn), None));

    if let Some(&step_us) = steps.last()
        && !due.is_empty()
    {
        // The drawings take their time from the last step, so that they do not depend on the frame rate.
        state.targets.canvases.draw_for(drawing_time_us(step_us));
        for part in due {
            // This only redraws `part`.
            state.context.advance(|_| ((), Some(part)));
        }
        // On a slow device, Yew would put its effects off for as long as the run plays.
        render_now();
    }
    state.targets.canvases.paint(now_us);

    let mut times = state.times.borrow_mut();
    times.add((now_ms() - started) as f32);
    if are_metrics_due && let Some(p95) = times.p95() {
        publish("data-frame-p95", format_args!("{:.1}", f64::from(p95)));
    }
}

/// Advances the run by the `steps` of a frame that began at `started_ms`. Returns the parts that are due for a redraw.
fn take_steps(state: &State, page: &mut PageState, steps: &[u64], started_ms: f64, drawn: &mut Drawn) -> Vec<DuePart> {
    let Some(&last_us) = steps.last() else {
        return Vec::new();
    };
    let playback = &mut page.playback;
    let is_seeking = playback.seek().is_some();
    let budget_ms = if is_seeking { SEEKING_BUDGET_MS } else { BUDGET_MS };
    let motion = play_steps(playback, steps, |playback, step_us| {
        state.play(playback, step_us, started_ms + budget_ms)
    });
    // The parts of the page take turns to be redrawn.
    let due = drawn.turns.next(motion, last_us);
    // Moving the playhead or the clock makes the browser lay out and composite the page. So while the run moves, they
    // wait for a frame that redraws something else.
    let is_clock_due = !due.is_empty() || motion == Motion::Resting;
    if is_clock_due {
        state.targets.playhead.move_to(playback.run().now());
    }
    write_clock(&state.targets.clock, playback.run().now(), is_clock_due, drawn);
    // Keep the frame loop awake while the run moves.
    if motion != Motion::Resting {
        wake_frames();
    }
    if let Some(news) = playback.take_news() {
        page.say(news);
    }
    due
}

/// Writes `now` into the clock of the header, if the clock is due and shows another time, or if its element is new.
fn write_clock(nodes: &ClockNodes, now: Micros, is_due: bool, drawn: &mut Drawn) {
    // The clock element is added and removed with the lab and with slides, even while the run is paused.
    let node = nodes.moment.get();
    let is_new_element = drawn.clock != node;
    if (is_due && drawn.now != Some(now)) || is_new_element {
        drawn.now = Some(now);
        drawn.clock = node;
        let (moment, micros) = clock_us(now);
        for (node_ref, text) in [(&nodes.moment, &moment), (&nodes.micros, &micros)] {
            // Reuse the text node if there is one. A new one would make the browser check each CSS `:has()` again.
            if let Some(node) = node_ref.get() {
                node.first_child().unwrap_or(node).set_text_content(Some(text));
            }
        }
    }
}

/// Publishes whether scouts are running, and the memory of the keyframes. The memory is published only after the scouts
/// have ended, so that their work changes nothing on the page.
fn publish_keyframes(playback: &Playback) {
    let is_scouting = playback.has_spare_work();
    publish("data-scouting", is_scouting);
    if !is_scouting {
        publish("data-keyframe-bytes", playback.run().keyframe_bytes());
    }
}

/// Writes a metric on the root element, for measurements. The frame time is in milliseconds.
fn publish(name: &str, metric: impl Display) {
    let root = gloo::utils::document_element();
    let metric = metric.to_string();
    if root.get_attribute(name).as_ref() != Some(&metric) {
        let _ = root.set_attribute(name, &metric);
    }
}
