//! One machine: its frame, its memory as a chip, its disk as a cylinder, and the lanes of its copies.

use super::block::blocks;
use super::level::level;
use crate::components::svg::{path, px, rect};
use partitura_draw::{Point, Rect};
use partitura_engine::base::BrokerId;
use partitura_scene::process::ProcessStatus;
use partitura_scene::views::disks::{CopyLane, CopyRole, Machine, WayToDisk};
use web_sys::Element;
use yew::prelude::*;

/// Below this width, a machine has no space for the names of its parts.
const NARROW: f64 = 170.0;

/// The class for the colour of a partition, or of the other topics.
pub(super) fn colour(partition: Option<u16>) -> String {
    partition.map_or("d-others".to_owned(), |index| format!("d-p{}", index % 6))
}

/// The machine without its records. A click or Enter opens the broker's menu at that place of the window.
pub(super) fn machine(machine: &Machine, on_menu: &Callback<(BrokerId, f64, f64)>) -> Html {
    let (places, broker, status) = (&machine.places, machine.broker, machine.status);
    let (frame, is_wide) = (&places.frame, places.frame.w >= NARROW);
    let onclick = on_menu.reform(move |event: MouseEvent| (broker, event.client_x().into(), event.client_y().into()));
    let on_menu = on_menu.clone();
    let onkeydown = move |event: KeyboardEvent| {
        if matches!(event.key().as_str(), "Enter" | " ") {
            event.prevent_default();
            event.stop_propagation();
            let place = event.target_unchecked_into::<Element>().get_bounding_client_rect();
            on_menu.emit((broker, place.left() + 12.0, place.top() + 28.0));
        }
    };
    let (notice, tone) = (status.notice(), status.badge_class().unwrap_or("soft"));
    let full = if is_wide { " full" } else { "" };
    let used = machine.level.as_ref().map(|level| format!("{} %{full}", level.percent));
    let notice = notice.or(used);
    let name = match &notice {
        Some(_) if !is_wide => machine.name.replace("Broker ", "B"),
        _ => machine.name.clone(),
    };
    html! {
        <g
            key={broker.0}
            class={classes!("d-machine", status.outline_class(), machine.is_pointed.then_some("pointed"))}
            {onclick}
        >
            <rect
                class="d-frame"
                x={px(frame.x)}
                y={px(frame.y)}
                width={px(frame.w)}
                height={px(frame.h)}
                rx="10"
                role="button"
                tabindex="0"
                aria-haspopup="menu"
                aria-label={format!("{}: {}", machine.name, machine.state)}
                data-testid={format!("machine-{}", broker.0)}
                {onkeydown}
            />
            { power(Point::new(frame.x + 8.0, frame.y + 5.0), status) }
            { words("heavy d-name", Point::new(frame.x + 24.0, frame.y + 18.0), "start", &name) }
            if let Some(notice) = &notice {
                { words(tone, Point::new(frame.right() - 6.0, frame.y + 18.0), "end", notice) }
            }
            if let Some(memory) = &places.memory {
                { rect("d-pins", &Rect::new(memory.x, memory.y - 1.0, memory.w, memory.h + 2.0), 0.0) }
                { rect("d-memory", memory, 2.0) }
                if is_wide {
                    { words("soft", Point::new(memory.x, memory.bottom() + 17.0), "start", "memory") }
                    { words("soft", Point::new(memory.right(), places.disk.y - 7.0), "end", "disk") }
                }
                { for machine.way_to_disk.map(|way| way_to_disk(way, memory, &places.disk)) }
            }
            { cylinder(&places.disk) }
            { for machine.level.iter().map(|one| level(one, &places.disk, machine.has_only_level())) }
            <g>{ for machine.lanes.iter().filter(|_| !machine.has_only_level()).map(lane) }</g>
            if let Some(label) = &machine.label { { step_label(label, frame) } }
        </g>
    }
}

/// The records of a machine. They are drawn above all machines, because they travel between them.
pub(super) fn records(machine: &Machine, is_live: bool) -> Html {
    let lane = |lane: &CopyLane| {
        let class = classes!(
            colour(lane.partition),
            (lane.role != CopyRole::Leader).then_some("d-follows")
        );
        html! { <g key={lane.partition.map_or(-1, i32::from)} {class}>{ blocks(&lane.blocks, is_live) }</g> }
    };
    html! {
        <g key={machine.broker.0} class="d-records" data-testid={format!("records-{}", machine.broker.0)}>
            { for machine.lanes.iter().map(lane) }
        </g>
    }
}

fn words(class: &'static str, at: Point, anchor: &'static str, text: &str) -> Html {
    html! { <text {class} x={px(at.x)} y={px(at.y)} text-anchor={anchor}>{ text }</text> }
}

/// A bolt, which is struck out without power.
fn power(at: Point, status: ProcessStatus) -> Html {
    let is_off = status == ProcessStatus::PoweredOff;
    let transform = format!("translate({} {})", px(at.x), px(at.y));
    html! {
        <g class={classes!("d-power", is_off.then_some("off"))} {transform}>
            <path d="M8 0 1 9h4l-1 7 7-9H7z" />
            if is_off { <path class="d-strike" d="M-1 1l14 14" /> }
        </g>
    }
}

fn cylinder(disk: &Rect) -> Html {
    let rise = (disk.w * 0.03).min(6.0);
    let [x, top, bottom, right] = [disk.x, disk.y, disk.bottom() - rise / 2.0, disk.right()].map(px);
    let arc = format!("A{} {} 0 0", px(disk.w / 2.0), px(rise));
    let body = format!("M{x} {top}V{bottom}{arc} 0 {right} {bottom}V{top}{arc} 0 {x} {top}{arc} 0 {right} {top}");
    path("d-disk", body)
}

/// An arrow from the memory to the disk. The ring around it runs down until the write-back.
fn way_to_disk(way: WayToDisk, memory: &Rect, disk: &Rect) -> Html {
    let gap = disk.y - memory.bottom();
    let (x, y, scale) = (memory.centre().x, memory.bottom() + gap * 0.46, (gap / 38.0).min(1.0));
    html! {
        <g class="d-down" transform={format!("translate({} {}) scale({scale:.2})", px(x), px(y))}>
            if let WayToDisk::WrittenBack(left) = way {
                <circle class="track" r="12" />
                <circle
                    r="12"
                    pathLength="100"
                    stroke-dasharray={format!("{} 100", px(left * 100.0))}
                    transform="rotate(-90)"
                />
                <path d="M-2-7h4v7h4L0 7l-6-7h4z" />
            } else {
                <path class="flushed" d="M-5-13H5V1h8L0 14-13 1h8z" />
                <text class="ok heavy" x="18" y="4">{ "fsync" }</text>
            }
        </g>
    }
}

fn lane(lane: &CopyLane) -> Html {
    let (place, leads) = (&lane.rect, lane.role == CopyRole::Leader);
    let has_both = place.w >= 44.0;
    let (middle, y) = (place.centre().x, place.bottom() + 15.0);
    let crown_x = if has_both { middle - 11.0 } else { middle };
    let name = lane.partition.map_or("…".to_owned(), |index| format!("P{index}"));
    html! {
        <g class={colour(lane.partition)}>
            { rect(classes!("d-lane", (lane.role == CopyRole::CatchingUp).then_some("catches-up")), place, 3.0) }
            if leads {
                <path
                    class="d-crown"
                    d="M-7 0-8-9l4.5 3.5L0-11l3.5 5.5L8-9 7 0z"
                    transform={format!("translate({} {}) scale({:.2})", px(crown_x), px(y), (place.w / 16.0).min(1.0))}
                />
            }
            if has_both || (!leads && place.w >= 18.0) {
                { words("soft", Point::new(if leads { middle + 9.0 } else { middle }, y), "middle", &name) }
            }
        </g>
    }
}

fn step_label(text: &str, frame: &Rect) -> Html {
    let width = text.chars().count() as f64 * 6.8 + 16.0;
    let tag = Rect::new(frame.centre().x - width / 2.0, frame.y - 15.0, width, 19.0);
    html! {
        <g class="d-label" data-lesson-label="">
            { rect("", &tag, 9.5) }
            { words("heavy", Point::new(tag.centre().x, tag.y + 13.5), "middle", text) }
        </g>
    }
}
