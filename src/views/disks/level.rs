//! The level in a disk of limited size.

use super::machine::colour;
use crate::components::svg::{path, px, rect};
use partitura_draw::Rect;
use partitura_scene::views::disks::{DiskLevel, Stratum};
use yew::prelude::*;

/// With `is_alone` it stands for the records. Otherwise it is pale, and their blocks are in front of it.
pub(super) fn level(level: &DiskLevel, disk: &Rect, is_alone: bool) -> Html {
    let stratum = |(kind, place): &(Stratum, Rect)| match kind {
        Stratum::Deleted => rect("d-deleted", place, 0.0),
        Stratum::Log(partition) => rect(classes!("d-stratum", colour(*partition)), place, 0.0),
    };
    let limit = level
        .limit
        .map(|y| format!("M{} {}H{}", px(disk.x), px(y), px(disk.right())));
    let (x, top, surface) = (px(disk.centre().x), px(disk.y - 6.0), px(level.surface));
    let deleted = level
        .strata
        .iter()
        .find(|(kind, place)| *kind == Stratum::Deleted && place.h >= 24.0);
    html! {
        <g class={classes!("d-level", is_alone.then_some("alone"), (level.percent >= 99).then_some("full"))}>
            <g>{ for level.strata.iter().map(stratum) }</g>
            if is_alone && level.is_filling { { path("d-inflow", format!("M{x} {top}V{surface}")) } }
            { for limit.map(|line| path("d-limit", line)) }
            if let Some((_, place)) = deleted.filter(|_| is_alone) {
                <text x={x.clone()} y={px(place.centre().y + 4.0)} text-anchor="middle">{ "deleted" }</text>
            }
        </g>
    }
}
