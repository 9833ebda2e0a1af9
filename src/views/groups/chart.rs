//! The chart on the page: SVG for everything with a place in time, buttons for everything that can be clicked.

use super::Msg;
use crate::browser::under;
use crate::components::size::use_size;
use crate::components::step_label::step_label;
use crate::components::svg::px;
use crate::components::trouble_badge::trouble_badge;
use crate::views::mark_area::mark_area;
use partitura_draw::Colour;
use partitura_engine::trace::{MemberDoes, SpanEnd};
use partitura_scene::process::history::member_state;
use partitura_scene::target::Target;
use partitura_scene::views::groups::chart::{Chart, ROW, RebalanceBand};
use partitura_scene::views::groups::lanes::{Bar, ChartLane, Gap, Piece, STRIP, ending};
use partitura_scene::views::groups::scene::GroupsScene;
use std::rc::Rc;
use yew::html;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct ChartProps {
    pub(super) scene: Rc<GroupsScene>,
    pub(super) on: Callback<Msg>,
}

/// As wide as its place.
#[component]
pub(super) fn ChartPart(props: &ChartProps) -> Html {
    let host = use_node_ref();
    let size = use_size(host.clone());
    html! {
        <div class="gantt" ref={host} data-testid="gantt">
            if let Some((width, _)) = size {
                { drawn(&Chart::new(&props.scene.past, props.scene.reading, width), props) }
            }
        </div>
    }
}

fn drawn(chart: &Chart, props: &ChartProps) -> Html {
    let now = chart.axis.x(chart.axis.now_us);
    let tick = |(x, text): &(f64, String)| {
        html! {
            <>
                <path class="tick" d={format!("M{} {}V{}", px(*x), px(chart.top), px(chart.bottom))} />
                <text class="faint" x={px(*x)} y={px(chart.bottom + 14.0)} text-anchor="middle">{ text }</text>
            </>
        }
    };
    let band = |band: &RebalanceBand| {
        let (reason, on) = (band.reason, &props.on);
        html! {
            <rect
                class={if band.is_open { "rebalance open" } else { "rebalance" }}
                x={px(band.x)}
                y={px(chart.top - 4.0)}
                width={px(band.w)}
                height={px(chart.bottom - chart.top + 4.0)}
                onclick={on.reform(move |_: MouseEvent| Msg::WhyOf(reason))}
            >
                <title>{ &band.title }</title>
            </rect>
        }
    };
    html! {
        <>
            <svg
                class="picture"
                width={px(chart.width)}
                height={px(chart.height)}
                role="img"
                aria-label={summary(chart)}
            >
                { for chart.ticks.iter().map(tick) }
                { for chart.bands.iter().map(band) }
                { for chart.lanes.iter().map(|lane| in_lane(lane, chart)) }
                if chart.lanes.is_empty() {
                    <text class="soft" x={px(chart.axis.x0 + 8.0)} y={px(chart.top + 22.0)}>
                        { "No consumer has owned a partition yet." }
                    </text>
                }
                <path class="now" d={format!("M{} {}V{}", px(now), px(chart.top - 4.0), px(chart.bottom))} />
            </svg>
            { for chart.lanes.iter().map(|lane| name(lane, chart, props)) }
            { for chart.bands.iter().map(|band| label(band, chart, props)) }
        </>
    }
}

fn summary(chart: &Chart) -> String {
    let (lines, rebalances) = (chart.lanes.len(), chart.bands.len());
    format!("{lines} lines over time, with {rebalances} rebalances. The tables below show what each member owns now.")
}

/// The name of a lane. That of a member opens its menu.
fn name(lane: &ChartLane, chart: &Chart, props: &ChartProps) -> Html {
    let (top, width, height) = (px(lane.y - 2.0), px(chart.axis.x0 - 8.0), px(lane.h + 4.0));
    let style = format!("top:{top}px;width:{width}px;min-height:{height}px");
    let id = format!("groups-lane-{}", lane.id);
    let Some(consumer) = lane.consumer else {
        return html! {
            <div class="lane-name of-partition" {style} data-testid={id}>
                <b>{ &lane.title }</b>{ trouble_badge(lane.mark.as_ref()) }
            </div>
        };
    };
    let menu = props
        .on
        .reform(move |event: MouseEvent| Msg::Menu(Target::Consumer(consumer), under(&event)));
    let (pointed, own) = (&props.scene.pointed, Target::Consumer(consumer));
    let mark = own.mark_name(&Default::default()).filter(|name| pointed.needs(name));
    html! {
        <button
            type="button"
            class={classes!(
                "lane-name",
                lane.does.map(|does| member_state(does).0),
                lane.is_crashed.then_some("crashed"),
                pointed.targets.contains(&own).then_some("pointed"),
            )}
            {style}
            aria-haspopup="menu"
            title="Actions for this consumer"
            data-testid={id}
            onclick={menu}
        >
            <b>{ &lane.title }</b>
            { for lane.notes.iter().map(|note| html! { <span>{ note }</span> }) }
            { trouble_badge(lane.mark.as_ref()) }
            { pointed.label_of(own).map(step_label) }
            { mark.as_deref().map(mark_area) }
        </button>
    }
}

fn label(band: &RebalanceBand, chart: &Chart, props: &ChartProps) -> Html {
    let Some(label) = &band.label else {
        return Html::default();
    };
    let reason = band.reason;
    let top = chart.top - 6.0 - f64::from(label.row + 1) * ROW;
    let (left, top, width) = (px(label.x), px(top), px(label.w));
    // The second row reaches down to its band.
    let height = px(ROW * f64::from(label.row + 1));
    let style = format!("left:{left}px;top:{top}px;width:{width}px;height:{height}px");
    html! {
        <button
            type="button"
            class={classes!("band-label", band.is_open.then_some("open"), label.is_left.then_some("left"))}
            {style}
            title={band.title.clone()}
            data-testid="groups-band"
            data-generation={band.generation.to_string()}
            onclick={props.on.reform(move |_| Msg::WhyOf(reason))}
        >
            <b>{ &label.first }</b>{ " " }
            <span>{ &label.second }</span>
        </button>
    }
}

fn in_lane(lane: &ChartLane, chart: &Chart) -> Html {
    let end = chart.axis.x1;
    html! {
        <g key={lane.id.clone()} data-lane={lane.id.clone()}>
            <path class="tick" d={format!("M0 {}H{}", px(lane.y + lane.h + 4.0), px(end))} />
            { for lane.strip.iter().map(|piece| in_strip(piece, lane.y)) }
            { for lane.gaps.iter().map(gap) }
            { for lane.bars.iter().map(bar) }
        </g>
    }
}

fn in_strip(one: &Piece, y: f64) -> Html {
    let title = format!(
        "{} {}",
        member_state(one.does).0,
        partitura_run::format::lasted(one.long_us)
    );
    html! {
        <g class={member_state(one.does).0} data-does={member_state(one.does).0}>
            { piece(one.x, y, one.w, one.does) }
            <title>{ title }</title>
        </g>
    }
}

/// Each state has its own shape, and not only its own colour.
pub(super) fn piece(x: f64, y: f64, w: f64, does: MemberDoes) -> Html {
    let middle = y + STRIP / 2.0;
    let line = |y: f64| format!("M{} {}h{}", px(x), px(y), px(w));
    match does {
        MemberDoes::Working => html! { <rect class="piece" x={px(x)} y={px(y)} width={px(w)} height={px(STRIP)} /> },
        MemberDoes::Idle => {
            html! {
                <rect
                    class="piece hollow"
                    x={px(x + 0.5)}
                    y={px(y + 1.0)}
                    width={px((w - 1.0).max(0.5))}
                    height={px(STRIP - 2.0)}
                />
            }
        }
        MemberDoes::Paused => html! { <path class="piece line" d={line(y + 1.0) + &line(y + STRIP - 1.0)} /> },
        MemberDoes::Waiting | MemberDoes::Stalled | MemberDoes::Gone => {
            html! { <path class="piece line" d={line(middle)} /> }
        }
    }
}

fn bar(bar: &Bar) -> Html {
    let ink = Colour::from_rank(usize::from(bar.ink)).class();
    html! {
        <g data-end={ending(bar.end).0}>
            <rect
                class={classes!("owned", ink)}
                x={px(bar.x)}
                y={px(bar.y)}
                width={px(bar.w.max(0.75))}
                height={px(bar.h)}
                rx="2"
            />
            if let Some(label) = &bar.label {
                <text class="on-key" x={px(bar.x + 4.0)} y={px(bar.y + bar.h / 2.0 + 3.5)}>{ label }</text>
            }
            { cap(bar.x + bar.w, bar.y, bar.h, bar.end) }
            <title>{ &bar.title }</title>
        </g>
    }
}

/// A revoked bar ends with a line, a lost one with a broken edge. A cross means that the process was killed, a square
/// that it was closed.
pub(super) fn cap(x: f64, y: f64, h: f64, end: SpanEnd) -> Html {
    let middle = y + h / 2.0;
    let at = |x: f64, y: f64| format!("{} {}", px(x), px(y));
    match end {
        SpanEnd::Open => Html::default(),
        SpanEnd::Revoked => {
            html! { <path class="cap revoked" d={format!("M{}V{}", at(x, y - 1.0), px(y + h + 1.0))} /> }
        }
        SpanEnd::Lost => {
            let (first, second) = (at(x + 4.0, y + h / 3.0), at(x - 1.0, y + h * 2.0 / 3.0));
            let d = format!("M{}L{first}L{second}L{}", at(x, y - 1.0), at(x + 3.0, y + h + 1.0));
            html! { <path class="cap lost" {d} /> }
        }
        SpanEnd::Crashed => {
            let d = format!("M{}l7 7m0 -7l-7 7", at(x - 3.5, middle - 3.5));
            html! { <><path class="cap under" d={d.clone()} /><path class="cap crashed" {d} /></> }
        }
        SpanEnd::Closed => {
            html! { <rect class="cap closed" x={px(x - 3.0)} y={px(middle - 3.0)} width="6" height="6" /> }
        }
    }
}

fn gap(gap: &Gap) -> Html {
    html! {
        <g data-gap="">
            <rect class="gap" x={px(gap.x)} y={px(gap.y + 0.5)} width={px(gap.w)} height={px(gap.h - 1.0)} />
            if let Some(label) = &gap.label {
                <text class="warn" x={px(gap.x + gap.w / 2.0)} y={px(gap.y + gap.h / 2.0 + 3.5)} text-anchor="middle">
                    { label }
                </text>
            }
            <title>{ &gap.title }</title>
        </g>
    }
}
