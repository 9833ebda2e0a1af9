//! The axis of the timeline, with its curves, marks and steps.

use super::scrubber::Scrubber;
use super::{Playhead, RunDetailsButton, lanes, tools};
use crate::browser::{clear, context_of, theme_values};
use crate::components::button::button;
use crate::components::icon::{Icon, icon_svg};
use crate::components::metric::{MetricDisplay, MetricForm};
use crate::components::transport::play;
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use partitura_engine::base::Micros;
use partitura_engine::trace::{Event, MarkKind};
use partitura_format::{clock_ms, clock_s, counted, grouped};
use partitura_run::controls::intent::Intent;
use partitura_scene::timeline::layout::{Curves, PlacedMark, percent, place_marks, position, ticks};
use partitura_scene::timeline::scene::TimelineScene;
use std::mem::take;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use web_sys::js_sys::Array;
use web_sys::{CanvasRenderingContext2d, Element, HtmlCanvasElement};
use yew::{Callback, Component, Context, Html, MouseEvent, NodeRef, Properties, html};

#[derive(PartialEq, Properties)]
pub struct AxisProps {
    pub shown: TimelineScene,
    /// The time and title of each step of the lesson. A title that would give away an answer is `None`.
    pub steps: Rc<[(Micros, Option<String>)]>,
    pub step: usize,
    pub playhead: Rc<Playhead>,
    /// Shows the causes of an event.
    pub on_why: Callback<Event>,
    /// Whether to show the compact timeline used below a lesson: one line with the steps and a play button.
    pub plain: bool,
    pub playing: bool,
    pub on_intent: Callback<Intent>,
}

pub struct Axis {
    box_ref: NodeRef,
    canvas: NodeRef,
    condition: NodeRef,
    width: f64,
    /// The value of `plain` when `width` was measured. The plain axis is shorter.
    was_plain: Option<bool>,
    /// Whether the chart must be drawn after the next render, because its canvas is new or has another size.
    needs_drawing: bool,
    inks: ThemeColours,
    _on_resize: EventListener,
}

/// The message that the browser window was resized.
pub struct Resized;

impl Component for Axis {
    type Message = Resized;
    type Properties = AxisProps;

    fn create(ctx: &Context<Self>) -> Self {
        let on_resize = ctx.link().callback(|()| Resized);
        let listener = EventListener::new(&gloo::utils::window(), "resize", move |_| on_resize.emit(()));
        Self {
            box_ref: NodeRef::default(),
            canvas: NodeRef::default(),
            condition: NodeRef::default(),
            width: 0.0,
            was_plain: None,
            needs_drawing: true,
            inks: ThemeColours::default(),
            _on_resize: listener,
        }
    }

    fn update(&mut self, _ctx: &Context<Self>, _msg: Resized) -> bool {
        self.measure();
        self.needs_drawing = true;
        true
    }

    /// Draws the chart at once. Yew calls `rendered` only when no component waits to be rendered, and on a slow device
    /// one always does while the run plays.
    fn changed(&mut self, ctx: &Context<Self>, _old: &AxisProps) -> bool {
        self.draw_chart(ctx.props());
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, _first: bool) {
        let plain = ctx.props().plain;
        if self.was_plain.replace(plain) != Some(plain) {
            self.measure();
            // Measure again, because after the *Keys* view the page lays out its columns later.
            let link = ctx.link().clone();
            Timeout::new(0, move || link.send_message(Resized)).forget();
        }
        if take(&mut self.needs_drawing) {
            self.draw_chart(ctx.props());
        }
    }

    /// Renders the timeline: the curves, the event markers, the playhead and the lesson's steps. The `plain` timeline
    /// below a lesson has no markers or tools.
    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let shown = &ctx.props().shown;
        let marks = if props.plain { &[][..] } else { &shown.marks[..] };
        let placed = place_marks(marks, shown.span_us, self.width);
        html! {
            <section class={if props.plain { "timeline plain" } else { "timeline" }} aria-label="Timeline">
                if props.plain {
                    { play(props.playing, &props.on_intent) }
                } else {
                    { head(shown, props.playing, tools::view(&shown.changes, &self.condition, &props.on_intent)) }
                }
                <div class="timeline-box" ref={self.box_ref.clone()}>
                    <canvas class="timeline-curves" ref={self.canvas.clone()} aria-hidden="true"></canvas>
                    { self.axis(shown.span_us) }
                    <Scrubber />
                    <ol class="marks" aria-label="Events">
                        { for placed.iter().map(|placed| mark(placed, props)) }
                    </ol>
                    <div class="playhead" ref={props.playhead.node.clone()} aria-hidden="true"><i></i></div>
                    { self.steps(props) }
                </div>
                // A lane is a branch of the run that the user has left, and can return to.
                if !props.plain { { lanes::view(&shown.lanes, shown.span_us, &props.on_intent) } }
            </section>
        }
    }
}

impl Axis {
    fn draw_chart(&mut self, AxisProps { playhead, shown, .. }: &AxisProps) {
        if let Some(canvas) = self.canvas.cast::<HtmlCanvasElement>() {
            draw(
                &canvas,
                &mut self.inks,
                self.width,
                &shown.curves,
                shown.beside.as_deref(),
            );
        }
        playhead.span_us.set(shown.span_us);
        playhead.move_to(shown.now_us);
    }

    fn measure(&mut self) {
        if let Some(element) = self.box_ref.cast::<Element>() {
            self.width = f64::from(element.client_width());
        }
    }

    fn axis(&self, span: Micros) -> Html {
        const TICK_PX: f64 = 74.0;
        let tick = |at: Micros| {
            let style = format!("left: {:.3}%", percent(at, span));
            html! { <li key={at} style={style}>{ clock_s(at) }</li> }
        };
        let ticks = ticks(span, (self.width / TICK_PX) as u64);
        html! { <ol class="ticks" aria-hidden="true">{ for ticks.into_iter().map(tick) }</ol> }
    }

    /// Renders the lesson's steps as numbered buttons on the axis. Buttons that would overlap move to the right.
    fn steps(&self, props: &AxisProps) -> Html {
        /// Small targets must be 24 px apart (WCAG 2.5.8).
        const STATION_PX: f64 = 25.0;
        if props.steps.is_empty() || self.width <= 0.0 {
            return Html::default();
        }
        let mut first_free_x = f64::NEG_INFINITY;
        let station = |(index, (at_us, title)): (usize, &(Micros, Option<String>))| {
            let x = (position(*at_us, props.shown.span_us) * self.width).max(first_free_x);
            first_free_x = x + STATION_PX;
            let open = index == props.step;
            let title = title.as_deref().unwrap_or("a question");
            let label = format!("Step {}: {title}, at {}", index + 1, clock_ms(*at_us));
            let station = button(if open { "station on" } else { "station" }, "")
                .title(label.clone())
                .label(label)
                .current(open.then_some("step"))
                .on(props.on_intent.reform(move |_| Intent::GoToStep(index)));
            html! { <li key={index} style={format!("left: {x:.1}px")}>{ station.text((index + 1).to_string()) }</li> }
        };
        html! {
            <ol class="stations" aria-label="Steps of the lesson">
                { for props.steps.iter().enumerate().map(station) }
            </ol>
        }
    }
}

/// Renders the line above the axis: the tools, the last event, the legend of the curves, and the run's seed and digest.
fn head(scene: &TimelineScene, is_playing: bool, tools: Html) -> Html {
    let curve = |class: &'static str, name: &'static str, value: String| {
        html! {
            <>
                <span {class} aria-hidden="true"></span>
                <MetricDisplay form={MetricForm::NameFirst} {name} {value} mono=true />
            </>
        }
    };
    html! {
        <div class="timeline-head">
            <h2>{ "Timeline" }</h2>
            { tools }
            <p class="ticker mono" title={scene.last_event.clone()}>{ scene.last_event.clone() }</p>
            // These numbers change too often for a screen reader, which gets them during a pause.
            <p class="legend" aria-hidden={is_playing.then_some("true")}>
                { curve("key area", "throughput ", grouped(scene.per_second) + "/s") }
                if let Some(lag) = scene.lag { { curve("key line", "committed lag ", grouped(lag)) } }
                // The dashed curves belong to the compared run on the right.
                if scene.beside.is_some() {
                    <span class="key broken" aria-hidden="true"></span><span>{ "right" }</span>
                }
            </p>
            <RunDetailsButton />
            <p class="identity mono">
                <span>{ "seed " }<b data-testid="seed">{ scene.seed }</b></span>
                <span>
                    <MetricDisplay form={MetricForm::ValueFirst} value={scene.events} name="events" value_id="events" />
                </span>
                <b
                    data-testid="digest"
                    title="Digest of all events: the same number means the same run"
                >
                    { format!("{:016x}", scene.digest) }
                </b>
            </p>
        </div>
    }
}

/// Returns the icon, the label and the CSS class for a kind of timeline mark.
pub(super) fn look_of(kind: MarkKind) -> (Icon, &'static str, &'static str) {
    match kind {
        MarkKind::You => (Icon::Hand, "you", "you"),
        MarkKind::Scenario => (Icon::Logo, "scenario", "scenario"),
        MarkKind::Fault => (Icon::Close, "fault", "fault"),
        MarkKind::Fenced => (Icon::Fence, "controller", "fenced"),
        MarkKind::Truncated => (Icon::Scissors, "log", "truncated"),
        MarkKind::Retry => (Icon::Replay, "producer", "retry"),
        MarkKind::Leader => (Icon::Crown, "leader", "leader"),
        MarkKind::Rebalance => (Icon::Swap, "group", "rebalance"),
        MarkKind::Stable => (Icon::Check, "group", "stable"),
        MarkKind::Symptom => (Icon::Alert, "problem", "symptom"),
    }
}

/// Renders an event marker on the timeline. `placed.more` counts the markers that were merged into it for lack of
/// space. A click on a past event shows its causes.
fn mark(placed: &PlacedMark, props: &AxisProps) -> Html {
    let mark = &placed.mark;
    let (icon, word, class) = look_of(mark.kind);
    let more = if placed.more > 0 {
        format!(", and {} more", placed.more)
    } else {
        String::new()
    };
    let title = format!("{}: {}{more} ({word})", clock_ms(mark.at_us), mark.label);
    // A future event has no causes to show, so a click seeks to it.
    let planned = mark.at_us > props.shown.now_us;
    let at_us = mark.at_us;
    let onclick = if planned {
        Some(props.on_intent.reform(move |_: MouseEvent| Intent::GoToMark(at_us)))
    } else {
        mark.event.map(|event| props.on_why.reform(move |_| event))
    };
    let label_style = placed.label_px.map(|width| format!("max-width: {width:.0}px"));
    let planned = if planned { "planned" } else { "" };
    html! {
        <li
            class={format!("mark {class} row-{} {planned}", placed.row)}
            style={format!("left: {:.3}%; --shift: {:.0}px", placed.x * 100.0, placed.shift_px)}
        >
            <button type="button" {title} disabled={onclick.is_none()} {onclick}>
                <i>{ icon_svg(icon) }</i>
                <span class={(!placed.labelled).then_some("visually-hidden")} style={label_style}>{ &mark.label }</span>
            </button>
            if placed.more > 0 {
                <b class="mono" title={counted(placed.more as u64, "more event")}>{ format!("+{}", placed.more) }</b>
            }
        </li>
    }
}

/// The height of the canvas in CSS pixels, as in `timeline.css`. The lower edge is the axis.
const HEIGHT: f64 = 44.0;

/// The colours of the theme. Reading them makes the browser compute styles, so they are read once for each theme.
#[derive(Default)]
struct ThemeColours {
    theme: Option<String>,
    area: String,
    lag: String,
}

impl ThemeColours {
    fn follow_theme(&mut self) {
        let root = gloo::utils::document().document_element();
        let theme = root.and_then(|root| root.get_attribute("data-theme"));
        if self.theme != theme || self.theme.is_none() {
            let read = theme_values();
            let area = read("--focus", "");
            let lag = read("--warn", "");
            *self = Self { theme, area, lag };
        }
    }
}

/// Draws the throughput and lag curves. The curves of a compared run, `beside`, are dashed lines on top.
fn draw(canvas: &HtmlCanvasElement, inks: &mut ThemeColours, width: f64, curves: &Curves, beside: Option<&Curves>) {
    let Some(context) = context_of(canvas) else {
        return;
    };
    // The width is 0 until the axis has been measured.
    if width <= 0.0 {
        return;
    }
    inks.follow_theme();
    let zoom = 1.0;
    clear(&context, (width, HEIGHT), zoom);
    let lag_line_px = 1.5;
    let throughput_line_px = 1.0;
    let pen = Pen { context, inks, width };
    pen.area(&curves.throughput);
    pen.line(&curves.lag, &pen.inks.lag, lag_line_px);
    if let Some(beside) = beside {
        let dash_px = 4.0;
        let gap_px = 3.0;
        let dashes = Array::of2(&JsValue::from_f64(dash_px), &JsValue::from_f64(gap_px));
        let _ = pen.context.set_line_dash(&dashes);
        pen.line(&beside.throughput, &pen.inks.area, throughput_line_px);
        pen.line(&beside.lag, &pen.inks.lag, lag_line_px);
        let _ = pen.context.set_line_dash(&Array::new());
    }
}

struct Pen<'a> {
    context: CanvasRenderingContext2d,
    inks: &'a ThemeColours,
    width: f64,
}

impl Pen<'_> {
    /// Draws the throughput curve and shades the area below it. The x of a point is a share of the width.
    fn area(&self, points: &[(f64, f64)]) {
        let Some(&(last_x, _)) = points.last() else {
            return;
        };
        let c = &self.context;
        // The faint area between the curve and the bottom edge.
        c.begin_path();
        c.move_to(0.0, HEIGHT);
        self.through(points);
        c.line_to(last_x * self.width, HEIGHT);
        c.set_fill_style_str(&self.inks.area);
        c.set_global_alpha(0.22);
        c.fill();

        // The curve itself, a little stronger.
        c.begin_path();
        self.through(points);
        c.set_stroke_style_str(&self.inks.area);
        c.set_global_alpha(0.55);
        c.set_line_width(1.0);
        c.stroke();
        c.set_global_alpha(1.0);
    }

    fn line(&self, points: &[(f64, f64)], ink: &str, width: f64) {
        let c = &self.context;
        c.begin_path();
        self.through(points);
        c.set_stroke_style_str(ink);
        c.set_line_width(width);
        c.set_line_join("round");
        c.stroke();
    }

    /// Extends the current path through `points`, using at most one point per pixel.
    fn through(&self, points: &[(f64, f64)]) {
        let mut last_x = f64::NEG_INFINITY;
        for (index, (x, y)) in points.iter().enumerate() {
            let x = x * self.width;
            if x - last_x >= 1.0 || index + 1 == points.len() {
                self.context.line_to(x, HEIGHT - 1.0 - y * (HEIGHT - 2.0));
                last_x = x;
            }
        }
    }
}
