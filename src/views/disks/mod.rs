//! The view *Disks*: machines with the records in their memory and on their disks.

mod block;
mod level;
mod machine;

use super::ViewProps;
use crate::components::lamps::{lamp_buttons, lamp_wires, lamps};
use crate::components::size::use_size;
use crate::components::svg::{path, px, rect};
use crate::components::trouble_badge::trouble_badge;
use crate::context::{MenuOf, Pace, use_run};
use crate::panel::events::show_causes_by_id;
use crate::views::mark_area::mark_areas;
use block::blocks;
use machine::{colour, machine};
use partitura_draw::Point;
use partitura_run::format::grouped;
use partitura_scene::marks::MarkPlace;
use partitura_scene::target::Target;
use partitura_scene::views::disks::{DisksScene, Machine, RackFrame, Receipts};
use yew::prelude::*;

#[component]
pub fn DisksView(&ViewProps { side }: &ViewProps) -> Html {
    let context = use_run(Pace::Picture(side));
    let host = use_node_ref();
    let size = use_size(host.clone());
    let (page, shown) = (context.read(), context.shown(side));
    let scene = size.map(|size| DisksScene::from_world(page.run(side).focus(), &shown, size));
    // Blocks travel only when they arrive before the reader's eyes: not after a jump in time, or to another scale.
    let scale = scene
        .as_ref()
        .map(|scene| scene.records_per_block)
        .filter(|_| page.playback.is_playing());
    let scale_before = use_mut_ref(|| None).replace(scale);
    let is_live = scale.is_some() && scale == scale_before;
    let on_menu = context.callback_of(side, |context, (broker, x, y)| {
        context.change(|page| page.layout.menu = Some((MenuOf::Thing(Target::Broker(broker)), (x, y))));
    });
    let on_why = context.callback_of(side, show_causes_by_id);
    html! {
        <div class="stage" ref={host} data-picture="" data-testid="disks">
            if let Some(scene) = &scene {
                <p class="visually-hidden" data-testid="disks-summary">{ scene.description() }</p>
                <svg
                    class="picture disks"
                    width={px(scene.size.0)}
                    height={px(scene.size.1)}
                    viewBox={format!("0 0 {} {}", px(scene.size.0), px(scene.size.1))}
                    role="group"
                    aria-label="The picture: what each broker stores"
                >
                    <g>{ for scene.racks.iter().map(rack) }</g>
                    <g>{ for scene.receipts.iter().map(receipts) }</g>
                    <g>{ for scene.machines.iter().map(|one| machine(one, &on_menu)) }</g>
                    <g>{ for scene.copying.iter().map(copying) }</g>
                    <g>{ for scene.machines.iter().map(|one| machine::records(one, is_live)) }</g>
                    { for scene.lamps.iter().flat_map(|panel| [lamp_wires(panel), lamps(panel)]) }
                    <text class="faint" x={px(scene.size.0 / 2.0)} y={px(scene.size.1 - 6.0)} text-anchor="middle">
                        { scene.legend() }
                    </text>
                </svg>
                { for scene.lamps.iter().map(|panel| lamp_buttons(panel, 1.0, &on_why)) }
                { mark_areas(&shown.pointed.places(&machine_places(scene))) }
                <p class="stage-mark">{ trouble_badge(scene.mark.as_ref()) }</p>
            }
        </div>
    }
}

fn machine_places(scene: &DisksScene) -> Vec<MarkPlace> {
    scene.machines.iter().filter_map(Machine::mark_place).collect()
}

fn rack(rack: &RackFrame) -> Html {
    html! {
        <g>
            { rect("d-rack", &rack.rect, 4.0) }
            <text class="soft" x={px(rack.rect.centre().x)} y={px(rack.rect.bottom() - 6.0)} text-anchor="middle">
                { &rack.name }
            </text>
        </g>
    }
}

fn receipts(receipts: &Receipts) -> Html {
    let (frame, y) = (&receipts.rect, px(receipts.rect.y + 15.0));
    html! {
        <g class="d-receipts" data-testid="disks-receipts">
            { rect("d-frame", frame, 10.0) }
            <text x={px(frame.x + 10.0)} y={y.clone()}>
                { format!("Producer: {} acknowledged", grouped(receipts.acknowledged)) }
            </text>
            if receipts.lost > 0 {
                <text class="bad heavy" x={px(frame.right() - 10.0)} {y} text-anchor="end">
                    { format!("{} lost", grouped(receipts.lost)) }
                </text>
            }
            { blocks(&receipts.blocks, false) }
        </g>
    }
}

/// An arrow from a leader to a copy that catches up.
fn copying((partition, [from, bend, to]): &(u16, [Point; 3])) -> Html {
    let [from_x, from_y, bend_x, bend_y, x, y] = [from.x, from.y, bend.x, bend.y, to.x, to.y].map(px);
    let degrees = px((to.y - bend.y).atan2(to.x - bend.x).to_degrees());
    html! {
        <g class={classes!("d-copying", colour(Some(*partition)))}>
            { path("d-way", format!("M{from_x} {from_y}Q{bend_x} {bend_y} {x} {y}")) }
            <path class="d-tip" d="M3 0l-11-6v12z" transform={format!("translate({x} {y}) rotate({degrees})")} />
        </g>
    }
}
